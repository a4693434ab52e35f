//! What the page does with the engine's replies, and when there is none.

use super::{Pane, SOURCE, State};
use crate::storage;
use crate::text::Text;
use crate::work::{PREVIEW, Source, Work, hash, own_key};
use crate::worker::TICK;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_protocol::{
    Change, Draft, FORMAT_VERSION, Input, Permalink, Reply, Request, Status, Task, Update, View,
};
use web_sys::Worker;

/// The lines of output that a narrow screen has room for below another pane.
const SHORT_OUTPUT: usize = 4;
/// The bytes of an error, whose lines wrap, that it has room for.
const SHORT_ERROR: usize = 160;

/// What happens to the worker.
#[derive(Clone)]
pub(crate) enum Signal {
    Started(Worker),
    /// With the browser's reason.
    NotLoaded(String),
    Reply(Reply),
    /// The request is still running.
    Tick,
    Trapped,
}

impl State {
    pub(super) fn receive(&mut self, signal: Signal) {
        match signal {
            // A hidden page has not followed another tab, and must not save over its work.
            Signal::Reply(Reply::Opened(..) | Reply::Changed(_) | Reply::Recorded(_))
                if self.is_outdated() =>
            {
                self.reopen()
            }
            Signal::Started(worker) => self.queue.worker = Some(worker),
            Signal::NotLoaded(reason) => {
                self.load_error = Some(format!("{} ({reason})", self.text(Text::NotLoaded)))
            }
            Signal::Reply(reply) => self.reply(reply),
            Signal::Trapped => self.recover(Text::Crashed),
            Signal::Tick => {
                self.queue.elapsed += TICK;
                self.queue.stage_elapsed += TICK;
                if self.queue.is_overdue() {
                    self.recover(Text::TimedOut);
                } else if self.queue.is_interrupted() {
                    self.recover(Text::Interrupted);
                    // The Stop button is gone.
                    self.prompt_requests += usize::from(super::has_mouse());
                }
            }
        }
    }

    /// Replays the work in a new worker. The work never has an input that did not complete, but a
    /// link can. The waiting inputs are dropped too, because they may depend on this one.
    pub(super) fn recover(&mut self, cause: Text) {
        if self.is_outdated() {
            return self.reopen();
        }
        let mut error = self.text(cause).to_owned();
        if let Some(Request::Open(opening)) = self.queue.requests.front() {
            // If leaving out an input has not helped, the challenge itself is to blame.
            self.work.stop_at = Some(match opening.stop_at {
                None => self.queue.stage,
                Some(0) => {
                    (self.queue.worker, self.load_error) = (None, Some(error));
                    return;
                }
                Some(_) => 0,
            });
            self.save();
        } else {
            error += self.text(Text::Restored);
        }
        self.replay();
        (self.error, self.panel, self.queue.is_recovering) = (Some(error), None, true);
    }

    fn reply(&mut self, reply: Reply) {
        let is_final = !matches!(reply, Reply::Stage(_));
        let request = is_final.then(|| self.queue.pop()).flatten();
        let input = match &request {
            Some(Request::Change(Change::Input(input))) => Some(input.clone()),
            _ => None,
        };
        match reply {
            Reply::Stage(stage) => (self.queue.stage, self.queue.stage_elapsed) = (stage, 0),
            Reply::Opened(task, update) => self.opened(task, update),
            Reply::Changed(update) => self.changed(input, update),
            Reply::Edited => {}
            Reply::Completed(line, words) => self.completions = Rc::new((line, words)),
            Reply::Checked(problem) => self.problem = request.zip(problem),
            // The panel has been opened again, perhaps for another kind of link.
            Reply::Shared(_) if self.queue.has(|it| matches!(it, Request::Share { .. })) => {}
            Reply::Shared(shared) => self.shared = Some(shared),
            Reply::Made(text) => {
                let name = format!("{PREVIEW}-{}", hash(&text));
                let work = Work {
                    source: Some(Source::new(&text)),
                    ..Work::default()
                };
                Work::load(&own_key(&name))
                    .unwrap_or(work)
                    .save(&own_key(&name));
                self.choose(&name);
            }
            // The author has gone on typing.
            Reply::Recorded(_)
                if request != self.record_request()
                    || self.queue.has(|it| matches!(it, Request::Edit(..))) =>
            {
                self.queue.requests.extend(self.record_request())
            }
            Reply::Recorded(text) => {
                self.edit(SOURCE, &text);
                // The solution has them now.
                self.work.drafts.clear();
                self.preview();
            }
            Reply::Packed(start) => self.choose(
                &Permalink {
                    start: &start,
                    ..Permalink::default()
                }
                .to_string(),
            ),
            Reply::Refused(error) => {
                (self.error, self.panel) = (Some(error), None);
                self.give_back(input);
            }
        }
    }

    fn opened(&mut self, task: Rc<Task>, update: Update) {
        if update.is_rejected {
            if self.work.steps.is_empty() {
                self.report(Text::InvalidLink);
            } else {
                self.is_restored = false;
            }
        }
        if let Some(text) = &task.source {
            let source = self.work.source.get_or_insert_with(|| Source::new(text));
            if source.title.is_empty() {
                source.title = task.title.clone();
            }
            self.save();
        } else if task.error.is_some() {
            self.error = self.error.take().or(task.error.clone());
        }
        if self.can_choose() && self.target.is_own() && !self.is_intro() && self.error.is_none() {
            storage::save(storage::LAST, &self.target.name);
        }
        (self.task, self.is_open) = (task, true);
        self.show(update);
    }

    /// Takes over an update, except for what the reader has typed since its request.
    fn show(
        &mut self,
        Update {
            view,
            mut files,
            mut drafts,
            steps,
            ..
        }: Update,
    ) {
        for request in &self.queue.requests {
            if let Request::Edit(name, text) = request {
                files.insert(name.clone(), text.as_str().into());
                drafts.insert(name.clone(), Draft::new(text));
            }
        }
        self.revision += usize::from(files != self.files);
        self.steps = if view.last == 0 { Rc::default() } else { steps };
        (self.view, self.files, self.work.drafts) = (view, files, drafts);
    }

    fn changed(&mut self, input: Option<Input>, update: Update) {
        let (before, files) = (self.view.clone(), self.files.clone());
        self.is_restored |= input.is_some() && update.view.commands > before.commands;
        if self.is_restored {
            (self.work.version, self.work.steps, self.work.stop_at) =
                (FORMAT_VERSION, update.steps.clone(), None);
        }
        self.give_back(input.clone().filter(|_| update.is_rejected));
        self.show(update);
        self.save();
        if let Some(input) = input {
            self.follow(&input, &before, &files);
        }
        let (before, after) = (&before.progress, &self.view.progress);
        if after.is_solved() && self.target.steps.is_empty() && self.listing().is_some() {
            storage::save(&storage::solved_key(&self.target.name), "true");
        }
        if after.is_solved() && !before.is_solved()
            || after.loss.is_some() && before.loss.is_none()
            || self.pane == Pane::Editor && !self.has_editor()
        {
            self.pane = Pane::Task;
        }
    }

    /// Returns a line that was not run to the prompt, unless that has the next one.
    fn give_back(&mut self, input: Option<Input>) {
        if let Some(Input::Run(line)) = input.filter(|_| self.work.line.is_empty()) {
            self.fill(line);
        }
    }

    /// Shows the pane and the file that have the result of an input.
    fn follow(&mut self, input: &Input, before: &View, files: &BTreeMap<String, Rc<str>>) {
        if let Some(name) = self.oversized_file() {
            (self.file, self.pane) = (name.into(), Pane::Editor);
            return;
        }
        let entry = self
            .view
            .entries
            .last()
            .filter(|it| it.index >= before.input_count);
        let is_long = entry.is_some_and(|it| {
            it.question.is_some()
                || it.output.lines().count() > SHORT_OUTPUT
                || it.status != Status::Success && it.output.len() > SHORT_ERROR
        });
        let is_applied = matches!(input, Input::Click(_))
            && self.view.commands > before.commands
            && entry.is_some_and(|it| it.status == Status::Success);
        match (&before.edited_file, &self.view.edited_file) {
            (None, Some(_)) => {
                self.pane = Pane::Editor;
                self.editor_requests += 1;
            }
            (Some(name), None) => {
                self.file = name.clone();
                self.prompt_requests += 1;
            }
            _ if is_long => self.pane = Pane::Terminal,
            // The editor of a narrow screen hides the picture.
            _ if self.pane == Pane::Editor && is_applied => self.pane = Pane::Task,
            // A file that a command has just written is the one to look at.
            _ => {
                if let Some(name) = self.files.keys().find(|it| !files.contains_key(*it)) {
                    self.file = name.clone();
                }
            }
        }
    }
}
