//! The checks that `rules.txt` cannot express, mostly because they relate several lists or maps.
//!
//! Source: Kubernetes v1.34 `pkg/apis/{apps,batch,core}/validation`.

use super::errors::Errors;
use super::paths::join;
use super::rules::compare;
use crate::json::{JsonExt, plain};
use crate::objects::selector::selects;
use crate::objects::{ContainerExt, PodSpecExt};
use crate::schedule::{Schedule, ScheduleError};
use crate::store::schema::Type;
use serde_json::{Value, json};
use std::cmp::Ordering;
use std::collections::BTreeSet;

impl Errors {
    /// Checks a normalized struct of this type, but not the structs in it.
    pub(super) fn check_relations(&mut self, ty: Type, value: &Value, path: &str) {
        match ty.0 {
            "ConfigMap" => self.check_config_keys(value),
            "CronJobSpec" => self.check_schedule(&value["schedule"]),
            "DaemonSetSpec" | "DeploymentSpec" | "JobSpec" | "ReplicaSetSpec"
            | "StatefulSetSpec" => self.check_selector(value),
            "LimitRangeItem" => self.check_limit_range(value, path),
            "PersistentVolumeClaimSpec" => self.check_claim(value, path),
            "PersistentVolumeSpec" | "Volume" => self.check_one_source(ty, value, path),
            "PodAffinityTerm" | "TopologySpreadConstraint" => self.check_label_keys(value, path),
            "PodSpec" => self.check_pod(value, path),
            "ResourceQuotaSpec" => self.check_quota_counts(value),
            "ResourceRequirements" => self.check_resources(value, path),
            "Secret" => self.check_secret_keys(value),
            "ServiceSpec" => self.check_service(value),
            _ => {}
        }
    }

    /// Checks that no key is in both `data` and `binaryData`.
    fn check_config_keys(&mut self, config_map: &Value) {
        for (key, _) in config_map.fields("/data") {
            if config_map["binaryData"][key].is_string() {
                let detail = "duplicate of key present in binaryData";
                self.invalid(&format!("data[{key}]"), &json!(key), detail);
            }
        }
    }

    fn check_schedule(&mut self, schedule: &Value) {
        const PATH: &str = "spec.schedule";
        match Schedule::parse(schedule.text("")) {
            Ok(_) => {}
            Err(ScheduleError::Invalid(reason)) => self.invalid(PATH, schedule, reason),
            Err(ScheduleError::NotSimulated) => self.refused = Some(PATH.into()),
        }
    }

    /// Checks that a workload selects its own pods.
    fn check_selector(&mut self, spec: &Value) {
        if !selects(&spec["selector"], &spec["template"]) {
            self.invalid(
                "spec.template.metadata.labels",
                spec.at("/template/metadata/labels"),
                "`selector` does not match template `labels`",
            );
        }
    }

    /// Checks that a PVC asks for a size, and does not name two data sources.
    fn check_claim(&mut self, spec: &Value, path: &str) {
        let size_path = join(path, "resources[storage]");
        match spec.at("/resources/requests/storage") {
            Value::Null => self.add(&size_path, "Required value"),
            size => self.check_section("positive", size, &size_path),
        }

        if let Some(source) = spec.get("dataSource")
            && let Some(reference) = spec.get("dataSourceRef")
            && source != reference
        {
            self.invalid(path, &json!({}), "must match dataSourceRef");
        }
    }

    /// Checks that a volume, or the spec of a PV, has exactly one field such as `nfs` or `csi`.
    fn check_one_source(&mut self, ty: Type, volume: &Value, path: &str) {
        let is_source = |name: &&String| {
            let field = ty.field(name);
            field.is_some_and(|field| field.ty.0.ends_with("VolumeSource"))
        };
        let mut sources = volume.fields("").map(|(name, _)| name).filter(is_source);
        if sources.next().is_none() {
            self.add(path, "Required value: must specify a volume type");
        }
        for surplus in sources {
            let reason = "Forbidden: may not specify more than 1 volume type";
            self.add(&join(path, surplus), reason);
        }
    }

    /// Checks that none of the `matchLabelKeys` of a term is also in its selector, or among its
    /// `mismatchLabelKeys`.
    fn check_label_keys(&mut self, term: &Value, path: &str) {
        // The selector of a pod already has each of those keys once, so only a second one counts.
        let repeated = repeated_keys(&term["labelSelector"]);
        let mismatched = term.items("/mismatchLabelKeys").iter();
        let mismatched = mismatched.map(|key| key.text("")).collect();

        for (field, taken) in [
            ("labelSelector", repeated),
            ("mismatchLabelKeys", mismatched),
        ] {
            for (index, key) in term.items("/matchLabelKeys").iter().enumerate() {
                if taken.contains(key.text("")) {
                    let detail = format!("exists in both matchLabelKeys and {field}");
                    self.invalid(&format!("{path}.matchLabelKeys[{index}]"), key, detail);
                }
            }
        }
    }

    /// Checks that a pod repeats no host port and no spread constraint.
    fn check_pod(&mut self, spec: &Value, path: &str) {
        let host_ports = spec
            .all_containers()
            .flat_map(ContainerExt::container_ports)
            .filter(|port| port["hostPort"].is_number());
        self.check_unique(
            host_ports,
            &["protocol", "hostIP", "hostPort"],
            &join(path, "containers"),
        );
        self.check_unique(
            spec.items("/topologySpreadConstraints"),
            &["topologyKey", "whenUnsatisfiable"],
            &join(path, "topologySpreadConstraints"),
        );
    }

    /// Checks that a quota allows a whole number of each thing that is counted.
    fn check_quota_counts(&mut self, spec: &Value) {
        for (name, amount) in spec.fields("/hard") {
            let is_divisible = name.starts_with("requests.")
                || ["cpu", "memory", "storage"]
                    .iter()
                    .any(|resource| name.ends_with(resource));
            if !is_divisible && is_fractional(amount) {
                self.invalid(&format!("spec.hard[{name}]"), amount, "must be an integer");
            }
        }
    }

    /// Checks that no request exceeds its limit. For an extended resource, the two must be the same
    /// whole number.
    fn check_resources(&mut self, resources: &Value, path: &str) {
        for (name, limit) in resources.fields("/limits") {
            if is_extended(name) && is_fractional(limit) {
                let path = format!("{path}.limits[{name}]");
                self.invalid(&path, limit, "must be an integer");
            }
        }

        for (name, request) in resources.fields("/requests") {
            let limit = &resources["limits"][name];
            let relation = match compare(request, limit) {
                None if is_extended(name) => {
                    let reason =
                        "Required value: Limit must be set for non overcommitable resources";
                    self.add(&join(path, "limits"), reason);
                    continue;
                }
                Some(Ordering::Less | Ordering::Greater) if is_extended(name) => "equal to",
                Some(Ordering::Greater) => "less than or equal to",
                _ => continue,
            };
            let detail = format!("must be {relation} {name} limit of {}", plain(limit));
            self.invalid(&join(path, "requests"), request, detail);
        }
    }

    /// Checks that a Secret has the keys that its type requires.
    fn check_secret_keys(&mut self, secret: &Value) {
        let required: &[&str] = match secret.text("/type").strip_prefix("kubernetes.io/") {
            Some("basic-auth") if secret["data"]["password"].is_null() => &["username"],
            Some("dockerconfigjson") => &[".dockerconfigjson"],
            Some("ssh-auth") => &["ssh-privatekey"],
            Some("tls") => &["tls.crt", "tls.key"],
            _ => &[],
        };
        for key in required.iter().filter(|key| secret["data"][key].is_null()) {
            self.add(&format!("data[{key}]"), "Required value");
        }
    }

    /// Checks that a Service repeats no port, and that the two fields for its address agree.
    fn check_service(&mut self, spec: &Value) {
        for number in ["port", "nodePort"] {
            let ports = spec.items("/ports").iter();
            let numbered = ports.filter(|port| port[number].is_number());
            self.check_unique(numbered, &[number, "protocol"], "spec.ports");
        }

        if spec["clusterIP"].is_string() && spec["clusterIP"] != spec["clusterIPs"][0] {
            let detail = "first value must match `clusterIP`";
            self.invalid("spec.clusterIPs", &spec["clusterIPs"], detail);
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
            let parts: Vec<String> = fields
                .iter()
                .map(|field| item.get(field).map(plain).unwrap_or_default())
                .collect();
            if let Some(duplicate) = seen.replace(parts.join("/")) {
                self.add(path, format!("Duplicate value: {duplicate:?}"));
            }
        }
    }
}

/// Returns the label keys that a `LabelSelector` has more than once.
fn repeated_keys(selector: &Value) -> BTreeSet<&str> {
    let labels = selector.fields("/matchLabels");
    let mut seen: BTreeSet<&str> = labels.map(|(key, _)| key.as_str()).collect();
    let mut repeated = BTreeSet::new();
    for expression in selector.items("/matchExpressions") {
        let key = expression.text("/key");
        if !seen.insert(key) {
            repeated.insert(key);
        }
    }
    repeated
}

/// Returns whether a resource is a third party's, such as `nvidia.com/gpu`.
fn is_extended(resource: &str) -> bool {
    resource.contains('/') && !resource.contains("kubernetes.io/")
}

/// Returns whether an amount in a normalized resource list is not a whole number.
fn is_fractional(amount: &Value) -> bool {
    amount.text("").ends_with('m')
}
