//! Runs the processes of a group in turn.

use crate::call::System;
use crate::error::{Abort, Wait};
use crate::group::ProcessGroup;
use crate::limits;
use crate::process::{Blocker, Pid, Process};
use crate::step::Step;

/// How many frames a process runs before the next one gets its turn.
const TIME_SLICE: usize = 64;

impl ProcessGroup {
    /// Runs the processes until all are blocked or have ended, and returns the work done, in
    /// [steps](limits::STEPS).
    pub fn run(&mut self, system: &mut dyn System) -> u64 {
        self.steps = 0;
        let mut next = 0;
        while let Some(pid) = self
            .next_ready(next, system.now())
            .or_else(|| self.next_ready(0, system.now()))
            .or_else(|| self.next_notified(system))
        {
            if let Err(abort) = self.run_slice(pid, system) {
                self.processes.clear();
                self.abort = Some(abort);
            }
            self.drop_unused_pipes();
            next = pid + 1;
        }
        self.steps
    }

    fn next_ready(&self, first: Pid, now: u64) -> Option<Pid> {
        let is_ready = |process: &Process| match &process.blocker {
            None => true,
            Some(Blocker::Wait(Wait::Until(time) | Wait::Poll(time))) => *time <= now,
            Some(Blocker::Wait(_) | Blocker::Files(_)) => false,
            Some(Blocker::Pipe(id, unread)) => self
                .pipes
                .get(id)
                .is_none_or(|it| it.input.is_closed || it.input.data.len() != *unread),
            Some(Blocker::Child(pid, deadline)) => {
                !self.processes.contains_key(pid) || deadline.is_some_and(|it| it <= now)
            }
        };
        self.processes
            .range(first..)
            .find(|(_, it)| it.as_deref().is_some_and(is_ready))
            .map(|(pid, _)| *pid)
    }

    /// Returns a suspended process whose files have changed.
    fn next_notified(&mut self, system: &mut dyn System) -> Option<Pid> {
        let mut suspended = self
            .processes
            .values()
            .flatten()
            .filter(|it| it.is_suspended());
        let notified = suspended.find(|it| {
            let (disks, mounts) = system.storage(&it.environment);
            self.steps += mounts.len() as u64;
            it.sees_change(disks, mounts)
        });
        notified.map(|it| it.pid)
    }

    fn run_slice(&mut self, pid: Pid, system: &mut dyn System) -> Result<(), Abort> {
        let Some(mut process) = self.processes.get_mut(&pid).and_then(Option::take) else {
            return Ok(());
        };
        process.blocker = None;
        for _ in 0..TIME_SLICE {
            let Some(frame) = process.next_frame() else {
                self.end(pid, process.status);
                return Ok(());
            };
            self.steps += 1;
            let seed = self.generator.u64(..);
            process.environment.seed = seed;
            let has_written = Step::new(self, &mut process, system).run(frame)?;
            // It has used `$RANDOM`.
            self.effects += u64::from(process.environment.seed != seed);
            if self.steps > limits::STEPS || process.frames.len() > limits::FRAMES {
                return Err(Abort::TooLong);
            }
            // A reader gets its turn at once, so that the pipe does not fill up.
            if process.blocker.is_some() || has_written {
                break;
            }
        }
        if let Some(entry) = self.processes.get_mut(&pid) {
            *entry = Some(process);
        }
        Ok(())
    }
}
