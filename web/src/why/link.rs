//! A link to an answer: it holds a reduced situation, from which that answer comes again.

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

/// The name in the address behind `#`.
const NAME: &str = "why";
/// The name of the check. Without one, half a link would be read as another situation.
const CHECK: &str = "check";

/// The address of a page where this text stands in the field.
fn to(text: &str) -> Option<String> {
    let pairs = UrlSearchParams::new().ok()?;
    pairs.append(NAME, text);
    pairs.append(CHECK, &permalink::checksum(text));
    Some(clipboard::link_to(&String::from(pairs.to_string())))
}

/// The text in what stands behind `#`; `None`: the link was cut off or changed.
pub(crate) fn linked(fragment: &str) -> Option<String> {
    let pairs = UrlSearchParams::new_with_str(fragment).ok()?;
    pairs.get(NAME).filter(|text| pairs.get(CHECK) == Some(permalink::checksum(text)))
}

/// What [`Share`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ShareProps {
    /// The language.
    pub(super) lang: Lang,
    /// The paste.
    pub(super) input: Rc<Input>,
    /// Which of its answers.
    pub(super) shown: usize,
}

/// Makes the link, and shows all that it holds before it is copied.
#[component]
pub(super) fn Share(ShareProps { lang, input, shown }: &ShareProps) -> Html {
    let lang = *lang;
    let (open, replace) = (use_state(|| false), use_state(|| false));
    let held = use_state_eq(|| None::<Option<String>>);
    use_effect_with(open.then(|| (input.clone(), Question::Link { shown: *shown, replace: *replace })), {
        let held = held.setter();
        move |wanted| {
            // A link with the real names must not be there to copy after the box was ticked.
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
