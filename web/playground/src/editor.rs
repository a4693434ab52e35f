//! The editor: a tab for each file, and a text area that CodeMirror replaces once it is in view.
//!
//! Every edit in the text area is an action for the reducer. CodeMirror only enhances the text
//! area, so the Rust code is the same without it.

mod code_mirror;
mod tabs;

use crate::state::{Action, Field, SOURCE, State};
use crate::text::Text;
use crate::{PaneProps, set_text};
use code_mirror::{CodeMirror, Enhancement, use_code_mirror};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use tsunagu_protocol::{FILE_BYTES, Request};
use tsunagu_ui::Label;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How long after the last key a file is checked, in milliseconds.
const CHECK_DELAY: u32 = 500;
/// The size of a file that is not shown until CodeMirror has loaded, in bytes. A text area lays out all
/// its lines at once.
const LARGE_FILE: usize = 4_000;

/// The file to show if none is chosen, and to create if there is none.
const DEFAULT_FILE: &str = "app.yaml";

/// The file in the editor.
#[derive(Clone)]
struct OpenFile {
    name: String,
    text: Rc<str>,
    /// Whether the file is the challenge file that an author is writing.
    is_source: bool,
}

impl OpenFile {
    /// Returns the file that a command is waiting for, or else the chosen one, or else the first.
    fn of(state: &State) -> OpenFile {
        let candidates = (state.view.edited_file.as_deref().into_iter())
            .chain(state.screen.file.as_deref())
            .chain([DEFAULT_FILE])
            .chain(state.files.keys().map(String::as_str));
        let mut files = candidates.filter_map(|name| Some((name, state.file(name)?.clone())));
        let (name, text) = files.next().unwrap_or((DEFAULT_FILE, Rc::default()));
        OpenFile {
            name: name.into(),
            text,
            is_source: state.is_preview() && name == SOURCE,
        }
    }

    fn is_manifest(&self) -> bool {
        [".yaml", ".yml", ".json"]
            .iter()
            .any(|extension| self.name.ends_with(extension))
    }

    /// Returns the request that finds its problem, if it can have one.
    fn check(&self) -> Option<Request> {
        let text = Some(&self.text)
            .filter(|text| text.len() <= FILE_BYTES)?
            .to_string();
        if self.is_source {
            return Some(Request::CheckChallenge(text));
        }
        let has_manifest = self.is_manifest() && !text.trim().is_empty();
        has_manifest.then(|| Request::CheckManifest {
            name: self.name.clone(),
            text,
        })
    }
}

/// The editor pane. While it is collapsed, a wide screen shows only its tabs.
#[component]
pub(crate) fn Editor(pane: &PaneProps) -> Html {
    let PaneProps {
        state, dispatch, ..
    } = pane;
    let (file, area) = (OpenFile::of(state), use_node_ref());
    let enhancement = use_code_mirror(&area, state.props.load_editor.clone());
    use_text_and_focus(pane, &file.name, &area, &enhancement);
    let problem = use_problem(pane, &file, &enhancement);

    let (primary, apply) = (tabs::primary_action(state, &file), dispatch.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            primary
                .iter()
                .for_each(|(_, action)| apply.emit(action.clone()));
        }
    };
    let name = file.name.clone();
    let oninput = dispatch.reform(move |event: InputEvent| Action::Edit {
        name: name.clone(),
        text: event.target_unchecked_into::<HtmlTextAreaElement>().value(),
    });
    html! {
        <div class="file-editor" data-open={state.is_editor_open().to_string()} {onkeydown}>
            { tabs::tabs(pane, &file) }
            <div class="sheet">
                <textarea
                    ref={area} aria-label={format!("{} {}", state.text(Text::File), file.name)} aria-describedby="editor-help"
                    class={(enhancement.is_pending() && file.text.len() > LARGE_FILE).then_some("deferred")}
                    wrap="off" spellcheck="false" autocapitalize="off" autocorrect="off"
                    data-file={file.name.clone()} {oninput}
                />
            </div>
            { status(state, problem.as_deref(), &enhancement) }
        </div>
    }
}

/// Renders the problem of the file, or else the help.
fn status(state: &State, problem: Option<&str>, enhancement: &Enhancement) -> Html {
    let (help, class) = match enhancement.has_failed() {
        true => (Text::PlainEditor, None),
        false => (Text::EditorKeys, Some("keys")),
    };
    html! {
        <p class="status">
            <span role="status">{ problem }</span>
            <span id="editor-help" {class} hidden={problem.is_some()}>{ state.text(help) }</span>
            if enhancement.has_failed() && problem.is_none() {
                { " " }<button type="button" class="link" onclick={enhancement.retry()}>{ Label::Retry.text(state.props.lang) }</button>
            }
        </p>
    }
}

/// Keeps the text area and CodeMirror in step with the file of this name.
#[hook]
fn use_text_and_focus(pane: &PaneProps, name: &str, area: &NodeRef, enhancement: &Enhancement) {
    let (pane, name, area, enhancement) = (
        pane.clone(),
        name.to_owned(),
        area.clone(),
        enhancement.clone(),
    );
    use_effect(move || {
        let (Some(area), state) = (area.cast::<HtmlTextAreaElement>(), pane.latest.emit(())) else {
            return;
        };
        if set_text(&area, state.file(&name).map_or("", |text| text)) {
            let _ = area.set_selection_range(0, 0);
        }
        enhancement.call(CodeMirror::update);
        if pane.state.screen.focus == Some(Field::Editor) {
            if !enhancement.call(CodeMirror::focus) {
                let _ = area.focus();
            }
            pane.dispatch.emit(Action::Focused);
        }
    });
}

/// Has the engine check the file after a pause, marks the line of its problem, and returns that.
#[hook]
fn use_problem(pane: &PaneProps, file: &OpenFile, enhancement: &Enhancement) -> Option<String> {
    let check = file.check().filter(|_| pane.state.is_editor_open());
    let answer = pane.state.problem.as_ref();
    let problem = answer.filter(|(request, _)| Some(request) == check.as_ref());
    let problem = problem.map(|(_, problem)| problem.clone());
    let ask = pane.dispatch.reform(Action::Ask);
    use_effect_with(check, |check| {
        let timer = check
            .clone()
            .map(|check| Timeout::new(CHECK_DELAY, move || ask.emit(check)));
        move || drop(timer)
    });

    let line = problem
        .as_ref()
        .and_then(|problem| line_of(problem, &file.name));
    let enhancement = enhancement.clone();
    use_effect_with((line, enhancement.is_pending()), move |&(line, _)| {
        enhancement.call(|code_mirror| code_mirror.mark_error(line));
    });
    problem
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
