//! What an act does to the pods of a cluster, before anybody does it.

use super::command::Command;
use super::forecast::{Forecast, HORIZON, When};
use super::id::{PodId, WorkloadId};
use super::object::Pod;
use super::rule::Refusal;
use super::terms::WorkloadKind;
use super::why::Link;
use super::world::{Log, World};
use crate::Model;
use crate::time::Millis;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A pod that an act stops, or asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impact {
    /// The cluster when nothing moves any more, in the course that is worst for this pod.
    pub end: Arc<World>,
    /// The pod, in that cluster.
    pub pod: PodId,
    /// The pod that its workload makes in its place; itself, if it is new.
    pub successor: Option<PodId>,
    /// When that one is Ready, counted from the act.
    pub ready: When,
    /// Why it is not; empty if it is, or if nobody makes another.
    pub why: Vec<Link>,
}

/// What tells the same pod in different courses, whose new pods get different ids.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Existing(PodId),
    Added(WorkloadId, usize),
}

impl Forecast {
    /// The pods that these commands stop or add, and when each runs. Not among them: those that go
    /// on as before, waiting or running, and those that their workload no longer wants.
    ///
    /// # Errors
    /// When the cluster refuses one of the commands.
    pub fn impact(&self, commands: &[Command]) -> Result<Vec<Impact>, Refusal> {
        let mut found: BTreeMap<Key, (Impact, Vec<Option<Millis>>)> = BTreeMap::new();
        for before in &self.worlds {
            let mut end = before.clone();
            commands.iter().try_for_each(|command| end.apply(command).map(drop))?;
            end.run(before.now + HORIZON, &mut Log::new());
            let end = Arc::new(end);
            for (key, pod, successor) in end.successors(before, commands) {
                let runs = successor.map(|id| &end.pods[id.index()]).filter(|pod| pod.ready);
                let after = runs.and_then(|pod| pod.running_since).map(|since| since - before.now);
                let why = if after.is_some() { Vec::new() } else { end.why_not_back(pod, successor) };
                let impact = Impact { end: Arc::clone(&end), pod, successor, ready: When::Never, why };
                let (worst, times) = found.entry(key).or_insert_with(|| (impact.clone(), Vec::new()));
                if after.is_none() {
                    *worst = impact;
                }
                times.push(after);
            }
        }
        Ok(found.into_values().map(|(worst, times)| Impact { ready: When::of(&times), ..worst }).collect())
    }
}

impl World {
    /// Each pod that has stopped since an earlier moment with the one in its place, and each other new one.
    fn successors(&self, before: &World, commands: &[Command]) -> Vec<(Key, PodId, Option<PodId>)> {
        let mut new: Vec<(PodId, &Pod)> =
            self.pods().skip(before.pods.len()).filter(|(_, pod)| pod.active()).collect();
        let answers =
            |world: &World, pod: &Pod| pod.on().is_none_or(|on| world.nodes[on.index()].answering());
        let named = |id| commands.contains(&Command::DeletePod(id));
        let mut pairs = Vec::new();
        for (id, was) in before.pods().filter(|(id, pod)| (pod.active() || named(*id)) && !pod.finished()) {
            let is = &self.pods[id.index()];
            if is.active() && answers(self, is) {
                continue;
            }
            let successor =
                new.iter().position(|(_, pod)| self.replaces(pod, was)).map(|at| new.remove(at).0);
            // What was lost already is not lost by this, unless somebody counts on its coming back.
            if (answers(before, was) || named(id)) && (successor.is_some() || !self.unwanted(is)) {
                pairs.push((Key::Existing(id), id, successor));
            }
        }
        let mut counts = BTreeMap::new();
        for (id, owner) in new.into_iter().filter_map(|(id, pod)| Some((id, pod.owner?))) {
            let count = counts.entry(owner.workload).or_default();
            pairs.push((Key::Added(owner.workload, *count), id, Some(id)));
            *count += 1;
        }
        pairs
    }

    fn replaces(&self, new: &Pod, old: &Pod) -> bool {
        new.owner.zip(old.owner).is_some_and(|(new, old)| {
            let numbered = self.workloads[old.workload.index()].spec.kind == WorkloadKind::StatefulSet;
            new.workload == old.workload && (!numbered || new.ordinal == old.ordinal)
        })
    }

    /// Whether a pod was ended and its workload has enough without it.
    fn unwanted(&self, pod: &Pod) -> bool {
        let Some(owner) = pod.owner.filter(|_| !pod.active()) else { return false };
        let workload = &self.workloads[owner.workload.index()];
        let others = match workload.spec.kind {
            WorkloadKind::StatefulSet => owner.ordinal,
            _ => workload.pods.iter().filter(|id| self.pods[id.index()].active()).count() as u32,
        };
        others >= workload.spec.replicas
    }

    fn why_not_back(&self, pod: PodId, successor: Option<PodId>) -> Vec<Link> {
        match (successor, self.pods[pod.index()].owner) {
            (Some(successor), _) => self.why(successor),
            (None, Some(owner)) if self.pods[pod.index()].gone => self.why_workload(owner.workload),
            (None, Some(_)) => self.why(pod),
            (None, None) => Vec::new(),
        }
    }
}
