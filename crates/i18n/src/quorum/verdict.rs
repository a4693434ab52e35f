//! The verdict on the cluster: which members accept writes, and what quorum requires.

use super::messages::{Changed, StatusText};
use super::{TemplateArgs, placement_name};
use crate::template::fill;
use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::quorum::Preset;
use tsunagu_model::quorum::{Domains, Members, VoteCount, World, fault_tolerance};

/// Reports whether and where writes are accepted, and why.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let votes = world.votes();
    let voters = world.placement().voters();
    let render = |status: StatusText, members: Members, count: usize| {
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

    let connected = votes.connected.len();
    let alive = votes.connected.union(votes.isolated);
    let (summary, reason) = if world.leader().is_some() {
        let spare = connected + fault_tolerance(votes.total) - votes.total;
        let margin = match spare {
            0 => render(StatusText::NoMargin, Members::EMPTY, 0),
            _ => render(StatusText::Margin, Members::EMPTY, spare),
        };
        match (votes.isolated.is_empty(), connected == votes.total) {
            (false, _) => {
                let writable = voters
                    .iter()
                    .filter(|&id| world.endpoint(id).writes)
                    .collect();
                (
                    render(StatusText::SomeWritable, writable, 0),
                    render(StatusText::StaleReads, votes.isolated, 0),
                )
            }
            (true, true) => (render(StatusText::Healthy, voters, connected), margin),
            (true, false) => (
                render(StatusText::WritesContinue, voters, connected),
                margin,
            ),
        }
    } else if alive.is_empty() {
        (
            render(StatusText::AllDown, voters, 0),
            render(StatusText::SharedDependency, voters, 0),
        )
    } else if connected >= votes.needed {
        (
            render(StatusText::StaleLogs, voters, connected),
            render(StatusText::StaleReads, alive, 0),
        )
    } else if alive.len() >= votes.needed {
        (
            render(StatusText::Partitioned, voters, alive.len()),
            render(StatusText::ConnectivityCounts, voters, 0),
        )
    } else {
        (
            render(StatusText::WritesStop, voters, alive.len()),
            render(StatusText::StaleReads, alive, 0),
        )
    };

    if !world.split_brain_leaders().is_empty() {
        let summary = render(StatusText::SplitBrain, voters, 0);
        return Verdict {
            tone: Tone::Danger,
            summary,
            reason: String::new(),
        };
    }
    let tone = if world.leader().is_some() {
        Tone::Success
    } else {
        Tone::Danger
    };
    Verdict {
        tone,
        summary,
        reason,
    }
}

/// Like `verdict`, after switching to another placement with the same failures. The reason compares
/// the two placements.
#[must_use]
pub fn verdict_after_change(before: (Preset, &World), now: &World, lang: Lang) -> Verdict {
    let (preset, before) = before;
    let mut verdict = verdict(now, lang);
    let (needed_before, needed) = (before.votes().needed, now.votes().needed);
    let reason = match (before.leader(), now.leader()) {
        (None, Some(_)) => Changed::WritesContinue,
        (Some(_), None) if needed > needed_before => Changed::MoreNeeded,
        (Some(_), None) => Changed::WritesStop,
        _ => return verdict,
    };

    let args = TemplateArgs {
        other: placement_name(preset, lang),
        needed_before,
        needed,
        ..TemplateArgs::default()
    };
    verdict.reason = args.fill(reason.text(lang), now, lang);
    verdict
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

/// Introduces the voting members and their leader.
#[must_use]
pub fn intro(world: &World, lang: Lang) -> String {
    let args = TemplateArgs {
        members: world.placement().voters(),
        leader: world.leader(),
        ..TemplateArgs::default()
    };
    args.fill(StatusText::Intro.text(lang), world, lang)
}
