//! The formats of `-o` other than [tables](super::table), and the message for an empty result.
//!
//! Source: Kubernetes v1.34 `cli-runtime/pkg/printers`.
//!
//! Not modeled: the formats that read their template from a file, and `jsonpath-as-json`.

use super::Kubectl;
use crate::error::{Error, Result};
use crate::store::Object;
use crate::template::{go, jsonpath};
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_printer::yaml;
use tsunagu_shell::STDOUT;

impl Kubectl<'_, '_> {
    /// Prints one object. `format` is the argument of `-o`, such as `jsonpath={.spec}`.
    pub(super) fn print_object(&mut self, format: &str, object: &Object) -> Result {
        self.print_document(format, object, std::slice::from_ref(object))
    }

    /// Prints any number of objects as the `items` of a List.
    pub(super) fn print_list(&mut self, format: &str, objects: &[Object]) -> Result {
        let manifests = objects.iter().map(|object| Value::clone(object)).collect();
        self.print_document(format, &yaml::list(manifests), objects)
    }

    /// Says that no `resources` or `events` were found, and names the namespace if only one was
    /// searched.
    pub(super) fn warn_empty(&mut self, noun: &str, in_namespace: bool) {
        if !in_namespace {
            self.warn(format!("No {noun} found"));
            return;
        }
        self.warn(format!(
            "No {noun} found in {} namespace.",
            self.namespace()
        ));
        if self.namespace() == "kube-system" {
            self.note(&localized!(
                "コントロールプレーンとドライバーのオブジェクトは、大半を省略している。kubectl get csidrivers は使える。",
                "Most objects of the control plane and the drivers are left out here. Try kubectl get csidrivers."
            ));
        }
    }

    /// Prints a document, or for `-o name` the `objects` in it.
    fn print_document(&mut self, format: &str, document: &Value, objects: &[Object]) -> Result {
        let text = match format.split_once('=').unwrap_or((format, "")) {
            ("name", "") => objects
                .iter()
                .map(|object| format!("{}\n", object.key))
                .collect(),
            ("yaml", "") => to_yaml(document)?,
            ("json", "") => to_json(document),
            ("jsonpath", template) => jsonpath::render(template, document)?,
            ("go-template" | "template", template) => go::render(template, document, None)?,
            (name, _) => return Err(Error::not_simulated(format!("-o {name}"))),
        };
        self.call.write(STDOUT, text);
        Ok(())
    }
}

pub(super) fn to_yaml(document: &Value) -> Result<String> {
    crate::yaml::print(document).map_err(Error::client)
}

/// Formats JSON with kubectl's four spaces for each level, which is twice serde's indentation.
fn to_json(document: &Value) -> String {
    let indent_again = |line: &str| {
        let margin = &line[..line.len() - line.trim_start().len()];
        format!("{margin}{line}\n")
    };
    format!("{document:#}").lines().map(indent_again).collect()
}
