//! Failures of pods, nodes, daemons and the file server.

use super::decide::{CheckResult, Events, reject};
use crate::place::NodeId;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{Agent, ContainerState, Cwd, Mount, NodeHealth, VolumePhase};
use crate::sandbox::api::rule::{ObjectRefs, Rule};
use crate::sandbox::api::spec::{MountTarget, PodId};
use crate::sandbox::state::world::World;

impl World {
    pub(super) fn evict(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_pod(id)?;
        if self.node_health(pod) != NodeHealth::Up {
            return reject(
                Rule::NodeUnreachable,
                ObjectRefs {
                    node: pod.node,
                    ..ObjectRefs::for_pod(id)
                },
            );
        }
        let stopped = pod.failed || pod.containers == ContainerState::Stopped;
        events.emit(if stopped {
            Event::NothingToDo
        } else {
            Event::PodFailed { pod: id }
        });
        Ok(())
    }

    /// Restarts a container. The emptyDir, `.ready` and the node's mounts remain. Without mount
    /// propagation, the container gets a private copy of the current mount.
    pub(super) fn restart_container(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_pod(id)?;
        if !self.is_running(pod) {
            return reject(Rule::AgentNotRunning, ObjectRefs::for_pod(id));
        }
        let template = &self.sandbox(pod.sandbox).template;
        let is_in_empty_dir = |mount: &&Mount| mount.location == MountTarget::Subdirectory;
        let copies_mount = template.shares_empty_dir() && !self.propagates_mounts(pod);
        let private_mount = pod
            .mounts
            .iter()
            .rev()
            .find(is_in_empty_dir)
            .copied()
            .filter(|_| copies_mount);
        events.emit(Event::ContainerRestarted {
            pod: id,
            private_mount,
        });
        Ok(())
    }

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

    pub(super) fn decide_restore_node(&self, id: NodeId, events: &mut Events) -> CheckResult {
        let node = self.require_node(id)?;
        let unchanged = node.health == NodeHealth::Up && !node.cordoned;
        events.emit(if unchanged {
            Event::NothingToDo
        } else {
            Event::NodeRestored { node: id }
        });
        Ok(())
    }

    pub(super) fn decide_fence(&self, id: NodeId, events: &mut Events) -> CheckResult {
        if self.require_node(id)?.health == NodeHealth::Up {
            return reject(Rule::NodeStillReachable, ObjectRefs::for_node(id));
        }
        events.emit(Event::NodeFenced { node: id });
        Ok(())
    }

    pub(super) fn set_daemon_running(
        &self,
        id: NodeId,
        running: bool,
        events: &mut Events,
    ) -> CheckResult {
        let node = self.require_node(id)?;
        events.emit(match running {
            _ if node.daemon_running == running => Event::NothingToDo,
            true => Event::DaemonStarted { node: id },
            false => Event::DaemonStopped { node: id },
        });
        Ok(())
    }

    /// Takes the file server down or brings it back. Blocked writes complete as soon as it
    /// responds, even if the volume has been unmounted since.
    pub(super) fn set_storage_up(&self, up: bool, events: &mut Events) -> CheckResult {
        events.emit(match up {
            _ if self.storage.up == up => Event::NothingToDo,
            true => Event::StorageRecovered,
            false => Event::StorageFailed,
        });
        for pod in self
            .pod_ids()
            .filter(|&pod| up && self.pod(pod).write_blocked)
        {
            let blocked = self.pod(pod);
            if let Agent::Working(Cwd::Volume(volume, true)) = blocked.agent
                && self.is_running(blocked)
                && self.volume(volume).phase != VolumePhase::Deleted
            {
                events.emit(Event::WroteToVolume { pod, volume });
            }
        }
        Ok(())
    }
}
