//! The status message of a figure.

use super::icon::{Icon, Shape};
use crate::unbroken;
use tsunagu_i18n::Tone;
use web_sys::Element;
use yew::prelude::*;

/// Properties for [`Verdict`].
#[derive(Clone, PartialEq, Properties)]
pub struct VerdictProps {
    /// Whether to style the verdict as a failure, such as a rejected action. Overrides `tone`.
    pub rejected: bool,
    /// The emphasis with which the verdict is displayed.
    pub tone: Tone,
    /// The one-sentence summary, shown in bold.
    pub summary: AttrValue,
    /// The reason, which may be empty.
    pub reason: AttrValue,
    /// The label that unfolds the reason. Without one, the reason is always shown.
    #[prop_or_default]
    pub fold: Option<&'static str>,
}

/// The current status as a bold sentence and a reason. Screen readers announce changes.
#[component]
pub fn Verdict(props: &VerdictProps) -> Html {
    let VerdictProps {
        rejected,
        tone,
        summary,
        reason,
        fold,
    } = props;
    // The reader's choice outlasts a verdict that has no reason.
    let is_open = use_state_eq(|| false);
    let ontoggle = use_callback(is_open.setter(), |event: Event, is_open| {
        is_open.set(
            event
                .target_unchecked_into::<Element>()
                .has_attribute("open"),
        );
    });
    let sentence = html! { <strong>{ unbroken(summary) }</strong> };
    let reason = (!reason.is_empty()).then(|| html! { <p>{ unbroken(reason) }</p> });
    let shape = match tone {
        _ if *rejected => Shape::Cross,
        Tone::Danger => Shape::Question,
        Tone::Plain => Shape::Dot,
        Tone::Success => Shape::Check,
    };
    let data_tone = if *rejected { "rejected" } else { tone.as_str() };
    html! {
        <div class="verdict" data-role="verdict" data-tone={data_tone} role="status">
            <Icon {shape} />
            if let Some(label) = fold.filter(|_| reason.is_some()) {
                <details open={*is_open} {ontoggle}>
                    <summary data-action="details">{ sentence }<small>{ label }</small></summary>
                    { reason }
                </details>
            } else {
                { sentence }{ reason }
            }
        </div>
    }
}
