//! Simulated data loss, described with the names and policies of the input.

use crate::shell::{RETAIN_PATCH, cluster_options, patch, safe_name};
use crate::snapshot;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{DataLoss, LossKind, World};
use tsunagu_parser::observed::{Claim, Kind, ObservedState, Owner, text};
use tsunagu_parser::unnamed::{Unnamed, observed_name};

/// The loss or corruption of the data on one PV.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// What happens to the data.
    pub kind: LossKind,
    /// The name of the PV, or a reserved one ([`Unnamed`]).
    pub volume: String,
    /// The name of its PVC, or a placeholder. In a fix, this is `namespace/name` if the PVC is not
    /// in the namespace of the diagnosed object.
    pub claim: String,
    /// Whether it is a generic ephemeral volume, which is meant to be deleted with its pod.
    pub ephemeral: bool,
    /// Whether the input omits the PV's reclaim policy, so that Delete is assumed.
    reclaim_assumed: bool,
    /// Whether the input omits the StatefulSet's PVC retention policy, so that Delete is assumed.
    retention_assumed: bool,
}

impl Loss {
    /// Converts a loss that [`World::data_loss_since`] reported, by looking up its PV and PVC in
    /// `input`. `before` is the simulated cluster that was built from `input`, before the loss.
    pub fn new(input: &ObservedState, before: &World, loss: DataLoss) -> Loss {
        let name = before.volume(loss.volume).map(|volume| &volume.spec.name);
        // `snapshot::name` replaces names that the model rejects, so fall back to comparing the
        // converted names.
        let volume = name
            .and_then(|name| input.volumes.get("", name.as_str()))
            .or_else(|| {
                let mut volumes = input.volumes.iter();
                volumes.find(|volume| snapshot::name(&volume.meta.name).as_ref() == name)
            });
        let volume_name = volume.map_or(Unnamed::Volume.name(), |volume| &volume.meta.name);
        let claim = input
            .claims
            .iter()
            .find(|claim| text(&claim.volume) == Some(volume_name));
        Loss {
            kind: loss.kind,
            volume: volume_name.into(),
            claim: claim.map_or(Unnamed::Claim.name(), Claim::name).into(),
            ephemeral: claim.is_some_and(|claim| is_ephemeral(input, claim)),
            reclaim_assumed: volume.is_none_or(|volume| volume.reclaim.is_none()),
            retention_assumed: claim.is_some_and(|claim| has_unknown_retention(input, claim)),
        }
    }

    /// Returns `pv/NAME` if the PV is deleted, now or later, or `pv/?` if the input does not
    /// show its name.
    pub fn deleted_volume(&self) -> Option<String> {
        self.kind
            .is_deletion()
            .then(|| Kind::Pv.format_object(&self.volume))
    }

    /// Returns the command that keeps the PV from being deleted. Returns `None` if the loss is of
    /// another kind, or if the PV's name is unknown or not safe in a shell.
    pub fn retain_command(&self, input: &ObservedState) -> Option<String> {
        let volume = safe_name(&self.volume).filter(|_| self.kind.is_deletion())?;
        let arguments = patch(&format!("pv {volume}"), RETAIN_PATCH);
        Some(format!("kubectl {arguments}{}", cluster_options(input)))
    }

    /// Returns whether the input shows everything that the loss depends on.
    pub fn is_certain(&self) -> bool {
        self.kind != LossKind::ConcurrentWriters && self.assumptions().next().is_none()
    }

    /// Describes what is lost.
    pub fn description(&self) -> Text {
        let Text { ja, en } = self.deletion_subject();
        match self.kind {
            LossKind::Deleted => localized!(
                "{ja} はデータごと削除されます。",
                "{en} and its data will be deleted."
            ),
            LossKind::PendingDeletion => localized!(
                "{ja} は、PVC を使う Pod がなくなり次第、データごと削除されます。",
                "{en} and its data will be deleted as soon as no pod uses the PVC."
            ),
            LossKind::Replaced => localized!(
                "{ja} を使っていた Pod は、新しい空のボリュームで起動します。",
                "The pod that uses {en} will start with a new, empty volume."
            ),
            LossKind::ConcurrentWriters => localized!(
                "代わりの Pod が起動したときに元の Pod がまだ動いていると、2 つの Pod が {ja} に同時に書き込み、データが壊れるおそれがあります。",
                "If the original pod is still running when its replacement starts, two pods will write to {en} at the same time, which can corrupt the data."
            ),
        }
        .capitalized()
    }

    /// Returns the warning about a deletion that happens even if no action is taken.
    pub fn headline(&self) -> Text {
        let Text { ja, en } = self.deletion_subject();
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

    /// Like [`Loss::subject`], but starts with a condition if a deletion depends on a policy that
    /// the input does not show.
    fn deletion_subject(&self) -> Text {
        let Text { ja, en } = self.subject();
        let retention = "persistentVolumeClaimRetentionPolicy";
        let depends_on_reclaim = self.kind.is_deletion() && self.reclaim_assumed;
        let depends_on_retention = self.kind.is_deletion() && self.retention_assumed;
        if depends_on_reclaim && depends_on_retention {
            localized!(
                "{ja} の再クレームポリシーと StatefulSet の {retention} がどちらも Delete の場合、その PV",
                "if the reclaim policy of {en} and the StatefulSet's {retention} are both Delete, the PV"
            )
        } else if depends_on_reclaim {
            localized!(
                "{ja} の再クレームポリシーが Delete の場合、その PV",
                "if the reclaim policy of {en} is Delete, the PV"
            )
        } else if depends_on_retention {
            localized!(
                "StatefulSet の {retention} が Delete の場合、{ja}",
                "if the StatefulSet's {retention} is Delete, {en}"
            )
        } else {
            Text { ja, en }
        }
    }

    /// Formats the PV and PVC as `PV pvc-1 (PVC data)`, omitting names that are not in the input.
    pub fn subject(&self) -> Text {
        match (observed_name(&self.volume), observed_name(&self.claim)) {
            ("", "") => localized!("この PV", "the PV"),
            ("", claim) => localized!("PVC {claim} の PV", "the PV bound to PVC {claim}"),
            (volume, "") => localized!("PV {volume}", "PV {volume}"),
            (volume, claim) => localized!("PV {volume} (PVC {claim})", "PV {volume} (PVC {claim})"),
        }
    }

    /// Returns a note for each unknown policy that a deletion depends on. The note explains why a
    /// fix retains the PV as a precaution.
    pub fn assumptions(&self) -> impl Iterator<Item = Text> {
        let reclaim = self.reclaim_assumed.then(|| {
            localized!(
                "入力からは PV の再クレームポリシーが分からないため、Retain への変更は念のための措置です。",
                "The input does not show the PV's reclaim policy, so setting it to Retain is a precaution."
            )
        });
        let retention = self.retention_assumed.then(|| {
            localized!(
                "入力からは StatefulSet が PVC を削除するかどうか(persistentVolumeClaimRetentionPolicy)が分からないため、PV の保持は念のための措置です。",
                "The input does not show whether the StatefulSet deletes its PVCs (persistentVolumeClaimRetentionPolicy), so retaining their PVs is a precaution."
            )
        });
        reclaim
            .into_iter()
            .chain(retention)
            .filter(|_| self.kind.is_deletion())
    }
}

/// Returns the instructions for using a retained PV again.
pub fn rebind_instructions() -> Text {
    localized!(
        "PVC が削除された PV を再バインドするには、その spec.claimRef を削除し、spec.volumeName にその PV を指定した PVC を作成します。",
        "To rebind a PV after its PVC is deleted, remove the PV's spec.claimRef and create a PVC that names the PV in spec.volumeName."
    )
}

/// Returns whether a PVC belongs to a generic ephemeral volume. An ordinary PVC can have the same
/// name, but is not owned by the pod.
fn is_ephemeral(input: &ObservedState, claim: &Claim) -> bool {
    let mut pods = input
        .pods
        .iter()
        .filter(|pod| pod.meta.namespace == claim.meta.namespace);
    let is_owner =
        |name| !claim.meta.has_manifest || claim.meta.owners.contains(&Owner::new(Kind::Pod, name));
    pods.any(|pod| pod.ephemeral.contains(&claim.meta.name) && is_owner(pod.name()))
}

/// Returns whether a PVC that is not yet Terminating belongs to a StatefulSet with an unknown
/// retention policy.
fn has_unknown_retention(input: &ObservedState, claim: &Claim) -> bool {
    let namespace = &claim.meta.namespace;
    let consumers = input
        .pods
        .iter()
        .filter(|pod| pod.meta.namespace == *namespace && pod.mounts(claim.name()));
    // A StatefulSet names each PVC `<template>-<pod>`.
    let mut owners = consumers
        .filter(|pod| claim.name().ends_with(pod.name()))
        .filter_map(|pod| pod.controller());
    let is_policy_unknown = |name| {
        input
            .stateful_sets
            .get(namespace, name)
            .is_none_or(|set| set.when_scaled.is_none())
    };
    claim.meta.deletion_requested_at.is_none()
        && owners.any(|(kind, name)| kind == Kind::StatefulSet && is_policy_unknown(name))
}
