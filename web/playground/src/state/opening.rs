//! Opens the challenge that the [`PlaygroundProps`] select, and has the engine replay the reader's
//! saved [`Work`](crate::work::Work) on it. This is repeated after a failure.

use super::{Context, Effect, Field, News, Pane, Playback, SOURCE, Screen, State};
use crate::PlaygroundProps;
use crate::target::Target;
use crate::text::Text;
use crate::work::{Received, Source};
use std::rc::Rc;
use tsunagu_protocol::{Difference, Opening, Permalink, Request, Start, Task, Update};

impl State {
    /// Returns the state of a first screen that is rendered at build time.
    pub(crate) fn prerendered(props: &PlaygroundProps, opened: Option<(Task, Update)>) -> State {
        let mut state = State {
            target: Target::new(&props.challenge, &props.state, None),
            ..State::new(props)
        };
        if let Some((task, update)) = opened {
            (state.task, state.is_open) = (task.into(), true);
            state.show(update);
        }
        state
    }

    /// Loads the work that the properties select, and asks the engine to open it.
    pub(super) fn open(&mut self, props: PlaygroundProps, cx: &Context<'_>) {
        let target = Target::new(&props.challenge, &props.state, cx.storage.last().as_deref());
        // The result of an import in the introduction is shown in the challenge that it leads to.
        self.notice = self.notice.take().filter(|_| self.is_intro());
        (self.props, self.target, self.error) = (props, target, None);

        let earlier = self.record.key.clone();
        self.load(cx);
        if self.record.key != earlier {
            self.clear_screen(cx);
        }
        self.replay();
    }

    /// Forgets the challenge that was open.
    fn clear_screen(&mut self, cx: &Context<'_>) {
        self.task = Rc::new(Task {
            course: self.task.course.clone(),
            ..Task::default()
        });
        self.screen = Screen {
            file: self.is_preview().then(|| SOURCE.into()),
            // An embed that loads with its host must not interrupt the reader.
            news: if self.props.is_page || self.is_open {
                News::Opening
            } else {
                News::Nothing
            },
            ..Screen::default()
        };
        (self.is_open, self.view, self.steps, self.files) = Default::default();
        if self.props.is_page {
            // The control with which the reader has chosen it is gone.
            self.focus_with_mouse(Field::Prompt, cx);
        }
    }

    /// Drops the pending requests, and asks the engine to open the work.
    pub(super) fn replay(&mut self) {
        if self.queue.has_input() {
            self.report(Text::Dropped);
        }
        (self.load_error, self.is_following) = (None, false);
        self.queue.clear();
        self.request_opening();
    }

    /// Asks the engine for the [`State::opening`].
    pub(super) fn request_opening(&mut self) {
        // Until the engine answers, an edit must not start from an older text than the saved one.
        for (name, draft) in self.work.drafts.iter().filter(|it| it.1.until.is_none()) {
            if let Some(text) = self.files.get_mut(name) {
                *text = draft.text.clone();
            }
        }
        self.playback = Playback::default();
        self.queue.push(Request::Open(self.opening()));
    }

    /// Returns what starts the challenge and replays the saved inputs, or else those in the link.
    pub(super) fn opening(&self) -> Opening {
        let start = if self.target.is_embedded {
            Start::Embedded(self.props.challenge.as_str().into())
        } else if self.is_preview() {
            Start::Preview(self.work.source.as_ref().map(|it| it.previewed.clone()))
        } else {
            Start::Named(self.target.name.clone())
        };
        let steps = match self.work.steps.is_empty() {
            true => &self.target.steps,
            false => &self.work.steps,
        };
        let digest = match self.work.steps.is_empty() && self.work.digest.is_empty() {
            true => &self.target.digest,
            false => &self.work.digest,
        };
        Opening {
            lang: self.props.lang.tag().into(),
            start,
            steps: steps.clone(),
            digest: digest.clone(),
            drafts: self.work.drafts.clone(),
            stop_at: self.work.stop_at,
        }
    }

    pub(super) fn choose(&mut self, link: Rc<str>, cx: &mut Context<'_>) {
        self.screen.panel = None;
        cx.effects.push(Effect::Navigate(link));
    }

    pub(super) fn preview(&mut self, cx: &mut Context<'_>) {
        if let Some(source) = &mut self.work.source {
            *source = Source::new(&source.edited);
        }
        (self.work.steps, self.work.digest) = Default::default();
        self.screen.pane = Pane::Task;
        self.restart(cx);
    }

    pub(super) fn restart(&mut self, cx: &mut Context<'_>) {
        (self.work.stop_at, self.error, self.screen.panel) = (None, None, None);
        self.save(cx);
        self.replay();
    }

    /// Handles the engine's reply to [`State::request_opening`].
    pub(super) fn opened(&mut self, task: Rc<Task>, update: Update, cx: &mut Context<'_>) {
        (self.task, self.is_open) = (task, true);
        let (is_rejected, replayed) = (update.is_rejected, update.view.input_count);
        let difference = update.difference;
        self.show(update);

        let is_bad_link = is_rejected && replayed == 0 && self.work.steps.is_empty();
        if (is_bad_link || !self.task.has_started) && Permalink::is_newer(&self.target.code) {
            self.report(Text::NewerLink);
        } else if is_bad_link {
            self.report(Text::InvalidLink);
        } else if is_rejected {
            self.work.stop_at = Some(replayed + 1);
            self.save(cx);
        }
        if self.task.source.is_none() {
            self.error = self.error.take().or(self.task.error.clone());
        }

        let must_be_listed = self.note_origin();
        // Two tabs that saved what they follow would never come to rest.
        if self.is_following {
            return;
        }
        // A hidden tab has not followed while it loaded.
        if self.record.is_outdated(cx.storage) {
            return self.refresh(cx);
        }
        if let Some(difference) = difference {
            self.notify(match difference {
                Difference::Result => Text::ResultDiffers,
                Difference::Timing => Text::ResultMayDiffer,
            });
            // With the new digest, the reader is told only once.
            self.work.digest = self.digest.clone();
        }
        if (must_be_listed || difference.is_some()) && !self.work.is_newer() {
            self.save(cx);
        }
        self.mark_if_solved(cx);
        if self.target.is_own() && self.error.is_none() {
            self.remember_as_last(cx);
        }
    }

    /// Notes in the work what the list of challenges needs to name and open it. Returns whether it
    /// must be listed even if the reader does nothing more.
    fn note_origin(&mut self) -> bool {
        let (task, target) = (&self.task, &self.target);
        if let Some(text) = &task.source {
            let is_template = self.work.source.is_none();
            let source = self.work.source.get_or_insert_with(|| Source::new(text));
            if task.has_started || source.title.is_empty() {
                source.title = task.title.clone();
            }
            return !is_template;
        }
        let is_listed = target.is_own() && (target.is_embedded || self.listing().is_some());
        let is_received = task.has_started && !is_listed;
        if is_received {
            let (link, title) = (target.code.to_string(), task.title.clone());
            self.work.received = Some(Received { link, title });
        }
        is_received && (target.is_shared() || !self.work.is_empty())
    }
}
