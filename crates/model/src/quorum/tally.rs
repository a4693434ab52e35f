//! Quorum arithmetic.
//!
//! The quorum size depends on the configured voting members, not the running ones, so it does not
//! shrink when members fail. Source: etcd-io/raft `quorum/majority.go` and `quorum/joint.go`.

use super::placement::Members;

/// Returns the quorum size for this many voting members: a strict majority.
#[must_use]
pub const fn quorum(voters: usize) -> usize {
    voters / 2 + 1
}

/// Returns how many members can fail without losing quorum. An even cluster size tolerates no more
/// failures than the odd size below it.
#[must_use]
pub const fn tolerance(voters: usize) -> usize {
    voters.saturating_sub(quorum(voters))
}

/// Returns the smallest number of failures that loses quorum.
#[must_use]
pub const fn blocking(voters: usize) -> usize {
    voters + 1 - quorum(voters)
}

/// The result of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tally {
    /// A quorum voted yes.
    Won,
    /// So many voted no that the missing votes cannot change the result.
    Lost,
    /// The result depends on the missing votes.
    Pending,
}

/// Returns the result of a vote among these members. An empty configuration wins, so that one half
/// of a joint configuration may be empty.
#[must_use]
pub fn tally(voters: Members, yes: Members, no: Members) -> Tally {
    let (yes, no) = (yes.within(voters).len(), no.within(voters).len());
    if voters.is_empty() || yes >= quorum(voters.len()) {
        Tally::Won
    } else if voters.len() - no < quorum(voters.len()) {
        Tally::Lost
    } else {
        Tally::Pending
    }
}

/// Returns the result of a vote under joint consensus, which needs a quorum of both the old and the
/// new members. The Raft library supports this, but etcd changes one member at a time and does not
/// use it.
#[must_use]
pub fn joint(old: Members, new: Members, yes: Members, no: Members) -> Tally {
    match (tally(old, yes, no), tally(new, yes, no)) {
        (Tally::Won, Tally::Won) => Tally::Won,
        (Tally::Lost, _) | (_, Tally::Lost) => Tally::Lost,
        _ => Tally::Pending,
    }
}
