//! The checks that `rules.txt` cannot express, mostly because they relate several lists or maps.

use super::rules::{Errors, compare, join};
use crate::json::{JsonExt, plain};
use crate::objects::pod::CONTAINER_LISTS;
use crate::objects::selector::selects;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::schedule::Schedule;
use crate::store::schema::Type;
use serde_json::{Value, json};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

impl Errors {
    pub(super) fn check_relations(&mut self, ty: Type, value: &Value, path: &str) {
        match ty.0 {
            "ConfigMap" => {
                for (key, _) in value
                    .fields("/data")
                    .filter(|it| value["binaryData"][it.0].is_string())
                {
                    self.invalid(
                        &format!("data[{key}]"),
                        &json!(key),
                        "duplicate of key present in binaryData",
                    );
                }
            }
            "CronJobSpec" => match Schedule::parse(value.text("/schedule")) {
                Ok(Some(_)) => {}
                Ok(None) => self.refused = Some("spec.schedule".into()),
                Err(reason) => self.invalid("spec.schedule", &value["schedule"], reason),
            },
            "DaemonSetSpec" | "DeploymentSpec" | "ReplicaSetSpec" | "StatefulSetSpec"
            | "JobSpec"
                if !selects(&value["selector"], &value["template"]) =>
            {
                self.invalid(
                    "spec.template.metadata.labels",
                    value.at("/template/metadata/labels"),
                    "`selector` does not match template `labels`",
                );
            }
            "LimitRangeItem" => self.check_limit_range(value, path),
            "PersistentVolumeClaimSpec" => self.check_claim(value, path),
            "PersistentVolumeSpec" | "Volume" => self.check_source(ty, value, path),
            "PodAffinityTerm" | "TopologySpreadConstraint" => self.check_label_keys(value, path),
            "PodSpec" => {
                let ports = value.all_containers().flat_map(|it| it.items("/ports"));
                let ports = ports.filter(|it| it["hostPort"].is_number());
                self.check_unique(
                    ports,
                    &["protocol", "hostIP", "hostPort"],
                    &join(path, "containers"),
                );
                let list = "topologySpreadConstraints";
                self.check_unique(
                    value[list].items(""),
                    &["topologyKey", "whenUnsatisfiable"],
                    &join(path, list),
                );
            }
            "ResourceQuotaSpec" => self.check_counts(value),
            "ResourceRequirements" => self.check_requests(value, path),
            "Secret" => self.check_secret(value),
            "ServiceSpec" => self.check_service(value),
            _ => {}
        }
    }

    /// Checks that no two items agree in all of `fields`.
    fn check_unique<'v>(
        &mut self,
        items: impl IntoIterator<Item = &'v Value>,
        fields: &[&str],
        path: &str,
    ) {
        let mut seen = BTreeSet::new();
        for item in items {
            let key = Vec::from_iter(
                fields
                    .iter()
                    .map(|it| item.get(it).map(plain).unwrap_or_default()),
            );
            if let Some(key) = seen.replace(key.join("/")) {
                self.add(path, format!("Duplicate value: {key:?}"));
            }
        }
    }

    /// The selector of a pod already has each of its `matchLabelKeys` once.
    fn check_label_keys(&mut self, term: &Value, path: &str) {
        let selector = &term["labelSelector"];
        let mut seen = BTreeSet::from_iter(selector.fields("/matchLabels").map(|it| &**it.0));
        let keys = selector
            .items("/matchExpressions")
            .iter()
            .map(|it| it.text("/key"));
        let repeated = BTreeSet::from_iter(keys.filter(|it| !seen.insert(it)));
        let mismatched = term
            .items("/mismatchLabelKeys")
            .iter()
            .map(|it| it.text(""))
            .collect();
        for (field, others) in [
            ("labelSelector", repeated),
            ("mismatchLabelKeys", mismatched),
        ] {
            for (index, key) in term.items("/matchLabelKeys").iter().enumerate() {
                if others.contains(key.text("")) {
                    self.invalid(
                        &format!("{path}.matchLabelKeys[{index}]"),
                        key,
                        format!("exists in both matchLabelKeys and {field}"),
                    );
                }
            }
        }
    }

    fn check_claim(&mut self, spec: &Value, path: &str) {
        let size_path = join(path, "resources[storage]");
        match spec.at("/resources/requests/storage") {
            Value::Null => self.add(&size_path, "Required value"),
            size => self.check("positive", size, &size_path),
        }
        if spec
            .get("dataSource")
            .zip(spec.get("dataSourceRef"))
            .is_some_and(|(old, new)| old != new)
        {
            self.invalid(path, &json!({}), "must match dataSourceRef");
        }
    }

    fn check_counts(&mut self, quota: &Value) {
        for (name, amount) in quota.fields("/hard") {
            let is_count = !name.starts_with("requests.")
                && !["cpu", "memory", "storage"]
                    .iter()
                    .any(|it| name.ends_with(it));
            if is_count && amount.text("").ends_with('m') {
                self.invalid(&format!("spec.hard[{name}]"), amount, "must be an integer");
            }
        }
    }

    fn check_service(&mut self, spec: &Value) {
        for number in ["port", "nodePort"] {
            let ports = spec
                .items("/ports")
                .iter()
                .filter(|it| it[number].is_number());
            self.check_unique(ports, &[number, "protocol"], "spec.ports");
        }
        if spec["clusterIP"].is_string() && spec["clusterIP"] != spec["clusterIPs"][0] {
            self.invalid(
                "spec.clusterIPs",
                &spec["clusterIPs"],
                "first value must match `clusterIP`",
            );
        }
    }

    fn check_secret(&mut self, secret: &Value) {
        let keys: &[&str] = match secret.text("/type").strip_prefix("kubernetes.io/") {
            Some("basic-auth") if secret["data"]["password"].is_null() => &["username"],
            Some("dockerconfigjson") => &[".dockerconfigjson"],
            Some("ssh-auth") => &["ssh-privatekey"],
            Some("tls") => &["tls.crt", "tls.key"],
            _ => &[],
        };
        for key in keys.iter().filter(|it| secret["data"][it].is_null()) {
            self.add(&format!("data[{key}]"), "Required value");
        }
    }

    fn check_source(&mut self, ty: Type, volume: &Value, path: &str) {
        let is_source = |name| {
            ty.field(name)
                .is_some_and(|it| it.ty.0.ends_with("VolumeSource"))
        };
        let mut sources = volume.fields("").filter(|(name, _)| is_source(name));
        if sources.next().is_none() {
            self.add(path, "Required value: must specify a volume type");
        }
        for (name, _) in sources {
            self.add(
                &join(path, name),
                "Forbidden: may not specify more than 1 volume type",
            );
        }
    }

    fn check_requests(&mut self, resources: &Value, path: &str) {
        let is_extended = |name: &str| name.contains('/') && !name.contains("kubernetes.io/");
        for (name, limit) in resources.fields("/limits") {
            if is_extended(name) && limit.text("").ends_with('m') {
                self.invalid(
                    &format!("{path}.limits[{name}]"),
                    limit,
                    "must be an integer",
                );
            }
        }
        for (name, request) in resources.fields("/requests") {
            let limit = &resources["limits"][name];
            let is_exact = is_extended(name);
            let relation = match compare(request, limit) {
                None if is_exact => {
                    self.add(
                        &join(path, "limits"),
                        "Required value: Limit must be set for non overcommitable resources",
                    );
                    continue;
                }
                Some(Ordering::Less | Ordering::Greater) if is_exact => "equal to",
                Some(Ordering::Greater) => "less than or equal to",
                _ => continue,
            };
            self.invalid(
                &join(path, "requests"),
                request,
                format!("must be {relation} {name} limit of {}", plain(limit)),
            );
        }
    }

    /// Checks that the containers of a pod use only its volumes and the templates of its owner.
    pub(super) fn check_mounts(&mut self, pod: &Value, claim_templates: &[Value], path: &str) {
        let volumes = pod.volumes().iter().map(|it| {
            (
                it.text("/name"),
                it["persistentVolumeClaim"].is_object() || it["ephemeral"].is_object(),
            )
        });
        let templates = claim_templates.iter().map(|it| (it.name(), true));
        let is_claim = BTreeMap::from_iter(volumes.chain(templates));
        for list in CONTAINER_LISTS {
            for (index, container) in pod[list].items("").iter().enumerate() {
                self.check_container_mounts(
                    container,
                    &is_claim,
                    &format!("{path}.{list}[{index}]"),
                );
            }
        }
    }

    fn check_container_mounts(
        &mut self,
        container: &Value,
        is_claim: &BTreeMap<&str, bool>,
        path: &str,
    ) {
        for [list, other] in [
            ["volumeMounts", "volumeDevices"],
            ["volumeDevices", "volumeMounts"],
        ] {
            let taken =
                BTreeSet::from_iter(container[other].items("").iter().map(|it| it.text("/name")));
            for (index, mount) in container[list].items("").iter().enumerate() {
                let (name, path) = (&mount["name"], format!("{path}.{list}[{index}].name"));
                match is_claim.get(name.text("")) {
                    None => self.add(&path, format!("Not found: {name}")),
                    Some(false) if list == "volumeDevices" => self.invalid(
                        &path,
                        name,
                        "can only use volume source type of PersistentVolumeClaim or \
                         Ephemeral for block mode",
                    ),
                    _ => {}
                }
                if taken.contains(name.text("")) {
                    self.invalid(&path, name, format!("must not already exist in {other}"));
                }
            }
        }
    }
}
