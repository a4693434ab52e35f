//! The overall layout of the playground, and the place of each pane in it. `layout.css` arranges
//! the panes.

use crate::backup::import_button;
use crate::course::{self, Course};
use crate::editor::Editor;
use crate::headline::Headline;
use crate::host::outcome;
use crate::panels::{ConfirmReset, Share};
use crate::picture::Picture;
use crate::state::{Action, Pane, Panel, Playback, State};
use crate::task::Task;
use crate::terminal::{Terminal, Transcript};
use crate::text::Text;
use crate::{ByAddress, PaneProps, is_inside, replaceable_button, saved, steps};
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_protocol::{Change, EXAMPLE, View};
use tsunagu_ui::components::{Announcer, Button, Toolbar, Tools};
use tsunagu_ui::{Label, title_text, unbroken, use_focus_successor};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

#[component]
pub(crate) fn Workbench(pane: &PaneProps) -> Html {
    let state = &pane.state;
    let (panel, outcome) = (state.screen.panel, outcome(state.progress()));
    let root = use_node_ref();
    let is_expanded = use_expansion(&root);
    use_focus_in_workbench(&root, panel);
    let onkeydown = {
        let (pane, root) = (pane.clone(), root.clone());
        move |event| on_key(&event, &pane, &root)
    };
    let onfocusin = {
        let pane = pane.clone();
        move |event| close_popup_on_leaving(&event, &pane)
    };
    let guided = (state.task.is_guided && !state.progress().is_over()).then_some("guided");
    let expand = expand_button(&is_expanded, state.props.lang);
    let (class, body) = match state.is_intro() {
        true => ("intro", intro(pane, is_expanded.then_some(expand))),
        false => ("desk", desk(pane, (!state.props.is_page).then_some(expand))),
    };
    html! {
        <div class="figure-container workbench" lang={state.props.lang.tag()} popover={is_expanded.then_some("manual")} ref={&root}>
            <div
                class={classes!("figure-root", "playground", class, guided)} data-figure="playground"
                data-outcome={outcome} data-pane={<&str>::from(state.screen.pane)}
                data-busy={state.queue.is_busy().then_some("")}
                data-playing={state.playback.is_playing().then_some("")} {onkeydown} {onfocusin}
            >
                <div class="notices" role="alert">{ notices(pane) }</div>
                { body }
                if state.awaits_download() { { download_progress(state) } }
                <Announcer text={state.announcement()} />
            </div>
        </div>
    }
}

/// Renders the progress of the engine's download. `engine.js` sets the value of the bar.
fn download_progress(state: &State) -> Html {
    let label = state.text(Text::Downloading);
    html! {
        <div class={classes!("engine-download", (!state.is_open).then_some("on-empty-screen"))}>
            <span aria-hidden="true">{ label }</span><progress aria-label={label} />
        </div>
    }
}

fn intro(pane: &PaneProps, expand: Option<Html>) -> Html {
    let state = &pane.state;
    html! {
        <>
            <Headline ..pane.clone() />
            { recording(&state.view, &state.playback, state.props.lang) }
            if state.can_choose() {
                <div class="exits">
                    { course::link(pane, EXAMPLE, state.text(Text::SkipIntro)) }{ import_button(pane) }
                </div>
            }
            { expand }
        </>
    }
}

fn desk(pane: &PaneProps, expand: Option<Html>) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = pane;
    let (lang, view) = (state.props.lang, ByAddress(state.view.clone()));
    html! {
        <>
            { header(pane, expand) }{ panel(pane) }{ tabs(pane) }
            // The picture forgets its selection when another challenge is opened.
            <div class="stage" key={&*state.target.key}>
                <Task ..pane.clone() />
                <Picture {lang} {view} playback={state.playback.clone()} dispatch={dispatch.clone()} />
            </div>
            <div class="tools">
                if state.has_editor() { <Editor ..pane.clone() /> }
                <Terminal ..pane.clone() />
            </div>
            // It is shown above the task. Here, its button is one Tab from the prompt.
            <Headline ..pane.clone() />
        </>
    }
}

fn header(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
    expand: Option<Html>,
) -> Html {
    let toggle = |panel| dispatch.reform(move |()| Action::Toggle(panel));
    let change = |change: Change| dispatch.reform(move |()| Action::Change(change.clone()));
    let onreset = match state.view.input_count {
        0 => change(Change::Reset),
        _ => toggle(Panel::Reset),
    };
    let listing = state.listing().filter(|_| state.can_choose());
    let mark = state
        .target
        .is_shared()
        .then(|| state.text(Text::ByOtherMark));
    // During the engine's download, only the list knows the title.
    let title = match listing.filter(|_| state.awaits_download()) {
        Some(listing) => &listing.title,
        None => &state.task.title,
    };
    let title = match listing.and_then(|listing| listing.number) {
        Some(number) => format!("{number}.\u{a0}{title}"),
        None => title.clone(),
    };
    let title = saved::numbered(title, &state.record.key);
    html! {
        <div class="figure-header">
            <h2 aria-label={mark.map_or(title.clone(), |mark| format!("{mark}: {title}"))}>
                if let Some(mark) = mark { <small>{ mark }</small> }
                // English has spaces, and would only break inside a name such as StatefulSet.
                if state.props.lang == Lang::Ja { { title_text(&title) } } else { { unbroken(&title) } }
            </h2>
            if state.can_choose() || state.has_other_records || !state.is_saved {
                <Button action="course" pressed={state.screen.panel == Some(Panel::Course)} onclick={toggle(Panel::Course)}>
                    { state.text(if state.can_choose() { Text::Challenges } else { Text::SavedWork }) }
                </Button>
            }
            <Toolbar
                lang={state.props.lang} tools={if state.props.full { Tools::All } else { Tools::ResetOnly }}
                onundo={change(Change::Undo)} onredo={change(Change::Redo)} {onreset} onlink={toggle(Panel::CopyLink)}
            />
            { expand }
        </div>
    }
}

fn panel(pane: &PaneProps) -> Html {
    match (pane.state.screen.panel, &pane.state.shared) {
        (Some(Panel::Course), _) => html! { <Course ..pane.clone() /> },
        (Some(Panel::Reset), _) => html! { <ConfirmReset ..pane.clone() /> },
        (Some(Panel::CopyLink | Panel::Share), Some(shared)) => {
            html! { <Share pane={pane.clone()} {shared} /> }
        }
        _ => Html::default(),
    }
}

/// Renders the buttons with which a narrow screen chooses its pane.
fn tabs(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
) -> Html {
    let tab = |pane: Pane, label: String| {
        let onclick = dispatch.reform(move |()| Action::Show(pane));
        html! { <Button action={<&str>::from(pane)} pressed={state.screen.pane == pane} {onclick}>{ label }</Button> }
    };
    let (progress, task) = (state.progress(), state.text(Text::Task));
    let task = match progress.passed.len() {
        total @ 1.. if progress.loss.is_none() && !state.task.is_guided => {
            format!("{task} {}/{total}", progress.count())
        }
        _ => task.into(),
    };
    html! {
        <div class="panes" role="group" aria-label={state.text(Text::Panes)}>
            { tab(Pane::Task, task) }
            { tab(Pane::Terminal, state.text(Text::Terminal).into()) }
            if state.has_editor() { { tab(Pane::Editor, state.text(Text::Editor).into()) } }
        </div>
    }
}

/// Renders the picture and the transcript of a session, without controls.
pub(crate) fn recording(view: &Rc<View>, playback: &Playback, lang: Lang) -> Html {
    let (view, dispatch) = (ByAddress(view.clone()), Callback::noop());
    html! {
        <>
            <Picture {lang} view={view.clone()} playback={playback.clone()} />
            <div class="console">
                <div class="output" role="log" aria-live="off" aria-label={Text::Output.text(lang)}><Transcript {lang} {view} start=0 is_live=true {dispatch} /></div>
            </div>
        </>
    }
}

fn notices(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
) -> Html {
    let lang = state.props.lang;
    let oversized = state
        .oversized_file()
        .map(|name| format!("{name}: {}", Text::TooLarge.text(lang)));
    let conditions = [
        (state.view.is_full, Text::Full),
        (!state.is_saved, Text::NotSaved),
    ];
    let texts = conditions
        .into_iter()
        .filter(|it| it.0)
        .map(|it| it.1.text(lang));
    let stopped = state.work.stop_at.map(|it| {
        if it == 0 {
            Text::SetupStopped
        } else {
            Text::ReplayStopped
        }
        .text(lang)
    });
    html! {
        <>
            for text in state.error.iter().chain(&oversized).map(String::as_str).chain(texts) {
                <p class="notice">{ text }</p>
            }
            if let Some(text) = &state.notice {
                <p class="notice" tabindex="0">{ text }</p>
            }
            if let Some(text) = state.load_error.as_deref().or(stopped) {
                <p class="notice">{ text }{ " " }{ replaceable_button(Label::Retry.text(lang), Action::Restart, dispatch) }</p>
            }
        </>
    }
}

/// Returns whether an embed fills the window. It is then in the top layer, which is above the host's
/// own header and sidebar, whatever their styles, except in Safari 16.
#[hook]
fn use_expansion(root: &NodeRef) -> UseStateHandle<bool> {
    let is_expanded = use_state(|| false);
    let (root, setter) = (root.clone(), is_expanded.setter());
    use_effect_with(*is_expanded, move |&is_expanded| {
        let root = root.cast::<HtmlElement>().filter(|_| is_expanded);
        let listeners = root.map(|root| {
            // Safari 16 has no popovers. There, the style sheet alone makes it fill the window.
            let _ = root.show_popover();
            // The host's controls are covered, so the embed makes way when Tab reaches one. If that
            // is in a frame, the window only loses the focus.
            let [on_leave, on_blur] = ["focusin", "blur"].map(|event| {
                let (root, setter) = (root.clone(), setter.clone());
                EventListener::new(&window(), event, move |_| {
                    let is_on_page = document().has_focus() == Ok(true);
                    if is_on_page && root.matches(":focus-within") == Ok(false) {
                        setter.set(false);
                    }
                })
            });
            // This precedes the host's listeners on the document, where mdBook cancels every Esc.
            let on_escape = EventListener::new(&document_element(), "keydown", move |event| {
                let event: &KeyboardEvent = event.unchecked_ref();
                // Esc also ends a search at the prompt, and lets Tab leave the editor.
                let is_taken = event.default_prevented()
                    || event.is_composing()
                    || matches!(root.query_selector(".cm-focused"), Ok(Some(_)));
                if event.key() == "Escape" && !is_taken {
                    setter.set(false);
                }
            });
            [on_leave, on_blur, on_escape]
        });
        move || drop(listeners)
    });
    is_expanded
}

fn expand_button(is_expanded: &UseStateHandle<bool>, lang: Lang) -> Html {
    let label = if **is_expanded {
        Text::Close
    } else {
        Text::Expand
    };
    let is_expanded = is_expanded.clone();
    let onclick = move |()| is_expanded.set(!*is_expanded);
    html! { <Button action="expand" {onclick}>{ label.text(lang) }</Button> }
}

/// Handles the keys that belong to no single pane.
fn on_key(event: &KeyboardEvent, pane: &PaneProps, root: &NodeRef) {
    // Typing in the output or on a step goes to the prompt.
    if is_printable(event) && is_inside(event, ".output, .steps") {
        focus_prompt(root);
    }

    let state = pane.latest.emit(());
    let action = match state.screen.panel {
        Some(panel) if event.key() == "Escape" => Some(Action::Toggle(panel)),
        _ => steps::key_action(event, &state),
    };
    if let Some(action) = action {
        event.prevent_default();
        pane.dispatch.emit(action);
    }
}

/// Closes a popup when the focus moves to something that it may cover.
fn close_popup_on_leaving(event: &FocusEvent, pane: &PaneProps) {
    let popup = pane
        .latest
        .emit(())
        .screen
        .panel
        .filter(|&it| it != Panel::Course);
    if let Some(popup) = popup
        && !is_inside(event, ".popup, .figure-header")
    {
        pane.dispatch.emit(Action::Toggle(popup));
    }
}

/// Returns whether a key types a character. The space does not count, since it presses buttons and
/// scrolls.
fn is_printable(event: &KeyboardEvent) -> bool {
    let key = event.key();
    key.chars().count() == 1 && key != " " && !event.ctrl_key() && !event.meta_key()
}

/// Focuses the prompt at once. [`Action::FocusPrompt`] could be too late for the key that is down.
fn focus_prompt(root: &NodeRef) -> Option<()> {
    let prompt = root
        .cast::<HtmlElement>()?
        .query_selector(".prompt textarea")
        .ok()??;
    prompt.unchecked_into::<HtmlElement>().focus().ok()
}

/// Keeps the focus when its control disappears. It goes to the button of the panel that was open, or
/// to the headline of the introduction, or else to the prompt.
#[hook]
fn use_focus_in_workbench(root: &NodeRef, panel: Option<Panel>) {
    let previous_panel = use_mut_ref(|| None).replace(panel);
    let panel_button =
        previous_panel.map(|panel| format!("[data-action={}]", <&str>::from(panel)).into());
    let others = [
        ".intro .headline .button",
        "[data-interim-focus]",
        ".prompt textarea",
    ];
    let successors = panel_button
        .into_iter()
        .chain(others.map(AttrValue::Static));
    use_focus_successor(root.clone(), successors.collect());
}
