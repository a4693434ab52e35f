//! A loss of data, and the sentences that describe it.

use crate::{Data, Destination, Effects};
use tsunagu_convert::text::{format_list, format_pods, list_names};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_i18n::{Text, localized};
use tsunagu_parser::unnamed::observed_name;

/// The loss of the data on one PV.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// What happens to the data.
    pub kind: LossKind,
    /// Why it happens.
    pub cause: LossCause,
    /// The PV and its PVC.
    pub volume: VolumeRef,
    /// Whether it is a generic ephemeral volume, which is meant to be deleted with its pod.
    pub is_ephemeral: bool,
    /// If this PV is not deleted itself, the PV of the same disk that is.
    pub same_disk_as: Option<String>,
    /// Whether the pod gets existing data, or none, instead of an empty volume.
    pub(crate) has_other_volume: bool,
    /// Whether the input omits the PV's reclaim policy.
    pub(crate) is_policy_assumed: bool,
}

/// What happens to the data on a PV.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossKind {
    /// It is deleted.
    Deleted,
    /// It is deleted as soon as no pod uses its PVC.
    PendingDeletion,
    /// Its PVC is replaced by one with another volume.
    Stranded,
}

/// Why data is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    /// A change deletes the PVC or PV.
    Change,
    /// The PVC is already Terminating.
    Terminating,
    /// The PV is already Terminating.
    TerminatingVolume,
    /// The namespace is already Terminating.
    Namespace,
    /// The PV is already Released.
    Released,
    /// A pod that stops owns the PVC.
    Owner,
    /// A pod that stops may own the PVC, whose manifest is not in the input.
    PossibleOwner,
    /// A Job that fails owns the PVC, and is then cleaned up.
    Job,
    /// The StatefulSet is scaled down, with `whenScaled: Delete`.
    ScaleDown {
        /// Whether the input omits that policy.
        is_assumed: bool,
    },
}

impl LossKind {
    /// Returns whether the PV and its storage are deleted, now or later.
    #[must_use]
    pub fn is_deletion(self) -> bool {
        self != LossKind::Stranded
    }
}

impl Loss {
    /// Returns whether its PV is deleted. The other PVs of the same storage only lose their data.
    #[must_use]
    pub fn deletes_own_volume(&self) -> bool {
        self.kind.is_deletion() && self.same_disk_as.is_none()
    }

    /// Returns whether the input shows everything that the loss depends on.
    #[must_use]
    pub fn is_certain(&self) -> bool {
        self.assumptions().next().is_none()
    }

    /// Describes what is lost. The PVC's namespace is named unless it is `namespace`, or that is
    /// empty.
    #[must_use]
    pub fn description(&self, namespace: &str) -> Text {
        if let Some(deleted) = &self.same_disk_as {
            let VolumeRef { name, claim } = &self.volume;
            let claim = match &*claim.name {
                "" => String::new(),
                claim_name => format!(" (PVC {}/{claim_name})", claim.namespace),
            };
            return localized!(
                "PV {deleted} と同じストレージのため、PV {name}{claim} のデータも失われます。",
                "PV {name}{claim} loses its data too, because it is the same storage as PV {deleted}."
            );
        }
        let Text { ja, en } = self.conditional_subject(namespace);
        match self.kind {
            LossKind::Deleted => localized!(
                "{ja} はデータごと削除されます。",
                "{en} and its data will be deleted."
            ),
            LossKind::PendingDeletion => localized!(
                "{ja} は、PVC を使う Pod がなくなり次第、データごと削除されます。",
                "{en} and its data will be deleted as soon as no pod uses the PVC."
            ),
            LossKind::Stranded if self.cause == LossCause::TerminatingVolume => localized!(
                "{ja} は Terminating のため、PVC とともになくなります。PV を再作成するまで、どの Pod もそのデータを使えません。",
                "{en} is Terminating, and disappears with the PVC. No pod gets its data unless you recreate the PV."
            ),
            LossKind::Stranded if self.has_other_volume => localized!(
                "Pod は {ja} のデータを使えなくなります。",
                "The pod does not get the data on {en}."
            ),
            LossKind::Stranded => localized!(
                "Pod は、{ja} のデータがない空のボリュームで起動します。",
                "The pod gets an empty volume instead of the data on {en}."
            ),
        }
        .capitalized()
    }

    /// Returns the warning about a deletion that happens even if no action is taken.
    #[must_use]
    pub fn headline(&self) -> Text {
        let Text { ja, en } = self.conditional_subject("");
        if self.is_certain() {
            localized!(
                "データが失われます: {ja} は、PVC がなくなり次第削除されます。",
                "Data will be lost: {en} will be deleted as soon as its PVC is removed."
            )
        } else {
            localized!(
                "データが失われるおそれがあります: {ja} は、PVC がなくなり次第削除されます。",
                "Data may be lost: {en} will be deleted as soon as its PVC is removed."
            )
        }
    }

    /// Like [`Loss::subject`], but starts with a condition if a deletion depends on a reclaim
    /// policy that the input does not show.
    fn conditional_subject(&self, namespace: &str) -> Text {
        let Text { ja, en } = self.subject(namespace);
        if self.kind.is_deletion() && self.is_policy_assumed {
            return localized!(
                "{ja} の再クレームポリシーが Delete の場合、その PV",
                "if the reclaim policy of {en} is Delete, the PV"
            );
        }
        Text { ja, en }
    }

    /// Formats the PV and PVC as `PV pvc-1 (PVC data)`, omitting names that are not in the input.
    fn subject(&self, namespace: &str) -> Text {
        let claim = self.volume.claim.name_from(namespace);
        match (observed_name(&self.volume.name), observed_name(&claim)) {
            ("", "") => localized!("この PV", "the PV"),
            ("", claim) => localized!("PVC {claim} の PV", "the PV bound to PVC {claim}"),
            (volume, "") => localized!("PV {volume}", "PV {volume}"),
            (volume, claim) => localized!("PV {volume} (PVC {claim})", "PV {volume} (PVC {claim})"),
        }
    }

    /// Returns a note for each fact that the loss depends on and the input does not show. It
    /// explains why a fix retains the PV as a precaution.
    pub fn assumptions(&self) -> impl Iterator<Item = Text> {
        let reclaim = (self.is_policy_assumed && self.kind.is_deletion()).then(|| {
            localized!(
                "入力からは PV の再クレームポリシーが分からないため、Retain への変更は念のための措置です。",
                "The input does not show the PV's reclaim policy, so setting it to Retain is a precaution."
            )
        });
        let cause = match self.cause {
            LossCause::ScaleDown { is_assumed: true } => Some(localized!(
                "入力からは StatefulSet が PVC を削除するかどうか(persistentVolumeClaimRetentionPolicy)が分からないため、PV の保持は念のための措置です。",
                "The input does not show whether the StatefulSet deletes its PVCs (persistentVolumeClaimRetentionPolicy), so retaining their PVs is a precaution."
            )),
            LossCause::PossibleOwner => Some(localized!(
                "Pod が所有する PVC は Pod とともに削除されるため、Retain への変更は念のための措置です。",
                "Setting Retain is a precaution, in case the pod owns its PVCs and they are deleted along with it."
            )),
            _ => None,
        };
        reclaim.into_iter().chain(cause)
    }
}

impl Effects<'_> {
    /// Returns the losses of data that is meant to outlive its pod.
    pub fn persistent_losses(&self) -> impl Iterator<Item = &Loss> + Clone {
        self.losses.iter().filter(|loss| !loss.is_ephemeral)
    }

    /// Returns whether a PVC gets an empty volume, and nothing says that it had data.
    #[must_use]
    pub fn starts_empty(&self) -> bool {
        let has_data = |claim: &ObjectRef| {
            self.missing_data.iter().any(|it| match &it.data {
                Data::Earlier { claim: own, .. } => own == claim,
                Data::Replaced(volume) => volume.claim == *claim,
                _ => false,
            })
        };
        let mut empty = (self.bindings.iter()).filter(|it| it.after == Destination::Empty);
        // The input may not show the PVC that the volume is for.
        (self.creates_volume && self.bindings.is_empty()) || empty.any(|it| !has_data(&it.claim))
    }

    /// Describes each of the [`Effects::shared_disks`].
    #[must_use]
    pub fn describe_shared_disks(&self) -> Vec<Text> {
        Vec::from_iter(self.shared_disks.iter().map(|(volume, alias)| {
            let (name, other) = (&volume.name, &alias.name);
            let claim = alias.claim.name_from(&volume.claim.namespace);
            localized!(
                "PV {name} は PV {other} (PVC {claim}) と同じストレージです。一方への書き込みは、他方のデータも変更します。",
                "PV {name} is the same storage as PV {other} (PVC {claim}), so a pod that writes to one changes the data of both."
            )
        }))
    }

    /// Describes the ephemeral volumes and the `emptyDir` volumes that go with their pods, in up to
    /// two sentences. `namespace` is as for [`Loss::description`].
    #[must_use]
    pub fn describe_scratch_data(&self, namespace: &str) -> Vec<Text> {
        let ephemeral = self.losses.iter().filter(|loss| loss.is_ephemeral);
        let claims = Vec::from_iter(ephemeral.map(|loss| loss.volume.claim.name_from(namespace)));
        let discarding = self.stops.iter().filter(|stop| stop.discards_empty_dir);
        let pods = Vec::from_iter(discarding.map(|stop| stop.pod.name_from(namespace)));
        let [claims, pods] = [&claims, &pods].map(|it| Vec::from_iter(it.iter().map(|it| &**it)));

        let Text { ja, en } = list_names(claims.iter().copied());
        let ephemeral = localized!(
            "エフェメラルボリューム {ja} は、Pod とともに削除されます。",
            "These ephemeral volumes will be deleted with their pods: {en}."
        );
        let (ja, en) = (format_list(&pods), format_pods(&pods));
        let empty_dirs = localized!(
            "Pod {ja} の emptyDir のデータは失われます。",
            "The emptyDir data of {en} is lost."
        );
        let sentences = [(claims, ephemeral), (pods, empty_dirs)].into_iter();
        (sentences.filter_map(|(names, text)| (!names.is_empty()).then_some(text))).collect()
    }
}

/// Returns the warning that two pods write to a PV. Only a simulation finds that, as it depends on
/// timing.
#[must_use]
pub fn concurrent_writers(volume: &str) -> Text {
    localized!(
        "代わりの Pod が起動したときに元の Pod がまだ動いていると、2 つの Pod が PV {volume} に同時に書き込み、データが壊れるおそれがあります。",
        "If the original pod is still running when its replacement starts, two pods will write to PV {volume} at the same time, which can corrupt the data."
    )
}

/// Returns the instructions for using a retained PV again.
#[must_use]
pub fn rebind_instructions() -> Text {
    localized!(
        "PVC が削除された PV を再バインドするには、その spec.claimRef を削除し、spec.volumeName にその PV を指定した PVC を作成します。",
        "To rebind a PV after its PVC is deleted, remove the PV's spec.claimRef and create a PVC that names the PV in spec.volumeName."
    )
}
