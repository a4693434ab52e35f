//! A POSIX shell with the common utilities, on files that exist only in memory.
//!
//! Processes are plain data: a [`ProcessGroup`] can be cloned, and runs only when it is given a
//! [`System`], which supplies the clock, the disks and any further programs. Messages and formats
//! follow BusyBox. An option or a construct that is not implemented aborts the group.
//!
//! ```
//! use tsunagu_shell::{Environment, Machine, ProcessGroup};
//!
//! let mut machine = Machine::new("box");
//! let script = "echo one > /tmp/f; sleep 60; echo two | cat /tmp/f -";
//! let mut group = ProcessGroup::new(&["sh", "-c", script], Environment::default());
//! assert_eq!(machine.run(&mut group), Ok(0));
//! assert_eq!(group.take_text(), "one\ntwo\n");
//! assert_eq!(machine.now, 60_000);
//! ```

mod arithmetic;
mod call;
mod data;
mod disk;
mod environment;
mod error;
mod expand;
mod files;
mod group;
mod guard;
mod heredoc;
pub mod limits;
mod linux;
mod machine;
mod mount;
mod options;
mod pattern;
mod polling;
mod process;
mod scheduler;
mod signal;
mod step;
mod syntax;
mod utilities;

pub use call::{Call, Input, Line, Prompt, STDERR, STDOUT, System};
pub use data::Data;
pub use disk::{Content, Disk, Disks, Inode, normalize, strip_directory};
pub use environment::{Environment, User};
pub use error::{Abort, Errno, Result, Stop, Wait};
pub use files::{Entry, Files, OpenFile};
pub use group::ProcessGroup;
pub use machine::Machine;
pub use mount::{Mount, NFS};
pub use options::{Options, is_typo};
pub use pattern::glob_matcher;
pub use polling::View;
pub use utilities::{decompressed, md5, names as utilities, quote_all, unified_diff};
