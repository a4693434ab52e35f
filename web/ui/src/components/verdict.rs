//! The *verdict*: the status message in which a figure explains the result of the last click.

use super::icon::{Icon, Shape};
use crate::unbroken;
use tsunagu_i18n::Tone;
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
}

impl VerdictProps {
    /// Returns the value of `data-tone`: `rejected`, or the name of the tone.
    #[must_use]
    pub fn tone_name(&self) -> &'static str {
        if self.rejected {
            "rejected"
        } else {
            self.tone.as_str()
        }
    }
}

/// The current status as a bold sentence and a reason.
#[component]
pub fn Verdict(props: &VerdictProps) -> Html {
    let VerdictProps {
        rejected,
        tone,
        summary,
        reason,
    } = props;
    let shape = match tone {
        _ if *rejected => Shape::Cross,
        Tone::Danger => Shape::Question,
        Tone::Plain => Shape::Info,
        Tone::Success => Shape::Check,
    };
    html! {
        <div class="verdict" data-role="verdict" data-tone={props.tone_name()}>
            <Icon {shape} />
            <strong>{ unbroken(summary) }</strong>
            if !reason.is_empty() {
                <p>{ unbroken(reason) }</p>
            }
        </div>
    }
}
