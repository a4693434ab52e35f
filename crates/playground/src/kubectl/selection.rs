//! Finds the objects that a command names by type and name, by selector, or in files.
//!
//! Source: Kubernetes v1.34 `cli-runtime/pkg/resource/builder.go`.
//!
//! Not modeled: most field selectors. [`passes_field_test`] lists those that are.

use super::Kubectl;
use super::args::Targets;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::limits;
use crate::objects::ResourceExt;
use crate::store::validate::Validation;
use crate::store::{Key, Kind, Object};
use crate::typos::real_names;
use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_manifests::request::parse_operands;

/// What a command asks the API server for, before any selector is applied.
pub(super) struct TargetScope {
    /// The objects that the command refers to by name. They need not exist.
    pub(super) keys: Vec<Key>,
    /// The kinds that the command gives without a name, as in `kubectl get pods`. Their objects
    /// have to be listed.
    pub(super) kinds: Vec<Kind>,
}

impl TargetScope {
    /// Returns every kind that the command refers to, with or without the name of an object.
    pub(super) fn all_kinds(&self) -> impl Iterator<Item = Kind> {
        let named = self.keys.iter().map(|key| key.kind);
        self.kinds.iter().copied().chain(named)
    }
}

impl Kubectl<'_, '_> {
    /// Runs an action on each selected object. A failure is reported, and the others still get
    /// their turn. Fails if nothing is selected.
    pub(super) fn for_each(
        &mut self,
        targets: &Targets,
        action: impl Fn(&mut Self, &Object) -> Result,
    ) -> Result {
        let objects = self.select(targets)?;
        self.for_each_of(&objects, targets, action)
    }

    /// Like [`Self::for_each`], but for `objects` that the caller has already selected.
    pub(super) fn for_each_of(
        &mut self,
        objects: &[Object],
        targets: &Targets,
        action: impl Fn(&mut Self, &Object) -> Result,
    ) -> Result {
        if objects.is_empty() && self.should_report_none(targets) {
            return Err(Error::client("no matching resources found"));
        }
        for object in objects {
            let result = action(self, object);
            self.tolerate(result)?;
        }
        Ok(())
    }

    /// Returns the selected objects, and reports each name that does not exist.
    pub(super) fn select(&mut self, targets: &Targets) -> Result<Vec<Object>> {
        let scope = self.scope(targets)?;
        self.select_in(targets, &scope)
    }

    /// Resolves the files and the operands of a command to the keys and kinds that it asks for.
    /// Rejects a type that has neither a name nor a selector, and a name combined with a selector.
    pub(super) fn scope(&mut self, targets: &Targets) -> Result<TargetScope> {
        if targets.all && targets.selector.is_some() {
            return Err(Error::client(
                "cannot set --all and --selector at the same time",
            ));
        }
        let mut keys = Vec::new();
        for object in self.read_manifests(&targets.sources, Validation::Off)? {
            keys.extend(self.tolerate(object)?.map(|object| object.key));
        }
        let mut kinds = Vec::new();
        for (kind, name) in targets.parse()? {
            self.cluster.store.require(kind)?;
            targets.check_operand(kind, name)?;
            match name {
                Some(name) => keys.push(kind.key(self.namespace(), name)),
                None => kinds.push(kind),
            }
        }
        Ok(TargetScope { keys, kinds })
    }

    /// Returns the objects in `scope` that match the selectors of `targets`: first the objects
    /// listed for `scope.kinds`, then those named by `scope.keys`. Reports each name that does not
    /// exist.
    pub(super) fn select_in(
        &mut self,
        targets: &Targets,
        scope: &TargetScope,
    ) -> Result<Vec<Object>> {
        let mut candidates = Vec::new();
        for &kind in &scope.kinds {
            let is_visible = |object: &Object| self.is_in_namespace(targets, &object.key);
            let mut listed = self.cluster.store.select(kind, is_visible);
            if kind == Kind::EVENT {
                listed.sort_by_cached_key(|event| event.resource_version());
            }
            candidates.extend(listed);
        }
        for key in &scope.keys {
            match self.cluster.get(key) {
                Err(_) if targets.ignore_not_found => {}
                result => candidates.extend(self.tolerate(result)?),
            }
        }

        let mut selected = Vec::new();
        for object in candidates {
            if targets.matches(&object)? {
                selected.push(object);
            }
        }
        Ok(selected)
    }

    /// Returns whether an object is in a namespace that the command searches, or is cluster-scoped.
    pub(super) fn is_in_namespace(&self, targets: &Targets, key: &Key) -> bool {
        targets.all_namespaces || key.namespace.is_empty() || *key.namespace == *self.namespace()
    }

    /// Returns whether to report that nothing was selected. That is not done after an error, which
    /// has its own message, or with `--ignore-not-found`.
    pub(super) fn should_report_none(&self, targets: &Targets) -> bool {
        !self.has_failed() && !targets.ignore_not_found
    }
}

impl Targets {
    /// Returns a copy of the targets with `--all` set if they give only a type, with no name and no
    /// label selector.
    pub(super) fn or_all(&self) -> Targets {
        let is_type = matches!(&self.operands[..], [types] if !types.contains('/'));
        Targets {
            all: is_type && self.selector.is_none(),
            ..self.clone()
        }
    }

    pub(super) fn has_selector(&self) -> bool {
        self.selector.is_some() || !self.field_selector.is_empty()
    }

    /// Finds the first operand that describes a change, such as `KEY=VALUE`, `KEY:EFFECT` or
    /// `KEY-`, and removes and returns it and all later operands. Fails if there is no such
    /// operand.
    pub(super) fn take_changes(&mut self) -> Result<Vec<String>> {
        let is_change = |operand: &String| operand.contains(['=', ':']) || operand.ends_with('-');
        match self.operands.iter().position(is_change) {
            Some(first) => Ok(self.operands.split_off(first)),
            None => Err(Error::client("at least one update is required")),
        }
    }

    /// Returns each type in the operands, with a name if one is given.
    pub(super) fn parse(&self) -> Result<Vec<(Kind, Option<&str>)>> {
        if self.operands.is_empty() && self.sources.is_empty() {
            return Err(Error::client("you must specify the type of resource"));
        }
        // Every type is combined with every name, so the result can be much longer than the line.
        let words = self.operands.iter().flat_map(|operand| operand.split(','));
        if words.count() > limits::OBJECTS {
            return Err(Error::client("too many types and names"));
        }

        let mut parsed = Vec::new();
        for (kind, name) in parse_operands(&self.operands)? {
            parsed.push((Kind::parse(kind)?, name));
        }
        // `parse_operands`, which `what-if` shares, leaves these kinds out of `all`.
        if let Some(types) = self.operands.first()
            && types.split(',').any(|name| name == "all")
        {
            parsed.extend([Kind::DAEMON_SET, Kind::CRON_JOB, Kind::JOB].map(|kind| (kind, None)));
        }

        let mut listed = BTreeSet::new();
        parsed.retain(|(kind, name)| name.is_some() || listed.insert(*kind));
        Ok(parsed)
    }

    /// Returns whether both the field selector and the label selector match.
    pub(super) fn matches(&self, manifest: &Value) -> Result<bool> {
        for test in &self.field_selector {
            if !passes_field_test(manifest, test)? {
                return Ok(false);
            }
        }
        let mut requirements = self
            .selector
            .iter()
            .flat_map(|selector| &selector.requirements);
        Ok(requirements.all(|requirement| requirement.matches(&manifest.labels())))
    }

    /// Rejects a type with or without a name, if that does not go with the flags.
    fn check_operand(&self, kind: Kind, name: Option<&str>) -> Result {
        let problem = match name {
            Some("") => "resource name may not be empty",
            Some(_) if self.all || self.selector.is_some() => {
                "name cannot be provided when a selector is specified"
            }
            Some(_) if self.all_namespaces && kind.is_namespaced() => {
                "a resource cannot be retrieved by name across all namespaces"
            }
            None if !self.all && !self.has_selector() => {
                "resource(s) were provided, but no name was specified"
            }
            _ => return Ok(()),
        };
        Err(Error::client(problem))
    }
}

/// Evaluates `FIELD=VALUE`, `FIELD==VALUE` or `FIELD!=VALUE`. Rejects a field by which no kind can
/// be selected, and refuses one that is not simulated for this kind.
fn passes_field_test(manifest: &Value, test: &str) -> Result<bool> {
    let Some((left, right)) = test.split_once('=') else {
        return Err(Error::client(format!("invalid selector: '{test}'")));
    };
    let field = left.trim_end_matches('!');
    if !real_names("fields").any(|real| real == field) {
        let error = Error::server("BadRequest", format!("field label not supported: {field}"));
        return Err(error.suggest(field, real_names("fields")));
    }
    let is_simulated = matches!(
        (manifest.text("/kind"), field),
        (_, "metadata.name" | "metadata.namespace")
            | ("Pod", "spec.nodeName" | "status.phase")
            | ("Event", "involvedObject.kind" | "involvedObject.name")
            | ("Event", "reason" | "type")
    );
    if !is_simulated {
        return Err(Error::not_simulated(format!("--field-selector {field}")));
    }

    let actual = manifest.text(&format!("/{}", field.replace('.', "/")));
    let is_equal = actual == right.trim_start_matches('=');
    Ok(if left.ends_with('!') {
        !is_equal
    } else {
        is_equal
    })
}
