use super::icon::{Icon, Shape};
use tsunagu_words::Tone;
use yew::prelude::*;

/// What a [`Verdict`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct VerdictProps {
    /// Whether the last press was refused.
    pub refused: bool,
    /// How strongly it is shown.
    pub tone: Tone,
    /// The one bold sentence.
    pub sentence: AttrValue,
    /// Why.
    pub reason: AttrValue,
}

/// How things stand: one bold sentence and one reason, announced when they change.
#[component]
pub fn Verdict(VerdictProps { refused, tone, sentence, reason }: &VerdictProps) -> Html {
    let shape = match tone {
        _ if *refused => Shape::Cross,
        Tone::Danger => Shape::Question,
        Tone::Plain => Shape::Dot,
        Tone::Works => Shape::Check,
    };
    let look = if *refused { "refused" } else { tone.as_str() };
    html! {
        <div class="verdict" data-role="verdict" data-tone={look} role="status">
            <Icon {shape} />
            <strong>{ sentence }</strong>
            <p>{ reason }</p>
        </div>
    }
}
