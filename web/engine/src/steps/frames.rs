//! Turns what a request has caused into frames, each a picture with a caption.
//!
//! While an input runs, the session keeps a *trail*: the state of the cluster after each instant at
//! which something happened. The model's events between two consecutive states say which steps were
//! taken. Of those steps, the ones with the same verb share a frame.

use super::awaited::first_awaited_step;
use super::names::qualifiers;
use super::{Qualifiers, Step, Verb, caption_name, has_started};
use crate::picture::Scene;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{Actor, Event, EventKind, Node, PodId, PodPhase};
use tsunagu_playground::Cluster;
use tsunagu_protocol::picture::Frame;

/// How many frames are played. A pod that moves to another node with a new volume needs seven.
const MAX_FRAMES: usize = 8;

/// Steps with one verb that happen at once, and the states around them.
struct Batch<'a> {
    verb: Verb,
    /// At least one.
    steps: Vec<Step>,
    before: &'a Cluster,
    after: &'a Cluster,
}

/// Returns the frames for the first steps along the
/// [trail](tsunagu_playground::Session::take_trail) that led to `scene`.
pub(crate) fn frames(scene: &Scene<'_>, trail: &[Rc<Cluster>]) -> Rc<[Frame]> {
    let terminal = scene.session.terminal();
    let (end, lang) = (terminal.cluster(), terminal.lang());
    let states: Vec<&Cluster> = trail.iter().map(Rc::as_ref).chain([end]).collect();
    let mut played: Vec<_> = states
        .windows(2)
        .flat_map(|pair| batches(pair[0], pair[1]))
        .collect();
    if played.is_empty() {
        return Rc::default();
    }

    let mut skipped = played.split_off(played.len().min(MAX_FRAMES));
    // The reader must see why data is lost, however late that happens.
    let is_loss = |batch: &Batch<'_>| batch.verb == Verb::DeleteVolume;
    let loss = skipped
        .iter()
        .position(is_loss)
        .map(|index| skipped.remove(index));

    let qualifiers = qualifiers(&named_pods(played.iter().chain(&loss), end), end.world());
    let draw = |batch: Batch<'_>| Frame {
        caption: batch.caption(&qualifiers, lang),
        picture: scene.draw_step(batch.state(), &batch.steps, &qualifiers),
    };
    let mut frames: Vec<_> = played.into_iter().map(draw).collect();
    if !skipped.is_empty()
        && let Some(last) = frames.last_mut()
    {
        last.caption += " …";
    }
    frames.extend(loss.map(draw));
    frames.into()
}

/// Returns the short name of the pod in each caption, and of the pod that still waits in the `end`.
fn named_pods<'a>(
    batches: impl Iterator<Item = &'a Batch<'a>>,
    end: &Cluster,
) -> BTreeMap<PodId, String> {
    let waiting = first_awaited_step(end).and_then(|step| step.named_pod());
    let waiting = waiting.and_then(|id| Some((id, caption_name(id, end, end)?)));
    batches.filter_map(Batch::pod).chain(waiting).collect()
}

impl Batch<'_> {
    /// Returns the pod in its caption, with its short name.
    fn pod(&self) -> Option<(PodId, String)> {
        let id = self.steps[0].named_pod()?;
        Some((id, caption_name(id, self.before, self.after)?))
    }

    /// Returns the state in which to draw the steps as under way.
    fn state(&self) -> &Cluster {
        match self.verb {
            // A mount takes no time, so the state before it may lack the attachment or the pod.
            Verb::Mount => self.after,
            _ => self.before,
        }
    }

    /// Names the first step, and counts the others.
    fn caption(&self, qualifiers: &Qualifiers, lang: Lang) -> String {
        let pod = self.pod();
        let pod = pod.map(|(id, name)| qualifiers[&id].apply(&name, lang));
        let first = self.steps[0].caption(&pod.unwrap_or_default(), self.after.world(), lang);
        match self.steps.len() - 1 {
            0 => first,
            others => format!("{first} (+{others})"),
        }
    }
}

/// Returns the steps between two states, grouped by their verb.
fn batches<'a>(before: &'a Cluster, after: &'a Cluster) -> Vec<Batch<'a>> {
    let events = after.events().skip(before.events().count());
    let mut batches: Vec<Batch<'a>> = Vec::new();
    for step in events.flat_map(|event| steps_of(event, before, after)) {
        match batches.iter_mut().find(|batch| batch.verb == step.verb) {
            Some(batch) if batch.steps.contains(&step) => {}
            Some(batch) => batch.steps.push(step),
            None => batches.push(Batch {
                verb: step.verb,
                steps: vec![step],
                before,
                after,
            }),
        }
    }
    batches
}

/// Returns the step that an event completes, or one for each volume that it mounts or unmounts.
fn steps_of(event: &Event, before: &Cluster, after: &Cluster) -> Vec<Step> {
    let refs = &event.refs;
    let Some(verb) = verb_of(event, before, after) else {
        return Vec::new();
    };
    // The picture does not draw the pods of the control plane.
    if refs.pod.is_some_and(|pod| after.is_static(pod)) {
        return Vec::new();
    }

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
    volumes
        .map(|&volume| Step {
            volume: Some(volume),
            ..step
        })
        .collect()
}

/// Returns `None` for an event that the picture does not play.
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

/// Returns whether a detach had begun without waiting for the unmount.
fn was_forced(detach: &Event, cluster: &Cluster) -> bool {
    let start = cluster.events().rfind(|event| {
        matches!(event.kind, EventKind::Detaching | EventKind::ForceDetaching)
            && (event.refs.volume, event.refs.node) == (detach.refs.volume, detach.refs.node)
    });
    start.is_some_and(|event| event.kind == EventKind::ForceDetaching)
}
