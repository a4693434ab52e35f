//! Finds the step that cannot happen yet, from the model's account of what blocks a pod.

use super::{NAME_LENGTH, Step, Verb, caption_name, has_started};
use crate::picture::{application_pods, blockers};
use crate::text::Text;
use crate::view::clip;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Claim, ClaimId, Pod, PodId, PodPhase, Rule, World};
use tsunagu_model::names::Name;
use tsunagu_playground::Cluster;

/// Names the step that the first stuck pod or PVC is waiting for.
pub(crate) fn awaited(cluster: &Cluster, lang: Lang) -> Option<String> {
    let step = first_awaited_step(cluster)?;
    if let Some(claim) = step.pod.and_then(|pod| missing_claim(cluster.world(), pod)) {
        let claim = clip(claim.as_str(), NAME_LENGTH);
        return Some(fill(Text::MissingClaim.text(lang), &[("claim", &claim)]));
    }

    let pod = step.pod.and_then(|id| caption_name(id, cluster, cluster));
    let mut caption = step.caption(&pod.unwrap_or_default(), cluster.world(), lang);
    if lang == Lang::En {
        // It continues a sentence, and starts with its verb.
        caption[..1].make_ascii_lowercase();
    }
    Some(fill(Text::Awaited.text(lang), &[("step", &caption)]))
}

/// Returns the step that the first stuck pod is waiting for, or else the pending deletion or
/// expansion of a PVC. Pods come first, because the deletion of a PVC waits for its pods anyway.
pub(super) fn first_awaited_step(cluster: &Cluster) -> Option<Step> {
    let world = cluster.world();
    let of_pods =
        application_pods(cluster).filter_map(|(id, pod)| awaited_by_pod(cluster, id, pod));
    let of_claims = world
        .claims()
        .filter(|(_, claim)| !claim.removed)
        .filter_map(|(id, claim)| awaited_by_claim(id, claim));
    of_pods.chain(of_claims).next()
}

/// Returns the deletion or the expansion that has been requested of a PVC.
fn awaited_by_claim(id: ClaimId, claim: &Claim) -> Option<Step> {
    let verb = if claim.deletion_requested_at.is_some() {
        Verb::DeleteClaim
    } else if claim.needs_expansion() {
        Verb::Expand
    } else {
        return None;
    };
    Some(Step {
        verb,
        pod: None,
        node: None,
        volume: claim.volume,
        claim: Some(id),
    })
}

/// Returns a PVC that a pod needs in order to start, and that does not exist.
fn missing_claim(world: &World, id: PodId) -> Option<&Name> {
    let pod = world.pod(id).filter(|pod| pod.volumes.is_none())?;
    let mut claims = pod.spec.claims.iter();
    claims.find(|name| world.claim_named(&pod.spec.namespace, name).is_none())
}

/// Returns the step at which a pod is stuck on its way to start or to stop.
fn awaited_by_pod(cluster: &Cluster, id: PodId, pod: &Pod) -> Option<Step> {
    let world = cluster.world();
    let blockers = blockers(world, id, pod);
    let mut claims = blockers.iter().filter_map(|blocker| blocker.refs.claim);
    let unbound = claims.find(|id| world.claim(*id).is_some_and(|claim| claim.volume.is_none()));
    let first = blockers.first();
    let volume = first.and_then(|blocker| blocker.refs.volume);

    let verb = match first.map(|blocker| blocker.rule) {
        // The model sees no blocker in an init container, or in one that cannot be created.
        _ if pod.process_running && !has_started(cluster, id) => Verb::Start,
        None => return None,
        _ if pod.deletion_requested_at.is_some() => Verb::Stop,
        _ if pod.phase != PodPhase::Pending => return None,
        _ if pod.volumes.is_none() && unbound.is_some() => Verb::Bind,
        _ if pod.node.is_none() => Verb::Schedule,
        Some(Rule::NotAttached | Rule::NotReportedInUse) => Verb::Attach,
        _ if volume.is_some() => Verb::Mount,
        _ => Verb::Start,
    };
    let step = Step {
        verb,
        pod: Some(id),
        node: pod.node_id(),
        volume,
        claim: unbound,
    };
    match verb {
        Verb::Attach => Some(awaited_detach(world, step).unwrap_or(step)),
        _ => Some(step),
    }
}

/// Returns the detach that must precede an attach, if no pod needs the volume where it is.
fn awaited_detach(world: &World, attach: Step) -> Option<Step> {
    let volume = attach.volume?;
    let mut nodes = world
        .attachments_of(volume)
        .map(|attachment| attachment.node);
    let node = nodes.find(|node| Some(*node) != attach.node)?;
    let is_needed = world.pods().any(|(_, pod)| {
        !pod.removed
            && pod.node_id() == Some(node)
            && pod.volumes.iter().flatten().any(|used| *used == volume)
    });
    (!is_needed).then_some(Step {
        verb: Verb::Detach,
        node: Some(node),
        ..attach
    })
}
