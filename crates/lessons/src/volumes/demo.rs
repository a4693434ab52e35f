//! The chapter's own world: one claim `data` of 20 GiB, `node-a` and `node-b`, and what its
//! page lets a reader choose and press. It can be written as a link.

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

/// What the reader chooses before the first move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// The claim's access mode.
    pub mode: AccessMode,
    /// The class's binding mode.
    pub binding: Binding,
    /// Whether the nodes are in two zones. An `Immediate` class then provisions in node-a's.
    pub zones: bool,
    /// The class's reclaim policy.
    pub reclaim: Reclaim,
}

/// One press.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Press {
    /// Attach the volume to this node.
    Attach(NodeId),
    /// Show it to the next pod of this node.
    Mount(NodeId),
    /// Show it to nobody any more.
    UnmountAll,
    /// Detach it from every node.
    Detach,
    /// Detach it without waiting for an answer.
    ForceDetach,
    /// Delete the claim.
    DeleteClaim,
    /// Write the same claim again.
    Request,
    /// Give the oldest volume free that was kept after its claim.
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
    /// The world in which the claim was just written, and the claim.
    #[must_use]
    pub fn world(self) -> (World, ClaimId) {
        (self.given().afresh(), ClaimId::nth(0))
    }

    /// The cluster and the claim, as what a history begins from.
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

    /// Which of the [`CHOICES`](Settings::CHOICES) are chosen.
    #[must_use]
    pub const fn chosen(self) -> [usize; 4] {
        [self.mode as usize, self.binding as usize, self.zones as usize, self.reclaim as usize]
    }

    /// The settings of these choices; `None` beyond what can be chosen.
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

/// The claim that the page is about: one that was written again takes the place of the one that
/// is gone.
#[must_use]
pub fn newest(world: &World) -> ClaimId {
    world.claim_ids().last().unwrap_or(ClaimId::nth(0))
}

/// The claim whose volume is to be detached: the newest, unless no node has its volume and an
/// older claim, now gone, left one behind on a node.
fn holder(world: &World) -> ClaimId {
    let newest = newest(world);
    let held = world.volume_of(newest).is_ok_and(|volume| !volume.attachments.is_empty());
    let left = world.claim_ids().find(|&id| world.left_on_a_node(id).is_some());
    if held { newest } else { left.unwrap_or(newest) }
}

impl Press {
    /// Every press there is.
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

    /// The command that this press means now.
    #[must_use]
    pub fn command(self, world: &World) -> Command {
        let claim = match self {
            Press::Detach | Press::ForceDetach => holder(world),
            _ => newest(world),
        };
        self.about(claim, world)
    }

    /// The command that this press means when it is about this claim. Without a claim there is
    /// none to write again: whatever is asked of it is refused, for that reason.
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

    /// The press that a step came from.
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

    /// Asks the presses one after the other.
    #[must_use]
    pub fn replay(settings: Settings, presses: impl IntoIterator<Item = Press>) -> Timeline<World, Given> {
        let mut timeline = Timeline::of(settings.given());
        for press in presses {
            timeline.apply(press.command(timeline.now()));
        }
        timeline
    }
}
