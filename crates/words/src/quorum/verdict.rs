//! The verdict on the cluster: which members accept writes, and what quorum requires.

use super::sentences::{Changed, Stands};
use super::{Named, picture};
use crate::fill::fill;
use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::quorum::Text;
use tsunagu_model::quorum::{Domains, Members, Votes, World, tolerance};

/// Reports whether and where writes are accepted, and why.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let (votes, voters) = (world.votes(), world.placement().voters());
    let (all, needed) = (votes.all.to_string(), votes.needed.to_string());
    let say = |stands: Stands, members: Members, count: usize| {
        let named = Named {
            domains: world.failed(),
            members,
            count: count as u32,
            all: &all,
            needed: &needed,
            ..Named::default()
        };
        named.fill(stands.text(lang), world, lang)
    };
    let left = votes.together.len();
    let alive = votes.together.and(votes.apart);
    let (sentence, reason) = if world.leader().is_some() {
        let spare = left + tolerance(votes.all) - votes.all;
        let margin = match spare {
            0 => say(Stands::NoMargin, Members::EMPTY, 0),
            _ => say(Stands::Margin, Members::EMPTY, spare),
        };
        match (votes.apart.is_empty(), left == votes.all) {
            (false, _) => {
                let writes = voters.iter().filter(|&id| world.endpoint(id).writes).collect();
                (say(Stands::OnlyAt, writes, 0), say(Stands::OldReads, votes.apart, 0))
            }
            (true, true) => (say(Stands::Whole, voters, left), margin),
            (true, false) => (say(Stands::GoesOn, voters, left), margin),
        }
    } else if alive.is_empty() {
        (say(Stands::NoVote, voters, 0), say(Stands::WentWith, voters, 0))
    } else if left >= votes.needed {
        (say(Stands::Blocked, voters, left), say(Stands::OldReads, alive, 0))
    } else if alive.len() >= votes.needed {
        (say(Stands::Apart, voters, alive.len()), say(Stands::Together, voters, 0))
    } else {
        (say(Stands::Stops, voters, alive.len()), say(Stands::OldReads, alive, 0))
    };
    if !world.other_history().is_empty() {
        let sentence = say(Stands::TwoHistories, voters, 0);
        return Verdict { tone: Tone::Danger, sentence, reason: String::new() };
    }
    let tone = if world.leader().is_some() { Tone::Works } else { Tone::Danger };
    Verdict { tone, sentence, reason }
}

/// Like `verdict`, after switching to another placement with the same failures. The reason compares
/// the two placements.
#[must_use]
pub fn changed(before: (Text, &World), now: &World, lang: Lang) -> Verdict {
    let (text, before) = before;
    let mut verdict = verdict(now, lang);
    let (then, needed) = (before.votes().needed, now.votes().needed);
    let why = match (before.leader(), now.leader()) {
        (None, Some(_)) => Changed::GoesOn,
        (Some(_), None) if needed > then => Changed::MoreNeeded,
        (Some(_), None) => Changed::Stops,
        _ => return verdict,
    };
    let (then, needed) = (then.to_string(), needed.to_string());
    let named = Named { other: picture(text, lang), all: &then, needed: &needed, ..Named::default() };
    verdict.reason = named.fill(why.text(lang), now, lang);
    verdict
}

/// Summarizes the smallest set of failures that stops all writes.
#[must_use]
pub fn weakness(world: &World, lang: Lang) -> String {
    let cuts = world.placement().smallest_cuts(Domains::EMPTY);
    let cut = cuts.first().copied().unwrap_or_default();
    let stands = if cut.len() > 1 { Stands::WeakPoints } else { Stands::WeakPoint };
    let named = Named { domains: cut, count: cut.len() as u32, ..Named::default() };
    named.fill(stands.text(lang), world, lang)
}

/// Formats the quorum size.
#[must_use]
pub fn needed(votes: Votes, lang: Lang) -> String {
    fill(Stands::Needed.text(lang), &[("needed", &votes.needed.to_string())])
}

/// Introduces the voting members and their leader.
#[must_use]
pub fn began(world: &World, lang: Lang) -> String {
    let named = Named { members: world.placement().voters(), leader: world.leader(), ..Named::default() };
    named.fill(Stands::Began.text(lang), world, lang)
}
