//! The `node-death` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod combinations;
mod fixes;
mod picture;
mod reducer;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, Table, article, rules};
use combinations::Combinations;
use fixes::Fixes;
use picture::Picture;
use reducer::{Action, Demo, Simulation};
use tsunagu_i18n::node_death::{self as messages, Label};
use tsunagu_i18n::{Lang, Listing, cluster};
use tsunagu_lessons::node_death::history::WAIT_RULES;
use tsunagu_lessons::node_death::{self, GUESSES, LessonState, MAX_FIX_DELAY_MINUTES};
use tsunagu_model::cluster::examples::{Failure, Outage, Workload};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::{Choice, ChoiceOption, Command, Tools, Verdict};
use web_sys::HtmlInputElement;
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
        name: "details",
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
    let state = demo.state;
    let simulation = use_memo(state, Simulation::new);
    let outcome = simulation.outcome_slug(&state);
    use_change((demo.steps(), state), move |&(step, _)| {
        on_event.emit(FigureEvent::Step {
            lesson: FIGURE.slug,
            step,
            outcome,
        })
    });
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let on_change = {
        let demo = demo.dispatcher();
        Callback::from(move |state| demo.dispatch(Action::Set(state)))
    };
    let on_slide = on_change.reform(move |event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        let fix_delay = Millis::minutes(slider.value_as_number() as u64);
        LessonState {
            outage: Outage {
                fix_delay,
                ..state.outage
            },
            ..state
        }
    });

    let question = match state.outage.failure {
        Failure::Power => Label::PowerQuestion,
        Failure::Network => Label::NetworkQuestion,
    };
    // A non-breaking hyphen keeps names on one line.
    let heading =
        messages::with_pod(question, &simulation.replacement, lang).replace('-', "\u{2011}");
    let next = simulation.suggestion(&state);
    html! {
        <section
            class="lesson node-death"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={outcome}
        >
            <header class="lesson-header">
                <h2>{ heading }</h2>
                <Tools
                    {lang}
                    {full}
                    code={state.permalink()}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <div class="time">
                { guesses(&state, simulation.guess_is_correct, &on_change, lang) }
                <Picture
                    {lang}
                    outage={state.outage}
                    trace={state.guess.map(|_| simulation.trace.clone())}
                    pod={simulation.replacement.clone()}
                />
                if state.guess.is_some() {
                    <input
                        type="range"
                        data-action="fix-time"
                        min="0"
                        max={MAX_FIX_DELAY_MINUTES.to_string()}
                        value={state.fix_delay_minutes().to_string()}
                        aria-label={Label::ActionTime.text(lang)}
                        aria-valuetext={messages::action_time(state.outage.fix_delay, lang)}
                        oninput={on_slide}
                    />
                }
            </div>
            { verdict(&state, &simulation, lang) }
            if state.guess.is_some() {
                <Fixes
                    {lang}
                    {state}
                    simulation={simulation.clone()}
                    next={next.map(|next| next.outage.fix).filter(|&fix| fix != state.outage.fix)}
                    onselect={on_change.clone()}
                />
                <Command {lang} line={messages::command(state.outage.fix, &simulation.pod)} />
                { settings(&state, next, &on_change, lang) }
            }
        </section>
    }
}

/// Renders the choices for guessing when the pod recovers.
fn guesses(
    state: &LessonState,
    correct: bool,
    on_change: &Callback<LessonState>,
    lang: Lang,
) -> Html {
    const VALUES: [&str; GUESSES.len()] = ["1", "6", "11", "never"];
    let state = *state;
    let option = |(index, &minutes): (usize, &Option<u64>)| {
        let mark = match (state.guess == Some(index), correct) {
            (false, _) => "",
            (true, true) => "✓ ",
            (true, false) => "✕ ",
        };
        ChoiceOption {
            value: VALUES[index].into(),
            label: format!("{mark}{}", messages::guess_label(minutes, lang)).into(),
        }
    };
    html! {
        <Choice
            control="guess"
            legend={Label::Guess.text(lang)}
            options={GUESSES.iter().enumerate().map(option).collect::<Vec<_>>()}
            chosen={state.guess.unwrap_or(GUESSES.len())}
            onchoose={on_change.reform(move |guess| LessonState { guess: Some(guess), ..state })}
        />
    }
}

fn verdict(state: &LessonState, simulation: &Simulation, lang: Lang) -> Html {
    // The node on which the pod finally runs.
    let ends_running = |series: &Vec<(Millis, bool)>| matches!(series.last(), Some((_, true)));
    let node = if simulation.trace.running.get(1).is_some_and(ends_running) {
        "node-b"
    } else {
        "node-a"
    };
    let outcome = simulation.outcome(state);
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = messages::verdict(
        state,
        outcome,
        &simulation.trace,
        &simulation.replacement,
        node,
        lang,
    );
    let failed = outcome.recovery.is_none() || outcome.damage.is_some();
    html! { <Verdict rejected={state.guess.is_some() && failed} {tone} {summary} {reason} /> }
}

/// Renders the controls for the workload, volume and kind of failure.
fn settings(
    state: &LessonState,
    next: Option<LessonState>,
    on_change: &Callback<LessonState>,
    lang: Lang,
) -> Html {
    let outage = state.outage;
    let state = *state;
    let next = next.map(|next| next.outage);
    let choice = |control,
                  legend: Label,
                  options: &[(&'static str, &'static str)],
                  selected: fn(&Outage) -> usize,
                  set: fn(Outage, usize) -> Outage| {
        let options = options.iter().map(|&(value, label)| ChoiceOption {
            value: value.into(),
            label: label.into(),
        });
        let onchoose = on_change.reform(move |option| LessonState {
            outage: set(outage, option),
            ..state
        });
        html! {
            <Choice
                {control}
                legend={legend.text(lang)}
                options={options.collect::<Vec<_>>()}
                chosen={selected(&outage)}
                {onchoose}
                next={next.as_ref().map(selected).filter(|&option| option != selected(&outage))}
            />
        }
    };
    let workloads = Workload::ALL.map(|workload| (workload.as_str(), workload.as_str()));
    let volumes = [AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany]
        .map(|mode| (mode.as_str(), mode.as_str()));
    let failures = Failure::ALL.map(|failure| {
        (
            failure.as_str(),
            messages::failure_label(failure).text(lang),
        )
    });
    let workload = choice(
        "workload",
        Label::Workload,
        &workloads,
        |outage| outage.workload as usize,
        |outage, index| Outage {
            workload: Workload::ALL[index],
            ..outage
        },
    );
    let failure = choice(
        "failure",
        Label::Failure,
        &failures,
        |outage| outage.failure as usize,
        |outage, index| Outage {
            failure: Failure::ALL[index],
            ..outage
        },
    );
    let volume = choice(
        "volume",
        Label::Volume,
        &volumes,
        |outage| outage.shared.into(),
        |outage, index| Outage {
            shared: index == 1,
            ..outage
        },
    );
    html! { <div class="settings">{ workload }{ failure }{ volume }</div> }
}
