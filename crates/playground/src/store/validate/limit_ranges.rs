//! The defaults and checks of a LimitRange, and the admission plugin that applies it.
//!
//! Source: Kubernetes v1.34 `plugin/pkg/admission/limitranger`.

use super::errors::Errors;
use super::items_mut;
use super::pods::{QOS_CLASS, qos_class};
use super::rules::compare;
use crate::error::Result;
use crate::json::{JsonExt, plain};
use crate::objects::values::{format_resource, milli_value};
use crate::objects::{PodSpecExt, ResourceExt};
use crate::store::{Key, Kind, Object, Store};
use serde_json::{Value, json};
use std::cmp::Ordering;
use tsunagu_manifests::pod::PodConstraints;
use tsunagu_model::cluster::ResourceList;

/// The items of a LimitRange. Each is a set of limits for one `type` of subject.
const LIMITS: &str = "/spec/limits";
/// The ratios in such an item.
const MAX_RATIOS: &str = "/maxLimitRequestRatio";
/// The annotation that says which defaults a pod was given.
const ANNOTATION: &str = "/metadata/annotations/kubernetes.io~1limit-ranger";

/// Gives the containers of a new pod the default requests and limits of its namespace.
pub(super) fn set_resources(store: &Store, key: &Key, pod: &mut Value) {
    let container_limits = store
        .list_in(Kind::LIMIT_RANGE, &key.namespace)
        .flat_map(|range| range.items(LIMITS))
        .filter(|limits| limits["type"] == "Container");
    for limits in container_limits {
        let changes = add_default_resources(pod, limits);
        if !changes.is_empty() {
            let summary = format!("LimitRanger plugin set: {}", changes.join("; "));
            pod.set(ANNOTATION, summary);
            pod.set(QOS_CLASS, qos_class(pod.spec()));
        }
    }
}

/// Fails if a pod or a PVC is outside the bounds of a LimitRange. The error lists all violations of
/// the first such LimitRange.
pub(super) fn check(store: &Store, object: &Object) -> Result {
    for range in store.list_in(Kind::LIMIT_RANGE, &object.key.namespace) {
        match &violations(range, object)[..] {
            [] => {}
            [message] => return Err(object.key.forbidden(message)),
            messages => return Err(object.key.forbidden(format!("[{}]", messages.join(", ")))),
        }
    }
    Ok(())
}

/// Derives the defaults in an item of a LimitRange from its bounds.
pub(super) fn set_defaults(limits: &mut Value) {
    if limits["type"] != "Container" {
        return;
    }
    for (target, source) in [
        ("/default", "/max"),
        ("/defaultRequest", "/default"),
        ("/defaultRequest", "/min"),
    ] {
        let amounts = limits.at(source).clone();
        add_missing_amounts(limits, target, &amounts);
    }
}

impl Errors {
    /// Checks that the amounts in an item of a LimitRange do not contradict each other.
    pub(super) fn check_limit_range(&mut self, limits: &Value, path: &str) {
        self.check_order_of_amounts(limits, path);
        self.check_max_ratios(limits, path);
    }

    fn check_order_of_amounts(&mut self, limits: &Value, path: &str) {
        // Each is a field, and what the message calls it.
        const MIN: (&str, &str) = ("min", "min");
        const REQUEST: (&str, &str) = ("defaultRequest", "default request");
        const DEFAULT: (&str, &str) = ("default", "default");
        const DEFAULT_LIMIT: (&str, &str) = ("default", "default limit");
        const MAX: (&str, &str) = ("max", "max");

        for [(low_field, low_label), (high_field, high_label)] in [
            [MIN, MAX],
            [MIN, REQUEST],
            [REQUEST, MAX],
            [REQUEST, DEFAULT_LIMIT],
            [MIN, DEFAULT],
            [DEFAULT, MAX],
        ] {
            for (name, low) in limits[low_field].fields("") {
                let high = &limits[high_field][name];
                if compare(low, high) == Some(Ordering::Greater) {
                    let detail = format!(
                        "{low_label} value {} is greater than {high_label} value {}",
                        plain(low),
                        plain(high)
                    );
                    self.invalid(&format!("{path}.{low_field}[{name}]"), low, detail);
                }
            }
        }
    }

    /// Checks that each `maxLimitRequestRatio` is between 1 and `max` divided by `min`.
    fn check_max_ratios(&mut self, limits: &Value, path: &str) {
        for (name, ratio) in limits.fields(MAX_RATIOS) {
            let widest = thousandths(&limits["max"][name]) / thousandths(&limits["min"][name]);
            let factor = thousandths(ratio) / 1000.0;
            let problem = if factor < 1.0 {
                "less than 1".into()
            } else if widest > 0.0 && factor > widest {
                format!("greater than max/min = {widest:.6}")
            } else {
                continue;
            };
            let path = format!("{path}.maxLimitRequestRatio[{name}]");
            self.invalid(&path, ratio, format!("ratio {} is {problem}", plain(ratio)));
        }
    }
}

/// Adds the defaults in an item of a LimitRange to each container of a pod. It returns what it has
/// added, as in `cpu, memory request for container app`.
fn add_default_resources(pod: &mut Value, limits: &Value) -> Vec<String> {
    let mut changes = Vec::new();
    for (list, role) in [
        ("/spec/containers", "container"),
        ("/spec/initContainers", "init container"),
    ] {
        for container in items_mut(pod, list) {
            for (side, source) in [("request", "defaultRequest"), ("limit", "default")] {
                let target = format!("/resources/{side}s");
                let added = add_missing_amounts(container, &target, &limits[source]);
                if !added.is_empty() {
                    let name = container.text("/name");
                    changes.push(format!("{} {side} for {role} {name}", added.join(", ")));
                }
            }
        }
    }
    changes
}

/// Copies the `amounts` that the resource list at a pointer lacks, and returns their names.
fn add_missing_amounts<'a>(target: &mut Value, list: &str, amounts: &'a Value) -> Vec<&'a str> {
    let mut added = Vec::new();
    for (name, amount) in amounts.fields("") {
        if target.at(list)[name].is_null() {
            let pointer = format!("{list}/{}", name.replace('/', "~1"));
            target.set(&pointer, amount.clone());
            added.push(name.as_str());
        }
    }
    added
}

/// Returns a message for each way in which an object violates a LimitRange, without repetitions.
fn violations(range: &Object, object: &Object) -> Vec<String> {
    let mut messages = Vec::new();
    for limits in range.items(LIMITS) {
        for resources in bounded_resources(object, limits.text("/type")) {
            let bounds = bound_violations(limits, &resources);
            for message in bounds
                .into_iter()
                .chain(ratio_violations(limits, &resources))
            {
                if !messages.contains(&message) {
                    messages.push(message);
                }
            }
        }
    }
    messages
}

/// Returns each `resources` of an object to which the limits for this `type` of subject apply.
fn bounded_resources(object: &Object, subject: &str) -> Vec<Value> {
    match (object.key.kind, subject) {
        (Kind::CLAIM, "PersistentVolumeClaim") => {
            vec![json!({"requests": object.at("/spec/resources/requests")})]
        }
        (Kind::POD, "Container") => object
            .pod_spec()
            .all_containers()
            .map(|container| container["resources"].clone())
            .collect(),
        (Kind::POD, "Pod") => {
            let total = PodConstraints::from_json(object, "").resources.total();
            vec![json!({"requests": to_json(&total.requests), "limits": to_json(&total.limits)})]
        }
        _ => Vec::new(),
    }
}

fn to_json(amounts: &ResourceList) -> Value {
    amounts
        .iter()
        .map(|(name, amount)| (name, format_resource(amount)))
        .collect()
}

/// Returns a message for each `min` and `max` that `resources` violates.
fn bound_violations(limits: &Value, resources: &Value) -> Vec<String> {
    let subject = limits.text("/type");
    let mut messages = Vec::new();
    let mut report = |extreme: &str, name: &str, bound: &Value, problem: Option<String>| {
        if let Some(problem) = problem {
            let bound = plain(bound);
            messages.push(format!(
                "{extreme} {name} usage per {subject} is {bound}{problem}"
            ));
        }
    };

    for (name, min) in limits.fields("/min") {
        let problem = bound_problem(resources, name, "request", min, Ordering::Less);
        report("minimum", name, min, problem);
    }
    // A PVC has no limit.
    let capped = if is_for_claims(limits) {
        "request"
    } else {
        "limit"
    };
    for (name, max) in limits.fields("/max") {
        let problem = bound_problem(resources, name, capped, max, Ordering::Greater);
        report("maximum", name, max, problem);
    }
    messages
}

/// Returns the end of the message if a resource lacks its `required` side, which is `request` or
/// `limit`, or if either side is `beyond` a bound.
fn bound_problem(
    resources: &Value,
    name: &str,
    required: &str,
    bound: &Value,
    beyond: Ordering,
) -> Option<String> {
    let amount = |side: &str| &resources[format!("{side}s")][name];
    if amount(required).is_null() {
        return Some(format!(".  No {required} is specified"));
    }
    let side = [required, "request", "limit"]
        .into_iter()
        .find(|side| compare(amount(side), bound) == Some(beyond))?;
    Some(format!(", but {side} is {}", plain(amount(side))))
}

/// Returns a message for each `maxLimitRequestRatio` that `resources` violates.
fn ratio_violations(limits: &Value, resources: &Value) -> Vec<String> {
    let mut messages = Vec::new();
    if is_for_claims(limits) {
        return messages;
    }
    for (name, max_ratio) in limits.fields(MAX_RATIOS) {
        let request = thousandths(&resources["requests"][name]);
        let limit = thousandths(&resources["limits"][name]);
        let problem = if request == 0.0 {
            "no request is specified or request is 0".into()
        } else if limit == 0.0 {
            "no limit is specified or limit is 0".into()
        } else if limit / request > thousandths(max_ratio) / 1000.0 {
            format!("provided ratio is {:.6}", limit / request)
        } else {
            continue;
        };
        messages.push(format!(
            "{name} max limit to request ratio per {} is {}, but {problem}",
            limits.text("/type"),
            plain(max_ratio)
        ));
    }
    messages
}

fn is_for_claims(limits: &Value) -> bool {
    limits["type"] == Kind::CLAIM.name()
}

/// Returns a quantity in thousandths of its unit, or 0 if it is missing.
fn thousandths(quantity: &Value) -> f64 {
    milli_value(quantity).unwrap_or(0) as f64
}
