//! The attach/detach controller, which reconciles the desired and actual state of volume
//! attachments.
//!
//! The desired state consists of [`ScheduledPod`]s. The actual state comes only from the results of
//! the controller's own calls. The caller supplies each node's readiness, out-of-service taint and
//! volumes in use. [`reconcile`](AttachDetachController::reconcile) compares the two states, starts
//! detaches and then attaches, and returns the calls that it started. The caller performs each call
//! and reports the result with [`complete_operation`](AttachDetachController::complete_operation).
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/attachdetach`, mainly
//! `reconciler/reconciler.go`, and `pkg/volume/util/nestedpendingoperations`.
//!
//! Not modeled: inline volumes; the 60 s sync of VolumeAttachments, which finds nothing unless one
//! is deleted manually; the populator's periodic relist of pods.

pub(crate) mod operations;
pub(crate) mod reconciler;

use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::sorted_set::{insert_sorted, remove_sorted};
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::vec::Vec;
use operations::PendingOperations;

pub use crate::cluster::api::call::{AttachOperation, ForceDetachReason, OperationKind};
pub use reconciler::{MultiAttachCause, MultiAttachError, ReconcileResult};

/// The period of the reconciler loop.
pub const RECONCILER_LOOP_PERIOD: Millis = Millis(100);

/// How long to wait for a NotReady node to unmount a volume (`maxWaitForUnmountDuration`). The
/// timer starts at the first reconciliation that finds the attachment no longer desired.
pub const MAX_WAIT_FOR_UNMOUNT: Millis = Millis::minutes(6);

/// The attach/detach controller. Its state is held only in memory, so a restart resets all timers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AttachDetachController {
    /// `--disable-force-detach-on-timeout`
    disable_force_detach: bool,
    /// The desired state of the world, sorted by node and then volume.
    desired: Vec<VolumeToAttach>,
    /// The actual state of the world, sorted by volume and then node.
    actual: Vec<AttachedVolume>,
    nodes: Vec<NodeState>,
    operations: PendingOperations,
    /// The pairs of PVs that have the same driver and volume handle, in both orders. Sorted.
    aliases: Vec<(VolumeId, VolumeId)>,
}

/// A scheduled pod that needs a volume on its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ScheduledPod {
    /// The pod.
    pub pod: PodId,
    /// The pod's namespace. A Multi-Attach event includes the pod's name only if the event is for a
    /// pod in the same namespace.
    pub namespace: Name,
}

/// A volume that should be attached to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct VolumeToAttach {
    node: NodeId,
    volume: VolumeId,
    multi_attach_allowed: bool,
    /// The pods that need the volume, sorted by ID.
    scheduled_pods: Vec<ScheduledPod>,
    /// Whether the Multi-Attach error has been reported. It is reset only when the last pod is
    /// removed.
    multi_attach_reported: bool,
}

/// A volume that is, or may be, attached to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AttachedVolume {
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// `false` if the attachment is uncertain, because a call failed with an unknown effect.
    pub confirmed: bool,
    /// When the reconciler first found that the attachment is no longer desired.
    pub detach_requested_at: Option<Millis>,
    multi_attach_allowed: bool,
}

/// The controller's view of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct NodeState {
    /// Whether the Ready condition is True. Always `false` for a deleted node.
    ready: bool,
    /// Whether the node has the `node.kubernetes.io/out-of-service` taint, with any effect.
    out_of_service: bool,
    /// `status.volumesInUse`, plus the volumes attached since it was read. Sorted.
    in_use: Vec<VolumeId>,
    /// The intended value of `status.volumesAttached`. Sorted.
    volumes_attached: Vec<VolumeId>,
    /// Whether `status.volumesAttached` still has to be written.
    status_update_needed: bool,
}

impl Default for NodeState {
    fn default() -> NodeState {
        NodeState {
            ready: true,
            out_of_service: false,
            in_use: Vec::new(),
            volumes_attached: Vec::new(),
            status_update_needed: false,
        }
    }
}

impl AttachDetachController {
    /// Creates a controller with empty state. `disable_force_detach` corresponds to the
    /// kube-controller-manager flag `--disable-force-detach-on-timeout`.
    #[must_use]
    pub fn new(disable_force_detach: bool) -> AttachDetachController {
        AttachDetachController {
            disable_force_detach,
            ..AttachDetachController::default()
        }
    }

    /// Records that two PVs refer to the same disk.
    pub(crate) fn add_alias(&mut self, volume: VolumeId, alias: VolumeId) {
        insert_sorted(&mut self.aliases, (volume, alias));
        insert_sorted(&mut self.aliases, (alias, volume));
    }

    /// Returns a PV, followed by the other PVs of its disk.
    pub(crate) fn disk_volumes(&self, volume: VolumeId) -> impl Iterator<Item = VolumeId> {
        let start = self.aliases.partition_point(|pair| pair.0 < volume);
        let pairs = self.aliases[start..].iter();
        let aliases = pairs.map_while(move |pair| (pair.0 == volume).then_some(pair.1));
        core::iter::once(volume).chain(aliases)
    }

    /// Records that a pod needs a volume on its node. This is idempotent.
    pub fn add_pod(
        &mut self,
        node: NodeId,
        volume: VolumeId,
        multi_attach_allowed: bool,
        scheduled_pod: ScheduledPod,
    ) {
        let index = match self.desired_index(node, volume) {
            Ok(index) => index,
            Err(index) => {
                let desired = VolumeToAttach {
                    node,
                    volume,
                    multi_attach_allowed,
                    scheduled_pods: Vec::new(),
                    multi_attach_reported: false,
                };
                self.desired.insert(index, desired);
                index
            }
        };
        let scheduled_pods = &mut self.desired[index].scheduled_pods;
        if let Err(index) =
            scheduled_pods.binary_search_by_key(&scheduled_pod.pod, |other| other.pod)
        {
            scheduled_pods.insert(index, scheduled_pod);
        }
    }

    /// Records that a pod no longer needs a volume on its node.
    pub fn delete_pod(&mut self, node: NodeId, volume: VolumeId, pod: PodId) {
        let Ok(index) = self.desired_index(node, volume) else {
            return;
        };
        let scheduled_pods = &mut self.desired[index].scheduled_pods;
        scheduled_pods.retain(|scheduled_pod| scheduled_pod.pod != pod);
        if scheduled_pods.is_empty() {
            self.desired.remove(index);
        }
    }

    /// Records the node's Ready condition.
    pub fn set_node_ready(&mut self, node: NodeId, ready: bool) {
        self.node_state_mut(node).ready = ready;
    }

    /// Records whether the node has the `node.kubernetes.io/out-of-service` taint.
    pub fn set_node_out_of_service(&mut self, node: NodeId, out_of_service: bool) {
        self.node_state_mut(node).out_of_service = out_of_service;
    }

    /// Records the node's `status.volumesInUse`, replacing what the controller had assumed.
    pub fn set_volumes_in_use(&mut self, node: NodeId, volumes: &[VolumeId]) {
        let state = self.node_state_mut(node);
        state.in_use.clear();
        for &volume in volumes {
            insert_sorted(&mut state.in_use, volume);
        }
    }

    /// Records that the Node was deleted. Its last reported volumes in use are kept.
    pub fn delete_node(&mut self, node: NodeId) {
        let state = self.node_state_mut(node);
        state.ready = false;
        state.out_of_service = false;
    }

    /// Records the result of a call that the reconciler started.
    ///
    /// A failed attach or detach leaves the attachment uncertain. After a failed detach, the volume
    /// is not added back to `status.volumesAttached`.
    pub fn complete_operation(&mut self, now: Millis, call: &AttachOperation, succeeded: bool) {
        let &AttachOperation {
            kind,
            volume,
            node,
            multi_attach_allowed,
            ..
        } = call;
        match self.actual_index(volume, node) {
            Ok(index) if succeeded && kind == OperationKind::Detach => {
                self.actual.remove(index);
            }
            Ok(index) => self.actual[index].confirmed = succeeded,
            Err(_) if kind == OperationKind::Detach => {}
            Err(index) => {
                let entry = AttachedVolume {
                    volume,
                    node,
                    confirmed: succeeded,
                    detach_requested_at: None,
                    multi_attach_allowed,
                };
                self.actual.insert(index, entry);
                // Assume that the volume is in use until the node next reports `volumesInUse`.
                insert_sorted(&mut self.node_state_mut(node).in_use, volume);
            }
        }

        let state = self.node_state_mut(node);
        let changed = match (kind, succeeded) {
            (OperationKind::Attach, true) => insert_sorted(&mut state.volumes_attached, volume),
            (OperationKind::Attach, false) => false,
            (OperationKind::Detach, _) => remove_sorted(&mut state.volumes_attached, &volume),
        };
        state.status_update_needed |= changed;
        self.operations.complete(
            now,
            volume,
            operation_key(multi_attach_allowed, node),
            succeeded,
        );
    }

    /// Records an attachment found in the Node's status at controller startup.
    pub fn mark_volume_attached(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        multi_attach_allowed: bool,
    ) {
        if let Err(index) = self.actual_index(volume, node) {
            let entry = AttachedVolume {
                volume,
                node,
                confirmed: true,
                detach_requested_at: None,
                multi_attach_allowed,
            };
            self.actual.insert(index, entry);
            let state = self.node_state_mut(node);
            let changed = insert_sorted(&mut state.volumes_attached, volume);
            state.status_update_needed |= changed;
        }
    }

    /// Treats a volume as detached because its VolumeAttachment was removed manually.
    pub fn mark_volume_detached(&mut self, volume: VolumeId, node: NodeId) {
        if let Ok(index) = self.actual_index(volume, node) {
            self.actual.remove(index);
            let state = self.node_state_mut(node);
            let changed = remove_sorted(&mut state.volumes_attached, &volume);
            state.status_update_needed |= changed;
        }
    }

    /// Records a new node with an empty status. It may reuse the name of a deleted node.
    pub fn add_node(&mut self, node: NodeId) {
        let state = self.node_state_mut(node);
        state.ready = true;
        state.out_of_service = false;
        state.status_update_needed = !state.volumes_attached.is_empty();
        state.in_use.clear();
    }

    /// Returns `true` if the controller waits indefinitely for a node to confirm an unmount.
    #[must_use]
    pub fn is_force_detach_disabled(&self) -> bool {
        self.disable_force_detach
    }

    /// Returns the actual state of the world, sorted by volume and then node.
    #[must_use]
    pub fn actual(&self) -> &[AttachedVolume] {
        &self.actual
    }

    /// Returns the attachment of a volume to a node.
    #[must_use]
    pub fn entry(&self, volume: VolumeId, node: NodeId) -> Option<&AttachedVolume> {
        self.actual_index(volume, node)
            .ok()
            .map(|index| &self.actual[index])
    }

    /// Returns all attachments of a volume.
    pub fn entries(&self, volume: VolumeId) -> impl Iterator<Item = &AttachedVolume> {
        let start = self.actual.partition_point(|entry| entry.volume < volume);
        self.actual[start..]
            .iter()
            .take_while(move |entry| entry.volume == volume)
    }

    /// Returns the confirmed attachments of a volume's disk to nodes other than `node`.
    pub(crate) fn entries_elsewhere(
        &self,
        volume: VolumeId,
        node: NodeId,
    ) -> impl Iterator<Item = &AttachedVolume> {
        self.disk_volumes(volume)
            .flat_map(|volume| self.entries(volume))
            .filter(move |entry| entry.confirmed && entry.node != node)
    }

    /// Returns the pods that need a volume on a node.
    #[must_use]
    pub fn scheduled_pods(&self, node: NodeId, volume: VolumeId) -> &[ScheduledPod] {
        self.desired_index(node, volume)
            .map_or(&[], |index| &self.desired[index].scheduled_pods)
    }

    /// Returns the desired state of the world, sorted by node, volume and pod.
    pub fn desired_state(&self) -> impl Iterator<Item = (NodeId, VolumeId, PodId)> {
        self.desired.iter().flat_map(|desired| {
            let pods = desired.scheduled_pods.iter();
            pods.map(|scheduled| (desired.node, desired.volume, scheduled.pod))
        })
    }

    /// Returns `true` if the controller considers the volume in use on the node.
    #[must_use]
    pub fn is_volume_in_use(&self, volume: VolumeId, node: NodeId) -> bool {
        self.nodes
            .get(node.index())
            .is_some_and(|state| state.in_use.binary_search(&volume).is_ok())
    }

    /// Simulates a restart or a change of leader. Timers, backoff and reported errors are reset.
    /// Nodes and attachments are read back unchanged.
    pub fn restart(&mut self) {
        self.operations = PendingOperations::default();
        for entry in &mut self.actual {
            entry.detach_requested_at = None;
        }
        for desired in &mut self.desired {
            desired.multi_attach_reported = false;
        }
    }

    /// Adds an attachment from a cluster snapshot to the actual state. `detaching` means that the
    /// volume has already been removed from the Node's `status.volumesAttached`.
    pub(crate) fn restore_attachment(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        multi_attach_allowed: bool,
        confirmed: bool,
        detaching: bool,
    ) {
        if let Err(index) = self.actual_index(volume, node) {
            let entry = AttachedVolume {
                volume,
                node,
                confirmed,
                detach_requested_at: None,
                multi_attach_allowed,
            };
            self.actual.insert(index, entry);
        }
        if confirmed && !detaching {
            insert_sorted(&mut self.node_state_mut(node).volumes_attached, volume);
        }
    }

    /// Sets when the controller first found the attachment no longer desired.
    pub(crate) fn set_detach_requested_at(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        since: Option<Millis>,
    ) {
        if let Ok(index) = self.actual_index(volume, node) {
            self.actual[index].detach_requested_at = since;
        }
    }

    /// Records an attach or detach operation from a cluster snapshot, and returns it. `pending`
    /// means that a call is in flight. `last_failure` is the time of the last failed call and the
    /// number of consecutive failures.
    pub(crate) fn restore_operation(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        multi_attach_allowed: bool,
        kind: OperationKind,
        pending: bool,
        last_failure: Option<(Millis, u32)>,
    ) -> AttachOperation {
        self.operations.restore(
            volume,
            operation_key(multi_attach_allowed, node),
            kind,
            pending,
            last_failure,
        );
        AttachOperation {
            kind,
            volume,
            node,
            verify_safe_to_detach: false,
            forced: None,
            multi_attach_allowed,
        }
    }

    /// Returns the time of the last failed call for an attachment, and the number of consecutive
    /// failures.
    pub(crate) fn failures(
        &self,
        volume: VolumeId,
        node: NodeId,
        multi_attach_allowed: bool,
    ) -> Option<(Millis, u32)> {
        self.operations
            .failures(volume, operation_key(multi_attach_allowed, node))
    }

    /// Records that the Multi-Attach error has been reported to the pods that need the volume on
    /// the node.
    pub(crate) fn mark_multi_attach_reported(&mut self, volume: VolumeId, node: NodeId) {
        if let Ok(index) = self.desired_index(node, volume) {
            self.desired[index].multi_attach_reported = true;
        }
    }

    /// Returns the node's `status.volumesAttached`.
    pub(crate) fn volumes_attached(&self, node: NodeId) -> &[VolumeId] {
        self.nodes
            .get(node.index())
            .map_or(&[], |state| &state.volumes_attached)
    }

    fn desired_index(&self, node: NodeId, volume: VolumeId) -> Result<usize, usize> {
        self.desired
            .binary_search_by_key(&(node, volume), |desired| (desired.node, desired.volume))
    }

    fn actual_index(&self, volume: VolumeId, node: NodeId) -> Result<usize, usize> {
        self.actual
            .binary_search_by_key(&(volume, node), |entry| (entry.volume, entry.node))
    }

    fn node_state_mut(&mut self, node: NodeId) -> &mut NodeState {
        let index = node.index();
        if index >= self.nodes.len() {
            self.nodes.resize_with(index + 1, NodeState::default);
        }
        &mut self.nodes[index]
    }
}

/// Returns the node part of an operation's key. Operations with the same key run one at a time. The
/// key is the volume alone, or the volume and the node if multi-attach is allowed.
const fn operation_key(multi_attach_allowed: bool, node: NodeId) -> Option<NodeId> {
    if multi_attach_allowed {
        Some(node)
    } else {
        None
    }
}
