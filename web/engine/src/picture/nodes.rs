//! The nodes, their zones, and their part in etcd's quorum.

use super::layout::{Machine, Slot, is_attached};
use super::{Painter, plain, warning};
use crate::text::Text;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::Node;
use tsunagu_model::names::NodeId;
use tsunagu_playground::Supply;
use tsunagu_protocol::picture::{self, Object, Selection, Span};

impl Painter<'_> {
    pub(super) fn machine(&self, machine: &Machine<'_>) -> picture::Machine {
        let node = machine.node.map(|(id, _)| id);
        let slots = machine.slots.iter().map(|slot| self.slot(node, slot));
        picture::Machine {
            zone: self.zone(machine.zone),
            node: machine.node.map(|(id, node)| self.node(id, node)),
            slots: slots.collect(),
        }
    }

    /// Returns the state of etcd's quorum, unless the control plane is managed or hidden.
    pub(super) fn votes(&self) -> Option<Vec<Span>> {
        if self.layout.hides_machines {
            return None;
        }
        let etcd = self.cluster.domains().etcd()?;
        let votes = etcd.votes();
        let counts: [(&str, &str); 3] = [
            ("count", &votes.connected.len().to_string()),
            ("total", &votes.total.to_string()),
            ("needed", &votes.needed.to_string()),
        ];

        let mut label = vec![plain(&fill(self.text(Text::Votes), &counts))];
        if etcd.leader().is_none() {
            label.push(warning(self.text(Text::NoQuorum)));
        }
        Some(label)
    }

    fn slot(&self, node: Option<NodeId>, slot: &Slot<'_>) -> picture::Slot {
        let disks = self.layout.storage.iter();
        picture::Slot {
            pod: match slot {
                Slot::Pod { id, pod, blockers } => Some(self.pod(*id, pod, blockers)),
                Slot::Attachments(_) => None,
            },
            wires: disks.map(|disk| self.wire(disk, node, slot)).collect(),
        }
    }

    /// Returns the heading of a zone or, for `None`, of the pods without a node.
    fn zone(&self, zone: Option<&str>) -> Object {
        let label = match zone {
            None => self.text(Text::Unscheduled),
            Some(name) if name.is_empty() || !self.layout.shows_zones => return Object::default(),
            Some(name) if self.terminal.zone() == zone => {
                &format!("{name} · {}", self.text(Text::YourShell))
            }
            Some(name) => name,
        };
        Object {
            label: vec![plain(label)],
            offers: Vec::new(),
            selects: zone.map(|name| Selection::Domain(name.into())),
        }
    }

    fn node(&self, id: NodeId, node: &Node) -> picture::Node {
        let name = node.spec.name.as_str();
        let status = self.status("Node", "", name);
        // The label says `cordoned` instead.
        let status = status.trim_end_matches(",SchedulingDisabled");
        let mut volumes = self.world.volumes();
        picture::Node {
            name: name.into(),
            object: Object {
                label: self.node_label(id, node, status),
                offers: self.offers(&["describe node"], "", name),
                selects: Some(Selection::Domain(name.into())),
            },
            roles: self.roles(id, node),
            is_down: status == "NotReady" || !self.seems_up(node),
            is_attached: volumes.any(|(volume, _)| is_attached(self.world, volume, id)),
            is_changed: self.is_node_changed(id, node),
        }
    }

    /// Returns the name of a node, and what is unusual about its object.
    fn node_label(&self, id: NodeId, node: &Node, status: &str) -> Vec<Span> {
        let machine = &self.cluster.domains().placement().nodes[id.index()];
        let mut label = vec![Span::Name(node.spec.name.as_str().into())];
        if machine.gvisor {
            label.push(plain("gVisor"));
        }
        match status {
            "Ready" if self.seems_up(node) => {}
            "Ready" => label.push(self.listed(status)),
            _ => label.push(warning(status)),
        }
        if node.cordoned {
            label.push(warning(self.text(Text::Cordoned)));
        }

        // Its role stands for the taint that comes with it.
        let taints = node.spec.taints.iter().map(|taint| &*taint.key);
        let taints = taints.filter(|key| machine.roles().all(|(role, _)| role != *key));
        let taints = taints.chain(node.out_of_service.map(|_| "out-of-service"));
        label.extend(taints.map(|key| warning(&format!("taint: {key}"))));
        label
    }

    fn is_node_changed(&self, id: NodeId, node: &Node) -> bool {
        self.before.world().node(id).is_none_or(|earlier| {
            earlier.spec != node.spec
                || earlier.cordoned != node.cordoned
                || earlier.out_of_service != node.out_of_service
                || self.seems_up(earlier) != self.seems_up(node)
        })
    }

    /// Returns whether a node is up, as far as the picture may tell.
    fn seems_up(&self, node: &Node) -> bool {
        self.layout.hides_machines || node.is_up()
    }

    /// Returns a line for the state of a machine, if it needs one, and one for each shared domain.
    fn roles(&self, id: NodeId, node: &Node) -> Vec<Vec<Span>> {
        if self.layout.hides_machines {
            return Vec::new();
        }
        let machine = &self.cluster.domains().placement().nodes[id.index()];
        let state = self.machine_state(&machine.name, node);
        let shared = machine.domains.values().map(|domain| vec![plain(domain)]);
        state.into_iter().chain(shared).collect()
    }

    /// Says that a machine is off, or else its role in etcd, or else that it is cut off.
    fn machine_state(&self, name: &str, node: &Node) -> Option<Vec<Span>> {
        match self.cluster.domains().failure(name, Supply::Power) {
            Some(cause) if cause == name => Some(vec![warning(self.text(Text::PoweredOff))]),
            Some(cause) => {
                let text = fill(self.text(Text::Off), &[("domain", cause)]);
                Some(vec![warning(&text)])
            }
            None => match self.etcd_role(name) {
                Some(role) => Some(vec![plain("etcd"), role]),
                None if node.connected => None,
                None => Some(vec![warning(self.text(Text::Disconnected))]),
            },
        }
    }

    /// Returns `None` if the machine with this name has no member of etcd.
    fn etcd_role(&self, name: &str) -> Option<Span> {
        let etcd = self.cluster.domains().etcd()?;
        let member = etcd.member_named(name).ok()?;
        Some(if !etcd.endpoint(member).writes {
            warning(self.text(Text::NoLeader))
        } else if etcd.leader() == Some(member) {
            Span::Name(self.text(Text::Leader).into())
        } else {
            plain(self.text(Text::Follower))
        })
    }
}
