//! What the reader gave. It stays on JavaScript's side: to copy a long text into Rust at each key would be felt.

use js_sys::{JsString, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::HtmlTextAreaElement;
use yew::{Callback, NodeRef};

/// With more letters, or more lines, typing in one text field lags.
const MOST: (u32, i32) = (200_000, 2_000);
/// A chunk ends with the first line that ends after so many letters.
const CHUNK: u32 = 6_000;

/// One text: first the chunks, then what stands in the field.
#[derive(Debug, PartialEq)]
pub(super) struct Input {
    /// What was too long for the field.
    pub(super) chunks: Vec<Chunk>,
    pub(super) typed: JsString,
}

// With it an `Rc` that is the same need not be looked into.
impl Eq for Input {}

/// Whole lines of a long text, without the end of the last.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Chunk {
    pub(super) text: JsString,
    pub(super) lines: i32,
}

impl Chunk {
    pub(super) fn new(text: JsString) -> Chunk {
        Chunk { lines: lines(&text), text }
    }
}

thread_local! {
    /// Whoever looks at a lesson and comes back finds the paste again. It is never stored.
    static DRAFT: RefCell<Option<Rc<Input>>> = RefCell::default();
    /// The example that was chosen last.
    static EXAMPLE: RefCell<Option<Rc<Input>>> = RefCell::default();
}

#[wasm_bindgen]
extern "C" {
    /// As in `web_sys`, but with JavaScript's own string.
    pub(super) type Transfer;
    #[wasm_bindgen(method, js_name = getData)]
    pub(super) fn get_data(this: &Transfer, format: &str) -> JsString;
}

/// Changes the input, and tells of it.
#[derive(Clone, PartialEq)]
pub(super) struct Editor {
    pub(super) area: NodeRef,
    pub(super) chunks: Rc<RefCell<Vec<Chunk>>>,
    pub(super) oninput: Callback<Option<Rc<Input>>>,
}

impl Editor {
    pub(super) fn area(&self) -> Option<HtmlTextAreaElement> {
        self.area.cast()
    }

    pub(super) fn typed(&self) -> JsString {
        let value = self.area().and_then(|area| Reflect::get(&area, &"value".into()).ok());
        value.map_or_else(|| "".into(), JsCast::unchecked_into)
    }

    /// Where the cursor is, in UTF-16 units.
    pub(super) fn cursor(&self) -> u32 {
        self.area().and_then(|area| area.selection_start().ok()?).unwrap_or(0)
    }

    fn input(&self) -> Option<Rc<Input>> {
        let (chunks, typed) = (self.chunks.borrow().clone(), self.typed());
        (!chunks.is_empty() || typed.trim().length() > 0).then(|| Rc::new(Input { chunks, typed }))
    }

    /// The reader has changed it.
    pub(super) fn changed(&self) {
        let input = self.input();
        DRAFT.set(input.clone());
        self.oninput.emit(input);
    }

    /// Something else takes the place of all that was there.
    pub(super) fn replace(&self, chunks: Vec<Chunk>, typed: &JsString) {
        self.chunks.replace(chunks);
        self.write(typed);
        self.oninput.emit(self.input());
    }

    pub(super) fn show_example(&self, text: &str) {
        self.write(&text.into());
        EXAMPLE.set(self.input());
        self.changed();
    }

    /// Whether all that is there is an example, as it was chosen.
    pub(super) fn is_example(&self) -> bool {
        EXAMPLE.with_borrow(|example| example.is_some() && *example == self.input())
    }

    pub(super) fn restore(&self) {
        if let Some(draft) = DRAFT.with_borrow(Clone::clone) {
            self.replace(draft.chunks.clone(), &draft.typed);
        }
    }

    fn write(&self, text: &JsString) {
        if let Some(area) = self.area() {
            let _ = Reflect::set(&area, &"value".into(), text);
        }
    }

    /// Whether the field has room for this too.
    pub(super) fn fits(&self, text: &JsString) -> bool {
        let all = self.typed().concat(text);
        all.length() <= MOST.0 && lines(&all) <= MOST.1
    }

    /// What comes next is another output, and must not go on in the last line of this one.
    pub(super) fn end_line(&self) {
        let typed = self.typed();
        if typed.length() > 0 && !typed.ends_with("\n", typed.length() as i32) {
            self.write(&typed.concat(&"\n".into()));
        }
    }

    /// Adds an output. An example makes way: it is of another cluster.
    pub(super) fn append(&self, text: &JsString) {
        if self.is_example() {
            self.write(&"".into());
        }
        if self.fits(text) {
            self.end_line();
            self.write(&self.typed().concat(text));
        } else {
            self.add_chunks(&self.typed());
            self.add_chunks(text);
            self.write(&"".into());
        }
        self.changed();
    }

    fn add_chunks(&self, text: &JsString) {
        let mut from = 0;
        while from < text.length() {
            let least = (from + CHUNK).min(text.length() - 1);
            let end = u32::try_from(text.index_of("\n", least as i32)).unwrap_or(text.length());
            let windows = u32::from(text.ends_with("\r", end as i32));
            self.chunks.borrow_mut().push(Chunk::new(text.slice(from, end - windows)));
            from = end + 1;
        }
    }
}

/// How many lines a text has.
pub(super) fn lines(text: &JsString) -> i32 {
    text.split("\n").length() as i32
}

/// To take a long text from the clipboard, to cut it up and to hand it on are a frame's work each.
pub(super) async fn after_paint() {
    yew::platform::time::sleep(std::time::Duration::from_millis(20)).await;
}
