//! The state of the simulated cluster, including what controllers keep in memory.

pub mod attach;
pub(crate) mod disk;
pub(crate) mod index;
pub(crate) mod quota;
pub(crate) mod stall;
pub(crate) mod world;
pub(crate) mod zones;
