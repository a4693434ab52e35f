//! The panels that make a link and that confirm a reset.

use crate::PaneProps;
use crate::backup::download;
use crate::state::{Action, Panel, SOURCE};
use crate::text::Text;
use std::rc::Rc;
use tsunagu_protocol::{Change, PackedChallenge, Permalink, Shared};
use tsunagu_ui::components::Button;
use tsunagu_ui::{Label, clipboard};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The length of a whole link, beyond which chat and mail programs tend to cut it.
const MAX_LENGTH: usize = 8_000;

#[derive(PartialEq, Properties)]
pub(crate) struct ShareProps {
    pub(crate) pane: PaneProps,
    pub(crate) shared: Rc<Shared>,
}

/// The panel that shares a link. It copies the link at once, unless it has a warning to show first.
#[component]
pub(crate) fn Share(
    ShareProps {
        pane: PaneProps {
            state, dispatch, ..
        },
        shared,
    }: &ShareProps,
) -> Html {
    let (lang, panel) = (state.props.lang, state.screen.panel.unwrap_or(Panel::Share));
    let link = Permalink {
        start: shared
            .challenge
            .as_ref()
            .map_or(&state.target.name, |packed| &packed.start),
        steps: &shared.steps,
        digest: &shared.digest,
    };
    let url = clipboard::use_addressing().link_to(&link.to_string());
    let is_challenge = shared.challenge.is_some() && link.steps.is_empty();
    let too_long = if is_challenge {
        Text::ChallengeTooLong
    } else {
        Text::LinkTooLong
    };
    let conditions = [
        (url.len() > MAX_LENGTH, too_long),
        (shared.has_secret, Text::HasSecret),
        (state.task.error.is_some(), Text::NotVerified),
        (
            state
                .work
                .source
                .as_ref()
                .is_some_and(|it| it.edited != it.previewed),
            Text::NotPreviewed,
        ),
    ];
    let warnings = Vec::from_iter(
        conditions
            .iter()
            .filter(|it| it.0)
            .map(|it| it.1.text(lang)),
    )
    .join(" ");
    let is_copied = use_state(|| None);
    let copy = Callback::from({
        let (url, is_copied) = (url.clone(), is_copied.setter());
        move |()| {
            let (url, is_copied) = (url.clone(), is_copied.clone());
            spawn_local(async move { is_copied.set(Some(clipboard::write(&url).await)) });
        }
    });
    use_effect_with(!warnings.is_empty(), {
        let copy = copy.clone();
        move |&waits| {
            if !waits {
                copy.emit(());
            }
        }
    });
    // The button for this panel is at the end of the tab order, and the popup may cover it.
    let popup = use_node_ref();
    use_effect_with(popup.clone(), move |popup| {
        if panel == Panel::Share {
            focus_first_button(popup);
        }
    });
    let message = match *is_copied {
        Some(_) if !shared.is_complete => Text::LinkIncomplete.text(lang),
        Some(true) if link.steps.is_empty() => Text::ChallengeCopied.text(lang),
        Some(true) => Text::LinkCopied.text(lang),
        Some(false) => Label::CopyManually.text(lang),
        None => &warnings,
    };
    let onclose = dispatch.reform(move |()| Action::Toggle(panel));
    html! {
        <div class="popup" tabindex="-1" ref={popup}>
            <p role="alert">{ message }</p>
            if state.is_preview() && !shared.files.is_empty() {
                <p>{ Text::Includes.text(lang) }{ &shared.files }</p>
            }
            if is_copied.is_some() {
                <input readonly=true value={url} aria-label={Label::CopyManually.text(lang)} />
            }
            if !warnings.is_empty() {
                <Button action="copy-anyway" onclick={copy}>{ Text::CopyAnyway.text(lang) }</Button>
            } else if *is_copied == Some(false) {
                // Safari allows copying only during a click, which has ended when the engine answers.
                <Button action="copy" onclick={copy}>{ Label::Copy.text(lang) }</Button>
            }
            if let Some(PackedChallenge { source, .. }) = shared.challenge.clone() {
                <Button action="download" onclick={move |()| { download(SOURCE, &source); }}>{ Text::Download.text(lang) }</Button>
            }
            <Button action="close" onclick={onclose}>{ Text::Close.text(lang) }</Button>
        </div>
    }
}

fn focus_first_button(popup: &NodeRef) -> Option<()> {
    let button = popup.cast::<Element>()?.query_selector("button").ok()??;
    button.unchecked_into::<HtmlElement>().focus().ok()
}

pub(crate) fn share_button(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
) -> Html {
    let onclick = dispatch.reform(|()| Action::Toggle(Panel::Share));
    html! { <Button action="share" {onclick}>{ state.text(Text::Share) }</Button> }
}

#[component]
pub(crate) fn ConfirmReset(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
) -> Html {
    let lang = state.props.lang;
    let onreset = dispatch.reform(|()| Action::Change(Change::Reset));
    html! {
        <div class="popup" tabindex="-1">
            <p role="alert">{ Text::ResetWarning.text(lang) }</p>
            <Button action="confirm-reset" onclick={onreset}>{ Label::Reset.text(lang) }</Button>
            <Button action="close" onclick={dispatch.reform(|()| Action::Toggle(Panel::Reset))}>{ Text::Cancel.text(lang) }</Button>
        </div>
    }
}
