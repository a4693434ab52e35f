//! `kubectl get`.
//!
//! A real `--watch` runs in a second terminal while a change is made in the first. The playground
//! has only one terminal, so `--watch` replays what has happened since the last change, and then
//! exits.
//!
//! Source: kubectl v1.34 `pkg/cmd/get`.
//!
//! Not modeled: `--watch` in any format but a table.

use crate::error::{Error, Result};
use crate::json::plain;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Get, Targets};
use crate::kubectl::selection::TargetScope;
use crate::kubectl::table::Sighting;
use crate::store::{Key, Kind, Object};
use crate::template::jsonpath;
use crate::typos::check_format;
use std::collections::BTreeMap;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::Quantity;
use tsunagu_model::time::Millis;
use tsunagu_printer::age;
use tsunagu_shell::{STDOUT, Wait};

impl Kubectl<'_, '_> {
    pub(super) fn get(&mut self, mut args: Get) -> Result {
        if let Some(template) = &args.template {
            let format = if args.output.is_empty() {
                "go-template"
            } else {
                &args.output
            };
            args.output = format!("{format}={template}");
        }
        check_format(&args.output, true)?;
        args.targets = args.targets.or_all();

        let scope = self.scope(&args.targets)?;
        let objects = self.fetch(&args, &scope)?;

        let format = args.output.split('=').next().unwrap_or_default();
        if matches!(format, "" | "wide" | "custom-columns") {
            return self.print_tables(objects, &args, &scope);
        }
        if args.watch {
            return Err(Error::not_simulated(format!("--watch -o {}", args.output)));
        }
        // Only an object that is asked for by name, and alone, is printed without a List around it.
        if scope.keys.len() != 1 || !scope.kinds.is_empty() {
            return self.print_list(&args.output, &objects);
        }
        match objects.first() {
            Some(object) => self.print_object(&args.output, object),
            None => Ok(()),
        }
    }

    /// Returns the selected objects or their subresources, in the order of `--sort-by`.
    fn fetch(&mut self, args: &Get, scope: &TargetScope) -> Result<Vec<Object>> {
        if scope.all_kinds().any(|kind| kind == Kind::ENDPOINTS) {
            self.warn(
                "Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 \
                 EndpointSlice",
            );
        }
        let mut objects = self.select_in(&args.targets, scope)?;

        if args.subresource.is_some() && !scope.kinds.is_empty() {
            return Err(Error::client(
                "subresource cannot be used when bulk resources are specified",
            ));
        }
        for object in &mut objects {
            *object = self.subresource(object, args.subresource.as_deref())?;
        }

        let is_misnamed = |key: &Key| key.kind == Kind::ENDPOINTS && &*key.name == "kube-apiserver";
        if self.has_failed() && scope.keys.iter().any(is_misnamed) {
            self.note(&localized!(
                "API サーバーのエンドポイントの名前は kubernetes だ。kubectl get endpoints kubernetes を試そう。",
                "The endpoints of the API server are named kubernetes. Try kubectl get endpoints kubernetes."
            ));
        }
        if let Some(path) = &args.sort_by {
            sort(&mut objects, path)?;
        }
        Ok(objects)
    }

    fn print_tables(&mut self, objects: Vec<Object>, args: &Get, scope: &TargetScope) -> Result {
        let targets = &args.targets;
        let sightings = if args.watch && !self.has_failed() {
            self.watch(targets, scope)?
        } else {
            if objects.is_empty() && self.should_report_none(targets) {
                let is_namespaced = scope.kinds.iter().any(|kind| kind.is_namespaced());
                self.warn_empty("resources", is_namespaced && !targets.all_namespaces);
            }
            self.seen_now(objects)
        };

        let mut kinds: Vec<Kind> = scope.all_kinds().collect();
        kinds.dedup();
        let text = self.format_tables(&sightings, args, &kinds)?;
        self.call.write(STDOUT, text);
        Ok(())
    }

    /// Returns what a watch would have seen if it had started before the last change, up to when
    /// the cluster stops changing.
    fn watch(&mut self, targets: &Targets, scope: &TargetScope) -> Result<Vec<Sighting>> {
        let called_at = self.cluster.now();
        match self.wait_until(None, |_| Ok(false)) {
            Err(Error::Wait(Wait::Forever)) => {}
            result => result?,
        }

        let (start, history) = self.recent_history(targets, scope, called_at);
        let mut sightings = Vec::new();
        for sighting in history {
            if targets.matches(&sighting.object)? {
                sightings.push(sighting);
            }
        }

        if start < called_at {
            let ago = age(called_at - start);
            self.note(&localized!(
                "最後の変更 ({ago} 前) 以降の経過を表示する。",
                "This watch starts at the last change, {ago} ago."
            ));
        }
        Ok(sightings)
    }

    /// Returns when the recent changes in a scope began, which is `called_at` at the latest. With
    /// it come the objects as they were then, followed by each later version.
    fn recent_history(
        &self,
        targets: &Targets,
        scope: &TargetScope,
        called_at: Millis,
    ) -> (Millis, Vec<Sighting>) {
        let is_watched = |key: &Key| {
            scope.keys.contains(key)
                || (scope.kinds.contains(&key.kind) && self.is_in_namespace(targets, key))
        };
        let recent = self.cluster.activity.recent_writes().iter();
        let changes: Vec<_> = recent
            .filter(|change| is_watched(&change.object.key))
            .collect();
        let start = changes
            .first()
            .map_or(called_at, |change| change.at.min(called_at));

        // Undoing the changes, newest first, leads from the current objects to the initial ones.
        let store = &self.cluster.store;
        let listed = scope.kinds.iter().flat_map(|kind| store.list(*kind));
        let named = scope.keys.iter().filter_map(|key| store.get(key));
        let mut initial: BTreeMap<&Key, Option<&Object>> = listed
            .chain(named)
            .filter(|object| is_watched(&object.key))
            .map(|object| (&object.key, Some(object)))
            .collect();
        for change in changes.iter().rev() {
            initial.insert(&change.object.key, change.old.as_ref());
        }

        let seen = |at, object: &Object| Sighting {
            at,
            object: object.clone(),
        };
        let first = initial
            .into_values()
            .flatten()
            .map(|object| seen(start, object));
        let later = changes.iter().map(|change| seen(change.at, &change.object));
        (start, first.chain(later).collect())
    }
}

/// Sorts by a field, which may be a number, a quantity or a string. Fails if no object has it.
fn sort(objects: &mut [Object], path: &str) -> Result {
    let sort_key = |object: &Object| {
        let text = plain(jsonpath::select(object, path).ok()?.first()?);
        Some((Quantity::parse(&text).ok(), text))
    };
    if !objects.is_empty() && objects.iter().all(|object| sort_key(object).is_none()) {
        return Err(Error::client(format!(
            "couldn't find any field with path \"{path}\" in the list of objects"
        )));
    }
    objects.sort_by_cached_key(sort_key);
    Ok(())
}
