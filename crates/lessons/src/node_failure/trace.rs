//! Traces a node failure and the user's response over time: where processes run, where the volume
//! is attached, and what the replacement pod waits for.

use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::examples::Outage;
use tsunagu_model::cluster::{Command, Event, PodId, Rule, VolumeId, WorkloadId, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::{Millis, TimingCase};

/// How long to simulate. Nothing changes after this time, as long as the user acts within
/// [`MAX_FIX_DELAY_MINUTES`](super::MAX_FIX_DELAY_MINUTES).
pub const DURATION: Millis = Millis::minutes(30);
/// States that last less than this are too brief to draw and are omitted.
const MIN_VISIBLE_DURATION: Millis = Millis::secs(1);

/// A sequence of states, each with its start time relative to the failure. The last state lasts
/// forever.
pub type TimeSeries<T> = Vec<(Millis, T)>;

/// The course of an outage, with typical timing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutageTrace {
    /// Whether a process of the workload is really running on node-a and on node-b, regardless of
    /// the status that the API reports.
    pub running: [TimeSeries<bool>; 2],
    /// The node to which the volume is attached. A file share is never attached.
    pub attached_to: TimeSeries<Option<NodeId>>,
    /// Why no pod is known to be Ready.
    pub wait_reasons: TimeSeries<WaitReason>,
}

impl OutageTrace {
    /// Returns whether `rule` is, at any time, the root cause of no pod being Ready.
    #[must_use]
    pub fn waits_for(&self, rule: Rule) -> bool {
        spans(&self.wait_reasons).any(|span| span.state == WaitReason::Blocked(rule))
    }

    /// Returns the length of the first period in which `rule` is the root cause of no pod being
    /// Ready, or `None` if there is no such period or it never ends.
    #[must_use]
    pub fn wait_duration(&self, rule: Rule) -> Option<Millis> {
        spans(&self.wait_reasons)
            .find(|span| span.state == WaitReason::Blocked(rule))?
            .duration()
    }
}

/// A period in which a state does not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span<T> {
    /// The start, relative to the failure.
    pub from: Millis,
    /// The end, or `None` if the state lasts forever.
    pub to: Option<Millis>,
    /// The state.
    pub state: T,
}

impl<T> Span<T> {
    /// Returns the length of the period, or `None` if it never ends.
    #[must_use]
    pub fn duration(&self) -> Option<Millis> {
        self.to.map(|to| to - self.from)
    }
}

/// Iterates over the periods of a series.
pub fn spans<T: Copy>(series: &[(Millis, T)]) -> impl Iterator<Item = Span<T>> {
    let ends = series.iter().skip(1).map(|&(to, _)| Some(to)).chain([None]);
    series
        .iter()
        .zip(ends)
        .map(|(&(from, state), to)| Span { from, to, state })
}

/// Returns the state of a series at the given time.
#[must_use]
pub fn state_at<T: Copy>(series: &[(Millis, T)], time: Millis) -> Option<T> {
    let &(_, state) = series.iter().rfind(|&&(from, _)| from <= time)?;
    Some(state)
}

/// Whether a pod is Ready, or the reason why none is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// A pod is Ready.
    Ready,
    /// No pod is Ready, and this rule of the `cluster` simulator is the root cause.
    Blocked(Rule),
    /// The pod is gone, and no controller replaces it.
    Unmanaged,
}

impl WaitReason {
    /// Returns whether this is one of the waits of a normal pod start, which last a few seconds.
    #[must_use]
    pub const fn is_part_of_start(self) -> bool {
        use Rule::{
            AttachedElsewhere, ContainerCreating, NotAttached, NotReportedInUse, OperationPending,
        };
        matches!(
            self,
            WaitReason::Blocked(
                AttachedElsewhere
                    | ContainerCreating
                    | NotAttached
                    | NotReportedInUse
                    | OperationPending
            )
        )
    }
}

/// The rules that the lesson page lists as reasons for the pod to wait.
pub const WAIT_RULES: [Rule; 13] = [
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
    Rule::NodeDeleted,
    Rule::NodeUnreachable,
    Rule::ContainerCreating,
];

/// Simulates an outage and records each change.
#[must_use]
pub fn trace_outage(outage: &Outage) -> OutageTrace {
    let mut world = outage.world(TimingCase::Typical);
    let mut trace = OutageTrace {
        running: [Vec::new(), Vec::new()],
        attached_to: Vec::new(),
        wait_reasons: Vec::new(),
    };
    let failed_at = world.now();
    let Some((old_pod, _)) = world.pods().next() else {
        return trace;
    };
    let objects = TracedObjects {
        old_pod,
        volume: world.volumes().next().map(|(id, _)| id),
        workload: world.workloads().next().map(|(id, _)| id),
    };

    let mut commands = outage.commands(&world);
    commands.push(Command::Advance(DURATION - outage.fix_delay));
    for command in &commands {
        let Command::Advance(duration) = command else {
            // A fix is rejected if its target is already gone, and then has no effect.
            let _ = world.apply(command);
            continue;
        };
        let until = world.now() + *duration;
        // First run the actions that are already due. Advancing the clock is never rejected.
        let _ = world.apply(&Command::Advance(Millis::ZERO));
        loop {
            objects.sample(&world, failed_at, &mut trace);
            if world.now() >= until {
                break;
            }
            let step = time_to_next_change(&world, until);
            let _ = world.apply(&Command::Advance(step));
        }
    }
    trace
}

/// Returns the cluster at a time after the failure, and its events until then.
#[must_use]
pub fn cluster_at(outage: &Outage, elapsed: Millis) -> (World, Vec<Event>) {
    let mut world = outage.world(TimingCase::Typical);
    let end = world.now() + elapsed;
    let mut events = Vec::new();
    let commands = outage.commands(&world).into_iter();
    for command in commands.chain([Command::Advance(DURATION)]) {
        let left = end - world.now();
        let is_last = matches!(command, Command::Advance(duration) if duration > left);
        let command = if is_last {
            Command::Advance(left)
        } else {
            command
        };
        // A fix is rejected if its target is already gone, and then has no effect.
        events.extend(world.apply(&command).unwrap_or_default());
        if is_last {
            break;
        }
    }
    (world, events)
}

/// Returns the time until the next wakeup or event, or else until `deadline`. It is at least 1 ms.
fn time_to_next_change(world: &World, deadline: Millis) -> Millis {
    let now = world.now();
    // Not every event has a scheduled wakeup, so look ahead on a copy.
    let events = world
        .clone()
        .apply(&Command::Advance(deadline - now))
        .unwrap_or_default();
    let next_event = events.iter().map(|event| event.at).find(|&at| at > now);
    let next = [world.next_wakeup(), next_event]
        .into_iter()
        .flatten()
        .fold(deadline, Millis::min);
    (next - now).max(Millis(1))
}

/// The objects of the scenario whose state is recorded in the trace.
struct TracedObjects {
    old_pod: PodId,
    volume: Option<VolumeId>,
    workload: Option<WorkloadId>,
}

impl TracedObjects {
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
        let attached_to = self.volume.and_then(|volume| {
            let mut entries = world.attach_detach().entries(volume);
            entries
                .find(|entry| entry.confirmed)
                .map(|entry| entry.node)
        });
        record_change(&mut trace.attached_to, now, attached_to);
        record_change(&mut trace.wait_reasons, now, self.wait_reason(world));
    }

    fn wait_reason(&self, world: &World) -> WaitReason {
        let ready = world.pods().any(|(_, pod)| {
            let node = pod.node_id().and_then(|node_id| world.node(node_id));
            let reachable =
                node.is_some_and(|node| node.is_ready() && node.unreachable_since.is_none());
            pod.is_active() && pod.ready && pod.running_since.is_some() && reachable
        });
        if ready {
            return WaitReason::Ready;
        }
        let mut blockers = self
            .workload
            .map_or_else(Vec::new, |workload| world.workload_blockers(workload));
        if blockers.is_empty() {
            blockers = world.pod_blockers(self.old_pod);
        }
        // Each blocker is caused by the next one, so the last is the root cause.
        blockers.last().map_or(WaitReason::Unmanaged, |blocker| {
            WaitReason::Blocked(blocker.rule)
        })
    }
}

/// Records a state if it differs from the previous one, and drops preceding states that lasted
/// less than [`MIN_VISIBLE_DURATION`].
fn record_change<T: Copy + PartialEq>(series: &mut TimeSeries<T>, now: Millis, state: T) {
    if series.last().is_some_and(|&(_, last)| last == state) {
        return;
    }
    while let Some(&(since, _)) = series.last()
        && now - since < MIN_VISIBLE_DURATION
    {
        series.pop();
    }
    if series.last().is_none_or(|&(_, last)| last != state) {
        series.push((now, state));
    }
}
