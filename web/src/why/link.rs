//! Shareable links to a diagnosis. A link contains a reduced state that reproduces the same
//! diagnosis.

use super::answer::CopyButton;
use super::input::Input;
use super::query::Question;
use super::worker;
use std::cell::Cell;
use std::rc::Rc;
use tsunagu_lessons::permalink;
use tsunagu_ui::clipboard;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::why::Label;
use web_sys::UrlSearchParams;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The parameter of the URL fragment that holds the text.
const NAME: &str = "why";
/// The parameter that holds the checksum. Without it, a truncated link would be read as a different
/// state.
const CHECK: &str = "check";

/// Returns the URL of the page with `text` in the input.
fn to(text: &str) -> Option<String> {
    let pairs = UrlSearchParams::new().ok()?;
    pairs.append(NAME, text);
    pairs.append(CHECK, &permalink::checksum(text));
    Some(clipboard::link_to(&String::from(pairs.to_string())))
}

/// Extracts the text from a URL fragment. Returns `None` if the link is truncated or corrupted.
pub(crate) fn linked(fragment: &str) -> Option<String> {
    let pairs = UrlSearchParams::new_with_str(fragment).ok()?;
    pairs.get(NAME).filter(|text| pairs.get(CHECK) == Some(permalink::checksum(text)))
}

/// Properties for [`Share`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ShareProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The reader's input.
    pub(super) input: Rc<Input>,
    /// The index of the diagnosis to share.
    pub(super) shown: usize,
}

/// Builds the link, and shows its full contents before it is copied.
#[component]
pub(super) fn Share(ShareProps { lang, input, shown }: &ShareProps) -> Html {
    let lang = *lang;
    let (open, replace) = (use_state(|| false), use_state(|| false));
    let held = use_state_eq(|| None::<Option<String>>);
    use_effect_with(open.then(|| (input.clone(), Question::Link { shown: *shown, replace: *replace })), {
        let held = held.setter();
        move |wanted| {
            // Clear the old link, so that one with real names cannot be copied after the box is
            // checked.
            held.set(None);
            let stale = Rc::new(Cell::new(false));
            if let Some((input, question)) = wanted.clone() {
                let stale = stale.clone();
                spawn_local(async move {
                    let text = worker::ask(&input, &question).await;
                    if !stale.get() {
                        held.set(Some(text));
                    }
                });
            }
            move || stale.set(true)
        }
    });
    let toggle = |state: &UseStateHandle<bool>| {
        let state = state.clone();
        move |_: MouseEvent| state.set(!*state)
    };
    html! {
        <>
            <button type="button" data-action="link" aria-expanded={open.to_string()} onclick={toggle(&open)}>
                <Icon shape={Shape::Link} />{ Label::Link.text(lang) }
            </button>
            if *open {
                <div class="link">
                    <label><input type="checkbox" checked={*replace} onclick={toggle(&replace)} />{ Label::Replace.text(lang) }</label>
                    if let Some(Some(text)) = &*held {
                        <CopyButton {lang} action="copy-link" label={Label::CopyLink} text={to(text).unwrap_or_default()} />
                        <p>{ Label::LinkHolds.text(lang) }</p>
                        <pre tabindex="0">{ text }</pre>
                    } else {
                        <p>{ (if held.is_some() { Label::NoLink } else { Label::Reading }).text(lang) }</p>
                    }
                </div>
            }
        </>
    }
}
