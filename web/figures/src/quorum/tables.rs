//! The article's reference tables, which are computed by the simulator.

use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::text::{self as messages, Label};
use tsunagu_lessons::quorum::{Plan, Preset};
use tsunagu_model::quorum::{DomainKind, Domains};
use yew::prelude::*;

/// Compares the example placements. Each name links to that placement in the `quorum` figure.
pub fn placements(lang: Lang) -> Html {
    let row = |preset: Preset| {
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
                    { format!("{} / {}", votes.needed, votes.total) }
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
    html! {
        <table>
            <thead>
                <tr>
                    <th>{ Label::Placement.text(lang) }</th>
                    <th>{ Label::Quorum.text(lang) }</th>
                    <th>{ Label::SmallestCut.text(lang) }</th>
                    <th>{ Label::ToleratedSites.text(lang) }</th>
                </tr>
            </thead>
            <tbody>{ for Preset::ALL.map(row) }</tbody>
        </table>
    }
}

/// Answers the article's four questions about power, site and link failures for the two-site
/// placement.
pub fn answers(lang: Lang) -> Html {
    let world = Preset::TwoSites.world();
    let answer = |lines: Vec<String>| {
        html! { <li>{ for lines.into_iter().map(|line| html! { <div>{ line }</div> }) }</li> }
    };
    html! { <ol>{ for messages::answers(&world, lang).map(answer) }</ol> }
}
