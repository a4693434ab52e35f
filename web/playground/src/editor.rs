//! The editor: a tab for each file, and a text area that CodeMirror replaces once it is in view.

use crate::PaneProps;
use crate::state::{Action, SOURCE};
use crate::text::Text;
use gloo::timers::callback::Timeout;
use js_sys::{Function, Promise};
use std::rc::Rc;
use std::time::Duration;
use tsunagu_figures::figure::motion::ViewportObserver;
use tsunagu_protocol::{FILE_BYTES, Input, Request};
use tsunagu_ui::Label;
use tsunagu_ui::components::Button;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::platform::time::sleep;
use yew::prelude::*;

/// How long after the last key a file is checked, in milliseconds.
const CHECK_DELAY: u32 = 500;
/// The size of a file that is not shown until CodeMirror has loaded, in bytes. A text area lays out all
/// its lines at once.
const LARGE_FILE: usize = 4_000;

// See `web/playground/editor/editor.js`. An exception that passed through Yew would stop it for good.
#[wasm_bindgen]
extern "C" {
    type EditorModule;
    type CodeMirror;

    #[wasm_bindgen(catch, method)]
    fn enhance(this: &EditorModule, area: &HtmlTextAreaElement) -> Result<CodeMirror, JsValue>;

    #[wasm_bindgen(catch, method)]
    fn update(this: &CodeMirror) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method, js_name = markError)]
    fn mark_error(this: &CodeMirror, line: Option<u32>) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method)]
    fn focus(this: &CodeMirror) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method)]
    fn destroy(this: &CodeMirror) -> Result<(), JsValue>;
}

#[derive(Clone)]
enum View {
    Waiting,
    Loaded(Rc<CodeMirror>),
    Unavailable,
}

#[component]
pub(crate) fn Editor(PaneProps { state, dispatch }: &PaneProps) -> Html {
    let (lang, mut files) = (state.props.lang, state.files.clone());
    files.extend(
        state
            .work
            .source
            .iter()
            .map(|it| (SOURCE.into(), it.edited.clone())),
    );
    let edited = state.view.edited_file.as_deref();
    let (name, text) = (files.get_key_value(edited.unwrap_or(&state.file)))
        .or(files.first_key_value())
        .map_or(("app.yaml".into(), String::new()), |(name, text)| {
            (name.clone(), text.to_string())
        });
    let is_source = state.is_preview() && name == SOURCE;
    let is_manifest = [".yaml", ".yml", ".json"]
        .iter()
        .any(|it| name.ends_with(it));

    let area = use_node_ref();
    let view = use_code_mirror(&area, state.props.load_editor.clone());
    // While the reader types, the text here can be older than that in the text area.
    let requests = use_mut_ref(|| 0);
    use_effect_with((state.revision, state.editor_requests, name.clone()), {
        let (area, view, text) = (area.clone(), view.clone(), text.clone());
        let count = state.editor_requests;
        move |_| {
            let Some(area) = area.cast::<HtmlTextAreaElement>() else {
                return;
            };
            if area.value() != text {
                area.set_value(&text);
                let _ = area.set_selection_range(0, 0);
            }
            call(&view, CodeMirror::update);
            if requests.replace(count) != count && !call(&view, CodeMirror::focus) {
                let _ = area.focus();
            }
        }
    });

    let check = match () {
        () if text.len() > FILE_BYTES => None,
        () if is_source => Some(Request::CheckChallenge(text.clone())),
        () => (is_manifest && !text.trim().is_empty())
            .then(|| Request::CheckManifest(name.clone(), text.clone())),
    };
    let error = state
        .problem
        .as_ref()
        .filter(|it| Some(&it.0) == check.as_ref())
        .map(|it| &*it.1);
    use_effect_with((check, dispatch.clone()), |(check, dispatch)| {
        let dispatch = dispatch.clone();
        let timer = check
            .clone()
            .map(|it| Timeout::new(CHECK_DELAY, move || dispatch.emit(Action::Ask(it))));
        move || drop(timer)
    });
    let line = error.and_then(|it| line_of(it, &name));
    use_effect_with((line, matches!(*view, View::Loaded(_))), {
        let view = view.clone();
        move |(line, _)| {
            call(&view, |it| it.mark_error(*line));
        }
    });

    let primary = match edited {
        Some(_) => Some((
            Text::SaveAndClose,
            dispatch.reform(|()| Action::input(Input::Run(String::new()))),
        )),
        None if is_source => Some((Text::Preview, dispatch.reform(|()| Action::Preview))),
        None if is_manifest => {
            let (flag, path) = match name.rsplit_once('/').unwrap_or((".", &name)) {
                (directory, file) if tsunagu_protocol::KUSTOMIZATION_FILES.contains(&file) => {
                    ("-k", directory)
                }
                _ => ("-f", &*name),
            };
            let command = format!(
                "kubectl apply {flag} {}",
                shlex::try_quote(path).unwrap_or_default()
            );
            Some((
                Text::Apply,
                dispatch.reform(move |()| Action::input(Input::Click(command.clone()))),
            ))
        }
        None => None,
    };
    let onkeydown = {
        let primary = primary.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                event.prevent_default();
                primary.iter().for_each(|(_, action)| action.emit(()));
            }
        }
    };
    let oninput = dispatch.reform({
        let name = name.clone();
        move |event: InputEvent| {
            Action::Edit(
                name.clone(),
                event.target_unchecked_into::<HtmlTextAreaElement>().value(),
            )
        }
    });
    let replace = |name: String, text: &str| {
        let text = text.to_owned();
        dispatch.reform(move |()| Action::Replace(name.clone(), text.clone()))
    };
    let original = if is_source {
        state.task.source.as_deref()
    } else {
        state.task.files.get(&name).map(|it| &**it)
    };
    let unused = (1..)
        .map(|it| format!("new-{it}.yaml"))
        .find(|it| !files.contains_key(it));
    let tab = |file: &String| {
        let choice = file.clone();
        let onclick = dispatch.reform(move |()| Action::OpenFile(choice.clone()));
        html! { <Button action="open-file" pressed={*file == name} {onclick}>{ file }</Button> }
    };
    let is_prerendered = state.props.start_engine.is_none();
    let help = match *view {
        View::Unavailable => Text::PlainEditor,
        _ => Text::EditorKeys,
    };
    let onretry = {
        let view = view.setter();
        move |_| view.set(View::Waiting)
    };
    html! {
        <div class="file-editor" {onkeydown}>
            <div class="tabs">
                <div>
                    { for files.keys().filter(|file| edited.is_none_or(|it| it == *file)).map(tab) }
                    if edited.is_none() {
                        <Button action="new-file" onclick={replace(unused.unwrap_or_default(), "")}>
                            <span aria-hidden="true">{ "+" }</span><span class="visually-hidden">{ Text::NewFile.text(lang) }</span>
                        </Button>
                    }
                </div>
                if let Some(original) = original.filter(|it| *it != text) {
                    <Button action="revert" onclick={replace(name.clone(), original)}>{ Text::Revert.text(lang) }</Button>
                }
                if let Some((label, onclick)) = primary {
                    <Button action="apply" {onclick}>{ label.text(lang) }</Button>
                }
            </div>
            <div class="sheet">
                <textarea
                    ref={area} aria-label={format!("{} {name}", Text::File.text(lang))} aria-describedby="editor-help"
                    class={(matches!(*view, View::Waiting) && text.len() > LARGE_FILE).then_some("deferred")}
                    wrap="off" spellcheck="false" autocapitalize="off" autocorrect="off"
                    data-file={name.clone()} readonly={is_prerendered} defaultvalue={is_prerendered.then(|| text.clone())} {oninput}
                />
            </div>
            <p class="status">
                <span role="status">{ error }</span>
                <span id="editor-help" class={(help == Text::EditorKeys).then_some("keys")} hidden={error.is_some()}>{ help.text(lang) }</span>
                if help == Text::PlainEditor && error.is_none() {
                    { " " }<button type="button" class="link" onclick={onretry}>{ Label::Retry.text(lang) }</button>
                }
            </p>
        </div>
    }
}

/// Calls CodeMirror, and returns whether it is loaded. If it throws, as its parser can on deeply
/// nested text, the text area takes over.
fn call(
    view: &UseStateHandle<View>,
    method: impl FnOnce(&CodeMirror) -> Result<(), JsValue>,
) -> bool {
    let View::Loaded(code_mirror) = &**view else {
        return false;
    };
    if method(code_mirror).is_err() {
        view.set(View::Unavailable);
    }
    true
}

/// Loads CodeMirror when the text area first comes into view, and again after [`View::Waiting`] is set.
#[hook]
fn use_code_mirror(area: &NodeRef, load: Option<Function>) -> UseStateHandle<View> {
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
    view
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

/// Returns the line that an error names as `FILE:LINE` or as `line LINE`.
fn line_of(error: &str, file: &str) -> Option<u32> {
    [&format!("{file}:"), "line "].iter().find_map(|start| {
        let (_, rest) = error.split_once(start)?;
        rest.split(|it: char| !it.is_ascii_digit())
            .next()?
            .parse()
            .ok()
    })
}
