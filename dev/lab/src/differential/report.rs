//! Summarizes a differential test run, which compares the predictions of `tsunagu what-if` and
//! `tsunagu why` with a real cluster, and checks the results against the limits in `docs/lab.md`.

use std::collections::BTreeMap;
use std::fmt;

const MAX_INCONCLUSIVE_PERCENT: f64 = 10.0;
const MAX_FALSE_ALARM_PERCENT: f64 = 5.0;
const MAX_MANUAL_FIXES_PERCENT: f64 = 15.0;
const MIN_WORKING_FIXES_PERCENT: f64 = 95.0;
const MAX_SETUP_ERROR_PERCENT: f64 = 2.0;

/// A result of comparing a prediction with a real cluster. Each random seed generates one test
/// case, which can have several findings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Finding {
    /// `what-if` found no problem, and there was none.
    NoProblem,
    /// `what-if` correctly predicted a problem.
    Problem,
    /// `what-if` found no problem, but there was one.
    MissedProblem,
    /// `what-if` predicted a problem, but there was none.
    FalseAlarm,
    /// `what-if` reported that the outcome depends on which nodes the scheduler chooses, and the
    /// action caused none in this run.
    SchedulerDependent,
    /// `what-if` gave no verdict.
    Inconclusive,
    /// `why` reported that the pod was healthy or would recover, but the pod stayed stuck.
    FalseRecovery,
    /// The first-ranked fix recovered the pod.
    FirstFixWorked,
    /// The first-ranked fix did not recover the pod, or one of its commands failed.
    FirstFixFailed,
    /// A pod was stuck and `why` offered no fix.
    NoFix,
    /// The first-ranked fix needs manual steps that the lab cannot perform.
    FirstFixManual,
    /// A lower-ranked fix recovered the pod.
    OtherFixWorked,
    /// A lower-ranked fix did not recover the pod.
    OtherFixFailed,
    /// Data was lost, as predicted.
    AnnouncedLoss,
    /// Data was lost without a warning.
    UnannouncedLoss,
    /// `tsunagu` crashed or rejected the dump of the cluster's objects.
    NoOutput,
    /// The playground agreed with kubectl.
    SameOutput,
    /// The playground and kubectl had different exit codes or objects.
    DifferentOutput,
    /// The playground accepted and stored the same mutated manifests as the API server.
    SameObjects,
    /// It did not.
    DifferentObjects,
    /// A replaced pod kept the attachment of a Terminating PV only in the playground. Kubernetes
    /// can do either.
    Race,
    /// The lab could not run the seed.
    SetupError,
}

use Finding::*;

const LABELS: [(Finding, &str); 22] = [
    (NoProblem, "no problem, as predicted"),
    (Problem, "problem, as predicted"),
    (MissedProblem, "missed problem"),
    (FalseAlarm, "false alarm"),
    (SchedulerDependent, "scheduler-dependent, went well"),
    (Inconclusive, "inconclusive"),
    (FalseRecovery, "false recovery"),
    (FirstFixWorked, "first-ranked fix worked"),
    (FirstFixFailed, "first-ranked fix failed"),
    (NoFix, "no fix offered"),
    (FirstFixManual, "first-ranked fix manual, not run"),
    (OtherFixWorked, "lower-ranked fix worked"),
    (OtherFixFailed, "lower-ranked fix failed"),
    (AnnouncedLoss, "announced data loss"),
    (UnannouncedLoss, "unannounced data loss"),
    (NoOutput, "crash or input error"),
    (SameOutput, "playground agrees"),
    (DifferentOutput, "playground differs"),
    (SameObjects, "mutations agree"),
    (DifferentObjects, "mutations differ"),
    (Race, "playground won a race"),
    (SetupError, "setup error"),
];

impl Finding {
    /// Whether the cluster confirmed the prediction.
    pub(super) fn is_confirmation(self) -> bool {
        matches!(
            self,
            NoProblem
                | Problem
                | FirstFixWorked
                | OtherFixWorked
                | AnnouncedLoss
                | SameOutput
                | SameObjects
        )
    }

    /// Whether the cluster's current state contradicts the prediction, in which case the caller
    /// waits and compares again. [`FalseRecovery`] is not included, because it is reported
    /// separately and does not come from that comparison.
    pub(super) fn is_mismatch(self) -> bool {
        matches!(
            self,
            MissedProblem | FalseAlarm | FirstFixFailed | NoFix | OtherFixFailed | UnannouncedLoss
        )
    }
}

/// The findings of a run, by seed. Displays as a table.
#[derive(Debug, Default)]
pub struct Report(BTreeMap<u32, Vec<Finding>>);

impl Report {
    pub(super) fn add(&mut self, seed: u32, findings: &[Finding]) {
        self.0.entry(seed).or_default().extend(findings);
    }

    /// The seeds that have any of these findings, in ascending order.
    #[must_use]
    pub fn seeds(&self, wanted: &[Finding]) -> Vec<u32> {
        self.0
            .iter()
            .filter(|(_, findings)| findings.iter().any(|finding| wanted.contains(finding)))
            .map(|(seed, _)| *seed)
            .collect()
    }

    /// Whether every limit in `docs/lab.md` is met.
    #[must_use]
    pub fn passes(&self) -> bool {
        let fatal = self.seeds(&[
            UnannouncedLoss,
            MissedProblem,
            FalseRecovery,
            NoOutput,
            DifferentOutput,
            DifferentObjects,
        ]);
        let within_limits = self
            .rates()
            .into_iter()
            .all(|(_, percent, limit)| percent.is_none_or(|percent| limit.allows(percent)));
        !self.0.is_empty() && fatal.is_empty() && within_limits
    }

    /// Each limited rate: its label, its percentage if any seed counts toward it, and its limit.
    fn rates(&self) -> [(&'static str, Option<f64>, Limit); 5] {
        let diagnoses = self
            .seeds(&[FirstFixWorked, FirstFixFailed, NoFix, FirstFixManual])
            .len();
        [
            (
                "inconclusive",
                self.share_of_verdicts(Inconclusive),
                Limit::AtMost(MAX_INCONCLUSIVE_PERCENT),
            ),
            (
                "false alarms",
                self.share_of_verdicts(FalseAlarm),
                Limit::AtMost(MAX_FALSE_ALARM_PERCENT),
            ),
            (
                "first-ranked fixes that are manual",
                self.percent(FirstFixManual, diagnoses),
                Limit::AtMost(MAX_MANUAL_FIXES_PERCENT),
            ),
            (
                "first-ranked fixes that work",
                self.share_of_working_fixes(),
                Limit::AtLeast(MIN_WORKING_FIXES_PERCENT),
            ),
            (
                "setup errors",
                self.percent(SetupError, self.0.len()),
                Limit::AtMost(MAX_SETUP_ERROR_PERCENT),
            ),
        ]
    }

    fn share_of_verdicts(&self, finding: Finding) -> Option<f64> {
        let verdicts = [
            NoProblem,
            Problem,
            MissedProblem,
            FalseAlarm,
            SchedulerDependent,
            Inconclusive,
        ];
        self.percent(finding, self.seeds(&verdicts).len())
    }

    fn share_of_working_fixes(&self) -> Option<f64> {
        let tested = self.seeds(&[FirstFixWorked, FirstFixFailed, NoFix]);
        self.percent(FirstFixWorked, tested.len())
    }

    fn percent(&self, finding: Finding, total: usize) -> Option<f64> {
        (total > 0).then(|| 100.0 * self.seeds(&[finding]).len() as f64 / total as f64)
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:34}{:4}", "seeds", self.0.len())?;
        for (finding, label) in LABELS {
            let seeds = self.seeds(&[finding]);
            write!(f, "{label:34}{:4}", seeds.len())?;
            if !finding.is_confirmation() && !seeds.is_empty() {
                write!(f, "  {seeds:?}")?;
            }
            writeln!(f)?;
        }
        for (label, percent, limit) in self.rates() {
            write!(f, "\n{label}: {} ({limit})", format_percent(percent))?;
        }
        Ok(())
    }
}

/// A limit on a percentage.
#[derive(Clone, Copy)]
enum Limit {
    AtMost(f64),
    AtLeast(f64),
}

impl Limit {
    fn allows(self, percent: f64) -> bool {
        match self {
            Limit::AtMost(max) => percent <= max,
            Limit::AtLeast(min) => percent >= min,
        }
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Limit::AtMost(max) => write!(f, "at most {max}%"),
            Limit::AtLeast(min) => write!(f, "at least {min}%"),
        }
    }
}

fn format_percent(percent: Option<f64>) -> String {
    percent.map_or("n/a".to_owned(), |percent| format!("{percent:.1}%"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passes(counts: &[(Finding, usize)]) -> bool {
        let findings = counts
            .iter()
            .flat_map(|&(finding, count)| vec![vec![finding]; count]);
        Report((0..).zip(findings).collect()).passes()
    }

    #[test]
    fn each_threshold_has_its_own_denominator() {
        assert!(passes(&[
            (NoProblem, 9),
            (Inconclusive, 1),
            (FirstFixWorked, 19),
            (FirstFixFailed, 1)
        ]));
        assert!(!passes(&[
            (NoProblem, 8),
            (Inconclusive, 1),
            (FirstFixWorked, 100)
        ]));
        assert!(!passes(&[
            (FirstFixWorked, 18),
            (NoFix, 1),
            (OtherFixWorked, 100)
        ]));
        assert!(!passes(&[(NoProblem, 10), (SetupError, 1)]));
        assert!(!passes(&[]));
        assert!(!passes(&[(Problem, 9), (FalseAlarm, 1)]));
        assert!(!passes(&[(FirstFixWorked, 8), (FirstFixManual, 2)]));
        for fatal in [MissedProblem, FalseRecovery, UnannouncedLoss, NoOutput] {
            assert!(!passes(&[(NoProblem, 1000), (fatal, 1)]), "{fatal:?}");
        }
    }

    #[test]
    fn summary_shows_every_limit() {
        let mut report = Report::default();
        report.add(0, &[FalseAlarm, FirstFixManual]);
        report.add(1, &[SetupError]);
        let text = report.to_string();
        let (_, summary) = text
            .split_once("\n\n")
            .expect("a summary follows the table");
        assert_eq!(
            summary,
            "inconclusive: 0.0% (at most 10%)\n\
             false alarms: 100.0% (at most 5%)\n\
             first-ranked fixes that are manual: 100.0% (at most 15%)\n\
             first-ranked fixes that work: n/a (at least 95%)\n\
             setup errors: 50.0% (at most 2%)"
        );
    }
}
