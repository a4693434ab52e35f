//! The scenario of the chapter's lesson: a 20 GiB PVC named `data`, the nodes `node-a` and
//! `node-b`, and the reader's settings and actions. It can be encoded as a permalink.

use serde::{Deserialize, Serialize};
use tsunagu_model::place::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    AccessMode, Binding, ClaimId, ClaimSpec, Class, Command, Given, Node, Reclaim, Volume, VolumeId, World,
};
use tsunagu_model::{Start, Timeline};

/// The first node.
pub const NODE_A: NodeId = NodeId::nth(0);
/// The second node.
pub const NODE_B: NodeId = NodeId::nth(1);

/// The settings that the reader chooses before the first action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// The PVC's access mode.
    pub mode: AccessMode,
    /// The binding mode of the StorageClass.
    pub binding: Binding,
    /// Whether the nodes are in two different zones. An `Immediate` StorageClass then provisions in
    /// the zone of node-a.
    pub zones: bool,
    /// The reclaim policy of the StorageClass.
    pub reclaim: Reclaim,
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Press {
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
    /// Recreates the PVC with the same spec.
    Request,
    /// Makes the oldest retained, Released PV available again.
    ClearClaimRef,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            mode: AccessMode::ReadWriteOnce,
            binding: Binding::Immediate,
            zones: false,
            reclaim: Reclaim::Delete,
        }
    }
}

impl Settings {
    /// Returns the state just after the PVC was created, and the PVC's ID.
    #[must_use]
    pub fn world(self) -> (World, ClaimId) {
        (self.given().afresh(), ClaimId::nth(0))
    }

    /// Returns the cluster and the PVC as the initial state of a timeline.
    #[must_use]
    pub fn given(self) -> Given {
        let zone = |text: &str| self.zones.then(|| Zone::made(text));
        let node = |name, zone| Node { name: Name::made(name), zone };
        let nodes = [node("node-a", zone("zone-a")), node("node-b", zone("zone-b"))];
        let class = Class { name: Name::made("disk"), binding: self.binding, reclaim: self.reclaim };
        let spec = ClaimSpec {
            name: Name::made("data"),
            class: class.name.clone(),
            size_gib: 20,
            mode: self.mode,
            zone: if self.binding == Binding::Immediate { zone("zone-a") } else { None },
        };
        Given::new([class].into(), nodes.into(), [Command::Request(spec)].into())
            .unwrap_or_else(|_| unreachable!("the node names differ"))
    }

    /// The options of each setting: access mode, binding mode, zones and reclaim policy.
    pub const CHOICES: [&[&str]; 4] = [
        &[
            AccessMode::ALL[0].as_str(),
            AccessMode::ALL[1].as_str(),
            AccessMode::ALL[2].as_str(),
            AccessMode::ALL[3].as_str(),
        ],
        &[Binding::ALL[0].as_str(), Binding::ALL[1].as_str()],
        &["off", "on"],
        &[Reclaim::ALL[0].as_str(), Reclaim::ALL[1].as_str()],
    ];

    /// Returns the index of each selected option in [`CHOICES`](Settings::CHOICES).
    #[must_use]
    pub const fn chosen(self) -> [usize; 4] {
        [self.mode as usize, self.binding as usize, self.zones as usize, self.reclaim as usize]
    }

    /// Creates settings from option indices. Returns `None` if an index is out of range.
    #[must_use]
    pub fn choose([mode, binding, zones, reclaim]: [usize; 4]) -> Option<Settings> {
        Some(Settings {
            mode: *AccessMode::ALL.get(mode)?,
            binding: *Binding::ALL.get(binding)?,
            zones: *[false, true].get(zones)?,
            reclaim: *Reclaim::ALL.get(reclaim)?,
        })
    }
}

/// Returns the PVC that the page shows. A recreated PVC replaces the deleted one.
#[must_use]
pub fn newest(world: &World) -> ClaimId {
    world.claim_ids().last().unwrap_or(ClaimId::nth(0))
}

/// Returns the PVC whose volume a detach applies to. This is the latest PVC, unless its volume is
/// not attached and a deleted PVC has left an attached volume behind.
fn holder(world: &World) -> ClaimId {
    let newest = newest(world);
    let held = world.volume_of(newest).is_ok_and(|volume| !volume.attachments.is_empty());
    let left = world.claim_ids().find(|&id| world.left_on_a_node(id).is_some());
    if held { newest } else { left.unwrap_or(newest) }
}

impl Press {
    /// All actions.
    pub const ALL: [Press; 10] = [
        Press::Attach(NODE_A),
        Press::Attach(NODE_B),
        Press::Mount(NODE_A),
        Press::Mount(NODE_B),
        Press::UnmountAll,
        Press::Detach,
        Press::ForceDetach,
        Press::DeleteClaim,
        Press::Request,
        Press::ClearClaimRef,
    ];

    /// Returns the command for this action in the current state.
    #[must_use]
    pub fn command(self, world: &World) -> Command {
        let claim = match self {
            Press::Detach | Press::ForceDetach => holder(world),
            _ => newest(world),
        };
        self.about(claim, world)
    }

    /// Returns the command for this action on a specific PVC. An unknown PVC cannot be recreated,
    /// so the returned command is then rejected.
    #[must_use]
    pub fn about(self, claim: ClaimId, world: &World) -> Command {
        match self {
            Press::Attach(node) => Command::Attach { claim, node },
            Press::Mount(node) => world.next_mount(claim, node),
            Press::UnmountAll => Command::UnmountAll { claim },
            Press::Detach => Command::Detach { claim, node: None },
            Press::ForceDetach => Command::ForceDetach { claim, node: None },
            Press::DeleteClaim => Command::DeleteClaim { claim },
            Press::Request => match world.claim(claim) {
                Some(claim) => Command::Request(claim.spec.clone()),
                None => Command::DeleteClaim { claim },
            },
            Press::ClearClaimRef => {
                let kept = world.volume_ids().find(|&id| world.volume(id).is_some_and(Volume::kept));
                let volume = kept.or(world.volume_ids().last()).unwrap_or(VolumeId::nth(0));
                Command::ClearClaimRef { volume }
            }
        }
    }

    /// Returns the action that produces a command.
    #[must_use]
    pub fn of(command: &Command) -> Option<Press> {
        match command {
            Command::Attach { node, .. } => Some(Press::Attach(*node)),
            Command::Mount { node, .. } => Some(Press::Mount(*node)),
            Command::UnmountAll { .. } => Some(Press::UnmountAll),
            Command::Detach { .. } => Some(Press::Detach),
            Command::ForceDetach { .. } => Some(Press::ForceDetach),
            Command::DeleteClaim { .. } => Some(Press::DeleteClaim),
            Command::Request(_) => Some(Press::Request),
            Command::ClearClaimRef { .. } => Some(Press::ClearClaimRef),
            Command::Unmount { .. } => None,
        }
    }

    /// Applies the actions in order and returns the timeline.
    #[must_use]
    pub fn replay(settings: Settings, presses: impl IntoIterator<Item = Press>) -> Timeline<World, Given> {
        let mut timeline = Timeline::of(settings.given());
        for press in presses {
            timeline.apply(press.command(timeline.now()));
        }
        timeline
    }
}
