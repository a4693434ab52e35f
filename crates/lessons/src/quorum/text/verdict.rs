//! The verdict on the cluster: which members accept writes, and what quorum requires.

use super::messages::{ComparisonText, StatusText};
use super::{TemplateArgs, placement_name};
use crate::Verdict;
use crate::quorum::Preset;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_model::quorum::{DomainId, Domains, Rejection, VoteCount, World};

/// Reports whether and where writes are accepted, and why.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let (tone, [summary, reason]) = explain(world);
    let render = |status: StatusText| arguments(status, world).fill(status.text(lang), world, lang);
    Verdict {
        tone,
        summary: render(summary),
        reason: render(reason),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
pub(super) fn explain(world: &World) -> (Tone, [StatusText; 2]) {
    let votes = world.votes();
    let (connected, running) = (votes.connected.len(), world.voters_up().len());
    if world.leader().is_some() {
        let sentences = if !votes.isolated.is_empty() {
            [StatusText::SomeWritable, StatusText::StaleReads]
        } else if connected == votes.total {
            [StatusText::Healthy, failure_margin(world)]
        } else {
            [StatusText::WritesContinue, failure_margin(world)]
        };
        return (Tone::Success, sentences);
    }
    let sentences = if running == 0 {
        [StatusText::AllDown, StatusText::SharedDependency]
    } else if connected >= votes.needed {
        [StatusText::StaleLogs, StatusText::StaleReads]
    } else if running >= votes.needed {
        [StatusText::Partitioned, StatusText::ConnectivityCounts]
    } else {
        [StatusText::WritesStop, StatusText::StaleReads]
    };
    (Tone::Danger, sentences)
}

/// Returns the message that reports how many more voting members can fail. All that are running
/// must reach the leader.
fn failure_margin(world: &World) -> StatusText {
    let votes = world.votes();
    let reach = world.reachability();
    let followers = (votes.connected).difference(world.leader().into_iter().collect());
    let has_successor = (followers.iter())
        .any(|id| reach.reachable_from(id).intersection(followers).len() >= votes.needed);
    match (votes.connected.len() == votes.total, spare_votes(votes)) {
        (true, 0) => StatusText::ToleratesNone,
        (false, 0) => StatusText::NoMargin,
        _ if !has_successor => StatusText::DependsOnLeader,
        (true, 1) => StatusText::ToleratesOne,
        (true, _) => StatusText::ToleratesMany,
        (false, _) => StatusText::Margin,
    }
}

fn spare_votes(votes: VoteCount) -> usize {
    votes.connected.len().saturating_sub(votes.needed)
}

/// Returns the members and the numbers that a sentence of a [`verdict`] names.
pub(super) fn arguments(status: StatusText, world: &World) -> TemplateArgs<'static> {
    let votes = world.votes();
    let members = match (status, world.leader()) {
        (StatusText::SomeWritable, _) => votes.connected,
        (StatusText::StaleReads, Some(_)) => votes.isolated,
        _ => world.voters_up(),
    };
    let count = match status {
        StatusText::ToleratesMany | StatusText::Margin => spare_votes(votes),
        _ => members.len(),
    };
    TemplateArgs {
        domains: world.failed(),
        members,
        leader: world.leader(),
        count: count as u32,
        total: votes.total,
        needed: votes.needed,
        ..TemplateArgs::default()
    }
}

/// Like [`verdict`], for when the reader has switched placements. `before` is the previous
/// placement and its cluster, and `now` is the new cluster, to which the same failures have been
/// applied.
///
/// The verdict's reason says that the failures were replayed, and how the placements compare.
#[must_use]
pub fn verdict_after_change(before: (Preset, &World), now: &World, lang: Lang) -> Verdict {
    let (preset, before) = before;
    let verdict = verdict(now, lang);
    let render = |text: ComparisonText| {
        let (world, domains) = match text {
            ComparisonText::Dropped => (before, failed_only_in(before, now)),
            _ => (now, now.failed()),
        };
        let args = TemplateArgs {
            domains,
            name: placement_name(preset, lang),
            needed_before: before.votes().needed,
            needed: now.votes().needed,
            ..TemplateArgs::default()
        };
        args.fill(text.text(lang), world, lang)
    };
    let comparison = compare(before, now).map_or(verdict.reason, render);
    let reason = if now.failed().is_empty() {
        comparison
    } else {
        [render(ComparisonText::Replayed), comparison].join(Punctuation::Space.text(lang))
    };
    Verdict { reason, ..verdict }
}

/// Names the failed domains that the new placement lacks, if any. Otherwise, compares the two
/// placements if they have the same failures, and only one of them accepts writes.
pub(super) fn compare(before: &World, now: &World) -> Option<ComparisonText> {
    let is_quorum_larger = now.votes().needed > before.votes().needed;
    Some(match (before.leader(), now.leader()) {
        _ if !failed_only_in(before, now).is_empty() => ComparisonText::Dropped,
        // A failure has come back that the previous placement lacked.
        _ if before.failed().len() != now.failed().len() => return None,
        (None, Some(_)) => ComparisonText::PreviouslyStopped,
        (Some(_), None) if is_quorum_larger => ComparisonText::MoreNeeded,
        (Some(_), None) => ComparisonText::PreviouslyContinued,
        _ => return None,
    })
}

/// Returns the failed domains of `world` that the placement of `other` lacks.
fn failed_only_in(world: &World, other: &World) -> Domains {
    let is_missing = |&id: &DomainId| {
        let domain = world.placement().domain(id);
        domain.is_some_and(|domain| other.placement().domain_named(&domain.name).is_none())
    };
    world.failed().iter().filter(is_missing).collect()
}

/// Reports a rejected command, with the rationale for its rule.
#[must_use]
pub fn rejected(world: &World, rejection: &Rejection, lang: Lang) -> Verdict {
    Verdict {
        tone: Tone::Plain,
        summary: super::rejection(world, rejection, lang),
        reason: super::rule(rejection.rule(), lang).into(),
    }
}

/// Summarizes the smallest set of failures that stops all writes.
#[must_use]
pub fn smallest_cut_label(world: &World, lang: Lang) -> String {
    let cuts = world.placement().smallest_cuts(Domains::EMPTY);
    let cut = cuts.first().copied().unwrap_or_default();
    let status = if cut.len() > 1 {
        StatusText::MultipleFailures
    } else {
        StatusText::SingleFailure
    };
    let args = TemplateArgs {
        domains: cut,
        count: cut.len() as u32,
        ..TemplateArgs::default()
    };
    args.fill(status.text(lang), world, lang)
}

/// Formats the quorum size.
#[must_use]
pub fn quorum_label(votes: VoteCount, lang: Lang) -> String {
    fill(
        StatusText::Needed.text(lang),
        &[("needed", &votes.needed.to_string())],
    )
}
