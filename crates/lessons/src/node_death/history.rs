//! Traces a node failure and the user's response over time: where processes run, where the volume
//! is attached, and what the replacement pod waits for.

use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::Outage;
use tsunagu_model::cluster::{Command, PodId, Rule, VolumeId, WorkloadId, World};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::{Millis, Pace};

/// How long to simulate. Nothing changes after this time, as long as the user acts within the first
/// twelve minutes.
pub const DURATION: Millis = Millis::minutes(30);
/// Shorter states are too brief to draw and are omitted.
const MIN_VISIBLE_DURATION: Millis = Millis::secs(1);

/// A sequence of states, each with its start time relative to the failure. The last state lasts
/// forever.
pub type TimeSeries<T> = Vec<(Millis, T)>;

/// The course of an outage, with typical timing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutageTrace {
    /// Whether a process of the workload is really running on node-a and on node-b, regardless of
    /// what the API says.
    pub running: [TimeSeries<bool>; 2],
    /// The node to which the volume is attached. A file share is never attached.
    pub attached_to: TimeSeries<Option<NodeId>>,
    /// Why no pod is known to be Ready.
    pub wait_reasons: TimeSeries<WaitReason>,
}

/// The reason why no pod is Ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// A pod is Ready, so nothing is waiting.
    Ready,
    /// This rule is the root cause.
    Blocked(Rule),
    /// The pod is gone, and no controller replaces it.
    Unmanaged,
}

/// All rules that can be the root cause in this scenario.
pub const WAIT_RULES: [Rule; 11] = [
    Rule::NodeMonitorGracePeriod,
    Rule::TaintTolerated,
    Rule::OldPodRemains,
    Rule::NotAttached,
    Rule::AttachedElsewhere,
    Rule::StillDesired,
    Rule::NotReportedInUse,
    Rule::TerminationUnconfirmed,
    Rule::StillInUse,
    Rule::OperationPending,
    Rule::ContainerCreating,
];

/// Simulates an outage and records each change.
#[must_use]
pub fn trace_outage(outage: &Outage) -> OutageTrace {
    let mut world = outage.world(Pace::Typical);
    let mut trace = OutageTrace {
        running: [Vec::new(), Vec::new()],
        attached_to: Vec::new(),
        wait_reasons: Vec::new(),
    };
    let failed_at = world.now();
    let Some((old_pod, _)) = world.pods().next() else {
        return trace;
    };
    let tracked = Tracked {
        old_pod,
        volume: world.volumes().next().map(|(id, _)| id),
        workload: world.workloads().next().map(|(id, _)| id),
    };
    let commands = outage.commands(&world);
    for command in commands
        .iter()
        .chain(&[Command::Advance(DURATION - outage.fix_delay)])
    {
        let Command::Advance(duration) = command else {
            let _ = world.apply(command);
            continue;
        };
        let until = world.now() + *duration;
        // First run the actions that are already due.
        let _ = world.apply(&Command::Advance(Millis::ZERO));
        loop {
            tracked.sample(&world, failed_at, &mut trace);
            if world.now() >= until {
                break;
            }
            // Not every event has a scheduled wakeup, so look ahead on a copy.
            let events = world.clone().apply(&Command::Advance(until - world.now()));
            let next_event_at = events
                .iter()
                .flatten()
                .map(|event| event.at)
                .find(|&time| time > world.now());
            let next = [world.next_wakeup(), next_event_at]
                .into_iter()
                .flatten()
                .min()
                .unwrap_or(until);
            let step = (next.min(until) - world.now()).max(Millis(1));
            let _ = world.apply(&Command::Advance(step));
        }
    }
    trace
}

/// The objects that are traced.
struct Tracked {
    old_pod: PodId,
    volume: Option<VolumeId>,
    workload: Option<WorkloadId>,
}

impl Tracked {
    fn sample(&self, world: &World, failed_at: Millis, trace: &mut OutageTrace) {
        let now = world.now() - failed_at;
        for (node, series) in trace.running.iter_mut().enumerate() {
            let running = world.pods().any(|(_, pod)| {
                pod.process_running
                    && pod.running_since.is_some()
                    && pod.node_id().is_some_and(|node_id| node_id.index() == node)
            });
            record_change(series, now, running);
        }
        let mut entries = self
            .volume
            .into_iter()
            .flat_map(|volume| world.attach_detach().entries(volume));
        record_change(
            &mut trace.attached_to,
            now,
            entries
                .find(|entry| entry.confirmed)
                .map(|entry| entry.node),
        );
        record_change(&mut trace.wait_reasons, now, self.wait_reason(world));
    }

    fn wait_reason(&self, world: &World) -> WaitReason {
        let ready = world.pods().any(|(_, pod)| {
            let node = pod.node_id().and_then(|node_id| world.node(node_id));
            let reachable =
                node.is_some_and(|node| node.ready() && node.unreachable_since.is_none());
            pod.is_active() && pod.ready && pod.running_since.is_some() && reachable
        });
        if ready {
            return WaitReason::Ready;
        }
        let blockers = self
            .workload
            .map_or_else(Vec::new, |workload| world.workload_blockers(workload));
        let blockers = if blockers.is_empty() {
            world.pod_blockers(self.old_pod)
        } else {
            blockers
        };
        blockers.last().map_or(WaitReason::Unmanaged, |blocker| {
            WaitReason::Blocked(blocker.rule)
        })
    }
}

/// Records a state if it differs from the previous one.
fn record_change<T: Copy + PartialEq>(series: &mut TimeSeries<T>, now: Millis, state: T) {
    if series.last().is_some_and(|last| last.1 == state) {
        return;
    }
    while series
        .last()
        .is_some_and(|last| now - last.0 < MIN_VISIBLE_DURATION)
    {
        series.pop();
    }
    if series.last().is_none_or(|last| last.1 != state) {
        series.push((now, state));
    }
}
