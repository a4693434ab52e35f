//! Turns a placement into nodes, and its failures into commands of the model.

use super::Cluster;
use crate::placement::Machine;
use crate::runtime::{ApiState, NODE_RESOURCES, Source, Supply};
use tsunagu_model::cluster::{
    Command, Label, NodeSpec, ResourceList, Taint, TaintEffect, VolumeId,
};
use tsunagu_model::names::{Name, Zone};

pub(super) fn node_spec(machine: &Machine) -> NodeSpec {
    let platform = [
        ("beta.kubernetes.io/arch", "amd64"),
        ("beta.kubernetes.io/os", "linux"),
        ("kubernetes.io/arch", "amd64"),
        ("kubernetes.io/os", "linux"),
    ];
    let labels = platform
        .into_iter()
        .chain(machine.roles())
        .map(|(key, value)| Label::new(key, value));
    let domains = machine
        .domains
        .iter()
        .map(|(key, value)| Label::new(key, value));
    let taint = |(key, value): (&str, &str)| Taint {
        key: key.into(),
        value: value.into(),
        effect: TaintEffect::NoSchedule,
    };
    let allocatable = NODE_RESOURCES.map(|(name, amount)| (name, amount * ResourceList::UNIT));
    NodeSpec {
        zone: Some(Zone::new_unchecked(&machine.zone)),
        labels: labels.chain(domains).collect(),
        taints: machine.roles().map(taint).collect(),
        allocatable: Some(ResourceList::from_iter(allocatable)),
        ..NodeSpec::new(Name::new_unchecked(&machine.name))
    }
}

impl Cluster {
    /// Fails or repairs a failure domain.
    pub(crate) fn supply(&mut self, domain: &str, supply: Supply, is_up: bool) {
        self.begin_change();
        self.runtime
            .domains
            .set(domain, supply, is_up, self.store.version);
        let (domains, mut commands) = (&self.runtime.domains, Vec::new());
        for (id, node) in self.world.nodes() {
            let is_powered = domains.power_failure(id).is_none();
            // Without a quorum, the outage cuts off every node anyway.
            let is_connected = match domains.has_quorum() {
                true => domains.api(Some(id)) == ApiState::Serving,
                false => node.connected,
            };
            match (node.powered, is_powered) {
                (true, false) => commands.push(Command::PowerOff(id)),
                (false, true) => commands.push(Command::PowerOn(id)),
                _ => {}
            }
            match (node.connected, is_connected) {
                (true, false) => commands.push(Command::Disconnect(id)),
                (false, true) => commands.push(Command::Connect(id)),
                _ => {}
            }
        }
        commands.push(match domains.has_quorum() {
            true => Command::EndApiOutage,
            false => Command::StartApiOutage,
        });
        for command in commands {
            self.notify(&command);
        }
    }

    /// Powers off a failure domain for good. A zone takes its disks with it.
    pub(crate) fn break_domain(&mut self, domain: &str) {
        self.supply(domain, Supply::Power, false);
        self.runtime.domains.broken.insert(domain.into());
        let volumes = self.world.volumes().map(|(id, _)| id);
        for id in Vec::from_iter(volumes.filter(|it| self.zone_of(*it) == Some(domain))) {
            self.runtime.destroy(&self.world, id);
        }
        let nodes = &self.runtime.domains.placement().nodes;
        for node in nodes.iter().filter(|it| it.zone == domain) {
            self.runtime.disks.remove(&*node.name);
        }
    }

    /// Returns the zone of a disk, if only nodes of that zone can use it.
    fn zone_of(&self, id: VolumeId) -> Option<&str> {
        let is_disk = matches!(self.runtime.source(id), Some(Source::Disk(_)));
        let spec = &self.world.volume(id)?.spec;
        let nodes = self
            .world
            .nodes()
            .filter(|(_, it)| spec.is_accessible_from(&it.labels));
        let mut zones =
            nodes.map(|(id, _)| &*self.runtime.domains.placement().nodes[id.index()].zone);
        let zone = zones
            .next()
            .filter(|_| is_disk && spec.node_affinity.is_some())?;
        zones.all(|it| it == zone).then_some(zone)
    }

    /// Returns why the driver cannot read a volume, if its zone is off.
    pub(super) fn check_zone(&self, id: VolumeId) -> Result<(), String> {
        match self
            .zone_of(id)
            .filter(|it| !self.runtime.domains.has(it, Supply::Power))
        {
            Some(zone) => Err(format!(
                "rpc error: code = Unavailable desc = zone {zone} is down"
            )),
            None => Ok(()),
        }
    }
}
