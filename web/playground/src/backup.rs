//! Moves all saved work to another browser, in one file.

use crate::state::Action;
use crate::text::Text;
use crate::work::Work;
use crate::{PaneProps, storage};
use gloo::file::callbacks::read_as_text;
use gloo::file::{Blob, File, ObjectUrl};
use gloo::utils::document;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_i18n::template::fill;
use tsunagu_ui::components::Button;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// How much of a file is read. A browser stores less than this for a site.
const MAX_BYTES: u64 = 20_000_000;

type Items = BTreeMap<String, String>;

#[derive(Serialize, Deserialize)]
struct Export {
    #[serde(rename = "tsunagu.playground")]
    items: Items,
}

/// The export and import controls. If imported work differs from the saved work with the same key,
/// it replaces the saved work only after the reader confirms.
#[component]
pub(crate) fn Backup(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
) -> Html {
    let lang = state.props.lang;
    let result = use_state(|| (String::new(), Items::new()));
    let import = {
        let result = result.setter();
        dispatch.reform(move |(items, conflicts): (Items, Items)| {
            let refused = items
                .iter()
                .filter(|(key, value)| !storage::save(key, value))
                .count();
            let text = match (refused, conflicts.len()) {
                (0, 0) => Text::Imported,
                (1.., _) => Text::NotSaved,
                _ => Text::Conflicts,
            };
            result.set((
                fill(text.text(lang), &[("count", &conflicts.len().to_string())]),
                conflicts,
            ));
            Action::Refresh
        })
    };
    let onload = {
        let (import, result) = (import.clone(), result.setter());
        move |text: String| match serde_json::from_str(&text) {
            Ok(Export { items }) => import.emit(known(items).partition(|(key, value)| {
                key == storage::LAST || storage::load(key).is_none_or(|it| it == *value)
            })),
            Err(error) => result.set((
                format!(
                    "{} ({:.200})",
                    Text::NotExport.text(lang),
                    error.to_string()
                ),
                Items::new(),
            )),
        }
    };
    let onexport = |_| {
        let items = storage::keys()
            .into_iter()
            .filter_map(|key| Some((key.clone(), storage::load(&key)?)))
            .collect();
        download(
            "tsunagu-progress.json",
            &serde_json::json!(Export { items }).to_string(),
        );
    };
    let (message, conflicts) = (*result).clone();
    html! {
        <div>
            <h3>{ Text::Progress.text(lang) }</h3>
            <ul class="actions">
                <li><button type="button" class="link" onclick={onexport}>{ Text::Export.text(lang) }</button></li>
                <li><Upload label={Text::Import.text(lang)} {onload} /></li>
            </ul>
            <p role="status">{ message }</p>
            if !conflicts.is_empty() {
                <Button action="replace" onclick={import.reform(move |()| (conflicts.clone(), Items::new()))}>
                    { Text::ReplaceWork.text(lang) }
                </Button>
            }
        </div>
    }
}

/// Returns the items that the playground itself could have stored, without any fields that it lacks.
fn known(items: Items) -> impl Iterator<Item = (String, String)> {
    items.into_iter().filter_map(|(key, value)| {
        let is_mark = key.starts_with(&storage::solved_key("")) && value == storage::SOLVED;
        if is_mark || key == storage::LAST {
            return Some((key, value));
        }
        let work = Work::parse(&key, &value).filter(|work| *work != Work::default())?;
        Some((key, work.to_json()))
    })
}

/// Makes the browser download `text` as a file.
pub(crate) fn download(name: &str, text: &str) -> Option<()> {
    let (url, link) = (
        ObjectUrl::from(Blob::new(text)),
        document().create_element("a").ok()?,
    );
    link.set_attribute("href", &url).ok()?;
    link.set_attribute("download", name).ok()?;
    link.unchecked_into::<HtmlElement>().click();
    // The browser may ask the reader first, and nothing tells when it is done.
    std::mem::forget(url);
    Some(())
}

#[derive(PartialEq, Properties)]
pub(crate) struct UploadProps {
    pub(crate) label: &'static str,
    /// Called with the text of the chosen file, which is empty if it cannot be read.
    pub(crate) onload: Callback<String>,
}

/// A button that reads a file.
#[component]
pub(crate) fn Upload(UploadProps { label, onload }: &UploadProps) -> Html {
    let (input, reader, onload) = (use_node_ref(), use_mut_ref(|| None), onload.clone());
    let onchange = move |event: Event| {
        let (input, onload): (HtmlInputElement, _) =
            (event.target_unchecked_into(), onload.clone());
        if let Some(file) = input.files().and_then(|it| it.get(0)) {
            let start = Blob::slice(&File::from(file), 0, MAX_BYTES);
            reader.replace(Some(read_as_text(&start, move |it| {
                onload.emit(it.unwrap_or_default())
            })));
        }
        // Otherwise choosing the same file again would be no change.
        input.set_value("");
    };
    let onclick = {
        let input = input.clone();
        move |_| input.cast().iter().for_each(HtmlElement::click)
    };
    html! {
        <>
            <button type="button" class="link" {onclick}>{ *label }</button>
            <input type="file" hidden=true ref={input} {onchange} />
        </>
    }
}
