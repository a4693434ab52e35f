//! The facts that the input can leave open. Each one splits a hypothesis in two.

use tsunagu_kubectl::observed::Kind;

/// Something that is so or not, with the name of what it is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    NodeAnswers(String),
    OutOfService(String),
    NodeJoins,
    PodRuns(String),
    PodFinishes(String),
    PodOnNode(String, String),
    MakesRoom(String),
    AttachedElsewhere,
    DetachFails,
    DiskAtNode(String),
    ClaimPending(String),
    ClaimUsed(String),
    ClaimExists(String),
    DefaultClass,
    UnmountFails(String),
    ClassProvisions(String),
    VolumeReleased(String),
    /// Whether an error that often passes goes on.
    KeepsFailing(Kind, String),
    /// Whether something is wrong of which no sign was seen.
    HeldUp(Kind, String),
}
