//! The verdict while the members elect a leader.

use crate::Verdict;
use crate::quorum::Phase;
use crate::truth::{Check, Statement};
use alloc::vec::Vec;
use tsunagu_i18n::{Lang, Tone, texts};

texts! {
    /// The sentences of the verdict.
    enum Message {
        Electing: "リーダーがいないので、選挙をしている。", "There is no leader, so the members elect one.";
        WritesWait: "その間、書き込みは待たされる。", "Meanwhile, the writes wait.";
    }
}

/// Returns the verdict on a phase, if that [is an election](Phase::is_electing).
#[must_use]
pub fn verdict(phase: &Phase, lang: Lang) -> Option<Verdict> {
    phase.is_electing().then(|| Verdict {
        tone: Tone::Plain,
        summary: Message::Electing.text(lang).into(),
        reason: Message::WritesWait.text(lang).into(),
    })
}

/// Evaluates the [conditions](crate::truth) of the [`verdict`], if there is one.
#[must_use]
pub fn check(phase: &Phase) -> Option<Vec<Check>> {
    let checks = || Message::ALL.iter().map(|it| it.check(phase)).collect();
    phase.is_electing().then(checks)
}

impl Statement<Phase> for Message {
    fn is_true(self, phase: &Phase) -> bool {
        let world = &phase.world;
        match self {
            Message::Electing => !world.electable(&world.reachability()).is_empty(),
            Message::WritesWait => phase.committer().is_none(),
        }
    }
}
