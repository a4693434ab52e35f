//! The `node-death` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod bars;
mod combinations;
mod fixes;
mod picture;
mod quiz;
mod reducer;
mod settings;
mod tour;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, Table, article, rules};
use combinations::Combinations;
use fixes::Fixes;
use picture::Picture;
use quiz::Quiz;
use reducer::{Action, Demo};
use settings::{DelaySlider, SettingsPanel};
use tsunagu_i18n::node_death::{self as messages, Hint, Label};
use tsunagu_i18n::{Listing, cluster};
use tsunagu_lessons::node_death::trace::WAIT_RULES;
use tsunagu_lessons::node_death::{self, LessonState};
use tsunagu_ui::components::{Command, Guide, Tools, Verdict};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: node_death::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <NodeDeath ..props /> },
    validate: |body| LessonState::parse_permalink(body).map(|_| ()),
};

/// The lesson page.
pub const LESSON: Lesson = Lesson {
    slug: FIGURE.slug,
    article: article!("node-death"),
    figures: &[FIGURE],
    thumbnail: include_str!("node_death/thumbnail.svg"),
    question: Listing::NodeDeathQuestion,
    rules: rules!(&WAIT_RULES, cluster::rule),
    tables: &[Table {
        name: "combinations",
        view: |lang| html! { <Combinations {lang} /> },
    }],
};

/// The root component of the figure.
#[component]
pub fn NodeDeath(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state: body,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&body));
    let LessonState { outage, guess } = demo.state;
    let simulation = &demo.simulation;
    let outcome = demo.outcome();
    use_change((demo.steps(), demo.state), move |&(step, _)| {
        on_event.emit(FigureEvent::Step {
            lesson: FIGURE.slug,
            step,
            outcome,
        })
    });
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let onselect = dispatch.reform(Action::Select);

    let (next, hint) = match guess {
        Some(_) => tour::suggest(&demo).unzip(),
        None => (None, Some(Hint::Guess)),
    };
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = match guess {
        Some(guess) => messages::verdict(simulation, guess, lang),
        None => messages::quiz_verdict(lang),
    };
    html! {
        <section
            class="lesson node-death"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={outcome}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={demo.state.permalink()}
                    onundo={dispatch.reform(|()| Action::Undo)}
                    onredo={dispatch.reform(|()| Action::Redo)}
                    onreset={dispatch.reform(|()| Action::Reset)}
                />
            </header>
            <div class="time">
                <Quiz {lang} {guess} onguess={dispatch.reform(Action::Guess)} />
                <Picture {lang} simulation={simulation.clone()} is_revealed={guess.is_some()} />
                if guess.is_some() {
                    <DelaySlider {lang} {outage} {next} onselect={&onselect} />
                }
            </div>
            <Verdict rejected={outcome != "ok"} {tone} {summary} {reason} />
            <Guide
                {lang}
                hint={hint.map(|hint| AttrValue::from(hint.text(lang)))}
                takeaway={Hint::Takeaway.text(lang)}
            />
            if guess.is_some() {
                <Fixes {lang} simulation={simulation.clone()} {next} onselect={&onselect} />
                <Command {lang} line={messages::command(outage.fix, &simulation.old_pod)} />
                <SettingsPanel {lang} {outage} {next} {onselect} />
            }
        </section>
    }
}
