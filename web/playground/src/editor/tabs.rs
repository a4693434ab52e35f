//! The row above the editor: its files, and what can be done with the open one.

use super::OpenFile;
use crate::PaneProps;
use crate::state::{Action, SOURCE, State};
use crate::text::Text;
use std::collections::BTreeSet;
use tsunagu_protocol::{Input, KUSTOMIZATION_FILES};
use tsunagu_ui::components::Button;
use yew::prelude::*;

pub(super) fn tabs(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
    file: &OpenFile,
) -> Html {
    let send = |action: Action| dispatch.reform(move |()| action.clone());
    let (is_open, is_awaited) = (state.is_editor_open(), state.view.edited_file.is_some());
    let source = state.work.source.as_ref().map(|_| SOURCE);
    let mut names: BTreeSet<_> = state
        .files
        .keys()
        .map(String::as_str)
        .chain(source)
        .collect();
    names.retain(|name| !is_awaited || *name == file.name);
    let mut new_names = (1..).map(|number| format!("new-{number}.yaml"));
    // The draft of a deleted file returns with Undo or Reset.
    let new_name = new_names
        .find(|name| state.file(name).is_none() && !state.work.drafts.contains_key(name))
        .unwrap_or_default();
    html! {
        <div class="tabs">
            <div>
                for name in names {
                    <Button action="open-file" pressed={is_open && name == file.name} onclick={send(Action::OpenFile(name.into()))}>{ name }</Button>
                }
                if !is_awaited {
                    <Button action="new-file" aria_label={state.text(Text::NewFile)} onclick={send(Action::Replace { name: new_name, text: String::new() })}>{ "+" }</Button>
                }
            </div>
            if let Some((label, text)) = way_back(state, file).filter(|_| is_open) {
                <Button action="revert" onclick={send(Action::Replace { name: file.name.clone(), text: text.into() })}>{ state.text(label) }</Button>
            }
            if let Some((label, action)) = primary_action(state, file).filter(|_| is_open) {
                <Button action="apply" onclick={send(action)}>{ state.text(label) }</Button>
            }
            if is_open && !is_awaited {
                <Button action="fold" onclick={send(Action::FoldEditor)}>{ state.text(Text::Close) }</Button>
            }
        </div>
    }
}

/// Returns the label and the text of the button that takes a file back: to what the reader had typed
/// if a button has replaced that and it is not empty, and otherwise to the original. A phone has no
/// Ctrl-Z.
fn way_back<'a>(state: &'a State, file: &OpenFile) -> Option<(Text, &'a str)> {
    let original = original(state, file);
    let typed = state.replaced_text(&file.name).map(|text| &**text);
    let typed = typed.filter(|&text| !text.is_empty() && Some(text) != original);
    [(Text::Restore, typed), (Text::Revert, original)]
        .into_iter()
        .find_map(|(label, text)| Some((label, text.filter(|&text| *text != *file.text)?)))
}

/// Returns the text with which a file has started, if the challenge has brought it.
fn original<'a>(state: &'a State, file: &OpenFile) -> Option<&'a str> {
    match file.is_source {
        true => state.task.source.as_deref(),
        false => state.task.files.get(&file.name).map(String::as_str),
    }
}

/// Returns the label and the action of the button that Ctrl-Enter presses.
pub(super) fn primary_action(state: &State, file: &OpenFile) -> Option<(Text, Action)> {
    if state.view.edited_file.is_some() {
        return Some((Text::SaveAndClose, Action::input(Input::Run(String::new()))));
    }
    if file.is_source {
        return Some((Text::Preview, Action::Preview));
    }
    let (flag, path) = match file.name.rsplit_once('/').unwrap_or((".", &file.name)) {
        (directory, name) if KUSTOMIZATION_FILES.contains(&name) => ("-k", directory),
        _ => ("-f", &*file.name),
    };
    let command = format!(
        "kubectl apply {flag} {}",
        shlex::try_quote(path).unwrap_or_default()
    );
    file.is_manifest()
        .then(|| (Text::Apply, Action::input(Input::Click(command))))
}
