//! The `node-failure` lesson: when does the pod run again, what blocks it, and what does each fix
//! risk?

mod bars;
pub mod combinations;
mod fixes;
mod picture;
mod quiz;
mod settings;
mod tour;

use crate::figure::{
    Action, Context, Figure, Scrubber, State, Suggestion, View, figure, verdict_view,
};
use fixes::Fixes;
use picture::Picture;
use quiz::Quiz;
use settings::{DelaySlider, SettingsPanel};
use std::rc::Rc;
use tour::Goal;
use tsunagu_cluster_text::format_duration;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::simulation::Simulation;
use tsunagu_lessons::node_failure::text::{self as messages, Hint, Label};
use tsunagu_lessons::node_failure::{self, Guess, LAST_TICK, LessonState};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::examples::Outage;
use tsunagu_ui::components::Command;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    node_failure::SLUG,
    Label::Title,
    NodeFailure::new(LessonState::default())
);

/// The use of a control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Click {
    /// Answers the opening question.
    Guess(Guess),
    /// Selects the outage to simulate, which includes the fix.
    Select(Outage),
    /// Selects the same outage with the fix at another time.
    Delay(Outage),
    /// Moves the scrubber.
    Seek(u8),
}

/// The reader's choices, and the simulation of the selected outage.
#[derive(Clone)]
struct NodeFailure {
    choices: LessonState,
    simulation: Rc<Simulation>,
}

impl NodeFailure {
    fn new(choices: LessonState) -> NodeFailure {
        let simulation = Rc::new(Simulation::new(choices.outage));
        NodeFailure {
            choices,
            simulation,
        }
    }
}

impl State for NodeFailure {
    type Click = Click;
    type Goal = Goal;

    fn permalink(&self) -> String {
        self.choices.permalink()
    }

    fn restore(&self, body: &str) -> Result<NodeFailure, LinkError> {
        LessonState::parse_permalink(body).map(NodeFailure::new)
    }

    fn apply(&mut self, click: Click) {
        match click {
            Click::Guess(guess) => self.choices.guess = Some(guess),
            Click::Select(outage) | Click::Delay(outage) => {
                *self = NodeFailure::new(LessonState {
                    outage,
                    tick: LAST_TICK,
                    ..self.choices
                });
            }
            Click::Seek(tick) => self.choices.tick = tick,
        }
    }

    fn continues(previous: &Click, click: &Click) -> bool {
        matches!(
            (previous, click),
            (Click::Seek(_), Click::Seek(_)) | (Click::Delay(_), Click::Delay(_))
        )
    }

    /// The outcome is `ok` until the reader has guessed.
    fn outcome(&self) -> &'static str {
        self.choices
            .guess
            .map_or("ok", |_| self.simulation.outcome_slug())
    }

    fn goals(&self) -> Vec<Goal> {
        Goal::ALL.into()
    }

    fn is_reached(&self, goal: &Goal) -> bool {
        goal.is_reached(self.simulation.selected())
    }

    fn suggest(&self, goals: &[Goal], lang: Lang) -> Option<Suggestion<Click>> {
        let (click, hint) = match self.choices.guess {
            Some(_) => goals.first()?.next_click(self.choices.outage),
            // The quiz highlights all of its answers, so as not to reveal the right one.
            None => (Click::Guess(Guess::Never), Hint::Guess),
        };
        Some((Action::Click(click), hint.text(lang).into()))
    }

    fn view(&self, context: &Context<Click>) -> View {
        let LessonState {
            outage,
            guess,
            tick,
        } = self.choices;
        let (lang, simulation) = (context.lang, &self.simulation);
        let onselect = context.on_click.reform(Click::Select);
        let next = match context.next {
            Some(Click::Select(outage)) => Some(outage),
            _ => None,
        };
        let now = self.choices.elapsed();
        let verdict = match guess {
            Some(guess) => messages::verdict(simulation, guess, lang),
            None => messages::quiz_verdict(lang),
        };
        View {
            class: "node-failure".into(),
            body: html! {
                <div class="time">
                    <Quiz {lang} {guess} onguess={context.on_click.reform(Click::Guess)} />
                    <Picture {lang} simulation={simulation.clone()} now={guess.map(|_| now)} />
                    if guess.is_some() {
                        <DelaySlider {lang} {outage} {next} onselect={context.on_click.reform(Click::Delay)} />
                        <Scrubber
                            {lang}
                            position={usize::from(tick)}
                            last={usize::from(LAST_TICK)}
                            time={format_duration(now, lang)}
                            interval=180
                            onseek={context.on_click.reform(|tick| Click::Seek(tick as u8))}
                        />
                    }
                </div>
            },
            verdict: verdict_view(verdict, self.outcome() != "ok"),
            takeaway: Hint::Takeaway.text(lang),
            footer: html! {
                if guess.is_some() {
                    <Fixes {lang} simulation={simulation.clone()} {next} onselect={&onselect} />
                    <Command {lang} line={messages::command(outage.fix, &simulation.old_pod)} />
                    <SettingsPanel {lang} {outage} {next} {onselect} />
                }
            },
            ..View::default()
        }
    }
}
