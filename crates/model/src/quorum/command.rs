//! The commands of the quorum model.

use super::placement::{Domains, MemberId, Members};
use serde::{Deserialize, Serialize};

/// A failure, client request or administrative action.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Command {
    /// These domains fail at the same time.
    Fail(Domains),
    /// These domains recover, along with their members.
    Repair(Domains),
    /// A client writes through a member.
    Write {
        /// The member that receives the request.
        via: MemberId,
        /// The members that receive the entry before the next command. `None` means all that the
        /// leader can reach. With fewer than a quorum, the entry is replicated but not committed.
        replicate_to: Option<Members>,
    },
    /// `etcdctl move-leader`.
    MoveLeader(MemberId),
}
