//! The disruption state of each zone, and the resulting rate at which its nodes are tainted.
//!
//! Source: Kubernetes v1.36 `pkg/controller/nodelifecycle/node_lifecycle_controller.go`,
//! `ComputeZoneState` and `handleDisruption`.

use crate::names::Zone;
use crate::time::Millis;
use alloc::vec::Vec;
use strum::IntoStaticStr;

/// The fraction of NotReady nodes at which a zone is partially disrupted. It is an `f32` as in
/// Kubernetes, so that an exact 55% (11 of 20 nodes) rounds the same way.
const UNHEALTHY_ZONE_THRESHOLD: f32 = 0.55;

/// `--large-cluster-size-threshold`: in a partially disrupted zone with at most this many nodes,
/// tainting stops instead of slowing down.
const LARGE_CLUSTER_THRESHOLD: u32 = 50;

/// The disruption state of a zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum ZoneState {
    /// At most two nodes, or fewer than 55% of the nodes, are NotReady.
    Normal,
    /// More than two nodes, and at least 55% of the nodes, are NotReady.
    PartialDisruption,
    /// All nodes are NotReady.
    FullDisruption,
}

impl ZoneState {
    /// Returns the state of a zone with these numbers of Ready and NotReady nodes.
    #[must_use]
    pub fn from_counts(ready: u32, not_ready: u32) -> ZoneState {
        if ready == 0 && not_ready > 0 {
            ZoneState::FullDisruption
        } else if not_ready > 2
            && not_ready as f32 / (not_ready + ready) as f32 >= UNHEALTHY_ZONE_THRESHOLD
        {
            ZoneState::PartialDisruption
        } else {
            ZoneState::Normal
        }
    }

    /// Returns the name used by Kubernetes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The time between tainting two nodes of a zone, or `None` if tainting has stopped.
pub type EvictionInterval = Option<Millis>;

/// `--node-eviction-rate`: 0.1 nodes per second.
const NORMAL_INTERVAL: EvictionInterval = Some(Millis::secs(10));

/// `--secondary-node-eviction-rate`: 0.01 nodes per second.
const SECONDARY_INTERVAL: EvictionInterval = Some(Millis::secs(100));

/// The status of a zone that has nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ZoneStatus {
    /// The zone, or `None` for the nodes without one.
    pub zone: Option<Zone>,
    /// The last observed state, or `None` before the first observation.
    pub state: Option<ZoneState>,
    /// How often nodes are tainted. It is updated only when the zone's state changes or there is a
    /// [`DisruptionChange`], so a zone that grows beyond 50 nodes during a disruption keeps its
    /// rate.
    pub eviction_interval: EvictionInterval,
    /// When the next node in the zone may be tainted.
    pub next_taint_at: Millis,
}

/// The numbers of Ready and NotReady nodes in a zone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeCounts {
    /// The zone, or `None` for the nodes without one.
    pub zone: Option<Zone>,
    /// The number of Ready nodes.
    pub ready: u32,
    /// The number of NotReady nodes.
    pub not_ready: u32,
}

/// A change in whether all zones are fully disrupted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DisruptionChange {
    /// There was no change.
    None,
    /// All zones are now down, so tainting stops and existing taints are removed.
    Entered,
    /// Some zone has recovered, so the nodes are evaluated again.
    Exited,
}

/// The zones of a cluster, sorted by name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Zones(Vec<ZoneStatus>);

impl Zones {
    /// Returns every zone that has a node.
    #[must_use]
    pub fn all(&self) -> &[ZoneStatus] {
        &self.0
    }

    /// Returns the status of a zone.
    pub(crate) fn get_mut(&mut self, zone: &Option<Zone>) -> Option<&mut ZoneStatus> {
        self.0.iter_mut().find(|status| status.zone == *zone)
    }

    /// Delays tainting in all zones until the given time.
    pub(crate) fn hold_until(&mut self, time: Millis) {
        for status in &mut self.0 {
            status.next_taint_at = time;
        }
    }

    /// Updates the zones from their numbers of Ready and NotReady nodes, and returns whether the
    /// cluster has entered or left the state in which all zones are fully disrupted.
    pub fn observe(&mut self, counts: &[NodeCounts]) -> DisruptionChange {
        self.0
            .retain(|status| counts.iter().any(|count| count.zone == status.zone));
        for NodeCounts { zone, .. } in counts {
            if let Err(index) = self.0.binary_search_by(|status| status.zone.cmp(zone)) {
                let new_status = ZoneStatus {
                    zone: zone.clone(),
                    state: None,
                    eviction_interval: NORMAL_INTERVAL,
                    next_taint_at: Millis::ZERO,
                };
                self.0.insert(index, new_status);
            }
        }

        let full_disruption = Some(ZoneState::FullDisruption);
        let all_were_down = self.0.iter().all(|status| status.state == full_disruption);
        let all_are_down = counts.iter().all(|count| {
            ZoneState::from_counts(count.ready, count.not_ready) == ZoneState::FullDisruption
        });
        if all_are_down && all_were_down {
            return DisruptionChange::None;
        }

        for status in &mut self.0 {
            let Some(&NodeCounts {
                ready, not_ready, ..
            }) = counts.iter().find(|count| count.zone == status.zone)
            else {
                continue;
            };
            let state = ZoneState::from_counts(ready, not_ready);
            if all_are_down || all_were_down || status.state != Some(state) {
                status.state = Some(state);
                status.eviction_interval = match state {
                    ZoneState::FullDisruption if all_are_down => None,
                    ZoneState::PartialDisruption if ready + not_ready > LARGE_CLUSTER_THRESHOLD => {
                        SECONDARY_INTERVAL
                    }
                    ZoneState::PartialDisruption => None,
                    // If only some zones are down, their pods can move to the other zones.
                    ZoneState::Normal | ZoneState::FullDisruption => NORMAL_INTERVAL,
                };
            }
        }

        if all_are_down {
            DisruptionChange::Entered
        } else if all_were_down {
            DisruptionChange::Exited
        } else {
            DisruptionChange::None
        }
    }
}
