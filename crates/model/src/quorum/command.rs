//! The commands of the quorum model.

use super::placement::{Dependencies, Domains, MemberId, Members};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// A failure, client request or administrative action.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Command {
    /// These domains fail at the same time.
    Fail(Domains),
    /// These domains recover, along with the members that still have their data.
    Repair(Domains),
    /// A member permanently loses its data.
    LoseDisk(MemberId),
    /// A client writes through a member.
    Write {
        /// The member that receives the request.
        via: MemberId,
        /// The members that receive the entry before the next command. `None` means all that the
        /// leader can reach. With fewer than a quorum, the entry is replicated but not committed.
        replicate_to: Option<Members>,
    },
    /// `etcdctl member add`, with or without `--learner`. The member counts toward the cluster size
    /// before it starts.
    AddMember {
        /// The member's name.
        name: Arc<str>,
        /// The failure domains that the member depends on.
        dependencies: Dependencies,
        /// Whether the member joins as a non-voting learner.
        learner: bool,
        /// Direct links in addition to those between domains, each as the peer, the domains that
        /// the link passes through, and the round-trip time.
        links: Vec<(MemberId, Dependencies, Millis)>,
    },
    /// Starts the process of a newly added member.
    StartMember(MemberId),
    /// `etcdctl member promote`: turns a learner into a voting member.
    PromoteMember(MemberId),
    /// `etcdctl member remove`.
    RemoveMember(MemberId),
    /// `etcdctl move-leader`.
    MoveLeader(MemberId),
    /// `etcdctl snapshot save`: saves the data of this member.
    SaveSnapshot(MemberId),
    /// `etcd --force-new-cluster`: starts a single-member cluster from a survivor's data.
    ForceNewCluster(MemberId),
    /// `etcdutl snapshot restore` on every voting member that can run, which creates a new cluster
    /// from the snapshot.
    RestoreSnapshot,
}
