//! What a real cluster printed, for readers who have nothing to paste.

use tsunagu_lessons::blackout::Example;
use tsunagu_lessons::blackout::state::{Press, Saved};
use tsunagu_words::Lang;
use tsunagu_words::why::Label;
use yew::prelude::*;

pub(super) const EXAMPLES: [(Label, &str); 7] = [
    (Label::MultiAttach, include_str!("examples/multi-attach.txt")),
    (Label::DeadNode, include_str!("examples/dead-node.txt")),
    (Label::FirstConsumer, include_str!("examples/first-consumer.txt")),
    (Label::Pending, include_str!("examples/claim-pending.txt")),
    (Label::Zone, include_str!("examples/zone-conflict.txt")),
    (Label::Terminating, include_str!("examples/claim-terminating.txt")),
    (Label::Etcd, include_str!("examples/etcd-no-leader.txt")),
];

/// What [`Examples`] are given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ExamplesProps {
    /// The language.
    pub(super) lang: Lang,
    /// Hears the text of the one that is pressed.
    pub(super) onchoose: Callback<AttrValue>,
}

/// Each is one press.
#[component]
pub(super) fn Examples(ExamplesProps { lang, onchoose }: &ExamplesProps) -> Html {
    html! {
        <div class="examples">
            <span>{ Label::Examples.text(*lang) }</span>
            { for EXAMPLES.map(|(label, text)| html! {
                <button type="button" onclick={onchoose.reform(move |_| text.into())}>{ label.text(*lang) }</button>
            }) }
            <button type="button" onclick={onchoose.reform(|_| tonight().into())}>{ Label::Tonight.text(*lang) }</button>
        </div>
    }
}

/// No real cluster lost a site for us: this is the one of the lesson `blackout`.
fn tonight() -> String {
    let code = Saved { example: Example::ThreeSites, presses: vec![Press::Lose("site-a")] }.link(1);
    crate::lessons::terminal::shown(&code).ok().flatten().unwrap_or_default()
}
