use super::icon::{Icon, Shape};
use crate::clipboard;
use gloo::utils::window;
use tsunagu_words::{Label, Lang};
use yew::platform::spawn_local;
use yew::prelude::*;

/// What [`Tools`] are given.
#[derive(Clone, PartialEq, Properties)]
pub struct ToolsProps {
    /// The language.
    pub lang: Lang,
    /// Whether there is more than going to the start.
    pub full: bool,
    /// The permalink code of the present.
    pub code: AttrValue,
    /// Whether going to the start shows the most now.
    #[prop_or_default]
    pub next: bool,
    /// One step back.
    pub onundo: Callback<()>,
    /// One step forward again.
    pub onredo: Callback<()>,
    /// To the start.
    pub onreset: Callback<()>,
}

/// Given by whoever has the field of `#why`: whether a terminal shows anything where a permalink code leads.
pub type Terminal = Callback<AttrValue, bool>;

/// What came of copying the link.
#[derive(Clone, PartialEq)]
enum Copied {
    /// This code is on the clipboard.
    Done(AttrValue),
    /// There is no clipboard here, so this is the address, to copy by hand.
    ByHand(AttrValue, String),
}

/// Back, forward, to the start, a link to the present, and the present as a terminal shows it: small, and aside.
#[component]
pub fn Tools(props: &ToolsProps) -> Html {
    let ToolsProps { lang, full, code, next, onundo, onredo, onreset } = props.clone();
    let copied = use_state(|| None);
    let terminal = use_context::<Terminal>();
    let seen = use_memo((terminal, code.clone()), |(terminal, code)| {
        terminal.as_ref().is_some_and(|terminal| terminal.emit(code.clone()))
    });
    let oncopy = {
        let (copied, code) = (copied.clone(), code.clone());
        Callback::from(move |()| {
            let (copied, code) = (copied.clone(), code.clone());
            spawn_local(async move {
                let address = clipboard::link_to(&code);
                let done = clipboard::write(&address).await;
                copied.set(Some(if done { Copied::Done(code) } else { Copied::ByHand(code, address) }));
            });
        })
    };
    // Whoever comes back from there finds the lesson as it was left.
    let onleave = {
        let code = code.clone();
        Callback::from(move |_: MouseEvent| {
            let _ = window().location().replace(&format!("#{code}"));
        })
    };
    // After the next step the link leads elsewhere.
    let done = matches!(&*copied, Some(Copied::Done(old)) if *old == code);
    let by_hand = match &*copied {
        Some(Copied::ByHand(old, address)) if *old == code => Some(address.clone()),
        _ => None,
    };
    let tool = |action: &'static str, label: Label, shape: Shape, onpress: Callback<()>| {
        let label = label.text(lang);
        let class = (next && action == "reset").then_some("next");
        html! {
            <button type="button" {class} data-action={action} title={label} aria-label={label} onclick={onpress.reform(|_: MouseEvent| ())}>
                <Icon {shape} />
            </button>
        }
    };
    html! {
        <div class="tools">
            if full {
                { tool("undo", Label::Undo, Shape::Undo, onundo) }
                { tool("redo", Label::Redo, Shape::Redo, onredo) }
            }
            { tool("reset", Label::Reset, Shape::Reset, onreset) }
            if full {
                { tool("copy-link", if done { Label::Copied } else { Label::CopyLink }, if done { Shape::Check } else { Shape::Link }, oncopy) }
            }
            if *seen {
                <a href={format!("#why.{code}")} data-action="terminal" onclick={onleave} title={Label::Terminal.text(lang)} aria-label={Label::Terminal.text(lang)}>
                    <Icon shape={Shape::Prompt} />
                </a>
            }
            if let Some(address) = by_hand {
                <input class="address" readonly=true value={address} aria-label={Label::CopyByHand.text(lang)} />
            }
        </div>
    }
}
