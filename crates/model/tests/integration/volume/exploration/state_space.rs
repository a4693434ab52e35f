//! The configurations and commands to explore, and the key that identifies a state.

use std::collections::BTreeSet;
use std::fmt;
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    AccessMode, ClaimPhase, ClaimSpec, Command, Node, ReclaimPolicy, StorageClass, Volume,
    VolumeBindingMode, VolumeId, VolumePhase, World,
};

/// The maximum number of volumes that exist at a time.
pub(crate) const MAX_VOLUMES: usize = 2;
/// The PVC names.
const CLAIMS: [&str; 2] = ["data", "logs"];
/// The pods, each with the index of its node. Any pod may use either or both PVCs.
const PODS: [(usize, &str); 3] = [(0, "web-1"), (0, "web-2"), (1, "web-3")];

/// The configuration of one search.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Config {
    pub(crate) mode: AccessMode,
    pub(crate) binding: VolumeBindingMode,
    pub(crate) reclaim: ReclaimPolicy,
    /// Whether the two nodes are in different zones. Otherwise, nothing has a zone.
    pub(crate) zones: bool,
}

impl Config {
    pub(crate) fn all(mode: AccessMode) -> Vec<Config> {
        let mut all = Vec::new();
        for binding in VolumeBindingMode::ALL {
            for reclaim in ReclaimPolicy::ALL {
                all.extend([false, true].map(|zones| Config {
                    mode,
                    binding,
                    reclaim,
                    zones,
                }));
            }
        }
        all
    }

    pub(crate) fn initial_world(self) -> World {
        let zone = |text| self.zones.then(|| Zone::new(text).unwrap());
        let node = |text, zone| Node {
            name: name(text),
            zone,
        };
        let class = StorageClass {
            name: name("disk"),
            binding_mode: self.binding,
            reclaim_policy: self.reclaim,
        };
        World::new(
            [class],
            [
                node("node-a", zone("zone-a")),
                node("node-b", zone("zone-b")),
            ],
        )
        .unwrap()
    }

    /// Returns the spec of a PVC. `data` requests a zone and `logs` does not. For `logs`, an
    /// `Immediate` StorageClass provisions a volume without a zone, which every node can attach.
    fn spec(self, claim_name: &str) -> ClaimSpec {
        let zone = (self.zones && claim_name == CLAIMS[0]).then(|| Zone::new("zone-a").unwrap());
        ClaimSpec {
            zone,
            ..ClaimSpec::new(name(claim_name), name("disk"), 20, self.mode)
        }
    }

    /// Returns `true` if some volume can be accessible from both nodes.
    fn can_reach_both_nodes(self) -> bool {
        !self.zones || self.binding == VolumeBindingMode::Immediate
    }

    /// Returns exactly the conditions that the search must cover; no others may occur.
    pub(crate) fn expected_coverage(self, allow_force: bool) -> BTreeSet<&'static str> {
        let multi_attach = self.mode.is_multi_attach_allowed();
        let single_pod = self.mode == AccessMode::ReadWriteOncePod;
        let retain = self.reclaim == ReclaimPolicy::Retain;
        let rows = [
            // Rejections.
            ("claim-exists", true),
            ("unknown-claim", retain),
            ("claim-terminating", true),
            (
                "not-provisioned",
                self.binding == VolumeBindingMode::WaitForFirstConsumer,
            ),
            ("zone-mismatch", self.zones),
            (
                "attached-elsewhere",
                !multi_attach && self.can_reach_both_nodes(),
            ),
            ("not-attached-here", true),
            ("single-pod-only", single_pod),
            ("still-mounted", true),
            // States.
            ("two pods share a volume on one node", !single_pod),
            (
                "a volume is attached to two nodes",
                multi_attach && self.can_reach_both_nodes(),
            ),
            ("a Released volume is still attached", true),
            ("a pod's termination is unconfirmed", allow_force),
            (
                "two pods may be writing",
                allow_force && !multi_attach && (single_pod || self.can_reach_both_nodes()),
            ),
            // Transitions.
            ("a PVC is deleted after its last unmount", true),
            ("a PVC is deleted after a force detach", allow_force),
            ("a PVC reuses the name of a Released volume's PVC", true),
            ("a volume is deleted after its last detach", !retain),
            ("a node confirms termination late", allow_force),
            ("a command is a no-op", true),
        ];
        rows.into_iter()
            .filter(|&(_, expected)| expected)
            .map(|(label, _)| label)
            .collect()
    }
}

impl fmt::Display for Config {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mode = self.mode.as_str();
        let binding = self.binding.as_str();
        let reclaim = self.reclaim.as_str();
        write!(
            f,
            "{mode}, {binding}, {reclaim}, zones {}",
            if self.zones { "on" } else { "off" }
        )
    }
}

pub(crate) fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

/// Returns every command to try in this state. Their order depends only on the objects that still
/// exist, so states with the same [`key`] list corresponding commands in the same order.
pub(crate) fn all_commands(config: Config, world: &World) -> Vec<Command> {
    let nodes: Vec<NodeId> = world.node_ids().collect();
    let targets = || [None, Some(nodes[0]), Some(nodes[1])];
    let mut commands = Vec::new();
    for claim_name in CLAIMS {
        commands.push(Command::CreateClaim(config.spec(claim_name)));
        let Ok(claim) = world.claim_named(&name(claim_name)) else {
            continue;
        };
        commands.extend(nodes.iter().map(|&node| Command::Attach { claim, node }));
        for (node, pod) in PODS {
            commands.push(Command::Mount {
                claim,
                node: nodes[node],
                pod: name(pod),
            });
            commands.push(Command::Unmount {
                claim,
                node: nodes[node],
                pod: name(pod),
            });
        }
        commands.extend([
            Command::UnmountAll { claim },
            Command::DeleteClaim { claim },
        ]);
        commands.extend(targets().map(|node| Command::Detach { claim, node }));
        commands.extend(targets().map(|node| Command::ForceDetach { claim, node }));
    }

    for (_, volume) in existing_volumes(world) {
        if let VolumePhase::Released { from: claim } = volume.phase {
            commands.extend(targets().map(|node| Command::Detach { claim, node }));
            commands.extend(targets().map(|node| Command::ForceDetach { claim, node }));
        }
    }
    commands
}

/// Encodes the live objects of a state as a mixed-radix number, with one digit per property.
/// Deleted PVCs and volumes are omitted, and the rest are renumbered in creation order.
pub(crate) fn key(world: &World) -> u64 {
    let volumes: Vec<(VolumeId, &Volume)> = existing_volumes(world).collect();
    let slot = |id| volumes.iter().position(|&(other, _)| other == id).unwrap() as u64;
    let mut key = 0;
    let mut push_digit = |value: u64, base: u64| {
        assert!(value < base);
        key = key * base + value;
    };
    for claim_name in CLAIMS {
        // Take the newest PVC with this name; older ones are deleted.
        let claims = world.claim_ids().map(|id| world.claim(id).unwrap());
        let newest = claims
            .filter(|claim| claim.spec.name.as_str() == claim_name)
            .last();
        let value = match newest.map(|claim| claim.phase) {
            None | Some(ClaimPhase::Deleted { .. }) => 0,
            Some(ClaimPhase::Pending) => 1,
            Some(ClaimPhase::Bound { volume }) => 2 + slot(volume),
            Some(ClaimPhase::Terminating { volume }) => 2 + MAX_VOLUMES as u64 + slot(volume),
        };
        push_digit(value, 2 + 2 * MAX_VOLUMES as u64);
    }

    push_digit(volumes.len() as u64, 1 + MAX_VOLUMES as u64);
    for (_, volume) in &volumes {
        let phase = match volume.phase {
            VolumePhase::Bound { .. } => 0,
            VolumePhase::Released { .. } => 1,
            VolumePhase::Deleted => unreachable!("deleted volumes are filtered out"),
        };
        push_digit(phase, 2);

        let zone = match volume.zone.as_ref().map(Zone::as_str) {
            None => 0,
            Some("zone-a") => 1,
            Some("zone-b") => 2,
            Some(other) => unreachable!("unknown zone {other}"),
        };
        push_digit(zone, 3);
        for node in world.node_ids() {
            push_digit(u64::from(volume.attachment_on(node).is_some()), 2);
            for (_, pod) in PODS.iter().filter(|(index, _)| *index == node.index()) {
                let mounted = volume.attachment_on(node).is_some_and(|attachment| {
                    attachment.pods.iter().any(|other| other.as_str() == *pod)
                });
                let unconfirmed = volume
                    .unconfirmed
                    .iter()
                    .any(|writer| writer.node == node && writer.pod.as_str() == *pod);
                push_digit(u64::from(mounted) + 2 * u64::from(unconfirmed), 3);
            }
        }
    }
    key
}

pub(crate) fn existing_volumes(world: &World) -> impl Iterator<Item = (VolumeId, &Volume)> {
    let all = world.volume_ids().map(|id| (id, world.volume(id).unwrap()));
    all.filter(|(_, volume)| volume.phase != VolumePhase::Deleted)
}
