//! Translates model commands into API requests and lab operations.

use super::manifest;
use super::names::Names;
use super::observe::OUT_OF_SERVICE;
use crate::api::{Json, Key, Kind, now};
use crate::cache::Cache;
use crate::player::{EXIT_CODE, Power};
use kube::api::DeleteParams;
use serde_json::{Value, json};
use tsunagu_model::cluster::{ClaimSpec, Command, NodeSpec, WorkloadKind, WorkloadSpec, World};

/// The equivalent of a model command on a real cluster.
pub(super) enum Move {
    Create(Key, Value),
    Patch(Key, Value),
    Delete(Key, DeleteParams),
    Join(NodeSpec),
    RemoveAttachment { volume: String, node: String },
    Switch(String, Power),
    RestartControllers,
    FreezeEtcd(bool),
}

impl Move {
    /// Translates `command`; `world` is the model state after it. Returns `None` if the command
    /// does not involve the control plane or refers to an object that never existed.
    pub(super) fn of(command: &Command, world: &World, names: &Names, cache: &Cache) -> Option<Move> {
        let of_claim = |spec: &ClaimSpec| names.local(Kind::Claim, &spec.namespace, &spec.name);
        let of_workload = |spec: &WorkloadSpec| {
            let kind =
                if spec.kind == WorkloadKind::StatefulSet { Kind::StatefulSet } else { Kind::Deployment };
            names.local(kind, &spec.template.namespace, &spec.template.name)
        };
        let claim = |id| Some(of_claim(&world.claim(id)?.spec));
        let workload = |id| Some(of_workload(&world.workload(id)?.spec));
        let pod = |id| world.pod(id).map(|pod| names.local(Kind::Pod, &pod.spec.namespace, &pod.name));
        let volume = |id| Some(names.global(Kind::Volume, &world.volume(id)?.spec.name));
        let node = |id| Some(names.global(Kind::Node, &world.node(id)?.spec.name));
        let delete = |key| Move::Delete(key, DeleteParams::background());
        let set = |key, spec: Value| Move::Patch(key, json!({"spec": spec}));
        Some(match *command {
            Command::CreateClaim(ref spec) => Move::Create(of_claim(spec), manifest::claim(names, spec)),
            Command::CreateWorkload(ref spec) => {
                Move::Create(of_workload(spec), manifest::workload(names, spec))
            }
            Command::CreateClass(ref class) => Move::Create(
                names.global(Kind::Class, &class.name),
                manifest::class(names, class, world.drivers()),
            ),
            Command::CreateVolume(ref spec) => {
                Move::Create(names.global(Kind::Volume, &spec.name), manifest::volume(names, spec))
            }
            Command::CreatePod(ref spec) => {
                Move::Create(names.local(Kind::Pod, &spec.namespace, &spec.name), manifest::pod(names, spec))
            }
            Command::DeleteClaim(id) => delete(claim(id)?),
            Command::DeleteVolume(id) => delete(volume(id)?),
            Command::DeletePod(id) => delete(pod(id)?),
            Command::DeleteNode(id) => delete(node(id)?),
            Command::DeleteWorkload(id, false) => delete(workload(id)?),
            Command::DeleteWorkload(id, true) => Move::Delete(workload(id)?, DeleteParams::orphan()),
            Command::ForceDeletePod(id) => Move::Delete(pod(id)?, DeleteParams::background().grace_period(0)),
            Command::ResizeClaim(id, ref size) => {
                set(claim(id)?, json!({"resources": {"requests": {"storage": size.to_string()}}}))
            }
            Command::ResizeTemplate(id, ref size) => {
                let resized = |old: &ClaimSpec| {
                    manifest::claim(names, &ClaimSpec { size: size.clone(), ..old.clone() })
                };
                let templates: Value = world.workload(id)?.spec.claims.iter().map(resized).collect();
                set(workload(id)?, json!({"volumeClaimTemplates": templates}))
            }
            Command::AllowExpansion(id, allow) => {
                let class = names.global(Kind::Class, &world.classes().get(id.index())?.name);
                Move::Patch(class, json!({"allowVolumeExpansion": allow}))
            }
            Command::ClearClaimRef(id, uid_only) => {
                set(volume(id)?, json!({"claimRef": uid_only.then(|| json!({"uid": null}))}))
            }
            Command::SetReclaim(id, policy) => {
                set(volume(id)?, json!({"persistentVolumeReclaimPolicy": policy.as_str()}))
            }
            Command::FinishPod(id, well) => Move::Patch(
                pod(id)?,
                json!({"metadata": {"annotations": {EXIT_CODE: if well { "0" } else { "1" }}}}),
            ),
            Command::Rollout(id) | Command::Undo(id) => {
                set(workload(id)?, manifest::revision(world.workload(id)?.revision))
            }
            Command::SetStrategy(id, kind) => {
                set(workload(id)?, json!({"strategy": manifest::strategy(kind)}))
            }
            Command::Scale(id, replicas) => set(workload(id)?, json!({"replicas": replicas})),
            Command::Cordon(id) => set(node(id)?, json!({"unschedulable": true})),
            Command::Uncordon(id) => set(node(id)?, json!({"unschedulable": false})),
            Command::TaintOutOfService(id, _) | Command::Untaint(id) => {
                let found = cache.get(&node(id)?)?;
                let others =
                    found.spec["taints"].items().filter(|taint| taint["key"] != OUT_OF_SERVICE).cloned();
                let ours = world.node(id)?.out_of_service.map(|(effect, _)| {
                    json!({"key": OUT_OF_SERVICE, "effect": format!("{effect:?}"), "timeAdded": now()})
                });
                set(node(id)?, json!({"taints": others.chain(ours).collect::<Value>()}))
            }
            Command::PowerOff(id) | Command::PowerOn(id) | Command::Disconnect(id) | Command::Connect(id) => {
                let machine = world.node(id)?;
                let running = if machine.connected { Power::On } else { Power::Disconnected };
                Move::Switch(node(id)?.name, if machine.powered { running } else { Power::Off })
            }
            Command::Join(ref spec) => Move::Join(spec.clone()),
            Command::RemoveAttachment(of, at) => {
                Move::RemoveAttachment { volume: volume(of)?.name, node: node(at)?.name }
            }
            Command::RestartControllers => Move::RestartControllers,
            Command::LoseWrites => Move::FreezeEtcd(true),
            Command::RegainWrites => Move::FreezeEtcd(false),
            _ => return None,
        })
    }
}
