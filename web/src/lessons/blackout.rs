//! The `blackout` lesson: when one failure domain goes down, do writes still work, which apps stay
//! up, and when does everything recover?

mod hint;
mod impact;
mod losses;
mod plan;
mod reducer;

pub(crate) use reducer::simulate;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, Table, article, rules};
use impact::Impact;
use losses::Losses;
use plan::Plan;
use reducer::{Action, Demo};
use tsunagu_i18n::blackout::{self as messages, Label};
use tsunagu_i18n::{Listing, Tone};
use tsunagu_lessons::blackout::state::{self, LessonState, OutageDuration, UserAction};
use tsunagu_lessons::blackout::{Example, Rule};
use tsunagu_ui::components::{Choice, ChoiceOption, Tools, Verdict};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: state::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Blackout ..props /> },
    validate: |body| LessonState::parse_permalink(body).map(|_| ()),
};

/// The lesson page.
pub const LESSON: Lesson = Lesson {
    slug: FIGURE.slug,
    article: article!("blackout"),
    figures: &[FIGURE],
    thumbnail: include_str!("blackout/thumbnail.svg"),
    question: Listing::BlackoutQuestion,
    rules: rules!(Rule::ALL, messages::rule),
    tables: &[Table {
        name: "details",
        view: |lang| html! { <Losses {lang} /> },
    }],
};

/// The root component of the figure.
#[component]
pub fn Blackout(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    use_change(
        (demo.clicks().len(), demo.outcome(), demo.permalink()),
        move |&(step, outcome, _)| {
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
    let on_click = {
        let demo = demo.dispatcher();
        Callback::from(move |click| demo.dispatch(Action::Click(click)))
    };

    let scenario = demo.scenario();
    let next = hint::suggest(&demo);
    let suggested_domain = match next {
        Some(UserAction::ToggleFailure(name)) => Some(name),
        _ => None,
    };
    let suggested_example = match next {
        Some(UserAction::SelectExample(example)) => Some(example as usize),
        _ => None,
    };
    let suggested_duration = match next {
        Some(UserAction::SetDuration(duration)) => Some(duration as usize),
        _ => None,
    };

    let examples = [Label::TwoSites, Label::ThreeSites]
        .into_iter()
        .zip(Example::ALL);
    let examples = examples.map(|(label, option)| ChoiceOption {
        value: option.as_str().into(),
        label: label.text(lang).into(),
    });
    let durations = [Label::OneMinute, Label::FifteenMinutes, Label::Permanent]
        .into_iter()
        .zip(OutageDuration::ALL);
    let durations = durations.map(|(label, option)| ChoiceOption {
        value: option.as_str().into(),
        label: label.text(lang).into(),
    });
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = match demo.report() {
        Some(report) => messages::verdict(demo.layout(), report, lang),
        None => messages::initial_verdict(suggested_domain.unwrap_or("site-a"), lang),
    };
    let on_example = on_click.reform(|index: usize| UserAction::SelectExample(Example::ALL[index]));
    let on_duration =
        on_click.reform(|index: usize| UserAction::SetDuration(OutageDuration::ALL[index]));
    html! {
        <section
            class="lesson blackout"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={demo.outcome()}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={demo.permalink()}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <div class="settings">
                <Choice
                    control="example"
                    legend={Label::Examples.text(lang)}
                    options={examples.collect::<Vec<_>>()}
                    chosen={scenario.example as usize}
                    next={suggested_example}
                    onchoose={on_example}
                />
                <span class="duration-label" aria-hidden="true">{ Label::Duration.text(lang) }</span>
                <Choice
                    control="duration"
                    legend={Label::Duration.text(lang)}
                    options={durations.collect::<Vec<_>>()}
                    chosen={scenario.duration as usize}
                    next={suggested_duration}
                    onchoose={on_duration}
                />
            </div>
            <Plan
                {lang}
                demo={demo.clone()}
                next={suggested_domain}
                ontoggle={on_click.reform(UserAction::ToggleFailure)}
            />
            <Impact {lang} demo={demo.clone()} />
            <Verdict rejected={tone == Tone::Danger} {tone} {summary} {reason} />
        </section>
    }
}
