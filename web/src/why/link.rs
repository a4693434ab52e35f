//! Shareable links to a diagnosis. Instead of the pasted text, a link contains only the object
//! names and states that are needed to reproduce the diagnosis.

use super::diagnosis::CopyButton;
use super::input::Input;
use super::query::WorkerRequest;
use super::worker;
use std::cell::Cell;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::why::Label;
use tsunagu_lessons::permalink;
use tsunagu_ui::clipboard;
use tsunagu_ui::components::{Icon, Shape};
use web_sys::UrlSearchParams;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The parameter of the URL fragment that holds the text.
const TEXT_PARAM: &str = "why";
/// The parameter that holds the checksum. Without it, a truncated link would be read as a different
/// state.
const CHECKSUM_PARAM: &str = "check";

/// Returns the URL of the page with `text` in the input.
fn url_for(text: &str) -> Option<String> {
    let pairs = UrlSearchParams::new().ok()?;
    pairs.append(TEXT_PARAM, text);
    pairs.append(CHECKSUM_PARAM, &permalink::checksum(text));
    Some(clipboard::link_to(&String::from(pairs.to_string())))
}

/// Extracts the text from a URL fragment. Returns `None` if the link is truncated or corrupted.
pub(crate) fn text_from_fragment(fragment: &str) -> Option<String> {
    let pairs = UrlSearchParams::new_with_str(fragment).ok()?;
    pairs
        .get(TEXT_PARAM)
        .filter(|text| pairs.get(CHECKSUM_PARAM) == Some(permalink::checksum(text)))
}

/// The text that the worker prepares for a link.
#[derive(PartialEq)]
enum LinkText {
    /// The worker has not replied yet.
    Pending,
    /// The worker could not build a link that reproduces the diagnosis.
    Unavailable,
    /// The object names and states to put in the link.
    Ready(String),
}

/// Properties for [`Share`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ShareProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The reader's input.
    pub(super) input: Rc<Input>,
    /// The index of the diagnosis to share.
    pub(super) selected: usize,
}

/// Builds the link, and shows its full contents before it is copied.
#[component]
pub(super) fn Share(
    ShareProps {
        lang,
        input,
        selected,
    }: &ShareProps,
) -> Html {
    let lang = *lang;
    let open = use_state(|| false);
    let replace_names = use_state(|| false);
    let link_text = use_state_eq(|| LinkText::Pending);

    let request = WorkerRequest::Link {
        selected: *selected,
        replace_names: *replace_names,
    };
    use_effect_with(open.then(|| (input.clone(), request)), {
        let link_text = link_text.setter();
        move |request| {
            // Clear the old link, so that one with real names cannot be copied after the box is
            // checked.
            link_text.set(LinkText::Pending);
            let stale = Rc::new(Cell::new(false));
            if let Some((input, request)) = request.clone() {
                let stale = stale.clone();
                spawn_local(async move {
                    let text = worker::send(&input, &request).await;
                    if !stale.get() {
                        link_text.set(text.map_or(LinkText::Unavailable, LinkText::Ready));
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
            <button
                type="button"
                data-action="link"
                aria-expanded={open.to_string()}
                onclick={toggle(&open)}
            >
                <Icon shape={Shape::Link} />{ Label::Link.text(lang) }
            </button>
            if *open {
                <div class="link">
                    <label>
                        <input
                            type="checkbox"
                            checked={*replace_names}
                            onclick={toggle(&replace_names)}
                        />
                        { Label::ReplaceNames.text(lang) }
                    </label>
                    if let LinkText::Ready(text) = &*link_text {
                        <CopyButton
                            {lang}
                            action="copy-link"
                            label={Label::CopyLink}
                            text={url_for(text).unwrap_or_default()}
                        />
                        <p>{ Label::LinkContents.text(lang) }</p>
                        <pre tabindex="0">{ text }</pre>
                    } else if *link_text == LinkText::Unavailable {
                        <p>{ Label::NoLink.text(lang) }</p>
                    } else {
                        <p>{ Label::Analyzing.text(lang) }</p>
                    }
                </div>
            }
        </>
    }
}
