//! The servers in containers, as the kubelet and their clients act on them.
//!
//! A database does not run as a shell process. It is a [`Server`] stored in its container, and the
//! process that started it waits until it stops. For nginx, a container records only that it is
//! listening.

use super::{Place, Runtime};
use std::rc::Rc;
use tsunagu_databases::Server;
use tsunagu_model::cluster::World;
use tsunagu_shell::Files;

impl Runtime {
    /// Returns each database, with the container in which it runs.
    pub(crate) fn servers(&self) -> impl Iterator<Item = (Place, &Rc<Server>)> {
        self.containers()
            .filter_map(|(place, container)| Some((place, container.server.as_ref()?)))
    }

    /// Runs an action on the database of a container, with the files as the database's user sees
    /// them. Appends the database's log output to the container's log. Returns `None` if there is
    /// no database.
    pub(super) fn with_server<T>(
        &mut self,
        world: &World,
        place: Place,
        action: impl FnOnce(&mut Server, &mut Files<'_>) -> T,
    ) -> Option<T> {
        // The action gets a copy, because the files borrow the whole runtime.
        let mut server = Server::clone(self.container(place)?.server.as_ref()?);
        let result = self.with_files(world, place, &server.environment(), |files| {
            action(&mut server, files)
        });

        let container = self.container_mut(place)?;
        container.log.push(&server.take_log());
        container.server = Some(Rc::new(server));
        Some(result)
    }

    /// Sends the stop signal to a container whose pod is not being deleted, as a failed probe or
    /// `kill 1` does. A server exits, but a shell reacts only if it has a `trap`.
    pub(super) fn terminate(&mut self, world: &World, place: Place) {
        self.with_server(world, place, Server::terminate);

        let Some(container) = self.container(place) else {
            return;
        };
        let runs_nginx = container.runs_nginx;
        let Some(process) = container.process().and_then(|id| self.process_mut(id)) else {
            return;
        };
        // A program that is not simulated is assumed to handle the signal, as nginx does.
        if runs_nginx || process.group.abort().is_some() {
            process.group.exit(0);
        } else {
            process.group.terminate(None);
        }
    }
}
