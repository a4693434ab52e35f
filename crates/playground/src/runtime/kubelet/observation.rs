//! Detects changes to a container, so that its probes and its database need not run while nothing
//! changes.
//!
//! This is an optimization with no counterpart in Kubernetes. Running a probe every ten seconds, or
//! having a server poll its files, would make it slow to skip a simulated day.

use crate::runtime::container::Container;
use crate::runtime::{Place, Runtime};
use std::rc::Rc;
use tsunagu_databases::Server;
use tsunagu_model::cluster::World;
use tsunagu_shell::{Disk, Mount, View};

/// A snapshot of everything in a container that can affect its database server or the result of a
/// suspended probe: the files, the free space and the running programs.
pub(in crate::runtime) struct Observation {
    files: View,
    /// The free bytes of each mount.
    free_space: Vec<u64>,
    programs: RunningPrograms,
}

/// What could answer a probe in a container.
#[derive(PartialEq)]
struct RunningPrograms {
    server: Option<Rc<Server>>,
    runs_nginx: bool,
    /// Whether its command has met something that is not simulated.
    is_idling: bool,
}

impl Runtime {
    /// Resumes the probes of the containers that have changed. If such a container runs a database,
    /// also queues its pod for a sync.
    pub(in crate::runtime) fn notice_changes(&mut self, world: &World) {
        let mut changed = Vec::new();
        let mut observed = 0;
        for (place, container) in self.containers() {
            if container.server.is_some() || !container.probes.is_empty() {
                observed += 1;
                let observation = self.observe_change(world, place, container);
                changed.extend(observation.map(|observation| (place, observation)));
            }
        }
        self.steps += observed;

        for (place, observation) in changed {
            let (Place::Container(pod, _), Some(container)) = (place, self.container_mut(place))
            else {
                continue;
            };
            container.observation = Some(Rc::new(observation));
            container.probes.resume(world.now());
            if container.server.is_some() {
                self.mark_dirty(pod);
            }
        }
    }

    /// Returns a new observation of a container, unless its last one still holds.
    fn observe_change(
        &self,
        world: &World,
        place: Place,
        container: &Container,
    ) -> Option<Observation> {
        let mounts = self.mounts(world, place);
        let free_space = self.free_space(&mounts);
        let programs = RunningPrograms {
            server: container.server.clone(),
            runs_nginx: container.runs_nginx,
            is_idling: self.idle_reason(container).is_some(),
        };
        if let Some(last) = &container.observation
            && last.programs == programs
            && last.free_space == free_space
            && last.files.is_current(&self.disks, mounts.iter())
        {
            return None;
        }
        Some(Observation {
            files: View::new(&self.disks, mounts.iter()),
            free_space,
            programs,
        })
    }

    fn free_space(&self, mounts: &[Mount]) -> Vec<u64> {
        let disks = mounts
            .iter()
            .filter_map(|mount| self.disks.get(&mount.disk));
        disks.map(Disk::free).collect()
    }
}
