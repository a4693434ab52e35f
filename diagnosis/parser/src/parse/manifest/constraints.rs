//! Reads the constraints of a pod or pod template.

use super::allowlist::{self, any_at};
use super::pod_security;
use crate::observed::{Constraints, Kind};
use crate::syntax::tree::YamlNode;
use tsunagu_manifests::pod::PodConstraints;
use tsunagu_model::cluster::Label;

impl Constraints {
    /// Reads a pod or pod template. `extra_label` is a label that the controller adds to the pods
    /// that it creates.
    pub(super) fn read(
        pod: &YamlNode<'_>,
        namespace: &str,
        extra_label: Option<Label>,
    ) -> Constraints {
        let Some(spec) = pod.at(&["spec"]) else {
            return Constraints::default();
        };
        let simulated = PodConstraints::read(pod, namespace, extra_label);
        let volumes = spec.list_at(&["volumes"]);
        let mut unmodeled = allowlist::unmodeled_fields(Kind::Pod, pod);
        unmodeled.extend(simulated.unmodeled);

        let [baseline_violation, restricted_violation] = pod_security::violations(pod, spec);
        Constraints {
            from_manifest: true,
            scheduling: simulated.scheduling.into(),
            resources: simulated.resources,
            priority: spec.parsed_at(&["priority"]).unwrap_or(0),
            priority_class: simulated.priority_class,
            has_runtime_class: spec.text_at(&["runtimeClassName"]).is_some(),
            has_limit_range_defaults: pod
                .at(&["metadata", "annotations", "kubernetes.io/limit-ranger"])
                .is_some(),
            edited: pod.parsed_at::<u64>(&["metadata", "generation"]) > Some(1),
            has_deadline: simulated.has_deadline,
            grace_period_seconds: simulated.grace_period_seconds,
            has_empty_dir: volumes
                .iter()
                .any(|volume| volume.at(&["emptyDir"]).is_some()),
            depends_on_host_path: volumes
                .iter()
                .any(|volume| depends_on_host_path(spec, volume)),
            inline_drivers: volumes
                .iter()
                .filter_map(|volume| volume.text_at(&["csi", "driver"]))
                .map(Into::into)
                .collect(),
            referenced_kinds: referenced_kinds(spec),
            has_csi_attacher: has_sidecar(spec, ["csi-attacher", "external-attacher"]),
            has_csi_provisioner: has_sidecar(spec, ["csi-provisioner", "external-provisioner"]),
            baseline_violation,
            restricted_violation,
            unmodeled,
        }
    }
}

/// Returns whether the name or the image of a container contains one of a sidecar's names.
fn has_sidecar(spec: &YamlNode<'_>, names: [&str; 2]) -> bool {
    let containers = spec.list_at(&["containers"]).iter();
    let mut texts = containers.flat_map(|it| [it.text_at(&["name"]), it.text_at(&["image"])]);
    texts.any(|text| text.is_some_and(|text| names.iter().any(|name| text.contains(name))))
}

/// Returns the kinds of the objects that a pod spec refers to by name, other than PVCs.
fn referenced_kinds(spec: &YamlNode<'_>) -> Vec<&'static str> {
    const PATHS: [(&str, &str); 11] = [
        ("ConfigMap", "volumes.configMap"),
        ("ConfigMap", "volumes.projected.sources.configMap"),
        ("ConfigMap", "env.valueFrom.configMapKeyRef"),
        ("ConfigMap", "envFrom.configMapRef"),
        ("Secret", "volumes.secret"),
        ("Secret", "volumes.projected.sources.secret"),
        ("Secret", "env.valueFrom.secretKeyRef"),
        ("Secret", "envFrom.secretRef"),
        ("ServiceAccount", "serviceAccountName"),
        ("PriorityClass", "priorityClassName"),
        ("RuntimeClass", "runtimeClassName"),
    ];
    // The ServiceAccount `default` is recreated if it is deleted.
    let is_named = |value: &YamlNode<'_>| value.text() != Some("default");
    let is_set = |path| {
        containers(spec)
            .chain([spec])
            .any(|node| any_at(node, path, &is_named))
    };
    let found = PATHS.into_iter().filter(|(_, path)| is_set(path));
    found.map(|(kind, _)| kind).collect()
}

/// Returns the init containers and regular containers of a pod spec.
pub(super) fn containers<'n, 't>(spec: &'n YamlNode<'t>) -> impl Iterator<Item = &'n YamlNode<'t>> {
    let init = spec.list_at(&["initContainers"]).iter();
    init.chain(spec.list_at(&["containers"]))
}

/// Whether `volume` is a `hostPath` that must already exist, or that a container can write to.
fn depends_on_host_path(spec: &YamlNode<'_>, volume: &YamlNode<'_>) -> bool {
    let Some(host_path) = volume.at(&["hostPath"]) else {
        return false;
    };
    let must_exist = host_path
        .text_at(&["type"])
        .is_some_and(|path_type| !path_type.ends_with("OrCreate"));
    let is_writable = containers(spec)
        .flat_map(|container| container.list_at(&["volumeMounts"]))
        .filter(|mount| mount.text_at(&["name"]) == volume.text_at(&["name"]))
        .any(|mount| mount.bool_at(&["readOnly"]) != Some(true));
    must_exist || is_writable
}
