//! Parses, defaults and validates manifests, and converts them for the model.
//!
//! Source: Kubernetes v1.34 `pkg/apis/{apps,core,storage}`. Only the fields that concern storage
//! and scheduling are validated.

use crate::error::{Error, Result, check_size};
use crate::json::JsonExt;
use crate::kind::{Key, Kind, Update, dotted};
use crate::limits;
use json_patch::PatchOperation;
use serde_json::{Value, json};
use std::sync::Arc;
use tsunagu_convert::Index;
use tsunagu_convert::manifests::environment::Environment;
use tsunagu_convert::manifests::release::{Release, Resource};
use tsunagu_model::cluster::{DisruptionBudget, Quantity, WorkloadSpec, World};
use tsunagu_model::names::Name;
use tsunagu_parser::ObservedState;
use tsunagu_parser::schema::SCHEMA;
use tsunagu_parser::unapplied::{self, FieldPath, Manifest, Spec};

/// The fields that would change the outcome, as `Type.field`, and that the parser does not report
/// as unmodeled. They may have their default values.
const NOT_SIMULATED: &str = "\
    Container.volumeDevices DeploymentSpec.minReadySeconds DeploymentSpec.paused \
    ObjectMeta.generateName PersistentVolumeClaimSpec.volumeMode \
    PodAffinityTerm.namespaceSelector PodSpec.activeDeadlineSeconds PodSpec.priority \
    PodSpec.priorityClassName PodSpec.readinessGates PodSpec.runtimeClassName \
    PodSpec.serviceAccount PodSpec.serviceAccountName \
    RollingUpdateStatefulSetStrategy.maxUnavailable StatefulSetSpec.minReadySeconds Volume.csi \
    Volume.ephemeral";

/// The values of the enumerations that the parser does not validate.
const ENUMERATIONS: [(&str, &[&str]); 6] = [
    (
        "persistentVolumeReclaimPolicy",
        &["Delete", "Recycle", "Retain"],
    ),
    ("podManagementPolicy", &["OrderedReady", "Parallel"]),
    ("reclaimPolicy", &["Delete", "Retain"]),
    (
        "unhealthyPodEvictionPolicy",
        &["AlwaysAllow", "IfHealthyBudget"],
    ),
    ("whenDeleted", &["Delete", "Retain"]),
    ("whenScaled", &["Delete", "Retain"]),
];

/// Returns the objects in a file. `namespace` is the argument of `-n`.
pub(crate) fn parse_manifests(
    file: &str,
    text: &str,
    namespace: Option<&str>,
) -> Result<Vec<(Key, Value)>> {
    // This parser knows the line of each field, but not the types of scalars.
    let parsed = unapplied::parse(file, text);
    if let Some(error) = parsed.errors.first() {
        return Err(Error::client(error));
    }
    let documents: Vec<Value> = serde_saphyr::from_multiple(text)
        .map_err(|error| Error::client(format!("{file}: {error}")))?;
    let values = documents
        .into_iter()
        .flat_map(|document| match document.text("/kind") {
            "List" => document.items("/items").to_vec(),
            _ => vec![document],
        });
    let mut objects = Vec::new();
    for (mut value, manifest) in values.filter(|it| !it.is_null()).zip(&parsed.manifests) {
        let error = |field: &FieldPath, reason: &str| {
            Error::client(format!("{file}:{}: {reason}", manifest.line_of(field)))
        };
        let (kind, version) = (value.text("/kind"), value.text("/apiVersion"));
        if kind.is_empty() || version.is_empty() {
            return Err(error(&"kind".into(), "apiVersion and kind must be set"));
        }
        let kind: Kind = kind
            .parse()
            .map_err(|_| Error::not_simulated(format!("kind: {kind}")))?;
        if version != kind.api_version() {
            let reason = format!("no matches for kind \"{kind}\" in version \"{version}\"");
            return Err(error(&"apiVersion".into(), &reason));
        }
        let own = Some(manifest.namespace()).filter(|own| !own.is_empty());
        if let Some((own, flag)) = own.zip(namespace).filter(|(own, flag)| own != flag) {
            return Err(Error::client(format!(
                "the namespace from the provided object \"{own}\" does not match the namespace \"{flag}\"."
            )));
        }
        let key = kind.key(own.or(namespace).unwrap_or("default"), manifest.name());
        if let Some(field) = remove_unknown_fields(&key, &mut value)?.first() {
            return Err(error(field, &format!("unknown field \"{field}\"")));
        }
        if let Spec::Invalid(field, reason) = &manifest.spec {
            return Err(error(field, reason));
        }
        objects.push((key, value));
    }
    Ok(objects)
}

/// Checks a manifest against the schema, and returns the fields that it had to remove.
pub(crate) fn remove_unknown_fields(key: &Key, manifest: &mut Value) -> Result<Vec<FieldPath>> {
    check_size(key, manifest.to_string().len(), limits::OBJECT_BYTES)?;
    visit(key, manifest, &key.kind.to_string(), &FieldPath::default())
}

fn visit(
    key: &Key,
    value: &mut Value,
    type_name: &str,
    path: &FieldPath,
) -> Result<Vec<FieldPath>> {
    let item_type = type_name
        .strip_prefix('[')
        .map(|name| name.trim_end_matches(']'));
    let mut unknown = Vec::new();
    match (value, item_type, SCHEMA.get(type_name)) {
        (Value::Null, ..) | (_, None, None) => {}
        (Value::Array(items), Some(item_type), _) => {
            for (index, item) in items.iter_mut().enumerate() {
                unknown.extend(visit(key, item, item_type, &path.clone().index(index))?);
            }
        }
        (Value::Object(fields), _, Some(types)) => {
            for (name, value) in fields.iter_mut().filter(|(_, value)| !value.is_null()) {
                let path = path.clone().key(name);
                check_field(key, (type_name, name), value, &path)?;
                match types.get(name.as_str()) {
                    Some(type_name) => unknown.extend(visit(key, value, type_name, &path)?),
                    None => unknown.push(path),
                }
            }
            fields.retain(|name, _| types.contains_key(name.as_str()));
        }
        (_, Some(_), _) => return Err(key.invalid(format!("{path}: must be a list"))),
        _ => return Err(key.invalid(format!("{path}: must be a mapping"))),
    }
    Ok(unknown)
}

fn check_field(key: &Key, field: (&str, &str), value: &Value, path: &FieldPath) -> Result {
    let (_, name) = field;
    let is_listed = NOT_SIMULATED
        .split(' ')
        .any(|it| it.split_once('.') == Some(field));
    let is_default = match name {
        "serviceAccount" | "serviceAccountName" => value == "default",
        _ => value == 0 || value == false || value == "Filesystem",
    };
    // `$` starts a directive of a strategic merge patch.
    if name.starts_with('$') || (is_listed && !is_default) {
        return Err(key.not_simulated(&path.to_string()));
    }
    let is_valid = match name {
        "start" => value.as_u64().is_some_and(|it| i32::try_from(it).is_ok()),
        "replicas" | "partition" | "revisionHistoryLimit" => value.is_u64(),
        "allowVolumeExpansion" | "readOnly" => value.is_boolean(),
        "annotations" | "labels" | "matchLabels" | "nodeSelector" => value
            .as_object()
            .is_some_and(|map| map.values().all(|it| it.is_string() || it.is_null())),
        _ => ENUMERATIONS
            .iter()
            .all(|(other, values)| *other != name || values.contains(&value.text(""))),
    };
    if is_valid {
        Ok(())
    } else {
        Err(key.invalid(format!("{path}: Invalid value: {value}")))
    }
}

pub(super) fn set_identity(key: &Key, manifest: &mut Value) {
    manifest.set("/apiVersion", key.kind.api_version());
    manifest.set("/kind", key.kind.to_string());
    manifest.set("/metadata/name", key.name.as_str());
    let namespace = Some(key.namespace.as_str()).filter(|it| !it.is_empty());
    manifest.set("/metadata/namespace", namespace);
}

/// Fills in omitted fields, and writes sizes in their canonical form.
pub(super) fn set_defaults(kind: Kind, manifest: &mut Value) {
    let default = |manifest: &mut Value, field: &str, value: &Value| {
        if manifest.at(field).is_null() {
            manifest.set(field, value.clone());
        }
    };
    for (field, value) in &kind.info().defaults {
        default(manifest, field, value);
    }
    if manifest.text("/spec/strategy/type") == "RollingUpdate" {
        for limit in ["maxSurge", "maxUnavailable"] {
            default(
                manifest,
                &format!("/spec/strategy/rollingUpdate/{limit}"),
                &json!("25%"),
            );
        }
    }
    for field in ["/spec/capacity/storage", "/spec/resources/requests/storage"] {
        if let Ok(size) = Quantity::parse(manifest.text(field)) {
            manifest.set(field, size.to_string());
        }
    }
    if let Some(Value::Array(templates)) = manifest.pointer_mut("/spec/volumeClaimTemplates") {
        for template in templates {
            set_defaults(Kind::PersistentVolumeClaim, template);
        }
    }
}

/// Checks each changed field against the `updates` in `kinds.yaml`.
pub(super) fn check_update(key: &Key, old: &Value, new: &Value) -> Result {
    for change in json_patch::diff(old, new).iter() {
        let path = change.path().as_str();
        let steps = path
            .split('/')
            .map(|step| step.parse::<usize>().map_or(step, |_| "*"));
        let pattern = Vec::from_iter(steps).join("/") + "/";
        // A field sorts after its parents, so the last match is the longest.
        let mut rules = key.kind.info().updates.iter();
        let is_new = |field| matches!(change, PatchOperation::Add(_)) && field == path;
        match rules.rfind(|(field, _)| pattern.starts_with(&format!("{field}/"))) {
            Some((_, Update::Allowed)) => {}
            Some((_, Update::Forbidden(reason))) => return Err(key.invalid(reason)),
            Some((field, Update::ForbiddenOnceSet(reason))) if !is_new(field) => {
                return Err(key.invalid(reason));
            }
            _ => return Err(key.not_simulated(path)),
        }
    }
    Ok(())
}

/// Validates a defaulted manifest, and returns its counterpart in the model, if its kind has one.
pub(super) fn convert(key: &Key, value: &Value) -> Result<Option<Resource>> {
    if Name::new(&key.name).is_err() {
        return Err(key.invalid("metadata.name: Invalid value: must be a lowercase RFC 1123 name"));
    }
    if let Some(field) = key
        .kind
        .info()
        .required
        .iter()
        .find(|it| value.at(it).is_null())
    {
        return Err(key.invalid(format!("{}: Required value", dotted(field))));
    }
    let manifest = parse(key, value)?;
    let unmodeled = match &manifest.spec {
        Spec::Invalid(_, reason) => return Err(key.invalid(reason)),
        Spec::Claim(claim) => claim.meta.unmodeled.first(),
        Spec::Class(class) => class.meta.unmodeled.first(),
        Spec::Volume(volume) => {
            check_volume(key, &value["spec"])?;
            volume
                .meta
                .unmodeled
                .iter()
                .find(|it| *it != "spec.hostPath")
        }
        Spec::Workload(_, workload) => {
            check_workload(key, &value["spec"])?;
            let claims = workload
                .claim_templates
                .iter()
                .flat_map(|it| &it.meta.unmodeled);
            claims
                .chain(&workload.meta.unmodeled)
                .chain(&workload.template.constraints.unmodeled)
                .next()
        }

        Spec::Namespace
            if value
                .at("/metadata/labels/pod-security.kubernetes.io~1enforce")
                .is_string() =>
        {
            return Err(key.not_simulated("Pod Security"));
        }
        _ => None,
    };
    if let Some(field) = unmodeled {
        return Err(key.not_simulated(field));
    }
    let mut resource = release(&manifest)
        .objects
        .pop()
        .map(|object| object.resource);
    // `check` tries every feasible node, so the conversion drops a pod's preferences.
    if let Spec::Workload(_, workload) = &manifest.spec
        && let Some(
            Resource::Pods(_, template, _) | Resource::Workload(WorkloadSpec { template, .. }),
        ) = &mut resource
    {
        let preferred = &workload.template.constraints.scheduling.preferred_nodes;
        Arc::make_mut(&mut template.scheduling).preferred_nodes = preferred.clone();
    }
    Ok(resource)
}

fn check_volume(key: &Key, spec: &Value) -> Result {
    if spec["persistentVolumeReclaimPolicy"] == "Recycle" {
        return Err(key.not_simulated("persistentVolumeReclaimPolicy: Recycle"));
    }
    // A volume source is a field whose type has that suffix.
    let sources = SCHEMA["PersistentVolumeSpec"]
        .iter()
        .filter(|(name, type_name)| type_name.ends_with("VolumeSource") && !spec[name].is_null());
    if sources.count() != 1 {
        return Err(key.invalid("spec: Required value: must specify exactly 1 volume type"));
    }
    if !spec["local"].is_null() && spec["nodeAffinity"].is_null() {
        return Err(
            key.invalid("spec.nodeAffinity: Required value: Local volume requires node affinity")
        );
    }
    Ok(())
}

/// Validates the spec of a pod, Deployment or StatefulSet.
fn check_workload(key: &Key, spec: &Value) -> Result {
    let (pod, path) = match key.kind {
        Kind::Pod => (spec, "spec"),
        _ => (spec.at("/template/spec"), "spec.template.spec"),
    };
    let require = |is_valid: bool, reason: &str| {
        if is_valid {
            Ok(())
        } else {
            Err(key.invalid(reason))
        }
    };
    let volumes = pod.items("/volumes").iter().map(|it| it.text("/name"));
    let templates = spec.items("/volumeClaimTemplates").iter();
    let names = Vec::from_iter(volumes.chain(templates.map(|it| it.text("/metadata/name"))));
    let has_one_source = |volume: &Value| volume.as_object().is_none_or(|it| it.len() <= 2);
    require(
        pod.items("/volumes").iter().all(has_one_source),
        &format!("{path}.volumes: Forbidden: may not specify more than 1 volume type"),
    )?;
    require(
        key.kind == Kind::Pod || matches!(pod.text("/restartPolicy"), "" | "Always"),
        &format!("{path}.restartPolicy: Unsupported value: must be \"Always\""),
    )?;
    let containers = pod.items("/containers");
    require(
        !containers.is_empty(),
        &format!("{path}.containers: Required value"),
    )?;
    for (index, container) in containers.iter().enumerate() {
        let path = format!("{path}.containers[{index}]");
        for field in ["name", "image"] {
            require(
                container[field].is_string(),
                &format!("{path}.{field}: Required value"),
            )?;
        }
        for (index, mount) in container.items("/volumeMounts").iter().enumerate() {
            let name = mount.text("/name");
            let reason = format!("{path}.volumeMounts[{index}].name: Not found: \"{name}\"");
            require(names.contains(&name), &reason)?;
        }
    }
    if !spec.items("/selector/matchExpressions").is_empty() {
        return Err(key.not_simulated("spec.selector.matchExpressions"));
    }
    let labels = spec.at("/template/metadata/labels");
    let selector = spec
        .at("/selector/matchLabels")
        .as_object()
        .filter(|it| !it.is_empty());
    require(
        key.kind == Kind::Pod
            || selector.is_some_and(|it| it.iter().all(|(key, value)| labels[key] == *value)),
        "spec.template.metadata.labels: Invalid value: `selector` does not match template `labels`",
    )?;
    for field in ["strategy", "updateStrategy"] {
        let (strategy, limits) = (spec[field].text("/type"), &spec[field]["rollingUpdate"]);
        let path = format!("spec.{field}.rollingUpdate");
        require(
            strategy == "RollingUpdate" || limits.is_null(),
            &format!(
                "{path}: Forbidden: may not be specified when strategy `type` is '{strategy}'"
            ),
        )?;
        let is_zero = |limit| limits[limit] == 0 || limits[limit] == "0%";
        require(
            !(is_zero("maxSurge") && is_zero("maxUnavailable")),
            &format!("{path}.maxUnavailable: Invalid value: may not be 0 when `maxSurge` is 0"),
        )?;
    }
    Ok(())
}

/// Converts a PodDisruptionBudget for the current replica counts.
pub(super) fn budget(key: &Key, value: &Value, world: &World) -> Option<DisruptionBudget> {
    let manifest = parse(key, value).ok()?;
    let (_, budget) = release(&manifest).budgets(world).pop()?;
    Some(budget)
}

fn parse(key: &Key, value: &Value) -> Result<Manifest> {
    let mut parsed = unapplied::parse("", &value.to_string());
    let reason = parsed.errors.pop().map(|error| error.message);
    parsed
        .manifests
        .pop()
        .ok_or_else(|| key.invalid(reason.unwrap_or_default()))
}

fn release(manifest: &Manifest) -> Release<'_> {
    let empty = ObservedState::default();
    Release::new(
        &[manifest],
        &Environment {
            index: Index::new(&empty),
            is_assumed: true,
        },
    )
}
