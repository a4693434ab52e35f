//! Data that a pod does not get, or may not, and the sentences that describe it.

use crate::{Comparison, Effects};
use tsunagu_convert::text::{format_object, list_names};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_i18n::{Text, localized};

/// A writable persistent mount that is not known to get its data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissingData {
    /// The pod that starts, or its workload or PVC if the input does not show the pod.
    pub pod: ObjectRef,
    /// The data.
    pub data: Data,
    /// `Different` or `Unknown`.
    pub comparison: Comparison,
}

/// The data of a mount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    /// The data that an earlier PVC left for this one.
    Earlier {
        /// The PVC.
        claim: ObjectRef,
        /// The PVs, one of which has the data, each with the PVC in its `claimRef`.
        volumes: Vec<VolumeRef>,
    },
    /// The data on a PV whose PVC the changes replace. A [`Loss`](crate::Loss) describes that.
    Replaced(VolumeRef),
    /// The data on the PV of a PVC that the new pod no longer mounts.
    Unmounted(VolumeRef),
    /// The files in a `hostPath`.
    Files {
        /// The directory.
        path: String,
        /// The node that has them, if that is known.
        node: Option<String>,
    },
    /// The directory that the pod had at this `mountPath`.
    Directory(String),
    /// The data on a volume whose location cannot be compared.
    Opaque {
        /// The name of the volume.
        volume: String,
        /// The field that hides its location, such as `flexVolume`.
        field: String,
    },
}

impl MissingData {
    /// Returns the PVs that have the data, or may have.
    #[must_use]
    pub fn volumes(&self) -> &[VolumeRef] {
        match &self.data {
            Data::Earlier { volumes, .. } => volumes,
            Data::Replaced(volume) | Data::Unmounted(volume) => std::slice::from_ref(volume),
            _ => &[],
        }
    }

    /// Names [`MissingData::pod`] with its kind.
    #[must_use]
    pub fn subject(&self, namespace: &str) -> String {
        format_object(self.pod.kind, &self.pod.name_from(namespace))
    }

    /// Describes the data. An object's namespace is named unless it is `namespace`, or that is
    /// empty.
    #[must_use]
    pub fn description(&self, namespace: &str) -> Text {
        let pod = self.subject(namespace);
        let is_certain = self.comparison == Comparison::Different;
        let Text { ja, en } = list_names(self.volumes().iter().map(|it| it.name.as_str()));
        match &self.data {
            Data::Earlier { claim, volumes } => {
                let claim = claim.name_from(namespace);
                let kind = if volumes.len() == 1 { "PV" } else { "PVs" };
                match is_certain {
                    true => localized!(
                        "PVC {claim} には、以前のデータがある PV {ja} が割り当てられません。",
                        "PVC {claim} does not get its earlier data, which is on {kind} {en}."
                    ),
                    false => localized!(
                        "PVC {claim} には、以前のデータがあるかもしれない PV {ja} が割り当てられません。",
                        "PVC {claim} does not get {kind} {en}, which may have its earlier data."
                    ),
                }
            }
            Data::Replaced(volume) | Data::Unmounted(volume) => {
                let claim = volume.claim.name_from(namespace);
                localized!(
                    "新しい Pod は、PV {ja} (PVC {claim}) のデータなしで起動します。",
                    "The new pod starts without the data on PV {en} (PVC {claim})."
                )
            }
            Data::Files {
                path,
                node: Some(node),
            } => localized!(
                "{pod} の hostPath {path} のファイルは {node} にあり、別のノードの Pod からは見えません。",
                "The files of {pod} in hostPath {path} are on {node}, and a pod on another node does not get them."
            ),
            Data::Files { path, node: None } => localized!(
                "{pod} の hostPath {path} のファイルがどのノードにあるかは、入力からは分かりません。別のノードの Pod からは見えません。",
                "The input does not show which node has the files of {pod} in hostPath {path}. A pod on another node does not get them."
            ),
            Data::Directory(path) => localized!(
                "{pod} のテンプレートが変更されたため、新しい Pod の {path} には以前のデータがありません。",
                "The template of {pod} has changed, so that the new pod does not have the earlier data at {path}."
            ),
            Data::Opaque { volume, field } => localized!(
                "{pod} のボリューム {volume} は {field} を使うため、新しい Pod が同じデータを使えるかどうかは分かりません。",
                "Volume {volume} of {pod} uses {field}, so it is unknown whether a new pod gets the same data."
            ),
        }
    }
}

impl Effects<'_> {
    /// Returns the missing data that no [`Loss`](crate::Loss) describes.
    pub fn undescribed_data(&self) -> impl Iterator<Item = &MissingData> {
        (self.missing_data.iter()).filter(|it| !matches!(it.data, Data::Replaced(_)))
    }
}
