//! Failures of pods, nodes and the file server.

use super::decide::{CheckResult, Events, reject};
use crate::names::NodeId;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{ContainerState, NodeHealth};
use crate::sandbox::api::rule::{ObjectRefs, Rule};
use crate::sandbox::api::spec::{MountTarget, PodId};
use crate::sandbox::state::world::World;

impl World {
    /// Simulates a node-pressure eviction: the pod fails, but the Pod object is not deleted.
    pub(super) fn evict(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_reachable_pod(id)?;
        let stopped = pod.failed || pod.containers == ContainerState::Stopped;
        events.emit(if stopped {
            Event::NothingToDo
        } else {
            Event::PodFailed { pod: id }
        });
        Ok(())
    }

    /// Restarts a container. The pod's emptyDir, the `.ready` marker file in it and the mounts on
    /// the node are kept. Without mount propagation, the new container sees the volume that is
    /// mounted in the emptyDir when it starts, but not later mounts or unmounts.
    pub(super) fn restart_container(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_pod(id)?;
        if !self.is_running(pod) {
            return reject(Rule::AgentNotRunning, ObjectRefs::for_pod(id));
        }
        let template = &self.sandbox(pod.sandbox).template;
        let private_mount = if template.shares_empty_dir() && !self.propagates_mounts(pod) {
            pod.top_mount_at(MountTarget::Subdirectory)
        } else {
            None
        };
        events.emit(Event::ContainerRestarted {
            pod: id,
            private_mount,
        });
        Ok(())
    }

    /// Powers off or disconnects a node. `health` is its new state, which must not be `Up`.
    pub(super) fn fail_node(
        &self,
        id: NodeId,
        health: NodeHealth,
        events: &mut Events,
    ) -> CheckResult {
        let node = self.require_node(id)?;
        events.emit(match health {
            _ if node.health == health => Event::NothingToDo,
            NodeHealth::PoweredOff => Event::NodePoweredOff { node: id },
            // Disconnecting a node that is powered off has no effect.
            _ if node.health == NodeHealth::PoweredOff => Event::NothingToDo,
            NodeHealth::Partitioned | NodeHealth::Up => Event::NodeDisconnected { node: id },
        });
        Ok(())
    }

    pub(super) fn restore_node(&self, id: NodeId, events: &mut Events) -> CheckResult {
        let node = self.require_node(id)?;
        let unchanged = node.health == NodeHealth::Up && !node.cordoned;
        events.emit(if unchanged {
            Event::NothingToDo
        } else {
            Event::NodeRestored { node: id }
        });
        Ok(())
    }

    pub(super) fn fence(&self, id: NodeId, events: &mut Events) -> CheckResult {
        if self.require_node(id)?.health == NodeHealth::Up {
            return reject(Rule::NodeStillReachable, ObjectRefs::for_node(id));
        }
        events.emit(Event::NodeFenced { node: id });
        Ok(())
    }

    /// Takes the file server down or brings it back. Blocked writes complete or fail as soon as
    /// it responds, even if the volume has been unmounted since.
    pub(super) fn set_storage_up(&self, up: bool, events: &mut Events) -> CheckResult {
        if self.storage.up == up {
            events.emit(Event::NothingToDo);
        } else if up {
            events.emit(Event::StorageRecovered);
        } else {
            events.emit(Event::StorageFailed);
        }
        if !up {
            return Ok(());
        }

        for (id, pod) in self.pod_ids().zip(&self.pods) {
            let Some(write) = pod.blocked_write else {
                continue;
            };
            if !self.is_running(pod) {
                continue;
            }
            let result = self.finish_write(id, write, events);
            if result.is_err() {
                events.emit(Event::WriteFailed {
                    pod: id,
                    volume: write.volume,
                });
            }
        }
        Ok(())
    }
}
