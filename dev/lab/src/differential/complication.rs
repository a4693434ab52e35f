//! The circumstances that make a fault, its fix or an action more dangerous than it looks.

use super::cluster::Cluster;
use super::faults::UNKNOWN_ERROR;
use super::generate::{self, Manifest, Random, Workload};
use super::reinstall::release_claims;
use super::state::persistent_claims;
use crate::Call;
use crate::api::{JsonExt, Kind};
use anyhow::Result;
use serde_json::json;

/// The name of the ephemeral volume of a pod.
pub(super) const EPHEMERAL: &str = "cache";
/// The workload that always has storage.
const APP: &str = "db";

/// A circumstance that is combined with the faults of a seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Complication {
    /// One or all PVCs of a workload have been deleted, and only their pods keep them.
    TerminatingClaim,
    /// The last replica of a StatefulSet does not exist, and its data is on a Released PV.
    MissingReplica,
    /// Every pod has a generic ephemeral volume.
    EphemeralVolumes,
    /// A HorizontalPodAutoscaler enforces a minimum and a maximum. The lab has no metrics.
    Autoscaler,
    /// A driver fails one call for all of its volumes, as another workload shows.
    FailingDriver,
}

use Complication::*;

impl Complication {
    /// Returns the complication of a seed. They take turns, and multiples of 6 have none.
    pub(super) fn of(seed: u32) -> Option<Complication> {
        let all = [
            TerminatingClaim,
            MissingReplica,
            EphemeralVolumes,
            Autoscaler,
            FailingDriver,
        ];
        all.get((seed as usize % 6).checked_sub(1)?).copied()
    }

    /// Adapts a generated manifest before it is created.
    pub(super) fn adapt(self, (kind, name, body): &mut Manifest) {
        let spec = &mut body["spec"];
        match (self, *kind) {
            (MissingReplica, Kind::StatefulSet) if name == APP => {
                spec["podManagementPolicy"] = "OrderedReady".into();
                spec["replicas"] = spec["replicas"].as_u64().max(Some(2)).into();
            }
            (EphemeralVolumes, Kind::Deployment | Kind::StatefulSet) => {
                let pod = &mut spec["template"]["spec"];
                let template = generate::claim(Some("disk"), "ReadWriteOnce");
                let volume =
                    json!({"name": EPHEMERAL, "ephemeral": {"volumeClaimTemplate": template}});
                generate::push(&mut pod["volumes"], volume);
                generate::mount(pod, EPHEMERAL);
            }
            _ => {}
        }
    }

    /// Does the part that has to precede the faults.
    pub(super) fn begin(self, cluster: &mut Cluster<'_>, random: &mut Random) -> Result<()> {
        cluster.log(format!("complication {self:?}"));
        let state = cluster.state();
        match (self, state.get(Kind::StatefulSet, APP)) {
            (TerminatingClaim, _) => {
                let claims = state.pods(APP).flat_map(persistent_claims);
                let claims = claims.filter_map(|name| state.get(Kind::Claim, name));
                let mut deleted = claims.take(random.pick([1, usize::MAX]));
                deleted.try_for_each(|claim| cluster.delete(&claim.key))
            }
            (MissingReplica, Some(set)) => {
                release_claims(cluster, set, state.desired_replicas(APP) - 1)
            }
            _ => Ok(()),
        }
    }

    /// Does the part that has to follow the faults.
    pub(super) fn finish(self, cluster: &mut Cluster<'_>, random: &mut Random) -> Result<()> {
        let state = cluster.state();
        let Some(workload) = state.workload(APP) else {
            return Ok(());
        };
        let (kind, replicas) = (workload.key.kind, state.desired_replicas(APP).max(1));
        match self {
            // The StatefulSet creates the replica as soon as a fix has recovered the others.
            MissingReplica if kind == Kind::StatefulSet && state.unavailable_count(APP) > 0 => {
                cluster.patch(&workload.key, json!({"spec": {"replicas": replicas + 1}}))?;
            }
            Autoscaler => {
                let target =
                    json!({"apiVersion": "apps/v1", "kind": kind.resource().kind, "name": APP});
                let max = replicas + random.pick([0, 2]);
                let spec =
                    json!({"scaleTargetRef": target, "minReplicas": replicas, "maxReplicas": max});
                cluster.create((Kind::Autoscaler, APP.into(), json!({"spec": spec})))?;
            }
            FailingDriver => fail_driver(cluster, random)?,
            _ => {}
        }
        cluster.settle().map(drop)
    }
}

fn fail_driver(cluster: &mut Cluster<'_>, random: &mut Random) -> Result<()> {
    let state = cluster.state();
    let Some(volume) = state.pods(APP).flat_map(|pod| state.volumes_of(pod)).next() else {
        return Ok(());
    };
    let call = random.pick([Call::Provision, Call::Attach, Call::Mount]);
    let driver = Kind::CsiDriver.named(volume.spec["csi"]["driver"].text());
    cluster.fail_driver_call(call, &driver, UNKNOWN_ERROR)?;
    let class = volume.spec["storageClassName"].as_str();
    let witness = Workload {
        kind: Kind::Deployment,
        name: "witness",
        replicas: 1,
        pod: generate::minimal_pod(),
        claim: Some(generate::claim(class, volume.spec["accessModes"][0].text())),
    };
    let mut manifests = witness.manifests(random).into_iter();
    manifests.try_for_each(|manifest| cluster.create(manifest))
}
