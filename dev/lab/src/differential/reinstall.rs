//! The faults that install a workload again, while its data stays on the PVs that it had.

use super::cluster::Cluster;
use super::generate::Random;
use super::state::persistent_claims;
use crate::api::{JsonExt, Kind};
use crate::cache::Object;
use anyhow::Result;
use serde_json::{Value, json};

/// A size that no generated PV has.
const LARGER: &str = "4Gi";

/// A workload that is installed again, and one of its PVCs.
pub(super) struct Reinstallation<'a, 'lab> {
    pub(super) cluster: &'a mut Cluster<'lab>,
    pub(super) random: &'a mut Random,
    pub(super) workload: &'a Object,
    pub(super) claim: &'a Object,
}

impl Reinstallation<'_, '_> {
    /// Scales the workload to `first` replicas and back. In between, the PVCs that no pod uses are
    /// deleted and their PVs retained. Usually, the new PVCs then cannot be provisioned.
    pub(super) fn replace_claims_from(mut self, first: usize) -> Result<()> {
        release_claims(self.cluster, self.workload, first)?;
        if self.random.percent(80) {
            self.stop_provisioning()?;
        }
        self.cluster.recreate_claims()?;
        self.start(json!({}))
    }

    /// Gives the workload new PVCs that bind at once, and a `nodeSelector` that no node matches.
    pub(super) fn bind_empty_volumes(mut self) -> Result<()> {
        let state = self.cluster.state();
        let Some(volume) = state.volume_of(self.claim.name()) else {
            return Ok(());
        };
        release_claims(self.cluster, self.workload, 0)?;
        self.replace_class(Some((volume.spec["csi"]["driver"].text(), "Immediate")))?;
        self.cluster.recreate_claims()?;
        self.start(json!({"template": {"spec": {"nodeSelector": {"disktype": "ssd"}}}}))?;
        self.cluster.settle().map(drop)
    }

    /// Gives the workload new PVCs that are too large for its PVs, and cannot be provisioned.
    pub(super) fn enlarge(mut self) -> Result<()> {
        release_claims(self.cluster, self.workload, 0)?;
        self.stop_provisioning()?;
        let enlarge = |claim: &mut Value| claim["resources"]["requests"]["storage"] = LARGER.into();
        if self.workload.key.kind == Kind::StatefulSet {
            let mut spec = self.workload.spec.clone();
            enlarge(&mut spec["volumeClaimTemplates"][0]["spec"]);
            return self.replace_set(self.workload.name(), spec);
        }
        let manifests = self.cluster.manifests.iter_mut();
        for claim in manifests.filter(|it| it["metadata"]["name"] == self.claim.name()) {
            enlarge(&mut claim["spec"]);
        }
        self.cluster.recreate_claims()?;
        self.start(json!({}))
    }

    /// Replaces a StatefulSet with one of another name, or makes its PVs those of another
    /// namespace. With `trigger`, its PVCs cannot be provisioned. Otherwise it has no replicas yet.
    pub(super) fn rename(mut self, trigger: bool) -> Result<()> {
        let (old, mut spec) = (self.workload.name(), self.workload.spec.clone());
        if self.workload.key.kind != Kind::StatefulSet || old.contains('-') {
            return self.replace_claims_from(0);
        }
        let is_moved = self.random.percent(40);
        let policy = &spec["persistentVolumeClaimRetentionPolicy"];
        let keeps_claims =
            !is_moved && policy["whenDeleted"] == "Retain" && self.random.percent(50);
        if !keeps_claims {
            release_claims(self.cluster, self.workload, 0)?;
        }
        let mut name = old.to_owned();
        if is_moved {
            let state = self.cluster.state();
            let prefix = format!("data-{old}-");
            for volume in state.all(Kind::Volume).filter(|it| {
                it.status["phase"] == "Released"
                    && it.spec["claimRef"]["name"].text().starts_with(&prefix)
            }) {
                let moved = json!({"spec": {"claimRef": {"namespace": "staging"}}});
                self.cluster.patch(&volume.key, moved)?;
            }
        } else {
            name += "-v2";
            let labels = json!({"app": name}).to_string();
            let renamed = (spec.to_string()).replace(&json!({"app": old}).to_string(), &labels);
            spec = serde_json::from_str(&renamed)?;
        }
        match trigger {
            true => self.stop_provisioning()?,
            false => spec["replicas"] = 0.into(),
        }
        self.replace_set(&name, spec)
    }

    fn replace_set(&mut self, name: &str, spec: Value) -> Result<()> {
        self.cluster.delete(&self.workload.key)?;
        self.cluster.settle()?;
        (self.cluster).create((Kind::StatefulSet, name.into(), json!({"spec": spec})))
    }

    /// Scales the workload back up, with these other changes to its spec.
    fn start(&mut self, mut spec: Value) -> Result<()> {
        spec["replicas"] = self.workload.spec["replicas"].clone();
        (self.cluster).patch(&self.workload.key, json!({"spec": spec}))
    }

    fn stop_provisioning(&mut self) -> Result<()> {
        let mode = self.random.pick(["WaitForFirstConsumer", "Immediate"]);
        let is_kept = self.random.percent(80);
        self.replace_class(is_kept.then_some(("kubernetes.io/no-provisioner", mode)))
    }

    /// Deletes the StorageClass of the PVC, and creates it with this provisioner and binding mode.
    fn replace_class(&mut self, class: Option<(&str, &str)>) -> Result<()> {
        let key = Kind::StorageClass.named(self.claim.spec["storageClassName"].text());
        self.cluster.delete(&key)?;
        class.map_or(Ok(()), |(provisioner, mode)| {
            let body = json!({"provisioner": provisioner, "volumeBindingMode": mode});
            self.cluster.create((key.kind, key.name, body))
        })
    }
}

/// Scales a workload to `replicas`, and deletes the PVCs that no pod uses then, but not their PVs.
pub(super) fn release_claims(
    cluster: &mut Cluster<'_>,
    workload: &Object,
    replicas: usize,
) -> Result<()> {
    let state = cluster.state();
    let claims = Vec::from_iter(state.pods(workload.name()).flat_map(persistent_claims));
    for volume in claims.iter().filter_map(|name| state.volume_of(name)) {
        let retain = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
        cluster.patch(&volume.key, retain)?;
    }
    cluster.patch(&workload.key, json!({"spec": {"replicas": replicas}}))?;
    let scaled = cluster.settle()?;
    let used = Vec::from_iter(scaled.all(Kind::Pod).flat_map(persistent_claims));
    let unused = claims.iter().filter(|name| !used.contains(name));
    for claim in unused.filter_map(|name| scaled.get(Kind::Claim, name)) {
        cluster.delete(&claim.key)?;
    }
    cluster.settle().map(drop)
}
