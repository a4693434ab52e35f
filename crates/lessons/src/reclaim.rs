//! The scenario of the `reclaim` lesson: what happens to the data when a PVC is deleted and
//! recreated.
//!
//! The *original* PVC, PV and data are those in the initial [`world`], before the reader deletes
//! anything.

pub mod text;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimId, ClaimSpec, Command, CsiDriver, Event, InitialState, NodeSpec, PodId, PodSpec,
    Quantity, StorageClass, VolumeId, VolumePhase, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::ReclaimPolicy;

/// A figure of the lesson. Both have the same controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scene {
    /// The reader deletes a PVC that is in use, and loses or saves its data.
    Deletion,
    /// The data has been saved on a Released PV, which the reader binds to a new PVC.
    Rebinding,
}

impl Scene {
    /// Both scenes, in reading order.
    pub const ALL: [Scene; 2] = [Scene::Deletion, Scene::Rebinding];

    /// Returns the figure's name in permalinks.
    #[must_use]
    pub const fn slug(self) -> &'static str {
        match self {
            Scene::Deletion => "reclaim",
            Scene::Rebinding => "rebind",
        }
    }

    /// Returns the scene with this slug.
    #[must_use]
    pub fn from_slug(slug: &str) -> Option<Scene> {
        Scene::ALL.into_iter().find(|scene| scene.slug() == slug)
    }

    /// Returns the actions that have been taken when the figure opens.
    #[must_use]
    pub const fn opening(self) -> &'static [UserAction] {
        use UserAction::{ToggleClaim, TogglePod, TogglePolicy};
        match self {
            Scene::Deletion => &[],
            Scene::Rebinding => &[ToggleClaim, TogglePolicy, TogglePod],
        }
    }

    /// Returns a link to the state after `actions`, which include the [`opening`](Scene::opening)
    /// actions.
    #[must_use]
    pub fn permalink(self, actions: &[UserAction]) -> String {
        permalink::create(self.slug(), &actions)
    }
}

/// The name of the PVC.
pub const CLAIM_NAME: &str = "uploads";

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// Deletes the PVC, or recreates it if it is gone.
    ToggleClaim,
    /// Deletes the pod, or recreates it if it is gone.
    TogglePod,
    /// Changes the reclaim policy of the original PV from `Delete` to `Retain`, or back.
    TogglePolicy,
    /// Removes the UID from the `claimRef` of the original PV after its PVC is gone, which reserves
    /// the PV for the next PVC with the same name.
    Reserve,
}

/// Where the original data is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataLocation {
    /// On the PV that is bound to the PVC.
    Claimed,
    /// On the PV of a Terminating PVC.
    Terminating,
    /// Deleted along with the original PVC.
    Deleted,
    /// On a Released PV.
    Released,
    /// On an Available PV, which is reserved for the next PVC.
    Available,
}

/// The PV that holds the original data.
pub const ORIGINAL_VOLUME: VolumeId = VolumeId::from_index(0);

/// Long enough for all effects of an action to complete.
const SETTLE_TIME: Millis = Millis::minutes(5);

/// Returns a cluster with one pod that has written to its PVC. The StorageClass has the default
/// reclaim policy, `Delete`.
#[must_use]
pub fn world() -> World {
    let class = StorageClass {
        is_default: true,
        ..StorageClass::new(Name::new_unchecked("standard"), Name::new_unchecked("disk"))
    };
    let node = NodeSpec {
        capacity: 10,
        ..NodeSpec::new(Name::new_unchecked("node-a"))
    };
    let disk = CsiDriver {
        topology_key: None,
        ..CsiDriver::disk(Name::new_unchecked("disk"))
    };
    let initial_state = InitialState {
        drivers: [disk].into(),
        classes: [class].into(),
        nodes: [node].into(),
        ..InitialState::default()
    };
    let mut world = World::new(initial_state).expect("the initial state is valid");

    let write = Command::Write {
        pod: PodId::from_index(0),
        claim: Name::new_unchecked(CLAIM_NAME),
        record: Name::new_unchecked("orders"),
        sync: true,
    };
    for command in [
        Command::CreateClaim(claim_spec()),
        Command::CreatePod(pod_spec()),
        Command::Settle(SETTLE_TIME),
        write,
    ] {
        // These commands are fixed and valid in the initial state, so none is rejected.
        let _ = world.apply(&command);
    }
    world
}

/// Returns the cluster after `actions`.
#[must_use]
pub fn replay(actions: &[UserAction]) -> World {
    let mut world = world();
    for action in actions {
        action.apply(&mut world);
    }
    world
}

fn claim_spec() -> ClaimSpec {
    ClaimSpec {
        class: Some(Name::new_unchecked("standard")),
        ..ClaimSpec::new(Name::new_unchecked(CLAIM_NAME), Quantity::from_gib(10))
    }
}

fn pod_spec() -> PodSpec {
    PodSpec::new(
        Name::new_unchecked("web"),
        [Name::new_unchecked(CLAIM_NAME)].into(),
    )
}

/// Returns the PVC that currently exists.
#[must_use]
pub fn current_claim(world: &World) -> Option<ClaimId> {
    world
        .claims()
        .find(|(_, claim)| !claim.removed)
        .map(|(id, _)| id)
}

/// Returns the pod that currently exists.
#[must_use]
pub fn current_pod(world: &World) -> Option<PodId> {
    world.pods().find(|(_, pod)| !pod.removed).map(|(id, _)| id)
}

/// Returns whether the original PV has the reclaim policy `Retain`.
#[must_use]
pub fn is_retained(world: &World) -> bool {
    let volume = world.volume(ORIGINAL_VOLUME);
    volume.is_some_and(|volume| volume.spec.reclaim_policy == ReclaimPolicy::Retain)
}

/// Returns whether the original PV exists without a PVC, so that it can be reserved.
#[must_use]
pub fn can_reserve(world: &World) -> bool {
    matches!(
        DataLocation::from_world(world),
        DataLocation::Released | DataLocation::Available
    )
}

impl UserAction {
    /// All actions.
    pub const ALL: [UserAction; 4] = [
        UserAction::ToggleClaim,
        UserAction::TogglePod,
        UserAction::TogglePolicy,
        UserAction::Reserve,
    ];

    /// Performs the action, runs the controllers until the cluster is stable, and returns all
    /// events.
    pub fn apply(self, world: &mut World) -> Vec<Event> {
        let command = match self {
            UserAction::ToggleClaim => match current_claim(world) {
                Some(claim) => Command::DeleteClaim(claim),
                None => Command::CreateClaim(claim_spec()),
            },
            UserAction::TogglePod => match current_pod(world) {
                Some(pod) => Command::DeletePod(pod),
                None => Command::CreatePod(pod_spec()),
            },
            UserAction::TogglePolicy if is_retained(world) => {
                Command::SetReclaimPolicy(ORIGINAL_VOLUME, ReclaimPolicy::Delete)
            }
            UserAction::TogglePolicy => {
                Command::SetReclaimPolicy(ORIGINAL_VOLUME, ReclaimPolicy::Retain)
            }
            UserAction::Reserve if !can_reserve(world) => return Vec::new(),
            UserAction::Reserve => Command::ClearClaimRef {
                volume: ORIGINAL_VOLUME,
                uid_only: true,
            },
        };
        // A rejected command changes nothing, and the diagram still shows the current state.
        let mut events = world.apply(&command).unwrap_or_default();
        events.extend(
            world
                .apply(&Command::Settle(SETTLE_TIME))
                .unwrap_or_default(),
        );
        events
    }
}

impl DataLocation {
    /// Returns the value of the figure's `data-outcome` HTML attribute for this location.
    #[must_use]
    pub const fn slug(self) -> &'static str {
        match self {
            DataLocation::Claimed => "ok",
            DataLocation::Terminating => "claim-in-use",
            DataLocation::Deleted => "deleted",
            DataLocation::Released => "released",
            DataLocation::Available => "available",
        }
    }

    /// Returns where the original data is in this state.
    #[must_use]
    pub fn from_world(world: &World) -> DataLocation {
        let phase = world.volume(ORIGINAL_VOLUME).map(|volume| volume.phase);
        let claim = current_claim(world).and_then(|id| world.claim(id));
        let terminating = claim.is_some_and(|claim| claim.deletion_requested_at.is_some());
        match phase {
            None | Some(VolumePhase::Deleted) => DataLocation::Deleted,
            Some(VolumePhase::Available) => DataLocation::Available,
            Some(VolumePhase::Released | VolumePhase::Failed) => DataLocation::Released,
            Some(VolumePhase::Bound) if terminating => DataLocation::Terminating,
            Some(VolumePhase::Bound) => DataLocation::Claimed,
        }
    }
}

/// Decodes the [body of a permalink](crate::permalink).
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn parse_permalink(body: &str) -> Result<Vec<UserAction>, LinkError> {
    permalink::read(body)
}

#[cfg(test)]
mod tests {
    use super::UserAction::{Reserve, ToggleClaim, TogglePod, TogglePolicy};
    use super::*;

    const RELEASE: [UserAction; 3] = [TogglePolicy, ToggleClaim, TogglePod];

    fn location(actions: &[UserAction]) -> DataLocation {
        DataLocation::from_world(&replay(actions))
    }

    #[test]
    fn pvc_deletion_waits_for_the_pod_and_deletes_the_data() {
        assert_eq!(location(&[]), DataLocation::Claimed);
        assert_eq!(location(&[ToggleClaim]), DataLocation::Terminating);
        assert_eq!(location(&[ToggleClaim, TogglePod]), DataLocation::Deleted);
    }

    #[test]
    fn retain_saves_the_data_until_the_pvc_is_gone() {
        let in_time = [ToggleClaim, TogglePolicy, TogglePod];
        assert_eq!(location(&in_time), DataLocation::Released);
        let too_late = [ToggleClaim, TogglePod, TogglePolicy];
        assert_eq!(location(&too_late), DataLocation::Deleted);
    }

    #[test]
    fn deleting_a_pending_pod_is_not_blamed_for_an_earlier_loss() {
        let summary = |actions: &[UserAction]| {
            let (world, last) = (replay(actions), actions.last().copied());
            text::verdict(&world, last, tsunagu_i18n::Lang::En).summary
        };
        assert!(summary(&[ToggleClaim, TogglePod]).contains("was deleted too"));
        let later = [&RELEASE[..], &[TogglePod, TogglePolicy, TogglePod]].concat();
        assert!(summary(&later).starts_with("pv-1 is gone"));
    }

    #[test]
    fn delete_on_a_released_pv_deletes_the_data() {
        let actions = [&RELEASE[..], &[TogglePolicy]].concat();
        assert_eq!(location(&actions), DataLocation::Deleted);
    }

    #[test]
    fn released_pv_does_not_bind_to_a_recreated_pvc() {
        let world = replay(&[&RELEASE[..], &[ToggleClaim, TogglePod]].concat());
        assert_eq!(DataLocation::from_world(&world), DataLocation::Released);
        let claim = current_claim(&world)
            .and_then(|id| world.claim(id))
            .expect("the PVC exists");
        let volume = claim.volume.expect("the PVC is bound");
        assert_ne!(volume, ORIGINAL_VOLUME);
        assert!(world.contents(volume).is_empty());
        assert_eq!(world.contents(ORIGINAL_VOLUME).len(), 1);
    }

    #[test]
    fn reserved_pv_binds_to_a_recreated_pvc() {
        let world = replay(&[&RELEASE[..], &[Reserve, ToggleClaim, TogglePod]].concat());
        assert_eq!(DataLocation::from_world(&world), DataLocation::Claimed);
        let pod = current_pod(&world).expect("the pod exists");
        let records = world.visible_records(pod, &Name::new_unchecked(CLAIM_NAME));
        assert_eq!(records.map(|records| records.len()), Some(1));
    }

    #[test]
    fn a_link_round_trips_and_unknown_values_are_rejected() {
        let link = Scene::Deletion.permalink(&RELEASE);
        let link = permalink::decode(&link).expect("the permalink is valid");
        assert_eq!(
            (link.figure, parse_permalink(&link.body)),
            ("reclaim", Ok(RELEASE.into()))
        );
        let unknown_action = permalink::create("reclaim", &[4_u8].as_slice());
        assert_eq!(
            parse_permalink(&permalink::body(&unknown_action)),
            Err(LinkError::InvalidState)
        );
    }
}
