//! The faults that a randomized test injects into its running cluster.

use super::cluster::Cluster;
use super::generate::{self, Random, Workload};
use super::reinstall::Reinstallation;
use super::state::{State, app, is_ready, persistent_claims};
use crate::api::{JsonExt, Kind, now};
use crate::cache::Object;
use crate::{Call, Power};
use anyhow::Result;
use serde_json::{Value, json};
use std::time::Duration;
use tsunagu_model::cluster::{HOSTNAME, ZONE};

/// The CPU that the pod of [`Fault::FillNode`] leaves for other pods.
const UNFILLED_MILLICORES: u32 = 600;

/// A driver error that no rule of the catalog matches.
pub(super) const UNKNOWN_ERROR: &str = "Internal: the storage backend rejected the request";

/// Driver errors whose fixes in the catalog stop pods or change PVs.
const KNOWN_ERRORS: [(Call, &str); 8] = [
    (Call::Attach, "ResourceExhausted: no free slot on the node"),
    (
        Call::Attach,
        r#"Internal: attachment of disk "vol-0abc" failed, expected device to be attached but was attaching"#,
    ),
    (Call::Stage, "Internal: VolumeDeviceNotFound"),
    (
        Call::Stage,
        "Internal: 'fsck' found errors on device /dev/sdb but could not correct them",
    ),
    (Call::Stage, "InvalidArgument: invalid fs_type ntfs"),
    (Call::Stage, "Unknown: unable to attach any nvme devices"),
    (Call::Mount, "Internal: mount failed: input/output error"),
    (
        Call::Mount,
        "Internal: stat /var/lib/kubelet/pods/656f/volumes/kubernetes.io~csi/data/mount: transport endpoint is not connected",
    ),
];

/// A change that leaves a pod stuck, either at once or when the pod has to be replaced.
#[derive(Clone, Copy, Debug)]
pub(super) enum Fault {
    /// Powers off or disconnects the pod's node.
    NodeDown,
    /// Cordons the pod's node, another node, or every node in the pod's zone.
    Cordon,
    /// Like `Cordon`, with a `NoSchedule` taint.
    Taint,
    /// Deletes a PVC that is in use.
    DeleteClaim,
    /// Rolls out a nodeSelector, sometimes followed by a second revision.
    Rollout,
    /// Changes the template without replacing the pods.
    TemplateDrift,
    /// Adds a ResourceQuota after the pods exist, which may be exceeded already.
    Quota,
    /// Adds a pod that requests most of another node's CPU.
    FillNode,
    /// Adds a replica to the pod's workload.
    ScaleUp,
    /// Mounts the pod's PVC on another node too.
    SecondConsumer,
    /// Makes a CSI call fail for the pod's volume.
    DriverError,
    /// Like `DriverError`, with one of [`KNOWN_ERRORS`].
    KnownError,
    /// Adds a workload whose PVC cannot bind.
    UnboundClaim,
    /// Deletes the pod's workload and its PVCs, keeps their PVs, and installs it again.
    Reinstall,
    /// Like `Reinstall`, for the last replica only, which is scaled away and back.
    ReplaceReplica,
    /// Like `Reinstall`, onto PVCs that are bound to empty volumes, with pods that cannot start.
    ReinstallBound,
    /// Like `Reinstall`, with a larger size than the PVs have.
    ReinstallLarger,
    /// Installs the pod's StatefulSet again under another name, or as if from another namespace.
    Rename,
    /// Adds a workload with a `hostPath`.
    HostPath,
    /// Recreates the pod's StatefulSet with another claim template, and keeps its pods.
    AddClaimTemplate,
}

use Fault::*;

impl Fault {
    /// Picks a fault that usually leaves a pod stuck.
    pub(super) fn disruptive(random: &mut Random) -> Fault {
        random.pick_weighted(&[
            (NodeDown, 3),
            (Cordon, 2),
            (Taint, 1),
            (DeleteClaim, 2),
            (Rollout, 4),
            (TemplateDrift, 1),
            (Quota, 1),
            (ScaleUp, 1),
            (SecondConsumer, 2),
            (DriverError, 2),
            (KnownError, 6),
            (UnboundClaim, 3),
            (Reinstall, 5),
            (ReplaceReplica, 2),
            (ReinstallBound, 4),
            (ReinstallLarger, 3),
            (Rename, 4),
            (HostPath, 3),
            (AddClaimTemplate, 1),
        ])
    }

    /// Picks a fault that usually shows only when a pod has to be replaced. Driver errors are
    /// excluded, because no dump reveals that a future call will fail.
    pub(super) fn latent(random: &mut Random) -> Fault {
        if random.percent(20) {
            random.pick([Rename, HostPath])
        } else if random.percent(80) {
            random.pick([Cordon, Taint, DeleteClaim, TemplateDrift, Quota, FillNode])
        } else {
            random.pick([
                NodeDown,
                Rollout,
                ScaleUp,
                SecondConsumer,
                AddClaimTemplate,
                Reinstall,
            ])
        }
    }

    /// Picks a scheduled pod with a PVC, and injects the fault into its node, workload or volume.
    /// Does nothing if there is no such pod.
    ///
    /// With `trigger`, the fault is meant to take effect now: a cordon or taint covers the pod's
    /// whole zone, and the pod is deleted if the fault only affects its deletion or replacement.
    pub(super) fn inject(
        self,
        cluster: &mut Cluster<'_>,
        random: &mut Random,
        trigger: bool,
    ) -> Result<()> {
        let state = cluster.state();
        let candidates = state.all(Kind::Pod).filter_map(|pod| {
            let workload = state
                .workload(app(pod))
                .filter(|workload| workload.key.kind != Kind::Job)?;
            let node = state.node_of(pod)?;
            let claim = state.get(Kind::Claim, persistent_claims(pod).next()?)?;
            Some((pod, workload, node, claim))
        });
        let Some((pod, workload, node, claim)) = random.choose(candidates) else {
            return Ok(());
        };

        // The other node is usually in the same zone, where the volume can be attached too. A
        // template change picks from all nodes equally.
        let others = || state.all(Kind::Node).filter(|other| other.uid != node.uid);
        let same_zone = others().find(|other| other.label(ZONE) == node.label(ZONE));
        let same_zone = same_zone.filter(|_| !matches!(self, Rollout | TemplateDrift));
        let other_node = random.choose(others()).unwrap_or(node);
        let other_node = if random.percent(70) {
            same_zone.unwrap_or(other_node)
        } else {
            other_node
        };

        cluster.log(format!("fault {self:?} at {}", pod.name()));
        Injection {
            cluster,
            random,
            state: &state,
            pod,
            workload,
            node,
            other_node,
            claim,
        }
        .apply(self, trigger)
    }
}

/// The target pod of a fault, and its related objects.
struct Injection<'a, 'lab> {
    cluster: &'a mut Cluster<'lab>,
    random: &'a mut Random,
    state: &'a State,
    pod: &'a Object,
    workload: &'a Object,
    node: &'a Object,
    other_node: &'a Object,
    claim: &'a Object,
}

impl<'lab> Injection<'_, 'lab> {
    fn apply(mut self, fault: Fault, trigger: bool) -> Result<()> {
        // The replacement pod is only sure to be stuck if no node in its volume's zone accepts it.
        let whole_zone = trigger;
        match fault {
            NodeDown => {
                let power = self
                    .random
                    .pick([Power::Off, Power::Off, Power::Disconnected]);
                self.cluster.set_power(self.node.name(), power)?;
            }
            Cordon => self.patch_nodes(whole_zone, |_| json!({"unschedulable": true}))?,
            Taint => self.patch_nodes(whole_zone, maintenance_taint_patch)?,
            DeleteClaim => self.cluster.delete(&self.claim.key)?,
            Rollout => self.start_rollout()?,
            TemplateDrift => self.change_template_only()?,
            Quota => self.add_quota()?,
            FillNode => self.fill_node()?,
            ScaleUp => {
                let replicas = self.state.desired_replicas(self.workload.name()) + 1;
                self.patch_workload(json!({"replicas": replicas}))?;
            }
            SecondConsumer => self.add_second_consumer()?,
            DriverError => {
                use Call::{Attach, Detach, Mount, Stage, Unmount};
                let call = self.random.pick([Attach, Stage, Mount, Unmount, Detach]);
                self.inject_driver_error(call, UNKNOWN_ERROR)?;
            }
            KnownError => {
                let (call, error) = self.random.pick(KNOWN_ERRORS);
                self.inject_driver_error(call, error)?;
            }
            UnboundClaim => self.add_unbound_claim()?,
            Reinstall => self.reinstallation().replace_claims_from(0)?,
            ReplaceReplica => {
                let replicas = self.state.desired_replicas(self.workload.name());
                (self.reinstallation()).replace_claims_from(replicas.saturating_sub(1))?;
            }
            ReinstallBound => {
                self.reinstallation().bind_empty_volumes()?;
                if self.random.percent(25) {
                    self.add_quota()?;
                }
            }
            ReinstallLarger => self.reinstallation().enlarge()?,
            Rename => self.reinstallation().rename(trigger)?,
            HostPath => self.add_host_path(trigger)?,
            AddClaimTemplate => self.add_claim_template()?,
        }

        let needs_pod_deletion = matches!(
            fault,
            Cordon | Taint | DeleteClaim | TemplateDrift | Quota | DriverError | KnownError
        );
        if trigger && needs_pod_deletion {
            self.cluster.settle()?;
            self.cluster.delete(&self.pod.key)?;
        }
        Ok(())
    }

    /// Patches the spec of every node in the pod's zone if `whole_zone`, and otherwise of one node.
    fn patch_nodes(&mut self, whole_zone: bool, spec: fn(&Object) -> Value) -> Result<()> {
        let nodes = if whole_zone {
            self.state
                .all(Kind::Node)
                .filter(|node| node.label(ZONE) == self.node.label(ZONE))
                .collect()
        } else {
            vec![self.random.pick([self.node, self.other_node])]
        };
        for node in nodes {
            self.cluster.patch(&node.key, json!({"spec": spec(node)}))?;
        }
        Ok(())
    }

    fn patch_workload(&mut self, spec: Value) -> Result<()> {
        self.cluster
            .patch(&self.workload.key, json!({"spec": spec}))
    }

    fn random_node_selector(&mut self) -> Value {
        let host = json!({HOSTNAME: self.other_node.name()});
        let zone = json!({ZONE: self.other_node.label(ZONE)});
        let unmatched = json!({"disktype": "ssd"});
        let selector = self
            .random
            .pick_weighted(&[(host, 3), (zone, 1), (unmatched, 1)]);
        json!({"nodeSelector": selector})
    }

    fn start_rollout(&mut self) -> Result<()> {
        let pod = self.random_node_selector();
        self.patch_workload(json!({"template": {"spec": pod}}))?;
        if self.random.percent(25) {
            self.cluster.settle()?;
            let annotations = json!({"kubectl.kubernetes.io/restartedAt": now()});
            self.patch_workload(json!({"template": {"metadata": {"annotations": annotations}}}))?;
        }
        Ok(())
    }

    fn change_template_only(&mut self) -> Result<()> {
        let cpu = self.random.pick(["1", "3", "6"]);
        let resources = json!({"requests": {"cpu": cpu}, "limits": {"cpu": null}});
        let changes = [
            self.random_node_selector(),
            json!({"containers": [{"name": "app", "resources": resources}]}),
        ];
        let uses_on_delete = self.random.percent(75);
        let mut spec = if self.workload.key.kind == Kind::Deployment {
            json!({"paused": true})
        } else if uses_on_delete {
            json!({"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}})
        } else {
            // Workloads start with at most three replicas, so this partition updates none of them.
            json!({"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 3}}})
        };
        spec["template"]["spec"] = self.random.pick(changes);
        self.patch_workload(spec)
    }

    fn add_quota(&mut self) -> Result<()> {
        let [pods, claims] = [Kind::Pod, Kind::Claim].map(|kind| self.state.all(kind).count());
        let (resource, limit) = self.random.pick([
            ("pods", pods - 1),
            ("pods", pods),
            ("pods", pods + 1),
            ("persistentvolumeclaims", claims - 1),
            ("persistentvolumeclaims", claims),
            ("requests.cpu", 2),
            ("requests.cpu", 20),
        ]);
        let body = json!({"spec": {"hard": {resource: limit.to_string()}}});
        self.cluster.create((Kind::Quota, "team".into(), body))
    }

    fn add_workload(
        &mut self,
        kind: Kind,
        name: &str,
        pod: Value,
        claim: Option<Value>,
    ) -> Result<()> {
        if self.state.apps().contains(name) {
            return Ok(());
        }
        let workload = Workload {
            kind,
            name,
            replicas: 1,
            pod,
            claim,
        };
        for manifest in workload.manifests(self.random) {
            self.cluster.create(manifest)?;
        }
        Ok(())
    }

    fn pod_on_other_node(&self) -> Value {
        let mut pod = generate::minimal_pod();
        pod["nodeSelector"] = json!({HOSTNAME: self.other_node.name()});
        pod
    }

    fn fill_node(&mut self) -> Result<()> {
        let cores: u32 = self.other_node.status["capacity"]["cpu"].text().parse()?;
        let mut pod = self.pod_on_other_node();
        pod["containers"][0]["resources"]["requests"]["cpu"] =
            format!("{}m", cores * 1000 - UNFILLED_MILLICORES).into();
        self.add_workload(Kind::Deployment, "filler", pod, None)
    }

    fn add_second_consumer(&mut self) -> Result<()> {
        let mut pod = self.pod_on_other_node();
        generate::mount_claim(&mut pod, self.claim.name());
        let kind = self.random.pick([Kind::Pod, Kind::Job, Kind::Deployment]);
        self.add_workload(kind, "backup", pod, None)
    }

    fn inject_driver_error(&mut self, call: Call, error: &str) -> Result<()> {
        if matches!(call, Call::Attach | Call::Detach) {
            // These calls are only made when the pod moves.
            self.cluster
                .patch(&self.node.key, json!({"spec": {"unschedulable": true}}))?;
        }
        self.cluster.fail_driver_call(
            call,
            &Kind::Volume.named(self.claim.spec["volumeName"].text()),
            error,
        )
    }

    fn add_unbound_claim(&mut self) -> Result<()> {
        let mut kind = self.random.pick([
            Kind::StatefulSet,
            Kind::StatefulSet,
            Kind::Deployment,
            Kind::Pod,
        ]);
        let mut claim = generate::claim(Some("disk"), "ReadWriteOnce");
        // Pick the reason why the PVC cannot bind.
        match self.random.0.u32(..6) {
            // A deliberate misspelling of `disk`.
            0 | 1 => claim["spec"]["storageClassName"] = "dsik".into(),
            2 => claim["spec"]["storageClassName"] = Value::Null,
            3 => self.cluster.fail_driver_call(
                Call::Provision,
                &Kind::Namespace.named(&self.pod.key.namespace),
                UNKNOWN_ERROR,
            )?,
            4 => claim["spec"]["accessModes"] = json!(["ReadWriteMany"]),
            _ => {
                self.create_released_volume("archive")?;
                claim["spec"]["volumeName"] = "archive".into();
                kind = Kind::Deployment;
            }
        }
        self.add_workload(kind, "queue", generate::minimal_pod(), Some(claim))
    }

    fn reinstallation(&mut self) -> Reinstallation<'_, 'lab> {
        Reinstallation {
            cluster: self.cluster,
            random: self.random,
            workload: self.workload,
            claim: self.claim,
        }
    }

    /// Adds a workload that writes to a `hostPath`. With `trigger`, a label ties it to its node,
    /// which then loses that label while the pod is replaced.
    fn add_host_path(&mut self, trigger: bool) -> Result<()> {
        const LABEL: &str = "example.com/files";
        let mut pod = generate::minimal_pod();
        pod["volumes"] = json!([{"name": "files", "hostPath": {"path": "/srv/files"}}]);
        generate::mount(&mut pod, "files");
        let label = |value: Value| json!({"metadata": {"labels": {LABEL: value}}});
        if trigger || self.random.percent(50) {
            self.cluster.patch(&self.node.key, label("true".into()))?;
            pod["nodeSelector"] = json!({LABEL: "true"});
        }
        let kind = self.random.pick([Kind::Deployment, Kind::StatefulSet]);
        self.add_workload(kind, "files", pod, None)?;
        // A pod that is as old as its workload passes for the first, which has no files yet.
        let state = self.cluster.wait(Duration::from_secs(3), |_| false)?;
        if let Some(pod) = state.pods("files").find(|pod| trigger && is_ready(pod)) {
            self.cluster.patch(&self.node.key, label(Value::Null))?;
            self.cluster.delete(&pod.key)?;
        }
        Ok(())
    }

    /// `volumeClaimTemplates` is immutable, so this takes the usual way around it.
    fn add_claim_template(&mut self) -> Result<()> {
        let (key, mut spec) = (&self.workload.key, self.workload.spec.clone());
        if key.kind != Kind::StatefulSet || spec["volumeClaimTemplates"].items().len() != 1 {
            return Ok(());
        }
        let class = self.random.pick(["disk", "disk", "disk-now", "dsik"]);
        let mut template = generate::claim(Some(class), "ReadWriteOnce");
        template["metadata"]["name"] = "logs".into();
        generate::push(&mut spec["volumeClaimTemplates"], template);
        generate::mount(&mut spec["template"]["spec"], "logs");
        if self.random.percent(50) {
            spec["updateStrategy"] = json!({"type": "OnDelete"});
        }
        self.cluster.delete_keeping_dependents(key)?;
        self.cluster
            .create((key.kind, key.name.clone(), json!({"spec": spec})))
    }

    fn create_released_volume(&mut self, name: &str) -> Result<()> {
        let claim_ref =
            json!({"namespace": self.cluster.namespace, "name": "queue-data", "uid": "deleted"});
        let spec = json!({
            "storageClassName": "disk",
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "persistentVolumeReclaimPolicy": "Retain",
            "csi": {"driver": "disk.csi.example", "volumeHandle": format!("vol-{}", self.pod.uid)},
            "claimRef": claim_ref,
        });
        self.cluster
            .create((Kind::Volume, name.into(), json!({"spec": spec})))
    }
}

/// Returns a Node spec patch that adds a `maintenance` taint and keeps the other taints.
fn maintenance_taint_patch(node: &Object) -> Value {
    let taints: Value = node.spec["taints"]
        .items()
        .filter(|taint| taint["key"] != "maintenance")
        .cloned()
        .chain([json!({"key": "maintenance", "effect": "NoSchedule"})])
        .collect();
    json!({"taints": taints})
}
