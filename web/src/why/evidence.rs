use tsunagu_words::Lang;
use tsunagu_words::why::Label;
use yew::prelude::*;

/// What [`Evidence`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct EvidenceProps {
    /// The language.
    pub(super) lang: Lang,
    /// For each cause, the lines that it rests on.
    pub(super) quotes: Vec<Vec<String>>,
    /// The cause that is pointed at.
    pub(super) pointed: Option<usize>,
    /// Hears which cause is pointed at.
    pub(super) onpoint: Callback<Option<usize>>,
}

/// The lines that count, together and whole: in the field they are far apart, and end beyond its edge.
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
