//! A shell command or YAML fragment that can be copied.

use gloo::utils::window;
use tsunagu_i18n::Lang;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::{Label, clipboard};
use yew::platform::spawn_local;
use yew::prelude::*;

/// Properties for [`Command`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CommandProps {
    /// The display language.
    pub(crate) lang: Lang,
    /// The text to show and copy.
    pub(crate) line: AttrValue,
    /// Whether long lines scroll instead of wrapping, which would hide the indentation of YAML.
    #[prop_or_default]
    pub(crate) scroll: bool,
}

/// A shell command with a copy button. If the clipboard is unavailable, the button selects the
/// text.
#[component]
pub(crate) fn Command(CommandProps { lang, line, scroll }: &CommandProps) -> Html {
    let copied = use_state(AttrValue::default);
    let is_copied = *copied == *line;
    let code = use_node_ref();
    let onclick = {
        let (line, code) = (line.clone(), code.clone());
        Callback::from(move |_: MouseEvent| {
            let (copied, line, code) = (copied.clone(), line.clone(), code.clone());
            spawn_local(async move {
                if clipboard::write(&line).await {
                    copied.set(line);
                } else {
                    select(&code);
                }
            });
        })
    };
    let (shape, label) = if is_copied {
        (Shape::Check, Label::Copied)
    } else {
        (Shape::Copy, Label::Copy)
    };
    let label = label.text(*lang);
    html! {
        <div class="command">
            <code ref={code} class={classes!(scroll.then_some("scroll"))} tabindex={scroll.then_some("0")}>
                { line }
            </code>
            <button
                type="button"
                data-action="copy-command"
                title={label}
                aria-label={label}
                {onclick}
            >
                <Icon {shape} />
            </button>
        </div>
    }
}

/// Selects the text of an element, so that the reader can copy it.
fn select(element: &NodeRef) -> Option<()> {
    let selection = window().get_selection().ok()??;
    selection.select_all_children(&element.get()?).ok()
}
