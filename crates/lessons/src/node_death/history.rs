//! Traces a node failure and the user's response over time: where processes run, where the volume
//! is attached, and what the replacement pod waits for.

use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::small::Outage;
use tsunagu_model::cluster::{Command, PodId, Rule, VolumeId, WorkloadId, World};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::{Millis, Pace};

/// How long to simulate. Nothing changes after this time, as long as the user acts within the first
/// twelve minutes.
pub const END: Millis = Millis::minutes(30);
/// Shorter states are too brief to draw and are omitted.
const SHORTEST: Millis = Millis::secs(1);

/// A sequence of states, each with its start time relative to the failure. The last state lasts
/// forever.
pub type Course<T> = Vec<(Millis, T)>;

/// The course of an outage, with typical timing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenes {
    /// Whether a process of the workload is really running on node-a and on node-b, regardless of
    /// what the API says.
    pub runs: [Course<bool>; 2],
    /// The node to which the volume is attached. A file share is never attached.
    pub disk: Course<Option<NodeId>>,
    /// Why no pod is known to be Ready.
    pub waits: Course<Wait>,
}

/// The reason why no pod is Ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// A pod is Ready, so nothing is waiting.
    Over,
    /// This rule is the root cause.
    For(Rule),
    /// The pod is gone, and no controller replaces it.
    Unmanaged,
}

/// All rules that can be the root cause in this scenario.
pub const WAITS: [Rule; 11] = [
    Rule::GracePeriod,
    Rule::Tolerated,
    Rule::OldPodRemains,
    Rule::NotAttached,
    Rule::AttachedElsewhere,
    Rule::StillWanted,
    Rule::NotReportedInUse,
    Rule::UnconfirmedEnd,
    Rule::StillInUse,
    Rule::CallUnderWay,
    Rule::Starting,
];

/// Simulates an outage and records each change.
#[must_use]
pub fn scenes(outage: &Outage) -> Scenes {
    let mut world = outage.world(Pace::Usual);
    let mut scenes = Scenes { runs: [Vec::new(), Vec::new()], disk: Vec::new(), waits: Vec::new() };
    let failed = world.now();
    let Some((old, _)) = world.pods().next() else { return scenes };
    let ids = Ids {
        old,
        volume: world.volumes().next().map(|(id, _)| id),
        workload: world.workloads().next().map(|(id, _)| id),
    };
    let commands = outage.commands(&world);
    for command in commands.iter().chain(&[Command::Advance(END - outage.acts)]) {
        let Command::Advance(length) = command else {
            let _ = world.apply(command);
            continue;
        };
        let until = world.now() + *length;
        // First run the actions that are already due.
        let _ = world.apply(&Command::Advance(Millis::ZERO));
        loop {
            ids.look(&world, failed, &mut scenes);
            if world.now() >= until {
                break;
            }
            // Not every event has a scheduled wakeup, so look ahead on a copy.
            let events = world.clone().apply(&Command::Advance(until - world.now()));
            let happens = events.iter().flatten().map(|event| event.at).find(|&at| at > world.now());
            let next = [world.next_wake(), happens].into_iter().flatten().min().unwrap_or(until);
            let step = (next.min(until) - world.now()).max(Millis(1));
            let _ = world.apply(&Command::Advance(step));
        }
    }
    scenes
}

/// The objects that are traced.
struct Ids {
    old: PodId,
    volume: Option<VolumeId>,
    workload: Option<WorkloadId>,
}

impl Ids {
    fn look(&self, world: &World, failed: Millis, scenes: &mut Scenes) {
        let now = world.now() - failed;
        for (node, course) in scenes.runs.iter_mut().enumerate() {
            let runs = world.pods().any(|(_, pod)| {
                pod.alive && pod.running_since.is_some() && pod.on().is_some_and(|on| on.index() == node)
            });
            note(course, now, runs);
        }
        let mut entries = self.volume.into_iter().flat_map(|volume| world.attach_detach().entries(volume));
        note(&mut scenes.disk, now, entries.find(|entry| entry.confirmed).map(|entry| entry.node));
        note(&mut scenes.waits, now, self.wait(world));
    }

    fn wait(&self, world: &World) -> Wait {
        let ready = world.pods().any(|(_, pod)| {
            let node = pod.on().and_then(|on| world.node(on));
            let heard = node.is_some_and(|node| node.ready() && node.silent.is_none());
            pod.active() && pod.ready && pod.running_since.is_some() && heard
        });
        if ready {
            return Wait::Over;
        }
        let chain = self.workload.map_or_else(Vec::new, |workload| world.why_workload(workload));
        let chain = if chain.is_empty() { world.why(self.old) } else { chain };
        chain.last().map_or(Wait::Unmanaged, |link| Wait::For(link.rule))
    }
}

/// Records a state if it differs from the previous one.
fn note<T: Copy + PartialEq>(course: &mut Course<T>, now: Millis, state: T) {
    if course.last().is_some_and(|last| last.1 == state) {
        return;
    }
    while course.last().is_some_and(|last| now - last.0 < SHORTEST) {
        course.pop();
    }
    if course.last().is_none_or(|last| last.1 != state) {
        course.push((now, state));
    }
}
