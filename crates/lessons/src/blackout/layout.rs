//! The physical layout of a cluster: its machines, their dependencies and its workloads.

use alloc::vec::Vec;
use strum::{VariantArray, VariantNames};
use tsunagu_model::cluster::{self, VolumeSpec};
use tsunagu_model::place::{Name, Zone};
use tsunagu_model::quorum::{
    BadPlacement, Domain, DomainId, Domains, Kind, Link, Member, MemberId, Members, Needs, Numbered,
    Placement, Reach,
};
use tsunagu_model::variants;

/// The role of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames, VariantArray)]
pub enum Part {
    /// A control plane node in kubeadm's stacked topology: an etcd voting member, an API server
    /// that uses only that member, and the controllers.
    #[strum(serialize = "control")]
    Control,
    /// A worker node.
    #[strum(serialize = "node")]
    Node,
    /// A load balancer. It receives user traffic, and kubelets reach the API servers through it.
    #[strum(serialize = "balancer")]
    Balancer,
    /// The storage backend of a site. The first one in the layout is also the file server of the
    /// sessions.
    #[strum(serialize = "store")]
    Store,
}

impl Part {
    /// All roles.
    pub const ALL: [Part; 4] = variants();

    /// Returns the stable slug.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    const fn kind(self) -> Kind {
        match self {
            Part::Control | Part::Node => Kind::Host,
            Part::Balancer => Kind::Switch,
            Part::Store => Kind::Storage,
        }
    }
}

/// A physical or virtual machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Machine {
    /// The name of the machine, which is also the name of its own failure domain.
    pub name: Name,
    /// The role of the machine.
    pub part: Part,
    /// The other failure domains that the machine depends on.
    pub needs: Needs,
}

/// A workload in a layout.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Work {
    /// The name of the workload.
    pub name: Name,
    /// `true` for a StatefulSet, `false` for a Deployment.
    pub stateful: bool,
    /// The desired number of pods.
    pub replicas: u32,
    /// Whether the workload uses ReadWriteOnce volumes: one per pod for a StatefulSet, or a shared
    /// one for a Deployment.
    pub disk: bool,
}

/// A cluster and the infrastructure that it runs on. Each site is a zone.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    machines: Vec<Machine>,
    works: Vec<Work>,
    sessions: usize,
    /// A placement with every machine as a member, used to compute reachability. Only control plane
    /// nodes vote.
    ways: Placement,
    /// A placement with only the etcd voting members.
    votes: Placement,
}

/// The reason why a layout is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadLayout {
    /// The domains, members or links are invalid.
    Placement(BadPlacement),
    /// A node, load balancer or storage backend does not belong to a single site.
    NoSite(Name),
    /// Two workloads have the same name.
    NameTwice(Name),
}

impl Layout {
    /// Creates a layout. Each machine becomes its own failure domain, appended to `domains`.
    ///
    /// # Errors
    /// See [`InvalidLayout`].
    pub fn new(
        mut domains: Vec<Domain>,
        mut machines: Vec<Machine>,
        links: Vec<Link>,
        works: Vec<Work>,
        sessions: usize,
    ) -> Result<Layout, BadLayout> {
        let mut ways = Vec::new();
        for machine in &mut machines {
            let own = DomainId::numbered(u8::try_from(domains.len()).unwrap_or(u8::MAX));
            let name = machine.name.as_str();
            domains.push(Domain { name: name.into(), kind: machine.part.kind() });
            machine.needs.0.push(Domains::one(own));
            ways.push(match machine.part {
                Part::Control => Member::voter(name, machine.needs.clone()),
                _ => Member::learner(name, machine.needs.clone()),
            });
        }
        let voters = machines.iter().zip(&ways).filter(|(machine, _)| machine.part == Part::Control);
        let voters = voters.map(|(_, member)| member.clone()).collect();
        let votes = Placement::new(domains.clone(), voters, links.clone()).map_err(BadLayout::Placement)?;
        let ways = Placement::new(domains, ways, links).map_err(BadLayout::Placement)?;
        for (at, work) in works.iter().enumerate() {
            if works[..at].iter().any(|other| other.name == work.name) {
                return Err(BadLayout::NameTwice(work.name.clone()));
            }
        }
        let layout = Layout { machines, works, sessions, ways, votes };
        let placed = |at: &usize| {
            let machine = &layout.machines[*at];
            machine.part == Part::Control || layout.site(*at).is_some()
        };
        match (0..layout.machines.len()).find(|at| !placed(at)) {
            Some(at) => Err(BadLayout::NoSite(layout.machines[at].name.clone())),
            None => Ok(layout),
        }
    }

    /// Returns the machines in order.
    #[must_use]
    pub fn machines(&self) -> &[Machine] {
        &self.machines
    }

    /// Returns the workloads in order.
    #[must_use]
    pub fn works(&self) -> &[Work] {
        &self.works
    }

    /// Returns the number of active sessions in warm sandboxes.
    #[must_use]
    pub fn sessions(&self) -> usize {
        self.sessions
    }

    /// Returns the failure domains: the configured ones, followed by one for each machine.
    #[must_use]
    pub fn domains(&self) -> &[Domain] {
        self.ways.domains()
    }

    /// Returns the IDs of all failure domains.
    #[must_use]
    pub fn domain_ids(&self) -> Domains {
        self.ways.domain_ids()
    }

    /// Returns the failure domain with the given name.
    #[must_use]
    pub fn domain_named(&self, name: &str) -> Option<DomainId> {
        self.ways.domain_named(name)
    }

    /// Returns the placement of the etcd voting members.
    #[must_use]
    pub fn votes(&self) -> &Placement {
        &self.votes
    }

    /// Returns the indices of the machines with the given role.
    pub fn of(&self, part: Part) -> impl Iterator<Item = usize> + Clone + '_ {
        (0..self.machines.len()).filter(move |&at| self.machines[at].part == part)
    }

    /// Returns the site that a machine depends on.
    #[must_use]
    pub fn site(&self, machine: usize) -> Option<&str> {
        let sites = self.ways.of_kind(Kind::Site).iter();
        let mut bound = sites.filter(|&site| self.machines[machine].needs.bound_to(site));
        bound.next().and_then(|site| self.ways.domain(site)).map(|domain| &*domain.name)
    }

    pub(super) fn zone(&self, machine: usize) -> Option<Zone> {
        self.site(machine).map(Zone::made)
    }

    /// Returns the failure domain that consists of the machine itself.
    pub(super) fn own(&self, machine: usize) -> DomainId {
        DomainId::numbered((self.domains().len() - self.machines.len() + machine) as u8)
    }

    /// Computes which machines can reach each other while `failed` is down.
    pub(super) fn reach(&self, failed: Domains) -> Around {
        Around(self.ways.reach(failed))
    }

    /// Returns the storage backend that holds a volume: the first one in a site where some node can
    /// use the volume.
    pub(super) fn store_of(&self, world: &cluster::World, volume: &VolumeSpec) -> Option<usize> {
        let uses = |site: Option<&str>| {
            let here = self.of(Part::Node).zip(world.nodes()).filter(|(at, _)| self.site(*at) == site);
            here.map(|(_, (_, node))| node).any(|node| volume.reaches(&node.labels))
        };
        self.of(Part::Store).find(|&store| uses(self.site(store)))
    }
}

impl Layout {
    /// Returns `true` if the pod's node can reach the storage backends of all its volumes.
    pub(super) fn reads(&self, around: &Around, world: &cluster::World, pod: &cluster::Pod) -> bool {
        let machine = pod.on().and_then(|node| self.of(Part::Node).nth(node.index()));
        pod.volumes.iter().flatten().all(|&volume| {
            let store = world.volume(volume).and_then(|volume| self.store_of(world, &volume.spec));
            machine.zip(store).is_none_or(|(machine, store)| around.joins(machine, store))
        })
    }
}

/// Which machines are up and can reach each other at one instant.
pub(super) struct Around(Reach);

impl Around {
    pub(super) fn lives(&self, machine: usize) -> bool {
        self.0.up.has(member(machine))
    }

    /// Returns `true` if both machines are up and have a network path between them.
    pub(super) fn joins(&self, one: usize, other: usize) -> bool {
        let reached: Members = self.0.of(member(one));
        self.lives(one) && self.lives(other) && reached.has(member(other))
    }
}

fn member(machine: usize) -> MemberId {
    MemberId::numbered(machine as u8)
}
