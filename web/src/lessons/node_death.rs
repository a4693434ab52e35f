//! The `node-death` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod combinations;
mod fixes;
mod picture;
mod reducer;

use crate::article::{Article, rules};
use crate::lesson::{Lesson, LessonEvent, LessonProps, use_change};
use combinations::Combinations;
use fixes::Fixes;
use picture::Picture;
use reducer::{Action, Demo, Simulation};
use std::rc::Rc;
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

/// The entry for this lesson in the lesson list.
pub const LESSON: Lesson = Lesson {
    slug: node_death::LESSON,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <NodeDeath ..props /> },
    validate: |body| LessonState::parse_permalink(body).map(|_| ()),
};

/// The article shown below this lesson.
pub const ARTICLE: Article = Article {
    lesson: LESSON,
    thumbnail: include_str!("node_death/thumbnail.svg"),
    question: Listing::AskNodeDeath,
    rules: rules!(&WAIT_RULES, cluster::rule),
    more: |lang| html! { <Combinations {lang} /> },
};

/// The root component of the lesson.
#[component]
pub fn NodeDeath(props: &LessonProps) -> Html {
    let LessonProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::open(&state));
    let saved = demo.saved;
    let simulation = use_memo(saved, Simulation::new);
    let outcome = simulation.slug(&saved);
    use_change((demo.steps(), saved), move |&(step, _)| {
        on_event.emit(LessonEvent::Step {
            lesson: LESSON.slug,
            step,
            outcome,
        })
    });
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let onset = {
        let demo = demo.dispatcher();
        Callback::from(move |saved| demo.dispatch(Action::Set(saved)))
    };
    let onmove = onset.reform(move |event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        let fix_delay = Millis::minutes(slider.value_as_number() as u64);
        LessonState {
            outage: Outage {
                fix_delay,
                ..saved.outage
            },
            ..saved
        }
    });
    let [pod, recovering_pod] = &simulation.names;
    let question = match saved.outage.failure {
        Failure::Power => Label::AskPower,
        Failure::Network => Label::AskNetwork,
    };
    let next = simulation.next(&saved);
    html! {
        <section
            class="lesson node-death"
            aria-label={Label::Title.text(lang)}
            data-lesson={LESSON.slug}
            data-outcome={outcome}
        >
            <header class="top">
                // A non-breaking hyphen keeps names on one line.
                <h2>{ messages::with_pod(question, recovering_pod, lang).replace('-', "\u{2011}") }</h2>
                <Tools
                    {lang}
                    {full}
                    code={saved.permalink()}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <div class="time">
                { guesses(&saved, simulation.correct, &onset, lang) }
                <Picture {lang} outage={saved.outage} trace={saved.guess.map(|_| simulation.trace.clone())} pod={recovering_pod.clone()} />
                if saved.guess.is_some() {
                    <input
                        type="range"
                        data-action="moment"
                        min="0"
                        max={MAX_FIX_DELAY_MINUTES.to_string()}
                        value={saved.fix_delay_minutes().to_string()}
                        aria-label={Label::ActionTime.text(lang)}
                        aria-valuetext={messages::action_time(saved.outage.fix_delay, lang)}
                        oninput={onmove}
                    />
                }
            </div>
            { verdict(&saved, &simulation, lang) }
            if saved.guess.is_some() {
                <Fixes
                    {lang}
                    {saved}
                    simulation={simulation.clone()}
                    next={next.map(|next| next.outage.fix).filter(|&fix| fix != saved.outage.fix)}
                    onselect={onset.clone()}
                />
                <Command {lang} line={messages::command(saved.outage.fix, pod)} />
                { settings(&saved, next, &onset, lang) }
            }
        </section>
    }
}

/// Renders the choices for guessing when the pod recovers.
fn guesses(saved: &LessonState, correct: bool, onset: &Callback<LessonState>, lang: Lang) -> Html {
    const VALUES: [&str; GUESSES.len()] = ["1", "6", "11", "never"];
    let saved = *saved;
    let option = |(index, &minutes): (usize, &Option<u64>)| {
        let mark = match saved.guess {
            Some(guess) if guess == index => {
                if correct {
                    "✓ "
                } else {
                    "✕ "
                }
            }
            _ => "",
        };
        ChoiceOption {
            value: VALUES[index].into(),
            label: format!("{mark}{}", messages::guess(minutes, lang)).into(),
        }
    };
    html! {
        <Choice
            control="guess"
            legend={Label::Guess.text(lang)}
            options={GUESSES.iter().enumerate().map(option).collect::<Vec<_>>()}
            chosen={saved.guess.unwrap_or(GUESSES.len())}
            onchoose={onset.reform(move |guess| LessonState { guess: Some(guess), ..saved })}
        />
    }
}

fn verdict(saved: &LessonState, simulation: &Rc<Simulation>, lang: Lang) -> Html {
    // The node on which the pod finally runs.
    let runs = |series: &Vec<(Millis, bool)>| series.last().is_some_and(|last| last.1);
    let node = if simulation.trace.running.get(1).is_some_and(runs) {
        "node-b"
    } else {
        "node-a"
    };
    let outcome = simulation.outcome(saved);
    let messages::Verdict {
        tone,
        sentence,
        reason,
    } = messages::verdict(
        saved,
        outcome,
        &simulation.trace,
        [&simulation.names[1], node],
        lang,
    );
    html! { <Verdict rejected={saved.guess.is_some() && (outcome.recovery.is_none() || outcome.damage.is_some())} {tone} {sentence} {reason} /> }
}

/// Renders the controls for the workload, volume and kind of failure.
fn settings(
    saved: &LessonState,
    next: Option<LessonState>,
    onset: &Callback<LessonState>,
    lang: Lang,
) -> Html {
    let outage = saved.outage;
    let saved = *saved;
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
        html! {
            <Choice
                {control}
                legend={legend.text(lang)}
                options={options.collect::<Vec<_>>()}
                chosen={selected(&outage)}
                onchoose={onset.reform(move |option| LessonState { outage: set(outage, option), ..saved })}
                next={next.as_ref().map(selected).filter(|&option| option != selected(&outage))}
            />
        }
    };
    let workloads = Workload::ALL.map(|workload| (workload.as_str(), workload.as_str()));
    let volumes = [AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany]
        .map(|mode| (mode.as_str(), mode.as_str()));
    let failures =
        Failure::ALL.map(|failure| (failure.as_str(), messages::failure(failure).text(lang)));
    html! {
        <div class="settings">
            { choice("workload", Label::Workload, &workloads, |outage| outage.workload as usize, |outage, selected| Outage { workload: Workload::ALL[selected], ..outage }) }
            { choice("failure", Label::Failure, &failures, |outage| outage.failure as usize, |outage, selected| Outage { failure: Failure::ALL[selected], ..outage }) }
            { choice("volume", Label::Volume, &volumes, |outage| outage.shared.into(), |outage, selected| Outage { shared: selected == 1, ..outage }) }
        </div>
    }
}
