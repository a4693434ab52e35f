//! The bar that compares the available votes with the quorum size.

use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::text::{self as messages, Label};
use tsunagu_model::quorum::VoteCount;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// Renders one cell per voting member (connected, partitioned or down), with a marker at the quorum
/// size. Of the connected members' votes, the first `collected` have arrived.
pub(super) fn vote_bar(votes: VoteCount, collected: usize, lang: Lang) -> Html {
    let (connected, partitioned) = (votes.connected.len(), votes.isolated.len());
    let cell = |index: usize| {
        let (state, shape, label) = if index < connected {
            ("connected", Shape::Check, Label::VoteCounts)
        } else if index < connected + partitioned {
            ("partitioned", Shape::Question, Label::VoteCutOff)
        } else {
            ("gone", Shape::Cross, Label::VoteLost)
        };
        let is_awaited = (collected..connected).contains(&index);
        let is_needed = index + 1 == votes.needed;
        html! {
            <li key={index} class={classes!(state, is_awaited.then_some("awaited"), is_needed.then_some("needed"))}>
                <Icon {shape} />
                { visually_hidden(label.text(lang)) }
            </li>
        }
    };
    html! {
        <div class={classes!("votes", (connected < votes.needed).then_some("below-quorum"))}>
            { messages::quorum_label(votes, lang) }
            <ol>{ for (0..votes.total).map(cell) }</ol>
        </div>
    }
}
