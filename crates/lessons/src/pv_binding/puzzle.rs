//! The puzzle of the `pv-binding` figure. In each round, the reader bets which PV a PVC gets from
//! the same shelf.

use super::UserAction;
use super::static_provisioning::{Field, MatchResult, RULES, Request, VolumeMatch};
use alloc::vec::Vec;
use strum::VariantArray;
use tsunagu_model::variants;

/// The indexes in [`VOLUMES`](super::static_provisioning::VOLUMES) of the PVs on the shelf.
pub const SHELF: &[usize] = &[0, 1, 5, 3, 4];

/// The action that opens the first round.
pub const START: UserAction = UserAction::NextRound;

/// What a PVC can get: the PV with this index, or `None` for a new one.
pub type Pick = Option<usize>;

/// A round, named for its surprise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Round {
    /// A PVC without `storageClassName` gets a new, empty PV.
    OmittedClass,
    /// The smallest PV that is large enough is bound whole.
    SmallestFit,
    /// 10G is less than 10Gi.
    Units,
    /// `Immediate` binds a PV on another node than the pod's.
    WrongNode,
}

impl Round {
    /// All rounds, in order.
    pub const ALL: [Round; 4] = variants();

    /// Returns the PVC and the pod of this round.
    #[must_use]
    pub fn request(self) -> Request {
        let (size, field) = match self {
            Round::OmittedClass => ("5Gi", Some((Field::Class, ""))),
            Round::SmallestFit => ("15Gi", None),
            Round::Units => ("10Gi", None),
            Round::WrongNode => ("5Gi", Some((Field::Node, "node-b"))),
        };
        let mut request = Request {
            shelf: SHELF,
            size: size.into(),
            ..Request::default()
        };
        if let Some((field, value)) = field {
            request.apply(&UserAction::select(field, value));
        }
        request
    }

    /// Returns the wrong bet that the round invites.
    #[must_use]
    pub const fn tempting_bet(self) -> Pick {
        match self {
            Round::OmittedClass => Some(super::RESTORED_VOLUME),
            Round::SmallestFit => None,
            Round::Units => Some(0),
            Round::WrongNode => Some(3),
        }
    }

    /// Returns whether a bet is right.
    #[must_use]
    pub fn is_won_by(self, bet: Pick) -> bool {
        self.request().evaluate().bound_volume() == bet
    }
}

/// How far the reader has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Puzzle {
    /// The round that is shown.
    pub round: Round,
    /// The bet of each round so far. That of the current round is missing until it is made.
    pub bets: Vec<Pick>,
}

impl Puzzle {
    /// Returns the puzzle after these actions, or `None` if the reader edits the PVC instead. That
    /// follows the last round, and is also where actions lead that lack the [`START`].
    #[must_use]
    pub fn after(actions: &[UserAction]) -> Option<Puzzle> {
        let (mut bets, mut round) = (Vec::new(), 0);
        for action in actions.strip_prefix(&[START])? {
            match action {
                UserAction::Bet(pick) => bets.push(*pick),
                UserAction::NextRound => round += 1,
                _ => return None,
            }
        }
        let round = *Round::ALL.get(round)?;
        Some(Puzzle { round, bets })
    }

    /// Returns the bet of the current round, once it is made.
    #[must_use]
    pub fn bet(&self) -> Option<Pick> {
        self.bets.get(self.round as usize).copied()
    }

    /// Returns the actions that the reader can take.
    #[must_use]
    pub fn controls(&self) -> Vec<UserAction> {
        let picks = SHELF.iter().copied().map(Some).chain([None]);
        match self.bet() {
            None => picks.map(UserAction::Bet).collect(),
            Some(_) => [UserAction::NextRound].into(),
        }
    }
}

/// Returns the indexes of the PVs that drop out, in groups that fail the same rule. The groups are
/// in the order in which the rules are checked. The last has the PVs that match, but rank lower.
#[must_use]
pub fn eliminations(result: &MatchResult) -> Vec<Vec<usize>> {
    let group = |is_in: &dyn Fn(VolumeMatch) -> bool| {
        Vec::from_iter((0..result.matches.len()).filter(|&index| is_in(result.matches[index])))
    };
    let mismatches = RULES.map(|rule| group(&|it| it == VolumeMatch::Mismatch(rule)));
    let outranked = group(&|it| matches!(it, VolumeMatch::Outranked(_)));
    let groups = mismatches.into_iter().chain([outranked]);
    groups.filter(|group| !group.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn each_round_has_another_answer_than_the_tempting_one() {
        let answers = Round::ALL.map(|round| round.request().evaluate().bound_volume());
        assert_eq!(answers, [None, Some(3), Some(3), Some(0)]);
        assert!(Round::ALL.iter().all(|it| !it.is_won_by(it.tempting_bet())));
    }

    #[test]
    fn the_pvs_drop_out_by_reservation_size_class_and_rank() {
        let groups = eliminations(&Round::Units.request().evaluate());
        assert_eq!(groups, [vec![4], vec![0], vec![1], vec![5]]);
    }
}
