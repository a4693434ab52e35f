//! The inputs of a reader and their results. Undo, the clock and links all replay them.

use crate::challenge::{Challenge, Progress};
use crate::limits;
use crate::terminal::{Output, Terminal};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::{deflate, inflate};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_model::time::Millis;

/// Something that the reader did.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Input {
    /// Typed or pasted this text, and pressed Enter.
    Run(String),
    /// Pressed a button for this command, which does not go through the terminal's shell.
    Click(String),
    /// Pressed Ctrl-C.
    Interrupt,
    /// Pressed Ctrl-D.
    EndOfFile,
    /// Saved the file with this name and these contents.
    Save(String, String),
}

impl Input {
    /// Returns its size in bytes.
    fn size(&self) -> usize {
        match self {
            Input::Run(text) | Input::Click(text) => text.len(),
            Input::Save(name, text) => name.len() + text.len(),
            Input::Interrupt | Input::EndOfFile => 0,
        }
    }
}

/// An input and its result.
#[derive(Clone)]
pub struct Entry {
    /// What the reader did.
    pub input: Input,
    /// The [prompt](Terminal::prompt) before it.
    pub prompt: String,
    /// What it printed.
    pub output: Output,
    started_at: Millis,
    after: Terminal,
}

/// A point to which the clock can be dragged: a number of entries, and a time after the last.
type Moment = (usize, Millis);

/// A challenge, and everything that was done in it.
#[derive(Clone)]
pub struct Session {
    challenge: Rc<Challenge>,
    start: Rc<Terminal>,
    entries: Vec<Rc<Entry>>,
    /// Sorted, and never empty.
    moments: Vec<Moment>,
    position: usize,
    terminal: Rc<Terminal>,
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
            moments: vec![(0, start.cluster.world().now())],
            position: 0,
            terminal: start.clone(),
            start,
        }
    }

    /// Replays the result of [`Session::encode`] on a new session. Returns `None` if it is damaged,
    /// if it exceeds the [`limits`], or once `is_overdue`, which is called before each input.
    pub fn replay(mut self, code: &str, is_overdue: impl Fn() -> bool) -> Option<Session> {
        let compressed = URL_SAFE_NO_PAD.decode(code).ok()?;
        let json = inflate::decompress_to_vec_zlib_with_limit(&compressed, 2 * limits::TEXT_BYTES);
        let (inputs, end): (Vec<(Millis, Input)>, Millis) =
            serde_json::from_slice(&json.ok()?).ok()?;
        for (time, input) in inputs {
            self.pass_time(|terminal| terminal.cluster.advance_to(time));
            if self.is_full() || is_overdue() {
                return None;
            }
            self.record(input);
        }
        self.pass_time(|terminal| terminal.cluster.advance_to(end));
        Some(self)
    }

    /// Encodes the inputs up to the current moment, in characters that are safe in a URL.
    #[must_use]
    pub fn encode(&self) -> String {
        let inputs = Vec::from_iter(self.entries().iter().map(|it| (it.started_at, &it.input)));
        let json = serde_json::json!([inputs, self.now()]).to_string();
        let compressed = deflate::compress_to_vec_zlib(json.as_bytes(), 6);
        URL_SAFE_NO_PAD.encode(compressed)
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
        &self.entries[..self.moments[self.position].0]
    }

    /// Checks the goal, if the challenge has one.
    #[must_use]
    pub fn progress(&self) -> Option<Progress> {
        Some(
            self.challenge
                .goal
                .as_ref()?
                .check(&self.start, &self.terminal),
        )
    }

    /// Returns the simulated time since the end of the setup.
    #[must_use]
    pub fn elapsed(&self) -> Millis {
        self.now() - self.moments[0].1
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

    /// Adds an input at the current moment, in place of everything after it.
    pub fn push(&mut self, input: Input) {
        if !self.is_full() {
            let changes = self.terminal.cluster.changes();
            self.record(input);
            self.pass_time(|terminal| terminal.catch_up(changes));
        }
    }

    fn record(&mut self, input: Input) {
        self.entries.truncate(self.entries().len());
        self.moments.truncate(self.position + 1);
        let started_at = self.now();
        let changes = self.terminal.cluster.changes();
        let terminal = Rc::make_mut(&mut self.terminal);
        let prompt = terminal.prompt();
        let mut output = match &input {
            Input::Run(text) => terminal.execute(text),
            Input::Click(command) => terminal.execute_aside(command),
            Input::Interrupt | Input::EndOfFile => terminal.press(input == Input::EndOfFile),
            Input::Save(name, text) => terminal.write_file(name, text),
        };
        output.text += &terminal.take_notes();
        let after = terminal.clone();
        // The clock can be dragged into a command that only waits, such as `sleep`.
        if after.cluster.changes() == changes {
            self.add_moments(started_at);
        }
        self.entries.push(Rc::new(Entry {
            input,
            prompt,
            output,
            started_at,
            after,
        }));
        self.moments.push((self.entries.len(), self.now()));
        self.position = self.moments.len() - 1;
    }

    /// Advances the clock from the last moment, and adds a moment for each event on the way.
    fn pass_time(&mut self, advance: impl FnOnce(&mut Terminal)) {
        let before = self.now();
        let terminal = Rc::make_mut(&mut self.terminal);
        advance(terminal);
        let notes = terminal.take_notes();
        if let Some(last) = self.entries.last_mut().filter(|_| !notes.is_empty()) {
            Rc::make_mut(last).output.text += &notes;
        }
        self.add_moments(before);
        self.moments.push((self.entries.len(), self.now()));
        self.moments.dedup();
        self.position = self.moments.len() - 1;
    }

    /// Adds a moment for each event between `start` and now.
    fn add_moments(&mut self, start: Millis) {
        let now = self.now();
        let times = self.terminal.cluster.events().map(|event| event.at);
        let times = times.filter(|time| start < *time && *time < now);
        self.moments
            .extend(times.map(|time| (self.entries.len(), time)));
        self.moments.dedup();
    }

    /// Returns the index of the current moment, and the highest one for [`Session::seek`].
    #[must_use]
    pub fn position(&self) -> (usize, usize) {
        let last = self.moments.len() - 1;
        let has_future =
            self.position == last && self.terminal.cluster.next_step(Millis::ZERO).is_some();
        (self.position, last + usize::from(has_future))
    }

    /// Goes to a moment. An index after the last one runs the cluster up to its next step.
    pub fn seek(&mut self, position: usize) {
        self.position = position.min(self.moments.len() - 1);
        let mut terminal = self
            .entries()
            .last()
            .map_or(&*self.start, |it| &it.after)
            .clone();
        terminal.cluster.advance_to(self.moments[self.position].1);
        // The entries have them already.
        terminal.take_notes();
        self.terminal = Rc::new(terminal);
        if position > self.position
            && let Some(next) = self.terminal.cluster.next_step(Millis::ZERO)
        {
            self.pass_time(|terminal| terminal.cluster.advance_to(next));
        }
    }

    /// Goes back to just before the last input.
    pub fn undo(&mut self) {
        // The clock may have been dragged into an input that is not shown yet.
        let starts = (0..self.entries.len()).map(|index| self.position_before(index));
        self.seek(starts.filter(|it| *it < self.position).max().unwrap_or(0));
    }

    /// Goes forward to the result of the next input.
    pub fn redo(&mut self) {
        self.seek(self.position_before(self.entries().len() + 1));
    }

    /// Returns the moment at which an entry started, or the last one if there is no such entry.
    fn position_before(&self, index: usize) -> usize {
        let start = self.entries.get(index).map(|it| (index, it.started_at));
        self.moments
            .partition_point(|it| start.is_none_or(|start| *it <= start))
            - 1
    }
}
