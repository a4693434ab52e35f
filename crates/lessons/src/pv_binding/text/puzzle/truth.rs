//! The [conditions](crate::truth) of the verdicts and hints of the puzzle.

use super::{Answer, HintText, Question, Reason, sentences};
use crate::pv_binding::puzzle::Puzzle;
use crate::pv_binding::static_provisioning::{Field, Request, VOLUMES};
use crate::pv_binding::text::truth::Cluster;
use crate::pv_binding::{RESTORED_VOLUME, UserAction};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;

/// Evaluates the sentences of the verdict.
#[must_use]
pub fn check(puzzle: &Puzzle) -> Vec<Check> {
    let ((question, answer, reason), request) = (sentences(puzzle.round), puzzle.round.request());
    match puzzle.bet() {
        None => vec![question.check(&request)],
        Some(_) => vec![answer.check(&request), reason.check(&request)],
    }
}

impl Statement<Request> for Question {
    fn is_true(self, request: &Request) -> bool {
        let size = request.size.as_str();
        match self {
            Question::OmittedClass => {
                request.omits_class() && VOLUMES[RESTORED_VOLUME].class.is_none()
            }
            Question::SmallestFit => {
                (size, request.storage_class()) == ("15Gi", Some("manual"))
                    && request.shelf.iter().all(|&it| VOLUMES[it].size != size)
            }
            Question::Units => size == "10Gi",
            Question::WrongNode => (size, request.value_of(Field::Node)) == ("5Gi", "node-b"),
        }
    }
}

impl Statement<Request> for Answer {
    fn is_true(self, request: &Request) -> bool {
        let cluster = Cluster::with(request.clone());
        let chosen = cluster.chosen.map(|it| (it.name, it.size));
        match self {
            Answer::OmittedClass => cluster.is_provisioned() && cluster.is_running,
            Answer::SmallestFit => chosen == Some(("pv-4", "20Gi")),
            Answer::Units => cluster.is_too_small(&VOLUMES[0]) && chosen == Some(("pv-4", "20Gi")),
            Answer::WrongNode => chosen == Some(("pv-1", "10G")) && !cluster.is_running,
        }
    }
}

impl Statement<Request> for Reason {
    fn is_true(self, request: &Request) -> bool {
        let with = |field, value| {
            let mut request = request.clone();
            request.apply(&UserAction::select(field, value));
            Cluster::with(request)
        };
        let cluster = Cluster::with(request.clone());
        match self {
            Reason::OmittedClass => {
                request.storage_class() == Some("standard")
                    && with(Field::Class, "\"\"").has_restored_volume()
            }
            Reason::SmallestFit => cluster.chosen == cluster.smallest_match(),
            Reason::Units => {
                let bytes = (request.quantity().ok()).and_then(|it| it.value());
                let sizes = bytes.zip(VOLUMES[0].quantity().value());
                sizes.is_some_and(|(asked, offered)| 100 * offered / asked == 93)
            }
            Reason::WrongNode => {
                let delayed = with(Field::Binding, "WaitForFirstConsumer");
                !request.waits_for_consumer() && delayed.chosen.is_some_and(|it| it.name == "pv-4")
            }
        }
    }
}

impl Suggestion<Option<Puzzle>> for HintText {
    fn is_true(self, before: &Option<Puzzle>, after: &Option<Puzzle>) -> bool {
        match (self, before, after) {
            (HintText::Bet, Some(before), Some(after)) => {
                before.round == after.round && before.bets.len() < after.bets.len()
            }
            (HintText::NextRound, Some(before), Some(after)) => {
                let [old, new] = [before, after].map(|it| it.round.request());
                old.shelf == new.shelf && old != new
            }
            (HintText::Restart, _, Some(after)) => after.bets.is_empty(),
            _ => false,
        }
    }
}
