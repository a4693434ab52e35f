//! An on/off switch.

use yew::prelude::*;

/// Properties for [`Switch`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SwitchProps {
    /// The stable name, rendered as `data-action`.
    pub(super) action: &'static str,
    /// Whether the switch is on.
    pub(super) on: bool,
    /// Whether to highlight the switch as the suggested next click.
    pub(super) next: bool,
    /// Called when the switch is clicked.
    pub(super) ontoggle: Callback<()>,
    /// The label.
    pub(super) children: Html,
}

/// A switch whose whole label is clickable.
#[component]
pub(super) fn Switch(props: &SwitchProps) -> Html {
    html! {
        <button
            type="button"
            role="switch"
            class={classes!("switch", props.next.then_some("suggested"))}
            data-action={props.action}
            aria-checked={props.on.to_string()}
            onclick={props.ontoggle.reform(|_: MouseEvent| ())}
        >
            { props.children.clone() }
        </button>
    }
}
