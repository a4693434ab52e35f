//! The inputs of a reader and their results. Undo and links both replay them.

mod draft;
mod proposal;
mod secrets;
mod verify;

use crate::challenge::{Challenge, ScriptStep, data, loss};
use crate::cluster::{Cluster, PodFile};
use crate::terminal::{Output, Terminal};
use crate::{Input, Progress, Status, limits, packing};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_model::time::Millis;

/// A time that outlasts the wait for a forced detach.
const LONG_WAIT: Millis = Millis::minutes(10);

/// An input and its result.
#[derive(Clone)]
pub struct Entry {
    /// What the reader did.
    pub input: Input,
    /// The [prompt](Terminal::prompt) before it.
    pub prompt: String,
    /// Whether a shell took it as a new command. Otherwise it was more of one, or a program's input.
    pub is_command: bool,
    /// What it printed.
    pub output: Output,
    /// Whether it did more than read or wait.
    pub is_change: bool,
    started_at: Millis,
    /// The checks of a guided challenge that had passed before it.
    steps_done: usize,
    before: Rc<Terminal>,
    after: Rc<Terminal>,
}

impl Entry {
    fn transcript(&self) -> String {
        let line = self.input.line();
        format!("{} {line}\n{}", self.prompt, self.output.text)
    }
}

/// A challenge, and everything that was done in it.
#[derive(Clone)]
pub struct Session {
    challenge: Rc<Challenge>,
    start: Rc<Terminal>,
    entries: Vec<Rc<Entry>>,
    /// The time after the last entry, once the cluster has caught up with it.
    end: Millis,
    /// The number of entries that are not undone.
    position: usize,
    terminal: Rc<Terminal>,
    /// That of `terminal`, once it has been asked for.
    progress: OnceCell<Progress>,
    /// The session as it was after a rewind, for as long as the inputs since then have only read.
    rewound: Option<Rc<Session>>,
    /// The states since [`Session::start_trail`]. It is lent to the cluster while that runs.
    trail: Option<Vec<Rc<Cluster>>>,
}

impl Session {
    /// Parses and starts a challenge.
    ///
    /// # Errors
    /// As for [`Challenge::parse`] and [`Challenge::start`].
    pub fn start(source: &str, lang: Lang) -> Result<Session, String> {
        let challenge = Challenge::parse(source)?;
        challenge
            .start(lang)
            .map(|start| Session::new(challenge, start))
    }

    /// Starts in the given state, without running the challenge's setup.
    #[must_use]
    pub fn new(challenge: Challenge, start: Terminal) -> Session {
        let start = Rc::new(start);
        Session {
            challenge: Rc::new(challenge),
            entries: Vec::new(),
            end: start.cluster.now(),
            position: 0,
            terminal: start.clone(),
            start,
            progress: OnceCell::new(),
            rewound: None,
            trail: None,
        }
    }

    /// Replays the result of [`Session::encode`] on a new session, for as long as `proceeds`, which
    /// gets the number of each input, from 1. Returns `None` if it is damaged or exceeds the [`limits`].
    pub fn replay(mut self, code: &str, proceeds: impl Fn(usize) -> bool) -> Option<Session> {
        let (inputs, end, position): (Vec<(Millis, Input)>, Millis, usize) =
            serde_json::from_str(&packing::unpack(code)?).ok()?;
        for (number, (time, input)) in (1..).zip(inputs) {
            self.pass_time(|terminal| terminal.cluster.advance_to(time));
            if !proceeds(number) {
                return Some(self);
            }
            if self.is_full() {
                return None;
            }
            self.record(input);
        }
        self.pass_time(|terminal| terminal.cluster.advance_to(end));
        self.seek(position);
        Some(self)
    }

    /// Encodes all inputs and how many are not undone, in characters that are safe in a URL.
    #[must_use]
    pub fn encode(&self) -> String {
        let session = self.rewound.as_deref().unwrap_or(self);
        let inputs = Vec::from_iter(session.entries.iter().map(|it| (it.started_at, &it.input)));
        packing::pack(&serde_json::json!([inputs, session.end, session.position]).to_string())
    }

    /// Forgets everything after the current moment.
    pub(crate) fn truncate(&mut self) {
        self.entries.truncate(self.position);
        self.end = self.now();
        self.rewound = None;
    }

    /// Returns the challenge.
    #[must_use]
    pub fn challenge(&self) -> &Challenge {
        &self.challenge
    }

    /// Returns the state at the current moment.
    #[must_use]
    pub fn terminal(&self) -> &Terminal {
        &self.terminal
    }

    /// Returns the entries up to the current moment.
    #[must_use]
    pub fn entries(&self) -> &[Rc<Entry>] {
        &self.entries[..self.position]
    }

    /// Returns whether the inputs since a rewind have only read, so that the later ones are kept.
    pub(crate) fn is_rewound(&self) -> bool {
        self.rewound.is_some()
    }

    /// Returns the number of entries up to the current moment, without such inputs.
    pub(crate) fn depth(&self) -> usize {
        self.rewound.as_deref().unwrap_or(self).entries().len()
    }

    /// Runs the checks of the challenge at the current moment.
    #[must_use]
    pub fn progress(&self) -> &Progress {
        self.progress.get_or_init(|| {
            let (done, seen) = self
                .entries()
                .last()
                .map(|it| (it.steps_done, it.transcript()))
                .unwrap_or_default();
            if self.challenge.is_free_play() {
                let loss =
                    loss::storage_loss(&self.before_change().cluster, &self.terminal.cluster);
                return Progress {
                    loss: loss.map(|loss| loss.get(self.terminal.lang()).into()),
                    ..Progress::default()
                };
            }
            self.challenge
                .progress(&self.start, &self.terminal, done, &seen)
        })
    }

    /// Returns how many steps of a guided challenge have passed, or 0 in any other.
    fn steps_done(&self) -> usize {
        if self.challenge.guided {
            // A loss hides the steps, but does not take them back.
            self.progress()
                .leading()
                .max(self.entries().last().map_or(0, |it| it.steps_done))
        } else {
            0
        }
    }

    /// Returns the [`Terminal::files`], and those that appear with the current step.
    #[must_use]
    pub fn files(&self) -> BTreeMap<String, String> {
        let mut files = self.terminal.files();
        files.extend(self.new_files());
        files
    }

    /// Returns the files of the current step that the next input has yet to write.
    fn new_files(&self) -> BTreeMap<String, String> {
        let step = self.challenge.checks.get(self.steps_done());
        let mut files = step.map(|it| it.files.clone()).unwrap_or_default();
        files.retain(|name, _| !self.terminal.files().contains_key(name));
        files
    }

    /// Returns whether a file appears with a later step.
    pub(crate) fn is_withheld(&self, name: &str) -> bool {
        let mut later = self.challenge.checks.iter().skip(self.steps_done() + 1);
        later.any(|it| it.files.contains_key(name))
    }

    /// Returns the state at the end of the setup.
    #[must_use]
    pub fn origin(&self) -> &Terminal {
        &self.start
    }

    /// Returns the state before the last input that changed something.
    #[must_use]
    pub fn before_change(&self) -> &Terminal {
        let change = self.entries().iter().rfind(|it| it.is_change);
        change.map_or(&self.start, |it| &it.before)
    }

    /// Returns the files of pods that are gone without a copy: since the last change or, while the
    /// data of the challenge is lost, since the start.
    #[must_use]
    pub fn lost_files(&self) -> Vec<PodFile<'_>> {
        let now = &self.terminal.cluster;
        let key = |file: &PodFile<'_>| (file.pod, file.source, file.path.clone());
        let mut known: BTreeSet<_> = now.all_pod_files().map(|file| key(&file)).collect();
        self.states_to_search()
            .into_iter()
            .flat_map(|state| state.cluster.all_pod_files())
            .filter(|file| known.insert(key(file)))
            .take(limits::LOST_FILES)
            .filter(|file| !data::has_copy(now, file.data))
            .collect()
    }

    /// Returns the states in which [`Session::lost_files`] looks, latest first.
    fn states_to_search(&self) -> Vec<&Terminal> {
        let mut states: Vec<&Terminal> = Vec::new();
        if let Some(last) = self.entries().last() {
            states.extend([&*last.after, &last.before]);
        }
        states.push(self.before_change());
        if self.progress().loss.is_some() && !self.challenge.is_free_play() {
            states.push(&self.start);
        }
        // Usually the last input is also the last change, and listing all files is slow.
        states.dedup_by(|a, b| std::ptr::eq(*a, *b));
        states
    }

    /// Returns a session with only these steps.
    fn play(&self, steps: &[ScriptStep]) -> Session {
        let mut session = self.clone();
        session.seek(0);
        session.truncate();
        steps.iter().for_each(|it| session.push(it.input()));
        session
    }

    fn now(&self) -> Millis {
        self.terminal.cluster.world().now()
    }

    /// Returns whether one of the [`limits`] is reached, so that further inputs are ignored.
    #[must_use]
    pub fn is_full(&self) -> bool {
        let size = |entry: &Rc<Entry>| entry.input.size() + entry.output.text.len();
        let diagnoses = self.entries().iter().flat_map(|it| &it.output.question);
        diagnoses.map(|it| it.dump.len()).sum::<usize>() >= limits::DUMP_BYTES
            || self.entries().len() >= limits::INPUTS
            || self.entries().iter().map(size).sum::<usize>() >= limits::TEXT_BYTES
            || self.terminal.cluster.is_exhausted()
    }

    /// Adds an input at the current moment. It replaces everything after that moment, unless it
    /// only reads and passes no step.
    pub fn push(&mut self, input: Input) {
        self.save_and_push(Vec::new(), input);
    }

    /// Saves files, each a name and a text, and then adds an input as [`Session::push`] does. The
    /// files are not a change by themselves. Returns `false` if one is refused, or the session is
    /// full; the input is then left out.
    pub(crate) fn save_and_push(&mut self, files: Vec<(String, String)>, input: Input) -> bool {
        // The draft of a file that a program is waiting for ends with that program.
        let is_final = files
            .iter()
            .any(|it| Some(&*it.0) == self.terminal.edited_file());
        let has_future = self.position < self.entries.len();
        let rewound = (self.rewound.clone()).or_else(|| has_future.then(|| Rc::new(self.clone())));
        let is_accepted = files.iter().all(|(name, text)| self.save(name, text)) && !self.is_full();
        let (changes, steps) = (self.terminal.cluster.changes(), self.steps_done());
        let is_change = is_accepted && self.record(input).is_change;
        self.rewound = rewound.filter(|_| !is_final && !is_change && self.steps_done() == steps);
        if self.terminal.cluster.changes() != changes {
            self.pass_time(|terminal| terminal.catch_up_if_changed(changes));
        }
        is_accepted
    }

    /// Returns whether the file was saved. Otherwise the last entry says why not.
    pub(crate) fn save(&mut self, name: &str, text: &str) -> bool {
        !self.is_full()
            && self
                .record(Input::Save(name.into(), text.into()))
                .output
                .status
                == Status::Success
    }

    fn record(&mut self, input: Input) -> &Entry {
        let (steps_done, files) = (self.steps_done(), self.new_files());
        self.truncate();
        let started_at = self.now();
        let mut refusals = String::new();
        for (name, text) in files {
            refusals += &Rc::make_mut(&mut self.terminal)
                .write_file(&name, &text)
                .text;
        }
        let before = self.terminal.clone();
        let prompt = before.prompt();
        let is_command = before.is_at_prompt() || matches!(input, Input::Click(_));
        let mut output = self.run(|terminal| terminal.receive(&input));
        output.text += &(refusals + &self.run(Terminal::take_notes));
        let after = self.terminal.clone();

        self.entries.push(Rc::new(Entry {
            input,
            prompt,
            is_command,
            output,
            is_change: after.cluster.is_changed_since(&before.cluster),
            started_at,
            steps_done,
            before,
            after,
        }));
        self.position = self.entries.len();
        &self.entries[self.position - 1]
    }

    /// Advances the clock after the last entry, which gets the notes of that time.
    fn pass_time(&mut self, advance: impl FnOnce(&mut Terminal)) {
        self.run(advance);
        let notes = self.run(Terminal::take_notes);
        if let Some(last) = self.entries.last_mut().filter(|_| !notes.is_empty()) {
            Rc::make_mut(last).output.text += &notes;
        }
    }

    /// Changes the state after the last entry.
    fn run<T>(&mut self, action: impl FnOnce(&mut Terminal) -> T) -> T {
        self.progress.take();
        let terminal = Rc::make_mut(&mut self.terminal);
        terminal.cluster.trail = self.trail.take();
        let result = action(terminal);
        self.trail = terminal.cluster.trail.take();
        self.end = terminal.cluster.now();
        result
    }

    /// Starts to keep the states that the cluster passes through, for [`Session::take_trail`].
    pub fn start_trail(&mut self) {
        self.trail = Some(vec![Rc::new(self.terminal.cluster.clone())]);
    }

    /// Returns the state at [`Session::start_trail`], and then that after each instant at which
    /// something has happened, up to [`limits::TRAIL`] in all. No further ones are kept.
    pub fn take_trail(&mut self) -> Vec<Rc<Cluster>> {
        self.trail.take().unwrap_or_default()
    }

    /// Returns whether a node, a pod or a volume has a timer that ends within ten minutes. The
    /// deadlines of workloads do not count, since they change only a condition.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        let next = self.terminal.cluster.world().next_wakeup();
        next.is_some_and(|next| next <= self.now() + LONG_WAIT) && !self.is_full()
    }

    /// Returns how long to sleep until the next change of a node, pod or volume, and the steps
    /// that closely follow it. That is ten minutes if the controllers only keep retrying.
    #[must_use]
    pub fn time_to_next_change(&self) -> Millis {
        let mut cluster = self.terminal.cluster.clone();
        cluster.advance_to_next_change(self.now() + LONG_WAIT);
        cluster.catch_up();
        cluster.now() - self.now()
    }

    /// Returns whether more checks will pass if the reader only waits.
    #[must_use]
    pub fn improves_with_time(&self) -> bool {
        if self.progress().passed.is_empty() || self.terminal.cluster.next_control_step().is_none()
        {
            return false;
        }
        self.after_waiting().count() > self.progress().count()
    }

    /// Returns the progress after a [`LONG_WAIT`].
    fn after_waiting(&self) -> Progress {
        let mut later = self.clone();
        later.truncate();
        later.pass_time(|terminal| terminal.cluster.advance_to(self.now() + LONG_WAIT));
        later.progress().clone()
    }

    /// Goes to the moment after this number of entries, or after all if there are fewer.
    pub fn seek(&mut self, position: usize) {
        self.return_to_rewound();
        self.progress.take();
        self.position = position.min(self.entries.len());
        let (last, next) = (self.entries().last(), self.entries.get(self.position));
        let mut terminal = Terminal::clone(last.map_or(&self.start, |entry| &entry.after));
        let time = next.map_or(self.end, |entry| entry.started_at);
        terminal.cluster.advance_to(time);
        // The entries have them already.
        terminal.take_notes();
        self.terminal = Rc::new(terminal);
    }

    /// Goes back to just before the last command, and the files that were saved for it. Commands
    /// that have only read since a rewind count as one.
    pub fn undo(&mut self) {
        if self.is_rewound() {
            return self.return_to_rewound();
        }
        let last = self.commands().filter(|start| *start < self.position).max();
        self.seek(last.unwrap_or(0));
    }

    /// Undoes commands until no data is lost, and waiting would lose none.
    pub fn undo_loss(&mut self) {
        while (self.position > 0 || self.is_rewound())
            && (self.progress().loss.is_some() || self.after_waiting().loss.is_some())
        {
            self.undo();
        }
    }

    /// Goes forward to the result of the next command.
    pub fn redo(&mut self) {
        self.return_to_rewound();
        let next = self.commands().find(|start| *start > self.position);
        self.seek(next.unwrap_or(self.entries.len()));
    }

    /// Drops the inputs that have only read since a rewind.
    fn return_to_rewound(&mut self) {
        if let Some(rewound) = self.rewound.take() {
            *self = Rc::unwrap_or_clone(rewound);
        }
    }

    /// Returns the index of the first entry of each command, which may be that of a saved file.
    fn commands(&self) -> impl Iterator<Item = usize> {
        // Undoing the end of `vi` returns to the editor, with the text that was saved.
        let is_save = |it: &Entry| match &it.input {
            Input::Save(name, _) => {
                it.output.status == Status::Success && it.after.edited_file() != Some(name)
            }
            _ => false,
        };
        (0..self.entries.len())
            .filter(move |&index| index == 0 || !is_save(&self.entries[index - 1]))
    }
}
