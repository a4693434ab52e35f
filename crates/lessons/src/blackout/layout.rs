//! A cluster as it stands in the world: machines, what each needs to live, and what runs on them.

use alloc::vec::Vec;
use strum::{VariantArray, VariantNames};
use tsunagu_model::cluster::{self, VolumeSpec};
use tsunagu_model::place::{Name, Zone};
use tsunagu_model::quorum::{
    BadPlacement, Domain, DomainId, Domains, Kind, Link, Member, MemberId, Members, Needs, Numbered,
    Placement, Reach,
};
use tsunagu_model::variants;

/// What a machine is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantNames, VariantArray)]
pub enum Part {
    /// A voter of etcd and the API server that asks only it, as kubeadm stacks them; controllers beside.
    #[strum(serialize = "control")]
    Control,
    /// A node that runs pods.
    #[strum(serialize = "node")]
    Node,
    /// A load balancer: users come in by it, and kubelets reach the API servers through it.
    #[strum(serialize = "balancer")]
    Balancer,
    /// Where the disks of a site are. The first of all is the file server of the sessions as well.
    #[strum(serialize = "store")]
    Store,
}

impl Part {
    /// All of them.
    pub const ALL: [Part; 4] = variants();

    /// The stable name.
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

/// A machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Machine {
    /// Its name, and that of the domain that it is itself.
    pub name: Name,
    /// What it is for.
    pub part: Part,
    /// What it needs beside itself.
    pub needs: Needs,
}

/// What runs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Work {
    /// Its name.
    pub name: Name,
    /// A StatefulSet; else a Deployment.
    pub stateful: bool,
    /// How many pods.
    pub replicas: u32,
    /// Whether it has a ReadWriteOnce disk: a StatefulSet one for each pod, a Deployment one for all.
    pub disk: bool,
}

/// A cluster, and what it stands on. A site is a zone.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    machines: Vec<Machine>,
    works: Vec<Work>,
    sessions: usize,
    /// Every machine as a member, for who reaches whom; only voters have a vote.
    ways: Placement,
    /// The voters alone.
    votes: Placement,
}

/// Why there is no such layout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadLayout {
    /// What is wrong with its domains, members or links.
    Placement(BadPlacement),
    /// A node, a balancer or a store stands at no one site.
    NoSite(Name),
    /// Two works have one name.
    NameTwice(Name),
}

impl Layout {
    /// A layout. Each machine becomes a domain of its own, after those that are given.
    ///
    /// # Errors
    /// See [`BadLayout`].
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

    /// The machines, in order.
    #[must_use]
    pub fn machines(&self) -> &[Machine] {
        &self.machines
    }

    /// What runs, in order.
    #[must_use]
    pub fn works(&self) -> &[Work] {
        &self.works
    }

    /// How many sessions are at work in warm sandboxes.
    #[must_use]
    pub fn sessions(&self) -> usize {
        self.sessions
    }

    /// The domains: those that were given, then the machines themselves.
    #[must_use]
    pub fn domains(&self) -> &[Domain] {
        self.ways.domains()
    }

    /// All domains by number.
    #[must_use]
    pub fn domain_ids(&self) -> Domains {
        self.ways.domain_ids()
    }

    /// The domain of this name.
    #[must_use]
    pub fn domain_named(&self, name: &str) -> Option<DomainId> {
        self.ways.domain_named(name)
    }

    /// The voters with what they need.
    #[must_use]
    pub fn votes(&self) -> &Placement {
        &self.votes
    }

    /// The machines of a part, by their places.
    pub fn of(&self, part: Part) -> impl Iterator<Item = usize> + Clone + '_ {
        (0..self.machines.len()).filter(move |&at| self.machines[at].part == part)
    }

    /// The site that a machine cannot do without.
    #[must_use]
    pub fn site(&self, machine: usize) -> Option<&str> {
        let sites = self.ways.of_kind(Kind::Site).iter();
        let mut bound = sites.filter(|&site| self.machines[machine].needs.bound_to(site));
        bound.next().and_then(|site| self.ways.domain(site)).map(|domain| &*domain.name)
    }

    pub(super) fn zone(&self, machine: usize) -> Option<Zone> {
        self.site(machine).map(Zone::made)
    }

    /// The domain that a machine is itself.
    pub(super) fn own(&self, machine: usize) -> DomainId {
        DomainId::numbered((self.domains().len() - self.machines.len() + machine) as u8)
    }

    /// Who reaches whom.
    pub(super) fn reach(&self, failed: Domains) -> Around {
        Around(self.ways.reach(failed))
    }

    /// The machine with a volume's disk: the first store of a site in which a node can use it.
    pub(super) fn store_of(&self, world: &cluster::World, volume: &VolumeSpec) -> Option<usize> {
        let uses = |site: Option<&str>| {
            let here = self.of(Part::Node).zip(world.nodes()).filter(|(at, _)| self.site(*at) == site);
            here.map(|(_, (_, node))| node).any(|node| volume.reaches(&node.labels))
        };
        self.of(Part::Store).find(|&store| uses(self.site(store)))
    }
}

impl Layout {
    /// Whether the node of a pod reaches the stores of all its volumes.
    pub(super) fn reads(&self, around: &Around, world: &cluster::World, pod: &cluster::Pod) -> bool {
        let machine = pod.on().and_then(|node| self.of(Part::Node).nth(node.index()));
        pod.volumes.iter().flatten().all(|&volume| {
            let store = world.volume(volume).and_then(|volume| self.store_of(world, &volume.spec));
            machine.zip(store).is_none_or(|(machine, store)| around.joins(machine, store))
        })
    }
}

/// Which machines live and reach each other at a moment.
pub(super) struct Around(Reach);

impl Around {
    pub(super) fn lives(&self, machine: usize) -> bool {
        self.0.up.has(member(machine))
    }

    /// Whether both live and there is a way.
    pub(super) fn joins(&self, one: usize, other: usize) -> bool {
        let reached: Members = self.0.of(member(one));
        self.lives(one) && self.lives(other) && reached.has(member(other))
    }
}

fn member(machine: usize) -> MemberId {
    MemberId::numbered(machine as u8)
}
