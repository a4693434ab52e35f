//! The playground: the task, the picture, the terminal and the editor of one challenge.
//!
//! Every action goes through the reducer in `state`, which saves the work in `storage` and returns
//! other effects. `store` carries them out, and `workbench` renders the state.
//!
//! The prerendered first screen stays until the challenge has opened. Except for the introduction,
//! that needs the engine, which downloads after this module. Input to that screen is recorded, and
//! is replayed on whatever then opens. Since that may be saved work or a link, the prerendered
//! screen has no controls that rewind.

mod answer;
mod backup;
mod course;
mod editor;
mod headline;
mod host;
mod panels;
mod picture;
mod prompt;
mod prose;
mod resize;
mod saved;
mod state;
mod steps;
mod storage;
mod store;
mod target;
mod task;
mod terminal;
#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
mod text;
mod work;
mod workbench;
mod worker;

pub use target::start_of;

use js_sys::Function;
use state::{Action, Playback, State};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_protocol::{Reply, Task, Update, View};
use tsunagu_ui::clipboard::Addressing;
use tsunagu_ui::components::Prerendered;
use web_sys::{Element, HtmlTextAreaElement};
use workbench::Workbench;
use yew::prelude::*;

/// The playground's CSS, which must come after the CSS of the figures.
pub const STYLE: &str = concat!(
    include_str!("playground.css"),
    include_str!("picture.css"),
    include_str!("layout.css")
);

/// The script that starts the playground on its page of the site.
pub const START_SCRIPT: &str = concat!(
    include_str!("../../embed/early-input.js"),
    include_str!("../engine.js"),
    include_str!("../start.js")
);

/// Properties for [`Playground`].
#[derive(Clone, PartialEq, Properties)]
pub struct PlaygroundProps {
    /// The display language.
    pub lang: Lang,
    /// The name of a built-in challenge, or the text of a challenge file. If it is empty, the
    /// reader can choose the challenge.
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
    /// Returns a promise of a new worker, as `web/playground/engine.js` does. It is `None` only
    /// when prerendering.
    #[prop_or_default]
    pub start_engine: Option<Function>,
    /// The engine's replies to [`tsunagu_protocol::intro_requests`], in the display language. Without
    /// them, the introduction waits for the engine.
    #[prop_or_default]
    pub intro_replies: ByAddress<Vec<Reply>>,
    /// How links name the element that contains the playground.
    #[prop_or_default]
    pub addressing: Addressing,
    /// Whether the playground fills a page of the site, whose URL fragment selects the challenge.
    #[prop_or_default]
    pub is_page: bool,
    /// Called with the JSON of each event in `tsunagu.d.ts`.
    #[prop_or_default]
    pub on_event: Callback<String>,
}

/// The properties of each pane.
#[derive(Clone, PartialEq, Properties)]
struct PaneProps {
    /// The state to render.
    state: ByAddress<State>,
    /// Returns the current state, which is newer than `state` if a key was pressed during a slow
    /// render.
    latest: Callback<(), Rc<State>>,
    dispatch: Callback<Action>,
}

/// The playground. It opens the saved work again when its properties change.
#[component]
pub fn Playground(props: &PlaygroundProps) -> Html {
    let pane = store::use_store(props);
    host::use_address(&pane.state);
    host::use_events(&pane.state);
    steps::use_playback(&pane);
    let context = props.addressing.clone();
    html! { <ContextProvider<Addressing> {context}><Workbench ..pane /></ContextProvider<Addressing>> }
}

/// Renders a button that ignores the second click of a double click, which was meant for the button
/// that this one has replaced.
fn replaceable_button(label: &str, action: Action, dispatch: &Callback<Action>) -> Html {
    html! { <button type="button" class="button" onclick={on_first_click(action, dispatch)}>{ label }</button> }
}

/// Returns the listener of such a button.
fn on_first_click(action: Action, dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        if is_first_click(&event) {
            dispatch.emit(action.clone());
        }
    })
}

/// Returns whether a click is a single one, the first of several, or made with the keyboard.
fn is_first_click(event: &MouseEvent) -> bool {
    event.detail() < 2
}

/// Returns whether the target of an event matches a selector, or is inside an element that does.
fn is_inside(event: &Event, selector: &str) -> bool {
    let target: Element = event.target_unchecked_into();
    matches!(target.closest(selector), Ok(Some(_)))
}

/// Gives a text area a text, unless it has that already. Returns whether it has changed.
fn set_text(area: &HtmlTextAreaElement, text: &str) -> bool {
    // A text area normalizes the ends of lines.
    let is_new = area.value() != text.replace("\r\n", "\n").replace('\r', "\n");
    if is_new {
        area.set_value(text);
    }
    is_new
}

/// Renders a view without working controls. It is for the front page, and must be inside an inert element.
pub fn showcase(view: &Rc<View>, lang: Lang) -> Html {
    html! {
        <div class="figure-container">
            <div class="figure-root playground showcase">
                { workbench::recording(view, &Playback::default(), lang) }
            </div>
        </div>
    }
}

/// Renders the playground at build time, as it looks before any input. `opened` is the engine's
/// reply to opening the challenge. Without it, only the empty layout and the prompt are rendered.
pub fn prerender(props: &PlaygroundProps, opened: Option<(Task, Update)>) -> Html {
    let state = Rc::new(State::prerendered(props, opened));
    let pane = PaneProps {
        state: ByAddress(state.clone()),
        latest: Callback::from(move |()| state.clone()),
        dispatch: Callback::noop(),
    };
    html! { <Prerendered lang={props.lang}><Workbench ..pane /></Prerendered> }
}

/// A property that is compared by its address.
#[derive(Default)]
pub struct ByAddress<T>(pub Rc<T>);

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
