use tsunagu_words::Lang;
use tsunagu_words::why::Label;
use yew::prelude::*;

/// Properties for [`Evidence`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct EvidenceProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The input lines that support each cause.
    pub(super) quotes: Vec<Vec<String>>,
    /// The index of the highlighted cause.
    pub(super) pointed: Option<usize>,
    /// Called when the highlighted cause changes.
    pub(super) onpoint: Callback<Option<usize>>,
}

/// Quotes the supporting lines together and unclipped. In the input, they may be far apart and
/// overflow its width.
#[component]
pub(super) fn Evidence(EvidenceProps { lang, quotes, pointed, onpoint }: &EvidenceProps) -> Html {
    let cause = |(at, lines): (usize, &Vec<String>)| {
        html! {
            <li class={classes!((*pointed == Some(at)).then_some("pointed"))} onpointerenter={onpoint.reform(move |_| Some(at))}>
                <span class="number">{ at + 1 }</span>
                <samp>{ lines.join("\n") }</samp>
            </li>
        }
    };
    html! {
        if quotes.iter().any(|lines| !lines.is_empty()) {
            <div class="evidence">
                <h2>{ Label::Evidence.text(*lang) }</h2>
                <ul>{ for quotes.iter().enumerate().filter(|(_, lines)| !lines.is_empty()).map(cause) }</ul>
            </div>
        }
    }
}
