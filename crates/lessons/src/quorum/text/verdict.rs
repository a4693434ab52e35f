//! The verdict on the cluster: which members accept writes, and what quorum requires.

use super::messages::{ComparisonText, StatusText};
use super::{TemplateArgs, placement_name};
use crate::Verdict;
use crate::quorum::Preset;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_model::quorum::{
    DomainId, Domains, Members, Rejection, VoteCount, World, fault_tolerance,
};

/// Reports whether and where writes are accepted, and why.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let votes = world.votes();
    let voters = world.placement().voters();
    let render_with_count = |status: StatusText, members: Members, count: usize| {
        let args = TemplateArgs {
            domains: world.failed(),
            members,
            count: count as u32,
            total: votes.total,
            needed: votes.needed,
            ..TemplateArgs::default()
        };
        args.fill(status.text(lang), world, lang)
    };
    let render =
        |status: StatusText, members: Members| render_with_count(status, members, members.len());

    let connected = votes.connected.len();
    if world.leader().is_some() {
        let (margin, spare) = failure_margin(votes);
        let margin = render_with_count(margin, Members::EMPTY, spare);
        let (summary, reason) = if !votes.isolated.is_empty() {
            (
                render(StatusText::SomeWritable, votes.connected),
                render(StatusText::StaleReads, votes.isolated),
            )
        } else if connected == votes.total {
            (
                render_with_count(StatusText::Healthy, voters, connected),
                margin,
            )
        } else {
            (
                render_with_count(StatusText::WritesContinue, voters, connected),
                margin,
            )
        };
        return Verdict {
            tone: Tone::Success,
            summary,
            reason,
        };
    }

    let running = votes.connected.union(votes.isolated);
    let (summary, reason) = if running.is_empty() {
        (StatusText::AllDown, StatusText::SharedDependency)
    } else if connected >= votes.needed {
        (StatusText::StaleLogs, StatusText::StaleReads)
    } else if running.len() >= votes.needed {
        (StatusText::Partitioned, StatusText::ConnectivityCounts)
    } else {
        (StatusText::WritesStop, StatusText::StaleReads)
    };
    Verdict {
        tone: Tone::Danger,
        summary: render(summary, running),
        reason: render(reason, running),
    }
}

/// Returns the message that reports how many more voting members can fail, and that number. The
/// cluster must have a leader.
fn failure_margin(votes: VoteCount) -> (StatusText, usize) {
    let unavailable = votes.total - votes.connected.len();
    let spare = fault_tolerance(votes.total) - unavailable;
    let message = match (unavailable, spare) {
        (0, 0) => StatusText::ToleratesNone,
        (0, 1) => StatusText::ToleratesOne,
        (0, _) => StatusText::ToleratesMany,
        (_, 0) => StatusText::NoMargin,
        _ => StatusText::Margin,
    };
    (message, spare)
}

/// Like [`verdict`], for when the reader has switched placements. `before` is the previous
/// placement and its cluster, and `now` is the new cluster, to which the same failures have been
/// applied.
///
/// The verdict's reason says that the failures were replayed. If the new placement lacks a domain
/// that had failed, it names that domain. Otherwise, it compares the two placements if only one of
/// them accepts writes.
#[must_use]
pub fn verdict_after_change(before: (Preset, &World), now: &World, lang: Lang) -> Verdict {
    let (preset, before) = before;
    let verdict = verdict(now, lang);
    let args = TemplateArgs {
        domains: now.failed(),
        name: placement_name(preset, lang),
        needed_before: before.votes().needed,
        needed: now.votes().needed,
        ..TemplateArgs::default()
    };
    let render = |text: ComparisonText| args.fill(text.text(lang), now, lang);
    let is_dropped = |&id: &DomainId| {
        let domain = before.placement().domain(id);
        domain.is_some_and(|domain| now.placement().domain_named(&domain.name).is_none())
    };
    let dropped = TemplateArgs {
        domains: before.failed().iter().filter(is_dropped).collect(),
        ..TemplateArgs::default()
    };
    let comparison = match (before.leader(), now.leader()) {
        _ if !dropped.domains.is_empty() => {
            dropped.fill(ComparisonText::Dropped.text(lang), before, lang)
        }
        (None, Some(_)) => render(ComparisonText::PreviouslyStopped),
        (Some(_), None) if args.needed > args.needed_before => render(ComparisonText::MoreNeeded),
        (Some(_), None) => render(ComparisonText::PreviouslyContinued),
        _ => verdict.reason,
    };
    let reason = if now.failed().is_empty() {
        comparison
    } else {
        [render(ComparisonText::Replayed), comparison].join(Punctuation::Space.text(lang))
    };
    Verdict { reason, ..verdict }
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
