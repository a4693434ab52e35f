//! The playground: the task, the picture, the terminal and the editor of one challenge.

mod answer;
mod backup;
mod course;
mod editor;
mod headline;
mod panels;
mod picture;
mod prompt;
mod state;
mod storage;
mod task;
mod terminal;
#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
mod text;
mod timeline;
mod work;
mod worker;

use course::Course;
use editor::Editor;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use headline::Headline;
use js_sys::Function;
use panels::{ConfirmReset, Share};
use picture::Picture;
use serde_json::json;
use state::{Action, Pane, Panel, State};
use std::rc::Rc;
use task::Task;
use terminal::{Terminal, Transcript};
use text::Text;
use timeline::Timeline;
use tsunagu_i18n::Lang;
use tsunagu_protocol::{Change, EXAMPLE, Permalink, Update, View, page_file};
use tsunagu_ui::Label;
use tsunagu_ui::components::{Button, Prerendered, Toolbar, Tools};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{FocusOptions, HtmlElement};
use yew::prelude::*;

/// The CSS, which must follow that of the figures.
pub const STYLE: &str = concat!(include_str!("playground.css"), include_str!("picture.css"));

/// The script that starts the playground on its page of the site.
pub const START_SCRIPT: &str = concat!(
    include_str!("../../embed/early-input.js"),
    include_str!("../engine.js"),
    include_str!("../start.js")
);

/// How long the prerendered screen stays while a challenge opens, in milliseconds. After that, the
/// challenge may be stuck, and the reader needs the control that stops it.
const PATIENCE: u32 = 2_000;

/// Properties for [`Playground`].
#[derive(Clone, PartialEq, Properties)]
pub struct PlaygroundProps {
    /// The display language.
    pub lang: Lang,
    /// The name of a built-in challenge, or a challenge file. If it is empty, the reader can
    /// choose.
    #[prop_or_default]
    pub challenge: AttrValue,
    /// A permalink code of the playground or of a figure, or the name of a built-in challenge.
    #[prop_or_default]
    pub state: AttrValue,
    /// Whether to show undo, redo and the link button.
    #[prop_or(true)]
    pub full: bool,
    /// Takes the JSON of a [question](tsunagu_protocol::Entry::question), and returns a promise of the
    /// JSON of its [`Block`](tsunagu_protocol::Block)s. Without it, `kubectl why` is not available.
    #[prop_or_default]
    pub diagnose: Option<Function>,
    /// Returns a promise of the module `web/playground/editor/editor.js`. Without it, the editor is a text area.
    #[prop_or_default]
    pub load_editor: Option<Function>,
    /// Returns a promise of a new worker, as `web/playground/engine.js` does. Only prerendering does without it.
    #[prop_or_default]
    pub start_engine: Option<Function>,
    /// Whether it fills a page of the site, whose URL fragment selects the challenge.
    #[prop_or_default]
    pub is_page: bool,
    /// Called with the JSON of each event in `tsunagu.d.ts`.
    #[prop_or_default]
    pub on_event: Callback<String>,
}

/// The properties of each pane.
#[derive(Clone, PartialEq, Properties)]
struct PaneProps {
    state: ByAddress<State>,
    dispatch: Callback<Action>,
}

/// The playground. It opens the saved work again when its properties change.
#[component]
pub fn Playground(props: &PlaygroundProps) -> Html {
    let state = use_reducer(|| State::new(props));
    let dispatch = use_callback(state.dispatcher(), |action, state| state.dispatch(action));
    let has_started = use_mut_ref(|| false);
    use_effect_with(
        (props.clone(), dispatch.clone()),
        move |(props, dispatch)| {
            if has_started.replace(true) {
                dispatch.emit(Action::Open(props.clone()));
            }
            // Another tab may have worked on the same challenge in the meantime.
            let listeners = ["storage", "focus", "pageshow"].map(|event| {
                let dispatch = dispatch.clone();
                EventListener::new(&window(), event, move |_| {
                    if !document().hidden() {
                        dispatch.emit(Action::Refresh);
                    }
                })
            });
            let leave = EventListener::new(&window(), "pagehide", {
                let dispatch = dispatch.clone();
                move |_| dispatch.emit(Action::Leave)
            });
            move || drop((listeners, leave))
        },
    );

    worker::use_worker(&state, &dispatch);

    let state = ByAddress(Rc::new(State::clone(&state)));
    use_effect_with(ByAddress(state.task.clone()), {
        let state = state.clone();
        move |_| {
            if state.props.is_page && state.is_open {
                update_address(&state);
            }
        }
    });

    let error = state.load_error.as_ref().or(state.error.as_ref());
    let is_ready = state.is_open || error.is_some() || state.queue.elapsed >= PATIENCE;
    let announced = use_mut_ref(|| None);
    use_effect_with(
        is_ready.then(|| state.props.on_event.clone()),
        move |on_event| {
            if let Some(callback) = on_event
                && announced.replace(on_event.clone()) != *on_event
            {
                callback.emit(json!({"type": "ready", "lesson": "playground"}).to_string());
            }
        },
    );
    let event = match error {
        Some(reason) => Some(json!({"type": "error", "lesson": "playground", "reason": reason})),
        None => state.is_open.then(|| {
            let code = Permalink {
                start: &state.target.name,
                steps: &state.steps,
                score: None,
            }
            .to_string();
            json!({
                "type": "step",
                "lesson": "playground",
                "step": state.view.position,
                "outcome": outcome(&state.view),
                "state": code,
            })
        }),
    };
    use_effect_with(
        (event, state.props.on_event.clone()),
        |(event, on_event)| event.iter().for_each(|it| on_event.emit(it.to_string())),
    );

    html! { <Workbench {state} {dispatch} /> }
}

/// Gives the document the title and the address of the challenge's own page, if it has one.
fn update_address(state: &State) -> Option<()> {
    document().set_title(&format!("{} — Tsunagu", state.task.title));
    let (query, link) = (window().location().search().ok()?, &state.props.state);
    let url = match state.listing() {
        Some(it) if state.target.is_own() => format!("{}{query}", page_file(&it.name)),
        Some(it) => format!("{}{query}#{link}", page_file(&it.name)),
        None => format!("./{query}#{link}"),
    };
    window()
        .history()
        .ok()?
        .replace_state_with_url(&JsValue::NULL, "", Some(&url))
        .ok()
}

fn outcome(View { progress, .. }: &View) -> &'static str {
    match progress {
        _ if progress.loss.is_some() => "lost",
        _ if progress.is_solved() => "solved",
        _ if progress.trap.is_some() => "trap",
        _ if progress.passed.is_empty() => "ok",
        _ => "unsolved",
    }
}

#[component]
fn Workbench(pane: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = pane;
    let (props, view) = (&state.props, &state.view);
    let (lang, progress, outcome) = (props.lang, &view.progress, outcome(view));

    // The top layer is above the host's own header and sidebar, whatever their styles.
    let (root, is_expanded) = (use_node_ref(), use_state(|| false));
    use_effect_with(
        (is_expanded.clone(), root.clone()),
        |(is_expanded, root)| {
            let is_expanded = is_expanded.clone();
            let listener = root
                .cast::<HtmlElement>()
                .filter(|_| *is_expanded)
                .map(|root| {
                    let _ = root.show_popover();
                    EventListener::new(&window(), "keydown", move |event| {
                        let event: &KeyboardEvent = event.unchecked_ref();
                        // Esc also ends a search at the prompt, and lets Tab leave the editor.
                        let is_taken = event.default_prevented()
                            || event.is_composing()
                            || matches!(root.query_selector(".cm-focused"), Ok(Some(_)));
                        if event.key() == "Escape" && !is_taken {
                            is_expanded.set(false);
                        }
                    })
                });
            move || drop(listener)
        },
    );
    let onexpand = {
        let is_expanded = is_expanded.clone();
        move |()| is_expanded.set(!*is_expanded)
    };

    // A control that disappears must not take the keyboard focus with it.
    use_effect_with((state.panel, outcome, root.clone()), |(panel, _, root)| {
        let (action, root) = (panel.map_or("undo", <&str>::from), root.clone());
        move || {
            restore_focus(&root, action);
        }
    });
    let onkeydown = {
        let (panel, dispatch) = (state.panel, dispatch.clone());
        move |event: KeyboardEvent| {
            if let Some(panel) = panel.filter(|_| event.key() == "Escape") {
                event.prevent_default();
                dispatch.emit(Action::Toggle(panel));
            }
        }
    };
    let passed = progress.count();
    let tab = |(target, label): (Pane, Text)| {
        let onclick = dispatch.reform(move |()| Action::Show(target));
        html! {
            <Button action={<&str>::from(target)} pressed={state.pane == target} {onclick}>
                { label.text(lang) }
                if target == Pane::Task && !progress.passed.is_empty() {
                    { format!(" {passed}/{}", progress.passed.len()) }
                }
            </Button>
        }
    };
    let tabs = [
        (Pane::Task, Text::Task),
        (Pane::Picture, Text::Picture),
        (Pane::Editor, Text::Editor),
        (Pane::Terminal, Text::Terminal),
    ];
    let has_editor = state.has_editor();
    let tabs = tabs
        .into_iter()
        .filter(|it| has_editor || it.0 != Pane::Editor);
    let toggle = |panel| dispatch.reform(move |()| Action::Toggle(panel));
    let change = dispatch.reform(Action::Change);
    let onreset = if view.input_count > 0 {
        toggle(Panel::Reset)
    } else {
        change.reform(|()| Change::Seek(0))
    };
    let can_choose = state.can_choose();
    let expand = html! {
        <Button action="expand" onclick={onexpand}>{ if *is_expanded { Text::Collapse } else { Text::Expand }.text(lang) }</Button>
    };
    let body = if state.is_intro() {
        html! {
            <>
                <Headline ..pane.clone() />
                { recording(view, lang) }
                if can_choose {
                    { course::link(pane, EXAMPLE, Text::SkipIntro.text(lang)) }
                }
                if *is_expanded { { expand } }
            </>
        }
    } else {
        html! {
            <>
                <div class="figure-header">
                    <h2>
                        if state.target.is_shared() { <small>{ Text::ByOtherMark.text(lang) }</small> }
                        { state.listing().and_then(|it| it.number).filter(|_| can_choose).map(|it| format!("{it}. ")) }
                        { &state.task.title }
                    </h2>
                    if can_choose {
                        <Button action="course" pressed={state.panel == Some(Panel::Course)} onclick={toggle(Panel::Course)}>
                            { Text::Challenges.text(lang) }
                        </Button>
                    }
                    <Toolbar
                        {lang} {onreset}
                        tools={if props.full { Tools::All } else { Tools::ResetOnly }}
                        onundo={change.reform(|()| Change::Undo)}
                        onredo={change.reform(|()| Change::Redo)}
                        onlink={toggle(Panel::CopyLink)}
                    />
                    if !props.is_page { { expand } }
                </div>
                { match state.panel {
                    Some(Panel::Course) => html! { <Course ..pane.clone() /> },
                    Some(Panel::Reset) => html! { <ConfirmReset ..pane.clone() /> },
                    Some(Panel::CopyLink | Panel::Share) => html! {
                        if let Some(shared) = &state.shared { <Share pane={pane.clone()} {shared} /> }
                    },
                    None => Html::default(),
                } }
                <div class="panes" role="group" aria-label={Text::Panes.text(lang)}>{ for tabs.map(tab) }</div>
                // A pane forgets its own state when another challenge is opened.
                for key in [&*state.target.key] {
                    <key={key}>
                        <Task ..pane.clone() />
                        <Headline ..pane.clone() />
                        <Picture
                            {lang} view={ByAddress(view.clone())}
                            is_whole={state.pane == Pane::Picture} dispatch={dispatch.clone()}
                        />
                        <Timeline
                            {lang} position={view.position} last={view.last} sought={state.queue.sought()}
                            root={&root} suggests={progress.passed.is_empty()}
                            time={view.elapsed.clone()}
                            onseek={change.reform(Change::Seek)}
                        />
                        <Terminal ..pane.clone() />
                        if has_editor {
                            <Editor ..pane.clone() />
                        }
                    </>
                }
            </>
        }
    };
    html! {
        <div class="figure-container workbench" lang={lang.tag()} popover={is_expanded.then_some("manual")} ref={&root}>
            <div
                class={classes!("figure-root", "playground", if state.is_intro() { "intro" } else { "desk" })}
                data-figure="playground" data-outcome={outcome} data-pane={<&str>::from(state.pane)}
                data-busy={(!state.queue.requests.is_empty()).then_some("")} {onkeydown}
            >
                <div class="notices" role="alert">{ notices(pane) }</div>
                { body }
            </div>
        </div>
    }
}

/// Focuses the button with this `data-action`, if nothing has the focus.
fn restore_focus(root: &NodeRef, action: &str) -> Option<()> {
    document()
        .active_element()
        .filter(|it| it.tag_name() == "BODY")?;
    let button = root
        .cast::<HtmlElement>()?
        .query_selector(&format!("[data-action='{action}']"))
        .ok()??;
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    button
        .unchecked_into::<HtmlElement>()
        .focus_with_options(&options)
        .ok()
}

/// Renders a button that ignores the second click of a double click, which was meant for the button
/// that this one has replaced.
fn replaceable_button(label: &str, action: Action, dispatch: &Callback<Action>) -> Html {
    let dispatch = dispatch.clone();
    let onclick = move |event: MouseEvent| {
        if event.detail() < 2 {
            dispatch.emit(action.clone())
        }
    };
    html! { <button type="button" class="button" {onclick}>{ label }</button> }
}

/// Renders the picture and the transcript of a session, to be watched only.
fn recording(view: &Rc<View>, lang: Lang) -> Html {
    let (view, dispatch) = (ByAddress(view.clone()), Callback::noop());
    html! {
        <>
            <Picture {lang} view={view.clone()} />
            <div class="console">
                <div class="output" role="log" aria-label={Text::Output.text(lang)}><Transcript {lang} {view} start=0 {dispatch} /></div>
            </div>
        </>
    }
}

fn notices(PaneProps { state, dispatch }: &PaneProps) -> Html {
    let lang = state.props.lang;
    let oversized = state
        .oversized_file()
        .map(|name| format!("{name}: {}", Text::TooLarge.text(lang)));
    let conditions = [
        (state.view.is_full, Text::Full),
        (!state.is_saved, Text::NotSaved),
        (
            !state.is_restored && state.work.stop_at.is_none(),
            Text::NotRestored,
        ),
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
            if let Some(text) = state.load_error.as_deref().or(stopped) {
                <p class="notice">{ text }{ " " }{ replaceable_button(Label::Retry.text(lang), Action::Retry, dispatch) }</p>
            }
        </>
    }
}

/// Renders a view without working controls. It is for the front page, and must be inside an inert element.
pub fn showcase(view: &Rc<View>, lang: Lang) -> Html {
    html! {
        <div class="figure-container">
            <div class="figure-root playground showcase">{ recording(view, lang) }</div>
        </div>
    }
}

/// Renders the first screen at build time. Without what the engine sends on opening, it has only the
/// frame and the prompt.
pub fn prerender(
    props: &PlaygroundProps,
    opened: Option<(tsunagu_protocol::Task, Update)>,
) -> Html {
    let mut state = State::new(props);
    if let Some((task, update)) = opened {
        (state.task, state.view, state.files, state.is_open) =
            (task.into(), update.view, update.files, true);
    }
    html! {
        <Prerendered lang={props.lang}>
            <Workbench state={ByAddress(Rc::new(state))} dispatch={Callback::noop()} />
        </Prerendered>
    }
}

/// A property that is compared by its address.
struct ByAddress<T>(Rc<T>);

impl<T> Clone for ByAddress<T> {
    fn clone(&self) -> ByAddress<T> {
        ByAddress(self.0.clone())
    }
}

impl<T> std::ops::Deref for ByAddress<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> PartialEq for ByAddress<T> {
    fn eq(&self, other: &ByAddress<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
