//! The behavior that all figures share: undo, redo, reset, playback and hints.
//!
//! A *discovery* is a behavior that a figure lets the reader find. [`State::discoveries`] lists
//! them in teaching order. The hint leads to the first remaining discovery that is *reachable*,
//! which means that the reader can make it without undoing anything.
//!
//! A *prelude* is a discovery that only prepares for later ones. The hints skip it once the reader
//! has made any later discovery.
//!
//! If discoveries remain but none is reachable, the hint offers the setting or the Reset that makes
//! the first one reachable again (see [`State::restart_hint`]). So there is always a hint or the
//! takeaway, except while playback is running toward a result.
//!
//! A click is refused if its result would not fit into a link, so every state can be shared.
//!
//! The [parent module](super) defines *step*, *playback*, *takeaway*, and a permalink's *code* and
//! *body*.

#[cfg(test)]
mod tests;

use super::clock::Clock;
use super::hint::Hint;
use super::motion::Cue;
use super::state::{Action, Playback, State, Tool};
use std::mem::discriminant;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::{self, Link, Moment};
use tsunagu_ui::Label;
use yew::prelude::*;

/// The state of a figure, its history as permalink codes, and what the reader has discovered.
#[derive(Clone)]
pub(crate) struct Demo<S: State> {
    /// The state that is drawn. Playback can move it to an earlier event with [`State::seek`].
    pub(crate) state: S,
    /// The permalink code of the result of the last step, regardless of the playback position.
    pub(crate) code: AttrValue,
    /// The [`State::outcome`] of the last step.
    pub(super) outcome: &'static str,
    pub(super) clock: Option<Clock>,
    pub(super) is_playing: bool,
    /// Whether the clock has moved since the last step.
    pub(super) has_played: bool,
    /// Whether playback has yet to show the result of the last step.
    is_result_pending: bool,
    /// A counter that is incremented whenever the animations must restart.
    pub(super) run: usize,
    /// The number of times that the reader has used a control, not counting the playback controls.
    pub(super) actions: usize,
    /// Why the last action had no effect, if it was refused or had no step to undo or redo.
    pub(super) no_effect: Option<Label>,
    /// The last step, if it was a click.
    last_click: Option<S::Click>,
    /// Whether `last_click` belongs to the latest undo step. If so, further moves of the same
    /// slider are merged into that step.
    is_step_open: bool,
    opening: Rc<S>,
    past: Vec<AttrValue>,
    /// The undone states. The last one is redone first.
    future: Vec<AttrValue>,
    /// A bit set of the discoveries that the reader has made, with the first discovery in bit 0.
    /// Undo does not affect it, unless [`State::KEEPS_DISCOVERIES`] is `false`.
    pub(crate) found: u32,
    /// The value of `found` before the last step.
    found_earlier: u32,
}

impl<S: State> Demo<S> {
    /// Starts in the state of a permalink body, one undo step after `opening`. An empty or invalid
    /// body gives `opening`.
    pub(crate) fn new(opening: S, body: &str, found: u32) -> Demo<S> {
        let linked = (!body.is_empty()).then(|| opening.restore(body).ok());
        let state = linked.flatten().unwrap_or_else(|| opening.clone());
        Demo::in_state(Rc::new(opening), state, found)
    }

    /// Starts in `state`, one undo step after `opening`.
    pub(super) fn in_state(opening: Rc<S>, state: S, found: u32) -> Demo<S> {
        let opening_code = AttrValue::from(opening.permalink());
        let code = AttrValue::from(state.permalink());
        let mut demo = Demo {
            past: Vec::from_iter((code != opening_code).then_some(opening_code)),
            outcome: state.outcome(),
            clock: state.clock(),
            state,
            code,
            is_playing: false,
            has_played: false,
            is_result_pending: false,
            run: 0,
            actions: 0,
            no_effect: None,
            last_click: None,
            is_step_open: false,
            opening,
            future: Vec::new(),
            found,
            found_earlier: found,
        };
        demo.observe();
        demo
    }

    /// Pauses the clock at the moment of a link. Before the result, the hint is to go on.
    pub(super) fn paused_at(mut self, moment: Option<Moment>) -> Demo<S> {
        if let Some(moment) = moment {
            self.is_result_pending = self.clock.is_some();
            self.play(Playback::PauseAt(moment));
            // Animations follow the layout, which a figure lacks until its host has attached it.
            self.has_played = false;
        }
        self
    }

    /// Returns the permalink code of what the reader sees, or of the result while that is playing.
    pub(super) fn link(&self) -> AttrValue {
        match self.clock {
            Some(_) if !self.is_playing => self.link_to_moment(),
            _ => self.code.clone(),
        }
    }

    /// Returns the permalink code of the state that is drawn, with the position of its clock.
    pub(super) fn link_to_moment(&self) -> AttrValue {
        let code = self.state.permalink();
        let moved = (self.clock.as_ref()).filter(|_| self.clock != self.state.clock());
        match (moved.map(Clock::moment), permalink::decode(&code)) {
            (moment @ Some(_), Ok(link)) => Link { moment, ..link }.to_string().into(),
            _ => code.into(),
        }
    }

    /// Returns the same figure in the words of the book chapter, if it has such a wording.
    pub(super) fn in_chapter_words(&self) -> Option<Demo<S>> {
        Some(Demo {
            state: self.state.in_chapter_words()?,
            ..self.clone()
        })
    }

    /// Returns the number of steps that can be undone.
    pub(crate) fn steps(&self) -> usize {
        self.past.len()
    }

    /// Returns the discoveries that the reader has not made, in teaching order. A prelude is
    /// omitted once a later discovery has been made.
    fn undiscovered(&self) -> impl Iterator<Item = S::Discovery> {
        let discoveries = self.state.discoveries().into_iter().enumerate();
        discoveries.filter_map(|(bit, discovery)| {
            let this_and_later = self.found >> bit;
            let is_found = this_and_later & 1 == 1;
            let is_passed = this_and_later != 0 && self.state.is_prelude(discovery);
            (!is_found && !is_passed).then_some(discovery)
        })
    }

    /// Returns whether no discovery is left for the reader.
    pub(crate) fn is_complete(&self) -> bool {
        self.undiscovered().next().is_none()
    }

    /// Returns whether the last click was refused, because its result would not fit into a link.
    fn is_full(&self) -> bool {
        self.no_effect == Some(Label::TooManySteps)
    }

    /// Returns the first remaining discovery that is reachable, and the hint that leads to it.
    ///
    /// If none is reachable, returns the first remaining discovery with its [`State::restart_hint`].
    pub(super) fn goal(&self, lang: Lang) -> Option<(S::Discovery, Hint<S::Click>)> {
        let ahead = self
            .undiscovered()
            .find_map(|goal| Some((goal, self.state.hint(goal, lang)?)));
        ahead.or_else(|| {
            let goal = self.undiscovered().next()?;
            Some((goal, self.state.restart_hint(goal, lang)))
        })
    }

    /// Returns the hint toward the [`goal`](Demo::goal), or toward the result of the last step if
    /// playback is paused before it. Returns `None` while playback runs toward that result, and
    /// once the takeaway is shown.
    pub(crate) fn hint(&self, lang: Lang) -> Option<Hint<S::Click>> {
        // The hints of a live figure are about the result, even while its playback is repeated.
        let is_early = S::IS_LIVE && self.clock.as_ref().is_some_and(|it| !it.is_settled());
        if self.is_full() {
            Some(Hint::reset_to_try(Label::TooManySteps, lang))
        } else if self.is_result_pending || (is_early && !self.is_complete()) {
            let resume = if S::IS_LIVE {
                Hint::play
            } else {
                Hint::next_event
            };
            (!self.is_playing).then(|| resume(lang))
        } else {
            self.goal(lang).map(|(_, hint)| hint)
        }
    }

    /// Returns whether to show the takeaway. It waits for playback, so that it does not reveal the
    /// result early.
    pub(super) fn shows_takeaway(&self) -> bool {
        self.is_complete() && !self.is_result_pending && !self.is_full()
    }

    /// Returns the animations to play, and how many milliseconds of them have already passed.
    pub(super) fn motion(&self) -> (Vec<Cue>, u32) {
        match self.clock.as_ref().filter(|_| self.has_played) {
            Some(clock) if !clock.is_over() => (self.state.motion(Some(clock)), clock.position()),
            None if self.last_click.is_some() => (self.state.motion(None), 0),
            _ => (Vec::new(), 0),
        }
    }

    /// Returns whether the clock is running, and has yet to reach the event that shows the result.
    pub(super) fn is_playing_toward_result(&self) -> bool {
        self.is_playing && self.clock.as_ref().is_some_and(|it| !it.is_settled())
    }

    pub(super) fn is_paused(&self) -> bool {
        !self.is_playing && self.clock.as_ref().is_some_and(|it| !it.is_over())
    }

    /// Records the discoveries that the state shows.
    fn observe(&mut self) {
        for (bit, discovery) in self.state.discoveries().into_iter().enumerate() {
            if self.state.shows(discovery) {
                self.found |= 1 << bit;
            } else if !S::KEEPS_DISCOVERIES {
                self.found &= !(1 << bit);
            }
        }
    }

    /// Moves the clock. Returns `None` if there is nothing to play.
    fn play(&mut self, playback: Playback) -> Option<()> {
        let clock = self.clock.as_mut()?;
        let (now, event) = (clock.position(), clock.event());
        let (position, is_playing) = match playback {
            Playback::Start => {
                let first = self.state.plays_from(self.last_click.as_ref()?)?;
                (clock.span(first).start, true)
            }
            Playback::Play if clock.is_over() => (0, true),
            Playback::Play => (now, true),
            Playback::Pause => (now, false),
            Playback::PauseAt(moment) => (clock.position_at(moment), false),
            // A frame can arrive between a pause and the render that stops the frames.
            Playback::Advance(_) if !self.is_playing => return None,
            Playback::Advance(elapsed) => (now + elapsed, true),
            Playback::Next if clock.is_over() => (0, false),
            Playback::Next => (clock.span(event).end, self.is_playing),
        };
        clock.seek(position);
        self.is_result_pending |= playback == Playback::Start;
        self.is_result_pending &= !clock.is_settled();
        (self.is_playing, self.has_played) = (is_playing && !clock.is_over(), true);
        if !matches!(playback, Playback::Advance(_)) || clock.event() != event || clock.is_over() {
            self.run += 1;
        }
        if clock.event() != event {
            self.state.seek(clock.event());
            self.observe();
        }
        Some(())
    }

    /// Counts an action that changes nothing, so that a screen reader still announces `reason`.
    fn without_effect(mut self, reason: Label) -> Rc<Self> {
        self.no_effect = Some(reason);
        self.actions += 1;
        self.run += 1;
        self.last_click = None;
        Rc::new(self)
    }

    fn interrupt(&mut self) {
        if let Some(clock) = &self.clock {
            self.state.interrupt(clock);
        }
    }

    fn restore(&mut self, code: &str) {
        self.interrupt();
        if let Ok(state) = permalink::decode(code).and_then(|link| self.state.restore(&link.body)) {
            self.state = state;
        }
    }
}

impl<S: State> Reducible for Demo<S> {
    type Action = Action<S::Click>;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        let mut demo = Demo::clone(&self);
        let (mut is_new_step, mut last_click) = (false, None);
        match action {
            Action::Playback(playback) => {
                // The limit stays in view while a running figure goes on.
                demo.no_effect = self.no_effect.filter(|_| self.is_full());
                return demo.play(playback).map_or(self, |()| Rc::new(demo));
            }
            Action::Click(click) => {
                let previous = self.last_click.as_ref().filter(|_| self.is_step_open);
                is_new_step = !S::is_slide(&click)
                    || previous.map(discriminant) != Some(discriminant(&click));
                demo.interrupt();
                demo.state.apply(click.clone());
                last_click = Some(click);
            }
            Action::Tool(Tool::Undo) => {
                let Some(code) = demo.past.pop() else {
                    return demo.without_effect(Label::NothingToUndo);
                };
                demo.future.push(self.code.clone());
                demo.restore(&code);
            }
            Action::Tool(Tool::Redo) => {
                let Some(code) = demo.future.pop() else {
                    return demo.without_effect(Label::NothingToRedo);
                };
                demo.past.push(self.code.clone());
                demo.restore(&code);
            }
            Action::Tool(Tool::Reset) => {
                is_new_step = true;
                demo.state = self.state.reset(&self.opening);
                // Restart the hints if they were finished and Reset has restored the opening state.
                if self.is_complete() && demo.state.permalink() == self.opening.permalink() {
                    demo.found = 0;
                }
            }
        }
        demo.code = demo.state.permalink().into();
        if !permalink::fits(&demo.code) {
            return Rc::unwrap_or_clone(self).without_effect(Label::TooManySteps);
        }
        // The reader acted before playback reached the result of the previous step. In a live
        // figure that result never happens, so its discoveries do not count.
        if S::IS_LIVE && self.is_result_pending {
            demo.found &= self.found_earlier;
        }
        demo.found_earlier = demo.found;
        let has_changed = demo.code != self.code;
        demo.is_step_open = !is_new_step || has_changed;
        if is_new_step && has_changed {
            demo.past.push(self.code.clone());
            demo.future.clear();
        }
        demo.observe();
        Rc::new(Demo {
            is_result_pending: false,
            outcome: demo.state.outcome(),
            clock: demo.state.clock(),
            is_playing: false,
            has_played: false,
            run: demo.run + 1,
            actions: demo.actions + 1,
            no_effect: None,
            last_click,
            ..demo
        })
    }
}

#[cfg(not(target_arch = "wasm32"))]
impl<S: State> Demo<S> {
    /// Follows the hints until there is none. Returns the figure after each action.
    pub(crate) fn follow(mut self: Rc<Self>) -> Vec<Rc<Self>> {
        let mut steps = Vec::new();
        while let Some(Hint { action, .. }) = self.hint(Lang::En) {
            self = self.reduce(action);
            steps.push(self.clone());
            assert!(steps.len() < 40, "the hints loop at {}", self.code);
        }
        steps
    }
}
