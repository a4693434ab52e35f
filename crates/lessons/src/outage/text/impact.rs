//! One sentence on who is affected by an outage, for the article's table of failures and their
//! recovery steps.

use super::messages::Summary;
use super::{join_names, workload_name};
use crate::outage::{Availability, Layout, OutageReport, Outcome, Recovery, WorkloadReport};
use alloc::string::String;
use alloc::vec::Vec;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;

/// Describes whether the Kubernetes API and the apps work at the end of an outage.
#[must_use]
pub fn impact(layout: &Layout, report: &OutageReport, lang: Lang) -> String {
    Impact {
        layout,
        report,
        lang,
    }
    .summary(report.outcome())
}

fn is_down(availability: Availability) -> bool {
    matches!(availability, Availability::None(_))
}

/// Composes the sentence about one outage report.
struct Impact<'a> {
    layout: &'a Layout,
    report: &'a OutageReport,
    lang: Lang,
}

impl Impact<'_> {
    fn summary(&self, outcome: Outcome) -> String {
        let down = self.apps(is_down);
        let degraded = self.apps(|availability| availability != Availability::All);
        let is_any_down = !down.is_empty();
        let affected = if is_any_down {
            down
        } else if !degraded.is_empty() {
            degraded
        } else {
            self.under_replicated()
        };
        let summary = match outcome {
            Outcome::QuorumAndService if self.is_unnoticed() => Summary::Unnoticed,
            Outcome::QuorumAndService if !affected.is_empty() => Summary::PodsMissing,
            Outcome::QuorumAndService => Summary::Available,
            Outcome::QuorumAndPartialService if is_any_down => Summary::SomeAppsDown,
            Outcome::QuorumAndPartialService => Summary::SomeRequestsFail,
            Outcome::QuorumOnly => Summary::AllAppsDown,
            Outcome::ServiceOnly => Summary::NoWrites,
            Outcome::PartialServiceOnly if is_any_down => Summary::NoWritesSomeAppsDown,
            Outcome::PartialServiceOnly => Summary::NoWritesSomeRequestsFail,
            Outcome::Neither => Summary::NoWritesAllAppsDown,
        };
        let names = affected
            .into_iter()
            .map(|app| workload_name(self.report, app))
            .collect::<Vec<_>>();
        fill(
            summary.text(self.lang),
            &[("apps", &join_names(&names, self.lang))],
        )
    }

    /// Returns whether the outage interrupted neither writes to the API server nor any app.
    fn is_unnoticed(&self) -> bool {
        self.report.write_recovery == Recovery::Unaffected
            && self
                .report
                .workloads
                .iter()
                .all(|app| app.service_recovery == Recovery::Unaffected)
    }

    /// Returns each app with its availability.
    fn availabilities(&self) -> impl Iterator<Item = (Availability, &WorkloadReport)> {
        let apps = self.report.workloads.iter().enumerate();
        apps.map(move |(index, app)| (self.report.availability(index), app))
    }

    /// Returns the apps whose availability matches the predicate.
    fn apps(&self, predicate: impl Fn(Availability) -> bool) -> Vec<&WorkloadReport> {
        self.availabilities()
            .filter(|(availability, _)| predicate(*availability))
            .map(|(_, app)| app)
            .collect()
    }

    /// Returns the apps that are missing pods.
    fn under_replicated(&self) -> Vec<&WorkloadReport> {
        let workloads = self.layout.workloads().iter().enumerate();
        workloads
            .filter(|(index, workload)| self.report.working_pods(*index) < workload.replicas)
            .filter_map(|(index, _)| self.report.workloads.get(index))
            .collect()
    }
}
