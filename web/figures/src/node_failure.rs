//! The `node-failure` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod bars;
mod combinations;
mod fixes;
mod picture;
mod quiz;
mod reducer;
mod settings;
mod tour;

pub use combinations::Combinations;
#[cfg(feature = "testing")]
pub use tour::testing::tour_steps;

use crate::figure::{Figure, FigureProps, Frame, verdict_view};
use fixes::Fixes;
use picture::Picture;
use quiz::Quiz;
use reducer::{Action, Demo};
use settings::{DelaySlider, SettingsPanel};
use tsunagu_lessons::node_failure::text::{self as messages, Hint, Label};
use tsunagu_lessons::node_failure::{self, LessonState};
use tsunagu_ui::components::{Command, Guide};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: node_failure::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <NodeFailure ..props /> },
    validate: |body| LessonState::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure.
#[component]
pub fn NodeFailure(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let LessonState { outage, guess } = demo.state;
    let simulation = &demo.simulation;
    let outcome = demo.outcome();
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let onselect = dispatch.reform(Action::Select);

    let (next, hint) = match guess {
        Some(_) => tour::suggest(&demo).unzip(),
        None => (None, Some(Hint::Guess)),
    };
    let verdict = match guess {
        Some(guess) => messages::verdict(simulation, guess, lang),
        None => messages::quiz_verdict(lang),
    };
    html! {
        <Frame
            figure={FIGURE}
            class="node-failure"
            host={props.clone()}
            code={demo.state.permalink()}
            step={demo.steps()}
            {outcome}
            onhistory={dispatch.reform(Action::History)}
        >
            <div class="time">
                <Quiz {lang} {guess} onguess={dispatch.reform(Action::Guess)} />
                <Picture {lang} simulation={simulation.clone()} is_revealed={guess.is_some()} />
                if guess.is_some() {
                    <DelaySlider {lang} {outage} {next} onselect={&onselect} />
                }
            </div>
            { verdict_view(verdict, outcome != "ok") }
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Hint::Takeaway.text(lang)}
            />
            if guess.is_some() {
                <Fixes {lang} simulation={simulation.clone()} {next} onselect={&onselect} />
                <Command {lang} line={messages::command(outage.fix, &simulation.old_pod)} />
                <SettingsPanel {lang} {outage} {next} {onselect} />
            }
        </Frame>
    }
}
