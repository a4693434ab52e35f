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

/// Shows the current hint, or the takeaway if no hint is left. A hint has the same dashed outline
/// as the `.suggested` control that it refers to.
#[component]
pub fn Guide(props: &GuideProps) -> Html {
    let (role, label, text) = match &props.hint {
        Some(hint) => ("hint", Label::Try, hint),
        None => ("takeaway", Label::Takeaway, &props.takeaway),
    };
    html! {
        <p class="guide" data-role={role}>
            <span class="tag">{ label.text(props.lang) }</span>
            { unbroken(text) }
        </p>
    }
}
