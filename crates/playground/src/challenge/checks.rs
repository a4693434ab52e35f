//! Decides whether a challenge is solved. Its checks and traps are shell scripts. Each runs on a
//! copy of the cluster, so it can write files and delete pods without affecting the reader.

use super::{Challenge, Prose, data, loss};
use crate::terminal::{Output, Terminal};
use crate::{Progress, Status};
use serde::Deserialize;
use std::collections::BTreeMap;
use tsunagu_i18n::localized;

/// One condition of a goal.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Check {
    /// The sentence in the reader's checklist.
    pub text: Prose,
    /// What to do, which is shown while this is the first check that fails.
    pub instruction: Option<Prose>,
    /// A script for `sh -e`, which can call the functions of `challenge/checks.sh`. It runs on a
    /// copy of the cluster, and passes with exit code 0.
    pub command: String,
    /// Files of [`Challenge::data`] whose whole original text the script must print.
    #[serde(default)]
    pub prints: Vec<String>,
    /// In a guided challenge, texts that must each be in the reader's last command, its prompt or
    /// its output.
    #[serde(default)]
    pub seen: Vec<String>,
    /// In a guided challenge, the files that appear with this step, by name.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
}

/// A workaround that leaves the problem in place, or a risk that the reader got away with.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trap {
    /// What is wrong with the workaround.
    pub text: Prose,
    /// A script like that of a [`Check`], which exits with 0 if the reader has fallen into the
    /// trap.
    pub command: String,
}

enum CheckResult {
    Passed,
    /// Without a known reason, or without having been run.
    Failed,
    /// With a sentence that says which part fails.
    FailedBecause(String),
}

impl Challenge {
    /// Runs the checks on the state `now`, which must have been reached from the challenge's
    /// `start`. In a guided challenge, `steps_done` is the number of checks that had passed before
    /// the last input, and `transcript` is the prompt, line and output of that input.
    pub(crate) fn progress(
        &self,
        start: &Terminal,
        now: &Terminal,
        steps_done: usize,
        transcript: &str,
    ) -> Progress {
        let loss = loss::data_loss(&start.cluster, &now.cluster, &self.data);
        let mut progress = Progress {
            loss: loss.map(|loss| loss.get(now.lang()).into()),
            ..Progress::default()
        };

        for (index, check) in self.checks.iter().enumerate() {
            let result = if progress.loss.is_some() {
                CheckResult::Failed
            } else if !self.guided || (index == steps_done && check.is_seen_in(transcript)) {
                check.run(start, now)
            } else if index < steps_done {
                CheckResult::Passed
            } else {
                CheckResult::Failed
            };
            progress.passed.push(matches!(result, CheckResult::Passed));
            progress.reasons.push(match result {
                CheckResult::FailedBecause(reason) => Some(reason),
                CheckResult::Passed | CheckResult::Failed => None,
            });
        }

        if !progress.passed.contains(&false) {
            let trap = self.traps.iter().find(|trap| trap.is_taken(now));
            progress.trap = trap.map(|trap| trap.text.get(now.lang()).into());
        }
        progress
    }
}

impl Check {
    /// Returns whether a transcript has every text of [`Check::seen`].
    pub(crate) fn is_seen_in(&self, transcript: &str) -> bool {
        self.seen.iter().all(|text| transcript.contains(text))
    }

    /// Runs it on the state `now`, which must have been reached from the challenge's `start`. A
    /// script gives its reason in a line that starts with `fail: `, of which the last one counts.
    fn run(&self, start: &Terminal, now: &Terminal) -> CheckResult {
        let output = run_script(&self.command, now);
        if output.status != Status::Success {
            let mut lines = output.text.lines().rev();
            return match lines.find_map(|line| line.strip_prefix("fail: ")) {
                Some(reason) => CheckResult::FailedBecause(reason.into()),
                None => CheckResult::Failed,
            };
        }

        for name in &self.prints {
            let originals = data::originals(&start.cluster, name);
            if !originals.iter().all(|file| data::is_in(file, &output.text)) {
                let reason = localized!(
                    "`{name}` の元の内容が、欠けているか変わっている。",
                    "Some of the original contents of `{name}` are missing or changed."
                );
                return CheckResult::FailedBecause(reason.get(now.lang()).into());
            }
        }
        CheckResult::Passed
    }
}

impl Trap {
    fn is_taken(&self, now: &Terminal) -> bool {
        run_script(&self.command, now).status == Status::Success
    }
}

/// Runs the script of a check or a trap on a copy of the cluster, after `checks.sh`.
pub(crate) fn run_script(script: &str, terminal: &Terminal) -> Output {
    const FUNCTIONS: &str = include_str!("checks.sh");
    let language = terminal.lang().tag();
    terminal.try_script(&format!("language={language}\n{FUNCTIONS}\n{script}"))
}
