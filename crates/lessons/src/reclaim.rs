//! The scenario of the `reclaim` lesson: what happens to the data when a PVC is deleted and
//! recreated.

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimId, ClaimSpec, Class, Command, Driver, Event, Given, NodeSpec, PodId, PodSpec, Quantity, VolumeId,
    VolumePhase, World,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

/// The lesson's name in permalinks.
pub const LESSON: &str = "reclaim";

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Press {
    /// Deletes the PVC, or recreates it if it is gone.
    Claim,
    /// Deletes the pod, or recreates it if it is gone.
    Pod,
    /// Clears the `claimRef` of the original PV after its PVC is gone.
    ClearClaimRef,
}

/// Where the original data is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Data {
    /// On the PV that is bound to the PVC.
    Claimed,
    /// On the PV of a Terminating PVC.
    Terminating,
    /// Deleted along with the original PVC.
    Deleted,
    /// On a Released PV.
    Released,
    /// On an Available PV, to which the next PVC can bind.
    Available,
}

/// The PV that holds the original data.
pub const FIRST: VolumeId = VolumeId::nth(0);

/// Long enough for all effects of an action to complete.
const SOON: Millis = Millis::minutes(5);

/// Returns a cluster with one pod that has written to its PVC. The StorageClass has the given
/// reclaim policy.
#[must_use]
pub fn world(reclaim: Reclaim) -> World {
    let class = Class {
        name: Name::made("standard"),
        driver: Name::made("disk"),
        binding: Binding::Immediate,
        reclaim,
        expand: false,
        default: true,
        allowed: Vec::new(),
    };
    let node = NodeSpec { room: 10, ..NodeSpec::new(Name::made("node-a")) };
    let disk = Driver { topology: None, ..Driver::disk(Name::made("disk")) };
    let given =
        Given { drivers: [disk].into(), classes: [class].into(), nodes: [node].into(), ..Given::default() };
    // This cannot fail, because there are no duplicate or unknown names.
    let mut world = World::new(given).unwrap_or_else(|_| unreachable!());
    let write = Command::Write {
        pod: PodId::nth(0),
        claim: Name::made("data"),
        word: Name::made("photos"),
        sync: true,
    };
    for command in [Command::CreateClaim(claim()), Command::CreatePod(pod()), Command::Settle(SOON), write] {
        let _ = world.apply(&command);
    }
    world
}

fn claim() -> ClaimSpec {
    ClaimSpec {
        namespace: Name::made("default"),
        name: Name::made("data"),
        class: Some(Name::made("standard")),
        size: Quantity::gi(10),
        modes: AccessMode::ReadWriteOnce.into(),
        block: false,
        source: None,
        classless: false,
        attributes: None,
        selector: Vec::new(),
        volume: None,
    }
}

fn pod() -> PodSpec {
    PodSpec::new(Name::made("web"), [Name::made("data")].into())
}

/// Returns the PVC that currently exists.
#[must_use]
pub fn claim_now(world: &World) -> Option<ClaimId> {
    world.claims().find(|(_, claim)| !claim.gone).map(|(id, _)| id)
}

/// Returns the pod that currently exists.
#[must_use]
pub fn pod_now(world: &World) -> Option<PodId> {
    world.pods().find(|(_, pod)| !pod.gone).map(|(id, _)| id)
}

impl Press {
    /// Performs the action, runs the controllers until the cluster is stable, and returns all
    /// events.
    pub fn play(self, world: &mut World) -> Vec<Event> {
        let command = match self {
            Press::Claim => claim_now(world).map_or(Command::CreateClaim(claim()), Command::DeleteClaim),
            Press::Pod => pod_now(world).map_or(Command::CreatePod(pod()), Command::DeletePod),
            Press::ClearClaimRef => Command::ClearClaimRef(FIRST, false),
        };
        // A rejected command changes nothing, and the diagram still shows the current state.
        let done = [command, Command::Settle(SOON)].map(|command| world.apply(&command));
        done.into_iter().flatten().flatten().collect()
    }
}

impl Data {
    /// Returns where the original data is in this state.
    #[must_use]
    pub fn of(world: &World) -> Data {
        let phase = world.volume(FIRST).map(|volume| volume.phase);
        let claim = claim_now(world).and_then(|id| world.claim(id));
        match phase {
            None | Some(VolumePhase::Deleted) => Data::Deleted,
            Some(VolumePhase::Available) => Data::Available,
            Some(VolumePhase::Released | VolumePhase::Failed) => Data::Released,
            Some(VolumePhase::Bound) if claim.is_some_and(|claim| claim.deleted.is_some()) => {
                Data::Terminating
            }
            Some(VolumePhase::Bound) => Data::Claimed,
        }
    }
}

/// Returns a link to the state after `actions` under this reclaim policy.
#[must_use]
pub fn link(policy: Reclaim, actions: &[Press]) -> String {
    permalink::create(LESSON, &(policy, actions))
}

/// Decodes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed.
pub fn read(body: &str) -> Result<(Reclaim, Vec<Press>), LinkError> {
    permalink::read(body)
}

#[cfg(test)]
mod tests {
    use super::Press::{Claim, ClearClaimRef, Pod};
    use super::*;

    fn after(reclaim: Reclaim, presses: &[Press]) -> (World, Data) {
        let mut world = world(reclaim);
        for press in presses {
            press.play(&mut world);
        }
        let data = Data::of(&world);
        (world, data)
    }

    #[test]
    fn a_claim_stays_while_a_pod_uses_it_and_takes_the_data_along() {
        assert_eq!(after(Reclaim::Delete, &[]).1, Data::Claimed);
        assert_eq!(after(Reclaim::Delete, &[Claim]).1, Data::Terminating);
        assert_eq!(after(Reclaim::Delete, &[Claim, Pod]).1, Data::Deleted);
    }

    #[test]
    fn a_retained_volume_is_not_given_to_a_claim_of_the_same_name() {
        let (world, data) = after(Reclaim::Retain, &[Claim, Pod, Claim, Pod]);
        assert_eq!(data, Data::Released);
        let claim = claim_now(&world).and_then(|id| world.claim(id)).expect("the PVC exists");
        let volume = claim.volume.expect("the PVC is bound");
        assert_ne!(volume, FIRST);
        assert!(world.contents(volume).is_empty());
        assert_eq!(world.contents(FIRST).len(), 1);
    }

    #[test]
    fn without_its_claim_ref_it_is() {
        let (world, data) = after(Reclaim::Retain, &[Claim, Pod, ClearClaimRef, Claim, Pod]);
        assert_eq!(data, Data::Claimed);
        let pod = pod_now(&world).expect("the pod exists");
        assert_eq!(world.sees(pod, &Name::made("data")).map(|words| words.len()), Some(1));
    }

    #[test]
    fn a_link_round_trips_and_unknown_values_are_rejected() {
        let presses = [Press::Claim, Press::Pod, Press::ClearClaimRef];
        let link = link(Reclaim::Retain, &presses);
        let (lesson, body) = permalink::decode(&link).expect("the permalink is valid");
        assert_eq!((lesson, read(body)), (LESSON, Ok((Reclaim::Retain, presses.into()))));
        let unknown_policy = permalink::create(LESSON, &(2_u8, presses.as_slice()));
        assert_eq!(read(permalink::body(&unknown_policy)), Err(LinkError::InvalidState));
        let unknown_action = permalink::create(LESSON, &(Reclaim::Delete, [3_u8].as_slice()));
        assert_eq!(read(permalink::body(&unknown_action)), Err(LinkError::InvalidState));
    }
}
