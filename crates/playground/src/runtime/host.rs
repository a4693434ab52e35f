//! What a process finds around it: the clock, the mounts and the programs of its [`Place`].
//!
//! The shell knows nothing of Kubernetes, and asks its [`System`] for all of these. [`Host`]
//! answers for the workstation, a node or a container. [`network`](super::network),
//! [`dns`](super::dns) and [`http`](super::http) add what can be reached from there.

use super::{Container, Place, Runtime, programs, to_unix};
use crate::error::suggestion_line;
use crate::json::JsonExt;
use crate::objects::{ContainerExt, PodSpecExt, ResourceExt};
use crate::store::{Object, Store};
use crate::typos::correct_program;
use tsunagu_databases::ENTRY_POINT;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::World;
use tsunagu_shell::{Call, Disks, Environment, Files, Mount, Result, Stop, System};

/// The programs and utilities whose result can change although their container has not.
const VOLATILE_PROGRAMS: [&str; 4] = ["date", "etcdctl", "find", "nsenter"];

/// The shell's interface to a [`Place`]. It exists only while one process runs, or for one request
/// of a probe.
pub(crate) struct Host<'a> {
    pub(super) runtime: &'a mut Runtime,
    pub(super) store: &'a Store,
    pub(super) world: &'a World,
    pub(super) place: Place,
    /// Whether the terminal is connected to the process.
    pub(super) has_client: bool,
    /// Whether a program has read the clock, or anything outside its own container. A probe that
    /// has done neither can be suspended until its container changes.
    pub(super) is_volatile: bool,
    /// The result of [`Runtime::mounts`], which every access to a file needs.
    mounts: Vec<Mount>,
    /// The mounts of its node, once a process has entered their namespace with `nsenter`.
    node_mounts: Option<Vec<Mount>>,
}

impl<'a> Host<'a> {
    pub(crate) fn new(
        runtime: &'a mut Runtime,
        store: &'a Store,
        world: &'a World,
        place: Place,
    ) -> Host<'a> {
        Host {
            mounts: runtime.mounts(world, place),
            runtime,
            store,
            world,
            place,
            has_client: false,
            is_volatile: false,
            node_mounts: None,
        }
    }

    /// Returns its container, or `None` on a node and on the workstation.
    pub(super) fn container(&self) -> Option<&Container> {
        self.runtime.container(self.place)
    }

    /// Returns the pod of its container, as the kubelet knows it.
    pub(super) fn own_pod(&self) -> Option<&Object> {
        let Place::Container(pod, _) = self.place else {
            return None;
        };
        self.runtime.pod(pod)
    }

    /// Returns the files as a process with this environment sees them.
    pub(super) fn files(&mut self, environment: &Environment) -> Files<'_> {
        let now = self.now();
        Files::new(self.storage(environment), environment, now)
    }

    /// Refreshes the cached mounts. Call this after changing a mount table, so that the running
    /// process sees the change.
    pub(super) fn reload_mounts(&mut self) {
        self.mounts = self.runtime.mounts(self.world, self.place);
        self.node_mounts = None;
    }

    /// Returns whether a process has `CAP_SYS_ADMIN`, as root has on a machine and in a privileged
    /// container. Aborts in any other container that adds capabilities, which are not simulated.
    pub(super) fn has_sys_admin(&self, call: &Call<'_>) -> Result<bool> {
        if let Place::Container(_, index) = self.place
            && let Some(pod) = self.own_pod()
            && let Some(container) = pod.spec().all_containers().nth(index)
            && !container.is_privileged()
        {
            let added = container.items("/securityContext/capabilities/add");
            if !added.is_empty() {
                let subject = format!("{} with capabilities.add", call.name);
                return Err(Stop::unsupported(subject));
            }
            return Ok(false);
        }
        Ok(call.environment.user.uid == 0)
    }
}

impl System for Host<'_> {
    fn now(&self) -> u64 {
        to_unix(self.world.now())
    }

    fn storage(&mut self, environment: &Environment) -> (&mut Disks, &[Mount]) {
        let namespace = self.place.namespace(self.world, environment);
        let mounts = if namespace == self.place {
            &self.mounts
        } else {
            self.node_mounts
                .get_or_insert_with(|| self.runtime.mounts(self.world, namespace))
        };
        (&mut self.runtime.disks, mounts)
    }

    fn programs(&self) -> &'static [&'static str] {
        programs::installed(self)
    }

    fn may_have(&self, name: &str) -> bool {
        let Some(container) = self.container() else {
            return false;
        };
        // What an application's image runs by itself may be a program of its own. What the reader
        // types is more likely a typo, unless the container's command has that name too.
        let may_be_in_image = container.image_facts.base.is_none() || name == ENTRY_POINT;
        let is_in_command = container.command.iter().any(|word| word.contains(name));
        may_be_in_image && (is_in_command || !self.has_client)
    }

    fn correct(&self, name: &str) -> Option<String> {
        correct_program(name, self.programs())
    }

    fn suggest(&self, name: &str) -> String {
        suggestion_line(name, self.runtime.lang)
    }

    fn record_call(&mut self, name: &str) {
        self.is_volatile |= VOLATILE_PROGRAMS.contains(&name);

        if let Some(container) = self.container()
            && container.image_facts.lacks(name)
        {
            let image = &container.image;
            let note = localized!(
                "実際のイメージ {image} には {name} が入っていない。ここでは、どのイメージにも入っている。",
                "The real image {image} does not come with {name}. Here, every image has it."
            );
            self.runtime.notes.say(note);
        }
    }

    fn run(&mut self, call: &mut Call<'_>) -> Result {
        programs::run(self, call)
    }
}
