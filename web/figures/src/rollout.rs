//! The `rollout` lesson: a rolling update that deadlocks on a ReadWriteOnce volume, and its fixes.

pub mod comparison;
mod picture;
mod timeline;

pub(crate) use picture::orders;

use crate::figure::{
    Context, Figure, FigureProps, Hint, Instruction, Scrubber, State, View, figure, frame,
    verdict_view,
};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::rollout::text::{self as messages, Label, Question};
use tsunagu_lessons::rollout::{
    self, Frame, Health, LessonState, ObjectNames, Run, Scenario, Setup, Target,
};
use tsunagu_model::time::{Millis, TimingCase};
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
    type Discovery = Question;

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

    fn is_slide(click: &Click) -> bool {
        matches!(click, Click::Seek(_))
    }

    fn outcome(&self) -> &'static str {
        self.frame().outcome()
    }

    /// With the reader's own names, the figure opens on the deadlock, and only its fixes are left.
    fn discoveries(&self) -> Vec<Question> {
        let skipped = if self.names.is_some() { 2 } else { 0 };
        Question::ALL[skipped..].to_vec()
    }

    fn shows(&self, question: Question) -> bool {
        let (Scenario { setup, target }, run) = (self.choices.scenario, &self.run);
        let is_on_other_node = target == Some(Target::OtherNode);
        match question {
            Question::SameNode => (setup, target) == (Setup::Default, Some(Target::SameNode)),
            Question::Deadlock => self.frame().is_deadlocked,
            Question::Downtime => is_on_other_node && run.time_in(Health::Down) > Millis::ZERO,
            Question::Shared => is_on_other_node && run.time_in(Health::TwoWriters) > Millis::ZERO,
        }
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        question.text(lang)
    }

    fn hint(&self, question: Question, lang: Lang) -> Hint<Click> {
        let (setup, target) = match question {
            Question::SameNode => (Setup::Default, Target::SameNode),
            Question::Deadlock => (Setup::Default, Target::OtherNode),
            Question::Downtime => (Setup::Recreate, Target::OtherNode),
            Question::Shared => (Setup::ReadWriteMany, Target::OtherNode),
        };
        if self.choices.scenario.setup == setup {
            Hint::on(
                target.name(),
                Click::Schedule(target),
                Label::Schedule.text(lang),
            )
        } else {
            Instruction::Choose.hint(Click::Choose(setup), messages::setup(setup, lang))
        }
    }

    fn dropped(&self, _pod: &str, node: &str) -> Option<Click> {
        Target::ALL
            .into_iter()
            .find(|it| it.name() == node)
            .map(Click::Schedule)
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
            takeaway: Label::Takeaway.text(lang),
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;
    use crate::figure::{Action, Demo, Tool};
    use yew::Reducible;

    #[test]
    fn the_hints_work_in_every_state() {
        let (setups, targets) = (
            Setup::ALL.map(Click::Choose),
            Target::ALL.map(Click::Schedule),
        );
        let clicks = [&setups[..], &targets, &[Click::Seek(1)]].concat();
        explore(
            Rollout::new(None, Scenario::default()),
            &clicks,
            State::permalink,
        );
    }

    #[test]
    fn with_the_readers_names_only_the_fixes_are_left_to_discover() {
        let first = Demo::after(Rollout::deadlocked(ObjectNames::default()), []).follow();
        let restarted = first[first.len() - 1]
            .clone()
            .reduce(Action::Tool(Tool::Reset));
        assert_eq!((first.len(), restarted.follow().len()), (2, 2));
    }

    #[test]
    fn a_drag_is_one_undo_step_even_if_it_starts_in_place() {
        let steps = |frames: &[usize]| {
            let start = Rollout::deadlocked(ObjectNames::default());
            Demo::after(start, frames.iter().copied().map(Click::Seek)).steps()
        };
        // A seek beyond the last frame stays at the last frame, where the figure opens.
        let in_place = usize::MAX;
        assert_eq!(steps(&[in_place]), 0);
        assert_eq!((steps(&[1, 0]), steps(&[in_place, 1, 0])), (1, 1));
    }
}
