//! Visits the states that a reader can reach in each figure, and checks in each that:
//!
//! - every sentence of the verdict and the hint is [true](tsunagu_lessons::truth),
//! - there is a hint or the takeaway, and the hints lead to the takeaway,
//! - a suggested control of the figure's own is outlined, and is not chosen already,
//! - the link opens the same verdict.
//!
//! A search visits every [situation](Explorable::situation). Seeded random walks then add what the
//! search leaves out: long histories, undo, and clicks during playback.
//!
//! `TSUNAGU_FIGURES=a,b` selects the figures, and `TSUNAGU_SEED` changes the walks.

mod report;

pub(crate) use report::Report;

use super::hint::SharedHint;
use super::testing::{verdict_text, view};
use super::{Action, Clock, Demo, Hint, Playback, State, Tool};
use crate::prerender::render;
use fastrand::Rng;
use std::collections::{HashSet, VecDeque};
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::{self, Moment};
use tsunagu_lessons::truth::{Check, Suggestion};
use yew::prelude::*;

const WALKS: usize = 20;
const WALKS_IN_FULL_RUN: usize = 500;
const STEPS_PER_WALK: usize = 20;
/// More hints in a row than this are a loop.
const MAX_HINTS: usize = 40;

/// What the exploration needs to know about a figure.
pub(crate) trait Explorable: State<Click: Debug> {
    /// Returns the clicks that the reader can make while the figure shows this position of its clock.
    fn clicks(&self, clock: Option<&Clock>) -> Vec<Self::Click>;

    /// Returns what determines the hints and the effect of each click, without names and history.
    /// A figure with too many states to visit makes it coarser.
    fn situation(&self) -> impl Hash;

    /// Evaluates the sentences of the verdict at this position of the clock.
    fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check>;

    /// Evaluates one of the figure's own hints, whose action leads to `after`. See [`Hint::check`].
    fn check_hint(&self, hint: &Hint<Self::Click>, after: &Self) -> Option<Check>;

    /// Returns whether the reader has solved the figure's puzzle, by any route.
    fn is_solved(&self) -> bool {
        false
    }

    /// Returns whether a link to this state has all that its verdict is about.
    fn has_verdict_in_link(&self) -> bool {
        true
    }

    /// Returns states to which only a link leads, or more clicks than the search makes.
    fn other_starts(&self) -> Vec<Self> {
        Vec::new()
    }
}

impl<C> Hint<C> {
    /// Evaluates the hint, or returns `None` if its text is not from the table `T`.
    pub(crate) fn check<T: Suggestion<S>, S>(&self, before: &S, after: &S) -> Option<Check> {
        let key = *self.key.downcast_ref::<T>()?;
        Some(Check::new(key, key.is_true(before, after)))
    }
}

/// Explores a figure from its opening state.
pub(crate) fn explore<S: Explorable>(opening: S) -> Report {
    let mut explorer = Explorer {
        opening: Rc::new(opening),
        report: Report::default(),
        leads_to_takeaway: HashSet::new(),
        outlined: HashSet::new(),
    };
    explorer.search();
    let walks = if tsunagu_tests::is_full_run() {
        WALKS_IN_FULL_RUN
    } else {
        WALKS
    };
    let seed = std::env::var("TSUNAGU_SEED").map_or(1, |it| it.parse().expect("a number"));
    let mut rng = Rng::with_seed(seed);
    (0..walks).for_each(|_| explorer.walk(&mut rng));
    explorer.report
}

struct Explorer<S> {
    opening: Rc<S>,
    report: Report,
    /// The situations, each with the reader's discoveries, from which the hints were followed.
    leads_to_takeaway: HashSet<u64>,
    /// The situations, each with a suggested click, that were rendered.
    outlined: HashSet<u64>,
}

impl<S: Explorable> Explorer<S> {
    fn open(&self, state: &S, found: u32) -> Rc<Demo<S>> {
        Rc::new(Demo::in_state(self.opening.clone(), state.clone(), found))
    }

    /// Makes every click in every situation.
    fn search(&mut self) {
        let mut queue = VecDeque::from(self.opening.other_starts());
        queue.push_front(S::clone(&self.opening));
        let mut situations: HashSet<_> = queue.iter().map(|it| hash(it.situation())).collect();
        let mut arrivals = HashSet::new();
        while let Some(state) = queue.pop_front() {
            self.visit(&state);
            let before = hash(state.situation());
            for click in state.clicks(state.clock().as_ref()) {
                let (mut next, name) = (state.clone(), format!("{click:?}"));
                next.apply(click);
                let after = hash(next.situation());
                // A verdict also depends on the last click, and on whether that had an effect.
                let is_new_arrival = arrivals.insert((after, name, before == after));
                if situations.insert(after) {
                    queue.push_back(next);
                } else if is_new_arrival {
                    let demo = self.open(&next, 0);
                    self.check_verdict(&demo);
                    self.check_link(&demo);
                }
            }
        }
        self.report.finish_search(situations.len());
    }

    /// Checks a state and each event of its playback.
    fn visit(&mut self, state: &S) {
        let demo = self.open(state, 0);
        self.check_verdict(&demo);
        self.check_link(&demo);
        for event in 0..demo.clock.as_ref().map_or(0, |it| it.last_event() + 1) {
            let paused = Demo::clone(&demo).paused_at(Some(Moment { event, offset: 0 }));
            self.check_verdict(&paused);
            self.check_hint(&Rc::new(paused));
        }
        // Discoveries outlast Undo and a reload, so the reader may bring them to any state. The
        // hint for each discovery is reached by bringing all the others.
        let count = state.discoveries().len();
        let all_but = |bit: usize| ((1 << count) - 1) & !(1 << bit);
        for found in (0..count).map(all_but).chain([0]) {
            self.follow_hints(self.open(state, found));
        }
    }

    /// Uses random controls, and then follows the hints.
    fn walk(&mut self, rng: &mut Rng) {
        let mut demo = self.open(&self.opening, 0);
        for _ in 0..rng.usize(1..=STEPS_PER_WALK) {
            let action = random_action(&demo, rng);
            let starts = matches!(action, Action::Click(_)) && (S::IS_LIVE || rng.bool());
            demo = demo.reduce(action);
            if starts {
                demo = demo.reduce(Action::Playback(Playback::Start));
            }
            self.check_verdict(&demo);
            self.check_hint(&demo);
        }
        self.leads_to_takeaway.clear();
        self.follow_hints(demo);
    }

    fn follow_hints(&mut self, start: Rc<Demo<S>>) {
        let (mut demo, mut route) = (start.clone(), Vec::new());
        for _ in 0..MAX_HINTS {
            if demo.is_playing {
                demo = demo.reduce(Action::Playback(Playback::Advance(u32::MAX / 2)));
            }
            let key = hash((demo.state.situation(), demo.found));
            if demo.shows_takeaway() || self.leads_to_takeaway.contains(&key) {
                return self.leads_to_takeaway.extend(route);
            }
            route.push(key);
            let Some(next) = self.check_hint(&demo) else {
                return;
            };
            demo = next;
        }
        self.report
            .require(false, "the hints end in the takeaway", &start);
    }

    fn check_verdict(&mut self, demo: &Demo<S>) {
        let checks = demo.state.check_verdict(demo.clock.as_ref());
        checks
            .into_iter()
            .for_each(|check| self.report.record(check, demo));
        let is_acknowledged = demo.is_complete() || !demo.state.is_solved();
        (self.report).require(is_acknowledged, "a solution gets the takeaway", demo);
    }

    /// Checks the hint, and returns the figure after following it.
    fn check_hint(&mut self, demo: &Rc<Demo<S>>) -> Option<Rc<Demo<S>>> {
        let hint = demo.hint(Lang::En);
        let has_guidance = hint.is_some() || demo.shows_takeaway() || demo.is_playing;
        (self.report).require(has_guidance, "there is a hint or the takeaway", demo);
        let hint = hint?;
        let after = demo.clone().reduce(hint.action.clone());
        let check = match hint.key.downcast_ref::<SharedHint>() {
            Some(&key) => Check::new(key, position(demo) != position(&after)),
            None => (demo.state.check_hint(&hint, &after.state)).expect("the hint has a condition"),
        };
        self.report.record(check, demo);
        if let Action::Click(click) = hint.action
            && (self.outlined).insert(hash((demo.state.situation(), format!("{click:?}"))))
        {
            let is_offered = is_offered(demo, click);
            (self.report).require(is_offered, "the control is outlined and not chosen", demo);
        }
        Some(after)
    }

    fn check_link(&mut self, demo: &Demo<S>) {
        let linked = permalink::decode(&demo.code).and_then(|link| demo.state.restore(&link.body));
        let verdicts = |state: &S| verdict_text(&view(state, Lang::En).verdicts);
        let is_same = linked.is_ok_and(|linked| {
            !demo.state.has_verdict_in_link() || verdicts(&linked) == verdicts(&demo.state)
        });
        (self.report).require(is_same, "the link opens the same verdict", demo);
    }
}

fn random_action<S: Explorable>(demo: &Demo<S>, rng: &mut Rng) -> Action<S::Click> {
    let has_clock = demo.clock.is_some();
    let action = match rng.u8(..20) {
        0 => Some(Action::Tool(Tool::Reset)),
        1 if !S::IS_LIVE => Some(Action::Tool(Tool::Undo)),
        2 if !S::IS_LIVE => Some(Action::Tool(Tool::Redo)),
        3..5 => demo.suggestion(),
        5 if demo.is_playing => Some(Action::Playback(Playback::Pause)),
        5 if has_clock => Some(Action::Playback(Playback::Play)),
        6..9 if has_clock && !S::IS_LIVE => Some(Action::Playback(Playback::Next)),
        6..12 if demo.is_playing => Some(Action::Playback(Playback::Advance(rng.u32(1..5_000)))),
        _ => None,
    };
    let click = rng.choice(demo.state.clicks(demo.clock.as_ref()));
    (action.or(click.map(Action::Click))).unwrap_or(Action::Tool(Tool::Reset))
}

/// Returns all that a hint may change without changing the discoveries.
fn position<S: Explorable>(demo: &Demo<S>) -> (u64, Option<Clock>, bool) {
    (
        hash(demo.state.situation()),
        demo.clock.clone(),
        demo.is_playing,
    )
}

/// Returns whether the figure outlines a control for a click, and that is not selected already.
fn is_offered<S: State>(demo: &Demo<S>, click: S::Click) -> bool {
    let html = render(demo.view(Some(click)).body);
    let mut tags = html.split('<').skip_while(|tag| !tag.contains("suggested"));
    tags.next().is_some_and(|control| {
        let is_checked_option = control.starts_with("label")
            && tags.next().is_some_and(|input| input.contains(" checked"));
        !is_checked_option && !control.contains(r#"aria-pressed="true""#)
    })
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

#[test]
fn every_sentence_is_true_and_the_hints_end_in_the_takeaway() {
    let selected = std::env::var("TSUNAGU_FIGURES").ok();
    let is_selected =
        |slug| (selected.as_ref()).is_none_or(|it| it.split(',').any(|it| it == slug));
    let figures = Vec::from_iter(crate::all().filter(|figure| is_selected(figure.slug)));
    assert!(!figures.is_empty(), "no figure is selected");
    let reports = std::thread::scope(|scope| {
        let threads = Vec::from_iter(figures.iter().map(|figure| scope.spawn(figure.explore)));
        Vec::from_iter(
            threads
                .into_iter()
                .map(|it| it.join().expect("no figure panics")),
        )
    });
    for (figure, report) in figures.iter().zip(&reports) {
        println!("{}: {report}", figure.slug);
    }
    assert!(reports.iter().all(Report::is_clean), "see the faults above");
    // A search that has stopped reaching some states would otherwise still pass.
    if selected.is_none() {
        let lines = figures
            .iter()
            .zip(&reports)
            .map(|(figure, it)| format!("{}: {it}\n", figure.slug));
        expect_test::expect_file!["exploration/coverage.txt"].assert_eq(&String::from_iter(lines));
    }
}
