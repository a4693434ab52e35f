//! Quorum arithmetic.
//!
//! The quorum size depends on the configured voting members, not the running ones, so it does not
//! shrink when members fail. Source: etcd-io/raft `quorum/majority.go`.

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
