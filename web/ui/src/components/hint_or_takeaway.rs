//! The text that guides the reader of a figure: a *hint* suggests the next click, and the
//! *takeaway* sums up the figure at the end.

use crate::{Label, unbroken};
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// Properties for [`HintOrTakeaway`].
#[derive(Clone, PartialEq, Properties)]
pub struct HintOrTakeawayProps {
    /// The display language.
    pub lang: Lang,
    /// The text that suggests the highlighted control, if there is one.
    pub hint: Option<AttrValue>,
    /// The sentence that sums up the figure, once the reader has discovered everything.
    pub takeaway: Option<AttrValue>,
}

/// Shows the hint, or else the takeaway, or nothing.
#[component]
pub fn HintOrTakeaway(props: &HintOrTakeawayProps) -> Html {
    html! {
        if let Some(hint) = &props.hint {
            <p class="hint-or-takeaway" data-role="hint">{ unbroken(hint) }</p>
        } else if let Some(takeaway) = &props.takeaway {
            <p class="hint-or-takeaway" data-role="takeaway">
                <strong>{ Label::Takeaway.text(props.lang) }</strong>{ unbroken(takeaway) }
            </p>
        }
    }
}
