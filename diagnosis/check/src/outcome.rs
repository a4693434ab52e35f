//! Merges the symptoms from all simulations of a group into a list of failures.

use crate::problem::{Failure, Problem, Symptom};
use crate::report::{Certainty, CheckRule, Step};
use tsunagu_convert::manifests::environment::Assumption;
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_convert::manifests::group::object_key;
use tsunagu_parser::unapplied::Manifest;

/// The combined result of all simulations of a group of manifests.
#[derive(Default)]
pub(crate) struct Outcome<'m> {
    pub(crate) failures: Vec<Failure<'m>>,
    pub(crate) suppressed: Vec<Failure<'m>>,
    pub(crate) gaps: Vec<Gap<'m>>,
    /// Whether the group was skipped, or a simulated pod is stuck without causing a failure.
    pub(crate) is_incomplete: bool,
    /// What was assumed about storage that the input does not describe.
    pub(crate) assumptions: Vec<Assumption>,
    /// The workloads that used a PV of the input in some simulation, each with that PV.
    pub(crate) bindings: Vec<(&'m Manifest, &'m Manifest)>,
    /// The number of workloads and PVCs that were simulated.
    pub(crate) simulated: usize,
}

impl<'m> Outcome<'m> {
    /// Returns whether the same rule already failed for the same object, even if that failure is
    /// suppressed, or for other pods that compete for the same PVC.
    pub(crate) fn contains(&self, failure: &Failure<'_>) -> bool {
        let mut all = self.failures.iter().chain(&self.suppressed);
        all.any(|other| other.is_duplicate_of(failure))
            || (self.failures.iter())
                .any(|other| other.rule() == failure.rule() && other.has_same_contention(failure))
    }

    /// Records the symptoms of one step, such as an install or a drain.
    ///
    /// `attempts` has one entry per simulation, each with a different assignment of pods to nodes.
    /// A problem is reported as certain only if it occurs in all of them.
    pub(crate) fn record(&mut self, step: Step, attempts: &[Vec<Symptom<'m>>]) {
        for symptom in attempts.iter().flatten() {
            match symptom {
                Symptom::Problem(object, problem) => {
                    let is_same = |other: &Symptom<'_>| {
                        matches!(other, Symptom::Problem(other, found)
                            if found.rule() == problem.rule()
                                && object_key(other) == object_key(object))
                    };
                    let always = attempts.iter().all(|attempt| attempt.iter().any(is_same));
                    self.add(Failure {
                        object,
                        problem: problem.clone(),
                        // A rejected update is always reported as an upgrade failure. It can also
                        // occur during an install, if the PVC already exists in the cluster.
                        step: if problem.is_rejected_update() {
                            Step::Upgrade
                        } else {
                            step
                        },
                        certainty: if always {
                            Certainty::WillFail
                        } else {
                            Certainty::CanFail
                        },
                    });
                }
                Symptom::Gap(gap) => {
                    self.is_incomplete = true;
                    if !self.gaps.iter().any(|other| other.is_about_same_field(gap)) {
                        self.gaps.push(gap.clone());
                    }
                }
            }
        }
    }

    /// Removes the zone conflicts of the workloads that compete for the same volume anyway.
    pub(crate) fn remove_consequences(&mut self) {
        let subject = |failure: &Failure<'m>| {
            (
                object_key(failure.object),
                failure.problem.claim().map(|claim| claim.spec.name.clone()),
            )
        };
        let competing = self
            .failures
            .iter()
            .filter(|failure| failure.rule() == CheckRule::MultiAttach);
        let competing = Vec::from_iter(competing.map(subject));
        self.failures.retain(|failure| {
            failure.rule() != CheckRule::VolumeNodeAffinityConflict
                || !competing.contains(&subject(failure))
        });
    }

    fn add(&mut self, failure: Failure<'m>) {
        // Pods that already compete for a volume need no separate finding for their rollout.
        let is_implied = failure.rule() == CheckRule::RollingUpdateDeadlock
            && self.failures.iter().any(|other| {
                other.has_same_contention(&failure)
                    || object_key(other.object) == object_key(failure.object)
                        && matches!(other.problem, Problem::InUse(_))
            });
        if self.contains(&failure) || is_implied {
            return;
        }
        if failure.is_suppressed() {
            self.suppressed.push(failure);
        } else {
            self.failures.push(failure);
        }
    }
}
