//! `kubectl describe`. The text for each kind is a template in `describe.yaml`.
//!
//! Source: kubectl v1.34 `pkg/cmd/describe`.

use crate::error::Result;
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::Targets;
use crate::objects::ResourceExt;
use crate::store::{Key, Kind, Object, Store};
use std::collections::BTreeMap;
use tsunagu_shell::STDOUT;

impl Kubectl<'_, '_> {
    pub(super) fn describe(&mut self, targets: &Targets) -> Result {
        let targets = targets.or_all();
        let mut scope = self.scope(&targets)?;
        scope.keys = scope
            .keys
            .into_iter()
            .flat_map(|key| expand_prefix(&self.cluster.store, key))
            .collect();
        let objects = self.select_in(&targets, &scope)?;
        if objects.is_empty() && !self.has_failed() {
            self.warn_empty("resources", !targets.all_namespaces);
        }

        let events = events_by_uid(&self.cluster.store);
        let mut sections = Vec::new();
        for object in &objects {
            let mut own = events.get(object.uid()).cloned().unwrap_or_default();
            own.sort_by_key(|event| event.resource_version());
            sections.push(self.formatter().describe(object, &own)?);
        }
        self.call.write(STDOUT, sections.join("\n\n"));
        Ok(())
    }
}

/// Takes a name that does not exist for a prefix, and returns the objects whose names start with
/// it. Without any, the key stays, so that it is reported as not found.
fn expand_prefix(store: &Store, key: Key) -> Vec<Key> {
    if store.get(&key).is_some() {
        return vec![key];
    }
    let found: Vec<Key> = store
        .list_in(key.kind, &key.namespace)
        .filter(|object| object.key.name.starts_with(&*key.name))
        .map(|object| object.key.clone())
        .collect();
    if found.is_empty() { vec![key] } else { found }
}

/// Groups all events by the object that they are about.
fn events_by_uid(store: &Store) -> BTreeMap<&str, Vec<&Object>> {
    let mut events: BTreeMap<&str, Vec<&Object>> = BTreeMap::new();
    for event in store.list(Kind::EVENT) {
        let uid = event.text("/involvedObject/uid");
        events.entry(uid).or_default().push(event);
    }
    events
}
