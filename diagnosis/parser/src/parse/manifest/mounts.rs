//! Reads the `volumeMounts` of a pod.

use crate::observed::{Mount, MountSource};
use crate::syntax::tree::YamlNode;

/// The kinds of volumes whose contents come from the API or from an image.
const CONFIGURATION: [&str; 6] = [
    "configMap",
    "downwardAPI",
    "gitRepo",
    "image",
    "projected",
    "secret",
];

/// The kinds of volumes that name a share or a disk on the network.
const REMOTE: [&str; 13] = [
    "awsElasticBlockStore",
    "azureDisk",
    "azureFile",
    "cephfs",
    "cinder",
    "fc",
    "gcePersistentDisk",
    "glusterfs",
    "iscsi",
    "nfs",
    "portworxVolume",
    "rbd",
    "vsphereVolume",
];

/// The fields with which those kinds identify a share or a disk.
const ADDRESS_FIELDS: [&str; 10] = [
    "diskURI",
    "endpoints",
    "image",
    "iqn",
    "lun",
    "pdName",
    "server",
    "shareName",
    "volumeID",
    "volumePath",
];

/// Reads the mounts of the regular containers and the sidecars. Any other init container only
/// prepares their data.
pub(super) fn read(pod: &YamlNode<'_>) -> Vec<Mount> {
    let volumes = pod.list_at(&["spec", "volumes"]);
    let mut mounts = Vec::new();
    let sidecars = pod.list_at(&["spec", "initContainers"]).iter();
    let sidecars = sidecars.filter(|it| it.text_at(&["restartPolicy"]) == Some("Always"));
    for container in pod.list_at(&["spec", "containers"]).iter().chain(sidecars) {
        for entry in container.list_at(&["volumeMounts"]) {
            let text = |key| entry.text_at(&[key]);
            let volume = volumes
                .iter()
                .find(|it| it.text_at(&["name"]) == text("name"));
            let mut fields = volume.into_iter().flat_map(YamlNode::pairs);
            let field = fields.find(|(key, _)| &**key != "name");
            let source = match (volume, field) {
                (None, _) => Some(MountSource::ClaimTemplate),
                (_, None) => Some(MountSource::Scratch),
                (_, Some((kind, settings))) => source(kind, settings),
            };
            let mut flags = field.map(|(_, it)| it).into_iter().chain([entry]);
            mounts.extend(source.map(|source| Mount {
                container: container.text_at(&["name"]).unwrap_or_default().into(),
                volume: text("name").unwrap_or_default().into(),
                path: text("mountPath").unwrap_or_default().into(),
                sub_path: (text("subPath").or(text("subPathExpr")).unwrap_or_default()).into(),
                is_writable: flags.all(|it| it.bool_at(&["readOnly"]) != Some(true)),
                source,
            }));
        }
    }
    mounts.shrink_to_fit();
    mounts
}

fn source(kind: &str, settings: &YamlNode<'_>) -> Option<MountSource> {
    let text = |key| settings.text_at(&[key]).unwrap_or_default();
    Some(match kind {
        "persistentVolumeClaim" => MountSource::Claim(text("claimName").into()),
        "hostPath" => return MountSource::from_host_path(text("path"), text("type")),
        "emptyDir" | "ephemeral" => MountSource::Scratch,
        _ if CONFIGURATION.contains(&kind) => return None,
        _ if REMOTE.contains(&kind) => {
            let address = ADDRESS_FIELDS
                .iter()
                .filter_map(|key| settings.text_at(&[key]));
            MountSource::Remote {
                storage: Vec::from_iter([kind].into_iter().chain(address)).join(" "),
                path: text("path").into(),
            }
        }
        _ => MountSource::Other(kind.into()),
    })
}
