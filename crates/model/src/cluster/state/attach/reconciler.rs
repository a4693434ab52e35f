//! One iteration of the attach/detach reconciler.

use super::{AttachDetach, LOOP, MAX_WAIT_FOR_UNMOUNT, key};
use crate::cluster::api::call::{Call, Forced, Kind};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::sorted_set::{add, take};
use crate::place::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The result of one reconciliation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pass {
    /// The calls that were started, with detaches before attaches.
    pub calls: Vec<Call>,
    /// The Multi-Attach errors reported to waiting pods.
    pub told: Vec<MultiAttach>,
    /// The new `status.volumesAttached` of each node whose status changed.
    pub status: Vec<(NodeId, Vec<VolumeId>)>,
    /// When the reconciler next has work to do, unless something changes earlier.
    pub wake: Option<Millis>,
}

/// A `FailedAttachVolume` event with a "Multi-Attach error". It is reported once, to each pod that
/// is waiting at that time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiAttach {
    /// The volume.
    pub volume: VolumeId,
    /// The node that needs the volume.
    pub node: NodeId,
    /// The pod that receives the event.
    pub pod: PodId,
    /// What keeps the volume on the other node.
    pub by: Blocker,
}

/// The cause of a Multi-Attach error.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Blocker {
    /// The volume is attached to another node, where no pod needs it any more.
    Attached,
    /// Pods on another node use the volume.
    Pods {
        /// The pods in the same namespace as the waiting pod, sorted by ID.
        named: Vec<PodId>,
        /// The number of pods in other namespaces, whose names are not disclosed.
        others: u32,
    },
}

impl AttachDetach {
    /// Runs one iteration of the reconciler. `order` is the order in which nodes are visited for
    /// attaching. The real controller iterates over a map, so any order is possible, and the first
    /// of two nodes that need the same volume wins.
    pub fn pass(&mut self, now: Millis, order: impl IntoIterator<Item = NodeId>) -> Pass {
        let mut pass = Pass::default();
        for at in 0..self.actual.len() {
            self.detach_unwanted(now, at, &mut pass);
        }
        for node in order {
            let from = self.wanted.partition_point(|wanted| wanted.node < node);
            let to = self.wanted.partition_point(|wanted| wanted.node <= node);
            for at in from..to {
                self.attach_wanted(now, at, &mut pass);
            }
        }
        for (at, seen) in self.nodes.iter_mut().enumerate().filter(|(_, seen)| seen.to_write) {
            seen.to_write = false;
            pass.status.push((NodeId(at as u32), seen.report.clone()));
        }
        let releases = self.operations.releases(now).map(|until| until + Millis(1));
        let wake = releases.chain(pass.wake).min();
        pass.wake = wake.map(on_the_loop);
        pass
    }

    fn detach_unwanted(&mut self, now: Millis, at: usize, pass: &mut Pass) {
        let (volume, node, many_nodes) = {
            let entry = &self.actual[at];
            (entry.volume, entry.node, entry.many_nodes)
        };
        let key = key(many_nodes, node);
        if self.wanted_at(node, volume).is_ok() || !self.operations.free(now, volume, key, Kind::Detach) {
            return;
        }
        let since = *self.actual[at].unwanted_since.get_or_insert(now);
        let timeout = !self.never_force && now - since > MAX_WAIT_FOR_UNMOUNT;
        let never_force = self.never_force;
        let seen = self.seen(node);
        let (ready, out_of_service) = (seen.ready, seen.out_of_service);
        let in_use = seen.in_use.binary_search(&volume).is_ok();
        if in_use && !out_of_service && (ready || !timeout) {
            if !ready && !never_force {
                let force = since + MAX_WAIT_FOR_UNMOUNT + Millis(1);
                pass.wake = pass.wake.into_iter().chain([force]).min();
            }
            return;
        }
        // First update the node's status, so that the kubelet no longer mounts the volume.
        seen.to_write |= take(&mut seen.report, &volume);
        if self.operations.start(now, volume, key, Kind::Detach) {
            let forced = match in_use {
                true if out_of_service => Some(Forced::OutOfService),
                true => Some(Forced::Timeout),
                false => None,
            };
            let verify = !timeout && !out_of_service;
            pass.calls.push(Call { kind: Kind::Detach, volume, node, verify, forced, many_nodes });
        }
    }

    fn attach_wanted(&mut self, now: Millis, at: usize, pass: &mut Pass) {
        let (volume, node, many_nodes) = {
            let wanted = &self.wanted[at];
            (wanted.volume, wanted.node, wanted.many_nodes)
        };
        let key = key(many_nodes, node);
        if self.operations.pending(volume, key) {
            return;
        }
        if let Ok(at) = self.actual_at(volume, node)
            && self.actual[at].confirmed
        {
            self.actual[at].unwanted_since = None;
            return;
        }
        // An uncertain attachment does not block other nodes, so the storage backend has to reject
        // the attach.
        let held = !many_nodes && self.entries(volume).any(|entry| entry.confirmed);
        if held {
            if !self.wanted[at].told {
                self.tell(at, pass);
                self.wanted[at].told = true;
            }
            return;
        }
        if self.operations.start(now, volume, key, Kind::Attach) {
            let call = Call { kind: Kind::Attach, volume, node, verify: false, forced: None, many_nodes };
            pass.calls.push(call);
        }
    }

    /// Reports a Multi-Attach error to each waiting pod, naming only the pods in its own namespace.
    fn tell(&self, at: usize, pass: &mut Pass) {
        let waiting = &self.wanted[at];
        let (volume, node) = (waiting.volume, waiting.node);
        let holders = self.entries(volume).filter(|entry| entry.confirmed && entry.node != node);
        let users: Vec<_> = holders.flat_map(|entry| self.wishes(entry.node, volume)).collect();
        for wish in &waiting.wishes {
            let (mut named, mut others) = (Vec::new(), 0);
            for user in &users {
                if user.namespace == wish.namespace {
                    add(&mut named, user.pod);
                } else {
                    others += 1;
                }
            }
            let by = if users.is_empty() { Blocker::Attached } else { Blocker::Pods { named, others } };
            pass.told.push(MultiAttach { volume, node, pod: wish.pod, by });
        }
    }
}

/// Rounds a time up to the next iteration of the reconciler loop.
#[must_use]
pub(crate) const fn on_the_loop(moment: Millis) -> Millis {
    Millis(moment.0.div_ceil(LOOP.0) * LOOP.0)
}
