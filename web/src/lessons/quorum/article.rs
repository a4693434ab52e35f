//! The background text below the lesson.

use tsunagu_i18n::Lang;
use tsunagu_i18n::quorum::{self as messages, Discrepancy, Label};
use tsunagu_lessons::quorum::{Plan, Preset};
use tsunagu_model::quorum::{ClusterFunction, Command, DomainKind, Domains};
use tsunagu_model::{Model, Start};
use yew::prelude::*;

/// Properties for [`Background`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct BackgroundProps {
    /// The display language.
    pub lang: Lang,
}

/// The text below the lesson: a comparison of all placements, answers to the source article's
/// four questions, and corrections to it.
#[component]
pub(super) fn Background(BackgroundProps { lang }: &BackgroundProps) -> Html {
    let lang = *lang;
    let row = |&preset: &Preset| {
        let world = preset.world();
        let tolerated = world
            .placement()
            .tolerated_domains(Domains::EMPTY, DomainKind::Site);
        let votes = world.votes();
        html! {
            <tr key={preset.as_str()}>
                <td>
                    <a href={format!("#{}", Plan::from_preset(preset).permalink([]))}>
                        { messages::placement_name(preset, lang) }
                    </a>
                </td>
                <td data-label={Label::Quorum.text(lang)}>
                    { votes.needed }
                    { " / " }
                    { votes.total }
                </td>
                <td data-label={Label::SmallestCut.text(lang)}>
                    { messages::smallest_cut_label(&world, lang) }
                </td>
                <td data-label={Label::ToleratedSites.text(lang)}>
                    { messages::domains(&world, tolerated, lang) }
                </td>
            </tr>
        }
    };
    let two_sites = Preset::TwoSites.world();
    let questions = [
        Label::QuestionPower,
        Label::QuestionSite,
        Label::QuestionLink,
        Label::QuestionSurvivors,
    ];
    let answer = |(question, answers): (Label, Vec<String>)| {
        let answers = answers
            .into_iter()
            .map(|answer| html! { <div>{ answer }</div> });
        html! { <li><strong>{ question.text(lang) }</strong>{ for answers }</li> }
    };
    let mut all_failed = Plan::from_preset(Preset::OneHypervisor).initial_state();
    // Failing the domains of a placement is never rejected.
    let _ = all_failed.apply(&Command::Fail(all_failed.placement().domain_ids()));
    let function = |&function: &ClusterFunction| {
        let mark = if all_failed.is_available(function) {
            "✓ "
        } else {
            "✕ "
        };
        html! { <li>{ mark }{ messages::cluster_function(function, lang) }</li> }
    };
    html! {
        <>
            <p><a href="#why">{ Label::PasteMembers.text(lang) }</a></p>
            <h2>{ Label::Comparison.text(lang) }</h2>
            <table>
                <thead>
                    <tr>
                        <th>{ Label::Placement.text(lang) }</th>
                        <th>{ Label::Quorum.text(lang) }</th>
                        <th>{ Label::SmallestCut.text(lang) }</th>
                        <th>{ Label::ToleratedSites.text(lang) }</th>
                    </tr>
                </thead>
                <tbody>{ for Preset::ALL.iter().map(row) }</tbody>
            </table>
            <h2>{ Label::Questions.text(lang) }</h2>
            <ul>
                { for questions.into_iter().zip(messages::answers(&two_sites, lang)).map(answer) }
            </ul>
            <h2>{ Label::KeepsWorking.text(lang) }</h2>
            <ul class="bulleted">{ for ClusterFunction::ALL.iter().map(function) }</ul>
            <h2>{ Label::Runbook.text(lang) }</h2>
            <pre>{ messages::runbook(&two_sites, lang) }</pre>
            <h2>{ Label::Discrepancies.text(lang) }</h2>
            <ul>
                { for Discrepancy::ALL.iter().map(|item| html! { <li>{ item.text(lang) }</li> }) }
            </ul>
        </>
    }
}
