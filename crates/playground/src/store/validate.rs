//! Parses, defaults and validates manifests.
//!
//! Source: Kubernetes v1.34 `pkg/apis/{apps,batch,core,storage}`. Only the fields that concern
//! storage, scheduling and the commands of containers are validated.

use super::kind::{Update, dotted};
use super::{Key, Kind, Object, SYSTEM_FIELDS, Store, Verb, selects};
use crate::error::{Error, Result, check_size};
use crate::json::JsonExt;
use crate::limits;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use json_patch::PatchOperation;
use serde_json::{Value, json};
use tsunagu_model::cluster::{Quantity, Taint};
use tsunagu_model::names::Name;
use tsunagu_parser::schema::SCHEMA;
use tsunagu_parser::unapplied::{self, FieldPath, Spec};
use tsunagu_printer::yaml::remove_nulls;

/// The values of the enumerations that the parser does not validate.
const ENUMERATIONS: [(&str, &[&str]); 8] = [
    (
        "mountPropagation",
        &["Bidirectional", "HostToContainer", "None"],
    ),
    (
        "persistentVolumeReclaimPolicy",
        &["Delete", "Recycle", "Retain"],
    ),
    ("podManagementPolicy", &["OrderedReady", "Parallel"]),
    ("reclaimPolicy", &["Delete", "Retain"]),
    (
        "restartPolicy",
        &[
            "Always",
            "Never",
            "OnFailure",
            "NotRequired",
            "RestartContainer",
        ],
    ),
    (
        "unhealthyPodEvictionPolicy",
        &["AlwaysAllow", "IfHealthyBudget"],
    ),
    ("whenDeleted", &["Delete", "Retain"]),
    ("whenScaled", &["Delete", "Retain"]),
];

/// The in-tree disks, each with the field of its ID and the CSI driver that has replaced it.
pub(crate) const MIGRATED_DISKS: [(&str, &str, &str); 4] = [
    ("awsElasticBlockStore", "volumeID", "ebs.csi.aws.com"),
    ("azureDisk", "diskURI", "disk.csi.azure.com"),
    ("cinder", "volumeID", "cinder.csi.openstack.org"),
    ("gcePersistentDisk", "pdName", "pd.csi.storage.gke.io"),
];

/// The annotation in which `kubectl apply` keeps the manifest.
pub(crate) const LAST_APPLIED: &str =
    "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration";

/// The lists of containers in the spec of a pod, in the order in which they start.
pub(crate) const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];

/// Returns the containers in the spec of a pod, in the order in which they start.
pub(crate) fn containers(pod: &Value) -> impl Iterator<Item = &Value> {
    CONTAINER_LISTS.iter().flat_map(|list| pod[list].items(""))
}

/// Returns the name of an image without its registry, and its tag or digest.
pub(crate) fn parse_image(image: &str) -> (&str, &str) {
    let name = image.rsplit('/').next().unwrap_or_default();
    name.split_once([':', '@']).unwrap_or((name, ""))
}

/// Returns the CSI source in the spec of a PV, or the one to which Kubernetes migrates its disk.
pub(crate) fn csi_source(spec: &Value) -> Option<Value> {
    let migrated = MIGRATED_DISKS.iter().find(|it| spec[it.0].is_object());
    let Some((field, handle, driver)) = migrated else {
        return spec.get("csi").cloned();
    };
    let disk = &spec[field];
    let id = disk[handle].text("");
    let id = id
        .strip_prefix("aws://")
        .and_then(|it| it.rsplit('/').next())
        .unwrap_or(id);
    Some(
        json!({"driver": driver, "volumeHandle": id, "fsType": disk["fsType"], "readOnly": disk["readOnly"] == true}),
    )
}

/// Returns the objects in a file. `namespace` is the argument of `-n`.
pub(crate) fn parse_manifests(
    file: &str,
    text: &str,
    namespace: Option<&str>,
    default_namespace: &str,
) -> Result<Vec<(Key, Value)>> {
    // The manifests know the line of each field, and what is invalid for storage.
    let parsed = unapplied::parse(file, text);
    if let Some(error) = parsed.errors.first() {
        return Err(Error::client(error));
    }
    let documents = tsunagu_parser::json::parse(text)
        .map_err(|error| Error::client(format!("{file}: {error}")))?;
    let values = documents
        .into_iter()
        .map(|document| document.value)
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
        let kind = Kind::new(kind)
            .ok_or_else(|| Kind::unknown(kind, version, |it| error(&"kind".into(), it)))?;
        if version != kind.info().api_version {
            let reason = format!(
                "no matches for kind \"{}\" in version \"{version}\"",
                kind.name()
            );
            return Err(error(&"apiVersion".into(), &reason));
        }
        let own = Some(value.text("/metadata/namespace"))
            .filter(|own| !own.is_empty() && kind.is_namespaced());
        if let Some((own, flag)) = own.zip(namespace).filter(|(own, flag)| own != flag) {
            return Err(Error::client(format!(
                "the namespace from the provided object \"{own}\" does not match the \
                 namespace \"{flag}\"."
            )));
        }
        let key = kind.key(
            own.or(namespace).unwrap_or(default_namespace),
            value.text("/metadata/name"),
        );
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
    if !manifest.is_object() {
        return Err(key.invalid("must be a mapping"));
    }
    let mut unknown = visit(key, manifest, key.kind.name(), &FieldPath::default())?;
    unknown.extend(visit(
        key,
        &mut manifest["metadata"],
        "ObjectMeta",
        &"metadata".into(),
    )?);
    // The schema has no custom kinds.
    if key.kind.info().is_custom
        && let Some(Value::Object(spec)) = manifest.get_mut("spec")
    {
        for (name, value) in spec.iter_mut().filter(|it| !it.1.is_null()) {
            let path = FieldPath::from("spec").key(name);
            check_field(key, name, value, &path)?;
            if name == "podTemplate" {
                unknown.extend(visit(key, value, "PodTemplateSpec", &path)?);
            }
        }
    }
    Ok(unknown)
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
                check_field(key, name, value, &path)?;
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

fn check_field(key: &Key, name: &str, value: &Value, path: &FieldPath) -> Result {
    let is_valid = match name {
        "start" | "runAsUser" | "runAsGroup" | "fsGroup" | "defaultMode" | "mode" => {
            value.as_u64().is_some_and(|it| i32::try_from(it).is_ok())
        }
        "backoffLimit"
        | "completions"
        | "parallelism"
        | "partition"
        | "replicas"
        | "revisionHistoryLimit" => value.is_u64(),
        "allowVolumeExpansion" | "readOnly" => value.is_boolean(),
        // An unquoted `n` or `on` is a Boolean.
        "name" if !value.is_string() => {
            return Err(key.invalid(format!("{path}: must be a string, not {value}. Quote it")));
        }
        "annotations" | "labels" | "matchLabels" | "nodeSelector" | "parameters" => {
            is_string_map(value)
        }
        "args" | "command" | "finalizers" => value.items("").iter().all(Value::is_string),
        "env" => value
            .items("")
            .iter()
            .all(|it| it["value"].is_string() || it["value"].is_null()),
        "subPath" | "subPathExpr" => {
            !value.text("").starts_with('/') && value.text("").split('/').all(|it| it != "..")
        }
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

fn is_string_map(value: &Value) -> bool {
    value
        .as_object()
        .is_some_and(|map| map.values().all(|it| it.is_string() || it.is_null()))
}

impl Store {
    /// Validates a request to create an object, and returns the object without its UID.
    pub(crate) fn check_create(&self, key: &Key, mut manifest: Value) -> Result<Object> {
        let prefix = manifest.text("/metadata/generateName");
        let key = &match &*key.name {
            "" if !prefix.is_empty() => self.generate_name(key, prefix),
            _ => key.clone(),
        };
        self.require(key.kind)?;
        key.kind.require(Verb::Create)?;
        let namespace = Kind::NAMESPACE.key("", &key.namespace);
        if key.kind.is_namespaced()
            && self
                .get(&namespace)
                .ok_or_else(|| namespace.not_found())?
                .is_terminating()
        {
            return Err(key.error(
                "Forbidden",
                "is forbidden: its namespace is being terminated",
            ));
        }
        for field in SYSTEM_FIELDS {
            manifest.set(field, Value::Null);
        }
        normalize(key, &mut manifest);
        check(key, &manifest)?;
        if self.get(key).is_some() {
            return Err(key.error("AlreadyExists", "already exists"));
        }
        Ok(Object::new(key.clone(), manifest))
    }

    /// Validates a request to replace an object, and returns the new version.
    pub(crate) fn check_update(&self, key: &Key, mut manifest: Value) -> Result<Object> {
        key.kind.require(Verb::Update)?;
        let old = self.get(key).ok_or_else(|| key.not_found())?;
        if manifest.text("/metadata/name") != &*key.name {
            return Err(key.invalid("metadata.name: field is immutable"));
        }
        if ["/metadata/uid", "/metadata/resourceVersion"]
            .iter()
            .any(|it| ![old.text(it), ""].contains(&manifest.text(it)))
        {
            return Err(Error::server(
                "Conflict",
                format!(
                    "Operation cannot be fulfilled on {} \"{}\": the object has been modified; \
                     please apply your changes to the latest version and try again",
                    key.kind.plural(),
                    key.name
                ),
            ));
        }
        remove_unknown_fields(key, &mut manifest)?;
        for field in SYSTEM_FIELDS {
            manifest.set(field, old.at(field).clone());
        }
        manifest.set_default("/spec/clusterIP", old.at("/spec/clusterIP").clone());
        normalize(key, &mut manifest);
        check(key, &manifest)?;
        check_changes(old, &manifest)?;
        Ok(Object::new(key.clone(), manifest))
    }
}

/// Gives a manifest the form in which it is stored, with its name and its defaults.
pub(crate) fn normalize(key: &Key, manifest: &mut Value) {
    let info = key.kind.info();
    remove_nulls(manifest);
    manifest.set("/apiVersion", info.api_version.as_str());
    manifest.set("/kind", key.kind.name());
    manifest.set("/metadata/name", &*key.name);
    manifest.set(
        "/metadata/namespace",
        key.kind.is_namespaced().then_some(&*key.namespace),
    );
    if let Some(Value::Object(metadata)) = manifest.get_mut("metadata") {
        metadata.retain(|name, value| {
            name != "managedFields" && *value != json!([]) && *value != json!({})
        });
    }
    for (field, value) in &info.defaults {
        match field.split_once("/*") {
            Some((list, field)) => {
                items_mut(manifest, list).for_each(|item| item.set_default(field, value.clone()))
            }
            None => manifest.set_default(field, value.clone()),
        }
    }
    if let Some(pod) = info
        .pod_spec
        .as_ref()
        .and_then(|it| manifest.pointer_mut(it))
    {
        set_pod_defaults(pod);
    }
    items_mut(manifest, "/spec/volumeClaimTemplates").for_each(canonicalize_size);
    canonicalize_size(manifest);
    match key.kind {
        Kind::POD => {
            add_default_tolerations(manifest);
            manifest.set_default("/status/qosClass", qos_class(&manifest["spec"]));
        }
        Kind::DEPLOYMENT if manifest.text("/spec/strategy/type") == "RollingUpdate" => {
            manifest.set_default("/spec/strategy/rollingUpdate/maxSurge", "25%");
            manifest.set_default("/spec/strategy/rollingUpdate/maxUnavailable", "25%");
        }
        Kind::JOB => {
            manifest.set_default(
                "/spec/completions",
                manifest.at("/spec/parallelism").is_null().then_some(1),
            );
            manifest.set_default("/spec/parallelism", 1);
            for label in ["batch.kubernetes.io~1job-name", "job-name"] {
                manifest.set(
                    &format!("/spec/template/metadata/labels/{label}"),
                    &*key.name,
                );
            }
            let labels = manifest.at("/spec/template/metadata/labels").clone();
            manifest.set_default("/metadata/labels", labels);
        }
        Kind::SERVICE => items_mut(manifest, "/spec/ports")
            .for_each(|port| port.set_default("/targetPort", port["port"].clone())),
        Kind::SECRET if is_string_map(&manifest["stringData"]) => {
            let encoded = manifest
                .fields("/stringData")
                .map(|(name, it)| (name.clone(), STANDARD.encode(it.text(""))));
            let patch = json!({"data": Value::from_iter(encoded), "stringData": null});
            json_patch::merge(manifest, &patch);
        }
        _ => {}
    }
}

pub(crate) fn items_mut<'v>(
    manifest: &'v mut Value,
    list: &str,
) -> impl Iterator<Item = &'v mut Value> + use<'v> {
    manifest
        .pointer_mut(list)
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten()
}

fn canonicalize_size(manifest: &mut Value) {
    for field in ["/spec/capacity/storage", "/spec/resources/requests/storage"] {
        if let Ok(size) = Quantity::parse(manifest.text(field)) {
            manifest.set(field, size.to_string());
        }
    }
}

fn set_pod_defaults(pod: &mut Value) {
    pod.set_default("/dnsPolicy", "ClusterFirst");
    pod.set_default("/restartPolicy", "Always");
    pod.set_default("/schedulerName", "default-scheduler");
    pod.set_default("/securityContext", json!({}));
    pod.set_default("/terminationGracePeriodSeconds", 30);
    for list in CONTAINER_LISTS {
        for container in items_mut(pod, &format!("/{list}")) {
            let is_latest = ["", "latest"].contains(&parse_image(container.text("/image")).1);
            container.set_default(
                "/imagePullPolicy",
                if is_latest { "Always" } else { "IfNotPresent" },
            );
            container.set_default("/resources", json!({}));
            container.set_default("/terminationMessagePath", "/dev/termination-log");
            container.set_default("/terminationMessagePolicy", "File");
            items_mut(container, "/ports").for_each(|port| port.set_default("/protocol", "TCP"));
        }
    }
    for volume in items_mut(pod, "/volumes") {
        if volume.fields("").count() == 1 {
            volume.set_default("/emptyDir", json!({}));
        }
        for source in ["configMap", "downwardAPI", "projected", "secret"] {
            if let Some(source) = volume.get_mut(source) {
                source.set_default("/defaultMode", 0o644);
            }
        }
    }
}

fn qos_class(pod: &Value) -> &'static str {
    let amounts = containers(pod).flat_map(|it| {
        ["cpu", "memory"]
            .map(|name| ["requests", "limits"].map(|field| &it["resources"][field][name]))
    });
    let amounts = Vec::from_iter(amounts);
    if amounts.iter().flatten().all(|it| it.is_null()) {
        "BestEffort"
    } else if amounts
        .iter()
        .all(|[request, limit]| !limit.is_null() && (request.is_null() || request == limit))
    {
        "Guaranteed"
    } else {
        "Burstable"
    }
}

fn add_default_tolerations(pod: &mut Value) {
    let mut tolerations = pod.items("/spec/tolerations").to_vec();
    for key in [Taint::NOT_READY, Taint::UNREACHABLE] {
        if !tolerations.iter().any(|it| {
            [key, ""].contains(&it.text("/key")) && ["NoExecute", ""].contains(&it.text("/effect"))
        }) {
            tolerations.push(json!({
                "effect": "NoExecute",
                "key": key,
                "operator": "Exists",
                "tolerationSeconds": 300,
            }));
        }
    }
    pod.set("/spec/tolerations", tolerations);
}

/// Checks each changed field against the `updates` in `kinds.yaml`.
fn check_changes(old: &Object, new: &Value) -> Result {
    let key = &old.key;
    if old.is_terminating()
        && !new
            .items("/metadata/finalizers")
            .iter()
            .all(|it| old.has_finalizer(it.text("")))
    {
        return Err(key.invalid(
            "metadata.finalizers: Forbidden: no new finalizers can be added if the object is \
             being deleted",
        ));
    }
    if old["immutable"] == true && ["data", "immutable"].iter().any(|it| old[it] != new[it]) {
        return Err(key.invalid("data: Forbidden: field is immutable when `immutable` is set"));
    }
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
            Some((_, Update::NotSimulated)) => return Err(key.not_simulated(path)),
            Some((_, Update::Forbidden(reason))) => return Err(key.invalid(reason)),
            Some((field, Update::ForbiddenOnceSet(reason))) if !is_new(field) => {
                return Err(key.invalid(reason));
            }
            _ => {}
        }
    }
    Ok(())
}

/// Validates a normalized manifest.
fn check(key: &Key, manifest: &Value) -> Result {
    let info = key.kind.info();
    let require = |is_valid: bool, reason: &str| {
        if is_valid {
            Ok(())
        } else {
            Err(key.invalid(reason))
        }
    };
    require(
        Name::new(&key.name).is_ok()
            || (info.api_version.starts_with("rbac") && !key.name.is_empty()),
        "metadata.name: Invalid value: must be a lowercase RFC 1123 name",
    )?;
    for field in &info.required {
        require(
            !manifest.at(field).is_null(),
            &format!("{}: Required value", dotted(field)),
        )?;
    }
    for field in ["data", "stringData"]
        .map(|it| (it, &manifest[it]))
        .iter()
        .filter(|it| !it.1.is_null())
    {
        let is_name = |name: &String| {
            !name.starts_with("..")
                && name
                    .chars()
                    .all(|it| it.is_ascii_alphanumeric() || "-._".contains(it))
        };
        require(
            is_string_map(field.1),
            &format!("{}: Invalid value: every value must be a string", field.0),
        )?;
        require(
            field.1.fields("").all(|it| is_name(it.0)),
            "data: Invalid value: a key must consist of alphanumeric characters, '-', '_' or '.'",
        )?;
    }
    let spec = &manifest["spec"];
    match key.kind {
        Kind::SECRET => require(
            manifest
                .fields("/data")
                .all(|it| STANDARD.decode(it.1.text("")).is_ok()),
            "data: illegal base64 data",
        ),
        Kind::VOLUME => {
            // A volume source is a field whose type has that suffix.
            let sources = SCHEMA["PersistentVolumeSpec"]
                .iter()
                .filter(|(name, type_name)| {
                    type_name.ends_with("VolumeSource") && !spec[name].is_null()
                });
            require(
                sources.count() == 1,
                "spec: Required value: must specify exactly 1 volume type",
            )?;
            require(
                spec["local"].is_null() || !spec["nodeAffinity"].is_null(),
                "spec.nodeAffinity: Required value: Local volume requires node affinity",
            )
        }
        _ => info.pod_spec.as_ref().map_or(Ok(()), |path| {
            check_workload(key.kind, spec, manifest.at(path), &dotted(path), require)
        }),
    }
}

/// Validates an object with the spec `spec`, which has the spec of a pod at `path`.
fn check_workload(
    kind: Kind,
    spec: &Value,
    pod: &Value,
    path: &str,
    require: impl Fn(bool, &str) -> Result,
) -> Result {
    let is_workload = kind.is_workload() || kind == Kind::DAEMON_SET || kind == Kind::REPLICA_SET;
    let volumes = pod.items("/volumes").iter().map(|it| it.text("/name"));
    let templates = spec.items("/volumeClaimTemplates").iter();
    let names = Vec::from_iter(
        volumes
            .clone()
            .chain(templates.map(|it| it.text("/metadata/name"))),
    );
    require(
        pod.items("/volumes")
            .iter()
            .all(|volume| volume.fields("").count() <= 2),
        &format!("{path}.volumes: Forbidden: may not specify more than 1 volume type"),
    )?;
    require(
        pod["activeDeadlineSeconds"].is_null() || !is_workload,
        &format!("{path}.activeDeadlineSeconds: Forbidden: not supported in this kind"),
    )?;
    let restarts = pod["restartPolicy"] == "Always";
    require(
        restarts || !is_workload,
        &format!("{path}.restartPolicy: Unsupported value: must be \"Always\""),
    )?;
    require(
        !restarts || kind != Kind::JOB,
        &format!("{path}.restartPolicy: Required value: valid values: \"OnFailure\", \"Never\""),
    )?;
    require(
        !pod.items("/containers").is_empty(),
        &format!("{path}.containers: Required value"),
    )?;
    let require_unique = |path: &str, mut values: Vec<&str>| {
        values.sort_unstable();
        values.windows(2).try_for_each(|pair| {
            require(
                pair[0] != pair[1],
                &format!("{path}: Duplicate value: \"{}\"", pair[0]),
            )
        })
    };
    require_unique(&format!("{path}.volumes"), volumes.collect())?;
    require_unique(
        &format!("{path}.containers"),
        containers(pod).map(|it| it.text("/name")).collect(),
    )?;
    for list in CONTAINER_LISTS {
        for (index, container) in pod[list].items("").iter().enumerate() {
            let path = format!("{path}.{list}[{index}]");
            for field in ["name", "image"] {
                require(
                    container[field].is_string(),
                    &format!("{path}.{field}: Required value"),
                )?;
            }
            for (list, target) in [
                ("volumeMounts", "mountPath"),
                ("volumeDevices", "devicePath"),
            ] {
                let mounts = container[list].items("");
                for (index, mount) in mounts.iter().enumerate() {
                    let path = format!("{path}.{list}[{index}]");
                    let name = mount.text("/name");
                    require(
                        names.contains(&name),
                        &format!("{path}.name: Not found: \"{name}\""),
                    )?;
                    require(
                        mount[target].is_string(),
                        &format!("{path}.{target}: Required value"),
                    )?;
                    require(
                        mount["mountPropagation"] != "Bidirectional"
                            || container.at("/securityContext/privileged") == true,
                        &format!(
                            "{path}.mountPropagation: Forbidden: Bidirectional mount propagation \
                             is available only to privileged containers"
                        ),
                    )?;
                }
                require_unique(
                    &format!("{path}.{list}"),
                    mounts.iter().map(|it| it[target].text("")).collect(),
                )?;
            }
        }
    }
    require(
        !is_workload
            || (spec["selector"].fields("").any(|it| *it.1 != json!({}))
                && selects(&spec["selector"], &spec["template"])),
        "spec.template.metadata.labels: Invalid value: `selector` does not match template `labels`",
    )?;
    for field in ["strategy", "updateStrategy"] {
        let strategy = spec[field].text("/type");
        let limits = &spec[field]["rollingUpdate"];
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
