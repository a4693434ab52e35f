//! The facts that the input can leave open. Each one splits a hypothesis in two.

use tsunagu_kubectl::observed::Kind;

/// A yes-or-no question, with the name of the object that it is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    NodeReachable(String),
    OutOfService(String),
    NodeJoins,
    PodRuns(String),
    PodFinishes(String),
    PodOnNode(String, String),
    FreesCapacity(String),
    AttachedElsewhere,
    DetachFails,
    VolumeAtNode(String),
    ClaimPending(String),
    ClaimUsed(String),
    ClaimExists(String),
    DefaultClass,
    UnmountFails(String),
    ClassProvisions(String),
    VolumeReleased(String),
    /// Whether an error that is often transient persists.
    KeepsFailing(Kind, String),
    /// Whether an object is blocked by something that the input does not show.
    Blocked(Kind, String),
}
