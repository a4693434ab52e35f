//! The `rollout` lesson: a rolling update that deadlocks on a ReadWriteOnce volume, and its fixes.

pub mod comparison;
mod picture;
mod reducer;
mod timeline;
mod tour;

#[cfg(feature = "testing")]
pub use tour::testing::tour_steps;

use crate::figure::{Figure, FigureProps, Frame, verdict_view};
use reducer::{Action, Demo};
use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::text::{self as messages, Hint, Label};
use tsunagu_lessons::rollout::{self, LessonState, ObjectNames, Setup};
use tsunagu_printer::multi_attach_message;
use tsunagu_ui::components::{Choice, ChoiceOption, Guide};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: rollout::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Rollout ..props /> },
    validate: |body| LessonState::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure.
#[component]
pub fn Rollout(props: &FigureProps) -> Html {
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    view(&demo, &dispatch, props)
}

/// Properties for [`Deadlock`].
#[derive(Clone, PartialEq, Properties)]
pub struct DeadlockProps {
    /// The display language.
    pub lang: Lang,
    /// The names of the Deployment and its PVC. They are read only on mount.
    pub names: ObjectNames,
}

/// A variant of the figure that uses the names of the reader's own Deployment and PVC, and starts
/// in the deadlocked state. It has no permalink, because a permalink cannot hold custom names.
#[component]
pub fn Deadlock(DeadlockProps { lang, names }: &DeadlockProps) -> Html {
    let demo = use_reducer(|| Demo::from_deadlock(names.clone()));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let host = yew::props!(FigureProps {
        lang: *lang,
        full: false
    });
    view(&demo, &dispatch, &host)
}

fn view(demo: &Demo, dispatch: &Callback<Action>, host: &FigureProps) -> Html {
    let lang = host.lang;
    let (next, hint) = tour::suggest(demo).unzip();
    let controls = Controls {
        next,
        dispatch: dispatch.clone(),
        lang,
    };
    html! {
        <Frame
            figure={FIGURE}
            class="rollout"
            host={host.clone()}
            code={demo.state().permalink()}
            step={demo.step_count()}
            outcome={demo.frame().outcome()}
            onhistory={dispatch.reform(Action::History)}
        >
            { setup_choice(demo.state().scenario.setup, &controls) }
            { picture::view(demo, &controls) }
            { timeline::view(demo, &controls) }
            <div class="status">
                { verdict(demo, lang) }
                if let Some(message) = multi_attach_warning(demo.frame()) {
                    <p class="event" data-role="event" lang="en">{ message }</p>
                }
            </div>
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Hint::Takeaway.text(lang)}
            />
        </Frame>
    }
}

/// The context that each part of the figure needs to render its controls.
struct Controls {
    /// The action to highlight as the suggestion.
    next: Option<Action>,
    dispatch: Callback<Action>,
    lang: Lang,
}

fn setup_choice(current: Setup, controls: &Controls) -> Html {
    let options = Setup::ALL.map(|setup| ChoiceOption {
        value: setup.as_str().into(),
        label: messages::setup(setup, controls.lang).into(),
    });
    let next = Setup::ALL
        .into_iter()
        .position(|setup| controls.next == Some(Action::Choose(setup)));
    html! {
        <Choice
            control="setup"
            legend={Label::Setup.text(controls.lang)}
            options={options.to_vec()}
            chosen={current as usize}
            onchoose={controls.dispatch.reform(|index: usize| Action::Choose(Setup::ALL[index]))}
            suggested={next}
        />
    }
}

fn verdict(demo: &Demo, lang: Lang) -> Html {
    let scenario = demo.state().scenario;
    let mut verdict = messages::verdict(scenario, &demo.run, demo.frame(), lang);
    if demo.was_replayed {
        verdict.summary = messages::replayed(scenario.setup, &verdict.summary, lang);
    }
    verdict_view(verdict, demo.frame().is_deadlocked)
}

/// Returns the new pod's Multi-Attach event as `kubectl describe pod` prints it, if any.
fn multi_attach_warning(frame: &rollout::Frame) -> Option<String> {
    let event = frame.multi_attach.as_ref()?;
    Some(multi_attach_message(&frame.world, event))
}
