//! Plans that make a PVC and a statically provisioned PV match.

use super::new_model_name;
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::Action;
use crate::fix::simulation::{matching_claim, satisfying_label};
use crate::fix::volume::{assign_volume, equal_candidates, overwrite_warning};
use crate::fix::{Context, Intent, Plan};
use crate::simulation::Resolution;
use crate::text::localized;
use std::fmt::Display;
use tsunagu_convert::text::list_names;
use tsunagu_convert::{ObjectRef, mismatches, name};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::observed::Volume;
use tsunagu_model::cluster::{Blocker, ClaimSpec, Command, Rule, VolumeId, VolumeSpec};
use tsunagu_parser::observed::{self, Claim, Fact, StorageClass, non_empty, text};
use tsunagu_parser::unnamed::Unnamed;

impl<'a> Context<'a> {
    /// Binds a Pending PVC to a static PV that nearly matches.
    pub(in crate::fix) fn bind_near_match(&self, blocker: &Blocker) -> Option<Plan> {
        let world = &self.outcome.world;
        let id = self.claim_to_fix(blocker)?;
        let spec = &world.claim(id).filter(|it| !it.bound)?.spec;
        let is_stuck = self.outcome.resolution == Resolution::NeedsAction
            && blocker.rule != Rule::WaitForFirstConsumer
            && spec.volume_name.is_none();
        let claim = self.claim(id).filter(|_| is_stuck)?;
        let claim = self.input.claims.counterpart(claim)?;
        let mut near = self.index.near_matches(claim);
        near.retain(|volume| !self.index.means_other_class(claim, volume));
        near.retain(|volume| !self.index.is_meant_for_other(volume, claim));
        // The spare disk of another pool is a last resort.
        if self.best_class(claim, |_| true).is_some() {
            let is_meant = |it: &observed::Volume| {
                let class = non_empty(&it.class).and_then(|name| self.input.classes.get("", name));
                text(&it.class) == text(&claim.class)
                    || class.is_some_and(|it| self.index.typo_distance(claim, it).is_some())
            };
            near.retain(|it| !self.index.is_spare(it) || is_meant(it));
        }
        let is_fitting =
            |it: &&observed::Volume| mismatches(claim, it) == [Rule::StorageClassMismatch];
        let fitting = Vec::from_iter(near.iter().copied().filter(is_fitting));
        if !fitting.is_empty() {
            let note = localized!(
                "claimRef を設定すれば、StorageClass が違ってもバインドされます。",
                "With a claimRef, the StorageClass may differ."
            );
            return Some(
                assign_volume(&ObjectRef::from_object(claim), &fitting)
                    .reword(|text| text.and(&note)),
            );
        }
        let volume = near.first()?;
        let simulated = world.volume(world.volume_named(&name(&volume.meta.name)?)?)?;
        let description = self.describe_recreation(claim, volume, mismatches(claim, volume)[0]);
        // `propose_for_volume_mismatch` has the same plan for the PV that the headline names.
        (self.outcome.volume_mismatch(blocker).is_none())
            .then(|| recreate_to_match(description, claim, spec, &simulated.spec))
    }

    /// Recreates a PVC whose `volumeName` is that of no PV, for one of the static PVs that fit it.
    pub(super) fn correct_volume_name(&self, claim: &Claim, spec: &ClaimSpec) -> Option<Plan> {
        let claim = self.input.claims.counterpart(claim)?;
        non_empty(&claim.volume).filter(|_| self.index.volume_of(claim).is_none())?;
        // A single candidate has a plan with commands.
        (self
            .index
            .earlier_data(&ObjectRef::from_object(claim))
            .volumes
            .len()
            != 1)
            .then_some(())?;
        let mut fitting = self.index.exact_matches(claim);
        fitting.retain(|volume| !self.index.is_meant_for_other(volume, claim));
        let corrected = ClaimSpec {
            volume_name: Some(name(&fitting.first()?.meta.name)?),
            ..spec.clone()
        };
        let name = claim.name();
        let Text { ja, en } = list_names(fitting.iter().map(|it| &*it.meta.name));
        let description = localized!(
            "spec.volumeName に、データがある PV を指定して PVC {name} を再作成します。条件を満たす PV: {ja}。",
            "Recreate PVC {name} with spec.volumeName set to the PV that has its data. PVs that fit: {en}."
        );
        let mut plan = recreate(description, claim, corrected);
        plan.warn_about(RiskKind::DataLoss, [overwrite_warning(&[])]);
        Some(plan)
    }

    /// Says how to recreate a PVC so that `rule` no longer keeps it from binding to `volume`.
    fn describe_recreation(&self, claim: &Claim, volume: &observed::Volume, rule: Rule) -> Text {
        let name = claim.name();
        let Text { ja, en } = matching_setting(claim, volume, rule);
        let description = localized!(
            "{ja} を指定して PVC {name} を再作成します。",
            "Recreate PVC {name} with {en}."
        );
        let near = self
            .index
            .near_matches(self.input.claims.counterpart(claim).unwrap_or(claim));
        if near.len() < 2 || non_empty(&claim.volume).is_some() {
            return description;
        }
        let names = Vec::from_iter(near.iter().map(|it| &*it.meta.name)).join(", ");
        description.and(&localized!(
            "PV {names} は同じくらい条件に近いため、必要なデータがあるものに合わせ、それを spec.volumeName に指定します。",
            "PVs {names} come equally close, so match the one that has your data, and name it in spec.volumeName."
        ))
    }

    /// Handles a PV that nearly matches the PVC.
    pub(super) fn propose_for_volume_mismatch(
        &self,
        claim: &'a Claim,
        spec: &ClaimSpec,
        (volume_id, observed_volume, rule): (VolumeId, &'a observed::Volume, Rule),
        plans: &mut Vec<Plan>,
    ) {
        let Some(volume) = self.outcome.world.volume(volume_id) else {
            return;
        };
        let name = &observed_volume.meta.name;
        let is_released = observed_volume.is_released();
        if spec.volume_name.is_none() {
            plans.extend(create_volume(spec));
        }
        if self.index.has_other_owner(observed_volume, claim)
            || (!is_released && self.index.is_meant_for_other(observed_volume, claim))
        {
            return;
        }
        let object = ObjectRef::from_object(claim);
        let earlier = self.index.earlier_data(&object).volumes;
        // Earlier data has a plan of its own. Without any, a Released PV may still be of use.
        if is_released && earlier.is_empty() {
            plans.push(assign_volume(
                &object,
                &equal_candidates(self.index, claim, observed_volume),
            ));
        }
        let claim_ref = volume.spec.claim_ref.as_ref();
        let is_reserved = volume.claim.is_none()
            && claim_ref
                .is_some_and(|other| other.namespace == spec.namespace && other.name == spec.name);
        if volume.is_unclaimed() || is_reserved {
            // For a Released PV, this plan follows the one above, which may be sufficient.
            let description = if is_released {
                localized!(
                    "PVC が Pending のままであれば、PV {name} と同じ StorageClass、サイズ、アクセスモード、volumeMode で再作成します。",
                    "If the PVC stays Pending, recreate it with the same StorageClass, size, access modes and volume mode as the PV."
                )
            } else {
                self.describe_recreation(claim, observed_volume, rule)
            };
            plans.push(recreate_to_match(description, claim, spec, &volume.spec));
        } else if spec.volume_name.is_some() {
            let cannot_provision = non_empty(&claim.class).is_none_or(|class| {
                let class = self.input.classes.get("", class);
                class.is_some_and(StorageClass::is_static)
            });
            let wanted = if cannot_provision {
                localized!(
                    "空の spec.volumeName と、動的プロビジョニングを行う StorageClass",
                    "spec.volumeName removed and storageClassName set to a StorageClass that provisions volumes"
                )
            } else {
                localized!(
                    "空または別の PV の spec.volumeName",
                    "spec.volumeName removed or set to an available PV"
                )
            };
            if let Some(mut plan) = self.reprovision(claim, None, wanted) {
                if is_released {
                    plan.intent = Intent::AbandonVolume;
                    let risk = localized!(
                        "Pod は PV {name} のデータなしで起動します。",
                        "The pod starts without the data on PV {name}."
                    );
                    plan.warn_about(RiskKind::DataLoss, [risk]);
                }
                plans.push(plan);
            }
        }
    }
}

/// Returns the manual steps that replace a PVC with one that has another spec.
pub(super) fn recreate(description: Text, claim: &Claim, spec: ClaimSpec) -> Plan {
    let delete = Action::DeleteClaim(ObjectRef::from_object(claim)).without_command();
    Plan::new(
        description,
        [delete, Action::manual(Command::CreateClaim(spec))],
    )
}

/// Returns the manual steps that replace a PVC with one that matches a PV.
fn recreate_to_match(
    description: Text,
    claim: &Claim,
    spec: &ClaimSpec,
    volume: &VolumeSpec,
) -> Plan {
    let mut plan = recreate(description, claim, matching_claim(spec.clone(), volume));
    if spec.volume_name.is_none() && volume.claim_ref.is_none() {
        plan.warn_about(RiskKind::DataLoss, [overwrite_warning(&[])]);
    }
    plan
}

/// Returns whether the selector of a simulated PVC only stands in for a requirement that the input
/// does not show.
fn has_assumed_selector(claim: &ClaimSpec) -> bool {
    let mut values = claim.selector.iter().flat_map(|required| &required.values);
    values.any(|value| &**value == Unnamed::Nowhere.name())
}

pub(super) fn create_volume(claim: &ClaimSpec) -> Option<Plan> {
    let mut description = localized!(
        "PVC の StorageClass、サイズ、アクセスモード、volumeMode に一致する PV を作成します。",
        "Create a PV that matches the PVC's StorageClass, size, access modes and volume mode."
    );
    if claim.volume_name.is_some() {
        description = description.and(&localized!(
            "PV の名前は、PVC の spec.volumeName と同じにします。",
            "Give it the name in the PVC's spec.volumeName."
        ));
    } else if has_assumed_selector(claim) {
        description = description.and(&localized!(
            "PVC に selector がある場合は、それに一致するラベルを PV に付けます。",
            "If the PVC has a selector, give the PV matching labels."
        ));
    } else if !claim.selector.is_empty() {
        description = description.and(&localized!(
            "PV には、PVC の selector に一致するラベルを付けます。",
            "Give it the labels that the PVC's selector requires."
        ));
    }
    Some(Plan::new(
        description,
        [Action::manual(matching_volume(claim)?)],
    ))
}

/// Describes the setting that a PVC needs so that `rule` no longer keeps it from binding to
/// `volume`. The text completes "Recreate the PVC with …".
fn matching_setting(claim: &Claim, volume: &observed::Volume, rule: Rule) -> Text {
    let name = &volume.meta.name;
    match rule {
        Rule::VolumeTooSmall => {
            let value = value_suffix(&volume.capacity);
            localized!(
                "PV {name} の容量{value}以下の requests.storage",
                "a storage request no larger than the capacity of PV {name}{value}"
            )
        }
        Rule::StorageClassMismatch => {
            let value = value_suffix(&volume.class);
            localized!(
                "PV {name} と同じ storageClassName{value}",
                "the same storageClassName as PV {name}{value}"
            )
        }
        Rule::VolumeModeMismatch => {
            let value = value_suffix(&volume.volume_mode);
            localized!(
                "PV {name} と同じ volumeMode{value}",
                "the same volumeMode as PV {name}{value}"
            )
        }
        Rule::AccessModesMismatch => {
            let value = value_suffix(&volume.modes);
            localized!(
                "PV {name} が対応している accessModes{value}",
                "access modes that PV {name} supports{value}"
            )
        }
        Rule::LabelsMismatch if claim.selector.as_ref().is_some_and(|fact| fact.line > 0) => {
            localized!(
                "PV {name} のラベルに一致する selector",
                "a selector that matches the labels of PV {name}"
            )
        }
        _ => localized!(
            "PV {name} に一致するサイズ、アクセスモード、selector",
            "a size, access modes and selector that match PV {name}"
        ),
    }
}

/// Formats the value of a field as ` (VALUE)`. Returns an empty string if the value does not come
/// from the input.
fn value_suffix(field: &Option<Fact<impl Display>>) -> String {
    let fact = field.as_ref().filter(|fact| fact.line > 0);
    match fact.map(|fact| fact.value.to_string()).as_deref() {
        None => String::new(),
        Some("") => r#" ("")"#.into(),
        Some(value) => format!(" ({value})"),
    }
}

/// Returns the command that creates a PV to which `claim` can bind.
fn matching_volume(claim: &ClaimSpec) -> Option<Command> {
    let labels = claim
        .selector
        .iter()
        .filter(|requirement| !requirement.matches(&[]))
        .map(satisfying_label)
        .collect();
    let defaults = Volume::bound(
        claim.volume_name.clone().or(new_model_name())?,
        name(Unnamed::Driver.name())?,
        claim.namespace.clone(),
        claim.name.clone(),
    )
    .spec;
    Some(Command::CreateVolume(VolumeSpec {
        class: claim.class.clone(),
        size: claim.size.clone(),
        access_modes: claim.access_modes,
        block: claim.block,
        labels,
        claim_ref: None,
        ..defaults
    }))
}
