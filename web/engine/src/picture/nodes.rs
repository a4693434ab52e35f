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

    /// Says that the state of the machines is hidden, or else gives the state of etcd's quorum.
    /// Returns `None` for a managed control plane.
    pub(super) fn legend(&self) -> Option<Vec<Span>> {
        if self.layout.hides_machines {
            return Some(vec![plain(self.text(Text::ApiViewOnly))]);
        }
        let etcd = self.cluster.domains().etcd()?;
        let votes = etcd.votes();
        let counts: [(&str, &str); 3] = [
            ("count", &votes.connected.len().to_string()),
            ("total", &votes.total.to_string()),
            ("needed", &votes.needed.to_string()),
        ];

        let votes = plain(&fill(self.text(Text::Votes), &counts));
        Some(if !self.cluster.domains().has_quorum() {
            let loss = warning(self.text(Text::NoQuorum));
            vec![loss, votes, plain(self.text(Text::LastRecorded))]
        } else {
            vec![votes]
        })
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
        let mut roles = self.roles(id, node);
        roles.extend(self.rejection(node));
        picture::Node {
            name: name.into(),
            object: Object {
                label: self.node_label(id, node, status),
                offers: self.offers(&["describe node"], "", name),
                selects: Some(Selection::Domain(name.into())),
            },
            roles,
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

    /// Returns a line for a machine's member of etcd, one for its state unless that is normal, and
    /// one for each domain that it shares.
    fn roles(&self, id: NodeId, node: &Node) -> Vec<Vec<Span>> {
        if self.layout.hides_machines {
            return Vec::new();
        }
        let machine = &self.cluster.domains().placement().nodes[id.index()];
        let cause = self.cluster.domains().failure(&machine.name, Supply::Power);
        let member = self.etcd_role(&machine.name, cause.is_some());
        let state = match cause {
            Some(cause) if cause == machine.name => Some(self.text(Text::PoweredOff).into()),
            Some(cause) => Some(fill(self.text(Text::Off), &[("domain", cause)])),
            None if node.connected || member.is_some() => None,
            None => Some(self.text(Text::Disconnected).into()),
        };
        // Skip the domain that is powered off, because `state` already names it.
        let shared = machine.domains.values();
        let shared = shared.filter(|domain| cause != Some(domain.as_str()));

        let member = member.map(|role| vec![plain("etcd"), role]);
        let state = state.map(|state| vec![warning(&state)]);
        let shared = shared.map(|domain| vec![plain(domain)]);
        member.into_iter().chain(state).chain(shared).collect()
    }

    /// Returns `None` if the machine with this name has no member of etcd.
    fn etcd_role(&self, name: &str, is_off: bool) -> Option<Span> {
        let etcd = self.cluster.domains().etcd()?;
        let member = etcd.member_named(name).ok()?;
        Some(if is_off {
            warning(self.text(Text::MemberDown))
        } else if !etcd.endpoint(member).writes {
            warning(self.text(Text::NoLeader))
        } else if etcd.leader() == Some(member) {
            Span::Name(self.text(Text::Leader).into())
        } else {
            plain(self.text(Text::Follower))
        })
    }
}
