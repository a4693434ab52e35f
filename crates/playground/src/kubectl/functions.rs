//! Derives the cells of tables and the text of `describe` from objects, through the Go templates in
//! `kinds.yaml` and `describe.yaml`. [`Formatter::call`] lists the functions that they can use.
//!
//! Source: Kubernetes v1.34 `pkg/printers/internalversion`, and kubectl `pkg/describe`.

mod allocation;
mod columns;
mod containers;
mod fields;
mod layout;
mod related;
mod text;

pub(super) use text::{NONE, align};

use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::{ClassExt, StorageExt};
use crate::store::{Kind, Object, Store};
use crate::template::go;
use crate::yaml::built_in;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use tsunagu_model::time::Millis;
use tsunagu_printer::age;
use tsunagu_printer::yaml::parse_timestamp;

/// The kinds whose description does not end with their events.
const WITHOUT_EVENTS: [Kind; 4] = [
    Kind::LIMIT_RANGE,
    Kind::NAMESPACE,
    Kind::QUOTA,
    Kind::SECRET,
];

/// The templates of `describe.yaml`, in Go's syntax.
static TEMPLATES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let mut templates: BTreeMap<String, String> = built_in(include_str!("describe.yaml"));
    for template in templates.values_mut() {
        *template = layout::expand(template);
    }
    templates
});

/// Renders table cells and `kubectl describe` output for objects. Ages are counted up to `now`.
#[derive(Clone, Copy)]
pub(crate) struct Formatter<'a> {
    pub(crate) store: &'a Store,
    pub(crate) now: Millis,
}

impl Formatter<'_> {
    /// Renders the template of a column of `kinds.yaml` for an object. A template without `{{` is
    /// treated as the inside of a single `{{…}}` action.
    pub(crate) fn cell(self, template: &str, object: &Value) -> Result<String> {
        if template.contains("{{") {
            self.render(template, object)
        } else {
            self.render(&format!("{{{{{template}}}}}"), object)
        }
    }

    /// Returns what `kubectl describe` prints for one object.
    pub(super) fn describe(self, object: &Object, events: &[&Object]) -> Result<String> {
        let kind = object.key.kind.name();
        let mut text = if TEMPLATES.contains_key(kind) {
            self.include(kind, object)?
        } else {
            self.include("unstructured", object)?
        };
        if !WITHOUT_EVENTS.contains(&object.key.kind) {
            let events = events.iter().map(|event| Value::clone(event)).collect();
            text += &self.include("events", &events)?;
        }
        Ok(align(&text))
    }

    /// Fills a template of `describe.yaml`. The columns are not [aligned](align) yet.
    pub(super) fn include(self, name: &str, subject: &Value) -> Result<String> {
        self.render(&TEMPLATES[name], subject)
    }

    fn render(self, template: &str, subject: &Value) -> Result<String> {
        let functions = |name: &str, arguments: &[&Value]| self.call(name, arguments);
        go::render(template, subject, Some(&functions))
    }

    /// Calls a function for a template. Returns `None` if there is none of this name, or if it
    /// fails. A missing argument is null.
    fn call(self, name: &str, arguments: &[&Value]) -> Option<Value> {
        let argument = |index: usize| arguments.get(index).copied().unwrap_or(&Value::Null);
        let (first, second) = (argument(0), argument(1));
        Some(match name {
            "age" => self.age(first.text(""), second.text("")).into(),
            "allocation" => allocation::allocation(self.store, first.text("")),
            "annotations" => fields::annotations(first).into(),
            // In `describe.yaml`, the character itself separates columns.
            "bar" => "|".into(),
            "className" => first.class_name().into(),
            "count" => text::count_fields(first, second).into(),
            "date" => text::date(first.text("")).into(),
            "decodedSize" => text::decoded_size(first.text("")).into(),
            "endpoints" => columns::endpoints(first).into(),
            "fields" => fields::all(first).into(),
            // The label of a list is on the line of the item with the index 0.
            "first" => {
                if first == 0 {
                    second.clone()
                } else {
                    Value::Null
                }
            }
            "firstLine" => text::first_line(first.text("")).into(),
            "inColumn" => text::in_column(first.text("")).into(),
            "inPod" => containers::in_pod(first, second),
            "include" => self.include(first.text(""), second).ok()?.into(),
            "indent" => text::indent(first.count("") as usize, second.text("")).into(),
            "isDefault" => first.is_default_class().into(),
            "jobStatus" => columns::job_status(first).into(),
            "join" => text::entries(first, "").join(second.text("")).into(),
            "lines" => text::lines(first, second.text("")).into(),
            "list" => text::list(first, second.as_str()).into(),
            "lower" => first.text("").to_lowercase().into(),
            "metadataField" => containers::metadata_field(first, second).into(),
            "modes" => columns::access_modes(first.items("")).into(),
            "nodeRoles" => columns::node_roles(first).into(),
            "nodeStatus" => columns::node_status(first).into(),
            "objects" => related::objects(self.store, Kind::new(first.text(""))?, second.text("")),
            "phase" => columns::phase(first).into(),
            "podReady" => columns::pod_readiness(first).into(),
            "podRestarts" => columns::pod_restarts(first, self.now).into(),
            "podStatus" => columns::pod_status(first).into(),
            "pods" => related::pods_using(self.store, first),
            "podsIn" => related::count_pods(self.store, first, second.text("")).into(),
            "quotaUsage" if second == true => columns::quota_limits(first).into(),
            "quotaUsage" => columns::quota_requests(first).into(),
            "readyEndpoints" => related::ready_endpoints(self.store, first, second.text("")).into(),
            "replicaSets" => related::replica_sets(self.store, first),
            "resourceField" => containers::resource_field(first, second).into(),
            "resourceNames" => fields::resource_names(first),
            "selector" => fields::selector(first).into(),
            "sortBy" => text::sort_by(first, second.as_str()),
            "title" => text::title(&go::format(first)).into(),
            _ => return None,
        })
    }

    /// Returns the time between two timestamps, such as `5m`. Without an end it runs until now, and
    /// without a start it is empty.
    fn age(self, start: &str, end: &str) -> String {
        let Some(start) = parse_timestamp(start) else {
            return String::new();
        };
        let end = parse_timestamp(end).unwrap_or(self.now);
        if start > end + Millis::secs(1) {
            // kubectl says this of a pod that is still within its grace period.
            return "<invalid>".into();
        }
        age(end - start)
    }
}
