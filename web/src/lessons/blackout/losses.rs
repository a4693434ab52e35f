//! The table of single failures below the lesson.

use crate::lesson::inline_code;
use tsunagu_i18n::Lang;
use tsunagu_i18n::blackout::{self as messages, Losses as Label};
use tsunagu_lessons::blackout::state::OutageDuration;
use tsunagu_lessons::blackout::{Command, Example, Outage};
use tsunagu_model::Model;
use tsunagu_model::quorum::Domains;
use yew::prelude::*;

/// Properties for [`Losses`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct LossesProps {
    /// The display language.
    pub lang: Lang,
}

/// The table below the lesson: every single failure, its impact, and the runbook steps.
#[component]
pub(super) fn Losses(LossesProps { lang }: &LossesProps) -> Html {
    let lang = *lang;
    let layout = Example::TwoSites.layout();
    let row = |id| {
        let mut world = Example::TwoSites.world();
        // The domain belongs to this cluster, so the command is never rejected.
        let _ = world.apply(&Command::SimulateOutage(Outage {
            failed: Domains::singleton(id),
            duration: OutageDuration::FifteenMinutes.to_millis(),
        }));
        let report = world.report()?;
        let steps = report.steps.iter().map(
            |step| html! { <p>{ inline_code(&messages::step(&world, report, step, lang)) }</p> },
        );
        Some(html! {
            <tr key={id.index()}>
                <td><code>{ &*layout.domains()[id.index()].name }</code></td>
                <td>{ messages::verdict(&layout, report, lang).summary }</td>
                <td>
                    { for steps }
                    if report.steps.is_empty() {
                        { Label::Nothing.text(lang) }
                    }
                </td>
            </tr>
        })
    };
    html! {
        <>
            <h2>{ Label::Title.text(lang) }</h2>
            <p>{ Label::Lead.text(lang) }</p>
            <table>
                <thead>
                    <tr>
                        <th>{ Label::Lost.text(lang) }</th>
                        <th>{ Label::Impact.text(lang) }</th>
                        <th>{ Label::Steps.text(lang) }</th>
                    </tr>
                </thead>
                <tbody>{ for layout.domain_ids().iter().filter_map(row) }</tbody>
            </table>
        </>
    }
}
