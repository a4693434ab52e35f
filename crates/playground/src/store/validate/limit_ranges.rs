//! The defaults and checks of a LimitRange, and the admission plugin that applies it.
//!
//! Source: Kubernetes v1.34 `plugin/pkg/admission/limitranger`.

use super::defaults::qos_class;
use super::items_mut;
use super::rules::{Errors, compare};
use crate::error::Result;
use crate::json::{JsonExt, plain};
use crate::objects::PodSpecExt;
use crate::objects::values::{format_resource, milli_value};
use crate::store::{Key, Kind, Object, Store};
use serde_json::{Value, json};
use std::cmp::Ordering;
use tsunagu_manifests::pod::PodConstraints;

const ANNOTATION: &str = "/metadata/annotations/kubernetes.io~1limit-ranger";

/// Copies the `defaults` that the map at a pointer lacks, and returns their names.
fn fill(target: &mut Value, pointer: &str, defaults: &Value) -> Vec<String> {
    let mut names = Vec::new();
    for (name, amount) in defaults.fields("") {
        if target.at(pointer)[name].is_null() {
            target.set(
                &format!("{pointer}/{}", name.replace('/', "~1")),
                amount.clone(),
            );
            names.push(name.clone());
        }
    }
    names
}

/// Derives the defaults of an item of a LimitRange from its bounds.
pub(super) fn complete(item: &mut Value) {
    if item["type"] == "Container" {
        for (target, source) in [
            ("/default", "/max"),
            ("/defaultRequest", "/default"),
            ("/defaultRequest", "/min"),
        ] {
            fill(item, target, &item.at(source).clone());
        }
    }
}

/// Gives the containers of a new pod the default requests and limits of its namespace.
pub(super) fn set_resources(store: &Store, key: &Key, pod: &mut Value) {
    let ranges = store.list_in(Kind::LIMIT_RANGE, &key.namespace);
    let items = ranges.flat_map(|it| it.items("/spec/limits"));
    for item in items.filter(|it| it["type"] == "Container") {
        let mut changes = Vec::new();
        for (list, role) in [
            ("/spec/containers", "container"),
            ("/spec/initContainers", "init container"),
        ] {
            for container in items_mut(pod, list) {
                for (field, source) in [("request", "defaultRequest"), ("limit", "default")] {
                    let added = fill(container, &format!("/resources/{field}s"), &item[source]);
                    if !added.is_empty() {
                        let (added, name) = (added.join(", "), container.text("/name"));
                        changes.push(format!("{added} {field} for {role} {name}"));
                    }
                }
            }
        }
        if !changes.is_empty() {
            pod.set(
                ANNOTATION,
                format!("LimitRanger plugin set: {}", changes.join("; ")),
            );
            pod.set("/status/qosClass", qos_class(&pod["spec"]));
        }
    }
}

/// Fails if a pod or a PVC is outside the bounds of a LimitRange.
pub(super) fn check(store: &Store, object: &Object) -> Result {
    for range in store.list_in(Kind::LIMIT_RANGE, &object.key.namespace) {
        let mut errors = Vec::new();
        for item in range.items("/spec/limits") {
            let subjects = bounded_resources(object, item.text("/type"));
            for error in subjects.iter().flat_map(|it| violations(item, it)) {
                if !errors.contains(&error) {
                    errors.push(error);
                }
            }
        }
        match &errors[..] {
            [] => {}
            [error] => return Err(object.key.forbidden(error)),
            _ => return Err(object.key.forbidden(format!("[{}]", errors.join(", ")))),
        }
    }
    Ok(())
}

/// Returns each `resources` of an object to which an item of this type applies.
fn bounded_resources(object: &Object, subject: &str) -> Vec<Value> {
    match (object.key.kind, subject) {
        (Kind::CLAIM, "PersistentVolumeClaim") => {
            vec![json!({"requests": object.at("/spec/resources/requests")})]
        }
        (Kind::POD, "Container") => object
            .pod_spec()
            .all_containers()
            .map(|it| it["resources"].clone())
            .collect(),
        (Kind::POD, "Pod") => {
            let total = PodConstraints::from_json(object, "").resources.total();
            let [requests, limits] = [total.requests, total.limits].map(|list| {
                Value::from_iter(list.iter().map(|(name, it)| (name, format_resource(it))))
            });
            vec![json!({"requests": requests, "limits": limits})]
        }
        _ => Vec::new(),
    }
}

/// Returns a message for each bound of an item that `resources` violates.
fn violations(item: &Value, resources: &Value) -> Vec<String> {
    let (subject, mut errors) = (item.text("/type"), Vec::new());
    let is_claim = subject == Kind::CLAIM.name();
    let amount = |field: &str, name: &str| &resources[format!("{field}s")][name];
    let upper = if is_claim { "request" } else { "limit" };
    for (list, word, beyond, required) in [
        ("/min", "minimum", Ordering::Less, "request"),
        ("/max", "maximum", Ordering::Greater, upper),
    ] {
        for (name, bound) in item.fields(list) {
            let rule = format!("{word} {name} usage per {subject} is {}", plain(bound));
            let is_beyond = |field: &&str| compare(amount(field, name), bound) == Some(beyond);
            if amount(required, name).is_null() {
                errors.push(format!("{rule}.  No {required} is specified"));
            } else if let Some(field) = [required, "request", "limit"].into_iter().find(is_beyond) {
                errors.push(format!(
                    "{rule}, but {field} is {}",
                    plain(amount(field, name))
                ));
            }
        }
    }
    for (name, bound) in item.fields("/maxLimitRequestRatio").filter(|_| !is_claim) {
        let problem = match [amount("request", name), amount("limit", name), bound].map(number) {
            [0.0, ..] => "no request is specified or request is 0".into(),
            [_, 0.0, _] => "no limit is specified or limit is 0".into(),
            [request, limit, bound] if limit / request > bound / 1000.0 => {
                format!("provided ratio is {:.6}", limit / request)
            }
            _ => continue,
        };
        errors.push(format!(
            "{name} max limit to request ratio per {subject} is {}, but {problem}",
            plain(bound)
        ));
    }
    errors
}

/// Returns a quantity in thousandths, or 0 if it is missing.
fn number(quantity: &Value) -> f64 {
    milli_value(quantity).unwrap_or(0) as f64
}

impl Errors {
    /// Checks that the amounts in an item of a LimitRange do not contradict each other.
    pub(super) fn check_limit_range(&mut self, item: &Value, path: &str) {
        const MIN: (&str, &str) = ("min", "min");
        const REQUEST: (&str, &str) = ("defaultRequest", "default request");
        const DEFAULT: (&str, &str) = ("default", "default");
        const MAX: (&str, &str) = ("max", "max");
        let pairs = [
            [MIN, MAX],
            [MIN, REQUEST],
            [REQUEST, MAX],
            [REQUEST, ("default", "default limit")],
            [MIN, DEFAULT],
            [DEFAULT, MAX],
        ];
        for [(low, low_label), (high, high_label)] in pairs {
            for (name, amount) in item[low].fields("") {
                if compare(amount, &item[high][name]) == Some(Ordering::Greater) {
                    let detail = format!(
                        "{low_label} value {} is greater than {high_label} value {}",
                        plain(amount),
                        plain(&item[high][name])
                    );
                    self.invalid(&format!("{path}.{low}[{name}]"), amount, detail);
                }
            }
        }
        for (name, ratio) in item.fields("/maxLimitRequestRatio") {
            let widest = number(&item["max"][name]) / number(&item["min"][name]);
            let problem = match number(ratio) / 1000.0 {
                ..1.0 => "less than 1".into(),
                ratio if widest > 0.0 && ratio > widest => {
                    format!("greater than max/min = {widest:.6}")
                }
                _ => continue,
            };
            let detail = format!("ratio {} is {problem}", plain(ratio));
            self.invalid(
                &format!("{path}.maxLimitRequestRatio[{name}]"),
                ratio,
                detail,
            );
        }
    }
}
