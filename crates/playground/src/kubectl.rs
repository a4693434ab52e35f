//! kubectl, as a program of the shell and a client of [`Cluster`].

pub(crate) mod args;
mod change;
mod connection;
mod containers;
mod create;
mod diff;
mod downloads;
mod explain;
mod functions;
mod kustomize;
mod nodes;
mod print;
mod rollout;
mod server;
mod subresources;

pub(crate) use connection::Connection;
pub(crate) use functions::Formatter;

use crate::cluster::Cluster;
use crate::controllers::API_ADDRESS;
use crate::error::{Error, Result, check_size};
use crate::json::{JsonExt, plain};
use crate::limits;
use crate::objects::ResourceExt;
use crate::runtime::{Place, ProcessId, VERSION};
use crate::store::{Key, Kind, Object, validate};
use crate::template::jsonpath;
use crate::typos;
use crate::why::Question;
use args::{Changes, Config, Rollout, Set, Sources, Targets, Verb};
use clap::Parser;
use clap::error::{ContextKind, ErrorKind};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fmt::Display;
use tsunagu_i18n::{Text, localized};
use tsunagu_manifests::request::parse_operands;
use tsunagu_model::time::Millis;
use tsunagu_shell::{Call, Errno, Files, STDERR, Wait};

/// How long a command without a timeout waits while the controllers still act. It is longer than
/// the eviction from an unreachable node and a force detach together.
const MAX_WAIT: Millis = Millis::minutes(15);
/// How long it waits for containers alone, while no object changes, and for CronJobs.
const QUIET: Millis = Millis::minutes(2);
const TIMED_OUT: &str = "timed out waiting for the condition";
const CONTEXT: &str = "tsunagu";

/// What kubectl and the terminal share from one call to the next.
#[derive(Clone, Default)]
pub(crate) struct Client {
    /// The namespace of the context.
    pub(crate) namespace: Option<String>,
    /// The remote process to which the terminal is connected, then the one to which that is, and so
    /// on.
    pub(crate) connections: Vec<ProcessId>,
    pub(crate) question: Option<Question>,
}

/// One call of kubectl.
pub(crate) struct Kubectl<'a, 'c> {
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) client: &'a mut Client,
    pub(crate) call: &'a mut Call<'c>,
    /// The workstation, or the node on which the reader has logged in.
    pub(crate) place: Place,
    /// The number of [`Client::connections`] that lead there.
    pub(crate) depth: usize,
    /// The argument of `-n`.
    pub(crate) namespace: Option<String>,
}

/// Parses the arguments of a call. Returns `None` after printing the help.
pub(crate) fn parse_arguments<T: Parser>(call: &mut Call<'_>) -> Result<Option<T>> {
    /// The flags whose `=true` and `=false` are values. For any other, clap wants neither.
    const VALUED: [&str; 3] = ["--cascade", "--wait", "--watch"];
    let end = call
        .arguments
        .iter()
        .position(|it| it == "--")
        .unwrap_or(call.arguments.len());
    // As in Cobra, flags may precede the verb, and each takes a value.
    let mut typed = call.arguments[..end].to_vec();
    let mut verb = 0;
    while let Some(flag) = typed.get(verb).filter(|it| it.starts_with('-')) {
        verb += if flag.contains('=') || (flag.len() > 2 && !flag.starts_with("--")) {
            1
        } else {
            2
        };
    }
    if verb < typed.len() {
        typed.rotate_left(verb);
    }
    let flags = typed.iter().filter_map(|word| match word.split_once('=') {
        Some((flag, "true")) if flag.starts_with("--") => Some(flag),
        Some((flag, "false")) if flag.starts_with("--") && !VALUED.contains(&flag) => None,
        _ => Some(word.as_str()),
    });
    let name = if call.name == "k" {
        "kubectl"
    } else {
        call.name
    };
    let words = [name]
        .into_iter()
        .chain(flags)
        .chain(call.arguments[end..].iter().map(String::as_str));
    let error = match T::try_parse_from(words) {
        Ok(parsed) => return Ok(Some(parsed)),
        Err(error) => error,
    };
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let argument = context(ContextKind::InvalidArg);
    let value = context(ContextKind::InvalidValue);
    let mut root = T::command();
    root.build();
    let (mut command, mut path) = (&root, name.to_owned());
    let unknown = context(ContextKind::InvalidSubcommand) + &argument;
    for word in typed.iter().take_while(|it| **it != unknown) {
        if let Some(subcommand) = command.find_subcommand(word) {
            (command, path) = (subcommand, format!("{path} {}", subcommand.get_name()));
        }
    }
    Err(match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            call.print(error.to_string().trim_end());
            return Ok(None);
        }
        // Cobra also takes the flags of a subcommand before its name.
        ErrorKind::UnknownArgument
            if typed.iter().any(|it| command.find_subcommand(it).is_some()) =>
        {
            Error::not_simulated(format!("{path} {unknown}"))
        }
        ErrorKind::InvalidSubcommand | ErrorKind::UnknownArgument => {
            typos::unknown_argument(command, &path, &unknown)
        }
        ErrorKind::InvalidValue | ErrorKind::TooManyValues if !value.is_empty() => {
            typos::unknown_value(
                argument.split([' ', '=', '[']).next().unwrap_or_default(),
                &value,
            )
        }
        _ => Error::Failed(error.to_string().trim_end().into()),
    })
}

impl Kubectl<'_, '_> {
    pub(crate) fn run(&mut self) -> Result {
        if let Some(connection) = self.call.recall() {
            return self.communicate(connection);
        }
        let Some(args::Kubectl {
            namespace, verb, ..
        }) = parse_arguments(self.call)?
        else {
            return Ok(());
        };
        self.namespace = namespace;
        self.reach_server(&verb).inspect_err(|_| {
            self.call.status = if matches!(verb, Verb::Diff(_)) {
                diff::ERROR
            } else {
                1
            };
        })?;
        match verb {
            Verb::Get(args) => self.get(args),
            Verb::Describe(targets) => self.describe(&targets),
            Verb::Events {
                object,
                types,
                all_namespaces,
            } => self.events(object, &types, all_namespaces),
            Verb::Why(targets) => self.why(&targets),
            Verb::Apply(manifests) => self.apply(&manifests),
            Verb::Diff(sources) => self.diff(&sources),
            Verb::Create {
                manifests,
                generator,
            } => self.create(&manifests, generator),
            Verb::Replace { manifests, force } => self.replace(&manifests, force),
            Verb::Run(args) => self.run_pod(&args),
            Verb::Expose(args) => self.for_each(&args.targets, |this, it| this.expose(it, &args)),
            Verb::Edit(targets) => self.edit(&targets),
            Verb::Patch(args) if args.targets.all || args.targets.has_selector() => {
                Err(Error::client("patch takes names, not --all or a selector"))
            }
            Verb::Patch(args) => self.for_each(&args.targets, |this, it| this.patch(it, &args)),
            Verb::Label(args) => self.change_each(args, |this, it, changes, args| {
                this.set_metadata(it, "labels", changes, args)
            }),
            Verb::Annotate(args) => self.change_each(args, |this, it, changes, args| {
                this.set_metadata(it, "annotations", changes, args)
            }),
            Verb::Set(Set::Image(args)) => self.change_each(args, Kubectl::set_image),
            Verb::Taint(args) => self.change_each(args, Kubectl::taint),
            Verb::Delete(args) => self.delete(&args),
            Verb::Scale { targets, replicas } => {
                self.for_each(&targets, |this, it| this.scale(it, replicas))
            }
            Verb::Rollout(Rollout::History { targets, revision }) => {
                self.for_each(&targets.or_all(), |this, it| this.history(it, revision))
            }
            Verb::Rollout(Rollout::Pause(targets)) => {
                self.for_each(&targets.or_all(), |this, it| this.pause(it, true))
            }
            Verb::Rollout(Rollout::Resume(targets)) => {
                self.for_each(&targets.or_all(), |this, it| this.pause(it, false))
            }
            Verb::Rollout(Rollout::Restart(targets)) => {
                self.for_each(&targets.or_all(), Kubectl::restart)
            }
            Verb::Rollout(Rollout::Status {
                targets,
                timeout,
                watch,
            }) => self.for_each(&targets.or_all(), |this, it| {
                this.rollout_status(it, timeout, watch)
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
            Verb::Exec(args) => self.exec(&args),
            Verb::Logs(args) => self.logs(&args),
            Verb::Cp {
                source,
                target,
                container,
            } => self.copy(&source, &target, container.as_deref()),
            Verb::PortForward { pod, ports } => self.port_forward(&pod, &ports),
            Verb::Cordon(nodes) => self.cordon(&nodes, true).map(drop),
            Verb::Uncordon(nodes) => self.cordon(&nodes, false).map(drop),
            Verb::Drain(args) => self.drain(&args),
            Verb::Config(config) => self.config(config),
            Verb::Explain { field, recursive } => self.explain(&field, recursive),
            Verb::ApiResources => self.api_resources(),
            Verb::ClusterInfo => {
                self.print(format!(
                    "Kubernetes control plane is running at https://{API_ADDRESS}:6443"
                ));
                Ok(())
            }
            Verb::Version { client } => {
                self.print(format!("Client Version: {VERSION}"));
                if !client {
                    self.print(format!("Server Version: {VERSION}"));
                }
                Ok(())
            }
        }
    }

    fn config(&mut self, config: Config) -> Result {
        match config {
            Config::CurrentContext => self.print(CONTEXT),
            Config::GetContexts => self.print(format!(
                "CURRENT   NAME      NAMESPACE\n*         {CONTEXT}   {}",
                self.namespace()
            )),
            Config::SetContext {
                name: Some(name), ..
            }
            | Config::UseContext { name }
                if name != CONTEXT =>
            {
                return Err(Error::NotSimulated(localized!(
                    "2 つ目のコンテキスト {name} (クラスターは 1 つだけなので、この手順は飛ばす)",
                    "a second context, {name} (there is one cluster, so skip this step)"
                )));
            }
            Config::UseContext { .. } => self.print(format!("Switched to context \"{CONTEXT}\".")),
            Config::SetContext { .. } => {
                self.client.namespace =
                    Some(self.namespace().to_owned()).filter(|it| !it.is_empty());
                self.print(format!("Context \"{CONTEXT}\" modified."));
            }
        }
        Ok(())
    }

    fn print(&mut self, line: impl Display) {
        self.call.print(line);
    }

    fn warn(&mut self, line: impl Display) {
        self.call.write(STDERR, format!("{line}\n"));
    }

    /// Tells the reader how the simulation differs from a real cluster.
    fn note(&mut self, text: &Text) {
        self.warn(format!("[{}]", text.get(self.cluster.runtime.lang)));
    }

    /// Reports a failure, so that the command can go on with the next object.
    pub(crate) fn tolerate<T>(&mut self, result: Result<T>) -> Result<Option<T>> {
        match result.map_err(|it| it.localize(self.cluster.runtime.lang)) {
            Err(Error::Failed(message)) => {
                self.warn(message);
                self.call.status = self.call.status.max(1);
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    fn has_failed(&self) -> bool {
        self.call.status != 0
    }

    fn namespace(&self) -> &str {
        self.namespace
            .as_deref()
            .or(self.client.namespace.as_deref())
            .unwrap_or("default")
    }

    fn formatter(&self) -> Formatter<'_> {
        Formatter {
            store: &self.cluster.store,
            now: self.cluster.now(),
        }
    }

    /// Runs an action on the files of the machine on which it runs.
    fn with_files<T>(&mut self, action: impl FnOnce(&mut Files<'_>) -> T) -> T {
        self.cluster
            .with_files(self.place, self.call.environment, action)
    }

    fn read_file(&mut self, path: &str) -> Result<String> {
        if path.contains("://") {
            return Err(downloads::refuse(path));
        }
        let data = match path {
            "-" | "/dev/stdin" => self.call.input.take_all()?,
            _ => self
                .with_files(|files| files.read(path))
                .map_err(|errno| match errno {
                    Errno::NotFound => Error::client(format!("the path \"{path}\" does not exist")),
                    _ => Error::client(format!("open {path}: {errno}")),
                })?,
        };
        Ok(data.text()?)
    }

    /// Returns the paths of the files in a directory, or `None` if it is not one.
    fn list_files(&mut self, path: &str, is_recursive: bool) -> Option<Vec<String>> {
        let mut entries =
            self.with_files(|files| files.is_directory(path).then(|| files.walk(path)))?;
        entries.retain(|it| {
            (is_recursive || it.depth == 1) && it.inode.as_ref().is_ok_and(|it| !it.is_directory())
        });
        Some(entries.into_iter().map(|it| it.path).collect())
    }

    /// Like [`Self::read_manifests`], for a command that has no other way to name objects.
    fn read_required_manifests(&mut self, sources: &Sources) -> Result<Vec<(Key, Value)>> {
        if sources.is_empty() {
            return Err(Error::client("must specify one of -f and -k"));
        }
        self.read_manifests(sources)
    }

    /// Returns the objects in the arguments of `-f` or `-k`.
    fn read_manifests(&mut self, sources: &Sources) -> Result<Vec<(Key, Value)>> {
        match &sources.kustomize {
            Some(_) if !sources.filename.is_empty() => {
                return Err(Error::client("only one of -f or -k can be specified"));
            }
            Some(_) if sources.recursive => {
                return Err(Error::client("the -k flag can't be used with -f or -R"));
            }
            Some(directory) => return self.kustomize(directory),
            None => {}
        }
        let (mut objects, mut bytes) = (Vec::new(), 0);
        for path in &self.replace_urls(&sources.filename)? {
            let mut names = self.list_files(path, sources.recursive);
            if let Some(names) = &mut names {
                names.retain(|name| {
                    [".json", ".yaml", ".yml"]
                        .iter()
                        .any(|it| name.ends_with(it))
                });
            }
            if names.as_ref().is_some_and(Vec::is_empty) {
                return Err(Error::client(format!(
                    "error reading [{path}]: recognized file extensions are [.json .yaml .yml]"
                )));
            }
            for name in names.unwrap_or(vec![path.clone()]) {
                let text = self.read_file(&name)?;
                bytes += text.len();
                check_size("-f", bytes, limits::FILE_BYTES)?;
                let name = if name == "-" { "STDIN" } else { &name };
                objects.extend(validate::parse_manifests(
                    name,
                    &text,
                    self.namespace.as_deref(),
                    self.namespace(),
                )?);
            }
        }
        Ok(objects)
    }

    /// Returns what a selection consists of: keys, and kinds of which it takes every match.
    fn scope(&mut self, targets: &Targets) -> Result<(Vec<Key>, Vec<Kind>)> {
        let mut keys = Vec::from_iter(
            self.read_manifests(&targets.sources)?
                .into_iter()
                .map(|(key, _)| key),
        );
        let mut kinds = Vec::new();
        for (kind, name) in targets.parse()? {
            self.cluster.store.require(kind)?;
            match name {
                Some("") => return Err(Error::client("resource name may not be empty")),
                Some(_) if targets.all || targets.selector.is_some() => {
                    return Err(Error::client(
                        "name cannot be provided when a selector is specified",
                    ));
                }
                Some(_) if targets.all_namespaces && kind.is_namespaced() => {
                    return Err(Error::client(
                        "a resource cannot be retrieved by name across all namespaces",
                    ));
                }
                None if !targets.all && !targets.has_selector() => {
                    return Err(Error::client(
                        "resource(s) were provided, but no name was specified",
                    ));
                }
                Some(name) => keys.push(kind.key(self.namespace(), name)),
                None => kinds.push(kind),
            }
        }
        Ok((keys, kinds))
    }

    fn is_in_namespace(&self, targets: &Targets, key: &Key) -> bool {
        targets.all_namespaces || key.namespace.is_empty() || *key.namespace == *self.namespace()
    }

    /// Returns the selected objects, and reports each name that does not exist.
    fn select(&mut self, targets: &Targets) -> Result<Vec<Object>> {
        let (keys, kinds) = self.scope(targets)?;
        self.select_in(targets, &keys, &kinds)
    }

    fn select_in(
        &mut self,
        targets: &Targets,
        keys: &[Key],
        kinds: &[Kind],
    ) -> Result<Vec<Object>> {
        let mut objects = Vec::new();
        for &kind in kinds {
            let mut all = Vec::from_iter(
                self.cluster
                    .store
                    .list(kind)
                    .filter(|it| self.is_in_namespace(targets, &it.key))
                    .cloned(),
            );
            all.sort_by_cached_key(|it| (kind == Kind::EVENT).then(|| it.resource_version()));
            objects.extend(all);
        }
        for key in keys {
            match self.cluster.get(key) {
                Err(_) if targets.ignore_not_found => {}
                result => objects.extend(self.tolerate(result)?),
            }
        }
        objects
            .into_iter()
            .filter_map(|it| {
                targets
                    .matches(&it)
                    .map(|holds| holds.then_some(it))
                    .transpose()
            })
            .collect()
    }

    fn for_each(
        &mut self,
        targets: &Targets,
        action: impl Fn(&mut Self, &Object) -> Result,
    ) -> Result {
        let objects = self.select(targets)?;
        if objects.is_empty() && !self.has_failed() && !targets.ignore_not_found {
            return Err(Error::client("no matching resources found"));
        }
        for object in &objects {
            let result = action(self, object);
            self.tolerate(result)?;
        }
        Ok(())
    }

    fn change_each(
        &mut self,
        mut args: Changes,
        action: impl Fn(&mut Self, &Object, &[String], &Changes) -> Result,
    ) -> Result {
        let operands = &mut args.targets.operands;
        let first = operands
            .iter()
            .position(|it| it.contains(['=', ':']) || it.ends_with('-'));
        let changes = operands
            .split_off(first.ok_or_else(|| Error::client("at least one update is required"))?);
        self.for_each(&args.targets, |this, it| action(this, it, &changes, &args))
    }

    /// Advances the clock until `is_done`, which is called after every change. A timeout of zero
    /// counts as none. Without one, it blocks for good once nothing changes any more.
    fn wait_until(
        &mut self,
        timeout: Option<Millis>,
        mut is_done: impl FnMut(&mut Self) -> Result<bool>,
    ) -> Result {
        let timeout = timeout.filter(|it| *it > Millis::ZERO);
        let deadline = self.cluster.now() + timeout.unwrap_or(MAX_WAIT);
        let horizon = self.cluster.now() + timeout.unwrap_or(QUIET);
        let mut last_change = self.cluster.now();
        let mut version = None;
        loop {
            self.cluster.settle();
            if version.replace(self.cluster.store.version) != version {
                last_change = self.cluster.now();
                if is_done(self)? {
                    return Ok(());
                }
            }
            let is_awaited = |next: &Millis| {
                timeout.is_some()
                    || *next <= last_change + QUIET
                    || self
                        .cluster
                        .next_control_step()
                        .is_some_and(|it| it <= deadline)
            };
            match self
                .cluster
                .next_step_with_cron_jobs(horizon)
                .filter(|it| *it <= deadline)
                .filter(is_awaited)
            {
                Some(next) => self
                    .cluster
                    .advance_to(next.max(self.cluster.now() + Millis(1))),
                None if timeout.is_none() || self.cluster.is_exhausted() => {
                    return Err(Error::Wait(Wait::Forever));
                }
                None => {
                    self.cluster.advance_to(deadline);
                    return Err(Error::client(TIMED_OUT));
                }
            }
        }
    }

    fn is_gone(&self, object: &Object) -> bool {
        self.cluster
            .store
            .get(&object.key)
            .is_none_or(|it| it.uid() != object.uid())
    }

    fn wait(&mut self, mut targets: Targets, condition: &str, timeout: Millis) -> Result {
        // For this verb, a timeout of zero checks once.
        let timeout = Some(timeout.max(Millis(1)));
        if condition == "create" {
            let (keys, kinds) = self.scope(&targets)?;
            let quiet = Targets {
                ignore_not_found: true,
                ..targets.clone()
            };
            self.wait_until(timeout, |this| {
                Ok(this.select_in(&quiet, &keys, &kinds)?.len() >= keys.len().max(1))
            })?;
        }
        targets.ignore_not_found |= condition == "delete";
        let is_met = |object: &Object| match condition.split_once('=').unwrap_or((condition, "")) {
            ("create", "") => Ok(true),
            ("jsonpath", test) => {
                let (path, expected) = test
                    .rsplit_once('=')
                    .filter(|it| !it.1.contains(['}', ']']))
                    .unzip();
                let values = jsonpath::select(object, path.unwrap_or(test))?;
                Ok(values
                    .iter()
                    .any(|it| expected.is_none_or(|expected| plain(it) == expected)))
            }
            ("condition", test) => {
                let (name, status) = test.split_once('=').unwrap_or((test, "true"));
                Ok(object
                    .condition(name)
                    .text("/status")
                    .eq_ignore_ascii_case(status))
            }
            _ => Err(Error::client(format!(
                "unrecognized condition: \"{condition}\""
            ))),
        };
        self.for_each(&targets, |this, object| {
            this.wait_until(timeout, |this| {
                if condition == "delete" {
                    Ok(this.is_gone(object))
                } else {
                    is_met(&this.cluster.get(&object.key)?)
                }
            })
            .map_err(|error| match error {
                Error::Failed(message) if message.ends_with(TIMED_OUT) => {
                    let Key { kind, name, .. } = &object.key;
                    Error::Failed(format!("{message} on {}/{name}", kind.info().names[0]))
                }
                error => error,
            })?;
            this.print(format!("{} condition met", object.key));
            Ok(())
        })
    }
}

impl Targets {
    /// Returns each selected type, with a name if one is given.
    fn parse(&self) -> Result<Vec<(Kind, Option<&str>)>> {
        if self.operands.is_empty() && self.sources.is_empty() {
            return Err(Error::client("you must specify the type of resource"));
        }
        // Every type is combined with every name.
        if self.operands.iter().flat_map(|it| it.split(',')).count() > limits::OBJECTS {
            return Err(Error::client("too many types and names"));
        }
        let mut parsed = Vec::new();
        for (kind, name) in parse_operands(&self.operands)? {
            parsed.push((Kind::parse(kind)?, name));
        }
        if (self.operands.first()).is_some_and(|it| it.split(',').any(|it| it == "all")) {
            parsed.extend([Kind::DAEMON_SET, Kind::CRON_JOB, Kind::JOB].map(|it| (it, None)));
        }
        let mut seen = BTreeSet::new();
        parsed.retain(|target| target.1.is_some() || seen.insert(*target));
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
            if typos::real_names("fields").all(|it| it != name) {
                let error =
                    Error::server("BadRequest", format!("field label not supported: {name}"));
                return Err(error.suggest(name, typos::real_names("fields")));
            } else if !is_supported {
                return Err(Error::not_simulated(format!("--field-selector {name}")));
            }
            let actual = manifest.text(&format!("/{}", name.replace('.', "/")));
            if (actual == value.trim_start_matches('=')) == field.ends_with('!') {
                return Ok(false);
            }
        }
        let mut requirements = self.selector.iter().flat_map(|it| &it.requirements);
        Ok(requirements.all(|requirement| requirement.matches(&manifest.labels())))
    }
}
