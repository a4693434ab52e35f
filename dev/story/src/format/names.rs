//! The object names that a story declares.

use super::values::NameRef;
use crate::error::{Location, Result, unknown};
use std::collections::{BTreeMap, BTreeSet};

/// The names that are declared anywhere in a story, by kind of object (`"node"`, `"claim"`, …).
///
/// They are used to catch typos in expectations, which may name an object before it is created.
#[derive(Default)]
pub(crate) struct Names {
    by_kind: BTreeMap<&'static str, BTreeSet<String>>,
    aliases: BTreeMap<String, Location>,
}

impl Names {
    /// Declares a name. An object may be deleted and recreated, so it can be declared repeatedly.
    pub(crate) fn declare(&mut self, kind: &'static str, name: &NameRef) {
        self.by_kind
            .entry(kind)
            .or_default()
            .insert(name.as_str().to_owned());
    }

    /// Declares the names in one list of `given`, and fails if it has duplicates.
    pub(crate) fn declare_unique<'a>(
        &mut self,
        kind: &'static str,
        names: impl IntoIterator<Item = &'a NameRef>,
    ) -> Result<()> {
        let mut lines = BTreeMap::new();
        for name in names {
            if let Some(line) = lines.insert(name.as_str(), name.location.line) {
                let message = format!(
                    "{kind} `{}` is already defined on line {line}",
                    name.as_str()
                );
                return Err(name.location.error(message));
            }
            self.declare(kind, name);
        }
        Ok(())
    }

    /// Declares an `as` alias.
    ///
    /// An alias must not be the name of an object, so declare all object names first.
    pub(crate) fn declare_alias(&mut self, kind: &'static str, alias: &NameRef) -> Result<()> {
        let text = alias.as_str();
        if let Some(first) = self.aliases.insert(text.to_owned(), alias.location) {
            let message = format!("alias `{text}` is already defined on line {}", first.line);
            return Err(alias.location.error(message));
        }
        let names = self.by_kind.entry(kind).or_default();
        if !names.insert(text.to_owned()) {
            let message = format!("alias `{text}` is already the name of a {kind}");
            return Err(alias.location.error(message));
        }
        Ok(())
    }

    /// Fails with a suggestion if `name` is not declared.
    pub(crate) fn check(&self, kind: &str, name: &str, location: Location) -> Result<()> {
        let declared = self.by_kind.get(kind);
        if declared.is_some_and(|names| names.contains(name)) {
            return Ok(());
        }
        let candidates = declared.into_iter().flatten().map(String::as_str);
        Err(location.error(unknown(kind, name, candidates)))
    }
}
