//! The capabilities of well-known provisioners and StorageClasses. A CSIDriver object shows whether
//! volumes must be attached, but not whether they are zonal or can be shared.
//!
//! Source: the capability table at <https://kubernetes-csi.github.io/docs/drivers.html>, and the
//! CSIDriver object that each project ships.

use tsunagu_model::cluster::{CsiDriver, ExpansionSupport, MultiNodeSupport};
use tsunagu_model::names::Name;
use tsunagu_model::volume::VolumeBindingMode;

/// The provisioner of a StorageClass whose PVs are statically provisioned.
pub const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// A synthetic driver name for a StorageClass that provisions regional disks on Google Cloud. Such
/// a disk is replicated only to zones that the StorageClass allows.
pub const REGIONAL_DISK: &str = "regional-disk";

/// A synthetic driver name for a StorageClass that provisions zone-redundant (ZRS) disks on Azure.
/// Such a disk is accessible from every zone.
pub const ZONE_REDUNDANT_DISK: &str = "zone-redundant-disk";

/// A family of drivers that behave alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DriverFamily {
    /// A disk that attaches to one node in one zone.
    ZonalDisk,
    /// A disk that attaches to one node anywhere in the cluster.
    NetworkDisk,
    /// A disk like [`DriverFamily::NetworkDisk`], except that a ReadWriteMany volume is exported by
    /// a file server, so that several nodes can mount it.
    ExportableDisk,
    /// A file share that has to be attached, and so is limited to one node unless it is
    /// ReadWriteMany.
    AttachedShare,
    /// A file share, which any number of nodes can mount whatever its access mode.
    FileShare,
    /// A directory or disk on one node.
    Local,
    /// No dynamic provisioning: an administrator creates the PVs.
    Static,
}

/// The drivers of each family, by their default names. There are also wildcards, because Rook
/// prefixes its drivers with a namespace, and the name of an NFS or host path provisioner can be
/// chosen at installation.
const DRIVERS: &[(DriverFamily, &[&str])] = &[
    (
        DriverFamily::ZonalDisk,
        &[
            "blockvolume.csi.oraclecloud.com",
            "cinder.csi.openstack.org",
            "csi.hetzner.cloud",
            "disk.csi.azure.com",
            "diskplugin.csi.alibabacloud.com",
            "ebs.csi.aws.com",
            "ebs.csi.eks.amazonaws.com",
            "kubernetes.io/aws-ebs",
            "kubernetes.io/azure-disk",
            "kubernetes.io/cinder",
            "kubernetes.io/gce-pd",
            "pd.csi.storage.gke.io",
        ],
    ),
    (
        DriverFamily::NetworkDisk,
        &[
            REGIONAL_DISK,
            ZONE_REDUNDANT_DISK,
            "*rbd.csi.ceph.com",
            "dobs.csi.digitalocean.com",
            "kubernetes.io/rbd",
            "kubernetes.io/vsphere-volume",
            "linodebs.csi.linode.com",
            "openshift-storage.rbd.csi.ceph.com",
            "rbd.csi.ceph.com",
            "rook-ceph.rbd.csi.ceph.com",
        ],
    ),
    (
        DriverFamily::ExportableDisk,
        &["csi.vsphere.vmware.com", "driver.longhorn.io"],
    ),
    (
        DriverFamily::AttachedShare,
        &[
            "*cephfs.csi.ceph.com",
            "cephfs.csi.ceph.com",
            "openshift-storage.cephfs.csi.ceph.com",
            "rook-ceph.cephfs.csi.ceph.com",
        ],
    ),
    (
        DriverFamily::FileShare,
        &[
            "*nfs*",
            "blob.csi.azure.com",
            "cluster.local/nfs-subdir-external-provisioner",
            "efs.csi.aws.com",
            "file.csi.azure.com",
            "filestore.csi.storage.gke.io",
            "fsx.csi.aws.com",
            "gcsfuse.csi.storage.gke.io",
            "k8s-sigs.io/nfs-subdir-external-provisioner",
            "kubernetes.io/azure-file",
            "nfs.csi.k8s.io",
            "s3.csi.aws.com",
            "smb.csi.k8s.io",
        ],
    ),
    (
        DriverFamily::Local,
        &[
            "*hostpath*",
            "*local-path*",
            "docker.io/hostpath",
            "hostpath.csi.k8s.io",
            "k8s.io/minikube-hostpath",
            "local.csi.openebs.io",
            "microk8s.io/hostpath",
            "openebs.io/local",
            "rancher.io/local-path",
            "topolvm.io",
            "zfs.csi.openebs.io",
        ],
    ),
    (DriverFamily::Static, &[NO_PROVISIONER]),
];

/// The usual settings of a StorageClass with a well-known name, such as `gp3`. Each is a row of
/// `storage-classes.txt`.
pub struct KnownClass {
    /// Whether the row has the exact name of the StorageClass, rather than a pattern such as
    /// `azurefile*`.
    pub is_exact: bool,
    /// The provisioner that the StorageClass names.
    pub provisioner: &'static str,
    /// Its `volumeBindingMode`.
    pub binding_mode: VolumeBindingMode,
}

/// Returns the usual settings of the StorageClass `name`, if a cloud or a storage project is known
/// to install a StorageClass with that name.
pub fn known_class(name: &str) -> Option<KnownClass> {
    known_classes().find_map(|(pattern, class)| is_match(pattern, name).then_some(class))
}

fn known_classes() -> impl Iterator<Item = (&'static str, KnownClass)> {
    let rows = include_str!("storage-classes.txt").lines();
    rows.filter(|row| !row.starts_with('#')).filter_map(|row| {
        let mut columns = row.split_whitespace();
        let pattern = columns.next()?;
        let class = KnownClass {
            is_exact: !pattern.contains('*'),
            provisioner: columns.next()?,
            binding_mode: match columns.next()? {
                "Immediate" => VolumeBindingMode::Immediate,
                _ => VolumeBindingMode::WaitForFirstConsumer,
            },
        };
        Some((pattern, class))
    })
}

/// Matches a name against a pattern that may start or end with `*`.
fn is_match(pattern: &str, name: &str) -> bool {
    let text = pattern.trim_matches('*');
    match (pattern.starts_with('*'), pattern.ends_with('*')) {
        (true, true) => name.contains(text),
        (true, false) => name.ends_with(text),
        (false, true) => name.starts_with(text),
        (false, false) => name == text,
    }
}

/// If a parameter with this value makes a StorageClass replicate its disks across zones, returns
/// the synthetic driver to simulate in place of the zonal one.
pub fn regional_driver(provisioner: &str, value: &str) -> Option<&'static str> {
    match value.to_ascii_lowercase().as_str() {
        _ if DriverFamily::of(provisioner) != Some(DriverFamily::ZonalDisk) => None,
        "regional-pd" | "hyperdisk-balanced-high-availability" => Some(REGIONAL_DISK),
        sku => sku.ends_with("_zrs").then_some(ZONE_REDUNDANT_DISK),
    }
}

impl DriverFamily {
    /// Returns the family of the provisioner or CSI driver with this name, or `None` if the name is
    /// unknown. The driver is taken to exist, so a name such as `example.com/nfs` is enough.
    pub fn of(driver: &str) -> Option<DriverFamily> {
        DriverFamily::find(|pattern| is_match(pattern, driver))
    }

    /// Returns the family of a driver only if this is exactly the name with which it is shipped.
    pub fn of_default_name(driver: &str) -> Option<DriverFamily> {
        DriverFamily::find(|name| name == driver && !name.contains('*'))
    }

    fn find(is_wanted: impl Fn(&str) -> bool) -> Option<DriverFamily> {
        let (family, _) = DRIVERS
            .iter()
            .find(|(_, names)| names.iter().any(|name| is_wanted(name)))?;
        Some(*family)
    }

    /// Returns the simulator's [`CsiDriver`] named `name`, with the capabilities of this family.
    pub fn driver(self, name: Name) -> CsiDriver {
        match self {
            // Several of these can attach a raw block volume to more than one node.
            DriverFamily::ZonalDisk => CsiDriver {
                multi_node: MultiNodeSupport::Block,
                ..CsiDriver::disk(name)
            },
            DriverFamily::NetworkDisk => CsiDriver {
                topology_key: None,
                spans_allowed_topologies: name.as_str() == REGIONAL_DISK,
                ..DriverFamily::ZonalDisk.driver(name)
            },
            DriverFamily::ExportableDisk => CsiDriver {
                multi_node: MultiNodeSupport::Always,
                ..DriverFamily::NetworkDisk.driver(name)
            },
            DriverFamily::AttachedShare => CsiDriver {
                block_devices: false,
                ..DriverFamily::ExportableDisk.driver(name)
            },
            DriverFamily::FileShare => CsiDriver::file(name),
            // The host path provisioners of test clusters accept every access mode.
            DriverFamily::Local if name.as_str().ends_with("hostpath") => CsiDriver {
                multi_node: MultiNodeSupport::Always,
                ..CsiDriver::local(name)
            },
            // So does the sample CSI driver, which also clones and expands its volumes.
            DriverFamily::Local if name.as_str() == "hostpath.csi.k8s.io" => CsiDriver {
                multi_node: MultiNodeSupport::Always,
                supports_cloning: true,
                expansion: ExpansionSupport::Online,
                ..CsiDriver::local(name)
            },
            DriverFamily::Local => CsiDriver {
                supports_cloning: name.as_str().contains(".csi."),
                ..CsiDriver::local(name)
            },
            DriverFamily::Static => CsiDriver {
                has_provisioner: false,
                ..CsiDriver::file(name)
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{DriverFamily, MultiNodeSupport, Name, known_classes};

    #[test]
    fn only_the_host_path_provisioners_of_test_clusters_accept_every_mode() {
        for (name, is_accepted) in [
            ("k8s.io/minikube-hostpath", true),
            ("hostpath.csi.k8s.io", true),
            ("rancher.io/local-path", false),
        ] {
            let driver = DriverFamily::of(name)
                .expect(name)
                .driver(Name::new_unchecked(name));
            assert_eq!(
                driver.multi_node == MultiNodeSupport::Always,
                is_accepted,
                "{name}"
            );
        }
    }

    #[test]
    fn every_known_class_has_a_known_driver() {
        assert!(known_classes().count() > 30);
        for (name, class) in known_classes() {
            assert!(
                DriverFamily::of_default_name(class.provisioner).is_some(),
                "{name}"
            );
        }
    }
}
