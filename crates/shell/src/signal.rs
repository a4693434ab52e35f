//! Sends SIGTERM to the program of a group. The program acts as PID 1, so it ignores the signal
//! unless it has a handler.
//!
//! Source: `pid_namespaces(7)`, and the behavior of Bash 5, dash and BusyBox as PID 1.
//!
//! Not modeled: which shell has replaced its parent with `exec`. The outermost one that has a handler
//! stands for PID 1, unless it is a background job.

use crate::call::Task;
use crate::error::Wait;
use crate::group::ProcessGroup;
use crate::process::{Blocker, Frame, Process, TERMINATED};

pub(crate) const EXIT: &str = "EXIT";
pub(crate) const TERM: &str = "TERM";

impl ProcessGroup {
    /// Sends SIGTERM. The signal interrupts `wait`. During any other foreground command, the `trap`
    /// handler runs only after that command has ended.
    ///
    /// A caller that cannot let that time pass gives a `deadline` in Unix milliseconds. If the
    /// command would wake up before the deadline, the handler runs at once.
    pub fn terminate(&mut self, deadline: Option<u64>) {
        let is_early = matches!(
            (self.earliest_wait(false), deadline),
            (Some(Wait::Until(time)), Some(deadline)) if time < deadline
        );
        let jobs = Vec::from_iter(self.all().filter(|it| it.is_background).map(|it| it.pid));
        let mut processes = self.processes.values_mut().flatten();
        let Some(shell) = processes.find(|it| !it.is_background && it.handles_term()) else {
            return;
        };

        let blocker = shell.blocker.take();
        if !shell.traps.contains_key(TERM) {
            return shell.exit_on_signal();
        }
        shell.has_pending_trap = true;
        if matches!(blocker, Some(Blocker::Child(child, _)) if jobs.contains(&child)) {
            shell.frames.pop();
            shell.finish(TERMINATED);
        } else if is_early {
            shell.start_pending_trap();
        }
    }

    /// Returns whether a handler that [`ProcessGroup::terminate`] has started is still running.
    #[must_use]
    pub fn is_handling_signal(&self) -> bool {
        let mut frames = self.all().flat_map(|process| &process.frames);
        frames.any(|frame| matches!(frame, Frame::EndTrap(_)))
    }
}

impl Process {
    /// Bash catches the signal in order to run the `EXIT` trap of a script. Other shells do not.
    fn handles_term(&self) -> bool {
        match self.traps.get(TERM) {
            Some(handler) => !handler.is_empty(),
            None => {
                self.environment.is_bash() && !self.is_interactive && self.traps.contains_key(EXIT)
            }
        }
    }

    /// Abandons the script for its `EXIT` trap, which cannot change the exit code.
    fn exit_on_signal(&mut self) {
        self.unwind(0);
        if let Some(handler) = self.traps.insert(EXIT.into(), format!("exit {TERMINATED}")) {
            self.start_handler(handler);
        }
    }

    /// Returns whether it is in the middle of a command that a signal does not interrupt.
    pub(crate) fn is_in_command(&self) -> bool {
        match self.frames.last() {
            Some(Frame::Program(arguments, _)) => arguments.first().is_some_and(|it| it != "read"),
            Some(
                Frame::Children(..)
                | Frame::Capture(..)
                | Frame::RestoreStreams(_)
                | Frame::RestoreVariable(..),
            ) => true,
            _ => false,
        }
    }

    pub(crate) fn start_pending_trap(&mut self) {
        self.has_pending_trap = false;
        if let Some(handler) = self.traps.get(TERM).cloned() {
            self.start_handler(handler);
        }
    }

    fn start_handler(&mut self, script: String) {
        let handler = Frame::of(Task::Script(script));
        self.frames.extend([Frame::EndTrap(self.status), handler]);
    }
}
