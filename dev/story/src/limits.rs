//! Limits that bound the time and memory that a story can use.

/// The maximum size of a file, in bytes.
pub(crate) const MAX_BYTES: usize = 256 * 1024;
/// The maximum nesting depth of lists and mappings.
pub(crate) const MAX_DEPTH: usize = 32;
/// The maximum number of YAML nodes, after expanding aliases.
pub(crate) const MAX_NODES: usize = 20_000;
/// The maximum number of steps.
pub(crate) const MAX_STEPS: usize = 1000;
/// The maximum number of simulator events, over all steps.
pub(crate) const MAX_EVENTS: usize = 200_000;
