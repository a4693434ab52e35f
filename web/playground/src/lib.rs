//! The playground: the task, the picture, the terminal and the editor of one challenge.

mod answer;
mod editor;
mod picture;
mod prompt;
mod share;
mod state;
mod storage;
mod task;
mod terminal;
#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
mod text;
mod timeline;

pub use task::course;

use editor::Editor;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use js_sys::Function;
use picture::Picture;
use serde_json::json;
use share::Share;
use state::{Action, Pane, State};
use std::rc::Rc;
use task::Task;
use terminal::{Terminal, Transcript};
use text::Text;
use timeline::Timeline;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Challenge, FREE_PLAY, Input, Session};
use tsunagu_ui::components::{Button, Toolbar};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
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
    html! {
        <div class="lesson-container workbench" lang={lang.tag()} popover={is_expanded.then_some("manual")} ref={&root}>
            <div class="lesson playground" data-lesson="playground" data-outcome={outcome} data-pane={<&str>::from(state.pane)}>
                <div class="lesson-header">
                    <h2>{ session.challenge().title.get(lang) }</h2>
                    <Timeline
                        {lang} {position} {last} root={&root}
                        time={tsunagu_cluster_text::format_duration(session.elapsed(), lang)}
                        onseek={dispatch.reform(Action::Seek)}
                    />
                    <Toolbar
                        {lang} full={props.full}
                        onundo={dispatch.reform(|()| Action::Undo)}
                        onredo={dispatch.reform(|()| Action::Redo)}
                        onreset={dispatch.reform(|()| Action::Seek(0))}
                        onlink={dispatch.reform(|()| Action::Share(true))}
                    />
                    if !props.is_page {
                        <Button action="expand" onclick={onexpand}>
                            { if *is_expanded { Text::Collapse } else { Text::Expand }.text(lang) }
                        </Button>
                    }
                    if state.is_sharing {
                        <Share ..pane.clone() />
                    }
                </div>
                <div class="notices" role="alert">{ notices(&state) }</div>
                <div class="panes" role="group" aria-label={Text::Panes.text(lang)}>{ for tabs.map(tab) }</div>
                // A pane forgets its own state when another challenge is opened.
                for slot in [&*state.slot] {
                    <key={slot}>
                        <Task ..pane.clone() />
                        <Picture {lang} session={ByAddress(session.clone())} cues={state.cues.clone()} dispatch={&dispatch} />
                        <Terminal ..pane.clone() />
                        <Editor ..pane.clone() />
                    </>
                }
            </div>
        </div>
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
    let (session, dispatch) = (Rc::new(session), Callback::noop());
    html! {
        <div class="lesson-container">
            <div class="lesson playground showcase">
                <div class="console">
                    <div class="output"><Transcript {lang} session={ByAddress(session.clone())} start=0 dispatch={&dispatch} /></div>
                </div>
                <Picture {lang} session={ByAddress(session)} cues={Rc::default()} {dispatch} />
            </div>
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
