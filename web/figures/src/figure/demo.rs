//! The behavior that all figures share: undo, redo, reset and the record of discoveries.

use super::state::{Action, State, Tool};
use std::mem::discriminant;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::Punctuation;
use yew::prelude::*;

/// The state of a figure, its history as permalink codes, and what the reader has discovered.
pub(crate) struct Demo<S: State> {
    pub(crate) state: S,
    /// The permalink code of `state`.
    pub(crate) code: AttrValue,
    /// The last action, if it was a click.
    pub(crate) last_click: Option<S::Click>,
    pub(crate) action_count: usize,
    /// Whether `last_click` is part of the last undo step, so that the next click may continue it.
    is_step_open: bool,
    opening: Rc<S>,
    past: Vec<AttrValue>,
    /// The undone states. The last one is redone first.
    future: Vec<AttrValue>,
    /// One bit for each discovery that the reader has made, from the lowest. Undo does not affect it.
    pub(crate) found: u32,
}

impl<S: State> Demo<S> {
    /// Starts in the state of a permalink body, one undo step after `opening`. An empty or invalid
    /// body gives `opening`.
    pub(crate) fn new(opening: S, body: &str, found: u32) -> Demo<S> {
        let opening_code = AttrValue::from(opening.permalink());
        let linked = (!body.is_empty()).then(|| opening.restore(body).ok());
        let state = linked.flatten().unwrap_or_else(|| opening.clone());
        let code = AttrValue::from(state.permalink());
        let mut demo = Demo {
            past: Vec::from_iter((code != opening_code).then_some(opening_code)),
            state,
            code,
            last_click: None,
            is_step_open: false,
            action_count: 0,
            opening: Rc::new(opening),
            future: Vec::new(),
            found,
        };
        demo.observe();
        demo
    }

    /// Returns the number of steps that can be undone.
    pub(crate) fn steps(&self) -> usize {
        self.past.len()
    }

    /// Returns the first discovery that is left.
    pub(super) fn goal(&self) -> Option<S::Discovery> {
        let mut discoveries = self.state.discoveries().into_iter().enumerate();
        Some(discoveries.find(|(bit, _)| self.found >> bit & 1 == 0)?.1)
    }

    /// Returns the next action toward that discovery and the text of its hint, or `None` once the
    /// reader has made them all.
    pub(crate) fn hint(&self, lang: Lang) -> Option<(Action<S::Click>, String)> {
        let goal = self.goal()?;
        let hint = self.state.hint(goal, lang);
        let text =
            [self.state.question(goal, lang), &hint.text(lang)].join(Punctuation::Space.text(lang));
        Some((hint.action, text))
    }

    /// Records the discoveries that the state shows.
    fn observe(&mut self) {
        for (bit, discovery) in self.state.discoveries().into_iter().enumerate() {
            if self.found >> bit & 1 == 0 && self.state.shows(discovery) {
                self.found |= 1 << bit;
            }
        }
    }

    fn restore(&mut self, code: &str) {
        // This is the figure's own code, which may be longer than a link is allowed to be.
        let body = code.split('.').nth(2).unwrap_or_default();
        if let Ok(state) = self.state.restore(body) {
            self.state = state;
        }
    }
}

impl<S: State> Reducible for Demo<S> {
    type Action = Action<S::Click>;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        let mut demo = Demo {
            state: self.state.clone(),
            code: self.code.clone(),
            last_click: None,
            is_step_open: false,
            action_count: self.action_count + 1,
            opening: self.opening.clone(),
            past: self.past.clone(),
            future: self.future.clone(),
            found: self.found,
        };
        let mut is_new_step = false;
        match action {
            Action::Click(click) => {
                let previous = self.last_click.as_ref().filter(|_| self.is_step_open);
                is_new_step = !S::is_slide(&click)
                    || previous.map(discriminant) != Some(discriminant(&click));
                demo.state.apply(click.clone());
                demo.last_click = Some(click);
            }
            Action::Tool(Tool::Undo) => {
                if let Some(code) = demo.past.pop() {
                    demo.future.push(self.code.clone());
                    demo.restore(&code);
                }
            }
            Action::Tool(Tool::Redo) => {
                if let Some(code) = demo.future.pop() {
                    demo.past.push(self.code.clone());
                    demo.restore(&code);
                }
            }
            Action::Tool(Tool::Reset) => {
                is_new_step = true;
                demo.state = S::clone(&self.opening);
                if self.goal().is_none() {
                    demo.found = 0;
                }
            }
        }
        demo.code = demo.state.permalink().into();
        let has_changed = demo.code != self.code;
        demo.is_step_open = !is_new_step || has_changed;
        if is_new_step && has_changed {
            demo.past.push(self.code.clone());
            demo.future.clear();
        }
        demo.observe();
        Rc::new(demo)
    }
}

#[cfg(not(target_arch = "wasm32"))]
impl<S: State> Demo<S> {
    /// Follows the hints until nothing is left. Returns the figure after each action.
    pub(crate) fn follow(mut self: Rc<Self>) -> Vec<Rc<Self>> {
        let mut steps = Vec::new();
        while let Some((action, _)) = self.hint(Lang::En) {
            self = self.reduce(action);
            steps.push(self.clone());
            assert!(steps.len() < 40, "the hints loop at {}", self.code);
        }
        steps
    }
}
