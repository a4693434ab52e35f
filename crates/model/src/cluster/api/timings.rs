//! The durations of operations: Kubernetes v1.36 defaults, and estimates for drivers and machines.

use crate::time::{Millis, Timing};

/// How long the API server keeps an event (`--event-ttl`). An event that is reported only once
/// disappears after this time, even if its cause persists.
pub const EVENT_TTL: Millis = Millis::hours(1);

/// The range of durations for each operation. Those of Kubernetes components follow their default
/// settings. Those of drivers and machines are estimates.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Timings {
    /// From the failure of a node until its Ready condition is Unknown. The 50 s grace period (40 s
    /// up to v1.31) starts at the last lease renewal, up to 10 s before the failure, and the
    /// controller checks it every 5 s. Source: `pkg/controller/nodelifecycle`.
    pub node_unreachable: Timing,
    /// While all nodes are unreachable, the node lifecycle controller removes their `NoExecute`
    /// taints. This is the time from the recovery of the first node until the others are tainted
    /// again. The controller notices the recovery within 5 s, and then waits 10 s for the first
    /// token of its new rate limiter. Observed on v1.33 and v1.34.
    /// Source: `pkg/controller/nodelifecycle/scheduler`, `SwapLimiter`.
    pub retaint: Timing,
    /// Until the next run of the pod garbage collector (every 20 s). Source:
    /// `pkg/controller/podgc`.
    pub pod_gc: Timing,
    /// From the deletion of a Node until its pods are garbage collected. One run of the collector
    /// notices the deletion, and another deletes the pods after a 40 s quarantine.
    pub orphaned_pod_gc: Timing,
    /// Until the kubelet reports a change of `volumesInUse` (`nodeStatusUpdateFrequency`, 10 s).
    pub node_status_update: Timing,
    /// Until the kubelet reports an unchanged status (`nodeStatusReportFrequency`, 5 minutes).
    pub node_status_report: Timing,
    /// From the end of an API outage until the controllers have a leader again. A standby that had
    /// already observed the old lease takes over on its next attempt (2 s). One that observes it
    /// for the first time waits another 15 s.
    pub leader_election: Timing,
    /// From `CreateVolume` until the PV is bound. The maximum is the provisioner's 10 s timeout.
    pub provision: Timing,
    /// `ControllerPublishVolume`. The maximum is the attacher's 15 s timeout.
    pub attach: Timing,
    /// `ControllerUnpublishVolume`. The maximum is the attacher's 15 s timeout.
    pub detach: Timing,
    /// Staging, publishing and starting the container.
    pub container_start: Timing,
    /// Stopping a container. The maximum is the 30 s grace period.
    pub container_stop: Timing,
    /// Unpublishing and unstaging.
    pub unmount: Timing,
    /// From power-on until the kubelet sends heartbeats.
    pub boot: Timing,
    /// Until unsynced writes are flushed: Linux's `dirty_expire_centisecs`, plus one run of the
    /// flusher.
    pub write_back: Timing,
    /// `ControllerExpandVolume`.
    pub controller_expand: Timing,
    /// Until the kubelet notices that a mounted volume was expanded and `NodeExpandVolume`
    /// completes.
    pub node_expand: Timing,
    /// The initial delay before a failed driver call is retried.
    pub initial_retry: Timing,
    /// Until the PV controller resyncs a Pending PVC after another object has changed. It syncs all
    /// PVCs every 15 s (`PVClaimBinderSyncPeriod`).
    pub pv_controller_sync: Timing,
    /// The additional delay for a PVC with a `volumeName`. The PV controller's two workers both
    /// write the PV's phase, and if the PVC's worker loses the conflict, it waits for the next
    /// resync. Observed on v1.33 and v1.34. Source:
    /// `pkg/controller/volume/persistentvolume/pv_controller.go`, `bind` and `syncVolume`.
    pub bind_conflict: Timing,
}

impl Default for Timings {
    fn default() -> Timings {
        // The arguments of `Timing::secs` are the best, typical and worst case.
        Timings {
            node_unreachable: Timing::secs(40, 50, 60),
            retaint: Timing::secs(10, 12, 15),
            pod_gc: Timing::secs(0, 10, 20),
            orphaned_pod_gc: Timing::secs(40, 60, 80),
            node_status_update: Timing::secs(0, 5, 10),
            node_status_report: Timing::secs(0, 150, 300),
            leader_election: Timing::secs(0, 2, 17),
            provision: Timing::secs(1, 3, 10),
            attach: Timing::secs(1, 3, 15),
            detach: Timing::secs(1, 3, 15),
            container_start: Timing::secs(1, 3, 10),
            container_stop: Timing::secs(1, 2, 30),
            unmount: Timing::secs(0, 1, 20),
            boot: Timing::secs(10, 40, 120),
            write_back: Timing::secs(1, 30, 35),
            controller_expand: Timing::secs(1, 3, 10),
            node_expand: Timing::secs(1, 45, 90),
            initial_retry: Timing::exact(Millis::secs(1)),
            pv_controller_sync: Timing::secs(0, 7, 15),
            bind_conflict: Timing::secs(0, 0, 15),
        }
    }
}
