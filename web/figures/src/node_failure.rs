//! The `node-failure` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod bars;
pub mod combinations;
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
use tsunagu_i18n::template::fill;
use tsunagu_lessons::node_failure::simulation::{FixResult, Risk, Simulation};
use tsunagu_lessons::node_failure::text::{self as messages, Discovery, Label};
use tsunagu_lessons::node_failure::trace::WaitReason;
use tsunagu_lessons::node_failure::{END, FigureState, Guess, QUIZ, Scene};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::Damage;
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
                outage.failure == Failure::Network
                    && result().risk == Risk::Damage(Damage::ConcurrentWriters)
            }
            Discovery::Unaided => outage.shared && result().recovers_unaided(),
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let outage = self.choices.outage;
        let with_fix = |fix| Outage { fix, ..QUIZ };
        let goal = match discovery {
            // The quiz highlights all of its answers, so as not to reveal the right one.
            Discovery::Guess => {
                return Some(Hint::click(
                    Click::Guess(Guess::Never),
                    discovery.text(lang),
                ));
            }
            Discovery::ForceDelete => with_fix(Fix::ForceDelete),
            Discovery::Taint => with_fix(Fix::Taint),
            Discovery::Repair => with_fix(Fix::Repair),
            Discovery::TwoWriters => {
                Outage::new(Workload::StatefulSet, Failure::Network, Fix::Taint)
            }
            Discovery::Unaided => Outage {
                workload: Workload::Deployment,
                shared: true,
                ..QUIZ
            },
        };
        let ahead = single_changes(outage, goal, lang);
        // The figure opens with the settings of the quiz.
        let back = single_changes(outage, QUIZ, lang);
        if ahead.iter().any(|change| back.contains(change)) {
            return None;
        }
        let &(next, label) = ahead.first()?;
        let text = fill(discovery.text(lang), &[("control", label)]);
        Some(Hint::click(Click::Select(next), text))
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

/// Returns each outage that one click brings closer to `goal`, with the label of that control.
fn single_changes(outage: Outage, goal: Outage, lang: Lang) -> Vec<(Outage, &'static str)> {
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
    use crate::figure::testing::explore;
    use crate::figure::{Action, Demo, Tool};
    use tsunagu_lessons::node_failure::{MAX_FIX_DELAY_MINUTES, fix_delay, outages};
    use tsunagu_model::time::Millis;
    use yew::Reducible;

    fn opening(scene: Scene) -> NodeFailure {
        NodeFailure::new(scene, FigureState::default())
    }

    #[test]
    fn the_hints_of_a_small_figure_work_in_every_state() {
        let fixes = Scene::Failover
            .fixes()
            .iter()
            .map(|&fix| Click::Select(Outage { fix, ..QUIZ }));
        explore(
            opening(Scene::Failover),
            &Vec::from_iter(fixes),
            State::permalink,
        );
        explore(
            opening(Scene::Downtime),
            &Guess::ALL.map(Click::Guess),
            State::permalink,
        );
    }

    #[test]
    fn the_hints_end_from_every_outage_with_the_shortest_and_the_longest_delay() {
        let delays = [0, MAX_FIX_DELAY_MINUTES].map(fix_delay);
        for outage in outages()
            .into_iter()
            .filter(|it| delays.contains(&it.fix_delay))
        {
            Demo::after(opening(Scene::Full), [Click::Select(outage)]).follow();
        }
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
