//! The event log of the lesson.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::{History, Scene, Session, text as messages};
use tsunagu_model::Step;
use tsunagu_model::volume::World;
use tsunagu_ui::components::{Log, LogLine};
use yew::prelude::*;

/// The number of steps that the log shows. Undo is not limited by this.
const MAX_LOGGED_STEPS: usize = 50;

/// Properties for [`EventLog`].
#[derive(Properties)]
pub(super) struct EventLogProps {
    pub(super) lang: Lang,
    pub(super) session: Rc<Session>,
}

impl PartialEq for EventLogProps {
    fn eq(&self, other: &EventLogProps) -> bool {
        self.lang == other.lang && Rc::ptr_eq(&self.session, &other.session)
    }
}

/// The steps so far, newest first.
#[component]
pub(super) fn EventLog(props: &EventLogProps) -> Html {
    let lines = use_log(&props.session.cluster().history, props.lang);
    html! { <Log lang={props.lang} {lines} /> }
}

/// Returns the log lines, newest first. The last line describes the initial state, unless older
/// steps have been omitted. Each step is formatted only once.
#[hook]
fn use_log(timeline: &History, lang: Lang) -> Vec<LogLine> {
    let world = timeline.now();
    let words = |text| AttrValue::from(messages::in_words_of(Scene::Full, text, lang));
    // The line for the initial state, and the cache of formatted steps. Both are reset when the
    // initial state or the language changes.
    let memo = use_memo((timeline.start().clone(), lang), |(initial_state, lang)| {
        let line = LogLine {
            step: 0,
            text: words(messages::events(
                world,
                &initial_state.initial_events(),
                *lang,
            )),
            outcome: "ok",
        };
        (
            line,
            RefCell::new(VecDeque::<(Step<World>, LogLine)>::new()),
        )
    });
    let (initial_line, cache) = &*memo;
    let mut cache = cache.borrow_mut();

    // Evict the step that has scrolled out of the log, and any that were undone or replaced.
    let past = timeline.past();
    let omitted = past.len().saturating_sub(MAX_LOGGED_STEPS);
    // Steps are numbered from 1, so `omitted` is also the number of the newest omitted step.
    if cache.front().is_some_and(|(_, line)| line.step == omitted) {
        cache.pop_front();
    }
    let steps = || past[omitted..].iter().zip(omitted + 1..);
    let unchanged = steps()
        .zip(&*cache)
        .take_while(|(current, (step, line))| *current == (step, line.step))
        .count();
    cache.truncate(unchanged);

    for (step, number) in steps().skip(unchanged) {
        let line = LogLine {
            step: number,
            text: words(messages::log_line(world, step, lang)),
            outcome: step.slug(),
        };
        cache.push_back((step.clone(), line));
    }
    cache
        .iter()
        .rev()
        .map(|(_, line)| line)
        .chain((omitted == 0).then_some(initial_line))
        .cloned()
        .collect()
}
