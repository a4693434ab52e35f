//! The [conditions](crate::truth) of the verdicts and hints of the `rollout` lesson.

use super::{Discovery, Reason, Summary, explain};
use crate::rollout::{
    DEADLOCK_WAIT, Frame, Health, PodStatus, PodView, Run, Scenario, Setup, Target,
};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::time::{Millis, TimingCase};

/// Evaluates the sentences of the verdict on a frame of a run.
#[must_use]
pub fn check(scenario: Scenario, run: &Run, frame: &Frame) -> Vec<Check> {
    let (_, summary, reason) = explain(scenario, run, frame);
    let mut checks = vec![summary.check(&(run, frame))];
    checks.extend(reason.map(|it| it.check(&(scenario, run))));
    checks
}

impl Statement<(&Run, &Frame)> for Summary {
    fn is_true(self, &(run, frame): &(&Run, &Frame)) -> bool {
        use PodStatus::{ContainerCreating, Running, Terminating};
        let status = |pod: &Option<PodView>| pod.as_ref().map(|pod| pod.status);
        let (old, new) = (status(&frame.old_pod), status(&frame.new_pod));
        let (writers, lasted) = (writers(frame), |health| run.time_in(health) > Millis::ZERO);
        let is_updated = (old, new) == (None, Some(Running));
        let is_starting = writers == [true, false] && new == Some(ContainerCreating);
        match self {
            Summary::Before => (old, new) == (Some(Running), None),
            Summary::Deadlock => is_starting && frame.elapsed == Some(DEADLOCK_WAIT),
            Summary::NoDowntime => {
                is_updated && !lasted(Health::Down) && lasted(Health::TwoWriters)
            }
            Summary::Downtime => is_updated && lasted(Health::Down),
            Summary::Serving | Summary::Waiting => is_starting,
            Summary::HandedOver => writers == [false, true],
            Summary::Down => old == Some(Terminating) && new != Some(Running),
            Summary::Moving => frame.volume_nodes.is_empty() && new.is_some(),
            Summary::Starting => writers == [false, false],
            Summary::TwoWriters => writers == [true, true],
            Summary::Transient => {
                let node = frame.new_pod.as_ref().map(|pod| pod.node);
                new == Some(ContainerCreating)
                    && frame.volume_nodes.iter().any(|&it| Some(it) != node)
            }
        }
    }
}

impl Statement<(Scenario, &Run)> for Reason {
    fn is_true(self, &(scenario, run): &(Scenario, &Run)) -> bool {
        let ever = |run: &Run, is_match: fn(&Frame) -> bool| run.frames().iter().any(is_match);
        let has_two_writers = |run: &Run| ever(run, |it| writers(it) == [true, true]);
        let end = run.last();
        match self {
            Reason::Deadlock => end.old_pod.is_some() && end.volume_nodes == [Target::SameNode],
            Reason::SameNode => end.volume_nodes == [Target::SameNode] && has_two_writers(run),
            Reason::Shared => scenario.setup == Setup::ReadWriteMany && has_two_writers(run),
            Reason::Recreate => !ever(run, |it| it.old_pod.is_some() && it.new_pod.is_some()),
            Reason::NoSurgeOtherNode => {
                end.volume_nodes == [Target::OtherNode] && !has_two_writers(run)
            }
            Reason::NoSurgeSameNode => {
                !has_two_writers(run) && has_two_writers(&scenario.simulate(TimingCase::Latest))
            }
        }
    }
}

impl Suggestion<Scenario> for Discovery {
    fn is_true(self, before: &Scenario, after: &Scenario) -> bool {
        let has_downtime = || {
            let update = Scenario::new(after.setup, Target::OtherNode);
            update.simulate(TimingCase::Typical).time_in(Health::Down) > Millis::ZERO
        };
        before != after
            && match self {
                Discovery::SameNode => *after == Scenario::new(Setup::Default, Target::SameNode),
                Discovery::Deadlock => after.target == Some(Target::OtherNode),
                Discovery::Downtime => after.setup == Setup::Recreate && has_downtime(),
                Discovery::Shared => after.setup == Setup::ReadWriteMany && !has_downtime(),
            }
    }
}

/// Returns whether the old pod has the volume open for writing, and whether the new one has.
fn writers(frame: &Frame) -> [bool; 2] {
    [0, 1].map(|pod| {
        let mut writes = frame.world.volumes().flat_map(|(_, volume)| &volume.writes);
        writes.any(|write| write.pod.index() == pod && write.end.is_none())
    })
}
