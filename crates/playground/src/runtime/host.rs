//! A place, as the shell sees it.

use super::programs::{DATABASE_PROGRAMS, NODE_PROGRAMS, PROGRAMS};
use super::{Place, Runtime, to_unix};
use crate::error::suggestion_line;
use crate::store::{Object, Store};
use crate::typos::correct_program;
use tsunagu_databases::ENTRY_POINT;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::World;
use tsunagu_shell::{Call, Disks, Environment, Files, Mount, Result, System};

/// A place, as the shell sees it.
pub(crate) struct Host<'a> {
    pub(super) runtime: &'a mut Runtime,
    pub(super) store: &'a Store,
    pub(super) world: &'a World,
    pub(super) place: Place,
    /// Whether the terminal is connected to the process.
    pub(super) has_client: bool,
    /// Whether a program has looked at the clock, or beyond its own container.
    pub(super) is_volatile: bool,
    mounts: Vec<Mount>,
    /// Those of its node, once a process has entered that.
    host_mounts: Option<Vec<Mount>>,
}

impl System for Host<'_> {
    fn now(&self) -> u64 {
        to_unix(self.world.now())
    }

    fn storage(&mut self, environment: &Environment) -> (&mut Disks, &[Mount]) {
        let mounts = match self.place.namespace(self.world, environment) {
            place if place == self.place => &self.mounts,
            node => {
                &*(self.host_mounts).get_or_insert_with(|| self.runtime.mounts(self.world, node))
            }
        };
        (&mut self.runtime.disks, mounts)
    }

    fn programs(&self) -> &'static [&'static str] {
        match self.place {
            Place::Node(_) if self.has_client => &NODE_PROGRAMS,
            place
                if self
                    .runtime
                    .container(place)
                    .is_some_and(|it| it.image_facts.release.is_some()) =>
            {
                &DATABASE_PROGRAMS
            }
            _ => &PROGRAMS,
        }
    }

    fn may_have(&self, name: &str) -> bool {
        // What an application's image runs by itself may be a program of its own.
        self.runtime.container(self.place).is_some_and(|it| {
            let is_mentioned = it.command.iter().any(|word| word.contains(name));
            (it.image_facts.base.is_none() || name == ENTRY_POINT)
                && (is_mentioned || !self.has_client)
        })
    }

    fn correct(&self, name: &str) -> Option<String> {
        correct_program(name, self.programs())
    }

    fn suggest(&self, name: &str) -> String {
        suggestion_line(name, self.runtime.lang)
    }

    fn record_call(&mut self, name: &str) {
        self.is_volatile |= matches!(name, "date" | "etcdctl" | "find" | "nsenter");
        if let Some(container) = self
            .runtime
            .container(self.place)
            .filter(|it| it.image_facts.lacks(name))
        {
            let image = &container.image;
            let note = localized!(
                "実際のイメージ {image} には {name} が入っていない。ここではどのイメージでも使える。",
                "The real image {image} does not come with {name}. Here, every image has it."
            );
            self.runtime.notes.say(note);
        }
    }

    fn run(&mut self, call: &mut Call<'_>) -> Result {
        self.run_program(call)
    }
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
            host_mounts: None,
        }
    }

    /// Must follow a change of a mount table.
    pub(super) fn refresh(&mut self) {
        (self.mounts, self.host_mounts) = (self.runtime.mounts(self.world, self.place), None);
    }

    pub(super) fn files(&mut self, environment: &Environment) -> Files<'_> {
        let now = self.now();
        Files::new(self.storage(environment), environment, now)
    }

    pub(super) fn own_pod(&self) -> Option<&Object> {
        let Place::Container(pod, _) = self.place else {
            return None;
        };
        Some(&self.runtime.sandboxes.get(&pod)?.pod)
    }
}
