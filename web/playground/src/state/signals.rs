//! Handles the engine's replies, and recovers when no reply comes.
//!
//! An input is saved only once it has completed. Recovering from Ctrl-C, a timeout or a WebAssembly
//! trap is therefore the same as a reload: a new worker replays the saved work. A link can contain
//! an input that never completes, and [`Work::stop_at`] then records where the replay must stop.

use super::{Context, Effect, Engine, Field, News, Pane, Playback, Position, SOURCE, State};
use crate::storage::Record;
use crate::target::{PREVIEW, hash, own_key};
use crate::text::Text;
use crate::work::{Source, Work};
use crate::worker::TICK;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_protocol::picture::Frame;
use tsunagu_protocol::{
    Change, Draft, Entry, Input, Permalink, Progress, Reply, Request, Status, Update, View,
};

/// The lines of output that a narrow screen has room for below another pane.
const SHORT_OUTPUT: usize = 3;
/// The bytes of an error, whose lines wrap, that it has room for.
const SHORT_ERROR: usize = 160;

/// An event from the engine's worker.
#[derive(Clone)]
pub(crate) enum Signal {
    Started,
    /// The worker has failed to load. Holds the browser's error message.
    NotLoaded(String),
    Reply(Reply),
    /// The request is still running.
    Tick,
    Trapped,
}

impl State {
    pub(super) fn receive(&mut self, signal: Signal, cx: &mut Context<'_>) {
        match signal {
            Signal::Started => self.queue.engine = Engine::Idle,
            Signal::NotLoaded(reason) => {
                self.give_up(format!("{} ({reason})", self.text(Text::NotLoaded)), cx);
            }
            Signal::Reply(reply) => self.reply(reply, cx),
            Signal::Trapped => self.recover(Text::Crashed, cx),
            Signal::Tick if self.queue.engine == Engine::Busy => self.tick(cx),
            Signal::Tick => {}
        }
    }

    fn tick(&mut self, cx: &mut Context<'_>) {
        self.queue.elapsed += TICK;
        self.queue.stage_elapsed += TICK;
        if self.queue.is_overdue() {
            self.recover(Text::TimedOut, cx);
        } else if self.queue.is_interrupted() {
            self.recover(Text::Interrupted, cx);
            // The Stop button is gone.
            self.focus_with_mouse(Field::Prompt, cx);
        }
    }

    /// Replays the work in a new worker. The saved work never has an input that did not complete,
    /// but a link can. The queued inputs are dropped too, because they may depend on the input that
    /// was stopped.
    pub(super) fn recover(&mut self, cause: Text, cx: &mut Context<'_>) {
        let mut error = self.text(cause).to_owned();
        if let Some(Request::Open(opening)) = self.queue.requests.front() {
            // If leaving out an input has not helped, the challenge itself is to blame.
            self.work.stop_at = Some(match opening.stop_at {
                None => self.queue.stage,
                Some(0) => return self.give_up(error, cx),
                Some(_) => 0,
            });
            self.save(cx);
        } else {
            error += self.text(Text::Restored);
        }
        self.replay();
        (self.error, self.screen.panel, self.queue.is_recovering) = (Some(error), None, true);
    }

    /// Stops the engine until the reader tries again.
    fn give_up(&mut self, error: String, cx: &mut Context<'_>) {
        (self.queue.engine, self.load_error) = (Engine::Failed, Some(error));
        cx.effects.push(Effect::StopEngine);
    }

    pub(super) fn reply(&mut self, reply: Reply, cx: &mut Context<'_>) {
        let is_final = !matches!(reply, Reply::Stage(_));
        let request = is_final.then(|| self.queue.pop()).flatten();
        let input = match &request {
            Some(Request::Change(Change::Input(input))) => Some(input.clone()),
            _ => None,
        };
        match reply {
            Reply::Stage(stage) => (self.queue.stage, self.queue.stage_elapsed) = (stage, 0),
            // Another tab or embed has changed the work again in the meantime.
            Reply::Opened { .. } if self.queue.has(|it| matches!(it, Request::Open(_))) => {}
            Reply::Opened { task, update } => self.opened(task, update, cx),
            Reply::Changed(update) => self.changed(input, update, cx),
            Reply::Edited => {}
            Reply::Completed(completions) => self.completions = completions,
            Reply::Checked(problem) => self.problem = request.zip(problem),
            // The panel has been opened again, perhaps for another kind of link.
            Reply::Shared(_) if self.queue.has(|it| matches!(it, Request::Share { .. })) => {}
            Reply::Shared(shared) => self.shared = Some(shared),
            Reply::NewChallenge(text) => self.open_new_challenge(&text, cx),
            // The author has gone on typing.
            Reply::Recorded(_)
                if request != self.record_request()
                    || self.queue.has(|it| matches!(it, Request::Edit { .. })) =>
            {
                self.queue.requests.extend(self.record_request());
            }
            Reply::Recorded(text) => {
                self.edit(SOURCE, &text, cx);
                // The solution has them now.
                self.work.drafts.clear();
                self.preview(cx);
            }
            Reply::Packed(start) => self.choose(Permalink::to(&start).to_string().into(), cx),
            Reply::Refused(error) => {
                (self.error, self.screen.panel) = (Some(error), None);
                self.restore_prompt(input, cx);
            }
        }
    }

    /// Opens a challenge that the reader has just created. If they have created the same one
    /// before, it opens with their saved work.
    fn open_new_challenge(&mut self, source: &Rc<str>, cx: &mut Context<'_>) {
        let name = format!("{PREVIEW}-{}", hash(source));
        let mut record = Record::open(cx.storage, &own_key(&name).into(), None);
        if record.work().is_none() {
            let source = Some(Source::new(source));
            record.save(
                cx.storage,
                &Work {
                    source,
                    ..Work::default()
                },
            );
        }
        self.choose(name.into(), cx);
    }

    /// Applies an update from the engine, but keeps the file edits that the reader has made since
    /// its request.
    pub(super) fn show(&mut self, update: Update) {
        let Update {
            view,
            mut files,
            mut drafts,
            steps,
            digest,
            ..
        } = update;
        for request in &self.queue.requests {
            if let Request::Edit { name, text } = request {
                files.insert(name.clone(), text.as_str().into());
                drafts.insert(name.clone(), Draft::new(text));
            }
        }
        self.steps = if view.input_count == 0 {
            Rc::default()
        } else {
            steps
        };
        (self.view, self.files, self.work.drafts) = (view, files, drafts);
        self.digest = digest;
    }

    /// Handles the reply to a change. `input` is the reader's input, if the change was one.
    fn changed(&mut self, input: Option<Input>, update: Update, cx: &mut Context<'_>) {
        self.end_playback();
        let (before, files) = (self.view.clone(), self.files.clone());
        let (is_change, frames) = (update.is_change, update.frames.clone());
        // After a replay that was stopped, the work keeps all of its steps until something changes.
        if is_change || self.work.stop_at.is_none() {
            (self.work.steps, self.work.digest, self.work.stop_at) =
                (update.steps.clone(), update.digest.clone(), None);
        }
        self.restore_prompt(input.clone().filter(|_| update.is_rejected), cx);
        self.show(update);
        // `kubectl why` names the cause, and often the fix.
        let has_asked = self
            .entry_since(&before)
            .is_some_and(|entry| entry.question.is_some());
        self.work.used_hints |=
            has_asked && self.props.diagnose.is_some() && !before.progress.is_solved();
        self.save(cx);
        self.mark_if_solved(cx);

        if let Some(input) = &input {
            let is_applied = is_change && matches!(input, Input::Click(_));
            self.show_result(is_applied, &before, &files);
        }
        if self.screen.pane == Pane::Editor && !self.has_editor() {
            self.screen.pane = Pane::Task;
        }
        // The steps stay listed while the reader only looks around.
        let has_effect = input.is_none() || is_change || !frames.is_empty();
        if has_effect {
            self.playback = Playback::ended(frames.clone());
        }
        self.screen.news = if has_effect || self.view.progress != before.progress {
            News::Change(frames.clone())
        } else {
            News::Output
        };
        self.play(&frames, &before.progress, cx);
    }

    /// Starts to play new frames, or else shows at once what has become of the earlier progress.
    fn play(&mut self, frames: &[Frame], earlier: &Progress, cx: &Context<'_>) {
        self.playback.earlier_progress = Some(earlier.clone());
        if frames.is_empty() || cx.browser.prefers_reduced_motion() {
            self.end_playback();
        } else {
            self.go_to(Some(0), Position::Playing);
        }
    }

    /// Puts a line that was not run back at the prompt, unless the reader has typed a new one.
    fn restore_prompt(&mut self, input: Option<Input>, cx: &mut Context<'_>) {
        if let Some(Input::Run(line)) = input.filter(|_| self.work.line.is_empty()) {
            self.fill(line, cx);
        }
    }

    /// Returns the last entry of the transcript, unless an earlier view had it too.
    fn entry_since(&self, earlier: &View) -> Option<&Entry> {
        self.view
            .entries
            .last()
            .filter(|entry| entry.index >= earlier.input_count)
    }

    /// Shows the pane and the file that have the result of an input. `before` and `files` are from
    /// before it.
    fn show_result(&mut self, is_applied: bool, before: &View, files: &BTreeMap<String, Rc<str>>) {
        if let Some(name) = self.oversized_file() {
            return self.show_file(name.into());
        }
        let entry = self.entry_since(before);
        // After a step of a guided challenge, the reader needs the next one more than the output.
        let is_step = self.task.is_guided
            && self.view.progress.completed_steps() > before.progress.completed_steps();
        let has_succeeded = entry.is_some_and(|entry| entry.status == Status::Success);
        match (&before.edited_file, &self.view.edited_file) {
            (None, Some(_)) => {
                self.screen.pane = Pane::Editor;
                self.screen.focus = Some(Field::Editor);
            }
            (Some(name), None) => {
                self.screen.file = Some(name.clone());
                self.screen.pane = Pane::Terminal;
                self.screen.focus = Some(Field::Prompt);
            }
            _ if entry.is_some_and(is_long) && !is_step => self.screen.pane = Pane::Terminal,
            // The editor of a narrow screen hides the picture.
            _ if self.screen.pane == Pane::Editor && is_applied && has_succeeded => {
                self.screen.pane = Pane::Task;
            }
            // A file that a command has just written is the one to look at.
            _ => {
                if let Some(name) = self.files.keys().find(|name| !files.contains_key(*name)) {
                    self.screen.file = Some(name.clone());
                }
            }
        }
    }
}

/// Returns whether a narrow screen has no room for an entry below another pane.
fn is_long(entry: &Entry) -> bool {
    entry.question.is_some()
        || entry.output.lines().count() > SHORT_OUTPUT
        || entry.status != Status::Success && entry.output.len() > SHORT_ERROR
}
