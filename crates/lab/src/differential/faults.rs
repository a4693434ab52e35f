//! Faults, injected into a running cluster.

use super::cluster::Cluster;
use super::generate::{self, Random, Workload};
use super::state::{State, app, claim_names};
use crate::api::{JsonExt, Kind, now};
use crate::cache::Object;
use crate::{Call, Power};
use anyhow::Result;
use serde_json::{Value, json};
use tsunagu_model::cluster::{HOSTNAME, ZONE};

#[derive(Clone, Copy, Debug)]
pub(super) enum Fault {
    NodeDown,
    /// Cordons the pod's node, or another, or the whole zone.
    Cordon,
    Taint,
    /// Deletes a PVC that is in use.
    DeleteClaim,
    /// Rolls out a nodeSelector, sometimes followed by a second revision.
    Rollout,
    /// Changes the template without replacing the pods.
    TemplateDrift,
    /// Adds a ResourceQuota after the pods exist.
    Quota,
    /// Takes up most of another node's CPU.
    FillNode,
    ScaleUp,
    /// Mounts the pod's PVC on another node too.
    SecondConsumer,
    /// Makes a CSI call fail and triggers it.
    DriverError,
    /// Adds a workload whose PVC cannot bind.
    UnboundClaim,
}

use Fault::*;

impl Fault {
    /// A fault that usually leaves a pod stuck.
    pub(super) fn disruptive(random: &mut Random) -> Fault {
        random.pick([
            NodeDown,
            NodeDown,
            NodeDown,
            Cordon,
            Cordon,
            Taint,
            DeleteClaim,
            DeleteClaim,
            Rollout,
            Rollout,
            Rollout,
            Rollout,
            TemplateDrift,
            Quota,
            ScaleUp,
            SecondConsumer,
            SecondConsumer,
            DriverError,
            DriverError,
            DriverError,
            UnboundClaim,
            UnboundClaim,
            UnboundClaim,
        ])
    }

    /// A fault that usually shows only when a pod has to be replaced. Driver errors are excluded,
    /// because no dump reveals that a future call will fail.
    pub(super) fn latent(random: &mut Random) -> Fault {
        match random.percent(80) {
            true => random.pick([Cordon, Taint, DeleteClaim, TemplateDrift, Quota, FillNode]),
            false => random.pick([NodeDown, Rollout, ScaleUp, SecondConsumer]),
        }
    }

    /// Injects the fault near a scheduled pod with a PVC. With `trigger`, also deletes that pod
    /// where the fault would otherwise stay latent.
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
            Some((
                pod,
                workload,
                state.node_of(pod)?,
                state.get(Kind::Claim, claim_names(pod).next()?)?,
            ))
        });
        let Some((pod, workload, node, claim)) = random.choose(candidates) else {
            return Ok(());
        };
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

impl Injection<'_, '_> {
    fn apply(mut self, fault: Fault, trigger: bool) -> Result<()> {
        match fault {
            NodeDown => self.cluster.set_power(self.node.name(), self.random.pick([Power::Off, Power::Off, Power::Disconnected])),
            Cordon => self.patch_nodes(trigger, |_| json!({"unschedulable": true})),
            Taint => self.patch_nodes(trigger, |node| {
                let others = node.spec["taints"].items().filter(|taint| taint["key"] != "maintenance").cloned();
                json!({"taints": others.chain([json!({"key": "maintenance", "effect": "NoSchedule"})]).collect::<Value>()})
            }),
            DeleteClaim => self.cluster.delete(&self.claim.key),
            Rollout => self.rollout(),
            TemplateDrift => self.template_drift(),
            Quota => self.quota(),
            FillNode => self.fill_node(),
            ScaleUp => self.patch_workload(json!({"replicas": self.state.desired(self.workload.name()) + 1})),
            SecondConsumer => self.second_consumer(),
            DriverError => self.driver_error(),
            UnboundClaim => self.unbound_claim(),
        }?;
        if trigger
            && matches!(
                fault,
                Cordon | Taint | DeleteClaim | TemplateDrift | Quota | DriverError
            )
        {
            self.cluster.settle()?;
            self.cluster.delete(&self.pod.key)?;
        }
        Ok(())
    }

    fn patch_nodes(&mut self, whole_zone: bool, spec: fn(&Object) -> Value) -> Result<()> {
        let nodes = match whole_zone {
            true => self
                .state
                .all(Kind::Node)
                .filter(|node| node.label(ZONE) == self.node.label(ZONE))
                .collect(),
            false => vec![self.random.pick([self.node, self.other_node])],
        };
        nodes
            .into_iter()
            .try_for_each(|node| self.cluster.patch(&node.key, json!({"spec": spec(node)})))
    }

    fn patch_workload(&mut self, spec: Value) -> Result<()> {
        self.cluster
            .patch(&self.workload.key, json!({"spec": spec}))
    }

    fn node_selector(&mut self) -> Value {
        let host = json!({HOSTNAME: self.other_node.name()});
        let zone = json!({ZONE: self.other_node.label(ZONE)});
        json!({"nodeSelector": self.random.pick([host.clone(), host.clone(), host, zone, json!({"disktype": "ssd"})])})
    }

    fn rollout(&mut self) -> Result<()> {
        let pod = self.node_selector();
        self.patch_workload(json!({"template": {"spec": pod}}))?;
        if self.random.percent(25) {
            self.cluster.settle()?;
            let annotations = json!({"kubectl.kubernetes.io/restartedAt": now()});
            self.patch_workload(json!({"template": {"metadata": {"annotations": annotations}}}))?;
        }
        Ok(())
    }

    fn template_drift(&mut self) -> Result<()> {
        let resources = json!({"requests": {"cpu": self.random.pick(["1", "3", "6"])}, "limits": {"cpu": null}});
        let changes = [
            self.node_selector(),
            json!({"containers": [{"name": "app", "resources": resources}]}),
        ];
        let mut spec = match (self.workload.key.kind, self.random.percent(75)) {
            (Kind::Deployment, _) => json!({"paused": true}),
            (_, true) => json!({"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}}),
            (_, false) => {
                json!({"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 3}}})
            }
        };
        spec["template"]["spec"] = self.random.pick(changes);
        self.patch_workload(spec)
    }

    fn quota(&mut self) -> Result<()> {
        let [pods, claims] = [Kind::Pod, Kind::Claim].map(|kind| self.state.all(kind).count());
        let (resource, limit) = self.random.pick([
            ("pods", pods - 1),
            ("pods", pods),
            ("pods", pods + 1),
            ("persistentvolumeclaims", claims),
            ("requests.cpu", 2),
            ("requests.cpu", 20),
        ]);
        self.cluster.create((
            Kind::Quota,
            "team".into(),
            json!({"spec": {"hard": {resource: limit.to_string()}}}),
        ))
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
        let manifests = Workload {
            kind,
            name,
            replicas: 1,
            pod,
            claim,
        }
        .manifests(self.random);
        manifests
            .into_iter()
            .try_for_each(|manifest| self.cluster.create(manifest))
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
            format!("{}m", cores * 1000 - 600).into();
        self.add_workload(Kind::Deployment, "filler", pod, None)
    }

    fn second_consumer(&mut self) -> Result<()> {
        let mut pod = self.pod_on_other_node();
        generate::mount_claim(&mut pod, self.claim.name());
        let kind = self.random.pick([Kind::Pod, Kind::Job, Kind::Deployment]);
        self.add_workload(kind, "backup", pod, None)
    }

    fn driver_error(&mut self) -> Result<()> {
        let call = self.random.pick([
            Call::Attach,
            Call::Stage,
            Call::Mount,
            Call::Unmount,
            Call::Detach,
        ]);
        if matches!(call, Call::Attach | Call::Detach) {
            // These calls are only made when the pod moves.
            self.cluster
                .patch(&self.node.key, json!({"spec": {"unschedulable": true}}))?;
        }
        self.cluster.fail(
            call,
            &Kind::Volume.named(self.claim.spec["volumeName"].text()),
        )
    }

    fn unbound_claim(&mut self) -> Result<()> {
        let mut kind = self.random.pick([
            Kind::StatefulSet,
            Kind::StatefulSet,
            Kind::Deployment,
            Kind::Pod,
        ]);
        let mut claim = generate::claim(Some("disk"), "ReadWriteOnce");
        match self.random.0.u32(..6) {
            0 | 1 => claim["spec"]["storageClassName"] = "dsik".into(),
            2 => claim["spec"]["storageClassName"] = Value::Null,
            3 => self.cluster.fail(
                Call::Provision,
                &Kind::Namespace.named(&self.pod.key.namespace),
            )?,
            4 => claim["spec"]["accessModes"] = json!(["ReadWriteMany"]),
            _ => {
                self.released_volume("archive")?;
                claim["spec"]["volumeName"] = "archive".into();
                kind = Kind::Deployment;
            }
        }
        self.add_workload(kind, "queue", generate::minimal_pod(), Some(claim))
    }

    fn released_volume(&mut self, name: &str) -> Result<()> {
        let spec = json!({
            "storageClassName": "disk",
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "persistentVolumeReclaimPolicy": "Retain",
            "csi": {"driver": "disk.csi.example", "volumeHandle": format!("vol-{}", self.pod.uid)},
            "claimRef": {"namespace": self.cluster.namespace, "name": "queue-data", "uid": "deleted"},
        });
        self.cluster
            .create((Kind::Volume, name.into(), json!({"spec": spec})))
    }
}
