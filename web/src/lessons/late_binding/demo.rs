//! State and layout shared by the lesson's figures: the click history, the tour and the toolbar.

use crate::figure::{FigureEvent, FigureProps, use_change};
use crate::lessons::history::ClickHistory;
use std::rc::Rc;
use tsunagu_i18n::Tone;
use tsunagu_i18n::late_binding::Captions;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_ui::components::{Guide, Tools, Verdict};
use yew::prelude::*;

/// A click on the picture or the toolbar.
pub(super) enum Click<A> {
    Picture(A),
    Undo,
    Redo,
    Reset,
}

/// The state of a figure.
pub(super) struct Demo<S: Scenario> {
    /// The scenario after the applied clicks.
    pub(super) scenario: S,
    /// The number of clicks since the figure was mounted, including those on the toolbar.
    pub(super) click_count: usize,
    history: ClickHistory<S::Action>,
    /// The goals that the reader has not reached yet. Undo and reset do not affect this list.
    remaining_goals: Vec<S::Goal>,
}

impl<S: Scenario> Demo<S> {
    fn new(history: ClickHistory<S::Action>, goals: &[S::Goal], click_count: usize) -> Self {
        let scenario = S::replay(history.applied());
        let mut remaining_goals = goals.to_vec();
        remaining_goals.retain(|&goal| !scenario.is_at_goal(goal));
        Demo {
            scenario,
            click_count,
            history,
            remaining_goals,
        }
    }

    /// Returns the suggested action, or `None` once the reader has reached every goal.
    pub(super) fn suggestion(&self) -> Option<S::Action> {
        let goal = *self.remaining_goals.first()?;
        Some(self.scenario.action_toward(goal))
    }
}

impl<S: Scenario> Reducible for Demo<S> {
    type Action = Click<S::Action>;

    fn reduce(self: Rc<Self>, click: Self::Action) -> Rc<Self> {
        let mut history = self.history.clone();
        match click {
            Click::Picture(action) => history.push(action),
            Click::Undo => history.undo(),
            Click::Redo => history.redo(),
            Click::Reset => history = Vec::new().into(),
        }
        Rc::new(Demo::new(
            history,
            &self.remaining_goals,
            self.click_count + 1,
        ))
    }
}

/// Holds the state of a figure, starting from its permalink, and reports each step to the host.
#[hook]
pub(super) fn use_demo<S>(props: &FigureProps) -> UseReducerHandle<Demo<S>>
where
    S: Scenario + 'static,
{
    let demo = use_reducer(|| {
        let actions = S::parse_permalink(&props.state).unwrap_or_default();
        Demo::<S>::new(actions.into(), S::GOALS, 0)
    });
    let on_event = props.on_event.clone();
    use_change(
        (demo.history.applied().len(), demo.scenario.outcome_slug()),
        move |&(step, outcome)| {
            on_event.emit(FigureEvent::Step {
                lesson: S::SLUG,
                step,
                outcome,
            })
        },
    );
    demo
}

/// Returns a callback that performs an action.
pub(super) fn on_action<S: Scenario + 'static>(
    demo: &UseReducerHandle<Demo<S>>,
) -> Callback<S::Action> {
    let demo = demo.dispatcher();
    Callback::from(move |action| demo.dispatch(Click::Picture(action)))
}

/// Renders a figure: its title and toolbar, the picture, the verdict and the guide.
pub(super) fn layout<S: Scenario + 'static>(
    props: &FigureProps,
    demo: &UseReducerHandle<Demo<S>>,
    captions: Captions,
    picture: Html,
) -> Html {
    let FigureProps { lang, full, .. } = *props;
    let Captions {
        title,
        verdict,
        hint,
        takeaway,
    } = captions;
    let tool = |click: fn() -> Click<S::Action>| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(click()))
    };
    html! {
        <section
            class={classes!("lesson", "sandbox-figure", S::SLUG)}
            aria-label={title}
            data-lesson={S::SLUG}
            data-outcome={demo.scenario.outcome_slug()}
        >
            <header class="lesson-header">
                <h2>{ title }</h2>
                <Tools
                    {lang}
                    {full}
                    code={S::permalink(demo.history.applied())}
                    onundo={tool(|| Click::Undo)}
                    onredo={tool(|| Click::Redo)}
                    onreset={tool(|| Click::Reset)}
                />
            </header>
            { picture }
            <Verdict
                rejected={verdict.tone == Tone::Danger}
                tone={verdict.tone}
                summary={verdict.summary}
                reason={verdict.reason}
            />
            <Guide {lang} hint={hint.map(AttrValue::from)} {takeaway} />
        </section>
    }
}
