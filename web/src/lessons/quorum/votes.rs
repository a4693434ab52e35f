use tsunagu_model::quorum::Votes;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::quorum::{self as words, Label};
use yew::prelude::*;

/// What a [`VoteBar`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VoteBarProps {
    /// The language.
    pub(super) lang: Lang,
    /// How they stand.
    pub(super) votes: Votes,
}

/// One field a vote: those that count together, those that live elsewhere, those that are gone; and how far it must be
/// filled.
#[component]
pub(super) fn VoteBar(VoteBarProps { lang, votes }: &VoteBarProps) -> Html {
    let (together, apart) = (votes.together.len(), votes.apart.len());
    let field = |at: usize| {
        let (state, shape) = match at {
            _ if at < together => ("together", Some(Shape::Check)),
            _ if at < together + apart => ("apart", Some(Shape::Question)),
            _ => ("gone", None),
        };
        let needed = (at + 1 == votes.needed).then(|| words::needed(*votes, *lang));
        html! {
            <li key={at} class={state}>
                if let Some(shape) = shape { <Icon {shape} /> }
                if let Some(needed) = needed { <span class="needed">{ needed }</span> }
            </li>
        }
    };
    let short = (together < votes.needed).then_some("short");
    html! { <ol class={classes!("votes", short)} aria-label={Label::Votes.text(*lang)}>{ for (0..votes.all).map(field) }</ol> }
}
