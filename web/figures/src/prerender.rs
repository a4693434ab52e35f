//! Renders components to HTML at build time.

use futures::executor::block_on;
use yew::LocalServerRenderer;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct RootProps {
    content: Html,
}

#[component]
fn Root(props: &RootProps) -> Html {
    props.content.clone()
}

/// Returns the HTML of `content`, without markers for hydration.
#[must_use]
pub fn render(content: Html) -> String {
    let renderer = LocalServerRenderer::<Root>::with_props(RootProps { content });
    block_on(renderer.hydratable(false).render())
}
