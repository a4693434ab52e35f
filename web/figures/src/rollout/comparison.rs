//! The table in the article that compares the configurations of the Deployment and its PVC.

use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::text::{self as messages, Label};
use tsunagu_lessons::rollout::{Health, Scenario, Setup, Target};
use tsunagu_model::time::TimingCase;
use yew::prelude::*;

/// Renders how long the app is down during a rollout, and how long two pods can write to the
/// volume. There is one row for each configuration and each node that the new pod can run on.
pub fn view(lang: Lang) -> Html {
    let headings = [Label::Scenario, Label::Downtime, Label::TwoWriters]
        .map(|label| html! { <th>{ label.text(lang) }</th> });
    let rows = Setup::ALL
        .into_iter()
        .flat_map(|setup| Target::ALL.map(|target| row(setup, target, lang)));
    html! {
        <table>
            <thead><tr>{ for headings }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn row(setup: Setup, target: Target, lang: Lang) -> Html {
    let [early, typical, late] = [
        TimingCase::Earliest,
        TimingCase::Typical,
        TimingCase::Latest,
    ]
    .map(|timing_case| Scenario::new(setup, target).simulate(timing_case));
    let cell = |heading: Label, health| {
        let [early, typical, late] = [&early, &typical, &late].map(|run| run.time_in(health));
        let min = early.min(typical).min(late);
        let max = early.max(typical).max(late);
        let range = messages::duration_range(typical, min, max, lang);
        html! { <td data-label={heading.text(lang)}>{ range }</td> }
    };
    html! {
        <tr>
            <td>{ messages::setup(setup, lang) }{ " → " }{ target.name() }</td>
            if typical.last().is_deadlocked {
                <td colspan="2" data-label={Label::Result.text(lang)}>
                    <strong>{ Label::Deadlock.text(lang) }</strong>
                </td>
            } else {
                { cell(Label::Downtime, Health::Down) }
                { cell(Label::TwoWriters, Health::TwoWriters) }
            }
        </tr>
    }
}
