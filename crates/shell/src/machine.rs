//! A machine on its own, for tests, fuzzing and examples.

use crate::call::System;
use crate::disk::{Disk, Disks};
use crate::environment::Environment;
use crate::error::Abort;
use crate::group::ProcessGroup;
use crate::limits;
use crate::mount::Mount;

/// A computer with one disk, whose clock jumps ahead whenever all processes sleep.
#[derive(Clone)]
pub struct Machine {
    /// The time in Unix milliseconds.
    pub now: u64,
    /// Its file systems.
    pub disks: Disks,
    /// Where they are mounted.
    pub mounts: Vec<Mount>,
}

impl Machine {
    /// Creates a machine with [`Disk::linux`] as its root, at the start of 1970.
    #[must_use]
    pub fn new(hostname: &str) -> Machine {
        Machine {
            now: 0,
            disks: [(hostname.into(), Disk::linux(hostname, 0))].into(),
            mounts: vec![Mount::root(hostname.into())],
        }
    }

    /// Runs a group until its program ends, and returns the exit code.
    ///
    /// # Errors
    /// Fails if the group is aborted, blocks forever, or takes more than [`limits::STEPS`] in all.
    pub fn run(&mut self, group: &mut ProcessGroup) -> Result<u8, Abort> {
        let mut steps = 0;
        loop {
            steps += group.run(self);
            match (group.abort(), group.exit_code(), group.next_wakeup()) {
                (Some(abort), ..) => return Err(abort.clone()),
                (_, Some(code), _) => return Ok(code),
                (.., Some(time)) if steps < limits::STEPS => self.now = time,
                _ => return Err(Abort::TooLong),
            }
        }
    }
}

impl System for Machine {
    fn now(&self) -> u64 {
        self.now
    }

    fn storage(&mut self, _: &Environment) -> (&mut Disks, &[Mount]) {
        (&mut self.disks, &self.mounts)
    }
}
