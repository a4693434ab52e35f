//! What a paste says about the cluster: objects with what was seen of them, and events.
//!
//! What was not seen is `None`. That is never the same as healthy.

pub use crate::constraints::Constraints;
use crate::lines::Lines;
use crate::message::{Message, What};
pub use crate::policy::{JobPolicy, LimitRangeItem};
use crate::unnamed;
use std::collections::{HashMap, HashSet};
use tsunagu_model::cluster::{
    Background, Label, Requirement, ResourceList, StatefulSetPolicy, Term, WorkloadKind, ZONE,
};

/// Something seen, and the line that says it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact<T> {
    /// What it is.
    pub value: T,
    /// Where it stands, from 1.
    pub line: u32,
}

/// A text that may not have been seen.
pub type TextFact = Option<Fact<String>>;

/// Labels and the values that a node may have for each.
pub type Places = Fact<Vec<(String, Vec<String>)>>;

/// The text, if it was seen.
#[must_use]
pub fn text(said: &TextFact) -> Option<&str> {
    said.as_ref().map(|fact| fact.value.as_str())
}

/// The text, if it was seen and is not empty.
pub(crate) fn filled(said: &TextFact) -> Option<&str> {
    text(said).filter(|text| !text.is_empty())
}

/// The line of a fact, as a range; 0 for one that was not seen.
pub(crate) fn lines<T>(fact: &Option<Fact<T>>) -> Lines {
    fact.as_ref().map_or((0, 0), |fact| (fact.line, fact.line))
}

/// Whether shortened access modes allow several nodes.
pub(crate) fn many_nodes(modes: &TextFact) -> bool {
    text(modes).is_some_and(|modes| modes.split(',').any(|mode| matches!(mode, "RWX" | "ROX")))
}

/// Makes a fact of a text.
pub(crate) fn fact(value: impl Into<String>, line: u32) -> TextFact {
    Some(Fact { value: value.into(), line })
}

/// A paste with dates does not say when it was made. Something in a cluster writes a date at least
/// this often, in seconds, so the latest of them is about so old.
pub(crate) const BLUR: u64 = 40;

/// When something happened, in seconds before the paste was made.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct When {
    /// Seconds ago, at least.
    pub ago: Option<u64>,
    /// How many seconds more it may be; `None` if the input gives no upper bound.
    blur: Option<u64>,
    /// Seconds since 1970, where the paste has a date and not an age.
    pub(crate) at: Option<i64>,
}

impl When {
    pub(crate) fn ago(seconds: Option<u64>) -> When {
        When { ago: seconds, blur: Some(0), at: None }
    }

    pub(crate) fn at(seconds: Option<i64>) -> When {
        When { at: seconds, ..When::default() }
    }

    /// Seconds ago, at most.
    pub(crate) fn most(self) -> Option<u64> {
        Some(self.ago?.saturating_add(self.blur?))
    }

    /// Adds what a later output says. An age from a table and a date from a manifest complement each other.
    pub(crate) fn update(&mut self, later: When) {
        *self = When { at: later.at.or(self.at), ..if later.ago.is_some() { later } else { *self } };
    }

    fn settle(&mut self, now: Option<i64>, blur: Option<u64>) {
        if let (None, Some(at), Some(now)) = (self.ago, self.at, now) {
            (self.ago, self.blur) = (Some(u64::try_from(now - at).unwrap_or(0)), blur);
        }
    }
}

/// What every object has.
#[derive(Clone, Debug, Default)]
pub struct Meta {
    /// Its namespace; empty where the paste does not say it, and for objects that have none.
    pub namespace: String,
    /// Its name; empty for the one that a paste is about without naming it.
    pub name: String,
    /// The line where it was first seen.
    pub line: u32,
    /// When it was made.
    pub made: When,
    /// Since when it is being deleted.
    pub deleted: Option<Fact<When>>,
    /// Its finalizers.
    pub finalizers: Option<Fact<Vec<String>>>,
    /// Whether the input has its `kubectl describe` output, down to the events.
    pub(crate) described: bool,
    /// Whether the input has its YAML or JSON as stored by the API server.
    pub(crate) dumped: bool,
    /// The paths of its fields that the simulator does not model. A pod has them in its constraints.
    pub unmodelled: Vec<String>,
}

macro_rules! objects {
    ($($(#[$doc:meta])* $name:ident: $kind:ident { $($(#[$field_doc:meta])* $field:ident: $type:ty,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, Default)]
        pub struct $name {
            /// Name, age, deletion.
            pub meta: Meta,
            $($(#[$field_doc])* pub $field: $type,)*
        }
        impl Object for $name {
            const KIND: Kind = Kind::$kind;

            fn meta(&self) -> &Meta {
                &self.meta
            }
            fn meta_mut(&mut self) -> &mut Meta {
                &mut self.meta
            }
        }
    )*};
}

/// An object with a name.
pub trait Object: Clone + Default {
    /// Its kind in events.
    const KIND: Kind;
    /// What every object has.
    fn meta(&self) -> &Meta;
    /// The same, to learn more of it.
    fn meta_mut(&mut self) -> &mut Meta;
}

objects! {
    /// A pod.
    Pod: Pod {
        /// The word in the column STATUS of `kubectl get pods`.
        status: TextFact,
        /// Whether its phase is Succeeded or Failed, which that word does not always tell.
        terminal: Option<bool>,
        /// Whether `status.phase` is Running, as it is even while a container is in CrashLoopBackOff.
        phase_running: bool,
        /// Whether its containers run and are ready.
        ready: Option<Fact<bool>>,
        /// Its node; an empty text when it has none yet.
        node: TextFact,
        /// The claims that it mounts.
        claims: Option<Vec<Fact<String>>>,
        /// Those of them that are made for it and go with it.
        ephemeral: Vec<String>,
        /// The `volumeClaimTemplate` of each generic ephemeral volume.
        ephemeral_templates: Vec<Claim>,
        /// What controls it, such as `replicaset/web-5d7`.
        owner: TextFact,
        /// Whether any of its containers runs.
        runs: Option<bool>,
        /// The node that was cleared for it: pods with lower priority go.
        nominated: TextFact,
        /// When its last container ended.
        ended: Option<When>,
        /// Whether its containers run, but the cluster has lost sight of them.
        cut_off: Option<Fact<bool>>,
        /// The labels that its node must have.
        selector: Vec<Fact<(String, String)>>,
        /// Who is to place it.
        scheduler: TextFact,
        /// What holds it back from the scheduler.
        gates: Option<Fact<Vec<String>>>,
        /// Why the scheduler has not placed it, or why a container waits.
        message: TextFact,
        /// Whether the scheduler has ever looked at it.
        considered: Option<bool>,
        /// Whether the description of its node has it among those that have not ended.
        listed_by_node: bool,
        /// What else it asks of its node.
        constraints: Constraints,
    }
    /// A Deployment, StatefulSet, ReplicaSet, DaemonSet or Job.
    Workload: Other {
        /// How many pods it wants.
        replicas: u32,
        /// `status.readyReplicas`, if its status was seen.
        ready_replicas: Option<Fact<u32>>,
        /// Whether its status shows fewer pods than it wants, Ready or not.
        lacks_pods: bool,
        /// How it renews them.
        strategy: Option<WorkloadKind>,
        /// How a StatefulSet orders and updates its pods.
        stateful: StatefulSetPolicy,
        /// A StatefulSet's `status.currentRevision`.
        current_revision: Option<String>,
        /// A StatefulSet's `status.updateRevision`: the hash of its current template.
        update_revision: Option<String>,
        /// A Deployment's `spec.paused`.
        paused: bool,
        /// `spec.minReadySeconds`
        min_ready_seconds: u32,
        /// How a Job replaces its pods.
        job: Option<JobPolicy>,
        /// In a hypothesis: only some of its pods are simulated, each on its own.
        partial: bool,
        /// What its pods are made from.
        template: Pod,
        /// `volumeClaimTemplates`
        claim_templates: Vec<Claim>,
        /// `persistentVolumeClaimRetentionPolicy.whenScaled`: Retain or Delete.
        when_scaled: TextFact,
        /// `persistentVolumeClaimRetentionPolicy.whenDeleted`: Retain or Delete.
        when_deleted: TextFact,
        /// Its owner, such as `deployment/web`.
        owner: TextFact,
        /// The annotation `deployment.kubernetes.io/revision`.
        revision: Option<u32>,
    }
    /// A claim (PersistentVolumeClaim).
    Claim: Pvc {
        /// Pending, Bound, Lost or Terminating.
        status: TextFact,
        /// Its volume; empty when it has none.
        volume: TextFact,
        /// What it has.
        capacity: TextFact,
        /// What it asks for.
        request: TextFact,
        /// Its access modes, shortened as kubectl does: RWO,RWX.
        modes: TextFact,
        /// Its class; empty when it names none.
        class: TextFact,
        /// Filesystem or Block.
        volume_mode: TextFact,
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
        owner: TextFact,
    }
    /// A volume (PersistentVolume).
    Volume: Pv {
        /// Available, Bound, Released, Failed or Terminating.
        status: TextFact,
        /// The claim that it belongs to, as namespace/name.
        claim: TextFact,
        /// Its class; empty when it has none.
        class: TextFact,
        /// Its size.
        capacity: TextFact,
        /// Its access modes, shortened.
        modes: TextFact,
        /// Retain or Delete.
        reclaim: TextFact,
        /// Filesystem or Block.
        volume_mode: TextFact,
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
    /// A node.
    Node: Node {
        /// The word in the column STATUS of `kubectl get nodes`.
        status: TextFact,
        /// Its taints, as key=value:effect.
        taints: Option<Vec<Fact<String>>>,
        /// Since when it is Ready, or is not.
        since: When,
        /// In a hypothesis: the scheduler rules it out for the pod that waits, and not because of storage.
        unfit: bool,
        /// `status.allocatable`
        allocatable: Option<ResourceList>,
        /// In a hypothesis: the node's pods that the hypothesis leaves out.
        background: Background,
        /// Its labels.
        labels: Vec<(String, String)>,
        /// The volumes that it still uses.
        in_use: Option<Vec<Fact<String>>>,
        /// The CSI drivers on it, with how many volumes each can have there.
        drivers: Option<Fact<Vec<(String, Option<u32>)>>>,
    }
    /// A class (StorageClass).
    Class: StorageClass {
        /// Who makes its volumes.
        provisioner: TextFact,
        /// Immediate or WaitForFirstConsumer.
        binding: TextFact,
        /// Whether it is the default.
        default: Option<bool>,
        /// Whether its volumes can grow.
        grows: Option<bool>,
        /// The reclaim policy of the PVs that it provisions: Retain or Delete.
        reclaim: TextFact,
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
    /// A PodDisruptionBudget.
    DisruptionBudget: DisruptionBudget {
        /// `spec.selector`; `None` selects no pod.
        selector: Option<Vec<Requirement>>,
        /// `status.desiredHealthy`; `None` if the controller could not compute it.
        desired_healthy: Option<u32>,
        /// Whether the status is missing or older than the spec.
        status_outdated: bool,
        /// `unhealthyPodEvictionPolicy: AlwaysAllow`
        always_evicts_unhealthy: bool,
    }
    /// A ResourceQuota.
    ResourceQuota: ResourceQuota {
        /// `spec.scopes` and `spec.scopeSelector`
        scopes: Vec<Requirement>,
        /// `spec.hard`
        hard: ResourceList,
        /// `status.used`
        used: ResourceList,
    }
    /// A LimitRange.
    LimitRange: LimitRange {
        /// `spec.limits`
        limits: Vec<LimitRangeItem>,
    }
    /// A CSIDriver.
    Driver: CsiDriver {
        /// Whether its volumes have to be attached.
        attaches: Option<bool>,
    }
}

impl Workload {
    /// The name of the object that owns a Deployment or StatefulSet. It is usually an operator's custom resource.
    pub(crate) fn operator(&self) -> Option<&str> {
        Some(text(&self.owner)?.split_once('/')?.1)
    }

    /// Whether a PVC's name is that of one of the `volumeClaimTemplates`, for any ordinal.
    pub(crate) fn creates_claim(&self, claim: &str) -> bool {
        self.claim_templates.iter().any(|template| {
            let ordinal = claim.strip_prefix(&format!("{}-{}-", template.meta.name, self.meta.name));
            ordinal.is_some_and(|ordinal| ordinal.parse::<u32>().is_ok())
        })
    }
}

impl Meta {
    /// Whether it may be in `namespace`. An unknown (empty) namespace matches any.
    pub(crate) fn may_be_in(&self, namespace: &str) -> bool {
        self.namespace.is_empty() || namespace.is_empty() || self.namespace == namespace
    }

    pub(crate) fn namespace_or_default(&self) -> &str {
        if self.namespace.is_empty() { "default" } else { &self.namespace }
    }

    /// Its finalizers, but for those that Kubernetes itself takes away when nothing uses the object.
    pub(crate) fn foreign_finalizers(&self) -> Option<String> {
        let all = self.finalizers.as_ref()?.value.iter().map(String::as_str);
        let foreign: Vec<&str> = all
            .filter(|one| !matches!(*one, "kubernetes.io/pvc-protection" | "kubernetes.io/pv-protection"))
            .collect();
        (!foreign.is_empty()).then(|| foreign.join(", "))
    }
}

impl Claim {
    /// What a sentence calls it.
    pub(crate) fn name(&self) -> &str {
        unnamed::or(&self.meta.name, unnamed::CLAIM)
    }
}

impl Class {
    /// Whether it was seen to have no provisioner.
    pub(crate) fn by_hand(&self) -> bool {
        text(&self.provisioner) == Some(crate::world::NO_PROVISIONER)
    }
}

impl Attachment {
    pub(crate) fn is_attached(&self) -> bool {
        self.attached.as_ref().is_some_and(|attached| attached.value)
    }
}

impl Pod {
    /// What a sentence calls it.
    pub(crate) fn name(&self) -> &str {
        unnamed::or(&self.meta.name, unnamed::POD)
    }

    /// Where its status stands, or else where it was first seen.
    pub(crate) fn lines(&self) -> Lines {
        if self.status.is_some() { lines(&self.status) } else { (self.meta.line, self.meta.line) }
    }

    /// Its scheduler, if that is not the usual one.
    pub(crate) fn other_scheduler(&self) -> Option<&str> {
        text(&self.scheduler).filter(|name| *name != "default-scheduler")
    }

    /// Its node, if it was seen to have one.
    pub(crate) fn on(&self) -> Option<&str> {
        filled(&self.node)
    }

    /// The claims that it was seen to mount.
    pub(crate) fn claim_names(&self) -> impl Iterator<Item = &str> {
        self.claims.iter().flatten().map(|claim| claim.value.as_str())
    }

    pub(crate) fn mounts(&self, claim: &str) -> bool {
        self.claim_names().any(|name| name == claim)
    }

    /// Whether its containers have ended for good.
    pub(crate) fn finished(&self) -> bool {
        self.terminal.unwrap_or(matches!(
            text(&self.status),
            Some("Completed" | "Succeeded" | "Evicted" | "Error" | "Failed" | "Shutdown" | "NodeShutdown")
        ))
    }

    /// Whether it was observed to be Ready and is not Terminating.
    pub(crate) fn is_ready(&self) -> bool {
        self.ready.as_ref().is_some_and(|ready| ready.value)
            && self.cut_off.is_none()
            && self.meta.deleted.is_none()
    }

    /// Kind and name of what controls it.
    pub(crate) fn controller(&self) -> Option<(Kind, &str)> {
        text(&self.owner)?.split_once('/').map(|(kind, name)| (Kind::named(kind), name))
    }
}

impl Node {
    /// Whether it was seen to be Ready.
    pub(crate) fn ready(&self) -> bool {
        text(&self.status).is_some_and(|status| status.starts_with("Ready"))
    }

    /// Whether it was seen not to answer.
    pub(crate) fn silent(&self) -> bool {
        text(&self.status)
            .is_some_and(|status| status.starts_with("NotReady") || status.starts_with("Unknown"))
    }

    pub(crate) fn cordoned(&self) -> bool {
        text(&self.status).is_some_and(|status| status.contains("SchedulingDisabled"))
    }

    /// Whether it takes new pods.
    pub(crate) fn open(&self) -> bool {
        self.ready() && !self.cordoned()
    }

    /// That taint, if it was seen to have it.
    pub(crate) fn out_of_service(&self) -> Option<&Fact<String>> {
        self.taints.iter().flatten().find(|taint| taint.value.starts_with(crate::constraints::OUT_OF_SERVICE))
    }

    pub(crate) fn zone(&self) -> Option<&str> {
        self.labels.iter().find(|(key, _)| key == ZONE).map(|(_, zone)| zone.as_str())
    }
}

/// The kinds of objects that are told apart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A pod.
    Pod,
    /// A PersistentVolumeClaim.
    Pvc,
    /// A PersistentVolume.
    Pv,
    /// A node.
    Node,
    /// A StorageClass.
    StorageClass,
    /// A VolumeAttachment.
    VolumeAttachment,
    /// A CSINode.
    CsiNode,
    /// A CSIDriver.
    CsiDriver,
    /// An event.
    Event,
    /// A Deployment.
    Deployment,
    /// A ReplicaSet.
    ReplicaSet,
    /// A StatefulSet.
    StatefulSet,
    /// A DaemonSet.
    DaemonSet,
    /// A Job.
    Job,
    /// A PodDisruptionBudget.
    DisruptionBudget,
    /// A ResourceQuota.
    ResourceQuota,
    /// A LimitRange.
    LimitRange,
    /// Any other, or not said.
    #[default]
    Other,
}

impl Kind {
    /// The kinds that are read as a [`Workload`].
    pub(crate) const WORKLOADS: [Kind; 5] =
        [Kind::Deployment, Kind::StatefulSet, Kind::ReplicaSet, Kind::DaemonSet, Kind::Job];

    /// From any name that kubectl knows it by.
    #[must_use]
    pub fn named(name: &str) -> Kind {
        let name = name.split('.').next().unwrap_or_default();
        match name.to_ascii_lowercase().as_str() {
            "pod" | "pods" | "po" => Kind::Pod,
            "persistentvolumeclaim" | "persistentvolumeclaims" | "pvc" => Kind::Pvc,
            "persistentvolume" | "persistentvolumes" | "pv" => Kind::Pv,
            "node" | "nodes" | "no" => Kind::Node,
            "storageclass" | "storageclasses" | "sc" => Kind::StorageClass,
            "volumeattachment" | "volumeattachments" => Kind::VolumeAttachment,
            "csinode" | "csinodes" => Kind::CsiNode,
            "csidriver" | "csidrivers" => Kind::CsiDriver,
            "event" | "events" | "ev" => Kind::Event,
            "deployment" | "deployments" | "deploy" => Kind::Deployment,
            "replicaset" | "replicasets" | "rs" => Kind::ReplicaSet,
            "statefulset" | "statefulsets" | "sts" => Kind::StatefulSet,
            "daemonset" | "daemonsets" | "ds" => Kind::DaemonSet,
            "job" | "jobs" => Kind::Job,
            "poddisruptionbudget" | "poddisruptionbudgets" | "pdb" => Kind::DisruptionBudget,
            "resourcequota" | "resourcequotas" | "quota" => Kind::ResourceQuota,
            "limitrange" | "limitranges" | "limits" => Kind::LimitRange,
            _ => Kind::Other,
        }
    }

    /// An object as answers name it: `pod/web-0`, `pod/?`.
    pub(crate) fn object(self, name: &str) -> String {
        format!("{}/{}", self.short(), unnamed::or(unnamed::as_seen(name), "?"))
    }

    /// The shortest name that kubectl knows it by.
    #[must_use]
    pub const fn short(self) -> &'static str {
        match self {
            Kind::Pod => "pod",
            Kind::Pvc => "pvc",
            Kind::Pv => "pv",
            Kind::Node => "node",
            Kind::StorageClass => "storageclass",
            Kind::VolumeAttachment => "volumeattachment",
            Kind::CsiNode => "csinode",
            Kind::CsiDriver => "csidriver",
            Kind::Event => "event",
            Kind::Deployment => "deployment",
            Kind::ReplicaSet => "replicaset",
            Kind::StatefulSet => "statefulset",
            Kind::DaemonSet => "daemonset",
            Kind::Job => "job",
            Kind::DisruptionBudget => "pdb",
            Kind::ResourceQuota => "resourcequota",
            Kind::LimitRange => "limitrange",
            Kind::Other => "object",
        }
    }
}

/// An event, or a message that stands alone.
#[derive(Clone, Debug, Default)]
pub struct Event {
    /// The kind of the object that it is about.
    pub kind: Kind,
    /// Its namespace, if it was said.
    pub namespace: String,
    /// Its name; empty if it was not said.
    pub name: String,
    /// The event's reason, such as `FailedMount`.
    pub reason: String,
    /// What it says.
    pub message: Message,
    /// When it was last seen.
    pub last: When,
    /// When it was first seen.
    pub first: When,
    /// How often it occurred. `None` if the output omits repeats, as `kubectl get events` does; then
    /// `first` is only a lower bound.
    pub count: Option<u32>,
    /// Whether it is from the `kubectl describe` output of its object.
    pub(crate) described: bool,
    /// Where it stands.
    pub lines: Lines,
}

impl Event {
    /// Whether it is too old to be about an ongoing error.
    pub(crate) fn outdated(&self) -> bool {
        self.last.ago > Some(crate::evidence::REPEAT_INTERVAL)
    }

    /// Whether it reports a failure in words that are not recognized.
    pub(crate) fn unrecognized_failure(&self) -> bool {
        self.message.what == What::Other && self.reason.contains("Failed")
    }

    /// Whether it was surely seen before another.
    pub(crate) fn older_than(&self, other: &Event) -> bool {
        self.last.ago.zip(other.last.ago).is_some_and(|(ours, theirs)| ours > theirs)
    }
}

/// Objects of one kind, found by name.
#[derive(Clone, Debug)]
pub struct Table<T> {
    all: Vec<T>,
    by_name: HashMap<String, Vec<usize>>,
}

impl<T> Default for Table<T> {
    fn default() -> Table<T> {
        Table { all: Vec::new(), by_name: HashMap::new() }
    }
}

impl<T> std::ops::Index<usize> for Table<T> {
    type Output = T;

    fn index(&self, at: usize) -> &T {
        &self.all[at]
    }
}

impl<T> std::ops::IndexMut<usize> for Table<T> {
    fn index_mut(&mut self, at: usize) -> &mut T {
        &mut self.all[at]
    }
}

impl<T: Object> Table<T> {
    pub(crate) fn iter_mut(&mut self) -> std::slice::IterMut<'_, T> {
        self.all.iter_mut()
    }

    /// The place of the first with this name.
    pub(crate) fn position(&self, name: &str) -> Option<u32> {
        self.find("", name).map(|at| at as u32)
    }

    /// All, in the order in which they were seen.
    pub(crate) fn iter(&self) -> std::slice::Iter<'_, T> {
        self.all.iter()
    }

    pub(crate) fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = &T> {
        self.all.iter().filter(move |object| object.meta().namespace == namespace)
    }

    /// Whether none was seen.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// The one with this name. A namespace that was not said fits every other.
    pub(crate) fn get(&self, namespace: &str, name: &str) -> Option<&T> {
        self.find(namespace, name).map(|at| &self.all[at])
    }

    /// The one with this name, to learn more of it.
    pub(crate) fn get_mut(&mut self, namespace: &str, name: &str) -> Option<&mut T> {
        self.find(namespace, name).map(|at| &mut self.all[at])
    }

    fn find(&self, namespace: &str, name: &str) -> Option<usize> {
        let named = self.by_name.get(name)?;
        let fits = |at: &&usize| self.all[**at].meta().may_be_in(namespace);
        let same = |at: &&usize| self.all[**at].meta().namespace == namespace;
        named.iter().find(same).or_else(|| named.iter().find(fits)).copied()
    }

    /// Adds one, or replaces that of its name; says its place.
    pub(crate) fn insert(&mut self, object: T) -> u32 {
        let at = self.place(&object.meta().namespace, &object.meta().name, 0);
        self.all[at] = object;
        at as u32
    }

    pub(crate) fn retain(&mut self, keep: impl Fn(&Meta) -> bool) {
        if !self.all.iter().all(|one| keep(one.meta())) {
            std::mem::take(self)
                .all
                .into_iter()
                .filter(|one| keep(one.meta()))
                .for_each(|one| _ = self.insert(one));
        }
    }

    pub(crate) fn into_last(mut self) -> Option<T> {
        self.all.pop()
    }

    fn place(&mut self, namespace: &str, name: &str, line: u32) -> usize {
        self.find(namespace, name).unwrap_or_else(|| {
            let mut new = T::default();
            *new.meta_mut() =
                Meta { namespace: namespace.into(), name: name.into(), line, ..Meta::default() };
            self.all.push(new);
            self.by_name.entry(name.into()).or_default().push(self.all.len() - 1);
            self.all.len() - 1
        })
    }

    /// The one with this name, which is made if it is not there yet.
    pub(crate) fn entry(&mut self, namespace: &str, name: &str, line: u32) -> &mut T {
        let at = self.place(namespace, name, line);
        let object = &mut self.all[at];
        if object.meta().namespace.is_empty() {
            object.meta_mut().namespace = namespace.into();
        }
        object
    }

    fn settle(&mut self, now: Option<i64>, blur: Option<u64>) {
        for object in &mut self.all {
            let meta = object.meta_mut();
            meta.made.settle(now, blur);
            if let Some(deleted) = &mut meta.deleted {
                deleted.value.settle(now, blur);
            }
        }
    }
}

/// Everything that was understood.
#[derive(Clone, Debug, Default)]
pub struct Situation {
    /// Pods.
    pub pods: Table<Pod>,
    /// Claims.
    pub claims: Table<Claim>,
    /// Volumes.
    pub volumes: Table<Volume>,
    /// Nodes.
    pub nodes: Table<Node>,
    /// Classes.
    pub classes: Table<Class>,
    /// Attachments.
    pub attachments: Table<Attachment>,
    /// Drivers.
    pub drivers: Table<Driver>,
    /// Deployments.
    pub deployments: Table<Workload>,
    /// StatefulSets.
    pub stateful_sets: Table<Workload>,
    /// Table rows of Deployments and StatefulSets, which show only replica counts.
    pub(crate) workload_rows: Vec<(Kind, Workload)>,
    /// The first file system error in container logs, by pod name (empty if the input does not name the pod).
    pub(crate) io_errors: HashMap<String, Fact<&'static str>>,
    /// The commands whose output is in the input.
    pub(crate) commands: Vec<String>,
    /// ReplicaSets.
    pub replica_sets: Table<Workload>,
    /// DaemonSets.
    pub daemon_sets: Table<Workload>,
    /// Jobs.
    pub jobs: Table<Workload>,
    /// PodDisruptionBudgets.
    pub budgets: Table<DisruptionBudget>,
    /// ResourceQuotas.
    pub quotas: Table<ResourceQuota>,
    /// LimitRanges.
    pub limit_ranges: Table<LimitRange>,
    /// Whether the input says which kinds were requested. If so, a kind missing from `listed` was not
    /// read. Otherwise it may simply have no objects.
    pub(crate) request_known: bool,
    /// The kinds that kubectl was not allowed to list.
    pub(crate) forbidden: Vec<Kind>,
    /// Whether a List in YAML or JSON ends before its last item does.
    pub(crate) has_truncated_list: bool,
    /// When the last pod with a volume left a node, by both names. No object says that: only who
    /// watched knows it.
    pub(crate) released: HashMap<(String, String), When>,
    /// Events, in the order in which they were seen.
    pub events: Vec<Event>,
    /// The kinds of which a whole list was seen: what is not in it does not exist.
    pub listed: Vec<Kind>,
    /// The `--context` that was asked: the commands of an answer must not go to another cluster.
    pub context: Option<String>,
    /// Likewise the `--kubeconfig`.
    pub kubeconfig: Option<String>,
    /// The one namespace that was looked at, where that is known.
    pub scope: Option<String>,
    /// The kind and the last name of a table with which the paste ends: it may have gone on.
    pub(crate) last_row: Option<(Kind, String)>,
    /// Objects whose events were seen to the last: something else follows them in the paste.
    pub(crate) followed: HashSet<(Kind, String)>,
    /// Whether the paste visibly ends in the middle of a line.
    pub(crate) cut: bool,
    /// Whether that is so for all objects.
    pub(crate) all_followed: bool,
    /// What `kubectl` did not find.
    pub missing: Vec<(Kind, String)>,
    /// What was said about etcd.
    pub etcd: crate::etcd::Etcd,
    /// Lines that were not understood.
    pub unread: Vec<Lines>,
    /// The latest date in the paste, in seconds since 1970.
    pub(crate) now: Option<i64>,
    /// Whether `now` is close to the present. Heartbeats and events show that; a creation date does not.
    pub(crate) has_clock: bool,
}

impl Situation {
    /// Whether nothing at all was understood.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pods.is_empty()
            && self.claims.is_empty()
            && self.volumes.is_empty()
            && self.nodes.is_empty()
            && self.attachments.is_empty()
            && self.events.is_empty()
            && self.etcd.is_empty()
    }

    /// Whether all events of an object were seen. A paste may have been cut off, and then an event
    /// that is not there proves nothing.
    pub(crate) fn all_events_of(&self, kind: Kind, name: &str) -> bool {
        self.all_followed || self.followed.contains(&(kind, name.to_owned()))
    }

    /// The newest PV whose `claimRef` still names a PVC that is missing or Pending. It is Available if the UID has
    /// been cleared, as after an interrupted rebinding.
    pub(crate) fn former_volume(&self, namespace: &str, claim: &str) -> Option<&Volume> {
        // A PVC without a status is only named by events, which outlive it.
        if self
            .claims
            .get(namespace, claim)
            .and_then(|claim| text(&claim.status))
            .is_some_and(|status| status != "Pending")
        {
            return None;
        }
        let retained = self.volumes.iter().filter(|volume| {
            matches!(text(&volume.status), Some("Released" | "Available"))
                && text(&volume.claim).and_then(|name| name.split_once('/')) == Some((namespace, claim))
        });
        retained.min_by_key(|volume| (text(&volume.reclaim) != Some("Retain"), volume.meta.made.ago))
    }

    pub(crate) fn default_class(&self) -> Option<&Class> {
        self.classes.iter().find(|class| class.default == Some(true))
    }

    /// The workloads of a kind in [`Kind::WORKLOADS`]; the Deployments for any other kind.
    pub(crate) fn workloads(&self, kind: Kind) -> &Table<Workload> {
        match kind {
            Kind::StatefulSet => &self.stateful_sets,
            Kind::ReplicaSet => &self.replica_sets,
            Kind::DaemonSet => &self.daemon_sets,
            Kind::Job => &self.jobs,
            _ => &self.deployments,
        }
    }

    pub(crate) fn workloads_mut(&mut self, kind: Kind) -> &mut Table<Workload> {
        match kind {
            Kind::StatefulSet => &mut self.stateful_sets,
            Kind::ReplicaSet => &mut self.replica_sets,
            Kind::DaemonSet => &mut self.daemon_sets,
            Kind::Job => &mut self.jobs,
            _ => &mut self.deployments,
        }
    }

    /// Whether a list of this kind was seen.
    pub(crate) fn lists(&self, kind: Kind) -> bool {
        self.listed.contains(&kind)
    }

    /// Whether an object would have been seen if it existed. kubectl lists in the order of names.
    pub(crate) fn would_list(&self, kind: Kind, name: &str) -> bool {
        let beyond = self.last_row.as_ref().is_some_and(|(of, last)| *of == kind && name >= last.as_str());
        self.lists(kind) && !beyond || self.missing.iter().any(|(of, other)| *of == kind && other == name)
    }

    /// Whether a claim was seen not to exist. A list shows those of one namespace.
    pub(crate) fn lacks_claim(&self, namespace: &str, name: &str) -> bool {
        let looked = || {
            self.scope.as_deref() == Some(namespace)
                || self.claims.iter().any(|one| one.meta.namespace == namespace)
        };
        self.claims.get(namespace, name).is_none()
            && self.would_list(Kind::Pvc, name)
            && !namespace.is_empty()
            && looked()
    }

    /// Forgets objects that a later output shows to be gone.
    pub(crate) fn forget(&mut self, kind: Kind, gone: impl Fn(&Meta) -> bool) {
        let keep = |meta: &Meta| !gone(meta);
        match kind {
            Kind::Pod => self.pods.retain(keep),
            Kind::Pvc => self.claims.retain(keep),
            Kind::Pv => self.volumes.retain(keep),
            Kind::Node => self.nodes.retain(keep),
            Kind::VolumeAttachment => self.attachments.retain(keep),
            _ => {}
        }
    }

    pub(crate) fn saw_date(&mut self, at: Option<i64>) {
        self.now = self.now.max(at);
    }

    /// Records a timestamp that a running cluster keeps renewing.
    pub(crate) fn saw_clock(&mut self, at: Option<i64>) {
        self.saw_date(at);
        self.has_clock |= at.is_some();
    }

    /// The present according to objects for which the input has both an age and a creation date.
    fn now_by_ages(&self) -> Option<i64> {
        let pods = self.pods.iter().map(|pod| pod.meta.made);
        let created = pods.chain(self.claims.iter().map(|claim| claim.meta.made));
        created.filter_map(|when| when.at?.checked_add(u32::try_from(when.ago?).ok()?.into())).min()
    }

    /// Turns dates into ages and takes from events what only they tell, when all was read.
    /// `blur`: how many seconds later than `now` it may be.
    pub(crate) fn settle(&mut self, blur: u64) {
        self.saw_clock(self.now_by_ages());
        let (now, blur) = (self.now, self.has_clock.then_some(blur));
        self.pods.settle(now, blur);
        self.pods
            .all
            .iter_mut()
            .filter_map(|pod| pod.ended.as_mut())
            .for_each(|ended| ended.settle(now, blur));
        self.claims.settle(now, blur);
        self.volumes.settle(now, blur);
        self.nodes.settle(now, blur);
        self.nodes.all.iter_mut().for_each(|node| node.since.settle(now, blur));
        self.classes.settle(now, blur);
        self.attachments.settle(now, blur);
        for event in &mut self.events {
            event.last.settle(now, blur);
            event.first.settle(now, blur);
        }
        self.etcd.settle();
        self.adopt();
        self.objects_of_events();
        crate::stale::remove_stale_events(self);
        for at in 0..self.events.len() {
            self.learn(at);
        }
        self.claims_of_volumes();
        self.volumes_of_attachments();
    }

    /// Adds the PVs that only a failed detach names, so that the failure is diagnosed.
    fn volumes_of_attachments(&mut self) {
        for attachment in self.attachments.iter().filter(|one| one.detach_error.is_some()) {
            if let Some(name) = filled(&attachment.volume).filter(|name| !self.would_list(Kind::Pv, name)) {
                self.volumes.entry("", name, attachment.meta.line);
            }
        }
    }

    /// A bound volume tells of its claim, where a pod mounts that and it was not seen itself.
    fn claims_of_volumes(&mut self) {
        let mounted: HashSet<&str> = self.pods.iter().flat_map(Pod::claim_names).collect();
        for volume in self.volumes.iter().filter(|volume| text(&volume.status) == Some("Bound")) {
            let Some((namespace, name)) = text(&volume.claim).and_then(|claim| claim.split_once('/')) else {
                continue;
            };
            if !self.listed.contains(&Kind::Pvc)
                && mounted.contains(name)
                && self.claims.get(namespace, name).is_none()
            {
                let claim = self.claims.entry(namespace, name, volume.meta.line);
                (claim.status, claim.modes) = (volume.status.clone(), volume.modes.clone());
                claim.volume = fact(&volume.meta.name, volume.meta.line);
            }
        }
    }

    /// An event that names no object is about the one that waits, when only one does.
    fn adopt(&mut self) {
        let only = |waiting: Vec<&Meta>| match waiting.as_slice() {
            [one] => Some((one.namespace.clone(), one.name.clone())),
            _ => None,
        };
        let waits = |status: &TextFact| {
            text(status).is_some_and(|status| {
                matches!(status, "Pending" | "ContainerCreating" | "PodInitializing")
                    || status.starts_with("Init:")
            })
        };
        let pod = only(self.pods.iter().filter(|pod| waits(&pod.status)).map(|pod| &pod.meta).collect());
        let unscheduled = |pod: &&Pod| text(&pod.status) == Some("Pending") && pod.on().is_none();
        let unscheduled = only(self.pods.iter().filter(unscheduled).map(|pod| &pod.meta).collect());
        let claim =
            only(self.claims.iter().filter(|claim| waits(&claim.status)).map(|claim| &claim.meta).collect());
        for event in self.events.iter_mut().filter(|event| event.name.is_empty()) {
            let one = match event.kind {
                Kind::Pod if pod.is_none() && event.message.what == What::Unschedulable => &unscheduled,
                Kind::Pod => &pod,
                Kind::Pvc => &claim,
                _ => continue,
            };
            if let Some((namespace, name)) = one {
                (event.namespace, event.name) = (namespace.clone(), name.clone());
            }
        }
    }

    /// Adds the pods and PVCs that only an event names.
    fn objects_of_events(&mut self) {
        for event in &self.events {
            match event.kind {
                _ if !event.name.is_empty() && self.would_list(event.kind, &event.name) => {}
                Kind::Pod => _ = self.pods.entry(&event.namespace, &event.name, event.lines.0),
                Kind::Pvc => _ = self.claims.entry(&event.namespace, &event.name, event.lines.0),
                _ => {}
            }
        }
    }

    /// Takes the node or the owner of a pod from an event.
    fn learn(&mut self, at: usize) {
        let event = &self.events[at];
        let line = event.lines.0;
        match event.message.what {
            What::Scheduled => {
                let (Some(pod), Some(node)) =
                    (self.pods.get_mut(&event.namespace, &event.name), event.message.get("node"))
                else {
                    return;
                };
                if pod.meta.namespace.is_empty() {
                    let said = event.message.get("pod").and_then(|pod| pod.split_once('/'));
                    pod.meta.namespace =
                        said.map_or(event.namespace.as_str(), |(namespace, _)| namespace).into();
                }
                let node = node.split(' ').next().unwrap_or(node);
                let half = self.nodes.get("", node).is_none()
                    && self.nodes.iter().any(|one| one.meta.name.starts_with(node));
                if pod.node.is_none() && !half {
                    pod.node = fact(node, line);
                }
            }
            What::PodCreated => {
                let name = event.message.get("pod").unwrap_or_default();
                let Some(pod) = self.pods.get_mut(&event.namespace, name) else { return };
                if pod.owner.is_none() {
                    pod.owner = fact(format!("{}/{}", event.kind.short(), event.name), line);
                }
            }
            _ => {}
        }
    }
}
