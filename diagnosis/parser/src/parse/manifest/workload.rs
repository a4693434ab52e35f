//! Reads Deployments, StatefulSets, ReplicaSets, DaemonSets, Jobs and CronJobs.

use super::allowlist::unmodeled_fields;
use super::meta::{annotation, owner_references, parse_owner, read_meta};
use super::storage::read_claim;
use super::{pod, text_fact};
use crate::observed::unapplied::IntOrPercent;
use crate::observed::{
    Claim, Fact, JobPolicy, Kind, MountSource, REVISION_LABEL, Workload, parsed,
};
use crate::syntax::tree::YamlNode;
use tsunagu_model::cluster::{Label, StatefulSetPolicy, WorkloadKind};

/// The default of a Deployment's `maxSurge` and `maxUnavailable`.
const DEFAULT_ROLLING_UPDATE_LIMIT: IntOrPercent = IntOrPercent::Percent(25);

pub(super) fn read_workload(manifest: &YamlNode<'_>, kind: Kind, workload: &mut Workload) {
    read_meta(manifest, &mut workload.meta);
    workload.owner = owner_references(manifest).first().and_then(parse_owner);
    workload.revision = annotation(manifest, "deployment.kubernetes.io/revision")
        .and_then(|revision| revision.value.parse().ok());
    let retention = |key| {
        text_fact(
            manifest,
            &["spec", "persistentVolumeClaimRetentionPolicy", key],
        )
    };
    workload.when_scaled = parsed(retention("whenScaled"));
    workload.when_deleted = parsed(retention("whenDeleted"));
    // A manifest without a template is truncated, so its other fields cannot be trusted.
    let Some(template) = manifest.at(&["spec", "template"]) else {
        return;
    };

    let replicas = manifest.parsed_at(&["spec", "replicas"]).unwrap_or(1);
    workload.replicas = replicas;
    workload.strategy = Some(strategy(manifest, kind, replicas));
    workload.lacks_pods = lacks_pods(manifest, kind, replicas);
    // The API server omits `readyReplicas` when it is zero.
    let ready_replicas = manifest
        .parsed_at(&["status", "readyReplicas"])
        .unwrap_or(0);
    workload.ready_replicas = manifest
        .at(&["status", "replicas"])
        .map(|field| Fact::new(ready_replicas, field.line));

    workload.template.meta = workload.meta.clone();
    read_replacement_policy(manifest, kind, workload);
    let revision_label = workload
        .update_revision
        .as_ref()
        .map(|hash| Label::new(REVISION_LABEL, hash));
    pod::read_spec(template, &mut workload.template, revision_label);
    workload.claim_templates = manifest.read_list(&["spec", "volumeClaimTemplates"], |template| {
        claim_template(template, &workload.meta.namespace)
    });
    // A template replaces the pod's volume of the same name.
    for mount in &mut workload.template.mounts {
        if (workload.claim_templates.iter()).any(|it| it.meta.name == mount.volume) {
            mount.source = MountSource::ClaimTemplate;
        }
    }
}

pub(super) fn read_cron_job(manifest: &YamlNode<'_>, workload: &mut Workload) {
    read_meta(manifest, &mut workload.meta);
    if let Some(template) = manifest.at(&["spec", "jobTemplate", "spec", "template"]) {
        workload.template.meta = workload.meta.clone();
        pod::read_spec(template, &mut workload.template, None);
    }
}

/// Returns the update strategy, with percentages resolved against `replicas`.
fn strategy(manifest: &YamlNode<'_>, kind: Kind, replicas: u32) -> WorkloadKind {
    if kind == Kind::StatefulSet {
        return WorkloadKind::StatefulSet;
    }
    if manifest.text_at(&["spec", "strategy", "type"]) == Some("Recreate") {
        return WorkloadKind::Recreate;
    }
    let limit = |key| {
        let limit = manifest.parsed_at(&["spec", "strategy", "rollingUpdate", key]);
        limit.unwrap_or(DEFAULT_ROLLING_UPDATE_LIMIT)
    };
    // `maxSurge` is rounded up and `maxUnavailable` down, but they cannot both be zero.
    let max_surge = limit("maxSurge").round_up(replicas);
    let max_unavailable = limit("maxUnavailable").round_down(replicas);
    WorkloadKind::RollingUpdate {
        max_surge,
        max_unavailable: if max_surge == 0 {
            max_unavailable.max(1)
        } else {
            max_unavailable
        },
    }
}

/// Whether the status shows fewer pods than desired.
fn lacks_pods(manifest: &YamlNode<'_>, kind: Kind, replicas: u32) -> bool {
    let Some(status) = manifest.at(&["status"]) else {
        return false;
    };
    let count = |key| status.parsed_at(&[key]).unwrap_or(0_u32);
    match kind {
        Kind::DaemonSet => count("currentNumberScheduled") < count("desiredNumberScheduled"),
        Kind::Job => {
            // A Job has a true condition once it is suspended, complete or failed.
            let is_stopped = status
                .list_at(&["conditions"])
                .iter()
                .any(|condition| condition.text_at(&["status"]) == Some("True"));
            let parallelism = manifest.parsed_at(&["spec", "parallelism"]).unwrap_or(1);
            let desired = match manifest.parsed_at::<u32>(&["spec", "completions"]) {
                Some(completions) => completions
                    .saturating_sub(count("succeeded"))
                    .min(parallelism),
                // Without `completions`, no pod is created once any has succeeded.
                None if count("succeeded") > 0 => 0,
                None => parallelism,
            };
            !is_stopped && count("active") < desired
        }
        _ => count("replicas") < replicas,
    }
}

/// Reads the fields that decide whether, when and from which template a pod is replaced.
fn read_replacement_policy(manifest: &YamlNode<'_>, kind: Kind, workload: &mut Workload) {
    let partition = manifest.parsed_at(&["spec", "updateStrategy", "rollingUpdate", "partition"]);
    workload.stateful = StatefulSetPolicy {
        start_ordinal: manifest
            .parsed_at(&["spec", "ordinals", "start"])
            .unwrap_or(0),
        parallel: manifest.text_at(&["spec", "podManagementPolicy"]) == Some("Parallel"),
        on_delete: manifest.text_at(&["spec", "updateStrategy", "type"]) == Some("OnDelete"),
        partition: partition.unwrap_or(0),
    };
    workload.current_revision = manifest.parsed_at(&["status", "currentRevision"]);
    workload.update_revision = manifest.parsed_at(&["status", "updateRevision"]);
    workload.paused = manifest.bool_at(&["spec", "paused"]) == Some(true);
    workload.min_ready_seconds = manifest
        .parsed_at(&["spec", "minReadySeconds"])
        .unwrap_or(0);
    workload.job = (kind == Kind::Job).then(|| JobPolicy::read(manifest));

    let mut unmodeled = unmodeled_fields(kind, manifest);
    // Without a partition, the revision of a recreated pod depends on `status.currentReplicas` at
    // the time when it is recreated.
    if workload.current_revision != workload.update_revision
        && partition.is_none()
        && !workload.stateful.on_delete
    {
        unmodeled.push("spec.updateStrategy".into());
    }
    if workload.meta.deletion_requested_at.is_some() {
        unmodeled.push("metadata.deletionTimestamp".into());
    }
    workload.meta.unmodeled = unmodeled;
}

/// Parses an entry of `volumeClaimTemplates`.
fn claim_template(template: &YamlNode<'_>, namespace: &str) -> Option<Claim> {
    let mut claim = Claim::default();
    claim.meta.namespace = namespace.into();
    claim.meta.name = template.text_at(&["metadata", "name"])?.into();
    read_claim(template, &mut claim);
    Some(claim)
}
