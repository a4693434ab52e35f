//! Stories on the real control plane, and what the model says to the same moves at the same moments.
//!
//! A story is read as a [`Script`]; [`play`] makes a [`Recording`] of it, which holds only what the
//! cluster did; [`Script::compare`] holds that against the model, then or on any later day.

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

/// A story that takes longer is played only when that is asked for.
pub const LONGEST: Duration = Duration::from_secs(30 * 60);

/// A control plane takes half a GB, and some hundredths of a core when idle.
const CONTROL_PLANES: usize = 10;
/// Stories on one of them, and the time between their starts. More at once would wait for the
/// controllers' rate limits.
const COMPANY: usize = 16;
const APART: Duration = Duration::from_secs(5);

/// Plays all scripts side by side, in real time, on control planes that it starts and ends. Each is
/// handed to `done` when it is over: with its recording, or with what broke.
pub fn play<'s>(
    programs: &Programs,
    scripts: &'s [Script],
    done: impl Fn(&'s Script, Result<Recording>) + Sync,
) {
    let (done, mut running) = (&done, Vec::new());
    thread::scope(|scope| {
        // One after the other: many starts at once would delay what is being timed.
        for company in companies(scripts) {
            let lab = Arc::new(Lab::empty(programs, company[0].flags));
            for (number, script) in company.into_iter().enumerate() {
                // The control plane ends with the last of its stories.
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

/// Who shares a control plane; the longest first and together, so that most can end early.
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
