//! The connection to a remote process, which `exec`, `run -i` and `ssh` share.
//!
//! kubectl cannot block, so each call forwards the pending input and output, and then returns the
//! wait on which the remote process is blocked. The shell later calls kubectl again, and kubectl
//! resumes from the [`Connection`] that it has remembered.

use super::Kubectl;
use super::send::deletion;
use crate::error::{Error, Result};
use crate::runtime::{KILLED, Place, ProcessId};
use crate::store::{DeleteOptions, Key};
use tsunagu_shell::{ProcessGroup, STDOUT, Wait};

/// A connection to a remote process, which kubectl remembers while it waits.
#[derive(Clone, Default)]
pub(crate) struct Connection {
    /// The remote process, or `None` if the container to attach to has already exited.
    pub(super) process: Option<ProcessId>,
    pub(super) sends_input: bool,
    /// Whether it is an `exec` without `-t`.
    pub(super) lacks_tty: bool,
    /// For `kubectl run --rm`, the pod to delete when the connection ends.
    pub(super) removes: Option<Key>,
    /// The container, if the remote process is that container's main process.
    pub(super) main: Option<Place>,
    /// The function that runs the remote process until it blocks. If `None`, the runtime runs it.
    pub(super) run: Option<Runner>,
}

type Runner = fn(&mut Kubectl<'_, '_>, ProcessId) -> Result;

impl Connection {
    /// Creates the connection for `ssh`. `run` is the function that runs the remote shell.
    pub(crate) fn login(run: Runner) -> Connection {
        Connection {
            sends_input: true,
            run: Some(run),
            ..Connection::default()
        }
    }
}

/// What has become of a remote process.
enum RemoteState {
    Waiting(Wait),
    Exited(u8),
    /// The runtime no longer has it, because its container or its machine has stopped.
    Lost,
}

impl Kubectl<'_, '_> {
    /// Starts the command line `words` at `place`, and forwards its input and its output.
    pub(crate) fn connect(
        &mut self,
        place: Place,
        words: &[String],
        connection: Connection,
    ) -> Result {
        let mut group = ProcessGroup::new(words, self.cluster.runtime.environment(place));
        group.input().is_closed = !connection.sends_input;
        group.input().is_terminal = connection.sends_input && self.call.input.is_terminal;
        group.is_output_piped = connection.lacks_tty;

        let id = self
            .cluster
            .runtime
            .start(place, group, true, self.cluster.now());
        self.communicate(Connection {
            process: Some(id),
            ..connection
        })
    }

    /// Connects to the command of a container, after printing what it has logged so far.
    pub(super) fn attach(&mut self, place: Place, connection: Connection) -> Result {
        let container = self.cluster.runtime.container(place);
        let id = container.and_then(|container| container.process());
        let (log, _) = container
            .map(|container| container.log.since(0))
            .unwrap_or_default();
        self.call.write(STDOUT, log);

        if let Some(process) = id.and_then(|id| self.cluster.runtime.process_mut(id)) {
            process.is_attached = true;
        }
        self.communicate(Connection {
            process: id,
            main: Some(place),
            ..connection
        })
    }

    /// Forwards pending input and output to and from a remote process. If the process is blocked,
    /// returns its wait as an [`Error::Wait`]. Otherwise closes the connection and takes the
    /// process's exit code.
    pub(crate) fn communicate(&mut self, connection: Connection) -> Result {
        let state = match connection.process {
            Some(id) => self.exchange(id, &connection)?,
            None => RemoteState::Lost,
        };
        let code = match state {
            RemoteState::Waiting(wait) => {
                self.call.remember(connection);
                return Err(Error::Wait(wait));
            }
            RemoteState::Exited(code) => code,
            RemoteState::Lost => connection
                .main
                .and_then(|place| self.cluster.runtime.container(place)?.last_exit_code())
                .unwrap_or(KILLED),
        };

        if let Some(id) = connection.process {
            self.disconnect(id);
        }
        if let Some(key) = &connection.removes {
            self.cluster.delete(key, DeleteOptions::default())?;
            self.print(deletion(key, "deleted"));
        }

        let is_ssh = self.call.name == "ssh";
        if is_ssh && matches!(state, RemoteState::Lost) {
            self.warn("client_loop: send disconnect: Broken pipe");
        } else if !is_ssh && code != 0 {
            self.warn(format!("command terminated with exit code {code}"));
        }
        self.call.status = code;
        Ok(())
    }

    /// Gives a process the pending input, runs it until it blocks, and prints its output. Fails if
    /// it has met something that is not simulated.
    fn exchange(&mut self, id: ProcessId, connection: &Connection) -> Result<RemoteState> {
        let Some(process) = self.cluster.runtime.process_mut(id) else {
            return Ok(RemoteState::Lost);
        };
        if connection.sends_input {
            let input = process.group.input();
            input.data.append(&self.call.input.take(u64::MAX));
            input.is_closed = self.call.input.is_closed;
        }
        self.cluster.activity.touch();
        if self.client.connections.get(self.depth) != Some(&id) {
            self.client.connections.truncate(self.depth);
            self.client.connections.push(id);
        }

        match connection.run {
            Some(run) => run(self, id)?,
            None => self.cluster.run_process(id),
        }
        if let Some(process) = self.cluster.runtime.process_mut(id) {
            for (descriptor, data) in process.group.take_output() {
                self.call.write(descriptor, data);
            }
            // If it is still running, its kubelet may have a reason to end it.
            if process.group.exit_code().is_none() {
                self.cluster.settle();
            }
        }
        self.remote_state(id)
    }

    fn remote_state(&self, id: ProcessId) -> Result<RemoteState> {
        let Some(process) = self.cluster.runtime.process(id) else {
            return Ok(RemoteState::Lost);
        };
        if let Some(abort) = process.group.abort() {
            return Err(abort.clone().into());
        }
        Ok(match process.group.exit_code() {
            Some(code) => RemoteState::Exited(code),
            None => RemoteState::Waiting(process.group.wait()),
        })
    }

    /// Ends the connection to a process, and those that were opened through it.
    fn disconnect(&mut self, id: ProcessId) {
        let connections = &mut self.client.connections;
        let ended = if connections.get(self.depth) == Some(&id) {
            connections.split_off(self.depth)
        } else {
            vec![id]
        };
        for id in ended {
            self.cluster.runtime.detach(id);
        }
    }
}
