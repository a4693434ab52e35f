//! Runs the terminal's shell on the simulated clock.
//!
//! A process that sleeps, locally or at the other end of a connection, returns its wakeup time, and
//! the loop in [`Terminal::drive`] runs the cluster up to that time. Only `kubectl` and `sim` also
//! advance the clock themselves, within one call.

use super::workstation::Workstation;
use super::{Output, Terminal, interactive_shell};
use crate::error::{Error, Result, check_size, describe_abort};
use crate::runtime::{Place, Process, from_unix};
use crate::{Status, limits};
use tsunagu_i18n::localized;
use tsunagu_shell::Wait;

/// How often a command such as `tail -f` looks for news, before it is interrupted.
const MAX_POLLS: usize = 10;

impl Terminal {
    /// Runs the shell, and advances the clock for it, until it wants input. A command that does not
    /// get there within the [`limits`] is interrupted.
    pub(super) fn drive(&mut self, output: &mut Output) -> Result {
        let (mut sleeps, mut polls) = (0, 0);
        let mut is_interrupted = false;
        loop {
            let wait = self.run_until_blocked(output)?;
            sleeps += 1;
            polls += usize::from(matches!(wait, Wait::Poll(_)));
            let may_sleep =
                sleeps <= limits::SLEEPS && polls <= MAX_POLLS && !self.cluster.is_exhausted();

            match wait {
                Wait::Input if self.shell.has_jobs() => {
                    return Err(Error::NotSimulated(localized!(
                        "プロンプトでのバックグラウンドジョブ",
                        "a background job at the prompt"
                    )));
                }
                Wait::Input if self.shell.exit_code().is_some() && self.is_interactive() => {
                    self.replace_shell();
                }
                Wait::Input => break,
                Wait::Until(time) | Wait::Poll(time) if may_sleep => {
                    self.cluster.advance_to(from_unix(time));
                }
                // A remote program that does not read the terminal has been interrupted in vain.
                _ if is_interrupted => return Err(Error::not_simulated("^C")),
                _ => {
                    self.give_up(output);
                    is_interrupted = true;
                }
            }
        }

        // The container in which `vi` was running may have stopped.
        if self.is_interactive() && self.is_at_prompt() {
            self.cluster.runtime.edited = None;
        }
        output.status = match self.last_exit_code() {
            _ if is_interrupted => Status::Interrupted,
            None | Some(0) => Status::Success,
            Some(_) => Status::Failure,
        };
        Ok(())
    }

    /// If there is a remote connection, wakes the shell so that it notices any change to the remote
    /// process.
    pub(super) fn resume_connection(&mut self, output: &mut Output) -> Result {
        if self.client.connections.is_empty() {
            return Ok(());
        }
        self.shell.wake();
        self.drive(output)
    }

    /// Sends Ctrl-C to the innermost connected process that has a prompt, or else to the
    /// workstation's shell. Closes any connections nested inside that process.
    pub(super) fn interrupt(&mut self) {
        let mut kept = 0;
        for (index, process) in self.remote_processes().enumerate() {
            if has_prompt(process) {
                kept = index + 1;
            }
        }

        let runtime = &mut self.cluster.runtime;
        runtime.edited = None;
        for id in self.client.connections.drain(kept..) {
            runtime.detach(id);
        }

        let innermost = self.client.connections.last();
        match innermost.and_then(|id| runtime.process_mut(*id)) {
            Some(remote) => {
                remote.group.interrupt();
                self.shell.wake();
            }
            None => self.shell.interrupt(),
        }
    }

    /// Runs the shell and its programs as far as they get at this instant, and returns what they
    /// wait for. A shell that has exited counts as waiting for input.
    fn run_until_blocked(&mut self, output: &mut Output) -> Result<Wait> {
        let mut workstation =
            Workstation::new(&mut self.cluster, &mut self.client, Place::Workstation, 0);
        let steps = self.shell.run(&mut workstation);
        if let Some(abort) = self.shell.abort() {
            let subject = workstation.refusal.unwrap_or_else(|| describe_abort(abort));
            return Err(Error::NotSimulated(subject));
        }
        self.cluster.runtime.steps += steps;
        self.cluster.settle();

        output.push(&self.shell.take_text());
        check_size("stdout", output.text.len(), limits::TEXT_BYTES)?;

        match self.shell.exit_code() {
            Some(_) => Ok(Wait::Input),
            None => Ok(self.shell.wait()),
        }
    }

    /// Returns `false` for the second shell that runs a single command.
    fn is_interactive(&mut self) -> bool {
        self.shell.input().is_terminal
    }

    /// Opens a new shell after `exit`, so that the reader is never left without a prompt.
    fn replace_shell(&mut self) {
        self.cluster.runtime.notes.say(localized!(
            "シェルが終了したので、新しく開いた。変数と関数は引き継がれない。",
            "The shell has exited. This is a new shell, without the old shell's variables and functions."
        ));
        self.shell = interactive_shell(&self.cluster);
    }

    /// Presses Ctrl-C for the reader, and says why.
    fn give_up(&mut self, output: &mut Output) {
        let reason = if self.cluster.is_exhausted() {
            localized!(
                "^C (シミュレーションの上限に達したため、中断した)",
                "^C (interrupted, because the simulation reached its limit)"
            )
        } else {
            localized!(
                "^C (終わらないため、中断した)",
                "^C (interrupted, because the command would keep running)"
            )
        };
        output.end_line();
        output.push(reason.get(self.lang()));
        output.end_line();
        self.interrupt();
    }

    /// Returns the exit code of the shell if it has exited, or else that of the last command at the
    /// innermost prompt. Returns `None` while a command is waiting for more lines.
    fn last_exit_code(&self) -> Option<u8> {
        if let Some(code) = self.shell.exit_code() {
            return Some(code);
        }
        let group = self.foreground().group;
        if !group.is_at_prompt() {
            return None;
        }
        match group.program_prompt() {
            Some((_, code)) => Some(code),
            None => group.shell_state().map(|(_, code)| code),
        }
    }
}

/// Returns whether a process is an interactive shell or the client of a database.
fn has_prompt(process: &Process) -> bool {
    process.group.shell_state().is_some() || process.group.program_prompt().is_some()
}
