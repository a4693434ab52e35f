//! The reader's terminal: a shell on the workstation, which also has `kubectl`, `sim` and `ssh`.

mod complete;
mod sim;
mod ssh;
mod workstation;

use crate::cluster::Cluster;
use crate::error::{Error, Result, check_size, describe_abort};
use crate::kubectl::{Client, Formatter};
use crate::placement::Placement;
use crate::runtime::{HOME, Place, Process, from_unix};
use crate::store::{Kind, validate};
use crate::why::Question;
use crate::{Input, Status, limits};
use std::collections::BTreeMap;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{Event, World};
use tsunagu_shell::{Environment, ProcessGroup, Wait};
use workstation::Workstation;

/// How often a command such as `tail -f` looks for news, before it is interrupted.
const POLLS: usize = 10;

/// A cluster, and a terminal on a machine that can reach it.
#[derive(Clone)]
pub struct Terminal {
    pub(crate) cluster: Cluster,
    shell: ProcessGroup,
    client: Client,
}

/// The result of an input.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Output {
    /// What it printed.
    pub text: String,
    /// How its last command ended.
    pub status: Status,
    /// For `kubectl why`, the input for the diagnosis, which this crate does not include.
    pub question: Option<Question>,
}

impl Output {
    fn push(&mut self, text: &str) {
        self.text += text;
    }

    /// Ends an unfinished line, as a prompt would.
    fn end_line(&mut self) {
        self.text
            .extend((!self.text.is_empty() && !self.text.ends_with('\n')).then_some('\n'));
    }
}

fn login(environment: Environment) -> ProcessGroup {
    let mut shell = ProcessGroup::new(&["bash"], environment);
    (shell.input().is_closed, shell.input().is_terminal) = (false, true);
    shell
}

/// Returns the STATUS column of a node, pod or PV, unless it has been deleted.
#[must_use]
pub fn status(cluster: &Cluster, kind: &str, namespace: &str, name: &str) -> Option<String> {
    let (kind, store) = (Kind::new(kind)?, &cluster.store);
    let mut columns = kind.info().columns.iter();
    let template = columns.find_map(|column| column.strip_prefix("STATUS="))?;
    let object = store.get(&kind.key(namespace, name))?;
    let now = cluster.now();
    Formatter { store, now }.cell(template, object).ok()
}

impl Terminal {
    /// Creates a cluster with the default [`Placement`] and the
    /// [`STORAGE_CLASSES`](crate::STORAGE_CLASSES). `lang` is the language of the messages that the
    /// real programs do not have.
    #[must_use]
    pub fn new(lang: Lang) -> Terminal {
        Terminal::with_placement(Placement::default(), lang)
    }

    /// The placement must be valid.
    pub(crate) fn with_placement(placement: Placement, lang: Lang) -> Terminal {
        Terminal::with_cluster(Cluster::new(placement, lang))
    }

    fn with_cluster(cluster: Cluster) -> Terminal {
        let mut terminal = Terminal {
            shell: login(cluster.runtime.environment(Place::Workstation)),
            cluster,
            client: Client::default(),
        };
        terminal.transact(&mut Output::default(), Terminal::drive);
        terminal
    }

    /// Continues a figure's cluster, and writes its objects to `app.yaml`. The cluster must use
    /// only the default namespace, and label the pods of each workload with `app=NAME`. `file` is the
    /// name and the text of the file on its first PV.
    #[must_use]
    pub fn import(
        world: World,
        history: Vec<Event>,
        file: Option<(&str, String)>,
        lang: Lang,
    ) -> Terminal {
        let (cluster, manifests) = Cluster::import(world, history, file, lang);
        let mut terminal = Terminal::with_cluster(cluster);
        terminal.write_file(
            "app.yaml",
            &Vec::from_iter(manifests.iter().flat_map(serde_saphyr::to_string)).join("---\n"),
        );
        terminal
    }

    /// Returns the cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the namespace of kubectl's context.
    #[must_use]
    pub fn namespace(&self) -> &str {
        self.client.namespace.as_deref().unwrap_or("default")
    }

    /// Returns the language of the messages that the real programs do not have.
    #[must_use]
    pub fn lang(&self) -> Lang {
        self.cluster.runtime.lang
    }

    /// Returns the name and the text of each file for the editor: the one that is being edited, and
    /// the text files in the home directory that are neither hidden nor larger than
    /// [`limits::FILE_BYTES`].
    #[must_use]
    pub fn files(&self) -> BTreeMap<String, String> {
        let runtime = &self.cluster.runtime;
        let mut files = BTreeMap::new();
        for (path, data) in runtime.home().map(|it| it.files()).unwrap_or_default() {
            if !path.starts_with('.')
                && !path.contains("/.")
                && data.len() <= limits::FILE_BYTES as u64
                && let Ok(Ok(text)) = data.bytes().map(String::from_utf8)
            {
                files.insert(path, text);
            }
        }
        if let Some(file) = &runtime.edited {
            let world = self.cluster.world();
            let data = (runtime.clone()).with_files(world, file.place, &file.environment, |it| {
                it.read(&file.path)
            });
            let text = data.ok().and_then(|it| it.text().ok());
            files.insert(file.name.clone(), text.unwrap_or_default());
        }
        files
    }

    /// Returns the one of the [`Terminal::files`] for which `kubectl edit` or `vi` is waiting. An
    /// empty line lets it go on.
    #[must_use]
    pub fn edited_file(&self) -> Option<&str> {
        self.cluster.runtime.edited.as_ref().map(|it| &*it.name)
    }

    /// Replaces the [edited file](Terminal::edited_file), or else creates or replaces a file, and
    /// the directories above it, in the home directory.
    pub fn write_file(&mut self, name: &str, text: &str) -> Output {
        let mut output = Output::default();
        self.transact(&mut output, |Terminal { cluster, .. }, _| {
            check_size(name, text.len(), limits::FILE_BYTES)?;
            let result = match cluster.runtime.edited.clone().filter(|it| it.name == name) {
                Some(file) => {
                    cluster.touch();
                    cluster.with_files(file.place, &file.environment, |files| {
                        files.write(&file.path, &text.into())
                    })
                }
                None => {
                    let environment = cluster.runtime.environment(Place::Workstation);
                    let path = format!("{HOME}/{name}");
                    cluster.with_files(Place::Workstation, &environment, |files| {
                        files.create_directories(path.rsplit_once('/').unwrap_or_default().0)?;
                        files.write(&path, &text.into())
                    })
                }
            };
            result.map_err(|errno| Error::Failed(format!("{name}: {errno}")))
        });
        output
    }

    /// Returns the error that `kubectl apply` would report for a file in any cluster, if any.
    #[must_use]
    pub fn manifest_error(name: &str, text: &str) -> Option<String> {
        if tsunagu_protocol::KUSTOMIZATION_FILES.contains(&name.rsplit('/').next()?) {
            return None;
        }
        match validate::check_manifests(name, text) {
            Err(Error::Failed(message) | Error::Typo(message, _)) => Some(message),
            _ => None,
        }
    }

    fn remote_processes(&self) -> impl Iterator<Item = &Process> {
        let connections = self.client.connections.iter();
        connections.map_while(|id| self.cluster.runtime.process(*id))
    }

    /// Returns the zone from which the next command reaches the control plane, unless that is managed
    /// elsewhere.
    #[must_use]
    pub fn zone(&self) -> Option<&str> {
        let (domains, (_, place)) = (self.cluster.domains(), self.foreground());
        let own = domains.workstation_zone()?;
        let node = place.node(self.cluster.world());
        Some(node.map_or(own, |it| &domains.placement().nodes[it.index()].zone))
    }

    /// Returns the shell or the program that reads the next line, and where it runs.
    fn foreground(&self) -> (&ProcessGroup, Place) {
        let remote = self.remote_processes().last();
        remote.map_or((&self.shell, Place::Workstation), |it| {
            (&it.group, it.place)
        })
    }

    /// Returns whether a shell or the client of a database is waiting for a new command.
    #[must_use]
    pub fn is_at_prompt(&self) -> bool {
        self.foreground().0.is_at_prompt()
    }

    /// Returns whether the terminal is connected to a container or a node.
    #[must_use]
    pub fn is_remote(&self) -> bool {
        self.foreground().1 != Place::Workstation
    }

    /// Returns whether the workstation's own shell is waiting for a new command.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.is_at_prompt() && !self.is_remote() && self.shell.program_prompt().is_none()
    }

    /// Returns the prompt: `$` on the workstation, one such as `db-0:/data #` elsewhere, that of a
    /// database's client, and `>` if a command or a program is waiting for more lines.
    #[must_use]
    pub fn prompt(&self) -> String {
        let ((group, place), world) = (self.foreground(), self.cluster.world());
        if let Some((prompt, _)) = group.program_prompt() {
            return prompt.text.clone();
        }
        let Some((environment, _)) = group.shell_state().filter(|_| group.is_at_prompt()) else {
            return ">".into();
        };
        if place == Place::Workstation {
            let directory = &environment.directory;
            let relative = directory
                .strip_prefix(HOME)
                .map(|it| it.trim_start_matches('/'));
            return format!("{} $", relative.unwrap_or(directory)).trim().into();
        }
        format!(
            "{}:{} {}",
            place.host(world),
            environment.directory,
            if environment.user.uid == 0 { '#' } else { '$' }
        )
    }

    /// Types one or more lines, up to the first that is not simulated. After each command that
    /// changes the cluster, the clock runs up to the next long wait.
    pub fn run(&mut self, text: &str) -> Output {
        self.perform(&Input::Run(text.into()))
    }

    /// Like [`Terminal::run`], for any input.
    pub(crate) fn perform(&mut self, input: &Input) -> Output {
        let changes = self.cluster.changes();
        let mut output = self.receive(input);
        if !matches!(input, Input::Save(..)) {
            self.catch_up(changes);
        }
        output.text += &self.take_notes();
        output
    }

    /// Returns the lines that the machines have for the reader since the last call.
    pub(crate) fn take_notes(&mut self) -> String {
        let lang = self.lang();
        self.cluster.runtime.notes.take(lang)
    }

    /// Like [`Terminal::perform`], but stops the clock when the last command exits.
    pub(crate) fn receive(&mut self, input: &Input) -> Output {
        match input {
            Input::Run(text) => self.execute(text),
            Input::Click(command) => self.execute_aside(command),
            Input::Interrupt | Input::EndOfFile => self.press(*input == Input::EndOfFile),
            Input::Save(name, text) => self.write_file(name, text),
        }
    }

    fn execute(&mut self, text: &str) -> Output {
        let mut output = Output::default();
        let mut changes = self.cluster.changes();
        self.limited(|terminal| {
            let mut lines = text.strip_suffix('\n').unwrap_or(text).split('\n');
            while let Some(line) = lines.next() {
                terminal.catch_up(std::mem::replace(&mut changes, terminal.cluster.changes()));
                terminal.transact(&mut output, |terminal, output| {
                    check_size("paste", text.len(), limits::FILE_BYTES)?;
                    // A container may have stopped since the last line.
                    terminal.resume(output)?;
                    terminal
                        .shell
                        .input()
                        .data
                        .push(format!("{}\n", line.trim_end_matches('\r')).as_bytes());
                    terminal.drive(output)
                });
                // The next lines may depend on this one, or be the rest of its function.
                if output.status == Status::NotSimulated || terminal.cluster.is_exhausted() {
                    if lines.any(|it| !it.trim().is_empty()) {
                        let note = localized!(
                            "[残りの行は実行していない。]\n",
                            "[The remaining lines were not run.]\n"
                        );
                        output.push(note.get(terminal.lang()));
                    }
                    break;
                }
            }
        });
        output
    }

    /// Runs a command in a shell of its own on the workstation, whatever the terminal is doing.
    fn execute_aside(&mut self, command: &str) -> Output {
        let mut output = Output::default();
        self.limited(|terminal| {
            terminal.transact(&mut output, |terminal, output| {
                check_size("command", command.len(), limits::FILE_BYTES)?;
                let shell = ProcessGroup::new(
                    &["bash", "-c", command],
                    terminal.cluster.runtime.environment(Place::Workstation),
                );
                let client = Client {
                    namespace: terminal.client.namespace.clone(),
                    ..Client::default()
                };
                let mut aside = Terminal {
                    cluster: terminal.cluster.clone(),
                    shell,
                    client,
                };
                aside.drive(output)?;
                terminal.cluster = aside.cluster;
                terminal.client.question = aside.client.question;
                let status = output.status;
                terminal.resume(output).map(|()| output.status = status)
            });
        });
        output
    }

    /// Runs a script with `sh -e` on a copy of the cluster, in a new shell and the default
    /// namespace.
    pub(crate) fn try_script(&self, script: &str) -> Output {
        let mut copy = Terminal::with_cluster(self.cluster.clone());
        copy.cluster.work_limit = copy.cluster.work() + limits::CHECK_STEPS;
        copy.execute_aside(&format!("set -e\n{script}"))
    }

    /// Presses Ctrl-C, or Ctrl-D if `is_end_of_file`.
    fn press(&mut self, is_end_of_file: bool) -> Output {
        let mut output = Output::default();
        self.limited(|terminal| {
            terminal.transact(&mut output, |terminal, output| {
                if is_end_of_file {
                    terminal.shell.input().is_closed = true;
                } else {
                    terminal.interrupt();
                }
                terminal.drive(output)
            });
        });
        output
    }

    /// Runs an action with the clock stopping after [`limits::INPUT_STEPS`].
    fn limited(&mut self, action: impl FnOnce(&mut Terminal)) {
        let limit = self.cluster.work_limit;
        self.cluster.work_limit = limit.min(self.cluster.work() + limits::INPUT_STEPS);
        action(self);
        self.cluster.work_limit = limit;
    }

    /// Runs the cluster through the steps that follow each other closely, if there have been more
    /// than `changes` changes.
    pub(crate) fn catch_up(&mut self, changes: usize) {
        if self.cluster.changes() != changes {
            self.limited(|terminal| terminal.cluster.catch_up());
        }
    }

    /// Runs an action, and undoes it if it meets something that is not simulated.
    fn transact(
        &mut self,
        output: &mut Output,
        action: impl FnOnce(&mut Terminal, &mut Output) -> Result,
    ) {
        let before = self.clone();
        let length = output.text.len();
        self.cluster.is_new_line = true;
        match action(self, output) {
            Err(Error::NotSimulated(subject)) => {
                // The work counts, although its results are dropped.
                let work = self.cluster.work();
                *self = before;
                self.cluster.runtime.steps += work.saturating_sub(self.cluster.work());
                // The lines before it belong to the same command.
                if !self.foreground().0.is_at_prompt() {
                    self.interrupt();
                    let _ = self.drive(&mut Output::default());
                }
                let subject = subject.get(self.lang());
                output.text.truncate(length);
                output.push(
                    localized!(
                        "シミュレート対象外: {subject}。何も変更していない。",
                        "Not simulated: {subject}. Nothing was changed."
                    )
                    .get(self.lang()),
                );
                output.status = Status::NotSimulated;
            }
            Err(Error::Failed(message)) => {
                (output.status, output.text) =
                    (Status::Failure, format!("{}{message}", output.text))
            }
            _ => {}
        }
        output.end_line();
        output.question = self
            .client
            .question
            .take()
            .filter(|_| output.status == Status::Success)
            .or(output.question.take());
    }

    /// Lets a connection notice what has happened at its other end.
    fn resume(&mut self, output: &mut Output) -> Result {
        if self.client.connections.is_empty() {
            return Ok(());
        }
        self.shell.wake();
        self.drive(output)
    }

    /// Runs the shell, and advances the clock for it, until it wants input or has to be interrupted.
    fn drive(&mut self, output: &mut Output) -> Result {
        let (mut sleeps, mut polls, mut is_interrupted) = (0, 0, false);
        loop {
            let mut workstation =
                Workstation::new(&mut self.cluster, &mut self.client, Place::Workstation, 0);
            let steps = self.shell.run(&mut workstation);
            if let Some(abort) = self.shell.abort() {
                return Err(Error::NotSimulated(
                    workstation.refusal.unwrap_or_else(|| describe_abort(abort)),
                ));
            }
            self.cluster.runtime.steps += steps;
            self.cluster.settle();
            output.push(&self.shell.take_text());
            check_size("stdout", output.text.len(), limits::TEXT_BYTES)?;
            let (group, _) = self.foreground();
            let status = group
                .program_prompt()
                .map(|it| it.1)
                .or(group.shell_state().map(|it| it.1));
            let code = self
                .shell
                .exit_code()
                .or(status.filter(|_| group.is_at_prompt()));
            let wait = if self.shell.exit_code().is_some() {
                Wait::Input
            } else {
                self.shell.wait()
            };
            sleeps += 1;
            polls += usize::from(matches!(wait, Wait::Poll(_)));
            match wait {
                Wait::Input if self.shell.has_jobs() => {
                    return Err(Error::NotSimulated(localized!(
                        "プロンプトでのバックグラウンドジョブ",
                        "a background job at the prompt"
                    )));
                }
                Wait::Input
                    if self.shell.exit_code().is_some() && self.shell.input().is_terminal =>
                {
                    self.cluster.runtime.notes.say(localized!(
                        "シェルが終了したので、新しく開いた。変数と関数は引き継がれない。",
                        "The shell has exited. This is a new one, without its variables and functions."
                    ));
                    self.shell = login(self.cluster.runtime.environment(Place::Workstation))
                }
                Wait::Input => {
                    // The container in which `vi` was running may have stopped.
                    if self.shell.input().is_terminal && self.foreground().0.is_at_prompt() {
                        self.cluster.runtime.edited = None;
                    }
                    output.status = if is_interrupted {
                        Status::Interrupted
                    } else if code.is_some_and(|it| it != 0) {
                        Status::Failure
                    } else {
                        Status::Success
                    };
                    return Ok(());
                }
                Wait::Until(time) | Wait::Poll(time)
                    if sleeps <= limits::SLEEPS
                        && polls <= POLLS
                        && !self.cluster.is_exhausted() =>
                {
                    self.cluster.advance_to(from_unix(time))
                }
                // A remote program that does not read the terminal has been interrupted in vain.
                _ if is_interrupted => return Err(Error::not_simulated("^C")),
                _ => {
                    output.end_line();
                    output.push(self.interruption().get(self.lang()));
                    output.end_line();
                    self.interrupt();
                    is_interrupted = true;
                }
            }
        }
    }

    fn interruption(&self) -> Text {
        if self.cluster.is_exhausted() {
            localized!(
                "^C (シミュレーションの上限に達したため、中断した)",
                "^C (interrupted, because the simulation reached its limit)"
            )
        } else {
            localized!(
                "^C (終わらないため、中断した)",
                "^C (interrupted, because the command would keep running)"
            )
        }
    }

    /// Sends Ctrl-C to the innermost prompt, and ends the connections that it has made.
    fn interrupt(&mut self) {
        let has_prompt = Vec::from_iter(
            self.remote_processes()
                .map(|it| it.group.shell_state().is_some() || it.group.program_prompt().is_some()),
        );
        let depth = has_prompt.iter().rposition(|it| *it).map_or(0, |it| it + 1);
        let (runtime, connections) = (&mut self.cluster.runtime, &mut self.client.connections);
        runtime.edited = None;
        connections.drain(depth..).for_each(|id| runtime.detach(id));
        match connections.last().and_then(|id| runtime.process_mut(*id)) {
            Some(remote) => {
                remote.group.interrupt();
                self.shell.wake();
            }
            None => self.shell.interrupt(),
        }
    }
}
