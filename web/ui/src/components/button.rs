use yew::prelude::*;

/// What a [`Button`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct ButtonProps {
    /// The stable name of what it does: `data-action`.
    pub action: &'static str,
    /// Hears the press.
    pub onpress: Callback<()>,
    /// Whether it is the press that shows the most now. It then stands out.
    #[prop_or_default]
    pub next: bool,
    /// Whether it is on, for one that stays pressed.
    #[prop_or_default]
    pub pressed: Option<bool>,
    /// What is said where it was pressed, for a press that changed nothing.
    #[prop_or_default]
    pub note: Option<AttrValue>,
    /// Its label.
    pub children: Html,
}

/// Something to press. It is never disabled: what cannot work is refused, and the refusal is the lesson.
#[component]
pub fn Button(props: &ButtonProps) -> Html {
    let ButtonProps { action, onpress, next, pressed, note, children } = props;
    html! {
        <span class="press">
            <button
                type="button"
                class={classes!("button", next.then_some("next"))}
                data-action={*action}
                aria-pressed={pressed.map(|on| on.to_string())}
                onclick={onpress.reform(|_: MouseEvent| ())}
            >
                { children.clone() }
            </button>
            if let Some(note) = note {
                <span class="note" role="status">{ note }</span>
            }
        </span>
    }
}
