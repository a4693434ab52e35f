//! How long things take: Kubernetes v1.36 defaults, and what is assumed of drivers and machines.

use crate::time::{Millis, Timing};

/// How long the API server keeps an event (`--event-ttl`). What was told only once is not seen
/// later, and may still be so.
pub const EVENT_TTL: Millis = Millis::hours(1);

/// The ranges of one world. Those of Kubernetes have their source beside them; the others are
/// assumptions, and a world may be given others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Timings {
    /// From the moment a node falls silent until its condition Ready is Unknown: the grace period
    /// of 50 s, less the age of the last lease (up to 10 s), seen on a grid of 5 s.
    /// `pkg/controller/nodelifecycle`; v1.31 and before 40 s instead of 50.
    pub lost: Timing,
    /// From the first node that answers after all were silent until one is tainted again: it is seen on
    /// the grid of 5 s, and the new rate limiter begins empty (10 s). Seen on v1.33 and v1.34.
    /// `pkg/controller/nodelifecycle/scheduler`, SwapLimiter
    pub taint_again: Timing,
    /// Until the pod garbage collector comes round (20 s). `pkg/controller/podgc`
    pub collect: Timing,
    /// From the end of a Node until its pods are collected: 40 s of quarantine between two rounds.
    pub orphaned: Timing,
    /// Until the kubelet reports a change of `volumesInUse` (10 s). `nodeStatusUpdateFrequency`
    pub report: Timing,
    /// Until the kubelet reports although nothing changed (5 min). `nodeStatusReportFrequency`
    pub status: Timing,
    /// From writes to controllers that lead again: at once for a standby that saw the old lease
    /// before, on its next try (2 s); 15 s more for one that sees it first now.
    pub lead: Timing,
    /// A call to the driver that makes a disk, until the volume is bound. At most 10 s, the
    /// provisioner's timeout; for the rest assumed, as all that follows.
    pub provision: Timing,
    /// `ControllerPublishVolume`; at most 15 s, the attacher's timeout.
    pub attach: Timing,
    /// `ControllerUnpublishVolume`; as above.
    pub detach: Timing,
    /// Stage, publish and the start of the container.
    pub start: Timing,
    /// The end of the container after it was asked. At most the grace period of 30 s.
    pub stop: Timing,
    /// Unpublish and unstage.
    pub unmount: Timing,
    /// From power to a kubelet that answers.
    pub boot: Timing,
    /// Until a machine writes out what a process wrote and did not sync: Linux's
    /// `dirty_expire_centisecs` and one more round of the flusher.
    pub write_back: Timing,
    /// `CreateSnapshot`.
    pub snapshot: Timing,
    /// From a snapshot until what it holds is copied (`readyToUse`).
    pub snapshot_ready: Timing,
    /// `ControllerExpandVolume`.
    pub expand: Timing,
    /// Until a kubelet notices that a mounted volume has grown, and `NodeExpandVolume` is done.
    pub node_expand: Timing,
    /// The delay before a driver is asked to make a disk again.
    pub retry: Timing,
    /// Until the volume binder looks again at a claim that waits, after something else changed: it
    /// goes through all claims every 15 s. `PVClaimBinderSyncPeriod`
    pub binder: Timing,
    /// What a claim that names its volume may wait beyond that: the binder's two workers both write the
    /// volume's phase, and a claim whose worker loses is left for the next round. Seen on v1.33 and v1.34.
    /// `pkg/controller/volume/persistentvolume/pv_controller.go`, bind and syncVolume
    pub bind_conflict: Timing,
    /// Until the scheduler looks again at a pod whose event it missed: after 5 minutes, on a round
    /// of 30 s. `pkg/scheduler/backend/queue`, flushUnschedulableEntitiesLeftover
    pub flush: Timing,
}

impl Default for Timings {
    fn default() -> Timings {
        Timings {
            lost: Timing::secs(40, 50, 60),
            taint_again: Timing::secs(10, 12, 15),
            collect: Timing::secs(0, 10, 20),
            orphaned: Timing::secs(40, 60, 80),
            report: Timing::secs(0, 5, 10),
            status: Timing::secs(0, 150, 300),
            lead: Timing::secs(0, 2, 17),
            provision: Timing::secs(1, 3, 10),
            attach: Timing::secs(1, 3, 15),
            detach: Timing::secs(1, 3, 15),
            start: Timing::secs(1, 3, 10),
            stop: Timing::secs(1, 2, 30),
            unmount: Timing::secs(0, 1, 20),
            boot: Timing::secs(10, 40, 120),
            write_back: Timing::secs(1, 30, 35),
            snapshot: Timing::secs(1, 3, 10),
            snapshot_ready: Timing::secs(0, 30, 300),
            expand: Timing::secs(1, 3, 10),
            node_expand: Timing::secs(1, 45, 90),
            retry: Timing::exact(Millis::secs(1)),
            binder: Timing::secs(0, 7, 15),
            bind_conflict: Timing::secs(0, 0, 15),
            flush: Timing::secs(300, 315, 330),
        }
    }
}
