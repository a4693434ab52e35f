//! The verbs that only read: `get`, `describe`, `events` and `why`.

use super::Process;
use crate::args::{Get, Targets};
use crate::cluster::{Object, is_terminating};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kind::{Key, Kind};
use crate::shell::Question;
use crate::template::{Dialect, render};
use serde_json::Value;
use std::collections::BTreeMap;
use tsunagu_printer::{table, yaml};

impl Process<'_> {
    pub(super) fn get(&mut self, args: &Get) -> Result {
        let targets = args.targets.or_all();
        let (mut objects, parsed) = (self.select(&targets)?, targets.parse()?);
        if !matches!(args.output.as_str(), "" | "wide") {
            if args.watch {
                return Err(Error::not_simulated(format!("--watch -o {}", args.output)));
            }
            return self.print_as(&args.output, objects, matches!(parsed[..], [(_, Some(_))]));
        }
        let has_namespace = parsed.iter().any(|(kind, _)| kind.api().namespaced);
        if args.watch {
            self.watch(&targets, &mut objects)?;
        } else if objects.is_empty() && self.streams.errors.is_empty() && !targets.ignore_not_found
        {
            self.warn_empty("resources", has_namespace && !targets.all_namespaces);
        }
        let mut kinds = Vec::from_iter(parsed.iter().map(|(kind, _)| *kind));
        kinds.extend(objects.iter().map(|object| object.key.kind));
        kinds.dedup();
        let tables = objects
            .chunk_by(|a, b| a.key.kind == b.key.kind)
            .map(|objects| format_table(objects, args, &kinds));
        self.streams.stdout += &tables.collect::<Result<Vec<_>>>()?.join("\n");
        Ok(())
    }

    /// Appends each new version of the objects, until the cluster stops changing.
    fn watch(&mut self, targets: &Targets, versions: &mut Vec<Object>) -> Result {
        /// How often the objects are read. A cluster that keeps retrying never stops changing.
        const MAX_POLLS: usize = 50;
        let targets = Targets {
            ignore_not_found: true,
            ..targets.clone()
        };
        let mut last = Vec::from_iter(versions.iter().map(|it| it.manifest.clone()));
        let mut polls = 1..MAX_POLLS;
        let result = self.wait_until(None, |this| {
            let objects = this.select(&targets)?;
            versions.extend(
                objects
                    .iter()
                    .filter(|it| !last.contains(&it.manifest))
                    .cloned(),
            );
            last = objects.into_iter().map(|it| it.manifest).collect();
            Ok(polls.next().is_none())
        });
        if let Err(Error::Interrupted) = result {
            Ok(())
        } else {
            result
        }
    }

    fn warn_empty(&mut self, noun: &str, in_namespace: bool) {
        let place = in_namespace.then(|| format!(" in {} namespace.", self.namespace()));
        self.warn(format!("No {noun} found{}", place.unwrap_or_default()));
    }

    /// Prints objects in a format of `-o` other than a table. Unless `is_single`, they form a List.
    pub(super) fn print_as(
        &mut self,
        format: &str,
        objects: Vec<Object>,
        is_single: bool,
    ) -> Result {
        let names = objects.iter().map(|it| format!("{}\n", it.key)).collect();
        let mut manifests = objects.into_iter().map(|object| object.manifest);
        let value = if is_single {
            manifests.next()
        } else {
            Some(yaml::list(manifests.collect()))
        };
        let Some(value) = value else { return Ok(()) };
        self.streams.stdout += &match format.split_once('=').unwrap_or((format, "")) {
            ("name", "") => names,
            ("yaml", "") => serde_saphyr::to_string(&value).map_err(Error::client)?,
            ("json", "") => format!("{value:#}\n"),
            ("jsonpath", template) => render(template, &value, Dialect::JsonPath)?,
            ("go-template", template) => render(template, &value, Dialect::Go)?,
            (format, _) => return Err(Error::not_simulated(format!("-o {format}"))),
        };
        Ok(())
    }

    pub(super) fn describe(&mut self, targets: &Targets) -> Result {
        let objects = self.select(&targets.or_all())?;
        if objects.is_empty() && self.streams.errors.is_empty() {
            self.warn_empty("resources", !targets.all_namespaces);
        }
        let mut events: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for event in self.cluster.list(Kind::Event) {
            events
                .entry(involved_object(&event))
                .or_default()
                .push(event);
        }
        let mut sections = Vec::new();
        for Object {
            key,
            mut manifest,
            mut cells,
        } in objects
        {
            cells["pods"] = self.pods_using(&key);
            cells["phase"] = if is_terminating(&manifest) {
                "Terminating"
            } else {
                manifest.text("/status/phase")
            }
            .into();
            manifest.set("/cells", cells);
            let template = format!("{METADATA}{}", key.kind.info().describe);
            let fields = render(&template, &manifest, Dialect::Human)?;
            sections.push(match events.get(&Some(key)) {
                Some(events) => align(&fields) + &event_section(events),
                None => align(&format!("{}\nEvents: <none>", fields.trim_end())),
            });
        }
        self.streams.stdout += &sections.join("\n\n");
        Ok(())
    }

    /// Returns the names of the pods on a node, or of those that mount a PVC.
    fn pods_using(&self, key: &Key) -> Value {
        let (world, [namespace, name]) = (self.cluster.world(), key.names());
        let pods = world.pods().filter(|(_, pod)| match key.kind {
            _ if pod.removed => false,
            Kind::Node => pod.node_id() == world.node_named(&name),
            _ => pod.spec.namespace == namespace && pod.spec.claims.contains(&name),
        });
        pods.map(|(_, pod)| pod.name.as_str()).collect()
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
            let kind = Kind::from_name(kind)?;
            targets.field_selector = vec![
                format!("involvedObject.kind={kind}"),
                format!("involvedObject.name={name}"),
            ];
        }
        let mut events = self.select(&targets.or_all())?;
        events.retain(|event| {
            types.is_empty()
                || types
                    .iter()
                    .any(|it| it.eq_ignore_ascii_case(event.manifest.text("/type")))
        });
        if events.is_empty() {
            self.warn_empty("events", !all_namespaces);
            return Ok(());
        }
        self.streams.stdout += &format_table(
            &events,
            &Get {
                targets,
                ..Get::default()
            },
            &[Kind::Event],
        )?;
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
        if objects.is_empty() && self.streams.errors.is_empty() && !targets.operands.is_empty() {
            self.warn_empty("resources", !targets.all_namespaces);
            return Ok(());
        }
        let unrelated = [
            Kind::ControllerRevision,
            Kind::Service,
            Kind::ConfigMap,
            Kind::Secret,
        ];
        let kinds = || Kind::all().filter(|kind| !unrelated.contains(kind));
        let items = kinds().flat_map(|kind| self.cluster.list(kind));
        let list = yaml::list(items.map(|object| object.manifest).collect());
        let types = Vec::from_iter(kinds().map(|kind| kind.api().plural())).join(",");
        self.streams.question = Some(Question {
            dump: format!("$ kubectl get {types} -A -o json\n{list:#}\n$ "),
            namespace: (!targets.all_namespaces).then(|| self.namespace().into()),
            objects: objects
                .into_iter()
                .map(|it| (it.key.kind.singular(), it.key.name))
                .collect(),
        });
        Ok(())
    }
}

/// The template with which every description starts.
const METADATA: &str = "Name: {.metadata.name}
{range .metadata.namespace}Namespace: {.}
{end}Labels: {.metadata.labels}
Annotations: {.metadata.annotations}
";

/// Formats one or more objects of the same kind. `kinds` are all those that the command lists.
fn format_table(objects: &[Object], args: &Get, kinds: &[Kind]) -> Result<String> {
    let kind = objects[0].key.kind;
    let mut columns = Vec::new();
    columns.extend(
        (args.targets.all_namespaces && kinds.iter().any(|it| it.api().namespaced))
            .then_some("NAMESPACE"),
    );
    columns.extend((kind != Kind::Event).then_some("NAME"));
    let wide = kind.info().wide.iter().filter(|_| args.output == "wide");
    columns.extend(kind.info().columns.iter().chain(wide).map(String::as_str));
    columns.extend(args.show_labels.then_some("LABELS={.metadata.labels}"));

    let cell = |object: &Object, column: &str| match (
        column.split_once('='),
        object.cells[column].text(""),
    ) {
        (Some((_, template)), _) => render(template, &object.manifest, Dialect::Human),
        (None, name) if kinds.len() > 1 && column == "NAME" => {
            Ok(format!("{}/{name}", kind.singular()))
        }
        (None, text) => Ok(text.into()),
    };
    let row = |object| columns.iter().map(|column| cell(object, column)).collect();
    let rows: Vec<Vec<String>> = objects.iter().map(row).collect::<Result<_>>()?;
    let header = Vec::from_iter(columns.iter().filter_map(|it| it.split('=').next()));
    let text = table(&header, rows, "   ");
    Ok(text
        .split_inclusive('\n')
        .skip(args.no_headers.into())
        .collect())
}

fn involved_object(event: &Object) -> Option<Key> {
    let object = &event.manifest["involvedObject"];
    let kind: Kind = object.text("/kind").parse().ok()?;
    Some(kind.key(object.text("/namespace"), object.text("/name")))
}

/// Aligns the values of `Label: value` lines.
fn align(text: &str) -> String {
    /// A longer label is data, such as a line of an annotation.
    const MAX_LABEL: usize = 30;
    let lines = text.trim_end().lines();
    let width = lines
        .clone()
        .filter_map(|it| it.find(": "))
        .max()
        .unwrap_or(0)
        .min(MAX_LABEL)
        + 1;
    let aligned = lines.map(|line| match line.split_once(": ") {
        Some((label, value)) => format!("{:width$}  {value}", format!("{label}:")),
        None => line.into(),
    });
    aligned
        .map(|line| format!("{}\n", line.trim_end()))
        .collect()
}

fn event_section(events: &[Object]) -> String {
    let mut rows = vec![["----", "------", "---", "----", "-------"].map(String::from)];
    for Object {
        manifest, cells, ..
    } in events
    {
        let (age, from) = (&cells["LAST SEEN"], manifest.at("/source/component"));
        rows.push(
            [
                &cells["TYPE"],
                &cells["REASON"],
                age,
                from,
                &manifest["message"],
            ]
            .map(|it| it.text("").into()),
        );
    }
    let table = table(&["Type", "Reason", "Age", "From", "Message"], rows, "  ");
    format!("Events:\n  {}\n", table.trim_end().replace('\n', "\n  "))
}
