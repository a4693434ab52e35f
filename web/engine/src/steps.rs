//! The steps by which a volume moves: those that a cluster has taken, and the one that it waits for.

use crate::picture::{Scene, blockers};
use crate::text::Text;
use crate::view::clip;
use std::cell::LazyCell;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{
    Actor, Claim, ClaimId, Event, EventKind, Node, Pod, PodId, PodPhase, Rule, VolumeId, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_playground::{Cluster, Session, status};
use tsunagu_protocol::picture::Frame;

/// How many frames are played. A pod that moves to another node with a new volume needs seven.
const MAX_FRAMES: usize = 8;
/// The length of a name in a caption, in characters.
const NAME_LENGTH: usize = 30;

/// What a step does.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Verb {
    Provision,
    /// Finds or provisions a PV for a PVC. It is named only while it is awaited.
    Bind,
    /// Likewise, finds a node for a pod.
    Schedule,
    Attach,
    Mount,
    Start,
    Stop,
    /// Removes the object of a pod whose node has not confirmed that it has stopped.
    ForceDelete,
    Unmount,
    Detach,
    ForceDetach,
    Expand,
    DeleteClaim,
    DeleteVolume,
}

/// A verb, and the objects that it acts on.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Step {
    pub(crate) verb: Verb,
    pub(crate) pod: Option<PodId>,
    pub(crate) node: Option<NodeId>,
    pub(crate) volume: Option<VolumeId>,
    pub(crate) claim: Option<ClaimId>,
}

/// Steps with one verb that happen at once, and the states around them.
struct Stage<'a> {
    steps: Vec<Step>,
    before: &'a Cluster,
    after: &'a Cluster,
}

/// Returns the first steps along a [trail](Session::take_trail) that has led to the session.
pub(crate) fn frames(session: &Session, trail: &[Rc<Cluster>]) -> Rc<[Frame]> {
    let (end, lang) = (session.terminal().cluster(), session.terminal().lang());
    let states: Vec<&Cluster> = trail.iter().map(Rc::as_ref).chain([end]).collect();
    let all = states.windows(2).flat_map(|pair| stages(pair[0], pair[1]));
    let mut stages: Vec<_> = all.collect();
    let mut rest = stages.split_off(stages.len().min(MAX_FRAMES));
    // The reader must see why data is lost, however late that happens.
    let loss = rest
        .iter()
        .position(|stage| stage.steps[0].verb == Verb::DeleteVolume);
    let loss = loss.map(|index| rest.remove(index));

    let scene = LazyCell::new(|| Scene::new(session));
    let draw = |stage: Stage<'_>| Frame {
        caption: stage.caption(lang),
        picture: scene.draw_step(stage.state(), &stage.steps),
    };
    let mut frames: Vec<_> = stages.into_iter().map(draw).collect();
    if let Some(last) = frames.last_mut().filter(|_| !rest.is_empty()) {
        last.caption += " …";
    }
    frames.into_iter().chain(loss.map(draw)).collect()
}

/// Returns the steps between two states, grouped by their verb.
fn stages<'a>(before: &'a Cluster, after: &'a Cluster) -> Vec<Stage<'a>> {
    let events = after.events().skip(before.events().count());
    let mut stages: Vec<Stage<'a>> = Vec::new();
    for step in events.flat_map(|event| steps_of(event, before, after)) {
        match stages
            .iter_mut()
            .find(|stage| stage.steps[0].verb == step.verb)
        {
            Some(stage) if stage.steps.contains(&step) => {}
            Some(stage) => stage.steps.push(step),
            None => stages.push(Stage {
                steps: vec![step],
                before,
                after,
            }),
        }
    }
    stages
}

/// Returns the step that an event completes, or one for each volume that it mounts or unmounts.
fn steps_of(event: &Event, before: &Cluster, after: &Cluster) -> Vec<Step> {
    let refs = &event.refs;
    let verb = verb_of(event, before, after);
    let Some(verb) = verb.filter(|_| !refs.pod.is_some_and(|pod| after.is_static(pod))) else {
        return Vec::new();
    };
    let step = Step {
        verb,
        pod: refs.pod,
        node: refs.node,
        volume: refs.volume,
        claim: refs.claim,
    };
    if !matches!(verb, Verb::Mount | Verb::Unmount) {
        return vec![step];
    }
    let pod = refs.pod.and_then(|pod| after.world().pod(pod));
    let volumes = pod.into_iter().flat_map(|pod| pod.volumes.iter().flatten());
    volumes.map(|&volume| step.with_volume(volume)).collect()
}

fn verb_of(event: &Event, before: &Cluster, after: &Cluster) -> Option<Verb> {
    let refs = &event.refs;
    // A power cut also ends processes and mounts, but not as steps that anybody takes.
    let node = refs.node.and_then(|node| after.world().node(node));
    let is_orderly = node.is_some_and(Node::is_up);
    Some(match event.kind {
        EventKind::Provisioned => Verb::Provision,
        EventKind::Attached => Verb::Attach,
        EventKind::Mounted => Verb::Mount,
        // The model knows nothing of init containers, or of a container that cannot be created.
        EventKind::Running | EventKind::ReadinessChanged
            if !has_started(before, refs.pod?) && has_started(after, refs.pod?) =>
        {
            Verb::Start
        }
        EventKind::Stopped if is_orderly => Verb::Stop,
        EventKind::Unmounted if is_orderly => Verb::Unmount,
        EventKind::PodDeleted
            if event.actor != Actor::Kubelet
                && before.world().pod(refs.pod?)?.phase == PodPhase::Running =>
        {
            Verb::ForceDelete
        }
        EventKind::Detached if was_forced(event, after) => Verb::ForceDetach,
        EventKind::Detached => Verb::Detach,
        EventKind::FileSystemResized => Verb::Expand,
        EventKind::ClaimDeleted => Verb::DeleteClaim,
        EventKind::VolumeDeleted => Verb::DeleteVolume,
        _ => return None,
    })
}

/// Returns whether the kubelet has got as far as a pod's own containers. They may have failed since.
fn has_started(cluster: &Cluster, id: PodId) -> bool {
    let Some(pod) = cluster
        .world()
        .pod(id)
        .filter(|pod| pod.running_since.is_some())
    else {
        return false;
    };
    let status = status(
        cluster,
        "Pod",
        pod.spec.namespace.as_str(),
        pod.name.as_str(),
    );
    !status.is_some_and(|status| status.contains("Init") || status.contains("Creat"))
}

/// Returns whether a detach had begun without waiting for the unmount.
fn was_forced(detach: &Event, cluster: &Cluster) -> bool {
    let start = cluster.events().rfind(|event| {
        matches!(event.kind, EventKind::Detaching | EventKind::ForceDetaching)
            && (event.refs.volume, event.refs.node) == (detach.refs.volume, detach.refs.node)
    });
    start.is_some_and(|event| event.kind == EventKind::ForceDetaching)
}

/// Names the step that the first stuck pod or PVC is waiting for.
pub(crate) fn awaited(cluster: &Cluster, lang: Lang) -> Option<String> {
    let step = first_awaited_step(cluster)?;
    if let Some(claim) = step.pod.and_then(|pod| missing_claim(cluster.world(), pod)) {
        let claim = clip(claim.as_str(), NAME_LENGTH);
        return Some(fill(Text::MissingClaim.text(lang), &[("claim", &claim)]));
    }
    let mut caption = step.caption(cluster, cluster, lang);
    if lang == Lang::En {
        // It continues a sentence, and starts with its verb.
        caption[..1].make_ascii_lowercase();
    }
    Some(fill(Text::Awaited.text(lang), &[("step", &caption)]))
}

/// Returns the step of a pod, or else of a PVC, whose deletion waits for its pods anyway.
fn first_awaited_step(cluster: &Cluster) -> Option<Step> {
    let world = cluster.world();
    let of_pods = world
        .pods()
        .filter(|(id, _)| cluster.is_in_api(*id) && !cluster.is_static(*id))
        .filter_map(|(id, pod)| awaited_by_pod(cluster, id, pod));
    let of_claims = world
        .claims()
        .filter(|(_, claim)| !claim.removed)
        .filter_map(|(id, claim)| awaited_by_claim(id, claim));
    of_pods.chain(of_claims).next()
}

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

fn awaited_by_pod(cluster: &Cluster, id: PodId, pod: &Pod) -> Option<Step> {
    let world = cluster.world();
    let blockers = blockers(world, id, pod);
    let mut claims = blockers.iter().filter_map(|blocker| blocker.refs.claim);
    let unbound = claims.find(|id| world.claim(*id).is_some_and(|claim| claim.volume.is_none()));
    let first = blockers.first();
    let volume = first.and_then(|blocker| blocker.refs.volume);
    let verb = match first.map(|blocker| blocker.rule) {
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
    Some(awaited_detach(world, step).unwrap_or(step))
}

/// Returns the detach that must precede an attach, if no pod needs the volume where it is.
fn awaited_detach(world: &World, attach: Step) -> Option<Step> {
    let volume = attach.volume.filter(|_| attach.verb == Verb::Attach)?;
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

impl Stage<'_> {
    /// Returns the state in which to draw the steps as under way.
    fn state(&self) -> &Cluster {
        match self.steps[0].verb {
            // A mount takes no time, so the state before it may lack the attachment or the pod.
            Verb::Mount => self.after,
            _ => self.before,
        }
    }

    /// Names the first step, and counts the others.
    fn caption(&self, lang: Lang) -> String {
        let first = self.steps[0].caption(self.before, self.after, lang);
        match self.steps.len() - 1 {
            0 => first,
            others => format!("{first} (+{others})"),
        }
    }
}

impl Step {
    fn with_volume(self, volume: VolumeId) -> Step {
        Step {
            volume: Some(volume),
            ..self
        }
    }

    /// The step may have created or removed its objects, so their names need both states.
    fn caption(&self, before: &Cluster, after: &Cluster, lang: Lang) -> String {
        let world = after.world();
        let pod = self.pod.map(|id| pod_name(id, before, after, lang));
        let node = self.node.and_then(|id| Some(&world.node(id)?.spec.name));
        let volume = self
            .volume
            .and_then(|id| Some(&world.volume(id)?.spec.name));
        let claim = self.claim.and_then(|id| Some(&world.claim(id)?.spec.name));
        let [node, volume, claim] = [node, volume, claim].map(|name| name.map_or("", Name::as_str));
        let [pod, node, volume, claim] =
            [&pod.unwrap_or_default(), node, volume, claim].map(|name| clip(name, NAME_LENGTH));
        let names = [
            ("pod", &*pod),
            ("node", &node),
            ("volume", &volume),
            ("claim", &claim),
        ];
        fill(self.verb.template().text(lang), &names)
    }
}

/// Returns the name of a pod as the picture has it.
fn pod_name(id: PodId, before: &Cluster, after: &Cluster, lang: Lang) -> String {
    let Some(pod) = after.world().pod(id) else {
        return String::new();
    };
    let details = before.pod_details(id).or_else(|| after.pod_details(id));
    let name = details
        .as_ref()
        .map_or(pod.name.as_str(), |details| &details.short_name);
    // After a forced deletion, its successor may be there already, and have the same name.
    let is_replaced = before.world().pod(id).is_some_and(|pod| pod.removed);
    match is_replaced || details.as_ref().is_some_and(|details| details.is_outdated) {
        true => fill(Text::OldPod.text(lang), &[("pod", name)]),
        false => name.into(),
    }
}

impl Verb {
    fn template(self) -> Text {
        match self {
            Verb::Provision => Text::Provision,
            Verb::Bind => Text::Bind,
            Verb::Schedule => Text::Schedule,
            Verb::Attach => Text::Attach,
            Verb::Mount => Text::Mount,
            Verb::Start => Text::Start,
            Verb::Stop => Text::Stop,
            Verb::ForceDelete => Text::ForceDelete,
            Verb::Unmount => Text::Unmount,
            Verb::Detach => Text::Detach,
            Verb::ForceDetach => Text::ForceDetach,
            Verb::Expand => Text::Expand,
            Verb::DeleteClaim => Text::DeleteClaim,
            Verb::DeleteVolume => Text::DeleteVolume,
        }
    }
}
