//! The `rollout` lesson: a rolling update that deadlocks on a ReadWriteOnce volume, and its fixes.

pub mod comparison;
mod picture;
mod timeline;

pub(crate) use picture::orders;

use crate::figure::motion::Cue;
use crate::figure::{
    Alternative, Choices, Clock, Context, Figure, FigureProps, Hint, State, View, figure, frame,
    verdict_props,
};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::rollout::text::{self as messages, Discovery, Label};
use tsunagu_lessons::rollout::{
    self, FigureState, Frame, Health, ObjectNames, Run, Scenario, Setup, Target,
};
use tsunagu_model::time::{Millis, TimingCase};
use tsunagu_printer::multi_attach_message;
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
}

/// The reader's choices, and the simulated update that they lead to.
#[derive(Clone)]
struct Rollout {
    /// The object names from the reader's own input, or `None` to use the figure's example names.
    names: Option<ObjectNames>,
    choices: FigureState,
    run: Rc<Run>,
}

impl Rollout {
    /// Simulates a scenario and shows its final frame.
    fn new(names: Option<ObjectNames>, scenario: Scenario) -> Rollout {
        let run =
            scenario.simulate_with_names(names.clone().unwrap_or_default(), TimingCase::Typical);
        let frame = run.frames().len() - 1;
        Rollout {
            names,
            choices: FigureState { scenario, frame },
            run: Rc::new(run),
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

    /// Returns the new pod's Multi-Attach event.
    fn evidence(&self) -> Option<String> {
        let frame = self.frame();
        Some(multi_attach_message(
            &frame.world,
            frame.multi_attach.as_ref()?,
        ))
    }
}

/// Returns the playback clock of a run, paused at `frame`. Unless the run deadlocks, the clock
/// continues briefly after the last frame, so that the new pod is seen to write.
pub(crate) fn clock(run: &Run, frame: usize) -> Clock {
    let events = Vec::from_iter(run.frames().iter().map(|it| it.elapsed.unwrap_or_default()));
    let mut clock = Clock::compressed(&events);
    if !run.last().is_deadlocked {
        clock = clock.with_last_writes();
    }
    clock.resting_on(frame)
}

/// Returns the `kubectl describe` command line and the output that reports
/// `ProgressDeadlineExceeded`, or `None` if the progress deadline has not passed in this frame.
pub(crate) fn deadline_report(frame: &Frame) -> Option<(String, String)> {
    let (_, deployment) = frame.world.workloads().next()?;
    (frame.elapsed? >= rollout::DEADLOCK_WAIT).then(|| {
        (
            format!("kubectl describe deploy {}", deployment.name()),
            "Progressing  False  ProgressDeadlineExceeded\n".into(),
        )
    })
}

impl State for Rollout {
    type Click = Click;
    type Discovery = Discovery;

    fn permalink(&self) -> String {
        self.choices.permalink()
    }

    fn restore(&self, body: &str) -> Result<Rollout, LinkError> {
        let choices = FigureState::parse_permalink(body)?;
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
        }
    }

    fn clock(&self) -> Option<Clock> {
        let FigureState { scenario, frame } = self.choices;
        scenario.target.map(|_| clock(&self.run, frame))
    }

    /// Starts the playback at frame 1, because frame 0 is the state before the update.
    fn plays_from(&self, _: &Click) -> Option<usize> {
        Some(1)
    }

    fn seek(&mut self, event: usize) {
        self.choices.frame = event;
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        playback
            .map(|clock| picture::cues(self, clock))
            .unwrap_or_default()
    }

    fn outcome(&self) -> &'static str {
        self.frame().outcome()
    }

    /// Returns the discoveries. With the reader's own object names, the figure opens in the
    /// deadlocked state, so only the discoveries about its fixes remain.
    fn discoveries(&self) -> Vec<Discovery> {
        let skipped = if self.names.is_some() { 2 } else { 0 };
        Discovery::ALL[skipped..].to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        matches!(discovery, Discovery::SameNode | Discovery::Deadlock)
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let (Scenario { setup, target }, run) = (self.choices.scenario, &self.run);
        let is_on_other_node = target == Some(Target::OtherNode);
        match discovery {
            Discovery::SameNode => (setup, target) == (Setup::Default, Some(Target::SameNode)),
            Discovery::Deadlock => self.frame().is_deadlocked,
            Discovery::Downtime => is_on_other_node && run.time_in(Health::Down) > Millis::ZERO,
            Discovery::Shared => is_on_other_node && run.time_in(Health::TwoWriters) > Millis::ZERO,
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let Scenario { setup, target } = self.choices.scenario;
        let schedule =
            |target, text: Discovery| Some(Hint::click(Click::Schedule(target), text, lang));
        // The reader sees what their own choice of fix does before another one is suggested.
        let can_move_on = setup == Setup::Default || target == Some(Target::OtherNode);
        let choose = |fix| match can_move_on {
            true => Some(Hint::click(Click::Choose(fix), discovery, lang)),
            false => schedule(Target::OtherNode, Discovery::Deadlock),
        };
        match (discovery, setup) {
            (Discovery::SameNode, Setup::Default) => {
                schedule(Target::SameNode, Discovery::SameNode)
            }
            (Discovery::Deadlock, Setup::Default)
            | (Discovery::Downtime, Setup::Recreate | Setup::NoSurge)
            | (Discovery::Shared, Setup::ReadWriteMany) => {
                schedule(Target::OtherNode, Discovery::Deadlock)
            }
            (Discovery::Downtime, _) => choose(Setup::Recreate),
            (Discovery::Shared, _) => choose(Setup::ReadWriteMany),
            (Discovery::SameNode | Discovery::Deadlock, _) => None,
        }
    }

    fn dropped(&self, _pod: &str, node: &str) -> Option<Click> {
        Target::ALL
            .into_iter()
            .find(|it| it.name() == node)
            .map(Click::Schedule)
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (frame, lang) = (self.frame(), context.lang);
        let verdict = messages::verdict(self.choices.scenario, &self.run, frame, lang);
        View {
            class: "rollout".into(),
            body: html! {
                <>
                    { picture::view(self, context) }
                    { timeline::view(self, lang) }
                    { setup_choice(self.choices.scenario.setup, context) }
                </>
            },
            verdicts: vec![verdict_props(verdict, frame.is_deadlocked)],
            evidence: self.evidence(),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

fn setup_choice(current: Setup, context: &Context<Click>) -> Html {
    let options = Setup::ALL.map(|setup| Alternative {
        name: setup.as_str(),
        label: messages::setup(setup, context.lang).into(),
        value: Click::Choose(setup),
    });
    let choices = Choices {
        current: Click::Choose(current),
        suggested: context.next,
        onchoose: &context.on_click,
    };
    choices.render("setup", Label::Setup.text(context.lang), options.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use crate::figure::{Action, Demo, Playback, Tool};
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;
    use yew::Reducible;

    impl Explorable for Rollout {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            [
                &Setup::ALL.map(Click::Choose)[..],
                &Target::ALL.map(Click::Schedule),
            ]
            .concat()
        }

        fn situation(&self) -> impl Hash {
            let Scenario { setup, target } = self.choices.scenario;
            (setup.as_str(), target.map(Target::name))
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(self.choices.scenario, &self.run, self.frame())
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(&self.choices.scenario, &after.choices.scenario)
        }
    }

    #[test]
    fn a_reader_who_goes_straight_to_the_deadlock_is_offered_a_fix() {
        let opening = Rollout::new(None, Scenario::default());
        let demo = Demo::after(opening, [Click::Schedule(Target::OtherNode)]);
        let fix = Action::Click(Click::Choose(Setup::Recreate));
        assert_eq!(demo.suggestion(), Some(fix));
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
    fn playback_takes_no_step_and_holds_back_the_next_hint() {
        let opening = Rollout::new(None, Scenario::default());
        let result = Demo::after(opening, [Click::Schedule(Target::SameNode)]);
        let playing = result.clone().reduce(Action::Playback(Playback::Start));
        assert_eq!(
            (playing.state.choices.frame, playing.suggestion()),
            (1, None)
        );
        assert_eq!((&playing.code, playing.steps()), (&result.code, 1));
        let over = playing.reduce(Action::Playback(Playback::Advance(60_000)));
        assert_eq!(
            (over.state.choices, over.suggestion()),
            (result.state.choices, result.suggestion())
        );
    }
}
