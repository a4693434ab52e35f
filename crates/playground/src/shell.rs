//! Parses, runs and completes command lines.

use crate::args::{Program, Sim};
use crate::cluster::Cluster;
use crate::error::{Error, Result, check_size};
use crate::kind::Kind;
use crate::kubectl::{Process, Streams};
use crate::limits;
use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, Parser};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_i18n::{Lang, localized};
use tsunagu_model::cluster::{Command, Event, World};
use tsunagu_model::time::Millis;

/// After a change, the clock runs on for as long as the next step is this close. That covers
/// starting a pod, but not noticing a failed node.
const SHORT_WAIT: Millis = Millis::secs(20);
/// The longest that the clock runs on after a change.
const MAX_CATCH_UP: Millis = Millis::minutes(2);

/// The contents of files, by name.
pub(crate) type Files = BTreeMap<String, Rc<str>>;

/// A cluster and a directory of files.
#[derive(Clone)]
pub struct Shell {
    pub(crate) cluster: Cluster,
    pub(crate) files: Files,
    /// The language of the messages that kubectl itself does not have.
    pub(crate) lang: Lang,
}

/// The result of a command.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Output {
    /// What it printed to the terminal.
    pub text: String,
    /// How it ended.
    pub status: Status,
    /// For `kubectl why`, the input for the diagnosis, which this crate does not include.
    pub question: Option<Question>,
}

/// How a command ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::Display)]
#[strum(serialize_all = "kebab-case")]
pub enum Status {
    /// With exit code 0.
    #[default]
    Success,
    /// With exit code 1. It may have changed some of its objects.
    Failure,
    /// It was still waiting, and was stopped as if by Ctrl-C.
    Interrupted,
    /// It needs something that is not simulated, and has changed nothing.
    NotSimulated,
}

/// A request to diagnose the cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Question {
    /// A terminal session with the output of `kubectl get -A -o json`.
    pub dump: String,
    /// The namespace to look in, or `None` for all.
    pub namespace: Option<String>,
    /// The type and name of each selected object. Without any, everything is diagnosed.
    pub objects: Vec<(String, String)>,
}

impl Shell {
    /// Creates a cluster with [`Cluster::NODES`] and [`STORAGE_CLASSES`](crate::STORAGE_CLASSES).
    #[must_use]
    pub fn new(lang: Lang) -> Shell {
        Shell {
            cluster: Cluster::new(),
            files: Files::new(),
            lang,
        }
    }

    /// Continues a lesson's cluster, and writes its objects to `app.yaml`. The cluster must use
    /// only the default namespace, and label the pods of each workload with `app=NAME`.
    #[must_use]
    pub fn import(world: World, history: Vec<Event>, lang: Lang) -> Shell {
        let (cluster, manifests) = Cluster::import(world, history);
        let documents = manifests.iter().flat_map(serde_saphyr::to_string);
        let files = [(
            "app.yaml".into(),
            Vec::from_iter(documents).join("---\n").into(),
        )]
        .into();
        Shell {
            cluster,
            files,
            lang,
        }
    }

    /// Returns the cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the name and the contents of each file, except those that start with a dot.
    pub fn files(&self) -> impl Iterator<Item = (&String, &Rc<str>)> {
        self.files.iter().filter(|(name, _)| !name.starts_with('.'))
    }

    /// Creates or replaces a file.
    pub fn write_file(&mut self, name: &str, text: &str) {
        self.files
            .insert(name.trim_start_matches("./").into(), text.into());
    }

    /// Runs a command line. If it changes the cluster, the clock then runs up to the next long
    /// wait.
    pub fn run(&mut self, line: &str) -> Output {
        let changes = self.cluster.changes();
        let output = self.execute(line);
        self.catch_up(changes);
        output
    }

    /// Runs the controllers through the steps that follow each other closely, if there have been
    /// more than `changes` changes.
    pub(crate) fn catch_up(&mut self, changes: usize) {
        if self.cluster.changes() == changes {
            return;
        }
        let mut now = self.cluster.world().now();
        let end = now + MAX_CATCH_UP;
        while let Some(next) = self
            .cluster
            .next_wakeup()
            .filter(|it| *it <= end.min(now + SHORT_WAIT))
        {
            now = next;
            self.cluster.advance_to(now);
        }
    }

    /// Runs a command line, and stops the clock when the command exits.
    pub(crate) fn execute(&mut self, line: &str) -> Output {
        self.transact(|shell, streams| shell.interpret(line, streams))
    }

    /// Writes a file that may come from a link.
    pub(crate) fn save(&mut self, name: &str, text: &str) -> Result {
        check_size("file name", name.len(), limits::NAME_BYTES)?;
        check_size(name, text.len(), limits::FILE_BYTES)?;
        self.write_file(name, text);
        Ok(())
    }

    /// Runs an action, and undoes it if it meets something that is not simulated.
    pub(crate) fn transact(
        &mut self,
        action: impl FnOnce(&mut Shell, &mut Streams) -> Result,
    ) -> Output {
        let (before, mut streams) = (self.clone(), Streams::default());
        let result = action(self, &mut streams);
        let (status, last_line) = match result {
            Ok(()) if streams.errors.is_empty() => (Status::Success, String::new()),
            Ok(()) => (Status::Failure, String::new()),
            Err(Error::Failed(message)) => (Status::Failure, message),
            Err(Error::Interrupted) => {
                let text = localized!(
                    "^C (kubectl は待ち続けるため、中断した)",
                    "^C (interrupted, because kubectl would keep waiting)"
                );
                (Status::Interrupted, text.get(self.lang).into())
            }
            Err(Error::NotSimulated(subject)) => {
                (*self, streams) = (before, Streams::default());
                let subject = subject.get(self.lang);
                let text = localized!(
                    "シミュレート対象外: {subject}。何も変更していない。",
                    "Not simulated: {subject}. Nothing was changed."
                );
                (Status::NotSimulated, text.get(self.lang).into())
            }
        };
        self.cluster.advance_to(self.cluster.world().now());
        let parts = [
            streams.warnings,
            streams.stdout,
            streams.errors.join("\n"),
            last_line,
        ];
        let parts = parts.iter().filter(|part| !part.is_empty());
        Output {
            text: parts.map(|part| format!("{}\n", part.trim_end())).collect(),
            status,
            question: streams.question.filter(|_| status == Status::Success),
        }
    }

    fn interpret(&mut self, line: &str, streams: &mut Streams) -> Result {
        // This is how the fixes of `kubectl why` save a manifest.
        let noclobber = line.trim().strip_prefix("(set -C;");
        let noclobber = noclobber.and_then(|rest| rest.strip_suffix(')'));
        let (words, file) = split(noclobber.unwrap_or(line))?;
        if let Some(file) = file.as_ref().filter(|_| noclobber.is_some())
            && read_file(&self.files, file).is_ok()
        {
            return Err(Error::Failed(format!(
                "bash: {file}: cannot overwrite existing file"
            )));
        }
        match Program::try_parse_from(&words) {
            _ if words.is_empty() => {}
            Ok(program) => self.start(program, streams)?,
            Err(error) => streams.stdout = help_or_error(&error)?,
        }
        check_size("stdout", streams.stdout.len(), limits::TEXT_BYTES)?;
        if let Some(file) = file {
            self.save(&file, &std::mem::take(&mut streams.stdout))?;
        }
        Ok(())
    }

    fn start(&mut self, program: Program, streams: &mut Streams) -> Result {
        let cluster = &mut self.cluster;
        match program {
            Program::Kubectl { namespace, verb } => Process {
                cluster,
                files: &self.files,
                namespace,
                streams,
            }
            .kubectl(*verb)?,
            Program::Sleep { duration } => cluster.advance_to(cluster.world().now() + duration),
            Program::Ls => {
                streams.stdout = self.files().map(|(name, _)| format!("{name}\n")).collect()
            }
            Program::Cat { file } => streams.stdout = read_file(&self.files, &file)?.into(),
            Program::Sim(sim) => match sim {
                Sim::PowerOff { node } => cluster.control_machine(&node, Command::PowerOff)?,
                Sim::PowerOn { node } => cluster.control_machine(&node, Command::PowerOn)?,
                Sim::Disconnect { node } => cluster.control_machine(&node, Command::Disconnect)?,
                Sim::Connect { node } => cluster.control_machine(&node, Command::Connect)?,
                Sim::Write { pod, namespace } => {
                    streams.stdout = cluster.write_records(&Kind::Pod.key(namespace, pod))?
                }
                Sim::FailDriver => cluster.is_driver_failing = true,
                Sim::RepairDriver => cluster.is_driver_failing = false,
            },
        }
        Ok(())
    }

    /// Returns the words that can replace the last word of `line`, sorted. After a space, that word
    /// is empty.
    #[must_use]
    pub fn complete(&self, line: &str) -> Vec<String> {
        let (head, partial) = line.rsplit_once(' ').unwrap_or(("", line));
        let mut root = Program::command();
        root.build();
        let (mut command, mut kind, mut namespace, mut previous) = (&root, None, "default", "");
        for word in head.split_whitespace() {
            match command.find_subcommand(word) {
                _ if previous == "-n" => namespace = word,
                Some(subcommand) => command = subcommand,
                None => kind = kind.or(Kind::from_name(word).ok()),
            }
            previous = word;
        }
        let names = |kind, prefix: &str| {
            let keys = self.cluster.list(kind).into_iter().map(|object| object.key);
            let keys = keys.filter(|key| ["", namespace].contains(&key.namespace.as_str()));
            Vec::from_iter(keys.map(|key| format!("{prefix}{}", key.name)))
        };
        let operand = command
            .get_positionals()
            .next()
            .map(|it| it.get_id().as_str());
        let mut words = match (previous, operand, partial.split_once('/'), kind) {
            _ if partial.starts_with('-') => command
                .get_arguments()
                .filter_map(|it| Some(format!("--{}", it.get_long()?)))
                .collect(),
            ("-f" | "--filename" | "cat", ..) => {
                self.files().map(|(name, _)| name.clone()).collect()
            }
            ("-n" | "--namespace", ..) => names(Kind::Namespace, ""),
            ("-o" | "--output", ..) => ["json", "name", "wide", "yaml"].map(Into::into).into(),
            (_, None, ..) => command
                .get_subcommands()
                .map(|it| it.get_name().into())
                .collect(),
            (_, Some("node" | "names"), ..) => names(Kind::Node, ""),
            (_, Some("pod"), ..) => names(Kind::Pod, ""),
            (_, Some("duration"), ..) => Vec::new(),
            (_, _, Some((name, _)), _) => {
                Kind::from_name(name).map_or(Vec::new(), |kind| names(kind, &format!("{name}/")))
            }
            (.., Some(kind)) => names(kind, ""),
            // Each kind is offered once: by its plural, or else by its short name.
            _ => Kind::all()
                .filter_map(|kind| kind.api().aliases.iter().find(|it| it.starts_with(partial)))
                .map(ToString::to_string)
                .collect(),
        };
        words.retain(|word| word.starts_with(partial) && word != previous);
        words.sort();
        words
    }
}

pub(crate) fn read_file<'f>(files: &'f Files, name: &str) -> Result<&'f str> {
    if name == "-" || name == "." || name.contains("://") {
        return Err(Error::NotSimulated(localized!(
            "-f {name} (内容をエディターに貼り付け、そのファイルを指定する)",
            "-f {name} (paste the manifests into the editor, and name that file)"
        )));
    }
    let text = files.get(name.trim_start_matches("./"));
    Ok(text.ok_or_else(|| Error::client(format!("the path \"{name}\" does not exist")))?)
}

/// Splits a line into its words, and the file that `>` redirects to.
fn split(line: &str) -> Result<(Vec<String>, Option<String>)> {
    check_size("command line", line.len(), limits::LINE_BYTES)?;
    let (mut quote, mut is_escaped, mut redirect) = (None, false, None);
    for (index, character) in line.char_indices() {
        match (quote, character) {
            _ if is_escaped => is_escaped = false,
            (Some(open), _) if open == character => quote = None,
            (Some('\''), _) => {}
            (_, '\\') => is_escaped = true,
            (None, '\'' | '"') => quote = Some(character),
            (None, '>') if redirect.is_none() && !line[..index].ends_with(" 2") => {
                redirect = Some(index)
            }
            (None, '|' | '&' | ';' | '<' | '>') | (_, '$' | '`') => {
                return Err(Error::NotSimulated(localized!(
                    "シェルの {character}",
                    "the shell's {character}"
                )));
            }
            _ => {}
        }
    }
    let words = |text| shlex::split(text).ok_or_else(|| Error::client("unterminated quote"));
    let Some(index) = redirect else {
        return Ok((words(line)?, None));
    };
    match &words(&line[index + 1..])?[..] {
        [file] => Ok((words(&line[..index])?, Some(file.clone()))),
        _ => Err(Error::client("> must be followed by one file name")),
    }
}

/// Returns the help that was asked for. A word that is unknown here may exist in kubectl, so it is
/// reported as not simulated.
fn help_or_error(error: &clap::Error) -> Result<String> {
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let (argument, value) = (
        context(ContextKind::InvalidArg),
        context(ContextKind::InvalidValue),
    );
    let word = match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            return Ok(error.to_string());
        }
        ErrorKind::InvalidSubcommand => context(ContextKind::InvalidSubcommand),
        ErrorKind::UnknownArgument => argument,
        ErrorKind::InvalidValue | ErrorKind::TooManyValues if !value.is_empty() => {
            format!(
                "{}={value}",
                argument.split([' ', '=']).next().unwrap_or_default()
            )
        }
        _ => return Err(Error::Failed(error.to_string())),
    };
    Err(Error::NotSimulated(localized!(
        "{word} (つづりを確認するか、help を参照)",
        "{word} (check the spelling, or see help)"
    )))
}
