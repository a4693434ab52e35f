//! Explores the states of a figure, and writes a script of what a reader sees by following its
//! hints.
//!
//! The [parent module](super) defines *discovery*, *verdict* and *opening* state.

use super::{Action, Context, Demo, State, View};
use crate::prerender::render;
use std::collections::{HashSet, VecDeque};
use std::hash::Hash;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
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
        self.hint(Lang::En).map(|(action, _)| action)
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

/// Asserts, for each discovery with a hint in `start`, that the suggested control is drawn and
/// outlined, and that following the hints reaches the discovery.
fn assert_hints_reach_discoveries<S: State>(start: &S) {
    const MAX_CLICKS: usize = 12;
    let next_click = |state: &S, goal| match state.hint(goal, Lang::En)?.action {
        Action::Click(click) => Some(click),
        _ => None,
    };
    for (index, goal) in start.discoveries().into_iter().enumerate() {
        let Some(first) = next_click(start, goal).filter(|_| !start.shows(goal)) else {
            continue;
        };
        let route = format!("discovery {index} from {}", start.permalink());
        let body = render(view(start, Some(first), Lang::En).body);
        assert!(body.contains("suggested"), "nothing is outlined: {route}");

        let mut state = start.clone();
        for _ in 0..MAX_CLICKS {
            if !state.shows(goal) {
                let click = next_click(&state, goal);
                state.apply(click.unwrap_or_else(|| panic!("the hints give up: {route}")));
            }
        }
        assert!(state.shows(goal), "the hints loop: {route}");
    }
}

fn assert_link_opens_the_same_verdicts<S: State>(state: &S) {
    let code = state.permalink();
    let linked = permalink::decode(&code).and_then(|link| state.restore(&link.body));
    let verdicts = |state: &S| verdict_text(&view(state, None, Lang::En).verdicts);
    let linked = linked.unwrap_or_else(|error| panic!("{code}: {error}"));
    // This verdict of `volumes` is about the PVC that a setting has replaced, which a link lacks.
    if !verdicts(state).contains("A new setting starts afresh") {
        assert_eq!(verdicts(&linked), verdicts(state), "{code}");
    }
}

/// Asserts that every discovery has a hint in the `opening` state, and checks the hints and the link
/// of each [`reachable`] state.
pub(crate) fn explore<S: State, K: Hash + Eq>(
    opening: S,
    clicks: &[S::Click],
    situation: impl Fn(&S) -> K,
) {
    for (index, goal) in opening.discoveries().into_iter().enumerate() {
        assert!(opening.hint(goal, Lang::En).is_some(), "discovery {index}");
    }
    for state in reachable(opening, clicks, situation) {
        assert_hints_reach_discoveries(&state);
        assert_link_opens_the_same_verdicts(&state);
    }
}

pub(crate) fn view<S: State>(state: &S, next: Option<S::Click>, lang: Lang) -> View {
    state.view(&Context {
        lang,
        next,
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
        assert_link_opens_the_same_verdicts(&demo.state);
        let view = view(&demo.state, None, lang);
        for line in (verdict_text(&view.verdicts) + &view.evidence.unwrap_or_default())
            .lines()
            .filter(|it| !it.is_empty())
        {
            script += &format!("    {line}\n");
        }
        script += &match demo.hint(lang) {
            Some((_, hint)) => format!("{number:2}. {hint}\n"),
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
