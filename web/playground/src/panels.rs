//! The panels that make a link and that confirm a reset.

use crate::PaneProps;
use crate::state::{Action, Panel};
use crate::text::Text;
use tsunagu_ui::components::Button;
use tsunagu_ui::{Label, clipboard};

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
    let onclose = dispatch.reform(|()| Action::Toggle(Panel::CopyLink));
    html! {
        <div class="popup">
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

#[component]
pub(crate) fn ConfirmReset(PaneProps { state, dispatch }: &PaneProps) -> Html {
    let lang = state.props.lang;
    html! {
        <div class="popup">
            <p role="alert">{ Text::ResetWarning.text(lang) }</p>
            <Button action="confirm-reset" onclick={dispatch.reform(|()| Action::Seek(0))}>{ Label::Reset.text(lang) }</Button>
            <Button action="close" onclick={dispatch.reform(|()| Action::Toggle(Panel::Reset))}>{ Text::Cancel.text(lang) }</Button>
        </div>
    }
}
