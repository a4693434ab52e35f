//! The event log of the lesson.

use std::collections::VecDeque;
use tsunagu_model::volume::{Given, World};
use tsunagu_model::{Step, Timeline};
use tsunagu_ui::components::LogLine;
use tsunagu_words::{Lang, volume as words};
use yew::prelude::*;

/// The number of steps that the log shows. Undo is not limited by this.
const TOLD: usize = 50;

/// Returns the log lines, newest first, ending with the initial state. Each step is formatted only
/// once.
#[hook]
pub(super) fn use_log(timeline: &Timeline<World, Given>, lang: Lang) -> Vec<LogLine> {
    let world = timeline.now();
    let start = use_memo((timeline.start().clone(), lang), |(given, lang)| {
        let line =
            LogLine { step: 0, text: words::events(world, &given.opening(), *lang).into(), outcome: "ok" };
        (line, std::cell::RefCell::new(VecDeque::<(Step<World>, LogLine)>::new()))
    });
    let mut told = start.1.borrow_mut();
    let past = timeline.past();
    let first = past.len().saturating_sub(TOLD);
    if told.front().is_some_and(|(_, line)| line.step == first) {
        told.pop_front();
    }
    let steps = || past[first..].iter().zip(first + 1..);
    let same = steps().zip(&*told).take_while(|(now, (step, line))| *now == (step, line.step)).count();
    told.truncate(same);
    for (step, number) in steps().skip(same) {
        let text = match &step.outcome {
            Ok(events) => words::events(world, events, lang),
            Err(refusal) => words::refusal(world, refusal, lang),
        };
        told.push_back((step.clone(), LogLine { step: number, text: text.into(), outcome: step.slug() }));
    }
    told.iter().rev().map(|(_, line)| line).chain((first == 0).then_some(&start.0)).cloned().collect()
}
