//! The `outage` lesson: when one failure domain goes down, do writes still work, which apps stay
//! up, and when does everything recover?

mod diagram;
mod impact;
pub mod request_path;
pub mod runbook;
mod tour;

use crate::figure::{
    Action, Context, Figure, Scrubber, State, Suggestion, View, failure_view, figure,
};
use diagram::Diagram;
use std::rc::Rc;
use tour::{GOALS, Goal};
use tsunagu_cluster_text::format_duration;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::state::{self, LessonState, OutageDuration, Scenario, UserAction};
use tsunagu_lessons::outage::text::{self as messages, Hint, Label};
use tsunagu_lessons::outage::{Checkpoint, Example, Layout, OutageReport, World};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// The figure of the whole cluster, as nested failure domains.
pub const FIGURE: Figure = figure!(state::SLUG, Label::Title, Outage::opening());

/// The reader's clicks, and the simulated outage that they lead to.
#[derive(Clone)]
struct Outage {
    choices: LessonState,
    /// The healthy cluster.
    before: Rc<Checkpoint>,
    /// The simulation of the whole outage.
    whole: Rc<World>,
    /// The simulation up to the moment that is shown.
    shown: Rc<World>,
}

impl Outage {
    fn opening() -> Outage {
        Outage::new(LessonState {
            example: Example::TwoSites,
            actions: Vec::new(),
        })
    }

    fn new(choices: LessonState) -> Outage {
        let scenario = choices.scenario();
        let whole = Rc::new(
            Scenario {
                moment: None,
                ..scenario
            }
            .simulate(),
        );
        let mut outage = Outage {
            choices,
            before: Rc::new(whole.healthy_checkpoint()),
            shown: whole.clone(),
            whole,
        };
        outage.seek();
        outage
    }

    /// Updates `shown` for the selected moment.
    fn seek(&mut self) {
        let scenario = self.scenario();
        self.shown = match scenario.moment {
            Some(_) => Rc::new(scenario.simulate()),
            None => self.whole.clone(),
        };
    }

    fn scenario(&self) -> Scenario {
        self.choices.scenario()
    }

    fn layout(&self) -> &Layout {
        self.whole.layout()
    }

    /// Returns the outcome at the moment that is shown, or `None` if nothing has failed.
    fn report(&self) -> Option<&OutageReport> {
        self.shown.report()
    }

    /// Returns the cluster at the moment that is shown.
    fn checkpoint(&self) -> &Checkpoint {
        self.report()
            .map_or(&self.before, |report| &report.during_outage)
    }

    fn scrubber(&self, context: &Context<UserAction>) -> Html {
        let Scenario {
            duration, moment, ..
        } = self.scenario();
        let moments = duration.moments();
        let time = match moment.or(duration.to_millis()) {
            Some(time) => format_duration(time, context.lang),
            None => Label::Permanent.text(context.lang).to_owned(),
        };
        html! {
            <Scrubber
                lang={context.lang}
                position={moments.iter().take_while(|&&time| Some(time) != moment).count()}
                last={self.report().map_or(0, |_| moments.len())}
                {time}
                interval=700
                onseek={context.on_click.reform(UserAction::Seek)}
            />
        }
    }

    fn verdict(&self, lang: Lang) -> Html {
        let Some(report) = self.report() else {
            return failure_view(messages::initial_verdict(lang));
        };
        let mut verdict = messages::verdict(self.layout(), report, lang);
        if let Some(UserAction::SelectExample(_) | UserAction::SetDuration(_)) =
            self.choices.actions.last()
        {
            verdict.reason.insert_str(0, Label::Replayed.text(lang));
        }
        failure_view(verdict)
    }
}

impl State for Outage {
    type Click = UserAction;
    type Goal = Goal;

    fn permalink(&self) -> String {
        self.choices.permalink()
    }

    fn restore(&self, body: &str) -> Result<Outage, LinkError> {
        LessonState::parse_permalink(body).map(Outage::new)
    }

    fn apply(&mut self, click: UserAction) {
        let actions = &mut self.choices.actions;
        // Any click replaces the position of the scrubber.
        actions.pop_if(|last| matches!(last, UserAction::Seek(_)));
        actions.push(click);
        match click {
            UserAction::Seek(_) => self.seek(),
            _ => *self = Outage::new(self.choices.clone()),
        }
    }

    fn continues(previous: &UserAction, click: &UserAction) -> bool {
        matches!(
            (previous, click),
            (UserAction::Seek(_), UserAction::Seek(_))
        )
    }

    fn outcome(&self) -> &'static str {
        self.report()
            .map_or("ok", |report| report.outcome().as_str())
    }

    fn goals(&self) -> Vec<Goal> {
        GOALS.into()
    }

    fn is_reached(&self, goal: &Goal) -> bool {
        goal.next_click(self.scenario()).is_none()
    }

    fn suggest(&self, goals: &[Goal], lang: Lang) -> Option<Suggestion<UserAction>> {
        let (click, hint) = goals.first()?.next_click(self.scenario())?;
        Some((Action::Click(click), hint.text(lang).into()))
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let Context {
            lang,
            next,
            ref on_click,
            ..
        } = *context;
        View {
            class: "outage".into(),
            body: html! {
                <>
                    { settings(self.scenario(), next, on_click, lang) }
                    { Diagram { state: self, context }.render() }
                    { self.scrubber(context) }
                    { impact::view(self, lang) }
                </>
            },
            verdict: self.verdict(lang),
            takeaway: Hint::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// Renders the choice of cluster and of outage duration.
fn settings(
    scenario: Scenario,
    next: Option<UserAction>,
    on_click: &Callback<UserAction>,
    lang: Lang,
) -> Html {
    let option = |value: &'static str, label: Label| ChoiceOption {
        value: value.into(),
        label: label.text(lang).into(),
    };
    let examples = Example::ALL.map(|example| match example {
        Example::TwoSites => option(example.as_str(), Label::TwoSites),
        Example::ThreeSites => option(example.as_str(), Label::ThreeSites),
    });
    let durations = OutageDuration::ALL.map(|duration| match duration {
        OutageDuration::OneMinute => option(duration.as_str(), Label::OneMinute),
        OutageDuration::FifteenMinutes => option(duration.as_str(), Label::FifteenMinutes),
        OutageDuration::Permanent => option(duration.as_str(), Label::Permanent),
    });
    let example_clicks = Example::ALL.map(UserAction::SelectExample);
    let duration_clicks = OutageDuration::ALL.map(UserAction::SetDuration);
    let suggested = |clicks: &[UserAction]| clicks.iter().position(|&click| Some(click) == next);
    html! {
        <div class="settings">
            <span aria-hidden="true">{ Label::Examples.text(lang) }</span>
            <Choice
                control="example"
                legend={Label::Examples.text(lang)}
                options={examples.to_vec()}
                chosen={scenario.example as usize}
                suggested={suggested(&example_clicks)}
                onchoose={on_click.reform(move |index: usize| example_clicks[index])}
            />
            <span aria-hidden="true">{ Label::Duration.text(lang) }</span>
            <Choice
                control="duration"
                legend={Label::Duration.text(lang)}
                options={durations.to_vec()}
                chosen={scenario.duration as usize}
                suggested={suggested(&duration_clicks)}
                onchoose={on_click.reform(move |index: usize| duration_clicks[index])}
            />
        </div>
    }
}
