//! The hints and the takeaway of a figure.

use crate::{Label, unbroken};
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// Properties for [`Guide`].
#[derive(Clone, PartialEq, Properties)]
pub struct GuideProps {
    /// The display language.
    pub lang: Lang,
    /// A question with the instruction to use the highlighted control, or `None` if the user has
    /// completed all suggested steps.
    pub hint: Option<AttrValue>,
    /// The sentence that sums up the figure.
    pub takeaway: AttrValue,
}

/// Shows the current hint, or the takeaway if no hint is left.
#[component]
pub fn Guide(props: &GuideProps) -> Html {
    html! {
        if let Some(hint) = &props.hint {
            <p class="guide" data-role="hint">{ unbroken(hint) }</p>
        } else {
            <p class="guide" data-role="takeaway">
                <strong>{ Label::Takeaway.text(props.lang) }</strong>{ unbroken(&props.takeaway) }
            </p>
        }
    }
}
