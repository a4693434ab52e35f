//! The machines of a cluster, and the failure domains that they share.
//!
//! This is only data. [`FailureDomains`](crate::FailureDomains) knows what has failed.

use crate::limits::{DOMAINS, NODES};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_model::cluster::World;
use tsunagu_model::names::Name;

/// The name of the reader's own machine, and of its disk.
pub(crate) const WORKSTATION: &str = "workstation";

/// The nodes of a cluster, and the links between its zones. Each name is a failure domain.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Placement {
    /// The nodes. The index of each is its ID in the model. The workstation is in the zone of the
    /// first node.
    pub nodes: Vec<Machine>,
    /// The two zones that each link connects. Zones without a link always reach each other.
    #[serde(default)]
    pub links: BTreeMap<String, [String; 2]>,
}

/// A node of a [`Placement`].
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Machine {
    /// The name of the Node.
    pub name: String,
    /// Its zone or site.
    pub zone: String,
    /// What else it depends on, such as `hypervisor: hv-1`. Each entry is also a label of the Node.
    pub domains: BTreeMap<String, String>,
    /// Whether it has an API server and a voting member of etcd. Without any such node, the control
    /// plane is managed elsewhere, and never fails.
    pub control_plane: bool,
    /// Whether it is reserved for pods with the RuntimeClass `gvisor`.
    pub gvisor: bool,
}

impl Machine {
    /// Returns the key and the value of the label for each of its roles, control plane and gVisor.
    /// Each label is also a taint, which reserves the node.
    pub fn roles(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let control_plane = self
            .control_plane
            .then_some(("node-role.kubernetes.io/control-plane", ""));
        let gvisor = self.gvisor.then_some(("sandbox.gke.io/runtime", "gvisor"));
        control_plane.into_iter().chain(gvisor)
    }

    /// Returns the failure domains that the machine depends on, starting with the machine itself.
    pub(crate) fn dependencies(&self) -> Vec<&str> {
        let own = [&self.name, &self.zone].into_iter();
        own.chain(self.domains.values())
            .map(String::as_str)
            .collect()
    }
}

impl Default for Placement {
    fn default() -> Placement {
        Placement::plain(Placement::DEFAULT_NODES)
    }
}

impl Placement {
    /// The name and the zone of each node of the default placement.
    pub const DEFAULT_NODES: [(&str, &str); 3] = [
        ("node-a", "zone-1"),
        ("node-b", "zone-1"),
        ("node-c", "zone-2"),
    ];

    /// Returns the placement of the nodes in `world`, a cluster imported from a figure in a lesson.
    /// A node without a zone gets an empty zone name.
    pub(crate) fn of(world: &World) -> Placement {
        Placement::plain(world.nodes().map(|(_, node)| {
            let zone = node.spec.zone.as_ref().map_or("", |zone| zone.as_str());
            (node.spec.name.as_str(), zone)
        }))
    }

    /// Returns the zones, sorted.
    pub(crate) fn zones(&self) -> Vec<&str> {
        distinct(self.nodes.iter().map(|node| &node.zone))
    }

    /// Returns the domains that are neither nodes, zones nor links, sorted.
    pub(crate) fn shared_domains(&self) -> Vec<&str> {
        distinct(self.nodes.iter().flat_map(|node| node.domains.values()))
    }

    /// Returns the names of the nodes, the zones, the shared domains and the links.
    pub(crate) fn names(&self) -> Vec<&str> {
        let nodes = self.nodes.iter().map(|node| node.name.as_str());
        nodes
            .chain(self.zones())
            .chain(self.shared_domains())
            .chain(self.links.keys().map(String::as_str))
            .collect()
    }

    /// Returns the domains whose networks lie between two machines with these
    /// [dependencies](Machine::dependencies): each domain that contains only one of the machines,
    /// and each link between two such domains.
    pub(crate) fn route<'a>(&'a self, from: &[&'a str], to: &[&'a str]) -> Vec<&'a str> {
        let is_crossed = |domain: &&str| from.contains(domain) != to.contains(domain);
        let mut route: Vec<_> = from.iter().chain(to).copied().filter(is_crossed).collect();
        for (link, ends) in &self.links {
            if ends.iter().all(|zone| route.contains(&zone.as_str())) {
                route.push(link);
            }
        }
        route
    }

    /// Returns the reason why a cluster cannot have this placement.
    pub(crate) fn validate(&self) -> Result<(), String> {
        self.validate_size()?;
        self.validate_names()?;
        self.validate_links()
    }

    fn validate_size(&self) -> Result<(), String> {
        if (1..=NODES).contains(&self.nodes.len())
            && self.names().len() <= DOMAINS
            && self.nodes.iter().all(|node| node.domains.len() <= DOMAINS)
        {
            return Ok(());
        }
        Err(format!(
            "there must be 1 to {NODES} nodes, and at most {DOMAINS} names of nodes, zones, domains and links"
        ))
    }

    /// Rejects a name that cannot be in a label, or that `sim` could not tell from another.
    fn validate_names(&self) -> Result<(), String> {
        let names = self.names();
        for (index, name) in names.iter().enumerate() {
            if Name::new(name).is_err() || *name == WORKSTATION {
                return Err(format!(
                    "\"{name}\" is not a valid name. Each node needs a name and a zone, in lowercase"
                ));
            }
            if names[..index].contains(name) {
                return Err(format!(
                    "{name} names more than one node, zone, domain or link"
                ));
            }
        }

        for kind in self.nodes.iter().flat_map(|node| node.domains.keys()) {
            if Name::new(kind).is_err() {
                return Err(format!(
                    "\"{kind}\" is not a valid kind of domain, such as rack"
                ));
            }
        }
        Ok(())
    }

    fn validate_links(&self) -> Result<(), String> {
        let zones = self.zones();
        for (link, [from, to]) in &self.links {
            if from == to || !zones.contains(&from.as_str()) || !zones.contains(&to.as_str()) {
                return Err(format!("the link {link} must connect two zones of nodes"));
            }
        }
        Ok(())
    }

    /// Returns nodes that have only a name and a zone.
    fn plain<'a>(nodes: impl IntoIterator<Item = (&'a str, &'a str)>) -> Placement {
        let machine = |(name, zone): (&str, &str)| Machine {
            name: name.into(),
            zone: zone.into(),
            ..Machine::default()
        };
        Placement {
            nodes: nodes.into_iter().map(machine).collect(),
            links: BTreeMap::new(),
        }
    }
}

/// Returns the names sorted, each once.
fn distinct<'a>(names: impl Iterator<Item = &'a String>) -> Vec<&'a str> {
    let mut names: Vec<_> = names.map(String::as_str).collect();
    names.sort_unstable();
    names.dedup();
    names
}
