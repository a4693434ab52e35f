//! Opens the challenge that the [`PlaygroundProps`] select, and has the engine replay the reader's
//! saved [`Work`](crate::work::Work) on it. This is repeated after a failure, or when another tab
//! has changed the work.

use super::{Context, Effect, Field, News, Pane, Playback, SOURCE, Screen, State};
use crate::text::Text;
use crate::work::{Received, Source, Target};
use crate::{PlaygroundProps, storage};
use std::rc::Rc;
use tsunagu_protocol::{FORMAT_VERSION, Opening, Permalink, Request, Start, Task, Update};

impl State {
    /// Returns the state of a first screen that is rendered at build time.
    pub(crate) fn prerendered(props: &PlaygroundProps, opened: Option<(Task, Update)>) -> State {
        let link = Permalink::parse(&props.state).unwrap_or_default();
        let mut state = State {
            target: Target::new(&props.challenge, link, None),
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
        let link = Permalink::parse(&props.state);
        let last = cx.browser.load(storage::LAST);
        let target = Target::new(&props.challenge, link.unwrap_or_default(), last);
        let is_other = target.key != self.target.key;
        self.error = link
            .is_none()
            .then(|| Text::OtherVersion.text(props.lang).into());
        self.work = cx.load_work(&target.key).unwrap_or_default();
        (self.props, self.target) = (props, target);
        if self.props.state.is_empty() && self.can_choose() {
            // Another tab can change what was open last.
            self.props.state = self.target.name.clone().into();
        }
        if is_other {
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

    pub(super) fn reopen(&mut self, cx: &Context<'_>) {
        self.open(self.props.clone(), cx);
    }

    /// Returns whether another tab or an import has changed the saved work.
    pub(super) fn is_outdated(&self, cx: &Context<'_>) -> bool {
        !self.is_intro()
            && cx
                .load_work(&self.target.key)
                .is_some_and(|saved| saved != self.work)
    }

    /// Drops the pending requests, and asks the engine to start the challenge and replay the saved
    /// inputs, or else those in the link.
    pub(super) fn replay(&mut self) {
        let start = if self.target.is_embedded {
            Start::Embedded(self.props.challenge.as_str().into())
        } else if self.is_preview() {
            Start::Preview(self.work.source.as_ref().map(|it| it.previewed.clone()))
        } else {
            Start::Named(self.target.name.clone())
        };
        self.is_restored = self.work.stop_at.is_none();
        let steps = if self.work.steps.is_empty() {
            self.target.steps.clone()
        } else if self.work.version == FORMAT_VERSION {
            self.work.steps.clone()
        } else {
            self.is_restored = false;
            Rc::default()
        };
        if self.queue.has_input() {
            self.report(Text::Dropped);
        }
        (self.load_error, self.playback) = (None, Playback::default());
        self.queue.clear();
        self.queue.push(Request::Open(Opening {
            lang: self.props.lang.tag().into(),
            start,
            steps,
            drafts: self.work.drafts.clone(),
            stop_at: self.work.stop_at,
        }));
    }

    pub(super) fn choose(&mut self, link: Rc<str>, cx: &mut Context<'_>) {
        self.screen.panel = None;
        cx.effects.push(Effect::Navigate(link));
    }

    pub(super) fn preview(&mut self, cx: &mut Context<'_>) {
        if let Some(source) = &mut self.work.source {
            *source = Source::new(&source.edited);
        }
        (self.work.steps, self.screen.pane) = (Rc::default(), Pane::Task);
        self.restart(cx);
    }

    pub(super) fn restart(&mut self, cx: &mut Context<'_>) {
        (self.work.stop_at, self.error, self.screen.panel) = (None, None, None);
        self.save(cx);
        self.replay();
    }

    /// Handles the engine's reply to [`State::replay`].
    pub(super) fn opened(&mut self, task: Rc<Task>, update: Update, cx: &mut Context<'_>) {
        if update.is_rejected && self.work.steps.is_empty() {
            self.report(Text::InvalidLink);
        } else if update.is_rejected {
            self.is_restored = false;
        }
        (self.task, self.is_open) = (task, true);
        if self.task.source.is_none() {
            self.error = self.error.take().or(self.task.error.clone());
        }
        self.add_to_course(cx);
        if self.target.is_own() && self.error.is_none() {
            self.remember_as_last(cx);
        }
        self.show(update);
    }

    /// Saves what the list of challenges needs for one that is not built in.
    fn add_to_course(&mut self, cx: &mut Context<'_>) {
        let Task {
            title,
            source,
            has_started,
            ..
        } = &*self.task;
        if let Some(text) = source {
            let source = self.work.source.get_or_insert_with(|| Source::new(text));
            if *has_started || source.title.is_empty() {
                source.title = title.clone();
            }
        } else if self.target.is_shared() && self.error.is_none() {
            let (link, title) = (self.target.link(), title.clone());
            self.work.received = Some(Received { link, title });
        } else {
            return;
        }
        self.save(cx);
    }

    /// Records this challenge as the last one, which the playground opens if its URL names no
    /// challenge.
    pub(super) fn remember_as_last(&self, cx: &mut Context<'_>) {
        if self.can_choose() && !self.is_intro() && self.target.steps.is_empty() {
            cx.remember(storage::LAST, &self.target.name);
        }
    }
}
