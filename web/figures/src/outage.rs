//! The `outage` lesson: when one failure domain goes down, do writes still work, which apps stay
//! up, and when does everything recover?

mod diagram;
mod impact;
mod reducer;
pub mod request_path;
mod runbook;
mod tour;

pub use runbook::Runbook;

use crate::figure::{Figure, FigureProps, Frame, verdict_view};
use diagram::Diagram;
use reducer::{Action, Demo};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::outage::Example;
use tsunagu_lessons::outage::state::{self, LessonState, OutageDuration, Scenario, UserAction};
use tsunagu_lessons::outage::text::{self as messages, Hint, Label};
use tsunagu_ui::components::{Choice, ChoiceOption, Guide};
use yew::prelude::*;

/// The figure of the whole cluster, as nested failure domains.
pub const FIGURE: Figure = Figure {
    slug: state::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Outage ..props /> },
    validate: |body| LessonState::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure.
#[component]
pub fn Outage(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let on_click = dispatch.reform(Action::Click);

    let (next, hint) = tour::suggest(&demo).unzip();
    let diagram = Diagram {
        demo: &demo,
        next,
        on_click: &on_click,
        lang,
    };
    html! {
        <Frame
            figure={FIGURE}
            class="outage"
            host={props.clone()}
            code={demo.permalink()}
            step={demo.clicks().len()}
            outcome={demo.outcome()}
            onhistory={dispatch.reform(Action::History)}
        >
            { settings(demo.scenario(), next, &on_click, lang) }
            { diagram.render() }
            { impact::view(&demo, lang) }
            { verdict(&demo, lang) }
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Hint::Takeaway.text(lang)}
            />
        </Frame>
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

fn verdict(demo: &Demo, lang: Lang) -> Html {
    let mut verdict = match demo.report() {
        Some(report) => messages::verdict(demo.layout(), report, lang),
        None => messages::initial_verdict(lang),
    };
    if demo.is_replay() {
        verdict.reason.insert_str(0, Label::Replayed.text(lang));
    }
    let is_failure = verdict.tone == Tone::Danger;
    verdict_view(verdict, is_failure)
}
