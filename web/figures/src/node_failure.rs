//! The `node-failure` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod bars;
mod fixes;
mod picture;
mod quiz;
mod settings;
pub mod unreachable;

use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use fixes::Fixes;
use picture::Picture;
use quiz::Quiz;
use settings::{DelaySlider, SettingsPanel};
use std::cell::OnceCell;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::simulation::{FixResult, Simulation};
use tsunagu_lessons::node_failure::text::{self as messages, Discovery, HintText, Label};
use tsunagu_lessons::node_failure::trace::WaitReason;
use tsunagu_lessons::node_failure::{END, FigureState, Guess, QUIZ, Scene};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use yew::prelude::*;

macro_rules! scene {
    ($name:ident, $title:ident) => {
        figure!(
            Scene::$name.slug(),
            Label::$title,
            NodeFailure::new(Scene::$name, FigureState::default())
        )
    };
}

/// The timeline with every fix and setting.
pub const FIGURE: Figure = scene!(Full, Title);
/// The reader guesses the downtime.
pub const DOWNTIME: Figure = scene!(Downtime, DowntimeTitle);
/// The reader tries one fix after another.
pub const FAILOVER: Figure = scene!(Failover, FailoverTitle);

/// The use of a control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Click {
    /// Answers the opening question.
    Guess(Guess),
    /// Selects the outage to simulate, which includes the fix.
    Select(Outage),
    /// Selects the same outage with the fix at another time.
    Delay(Outage),
}

/// The reader's choices, and the simulation of the selected outage.
#[derive(Clone)]
struct NodeFailure {
    scene: Scene,
    choices: FigureState,
    /// The fixes whose results the reader has seen.
    tried: Vec<Fix>,
    /// This is computed on first use.
    simulation: OnceCell<Rc<Simulation>>,
}

impl NodeFailure {
    fn new(scene: Scene, choices: FigureState) -> NodeFailure {
        NodeFailure {
            scene,
            choices,
            tried: vec![Fix::Wait, choices.outage.fix],
            simulation: OnceCell::new(),
        }
    }

    fn simulation(&self) -> &Rc<Simulation> {
        self.simulation
            .get_or_init(|| Rc::new(Simulation::new(self.choices.outage)))
    }
}

impl State for NodeFailure {
    type Click = Click;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        self.scene != Scene::Full
    }

    fn permalink(&self) -> String {
        self.scene.permalink(self.choices)
    }

    fn restore(&self, body: &str) -> Result<NodeFailure, LinkError> {
        Ok(NodeFailure::new(
            self.scene,
            self.scene.parse_permalink(body)?,
        ))
    }

    fn apply(&mut self, click: Click) {
        match click {
            Click::Guess(guess) => self.choices.guess = Some(guess),
            Click::Select(outage) | Click::Delay(outage) => {
                (self.choices.outage, self.choices.elapsed) = (outage, END);
                self.simulation = OnceCell::new();
                self.tried.push(outage.fix);
            }
        }
    }

    fn is_slide(click: &Click) -> bool {
        matches!(click, Click::Delay(_))
    }

    fn clock(&self) -> Option<Clock> {
        let events = self
            .scene
            .reveals(self.choices)
            .then(|| self.simulation().events())?;
        Some(Clock::compressed(&events).resting_at(self.choices.elapsed))
    }

    /// Starts the playback of a selected fix at the time when the fix is applied.
    fn plays_from(&self, click: &Click) -> Option<usize> {
        match click {
            Click::Delay(_) => None,
            Click::Select(outage) if outage.fix != Fix::Wait => self
                .simulation()
                .events()
                .binary_search(&outage.fix_delay)
                .ok(),
            _ => Some(0),
        }
    }

    fn seek(&mut self, event: usize) {
        let events = self.simulation().events();
        self.choices.elapsed = if event + 1 < events.len() {
            events[event]
        } else {
            END
        };
    }

    /// Returns the outcome at the time on the clock, or `ok` while the quiz hides it.
    fn outcome(&self) -> &'static str {
        match self.simulation().in_progress(self.choices.elapsed) {
            _ if !self.scene.reveals(self.choices) => "ok",
            Some(WaitReason::Blocked(rule)) => rule.as_str(),
            Some(WaitReason::Unmanaged) => "unmanaged",
            Some(WaitReason::Ready) => "ok",
            None => self.simulation().outcome_slug(),
        }
    }

    fn discoveries(&self) -> Vec<Discovery> {
        match self.scene {
            Scene::Downtime => vec![Discovery::Guess],
            Scene::Failover => vec![Discovery::ForceDelete, Discovery::Taint, Discovery::Repair],
            Scene::Full => vec![Discovery::TwoWriters, Discovery::Unaided],
        }
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery == Discovery::ForceDelete
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let FigureState { outage, guess, .. } = self.choices;
        // Each simulation is guarded by the settings that can lead to its result.
        let result = || FixResult::new(outage);
        match discovery {
            Discovery::Guess => guess.is_some(),
            Discovery::ForceDelete => outage.fix == Fix::ForceDelete,
            Discovery::Taint => outage.fix == Fix::Taint,
            Discovery::Repair => outage.fix == Fix::Repair,
            Discovery::TwoWriters => {
                outage.failure == Failure::Network && result().outcome.writers > 1
            }
            Discovery::Unaided => outage.shared && result().recovers_unaided(),
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        if discovery == Discovery::Guess {
            // The quiz highlights all of its answers, so as not to reveal the right one.
            return Some(Hint::click(Click::Guess(Guess::Never), discovery, lang));
        }
        let (ahead, back) = changes_toward(discovery, self.choices.outage, lang);
        let &(next, label) = ahead.first().filter(|_| back.is_empty())?;
        Some(Hint::click(Click::Select(next), discovery, lang).with(&[("control", label)]))
    }

    fn restart_hint(&self, discovery: Discovery, lang: Lang) -> Hint<Click> {
        match changes_toward(discovery, self.choices.outage, lang).1[..] {
            [(next, label)] => Hint::setting(Click::Select(next), label, lang),
            _ if discovery == Discovery::Unaided => {
                Hint::reset_to_try(HintText::ResetToRecover, lang)
            }
            _ => Hint::reset(lang),
        }
    }

    fn view(&self, context: &Context<Click>) -> View {
        let FigureState {
            outage,
            guess,
            elapsed,
        } = self.choices;
        let (lang, scene, simulation) = (context.lang, self.scene, self.simulation());
        let onselect = context.on_click.reform(Click::Select);
        let next = match context.next {
            Some(Click::Select(outage)) => Some(outage),
            _ => None,
        };
        let is_over = context.clock.as_ref().is_some_and(Clock::is_settled);
        let now = context.clock.as_ref().map(Clock::now);
        let verdict = match now {
            Some(_) => messages::verdict(simulation, guess, elapsed, lang),
            None => messages::quiz_verdict(lang),
        };
        let mut tried = self.tried.clone();
        tried.retain(|&fix| is_over || fix != outage.fix);
        let takeaway = match scene {
            Scene::Downtime => Label::DowntimeTakeaway,
            Scene::Failover => Label::FailoverTakeaway,
            Scene::Full => Label::Takeaway,
        };
        View {
            class: "node-failure".into(),
            body: html! {
                <>
                    if scene == Scene::Full {
                        <SettingsPanel {lang} {outage} {next} onselect={&onselect} />
                    }
                    <div class="time">
                        <Picture {lang} simulation={simulation.clone()} {now} {is_over} has_marker={scene == Scene::Full} />
                        if scene == Scene::Downtime {
                            <Quiz {lang} {guess} {is_over} onguess={context.on_click.reform(Click::Guess)} />
                        }
                        if scene == Scene::Full {
                            <DelaySlider {lang} {outage} onselect={context.on_click.reform(Click::Delay)} />
                        }
                    </div>
                    if scene != Scene::Downtime {
                        <Fixes {lang} {scene} {tried} simulation={simulation.clone()} {next} {onselect} />
                    }
                </>
            },
            verdicts: vec![verdict_props(verdict, is_over && self.outcome() != "ok")],
            takeaway: takeaway.text(lang),
            evidence: messages::command(outage.fix, &simulation.old_pod, lang)
                .filter(|_| elapsed >= outage.fix_delay),
            ..View::default()
        }
    }
}

/// The outage that one click selects, and the label of that control.
type Change = (Outage, &'static str);

/// Returns the clicks that lead from an outage to a discovery: those that try something new, and
/// those that restore a setting of the quiz, with which the figure opens.
fn changes_toward(discovery: Discovery, outage: Outage, lang: Lang) -> (Vec<Change>, Vec<Change>) {
    let with_fix = |fix| Outage { fix, ..QUIZ };
    let goal = match discovery {
        Discovery::Guess => QUIZ,
        Discovery::ForceDelete => with_fix(Fix::ForceDelete),
        Discovery::Taint => with_fix(Fix::Taint),
        Discovery::Repair => with_fix(Fix::Repair),
        Discovery::TwoWriters => Outage {
            // Nothing replaces a bare pod, so it never has a rival.
            workload: match outage.workload {
                Workload::Pod => QUIZ.workload,
                owner => owner,
            },
            failure: Failure::Network,
            fix: Fix::Taint,
            ..outage
        },
        Discovery::Unaided => Outage {
            workload: Workload::Deployment,
            shared: true,
            ..QUIZ
        },
    };
    let back = single_changes(outage, QUIZ, lang);
    (single_changes(outage, goal, lang).into_iter()).partition(|change| !back.contains(change))
}

/// Returns each click that brings an outage closer to `goal`.
fn single_changes(outage: Outage, goal: Outage, lang: Lang) -> Vec<Change> {
    let Outage {
        failure,
        fix,
        workload,
        shared,
        ..
    } = goal;
    let failure_label = messages::failure_label(failure).text(lang);
    let fix_label = messages::fix_label(fix, outage.failure).text(lang);
    let access_mode = settings::access_mode(goal).as_str();
    let mut changes = vec![
        (Outage { failure, ..outage }, failure_label),
        (Outage { fix, ..outage }, fix_label),
        (Outage { workload, ..outage }, workload.as_str()),
        (Outage { shared, ..outage }, access_mode),
    ];
    changes.retain(|&(changed, _)| changed != outage);
    changes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use crate::figure::{Action, Demo, Tool};
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::node_failure::{MAX_FIX_DELAY_MINUTES, fix_delay};
    use tsunagu_lessons::truth::Check;
    use tsunagu_model::time::Millis;
    use yew::Reducible;

    impl Explorable for NodeFailure {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let outage = self.choices.outage;
            let mut outages = Vec::from_iter(
                self.scene
                    .fixes()
                    .iter()
                    .map(|&fix| Outage { fix, ..outage }),
            );
            match self.scene {
                Scene::Downtime if self.choices.guess.is_none() => {
                    return Guess::ALL.map(Click::Guess).into();
                }
                Scene::Downtime | Scene::Failover => {}
                Scene::Full => {
                    let delays = (0..=MAX_FIX_DELAY_MINUTES).map(fix_delay);
                    outages.extend(delays.map(|fix_delay| Outage {
                        fix_delay,
                        ..outage
                    }));
                    outages.extend(Workload::ALL.map(|workload| Outage { workload, ..outage }));
                    outages.extend(Failure::ALL.map(|failure| Outage { failure, ..outage }));
                    outages.push(Outage {
                        shared: !outage.shared,
                        ..outage
                    });
                }
            }
            outages.retain(|&it| it != outage);
            outages.into_iter().map(Click::Select).collect()
        }

        fn situation(&self) -> impl Hash {
            (self.choices.outage, self.choices.guess.map(Guess::minutes))
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            match clock {
                Some(_) => {
                    truth::check(self.simulation(), self.choices.guess, self.choices.elapsed)
                }
                None => vec![truth::check_quiz(self.simulation())],
            }
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            let (before, after) = (&self.choices, &after.choices);
            (hint.check::<Discovery, _>(before, after))
                .or_else(|| hint.check::<HintText, _>(before, after))
        }
    }

    fn opening(scene: Scene) -> NodeFailure {
        NodeFailure::new(scene, FigureState::default())
    }

    #[test]
    fn dragging_a_slider_is_one_undo_step() {
        let fix_at = |minute| Outage {
            fix: Fix::ForceDelete,
            fix_delay: Millis::minutes(minute),
            ..QUIZ
        };
        // It starts in place, which is not a step.
        let drag = [10, 9, 8, 2].map(fix_at).map(Click::Delay);
        let clicks = [&[Click::Select(fix_at(10))], &drag[..]];
        let demo = Demo::after(opening(Scene::Full), clicks.concat());
        assert_eq!(demo.steps(), 2);
        let undo = Action::Tool(Tool::Undo);
        let demo = demo.reduce(undo);
        assert_eq!(demo.state.choices.outage, fix_at(10));
        let demo = demo.reduce(Action::Tool(Tool::Redo));
        assert_eq!(demo.state.choices.outage, fix_at(2));
    }
}
