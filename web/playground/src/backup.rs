//! Moves all saved work to another browser, in one file.

use crate::state::Action;
use crate::text::Text;
use crate::{PaneProps, storage};
use encoding_rs::{Encoding, UTF_8};
use gloo::file::callbacks::read_as_bytes;
use gloo::file::{Blob, File, ObjectUrl};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, TextDecoder, TextDecoderOptions};
use yew::prelude::*;

/// The size of the largest file that is read. A browser stores less than this for a site.
/// [`Text::FileTooLarge`] states it.
const MAX_BYTES: u64 = 20_000_000;

/// Renders the export and import controls.
pub(crate) fn backup(pane: &PaneProps) -> Html {
    let state = &pane.state;
    let onexport = |_| {
        download("tsunagu-progress.json", &storage::shared().export());
    };
    html! {
        <div>
            <h3>{ state.text(Text::Progress) }</h3>
            <ul class="actions">
                <li><button type="button" class="link" onclick={onexport}>{ state.text(Text::Export) }</button></li>
                <li>{ import_button(pane) }</li>
            </ul>
        </div>
    }
}

pub(crate) fn import_button(pane: &PaneProps) -> Html {
    upload_button(pane, Text::Import, Action::Import)
}

/// Renders a button that reads a file, and dispatches `action` with its text.
pub(crate) fn upload_button(pane: &PaneProps, label: Text, action: fn(String) -> Action) -> Html {
    let onload = pane
        .dispatch
        .reform(move |text: Result<String, Text>| text.map_or_else(Action::Report, action));
    html! { <Upload label={pane.state.text(label)} {onload} /> }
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

/// Decodes UTF-8, or the encoding that a byte order mark names. It uses the browser's decoder,
/// because that of `encoding_rs` would add its tables of legacy encodings to the download.
fn decode(bytes: &[u8]) -> Result<String, Text> {
    let encoding = Encoding::for_bom(bytes).map_or(UTF_8, |(encoding, _)| encoding);
    let options = TextDecoderOptions::new();
    options.set_fatal(true);
    TextDecoder::new_with_label_and_options(encoding.name(), &options)
        .and_then(|decoder| decoder.decode_with_u8_array(bytes))
        .map_err(|_| Text::FileNotUtf8)
}

#[derive(PartialEq, Properties)]
struct UploadProps {
    label: &'static str,
    /// Called with the text of the chosen file, or with the reason why it was not read.
    onload: Callback<Result<String, Text>>,
}

#[component]
fn Upload(UploadProps { label, onload }: &UploadProps) -> Html {
    let (input, reader, onload) = (use_node_ref(), use_mut_ref(|| None), onload.clone());
    let onchange = move |event: Event| {
        let (input, onload): (HtmlInputElement, _) =
            (event.target_unchecked_into(), onload.clone());
        match input.files().and_then(|it| it.get(0)).map(File::from) {
            Some(file) if file.size() > MAX_BYTES => onload.emit(Err(Text::FileTooLarge)),
            Some(file) => drop(reader.replace(Some(read_as_bytes(&file, move |bytes| {
                onload.emit(bytes.map_or(Err(Text::FileNotRead), |bytes| decode(&bytes)))
            })))),
            None => {}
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
