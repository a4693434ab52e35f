//! PVCs, PVs, StorageClasses, VolumeAttachments and CSIDrivers.

use super::meta::{Meta, Object, objects};
use crate::observed::values::{
    AccessModes, ClaimStatus, Fact, Kind, Observation, Owner, Parsed, Places, Size, TextFact, VolumeMode,
    VolumeStatus, text,
};
use crate::placeholder;
use tsunagu_model::cluster::{Label, Requirement, Term};
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

/// The provisioner of a class whose volumes are made by hand.
pub const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

objects! {
    /// A claim (PersistentVolumeClaim).
    Claim: Pvc {
        /// Pending, Bound, Lost or Terminating.
        status: Option<Fact<ClaimStatus>>,
        /// Its volume; empty when it has none.
        volume: TextFact,
        /// What it has.
        capacity: Option<Fact<Size>>,
        /// What it asks for.
        request: Option<Fact<Size>>,
        /// Its access modes, shortened as kubectl does: RWO,RWX.
        modes: Option<Fact<AccessModes>>,
        /// Its class; empty when it names none.
        class: TextFact,
        /// Filesystem or Block.
        volume_mode: Option<Fact<Parsed<VolumeMode>>>,
        /// Whether it was seen to say `storageClassName: ""`, and so gets no default class.
        classless: bool,
        /// The pods that use it.
        used_by: Option<Fact<Vec<String>>>,
        /// The node that the scheduler chose for it.
        selected_node: TextFact,
        /// Who is to make its volume.
        provisioner: TextFact,
        /// What its conditions say: type and message.
        conditions: Vec<Fact<String>>,
        /// The labels that its volume must have.
        selector: Option<Fact<Vec<Requirement>>>,
        /// The object with which it is garbage-collected, such as `pod/web-0`.
        owner: Option<Fact<Owner>>,
    }
    /// A volume (PersistentVolume).
    Volume: Pv {
        /// Available, Bound, Released, Failed or Terminating.
        status: Option<Fact<VolumeStatus>>,
        /// The claim that it belongs to, as namespace/name.
        claim: TextFact,
        /// Its class; empty when it has none.
        class: TextFact,
        /// Its size.
        capacity: Option<Fact<Size>>,
        /// Its access modes, shortened.
        modes: Option<Fact<AccessModes>>,
        /// Retain or Delete.
        reclaim: Option<Fact<Parsed<Reclaim>>>,
        /// Filesystem or Block.
        volume_mode: Option<Fact<Parsed<VolumeMode>>>,
        /// What a node's labels must be: key and allowed values.
        places: Option<Places>,
        /// The same exactly, where a manifest was seen.
        affinity: Option<Vec<Term>>,
        /// Its labels, among which older volumes have their zone.
        labels: Vec<Label>,
        /// Its CSI driver.
        driver: TextFact,
        /// What the driver calls it.
        handle: TextFact,
        /// Whether a provisioner made it.
        provisioned: Option<bool>,
    }
    /// A class (StorageClass).
    Class: StorageClass {
        /// Who makes its volumes.
        provisioner: TextFact,
        /// Immediate or WaitForFirstConsumer.
        binding: Option<Fact<Parsed<Binding>>>,
        /// Whether it is the default.
        default: Option<bool>,
        /// Whether its volumes can grow.
        grows: Option<bool>,
        /// The reclaim policy of the PVs that it provisions: Retain or Delete.
        reclaim: Option<Fact<Parsed<Reclaim>>>,
        /// Where it may make volumes: key and allowed values.
        places: Option<Places>,
    }
    /// An attachment (VolumeAttachment).
    Attachment: VolumeAttachment {
        /// The driver.
        driver: TextFact,
        /// The volume.
        volume: TextFact,
        /// The node.
        node: TextFact,
        /// Whether the volume is attached there.
        attached: Option<Fact<bool>>,
        /// Why it could not be attached.
        attach_error: TextFact,
        /// Why it could not be detached.
        detach_error: TextFact,
    }
    /// A CSIDriver.
    Driver: CsiDriver {
        /// Whether its volumes have to be attached.
        attaches: Option<bool>,
    }
}

impl Claim {
    /// What a sentence calls it.
    pub fn name(&self) -> &str {
        placeholder::or(&self.meta.name, placeholder::CLAIM)
    }

    /// Whether a Job owns it, so that it is garbage-collected with that Job.
    pub fn is_owned_by_job(&self) -> bool {
        self.owner.value().is_some_and(|owner| owner.kind == Kind::Job)
    }
}

impl Volume {
    /// The namespace and name in `spec.claimRef`. The namespace is empty if the input omits it.
    pub fn claim_ref(&self) -> Option<(&str, &str)> {
        text(&self.claim)?.split_once('/')
    }
}

/// Whether the access modes were observed and allow several nodes.
pub fn many_nodes(modes: &Option<Fact<AccessModes>>) -> bool {
    modes.value().is_some_and(|modes| {
        modes.contains(AccessMode::ReadWriteMany) || modes.contains(AccessMode::ReadOnlyMany)
    })
}

impl Class {
    /// Whether it was seen to have no provisioner.
    pub fn by_hand(&self) -> bool {
        text(&self.provisioner) == Some(NO_PROVISIONER)
    }
}

impl Attachment {
    /// Whether `status.attached` was observed to be true.
    pub fn is_attached(&self) -> bool {
        self.attached.as_ref().is_some_and(|attached| attached.value)
    }
}
