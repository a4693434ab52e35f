//! The observed state of a whole cluster.

use super::objects::{
    Attachment, Autoscaler, Claim, DisruptionBudget, Driver, Event, FreeText, JobPolicy,
    LimitRange, Meta, Namespace, Node, Pod, ResourceQuota, Snapshot, StorageClass, Table, Volume,
    Workload, WorkloadKey,
};
use super::unapplied::Manifest;
use super::values::{Fact, Kind};
use crate::etcdctl::Etcd;
use crate::syntax::lines::Lines;
use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

/// Why suggested commands might not target the cluster that the input came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterAmbiguity {
    /// The input switches to another kubeconfig or context after some of its output.
    Mixed,
    /// The input selects its cluster in a way that is not repeated, such as an exported variable.
    Unrepeatable,
}

/// Everything that was parsed from the input.
#[derive(Clone, Debug, Default)]
pub struct ObservedState {
    /// Pods.
    pub pods: Table<Pod>,
    /// PersistentVolumeClaims.
    pub claims: Table<Claim>,
    /// PersistentVolumes.
    pub volumes: Table<Volume>,
    /// Nodes.
    pub nodes: Table<Node>,
    /// StorageClasses.
    pub classes: Table<StorageClass>,
    /// VolumeAttachments.
    pub attachments: Table<Attachment>,
    /// CSIDrivers.
    pub drivers: Table<Driver>,
    /// Deployments.
    pub deployments: Table<Workload>,
    /// StatefulSets.
    pub stateful_sets: Table<Workload>,
    /// ReplicaSets.
    pub replica_sets: Table<Workload>,
    /// DaemonSets.
    pub daemon_sets: Table<Workload>,
    /// Jobs.
    pub jobs: Table<Workload>,
    /// CronJobs, with only their metadata and pod template.
    pub cron_jobs: Table<Workload>,
    /// PodDisruptionBudgets.
    pub budgets: Table<DisruptionBudget>,
    /// ResourceQuotas.
    pub quotas: Table<ResourceQuota>,
    /// LimitRanges.
    pub limit_ranges: Table<LimitRange>,
    /// HorizontalPodAutoscalers.
    pub autoscalers: Table<Autoscaler>,
    /// Namespaces. Nothing is known about one that is not here.
    pub namespaces: Table<Namespace>,
    /// The VolumeSnapshots that are ready to use.
    pub snapshots: Vec<Snapshot>,
    /// Table rows of Deployments and StatefulSets, which show only replica counts.
    pub workload_rows: Vec<(Kind, Workload)>,
    /// The first file system error in container logs, by pod name (empty if the input does not name
    /// the pod).
    pub io_errors: HashMap<String, Fact<&'static str>>,
    /// The log entries, command errors and status messages that are not events.
    pub free_text: Vec<FreeText>,
    /// The whole input, unredacted. It is searched for the context of an error, such as the name of
    /// a driver. Empty for a live cluster or a large dump, where a match could be about any object.
    pub unredacted_input: String,
    /// The commands whose output is in the input.
    pub commands: Vec<String>,
    /// Whether the input shows which kinds were requested. If `true`, a kind that is missing from
    /// `listed` was not requested or could not be read. If `false`, it may also be missing because
    /// the cluster has no objects of that kind.
    pub request_known: bool,
    /// Whether the objects were read from the API server. Unlike pasted output, such a list cannot
    /// have been filtered or edited.
    pub is_from_api: bool,
    /// The kinds that kubectl was not allowed to list.
    pub forbidden: Vec<Kind>,
    /// Whether a YAML or JSON document is truncated, malformed or too large to be read completely.
    pub has_incomplete_document: bool,
    /// Whether a row of a table, or a part of one, could not be read.
    pub has_unreadable_row: bool,
    /// Whether a warning event is so damaged that its reason or its message could not be read.
    pub has_unreadable_warning: bool,
    /// The events, in input order.
    pub events: Vec<Event>,
    /// The kinds for which the input has a complete list. An object that is not in such a list does
    /// not exist.
    pub listed: Vec<Kind>,
    /// The context that the command lines in the input name, if any. Suggested commands repeat it,
    /// so that they target the same cluster.
    pub context: Option<String>,
    /// The path of the kubeconfig that the command lines name, if any. Suggested commands repeat it
    /// too. A leading `~/` stands for the home directory.
    pub kubeconfig: Option<String>,
    /// Set if `context` and `kubeconfig` may not identify the cluster of all the output.
    pub cluster_ambiguity: Option<ClusterAmbiguity>,
    /// The single namespace that the input covers, if that is known.
    pub scope: Option<String>,
    /// Whether a single-node PV in `scope` shares its disk with a PV that was left out.
    pub shares_disk_outside_scope: bool,
    /// The PVCs of the PVs that were left out, as `NAMESPACE/NAME`.
    pub claims_outside_scope: HashSet<String>,
    /// The kind and name of the object in the last row, if the input ends with a table. The rows
    /// after it may have been cut off.
    pub last_row: Option<(Kind, String)>,
    /// The objects whose `Events` section is known not to be truncated, because other output
    /// follows it.
    pub complete_events: HashSet<(Kind, String)>,
    /// Whether the input visibly ends in the middle of a line.
    pub truncated: bool,
    /// Whether the events of all objects are known to be complete.
    pub all_events_complete: bool,
    /// The objects that `kubectl` reported as not found.
    pub missing: Vec<(Kind, String)>,
    /// The observed state of etcd.
    pub etcd: Etcd,
    /// The objects that are written as for `kubectl apply`, without the fields that the API server
    /// adds. Objects in damaged documents are left out.
    pub unapplied: Vec<Manifest>,
    /// The validation errors, in English, of the objects that are left out of `unapplied`.
    pub unapplied_errors: Vec<Fact<String>>,
    /// The lines that could not be parsed.
    pub unparsed_lines: Vec<Lines>,
    /// The latest timestamp in the input, in Unix seconds.
    pub now: Option<i64>,
    /// Whether `now` is close to the time when the input was captured. This is the case if the
    /// input has a heartbeat or an event, but not if it has only creation timestamps.
    pub has_clock: bool,
}

impl ObservedState {
    /// Returns whether there is no pod, PVC, PV, node, VolumeAttachment, event or etcd output.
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

    /// Returns whether the input has all events of an object. If the input may be truncated, the
    /// absence of an event proves nothing.
    pub fn has_all_events(&self, kind: Kind, name: &str) -> bool {
        // The events of PVs and nodes are in the namespace `default`.
        let is_out_of_scope = matches!(kind, Kind::Pv | Kind::Node)
            && self.scope.as_ref().is_some_and(|scope| scope != "default");
        (self.all_events_complete && !is_out_of_scope)
            || self.complete_events.contains(&(kind, name.to_owned()))
    }

    /// Returns the default StorageClass. If several are marked as the default, Kubernetes uses the
    /// newest, and breaks ties by name.
    ///
    /// Source: kubernetes `pkg/volume/util/storageclass.go`, `GetDefaultClass`.
    pub fn default_class(&self) -> Option<&StorageClass> {
        self.classes
            .iter()
            .filter(|class| class.default == Some(true))
            .min_by_key(|class| {
                let created = class.meta.creation_timestamp;
                (
                    created.min_age_secs,
                    Reverse(created.timestamp),
                    &class.meta.name,
                )
            })
    }

    /// Returns the workloads of a kind in [`Kind::WORKLOADS`], or the Deployments for any other
    /// kind.
    pub fn workloads(&self, kind: Kind) -> &Table<Workload> {
        match kind {
            Kind::StatefulSet => &self.stateful_sets,
            Kind::ReplicaSet => &self.replica_sets,
            Kind::DaemonSet => &self.daemon_sets,
            Kind::Job => &self.jobs,
            _ => &self.deployments,
        }
    }

    /// Returns the workloads of all kinds, including those that are known only from a table row.
    pub fn all_workloads(&self) -> impl Iterator<Item = (Kind, &Workload)> {
        let rows = self.workload_rows.iter().map(|(kind, row)| (*kind, row));
        Kind::WORKLOADS
            .into_iter()
            .flat_map(|kind| {
                self.workloads(kind)
                    .iter()
                    .map(move |workload| (kind, workload))
            })
            .chain(rows)
    }

    /// Returns the kind and metadata of every pod, PVC, PV, node and workload.
    pub fn objects(&self) -> impl Iterator<Item = (Kind, &Meta)> {
        let pods = self.pods.iter().map(|pod| (Kind::Pod, &pod.meta));
        pods.chain(
            self.all_workloads()
                .map(|(kind, workload)| (kind, &workload.meta)),
        )
        .chain(self.claims.iter().map(|claim| (Kind::Pvc, &claim.meta)))
        .chain(self.volumes.iter().map(|volume| (Kind::Pv, &volume.meta)))
        .chain(self.nodes.iter().map(|node| (Kind::Node, &node.meta)))
    }

    /// The mutable form of [`Self::workloads`].
    pub fn workloads_mut(&mut self, kind: Kind) -> &mut Table<Workload> {
        match kind {
            Kind::StatefulSet => &mut self.stateful_sets,
            Kind::ReplicaSet => &mut self.replica_sets,
            Kind::DaemonSet => &mut self.daemon_sets,
            Kind::Job => &mut self.jobs,
            _ => &mut self.deployments,
        }
    }

    /// Returns whether the input has a complete list of this kind.
    pub fn lists(&self, kind: Kind) -> bool {
        self.listed.contains(&kind)
    }

    /// Returns whether an object would be in the input if it existed. kubectl sorts lists by name,
    /// so a truncated list is still complete up to its last row.
    pub fn would_list(&self, kind: Kind, name: &str) -> bool {
        let may_be_cut_off = self
            .last_row
            .as_ref()
            .is_some_and(|(other_kind, last)| *other_kind == kind && name >= last.as_str());
        let is_reported_missing = self
            .missing
            .iter()
            .any(|(other_kind, other)| *other_kind == kind && other == name);
        (self.lists(kind) && !may_be_cut_off) || is_reported_missing
    }

    /// Returns whether a PVC is known not to exist, which requires a list of the PVCs in its
    /// namespace.
    pub fn lacks_claim(&self, namespace: &str, name: &str) -> bool {
        let namespace_listed = || {
            self.scope.as_deref() == Some(namespace)
                || self
                    .claims
                    .iter()
                    .any(|claim| claim.meta.namespace == namespace)
        };
        self.claims.get(namespace, name).is_none()
            && self.would_list(Kind::Pvc, name)
            && !namespace.is_empty()
            && namespace_listed()
    }

    /// Removes the objects that a later output shows to be gone.
    pub(crate) fn remove_objects(&mut self, kind: Kind, is_gone: impl Fn(&Meta) -> bool) {
        let keep = |meta: &Meta| !is_gone(meta);
        match kind {
            Kind::Pod => self.pods.retain(keep),
            Kind::Pvc => self.claims.retain(keep),
            Kind::Pv => self.volumes.retain(keep),
            Kind::Node => self.nodes.retain(keep),
            Kind::VolumeAttachment => self.attachments.retain(keep),
            Kind::Namespace => self.namespaces.retain(keep),
            _ => {}
        }
    }

    /// Advances `now` to a timestamp in the input, in Unix seconds.
    pub(crate) fn record_timestamp(&mut self, timestamp: Option<i64>) {
        self.now = self.now.max(timestamp);
    }

    /// Advances `now` to a timestamp that is likely to be recent, such as a node heartbeat or the
    /// last occurrence of an event, and sets `has_clock`. Does nothing for `None`.
    pub(crate) fn record_recent_timestamp(&mut self, timestamp: Option<i64>) {
        self.record_timestamp(timestamp);
        self.has_clock |= timestamp.is_some();
    }

    /// Returns the manifest of a workload, if the input has it.
    pub fn manifest(&self, kind: Kind, namespace: &str, name: &str) -> Option<&Workload> {
        if !Kind::WORKLOADS.contains(&kind) {
            return None;
        }
        self.workloads(kind)
            .get(namespace, name)
            .filter(|workload| workload.template.constraints.from_manifest)
    }

    /// Returns the manifest of a pod's direct controller, if the input has it.
    pub fn controller_of(&self, pod: &Pod) -> Option<&Workload> {
        let (kind, name) = pod.controller()?;
        self.manifest(kind, &pod.meta.namespace, name)
    }

    /// Returns the HorizontalPodAutoscalers that target a workload.
    pub fn autoscalers_of(&self, (kind, namespace, name): WorkloadKey<'_>) -> Vec<&Autoscaler> {
        let targets = |it: &&Autoscaler| it.target.0 == kind && it.target.1 == name;
        let autoscalers = self.autoscalers.in_namespace(namespace);
        autoscalers.filter(targets).collect()
    }

    /// Returns the policy of a pod's Job, if deleting the pod would fail that Job.
    pub fn job_without_retries(&self, pod: &Pod) -> Option<JobPolicy> {
        self.controller_of(pod)?
            .job
            .filter(|job| job.retries_left == 0)
    }
}
