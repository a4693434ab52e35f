//! The table of all outcomes below the lesson.

use tsunagu_i18n::Lang;
use tsunagu_i18n::node_death::{self as messages, Label};
use tsunagu_lessons::node_death::LessonState;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::volume::AccessMode;
use yew::prelude::*;

/// Properties for [`Combinations`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct CombinationsProps {
    /// The display language.
    pub lang: Lang,
}

/// The table below the lesson: the outcome of every combination of workload, volume, failure and
/// fix.
#[component]
pub(super) fn Combinations(CombinationsProps { lang }: &CombinationsProps) -> Html {
    let lang = *lang;
    let cell = |outage: Outage| {
        let outcome = outage.outcome();
        let mark = match (outcome.damage, outcome.writers) {
            (Some(_), _) => " ✕",
            (None, 2..) => " ?",
            _ => "",
        };
        let head = messages::fix_label(outage.fix, Failure::Network).text(lang);
        let state = LessonState {
            outage,
            guess: None,
        };
        let time = messages::recovery_time(&state, &outcome, lang);
        html! { <td data-label={head}>{ time }{ mark }</td> }
    };
    let row = |workload: Workload, shared: bool, failure: Failure| {
        let mode = if shared {
            AccessMode::ReadWriteMany
        } else {
            AccessMode::ReadWriteOnce
        };
        let cells = Fix::ALL.map(|fix| {
            cell(Outage {
                shared,
                ..Outage::new(workload, failure, fix)
            })
        });
        html! {
            <tr>
                <td>
                    { workload.as_str() }
                    { ", " }
                    { mode.as_str() }
                    { ", " }
                    { messages::failure_label(failure).text(lang) }
                </td>
                { for cells }
            </tr>
        }
    };
    let rows = Workload::ALL.into_iter().flat_map(|workload| {
        let volumes = [false, true].into_iter();
        volumes
            .flat_map(move |shared| Failure::ALL.map(move |failure| row(workload, shared, failure)))
    });
    let headings = Fix::ALL.map(|fix| {
        let label = messages::fix_label(fix, Failure::Network);
        html! { <th>{ label.text(lang) }</th> }
    });
    html! {
        <>
            <h2>{ Label::Combinations.text(lang) }</h2>
            <p>{ Label::CombinationsLead.text(lang) }</p>
            <table>
                <thead>
                    <tr>
                        <td></td>
                        { for headings }
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        </>
    }
}
