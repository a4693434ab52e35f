//! The [conditions](crate::truth) of the verdicts and hints of the `pv-binding` lesson. The figures
//! only match PVs, so the conditions create the PVC and its pod in a simulated cluster.

use super::{Discovery, Explanation, Reason, Summary, explain};
use crate::pv_binding::static_provisioning::{Field, Request, StaticVolume, VOLUMES};
use crate::pv_binding::{RESTORED_VOLUME, Scene, UserAction, inspected};
use crate::truth::{Check, Statement, Suggestion};
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::Command;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;

/// Evaluates the sentences of the verdict after these actions. The rationale of a rule is not among
/// them, because it does not describe the state.
#[must_use]
pub fn check(scene: Scene, actions: &[UserAction]) -> Vec<Check> {
    let cluster = Cluster::after(scene, actions);
    let texts = explain(&cluster.request, &cluster.request.evaluate(), actions);
    let mut checks = vec![texts.summary.check(&cluster)];
    if let Some(Explanation::Text(reason)) = texts.explanation {
        checks.push(reason.check(&cluster));
    }
    checks
}

/// What becomes of the reader's PVC and pod in a cluster.
pub struct Cluster {
    request: Request,
    has_clicks: bool,
    /// The PV that the reader has just clicked.
    inspected: Option<&'static StaticVolume>,
    /// Whether the API server accepts the PVC.
    is_valid: bool,
    is_bound: bool,
    /// The PV of the PVC, unless it has none or that was provisioned.
    pub(super) chosen: Option<&'static StaticVolume>,
    pub(super) is_running: bool,
}

impl Cluster {
    /// Creates the PVC that these actions describe, and then its pod.
    #[must_use]
    pub fn after(scene: Scene, actions: &[UserAction]) -> Cluster {
        Cluster {
            has_clicks: !actions.is_empty(),
            inspected: inspected(actions).map(|index| &VOLUMES[index]),
            ..Cluster::with(scene.request(actions))
        }
    }

    /// Creates the PVC of a request, and then its pod.
    pub(super) fn with(request: Request) -> Cluster {
        let mut world = request.cluster();
        let wait = Command::Advance(Millis::minutes(2));
        let is_valid = request.quantity().is_ok_and(|size| {
            let claim = Command::CreateClaim(request.claim(size));
            [claim, wait.clone(), Command::CreatePod(request.pod()), wait]
                .iter()
                .all(|command| world.apply(command).is_ok())
        });
        let claim = world.claims().find(|(_, claim)| claim.bound);
        let volume = claim.and_then(|(_, claim)| claim.volume);
        Cluster {
            has_clicks: true,
            inspected: None,
            is_valid,
            is_bound: volume.is_some(),
            chosen: volume.and_then(|id| Some(&VOLUMES[*request.shelf.get(id.index())?])),
            is_running: world.pods().any(|(_, pod)| pod.process_running),
            request,
        }
    }

    /// Returns whether the pod runs on node-b.
    #[must_use]
    pub fn runs_on_node_b(&self) -> bool {
        self.is_running && self.request.value_of(Field::Node) == "node-b"
    }

    /// Returns whether the pod runs with the PV that was restored from a backup.
    #[must_use]
    pub fn has_restored_volume(&self) -> bool {
        self.is_running && self.chosen == Some(&VOLUMES[RESTORED_VOLUME])
    }

    pub(super) fn is_provisioned(&self) -> bool {
        self.is_bound && self.chosen.is_none()
    }

    pub(super) fn is_too_small(&self, volume: &StaticVolume) -> bool {
        (self.request.quantity()).is_ok_and(|size| volume.quantity() < size)
    }

    fn has_modes(&self, volume: &StaticVolume) -> bool {
        (self.request.modes.iter()).all(|mode| volume.modes.contains(&mode))
    }

    fn has_labels(&self, volume: &StaticVolume) -> bool {
        self.request.value_of(Field::Selector).is_empty() || volume.disk.is_some()
    }

    fn is_on_other_node(&self, volume: &StaticVolume) -> bool {
        (volume.node).is_some_and(|node| node != self.request.value_of(Field::Node))
    }

    fn is_reserved_for_other(&self, volume: &StaticVolume) -> bool {
        (volume.claim).is_some_and(|name| name != self.request.value_of(Field::Name))
    }

    /// Returns whether the PVC could bind to a PV, if there were no other.
    fn matches(&self, volume: &StaticVolume) -> bool {
        let is_reserved = self.chosen.is_some_and(|it| it.claim.is_some());
        let is_matched_by_scheduler = self.request.waits_for_consumer() && !is_reserved;
        !self.is_too_small(volume)
            && volume.class == self.request.storage_class()
            && self.has_modes(volume)
            && self.request.value_of(Field::VolumeMode) == "Filesystem"
            && self.has_labels(volume)
            && !self.is_reserved_for_other(volume)
            && !(is_matched_by_scheduler && self.is_on_other_node(volume))
    }

    pub(super) fn smallest_match(&self) -> Option<&'static StaticVolume> {
        let volumes = self.request.shelf.iter().map(|&it| &VOLUMES[it]);
        (volumes.filter(|it| self.matches(it))).min_by_key(|it| it.quantity())
    }
}

impl Statement<Cluster> for Summary {
    fn is_true(self, cluster: &Cluster) -> bool {
        let Cluster {
            request,
            inspected,
            chosen,
            ..
        } = cluster;
        let is_passed_over = |reason: &dyn Fn(&StaticVolume) -> bool| {
            inspected != chosen && inspected.is_some_and(reason)
        };
        let is_bound = chosen.is_some() && inspected.is_none_or(|it| Some(it) == *chosen);
        let is_pending = cluster.is_valid && !cluster.is_bound;
        match self {
            Summary::Initial | Summary::NoClaim => !cluster.has_clicks,
            Summary::Chosen | Summary::Bound => is_bound,
            Summary::TooSmall => is_passed_over(&|it| cluster.is_too_small(it)),
            Summary::WrongClass => is_passed_over(&|it| it.class != request.storage_class()),
            Summary::WrongVolumeMode => request.value_of(Field::VolumeMode) == "Block",
            Summary::ModeMissing => is_passed_over(&|it| !cluster.has_modes(it)),
            Summary::LabelMissing => is_passed_over(&|it| !cluster.has_labels(it)),
            Summary::Reserved => is_passed_over(&|it| cluster.is_reserved_for_other(it)),
            Summary::WrongNode => is_passed_over(&|it| cluster.is_on_other_node(it)),
            Summary::Outranked => chosen.is_some() && is_passed_over(&|it| cluster.matches(it)),
            Summary::MoreModes => is_passed_over(&|it| {
                cluster.matches(it) && chosen.is_some_and(|pv| pv.modes.len() < it.modes.len())
            }),
            Summary::Units => is_bound && request.size == "10Gi",
            Summary::BoundExactly => is_bound && chosen.is_some_and(|it| it.size == request.size),
            Summary::PodStarts => is_bound && cluster.is_running,
            Summary::PodUnschedulable => is_bound && !cluster.is_running,
            Summary::Provisioned | Summary::EmptyInstead => {
                cluster.is_provisioned() && cluster.is_running
            }
            Summary::Restored => cluster.has_restored_volume(),
            Summary::OtherInstead => is_bound && !cluster.has_restored_volume(),
            Summary::Pending => is_pending && cluster.smallest_match().is_none(),
            Summary::Unsupported => is_pending && request.modes.contains(AccessMode::ReadWriteMany),
            Summary::Invalid => !cluster.is_valid,
            Summary::InvalidQuantity => request.quantity().is_err(),
        }
    }
}

impl Statement<Cluster> for Reason {
    fn is_true(self, cluster: &Cluster) -> bool {
        let Cluster {
            request,
            inspected,
            chosen,
            ..
        } = cluster;
        let is_delayed = request.waits_for_consumer();
        let is_smallest = chosen.is_some() && *chosen == cluster.smallest_match();
        match self {
            Reason::BoundWhole => chosen.is_some(),
            Reason::Fits => chosen.is_some_and(|it| cluster.matches(it)),
            Reason::TooSmall => inspected.is_some_and(|it| cluster.is_too_small(it)),
            Reason::NoClass => chosen.is_some_and(|it| it.class.is_none()),
            Reason::WrongClass => {
                inspected.unwrap_or(&VOLUMES[RESTORED_VOLUME]).class != request.storage_class()
            }
            Reason::ReservedForOther => inspected.is_some_and(|it| it.claim.is_some()),
            Reason::ReservedForClaim => chosen.is_some_and(|it| it.claim.is_some()),
            Reason::FewerModes => !is_delayed && !is_smallest,
            Reason::Smaller => is_smallest,
            Reason::SizeOnly | Reason::DelayedBinding => is_delayed && is_smallest,
            Reason::BoundTooEarly => {
                !is_delayed && chosen.is_some_and(|it| cluster.is_on_other_node(it))
            }
            Reason::DefaultClass => request.omits_class() && cluster.is_provisioned(),
            Reason::HasProvisioner => cluster.is_provisioned(),
            Reason::InvalidQuantity => request.quantity().is_err(),
        }
    }
}

impl Suggestion<Cluster> for Discovery {
    fn is_true(self, before: &Cluster, after: &Cluster) -> bool {
        let (old, new) = (&before.request, &after.request);
        let delays = !old.waits_for_consumer() && new.waits_for_consumer();
        match self {
            Discovery::ExactSize => new.size == VOLUMES[0].size,
            Discovery::TooSmall => after.chosen.is_some(),
            Discovery::Provisioned => new.omits_class(),
            Discovery::NoClass => after.has_restored_volume(),
            Discovery::WrongNode => old.value_of(Field::Node) != new.value_of(Field::Node),
            Discovery::RightNode => delays,
        }
    }
}
