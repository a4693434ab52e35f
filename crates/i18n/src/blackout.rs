//! Messages for [`tsunagu_lessons::blackout`]. Events of the three underlying models use the
//! messages of those models.

mod lines;
mod messages;
pub mod request_path;
mod runbook;
mod verdict;

pub use messages::{Hint, Label};
pub use runbook::{runbook, step};
pub use verdict::{availability_label, cause_label, initial_verdict, recovery_label, verdict};

use crate::Lang;
use crate::cluster::format_duration;
use crate::template::{fill, list};
use messages::{ActorName, Fragment, Phrase, Reason, RejectionText};
use tsunagu_lessons::blackout::{
    Layout, ModelEvent, OutageReport, Recovery, Rejection, Rule, TimedEvent, WorkloadReport, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::quorum::Domains;

/// Describes an event, using the messages of the model that emitted it. Returns an empty string if
/// no outage has been simulated.
#[must_use]
pub fn event(world: &World, timed_event: &TimedEvent, lang: Lang) -> String {
    // Deleted objects keep their names in the final state.
    let Some(OutageReport { end, .. }) = world.report() else {
        return String::new();
    };
    match &timed_event.event {
        ModelEvent::Quorum(event) => crate::quorum::event(&end.quorum, event, lang),
        ModelEvent::Cluster(event) => crate::cluster::event(&end.cluster, event, lang),
        ModelEvent::Sandbox(event) => crate::sandbox::event(&end.sandbox, event, lang),
    }
}

/// Explains why the outage scenario was rejected.
#[must_use]
pub fn rejection(rejection: &Rejection, lang: Lang) -> String {
    match rejection {
        Rejection::UnknownDomain { name } => fill(
            RejectionText::UnknownDomain.text(lang),
            &[("name", name.as_deref().unwrap_or("?"))],
        ),
        Rejection::NoFailedDomains => RejectionText::NoFailedDomains.text(lang).to_string(),
    }
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    Reason::ALL[rule as usize].text(lang)
}

// There is one text per rule. The test below checks that the order matches.
const _: () = assert!(Reason::ALL.len() == Rule::ALL.len());

/// Returns the name of the actor that causes an outage.
#[must_use]
pub fn actor(lang: Lang) -> &'static str {
    ActorName::Outage.text(lang)
}

/// Formats the time until something recovers.
fn recovery_time(recovery: Recovery, lang: Lang) -> String {
    let render = |fragment: Fragment, from, to| {
        fill(
            fragment.text(lang),
            &[
                ("from", &format_duration(from, lang)),
                ("to", &format_duration(to, lang)),
            ],
        )
    };
    match recovery {
        Recovery::Unaffected => Fragment::Unaffected.text(lang).to_string(),
        Recovery::Between(from, to) if from == to => render(Fragment::After, from, to),
        Recovery::Between(from, to) => render(Fragment::Between, from, to),
        Recovery::Uncertain(from) => render(Fragment::Uncertain, from, from),
        Recovery::Never => Fragment::Never.text(lang).to_string(),
    }
}

/// Describes the outage scenario: what fails, and for how long.
#[must_use]
pub fn scenario(world: &World, report: &OutageReport, lang: Lang) -> String {
    let failed = domain_list(world.layout(), report.outage.failed, lang);
    let (phrase, time) = match report.outage.duration {
        Some(time) => (Phrase::LostFor, format_duration(time, lang)),
        None => (Phrase::LostPermanently, String::new()),
    };
    fill(phrase.text(lang), &[("domains", &failed), ("time", &time)])
}

/// Renders the full report: the scenario, then each finding with its reasons.
#[must_use]
pub fn report(world: &World, lang: Lang) -> Vec<String> {
    let Some(report) = world.report() else {
        return Vec::new();
    };
    let mut output = vec![scenario(world, report, lang)];
    output.extend(lines::findings(world, report, lang));
    output
}

fn machine_name(layout: &Layout, index: usize) -> &str {
    layout
        .machines()
        .get(index)
        .map_or("?", |machine| machine.name.as_str())
}

fn node_name(report: &OutageReport, id: NodeId) -> &str {
    report
        .end
        .cluster
        .node(id)
        .map_or("?", |node| node.spec.name.as_str())
}

fn join_names(names: &[impl AsRef<str>], lang: Lang) -> String {
    if names.is_empty() {
        return Fragment::NoNode.text(lang).to_string();
    }
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    list(&names, lang)
}

/// Lists each node once, with a count if it occurs more than once.
fn node_list(report: &OutageReport, ids: &[NodeId], lang: Lang) -> String {
    let names: Vec<&str> = ids.iter().map(|&id| node_name(report, id)).collect();
    join_names(&with_counts(&names), lang)
}

/// Removes duplicate names, and appends a count to each name that occurred more than once.
fn with_counts(names: &[&str]) -> Vec<String> {
    let mut labels = Vec::new();
    for (index, name) in names.iter().enumerate() {
        if names[..index].contains(name) {
            continue;
        }
        labels.push(match names.iter().filter(|other| *other == name).count() {
            1 => name.to_string(),
            count => format!("{name} ×{count}"),
        });
    }
    labels
}

fn domain_list(layout: &Layout, ids: Domains, lang: Lang) -> String {
    let names: Vec<&str> = ids
        .iter()
        .filter_map(|id| layout.domains().get(id.index()))
        .map(|domain| &*domain.name)
        .collect();
    join_names(&names, lang)
}

fn workload_name<'a>(report: &'a OutageReport, app: &WorkloadReport) -> &'a str {
    report
        .end
        .cluster
        .workload(app.workload)
        .map_or("?", |workload| Name::as_str(workload.name()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_in_rule_order() {
        let debug_name = |value: &dyn std::fmt::Debug| format!("{value:?}");
        for (rule, reason) in Rule::ALL.iter().zip(Reason::ALL) {
            assert_eq!(debug_name(rule), debug_name(reason));
        }
    }
}
