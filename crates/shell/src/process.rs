//! The state of a process. Everything that it has yet to do is a [`Frame`] on its stack, so that it
//! can stop at any point, and be cloned.

use crate::call::{Memory, Prompt, STDERR, STDOUT, Task};
use crate::disk::Disks;
use crate::environment::{Environment, Variable};
use crate::error::Wait;
use crate::files::OpenFile;
use crate::mount::Mount;
use crate::polling::{Iteration, State};
use crate::signal::EXIT;
use crate::syntax::{Branches, Command, Loop};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(crate) type Pid = u32;
pub(crate) type PipeId = u32;

/// The PID of a group's first process. PID 1 is left to the [`System`](crate::System).
pub(crate) const LEADER: Pid = 7;
/// The pipe that holds the input of the group.
pub(crate) const CONSOLE: PipeId = 0;
/// The exit code after `kill`.
pub(crate) const TERMINATED: u8 = 143;

#[derive(Clone)]
pub(crate) struct Process {
    pub(crate) pid: Pid,
    pub(crate) parent: Pid,
    pub(crate) environment: Environment,
    /// Indexed by file descriptor.
    pub(crate) streams: Streams,
    pub(crate) frames: Vec<Frame>,
    /// `$?`
    pub(crate) status: u8,
    pub(crate) blocker: Option<Blocker>,
    /// The outputs of the `$(…)` substitutions that have run so far for the command that is being
    /// expanded.
    pub(crate) substitutions: Vec<String>,
    /// The exit code of the last `$(…)` substitution in the current command. It becomes `$?` if the
    /// command has no program, as in `x=$(false)`.
    pub(crate) substitution_status: u8,
    /// The handler of each signal, such as `EXIT`.
    pub(crate) traps: BTreeMap<String, String>,
    /// The prompt of the process's program, while that program waits for a line.
    pub(crate) prompt: Option<Prompt>,
    pub(crate) is_interactive: bool,
    pub(crate) is_background: bool,
    /// Whether SIGTERM has arrived, and its `trap` handler is waiting for the current command to
    /// end.
    pub(crate) has_pending_trap: bool,
    /// Whether it is a subshell in a condition, where `set -e` has no effect.
    pub(crate) is_tested: bool,
}

type Streams = Rc<BTreeMap<usize, Stream>>;

#[derive(Clone)]
pub(crate) enum Stream {
    Null,
    /// The group's standard output or standard error.
    Console(usize),
    Pipe(PipeId),
    File(OpenFile),
}

#[derive(Clone)]
pub(crate) enum Blocker {
    Wait(Wait),
    /// New input on this pipe, or its closing. The number is how many unread bytes the pipe had
    /// when the process blocked.
    Pipe(PipeId, u64),
    /// The end of a child, or a deadline.
    Child(Pid, Option<u64>),
    /// A change of the files that a loop is polling.
    Files(Rc<State>),
}

#[derive(Clone)]
pub(crate) enum Frame {
    /// Reads, parses and runs one command after another.
    Script(Script),
    Run(Command),
    /// Runs the commands of a list, from this index on.
    List(Rc<[Command]>, usize),
    Branch(Branches),
    Negate,
    /// Comes after the condition of a loop, and runs the body if the condition has succeeded.
    /// Otherwise, the loop ends with the `u8`, which is the exit code of its last iteration.
    WhileTested(Rc<Loop>, u8, Option<Iteration>),
    /// Comes after the body of a loop, and starts the next iteration.
    While(Rc<Loop>, Option<Iteration>),
    /// Runs the body for the values from the index `next` on.
    For {
        name: Rc<str>,
        values: Rc<[String]>,
        next: usize,
        body: Command,
    },
    Program(Rc<[String]>, Memory),
    /// Waits for child processes, such as those of a pipeline. Kills them at the deadline, if there
    /// is one, which is in Unix milliseconds.
    Children(Vec<Pid>, Option<u64>),
    /// Waits for a command substitution.
    Capture(Pid, PipeId),
    RestoreStreams(Streams),
    /// Ends a function or a sourced file. For a function, it has the caller's `$1`, `$2` and so on,
    /// which it restores.
    Return(Option<Vec<String>>),
    RestoreVariable(Rc<str>, Variable),
    /// Ends the handler of a signal, and restores `$?` to this value.
    EndTrap(u8),
    /// Ends the process, with the current status unless one is given.
    Exit(Option<u8>),
}

#[derive(Clone, Default)]
pub(crate) struct Script {
    /// The script's text, and the byte offset of its next line. With `None`, the script is read
    /// from the standard input.
    pub(crate) source: Option<(Rc<str>, usize)>,
    /// The lines of an incomplete command.
    pub(crate) pending: String,
    /// The word that ends the here-document in `pending`.
    pub(crate) delimiter: Option<String>,
}

impl Frame {
    pub(crate) fn of(task: Task) -> Frame {
        match task {
            Task::Program(arguments) => Frame::Program(arguments.into(), None),
            Task::Script(text) => Frame::Script(Script {
                source: Some((text.into(), 0)),
                ..Script::default()
            }),
            Task::Input => Frame::Script(Script::default()),
        }
    }

    pub(crate) fn is_loop(&self) -> bool {
        matches!(
            self,
            Frame::While(..) | Frame::WhileTested(..) | Frame::For { .. }
        )
    }
}

impl Process {
    pub(crate) fn leader(environment: Environment, frame: Frame) -> Process {
        let streams = [
            Stream::Pipe(CONSOLE),
            Stream::Console(STDOUT),
            Stream::Console(STDERR),
        ];
        Process {
            pid: LEADER,
            parent: 0,
            environment,
            streams: Rc::new(streams.into_iter().enumerate().collect()),
            frames: vec![frame],
            status: 0,
            blocker: None,
            substitutions: Vec::new(),
            substitution_status: 0,
            traps: BTreeMap::new(),
            prompt: None,
            is_interactive: false,
            is_background: false,
            has_pending_trap: false,
            is_tested: false,
        }
    }

    /// Returns a subshell, which gets its PID when it is started.
    pub(crate) fn fork(&self, frame: Frame) -> Process {
        Process {
            parent: self.pid,
            streams: self.streams.clone(),
            status: self.status,
            is_background: self.is_background,
            is_tested: self.is_in_condition(),
            ..Process::leader(self.environment.clone(), frame)
        }
    }

    fn is_in_condition(&self) -> bool {
        self.is_tested
            || self.frames.iter().any(|it| {
                matches!(
                    it,
                    Frame::Branch(_) | Frame::Negate | Frame::WhileTested(..)
                )
            })
    }

    /// Returns what to do next, or `None` if the process has ended.
    pub(crate) fn next_frame(&mut self) -> Option<Frame> {
        if self.has_pending_trap && !self.is_in_command() {
            self.start_pending_trap();
        }
        self.frames.pop().or_else(|| {
            let handler = self.traps.remove(EXIT)?;
            self.frames.push(Frame::Exit(Some(self.status)));
            Some(Frame::of(Task::Script(handler)))
        })
    }

    /// Returns the input or the time that the process waits for. A wait that only another process
    /// or a file change can end counts as [`Wait::Forever`].
    pub(crate) fn wait(&self) -> Wait {
        match self.blocker {
            None => Wait::Until(0),
            Some(Blocker::Wait(wait)) => wait,
            Some(Blocker::Pipe(CONSOLE, _)) => Wait::Input,
            Some(Blocker::Child(_, Some(deadline))) => Wait::Until(deadline),
            Some(_) => Wait::Forever,
        }
    }

    pub(crate) fn is_suspended(&self) -> bool {
        matches!(self.blocker, Some(Blocker::Files(_)))
    }

    /// Returns whether the process is suspended in a [polling loop](crate::polling), and the files
    /// differ from those that it last saw.
    pub(crate) fn sees_change(&self, disks: &Disks, mounts: &[Mount]) -> bool {
        let directory = self.environment.directory_mount.as_deref();
        matches!(&self.blocker, Some(Blocker::Files(it)) if !it.files.is_current(disks, mounts.iter().chain(directory)))
    }

    /// Returns the streams that it uses, or will use again.
    fn all_streams(&self) -> impl Iterator<Item = &Stream> {
        let saved = self.frames.iter().filter_map(|frame| match frame {
            Frame::RestoreStreams(streams) => Some(streams),
            _ => None,
        });
        saved.chain([&self.streams]).flat_map(|it| it.values())
    }

    pub(crate) fn busy_mounts(&self) -> impl Iterator<Item = u32> {
        let files = self.all_streams().filter_map(|stream| match stream {
            Stream::File(file) => Some(file.mount.0),
            _ => None,
        });
        files.chain(self.environment.directory_mount.as_ref().map(|it| it.id))
    }

    /// Returns the pipes that it uses, or will use again.
    pub(crate) fn pipes(&self) -> impl Iterator<Item = PipeId> {
        let captured = self.frames.iter().filter_map(|frame| match frame {
            Frame::Capture(_, pipe) => Some(*pipe),
            _ => None,
        });
        captured.chain(self.all_streams().filter_map(|stream| match stream {
            Stream::Pipe(pipe) => Some(*pipe),
            _ => None,
        }))
    }

    pub(crate) fn stream(&self, descriptor: usize) -> Stream {
        self.streams
            .get(&descriptor)
            .cloned()
            .unwrap_or(Stream::Null)
    }

    pub(crate) fn set_stream(&mut self, descriptor: usize, stream: Stream) {
        Rc::make_mut(&mut self.streams).insert(descriptor, stream);
    }

    /// Abandons all but the first `count` frames, and restores what they have changed.
    pub(crate) fn unwind(&mut self, count: usize) {
        for frame in self.frames.split_off(count).into_iter().rev() {
            self.restore(frame);
        }
    }

    pub(crate) fn restore(&mut self, frame: Frame) {
        match frame {
            Frame::RestoreStreams(streams) => self.streams = streams,
            Frame::RestoreVariable(name, variable) => {
                *self.environment.variable_mut(&name) = variable
            }
            Frame::Return(Some(arguments)) => self.environment.shell_mut().arguments = arguments,
            _ => {}
        }
    }

    /// Returns a frame that restores a variable to its current value.
    pub(crate) fn save_variable(&mut self, name: &str) -> Frame {
        Frame::RestoreVariable(name.into(), self.environment.variable_mut(name).clone())
    }

    pub(crate) fn return_to_prompt(&mut self, status: u8) {
        self.unwind(0);
        self.frames.push(Frame::of(Task::Input));
        (self.status, self.blocker) = (status, None);
        self.substitutions.clear();
    }

    /// Records the exit code of a command, and applies `set -e`.
    pub(crate) fn finish(&mut self, status: u8) {
        self.status = status;
        if status != 0 && self.environment.has_option('e') && !self.is_in_condition() {
            self.unwind(0);
        }
    }
}
