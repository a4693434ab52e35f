//! Plans for PVs that are not bound, or that are about to disappear.

use crate::diagnostic::action::{Action, Advice, ClaimEdit, Manifest};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{ManualStep, Plan, RiskKind};
use crate::text::localized;
use std::collections::BTreeMap;
use tsunagu_convert::shell::{cluster_options, is_plain, safe_name};
use tsunagu_convert::{Index, ObjectRef, VolumeRef, is_accessible, is_same_replica, mismatches};
use tsunagu_effects::{Destination, Effects};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Kind, Observation, ObservedState, Volume, non_empty, text,
};
use tsunagu_parser::unnamed::Unnamed;

/// Returns the only Released PV that an earlier PVC of this name had, if it can be bound again.
fn earlier_volume(
    index: &Index<'_>,
    namespace: &str,
    claim: &str,
    requested: Option<&str>,
) -> Option<VolumeRef> {
    let volumes = index.released_volumes(namespace, claim);
    let volumes = volumes.filter(|pv| requested.is_none_or(|name| name == pv.meta.name));
    match Vec::from_iter(volumes)[..] {
        [volume] if !volume.is_terminating() => Some(VolumeRef::from_volume(volume)),
        _ => None,
    }
}

/// Returns the step that gives a PVC the Released PV that an earlier PVC of its name had. Returns
/// `None` if the PVC is bound or names another PV, or if it is not clear which PV that is.
pub(crate) fn reclaim(index: &Index<'_>, namespace: &str, claim: &str) -> Option<Action> {
    let current = index.observed.claims.get(namespace, claim);
    let status = current.and_then(|claim| claim.status.value());
    let requested = current.and_then(|claim| non_empty(&claim.volume));
    let volume = earlier_volume(index, namespace, claim, requested)?;
    (status.is_none_or(|status| *status == ClaimStatus::Pending))
        .then_some(Action::ReclaimVolume(volume))
}

/// Returns the Released PVs that are as likely as `closest` to have the data of a PVC, including
/// that one.
pub(crate) fn equal_candidates<'a>(
    index: &Index<'a>,
    claim: &Claim,
    closest: &'a Volume,
) -> Vec<&'a Volume> {
    let claim = index.observed.claims.counterpart(claim).unwrap_or(claim);
    let rank = |volume: &Volume| {
        let (_, name) = volume.claim_ref().unwrap_or_default();
        let is_predecessor = name == claim.name() || is_same_replica(name, claim.name());
        (
            volume.refers_to(claim),
            is_predecessor,
            mismatches(claim, volume).is_empty(),
        )
    };
    let Some(closest) = (index
        .released()
        .find(|it| it.meta.name == closest.meta.name))
    .filter(|_| non_empty(&claim.volume).is_none()) else {
        return vec![closest];
    };
    let mut others = Vec::from_iter(index.released().filter(|volume| {
        text(&volume.class) == text(&closest.class) && !index.has_other_owner(volume, claim)
    }));
    let best = others
        .iter()
        .map(|it| rank(it))
        .fold(rank(closest), Ord::max);
    others.retain(|volume| rank(volume) == best);
    others.sort_by_key(|volume| &volume.meta.name);
    if others.is_empty() {
        vec![closest]
    } else {
        others
    }
}

/// Returns the plan that binds a Pending PVC to a Released or Available PV, or to the one of several
/// that the user chooses.
pub(crate) fn assign_volume(claim: &Claim, volumes: &[&Volume]) -> Plan {
    let claim_name = claim.name();
    let description = if let [volume] = volumes {
        let name = &volume.meta.name;
        localized!(
            "PV {name} を、そのデータごと PVC {claim_name} に割り当てます。",
            "Assign PV {name}, with its data, to PVC {claim_name}."
        )
    } else {
        let names = Vec::from_iter(volumes.iter().map(|it| match non_empty(&it.claim) {
            Some(former) => format!("{} ({})", it.meta.name, former.trim_start_matches('/')),
            None => it.meta.name.clone(),
        }));
        let names = names.join(", ");
        localized!(
            "PV {names} のうち、PVC {claim_name} に必要なデータがあるものを選び、PV_NAME に指定して割り当てます。",
            "Decide which PV has the data that PVC {claim_name} needs, and assign it as PV_NAME: {names}."
        )
    };
    let choices = volumes.iter().map(|it| VolumeRef::of(&it.meta.name, claim));
    let mut plan = Plan::new(description, [Action::AssignVolume(choices.collect())]);
    plan.warn_about(RiskKind::DataLoss, [overwrite_warning(volumes)]);
    plan
}

/// Returns the warning that a pod gets access to the data on one of these PVs.
pub(super) fn overwrite_warning(volumes: &[&Volume]) -> Text {
    let Text { ja, en } = match volumes {
        [volume] if volume.is_released() || non_empty(&volume.claim).is_some() => {
            let former = non_empty(&volume.claim).unwrap_or(Unnamed::OtherClaim.name());
            let former = former.trim_start_matches('/');
            localized!("PVC {former} ", "of PVC {former}")
        }
        _ => localized!("その PV ", "on that PV"),
    };
    localized!(
        "Pod は、{ja}のデータを読み書きできるようになります。それが正しいデータか確認してください。",
        "The pod can then read and overwrite the data {en}. Make sure that it is the right data."
    )
}

/// Returns the plan that moves a bound PVC back to the Released PV of an earlier PVC of its name,
/// along with the other PVCs of its StatefulSet. Returns `None` if one would not bind to that PV.
pub(crate) fn return_to_released(index: &Index<'_>, claim: &Claim) -> Option<Plan> {
    let (input, namespace) = (index.observed, &claim.meta.namespace);
    let mut sets = input.stateful_sets.in_namespace(namespace);
    let set = sets.find(|set| set.creates_claim(claim.name()));
    let mut moves = Vec::new();
    for other in input.claims.in_namespace(namespace) {
        let is_included =
            other.name() == claim.name() || set.is_some_and(|it| it.needs_claim(other.name()));
        if is_included
            && other.status.is(ClaimStatus::Bound)
            && let Some(earlier) = earlier_volume(index, namespace, other.name(), None)
        {
            can_return(index, other, &earlier).then_some(())?;
            moves.push((VolumeRef::of(non_empty(&other.volume)?, other), earlier));
        }
    }
    moves.iter().find(|(it, _)| it.claim.name == claim.name())?;

    let claims = || moves.iter().map(|(current, _)| current.claim.clone());
    let users = claims().flat_map(|claim| index.users_of(&claim));
    let mut plan = Plan::from_actions(
        (moves.iter().map(|(it, _)| Action::CheckBound(it.clone())))
            .chain(
                moves
                    .iter()
                    .map(|(_, it)| Action::ReclaimVolume(it.clone())),
            )
            .chain(claims().map(Action::DeleteClaim))
            .chain(users.map(|pod| Action::DeletePod(ObjectRef::from_object(pod)))),
    );
    plan.drop_repeated_steps();
    let reclaim = &mut plan.steps[2 * moves.len() - 1];
    let description = localized!(
        "以前のデータが必要な場合に限り続けます。Released の PV を、同じ名前の PVC のために予約します。",
        "Continue only if you need the earlier data. Reserve each Released PV for the PVC of its name."
    );
    *reclaim = PlannedStep::main(description, reclaim.action.clone());
    let has_to_move = moves.iter().any(|(current, earlier)| {
        let volume = input.volumes.get("", &earlier.name);
        let mut nodes = index
            .users_of(&current.claim)
            .into_iter()
            .filter_map(|pod| input.nodes.get("", pod.node_name()?));
        nodes.any(|node| node.is_cordoned() || volume.is_some_and(|it| !is_accessible(it, node)))
    });
    if has_to_move {
        plan.warn_about(RiskKind::Downtime, [localized!(
            "Pod は現在のノードにとどまれません。Released の PV のノードアフィニティに一致するノードで実行できることを、先に確認してください。",
            "A pod cannot stay on its node. First check that it can run on one that matches the node affinity of its Released PV."
        )]);
    }
    if !input.lists(Kind::Pod)
        || input
            .pods
            .in_namespace(namespace)
            .any(|it| it.claims.is_none())
    {
        let instruction = localized!(
            "この PVC を使うほかの Pod があれば、削除します。",
            "Delete any other pod that uses the PVC."
        );
        let step = PlannedStep::supporting(instruction, Advice::new(ManualStep::Other));
        plan.steps.push(step);
    }

    let destinations = |plan: &Plan| {
        let changes = Vec::from_iter(plan.iter().flat_map(Action::changes));
        let bindings = Effects::of(index, &changes).bindings.into_iter();
        BTreeMap::from_iter(bindings.map(|binding| (binding.claim, binding.after)))
    };
    let without_recreating = destinations(&plan);
    for (_, VolumeRef { name, claim }) in &moves {
        if (without_recreating.get(claim)).is_none_or(|it| *it == Destination::Missing) {
            plan.recreate(Manifest::Claim(
                claim.clone(),
                ClaimEdit::Bind(name.clone()),
            ));
        }
    }
    let destinations = destinations(&plan);
    let arrives =
        |it: &VolumeRef| destinations.get(&it.claim) == Some(&Destination::Volume(it.name.clone()));
    moves
        .iter()
        .all(|(_, earlier)| arrives(earlier))
        .then_some(plan)
}

/// Returns whether the pods of a PVC can move from its PV to `earlier`: that is the older one, so
/// that the move does not undo itself, and a Ready node can access it.
fn can_return(index: &Index<'_>, claim: &Claim, earlier: &VolumeRef) -> bool {
    let input = index.observed;
    let Some(earlier) = input.volumes.get("", &earlier.name) else {
        return false;
    };
    let created = |volume: &Volume| volume.meta.creation_timestamp.timestamp;
    let times = created(earlier).zip(index.volume_of(claim).and_then(created));
    let mut nodes = input.nodes.iter().filter(|node| !node.is_not_ready());
    times.is_none_or(|(earlier, current)| earlier <= current)
        && (!input.lists(Kind::Node) || nodes.any(|node| is_accessible(earlier, node)))
}

/// Returns the plan for PVs that are about to disappear: keep their volumes, and create them again.
pub(crate) fn recreate_volumes(input: &ObservedState, volumes: &[&Volume]) -> Plan {
    let options = cluster_options(input);
    // The PV may be gone right after the patch, so it is saved first.
    let retain = |volume: &&Volume| {
        let save = Action::Save(Manifest::Volume(ObjectRef::from_object(*volume)));
        [save, Action::RetainVolume(VolumeRef::from_volume(volume))].map(PlannedStep::from)
    };
    let release = |volume: &&Volume| {
        let (name, finalizers) = (&volume.meta.name, volume.meta.foreign_finalizers()?);
        let instruction = localized!(
            "PV {name} がなくならない場合は、ファイナライザー {finalizers} のコントローラーを起動または修復します。コントローラーがもう存在しない場合に限り、ファイナライザーを削除します。",
            "If PV {name} stays, start or fix the controller of its finalizer {finalizers}. Only if that controller is gone for good, remove the finalizer."
        );
        let all = volume.meta.finalizers.value()?;
        let command = safe_name(name).filter(|_| all.iter().all(|it| is_plain(it)));
        let command = command.map(|name| {
            let path = r#""path":"/metadata/finalizers""#;
            let patch =
                format!(r#"[{{"op":"test",{path},"value":{all:?}}},{{"op":"remove",{path}}}]"#);
            format!("kubectl patch pv {name} --type=json -p '{patch}'{options}")
        });
        let advice = Advice {
            command,
            ..Advice::new(ManualStep::Other)
        };
        Some(PlannedStep::supporting(instruction, advice))
    };
    let recreate = localized!(
        "PV がなくなったら、同じ名前と volumeHandle で再作成します。保存したマニフェストを使います。",
        "Once a PV is gone, recreate it with the same name and volumeHandle: use the saved manifest."
    );
    let recreate = PlannedStep::main(recreate, Advice::new(ManualStep::Other));
    let steps = volumes.iter().flat_map(retain);
    Plan::from_steps((steps.chain(volumes.iter().filter_map(release))).chain([recreate]))
}
