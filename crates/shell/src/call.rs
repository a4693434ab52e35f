//! The interface between the shell and a program.
//!
//! A program is a function that runs to its end. To block, it returns [`Stop::Wait`], and is called
//! again later with the same arguments and whatever it has stored with [`Call::remember`].

use crate::data::Data;
use crate::disk::Disks;
use crate::environment::Environment;
use crate::error::{Abort, Result, Stop, Wait};
use crate::limits;
use crate::mount::Mount;
use std::any::Any;
use std::fmt::Display;
use std::rc::Rc;

/// The file descriptor of the standard output.
pub const STDOUT: usize = 1;
/// The file descriptor of the standard error.
pub const STDERR: usize = 2;

/// The machine on which a [`ProcessGroup`](crate::ProcessGroup) runs.
pub trait System {
    /// Returns the time in Unix milliseconds.
    fn now(&self) -> u64;

    /// Returns the disks, and where they are mounted for a process.
    fn storage(&mut self, environment: &Environment) -> (&mut Disks, &[Mount]);

    /// Returns the names of the programs that [`System::run`] adds to the utilities. One with the name of
    /// a utility replaces it if it is given arguments. `kill 1` calls `pkill 1`, because PID 1
    /// belongs to the system.
    fn programs(&self) -> &'static [&'static str] {
        &[]
    }

    /// Returns whether an unknown program may be the real machine's own, even if it looks like a typo
    /// or a missing file.
    fn may_have(&self, _name: &str) -> bool {
        false
    }

    /// Returns what was meant if the name of an unknown program is a typo. The shell then reports
    /// it as not found. Any other program may exist on a real machine, and aborts the group.
    fn correct(&self, _name: &str) -> Option<String> {
        None
    }

    /// Returns the line that follows the error about a typo of `name`.
    fn suggest(&self, name: &str) -> String {
        format!("[{name}?]")
    }

    /// Is told of each call of a utility or of one of [`System::programs`].
    fn record_call(&mut self, _name: &str) {}

    /// Runs one of [`System::programs`].
    ///
    /// # Errors
    /// Returns why the program did not reach its end.
    fn run(&mut self, call: &mut Call<'_>) -> Result {
        Err(Stop::unsupported(call.name))
    }
}

/// The unread part of a process's standard input.
#[derive(Clone, Default)]
pub struct Input {
    /// What has arrived so far.
    pub data: Data,
    /// Whether nothing more will arrive.
    pub is_closed: bool,
    /// Whether the input is a terminal.
    pub is_terminal: bool,
}

impl Input {
    /// Removes and returns up to `count` bytes.
    pub fn take(&mut self, count: u64) -> Data {
        let taken = self.data.slice(0, count);
        self.data = self.data.slice(count, u64::MAX);
        taken
    }

    /// Removes and returns everything.
    ///
    /// # Errors
    /// Waits for the end of the input.
    pub fn take_all(&mut self) -> Result<Data> {
        if !self.is_closed {
            return Err(Stop::Wait(Wait::Input));
        }
        Ok(std::mem::take(&mut self.data))
    }

    /// Removes and returns the complete lines that have arrived, or everything at the end.
    pub(crate) fn take_lines(&mut self) -> Result<String> {
        let end = self
            .data
            .bytes()?
            .iter()
            .rposition(|it| *it == b'\n')
            .map_or(0, |it| it as u64 + 1);
        Ok(self
            .take(if self.is_closed { u64::MAX } else { end })
            .text()?)
    }

    /// Removes and returns the next line with its newline. It is empty at the end of the input.
    pub(crate) fn take_line(&mut self) -> Result<String> {
        let line = match self.data.end_of_line(1)? {
            Some(end) => self.take(end),
            None => self.take_all()?,
        };
        Ok(line.text()?)
    }
}

/// What a program shows while it waits for a line at a terminal.
#[derive(Clone)]
pub struct Prompt {
    /// Such as `mysql>`.
    pub text: String,
    /// Whether the line belongs to a command that has already begun.
    pub is_continuation: bool,
}

/// What [`Call::read_line`] returns.
#[derive(PartialEq)]
pub enum Line {
    /// A line, with its newline if it has one.
    Text(String),
    /// Ctrl-C, which does not end a program that shows a [`Prompt`].
    Interrupt,
    /// The end of the input.
    End,
}

/// The input line by which Ctrl-C reaches a program that shows a [`Prompt`].
pub(crate) const INTERRUPT: &str = "\x03\n";

/// What a program keeps from one call to the next.
pub(crate) type Memory = Option<Rc<dyn Any>>;

/// One call of a program.
pub struct Call<'a> {
    /// The name of the program, without a directory.
    pub name: &'a str,
    /// The arguments after the name.
    pub arguments: &'a [String],
    /// The environment of the process.
    pub environment: &'a mut Environment,
    /// The standard input.
    pub input: &'a mut Input,
    /// The exit code, if the program reaches its end.
    pub status: u8,
    /// The [steps](limits::STEPS) that one of [`System::programs`] has taken, not counting its
    /// output.
    pub steps: u64,
    /// The time at which the call started, in Unix milliseconds.
    pub now: u64,
    /// Whether the standard output goes to a terminal.
    pub is_terminal: bool,
    /// Whether it is a part of a background job.
    pub is_background: bool,
    /// Set for one of [`System::programs`]: the [`busy_mounts`](crate::ProcessGroup::busy_mounts)
    /// of the calling group. The system cannot inspect that group while the group is running.
    pub busy_mounts: Vec<u32>,
    /// Whether a container runtime starts the program, without a shell.
    pub(crate) is_direct: bool,
    /// Whether the program is unknown, but the system [may have](System::may_have) it.
    pub(crate) may_exist: bool,
    /// `$?`
    pub(crate) last_status: u8,
    pub(crate) programs: &'static [&'static str],
    pub(crate) memory: &'a mut Memory,
    pub(crate) output: Vec<(usize, Data)>,
    pub(crate) output_bytes: u64,
    pub(crate) request: Option<Request>,
    pub(crate) prompt: Option<Prompt>,
}

/// What a program asks its process to do after the call has returned.
pub(crate) enum Request {
    Exit,
    Return,
    Break(usize),
    Continue(usize),
    /// Makes variables local to the running shell function, and then assigns them.
    Local(Vec<(String, Option<String>)>),
    Trap {
        signals: Vec<String>,
        script: String,
    },
    /// Runs a script in this process. If `is_file` is set, `return` ends the script.
    Source {
        script: String,
        is_file: bool,
    },
    /// Runs a program in this process, and exits afterwards if `exits`.
    Run {
        arguments: Vec<String>,
        exits: bool,
    },
    /// Starts a child, and waits for it.
    Spawn {
        environment: Environment,
        task: Task,
        deadline: Option<u64>,
    },
    /// Waits for the background jobs with these PIDs, or for all jobs if the list is empty.
    WaitForJobs(Vec<u32>),
    Kill(Vec<u32>),
}

/// What a new process does.
pub(crate) enum Task {
    Program(Vec<String>),
    Script(String),
    /// Runs the commands on its standard input.
    Input,
}

impl Call<'_> {
    /// Writes to [`STDOUT`] or [`STDERR`].
    pub fn write(&mut self, descriptor: usize, data: impl Into<Data>) {
        // The process fails on output of this size, so the rest is of no use.
        if self.output_bytes > limits::TEXT_BYTES {
            return;
        }
        let data = data.into();
        self.output_bytes += data.allocated();
        match self.output.last_mut() {
            Some((last, buffer)) if *last == descriptor => buffer.append(&data),
            _ => self.output.push((descriptor, data)),
        }
    }

    /// Checks the limits on output and steps. A program that might never end calls this as it runs.
    ///
    /// # Errors
    /// Aborts if the call has exceeded either limit.
    pub fn check_limits(&self) -> Result {
        if self.output_bytes > limits::TEXT_BYTES {
            Err(Abort::TooLarge.into())
        } else if self.steps > limits::STEPS {
            Err(Abort::TooLong.into())
        } else {
            Ok(())
        }
    }

    /// Writes a line to the standard output.
    pub fn print(&mut self, line: impl Display) {
        self.write(STDOUT, format!("{line}\n"));
    }

    /// Reports an error after which the program goes on, and sets the exit code to 1.
    pub fn complain(&mut self, message: impl Display) {
        self.write(STDERR, format!("{}: {message}\n", self.name));
        self.status = 1;
    }

    /// Sets the exit code to `status`, and returns a [`Stop::Failed`] with `message`. Use it to
    /// fail with an exit code other than 1.
    pub fn fail(&mut self, status: u8, message: impl Display) -> Stop {
        self.status = status;
        Stop::failed(message)
    }

    /// Reads a line of the standard input.
    ///
    /// # Errors
    /// Returns [`Stop::Wait`] until a line has arrived. If the input is a terminal, `prompt` is
    /// shown meanwhile.
    pub fn read_line(&mut self, prompt: Prompt) -> Result<Line> {
        let line = self.input.take_line();
        self.prompt = (line.is_err() && self.input.is_terminal).then_some(prompt);
        self.steps += 1;
        Ok(match &*line? {
            "" => Line::End,
            INTERRUPT => Line::Interrupt,
            text => Line::Text(text.into()),
        })
    }

    /// Stores a value for the next call.
    pub fn remember<T: 'static>(&mut self, value: T) {
        *self.memory = Some(Rc::new(value));
    }

    /// Returns what the last call has stored.
    #[must_use]
    pub fn recall<T: Clone + 'static>(&self) -> Option<T> {
        self.memory.as_ref()?.downcast_ref().cloned()
    }

    /// Returns `Ok` if the standard input is closed and fully read, and otherwise a wait for more
    /// input. A program such as `cat` returns this after it has handled what has arrived.
    pub(crate) fn wait_for_more(&self) -> Result {
        if self.input.is_closed && self.input.data.is_empty() {
            Ok(())
        } else {
            Err(Stop::Wait(Wait::Input))
        }
    }

    pub(crate) fn ask(&mut self, request: Request) -> Result {
        self.request = Some(request);
        Ok(())
    }

    /// Runs another program after this call has returned, and takes its exit code. That program
    /// inherits `environment`, without the shell's state and the unexported variables.
    pub fn run_program(&mut self, environment: &Environment, arguments: Vec<String>) {
        self.request = Some(Request::Spawn {
            environment: environment.inherited(),
            task: Task::Program(arguments),
            deadline: None,
        });
    }

    /// Starts another program with this environment.
    pub(crate) fn spawn(&mut self, environment: Environment, task: Task) -> Result {
        self.ask(Request::Spawn {
            environment,
            task,
            deadline: None,
        })
    }
}
