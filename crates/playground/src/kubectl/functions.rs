//! Derives the cells of tables and the text of `describe` from objects, through the Go templates in
//! `kinds.yaml` and `describe.yaml`. [`Formatter::call`] lists the functions that they can use.
//!
//! Source: Kubernetes v1.34 `pkg/printers/internalversion`, and kubectl `pkg/describe`.

mod allocation;
mod columns;
mod fields;
mod text;

pub(super) use text::{NONE, align};

use crate::error::Result;
use crate::json::JsonExt;
use crate::objects::{ClassExt, ResourceExt, meta};
use crate::store::{Kind, Object, Store};
use crate::template::go;
use crate::yaml::built_in;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use tsunagu_model::time::Millis;
use tsunagu_printer::age;
use tsunagu_printer::yaml::parse_timestamp;

/// The templates of `describe.yaml`, with tabs between their columns.
static TEMPLATES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let mut templates: BTreeMap<String, String> = built_in(include_str!("describe.yaml"));
    for template in templates.values_mut() {
        *template = template.replace('|', "\t");
    }
    templates
});

/// Formats objects as of one time.
#[derive(Clone, Copy)]
pub(crate) struct Formatter<'a> {
    pub(crate) store: &'a Store,
    pub(crate) now: Millis,
}

impl Formatter<'_> {
    /// Returns the cell of a column of `kinds.yaml`. A template without braces is one action.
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
        let head = self.include("metadata", object)?;
        let body = if TEMPLATES.contains_key(kind) {
            self.include(kind, object)?
        } else {
            self.include(kind, &with_brief_metadata(object))?
        };
        let events = events.iter().map(|event| Value::clone(event)).collect();
        let events = self.include("events", &events)?;

        let text = head + &body;
        Ok(align(&format!("{}\n{events}", text.trim_end_matches('\n'))))
    }

    /// Fills a template of `describe.yaml`, or lists all fields if it has none of this name. The
    /// columns are not [aligned](align) yet.
    pub(super) fn include(self, name: &str, subject: &Value) -> Result<String> {
        let template = TEMPLATES.get(name).map_or("{{fields .}}\n", String::as_str);
        self.render(template, subject)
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
            // In `describe.yaml`, the character itself separates columns.
            "bar" => "|".into(),
            "containers" => {
                let subject = json!({"containers": first, "statuses": second});
                self.include(name, &subject).ok()?.into()
            }
            "count" => text::count_fields(first, second).into(),
            "decodedSize" => text::decoded_size(first.text("")).into(),
            "endpoints" => columns::endpoints(first).into(),
            "fields" => fields::all(first).into(),
            "firstLine" => text::first_line(first.text("")).into(),
            "include" => self.include(first.text(""), second).ok()?.into(),
            "indent" => text::indent(first.count("") as usize, second.text("")).into(),
            "isDefault" => first.is_default_class().into(),
            "jobStatus" => columns::job_status(first).into(),
            "lines" => text::lines(first, second.text("")).into(),
            "list" => text::list(first, second.as_str()).into(),
            "lower" => first.text("").to_lowercase().into(),
            "modes" => columns::access_modes(first.items("")).into(),
            "nodeRoles" => columns::node_roles(first).into(),
            "nodeStatus" => columns::node_status(first).into(),
            "objects" => self.objects(Kind::new(first.text(""))?, second.text("")),
            "phase" => columns::phase(first).into(),
            "podReady" => columns::pod_readiness(first).into(),
            "podRestarts" => columns::pod_restarts(first, self.now).into(),
            "podStatus" => columns::pod_status(first).into(),
            "pods" => self.pods_using(first),
            "quotaUsage" if second == true => columns::quota_limits(first).into(),
            "quotaUsage" => columns::quota_requests(first).into(),
            "resourceNames" => fields::resource_names(first),
            "source" => fields::volume_source(first).into(),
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
        age(parse_timestamp(end).unwrap_or(self.now) - start)
    }

    /// Returns the manifests of a kind in a namespace, as a list.
    fn objects(self, kind: Kind, namespace: &str) -> Value {
        let objects = self.store.list_in(kind, namespace);
        objects.map(|object| Value::clone(object)).collect()
    }

    /// Returns the names of the pods that mount a PVC, as a list.
    fn pods_using(self, claim: &Value) -> Value {
        let key = Kind::CLAIM.key(claim.namespace(), claim.name());
        self.store
            .list(Kind::POD)
            .filter(|pod| pod.claims().any(|(_, mounted)| mounted == key))
            .map(|pod| &*pod.key.name)
            .collect()
    }
}

/// Returns a manifest with only the metadata that is shown when it is described field by field.
fn with_brief_metadata(object: &Object) -> Value {
    let metadata = json!({
        "creationTimestamp": object.at(meta::CREATION_TIMESTAMP),
        "finalizers": object.at(meta::FINALIZERS),
        "uid": object.uid(),
    });
    let mut manifest = Value::clone(object);
    manifest.set("/metadata", metadata);
    manifest
}
