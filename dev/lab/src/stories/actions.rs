//! Translates model commands into API requests and lab operations.

use super::manifest;
use super::names::Names;
use super::observe::OUT_OF_SERVICE;
use crate::api::{JsonExt, Key, Kind, now};
use crate::cache::Cache;
use crate::fake::{EXIT_CODE, Power};
use kube::api::DeleteParams;
use serde_json::{Value, json};
use tsunagu_model::cluster::{ClaimSpec, Command, NodeSpec, WorkloadKind, WorkloadSpec, World};

/// The equivalent of a model command on a real cluster.
pub(super) enum Action {
    Create(Key, Value),
    Patch(Key, Value),
    Delete(Key, DeleteParams),
    AddNode(NodeSpec),
    RemoveAttachment { volume: String, node: String },
    SetPower(String, Power),
    RestartControllers,
    FreezeEtcd,
    UnfreezeEtcd,
}

impl Action {
    /// Translates `command`; `world` is the model state after it. Returns `None` if the command
    /// does not involve the control plane or refers to an object that never existed.
    pub(super) fn from_command(
        command: &Command,
        world: &World,
        names: &Names,
        cache: &Cache,
    ) -> Option<Action> {
        let claim_key =
            |spec: &ClaimSpec| names.namespaced_key(Kind::Claim, &spec.namespace, &spec.name);
        let workload_key = |spec: &WorkloadSpec| {
            let kind = if spec.kind == WorkloadKind::StatefulSet {
                Kind::StatefulSet
            } else {
                Kind::Deployment
            };
            names.namespaced_key(kind, &spec.template.namespace, &spec.template.name)
        };

        // These look up the API key of an object by its ID in the model.
        let claim = |id| Some(claim_key(&world.claim(id)?.spec));
        let workload = |id| Some(workload_key(&world.workload(id)?.spec));
        let pod = |id| {
            let pod = world.pod(id)?;
            Some(names.namespaced_key(Kind::Pod, &pod.spec.namespace, &pod.name))
        };
        let volume = |id| Some(names.global_key(Kind::Volume, &world.volume(id)?.spec.name));
        let node = |id| Some(names.global_key(Kind::Node, &world.node(id)?.spec.name));

        let delete = |key| Action::Delete(key, DeleteParams::background());
        let patch_spec = |key, spec: Value| Action::Patch(key, json!({"spec": spec}));

        Some(match *command {
            Command::CreateClaim(ref spec) => {
                Action::Create(claim_key(spec), manifest::claim(names, spec))
            }
            Command::CreateWorkload(ref spec) => {
                Action::Create(workload_key(spec), manifest::workload(names, spec))
            }
            Command::CreateStorageClass(ref class) => Action::Create(
                names.global_key(Kind::StorageClass, &class.name),
                manifest::class(names, class, world.drivers()),
            ),
            Command::CreateVolume(ref spec) => Action::Create(
                names.global_key(Kind::Volume, &spec.name),
                manifest::volume(names, spec),
            ),
            Command::CreatePod(ref spec) => Action::Create(
                names.namespaced_key(Kind::Pod, &spec.namespace, &spec.name),
                manifest::pod(names, spec),
            ),
            Command::DeleteClaim(id) => delete(claim(id)?),
            Command::DeleteVolume(id) => delete(volume(id)?),
            Command::DeletePod(id) => delete(pod(id)?),
            Command::DeleteNode(id) => delete(node(id)?),
            Command::DeleteWorkload {
                workload: id,
                orphan: false,
            } => delete(workload(id)?),
            Command::DeleteWorkload {
                workload: id,
                orphan: true,
            } => Action::Delete(workload(id)?, DeleteParams::orphan()),
            Command::ForceDeletePod(id) => {
                Action::Delete(pod(id)?, DeleteParams::background().grace_period(0))
            }
            Command::ResizeClaim(id, ref size) => patch_spec(
                claim(id)?,
                json!({"resources": {"requests": {"storage": size.to_string()}}}),
            ),
            Command::ResizeClaimTemplate(id, ref size) => {
                let mut templates = Vec::new();
                for template in &world.workload(id)?.spec.claim_templates {
                    let resized = ClaimSpec {
                        size: size.clone(),
                        ..template.clone()
                    };
                    templates.push(manifest::claim(names, &resized));
                }
                patch_spec(workload(id)?, json!({"volumeClaimTemplates": templates}))
            }
            Command::SetAllowVolumeExpansion(id, allow) => {
                let class =
                    names.global_key(Kind::StorageClass, &world.classes().get(id.index())?.name);
                Action::Patch(class, json!({"allowVolumeExpansion": allow}))
            }
            // In a merge patch, `null` removes a field: either the UID or the whole `claimRef`.
            Command::ClearClaimRef {
                volume: id,
                uid_only,
            } => patch_spec(
                volume(id)?,
                json!({"claimRef": uid_only.then(|| json!({"uid": null}))}),
            ),
            Command::SetReclaimPolicy(id, policy) => patch_spec(
                volume(id)?,
                json!({"persistentVolumeReclaimPolicy": policy.as_str()}),
            ),
            Command::FinishPod { pod: id, succeeded } => {
                let exit_code = if succeeded { "0" } else { "1" };
                let patch = json!({"metadata": {"annotations": {EXIT_CODE: exit_code}}});
                Action::Patch(pod(id)?, patch)
            }
            Command::Rollout(id) | Command::RolloutUndo(id) => patch_spec(
                workload(id)?,
                manifest::revision(world.workload(id)?.revision),
            ),
            Command::SetStrategy(id, kind) => {
                patch_spec(workload(id)?, json!({"strategy": manifest::strategy(kind)}))
            }
            Command::Scale(id, replicas) => {
                patch_spec(workload(id)?, json!({"replicas": replicas}))
            }
            Command::Cordon(id) => patch_spec(node(id)?, json!({"unschedulable": true})),
            Command::Uncordon(id) => patch_spec(node(id)?, json!({"unschedulable": false})),
            Command::TaintOutOfService(id, _) | Command::RemoveOutOfServiceTaint(id) => {
                let live_node = cache.get(&node(id)?)?;
                let others = live_node.spec["taints"]
                    .items()
                    .filter(|taint| taint["key"] != OUT_OF_SERVICE)
                    .cloned();
                let out_of_service = world.node(id)?.out_of_service.map(|(effect, _)| {
                    let effect = format!("{effect:?}");
                    json!({"key": OUT_OF_SERVICE, "effect": effect, "timeAdded": now()})
                });
                let taints: Value = others.chain(out_of_service).collect();
                patch_spec(node(id)?, json!({"taints": taints}))
            }
            Command::PowerOff(id)
            | Command::PowerOn(id)
            | Command::Disconnect(id)
            | Command::Connect(id) => {
                let machine = world.node(id)?;
                let power = match (machine.powered, machine.connected) {
                    (false, _) => Power::Off,
                    (true, false) => Power::Disconnected,
                    (true, true) => Power::On,
                };
                Action::SetPower(node(id)?.name, power)
            }
            Command::RegisterNode(ref spec) => Action::AddNode(spec.clone()),
            Command::RemoveAttachment(volume_id, node_id) => Action::RemoveAttachment {
                volume: volume(volume_id)?.name,
                node: node(node_id)?.name,
            },
            Command::RestartControllers => Action::RestartControllers,
            Command::StartApiOutage => Action::FreezeEtcd,
            Command::EndApiOutage => Action::UnfreezeEtcd,
            _ => return None,
        })
    }
}
