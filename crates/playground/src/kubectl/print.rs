//! The verbs that only read objects: `get`, `describe`, `events`, `api-resources` and `why`.

use super::args::{Get, Targets};
use super::selection::TargetScope;
use super::{Formatter, Kubectl, Question};
use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use crate::objects::{ClassExt, ResourceExt, meta, node};
use crate::store::{Key, Kind, Object};
use crate::template::{go, jsonpath};
use crate::typos::check_format;
use serde_json::Value;
use std::collections::BTreeMap;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::Quantity;
use tsunagu_model::time::Millis;
use tsunagu_printer::{age, table, yaml};
use tsunagu_shell::{STDOUT, Wait};

const AGE: &str = "AGE=age .metadata.creationTimestamp";

/// An object, and the time at which it was seen.
type Version = (Millis, Object);

/// What a column of a table shows.
enum Cell<'a> {
    Name {
        is_qualified: bool,
    },
    /// A template as in `kinds.yaml`.
    Template(&'a str),
    Label(&'a str),
    /// The values at a JSONPath.
    Path(&'a str),
}

/// Returns the columns of a kind, each with its header. `kinds` are all that the command lists.
fn columns<'a>(kind: Kind, args: &'a Get, kinds: &[Kind]) -> Result<Vec<(String, Cell<'a>)>> {
    let mut columns = Vec::new();
    if let Some(spec) = args.output.strip_prefix("custom-columns=") {
        for column in spec.split(',') {
            let (header, path) = column.split_once(':').ok_or_else(|| {
                let expected = "expected <header>:<json-path-expr>";
                Error::client(format!(
                    "unexpected custom-columns spec: {column}, {expected}"
                ))
            })?;
            columns.push((header.into(), Cell::Path(path)));
        }
        return Ok(columns);
    }
    if args.targets.all_namespaces && kinds.iter().any(|it| it.is_namespaced()) {
        columns.push(("NAMESPACE".into(), Cell::Template(".metadata.namespace")));
    }
    if kind != Kind::EVENT {
        columns.push((
            "NAME".into(),
            Cell::Name {
                is_qualified: kinds.len() > 1,
            },
        ));
    }
    let info = kind.info();
    let wide = info.wide.iter().filter(|_| args.output == "wide");
    let templates = match args.subresource.as_deref() {
        Some("scale") => vec!["DESIRED=.spec.replicas", "AVAILABLE=.status.replicas", AGE],
        _ if info.columns.is_empty() => vec![AGE],
        _ => info.columns.iter().chain(wide).map(|it| &**it).collect(),
    };
    for (header, template) in templates.iter().filter_map(|it| it.split_once('=')) {
        columns.push((header.into(), Cell::Template(template)));
    }
    for key in &args.label_columns {
        columns.push((
            key.rsplit('/').next().unwrap_or(key).to_uppercase(),
            Cell::Label(key),
        ));
    }
    if args.show_labels {
        columns.push(("LABELS".into(), Cell::Template("list .metadata.labels")));
    }
    Ok(columns)
}

pub(super) fn to_yaml(value: &Value) -> Result<String> {
    // kubectl folds no strings.
    crate::yaml::print(value).map_err(Error::client)
}

impl Kubectl<'_, '_> {
    pub(super) fn get(&mut self, mut args: Get) -> Result {
        if let Some(template) = &args.template {
            args.output = format!(
                "{}={template}",
                Some(&*args.output)
                    .filter(|it| !it.is_empty())
                    .unwrap_or("go-template")
            );
        }
        check_format(&args.output, true)?;
        let targets = args.targets.or_all();
        let scope = self.scope(&targets)?;
        let (keys, mut kinds) = (scope.keys.clone(), scope.kinds.clone());
        if (keys.iter().map(|it| &it.kind).chain(&kinds)).any(|it| *it == Kind::ENDPOINTS) {
            self.warn("Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
        }
        let mut objects = self.select_in(&targets, &scope)?;
        if args.subresource.is_some() && !kinds.is_empty() {
            return Err(Error::client(
                "subresource cannot be used when bulk resources are specified",
            ));
        }
        for object in &mut objects {
            *object = self.subresource(object, args.subresource.as_deref())?;
        }
        if self.has_failed()
            && keys
                .iter()
                .any(|it| it.to_string() == "endpoints/kube-apiserver")
        {
            self.note(&localized!(
                "API サーバーのエンドポイントの名前は kubernetes だ。kubectl get endpoints kubernetes を試そう。",
                "The endpoints of the API server are named kubernetes. Try kubectl get endpoints kubernetes."
            ));
        }
        if let Some(path) = &args.sort_by {
            sort(&mut objects, path)?;
        }
        let is_table = matches!(
            args.output.split('=').next(),
            Some("" | "wide" | "custom-columns")
        );
        if !is_table && args.watch {
            return Err(Error::not_simulated(format!("--watch -o {}", args.output)));
        } else if !is_table {
            return self.print_as(&args.output, &objects, keys.len() == 1 && kinds.is_empty());
        }
        let mut versions = Vec::from_iter(objects.into_iter().map(|it| (self.cluster.now(), it)));
        if args.watch && !self.has_failed() {
            versions = self.watch(&targets, &keys, &kinds)?;
        } else if versions.is_empty() && !self.has_failed() && !targets.ignore_not_found {
            self.warn_empty(
                "resources",
                kinds.iter().any(|it| it.is_namespaced()) && !targets.all_namespaces,
            );
        }
        kinds.extend(keys.iter().map(|key| key.kind));
        kinds.dedup();
        let tables = versions
            .chunk_by(|a, b| a.1.key.kind == b.1.key.kind)
            .map(|it| self.format_table(it, &args, &kinds));
        let text = tables.collect::<Result<Vec<_>>>()?.join("\n");
        self.call.write(STDOUT, text);
        Ok(())
    }

    /// Returns what a watch would have seen if it had started before the last change, up to when
    /// the cluster stops changing.
    fn watch(&mut self, targets: &Targets, keys: &[Key], kinds: &[Kind]) -> Result<Vec<Version>> {
        let started_at = self.cluster.now();
        match self.wait_until(None, |_| Ok(false)) {
            Err(Error::Wait(Wait::Forever)) => {}
            result => result?,
        }
        let is_watched = |key: &Key| {
            keys.contains(key) || (kinds.contains(&key.kind) && self.is_in_namespace(targets, key))
        };
        let changes = Vec::from_iter(
            self.cluster
                .recent_changes
                .iter()
                .filter(|it| is_watched(&it.object.key)),
        );
        let current = kinds
            .iter()
            .flat_map(|it| self.cluster.store.list(*it))
            .chain(keys.iter().flat_map(|it| self.cluster.store.get(it)));
        let mut initial = BTreeMap::from_iter(
            current
                .filter(|it| is_watched(&it.key))
                .map(|it| (&it.key, Some(it))),
        );
        initial.extend(
            changes
                .iter()
                .rev()
                .map(|it| (&it.object.key, it.old.as_ref())),
        );
        let start = changes
            .first()
            .map_or(started_at, |it| it.at.min(started_at));
        let all = initial
            .into_values()
            .flatten()
            .map(|it| (start, it))
            .chain(changes.iter().map(|it| (it.at, &it.object)));
        let mut versions = Vec::new();
        for (time, object) in all {
            versions.extend(targets.matches(object)?.then(|| (time, object.clone())));
        }
        if start < started_at {
            let ago = age(started_at - start);
            self.note(&localized!(
                "{ago} 前の変更からの経過を表示する。",
                "This watch starts at the last change, {ago} ago."
            ));
        }
        Ok(versions)
    }

    pub(super) fn warn_empty(&mut self, noun: &str, in_namespace: bool) {
        let place = in_namespace.then(|| format!(" in {} namespace.", self.namespace()));
        self.warn(format!("No {noun} found{}", place.unwrap_or_default()));
        if in_namespace && self.namespace() == "kube-system" {
            self.note(&localized!(
                "コントロールプレーンとドライバーのオブジェクトは、大半を省略している。kubectl get csidrivers は使える。",
                "Most objects of the control plane and the drivers are left out here. Try kubectl get csidrivers."
            ));
        }
    }

    fn cell(&self, (now, object): &Version, cell: &Cell) -> Result<String> {
        match cell {
            Cell::Name { is_qualified } => {
                let name = if *is_qualified {
                    object.key.to_string()
                } else {
                    object.key.name.to_string()
                };
                let is_default = object.key.kind == Kind::CLASS && object.is_default_class();
                Ok(name + if is_default { " (default)" } else { "" })
            }
            Cell::Template(template) => Formatter {
                now: *now,
                ..self.formatter()
            }
            .cell(template, object),
            Cell::Label(key) => Ok(object["metadata"]["labels"][key].text("").into()),
            Cell::Path(path) => Ok(match &jsonpath::select(object, path)?[..] {
                [] => "<none>".into(),
                values => Vec::from_iter(values.iter().map(|it| go::format(it))).join(","),
            }),
        }
    }

    /// Formats one or more objects of the same kind. `kinds` are all those that the command lists.
    fn format_table(&self, versions: &[Version], args: &Get, kinds: &[Kind]) -> Result<String> {
        let columns = columns(versions[0].1.key.kind, args, kinds)?;
        let (mut rows, mut last) = (Vec::new(), BTreeMap::new());
        for version in versions {
            let row = columns
                .iter()
                .map(|it| self.cell(version, &it.1))
                .collect::<Result<Vec<_>>>()?;
            // A watch skips a change that the table does not show.
            let shown = Vec::from_iter(
                row.iter()
                    .zip(&columns)
                    .filter(|it| it.1.0 != "AGE")
                    .map(|it| it.0.clone()),
            );
            if !args.watch || last.insert(version.1.uid(), shown.clone()) != Some(shown) {
                rows.push(row);
            }
        }
        let text = table(
            &Vec::from_iter(columns.iter().map(|it| it.0.as_str())),
            rows,
            "   ",
        );
        Ok(text
            .split_inclusive('\n')
            .skip(args.no_headers.into())
            .collect())
    }

    /// Prints objects in a format of `-o` other than a table. Unless `is_single`, they form a List.
    pub(super) fn print_as(&mut self, format: &str, objects: &[Object], is_single: bool) -> Result {
        let list =
            (!is_single).then(|| yaml::list(objects.iter().map(|it| Value::clone(it)).collect()));
        let Some(value) = list.as_ref().or(objects.first().map(|it| &**it)) else {
            return Ok(());
        };
        let text = match format.split_once('=').unwrap_or((format, "")) {
            ("name", "") => objects.iter().map(|it| format!("{}\n", it.key)).collect(),
            ("yaml", "") => to_yaml(value)?,
            ("json", "") => format!("{value:#}\n")
                .lines()
                .map(|it| format!("{:1$}{it}\n", "", it.len() - it.trim_start().len()))
                .collect(),
            ("jsonpath", template) => jsonpath::render(template, value)?,
            ("go-template" | "template", template) => go::render(template, value, None)?,
            (format, _) => return Err(Error::not_simulated(format!("-o {format}"))),
        };
        self.call.write(STDOUT, text);
        Ok(())
    }

    pub(super) fn describe(&mut self, targets: &Targets) -> Result {
        let targets = targets.or_all();
        let TargetScope { mut keys, kinds } = self.scope(&targets)?;
        // A name that does not exist is a prefix.
        for key in std::mem::take(&mut keys) {
            let is_match = |it: &Key| {
                self.cluster.store.get(&key).is_none()
                    && it.namespace == key.namespace
                    && it.name.starts_with(&*key.name)
            };
            let found = Vec::from_iter(
                self.cluster
                    .store
                    .list(key.kind)
                    .map(|it| it.key.clone())
                    .filter(is_match),
            );
            keys.extend(if found.is_empty() { vec![key] } else { found });
        }
        let objects = self.select_in(&targets, &TargetScope { keys, kinds })?;
        if objects.is_empty() && !self.has_failed() {
            self.warn_empty("resources", !targets.all_namespaces);
        }
        let mut events: BTreeMap<&str, Vec<&Object>> = BTreeMap::new();
        for event in self.cluster.store.list(Kind::EVENT) {
            events
                .entry(event.text("/involvedObject/uid"))
                .or_default()
                .push(event);
        }
        let section = |object: &Object| {
            let mut events = events.get(object.uid()).cloned().unwrap_or_default();
            events.sort_by_key(|it| it.resource_version());
            self.formatter().describe(object, &events)
        };
        let text = objects
            .iter()
            .map(section)
            .collect::<Result<Vec<_>>>()?
            .join("\n\n");
        self.call.write(STDOUT, text);
        Ok(())
    }

    pub(super) fn events(
        &mut self,
        object: Option<String>,
        types: &[String],
        all_namespaces: bool,
    ) -> Result {
        let mut targets = Targets {
            operands: vec!["events".into()],
            all_namespaces,
            ..Targets::default()
        };
        if let Some(object) = object {
            let (kind, name) = object
                .split_once('/')
                .ok_or_else(|| Error::client("--for must be in resource/name form"))?;
            targets.field_selector = vec![
                format!("involvedObject.kind={}", Kind::parse(kind)?.name()),
                format!("involvedObject.name={name}"),
            ];
        }
        let mut events = self.select(&targets.or_all())?;
        events.retain(|event| {
            types.is_empty()
                || types
                    .iter()
                    .any(|it| it.eq_ignore_ascii_case(event.text("/type")))
        });
        if events.is_empty() {
            self.warn_empty("events", !all_namespaces);
            return Ok(());
        }
        let versions = Vec::from_iter(events.into_iter().map(|it| (self.cluster.now(), it)));
        self.call.write(
            STDOUT,
            self.format_table(
                &versions,
                &Get {
                    targets,
                    ..Get::default()
                },
                &[Kind::EVENT],
            )?,
        );
        Ok(())
    }

    pub(super) fn api_resources(&mut self) -> Result {
        let row = |kind: Kind| {
            let info = kind.info();
            [
                info.names[0].clone(),
                info.names[1..].join(","),
                info.api_version.clone(),
                kind.is_namespaced().to_string(),
                kind.name().into(),
            ]
        };
        self.call.write(
            STDOUT,
            table(
                &["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"],
                Kind::all()
                    .filter(|it| self.cluster.store.serves(*it))
                    .map(row)
                    .collect(),
                "   ",
            ),
        );
        Ok(())
    }

    pub(super) fn why(&mut self, targets: &Targets) -> Result {
        let mut targets = targets.clone();
        // As for the plugin, a lone name or label selector refers to pods.
        match &targets.operands[..] {
            [] if targets.has_selector() => targets.operands.push("pods".into()),
            [name] if !name.contains('/') && targets.parse().is_err() => {
                targets.operands.insert(0, "pods".into())
            }
            _ => {}
        }
        let objects = if targets.operands.is_empty() {
            Vec::new()
        } else {
            self.select(&targets.or_all())?
        };
        if objects.is_empty() && !self.has_failed() && !targets.operands.is_empty() {
            self.warn_empty("resources", !targets.all_namespaces);
            return Ok(());
        }
        let kinds = || {
            Kind::all().filter(|it| {
                tsunagu_manifests::kind::Kind::from_name(it.name())
                    .api()
                    .is_some()
            })
        };
        let others =
            Kind::all().filter(|it| it.info().is_custom && kinds().all(|known| known != *it));
        let held = others
            .flat_map(|it| self.cluster.store.list(it))
            .filter(|it| it.is_terminating());
        for Object { key, manifest, .. } in Vec::from_iter(held.cloned()) {
            let finalizers = manifest.at(meta::FINALIZERS);
            self.note(&localized!(
                "{key} は削除中で、ファイナライザー {finalizers} が外れるのを待っている。以下の診断はこの種類を対象にしない。",
                "{key} is being deleted, and waits for its finalizers {finalizers}. The diagnosis below does not cover this kind."
            ));
        }
        let mut items = Vec::new();
        let dumped = kinds().chain([Kind::SNAPSHOT]);
        for object in dumped.flat_map(|kind| self.cluster.store.list(kind)) {
            let mut manifest = Value::clone(object);
            // The diagnosis takes the time of the dump from the heartbeats.
            let node = self
                .cluster
                .machine(&object.key.name)
                .ok()
                .filter(|_| object.key.kind == Kind::NODE);
            if let Some(node) = node.and_then(|id| self.cluster.world().node(id)) {
                manifest.set(
                    node::HEARTBEAT,
                    yaml::timestamp(node.unreachable_since.unwrap_or(self.cluster.now())),
                );
            }
            items.push(manifest);
        }
        let types = Vec::from_iter(kinds().map(|kind| kind.info().names[0].as_str())).join(",");
        self.client.question = Some(Question {
            dump: format!(
                "$ kubectl get {types} -A -o json\n{:#}\n$ ",
                yaml::list(items)
            ),
            repairs: self.cluster.domains().repairs(),
            budgets: self.cluster.budget_limits(),
            pods_with_ephemeral_files: self.cluster.pods_with_ephemeral_files(),
            is_driver_failing: self.cluster.is_driver_failing(),
            namespace: (!targets.all_namespaces).then(|| self.namespace().into()),
            objects: objects
                .into_iter()
                .map(|it| (it.key.kind.singular(), it.key.name.to_string()))
                .collect(),
        });
        Ok(())
    }
}

/// Sorts by a field, which may be a number, a quantity or a string.
fn sort(objects: &mut [Object], path: &str) -> Result {
    let key = |object: &Object| {
        let value = jsonpath::select(object, path).ok()?.first().copied()?;
        Some((Quantity::parse(&plain(value)).ok(), plain(value)))
    };
    if !objects.is_empty() && objects.iter().all(|it| key(it).is_none()) {
        return Err(Error::client(format!(
            "couldn't find any field with path \"{path}\" in the list of objects"
        )));
    }
    objects.sort_by_cached_key(key);
    Ok(())
}
