//! The demo from the chapter "CSI and volumes" (see the README): a 20 GiB PVC named `data`, the
//! nodes `node-a` and `node-b`, and the reader's settings and actions.

use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimSpec, ClassId, Command, InitialState, Node, ReclaimPolicy,
    StorageClass, VolumeBindingMode, World,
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

/// A value that the reader can select for one field of [`Settings`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// The PVC's access mode.
    Mode(AccessMode),
    /// Whether the nodes are in two different zones.
    Zones(bool),
    /// The binding mode of the StorageClass.
    Binding(VolumeBindingMode),
}

impl Setting {
    /// Returns the options for the access mode.
    #[must_use]
    pub fn modes() -> [Setting; 4] {
        AccessMode::ALL.map(Setting::Mode)
    }

    /// Returns the options for the zones.
    #[must_use]
    pub fn zones() -> [Setting; 2] {
        [false, true].map(Setting::Zones)
    }

    /// Returns the options for the binding mode.
    #[must_use]
    pub fn bindings() -> [Setting; 2] {
        VolumeBindingMode::ALL.map(Setting::Binding)
    }

    /// Returns the option's name in `data-value` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Setting::Mode(mode) => mode.as_str(),
            Setting::Zones(false) => "off",
            Setting::Zones(true) => "on",
            Setting::Binding(binding) => binding.as_str(),
        }
    }
}

/// A StorageClass that the PVC can name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Class {
    /// The class that every figure starts with.
    Usual,
    /// A class of the same driver that asks for faster disks.
    Fast,
}

impl Class {
    /// Both classes, in the order of the cluster's initial state.
    pub const ALL: [Class; 2] = [Class::Usual, Class::Fast];

    /// Returns the class with this ID.
    pub(super) const fn from_id(id: ClassId) -> Class {
        Class::ALL[id.index()]
    }

    /// Returns the name of the StorageClass. The usual class is named after its driver: `nfs` for
    /// ReadWriteMany, which a block disk does not support, and otherwise `disk`.
    #[must_use]
    pub const fn name(self, mode: AccessMode) -> &'static str {
        match (self, mode) {
            (Class::Fast, _) => "fast",
            (Class::Usual, AccessMode::ReadWriteMany) => "nfs",
            (Class::Usual, _) => "disk",
        }
    }

    /// Returns the kind of disk that the class's parameters ask the driver for.
    #[must_use]
    pub const fn kind(self) -> &'static str {
        match self {
            Class::Usual => "HDD",
            Class::Fast => "SSD",
        }
    }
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
    /// Creates a pod on this node. It attaches and mounts the volume as soon as it can.
    StartPod(NodeId),
    /// Deletes the pods on this node, which unmounts and detaches the volume there.
    StopPods(NodeId),
    /// Selects the StorageClass that the next PVC names.
    UseClass(Class),
    /// Cuts node-a off from the control plane, or reconnects it. The node still reaches the disk.
    ToggleCutOff,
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
    /// Returns these settings with one option chosen.
    #[must_use]
    pub const fn with(self, setting: Setting) -> Settings {
        match setting {
            Setting::Mode(mode) => Settings { mode, ..self },
            Setting::Zones(zones) => Settings { zones, ..self },
            Setting::Binding(binding) => Settings { binding, ..self },
        }
    }

    /// Returns the state just after the PVC was created, and the PVC's ID.
    #[must_use]
    pub fn world(self) -> (World, ClaimId) {
        let world = Start::initial_state(&self.initial_state());
        (world, ClaimId::from_index(0))
    }

    /// Returns the initial state of a [`History`]: the two nodes, the StorageClasses and the PVC.
    #[must_use]
    pub fn initial_state(self) -> InitialState {
        self.cluster([Command::CreateClaim(self.claim(Class::Usual))].into())
    }

    /// Returns an initial state with the two nodes and the StorageClasses, in which `commands`
    /// have been applied.
    pub(super) fn cluster(self, commands: Vec<Command>) -> InitialState {
        let node = |name, zone| Node {
            name: Name::new_unchecked(name),
            zone: self.zone(zone),
        };
        let nodes = [node("node-a", "zone-a"), node("node-b", "zone-b")];
        let classes = Class::ALL.map(|class| StorageClass {
            name: Name::new_unchecked(class.name(self.mode)),
            binding_mode: self.binding,
            reclaim_policy: self.reclaim,
        });
        InitialState::new(classes.into(), nodes.into(), commands).expect("the node names differ")
    }

    pub(super) fn claim(self, class: Class) -> ClaimSpec {
        let is_immediate = self.binding == VolumeBindingMode::Immediate;
        ClaimSpec {
            name: Name::new_unchecked("data"),
            class: Name::new_unchecked(class.name(self.mode)),
            size_gib: 20,
            mode: self.mode,
            zone: self.zone("zone-a").filter(|_| is_immediate),
        }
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
