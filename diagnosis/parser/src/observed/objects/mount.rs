//! The volumes that the containers of a pod mount.

use std::path::Path;

/// The directories of a node that belong to its operating system or to Kubernetes. A pod that
/// mounts one wants that of whichever node it runs on.
const SYSTEM_DIRECTORIES: [&str; 18] = [
    "/dev",
    "/etc",
    "/lib",
    "/opt/cni",
    "/proc",
    "/run",
    "/sys",
    "/tmp",
    "/usr/bin",
    "/usr/lib",
    "/usr/share/zoneinfo",
    "/var/lib/containerd",
    "/var/lib/csi",
    "/var/lib/docker",
    "/var/lib/kubelet",
    "/var/log",
    "/var/run",
    "/var/tmp",
];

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
    /// A share or a disk that the pod names, and that is the same on every node. This is the kind
    /// of the volume, such as `nfs`.
    Remote(String),
    /// An `emptyDir` or an ephemeral volume, which goes with its pod.
    Scratch,
    /// Any other kind of volume, such as `flexVolume`.
    Other(String),
}

impl MountSource {
    /// Returns the source for a `hostPath`, unless that cannot hold the data of an application.
    pub(crate) fn from_host_path(path: &str, path_type: &str) -> Option<MountSource> {
        let is_system = path == "/"
            || path_type == "Socket"
            || (SYSTEM_DIRECTORIES.iter()).any(|it| Path::new(path).starts_with(it));
        (!is_system).then(|| MountSource::HostPath(path.into()))
    }
}
