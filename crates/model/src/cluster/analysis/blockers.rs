//! Explains why something is stuck, as a chain of blockers from the symptom to the root cause.

use super::chain::{Blocker, BlockerChain, Resolution};
use crate::cluster::api::call::{AttachOperation, OperationKind};
use crate::cluster::api::event::ObjectRefs;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{DriverCall, Node, Pod, PodPhase, Workload};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::{NoExecuteToleration, WorkloadKind};
use crate::cluster::controllers::scheduler::cache::SchedulerCache;
use crate::cluster::state::attach::{AttachedVolume, MAX_WAIT_FOR_UNMOUNT, RECONCILER_LOOP_PERIOD};
use crate::cluster::state::world::World;
use crate::names::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The maximum delay between a request to reconcile and the attach/detach reconciler acting on it.
const RECONCILE_SLACK: Millis = Millis(2 * RECONCILER_LOOP_PERIOD.0);

impl World {
    /// Returns why a pod is not running, or is stuck Terminating. The chain is empty if nothing
    /// blocks it.
    #[must_use]
    pub fn pod_blockers(&self, pod: PodId) -> Vec<Blocker> {
        let mut chain = BlockerChain::default();
        if self.pod(pod).is_some() {
            self.explain_pod(pod, &mut chain);
        }
        self.finish_with_api_outage(chain)
    }

    /// Returns why a workload does not have its desired pods.
    #[must_use]
    pub fn workload_blockers(&self, id: WorkloadId) -> Vec<Blocker> {
        let mut chain = BlockerChain::default();
        let Some(workload) = self.workload(id) else {
            return chain.blockers;
        };
        let pods = || {
            workload
                .pods
                .iter()
                .map(|&pod| (pod, &self.pods[pod.index()]))
        };
        let waiting = pods().find(|(_, pod)| pod.is_active() && !pod.ready);
        let terminating = pods().find(|(_, pod)| pod.deletion_requested_at.is_some());
        let waits_for_old_pods = !matches!(workload.spec.kind, WorkloadKind::RollingUpdate { .. });
        match (waiting, terminating) {
            _ if let Some(quota) = self.replica_set_quota(workload) => {
                let refs = ObjectRefs::workload(id).with_name(quota);
                chain.push(Rule::QuotaExceeded, refs);
            }
            (Some((pod, _)), _) => self.explain_pod(pod, &mut chain),
            (None, Some((pod, _))) if waits_for_old_pods => {
                let refs = ObjectRefs::workload(id).with_other_pod(Some(pod));
                chain.push(Rule::OldPodRemains, refs);
                self.explain_pod(pod, &mut chain);
            }
            _ => self.explain_missing_replica(id, workload, &mut chain),
        }
        self.finish_with_api_outage(chain)
    }

    /// Appends the reason why a StatefulSet cannot create its next pod.
    fn explain_missing_replica(
        &self,
        id: WorkloadId,
        workload: &Workload,
        chain: &mut BlockerChain,
    ) {
        if workload.spec.kind != WorkloadKind::StatefulSet || workload.removed {
            return;
        }
        let is_missing = |ordinal: &u32| self.replica(workload, *ordinal).is_none();
        let Some(next) = workload.spec.ordinals().find(is_missing) else {
            return;
        };
        let Some((rule, refs)) = self.replica_creation_blocker(workload, next) else {
            return;
        };

        let other_pod = refs.other_pod;
        let claim = refs.claim;
        // The StatefulSet controller does not watch PVCs, so it may still be waiting for one that
        // has already been deleted.
        let is_claim_gone = claim.is_some_and(|claim| self.claims[claim.index()].removed);
        let rule = if is_claim_gone {
            Rule::ClaimDeletionMissed
        } else {
            rule
        };
        let refs = ObjectRefs {
            workload: Some(id),
            ..refs
        };
        chain.push(rule, refs);
        if let Some(pod) = other_pod {
            self.explain_pod(pod, chain);
        }
        if let Some(claim) = claim {
            self.explain_claim(claim, chain);
        }
    }

    /// Returns why a PVC is not bound, not expanded or not removed.
    #[must_use]
    pub fn claim_blockers(&self, id: ClaimId) -> Vec<Blocker> {
        let mut chain = BlockerChain::default();
        self.explain_claim(id, &mut chain);
        self.finish_with_api_outage(chain)
    }

    /// Appends the reason why a PVC is not bound, not expanded or not removed.
    pub(crate) fn explain_claim(&self, id: ClaimId, chain: &mut BlockerChain) {
        if chain.is_full() {
            return;
        }
        match self.claim(id).filter(|claim| !claim.removed) {
            Some(claim) if claim.deletion_requested_at.is_some() => {
                let mut users = self.pods_protecting_claim(&claim.spec.namespace, &claim.spec.name);
                if let Some(user) = users.next() {
                    let refs = ObjectRefs {
                        pod: Some(user),
                        ..ObjectRefs::claim(id)
                    };
                    chain.push(Rule::ClaimInUse, refs);
                    if self.pods[user.index()].deletion_requested_at.is_some() {
                        self.explain_pod(user, chain);
                    }
                } else if self.is_data_source(id) {
                    chain.push(Rule::ClaimIsSource, ObjectRefs::claim(id));
                } else {
                    self.explain_stall(Operation::FinalizeClaim(id), None, chain);
                }
            }
            Some(claim) if !claim.bound || self.is_claim_lost(id) => {
                self.explain_unbound_claim(id, chain)
            }
            Some(claim) if claim.needs_expansion() => self.explain_expansion(id, chain),
            _ => {}
        }
    }

    /// Finishes a chain. During an API outage, the outage is the root cause of every wait.
    fn finish_with_api_outage(&self, mut chain: BlockerChain) -> Vec<Blocker> {
        if self.api_outage_since.is_some()
            && let Some(last) = chain.blockers.last_mut()
        {
            last.resolution = Resolution::WithNext;
            chain.push_permanent(Rule::ApiNotWritable, ObjectRefs::default());
        }
        chain.finish()
    }

    /// Appends the reason why a pod is not running, or is stuck Terminating.
    fn explain_pod(&self, id: PodId, chain: &mut BlockerChain) {
        let pod = &self.pods[id.index()];
        let finished = pod.is_finished() && pod.deletion_requested_at.is_none();
        if pod.removed || finished || chain.is_full() {
            return;
        }
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        let Some(node_id) = pod.node_id() else {
            self.explain_unscheduled_pod(id, pod, chain);
            return;
        };

        let node = &self.nodes[node_id.index()];
        if pod.deletion_requested_at.is_some() {
            self.explain_terminating_pod(id, pod, node, chain);
        } else if pod.phase == PodPhase::Running
            && node.is_ready()
            && let Some(since) = self.heartbeat_missing_since(node)
        {
            let resolution = Resolution::after(since, self.timings.node_unreachable);
            chain.push_with_resolution(Rule::NodeMonitorGracePeriod, refs, resolution);
        } else if pod.phase == PodPhase::Running && !pod.ready {
            // The model does not know why a container fails on a healthy node.
            if pod.containers_ready || !node.is_ready() || node.removed_at.is_some() {
                self.explain_eviction_delay(id, node_id, chain);
            }
        } else if !pod.process_running
            && node.is_reachable()
            && let Some(since) = pod.mounted_at
        {
            let is_stalled = self.explain_stall(Operation::Start(id), Some(node_id), chain);
            if !is_stalled {
                let resolution = Resolution::after(since, self.timings.container_start);
                chain.push_with_resolution(Rule::ContainerCreating, refs, resolution);
            }
        } else if !pod.process_running {
            match self.mount_blocker(pod) {
                Some((rule, volume)) => self.explain_mount(id, rule, volume, chain),
                None if !node.is_reachable() => self.explain_unreachable_node(refs, node, chain),
                None => {
                    self.explain_stall(Operation::Mount(id), Some(node_id), chain);
                }
            }
        }
    }

    fn explain_unreachable_node(&self, refs: ObjectRefs, node: &Node, chain: &mut BlockerChain) {
        let resolution = node
            .heartbeat_resumes_at
            .map_or(Resolution::Never, Resolution::at);
        chain.push_with_resolution(Rule::NodeUnreachable, refs, resolution);
    }

    /// Appends the reason why a pod is stuck Terminating.
    fn explain_terminating_pod(&self, id: PodId, pod: &Pod, node: &Node, chain: &mut BlockerChain) {
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        let is_stalled = self.explain_stall(Operation::FinalizePod(id), pod.node_id(), chain);
        if is_stalled {
            return;
        }
        if node.is_reachable() {
            let is_stalled = self.explain_stall(Operation::Unmount(id), pod.node_id(), chain);
            if is_stalled {
                return;
            }
        }

        let since = pod.deletion_requested_at.unwrap_or_default();
        let min_shutdown = self.timings.container_stop.earliest + self.timings.unmount.earliest;
        let max_shutdown = self.timings.container_stop.latest + self.timings.unmount.latest;
        let resolution = if let Some(removed_at) = node.removed_at {
            Resolution::after(removed_at, self.timings.orphaned_pod_gc)
        } else if node.is_reachable() {
            let since = since.max(node.connected_since);
            Resolution::Between(since + min_shutdown, since + max_shutdown)
        } else if self.pod_gc_at(id).is_some()
            && let Some((_, tainted_at)) = node.out_of_service
            && let Some(not_ready_since) = node.not_ready_since
        {
            Resolution::after(
                since.max(tainted_at).max(not_ready_since),
                self.timings.pod_gc,
            )
        } else {
            node.heartbeat_resumes_at.map_or(Resolution::Never, |time| {
                Resolution::Between(time, time + max_shutdown)
            })
        };
        chain.push_with_resolution(Rule::TerminationUnconfirmed, refs, resolution);
    }

    /// Appends the reason why a pod on an unreachable node has not been evicted yet.
    fn explain_eviction_delay(&self, id: PodId, node_id: NodeId, chain: &mut BlockerChain) {
        let pod = &self.pods[id.index()];
        let node = &self.nodes[node_id.index()];
        let evictions_stopped = self
            .zones
            .all()
            .iter()
            .any(|status| status.zone == node.spec.zone && status.eviction_interval.is_none());

        let (rule, resolution) = match (pod.spec.unreachable_toleration, node.no_execute_since) {
            _ if let Some(removed_at) = node.removed_at => {
                let resolution = Resolution::after(removed_at, self.timings.orphaned_pod_gc);
                (Rule::NodeDeleted, resolution)
            }
            (NoExecuteToleration::Forever, _) => (Rule::TaintTolerated, Resolution::Never),
            (NoExecuteToleration::For(toleration), Some(tainted_at)) => {
                let bound_at = pod.node.map_or(tainted_at, |(_, bound_at)| bound_at);
                let time = tainted_at.max(bound_at) + toleration;
                (Rule::TaintTolerated, Resolution::at(time))
            }
            (_, None) if evictions_stopped => (Rule::EvictionStopped, Resolution::Never),
            (NoExecuteToleration::For(toleration), None) => {
                // The node has not been tainted yet. The node lifecycle controller taints one node
                // per zone every 10 s.
                let time = self.now + toleration;
                let resolution = Resolution::Between(time, time + Millis::secs(10));
                (Rule::TaintTolerated, resolution)
            }
        };
        let refs = ObjectRefs::pod(id).with_node(Some(node_id));
        chain.push_with_resolution(rule, refs, resolution);
    }

    /// Appends the reason why a pod has no node.
    fn explain_unscheduled_pod(&self, id: PodId, pod: &Pod, chain: &mut BlockerChain) {
        if let Some(node) = pod.selected_node {
            let refs = ObjectRefs::pod(id).with_node(Some(node));
            chain.push(Rule::VolumesPending, refs);
            if let Some(claim) = self.first_unbound_claim(pod) {
                self.explain_unbound_claim(claim, chain);
            }
            return;
        }
        let fits = || self.find_node(id, &SchedulerCache::default()).is_ok();
        let operation = Operation::Schedule(id);
        if self.stalls.iter().any(|stall| stall.operation == operation) && fits() {
            let is_stalled = self.explain_stall(operation, None, chain);
            if is_stalled {
                return;
            }
        }

        for &(rule, count) in &pod.unschedulable {
            chain.push(rule, ObjectRefs::pod(id).with_count(count as usize));
        }
        let has_further_cause = |rule: &Rule| {
            matches!(
                rule,
                Rule::UnboundImmediateClaim | Rule::ReadWriteOncePodConflict
            )
        };
        let mut reasons = pod.unschedulable.iter().map(|&(rule, _)| rule);
        match reasons.find(has_further_cause) {
            Some(Rule::UnboundImmediateClaim) => {
                if let Some(claim) = self.first_unbound_claim(pod) {
                    self.explain_unbound_claim(claim, chain);
                }
            }
            Some(Rule::ReadWriteOncePodConflict) => {
                let names = pod.spec.claims.iter();
                let mut users =
                    names.flat_map(|name| self.pods_using_claim(&pod.spec.namespace, name));
                if let Some(user) = users.find(|&user| user != id) {
                    self.explain_volume_user(user, None, chain);
                }
            }
            _ => {}
        }
    }

    fn first_unbound_claim(&self, pod: &Pod) -> Option<ClaimId> {
        let claims = self.claims_of(pod).flatten();
        let unbound = claims.filter(|claim| !self.claims[claim.index()].bound);
        // A PVC that waits for the pod is not what the pod waits for, if there is another.
        unbound.min_by_key(|claim| self.waits_for_consumer(&self.claims[claim.index()]))
    }

    /// Appends the reason why a PVC is Pending or Lost.
    pub(crate) fn explain_unbound_claim(&self, id: ClaimId, chain: &mut BlockerChain) {
        if chain.is_full() {
            return;
        }
        let claim = &self.claims[id.index()];
        match self.claim_pending_reason(id) {
            Some(Rule::SourceNotReady) => {
                chain.push(Rule::SourceNotReady, ObjectRefs::claim(id));
                self.explain_data_source(claim, chain);
            }
            Some(rule) => chain.push_permanent(rule, ObjectRefs::claim(id)),
            None => {
                let is_stalled = self.explain_stall(Operation::Provision(id), None, chain)
                    || self.explain_stall(Operation::CreateVolume(id), None, chain);
                if is_stalled {
                    return;
                }
                if let Some(DriverCall::InFlight(time) | DriverCall::Backoff(time, _)) =
                    claim.driver_call
                {
                    let refs = ObjectRefs::claim(id);
                    chain.push_with_resolution(Rule::VolumesPending, refs, Resolution::at(time));
                }
            }
        }
    }

    /// Appends the reason why a pod's volumes are not mounted, starting from the kubelet's `rule`.
    fn explain_mount(
        &self,
        id: PodId,
        rule: Rule,
        volume: Option<VolumeId>,
        chain: &mut BlockerChain,
    ) {
        let pod = &self.pods[id.index()];
        let Some(node_id) = pod.node_id() else { return };
        let node = &self.nodes[node_id.index()];
        let refs = ObjectRefs::pod(id)
            .with_node(Some(node_id))
            .with_volume(volume);
        match (rule, volume) {
            (Rule::ClaimUnbound, _) => {
                chain.push(rule, refs);

                match self.first_unbound_claim(pod) {
                    Some(claim) => self.explain_unbound_claim(claim, chain),
                    None => chain.push_permanent(Rule::ClaimMissing, ObjectRefs::pod(id)),
                }
            }
            (Rule::NotReportedInUse, _) if node.is_reachable() => {
                let since = node
                    .status_dirty_since
                    .unwrap_or(self.now)
                    .max(node.connected_since);
                let resolution = Resolution::after(since, self.timings.node_status_update);
                chain.push_with_resolution(rule, refs, resolution);
            }
            (Rule::NotAttached | Rule::NotReportedInUse, Some(volume)) => {
                chain.push(Rule::NotAttached, refs);
                self.explain_attach(self.attached_as(volume, node_id), node_id, chain);
            }
            (Rule::NodeDeleted, _) => {
                let removed_at = node.removed_at.unwrap_or_default();
                let resolution = Resolution::after(removed_at, self.timings.orphaned_pod_gc);
                chain.push_with_resolution(rule, refs, resolution);
            }
            (Rule::ReadWriteOncePodInUse, Some(volume)) => {
                let user = self.pods_mounting(volume, node).next();
                chain.push_permanent(rule, refs.with_other_pod(user));
            }
            _ => chain.push_permanent(rule, refs),
        }
    }

    /// Appends the reason why a volume is not attached to a node.
    fn explain_attach(&self, volume: VolumeId, node: NodeId, chain: &mut BlockerChain) {
        let refs = || ObjectRefs::volume(volume).with_node(Some(node));
        let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
        let elsewhere = self.attach_detach.entries_elsewhere(volume, node).next();
        if !multi_attach_allowed && let Some(entry) = elsewhere {
            chain.push(
                Rule::AttachedElsewhere,
                refs().with_other_node(Some(entry.node)),
            );
            self.explain_detach(entry, chain);
            return;
        }

        let last_error = self
            .attachment_index(volume, node)
            .ok()
            .and_then(|index| self.attachments[index].last_error);
        if last_error.is_none() {
            let has_pending_call = self.explain_pending_call(volume, node, chain);
            if has_pending_call {
                return;
            }
        }

        let other_attachment = self
            .disk_attachments(volume)
            .find(|attachment| attachment.attached_in_backend && attachment.node != node);
        match (last_error, other_attachment) {
            (Some(rule), Some(other)) => {
                chain.push(rule, refs().with_other_node(Some(other.node)));
                match other.last_error {
                    Some(rule) => {
                        let refs = ObjectRefs::volume(other.volume).with_node(Some(other.node));
                        chain.push_permanent(rule, refs);
                    }
                    None => self.explain_stale_attachment(other.volume, other.node, chain),
                }
            }
            (Some(Rule::CallFailed), None) => {
                chain.push(Rule::CallFailed, refs());
                self.explain_attach_retry(volume, node, chain);
            }
            (Some(rule), None) if rule != Rule::PublishedToAnotherNode => {
                chain.push_permanent(rule, refs())
            }
            // No attach has failed yet, or the volume has since been detached from the other node.
            (_, None) | (None, _) => {
                self.explain_attach_retry(volume, node, chain);
            }
        }
    }

    /// Appends the attach call in flight, or else the backoff before the next one.
    fn explain_attach_retry(&self, volume: VolumeId, node: NodeId, chain: &mut BlockerChain) {
        let has_pending_call = self.explain_pending_call(volume, node, chain);
        if !has_pending_call {
            let refs = ObjectRefs::volume(volume).with_node(Some(node));
            chain.push_with_resolution(Rule::BackOff, refs, self.next_reconcile_resolution());
        }
    }

    /// Appends the reason why a volume is still attached to another node.
    pub(crate) fn explain_detach(&self, entry: &AttachedVolume, chain: &mut BlockerChain) {
        let (volume, node) = (entry.volume, entry.node);
        if let Some(scheduled_pod) = self.attach_detach.scheduled_pods(node, volume).first() {
            self.explain_volume_user(scheduled_pod.pod, Some(volume), chain);
            return;
        }
        let has_pending_call = self.explain_pending_call(volume, node, chain);
        if !has_pending_call {
            self.explain_stale_attachment(volume, node, chain);
        }
    }

    /// Returns the pods on a node that have the volume mounted.
    fn pods_mounting(&self, volume: VolumeId, node: &Node) -> impl Iterator<Item = PodId> {
        let has_mounted = move |pod: &Pod| pod.mounted_at.is_some() && self.uses_disk(pod, volume);
        node.pods
            .iter()
            .copied()
            .filter(move |pod| has_mounted(&self.pods[pod.index()]))
    }

    /// Appends the reason why a volume stays attached to a node where no pod needs it.
    fn explain_stale_attachment(
        &self,
        volume: VolumeId,
        node_id: NodeId,
        chain: &mut BlockerChain,
    ) {
        let refs = ObjectRefs::volume(volume).with_node(Some(node_id));
        let node = &self.nodes[node_id.index()];
        if node.is_reachable() {
            for pod in self.pods_mounting(volume, node) {
                let is_stalled = self.explain_stall(Operation::Unmount(pod), Some(node_id), chain);
                if is_stalled {
                    return;
                }
            }
        }
        let resolution = if !self.attach_detach.is_volume_in_use(volume, node_id) {
            self.next_reconcile_resolution()
        } else if node.is_ready() && node.unreachable_since.is_none() {
            self.unmount_report_resolution(node)
        } else {
            self.force_detach_resolution(volume, node_id)
        };
        chain.push_with_resolution(Rule::StillInUse, refs, resolution);
    }

    /// Returns when a healthy node reports that it no longer uses a volume.
    fn unmount_report_resolution(&self, node: &Node) -> Resolution {
        let timings = &self.timings;
        if node.status_dirty_since.is_none()
            && let Some(since) = node.in_use_mismatch_since
        {
            return Resolution::after(since, timings.node_status_report);
        }

        let since = node.status_dirty_since.unwrap_or(self.now);
        let max_shutdown = timings.container_stop.latest + timings.unmount.latest;
        Resolution::Between(
            since + timings.node_status_update.earliest,
            since + max_shutdown + timings.node_status_update.latest,
        )
    }

    /// Returns when a volume is force detached from a node that is unreachable or NotReady.
    fn force_detach_resolution(&self, volume: VolumeId, node_id: NodeId) -> Resolution {
        if self.attach_detach.is_force_detach_disabled() {
            return Resolution::Never;
        }

        let entry = self.attach_detach.entry(volume, node_id);
        let requested_at = entry.and_then(|entry| entry.detach_requested_at);
        let earliest = requested_at.unwrap_or(self.now) + MAX_WAIT_FOR_UNMOUNT;

        // The timeout applies only once the node has been marked NotReady.
        let node = &self.nodes[node_id.index()];
        let mut latest = earliest;
        if node.is_ready()
            && let Some(since) = self.heartbeat_missing_since(node)
        {
            latest = latest.max(since + self.timings.node_unreachable.latest);
        }
        Resolution::Between(earliest, latest + RECONCILE_SLACK)
    }

    /// Appends the reason why the pod `user` is still using a volume that another pod needs.
    fn explain_volume_user(&self, user: PodId, volume: Option<VolumeId>, chain: &mut BlockerChain) {
        let pod = &self.pods[user.index()];
        let refs = ObjectRefs::pod(user)
            .with_node(pod.node_id())
            .with_volume(volume);
        if pod.deletion_requested_at.is_some() {
            chain.push(Rule::StillDesired, refs);
            self.explain_pod(user, chain);
            return;
        }

        let outdated_owner = pod
            .owner
            .filter(|owner| owner.revision != self.workloads[owner.workload.index()].revision);
        match outdated_owner {
            Some(owner) => {
                chain.push(Rule::StillDesired, refs);
                let refs = ObjectRefs::workload(owner.workload).with_other_pod(Some(user));
                chain.push_permanent(Rule::RolloutWaiting, refs);
            }
            None => chain.push_permanent(Rule::StillDesired, refs),
        }
    }

    /// Appends the call in flight for the volume. Returns `false` if there is none.
    fn explain_pending_call(
        &self,
        volume: VolumeId,
        node: NodeId,
        chain: &mut BlockerChain,
    ) -> bool {
        let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
        let is_relevant = |call: &AttachOperation| {
            call.volume == volume && (!multi_attach_allowed || call.node == node)
        };
        let Some(in_flight) = self
            .in_flight_calls
            .iter()
            .find(|in_flight| is_relevant(&in_flight.call))
        else {
            return false;
        };

        let operation = match in_flight.call.kind {
            OperationKind::Attach => Operation::Attach(volume, in_flight.call.node),
            OperationKind::Detach => Operation::Detach(volume),
        };
        let is_stalled = self.explain_stall(operation, Some(in_flight.call.node), chain);
        if is_stalled {
            return true;
        }

        let timing = in_flight.call.kind.duration(&self.timings);
        let refs = ObjectRefs::volume(volume).with_node(Some(in_flight.call.node));
        let rule = if in_flight.started_at > self.now {
            Rule::BackOff
        } else {
            Rule::OperationPending
        };
        chain.push_with_resolution(rule, refs, Resolution::after(in_flight.started_at, timing));
        true
    }

    /// Returns when the attach/detach controller next reconciles.
    fn next_reconcile_resolution(&self) -> Resolution {
        self.reconcile_requested_at
            .map_or(Resolution::Never, |time| {
                Resolution::Between(time, time + RECONCILE_SLACK)
            })
    }

    /// Appends a blocker if the operation is stalled, which means that it keeps failing, or that
    /// the cause was fixed and the next retry is not due yet. Returns whether it appended one.
    pub(crate) fn explain_stall(
        &self,
        operation: Operation,
        node: Option<NodeId>,
        chain: &mut BlockerChain,
    ) -> bool {
        let Some(stall) = self
            .stalls
            .iter()
            .find(|stall| stall.operation == operation)
        else {
            return false;
        };

        let resolution = match stall.repaired_at {
            Some(since) if since + operation.backoff().at(self.timing_case) <= self.now => {
                return false;
            }
            Some(since) => Resolution::after(since, operation.backoff()),
            None => Resolution::Never,
        };
        chain.push_with_resolution(
            Rule::Stalled,
            operation.object_refs().with_node(node),
            resolution,
        );
        true
    }
}
