//! Explains a pod whose PV only NotReady nodes can access, as when its zone is down.

use crate::diagnostic::action::{Action, Advice};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Cause, Diagnostic, ManualStep, Plan, Reason, RiskKind};
use crate::evidence::Evidence;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::shell::{is_safe, namespace_option, with_cluster_options};
use tsunagu_convert::text::{MAX_LISTED_NAMES, format_list, list_names};
use tsunagu_convert::{ObjectRef, is_accessible, is_zone_key};
use tsunagu_effects::Change;
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{Claim, Kind, Node, Pod, lines};

/// The start of a VolumeSnapshot among the objects of a reason.
pub(crate) const SNAPSHOT_PREFIX: &str = "volumesnapshot/";

/// The nodes that can access a PV, if none of them is Ready.
struct Outage<'s> {
    /// The zone of the PV. `None` if it is restricted in another way, as a local PV is.
    zone: Option<&'s str>,
    nodes: Vec<&'s Node>,
    /// The PVC of the PV.
    claim: &'s Claim,
}

impl<'s> Outage<'s> {
    fn find(evidence: &Evidence<'s>, claim: &'s Claim) -> Option<Outage<'s>> {
        let volume = evidence.index.volume_of(claim)?;
        let mut topology = volume.topology.as_ref()?.value.iter();
        let zone = match topology.find(|(key, _)| is_zone_key(key)) {
            Some((_, zones)) if let [zone] = &zones[..] => Some(zone.as_str()),
            _ => None,
        };
        let all = evidence.observed.nodes.iter();
        let nodes = Vec::from_iter(all.filter(|node| {
            (zone.is_some() && node.zone() == zone)
                || (!node.labels.is_empty() && is_accessible(volume, node))
        }));
        let is_down = !nodes.is_empty() && nodes.iter().all(|node| node.is_not_ready());
        (is_down && evidence.observed.lists(Kind::Node)).then_some(Outage { zone, nodes, claim })
    }
}

/// If a pod is blocked because no node that can access its PV is Ready, says how it can start
/// elsewhere. The input cannot show whether those nodes will ever come back.
pub(super) fn explain_outage(
    evidence: &Evidence<'_>,
    pod: &Pod,
    mut diagnostic: Diagnostic,
) -> Diagnostic {
    let is_blocked_by_node = diagnostic.resolution == Resolution::NeedsAction
        && matches!(
            diagnostic.cause,
            Cause::NodeUnreachable | Cause::ZoneConflict
        );
    if !is_blocked_by_node {
        return diagnostic;
    }
    let claims = evidence.claims_of(pod);
    let outages = Vec::from_iter(claims.iter().filter_map(|it| Outage::find(evidence, it)));
    let Some(Outage { zone, nodes, .. }) = outages.first() else {
        return diagnostic;
    };
    // If another PV keeps the pod out of the zone, its recovery would not help.
    let volumes = || claims.iter().filter_map(|it| evidence.index.volume_of(it));
    if !(nodes.iter()).any(|node| volumes().all(|volume| is_accessible(volume, node))) {
        return diagnostic;
    }
    if let Some(zone) = zone {
        diagnostic = blame_zone(pod, zone, nodes, diagnostic);
    }
    diagnostic
        .fixes
        .push(replace_nodes(evidence, pod, &outages));
    cite_snapshots(evidence, &outages, diagnostic)
}

/// Names a zone as the cause, instead of one of its `nodes`.
fn blame_zone(pod: &Pod, zone: &str, nodes: &[&Node], mut diagnostic: Diagnostic) -> Diagnostic {
    let name = pod.name();
    diagnostic.cause = Cause::NodeUnreachable;
    diagnostic.finding = localized!(
        "{name} の PV はゾーン {zone} に限定されていますが、そのゾーンのノードはすべて NotReady です。",
        "The PV used by Pod {name} is restricted to zone {zone}, where every node is NotReady."
    );
    diagnostic.root_cause = Some(localized!(
        "ゾーン {zone} のノードがすべて NotReady です。",
        "Every node in zone {zone} is NotReady."
    ));
    // The reason about one of the nodes gives way to one about all of them. It stays about that
    // node, which the fixes restart, so that only the pods that need it are grouped.
    let is_about_node =
        |it: &mut Reason| nodes.iter().any(|node| it.lines == [lines(&node.status)]);
    let replaced = diagnostic.reasons.extract_if(.., is_about_node);
    let objects = Vec::from_iter(replaced.flat_map(|reason| reason.objects));
    let revive = localized!("ゾーン {zone} を復旧させます。", "Bring zone {zone} back.");
    for fix in &mut diagnostic.fixes {
        let main = fix.steps.iter().find(|step| step.instruction.is_main());
        if main.is_some_and(|step| matches!(step.action, Action::RestartNode(_))) {
            *fix = fix.clone().reword(|text| revive.clone().and(&text));
        }
    }
    let names = format_list(&Vec::from_iter(nodes.iter().map(|it| &*it.meta.name)));
    diagnostic
        .with_outlook(localized!(
            "ゾーン {zone} が復旧しない場合、対処しない限り復旧しません。",
            "This will not recover without action, unless zone {zone} comes back."
        ))
        .with_reason(localized!(
            "ゾーン {zone} の NotReady のノード: {names}",
            "NotReady nodes in zone {zone}: {names}."
        ))
        .about(&objects)
        .citing(&Vec::from_iter(
            nodes
                .iter()
                .take(MAX_LISTED_NAMES)
                .map(|it| lines(&it.status)),
        ))
}

/// Points to the snapshots from which the PVCs could be restored.
fn cite_snapshots(
    evidence: &Evidence<'_>,
    outages: &[Outage<'_>],
    mut diagnostic: Diagnostic,
) -> Diagnostic {
    let mut snapshots = Vec::from_iter(evidence.observed.snapshots.iter().filter(|snapshot| {
        let mut claims = outages.iter().map(|it| &it.claim.meta);
        claims.any(|it| it.name == snapshot.claim && it.may_be_in(&snapshot.namespace))
    }));
    snapshots.sort_by_key(|it| &it.name.value);
    snapshots.dedup_by_key(|it| &it.name.value);
    if !snapshots.is_empty() {
        let names = Vec::from_iter(snapshots.iter().map(|it| &*it.name.value));
        let objects = Vec::from_iter(names.iter().map(|name| format!("{SNAPSHOT_PREFIX}{name}")));
        let cited = snapshots.iter().take(MAX_LISTED_NAMES);
        let cited = Vec::from_iter(cited.map(|it| (it.name.line, it.name.line)));
        let names = format_list(&names);
        let reason = localized!(
            "ボリュームが失われた場合は、使用可能な VolumeSnapshot から復元できる可能性があります: {names}",
            "If the volume is lost, you may be able to restore a ready VolumeSnapshot: {names}."
        );
        diagnostic = diagnostic
            .with_reason(reason)
            .about(&objects)
            .citing(&cited);
    }
    diagnostic
}

/// Returns the plan for nodes that do not come back. The step that gives up the old PVC has no
/// command, because only the reader can tell whether its volume is lost with them.
fn replace_nodes(evidence: &Evidence<'_>, pod: &Pod, outages: &[Outage<'_>]) -> Plan {
    let Outage { zone, nodes, .. } = &outages[0];
    let Text { ja, en } = list_names(nodes.iter().map(|it| &*it.meta.name));
    let find = localized!(
        "{ja} が復旧しない場合に限り続けます。スナップショットかバックアップを探します。",
        "Continue only if {en} will not come back. Look for a snapshot or a backup."
    );
    let namespace = namespace_option(&pod.meta.namespace);
    let list = format!("kubectl get volumesnapshot{namespace}");
    let list = Advice {
        command: Some(with_cluster_options(&list, evidence.observed)).filter(|it| is_safe(it)),
        ..Advice::new(ManualStep::Review)
    };
    let mut plan = Plan::from_steps([PlannedStep::main(find, list)]);
    plan.is_conditional = true;

    // A pod on a node that is down is not replaced until that is fenced.
    let node = nodes
        .iter()
        .find(|it| pod.node_name() == Some(&it.meta.name));
    if let Some(node) = node.filter(|it| it.out_of_service_taint().is_none()) {
        let name = &node.meta.name;
        let evict = localized!(
            "{name} に taint を付けて、その Pod を退避させます。",
            "Taint {name} to evict its pods."
        );
        let taint = Action::TaintOutOfService(name.clone());
        plan.steps.push(PlannedStep::supporting(evict, taint));
    }
    if let Some(zone) = zone {
        let add_node = localized!(
            "ゾーン {zone} にボリュームが残っていれば、そこにノードを追加すれば完了です。",
            "If the volume still exists in zone {zone}, add a node there, and you are done."
        );
        let advice = Advice::new(ManualStep::AddNode);
        plan.steps.push(PlannedStep::main(add_node, advice));
    }
    plan.steps.push(restore_claims(pod, outages));
    plan
}

/// Returns the step that gives a pod restored PVCs. A StatefulSet finds its PVCs by name, so there
/// the old ones have to go.
fn restore_claims(pod: &Pod, outages: &[Outage<'_>]) -> PlannedStep {
    let mut advice = Advice::new(ManualStep::Other);
    let instruction = if let Some((Kind::StatefulSet, set)) = pod.controller() {
        let workload = ObjectRef::new(Kind::StatefulSet, &pod.meta.namespace, set);
        advice.changes.push(Change::Scale(workload.clone(), 0));
        for claim in outages.iter().map(|it| ObjectRef::from_object(it.claim)) {
            let restore = Change::CreateClaim {
                claim: claim.clone(),
                matches_volume: true,
            };
            advice.changes.extend([Change::Delete(claim), restore]);
        }
        advice.changes.push(Change::ScaleBack(workload));
        let Text { ja, en } = list_names(outages.iter().map(|it| it.claim.name()));
        localized!(
            "ボリュームが失われた場合は、StatefulSet {set} を 0 にスケールします。PVC {ja} を削除して、コピーから同じ名前で復元し(スナップショットは spec.dataSource に指定)、レプリカ数を戻します。",
            "If the volume is lost, scale StatefulSet {set} to zero. Delete PVC {en}, restore the copy under the same name (a snapshot as spec.dataSource), and scale back up."
        )
    } else {
        localized!(
            "ボリュームが失われた場合は、コピーを新しい PVC に復元し(スナップショットは spec.dataSource に指定)、Pod にそれを使わせます。",
            "If the volume is lost, restore the copy to a new PVC (a snapshot as spec.dataSource), and make the pod use that."
        )
    };
    let loss = localized!(
        "スナップショットやバックアップより後の書き込みは、新しい PVC には含まれません。",
        "The new PVC lacks everything that was written after the snapshot or backup."
    );
    PlannedStep {
        risks: vec![RiskKind::DataLoss.risk(loss)],
        ..PlannedStep::main(instruction, advice)
    }
}
