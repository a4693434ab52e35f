//! Plans that give a PVC the PV with its earlier data, and the questions that take their place.

use super::rehearsal::rehearse;
use super::volume::{assign_volume, overwrite_warning};
use super::{Fix, diagnose_again};
use crate::diagnostic::action::{
    Action, Advice, ClaimEdit, Fit, Manifest, TemplateEdit, WorkloadRef,
};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{ManualStep, Plan, RiskKind};
use crate::text::localized;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_convert::text::list_names;
use tsunagu_convert::{Index, ObjectRef, VolumeRef, replica_claims, reserved_mismatches};
use tsunagu_effects::{Data, Destination, Effects, MissingData};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::Rule;
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Kind, Observation, Size, Volume, Workload, non_empty, text,
};

/// The move of one PVC to the PV with its earlier data.
struct Move<'s> {
    object: ObjectRef,
    /// The PVC, if it exists.
    claim: Option<&'s Claim>,
    /// The StatefulSet that creates it, and the position of its template.
    template: Option<(&'s Workload, usize)>,
    volume: &'s Volume,
    /// Whether the `claimRef` of the PV names the PVC.
    is_own: bool,
}

/// Returns the plan that gives the PVCs near `subject` the earlier data that a fix leaves behind.
pub(super) fn return_missing(index: &Index<'_>, fix: &Fix, subject: &ObjectRef) -> Option<Plan> {
    let claims = fix.missing_data().iter().filter_map(|it| match &it.data {
        Data::Earlier { claim, .. } => Some(claim.clone()),
        _ => None,
    });
    let claims =
        claims.filter(|it| subject.namespace.is_empty() || it.namespace == subject.namespace);
    let is_missing = |claim: &ObjectRef| {
        let creation = Action::CreateMissingClaim(claim.clone());
        index.observed.lacks_claim(&claim.namespace, &claim.name)
            || fix.actions().iter().any(|it| *it.inner() == creation)
    };
    return_data(index, claims.collect(), is_missing)
}

/// The plans that move PVCs to their earlier data, by those PVCs. All replicas of a StatefulSet share
/// one, which is made and simulated once.
#[derive(Default)]
pub(crate) struct Returns(RefCell<BTreeMap<BTreeSet<ObjectRef>, Option<Plan>>>);

impl Returns {
    /// Returns the plan that moves a PVC, and the others of its StatefulSet, to their earlier data.
    pub(crate) fn plan(&self, index: &Index<'_>, claim: &Claim) -> Option<Plan> {
        let subject = ObjectRef::from_object(claim);
        let others = template_of(index, &subject).map(|(set, _)| replica_claims(set, set.replicas));
        let claims = BTreeSet::from_iter(others.into_iter().flatten().chain([subject.clone()]));
        let mut plans = self.0.borrow_mut();
        let plan = plans.entry(claims).or_insert_with_key(|claims| {
            let is_missing = |it: &ObjectRef| index.observed.lacks_claim(&it.namespace, &it.name);
            let plan = return_data(index, claims.clone(), is_missing)?;
            let check = |plan: Plan| (plan.clone(), Fix::check(index, &subject, plan));
            rehearse(index, &subject, check(plan), check)
                .ok()
                .map(|(plan, _)| plan)
        });
        let moves = |it: &Action| it.target().is_some_and(|it| it.name == claim.name());
        plan.as_ref().filter(|it| it.iter().any(moves)).cloned()
    }
}

/// Returns the plan that reserves its PV for the PVC of a replica that does not exist yet.
pub(crate) fn reserve_for_replica(index: &Index<'_>, claim: &ObjectRef) -> Option<Plan> {
    template_of(index, claim).filter(|_| claim.find(&index.observed.claims).is_none())?;
    return_data(index, BTreeSet::from([claim.clone()]), |_| false)
}

/// Returns the plan that creates a missing PVC for the PV that is already reserved for it.
pub(super) fn claim_reserved_volume(index: &Index<'_>, claim: &ObjectRef) -> Option<Plan> {
    index.volumes_naming(claim).find(|it| !it.is_released())?;
    return_data(index, BTreeSet::from([claim.clone()]), |_| true)
}

fn template_of<'s>(index: &Index<'s>, claim: &ObjectRef) -> Option<(&'s Workload, usize)> {
    let mut sets = index.observed.stateful_sets.in_namespace(&claim.namespace);
    let set = sets.find(|set| set.creates_claim(&claim.name))?;
    let prefix = |it: &Claim| format!("{}-{}-", it.meta.name, set.meta.name);
    let position = (set.claim_templates.iter()).position(|it| claim.name.starts_with(&prefix(it)));
    Some((set, position?))
}

/// Returns the plan that gives those of `claims` their earlier data for which that is possible. If
/// one has several candidates, the plan lets the user choose.
fn return_data(
    index: &Index<'_>,
    claims: BTreeSet<ObjectRef>,
    is_missing: impl Fn(&ObjectRef) -> bool,
) -> Option<Plan> {
    let (mut moves, mut choices) = (Vec::<Move<'_>>::new(), Vec::new());
    let mut has_bound_choice = false;
    for object in claims {
        let earlier = index.earlier_data(&object);
        let claim = object
            .find(&index.observed.claims)
            .filter(|it| it.status.is_some());
        let is_settled = |it: &Claim| it.is_pending() || it.status.is(ClaimStatus::Bound);
        let is_taken = |it: &Volume| {
            moves
                .iter()
                .any(|other| other.volume.meta.name == it.meta.name)
        };
        match earlier.volumes[..] {
            _ if !claim.is_none_or(is_settled) => {}
            [] => {}
            [volume] if volume.is_terminating() || is_taken(volume) => {}
            [volume] => moves.push(Move {
                template: template_of(index, &object),
                object,
                claim,
                volume,
                is_own: earlier.is_own,
            }),
            _ if earlier.volumes.iter().any(|it| it.is_bound()) => {}
            _ => {
                has_bound_choice |= claim.is_some_and(|it| !it.is_pending());
                choices.push(assign_volume(&object, &earlier.volumes));
            }
        }
    }
    moves.retain(Move::is_possible);
    let plan = choices
        .into_iter()
        .fold(move_claims(index, &moves, is_missing), Plan::then);
    let again = localized!(
        "もう一度診断します。選んだ PV に PVC を移す手順が表示されます。",
        "Run the diagnosis again, for the steps that move the PVC to the PV that you chose."
    );
    let plan = plan.then(Plan::from_steps(
        has_bound_choice.then(|| diagnose_again(again)),
    ));
    (!plan.steps.is_empty()).then_some(plan)
}

fn move_claims(
    index: &Index<'_>,
    moves: &[Move<'_>],
    is_missing: impl Fn(&ObjectRef) -> bool,
) -> Plan {
    let replaced = Vec::from_iter(moves.iter().filter(|it| it.replaces_claim()));
    let checks = replaced
        .iter()
        .filter_map(|it| it.claim.map(super::claim::check_unchanged));
    let mut plan = Plan::from_steps(confirmation(moves));
    plan.steps.extend(lower_minimum(index, moves));
    plan.steps.extend(checks.map(PlannedStep::from));
    for step in moves {
        // The PVC is created first, so that the PV is unchanged if that fails.
        let is_created =
            step.claim.is_none() && step.template.is_none() && is_missing(&step.object);
        plan.steps.extend(is_created.then(|| step.creation()));
        plan = plan.then(step.reservation());
    }
    plan.steps.extend(fit_templates(index, moves));

    let claims = || replaced.iter().map(|it| it.object.clone());
    plan.steps
        .extend(claims().map(|it| Action::DeleteClaim(it).into()));
    for step in &replaced {
        // A StatefulSet may create a PVC only along with its pod.
        let users = index.users_of(&step.object).into_iter();
        let users = users.filter(|pod| step.template.is_some() || text(&pod.node) != Some(""));
        plan.steps
            .extend(users.map(|pod| Action::DeletePod(ObjectRef::from_object(pod)).into()));
    }
    plan.drop_repeated_steps();
    let Some(first) = replaced.first() else {
        return plan;
    };

    let input = index.observed;
    let mut pods = input.pods.in_namespace(&first.object.namespace);
    if !input.lists(Kind::Pod) || pods.any(|it| it.claims.is_none()) {
        let instruction = localized!(
            "この PVC を使うほかの Pod があれば、削除します。",
            "Delete any other pod that uses the PVC."
        );
        (plan.steps).push(PlannedStep::supporting(
            instruction,
            Advice::new(ManualStep::Other),
        ));
    }
    let changes = Vec::from_iter(plan.iter().flat_map(Action::changes));
    let bindings = Effects::of(index, &changes).bindings.into_iter();
    let created = bindings.filter(|it| it.after != Destination::Missing);
    let created = BTreeSet::from_iter(created.map(|it| it.claim));
    for step in replaced.iter().filter(|it| !created.contains(&it.object)) {
        let edit = ClaimEdit::Bind(step.volume.meta.name.clone(), step.fit(step.claim));
        let manifest = Manifest::Claim(step.object.clone(), edit);
        let position = plan
            .steps
            .iter()
            .take_while(|it| it.action.advice().is_some())
            .count();
        plan.steps
            .insert(position, Action::Save(manifest.clone()).into());
        (plan.steps).push(PlannedStep::main(
            step.describe_recreation(),
            Action::Create(manifest),
        ));
    }
    if !plan.steps.iter().any(|it| it.instruction.is_main()) {
        let mut steps = plan.steps.iter_mut();
        if let Some(step) = steps.rfind(|it| matches!(it.action, Action::DeleteClaim(_))) {
            let Text { ja, en } = list_names(replaced.iter().map(|it| &*it.object.name));
            let kind = if replaced.len() == 1 { "PVC" } else { "PVCs" };
            let description = localized!(
                "StatefulSet が予約済みの PV で再作成するよう、PVC {ja} を削除します。",
                "Delete {kind} {en}, which the StatefulSet recreates for the reserved data."
            );
            *step = PlannedStep::main(description, step.action.clone());
        }
    }
    plan
}

/// Returns the step at which the user decides, unless the PVs are known to be the right ones.
fn confirmation(moves: &[Move<'_>]) -> Option<PlannedStep> {
    let is_uncertain = |it: &&Move<'_>| match it.is_own {
        true => it
            .claim
            .is_some_and(|it| !it.is_pending() || it.has_data_source),
        false => it.volume.claim_ref().is_some(),
    };
    let names = Vec::from_iter(moves.iter().filter(is_uncertain).map(|it| {
        let VolumeRef { name, claim } = VolumeRef::from_volume(it.volume);
        match it.is_own {
            true => name,
            false => format!("{name} (PVC {})", claim.name_from(&it.object.namespace)),
        }
    }));
    let kind = match names.len() {
        0 => return None,
        1 => "PV",
        _ => "PVs",
    };
    let names = names.join(", ");
    let question = localized!(
        "Pod に必要なデータがどこにあるか判断します。PV {names} にある場合に限り続けます。",
        "Decide which data the pod needs. Continue only if that is on {kind} {names}."
    );
    Some(PlannedStep::supporting(
        question,
        Advice::new(ManualStep::Review),
    ))
}

/// Returns the step that lets a LimitRange admit PVCs as small as the PVs.
fn lower_minimum(index: &Index<'_>, moves: &[Move<'_>]) -> Option<PlannedStep> {
    let created = moves
        .iter()
        .filter(|it| it.claim.is_none() || it.replaces_claim());
    let refusals = created.filter_map(|it| {
        let size = it.volume.capacity.value()?.quantity()?;
        let mut ranges = index
            .observed
            .limit_ranges
            .in_namespace(&it.object.namespace);
        Some((
            size,
            &ranges.find(|range| range.refuses_claim(size))?.meta.name,
        ))
    });
    let (size, name) = refusals.min()?;
    let instruction = localized!(
        "LimitRange {name} の PVC の最小サイズを {size} 以下に下げます。",
        "Lower the minimum size of a PVC in LimitRange {name} to {size} or less."
    );
    Some(PlannedStep::supporting(
        instruction,
        Advice::new(ManualStep::RaiseQuota),
    ))
}

/// Returns the steps that make StatefulSets ask for no more than the PVs offer.
fn fit_templates(index: &Index<'_>, moves: &[Move<'_>]) -> Vec<PlannedStep> {
    let mut sets = BTreeMap::<_, BTreeMap<usize, Fit>>::new();
    for step in moves
        .iter()
        .filter(|it| it.claim.is_none() || it.replaces_claim())
    {
        let Some((set, position)) = step.template else {
            continue;
        };
        let Fit { size, modes } = step.fit(set.claim_templates.get(position));
        if size.is_some() || modes.is_some() {
            let set = ObjectRef::new(Kind::StatefulSet, &set.meta.namespace, &set.meta.name);
            let fit = sets.entry(set).or_default().entry(position).or_default();
            fit.size = fit.size.take().into_iter().chain(size).min();
            fit.modes = fit.modes.or(modes);
        }
    }
    Vec::from_iter(sets.into_iter().map(|(object, fits)| {
        let name = &object.name;
        let description = localized!(
            "PV に合うサイズとアクセスモードを volumeClaimTemplates に指定して、StatefulSet {name} を再作成します。より大きいサイズが必要であれば、StorageClass が対応している場合に、あとで PVC を拡張します。",
            "Recreate StatefulSet {name} with the size and access modes of its earlier PVs in its volumeClaimTemplates. Expand the PVCs afterwards, if their StorageClass allows that."
        );
        let pod = index.pods_of(&object).first().map(|it| ObjectRef::from_object(*it));
        let workload = WorkloadRef {
            pod: pod.unwrap_or(object.clone()),
            object,
        };
        let edits = fits.into_iter().map(|(position, fit)| (position, TemplateEdit::Fit(fit)));
        PlannedStep::main(description, Action::EditClaimTemplates(workload, edits.collect()))
    }))
}

impl<'s> Move<'s> {
    fn target(&self) -> VolumeRef {
        VolumeRef {
            name: self.volume.meta.name.clone(),
            claim: self.object.clone(),
        }
    }

    /// A pod cannot use a block device in place of a file system, or the other way around. That
    /// may be why a PV that was never bound is still Available, unless the input shows its mode.
    fn is_possible(&self) -> bool {
        let template = self.template.map(|(set, it)| &set.claim_templates[it]);
        let mut specs = self.claim.into_iter().chain(template);
        (self.volume.claim_ref().is_some() || self.volume.volume_mode.is_some())
            && specs
                .all(|it| !reserved_mismatches(it, self.volume).contains(&Rule::VolumeModeMismatch))
    }

    /// Returns what has to change in a PVC or its template so that it binds to the reserved PV.
    fn fit(&self, spec: Option<&Claim>) -> Fit {
        let rules = spec.map_or(Vec::new(), |it| reserved_mismatches(it, self.volume));
        let size = self.volume.capacity.value().and_then(Size::quantity);
        let modes = self.volume.modes.value().map(|it| it.to_model());
        Fit {
            size: size
                .filter(|_| rules.contains(&Rule::VolumeTooSmall))
                .cloned(),
            modes: modes.filter(|_| rules.contains(&Rule::AccessModesMismatch)),
        }
    }

    /// Returns whether the PVC exists, and would not bind to the PV even if that is reserved for it.
    fn replaces_claim(&self) -> bool {
        self.claim
            .is_some_and(|claim| match non_empty(&claim.volume) {
                Some(name) => name != self.volume.meta.name,
                None => self.fit(Some(claim)) != Fit::default(),
            })
    }

    fn reservation(&self) -> Plan {
        let (volume, former) = (self.volume, VolumeRef::from_volume(self.volume));
        if self.is_own {
            let reclaim = volume
                .is_released()
                .then(|| Action::ReclaimVolume(self.target()));
            return Plan::from_actions(reclaim);
        }
        let mut plan = assign_volume(&self.object, &[volume]);
        // The confirmation has asked about a PV that another PVC had.
        plan.steps[0].risks.clear();
        let warning = volume
            .claim_ref()
            .is_none()
            .then(|| overwrite_warning(&[volume]));
        plan.warn_about(RiskKind::DataLoss, warning);
        if volume.is_bound() {
            let claim = former.claim.name_from(&self.object.namespace);
            let delete = localized!(
                "PV を解放するため、使われていない PVC {claim} を削除します。",
                "Delete the unused PVC {claim}, which releases its PV."
            );
            let delete = PlannedStep::supporting(delete, Action::DeleteClaim(former.claim.clone()));
            plan.steps
                .splice(..0, [Action::CheckBound(former).into(), delete]);
        }
        plan
    }

    fn creation(&self) -> PlannedStep {
        let (claim, volume) = (&self.object.name, &self.volume.meta.name);
        let description = localized!(
            "PVC {claim} を再作成し、データが残っている PV {volume} に再バインドします。",
            "Recreate PVC {claim} and rebind it to PV {volume}, which still has its data."
        );
        PlannedStep::main(description, Action::RebindReleased(self.target()))
    }

    fn describe_recreation(&self) -> Text {
        let (claim, volume) = (&self.object.name, &self.volume.meta.name);
        let recreate = localized!(
            "PV {volume} を使うように PVC {claim} を再作成します。",
            "Recreate PVC {claim} for PV {volume}."
        );
        let Fit { size, modes } = self.fit(self.claim);
        let size = size.map(|size| {
            localized!(
                "PV の容量は {size} のため、PVC もそのサイズを要求します。StorageClass が対応していればあとで PVC を拡張し、そうでなければ元のマニフェストもこのサイズにします。",
                "The PV has only {size}, so the PVC asks for that. Expand the PVC afterwards, or change your manifest if its StorageClass cannot."
            )
        });
        let modes = modes.map(|_| {
            localized!(
                "アクセスモードは PV に合わせます。",
                "The PVC gets the access modes of the PV."
            )
        });
        size.iter().chain(&modes).fold(recreate, Text::and)
    }
}

/// Returns what the user has to find out or do before a pod may start, if no plan returns its data.
pub(crate) fn question(missing: &MissingData, namespace: &str) -> Text {
    let pod = missing.subject(namespace);
    let Text { ja, en } = list_names(missing.volumes().iter().map(|it| it.name.as_str()));
    let kind = if missing.volumes().len() == 1 {
        "PV"
    } else {
        "PVs"
    };
    match &missing.data {
        Data::Files {
            path,
            node: Some(node),
        } => localized!(
            "{pod} に {path} のファイルが必要であれば、nodeSelector (kubernetes.io/hostname) で {node} に固定します。",
            "If {pod} needs its files in {path}, tie it to {node} with a nodeSelector for kubernetes.io/hostname."
        ),
        Data::Files { path, node: None } => localized!(
            "各ノードの {path} を調べます。{pod} のファイルがあれば、nodeSelector (kubernetes.io/hostname) でそのノードに固定します。",
            "Look at {path} on each node. If one has the files of {pod}, tie the pod to it with a nodeSelector for kubernetes.io/hostname."
        ),
        Data::Directory(path) => localized!(
            "{pod} の {path} のマウントを、以前のリビジョンと比べます。意図した変更でなければ、元に戻します。",
            "Compare the mount at {path} of {pod} with the earlier revision. Unless the change is intended, undo it."
        ),
        Data::Opaque { volume, field } => localized!(
            "ボリューム {volume} ({field}) のデータを、{pod} の新しい Pod も使えることを確認します。",
            "Check that a new pod for {pod} gets the data of volume {volume} ({field})."
        ),
        Data::Earlier { .. } | Data::Replaced(_) | Data::Unmounted(_) => localized!(
            "PV {ja} のデータが {pod} に不要な場合に限り続けます。",
            "Continue only if {pod} can do without the data on {kind} {en}."
        ),
    }
}
