//! The behavior that all figures share: undo, redo, reset and the guided tour.

use super::View;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use yew::prelude::*;

/// A button of the toolbar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    Undo,
    Redo,
    /// Returns to the opening state, as a step that can be undone.
    Reset,
}

/// Something that the reader does in a figure whose controls send clicks of type `C`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action<C> {
    Click(C),
    Tool(Tool),
}

/// The next action of a guided tour, and the question that prompts it.
pub(crate) type Suggestion<C> = (Action<C>, AttrValue);

/// The state of a figure. Its permalink must determine everything but notes on the last click.
pub(crate) trait State: Clone + 'static {
    /// A click on one of the figure's controls.
    type Click: Clone + PartialEq;
    /// A result that the guided tour leads to.
    type Goal;

    /// Returns the permalink code.
    fn permalink(&self) -> String;

    /// Returns the same figure in the state of a permalink body.
    fn restore(&self, body: &str) -> Result<Self, LinkError>;

    /// Applies a click.
    fn apply(&mut self, click: Self::Click);

    /// Returns whether a click belongs to the same undo step as the one before it, as the moves of
    /// a slider do.
    fn continues(_previous: &Self::Click, _click: &Self::Click) -> bool {
        false
    }

    /// Returns `ok`, the slug of the rule that rejected the last click, or a figure-specific slug.
    fn outcome(&self) -> &'static str;

    /// Returns the goals of the tour, in order.
    fn goals(&self) -> Vec<Self::Goal>;

    /// Returns whether this state meets a goal.
    fn is_reached(&self, goal: &Self::Goal) -> bool;

    /// Returns the next action toward one of the remaining `goals`, of which there is at least one.
    fn suggest(&self, goals: &[Self::Goal], lang: Lang) -> Option<Suggestion<Self::Click>>;

    /// Renders the state.
    fn view(&self, context: &Context<Self::Click>) -> View;
}

/// What a figure needs to render its controls.
pub(crate) struct Context<C> {
    pub(crate) lang: Lang,
    /// The click whose control is highlighted as the suggestion.
    pub(crate) next: Option<C>,
    /// The same callback in every render.
    pub(crate) on_click: Callback<C>,
    /// The number of actions since the figure was mounted.
    pub(crate) action_count: usize,
}

/// The state of a figure, its history as permalink codes, and the progress of its tour.
pub(crate) struct Demo<S: State> {
    pub(crate) state: S,
    /// The permalink code of `state`.
    pub(crate) code: AttrValue,
    /// The last action, if it was a click.
    pub(crate) last_click: Option<S::Click>,
    pub(crate) action_count: usize,
    /// Whether `last_click` is part of the last undo step, so that the next click may continue it.
    is_step_open: bool,
    opening: AttrValue,
    past: Vec<AttrValue>,
    /// The undone states. The last one is redone first.
    future: Vec<AttrValue>,
    /// The indexes of the goals that the reader has reached. Undo does not affect them.
    reached: Vec<usize>,
}

impl<S: State> Demo<S> {
    /// Starts in the state of a permalink body, one undo step after `opening`. An empty or invalid
    /// body gives `opening`.
    pub(crate) fn new(opening: S, body: &str) -> Demo<S> {
        let opening_code = AttrValue::from(opening.permalink());
        let linked = (!body.is_empty()).then(|| opening.restore(body).ok());
        let state = linked.flatten().unwrap_or(opening);
        let code = AttrValue::from(state.permalink());
        let mut demo = Demo {
            past: Vec::from_iter((code != opening_code).then(|| opening_code.clone())),
            state,
            code,
            last_click: None,
            is_step_open: false,
            action_count: 0,
            opening: opening_code,
            future: Vec::new(),
            reached: Vec::new(),
        };
        demo.observe();
        demo
    }

    /// Returns the number of steps that can be undone.
    pub(crate) fn steps(&self) -> usize {
        self.past.len()
    }

    /// Returns the next action of the tour, or `None` once the reader has reached every goal.
    pub(crate) fn suggest(&self, lang: Lang) -> Option<Suggestion<S::Click>> {
        let goals = self.state.goals().into_iter().enumerate();
        let remaining = goals.filter(|(index, _)| !self.reached.contains(index));
        let remaining: Vec<S::Goal> = remaining.map(|(_, goal)| goal).collect();
        remaining.first()?;
        self.state.suggest(&remaining, lang)
    }

    fn observe(&mut self) {
        for (index, goal) in self.state.goals().iter().enumerate() {
            if !self.reached.contains(&index) && self.state.is_reached(goal) {
                self.reached.push(index);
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
            reached: self.reached.clone(),
        };
        let mut is_new_step = false;
        match action {
            Action::Click(click) => {
                let previous = self.last_click.as_ref().filter(|_| self.is_step_open);
                is_new_step = !previous.is_some_and(|previous| S::continues(previous, &click));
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
                demo.restore(&self.opening);
                if demo.reached.len() == demo.state.goals().len() {
                    demo.reached.clear();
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

    /// Follows the suggestions until every goal is reached. Returns the figure after each action.
    pub(crate) fn follow(mut self: Rc<Self>) -> Vec<Rc<Self>> {
        let mut steps = Vec::new();
        while let Some((action, _)) = self.suggest(Lang::En) {
            self = self.reduce(action);
            steps.push(self.clone());
            assert!(steps.len() < 40, "the tour loops at {}", self.code);
        }
        let goals = self.state.goals().len();
        assert_eq!(self.reached.len(), goals, "the tour stops at {}", self.code);
        steps
    }

    /// Follows the tour, and returns the outcome of each action.
    #[cfg(test)]
    pub(crate) fn tour_outcomes(self: Rc<Self>) -> Vec<&'static str> {
        let steps = self.follow();
        steps.iter().map(|demo| demo.state.outcome()).collect()
    }

    /// Checks that the tour ends after every sequence of up to `depth` of these clicks, undo and
    /// reset.
    #[cfg(test)]
    pub(crate) fn assert_tour_ends(self: &Rc<Self>, clicks: &[S::Click], depth: usize) {
        self.clone().follow();
        let tools = [Tool::Undo, Tool::Reset].map(Action::Tool);
        let actions = clicks.iter().cloned().map(Action::Click).chain(tools);
        for action in actions.filter(|_| depth > 0) {
            let next = self.clone().reduce(action);
            next.assert_tour_ends(clicks, depth - 1);
        }
    }
}
