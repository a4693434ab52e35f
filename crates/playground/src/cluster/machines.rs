//! Turns a placement into nodes, and the failures that `sim` causes into commands of the model.

use super::{Cluster, platforms};
use crate::placement::Machine;
use crate::runtime::{ApiState, FailureDomains, NODE_RESOURCES, Source, Supply};
use tsunagu_model::cluster::{
    Command, Label, NodeSpec, ResourceList, Taint, TaintEffect, VolumeId, World,
};
use tsunagu_model::names::{Name, Zone};

/// The labels that every kubelet gives its node.
const PLATFORM_LABELS: [(&str, &str); 4] = [
    ("beta.kubernetes.io/arch", "amd64"),
    ("beta.kubernetes.io/os", "linux"),
    ("kubernetes.io/arch", "amd64"),
    ("kubernetes.io/os", "linux"),
];

/// Returns the node of a machine, which has a label and a taint for each of its roles.
pub(super) fn node_spec(machine: &Machine) -> NodeSpec {
    let built_in = PLATFORM_LABELS.into_iter().chain(machine.roles());
    let domains = machine.domains.iter();
    let labels = built_in
        .map(|(key, value)| Label::new(key, value))
        .chain(domains.map(|(key, value)| Label::new(key, value)));
    let taints = machine.roles().map(|(key, value)| Taint {
        key: key.into(),
        value: value.into(),
        effect: TaintEffect::NoSchedule,
    });
    let allocatable = NODE_RESOURCES.map(|(name, amount)| (name, amount * ResourceList::UNIT));
    NodeSpec {
        zone: Some(Zone::new_unchecked(&machine.zone)),
        labels: labels.collect(),
        limits: platforms::attach_limits(),
        taints: taints.collect(),
        allocatable: Some(allocatable.into_iter().collect()),
        ..NodeSpec::new(Name::new_unchecked(&machine.name))
    }
}

impl Cluster {
    /// Cuts (`is_up` is false) or restores the power or the network of a failure domain.
    pub(crate) fn supply(&mut self, domain: &str, supply: Supply, is_up: bool) {
        self.activity.begin_request();
        let domains = &mut self.runtime.domains;
        domains.set(domain, supply, is_up, self.store.version);
        for command in commands_to_follow(domains, &self.model) {
            self.model.notify(&command);
        }
    }

    /// Powers off a failure domain permanently. For a zone, this also destroys the volumes in the
    /// zone and the disks of its nodes.
    pub(crate) fn break_domain(&mut self, domain: &str) {
        self.supply(domain, Supply::Power, false);
        self.runtime.domains.broken.insert(domain.into());
        for (id, _) in self.model.volumes() {
            if zone_of(self, id) == Some(domain) {
                self.runtime.destroy(&self.model, id);
            }
        }
        for machine in &self.runtime.domains.placement().nodes {
            if machine.zone == domain {
                self.runtime.disks.remove(&*machine.name);
            }
        }
    }

    /// Sets whether the CSI drivers fail every attach and detach call.
    pub(crate) fn set_driver_failing(&mut self, is_failing: bool) {
        self.activity.begin_request();
        self.model.is_driver_failing = is_failing;
    }
}

/// Returns the driver's error if it cannot read a volume because the volume's zone has no power.
pub(super) fn check_zone(cluster: &Cluster, id: VolumeId) -> Result<(), String> {
    match zone_of(cluster, id) {
        Some(zone) if !cluster.domains().has(zone, Supply::Power) => Err(format!(
            "rpc error: code = Unavailable desc = zone {zone} is down"
        )),
        _ => Ok(()),
    }
}

/// Returns the commands after which the nodes and the API server of the model are as `domains` says.
fn commands_to_follow(domains: &FailureDomains, world: &World) -> Vec<Command> {
    let mut commands = Vec::new();
    for (id, node) in world.nodes() {
        match (node.powered, domains.power_failure(id).is_none()) {
            (true, false) => commands.push(Command::PowerOff(id)),
            (false, true) => commands.push(Command::PowerOn(id)),
            _ => {}
        }
        // Without a quorum, the outage cuts off every node anyway.
        if domains.has_quorum() {
            match (node.connected, domains.api(Some(id)) == ApiState::Serving) {
                (true, false) => commands.push(Command::Disconnect(id)),
                (false, true) => commands.push(Command::Connect(id)),
                _ => {}
            }
        }
    }
    commands.push(if domains.has_quorum() {
        Command::EndApiOutage
    } else {
        Command::StartApiOutage
    });
    commands
}

/// Returns the zone of a disk, if only nodes of that zone can use it.
fn zone_of(cluster: &Cluster, id: VolumeId) -> Option<&str> {
    let spec = &cluster.model.volume(id)?.spec;
    let is_disk = matches!(cluster.runtime.source(id), Some(Source::Disk(_)));
    if !is_disk || spec.node_affinity.is_none() {
        return None;
    }
    let machines = &cluster.domains().placement().nodes;
    let mut zones = cluster
        .model
        .nodes()
        .filter(|(_, node)| spec.is_accessible_from(&node.labels))
        .map(|(node, _)| &*machines[node.index()].zone);
    let first = zones.next()?;
    zones.all(|zone| zone == first).then_some(first)
}
