//! The attach/detach controller, which reconciles the desired and actual state of volume
//! attachments.
//!
//! The desired state consists of [`ScheduledPod`]s. The actual state comes only from the results of
//! the controller's own calls. The caller supplies each node's readiness, out-of-service taint and
//! volumes in use. [`pass`](AttachDetach::pass) compares the two states, starts detaches and then
//! attaches, and returns the calls that it started. The caller performs each call and reports the
//! result with [`complete_operation`](AttachDetachController::complete_operation).
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/attachdetach`, mainly
//! `reconciler/reconciler.go`, and `pkg/volume/util/nestedpendingoperations`.
//!
//! Not modeled: inline volumes; the 60 s sync of VolumeAttachments, which finds nothing unless one
//! is deleted manually; the populator's periodic relist of pods.

pub(crate) mod operations;
pub(crate) mod reconciler;

use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::sorted_set::{add, take};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::vec::Vec;
use operations::Operations;

pub use crate::cluster::api::call::{Call, Forced, Kind};
pub use reconciler::{Blocker, MultiAttach, Pass};

/// The period of the reconciler loop.
pub const LOOP: Millis = Millis(100);

/// How long to wait for a NotReady node to unmount a volume (`maxWaitForUnmountDuration`). The
/// timer starts at the first reconciliation that finds the attachment no longer desired.
pub const MAX_WAIT_FOR_UNMOUNT: Millis = Millis::minutes(6);

/// The attach/detach controller. Its state is held only in memory, so a restart resets all timers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AttachDetach {
    /// `--disable-force-detach-on-timeout`
    never_force: bool,
    /// The desired state of the world, sorted by node and then volume.
    wanted: Vec<Wanted>,
    /// The actual state of the world, sorted by volume and then node.
    actual: Vec<Entry>,
    nodes: Vec<Seen>,
    operations: Operations,
}

/// A scheduled pod that needs a volume on its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Wish {
    /// The pod.
    pub pod: PodId,
    /// The pod's namespace, which determines who may see its name in events.
    pub namespace: Name,
}

/// A volume that should be attached to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Wanted {
    node: NodeId,
    volume: VolumeId,
    many_nodes: bool,
    /// The pods that need the volume, sorted by ID.
    wishes: Vec<Wish>,
    /// Whether the Multi-Attach error has been reported. It is reset only when the last pod is
    /// removed.
    told: bool,
}

/// A volume that is, or may be, attached to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// `false` if the attachment is uncertain, because a call failed with an unknown effect.
    pub confirmed: bool,
    /// When the reconciler first found that the attachment is no longer desired.
    pub unwanted_since: Option<Millis>,
    many_nodes: bool,
}

/// The controller's view of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Seen {
    /// Whether the Ready condition is True. Always `false` for a deleted node.
    ready: bool,
    /// Whether the node has the `node.kubernetes.io/out-of-service` taint, with any effect.
    out_of_service: bool,
    /// `status.volumesInUse`, plus the volumes attached since it was read. Sorted.
    in_use: Vec<VolumeId>,
    /// The intended value of `status.volumesAttached`. Sorted.
    report: Vec<VolumeId>,
    /// Whether `status.volumesAttached` still has to be written.
    to_write: bool,
}

impl Default for Seen {
    fn default() -> Seen {
        Seen { ready: true, out_of_service: false, in_use: Vec::new(), report: Vec::new(), to_write: false }
    }
}

impl AttachDetach {
    /// Creates a controller with empty state. `disable_force_detach` is
    /// `--disable-force-detach-on-timeout`.
    #[must_use]
    pub fn new(never_force: bool) -> AttachDetach {
        AttachDetach { never_force, ..AttachDetach::default() }
    }

    /// Records that a pod needs a volume on its node. This is idempotent.
    pub fn want(&mut self, node: NodeId, volume: VolumeId, many_nodes: bool, wish: Wish) {
        let at = match self.wanted_at(node, volume) {
            Ok(at) => at,
            Err(at) => {
                let wanted = Wanted { node, volume, many_nodes, wishes: Vec::new(), told: false };
                self.wanted.insert(at, wanted);
                at
            }
        };
        let wishes = &mut self.wanted[at].wishes;
        if let Err(at) = wishes.binary_search_by_key(&wish.pod, |wish| wish.pod) {
            wishes.insert(at, wish);
        }
    }

    /// Records that a pod no longer needs a volume on its node.
    pub fn unwant(&mut self, node: NodeId, volume: VolumeId, pod: PodId) {
        let Ok(at) = self.wanted_at(node, volume) else { return };
        let wishes = &mut self.wanted[at].wishes;
        wishes.retain(|wish| wish.pod != pod);
        if wishes.is_empty() {
            self.wanted.remove(at);
        }
    }

    /// Records the node's Ready condition.
    pub fn saw_ready(&mut self, node: NodeId, ready: bool) {
        self.seen(node).ready = ready;
    }

    /// Records whether the node has the `node.kubernetes.io/out-of-service` taint.
    pub fn saw_taint(&mut self, node: NodeId, out_of_service: bool) {
        self.seen(node).out_of_service = out_of_service;
    }

    /// Records the node's `status.volumesInUse`, replacing what the controller had assumed.
    pub fn saw_in_use(&mut self, node: NodeId, volumes: &[VolumeId]) {
        let seen = self.seen(node);
        seen.in_use.clear();
        for &volume in volumes {
            add(&mut seen.in_use, volume);
        }
    }

    /// Records that the Node was deleted. Its last reported volumes in use are kept.
    pub fn saw_gone(&mut self, node: NodeId) {
        let seen = self.seen(node);
        (seen.ready, seen.out_of_service) = (false, false);
    }

    /// Records the result of a call that the reconciler started.
    ///
    /// A failed attach or detach leaves the attachment uncertain. After a failed detach, the volume
    /// is not added back to `status.volumesAttached`.
    pub fn ended(&mut self, now: Millis, call: &Call, ok: bool) {
        let &Call { kind, volume, node, many_nodes, .. } = call;
        match self.actual_at(volume, node) {
            Ok(at) if ok && kind == Kind::Detach => {
                self.actual.remove(at);
            }
            Ok(at) => self.actual[at].confirmed = ok,
            Err(_) if kind == Kind::Detach => {}
            Err(at) => {
                let entry = Entry { volume, node, confirmed: ok, unwanted_since: None, many_nodes };
                self.actual.insert(at, entry);
                add(&mut self.seen(node).in_use, volume);
            }
        }
        let seen = self.seen(node);
        seen.to_write |= match (kind, ok) {
            (Kind::Attach, true) => add(&mut seen.report, volume),
            (Kind::Attach, false) => false,
            (Kind::Detach, _) => take(&mut seen.report, &volume),
        };
        self.operations.ended(now, volume, key(many_nodes, node), ok);
    }

    /// Records an attachment found in the Node's status at controller startup.
    pub fn found(&mut self, volume: VolumeId, node: NodeId, many_nodes: bool) {
        if let Err(at) = self.actual_at(volume, node) {
            let entry = Entry { volume, node, confirmed: true, unwanted_since: None, many_nodes };
            self.actual.insert(at, entry);
            let seen = self.seen(node);
            seen.to_write |= add(&mut seen.report, volume);
        }
    }

    /// Treats a volume as detached because its VolumeAttachment was removed manually.
    pub fn lost_sight(&mut self, volume: VolumeId, node: NodeId) {
        if let Ok(at) = self.actual_at(volume, node) {
            self.actual.remove(at);
            let seen = self.seen(node);
            seen.to_write |= take(&mut seen.report, &volume);
        }
    }

    /// Records a new node with an empty status. It may reuse the name of a deleted node.
    pub fn saw_new(&mut self, node: NodeId) {
        let seen = self.seen(node);
        (seen.ready, seen.out_of_service, seen.to_write) = (true, false, !seen.report.is_empty());
        seen.in_use.clear();
    }

    /// Returns `true` if the controller waits indefinitely for a node to confirm an unmount.
    #[must_use]
    pub fn never_forces(&self) -> bool {
        self.never_force
    }

    /// Returns the actual state of the world, sorted by volume and then node.
    #[must_use]
    pub fn actual(&self) -> &[Entry] {
        &self.actual
    }

    /// Returns the attachment of a volume to a node.
    #[must_use]
    pub fn entry(&self, volume: VolumeId, node: NodeId) -> Option<&Entry> {
        self.actual_at(volume, node).ok().map(|at| &self.actual[at])
    }

    /// Returns all attachments of a volume.
    pub fn entries(&self, volume: VolumeId) -> impl Iterator<Item = &Entry> {
        let from = self.actual.partition_point(|entry| entry.volume < volume);
        self.actual[from..].iter().take_while(move |entry| entry.volume == volume)
    }

    /// Returns the pods that need a volume on a node.
    #[must_use]
    pub fn wishes(&self, node: NodeId, volume: VolumeId) -> &[Wish] {
        self.wanted_at(node, volume).map_or(&[], |at| &self.wanted[at].wishes)
    }

    /// Returns the desired state of the world, sorted by node, volume and pod.
    pub fn all_wishes(&self) -> impl Iterator<Item = (NodeId, VolumeId, PodId)> {
        let each = |wanted: &Wanted| {
            (wanted.node, wanted.volume, wanted.wishes.iter().map(|wish| wish.pod).collect())
        };
        let all = self.wanted.iter().map(each);
        all.flat_map(|(node, volume, pods): (_, _, Vec<PodId>)| {
            pods.into_iter().map(move |pod| (node, volume, pod))
        })
    }

    /// Returns `true` if the controller considers the volume in use on the node.
    #[must_use]
    pub fn in_use(&self, volume: VolumeId, node: NodeId) -> bool {
        self.nodes.get(node.index()).is_some_and(|seen| seen.in_use.binary_search(&volume).is_ok())
    }

    /// Simulates a restart or a change of leader. Timers, backoff and reported errors are reset.
    /// Nodes and attachments are read back unchanged.
    pub fn restart(&mut self) {
        self.operations = Operations::default();
        self.actual.iter_mut().for_each(|entry| entry.unwanted_since = None);
        self.wanted.iter_mut().for_each(|wanted| wanted.told = false);
    }

    /// Restores an attachment known to a controller that has been running for a while. `detaching`
    /// means that the volume has already been removed from the Node's status.
    pub(crate) fn knows(&mut self, entry: (VolumeId, NodeId, bool), confirmed: bool, leaving: bool) {
        let (volume, node, many_nodes) = entry;
        if let Err(at) = self.actual_at(volume, node) {
            let entry = Entry { volume, node, confirmed, unwanted_since: None, many_nodes };
            self.actual.insert(at, entry);
        }
        if confirmed && !leaving {
            add(&mut self.seen(node).report, volume);
        }
    }

    /// Sets when the controller first found the attachment no longer desired.
    pub(crate) fn waits_since(&mut self, volume: VolumeId, node: NodeId, since: Option<Millis>) {
        if let Ok(at) = self.actual_at(volume, node) {
            self.actual[at].unwanted_since = since;
        }
    }

    /// Restores the operation for an attachment: whether a call is pending, and the time and
    /// consecutive count of the failures before it.
    pub(crate) fn began(
        &mut self,
        (volume, node, many_nodes): (VolumeId, NodeId, bool),
        kind: Kind,
        pending: bool,
        failed: Option<(Millis, u32)>,
    ) -> Call {
        self.operations.resume(volume, key(many_nodes, node), kind, pending, failed);
        Call { kind, volume, node, verify: false, forced: None, many_nodes }
    }

    /// Returns the time of the last failed call for an attachment, and the number of consecutive
    /// failures.
    pub(crate) fn failures(&self, volume: VolumeId, node: NodeId, many_nodes: bool) -> Option<(Millis, u32)> {
        self.operations.failures(volume, key(many_nodes, node))
    }

    /// Records that the Multi-Attach error has been reported to the pods that need the volume on
    /// the node.
    pub(crate) fn has_told(&mut self, volume: VolumeId, node: NodeId) {
        if let Ok(at) = self.wanted_at(node, volume) {
            self.wanted[at].told = true;
        }
    }

    /// Returns the node's `status.volumesAttached`.
    pub(crate) fn reported(&self, node: NodeId) -> &[VolumeId] {
        self.nodes.get(node.index()).map_or(&[], |seen| &seen.report)
    }

    fn wanted_at(&self, node: NodeId, volume: VolumeId) -> Result<usize, usize> {
        self.wanted.binary_search_by_key(&(node, volume), |wanted| (wanted.node, wanted.volume))
    }

    fn actual_at(&self, volume: VolumeId, node: NodeId) -> Result<usize, usize> {
        self.actual.binary_search_by_key(&(volume, node), |entry| (entry.volume, entry.node))
    }

    fn seen(&mut self, node: NodeId) -> &mut Seen {
        let at = node.index();
        if at >= self.nodes.len() {
            self.nodes.resize_with(at + 1, Seen::default);
        }
        &mut self.nodes[at]
    }
}

/// Returns the key that serializes operations: per volume, or per volume and node if multi-attach
/// is allowed.
const fn key(many_nodes: bool, node: NodeId) -> Option<NodeId> {
    if many_nodes { Some(node) } else { None }
}
