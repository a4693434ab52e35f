//! The bar that compares the available votes with the quorum size.

use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::text::{self as messages, Label};
use tsunagu_model::quorum::VoteCount;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// Properties for [`VoteBar`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VoteBarProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The vote counts.
    pub(super) votes: VoteCount,
    /// A label to show instead of the default one, for counts that are hypothetical, such as the
    /// votes that would be left after a site fails.
    #[prop_or_default]
    pub(super) label: Option<String>,
}

/// A bar with one cell per voting member (connected, partitioned or down) and a marker at the
/// quorum size.
#[component]
pub(super) fn VoteBar(VoteBarProps { lang, votes, label }: &VoteBarProps) -> Html {
    let (connected, partitioned) = (votes.connected.len(), votes.isolated.len());
    let cell = |index: usize| {
        let (state, shape, label) = if index < connected {
            ("connected", Some(Shape::Check), Label::VoteCounts)
        } else if index < connected + partitioned {
            ("partitioned", Some(Shape::Question), Label::VoteCutOff)
        } else {
            ("gone", None, Label::VoteLost)
        };
        let needed = (index + 1 == votes.needed).then(|| messages::quorum_label(*votes, *lang));
        html! {
            <li key={index} class={state}>
                if let Some(shape) = shape { <Icon {shape} /> }
                { visually_hidden(label.text(*lang)) }
                if let Some(needed) = needed { <span class="needed">{ needed }</span> }
            </li>
        }
    };
    let below_quorum = (connected < votes.needed).then_some("below-quorum");
    let label = label
        .clone()
        .unwrap_or_else(|| Label::Votes.text(*lang).into());
    html! {
        <ol class={classes!("votes", below_quorum)} aria-label={label}>
            { for (0..votes.total).map(cell) }
        </ol>
    }
}
