//! References to objects by the names of the input.

use crate::name;
use tsunagu_model::cluster::{ClaimId, PodId, World};
use tsunagu_model::names::Name;
use tsunagu_parser::observed::{Claim, Kind, Object, Table, Volume, WorkloadKey};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

/// An object, which need not be in the input.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ObjectRef {
    /// Its kind.
    pub kind: Kind,
    /// Empty if it has none, or the input does not show it.
    pub namespace: String,
    /// Its name, or an [`Unnamed`] one.
    pub name: String,
}

/// A PV and its PVC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VolumeRef {
    /// The name of the PV, or an [`Unnamed`] one.
    pub name: String,
    /// The PVC that it is bound to or meant for, or that it used to be bound to.
    pub claim: ObjectRef,
}

impl ObjectRef {
    /// Creates a reference. An empty name stands for the pod or PVC that the input does not name.
    #[must_use]
    pub fn new(kind: Kind, namespace: &str, name: &str) -> ObjectRef {
        let name = match kind {
            Kind::Pod => Unnamed::Pod.unless_named(name),
            Kind::Pvc => Unnamed::Claim.unless_named(name),
            _ => name,
        };
        ObjectRef {
            kind,
            namespace: namespace.into(),
            name: name.into(),
        }
    }

    /// Refers to an object that is not a workload.
    pub fn from_object<T: Object>(object: &T) -> ObjectRef {
        let meta = object.meta();
        ObjectRef::new(T::KIND, &meta.namespace, &meta.name)
    }

    /// Returns the key of a workload.
    #[must_use]
    pub fn key(&self) -> WorkloadKey<'_> {
        (self.kind, &self.namespace, &self.name)
    }

    /// Looks up the object in a table of the input.
    #[must_use]
    pub fn find<'s, T: Object>(&self, table: &'s Table<T>) -> Option<&'s T> {
        let is_subject = [Unnamed::Pod.name(), Unnamed::Claim.name()].contains(&&*self.name);
        table.get(&self.namespace, if is_subject { "" } else { &self.name })
    }

    /// Returns the name for a sentence about the objects in `namespace`: `NAMESPACE/NAME` if the
    /// object is known to be in another one.
    #[must_use]
    pub fn name_from(&self, namespace: &str) -> String {
        let ObjectRef { name, .. } = self;
        match self.namespace.as_str() {
            _ if Unnamed::of(name) == Some(Unnamed::OtherPod) => {
                Unnamed::MentionedPod.name().into()
            }
            own if own.is_empty() || ["", own].contains(&namespace) || is_unnamed(name) => {
                name.clone()
            }
            own => format!("{own}/{name}"),
        }
    }

    /// Returns the namespace and name that the object has in the simulator.
    #[must_use]
    pub fn model_name(&self) -> Option<(Name, Name)> {
        let namespace = match self.namespace.as_str() {
            "" => "default",
            namespace => namespace,
        };
        name(namespace).zip(name(&self.name))
    }

    /// Looks up the object as a pod in a simulated cluster.
    #[must_use]
    pub fn find_pod(&self, world: &World) -> Option<PodId> {
        let (namespace, name) = self.model_name()?;
        world.pod_named(&namespace, &name)
    }

    /// Looks up the object as a PVC in a simulated cluster.
    #[must_use]
    pub fn find_claim(&self, world: &World) -> Option<ClaimId> {
        let (namespace, name) = self.model_name()?;
        world.claim_named(&namespace, &name)
    }
}

impl VolumeRef {
    /// Refers to the PV `name` and the PVC `claim` in `namespace`.
    #[must_use]
    pub fn new(name: &str, namespace: &str, claim: &str) -> VolumeRef {
        VolumeRef {
            name: name.into(),
            claim: ObjectRef::new(Kind::Pvc, namespace, claim),
        }
    }

    /// Refers to the PV `name` and a PVC.
    #[must_use]
    pub fn of(name: &str, claim: &Claim) -> VolumeRef {
        VolumeRef::new(name, &claim.meta.namespace, claim.name())
    }

    /// Refers to a PV and the PVC in its `claimRef`.
    #[must_use]
    pub fn from_volume(volume: &Volume) -> VolumeRef {
        let (namespace, claim) = volume.claim_ref().unwrap_or_default();
        VolumeRef::new(&volume.meta.name, namespace, claim)
    }
}
