//! Determines the lifecycle state of a pod and its latest messages.

use super::{Evidence, NodeLife};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tsunagu_kubectl::Lines;
use tsunagu_kubectl::message::{Message, Reason, What, reasons};
use tsunagu_kubectl::observed::{
    Claim, Event, Fact, Kind, Observation, Owner, Pod, PodStatus, Situation, filled, text,
};

/// The lifecycle state of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Life {
    /// The pod has not been scheduled.
    Unplaced,
    /// The pod is scheduled but not yet running.
    Placed,
    Running,
    /// The pod is being deleted.
    Ending,
    /// Its containers have terminated and will not be restarted.
    Over,
    /// Something other than storage prevents its containers from running.
    Failing,
    /// Events show that its containers were killed.
    Stopped,
    Unknown,
}

/// How long the cluster-autoscaler waits for a node, in seconds (`--max-node-provision-time`).
const NODE_PROVISION: u64 = 900;

impl<'s> Evidence<'s> {
    pub(crate) fn life(&self, pod: &Pod) -> Life {
        let node = text(&pod.node);
        let Some(status) = pod.status.value() else { return self.life_by_events(pod) };
        match status {
            PodStatus::Running => Life::Running,
            PodStatus::Terminating => Life::Ending,
            _ if pod.finished() => Life::Over,
            PodStatus::Pending if node.is_some_and(|node| !node.is_empty()) => Life::Placed,
            PodStatus::Pending | PodStatus::SchedulingGated => Life::Unplaced,
            PodStatus::ContainerCreating | PodStatus::PodInitializing => Life::Placed,
            PodStatus::Unknown | PodStatus::NodeLost => Life::Running,
            status if status.is_init_progress() => Life::Placed,
            status if status.is_container_failure() => Life::Failing,
            _ => Life::Unknown,
        }
    }

    fn life_by_events(&self, pod: &Pod) -> Life {
        let last = self.newest(pod, |event| {
            matches!(
                event.message.what,
                What::Started
                    | What::Killing
                    | What::ImageFailed
                    | What::CrashLoop
                    | What::ConfigMissing
                    | What::Evicting
                    | What::Unschedulable
                    | What::BindingFailed
            )
        });
        let placed = self.last(pod, &[What::Scheduled]);
        match (last.map(|event| event.message.what), placed) {
            (Some(What::Started), _) => Life::Running,
            (Some(What::Killing), _) => Life::Stopped,
            (Some(What::Evicting), _) => Life::Ending,
            // The pod was recreated with the same name.
            (Some(What::Unschedulable | What::BindingFailed), None) => Life::Unplaced,
            (Some(What::Unschedulable | What::BindingFailed), Some(placed)) => {
                let last = last.filter(|last| placed.older_than(last));
                if last.is_some() { Life::Unplaced } else { Life::Placed }
            }
            (Some(_), _) => Life::Failing,
            (None, Some(_)) => Life::Placed,
            (None, None) => {
                let asked = |event: &Event| {
                    matches!(event.message.what, What::ClaimMissing | What::ClaimDeleted | What::ClaimLost)
                };
                let mounts = |event: &Event| {
                    !asked(event)
                        && !matches!(event.message.what, What::Other | What::CreateFailed | What::PodCreated)
                };
                match (self.newest(pod, asked), self.newest(pod, mounts)) {
                    (_, Some(_)) => Life::Placed,
                    (Some(_), None) => Life::Unplaced,
                    (None, None) => Life::Unknown,
                }
            }
        }
    }

    /// Returns the state of a scheduled pod if it is known to be current. A pod that appears only
    /// in events may no longer exist.
    pub(crate) fn life_now(&self, pod: &Pod) -> Option<Life> {
        if pod.status.is_none() && pod.listed_by_node && self.home(pod).1 != NodeLife::Ready {
            return Some(Life::Running);
        }
        let sure = pod.status.is_some()
            || self.seen.all_events_of(Kind::Pod, &pod.meta.name) && self.lost(pod).is_none();
        Some(self.life(pod)).filter(|life| sure && !matches!(life, Life::Unplaced | Life::Unknown))
    }

    /// Returns the scheduler's latest message about a pod. The PodScheduled condition is preferred:
    /// a repeated FailedScheduling event keeps its first message even when the reason has changed.
    pub(crate) fn scheduler_message(&self, pod: &Pod) -> Option<(Message, Lines)> {
        use What::{BindingFailed, ClaimDeleted, ClaimLost, ClaimMissing, ScaleUp, Unschedulable};
        // The scheduler keeps reporting failures while a new node starts.
        let scaling = self.last(pod, &[ScaleUp]).filter(|event| event.first.ago <= Some(NODE_PROVISION));
        let of_event = |event: &Event| (event.message.clone(), event.lines);
        let event = self.last(pod, &[BindingFailed, ClaimDeleted, ClaimLost, ClaimMissing, Unschedulable]);
        let condition = pod.message.as_ref().map(|said| (Message::read(&said.value), (said.line, said.line)));
        let condition = condition.filter(|(message, _)| message.what != What::Other);
        scaling.map(of_event).or(condition).or(event.map(of_event))
    }

    /// Returns an event that shows that a pod's volumes are mounted. The sandbox is created and
    /// images are pulled only after that.
    pub(crate) fn mounted(&self, pod: &Pod) -> Option<&'s Event> {
        self.newest(pod, |event| {
            matches!(event.reason.as_str(), "Pulling" | "Pulled") || event.message.what == What::SandboxFailed
        })
    }

    /// Returns the latest unresolved error for each volume of a scheduled pod, newest first.
    pub(crate) fn volume_troubles(&self, pod: &Pod) -> Vec<&'s Event> {
        let mounted = self.mounted(pod);
        let mut last: BTreeMap<Option<&str>, &Event> = BTreeMap::new();
        for event in self.events_of(pod) {
            let what = event.message.what;
            let about_volume = what.is_multi_attach()
                || matches!(what, What::Attached | What::AttachFailed | What::MountFailed);
            if what == What::ConfigMissing
                || about_volume && mounted.is_none_or(|mounted| !event.older_than(mounted))
            {
                // On a tie, prefer the event of the later step.
                let step = |event: &Event| {
                    [What::Attached, What::MountFailed].iter().position(|what| *what == event.message.what)
                };
                let known = last.entry(event.message.get("volume")).or_insert(event);
                if known.older_than(event) || !event.older_than(known) && step(event) >= step(known) {
                    *known = event;
                }
            }
        }
        last.retain(|volume, event| {
            let here = volume.zip(pod.on()).and_then(|(volume, node)| self.attachment(volume, node));
            let arrived = event.message.what.is_multi_attach()
                && here.is_some_and(|one| one.is_attached() && one.meta.deleted.is_none());
            event.message.what != What::Attached && !arrived
        });
        let mut troubles: Vec<&Event> = last.into_values().collect();
        if troubles.iter().any(|event| !event.outdated()) {
            // Multi-Attach is reported only once, whereas other errors repeat while they last.
            troubles.retain(|event| !event.outdated() || event.message.what.is_multi_attach());
        }
        troubles.sort_by_key(|event| (event.last.ago, Reverse(event.lines)));
        troubles
    }

    /// Returns a file system error in the logs of a pod. Logs without a command line may belong to
    /// any pod.
    pub(crate) fn io_error(&self, pod: &Pod) -> Option<&'s Fact<&'static str>> {
        self.seen.io_errors.get(&pod.meta.name).or(self.seen.io_errors.get(""))
    }

    /// Returns another pod that uses this PVC on a different node.
    pub(crate) fn user_elsewhere(&self, pod: &Pod, claim: &str) -> Option<&'s Pod> {
        let users = self.index.users(&pod.meta.namespace, claim);
        let others = users
            .filter(|user| user.meta.name != pod.meta.name && user.on().is_some() && user.on() != pod.on());
        let order = [Life::Running, Life::Failing, Life::Ending, Life::Placed, Life::Over];
        let ranked =
            others.filter_map(|user| Some((order.iter().position(|life| *life == self.life(user))?, user)));
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, user)| user)
    }

    /// Returns the PVCs that a pod mounts, according to its spec or to the PVCs, or inferred
    /// because it is the only pod in the input.
    pub(crate) fn claims_of(&self, pod: &Pod) -> Vec<&'s Claim> {
        if pod.claims.is_some() {
            return pod
                .claim_names()
                .filter_map(|name| self.seen.claims.get(&pod.meta.namespace, name))
                .collect();
        }
        let all = || self.seen.claims.iter().filter(|claim| claim.meta.may_be_in(&pod.meta.namespace));
        let uses = |claim: &&Claim| {
            claim.used_by.as_ref().is_some_and(|users| users.value.contains(&pod.meta.name))
                || self.newest(*claim, |event| event.message.get("pod") == Some(&pod.meta.name)).is_some()
        };
        let using: Vec<&Claim> = all().filter(uses).collect();
        if !using.is_empty() || self.seen.pods.get("", &pod.meta.name).is_none() {
            return using;
        }
        let mut others = self
            .seen
            .pods
            .iter()
            .filter(|other| other.meta.name != pod.meta.name && other.meta.may_be_in(&pod.meta.namespace))
            .peekable();
        if others.peek().is_none() {
            let attaching = self.newest(pod, |event| {
                event.message.what.is_multi_attach() || event.message.what == What::AttachFailed
            });
            let volume = attaching.and_then(|event| event.message.get("volume"));
            let fits = |claim: &&Claim| match (volume, filled(&claim.volume)) {
                (Some(wanted), Some(has)) => wanted == has,
                // Fixes would act on its PV, so its namespace must not be a guess as well.
                (None, Some(_)) => claim.meta.namespace.is_empty() || !pod.meta.namespace.is_empty(),
                (_, None) => true,
            };
            return all().filter(fits).take(2).collect();
        }
        // A pod that has started does not use a pending PVC.
        let unbound = self.scheduler_message(pod).is_some_and(|(message, _)| {
            reasons(&message.text).iter().any(|(reason, ..)| *reason == Reason::Unbound)
        });
        if unbound
            && self.life(pod) == Life::Unplaced
            && others.all(|other| self.life(other) != Life::Unplaced)
        {
            return all().filter(|claim| claim.used_by.is_none() && self.pending(claim)).take(2).collect();
        }
        Vec::new()
    }
}

/// Returns whether a pod runs to completion: it is owned by a Job, or is named like the pod of a
/// Job.
pub(crate) fn may_finish(pod: &Pod) -> bool {
    match pod.owner.value() {
        Some(owner) => owner.as_ref().is_some_and(|owner| owner.kind == Kind::Job),
        None => {
            owner(&pod.meta.name).is_none()
                && pod.meta.name.rsplit_once('-').is_some_and(|(_, end)| end.len() == 5 && generated(end))
        }
    }
}

/// Returns whether `part` has only the characters of generated name suffixes (apimachinery
/// `rand.SafeEncodeString`).
fn generated(part: &str) -> bool {
    part.bytes().all(|byte| b"bcdfghjklmnpqrstvwxz2456789".contains(&byte))
}

/// Infers the owning StatefulSet or ReplicaSet from the name of a pod.
pub(crate) fn owner(pod: &str) -> Option<Owner> {
    let (rest, end) = pod.rsplit_once('-')?;
    if end.len() < 4 && end.parse::<u16>().is_ok() {
        return Some(Owner::new(Kind::StatefulSet, rest));
    }
    let (_, hash) = rest.rsplit_once('-')?;
    // The pods of a CronJob have the minutes since 1970 where those of a Deployment have a hash.
    let minutes = hash.len() == 8 && hash.parse::<u32>().is_ok();
    (!minutes && end.len() == 5 && generated(end) && (8..=10).contains(&hash.len()) && generated(hash))
        .then(|| Owner::new(Kind::ReplicaSet, rest))
}

/// Returns the Deployment or StatefulSet behind an object such as `pod/web-0` or
/// `replicaset/web-5d7`. For a pod whose owner is not in the input, this is inferred from its name.
pub(crate) fn workload_of(seen: &Situation, namespace: &str, object: &str) -> Option<(Kind, String)> {
    let controller = match object.strip_prefix("pod/") {
        Some(name) => match seen.pods.get(namespace, name).and_then(|pod| pod.owner.value()) {
            Some(observed) => observed.clone()?,
            None => owner(name)?,
        },
        None => Owner::parse(object)?,
    };
    match controller.kind {
        Kind::ReplicaSet => Some((Kind::Deployment, controller.name.rsplit_once('-')?.0.into())),
        Kind::StatefulSet => Some((Kind::StatefulSet, controller.name)),
        _ => None,
    }
}
