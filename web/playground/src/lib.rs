//! The playground: the task, the picture, the terminal and the editor of one challenge.

mod answer;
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

pub use course::course;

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
use tsunagu_playground::{Challenge, FREE_PLAY, Input, Session};
use tsunagu_ui::components::{Button, Toolbar};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{FocusOptions, HtmlElement};
use yew::prelude::*;

/// The CSS, which must follow that of the figures.
pub const STYLE: &str = concat!(include_str!("playground.css"), include_str!("picture.css"));

/// The script that starts the playground on its page of the site.
pub const START_SCRIPT: &str = include_str!("../start.js");

/// Properties for [`Playground`].
#[derive(Clone, PartialEq, Properties)]
pub struct PlaygroundProps {
    /// The display language.
    pub lang: Lang,
    /// The name of a built-in challenge, or a challenge file. If it is empty, the reader can
    /// choose.
    #[prop_or_default]
    pub challenge: AttrValue,
    /// A permalink code of the playground or of a lesson, or the name of a built-in challenge.
    #[prop_or_default]
    pub state: AttrValue,
    /// Whether to show undo, redo and the link button.
    #[prop_or(true)]
    pub full: bool,
    /// Takes the JSON of a [`Question`](tsunagu_playground::Question), and returns a promise of the
    /// JSON of its [`Block`](tsunagu_playground::Block)s. Without it, `kubectl why` is not available.
    #[prop_or_default]
    pub diagnose: Option<Function>,
    /// Returns a promise of the module `web/playground/editor/editor.js`. Without it, the editor is a text area.
    #[prop_or_default]
    pub load_editor: Option<Function>,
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
    let lang = props.lang;
    let state = use_reducer(|| State::open(props));
    let dispatch = use_callback(state.dispatcher(), |action, state| state.dispatch(action));
    let has_started = use_mut_ref(|| false);
    use_effect_with(
        (props.clone(), dispatch.clone()),
        move |(props, dispatch)| {
            if has_started.replace(true) {
                dispatch.emit(Action::Open(props.clone()));
            }
            props
                .on_event
                .emit(json!({"type": "ready", "lesson": "playground"}).to_string());
            // Another tab may have worked on the same challenge in the meantime.
            let listeners = ["storage", "focus", "pageshow"].map(|event| {
                let dispatch = dispatch.clone();
                EventListener::new(&window(), event, move |_| {
                    if !document().hidden() {
                        dispatch.emit(Action::Refresh);
                    }
                })
            });
            move || drop(listeners)
        },
    );

    let session = state.workspace.session();
    let ((position, last), progress) = (session.position(), session.progress());
    let outcome = match progress {
        _ if progress.loss.is_some() => "lost",
        _ if progress.is_solved() => "solved",
        _ if progress.trap.is_some() => "trap",
        _ if progress.passed.is_empty() => "ok",
        _ => "unsolved",
    };
    let event = match &state.error {
        Some(reason) => json!({"type": "error", "lesson": "playground", "reason": reason}),
        None => {
            let code = state.permalink(&state.workspace.work().steps);
            json!({"type": "step", "lesson": "playground", "step": position, "outcome": outcome, "state": code})
        }
    };
    use_effect_with((event, props.on_event.clone()), |(event, on_event)| {
        on_event.emit(event.to_string())
    });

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
    // An empty fragment would open something else by the time that Back returns to it.
    use_effect_with(
        (props.is_page && props.state.is_empty(), state.name.clone()),
        |(is_unnamed, name)| {
            if *is_unnamed && let Ok(history) = window().history() {
                let _ =
                    history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{name}")));
            }
        },
    );

    let pane = PaneProps {
        state: ByAddress(Rc::new(State::clone(&state))),
        dispatch: dispatch.clone(),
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
    let has_steps = !session.entries().is_empty();
    let onreset = if has_steps {
        toggle(Panel::Reset)
    } else {
        dispatch.reform(|()| Action::Seek(0))
    };
    let can_choose = props.challenge.is_empty();
    let expand = html! {
        <Button action="expand" onclick={onexpand}>{ if *is_expanded { Text::Collapse } else { Text::Expand }.text(lang) }</Button>
    };
    let body = if state.is_intro() {
        html! {
            <>
                <Headline ..pane.clone() />
                { recording(session, lang) }
                if can_choose {
                    { course::link(&pane, FREE_PLAY[0].0, Text::SkipIntro.text(lang)) }
                }
                if *is_expanded { { expand } }
            </>
        }
    } else {
        html! {
            <>
                <div class="lesson-header">
                    <h2>{ course::number(&state.name).filter(|_| can_choose).map(|it| format!("{it}. ")) }{ session.challenge().title.get(lang) }</h2>
                    if can_choose {
                        <Button action="course" pressed={state.panel == Some(Panel::Course)} onclick={toggle(Panel::Course)}>
                            { Text::Challenges.text(lang) }
                        </Button>
                    }
                    <Toolbar
                        {lang} full={props.full} {onreset}
                        onundo={dispatch.reform(|()| Action::Undo)}
                        onredo={dispatch.reform(|()| Action::Redo)}
                        onlink={toggle(Panel::CopyLink)}
                    />
                    if !props.is_page { { expand } }
                </div>
                { match state.panel {
                    Some(Panel::Course) => html! { <Course ..pane.clone() /> },
                    Some(Panel::Reset) => html! { <ConfirmReset ..pane.clone() /> },
                    Some(Panel::CopyLink) => html! { <Share ..pane.clone() /> },
                    None => Html::default(),
                } }
                <div class="panes" role="group" aria-label={Text::Panes.text(lang)}>{ for tabs.map(tab) }</div>
                // A pane forgets its own state when another challenge is opened.
                for slot in [&*state.slot] {
                    <key={slot}>
                        <Task ..pane.clone() />
                        <Headline ..pane.clone() />
                        <Picture
                            {lang} session={ByAddress(session.clone())} cues={state.cues.clone()}
                            is_whole={state.pane == Pane::Picture} dispatch={&dispatch}
                        />
                        <Timeline
                            {lang} {position} {last} root={&root} suggests={progress.passed.is_empty()}
                            time={tsunagu_cluster_text::format_duration(session.elapsed(), lang)}
                            onseek={dispatch.reform(Action::Seek)}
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
        <div class="lesson-container workbench" lang={lang.tag()} popover={is_expanded.then_some("manual")} ref={&root}>
            <div
                class={classes!("lesson", "playground", if state.is_intro() { "intro" } else { "desk" })}
                data-lesson="playground" data-outcome={outcome} data-pane={<&str>::from(state.pane)} {onkeydown}
            >
                <div class="notices" role="alert">{ notices(&state) }</div>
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
fn recording(session: &Rc<Session>, lang: Lang) -> Html {
    let (session, dispatch) = (ByAddress(session.clone()), Callback::noop());
    html! {
        <>
            <Picture {lang} session={session.clone()} />
            <div class="console">
                <div class="output" role="log" aria-label={Text::Output.text(lang)}><Transcript {lang} {session} start=0 {dispatch} /></div>
            </div>
        </>
    }
}

fn notices(state: &State) -> Html {
    let lang = state.props.lang;
    let oversized = state
        .workspace
        .oversized_file()
        .map(|name| format!("{name}: {}", Text::TooLarge.text(lang)));
    let conditions = [
        (state.workspace.session().is_full(), Text::Full),
        (!state.is_saved, Text::NotSaved),
    ];
    let texts = conditions
        .into_iter()
        .filter(|it| it.0)
        .map(|it| it.1.text(lang));
    html! {
        for text in state.error.iter().chain(&oversized).map(String::as_str).chain(texts) {
            <p class="notice">{ text }</p>
        }
    }
}

/// Renders the picture and the transcript of a short session, without working controls. It is for
/// the front page, and must be inside an inert element.
///
/// # Panics
/// If the built-in example does not start, which a test rules out.
pub fn showcase(lang: Lang) -> Html {
    let session = session_after(
        FREE_PLAY[0].0,
        &[
            "kubectl exec db-0 -- sh -c 'echo order-2 >> /data/orders.txt'",
            "kubectl drain node-a",
            "kubectl exec db-0 -- cat /data/orders.txt",
        ],
        lang,
    );
    html! {
        <div class="lesson-container">
            <div class="lesson playground showcase">{ recording(&Rc::new(session), lang) }</div>
        </div>
    }
}

/// Returns the permalink code of a built-in challenge after these command lines.
///
/// # Panics
/// If there is no challenge with this name.
#[must_use]
pub fn permalink(name: &str, lines: &[&str]) -> String {
    state::permalink(name, &session_after(name, lines, Lang::En).encode())
}

fn session_after(name: &str, lines: &[&str], lang: Lang) -> Session {
    let source = Challenge::built_in(name).expect("a built-in challenge");
    let mut session = Session::start(source, lang).expect("it starts");
    for &line in lines {
        session.push(Input::Run(line.into()));
    }
    session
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
