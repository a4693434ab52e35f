//! The reasons why a program or a file operation does not succeed.

use std::fmt::Display;

/// The result of a program, or of one of its steps.
pub type Result<T = ()> = std::result::Result<T, Stop>;

/// The reason why a program did not reach its end.
#[derive(Debug)]
pub enum Stop {
    /// It failed with this message, which the shell prints after the program's name.
    Failed(String),
    /// Like [`Stop::Failed`], for a mistyped name. It has the message, and then the name that was
    /// probably meant.
    Typo(String, String),
    /// It is blocked, and has to be called again once the wait is over.
    Wait(Wait),
    /// The simulation cannot go on.
    Abort(Abort),
}

/// What a process is blocked on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wait {
    /// More input, or its end.
    Input,
    /// This time, in Unix milliseconds.
    Until(u64),
    /// This time, in Unix milliseconds, at which the program next checks for changes, as `tail -f`
    /// does. Such a program never ends by itself.
    Poll(u64),
    /// Nothing that will ever happen.
    Forever,
}

/// The reason why a [`ProcessGroup`](crate::ProcessGroup) cannot be simulated any further.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Abort {
    /// It runs this program, which does not exist here.
    UnknownProgram(String),
    /// It uses this option or construct, which is not implemented.
    Unsupported(String),
    /// Like [`Abort::Unsupported`], for a feature that has no name and is described instead.
    Described(tsunagu_i18n::Text),
    /// It exceeds the [`limits`](crate::limits) on steps, processes or recursion.
    TooLong,
    /// It exceeds the [`limits`](crate::limits) on the size of a text or a command.
    TooLarge,
}

impl From<Abort> for Stop {
    fn from(abort: Abort) -> Stop {
        Stop::Abort(abort)
    }
}

impl Stop {
    /// Creates [`Stop::Failed`].
    pub fn failed(message: impl Display) -> Stop {
        Stop::Failed(message.to_string())
    }

    /// Creates [`Abort::Unsupported`].
    pub fn unsupported(what: impl Display) -> Stop {
        Abort::Unsupported(what.to_string()).into()
    }
}

/// Not a failure: returning it ends the current [`Step`](crate::step::Step) early. The process
/// continues at once with the [frames](crate::process::Frame) that the caller has pushed.
pub(crate) const END_OF_STEP: Stop = Stop::Wait(Wait::Until(0));

/// The reason why a file operation failed. It is displayed as by `strerror`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display)]
#[allow(missing_docs, reason = "the messages describe the variants")]
pub enum Errno {
    #[strum(to_string = "No such file or directory")]
    NotFound,
    #[strum(to_string = "Permission denied")]
    PermissionDenied,
    #[strum(to_string = "Operation not permitted")]
    NotPermitted,
    #[strum(to_string = "Read-only file system")]
    ReadOnly,
    #[strum(to_string = "No space left on device")]
    NoSpace,
    #[strum(to_string = "File exists")]
    Exists,
    #[strum(to_string = "Not a directory")]
    NotADirectory,
    #[strum(to_string = "Is a directory")]
    IsADirectory,
    #[strum(to_string = "Directory not empty")]
    NotEmpty,
    #[strum(to_string = "Device or resource busy")]
    Busy,
    #[strum(to_string = "Input/output error")]
    Io,
    #[strum(to_string = "Invalid argument")]
    Invalid,
    #[strum(to_string = "Too many levels of symbolic links")]
    Loop,
    #[strum(to_string = "File name too long")]
    NameTooLong,
    #[strum(to_string = "File too large (the simulator keeps up to 1 MB of text in a file)")]
    FileTooLarge,
    #[strum(to_string = "Not simulated")]
    NotSimulated,
    /// The process has used up its [`STEPS`](crate::limits::STEPS), and is about to be aborted.
    #[strum(to_string = "Interrupted system call")]
    Interrupted,
}
