//! What stands in for a figure until its WebAssembly has loaded.

use crate::Label;
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// Properties for [`Prerendered`].
#[derive(Clone, PartialEq, Properties)]
pub struct PrerenderedProps {
    /// The display language.
    pub lang: Lang,
    /// The figure as it looks before the first click.
    pub children: Html,
}

/// Wraps a figure that is rendered at build time, and says that it is loading if that takes a
/// while. `web/embed/early-input.js` records the reader's input, and later swaps in the interactive
/// figure.
#[component]
pub fn Prerendered(PrerenderedProps { lang, children }: &PrerenderedProps) -> Html {
    html! {
        <div class="prerendered" data-loading={Label::Loading.text(*lang)}>{ children.clone() }</div>
    }
}
