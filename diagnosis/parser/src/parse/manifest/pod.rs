//! Reads pods and pod templates.

use super::meta::{controller, read_meta};
use super::storage::read_claim;
use super::{condition, string_pairs, text_fact, timestamp};
use crate::observed::{
    Claim, Constraints, Fact, Observation, ObservedTime, Pod, PodStatus, TextFact, fact, parsed,
};
use crate::syntax::tree::YamlNode;
use tsunagu_model::cluster::Label;

/// Reads the metadata and spec. `extra_label` is a label that the controller adds to the pods that
/// it creates.
pub(super) fn read_spec(manifest: &YamlNode<'_>, pod: &mut Pod, extra_label: Option<Label>) {
    read_meta(manifest, &mut pod.meta);
    let spec = manifest.at(&["spec"]);
    pod.owner = match controller(manifest) {
        Some(owner) => Some(Fact::new(Some(owner.value), owner.line)),
        // The input may be truncated. kubectl prints `spec` after `metadata`, so if `spec` is
        // present, the metadata is complete and the pod has no controller.
        None => spec.map(|_| Fact::new(None, manifest.line)),
    };

    pod.constraints = Constraints::read(manifest, pod.meta.namespace_or_default(), extra_label);
    pod.node = text_fact(manifest, &["spec", "nodeName"])
        .or_else(|| fact("", spec.unwrap_or(manifest).line));
    pod.selector = string_pairs(manifest, &["spec", "nodeSelector"]).collect();
    pod.scheduler = text_fact(manifest, &["spec", "schedulerName"]);
    pod.gates = manifest.at(&["spec", "schedulingGates"]).map(|gates| {
        let names = gates.read_list(&[], |gate| gate.text_at(&["name"]).map(Into::into));
        Fact::new(names, gates.line)
    });
    read_volumes(manifest.list_at(&["spec", "volumes"]), pod);
    pod.mounts = super::mounts::read(manifest);
}

/// Reads the PVCs that `spec.volumes` refers to or creates.
fn read_volumes(volumes: &[YamlNode<'_>], pod: &mut Pod) {
    let claims = pod.claims.insert(Vec::new());
    pod.ephemeral.clear();
    pod.ephemeral_templates.clear();
    pod.read_only_claims = read_only_claims(volumes);
    for volume in volumes {
        claims.extend(text_fact(volume, &["persistentVolumeClaim", "claimName"]));
        let Some(ephemeral) = volume.at(&["ephemeral"]) else {
            continue;
        };
        if let Some(volume_name) = volume.text_at(&["name"]) {
            // The PVC of a generic ephemeral volume is named after the pod and the volume.
            let name = format!("{}-{volume_name}", pod.meta.name);
            pod.ephemeral.push(name.clone());
            claims.push(Fact::new(name, ephemeral.line));
        }
        if let Some(template) = ephemeral.at(&["volumeClaimTemplate"]) {
            read_claim(template, pod.ephemeral_templates.push_mut(Claim::default()));
        }
    }
}

/// Reads [`Pod::read_only_claims`]. The `readOnly` of a `volumeMount` does not count, because the
/// node still mounts the file system for writing.
fn read_only_claims(volumes: &[YamlNode<'_>]) -> Vec<String> {
    let names = |is_read_only: bool| {
        let sources = volumes
            .iter()
            .filter_map(|it| it.at(&["persistentVolumeClaim"]));
        sources
            .filter(move |it| it.bool_at(&["readOnly"]).unwrap_or(false) == is_read_only)
            .filter_map(|it| it.text_at(&["claimName"]))
    };
    let read_only = names(true).filter(|name| names(false).all(|other| other != *name));
    read_only.map(Into::into).collect()
}

/// Reads [`Pod::settings`].
fn settings(manifest: &YamlNode<'_>) -> Vec<Fact<String>> {
    let setting = |node: &YamlNode<'_>, key: &str, path: &[&str]| {
        let Fact { value, line } = text_fact(node, path)?;
        Some(Fact::new(format!("{key}: {value}"), line))
    };
    let group = setting(manifest, "fsGroup", &["spec", "securityContext", "fsGroup"]);
    let mut settings = Vec::from_iter(group);
    for container in manifest.list_at(&["spec", "containers"]) {
        settings.extend(setting(container, "image", &["image"]));
        let mounts = container.list_at(&["volumeMounts"]).iter();
        settings.extend(mounts.filter_map(|mount| setting(mount, "mountPath", &["mountPath"])));
    }
    for volume in manifest.list_at(&["spec", "volumes"]) {
        settings.extend(setting(volume, "hostPath", &["hostPath", "path"]));
        settings.extend(setting(volume, "nfs", &["nfs", "server"]));
    }
    settings
}

/// The statuses of the init containers, followed by those of the regular containers.
pub(super) fn container_statuses<'n, 't>(
    pod: &'n YamlNode<'t>,
) -> impl Iterator<Item = &'n YamlNode<'t>> {
    ["initContainerStatuses", "containerStatuses"]
        .into_iter()
        .flat_map(|key| pod.list_at(&["status", key]))
}

/// Reads `status`. The metadata must have been read already.
pub(super) fn read_status(manifest: &YamlNode<'_>, pod: &mut Pod) {
    let has_status = manifest.at(&["status"]).is_some();
    pod.nominated = text_fact(manifest, &["status", "nominatedNodeName"]);

    let containers = manifest.list_at(&["status", "containerStatuses"]);
    let is_ready = |container: &YamlNode<'_>| container.bool_at(&["ready"]) == Some(true);
    pod.ready = containers
        .first()
        .map(|first| Fact::new(containers.iter().all(is_ready), first.line));
    if has_status {
        read_conditions(manifest, pod);
    }
    let is_running =
        container_statuses(manifest).any(|container| container.at(&["state", "running"]).is_some());
    pod.running = has_status.then_some(is_running);
    if !pod.ready.as_ref().is_some_and(|ready| ready.value) {
        pod.settings = settings(manifest);
    }
    pod.finished_at = container_statuses(manifest)
        .filter_map(|container| timestamp(container, &["state", "terminated", "finishedAt"]))
        .max()
        .filter(|_| !is_running)
        .map(|finished_at| ObservedTime::from_timestamp(Some(finished_at)));

    let phase = parsed(text_fact(manifest, &["status", "phase"]));
    pod.phase_running = phase.is(PodStatus::Running);
    pod.terminal = phase
        .value()
        .map(|phase| matches!(phase, PodStatus::Succeeded | PodStatus::Failed));
    // Approximate the STATUS column of `kubectl get pods`. Unlike kubectl, treat a deleted pod as
    // Terminating even in the Succeeded or Failed phase.
    pod.status = if let Some(deleted) = &pod.meta.deletion_requested_at {
        Some(Fact::new(PodStatus::Terminating, deleted.line))
    } else if let Some((reason, message)) = first_stop_reason(manifest) {
        pod.message = message.or(pod.message.take());
        Some(reason)
    } else if phase.is(PodStatus::Succeeded) {
        Some(Fact::new(PodStatus::Completed, manifest.line))
    } else {
        parsed(text_fact(manifest, &["status", "reason"])).or(phase)
    };
}

fn read_conditions(manifest: &YamlNode<'_>, pod: &mut Pod) {
    let condition_with_status = |condition_type, status| {
        condition(manifest, condition_type)
            .filter(|condition| condition.text_at(&["status"]) == Some(status))
    };
    pod.seen_by_scheduler = Some(condition(manifest, "PodScheduled").is_some());
    pod.message = condition_with_status("PodScheduled", "False")
        .and_then(|condition| text_fact(condition, &["message"]));
    let containers_ready = condition_with_status("ContainersReady", "True").is_some();
    pod.node_unreachable = None;
    pod.awaits_readiness_gate = false;
    if containers_ready && let Some(ready) = condition_with_status("Ready", "False") {
        if ready.text_at(&["reason"]) == Some("ReadinessGatesNotReady") {
            pod.ready = Some(Fact::new(false, ready.line));
            pod.awaits_readiness_gate = true;
        } else {
            pod.node_unreachable = Some(Fact::new(true, ready.line));
        }
    }
}

/// The reason and message of the first container that is waiting or has failed.
fn first_stop_reason(pod: &YamlNode<'_>) -> Option<(Fact<PodStatus>, TextFact)> {
    let first_in = |key: &str| pod.list_at(&["status", key]).iter().find_map(stop_reason);
    let Some((mut reason, message)) = first_in("initContainerStatuses") else {
        return first_in("containerStatuses");
    };
    if reason.value == PodStatus::CrashLoopBackOff {
        reason.value = PodStatus::InitCrashLoopBackOff;
    }
    Some((reason, message))
}

/// The reason and message of a container that is waiting or has failed. A completed container, such
/// as an init container, does not affect the pod's status.
fn stop_reason(container: &YamlNode<'_>) -> Option<(Fact<PodStatus>, TextFact)> {
    let failed = container
        .at(&["state", "terminated"])
        .filter(|state| state.text_at(&["reason"]) != Some("Completed"));
    let state = container.at(&["state", "waiting"]).or(failed)?;
    let reason = Fact::new(state.text_at(&["reason"])?.into(), state.line);
    let message = state
        .text_at(&["message"])
        .and_then(|message| fact(message, state.line));
    Some((reason, message))
}
