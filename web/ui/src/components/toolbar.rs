//! The toolbar of a figure.

use super::icon::{Icon, Shape};
use crate::Label;
use crate::clipboard;
use tsunagu_i18n::Lang;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The buttons that a [`Toolbar`] has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tools {
    /// Reset.
    ResetOnly,
    /// Reset and the permalink.
    ResetAndLink,
    /// Undo, reset and the permalink.
    WithoutRedo,
    /// Undo, redo, reset and the permalink.
    All,
}

/// Properties for [`Toolbar`].
#[derive(Clone, PartialEq, Properties)]
pub struct ToolbarProps {
    /// The display language.
    pub lang: Lang,
    /// The buttons to show.
    pub tools: Tools,
    /// The current state, encoded as the URL fragment of its permalink.
    #[prop_or_default]
    pub code: AttrValue,
    /// If set, the link button calls this first, and copies the code that it returns. A figure that
    /// is playing pauses there, so that the link opens what the reader sees.
    #[prop_or_default]
    pub hold: Option<Callback<(), AttrValue>>,
    /// Whether to highlight the reset button as the suggested next action.
    #[prop_or_default]
    pub suggest_reset: bool,
    /// Called to undo a step.
    pub onundo: Callback<()>,
    /// Called to redo a step.
    pub onredo: Callback<()>,
    /// Called to reset the figure.
    pub onreset: Callback<()>,
    /// If set, the link button calls this instead of copying the link to `code`.
    #[prop_or_default]
    pub onlink: Option<Callback<()>>,
}

/// The result of copying the link.
#[derive(Clone, PartialEq)]
enum CopyResult {
    /// The link was copied to the clipboard. Holds the [`ToolbarProps::code`] that it links to.
    Done(AttrValue),
    /// The clipboard is unavailable, so the URL is shown for manual copying. Holds the
    /// [`ToolbarProps::code`] and its URL.
    Manual(AttrValue, String),
}

/// A compact toolbar: undo, redo, reset and a permalink.
#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let ToolbarProps {
        lang,
        tools,
        code,
        hold,
        suggest_reset,
        onundo,
        onredo,
        onreset,
        onlink,
    } = props.clone();
    let copied = use_state(|| None);
    let addressing = clipboard::use_addressing();
    let oncopy = {
        let (copied, code) = (copied.clone(), code.clone());
        Callback::from(move |()| {
            let code = hold.as_ref().map_or(code.clone(), |hold| hold.emit(()));
            let (copied, url) = (copied.clone(), addressing.link_to(&code));
            spawn_local(async move {
                let is_copied = clipboard::write(&url).await;
                copied.set(Some(if is_copied {
                    CopyResult::Done(code)
                } else {
                    CopyResult::Manual(code, url)
                }));
            });
        })
    };
    // The copy result applies only until the next step changes the link.
    let is_copied = matches!(&*copied, Some(CopyResult::Done(copied_code)) if *copied_code == code);
    let manual_url = match &*copied {
        Some(CopyResult::Manual(copied_code, url)) if *copied_code == code => Some(url.clone()),
        _ => None,
    };
    let (copy_label, copy_shape) = if is_copied {
        (Label::Copied, Shape::Check)
    } else {
        (Label::CopyLink, Shape::Link)
    };

    let tool = |action: &'static str, label: Label, shape: Shape, callback: Callback<()>| {
        let label = label.text(lang);
        let class = (suggest_reset && action == "reset").then_some("suggested");
        html! {
            <button
                type="button"
                {class}
                data-action={action}
                title={label}
                aria-label={label}
                onclick={callback.reform(|_: MouseEvent| ())}
            >
                <Icon {shape} />
                if action == "reset" {
                    <span>{ label }</span>
                }
            </button>
        }
    };
    html! {
        <div class="toolbar" data-permalink={&code}>
            if matches!(tools, Tools::WithoutRedo | Tools::All) {
                { tool("undo", Label::Undo, Shape::Undo, onundo) }
            }
            if tools == Tools::All {
                { tool("redo", Label::Redo, Shape::Redo, onredo) }
            }
            { tool("reset", Label::Reset, Shape::Reset, onreset) }
            if tools != Tools::ResetOnly {
                { tool("copy-link", copy_label, copy_shape, onlink.unwrap_or(oncopy)) }
            }
            if let Some(url) = manual_url {
                <input
                    class="permalink"
                    readonly=true
                    value={url}
                    aria-label={Label::CopyManually.text(lang)}
                />
            }
        </div>
    }
}
