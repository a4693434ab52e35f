//! Sample manifests and output from real clusters, for trying the page without a cluster.

use tsunagu_i18n::Lang;
use tsunagu_i18n::why::Label;
use tsunagu_lessons::blackout::Example;
use tsunagu_lessons::blackout::state::{LessonState, UserAction};
use yew::prelude::*;

pub(super) const EXAMPLES: [(Label, &str); 8] = [
    (
        Label::MultiAttach,
        include_str!("examples/multi-attach.txt"),
    ),
    (
        Label::NodeNotReady,
        include_str!("examples/node-not-ready.txt"),
    ),
    (
        Label::FirstConsumer,
        include_str!("examples/wait-for-first-consumer.txt"),
    ),
    (Label::Pending, include_str!("examples/pvc-pending.txt")),
    (Label::Zone, include_str!("examples/zone-conflict.txt")),
    (
        Label::Terminating,
        include_str!("examples/pvc-terminating.txt"),
    ),
    (Label::Etcd, include_str!("examples/etcd-no-leader.txt")),
    (Label::Manifests, include_str!("examples/manifests.txt")),
];

/// Properties for [`Examples`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ExamplesProps {
    /// The display language.
    pub(super) lang: Lang,
    /// Called with the text of the clicked example.
    pub(super) onchoose: Callback<AttrValue>,
}

/// A button for each example.
#[component]
pub(super) fn Examples(ExamplesProps { lang, onchoose }: &ExamplesProps) -> Html {
    html! {
        <div class="examples">
            <span>{ Label::Examples.text(*lang) }</span>
            { for EXAMPLES.map(|(label, text)| html! {
                <button type="button" onclick={onchoose.reform(move |_| text.into())}>
                    { label.text(*lang) }
                </button>
            }) }
            <button type="button" onclick={onchoose.reform(|_| site_outage().into())}>
                { Label::SiteDown.text(*lang) }
            </button>
        </div>
    }
}

/// Returns the site outage example. Unlike the others, it is output of the `blackout` simulation.
fn site_outage() -> String {
    let state = LessonState {
        example: Example::ThreeSites,
        actions: vec![UserAction::ToggleFailure("site-a")],
    };
    let code = state.permalink(state.actions.len());
    tsunagu_figures::terminal::output(&code)
        .ok()
        .flatten()
        .unwrap_or_default()
}
