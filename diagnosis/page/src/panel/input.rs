//! The reader's input. It stays in JavaScript strings, because copying a long text into Rust on
//! every keystroke would cause noticeable lag.

use js_sys::{JsString, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::HtmlTextAreaElement;
use yew::{Callback, NodeRef};

/// The number of characters above which typing in a single text area lags.
const MAX_TEXTAREA_CHARS: u32 = 200_000;
/// The number of lines above which typing in a single text area lags.
const MAX_TEXTAREA_LINES: i32 = 2_000;
/// A chunk ends at the first line break after this many characters.
const MIN_CHUNK_CHARS: u32 = 6_000;

/// The whole input: the chunks, followed by the contents of the text area.
#[derive(Debug, PartialEq)]
pub(super) struct Input {
    /// The text that was too long for the text area.
    pub(super) chunks: Vec<Chunk>,
    /// The contents of the text area.
    pub(super) area_text: JsString,
}

// `Eq` lets `Rc` compare by pointer before comparing the contents.
impl Eq for Input {}

/// Consecutive whole lines from a long text, without the final line break.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Chunk {
    pub(super) text: JsString,
    pub(super) lines: i32,
}

impl Chunk {
    pub(super) fn new(text: JsString) -> Chunk {
        Chunk {
            lines: count_lines(&text),
            text,
        }
    }
}

thread_local! {
    /// The example that was selected last.
    static EXAMPLE: RefCell<Option<Rc<Input>>> = RefCell::default();
}

#[wasm_bindgen]
extern "C" {
    /// Like `web_sys::DataTransfer`, but returns a JavaScript string.
    pub(super) type Transfer;
    #[wasm_bindgen(method, js_name = getData)]
    pub(super) fn get_data(this: &Transfer, format: &str) -> JsString;

    /// Deprecated, but the only API that edits a text area without clearing its undo history.
    #[wasm_bindgen(js_namespace = document, js_name = execCommand)]
    fn exec_command(command: &str, show_ui: bool, value: &str);
}

/// Edits the input and reports each change.
#[derive(Clone, PartialEq)]
pub(super) struct Editor {
    pub(super) area: NodeRef,
    pub(super) chunks: Rc<RefCell<Vec<Chunk>>>,
    /// The YAML of the fixes that are currently suggested.
    pub(super) yaml_fixes: Rc<RefCell<Vec<String>>>,
    pub(super) oninput: Callback<Option<Rc<Input>>>,
}

impl Editor {
    pub(super) fn area(&self) -> Option<HtmlTextAreaElement> {
        self.area.cast()
    }

    pub(super) fn focus(&self) {
        if let Some(area) = self.area() {
            let _ = area.focus();
        }
    }

    /// Returns the contents of the text area.
    pub(super) fn area_text(&self) -> JsString {
        let value = self
            .area()
            .and_then(|area| Reflect::get(&area, &"value".into()).ok());
        value.map_or_else(|| "".into(), JsCast::unchecked_into)
    }

    /// Returns the cursor position in UTF-16 code units.
    pub(super) fn cursor(&self) -> u32 {
        self.area()
            .and_then(|area| area.selection_start().ok()?)
            .unwrap_or(0)
    }

    fn input(&self) -> Option<Rc<Input>> {
        let chunks = self.chunks.borrow().clone();
        let area_text = self.area_text();
        (!chunks.is_empty() || area_text.trim().length() > 0)
            .then(|| Rc::new(Input { chunks, area_text }))
    }

    /// Reports the current input.
    pub(super) fn notify_change(&self) {
        self.oninput.emit(self.input());
    }

    /// Replaces the whole input.
    pub(super) fn replace(&self, text: &str) {
        self.chunks.take();
        self.set_area_text(&text.into());
        self.notify_change();
    }

    pub(super) fn show_example(&self, text: &str) {
        self.set_area_text(&text.into());
        EXAMPLE.set(self.input());
        self.notify_change();
    }

    /// Returns whether the input is an unmodified example.
    pub(super) fn is_example(&self) -> bool {
        EXAMPLE.with_borrow(|example| example.is_some() && *example == self.input())
    }

    /// Returns whether `text` is the YAML of a suggested fix, with any line endings.
    pub(super) fn is_yaml_fix(&self, text: &JsString) -> bool {
        // The length check avoids copying a long paste into Rust. CRLF at most doubles the length.
        self.yaml_fixes.borrow().iter().any(|yaml| {
            text.length() as usize <= 2 * yaml.len() && String::from(text).lines().eq(yaml.lines())
        })
    }

    fn set_area_text(&self, text: &JsString) {
        if let Some(area) = self.area() {
            let _ = Reflect::set(&area, &"value".into(), text);
        }
    }

    /// Returns whether `text` can be added to the text area without exceeding its limits.
    pub(super) fn fits(&self, text: &JsString) -> bool {
        let combined = self.area_text().concat(text);
        combined.length() <= MAX_TEXTAREA_CHARS && count_lines(&combined) <= MAX_TEXTAREA_LINES
    }

    /// Appends a line break to the text area, unless it is empty or already ends with one.
    pub(super) fn end_line(&self) {
        let area_text = self.area_text();
        if area_text.length() > 0 && !area_text.ends_with("\n", area_text.length() as i32) {
            self.set_area_text(&area_text.concat(&"\n".into()));
        }
    }

    /// Appends command output. An example is replaced instead, because it comes from a different
    /// cluster.
    pub(super) fn append(&self, text: &JsString) {
        if self.is_example() {
            self.set_area_text(&"".into());
        }
        if self.fits(text) {
            self.end_line();
            self.set_area_text(&self.area_text().concat(text));
        } else {
            self.add_chunks(&self.area_text());
            self.add_chunks(text);
            self.set_area_text(&"".into());
        }
        self.notify_change();
    }

    /// Splits `text` at line breaks and appends the pieces as chunks.
    fn add_chunks(&self, text: &JsString) {
        let mut from = 0;
        while from < text.length() {
            let min_end = (from + MIN_CHUNK_CHARS).min(text.length() - 1);
            // `index_of` returns -1 if no line break follows, in which case the chunk is the last.
            let end = u32::try_from(text.index_of("\n", min_end as i32)).unwrap_or(text.length());
            let cr_len = u32::from(text.ends_with("\r", end as i32));
            self.chunks
                .borrow_mut()
                .push(Chunk::new(text.slice(from, end - cr_len)));
            from = end + 1;
        }
    }
}

/// Inserts `text` at the cursor of the focused text area. Each line after the first gets the
/// indentation of the line that contains the cursor.
pub(super) fn insert_indented(area: &HtmlTextAreaElement, text: &str) {
    let cursor = area.selection_start().ok().flatten().unwrap_or(0);
    let before = String::from(JsString::from(area.value()).slice(0, cursor));
    let line = before.rsplit('\n').next().unwrap_or_default();
    let indent = &line[..line.len() - line.trim_start().len()];
    let indented = Vec::from_iter(text.lines()).join(&format!("\n{indent}"));
    exec_command("insertText", false, &indented);
}

/// Returns the number of lines in `text`.
pub(super) fn count_lines(text: &JsString) -> i32 {
    text.split("\n").length() as i32
}

/// Waits a little longer than one frame, so that the browser can paint between slow steps. Reading
/// a long text from the clipboard, chunking it and sending it to the worker each take a frame.
pub(super) async fn after_paint() {
    yew::platform::time::sleep(std::time::Duration::from_millis(20)).await;
}
