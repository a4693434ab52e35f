//! Reads the typed content of a manifest that has not been applied.

use super::meta::is_custom_resource;
use super::{add_object, pod, workload};
use crate::observed::unapplied::{Autoscaler, Budget, Controller, Spec};
use crate::observed::{Kind, Object, ObservedState, Table, Workload};
use crate::syntax::tree::YamlNode;
use tsunagu_manifests::labels::optional_selector;

/// The other built-in kinds that manifests commonly have. Any kind that is not listed is treated as
/// a custom resource, so that a misspelled one does not pass unnoticed.
const OTHER_BUILT_IN_KINDS: &[&str] = &[
    "APIService",
    "ClusterRole",
    "ClusterRoleBinding",
    "ConfigMap",
    "CustomResourceDefinition",
    "EndpointSlice",
    "Endpoints",
    "Ingress",
    "IngressClass",
    "Lease",
    "LimitRange",
    "MutatingWebhookConfiguration",
    "NetworkPolicy",
    "PodSecurityPolicy",
    "PriorityClass",
    "ResourceQuota",
    "Role",
    "RoleBinding",
    "RuntimeClass",
    "Secret",
    "Service",
    "ServiceAccount",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
];

/// Reads the content of a manifest. A storage object without a name, or an autoscaler without a
/// required field, is returned as [`Spec::OtherBuiltIn`].
pub(crate) fn read_spec(manifest: &YamlNode<'_>) -> Spec {
    let Some(kind) = manifest.text_at(&["kind"]) else {
        return Spec::NotAnObject;
    };
    if is_custom_resource(manifest) {
        return Spec::Custom;
    }
    if let Ok(controller) = kind.parse() {
        return Spec::Workload(controller, read_workload(manifest, controller).into());
    }
    let spec = match kind {
        "PersistentVolumeClaim" => read(manifest, |state| state.claims).map(Spec::Claim),
        "PersistentVolume" => read(manifest, |state| state.volumes).map(Spec::Volume),
        "StorageClass" => read(manifest, |state| state.classes).map(Spec::Class),
        "CSIDriver" => read(manifest, |state| state.drivers).map(Spec::Driver),
        "Namespace" => Some(Spec::Namespace),
        "PodDisruptionBudget" => Some(Spec::Budget(read_budget(manifest))),
        "HorizontalPodAutoscaler" => read_autoscaler(manifest).map(Spec::Autoscaler),
        _ if OTHER_BUILT_IN_KINDS.contains(&kind) => None,
        _ => Some(Spec::Custom),
    };
    spec.unwrap_or(Spec::OtherBuiltIn)
}

/// Reads an object of a kind that the observed state has a table for.
fn read<T: Object>(
    manifest: &YamlNode<'_>,
    table: fn(ObservedState) -> Table<T>,
) -> Option<Box<T>> {
    let mut state = ObservedState::default();
    add_object(manifest, T::KIND, &mut state);
    table(state).into_last().map(Box::new)
}

fn read_workload(manifest: &YamlNode<'_>, controller: Controller) -> Workload {
    let mut workload = Workload::default();
    let metadata = |key| manifest.text_at(&["metadata", key]).unwrap_or_default();
    workload.meta.name = metadata("name").into();
    workload.meta.namespace = metadata("namespace").into();
    let (kind, source) = match controller {
        Controller::Pod => {
            workload.replicas = 1;
            workload.template.meta = workload.meta.clone();
            pod::read_spec(manifest, &mut workload.template, None);
            return workload;
        }
        Controller::Deployment => (Kind::Deployment, manifest),
        Controller::ReplicaSet => (Kind::ReplicaSet, manifest),
        Controller::StatefulSet => (Kind::StatefulSet, manifest),
        Controller::DaemonSet => (Kind::DaemonSet, manifest),
        Controller::Job => (Kind::Job, manifest),
        Controller::CronJob => {
            let template = manifest.at(&["spec", "jobTemplate"]);
            (Kind::Job, template.unwrap_or(manifest))
        }
    };
    workload::read_workload(source, kind, &mut workload);
    // A `volumeClaimTemplate` replaces the pod's volume of the same name.
    for volume in source.list_at(&["spec", "template", "spec", "volumes"]) {
        let name = volume.text_at(&["name"]);
        if workload
            .claim_templates
            .iter()
            .any(|template| Some(template.name()) == name)
        {
            let replaced = volume.text_at(&["persistentVolumeClaim", "claimName"]);
            let claims = workload.template.claims.get_or_insert_default();
            claims.retain(|claim| Some(claim.value.as_str()) != replaced);
        }
    }
    if kind == Kind::Job {
        let count = |key| source.parsed_at::<u32>(&["spec", key]);
        let parallelism = count("parallelism").unwrap_or(1);
        let is_suspended = manifest.bool_at(&["spec", "suspend"]) == Some(true);
        workload.replicas = if is_suspended {
            0
        } else {
            parallelism.min(count("completions").unwrap_or(parallelism))
        };
    }
    workload
}

fn read_budget(manifest: &YamlNode<'_>) -> Budget {
    Budget {
        selector: optional_selector(manifest.at(&["spec", "selector"])),
        min_available: manifest.parsed_at(&["spec", "minAvailable"]),
        max_unavailable: manifest.parsed_at(&["spec", "maxUnavailable"]),
        always_evicts_unhealthy: manifest.text_at(&["spec", "unhealthyPodEvictionPolicy"])
            == Some("AlwaysAllow"),
    }
}

fn read_autoscaler(manifest: &YamlNode<'_>) -> Option<Autoscaler> {
    let spec = manifest.at(&["spec"])?;
    Some(Autoscaler {
        target_kind: spec.parsed_at(&["scaleTargetRef", "kind"])?,
        target_name: spec.parsed_at(&["scaleTargetRef", "name"])?,
        min_replicas: spec.parsed_at(&["minReplicas"]).unwrap_or(1),
        max_replicas: spec.parsed_at(&["maxReplicas"])?,
    })
}
