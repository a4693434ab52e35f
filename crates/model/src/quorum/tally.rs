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
pub const fn fault_tolerance(voters: usize) -> usize {
    voters.saturating_sub(quorum(voters))
}

/// Returns the smallest number of failures that loses quorum.
#[must_use]
pub const fn blocking_failures(voters: usize) -> usize {
    voters + 1 - quorum(voters)
}

/// The result of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteResult {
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
pub fn vote_result(voters: Members, yes: Members, no: Members) -> VoteResult {
    let yes = yes.intersection(voters).len();
    let no = no.intersection(voters).len();
    if voters.is_empty() || yes >= quorum(voters.len()) {
        VoteResult::Won
    } else if voters.len() - no < quorum(voters.len()) {
        VoteResult::Lost
    } else {
        VoteResult::Pending
    }
}

/// Returns the result of a vote under joint consensus, which needs a quorum of both the old and the
/// new members. The Raft library supports this, but etcd changes one member at a time and does not
/// use it.
#[must_use]
pub fn joint_vote_result(old: Members, new: Members, yes: Members, no: Members) -> VoteResult {
    match (vote_result(old, yes, no), vote_result(new, yes, no)) {
        (VoteResult::Won, VoteResult::Won) => VoteResult::Won,
        (VoteResult::Lost, _) | (_, VoteResult::Lost) => VoteResult::Lost,
        _ => VoteResult::Pending,
    }
}
