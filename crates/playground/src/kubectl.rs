//! The verbs of kubectl, as a client of [`Cluster`].

mod change;
mod nodes;
mod print;
mod rollout;

use crate::args::{Edit, Rollout, Targets, Verb};
use crate::cluster::{Cluster, Object, validate};
use crate::error::{Error, Result, check_size};
use crate::json::JsonExt;
use crate::kind::{Key, Kind};
use crate::limits;
use crate::shell::{Files, Question, read_file};
use crate::template::{self, Dialect};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fmt::Display;
use tsunagu_convert::request::parse_operands;
use tsunagu_model::cluster::Label;
use tsunagu_model::time::Millis;

/// How long a command without a timeout waits while the cluster still changes. It is longer than
/// the eviction from an unreachable node and a force detach together.
const MAX_WAIT: Millis = Millis::minutes(15);

/// One run of a command.
pub(crate) struct Process<'s> {
    pub(crate) cluster: &'s mut Cluster,
    pub(crate) files: &'s Files,
    /// The argument of `-n`.
    pub(crate) namespace: Option<String>,
    pub(crate) streams: &'s mut Streams,
}

/// What a command has printed.
#[derive(Default)]
pub(crate) struct Streams {
    pub(crate) stdout: String,
    pub(crate) warnings: String,
    /// The failures of single objects, after which kubectl goes on with the next.
    pub(crate) errors: Vec<String>,
    pub(crate) question: Option<Question>,
}

impl Process<'_> {
    pub(crate) fn kubectl(&mut self, verb: Verb) -> Result {
        match verb {
            Verb::Get(args) => self.get(&args),
            Verb::Describe(targets) => self.describe(&targets),
            Verb::Events {
                object,
                types,
                all_namespaces,
            } => self.events(object, &types, all_namespaces),
            Verb::Why(targets) => self.why(&targets),
            Verb::Apply { filename, dry_run } => self.apply(&filename, dry_run),
            Verb::Create {
                operands,
                filename,
                dry_run,
            } => self.create(&operands, &filename, dry_run),
            Verb::Patch(args) if args.targets.all || args.targets.has_selector() => {
                Err(Error::client("patch takes names, not --all or a selector"))
            }
            Verb::Patch(args) => self.for_each(&args.targets, |this, it| this.patch(it, &args)),
            Verb::Annotate(args) => self.edit(args, Process::annotate),
            Verb::Taint(args) => self.edit(args, Process::taint),
            Verb::Delete(args) => self.delete(&args),
            Verb::Scale { targets, replicas } => {
                self.for_each(&targets, |this, it| this.scale(it, replicas))
            }
            Verb::Rollout(Rollout::Restart(targets)) => {
                self.for_each(&targets.or_all(), Process::restart)
            }
            Verb::Rollout(Rollout::Status { targets, timeout }) => self
                .for_each(&targets.or_all(), |this, it| {
                    this.rollout_status(it, timeout)
                }),
            Verb::Rollout(Rollout::Undo {
                targets,
                to_revision,
            }) => self.for_each(&targets.or_all(), |this, it| this.undo(it, to_revision)),
            Verb::Wait {
                targets,
                condition,
                timeout,
            } => self.wait(targets, &condition, timeout),
            Verb::Cordon(nodes) => self.cordon(&nodes, true).map(drop),
            Verb::Uncordon(nodes) => self.cordon(&nodes, false).map(drop),
            Verb::Drain(args) => self.drain(&args),
        }
    }

    fn print(&mut self, line: impl Display) {
        self.streams.stdout += &format!("{line}\n");
    }

    fn warn(&mut self, line: impl Display) {
        self.streams.warnings += &format!("{line}\n");
    }

    /// Records a failure, so that the command can go on with the next object.
    fn tolerate<T>(&mut self, result: Result<T>) -> Result<Option<T>> {
        match result {
            Err(Error::Failed(message)) => {
                self.streams.errors.push(message);
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    fn namespace(&self) -> &str {
        self.namespace.as_deref().unwrap_or("default")
    }

    fn read_files(&self, names: &[String]) -> Result<Vec<(Key, Value)>> {
        let (mut objects, mut bytes) = (Vec::new(), 0);
        for name in names {
            let text = read_file(self.files, name)?;
            bytes += text.len();
            check_size("-f", bytes, limits::FILE_BYTES)?;
            objects.extend(validate::parse_manifests(
                name,
                text,
                self.namespace.as_deref(),
            )?);
        }
        Ok(objects)
    }

    /// Returns the selected objects, and records an error for each name that does not exist.
    fn select(&mut self, targets: &Targets) -> Result<Vec<Object>> {
        let mut keys = Vec::from_iter(
            self.read_files(&targets.filename)?
                .into_iter()
                .map(|(key, _)| key),
        );
        let mut objects = Vec::new();
        for (kind, name) in targets.parse()? {
            let key = kind.key(self.namespace(), name.unwrap_or_default());
            match name {
                Some(_) if targets.all || targets.selector.is_some() => {
                    return Err(Error::client(
                        "name cannot be provided when a selector is specified",
                    ));
                }
                Some(_) if targets.all_namespaces && kind.api().namespaced => {
                    return Err(Error::client(
                        "a resource cannot be retrieved by name across all namespaces",
                    ));
                }
                Some(_) => keys.push(key),
                None if targets.all || targets.has_selector() => {
                    let all = self.cluster.list(kind).into_iter();
                    objects.extend(
                        all.filter(|it| {
                            targets.all_namespaces || it.key.namespace == key.namespace
                        }),
                    );
                }
                None => {
                    return Err(Error::client(
                        "resource(s) were provided, but no name was specified",
                    ));
                }
            }
        }
        for key in keys {
            match self.cluster.get(&key) {
                Err(_) if targets.ignore_not_found => {}
                result => objects.extend(self.tolerate(result)?),
            }
        }
        let mut selected = Vec::new();
        for object in objects {
            if targets.matches(&object.manifest)? {
                selected.push(object);
            }
        }
        Ok(selected)
    }

    fn for_each(
        &mut self,
        targets: &Targets,
        action: impl Fn(&mut Self, &Object) -> Result,
    ) -> Result {
        let objects = self.select(targets)?;
        if objects.is_empty() && self.streams.errors.is_empty() && !targets.ignore_not_found {
            return Err(Error::client("no matching resources found"));
        }
        for object in &objects {
            let result = action(self, object);
            self.tolerate(result)?;
        }
        Ok(())
    }

    /// Runs a verb whose operands end with changes such as `KEY=VALUE` or `KEY-`.
    fn edit(
        &mut self,
        mut args: Edit,
        action: fn(&mut Self, &Object, &[String], bool) -> Result,
    ) -> Result {
        let operands = &mut args.targets.operands;
        let first = operands
            .iter()
            .position(|it| it.contains(['=', ':']) || it.ends_with('-'));
        let changes = operands
            .split_off(first.ok_or_else(|| Error::client("at least one update is required"))?);
        self.for_each(&args.targets, |this, it| {
            action(this, it, &changes, args.overwrite)
        })
    }

    /// Advances the clock until `is_done`, which is called after every change. A timeout of zero
    /// counts as none.
    fn wait_until(
        &mut self,
        timeout: Option<Millis>,
        mut is_done: impl FnMut(&mut Self) -> Result<bool>,
    ) -> Result {
        let timeout = timeout.filter(|it| *it > Millis::ZERO);
        let mut now = self.cluster.world().now();
        let deadline = now + timeout.unwrap_or(MAX_WAIT);
        loop {
            self.cluster.advance_to(now);
            if is_done(self)? {
                return Ok(());
            }
            match self.cluster.next_wakeup().filter(|next| *next <= deadline) {
                Some(next) => now = next,
                None if timeout.is_none() => return Err(Error::Interrupted),
                None => {
                    self.cluster.advance_to(deadline);
                    return Err(Error::client("timed out waiting for the condition"));
                }
            }
        }
    }

    fn wait(&mut self, mut targets: Targets, condition: &str, timeout: Millis) -> Result {
        targets.ignore_not_found |= condition == "delete";
        let unsupported = || Error::not_simulated(format!("--for={condition}"));
        let is_met = |object: Object| match condition.split_once('=').ok_or_else(unsupported)? {
            ("jsonpath", test) => {
                let (path, expected) = test.split_once('=').unzip();
                let path = path.unwrap_or(test).trim_matches(['{', '}']);
                let values = template::select(&object.manifest, path)?;
                Ok(values
                    .iter()
                    .any(|it| expected.is_none_or(|expected| template::plain(it) == expected)))
            }
            ("condition", "Ready" | "ready") => {
                let mut conditions = object.manifest.items("/status/conditions").iter();
                Ok(conditions.any(|it| it["type"] == "Ready" && it["status"] == "True"))
            }
            _ => Err(unsupported()),
        };
        self.for_each(&targets, |this, Object { key, .. }| {
            let instance = this.cluster.instance(key);
            // For this verb, a timeout of zero checks once.
            this.wait_until(Some(timeout.max(Millis(1))), |this| {
                match this.cluster.get(key) {
                    found if condition == "delete" => {
                        Ok(found.is_err() || this.cluster.instance(key) != instance)
                    }
                    found => is_met(found?),
                }
            })?;
            this.print(format!("{key} condition met"));
            Ok(())
        })
    }
}

impl Targets {
    /// Returns each selected type, with a name if one is given.
    fn parse(&self) -> Result<Vec<(Kind, Option<&str>)>> {
        if self.operands.is_empty() && self.filename.is_empty() {
            return Err(Error::client("you must specify the type of resource"));
        }
        // Every type is combined with every name.
        if self.operands.iter().flat_map(|it| it.split(',')).count() > limits::OBJECTS {
            return Err(Error::client("too many types and names"));
        }
        let mut parsed = Vec::new();
        for (kind, name) in parse_operands(&self.operands)? {
            parsed.push((Kind::from_name(kind)?, name));
        }
        let mut seen = BTreeSet::new();
        parsed.retain(|target| seen.insert(*target));
        Ok(parsed)
    }

    /// Makes a type without a name select all of its objects.
    fn or_all(&self) -> Targets {
        let all = matches!(&self.operands[..], [types] if !types.contains('/'));
        Targets {
            all,
            ..self.clone()
        }
    }

    fn has_selector(&self) -> bool {
        self.selector.is_some() || !self.field_selector.is_empty()
    }

    fn matches(&self, manifest: &Value) -> Result<bool> {
        for test in &self.field_selector {
            let (field, value) = test
                .split_once('=')
                .ok_or_else(|| Error::client(format!("invalid selector: '{test}'")))?;
            let name = field.trim_end_matches('!');
            let is_supported = matches!(
                (manifest.text("/kind"), name),
                (_, "metadata.name" | "metadata.namespace")
                    | ("Pod", "spec.nodeName" | "status.phase")
                    | ("Event", "involvedObject.kind" | "involvedObject.name")
                    | ("Event", "reason" | "type")
            );
            if !is_supported {
                return Err(Error::not_simulated(format!("--field-selector {name}")));
            }
            let path = format!("{{.{name}}}");
            let actual = template::render(&path, manifest, Dialect::JsonPath)?;
            if (actual == value.trim_start_matches('=')) == field.ends_with('!') {
                return Ok(false);
            }
        }
        let labels = manifest
            .at("/metadata/labels")
            .as_object()
            .into_iter()
            .flatten();
        let labels = Vec::from_iter(labels.map(|(key, value)| Label::new(key, value.text(""))));
        let mut requirements = self.selector.iter().flat_map(|it| &it.requirements);
        Ok(requirements.all(|requirement| requirement.matches(&labels)))
    }
}
