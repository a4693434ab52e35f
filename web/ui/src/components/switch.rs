//! An on/off switch.

use yew::prelude::*;

/// Properties for [`Switch`].
#[derive(Clone, PartialEq, Properties)]
pub struct SwitchProps {
    /// The stable name, rendered as `data-action`.
    pub action: &'static str,
    /// Whether the switch is on.
    pub on: bool,
    /// Whether to highlight the switch as the suggested next click.
    pub suggested: bool,
    /// Called when the switch is clicked.
    pub ontoggle: Callback<()>,
    /// The label.
    pub children: Html,
}

/// A switch whose whole label is clickable.
#[component]
pub fn Switch(props: &SwitchProps) -> Html {
    html! {
        <button
            type="button"
            role="switch"
            class={classes!("switch", props.suggested.then_some("suggested"))}
            data-action={props.action}
            aria-checked={props.on.to_string()}
            onclick={props.ontoggle.reform(|_: MouseEvent| ())}
        >
            { props.children.clone() }
        </button>
    }
}
