//! The `late-binding` lesson: why a volume is mounted into a running pod, how that works, and what
//! can go wrong.

pub mod cold_start;
pub mod host_mount;
pub mod steps;
pub mod tables;

mod platforms;
mod session;
mod volume;
