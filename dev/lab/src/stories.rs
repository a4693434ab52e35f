//! Runs stories on the real control plane and compares them with the model, given the same actions
//! at the same times.
//!
//! A story is first converted to a [`Script`]. [`run`] produces a [`Recording`], which holds only
//! what the cluster did. [`Script::compare`] checks a recording against the model, immediately or
//! at any later time.

mod actions;
mod compare;
mod manifest;
mod names;
mod observe;
mod recording;
mod runner;
mod script;

pub use compare::{Comparison, Discrepancy, Timing};
pub use recording::Recording;
pub use script::{Script, Unsupported};

use crate::{Binaries, Lab};
use anyhow::{Result, anyhow};
use script::Isolation;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

/// Stories that take longer than this run only on request.
pub const DEFAULT_MAX_DURATION: Duration = Duration::from_secs(30 * 60);

/// The maximum number of concurrent control planes. Each uses about 0.5 GB of memory and a few
/// percent of a core when idle.
const MAX_CONTROL_PLANES: usize = 10;
/// The maximum number of stories per control plane. More would run into the controllers' rate
/// limits.
const MAX_BATCH_SIZE: usize = 16;
/// The delay between the starts of two stories.
const START_INTERVAL: Duration = Duration::from_secs(5);

/// Runs all scripts concurrently and in real time, starting and stopping control planes as needed.
/// Calls `on_done` with the recording or the error when each script finishes.
pub fn run<'s>(
    binaries: &Binaries,
    scripts: &'s [Script],
    on_done: impl Fn(&'s Script, Result<Recording>) + Sync,
) {
    let on_done = &on_done;
    let mut running = Vec::new();
    thread::scope(|scope| {
        for batch in group_into_batches(scripts) {
            // A script with non-default flags is alone in its batch.
            let lab = Arc::new(Lab::empty(binaries, batch[0].flags));
            for (number, script) in batch.into_iter().enumerate() {
                // The control plane shuts down when its last story finishes.
                let lab = lab.clone();
                scope.spawn(move || match &*lab {
                    Ok(lab) => on_done(script, runner::run(lab, number, script)),
                    Err(error) => on_done(script, Err(anyhow!("{error:#}"))),
                });
                // Stagger the starts: many at once would distort the measured times.
                thread::sleep(START_INTERVAL);
            }
            // Keep only a weak reference, which shows whether the control plane is still running.
            running.push(Arc::downgrade(&lab));
            drop(lab);
            while running.iter().filter(|lab| lab.strong_count() > 0).count() >= MAX_CONTROL_PLANES
            {
                thread::sleep(START_INTERVAL);
            }
        }
    });
}

/// Groups the scripts that share a control plane. The longest scripts go first and together, so
/// that most control planes can shut down early.
fn group_into_batches(scripts: &[Script]) -> Vec<Vec<&Script>> {
    let mut scripts: Vec<&Script> = scripts.iter().collect();
    scripts.sort_by_key(|script| std::cmp::Reverse(script.duration()));
    let mut batches: Vec<Vec<&Script>> = Vec::new();
    for script in scripts {
        // Two stories that rely on the default StorageClass, or on having none (`Classless`), would
        // interfere with each other.
        let is_compatible = |other: &&Script| {
            !matches!(
                (script.isolation, other.isolation),
                (Isolation::Exclusive, _)
                    | (_, Isolation::Exclusive)
                    | (Isolation::Classless, Isolation::Classless)
            )
        };
        match batches
            .iter_mut()
            .find(|batch| batch.len() < MAX_BATCH_SIZE && batch.iter().all(is_compatible))
        {
            Some(batch) => batch.push(script),
            None => batches.push(vec![script]),
        }
    }
    batches
}
