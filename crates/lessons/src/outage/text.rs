//! Messages for [`crate::outage`].

mod impact;
pub mod inquiry;
mod messages;
pub mod request_path;
mod runbook;

pub use impact::impact;
pub use messages::Label;
pub use runbook::runbook;

use crate::outage::{Layout, OutageReport, Rule, WorkloadReport};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use messages::{Fragment, Reason};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::list;
use tsunagu_model::names::{Name, NodeId};

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    Reason::ALL[rule as usize].text(lang)
}

// There is one text per rule. The test below checks that the order matches.
const _: () = assert!(Reason::ALL.len() == Rule::ALL.len());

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
        let debug_name = |value: &dyn core::fmt::Debug| format!("{value:?}");
        for (rule, reason) in Rule::ALL.iter().zip(Reason::ALL) {
            assert_eq!(debug_name(rule), debug_name(reason));
        }
    }
}
