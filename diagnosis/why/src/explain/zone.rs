//! Explains a pod whose PV is in a zone in which every node is down.

use crate::diagnostic::action::Action;
use crate::diagnostic::{Cause, Diagnostic, Reason};
use crate::evidence::Evidence;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::shell::{namespace_option, with_cluster_options};
use tsunagu_convert::text::{MAX_LISTED_NAMES, format_list};
use tsunagu_convert::{is_accessible, is_zone_key};
use tsunagu_parser::observed::{Claim, Kind, Node, Pod, lines};

/// The start of a VolumeSnapshot among the objects of a reason.
pub(crate) const SNAPSHOT_PREFIX: &str = "volumesnapshot/";

/// A zone without a Ready node.
struct Outage<'s> {
    zone: &'s str,
    nodes: Vec<&'s Node>,
    /// The PVC whose PV is restricted to the zone.
    claim: &'s Claim,
}

impl<'s> Outage<'s> {
    fn find(evidence: &Evidence<'s>, claim: &'s Claim) -> Option<Outage<'s>> {
        let volume = evidence.index.volume_of(claim)?;
        let mut topology = volume.topology.as_ref()?.value.iter();
        let (_, zones) = topology.find(|(key, _)| is_zone_key(key))?;
        let [zone] = &zones[..] else { return None };
        let all = evidence.observed.nodes.iter();
        let nodes = Vec::from_iter(all.filter(|node| {
            node.zone() == Some(zone) || (!node.labels.is_empty() && is_accessible(volume, node))
        }));
        let is_down = !nodes.is_empty() && nodes.iter().all(|node| node.is_not_ready());
        (is_down && evidence.observed.lists(Kind::Node)).then_some(Outage { zone, nodes, claim })
    }
}

/// If a pod is blocked by the failure of a whole zone, names that zone as the cause, and points to
/// the snapshots from which the pod could start elsewhere.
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
    diagnostic = diagnostic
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
        ));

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
            "ゾーンが復旧しない場合は、使用可能な VolumeSnapshot から別のゾーンに復元できる可能性があります: {names}",
            "If the zone is lost, you may be able to restore a ready VolumeSnapshot in another zone: {names}."
        );
        diagnostic = diagnostic
            .with_reason(reason)
            .about(&objects)
            .citing(&cited);
    }
    let restore = localized!(
        "ゾーン {zone} が復旧しない場合は、スナップショットかバックアップを別のゾーンの新しい PVC に復元し、Pod にそれを使わせます。",
        "If zone {zone} does not come back, restore a snapshot or a backup to a new PVC in another zone, and make the pod use that."
    );
    let loss = localized!(
        "スナップショットやバックアップより後の書き込みは、新しい PVC には含まれません。",
        "The new PVC lacks everything that was written after the snapshot or backup."
    );
    let list = format!(
        "kubectl get volumesnapshot{}",
        namespace_option(&pod.meta.namespace)
    );
    diagnostic.with_manual_fix(
        restore,
        Some(with_cluster_options(&list, evidence.observed)),
        Some(loss),
    )
}
