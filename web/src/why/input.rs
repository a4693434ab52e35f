//! What the reader gave. It stays on JavaScript's side: to copy a long text into Rust at each key would be felt.

use js_sys::{Array, JsString, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, HtmlTextAreaElement};
use yew::{Callback, NodeRef};

/// A browser lays out all of a text field at once: more letters, or more lines, would freeze the page.
pub(super) const MOST: (u32, u32) = (1_500_000, 15_000);

/// One text: first what is attached, then what stands in the field.
#[derive(Debug, PartialEq)]
pub(super) struct Input {
    /// Pastes and files that are too long for the field.
    pub(super) attached: Vec<Blob>,
    pub(super) typed: JsString,
}

thread_local! {
    /// Whoever looks at a lesson and comes back finds the paste again. It is never stored.
    static DRAFT: RefCell<Option<Rc<Input>>> = RefCell::default();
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
    pub(super) attached: Rc<RefCell<Vec<Blob>>>,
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
        let (attached, typed) = (self.attached.borrow().clone(), self.typed());
        (!attached.is_empty() || typed.trim().length() > 0).then(|| Rc::new(Input { attached, typed }))
    }

    /// The reader has changed it.
    pub(super) fn changed(&self) {
        let input = self.input();
        DRAFT.set(input.clone());
        self.oninput.emit(input);
    }

    /// Something else takes the place of all that was there.
    pub(super) fn replace(&self, attached: Vec<Blob>, typed: &JsString) {
        self.attached.replace(attached);
        self.write(typed);
        self.oninput.emit(self.input());
    }

    pub(super) fn restore(&self) {
        if let Some(draft) = DRAFT.with_borrow(Clone::clone) {
            self.replace(draft.attached.clone(), &draft.typed);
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

    pub(super) fn append(&self, text: &JsString) {
        if self.fits(text) {
            self.end_line();
            self.write(&self.typed().concat(text));
            self.changed();
        } else if let Ok(blob) = Blob::new_with_str_sequence(&Array::of1(text)) {
            self.attach(blob);
        }
    }

    pub(super) fn attach(&self, blob: Blob) {
        self.attached.borrow_mut().push(blob);
        self.changed();
    }
}

/// How many lines a text has.
pub(super) fn lines(text: &JsString) -> u32 {
    text.split("\n").length()
}
