//! `kubectl explain`.
//!
//! Source: kubectl v1.34 `pkg/explain/v2/templates/plaintext.tmpl`.
//!
//! Not modeled: the descriptions of the fields, which the schema leaves out.

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::store::Kind;
use crate::store::schema::{Field, Type};
use tsunagu_i18n::localized;

impl Kubectl<'_, '_> {
    /// Explains a type or one of its fields, such as `pvc.spec.resources`.
    pub(super) fn explain(&mut self, path: &str, is_recursive: bool) -> Result {
        let mut names = path.split_terminator('.');
        let kind = Kind::parse(names.next().unwrap_or_default())?;
        self.cluster.store.require(kind)?;
        self.print_kind(kind);

        let mut ty = kind.schema();
        let mut last = None;
        for name in names {
            let field = ty
                .field(name)
                .ok_or_else(|| unknown_field(ty, name, path))?;
            ty = field.ty.item();
            last = Some((name, field));
        }

        if let Some((name, field)) = last {
            self.print(format!("FIELD: {name} <{}>", type_name(field.ty)));
            if !field.values.is_empty() {
                self.print(format!("ENUM:\n    {}", enum_values(field, "\n    ")));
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

    fn print_kind(&mut self, kind: Kind) {
        let api_version = &*kind.info().api_version;
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        if !group.is_empty() {
            self.print(format!("GROUP:      {group}"));
        }
        self.print(format!(
            "KIND:       {}\nVERSION:    {version}\n",
            kind.name()
        ));
    }

    fn print_fields(&mut self, ty: Type, indent: &str, is_recursive: bool) {
        for (name, field) in ty.fields() {
            let required = if field.is_required { " -required-" } else { "" };
            self.print(format!(
                "{indent}{name}\t<{}>{required}",
                type_name(field.ty)
            ));
            if !field.values.is_empty() {
                self.print(format!("{indent}enum: {}", enum_values(field, ", ")));
            }
            if is_recursive {
                self.print_fields(field.ty.item(), &format!("{indent}  "), true);
            }
        }
    }
}

/// Rejects a name that is not a field of `parent`. The schema does not know what is inside an
/// `Object`, so a name there may well be real.
fn unknown_field(parent: Type, name: &str, path: &str) -> Error {
    if parent.0 == "Object" {
        return Error::not_simulated(format!("kubectl explain {path}"));
    }
    let known = parent.fields().map(|(known, _)| known);
    Error::client(format!("field \"{name}\" does not exist")).suggest(name, known)
}

/// Joins the values that a field can have. The empty one is shown in quotes.
fn enum_values(field: &Field, separator: &str) -> String {
    let shown: Vec<&str> = field
        .values
        .iter()
        .map(|&allowed| if allowed.is_empty() { "\"\"" } else { allowed })
        .collect();
    shown.join(separator)
}

/// Returns a type as kubectl writes it, such as `[]integer` or `map[string]string`.
fn type_name(ty: Type) -> String {
    let element = match ty.item().0 {
        "int32" | "int64" => "integer",
        "byte" | "MicroTime" | "Time" => "string",
        name => name.rsplit('.').next().unwrap_or(name),
    };
    ty.0.replace(ty.item().0, element)
        .replace("{}", "map[string]")
}
