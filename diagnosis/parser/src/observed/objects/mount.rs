//! The volumes that the containers of a pod mount.

use std::path::Path;

/// The directories of a node that belong to its operating system or to Kubernetes, with all that is
/// in them. A pod that mounts one wants that of whichever node it runs on.
const SYSTEM_TREES: &[&str] = &[
    "/dev",
    "/etc/cni",
    "/etc/hosts",
    "/etc/iscsi",
    "/etc/kubernetes",
    "/etc/localtime",
    "/etc/machine-id",
    "/etc/os-release",
    "/etc/pki",
    "/etc/resolv.conf",
    "/etc/ssl",
    "/etc/timezone",
    "/lib",
    "/opt/cni",
    "/proc",
    "/run",
    "/sys",
    "/tmp/.X11-unix",
    "/usr/bin",
    "/usr/lib",
    "/usr/share/ca-certificates",
    "/usr/share/zoneinfo",
    "/var/lib/kubelet",
    "/var/log",
    "/var/run",
];

/// Such directories in which people also keep the data of applications.
const SYSTEM_DIRECTORIES: [&str; 7] = [
    "/",
    "/etc",
    "/tmp",
    "/var/lib/containerd",
    "/var/lib/docker",
    "/var/lib/docker/containers",
    "/var/tmp",
];

/// Where disks are mounted within those.
const MOUNT_POINTS: [&str; 2] = ["/run/desktop", "/run/media"];

/// An entry of `volumeMounts` that does not only hold configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    /// The name of the container.
    pub container: String,
    /// The name of the volume.
    pub volume: String,
    /// The `mountPath`.
    pub path: String,
    /// The `subPath` or `subPathExpr`, or an empty string.
    pub sub_path: String,
    /// Whether neither the mount nor its volume is `readOnly`.
    pub is_writable: bool,
    /// What is mounted.
    pub source: MountSource,
}

/// The storage behind a [`Mount`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MountSource {
    /// The PVC with this name.
    Claim(String),
    /// The entry of a StatefulSet's `volumeClaimTemplates` that has the name of the volume.
    ClaimTemplate,
    /// This directory of the pod's node.
    HostPath(String),
    /// A share or a disk that the pod names, and that is the same on every node.
    Remote {
        /// The kind of the volume and what identifies it, such as `nfs nas.example`.
        storage: String,
        /// The directory in it, if any.
        path: String,
    },
    /// An `emptyDir` or an ephemeral volume, which goes with its pod.
    Scratch,
    /// Any other kind of volume, such as `flexVolume`.
    Other(String),
}

impl MountSource {
    /// Returns the source for a `hostPath`, unless that cannot hold the data of an application.
    pub(crate) fn from_host_path(path: &str, path_type: &str) -> Option<MountSource> {
        let directory = Path::new(path);
        let is_system = path_type == "Socket"
            || directory
                .extension()
                .is_some_and(|it| it == "sock" || it == "lock")
            || SYSTEM_DIRECTORIES
                .iter()
                .any(|it| directory == Path::new(it))
            || SYSTEM_TREES.iter().any(|it| directory.starts_with(it));
        let is_disk = MOUNT_POINTS.iter().any(|it| directory.starts_with(it));
        (is_disk || !is_system).then(|| MountSource::HostPath(path.into()))
    }
}
