//! Loads CodeMirror in place of the text area, which takes over again if that fails.

use js_sys::{Function, Promise};
use std::rc::Rc;
use std::time::Duration;
use tsunagu_figures::figure::motion::ViewportObserver;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::platform::time::sleep;
use yew::prelude::*;

// See `web/playground/editor/editor.js`. An exception that passed through Yew would stop it for good.
#[wasm_bindgen]
extern "C" {
    type EditorModule;
    pub(super) type CodeMirror;

    #[wasm_bindgen(catch, method)]
    fn enhance(this: &EditorModule, area: &HtmlTextAreaElement) -> Result<CodeMirror, JsValue>;

    #[wasm_bindgen(catch, method)]
    pub(super) fn update(this: &CodeMirror) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method, js_name = markError)]
    pub(super) fn mark_error(this: &CodeMirror, line: Option<u32>) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method)]
    pub(super) fn focus(this: &CodeMirror) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method)]
    fn destroy(this: &CodeMirror) -> Result<(), JsValue>;
}

#[derive(Clone)]
enum View {
    Waiting,
    Loaded(Rc<CodeMirror>),
    Unavailable,
}

/// The CodeMirror instance, which may be loading or unavailable.
#[derive(Clone)]
pub(super) struct Enhancement(UseStateHandle<View>);

impl Enhancement {
    pub(super) fn is_pending(&self) -> bool {
        matches!(*self.0, View::Waiting)
    }

    pub(super) fn has_failed(&self) -> bool {
        matches!(*self.0, View::Unavailable)
    }

    /// Returns the listener of a button that loads CodeMirror again.
    pub(super) fn retry(&self) -> Callback<MouseEvent> {
        let view = self.0.setter();
        Callback::from(move |_| view.set(View::Waiting))
    }

    /// Calls CodeMirror, and returns whether it is loaded. If it throws, as its parser can on deeply
    /// nested text, the text area takes over.
    pub(super) fn call(&self, method: impl FnOnce(&CodeMirror) -> Result<(), JsValue>) -> bool {
        let View::Loaded(code_mirror) = &*self.0 else {
            return false;
        };
        if method(code_mirror).is_err() {
            self.0.set(View::Unavailable);
        }
        true
    }
}

/// Loads CodeMirror when the text area first comes into view, and again after [`Enhancement::retry`].
#[hook]
pub(super) fn use_code_mirror(area: &NodeRef, load: Option<Function>) -> Enhancement {
    let view = use_state(|| View::Waiting);
    let is_seen = use_state_eq(|| false);
    use_effect_with(area.clone(), {
        let is_seen = is_seen.setter();
        move |area| {
            let observer = area
                .cast()
                .and_then(|area| ViewportObserver::on_enter(&area, move || is_seen.set(true)));
            move || drop(observer)
        }
    });
    use_effect_with(*is_seen && matches!(*view, View::Waiting), {
        let (area, view) = (area.clone(), view.setter());
        move |&is_due| {
            if let Some(area) = area.cast().filter(|_| is_due) {
                spawn_local(async move {
                    let loaded = enhance(load, &area).await;
                    view.set(loaded.map_or(View::Unavailable, |it| View::Loaded(Rc::new(it))));
                });
            }
        }
    });
    use_effect_with(matches!(*view, View::Loaded(_)), {
        let view = View::clone(&view);
        move |_| {
            move || {
                if let View::Loaded(it) = view {
                    let _ = it.destroy();
                }
            }
        }
    });
    Enhancement(view)
}

async fn enhance(load: Option<Function>, area: &HtmlTextAreaElement) -> Option<CodeMirror> {
    let module = JsFuture::from(Promise::resolve(&load?.call0(&JsValue::NULL).ok()?)).await;
    // Evaluating the module and creating the editor would together be one long task.
    sleep(Duration::ZERO).await;
    module
        .ok()?
        .unchecked_into::<EditorModule>()
        .enhance(area)
        .ok()
}
