//! The panel that makes a link.

use crate::PaneProps;
use crate::state::Action;
use crate::text::Text;
use tsunagu_ui::components::Button;
use tsunagu_ui::{Label, clipboard};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// Copies the link at once, unless it has a Secret.
#[component]
pub(crate) fn Share(PaneProps { state, dispatch }: &PaneProps) -> Html {
    let (lang, is_preview) = (state.props.lang, state.preview.is_some());
    let link = use_memo((), |()| state.workspace.link());
    let url = clipboard::link_to(&state.permalink(&link.steps));
    let is_copied = use_state(|| None);
    let copy = Callback::from({
        let (url, is_copied) = (url.clone(), is_copied.setter());
        move |()| {
            let (url, is_copied) = (url.clone(), is_copied.clone());
            spawn_local(async move { is_copied.set(Some(clipboard::write(&url).await)) });
        }
    });
    use_effect_with(link.has_secret || is_preview, {
        let copy = copy.clone();
        move |&waits| {
            if !waits {
                copy.emit(());
            }
        }
    });
    let message = match *is_copied {
        _ if is_preview => Text::ShareFile.text(lang),
        Some(_) if !link.is_complete => Text::LinkIncomplete.text(lang),
        Some(true) => Text::LinkCopied.text(lang),
        Some(false) => Label::CopyManually.text(lang),
        None if link.has_secret => Text::HasSecret.text(lang),
        None => "",
    };
    let root = use_node_ref();
    let onclose = dispatch.reform({
        let root = root.clone();
        move |()| {
            let header = root.cast::<Element>().and_then(|it| it.parent_element());
            let opener =
                header.and_then(|it| it.query_selector("[data-action='copy-link']").ok()?);
            opener.map(|it| it.unchecked_into::<HtmlElement>().focus());
            Action::Share(false)
        }
    });
    html! {
        <div class="share" ref={root}>
            <p role="alert">{ message }</p>
            if is_copied.is_some() {
                <input readonly=true value={url} aria-label={Label::CopyManually.text(lang)} />
            }
            if link.has_secret && !is_preview {
                <Button action="copy-anyway" onclick={copy}>{ Text::CopyAnyway.text(lang) }</Button>
            }
            <Button action="close" onclick={onclose}>{ Text::Close.text(lang) }</Button>
        </div>
    }
}
