//! Sample manifests and output from real clusters, for trying the page without a cluster.

use crate::text::PageText;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::Example;
use yew::prelude::*;

pub(super) const EXAMPLES: [(PageText, &str); 8] = [
    (
        PageText::MultiAttach,
        include_str!("examples/multi-attach.txt"),
    ),
    (
        PageText::NodeNotReady,
        include_str!("examples/node-not-ready.txt"),
    ),
    (
        PageText::FirstConsumer,
        include_str!("examples/wait-for-first-consumer.txt"),
    ),
    (PageText::Pending, include_str!("examples/pvc-pending.txt")),
    (PageText::Zone, include_str!("examples/zone-conflict.txt")),
    (
        PageText::Terminating,
        include_str!("examples/pvc-terminating.txt"),
    ),
    (PageText::Etcd, include_str!("examples/etcd-no-leader.txt")),
    (PageText::Manifests, include_str!("examples/manifests.txt")),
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
            <span>{ PageText::Examples.text(*lang) }</span>
            { for EXAMPLES.map(|(label, text)| html! {
                <button type="button" onclick={onchoose.reform(move |_| text.into())}>
                    { label.text(*lang) }
                </button>
            }) }
            <button type="button" onclick={onchoose.reform(|_| site_outage().into())}>
                { PageText::SiteDown.text(*lang) }
            </button>
        </div>
    }
}

/// Returns the site outage example. Unlike the others, it is output of the `outage` simulation.
fn site_outage() -> String {
    let world = Example::ThreeSites.after_losing("site-a");
    tsunagu_figures::terminal::during_outage(&world)
        .dump()
        .unwrap_or_default()
}
