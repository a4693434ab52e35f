//! The lesson's verdict on an outage: who is affected, for how long, and why.

use super::messages::{Cause, RecoveryText, ShortCause, Status, Summary};
use super::{domain_list, join_names, machine_name, node_name, workload_name};
use crate::Verdict;
use crate::outage::{
    Availability, Layout, MachineRole, OutageReport, Outcome, Recovery, Rule, WorkloadReport,
};
use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone};
use tsunagu_model::cluster;
use tsunagu_model::time::Millis;

/// Returns a short availability label. If users are unaffected, reports the number of missing pods
/// instead.
#[must_use]
pub fn availability_label(availability: Availability, missing: usize, lang: Lang) -> String {
    let status = match availability {
        Availability::All if missing > 0 => Status::PodsMissing,
        Availability::All => Status::Available,
        Availability::Some(_) => Status::Degraded,
        Availability::None(_) => Status::Down,
    };
    fill(status.text(lang), &[("missing", &missing.to_string())])
}

/// Returns a short label for the reason that requests fail, if any do.
#[must_use]
pub fn cause_label(availability: Availability, lang: Lang) -> Option<&'static str> {
    let cause = match availability.rule()? {
        Rule::LoadBalancerDown => ShortCause::LoadBalancerDown,
        Rule::NoRoute => ShortCause::NoRoute,
        Rule::NoWorkingEndpoints => ShortCause::NoWorkingEndpoints,
        Rule::StaleEndpoints => ShortCause::StaleEndpoints,
        Rule::StorageDown => ShortCause::StorageDown,
        Rule::UnknownDomain | Rule::NoFailedDomains => return None,
    };
    Some(cause.text(lang))
}

/// Formats the rounded time until recovery or, if the impact has already ended, how long it
/// lasted.
#[must_use]
pub fn recovery_label(recovery: Recovery, has_ended: bool, lang: Lang) -> String {
    let (template, time) = match recovery {
        Recovery::Unaffected => (RecoveryText::Unaffected, String::new()),
        Recovery::Between(from, to) if has_ended => {
            (RecoveryText::Lasted, format_range(from, to, lang))
        }
        Recovery::Between(_, to) => (
            RecoveryText::Within,
            format_range(round_up(to), round_up(to), lang),
        ),
        Recovery::Uncertain(from) => (RecoveryText::Uncertain, format_range(from, from, lang)),
        Recovery::Never => (RecoveryText::Never, String::new()),
    };
    fill(template.text(lang), &[("time", &time)])
}

/// Returns the unit in which a duration is shown: minutes, or seconds below one minute.
fn display_unit(time: Millis) -> Millis {
    if time >= Millis::minutes(1) {
        Millis::minutes(1)
    } else {
        Millis::secs(1)
    }
}

/// Rounds up to a whole [`display_unit`].
fn round_up(time: Millis) -> Millis {
    let Millis(unit) = display_unit(time);
    Millis(time.0.div_ceil(unit) * unit)
}

/// Formats a range of durations, rounded to the nearest [`display_unit`] of `to`.
fn format_range(from: Millis, to: Millis, lang: Lang) -> String {
    let unit = display_unit(to);
    let in_minutes = unit == Millis::minutes(1);
    let [from, to] = [from, to].map(|time| ((time.0 + unit.0 / 2) / unit.0).max(1));
    let template = match (in_minutes, from == to) {
        (false, true) => RecoveryText::Seconds,
        (false, false) => RecoveryText::SecondsRange,
        (true, true) => RecoveryText::Minutes,
        (true, false) => RecoveryText::MinutesRange,
    };
    fill(
        template.text(lang),
        &[("from", &from.to_string()), ("to", &to.to_string())],
    )
}

/// Returns the verdict shown before any outage.
#[must_use]
pub fn initial_verdict(lang: Lang) -> Verdict {
    Verdict::new(Tone::Success, Summary::Healthy.text(lang))
}

/// Returns the outcome of an outage and its cause.
#[must_use]
pub fn verdict(layout: &Layout, report: &OutageReport, lang: Lang) -> Verdict {
    let outcome = report.outcome();
    let tone = if outcome == Outcome::QuorumAndService {
        Tone::Success
    } else {
        Tone::Danger
    };
    let builder = VerdictBuilder {
        layout,
        report,
        lang,
    };
    Verdict {
        tone,
        summary: builder.summary(outcome),
        reason: builder.reason(),
    }
}

/// Returns what Kubernetes has repaired in the last second of an outage, if anything.
#[must_use]
pub fn progress(report: &OutageReport, lang: Lang) -> Option<Verdict> {
    let describe = |summary: Summary, applies: fn(&OutageReport, usize) -> bool| {
        let apps = (0..report.workloads.len()).filter(|&index| applies(report, index));
        let names =
            Vec::from_iter(apps.map(|index| workload_name(report, &report.workloads[index])));
        let text = fill(summary.text(lang), &[("apps", &join_names(&names, lang))]);
        (!names.is_empty()).then(|| Verdict::new(Tone::Plain, text))
    };
    describe(Summary::Replaced, OutageReport::has_just_gained_pods)
        .or_else(|| describe(Summary::Rerouted, OutageReport::has_just_pruned_endpoints))
}

fn is_down(availability: Availability) -> bool {
    matches!(availability, Availability::None(_))
}

/// Composes the verdict on one outage report.
struct VerdictBuilder<'a> {
    layout: &'a Layout,
    report: &'a OutageReport,
    lang: Lang,
}

impl VerdictBuilder<'_> {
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

    /// Explains the root cause of the outcome.
    fn reason(&self) -> String {
        let report = self.report;
        let quorum = &report.during_outage.quorum;
        let voters = quorum.placement().voters();
        let up = quorum.voters_up();
        let with_member_counts = |cause: Cause| {
            let values = [
                ("up", &*up.len().to_string()),
                ("voters", &*voters.len().to_string()),
            ];
            fill(cause.text(self.lang), &values)
        };
        if quorum.leader().is_none() {
            let is_majority_down = up.len() * 2 < voters.len();
            return match report.outcome() {
                Outcome::ServiceOnly => with_member_counts(Cause::QuorumLost),
                Outcome::Neither if is_majority_down && self.is_sole_load_balancer_down() => {
                    self.with_names(Cause::QuorumAndLoadBalancerLost, &self.failed_domains())
                }
                _ => with_member_counts(Cause::NoReplacement),
            };
        }
        let worst = self
            .availabilities()
            .filter(|(availability, _)| *availability != Availability::All)
            .max_by_key(|(availability, _)| is_down(*availability));
        if let Some((availability, app)) = worst {
            return self.unavailability_reason(availability, app);
        }
        if let Some(reason) = self
            .under_replicated()
            .first()
            .and_then(|app| self.blocked_reason(app))
        {
            return reason;
        }
        if report
            .workloads
            .iter()
            .any(|app| app.service_recovery != Recovery::Unaffected)
        {
            return Cause::PodsReplaced.text(self.lang).into();
        }
        if up != voters {
            return with_member_counts(Cause::QuorumKept);
        }
        self.with_names(Cause::Redundant, &self.failed_domains())
    }

    /// Returns whether the cluster has exactly one load balancer, and it is down.
    fn is_sole_load_balancer_down(&self) -> bool {
        let lacks_balancer =
            |availability: Availability| availability.rule() == Some(Rule::LoadBalancerDown);
        self.report.balancers.len() == 1 && !self.apps(lacks_balancer).is_empty()
    }

    fn failed_domains(&self) -> String {
        domain_list(self.layout, self.report.outage.failed, self.lang)
    }

    /// Explains why an app is fully or partly unavailable.
    fn unavailability_reason(&self, availability: Availability, app: &WorkloadReport) -> String {
        let mut seen = BTreeSet::new();
        let failed_backends: Vec<&str> = self
            .report
            .volumes
            .iter()
            .filter(|volume| volume.is_storage_down)
            .filter_map(|volume| volume.storage_backend)
            .filter(|&backend| seen.insert(backend))
            .map(|backend| machine_name(self.layout, backend))
            .collect();
        match availability.rule() {
            Some(Rule::LoadBalancerDown) => {
                let balancers = self
                    .layout
                    .machines_with_role(MachineRole::LoadBalancer)
                    .map(|index| machine_name(self.layout, index));
                self.with_names(
                    Cause::NoLoadBalancer,
                    &join_names(&balancers.collect::<Vec<_>>(), self.lang),
                )
            }
            Some(Rule::NoRoute) => Cause::NoRoute.text(self.lang).into(),
            Some(Rule::StaleEndpoints) => Cause::StaleEndpoints.text(self.lang).into(),
            _ if !failed_backends.is_empty() => {
                let names = join_names(&failed_backends, self.lang);
                self.with_names(Cause::OnlyCopyOfData, &names)
            }
            _ => self
                .blocked_reason(app)
                .unwrap_or_else(|| super::rule(Rule::NoWorkingEndpoints, self.lang).into()),
        }
    }

    /// Explains what blocks the missing pods of an app.
    fn blocked_reason(&self, app: &WorkloadReport) -> Option<String> {
        let nodes = self
            .report
            .during_outage
            .cluster
            .nodes()
            .filter(|(_, node)| !node.powered);
        let powered_off: Vec<&str> = nodes.map(|(id, _)| node_name(self.report, id)).collect();
        match self
            .report
            .during_outage
            .blockers(app.workload)
            .last()?
            .rule
        {
            cluster::Rule::TerminationUnconfirmed => Some(self.with_names(
                Cause::ShutdownUnconfirmed,
                &join_names(&powered_off, self.lang),
            )),
            cluster::Rule::VolumeNodeAffinityConflict => {
                let node = *self.report.before.running_nodes(app.workload).first()?;
                let machine = self
                    .layout
                    .machines_with_role(MachineRole::Node)
                    .nth(node.index())?;
                let site = self.layout.site(machine)?;
                Some(self.with_names(Cause::VolumeNodeAffinity, site))
            }
            cluster::Rule::TaintTolerated => Some(Cause::TaintTolerated.text(self.lang).into()),
            _ => None,
        }
    }

    fn with_names(&self, cause: Cause, names: &str) -> String {
        fill(cause.text(self.lang), &[("names", names)])
    }
}
