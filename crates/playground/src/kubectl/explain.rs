//! `kubectl explain`, without the descriptions.
//!
//! Source: kubectl v1.34 `pkg/explain/v2/templates/plaintext.tmpl`.

use super::Kubectl;
use crate::error::{Error, Result};
use crate::store::Kind;
use crate::store::schema::Type;
use tsunagu_i18n::localized;

impl Kubectl<'_, '_> {
    pub(super) fn explain(&mut self, path: &str, is_recursive: bool) -> Result {
        let mut names = path.split_terminator('.');
        let kind = Kind::parse(names.next().unwrap_or_default())?;
        self.cluster.store.require(kind)?;
        let version = &*kind.info().api_version;
        let (group, version) = version.split_once('/').unwrap_or(("", version));
        if !group.is_empty() {
            self.print(format!("GROUP:      {group}"));
        }
        self.print(format!(
            "KIND:       {}\nVERSION:    {version}\n",
            kind.name()
        ));
        let (mut ty, mut last) = (kind.schema(), None);
        for name in names {
            let field = ty.field(name).ok_or_else(|| match ty.0 {
                "Object" => Error::not_simulated(format!("kubectl explain {path}")),
                _ => Error::client(format!("field \"{name}\" does not exist"))
                    .suggest(name, ty.fields().map(|it| it.0)),
            })?;
            (ty, last) = (field.ty.item(), Some((name, field)));
        }
        if let Some((name, field)) = last {
            self.print(format!("FIELD: {name} <{}>", type_name(field.ty)));
            if !field.values.is_empty() {
                self.print(format!("ENUM:\n    {}", list(&field.values, "\n    ")));
            }
            self.print("");
        }
        if ty.fields().next().is_some() {
            self.print("FIELDS:");
            self.print_fields(ty, "  ", is_recursive);
        }
        self.cluster.runtime.notes.say(localized!(
            "各フィールドの説明は省略している。https://kubernetes.io/docs/reference/kubernetes-api/ を参照。",
            "The descriptions are left out. See https://kubernetes.io/docs/reference/kubernetes-api/."
        ));
        Ok(())
    }

    fn print_fields(&mut self, ty: Type, indent: &str, is_recursive: bool) {
        for (name, field) in ty.fields() {
            let required = if field.is_required { " -required-" } else { "" };
            self.print(format!(
                "{indent}{name}\t<{}>{required}",
                type_name(field.ty)
            ));
            if !field.values.is_empty() {
                self.print(format!("{indent}enum: {}", list(&field.values, ", ")));
            }
            if is_recursive {
                self.print_fields(field.ty.item(), &format!("{indent}  "), true);
            }
        }
    }
}

fn list(values: &[&str], separator: &str) -> String {
    Vec::from_iter(
        values
            .iter()
            .map(|it| if it.is_empty() { "\"\"" } else { it }),
    )
    .join(separator)
}

fn type_name(ty: Type) -> String {
    let item = match ty.item().0 {
        "int32" | "int64" => "integer",
        "byte" | "MicroTime" | "Time" => "string",
        name => name.rsplit('.').next().unwrap_or(name),
    };
    ty.0.replace(ty.item().0, item).replace("{}", "map[string]")
}
