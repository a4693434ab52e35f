//! The `outage` lesson: when one failure domain goes down, do writes still work, which apps stay
//! up, and when does everything recover?

mod diagram;
mod impact;
pub mod request_path;
pub mod runbook;

use crate::figure::{Clock, Context, Figure, Hint, Instruction, State, View, failure_view, figure};
use crate::quorum::failed_write;
use crate::terminal::prompted;
use diagram::Diagram;
use std::cell::OnceCell;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::state::{OutageDuration, Scenario, Scene, UserAction};
use tsunagu_lessons::outage::text::{self as messages, Label, Question};
use tsunagu_lessons::outage::{Checkpoint, Example, Layout, OutageReport, Outcome, World};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

macro_rules! scene {
    ($name:ident, $title:ident) => {
        figure!(
            Scene::$name.slug(),
            Label::$title,
            Outage::new(Scene::$name, Vec::new())
        )
    };
}

/// The whole cluster as nested failure domains, each of which can fail.
pub const FIGURE: Figure = scene!(Full, Title);
/// Four domains that can fail.
pub const SHARED_DOMAINS: Figure = scene!(SharedDomains, SharedTitle);
/// The same failures with two and with three sites.
pub const THIRD_SITE: Figure = scene!(ThirdSite, ThirdSiteTitle);

/// The reader's clicks, and the outage that they lead to. Each simulation runs on first use.
#[derive(Clone)]
struct Outage {
    scene: Scene,
    actions: Vec<UserAction>,
    before: OnceCell<Rc<Checkpoint>>,
    whole: OnceCell<Rc<World>>,
    moment: OnceCell<Rc<World>>,
}

impl Outage {
    fn new(scene: Scene, actions: Vec<UserAction>) -> Outage {
        Outage {
            scene,
            actions,
            before: OnceCell::new(),
            whole: OnceCell::new(),
            moment: OnceCell::new(),
        }
    }

    fn scenario(&self) -> Scenario {
        Scenario::after(&self.actions)
    }

    /// Returns the healthy cluster.
    fn before(&self) -> &Checkpoint {
        self.before
            .get_or_init(|| Rc::new(self.whole().healthy_checkpoint()))
    }

    /// Returns the simulation of the whole outage.
    fn whole(&self) -> &World {
        self.whole.get_or_init(|| {
            Rc::new(
                Scenario {
                    moment: None,
                    ..self.scenario()
                }
                .simulate(),
            )
        })
    }

    fn layout(&self) -> &Layout {
        self.whole().layout()
    }

    /// Returns the outcome at the moment that is shown, or `None` if nothing has failed.
    fn report(&self) -> Option<&OutageReport> {
        let scenario = self.scenario();
        match scenario.moment {
            Some(_) => self
                .moment
                .get_or_init(|| Rc::new(scenario.simulate()))
                .report(),
            None => self.whole().report(),
        }
    }

    /// Returns the cluster at the moment that is shown.
    fn checkpoint(&self) -> &Checkpoint {
        self.report()
            .map_or(self.before(), |report| &report.during_outage)
    }

    /// Returns the times at which something changes, and the end of the outage.
    fn events(&self) -> Vec<Millis> {
        let end = self.scenario().duration.end();
        let changes = self
            .whole()
            .report()
            .into_iter()
            .flat_map(OutageReport::changes);
        changes.filter(|&time| time < end).chain([end]).collect()
    }
}

impl State for Outage {
    type Click = UserAction;
    type Discovery = Question;

    fn is_small(&self) -> bool {
        self.scene != Scene::Full
    }

    fn permalink(&self) -> String {
        self.scene.permalink(&self.actions)
    }

    fn restore(&self, body: &str) -> Result<Outage, LinkError> {
        Ok(Outage::new(self.scene, self.scene.parse_permalink(body)?))
    }

    fn apply(&mut self, click: UserAction) {
        // Any click replaces the position of the clock, which is at the end by default.
        self.actions
            .pop_if(|last| matches!(last, UserAction::Seek(_)));
        if click != UserAction::Seek(self.scenario().duration.end()) {
            self.actions.push(click);
        }
        match click {
            UserAction::Seek(_) => self.moment = OnceCell::new(),
            _ => *self = Outage::new(self.scene, std::mem::take(&mut self.actions)),
        }
    }

    fn clock(&self) -> Option<Clock> {
        let Scenario {
            failed_domain,
            moment,
            duration,
            ..
        } = self.scenario();
        let events = failed_domain
            .filter(|_| !self.is_small())
            .map(|_| self.events())?;
        Some(Clock::compressed(&events).resting_at(moment.unwrap_or(duration.end())))
    }

    fn seek(&mut self, event: usize) {
        self.apply(UserAction::Seek(self.events()[event]));
    }

    fn outcome(&self) -> &'static str {
        self.report()
            .map_or("ok", |report| report.outcome().as_str())
    }

    fn discoveries(&self) -> Vec<Question> {
        match self.scene {
            Scene::SharedDomains => vec![Question::OnlyQuorum, Question::Everything],
            Scene::ThirdSite => vec![Question::Node, Question::ThreeSites],
            Scene::Full => vec![Question::NoService, Question::Recovery],
        }
    }

    fn shows(&self, question: Question) -> bool {
        let Scenario {
            example,
            failed_domain,
            ..
        } = self.scenario();
        let has_outcome = |outcome| self.report().is_some_and(|it| it.outcome() == outcome);
        match question {
            Question::OnlyQuorum => has_outcome(Outcome::ServiceOnly),
            Question::Everything => failed_domain == Some("site-a"),
            Question::ThreeSites => {
                (example, failed_domain) == (Example::ThreeSites, Some("site-a"))
            }
            Question::Node | Question::Recovery => failed_domain == Some("node-a1"),
            Question::NoService => has_outcome(Outcome::QuorumOnly),
        }
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        question.text(lang)
    }

    fn hint(&self, question: Question, lang: Lang) -> Option<Hint<UserAction>> {
        let scenario = self.scenario();
        let (example, domain) = match question {
            Question::OnlyQuorum => (Example::TwoSites, "hv-a"),
            Question::Everything => (Example::TwoSites, "site-a"),
            Question::Node | Question::Recovery => (scenario.example, "node-a1"),
            Question::ThreeSites => (Example::ThreeSites, "site-a"),
            Question::NoService => (Example::TwoSites, "lb-a"),
        };
        match (scenario.example, example) {
            (Example::TwoSites, Example::ThreeSites) => Some(Instruction::Choose.hint(
                UserAction::SelectExample(example),
                example_label(example).text(lang),
            )),
            (Example::ThreeSites, Example::TwoSites) => None,
            _ => Some(Instruction::Click.hint(UserAction::ToggleFailure(domain), domain)),
        }
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let Context {
            lang,
            next,
            ref on_click,
            ..
        } = *context;
        let takeaway = match self.scene {
            Scene::SharedDomains => Label::SharedTakeaway,
            Scene::ThirdSite => Label::ThirdSiteTakeaway,
            Scene::Full => Label::Takeaway,
        };
        let verdict = match self.report() {
            Some(report) => (self.scenario().moment)
                .and_then(|_| messages::progress(report, lang))
                .unwrap_or_else(|| messages::verdict(self.layout(), report, lang)),
            None => messages::initial_verdict(lang),
        };
        let has_route = self.report().is_none_or(OutageReport::has_load_balancer);
        View {
            class: classes!("outage", self.is_small().then_some("small")),
            body: html! {
                <>
                    if self.scene != Scene::SharedDomains {
                        { settings(self, next, on_click, lang) }
                    }
                    { Diagram { state: self, context }.render() }
                </>
            },
            verdict: failure_view(verdict),
            evidence: failed_write(&self.checkpoint().quorum, has_route)
                .as_ref()
                .map(prompted),
            footer: impact::view(self, lang),
            takeaway: takeaway.text(lang),
            ..View::default()
        }
    }
}

const fn example_label(example: Example) -> Label {
    match example {
        Example::TwoSites => Label::TwoSites,
        Example::ThreeSites => Label::ThreeSites,
    }
}

/// Renders the choice of cluster and of outage duration.
fn settings(
    state: &Outage,
    next: Option<UserAction>,
    on_click: &Callback<UserAction>,
    lang: Lang,
) -> Html {
    let scenario = state.scenario();
    let option = |value: &'static str, label: Label| ChoiceOption {
        value: value.into(),
        label: label.text(lang).into(),
    };
    let examples = Example::ALL.map(|example| option(example.as_str(), example_label(example)));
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
            if state.scene == Scene::Full {
                <span aria-hidden="true">{ Label::Duration.text(lang) }</span>
                <Choice
                    control="duration"
                    legend={Label::Duration.text(lang)}
                    options={durations.to_vec()}
                    chosen={scenario.duration as usize}
                    suggested={suggested(&duration_clicks)}
                    onchoose={on_click.reform(move |index: usize| duration_clicks[index])}
                />
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Demo;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_of_a_small_figure_work_in_every_state() {
        for scene in Scene::ALL {
            if let Some(controls) = scene.controls() {
                explore(Outage::new(scene, Vec::new()), controls, |it| {
                    (it.scenario().example as u8, it.scenario().failed_domain)
                });
            }
        }
    }

    #[test]
    fn the_hints_of_the_full_figure_end_after_any_failure() {
        for domain in Example::ThreeSites.domains() {
            let clicks = [
                UserAction::SelectExample(Example::ThreeSites),
                UserAction::ToggleFailure(domain),
            ];
            Demo::after(Outage::new(Scene::Full, Vec::new()), clicks).follow();
        }
    }

    #[test]
    fn the_clock_shows_the_outage_before_the_pods_are_replaced() {
        let running = |seek: &[UserAction]| {
            let state = Outage::new(
                Scene::Full,
                [&[UserAction::ToggleFailure("node-a1")], seek].concat(),
            );
            state.report().expect("a node has failed").working_pods(0)
        };
        assert_eq!(
            (running(&[UserAction::Seek(Millis(1))]), running(&[])),
            (2, 3)
        );
    }
}
