//! A test fixture for the `volume` model, with commands written as one line each.
//!
//! The nodes are `node-a` and `node-b`. The StorageClasses are `immediate`, `wffc`
//! (WaitForFirstConsumer), `immediate-retain` and `wffc-retain`.

use tsunagu_model::Model;
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimSpec, Command, Event, Node, ReclaimPolicy, Rejection, StorageClass,
    Volume, VolumeBindingMode, World,
};

/// Whether the nodes have zones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topology {
    /// The nodes have no zone.
    Flat,
    /// `node-a` is in `zone-a`, and `node-b` is in `zone-b`.
    Zonal,
}

/// A volume model that tests drive with one-line commands.
pub struct Fixture {
    /// The current state.
    pub world: World,
}

impl Fixture {
    /// Creates two nodes and four StorageClasses.
    pub fn new(topology: Topology) -> Fixture {
        let class = |text, binding_mode, reclaim_policy| StorageClass {
            name: name(text),
            binding_mode,
            reclaim_policy,
        };
        let zone = |text| (topology == Topology::Zonal).then(|| Zone::new(text).unwrap());
        let node = |text, zone| Node {
            name: name(text),
            zone,
        };
        let classes = [
            class(
                "immediate",
                VolumeBindingMode::Immediate,
                ReclaimPolicy::Delete,
            ),
            class(
                "immediate-retain",
                VolumeBindingMode::Immediate,
                ReclaimPolicy::Retain,
            ),
            class(
                "wffc",
                VolumeBindingMode::WaitForFirstConsumer,
                ReclaimPolicy::Delete,
            ),
            class(
                "wffc-retain",
                VolumeBindingMode::WaitForFirstConsumer,
                ReclaimPolicy::Retain,
            ),
        ];
        let nodes = [
            node("node-a", zone("zone-a")),
            node("node-b", zone("zone-b")),
        ];
        Fixture {
            world: World::new(classes, nodes).unwrap(),
        }
    }

    /// Creates a fixture and applies these commands, all of which must be accepted.
    pub fn with_commands(topology: Topology, lines: &[&str]) -> Fixture {
        let mut fixture = Fixture::new(topology);
        for line in lines {
            fixture.apply_ok(line);
        }
        fixture
    }

    /// Applies a command that must be accepted.
    #[track_caller]
    pub fn apply_ok(&mut self, line: &str) -> Vec<Event> {
        self.apply(line)
            .unwrap_or_else(|rejection| panic!("{line}: {}", rejection.rule().as_str()))
    }

    /// Parses and applies a command.
    pub fn apply(&mut self, line: &str) -> Result<Vec<Event>, Rejection> {
        let command = self.command(line)?;
        self.world.apply(&command)
    }

    /// Parses a command in one of these forms:
    ///
    /// - `create-claim PVC CLASS [ACCESS_MODE [SIZE_GIB [ZONE]]]`
    /// - `VERB PVC [NODE [POD]]`, such as `mount data node-a web-1`
    pub fn command(&self, line: &str) -> Result<Command, Rejection> {
        let args: Vec<&str> = line.split(' ').collect();
        let optional_arg = |index: usize| args.get(index).copied();
        if args[0] == "create-claim" {
            let mode = optional_arg(3).unwrap_or("ReadWriteOnce");
            return Ok(Command::CreateClaim(ClaimSpec {
                name: name(args[1]),
                class: name(args[2]),
                size_gib: optional_arg(4).map_or(20, |size| size.parse().unwrap()),
                mode: *AccessMode::ALL
                    .iter()
                    .find(|candidate| candidate.as_str() == mode)
                    .unwrap(),
                zone: optional_arg(5).map(|zone| Zone::new(zone).unwrap()),
            }));
        }
        let claim = self.world.claim_named(&name(args[1]))?;
        let maybe_node = optional_arg(2)
            .map(|node| self.world.node_named(&name(node)))
            .transpose()?;
        let node = || maybe_node.unwrap();
        let pod = || name(args[3]);
        Ok(match args[0] {
            "attach" => Command::Attach {
                claim,
                node: node(),
            },
            "mount" => Command::Mount {
                claim,
                node: node(),
                pod: pod(),
            },
            "unmount" => Command::Unmount {
                claim,
                node: node(),
                pod: pod(),
            },
            "unmount-all" => Command::UnmountAll { claim },
            "detach" => Command::Detach {
                claim,
                node: maybe_node,
            },
            "force-detach" => Command::ForceDetach {
                claim,
                node: maybe_node,
            },
            "delete-claim" => Command::DeleteClaim { claim },
            other => panic!("unknown command: {other}"),
        })
    }

    /// Returns the PVC with this name.
    pub fn claim(&self, text: &str) -> ClaimId {
        self.world.claim_named(&name(text)).unwrap()
    }

    /// Returns the node with this name.
    pub fn node(&self, text: &str) -> NodeId {
        self.world.node_named(&name(text)).unwrap()
    }

    /// Returns the volume of an existing PVC.
    pub fn volume_of(&self, claim: &str) -> &Volume {
        self.world.volume_of(self.claim(claim)).unwrap()
    }

    /// Returns the names of the nodes that the PVC's volume is attached to.
    pub fn nodes_of(&self, claim: &str) -> Vec<&str> {
        self.volume_of(claim)
            .attachments
            .iter()
            .map(|attachment| self.world.node(attachment.node).unwrap().name.as_str())
            .collect()
    }

    /// Returns the names of the existing volumes, in creation order.
    pub fn volumes(&self) -> Vec<&str> {
        self.world
            .volumes()
            .map(|volume| volume.name.as_str())
            .collect()
    }
}

/// Parses an object name, which must be valid.
pub fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}
