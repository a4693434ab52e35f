//! The demo from the chapter "CSI and volumes" (see the README): a 20 GiB PVC named `data`, the
//! nodes `node-a` and `node-b`, and the reader's settings and actions.

use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimSpec, Command, InitialState, Node, ReclaimPolicy, StorageClass,
    Volume, VolumeBindingMode, VolumeId, World,
};
use tsunagu_model::{Start, Timeline};

/// The first node.
pub const NODE_A: NodeId = NodeId::from_index(0);
/// The second node.
pub const NODE_B: NodeId = NodeId::from_index(1);

/// The steps that were taken in one cluster, and its current state.
pub type History = Timeline<World, InitialState>;

/// The settings that the reader chooses before the first action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    /// The PVC's access mode.
    pub mode: AccessMode,
    /// The binding mode of the StorageClass.
    pub binding: VolumeBindingMode,
    /// Whether the nodes are in two different zones. An `Immediate` StorageClass then provisions in
    /// the zone of node-a.
    pub zones: bool,
    /// The reclaim policy of the StorageClass.
    pub reclaim: ReclaimPolicy,
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// Attaches the volume to this node.
    Attach(NodeId),
    /// Mounts the volume into the next pod on this node.
    Mount(NodeId),
    /// Unmounts the volume from all pods.
    UnmountAll,
    /// Detaches the volume from all nodes.
    Detach,
    /// Detaches the volume without waiting for the node to confirm the unmount.
    ForceDetach,
    /// Deletes the PVC.
    DeleteClaim,
    /// Creates the PVC.
    CreateClaim,
    /// Makes the oldest retained, Released PV available again.
    ClearClaimRef,
    /// Creates a pod on this node. It attaches and mounts the volume as soon as it can.
    StartPod(NodeId),
    /// Deletes the pods on this node, which unmounts and detaches the volume there.
    StopPods(NodeId),
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            mode: AccessMode::ReadWriteOnce,
            binding: VolumeBindingMode::Immediate,
            zones: false,
            reclaim: ReclaimPolicy::Delete,
        }
    }
}

impl Settings {
    /// Returns how many of the three settings that have a control differ from `other`.
    #[must_use]
    pub fn distance(self, other: Settings) -> u8 {
        u8::from(self.mode != other.mode)
            + u8::from(self.zones != other.zones)
            + u8::from(self.binding != other.binding)
    }

    /// Returns the state just after the PVC was created, and the PVC's ID.
    #[must_use]
    pub fn world(self) -> (World, ClaimId) {
        let world = Start::initial_state(&self.initial_state());
        (world, ClaimId::from_index(0))
    }

    /// Returns the cluster and the PVC as the initial state of a timeline.
    #[must_use]
    pub fn initial_state(self) -> InitialState {
        self.cluster([Command::CreateClaim(self.claim())].into())
    }

    /// Returns the two nodes and the StorageClass, after these commands.
    pub(super) fn cluster(self, commands: Vec<Command>) -> InitialState {
        let node = |name, zone| Node {
            name: Name::new_unchecked(name),
            zone: self.zone(zone),
        };
        let nodes = [node("node-a", "zone-a"), node("node-b", "zone-b")];
        let class = StorageClass {
            name: self.class_name(),
            binding_mode: self.binding,
            reclaim_policy: self.reclaim,
        };
        InitialState::new([class].into(), nodes.into(), commands).expect("the node names differ")
    }

    fn claim(self) -> ClaimSpec {
        let is_immediate = self.binding == VolumeBindingMode::Immediate;
        ClaimSpec {
            name: Name::new_unchecked("data"),
            class: self.class_name(),
            size_gib: 20,
            mode: self.mode,
            zone: self.zone("zone-a").filter(|_| is_immediate),
        }
    }

    /// Returns the name of the StorageClass, which is also that of its driver. A block disk cannot
    /// be ReadWriteMany.
    fn class_name(self) -> Name {
        Name::new_unchecked(match self.mode {
            AccessMode::ReadWriteMany => "nfs",
            _ => "disk",
        })
    }

    fn zone(self, name: &str) -> Option<Zone> {
        self.zones.then(|| Zone::new_unchecked(name))
    }
}

/// Returns the PVC that the page shows. A recreated PVC replaces the deleted one.
#[must_use]
pub fn latest_claim(world: &World) -> ClaimId {
    world.claim_ids().last().unwrap_or(ClaimId::from_index(0))
}

/// Returns the PVC whose volume a detach applies to. This is the latest PVC, unless its volume is
/// not attached and a deleted PVC has left an attached volume behind.
fn claim_to_detach(world: &World) -> ClaimId {
    let latest = latest_claim(world);
    let is_attached = world
        .volume_of(latest)
        .is_ok_and(|volume| !volume.attachments.is_empty());
    if is_attached {
        return latest;
    }
    world
        .claim_ids()
        .find(|&id| world.attached_leftover_volume(id).is_some())
        .unwrap_or(latest)
}

impl UserAction {
    /// Returns the command of this action in a cluster that was created with `settings`. For the
    /// actions on pods, it is the command that concerns their node.
    pub(super) fn command(self, settings: Settings, world: &World) -> Command {
        let claim = match self {
            UserAction::Detach | UserAction::ForceDetach => claim_to_detach(world),
            _ => latest_claim(world),
        };
        match self {
            UserAction::Attach(node) | UserAction::StartPod(node) => {
                Command::Attach { claim, node }
            }
            UserAction::Mount(node) => world.next_mount(claim, node),
            UserAction::UnmountAll => Command::UnmountAll { claim },
            UserAction::Detach => Command::Detach { claim, node: None },
            UserAction::StopPods(node) => Command::Detach {
                claim,
                node: Some(node),
            },
            UserAction::ForceDetach => Command::ForceDetach { claim, node: None },
            UserAction::DeleteClaim => Command::DeleteClaim { claim },
            UserAction::CreateClaim => Command::CreateClaim(settings.claim()),
            UserAction::ClearClaimRef => {
                let retained = world
                    .volume_ids()
                    .find(|&id| world.volume(id).is_some_and(Volume::is_retained));
                // If no PV is retained, fall back to the newest one, so that the rejection explains
                // why its `claimRef` cannot be cleared.
                let volume = retained
                    .or(world.volume_ids().last())
                    .unwrap_or(VolumeId::from_index(0));
                Command::ClearClaimRef { volume }
            }
        }
    }

    /// Applies the command of each action in order, starting just after the PVC was created.
    #[must_use]
    pub fn replay(settings: Settings, actions: impl IntoIterator<Item = UserAction>) -> History {
        let mut history = Timeline::from_start(settings.initial_state());
        for action in actions {
            history.apply(action.command(settings, history.now()));
        }
        history
    }
}
