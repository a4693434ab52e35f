//! The `rollout` lesson: a rolling update that deadlocks on a ReadWriteOnce volume, and its fixes.

pub mod comparison;
mod picture;
mod timeline;
mod tour;

use crate::figure::{
    Action, Context, Figure, FigureProps, Scrubber, State, Suggestion, View, figure, frame,
    verdict_view,
};
use std::rc::Rc;
use tour::Goal;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::rollout::text::{self as messages, Hint, Label};
use tsunagu_lessons::rollout::{
    self, Frame, LessonState, ObjectNames, Run, Scenario, Setup, Target,
};
use tsunagu_model::time::TimingCase;
use tsunagu_printer::multi_attach_message;
use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    rollout::SLUG,
    Label::Title,
    Rollout::new(None, Scenario::default())
);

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
    let names = names.clone();
    let opening = Callback::from(move |()| Rollout::deadlocked(names.clone()));
    let host = yew::props!(FigureProps {
        lang: *lang,
        full: false
    });
    frame(rollout::SLUG, Label::Title.text(*lang), opening, host)
}

/// The use of a control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Click {
    /// Runs the update with the new pod on this node.
    Schedule(Target),
    /// Changes the setup, and replays the update if there was one.
    Choose(Setup),
    /// Shows the frame with this index.
    Seek(usize),
}

/// The reader's choices, and the simulated update that they lead to.
#[derive(Clone)]
struct Rollout {
    /// The object names from the reader's own input, or `None` to use the lesson's example names.
    names: Option<ObjectNames>,
    choices: LessonState,
    run: Rc<Run>,
    /// Whether the last click replayed the update under another setup.
    was_replayed: bool,
}

impl Rollout {
    /// Simulates a scenario and shows its final frame.
    fn new(names: Option<ObjectNames>, scenario: Scenario) -> Rollout {
        let run =
            scenario.simulate_with_names(names.clone().unwrap_or_default(), TimingCase::Typical);
        let frame = run.frames().len() - 1;
        Rollout {
            names,
            choices: LessonState { scenario, frame },
            run: Rc::new(run),
            was_replayed: false,
        }
    }

    fn deadlocked(names: ObjectNames) -> Rollout {
        Rollout::new(
            Some(names),
            Scenario::new(Setup::Default, Target::OtherNode),
        )
    }

    /// Returns the frame that the picture shows.
    fn frame(&self) -> &Frame {
        &self.run.frames()[self.choices.frame]
    }

    /// Returns the label of the volume: the reader's PVC if there is one, or else the PV.
    fn volume_label(&self) -> &str {
        match &self.names {
            Some(names) => names.claim.as_str(),
            None => self.frame().volume_name(),
        }
    }

    fn verdict(&self, lang: Lang) -> Html {
        let (scenario, frame) = (self.choices.scenario, self.frame());
        let mut verdict = messages::verdict(scenario, &self.run, frame, lang);
        if self.was_replayed {
            verdict.summary = messages::replayed(scenario.setup, &verdict.summary, lang);
        }
        // The event is printed as by `kubectl describe pod`.
        let event = frame.multi_attach.as_ref();
        html! {
            <div class="status">
                { verdict_view(verdict, frame.is_deadlocked) }
                if let Some(message) = event.map(|event| multi_attach_message(&frame.world, event)) {
                    <p class="event" data-role="event" lang="en">{ message }</p>
                }
            </div>
        }
    }
}

impl State for Rollout {
    type Click = Click;
    type Goal = Goal;

    fn permalink(&self) -> String {
        self.choices.permalink()
    }

    fn restore(&self, body: &str) -> Result<Rollout, LinkError> {
        let choices = LessonState::parse_permalink(body)?;
        let last = Rollout::new(self.names.clone(), choices.scenario);
        Ok(Rollout { choices, ..last })
    }

    fn apply(&mut self, click: Click) {
        let (names, scenario) = (self.names.clone(), self.choices.scenario);
        match click {
            Click::Schedule(target) => {
                *self = Rollout::new(names, Scenario::new(scenario.setup, target))
            }
            Click::Choose(setup) => *self = Rollout::new(names, Scenario { setup, ..scenario }),
            Click::Seek(frame) => self.choices.frame = frame.min(self.run.frames().len() - 1),
        }
        self.was_replayed = matches!(click, Click::Choose(_)) && scenario.target.is_some();
    }

    fn continues(previous: &Click, click: &Click) -> bool {
        matches!((previous, click), (Click::Seek(_), Click::Seek(_)))
    }

    fn outcome(&self) -> &'static str {
        self.frame().outcome()
    }

    /// With the reader's own names, the tour covers only the fixes.
    fn goals(&self) -> Vec<Goal> {
        let goals = Goal::ALL.into_iter();
        goals
            .filter(|goal| self.names.is_none() || goal.is_fix())
            .collect()
    }

    fn is_reached(&self, goal: &Goal) -> bool {
        goal.next_click(self).is_none()
    }

    fn suggest(&self, goals: &[Goal], lang: Lang) -> Option<Suggestion<Click>> {
        let (click, hint) = goals.first()?.next_click(self)?;
        Some((Action::Click(click), hint.text(lang).into()))
    }

    fn view(&self, context: &Context<Click>) -> View {
        let lang = context.lang;
        View {
            class: "rollout".into(),
            body: html! {
                <>
                    { setup_choice(self.choices.scenario.setup, context) }
                    { picture::view(self, context) }
                    <Scrubber
                        {lang}
                        position={self.choices.frame}
                        last={self.run.frames().len() - 1}
                        time={timeline::time(self.frame(), lang)}
                        interval=1800
                        onseek={context.on_click.reform(Click::Seek)}
                    />
                    { timeline::view(self, context) }
                </>
            },
            verdict: self.verdict(lang),
            takeaway: Hint::Takeaway.text(lang),
            motion: picture::cues(self),
            ..View::default()
        }
    }
}

fn setup_choice(current: Setup, context: &Context<Click>) -> Html {
    let options = Setup::ALL.map(|setup| ChoiceOption {
        value: setup.as_str().into(),
        label: messages::setup(setup, context.lang).into(),
    });
    let next = Setup::ALL
        .into_iter()
        .position(|setup| context.next == Some(Click::Choose(setup)));
    html! {
        <Choice
            control="setup"
            legend={Label::Setup.text(context.lang)}
            options={options.to_vec()}
            chosen={current as usize}
            onchoose={context.on_click.reform(|index: usize| Click::Choose(Setup::ALL[index]))}
            suggested={next}
        />
    }
}
