//! The bounds on a script, which may come from an untrusted link.

/// The most bytes of a file, pipe or variable that are kept in memory. Runs of zeros do not count.
pub const TEXT_BYTES: u64 = 1_000_000;
/// The maximum size of a file whose checksum is computed, in bytes.
pub const CHECKSUM_BYTES: u64 = 128 << 20;
/// The maximum length of one command, with its here-documents, in bytes.
pub const COMMAND_BYTES: usize = 64_000;
/// How deeply the constructs of a command can be nested.
pub const NESTING: usize = 9;
/// The maximum number of compound commands and operators, or of substitutions, in one command.
pub const CONSTRUCTS: usize = 200;
/// The maximum number of files and directories on a disk.
pub const INODES: u64 = 5_000;
/// The maximum number of components of a path.
pub const PATH_DEPTH: usize = 32;
/// The number of commands that `history` keeps.
pub const HISTORY: usize = 100;
/// The maximum number of processes in a [`ProcessGroup`](crate::ProcessGroup).
pub const PROCESSES: usize = 64;
/// The maximum number of unfinished commands of a process, which bounds recursion.
pub const FRAMES: usize = 1_000;
/// The most steps that a [`ProcessGroup`](crate::ProcessGroup) can take without sleeping. A step is
/// about a microsecond of work.
pub const STEPS: u64 = 300_000;
/// How many bytes of text count as one step.
pub const BYTES_PER_STEP: u64 = 16;
