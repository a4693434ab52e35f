//! The reference table of all outcomes.

use super::settings::access_mode;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::simulation::{FixResult, Risk};
use tsunagu_lessons::node_failure::text::{self as messages, Label};
use tsunagu_lessons::node_failure::{QUIZ, outages};
use tsunagu_model::cluster::examples::{Failure, Fix, Outage};
use yew::prelude::*;

/// The outcome of every combination of workload, volume, failure and fix. The table is collapsed,
/// because it contains the answer to the quiz.
///
/// Each cell shows the recovery time. `?` marks a fix that is safe only because the node is powered
/// off, and `✕` marks one that risks concurrent writers or data damage.
pub fn view(lang: Lang) -> Html {
    // A column covers both kinds of failure. Only the label of `Fix::Repair` depends on the kind,
    // so it gets a generic heading, and `Failure::Power` is an arbitrary choice for the others.
    let heading = |fix| match fix {
        Fix::Repair => Label::Repair.text(lang),
        _ => messages::fix_label(fix, Failure::Power).text(lang),
    };
    let cell = |outage: Outage| {
        let result = FixResult::new(outage);
        let mark = match result.risk {
            Risk::OneWriter => "",
            Risk::SafeOnlyIfOff => " ?",
            Risk::SharedWriters | Risk::Unconfirmed | Risk::Damage(_) => " ✕",
        };
        let time = messages::recovery_time(&result, lang);
        html! { <td data-label={heading(outage.fix)}>{ time }{ mark }</td> }
    };
    let row = |outage: Outage| {
        let settings = [
            outage.workload.as_str(),
            access_mode(outage).as_str(),
            messages::failure_label(outage.failure).text(lang),
        ];
        html! {
            <tr>
                <td>{ settings.join(", ") }</td>
                { for Fix::ALL.map(|fix| cell(Outage { fix, ..outage })) }
            </tr>
        }
    };
    // Keep one outage per workload, volume and failure. `row` replaces its fix for each column.
    let rows = outages()
        .into_iter()
        .filter(|outage| outage.fix == QUIZ.fix && outage.fix_delay == QUIZ.fix_delay);
    html! {
        <details>
            <summary>{ Label::Combinations.text(lang) }</summary>
            <table>
                <thead>
                    <tr>
                        <td></td>
                        { for Fix::ALL.map(|fix| html! { <th>{ heading(fix) }</th> }) }
                    </tr>
                </thead>
                <tbody>{ for rows.map(row) }</tbody>
            </table>
        </details>
    }
}
