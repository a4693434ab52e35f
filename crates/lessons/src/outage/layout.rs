//! The physical layout of a cluster: its machines, their dependencies and its workloads.

use alloc::vec::Vec;
use tsunagu_model::cluster::{self, ClaimSpec, CsiDriver, StorageClass, VolumeSpec, examples};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Domains, InvalidPlacement, Link, Member, MemberId,
    Numbered, Placement, Reachability,
};
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};

/// The role of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MachineRole {
    /// A control plane node in kubeadm's stacked topology: an etcd voting member, an API server
    /// that uses only that member, and the controllers.
    ControlPlane,
    /// A worker node.
    Node,
    /// A load balancer. It receives user traffic, and kubelets reach the API servers through it.
    LoadBalancer,
    /// The storage backend of a site.
    Storage,
}

impl MachineRole {
    const fn domain_kind(self) -> DomainKind {
        match self {
            MachineRole::ControlPlane | MachineRole::Node => DomainKind::Host,
            MachineRole::LoadBalancer => DomainKind::Switch,
            MachineRole::Storage => DomainKind::Storage,
        }
    }
}

/// A physical or virtual machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Machine {
    /// The name of the machine, which is also the name of its own failure domain.
    pub name: Name,
    /// The role of the machine.
    pub role: MachineRole,
    /// The failure domains that the machine depends on. The layout adds the machine's own.
    pub dependencies: Dependencies,
}

/// A workload in a layout.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AppSpec {
    /// The name of the workload.
    pub name: Name,
    /// `true` for a StatefulSet, `false` for a Deployment.
    pub stateful: bool,
    /// The desired number of pods.
    pub replicas: u32,
    /// The kind of its volumes, if it has any: one per pod for a StatefulSet, or a shared one for a
    /// Deployment.
    pub volume: Option<VolumeKind>,
}

/// The kind of a volume. Either kind can be used only in the site that it is provisioned in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VolumeKind {
    /// A ReadWriteOnce disk, which must be detached from one node before another can use it.
    Disk,
    /// A ReadWriteMany file share, which needs no attach.
    FileShare,
}

impl VolumeKind {
    /// Returns the name of the CSI driver, which its StorageClass has too.
    fn name(self) -> Name {
        Name::new_unchecked(match self {
            VolumeKind::Disk => "disk",
            VolumeKind::FileShare => "nfs",
        })
    }

    pub(super) fn driver(self) -> CsiDriver {
        let disk = CsiDriver::disk(self.name());
        match self {
            VolumeKind::Disk => disk,
            VolumeKind::FileShare => CsiDriver {
                topology_key: disk.topology_key,
                ..CsiDriver::file(self.name())
            },
        }
    }

    pub(super) fn storage_class(self) -> StorageClass {
        StorageClass {
            binding_mode: VolumeBindingMode::WaitForFirstConsumer,
            ..StorageClass::new(self.name(), self.name())
        }
    }

    pub(super) fn claim(self, name: &str) -> ClaimSpec {
        let mode = match self {
            VolumeKind::Disk => AccessMode::ReadWriteOnce,
            VolumeKind::FileShare => AccessMode::ReadWriteMany,
        };
        ClaimSpec {
            class: Some(self.name()),
            access_modes: mode.into(),
            ..examples::claim(name)
        }
    }
}

/// A cluster and the infrastructure that it runs on. Each site is a zone.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    machines: Vec<Machine>,
    workloads: Vec<AppSpec>,
    /// The network between all machines. To reuse the reachability computation of the etcd model,
    /// every machine is added as an etcd member: control plane nodes as voting members, and all
    /// others as learners.
    network: Placement,
    /// A placement with only the etcd voting members.
    etcd_placement: Placement,
}

impl Layout {
    /// Creates a layout. Each machine becomes its own failure domain, appended to `domains`.
    pub(super) fn new(
        mut domains: Vec<Domain>,
        mut machines: Vec<Machine>,
        links: Vec<Link>,
        workloads: Vec<AppSpec>,
    ) -> Result<Layout, InvalidPlacement> {
        let mut members = Vec::new();
        let mut voters = Vec::new();
        for machine in &mut machines {
            let own_domain = DomainId::numbered(u8::try_from(domains.len()).unwrap_or(u8::MAX));
            let name = machine.name.as_str();
            domains.push(Domain {
                name: name.into(),
                kind: machine.role.domain_kind(),
            });
            machine.dependencies.0.push(Domains::singleton(own_domain));
            if machine.role == MachineRole::ControlPlane {
                let voter = Member::voter(name, machine.dependencies.clone());
                voters.push(voter.clone());
                members.push(voter);
            } else {
                members.push(Member::learner(name, machine.dependencies.clone()));
            }
        }
        let etcd_placement = Placement::new(domains.clone(), voters, links.clone())?;
        let network = Placement::new(domains, members, links)?;
        Ok(Layout {
            machines,
            workloads,
            network,
            etcd_placement,
        })
    }

    /// Returns the machines in order.
    #[must_use]
    pub fn machines(&self) -> &[Machine] {
        &self.machines
    }

    /// Returns the workloads in order.
    #[must_use]
    pub fn workloads(&self) -> &[AppSpec] {
        &self.workloads
    }

    /// Returns the failure domains: the configured ones, followed by one for each machine.
    #[must_use]
    pub fn domains(&self) -> &[Domain] {
        self.network.domains()
    }

    /// Returns the IDs of all failure domains.
    #[must_use]
    pub fn domain_ids(&self) -> Domains {
        self.network.domain_ids()
    }

    /// Returns the failure domain with the given name.
    #[must_use]
    pub fn domain_named(&self, name: &str) -> Option<DomainId> {
        self.network.domain_named(name)
    }

    /// Returns the placement of the etcd voting members.
    #[must_use]
    pub fn etcd_placement(&self) -> &Placement {
        &self.etcd_placement
    }

    /// Returns the indices of the machines with the given role.
    pub fn machines_with_role(
        &self,
        role: MachineRole,
    ) -> impl Iterator<Item = usize> + Clone + '_ {
        (0..self.machines.len()).filter(move |&index| self.machines[index].role == role)
    }

    /// Returns the site that a machine depends on.
    #[must_use]
    pub fn site(&self, machine: usize) -> Option<&str> {
        let dependencies = &self.machines[machine].dependencies;
        let sites = self.network.domains_of_kind(DomainKind::Site);
        let site = sites.iter().find(|&site| dependencies.requires(site))?;
        self.network.domain(site).map(|domain| &*domain.name)
    }

    pub(super) fn zone(&self, machine: usize) -> Option<Zone> {
        self.site(machine).map(Zone::new_unchecked)
    }

    /// Returns the failure domain that consists of the machine itself.
    pub(super) fn machine_domain(&self, machine: usize) -> DomainId {
        DomainId::numbered((self.domains().len() - self.machines.len() + machine) as u8)
    }

    /// Computes which machines can reach each other while `failed` is down.
    pub(super) fn connectivity(&self, failed: Domains) -> Connectivity {
        Connectivity(self.network.reachability(failed))
    }

    /// Returns the storage backend that holds a volume: the first one in a site where some node can
    /// use the volume.
    pub(super) fn storage_of(&self, world: &cluster::World, volume: &VolumeSpec) -> Option<usize> {
        let is_usable_in = |site: Option<&str>| {
            self.machines_with_role(MachineRole::Node)
                .zip(world.nodes())
                .filter(|(index, _)| self.site(*index) == site)
                .any(|(_, (_, node))| volume.is_accessible_from(&node.labels))
        };
        self.machines_with_role(MachineRole::Storage)
            .find(|&storage| is_usable_in(self.site(storage)))
    }

    /// Returns the storage backend of each file share that a pod's PVCs are bound to.
    pub(super) fn file_servers(
        &self,
        world: &cluster::World,
        pod: &cluster::Pod,
    ) -> impl Iterator<Item = usize> {
        let volume_of = |claim| {
            let claim = world.claim(world.claim_named(&pod.spec.namespace, claim)?)?;
            Some(&world.volume(claim.volume?)?.spec)
        };
        let volumes = pod.spec.claims.iter().filter_map(volume_of);
        volumes
            .filter(|volume| volume.driver == VolumeKind::FileShare.name())
            .filter_map(|volume| self.storage_of(world, volume))
    }

    /// Returns the index of a worker node among the machines.
    pub(super) fn node_machine(&self, node: NodeId) -> Option<usize> {
        self.machines_with_role(MachineRole::Node).nth(node.index())
    }

    /// Returns `true` if the pod's node can reach the storage backends of all its volumes.
    pub(super) fn reaches_storage(
        &self,
        connectivity: &Connectivity,
        world: &cluster::World,
        pod: &cluster::Pod,
    ) -> bool {
        let Some(machine) = pod.node_id().and_then(|node| self.node_machine(node)) else {
            return true;
        };
        pod.volumes
            .iter()
            .flatten()
            .filter_map(|&id| self.storage_of(world, &world.volume(id)?.spec))
            .all(|storage| connectivity.can_reach(machine, storage))
    }
}

/// Which machines are up and can reach each other at one instant.
#[derive(Clone)]
pub(super) struct Connectivity(Reachability);

impl Connectivity {
    pub(super) fn is_up(&self, machine: usize) -> bool {
        self.0.up.contains(member(machine))
    }

    /// Returns `true` if both machines are up and have a network path between them.
    pub(super) fn can_reach(&self, from: usize, to: usize) -> bool {
        let reachable = self.0.reachable_from(member(from));
        self.is_up(from) && self.is_up(to) && reachable.contains(member(to))
    }
}

fn member(machine: usize) -> MemberId {
    MemberId::numbered(machine as u8)
}
