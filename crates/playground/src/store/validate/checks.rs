//! Validates a manifest: walks it along the schema, and applies the [rules](super::rules) and the
//! [relations](super::relations) of each struct.
//!
//! Source: Kubernetes v1.34 `pkg/apis/*/validation`.

use super::errors::Errors;
use super::paths::{join, select};
use super::rules::{Action, RULES, Rule, is_blank, items_or_self};
use crate::json::JsonExt;
use crate::objects::WorkloadExt;
use crate::store::Kind;
use crate::store::kind::dotted;
use crate::store::schema::Type;
use serde_json::Value;
use std::collections::BTreeSet;

/// Validates a normalized manifest.
pub(super) fn find_errors(kind: Kind, manifest: &Value) -> Errors {
    let mut errors = Errors::default();
    errors.check_section("object", manifest, "");
    errors.check_tree(kind.schema(), manifest, "");
    if let Some(pointer) = &kind.info().pod_spec {
        let spec = manifest.at(pointer);
        errors.check_mounts(spec, manifest.claim_templates(), &dotted(pointer));
    }
    errors
}

impl Errors {
    /// Checks a struct or a list of structs, from the inside out.
    fn check_tree(&mut self, ty: Type, value: &Value, path: &str) {
        for (index, item) in value.items("").iter().enumerate() {
            self.check_tree(ty.item(), item, &format!("{path}[{index}]"));
        }
        let Some(rules) = RULES.get(ty.0) else { return };

        for (name, child) in value.fields("") {
            if (child.is_object() || child.is_array())
                && name != "status"
                && !rules.iter().any(|rule| rule.skips(name))
                && let Some(field) = ty.field(name)
            {
                self.check_tree(field.ty, child, &join(path, name));
            }
        }
        self.check_section(ty.0, value, path);
        self.check_relations(ty, value, path);
    }

    /// Checks `parent`, which is at `path`, against the rules of `section`: a type of the schema,
    /// or a named group of rules in `rules.txt`.
    pub(super) fn check_section(&mut self, section: &str, parent: &Value, path: &str) {
        for rule in &RULES[section] {
            self.check_rule(rule, parent, path);
        }
    }

    fn check_rule(&mut self, rule: &Rule, parent: &Value, path: &str) {
        let empty = Value::from("");
        let mut seen = BTreeSet::new();
        for field in &rule.fields {
            select(parent, path, field, &mut |value, value_path| {
                let reads_as_empty = value.is_null() && field.ends_with('?');
                let value = if reads_as_empty { &empty } else { value };
                let is_concerned = match rule.action {
                    Action::Require(_) => is_blank(value),
                    _ => !value.is_null(),
                };
                if is_concerned && rule.applies(parent, value, &mut seen) {
                    self.act(&rule.action, value, &value_path());
                }
            });
        }
    }

    /// Carries out the action of a rule whose conditions hold for a value.
    fn act(&mut self, action: &Action, value: &Value, path: &str) {
        match action {
            Action::Default(_) | Action::Set(_) | Action::Skip => {}
            Action::Require("") => self.add(path, "Required value"),
            Action::Require(detail) => self.add(path, format!("Required value: {detail}")),
            Action::OneOf(supported) => self.check_supported(supported, value, path),
            Action::Use(group) => self.check_section(group, value, path),
            Action::Invalid(detail) => self.invalid(path, value, detail),
            Action::Report(reason) => self.add(path, reason.replace("{}", &value.to_string())),
            Action::Refuse => self.refused = Some(path.into()),
        }
    }

    /// Checks a value, or each item of a list, against an enumeration.
    fn check_supported(&mut self, supported: &[&str], value: &Value, path: &str) {
        for choice in items_or_self(value) {
            if !supported.contains(&choice.text("")) {
                let list = supported.join("\", \"");
                let reason = format!("Unsupported value: {choice}: supported values: \"{list}\"");
                self.add(path, reason);
            }
        }
    }
}
