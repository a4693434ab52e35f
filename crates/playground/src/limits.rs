//! The bounds on a session, which may come from an untrusted link. Those on a script are in
//! [`tsunagu_shell::limits`]. Each constant is a maximum, unless it says otherwise.

use tsunagu_model::time::Millis;
pub use tsunagu_protocol::FILE_BYTES;

/// The size of one object as JSON, in bytes.
pub const OBJECT_BYTES: usize = 32_000;
/// The size of a command's output, and of all inputs and outputs of a session, in bytes.
pub const TEXT_BYTES: usize = tsunagu_protocol::SESSION_BYTES;
/// How much of a container's log is kept at least, in bytes.
pub const LOG_BYTES: u64 = 50_000;
/// The size of all that `kubectl why` reads in a session, in bytes.
pub const DUMP_BYTES: usize = 10_000_000;
/// The number of commands and edits in a session.
pub const INPUTS: usize = tsunagu_protocol::SESSION_INPUTS;
/// The number of objects of one kind, including the pods and PVCs that workloads will create.
pub const OBJECTS: usize = 100;
/// The number of containers in a pod.
pub const CONTAINERS: usize = 10;
/// How deeply kustomizations can include each other.
pub const KUSTOMIZATIONS: usize = 10;
/// How often one command line can sleep, before it is interrupted.
pub const SLEEPS: usize = 120;
/// The work after which an input is interrupted. Work is counted in steps, the same unit as in
/// [`tsunagu_shell::limits::STEPS`].
pub const INPUT_STEPS: u64 = 3_000_000;
/// The number of writes at one instant after which the controllers count as looping.
pub const WRITES: u64 = 5_000;
/// The number of checks and traps in a challenge.
pub const CHECKS: usize = 10;
/// The size of a challenge file, in bytes.
pub const CHALLENGE_BYTES: usize = 256_000;
/// The number of hints in a challenge.
pub const HINTS: usize = 10;
/// The number of steps in a solution.
pub const SOLUTION_STEPS: usize = 100;
/// The size of a solution's commands and file names together, in bytes.
pub const SOLUTION_BYTES: usize = 10_000;
/// The length of each text of a challenge, in characters.
pub const PROSE_CHARACTERS: usize = 2_000;
/// The number of spans of code in each text of a challenge.
pub const CODE_SPANS: usize = 20;
/// The work after which a check fails. All checks together may cost as much as one input.
pub const CHECK_STEPS: u64 = INPUT_STEPS / CHECKS as u64;
/// The number of files of a destroyed volume, largest first, that are checked for a surviving copy.
pub const COMPARED_FILES: usize = 1_000;

/// The number of files of all vanished pods that are checked for a surviving copy, and the number of
/// files of each volume in the stored [digest](crate::Session::digest).
pub const LOST_FILES: usize = 20;
/// The number of intermediate cluster states that are kept per input, for the picture to animate.
pub const TRAIL: usize = 40;
/// The work of a whole session, after which the clock stops.
pub const SESSION_STEPS: u64 = 10 * INPUT_STEPS;
/// The simulated time at which the clock stops.
pub const TIME: Millis = Millis::hours(24);
/// The number of nodes in a placement.
pub const NODES: usize = 9;
/// The number of nodes, zones, links and other domains in a placement. The `quorum` simulator
/// supports 64 domains, and each domain here uses two of them: one for power and one for network.
pub const DOMAINS: usize = 32;
/// The number of entries in a mount table after which `mount` fails. It also limits how many of a
/// node's mounts propagate to one container.
pub const MOUNTS: usize = 200;
/// The number of volume mounts of a container that have a `mountPropagation`.
pub const PROPAGATIONS: usize = 10;
