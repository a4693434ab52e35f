//! Removes time estimates that depend on scheduling or admission behavior that is not simulated.

use super::simulation::Simulation;
use super::trial::are_related;
use crate::diagnostic::action::Action;
use crate::diagnostic::{Cause, Diagnostic};
use crate::simulation::{Outcome, Resolution};
use crate::text::localized;
use tsunagu_convert::Index;
use tsunagu_convert::coverage::{Coverage, Gap};
use tsunagu_i18n::Text;

/// Returns whether the simulation covers the pods that start after a fix, so that its recovery time
/// holds. If not, adds a note, unless the only reason is incomplete input, which is normal for
/// pasted output.
pub(super) fn is_covered(
    index: &Index<'_>,
    outcome: &Outcome,
    actions: &[Action],
    notes: &mut Vec<Text>,
) -> bool {
    let gaps = gaps(index, outcome, actions);
    let is_obstacle = |gap: &&Gap| !gap.is_omission() && !matches!(gap, Gap::OutdatedStatus(_));
    if let Some(gap) = gaps.iter().find(is_obstacle) {
        let Text { ja, en } = reason(gap);
        notes.push(localized!(
            "この対処のあとに Pod が起動するかどうかは判定できません。理由: {ja}",
            "Whether the pod will start after this fix is unknown because {en}"
        ));
    }
    gaps.is_empty()
}

/// Changes the resolution from `Automatic` to `Unknown` if a manifest has an unmodeled field that
/// could prevent recovery. Gaps that are caused by incomplete input are ignored here, because the
/// diagnosis already simulates several hypotheses about the missing state.
pub(crate) fn qualify_recovery(index: &Index<'_>, outcome: &Outcome, diagnostic: &mut Diagnostic) {
    if diagnostic.resolution != Resolution::SelfResolving {
        return;
    }
    let Some(gap) = gaps(index, outcome, &[])
        .into_iter()
        .find(|gap| !gap.is_omission())
    else {
        return;
    };

    diagnostic.resolution = Resolution::Unknown;
    diagnostic.recovery_secs = None;
    let Text { ja, en } = reason(&gap);
    diagnostic.outlook = Some(localized!(
        "自動的に解消するかどうかは判定できません。理由: {ja}",
        "Whether this will resolve on its own is unknown because {en}"
    ));
    if diagnostic.cause == Cause::SlowButNormal {
        diagnostic.cause = Cause::Unknown;
    }
}

/// Describes a gap in a form that can follow "because". The text ends with a period.
fn reason(gap: &Gap) -> Text {
    match gap {
        Gap::Field { object, path } => localized!(
            "{object} の {path} はシミュレーションの対象外です。",
            "{path} of {object} is not simulated."
        ),
        _ => gap.description().uncapitalized(),
    }
}

/// Returns the gaps in the model's coverage that affect the pods that have to be scheduled or
/// replaced after `actions`.
fn gaps(index: &Index<'_>, outcome: &Outcome, actions: &[Action]) -> Vec<Gap> {
    let before = outcome.forecast.world();
    let Some(after) = Simulation::run(before, actions).map(Simulation::settle) else {
        return Vec::new();
    };
    let newly_scheduled: Vec<_> = after
        .pods()
        .filter(|(id, pod)| {
            pod.node_id().is_some() && before.pod(*id).is_none_or(|old| old.node_id().is_none())
        })
        .collect();

    let mut coverage = Coverage::new(index);
    // The simulated pods are in the same order as the pods of the hypothesis.
    for ((id, old), pod) in before.pods().zip(outcome.hypothesis.cluster.pods.iter()) {
        let deleted = after.pod(id).is_some_and(|pod| !pod.is_active());
        let needs_scheduling = newly_scheduled
            .iter()
            .any(|(new_id, new)| *new_id == id || (deleted && are_related(old, new)));
        if !needs_scheduling {
            continue;
        }
        let observed = index.observed.pods.counterpart(pod);
        match observed.filter(|pod| pod.constraints.from_manifest) {
            None => coverage.gaps.push(Gap::NoManifests),
            Some(pod) if deleted && pod.controller().is_some() => coverage.check_replacement(pod),
            Some(pod) => coverage.check_new_pod(&index.copy_of(pod)),
        }
    }
    // Provisioners and failing volumes are diagnosed from their events, or by the safety check.
    coverage.gaps.retain(|gap| {
        !matches!(
            gap,
            Gap::Provisioning { .. } | Gap::Unhealthy(_) | Gap::DriverFailing { .. }
        )
    });
    coverage.gaps
}
