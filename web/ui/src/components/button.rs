//! The button for an action in a figure.

use yew::prelude::*;

/// Properties for [`Button`].
#[derive(Clone, PartialEq, Properties)]
pub struct ButtonProps {
    /// The stable name of the action, rendered as `data-action`.
    pub action: &'static str,
    /// Called when the button is clicked.
    pub onclick: Callback<()>,
    /// Whether to highlight the button as the suggested next click.
    #[prop_or_default]
    pub suggested: bool,
    /// The state of a toggle button, or `None` for a plain one.
    #[prop_or_default]
    pub pressed: Option<bool>,
    /// The accessible name, if it differs from the one that a browser derives from the label.
    #[prop_or_default]
    pub aria_label: Option<&'static str>,
    /// The label.
    pub children: Html,
}

/// A button that is never disabled: an invalid action is rejected, and the rejection is what the
/// figure teaches.
#[component]
pub fn Button(props: &ButtonProps) -> Html {
    let ButtonProps {
        action,
        onclick,
        suggested,
        pressed,
        aria_label,
        children,
    } = props;
    html! {
        <button
            type="button"
            class={classes!("button", suggested.then_some("suggested"))}
            data-action={*action}
            aria-pressed={pressed.map(|on| on.to_string())}
            aria-label={*aria_label}
            onclick={onclick.reform(|_: MouseEvent| ())}
        >
            { children.clone() }
        </button>
    }
}
