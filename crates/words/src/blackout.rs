//! Sentences about [`tsunagu_lessons::blackout`]. What a model of the three says is told in its own words.

mod lines;
mod runbook;
mod sentences;
mod verdict;

pub use crate::volume::Verdict;
pub use runbook::step;
pub use sentences::{Label, Losses};
pub use verdict::{again, calm, service, verdict};

use crate::Lang;
use crate::cluster::length;
use crate::fill::{fill, list};
use sentences::{Joint, Phrase, Reason, Refused, Who};
use tsunagu_lessons::blackout::{Answer, App, Back, Layout, ModelEvent, Moment, Refusal, Rule, World};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::quorum::Domains;

/// Describes an event, using the messages of the model that emitted it.
#[must_use]
pub fn moment(world: &World, moment: &Moment, lang: Lang) -> String {
    // Deleted objects keep their names in the final state.
    let Some(Answer { end, .. }) = world.answer() else { return String::new() };
    match &moment.event {
        ModelEvent::Quorum(event) => crate::quorum::event(&end.quorum, event, lang),
        ModelEvent::Cluster(event) => crate::cluster::event(&end.cluster, event, lang),
        ModelEvent::Sandbox(event) => crate::sandbox::event(&end.sandbox, event, lang),
    }
}

/// Explains why the outage scenario was rejected.
#[must_use]
pub fn refusal(refusal: &Refusal, lang: Lang) -> String {
    match refusal {
        Refusal::UnknownDomain { name } => {
            fill(Refused::UnknownDomain.text(lang), &[("name", name.as_deref().unwrap_or("?"))])
        }
        Refusal::NothingLost => Refused::NothingLost.text(lang).to_string(),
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
    Who::Fate.text(lang)
}

/// Formats the time until something recovers.
fn back(back: Back, lang: Lang) -> String {
    let told = |joint: Joint, from, to| {
        fill(joint.text(lang), &[("from", &length(from, lang)), ("to", &length(to, lang))])
    };
    match back {
        Back::Kept => Joint::Kept.text(lang).to_string(),
        Back::Between(from, to) if from == to => told(Joint::After, from, to),
        Back::Between(from, to) => told(Joint::Between, from, to),
        Back::Perhaps(from) => told(Joint::Perhaps, from, from),
        Back::Never => Joint::Never.text(lang).to_string(),
    }
}

/// Describes the outage scenario: what fails, and for how long.
#[must_use]
pub fn question(world: &World, answer: &Answer, lang: Lang) -> String {
    let lost = domains(world.layout(), answer.question.lost, lang);
    let (says, time) = match answer.question.lasts {
        Some(time) => (Phrase::LostFor, length(time, lang)),
        None => (Phrase::LostForGood, String::new()),
    };
    fill(says.text(lang), &[("lost", &lost), ("time", &time)])
}

/// Renders the full report: the scenario, then each finding with its reasons.
#[must_use]
pub fn answer(world: &World, lang: Lang) -> Vec<String> {
    let Some(answer) = world.answer() else { return Vec::new() };
    let mut told = vec![question(world, answer, lang)];
    told.extend(lines::lines(world, answer, lang));
    told
}

fn machine(layout: &Layout, at: usize) -> &str {
    layout.machines().get(at).map_or("?", |machine| machine.name.as_str())
}

fn node_name(answer: &Answer, id: NodeId) -> &str {
    answer.end.cluster.node(id).map_or("?", |node| node.spec.name.as_str())
}

fn listed(names: &[&str], lang: Lang) -> String {
    match names {
        [] => Joint::Nowhere.text(lang).to_string(),
        names => list(names, Joint::Comma.text(lang), Joint::And.text(lang)),
    }
}

/// Lists each node once, with a count if it occurs more than once.
fn nodes(answer: &Answer, ids: &[NodeId], lang: Lang) -> String {
    let names: Vec<&str> = ids.iter().map(|&id| node_name(answer, id)).collect();
    let names = counted(&names);
    listed(&names.iter().map(String::as_str).collect::<Vec<_>>(), lang)
}

fn counted(names: &[&str]) -> Vec<String> {
    let first = names.iter().enumerate().filter(|(at, name)| !names[..*at].contains(name));
    let told = first.map(|(_, name)| match names.iter().filter(|other| *other == name).count() {
        1 => name.to_string(),
        count => format!("{name} ×{count}"),
    });
    told.collect()
}

fn domains(layout: &Layout, ids: Domains, lang: Lang) -> String {
    let named = layout.domains().iter().enumerate();
    let all = named.filter(|(at, _)| ids.iter().any(|id| id.index() == *at));
    let names: Vec<&str> = all.map(|(_, domain)| &*domain.name).collect();
    listed(&names, lang)
}

fn works<'a>(answer: &'a Answer, app: &App) -> &'a str {
    answer.end.cluster.workload(app.workload).map_or("?", |work| Name::as_str(work.name()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_text_is_of_its_own() {
        let named = |one: &dyn std::fmt::Debug| format!("{one:?}");
        for (rule, reason) in Rule::ALL.iter().zip(Reason::ALL) {
            assert_eq!(named(rule), named(reason));
        }
    }
}
