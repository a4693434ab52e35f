//! The input lines that support a diagnosis.

use crate::text::PageText;
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// Properties for [`Evidence`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct EvidenceProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The input lines that support each cause.
    pub(super) quotes: Vec<Vec<String>>,
    /// The index of the highlighted cause.
    pub(super) highlighted: Option<usize>,
    /// Called when the highlighted cause changes.
    pub(super) onhighlight: Callback<Option<usize>>,
}

/// Lists the supporting lines of each cause. They can be hard to read in the input field, where
/// they may be far apart or too long to fit.
#[component]
pub(super) fn Evidence(props: &EvidenceProps) -> Html {
    let EvidenceProps {
        lang,
        quotes,
        highlighted,
        onhighlight,
    } = props;
    let cause = |(index, lines): (usize, &Vec<String>)| {
        let is_highlighted = highlighted.and_then(|cause| quotes.get(cause)) == Some(lines);
        html! {
            <li
                class={classes!(is_highlighted.then_some("highlighted"))}
                onpointerenter={onhighlight.reform(move |_| Some(index))}
            >
                <span class="number">{ index + 1 }</span>
                <samp>{ lines.join("\n") }</samp>
            </li>
        }
    };
    // Lines that support several causes get the number of the last one, as in the input field.
    let quoted = quotes
        .iter()
        .enumerate()
        .filter(|(index, lines)| !lines.is_empty() && !quotes[index + 1..].contains(lines));
    html! {
        if quotes.iter().any(|lines| !lines.is_empty()) {
            <div class="evidence">
                <h2>{ PageText::Evidence.text(*lang) }</h2>
                <ul>
                    { for quoted.map(cause) }
                </ul>
            </div>
        }
    }
}
