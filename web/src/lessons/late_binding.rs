//! The late-binding lesson: a volume is mounted into a running pod, and must be unmounted before
//! the pod terminates.

mod frame;
mod notes;
mod reducer;
mod volume;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, Table, article, rules};
use frame::Frame;
use notes::Notes;
use reducer::{Action, Demo};
use std::rc::Rc;
use tsunagu_i18n::Listing;
use tsunagu_i18n::sandbox::{self as messages, Label};
use tsunagu_lessons::late_binding::{self, GuideStep, Outcome, Variation};
use tsunagu_model::sandbox::Rule;
use tsunagu_ui::components::{Button, Icon, Shape, Tools, Verdict};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: late_binding::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <LateBinding ..props /> },
    validate: |body| Variation::parse_permalink(body).map(|_| ()),
};

/// The lesson page.
pub const LESSON: Lesson = Lesson {
    slug: FIGURE.slug,
    article: article!("late-binding"),
    figures: &[FIGURE],
    thumbnail: include_str!("late_binding/thumbnail.svg"),
    question: Listing::LateBindingQuestion,
    rules: rules!(Rule::ALL, messages::rule),
    tables: &[Table {
        name: "details",
        view: |lang| html! { <Notes {lang} /> },
    }],
};

/// The root component of the figure.
#[component]
pub fn LateBinding(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    let outcome = demo.run().outcome();
    use_change(
        (demo.timeline.past().len(), outcome.as_str()),
        move |&(step, outcome)| {
            on_event.emit(FigureEvent::Step {
                lesson: FIGURE.slug,
                step,
                outcome,
            })
        },
    );
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let run = Rc::new(demo.run().clone());
    let next = demo.suggestion();
    let steps = GuideStep::ALL.map(|step| {
        let variation = Variation::Skipped(step);
        let enabled = run.variation != variation;
        html! {
            <Button
                action={step.as_str()}
                pressed={enabled}
                next={next == Some(variation)}
                onclick={dispatch(Action::Toggle(variation))}
            >
                <Icon shape={if enabled { Shape::Check } else { Shape::Cross }} />
                { messages::step(step, lang) }
            </Button>
        }
    });
    let next_session =
        html! { <span class="next-session">{ Label::NextSession.text(lang) }</span> };
    let tsunagu_i18n::volume::Verdict {
        tone,
        summary,
        reason,
    } = messages::outcome(&run, next, lang);
    let frames = steps
        .into_iter()
        .chain([next_session])
        .enumerate()
        .map(|(index, step)| {
            html! { <Frame key={index} {lang} run={run.clone()} {index}>{ step }</Frame> }
        });
    html! {
        <section
            class="lesson late-binding"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={outcome.as_str()}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={run.variation.permalink()}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            // The events, as a diagram and as text. Screen readers announce only the verdict.
            <div
                class="story"
                data-role="log"
                role="log"
                aria-live="off"
                aria-label={tsunagu_i18n::Label::Log.text(lang)}
            >
                <ol class="frames" aria-label={Label::Steps.text(lang)}>
                    { for frames }
                </ol>
                <Button
                    action="drain"
                    pressed={run.variation == Variation::Drained}
                    next={next == Some(Variation::Drained)}
                    onclick={dispatch(Action::Toggle(Variation::Drained))}
                >
                    { Label::Drain.text(lang) }
                </Button>
            </div>
            <Verdict rejected={outcome != Outcome::FilesKept} {tone} {summary} {reason} />
        </section>
    }
}
