//! The behavior that all figures share: undo, redo, reset and the record of discoveries.

use super::hint::{Finder, Hint};
use super::state::{Action, State, Tool};
use std::mem::discriminant;
use std::rc::Rc;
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
    finder: Rc<Finder<S>>,
    past: Vec<AttrValue>,
    /// The undone states. The last one is redone first.
    future: Vec<AttrValue>,
    /// What the reader has not discovered yet. Undo does not affect it.
    left: Vec<S::Discovery>,
    hint: Option<Hint<S>>,
}

impl<S: State> Demo<S> {
    /// Starts in the state of a permalink body, one undo step after `opening`. An empty or invalid
    /// body gives `opening`.
    pub(crate) fn new(opening: S, body: &str) -> Demo<S> {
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
            left: opening.discoveries(),
            finder: Rc::new(Finder::new(opening)),
            future: Vec::new(),
            hint: None,
        };
        demo.observe();
        demo
    }

    /// Returns the number of steps that can be undone.
    pub(crate) fn steps(&self) -> usize {
        self.past.len()
    }

    /// Returns the nearest discovery that is left and the next action toward it, or `None` once
    /// the reader has made them all.
    pub(crate) fn hint(&self) -> Option<(S::Discovery, Action<S::Click>)> {
        let hint = self.hint.as_ref()?;
        Some((hint.discovery, hint.route.front()?.clone()))
    }

    /// Records what the state shows, and finds a new hint unless the reader is following one.
    fn observe(&mut self) {
        self.left.retain(|&discovery| !self.state.shows(discovery));
        let followed = self.hint.take();
        self.hint = (followed.filter(|hint| self.left.contains(&hint.discovery)))
            .or_else(|| self.finder.find(&self.state, &self.left));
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
            finder: self.finder.clone(),
            past: self.past.clone(),
            future: self.future.clone(),
            left: self.left.clone(),
            hint: self.hint.as_ref().and_then(|hint| hint.after(&action)),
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
                demo.state = self.finder.opening.clone();
                if demo.left.is_empty() {
                    demo.left = demo.state.discoveries();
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

#[cfg(any(test, feature = "testing"))]
impl<S: State> Demo<S> {
    /// Returns the figure after these clicks.
    #[cfg(test)]
    pub(crate) fn after(opening: S, clicks: impl IntoIterator<Item = S::Click>) -> Rc<Demo<S>> {
        let actions = clicks.into_iter().map(Action::Click);
        actions.fold(Rc::new(Demo::new(opening, "")), Reducible::reduce)
    }

    /// Follows the hints until nothing is left. Returns the figure after each action.
    pub(crate) fn follow(mut self: Rc<Self>) -> Vec<Rc<Self>> {
        let mut steps = Vec::new();
        while let Some((_, action)) = self.hint() {
            self = self.reduce(action);
            steps.push(self.clone());
            assert!(steps.len() < 40, "the hints loop at {}", self.code);
        }
        assert!(self.left.is_empty(), "the hints stop at {}", self.code);
        steps
    }

    /// Follows the hints, and returns the outcome of each action.
    #[cfg(test)]
    pub(crate) fn outcomes(self: Rc<Self>) -> Vec<&'static str> {
        let steps = self.follow();
        steps.iter().map(|demo| demo.state.outcome()).collect()
    }

    /// Visits every combination of a situation and of the discoveries made that these clicks and
    /// Reset can reach. From each, the hints must lead to the takeaway, and may ask for a reset
    /// only if none of the clicks leads to a discovery. Returns the number of combinations.
    #[cfg(test)]
    pub(crate) fn explore(opening: S, clicks: &[S::Click]) -> usize {
        use super::hint::fingerprint;
        use std::collections::{BTreeSet, VecDeque};
        let all = opening.discoveries();
        let reset = Action::Tool(Tool::Reset);
        let reachable = |start: Rc<Self>, actions: &[Action<S::Click>]| {
            let (mut seen, mut found) = (BTreeSet::new(), Vec::new());
            let mut queue = VecDeque::from([start]);
            while let Some(demo) = queue.pop_front() {
                let left = Vec::from_iter(all.iter().map(|it| demo.left.contains(it)));
                if seen.insert((fingerprint(&demo.state), left)) {
                    queue.extend(actions.iter().map(|it| demo.clone().reduce(it.clone())));
                    found.push(demo);
                }
            }
            found
        };
        let clicks = Vec::from_iter(clicks.iter().cloned().map(Action::Click));
        let actions = [&clicks[..], std::slice::from_ref(&reset)].concat();
        let start = Demo::after(opening, []);
        assert!(start.left == all, "the opening gives a discovery away");
        let demos = reachable(start, &actions);
        for demo in &demos {
            demo.clone().follow();
            if demo.hint().is_some_and(|(_, action)| action == reset) {
                let mut later = reachable(demo.clone(), &clicks).into_iter();
                assert!(
                    later.all(|it| it.left == demo.left),
                    "a needless reset at {}",
                    demo.code
                );
            }
        }
        demos.len()
    }
}
