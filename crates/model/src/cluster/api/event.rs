//! What happened, and of what it speaks.

use super::command::Actor;
use super::id::{ClaimId, PodId, SnapshotId, VolumeId, WorkloadId};
use super::operation::Operation;
use super::rule::Rule;
use crate::place::{Name, NodeId};
use crate::time::Millis;
use strum::VariantArray;

/// One thing that happened, when, and by whom.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    /// When.
    pub at: Millis,
    /// Who did it.
    pub actor: Actor,
    /// What.
    pub what: What,
    /// Of what.
    pub about: About,
}

/// Whatever an event, a refusal or a reason speaks of. The names stand in the world, which keeps
/// what is gone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct About {
    /// The pod.
    pub pod: Option<PodId>,
    /// Another pod.
    pub other: Option<PodId>,
    /// The node.
    pub node: Option<NodeId>,
    /// Another node.
    pub holder: Option<NodeId>,
    /// The volume.
    pub volume: Option<VolumeId>,
    /// The claim.
    pub claim: Option<ClaimId>,
    /// The snapshot.
    pub snapshot: Option<SnapshotId>,
    /// The workload.
    pub workload: Option<WorkloadId>,
    /// Why, where there is a reason.
    pub rule: Option<Rule>,
    /// What is stalled.
    pub operation: Option<Operation>,
    /// How many.
    pub count: u32,
    /// A name that leads nowhere.
    pub name: Option<Name>,
}

/// Setters, so that a thing is said in one line.
impl About {
    pub(crate) fn pod(pod: PodId) -> About {
        About { pod: Some(pod), ..About::default() }
    }

    pub(crate) fn node(node: NodeId) -> About {
        About { node: Some(node), ..About::default() }
    }

    pub(crate) fn volume(volume: VolumeId) -> About {
        About { volume: Some(volume), ..About::default() }
    }

    pub(crate) fn claim(claim: ClaimId) -> About {
        About { claim: Some(claim), ..About::default() }
    }

    pub(crate) fn snapshot(snapshot: SnapshotId) -> About {
        About { snapshot: Some(snapshot), ..About::default() }
    }

    pub(crate) fn workload(workload: WorkloadId) -> About {
        About { workload: Some(workload), ..About::default() }
    }

    pub(crate) fn on(mut self, node: Option<NodeId>) -> About {
        self.node = node;
        self
    }

    pub(crate) fn held(mut self, holder: Option<NodeId>, other: Option<PodId>) -> About {
        (self.holder, self.other) = (holder, other);
        self
    }

    pub(crate) fn of(mut self, volume: Option<VolumeId>) -> About {
        self.volume = volume;
        self
    }

    pub(crate) fn by(mut self, rule: Rule) -> About {
        self.rule = Some(rule);
        self
    }

    pub(crate) fn many(mut self, count: usize) -> About {
        self.count = count as u32;
        self
    }
}

/// What happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum What {
    /// Time passed, and nothing else. Not told when something happened meanwhile.
    TimePassed,
    /// It was so already.
    NothingToDo,
    /// A claim was written.
    ClaimCreated,
    /// A claim that writes no class was given the default one.
    DefaultClass,
    /// A class was written.
    ClassCreated,
    /// A volume was written.
    VolumeCreated,
    /// A pod was written.
    PodCreated,
    /// A Deployment or StatefulSet was written.
    WorkloadCreated,
    /// The template of a workload was changed.
    TemplateChanged,
    /// It is again what it was before.
    TemplateRestored,
    /// A Deployment renews its pods in another way.
    StrategyChanged,
    /// Another number of pods is wanted.
    Scaled,
    /// A workload was deleted.
    WorkloadDeleted,
    /// The claim waits for a pod. Told once.
    WaitsForFirstConsumer,
    /// The claim stays Pending, and why. Told once for each reason.
    ClaimWaits,
    /// A driver is asked to make a volume.
    Provisioning,
    /// A volume was made for a claim.
    Provisioned,
    /// A driver refused to make a volume. It is asked again.
    ProvisioningFailed,
    /// The node that was chosen for a claim is taken back: the pod is scheduled anew.
    NodeUnchosen,
    /// A claim has its volume.
    Bound,
    /// A class's volumes may grow.
    ExpansionAllowed,
    /// They may no longer.
    ExpansionForbidden,
    /// A claim asks for another size.
    MoreAsked,
    /// A driver is asked to make a disk larger.
    Growing,
    /// A disk is larger. The file system on it may not be yet.
    Grown,
    /// A driver that has nothing to do before the node's part: the new size is written down.
    GrownOnPaper,
    /// A driver refused to make a disk larger. It is asked again.
    GrowthFailed,
    /// The file system is as large as its disk.
    FileSystemGrown,
    /// A snapshot was asked for.
    SnapshotCreated,
    /// A snapshot is not taken, and why. Told once for each reason.
    SnapshotWaits,
    /// A driver is asked to take a snapshot.
    Snapping,
    /// It is taken: what is written from now on is not in it.
    SnapshotTaken,
    /// Its copy is complete, and volumes can be made from it.
    SnapshotReady,
    /// A snapshot is to go.
    SnapshotTerminating,
    /// A snapshot is gone, and with it what the driver kept.
    SnapshotErased,
    /// A snapshot is gone; the driver keeps what it has.
    SnapshotKept,
    /// A snapshot that was never taken is gone.
    SnapshotGone,
    /// The scheduler found no node. Told when the reasons change.
    Unschedulable,
    /// The scheduler chose a node, and the pod's volumes are made there first.
    NodeChosen,
    /// The scheduler missed what would have let a pod be placed.
    EventMissed,
    /// A pod has its node.
    Scheduled,
    /// A pod of lower priority has to go.
    Preempted,
    /// The volume is being attached.
    Attaching,
    /// The volume is at the node.
    Attached,
    /// It is not, or nobody knows.
    AttachFailed,
    /// The volume is being detached, the node having let go.
    Detaching,
    /// The volume is being taken from a node that did not say that it let go.
    ForceDetaching,
    /// The volume is no longer at the node.
    Detached,
    /// It still is, or nobody knows.
    DetachFailed,
    /// `FailedAttachVolume`, "Multi-Attach error": the volume is attached to another node.
    MultiAttachNode,
    /// The same, and a pod uses it there.
    MultiAttachPod,
    /// A node reported which volumes it uses.
    ReportedInUse,
    /// A volume is prepared on a node, for its first pod there.
    Staged,
    /// A pod's volumes are mounted; its container starts.
    Mounted,
    /// A pod runs.
    Running,
    /// A pod wrote a word; it is in its machine's memory.
    Written,
    /// A pod wrote a word, and the disk has it.
    WrittenThrough,
    /// What a machine had in memory is on the disk.
    WrittenOut,
    /// What a machine had only in memory is lost.
    WritesLost,
    /// A pod's process ended.
    Stopped,
    /// A pod's process ended by itself; the pod stays.
    Finished,
    /// A pod's volumes are unmounted.
    Unmounted,
    /// The last pod that had a volume mounted on a node is done with it.
    Unstaged,
    /// Two processes write to a volume, although its mode keeps them apart.
    TwoWriters,
    /// A disk was taken from a process that was writing to it.
    CutWhileWriting,
    /// A StatefulSet takes a pod that another of its name left.
    Adopted,
    /// A pod is to go (`deletionTimestamp`).
    PodTerminating,
    /// A pod object is gone. Whether its process is, is another question.
    PodGone,
    /// A pod's process was never seen to end, and its object is gone.
    ProcessLeft,
    /// A claim is to go, and a pod holds it.
    ClaimTerminating,
    /// A claim is gone.
    ClaimGone,
    /// A volume's claim is gone.
    Released,
    /// A claim lost its volume.
    ClaimLost,
    /// The `claimRef` of a volume was taken away.
    ClaimRefCleared,
    /// Only the uid in it was.
    ClaimUidCleared,
    /// A volume is kept from now on when its claim goes, or no longer.
    ReclaimChanged,
    /// A volume is to go.
    VolumeTerminating,
    /// A PersistentVolume is gone, and its disk is still there.
    VolumeForgotten,
    /// A volume is not deleted, and why. Told once.
    VolumeStays,
    /// A volume is gone, contents and all.
    VolumeDeleted,
    /// A machine has no power.
    PoweredOff,
    /// A machine has power again.
    PoweredOn,
    /// A machine does not reach the API server.
    Disconnected,
    /// It does again.
    Connected,
    /// A node is Ready.
    NodeReady,
    /// A node's condition Ready is Unknown.
    NodeLost,
    /// A node has the taint `unreachable:NoExecute`.
    NodeTainted,
    /// A node no longer has it.
    NodeUntainted,
    /// Nothing answers in any zone: nobody is evicted any more.
    EvictionStopped,
    /// The node was declared out of service.
    OutOfService,
    /// It no longer is.
    InService,
    /// No more pods are placed on a node.
    Cordoned,
    /// They are again.
    Uncordoned,
    /// A Node is gone.
    NodeDeleted,
    /// A node joined.
    NodeJoined,
    /// The controllers began anew, without memory.
    Restarted,
    /// The API server takes no writes.
    Unwritable,
    /// It does again.
    Writable,
    /// A VolumeAttachment was removed by hand.
    AttachmentRemoved,
    /// The answer of a call that is under way is lost, or the call will fail.
    CallFaulted,
    /// An operation fails from now on.
    Stalled,
    /// Its next try will succeed.
    Repaired,
}

impl What {
    /// All of it.
    pub const ALL: &[What] = What::VARIANTS;
}
