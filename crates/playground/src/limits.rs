//! The bounds on a session, which may come from an untrusted link.

use tsunagu_model::time::Millis;

/// The length of a command line, in bytes.
pub const LINE_BYTES: usize = 4_000;
/// The size of one object as JSON, in bytes.
pub const OBJECT_BYTES: usize = 16_000;
/// The length of a file name, in bytes.
pub const NAME_BYTES: usize = 255;
/// The size of a file, in bytes.
pub const FILE_BYTES: usize = 64_000;
/// The size of a command's output, and of all inputs and outputs of a session, in bytes.
pub const TEXT_BYTES: usize = 1_000_000;
/// The size of all that `kubectl why` reads in a session, in bytes.
pub const DUMP_BYTES: usize = 10_000_000;
/// The number of commands and edits in a session.
pub const INPUTS: usize = 500;
/// The number of objects of one kind, including the pods and PVCs that workloads will create.
pub const OBJECTS: usize = 100;
/// The number of the simulator's events, after which the clock stops.
pub const EVENTS: usize = 20_000;
/// The simulated time at which the clock stops.
pub const TIME: Millis = Millis::hours(24);
