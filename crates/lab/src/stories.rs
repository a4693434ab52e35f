//! Runs stories on the real control plane and compares them with the model, given the same actions
//! at the same times.
//!
//! A story is first converted to a [`Script`]. [`run`] produces a [`Recording`], which holds only
//! what the cluster did. [`Script::compare`] checks a recording against the model, immediately or
//! at any later time.

mod compare;
mod manifest;
mod moves;
mod names;
mod observe;
mod recording;
mod script;
mod stage;

pub use compare::{Comparison, Departure, Timed};
pub use recording::Recording;
pub use script::{Script, Unplayable};

use crate::{Lab, Programs};
use anyhow::{Result, anyhow};
use script::Needs;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

/// Stories that take longer than this run only on request.
pub const LONGEST: Duration = Duration::from_secs(30 * 60);

/// The maximum number of concurrent control planes. Each uses about 0.5 GB of memory and a few
/// percent of a core when idle.
const CONTROL_PLANES: usize = 10;
/// The maximum number of stories per control plane, followed by the delay between their starts.
/// More at once would run into the controllers' rate limits.
const COMPANY: usize = 16;
const APART: Duration = Duration::from_secs(5);

/// Runs all scripts concurrently and in real time, starting and stopping control planes as needed.
/// Calls `on_done` with the recording or the error when each script finishes.
pub fn play<'s>(
    programs: &Programs,
    scripts: &'s [Script],
    done: impl Fn(&'s Script, Result<Recording>) + Sync,
) {
    let (done, mut running) = (&done, Vec::new());
    thread::scope(|scope| {
        // Stagger the starts: many at once would distort the measured times.
        for company in companies(scripts) {
            let lab = Arc::new(Lab::empty(programs, company[0].flags));
            for (number, script) in company.into_iter().enumerate() {
                // The control plane shuts down when its last story finishes.
                let lab = lab.clone();
                scope.spawn(move || match &*lab {
                    Ok(lab) => done(script, stage::play(lab, number, script)),
                    Err(error) => done(script, Err(anyhow!("{error:#}"))),
                });
                thread::sleep(APART);
            }
            running.push(Arc::downgrade(&lab));
            drop(lab);
            while running.iter().filter(|lab| lab.strong_count() > 0).count() >= CONTROL_PLANES {
                thread::sleep(APART);
            }
        }
    });
}

/// Groups the scripts that share a control plane. The longest scripts go first and together, so
/// that most control planes can shut down early.
fn companies(scripts: &[Script]) -> Vec<Vec<&Script>> {
    let mut scripts: Vec<&Script> = scripts.iter().collect();
    scripts.sort_by_key(|script| std::cmp::Reverse(script.length()));
    let mut companies: Vec<Vec<&Script>> = Vec::new();
    for script in scripts {
        let bears = |other: &&Script| {
            !matches!(
                (script.needs, other.needs),
                (Needs::All, _) | (_, Needs::All) | (Needs::Classless, Needs::Classless)
            )
        };
        match companies.iter_mut().find(|company| company.len() < COMPANY && company.iter().all(bears)) {
            Some(company) => company.push(script),
            None => companies.push(vec![script]),
        }
    }
    companies
}
