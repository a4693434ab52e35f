//! The servers that run in containers.

use super::{Place, Runtime};
use std::rc::Rc;
use tsunagu_databases::Server;
use tsunagu_model::cluster::World;
use tsunagu_shell::{Environment, Files};

impl Runtime {
    pub(crate) fn servers(&self) -> impl Iterator<Item = (Place, &Rc<Server>)> {
        self.containers()
            .filter_map(|(place, it)| Some((place, it.server.as_ref()?)))
    }

    /// Runs an action on the server of a container.
    pub(super) fn with_server<T>(
        &mut self,
        world: &World,
        place: Place,
        action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
    ) -> Option<T> {
        let mut server = Server::clone(self.container(place)?.server.as_ref()?);
        let result = self.with_files(world, place, &server.environment(), |files| {
            action(&mut server, files)
        });
        let container = self.container_mut(place)?;
        container.log.push(&server.take_log());
        container.server = Some(Rc::new(server));
        Some(result)
    }

    /// Returns the disk of a directory, and its path there.
    pub(super) fn locate_directory(
        &mut self,
        world: &World,
        place: Place,
        path: &str,
    ) -> Option<(Rc<str>, String)> {
        let mount = self
            .with_files(world, place, &Environment::default(), |it| it.bind(path))
            .ok()?;
        Some((mount.disk, mount.source))
    }

    /// Sends a container its stop signal. A server exits, and a shell only if it has a `trap`.
    pub(super) fn terminate(&mut self, world: &World, place: Place) {
        self.with_server(world, place, Server::terminate);
        let Some((id, runs_nginx)) = self
            .container(place)
            .and_then(|it| Some((it.process()?, it.runs_nginx)))
        else {
            return;
        };
        match self.process_mut(id).map(|it| &mut it.group) {
            Some(group) if runs_nginx || group.abort().is_some() => group.exit(0),
            Some(group) => group.terminate(),
            None => {}
        }
    }
}
