//! What the tests of all figures share, and the script of what a reader sees by following the hints.
//!
//! The [parent module](super) defines *discovery*, *verdict* and *opening* state.

use super::{Action, Context, Demo, State, View};
use std::collections::{HashSet, VecDeque};
use std::hash::Hash;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_ui::components::VerdictProps;
use yew::prelude::*;

impl<S: State> Demo<S> {
    /// Returns the figure after these clicks.
    pub(crate) fn after(opening: S, clicks: impl IntoIterator<Item = S::Click>) -> Rc<Demo<S>> {
        let actions = clicks.into_iter().map(Action::Click);
        actions.fold(Rc::new(Demo::new(opening, "", 0)), Reducible::reduce)
    }

    /// Returns the action that the hint suggests, if there is one.
    pub(crate) fn suggestion(&self) -> Option<Action<S::Click>> {
        self.hint(Lang::En).map(|hint| hint.action)
    }

    /// Renders the moment on the clock in English, with the control of `next` outlined.
    pub(super) fn view(&self, next: Option<S::Click>) -> View {
        self.state.view(&Context {
            lang: Lang::En,
            next,
            on_click: Callback::noop(),
            clock: self.clock.clone(),
        })
    }
}

/// Returns one state for each `situation` that these clicks can reach from `start`. A situation is
/// the part of a state that determines its future behavior, without its history.
pub(crate) fn reachable<S: State, K: Hash + Eq>(
    start: S,
    clicks: &[S::Click],
    situation: impl Fn(&S) -> K,
) -> Vec<S> {
    let (mut seen, mut states) = (HashSet::new(), Vec::new());
    let mut queue = VecDeque::from([start]);
    while let Some(state) = queue.pop_front() {
        if seen.insert(situation(&state)) {
            for click in clicks {
                let mut next = state.clone();
                next.apply(click.clone());
                queue.push_back(next);
            }
            states.push(state);
        }
    }
    states
}

pub(crate) fn view<S: State>(state: &S, lang: Lang) -> View {
    state.view(&Context {
        lang,
        next: None,
        on_click: Callback::noop(),
        clock: state.clock(),
    })
}

/// Formats verdicts as plain text. Each has a line `[tone] summary`, followed by an indented line
/// with its reason, if any.
pub(crate) fn verdict_text(verdicts: &[VerdictProps]) -> String {
    let mut text = String::new();
    for verdict in verdicts {
        text += &format!("[{}] {}\n", verdict.tone_name(), verdict.summary);
        if !verdict.reason.is_empty() {
            text += &format!("  {}\n", verdict.reason);
        }
    }
    text
}

/// Returns every hint and verdict of a reader who only follows the hints. Asserts that this reader
/// is led to every discovery, in order.
pub(crate) fn script<S: State>(opening: S, lang: Lang) -> String {
    let start = Demo::after(opening, []);
    let (mut script, mut goals) = (String::new(), Vec::new());
    for (demo, number) in [start.clone()]
        .into_iter()
        .chain(start.clone().follow())
        .zip(1..)
    {
        let view = view(&demo.state, lang);
        for line in (verdict_text(&view.verdicts) + &view.evidence.unwrap_or_default())
            .lines()
            .filter(|it| !it.is_empty())
        {
            script += &format!("    {line}\n");
        }
        script += &match demo.hint(lang) {
            Some(hint) => format!("{number:2}. {}\n", hint.text),
            None => format!(" => {}\n", view.takeaway),
        };
        goals.extend(demo.goal(lang).map(|(goal, _)| goal));
    }
    goals.dedup();
    assert!(
        goals == start.state.discoveries(),
        "a discovery is skipped:\n{script}"
    );
    script
}

#[test]
fn the_hints_of_each_figure_follow_its_script() {
    for figure in crate::all() {
        let scripts =
            Lang::ALL.map(|lang| format!("# {}\n{}", (figure.title)(lang), (figure.script)(lang)));
        expect_test::expect_file![format!("../../hints/{}.txt", figure.slug)]
            .assert_eq(&scripts.join("\n"));
    }
}
