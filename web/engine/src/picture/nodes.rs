//! The nodes, their zones, and the attachments that lead to them.

use super::layout::{Machine, Slot, Storage, is_attached};
use super::{Painter, plain, warning};
use crate::steps::Verb;
use crate::text::Text;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Blocker, Node, VolumeId};
use tsunagu_model::names::NodeId;
use tsunagu_playground::Supply;
use tsunagu_protocol::picture::{self, Object, Selection, Span, Wire};

impl Painter<'_> {
    pub(super) fn machine(&self, machine: &Machine<'_>) -> picture::Machine {
        let node = machine.node.map(|(id, _)| id);
        let slot = |slot: &Slot<'_>| picture::Slot {
            pod: match slot {
                Slot::Pod(id, pod, blockers) => Some(self.pod(*id, pod, blockers)),
                Slot::Attachments(_) => None,
            },
            wires: (self.layout.storage.iter())
                .map(|disk| self.wire(disk, node, slot))
                .collect(),
        };
        picture::Machine {
            zone: self.zone(machine.zone),
            node: machine.node.map(|(id, node)| self.node(id, node)),
            slots: machine.slots.iter().map(slot).collect(),
        }
    }

    /// Returns the line between a disk and the top of a slot, if there is one.
    fn wire(&self, disk: &Storage<'_>, node: Option<NodeId>, slot: &Slot<'_>) -> Option<Wire> {
        let volume = disk.ids().0;
        let (id, pod, blockers) = match slot {
            Slot::Pod(id, pod, blockers) => (*id, pod, blockers),
            Slot::Attachments(volumes) if volumes.contains(&volume?) => {
                return self.attachment(volume?, node?);
            }
            Slot::Attachments(_) => return None,
        };
        if !disk.is_used_by(pod) {
            let mut late_bound = self.cluster.late_bound_volumes(id).into_iter();
            let (_, is_visible) = late_bound.find(|(other, _)| Some(*other) == volume)?;
            return Some(if is_visible {
                Wire::Connected
            } else {
                Wire::Blocked
            });
        }
        let attachment = volume
            .zip(node)
            .and_then(|(volume, node)| self.attachment(volume, node));
        // A network file system is mounted without being attached. A disk has been taken away.
        let driver = volume.and_then(|volume| self.world.driver_of(volume));
        let mount = self.is_mounted(pod).then_some(match driver {
            Some(driver) if driver.attach_required => Wire::Blocked,
            _ => Wire::Connected,
        });
        Some(
            attachment
                .or(mount)
                .unwrap_or_else(|| awaited_wire(disk, blockers)),
        )
    }

    /// Returns the state of an attachment that exists or is being made.
    fn attachment(&self, volume: VolumeId, node: NodeId) -> Option<Wire> {
        let mut steps = self.steps.iter();
        let step = steps.find(|step| (step.volume, step.node) == (Some(volume), Some(node)));
        let state = match self.cluster.is_destroyed(volume) {
            true => Wire::Blocked,
            false => Wire::Connected,
        };
        match step.map(|step| step.verb) {
            Some(Verb::Attach) => Some(Wire::Connecting),
            Some(Verb::Detach | Verb::ForceDetach) => Some(Wire::Disconnecting),
            _ => is_attached(self.world, volume, node).then_some(state),
        }
    }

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
            selects: zone.map(|it| Selection::Domain(it.into())),
        }
    }

    fn node(&self, id: NodeId, node: &Node) -> picture::Node {
        let name = node.spec.name.as_str();
        let status = self.status(["Node", "", name]);
        // `cordoned` stands for the rest.
        let status = status.trim_end_matches(",SchedulingDisabled");
        let seems_up = |node: &Node| self.layout.hides_machines || node.is_up();
        let spec = &self.cluster.domains().placement().nodes[id.index()];

        let mut label = vec![Span::Name(name.into())];
        label.extend(spec.gvisor.then(|| plain("gVisor")));
        match status {
            "Ready" if seems_up(node) => {}
            "Ready" => label.push(self.listed(status)),
            _ => label.push(warning(status)),
        }
        label.extend(node.cordoned.then(|| warning(self.text(Text::Cordoned))));
        // Its role stands for the taint that comes with it.
        let taints = node.spec.taints.iter().map(|taint| &*taint.key);
        let taints = taints.filter(|key| spec.roles().all(|(role, _)| role != *key));
        let taints = taints.chain(node.out_of_service.map(|_| "out-of-service"));
        label.extend(taints.map(|key| warning(&format!("taint: {key}"))));

        let state = |node: &Node| {
            (
                node.spec.clone(),
                node.cordoned,
                node.out_of_service,
                seems_up(node),
            )
        };
        picture::Node {
            name: name.into(),
            object: Object {
                label,
                offers: self.offers(&["describe node"], "", name),
                selects: Some(Selection::Domain(name.into())),
            },
            roles: self.roles(id, node),
            is_down: status == "NotReady" || !seems_up(node),
            is_attached: (self.world.volumes())
                .any(|(volume, _)| is_attached(self.world, volume, id)),
            is_changed: self.before.world().node(id).map(state) != Some(state(node)),
        }
    }

    pub(super) fn votes(&self) -> Option<Vec<Span>> {
        let etcd = self
            .cluster
            .domains()
            .etcd()
            .filter(|_| !self.layout.hides_machines)?;
        let votes = etcd.votes();
        let [count, total, needed] =
            [votes.connected.len(), votes.total, votes.needed].map(|it| it.to_string());
        let values = [("count", &*count), ("total", &total), ("needed", &needed)];

        let mut label = vec![plain(&fill(self.text(Text::Votes), &values))];
        if etcd.leader().is_none() {
            label.push(warning(self.text(Text::NoQuorum)));
        }
        Some(label)
    }

    fn roles(&self, id: NodeId, node: &Node) -> Vec<Vec<Span>> {
        let domains = self.cluster.domains();
        let machine = &domains.placement().nodes[id.index()];
        let member = domains
            .etcd()
            .and_then(|it| Some((it, it.member_named(&machine.name).ok()?)));
        let state = match (domains.failure(&machine.name, Supply::Power), member) {
            _ if self.layout.hides_machines => return Vec::new(),
            (Some(cause), _) if cause == machine.name => {
                Some(vec![warning(self.text(Text::PoweredOff))])
            }
            (Some(cause), _) => Some(vec![warning(&fill(
                self.text(Text::Off),
                &[("domain", cause)],
            ))]),
            (_, Some((etcd, member))) => {
                let role = match etcd.leader() {
                    _ if !etcd.endpoint(member).writes => warning(self.text(Text::NoLeader)),
                    Some(leader) if leader == member => Span::Name(self.text(Text::Leader).into()),
                    _ => plain(self.text(Text::Follower)),
                };
                Some(vec![plain("etcd"), role])
            }
            (None, None) => (!node.connected).then(|| vec![warning(self.text(Text::Disconnected))]),
        };
        state
            .into_iter()
            .chain(machine.domains.values().map(|it| vec![plain(it)]))
            .collect()
    }
}

/// Returns the state of an attachment or a mount of a disk that a pod with these blockers lacks.
pub(super) fn awaited_wire(disk: &Storage<'_>, blockers: &[Blocker]) -> Wire {
    let (volume, claim) = disk.ids();
    let is_involved = |Blocker { refs, .. }: &Blocker| {
        volume.is_some() && refs.volume == volume || claim.is_some() && refs.claim == claim
    };
    let is_final = blockers
        .last()
        .is_some_and(|cause| cause.resolution.is_never());
    if is_final && blockers.iter().any(is_involved) {
        Wire::Blocked
    } else {
        Wire::Waiting
    }
}
