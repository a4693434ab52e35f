//! What the keys do at the prompt.
//!
//! They read the text from the text area, because the next key may come before the next render.

use super::{PromptProps, next_command};
use crate::state::Action;
use crate::text::Text;
use crate::{PaneProps, set_text};
use std::cell::RefCell;
use std::rc::Rc;
use tsunagu_protocol::{Input, Request};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The `keyCode` of a key that an input method has handled. Safari ends the composition before the
/// Enter that confirms it.
const INPUT_METHOD: u32 = 229;

/// The prompt's input mode, which depends on the last keys.
#[derive(Clone, Default, PartialEq)]
pub(super) enum Mode {
    #[default]
    Typing,
    /// Tab has asked the engine for completions. Holds the text before and after the caret.
    Completing(String, String),
    /// Tab has found several candidates.
    Listing,
    /// The arrow keys have gone this many lines back in the history. The string is what the reader
    /// had typed before that.
    Recalling(usize, String),
    /// Ctrl-R is searching the history for the text at the prompt, and has skipped this many
    /// matches.
    Searching(usize),
}

/// Handles the events of the prompt's text area. It holds the text area, the input mode and the
/// playground's state.
#[derive(Clone)]
pub(super) struct Keys {
    pub(super) pane: PaneProps,
    input: NodeRef,
    mode: Rc<RefCell<Mode>>,
    onclear: Callback<()>,
}

impl Keys {
    pub(super) fn new(props: &PromptProps, mode: Rc<RefCell<Mode>>) -> Keys {
        Keys {
            pane: props.pane.clone(),
            input: props.input.clone(),
            mode,
            onclear: props.onclear.clone(),
        }
    }

    /// Returns an event listener that calls `method`, such as [`Keys::on_key`], on a clone of
    /// `self`.
    pub(super) fn listener<E: 'static>(&self, method: fn(&Keys, &E)) -> Callback<E> {
        let keys = self.clone();
        Callback::from(move |event| method(&keys, &event))
    }

    pub(super) fn on_key(&self, event: &KeyboardEvent) {
        let is_composing = event.is_composing() || event.key_code() == INPUT_METHOD;
        if !is_composing && self.press(event).is_some() {
            event.prevent_default();
        }
    }

    pub(super) fn on_input(&self, event: &InputEvent) {
        self.mode.replace_with(|mode| match mode {
            Mode::Searching(_) => Mode::Searching(0),
            Mode::Recalling(..) => mode.clone(),
            _ => Mode::Typing,
        });
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        // `early-input.js` replaces a saved line, which must stay in the history.
        self.pane.dispatch.emit(match &*event.input_type() {
            "insertReplacementText" => Action::TakeOver(text),
            _ => Action::Type(text),
        });
    }

    pub(super) fn on_run(&self, _: &MouseEvent) {
        self.run();
        self.pane.dispatch.emit(Action::FocusPrompt);
    }

    pub(super) fn mode(&self) -> Mode {
        self.mode.borrow().clone()
    }

    /// Returns the history line that Ctrl-R has found or a "no match" message, or the candidates
    /// that Tab has found, separated by spaces. In any other mode, returns an empty string.
    pub(super) fn found(&self) -> String {
        let state = &self.pane.state;
        match self.mode() {
            Mode::Searching(skipped) => {
                let line = search(self.history(), &state.work.line, skipped);
                line.unwrap_or(state.text(Text::NoMatch)).into()
            }
            Mode::Listing => state.completions.words.join(" "),
            _ => String::new(),
        }
    }

    /// Copies the saved prompt line into the text area, if something other than typing has changed
    /// it.
    pub(super) fn take_line(&self) -> Option<()> {
        if set_text(&self.area()?, &self.pane.latest.emit(()).work.line) {
            self.mode.take();
        }
        Some(())
    }

    /// Completes the word before the caret, if Tab is waiting for the completions of `line`.
    pub(super) fn take_completions(&self, line: &str, words: &[String]) {
        if let Mode::Completing(before, after) = self.mode()
            && before == line
        {
            let (completed, mode) = complete(words, line);
            self.set(&completed, &after, mode);
        }
    }

    /// Replaces the last word by one that the reader has picked, and focuses the prompt.
    pub(super) fn pick(&self, word: &str) -> Option<()> {
        let area = self.area()?;
        self.set(
            &format!("{}{}", head(&area.value()), finished(word)),
            "",
            Mode::Typing,
        )?;
        area.focus().ok()
    }

    fn area(&self) -> Option<HtmlTextAreaElement> {
        self.input.cast()
    }

    /// Replaces the text, and puts the caret between its two parts.
    fn set(&self, before: &str, after: &str, mode: Mode) -> Option<()> {
        let (area, text) = (self.area()?, format!("{before}{after}"));
        area.set_value(&text);
        let caret = before.encode_utf16().count() as u32;
        area.set_selection_range(caret, caret).ok()?;
        self.mode.replace(mode);
        self.pane.dispatch.emit(Action::Type(text));
        Some(())
    }

    fn send(&self, input: Input) -> Option<()> {
        self.set("", "", Mode::Typing)?;
        self.pane.dispatch.emit(Action::input(input));
        Some(())
    }

    /// Returns the text, or what Ctrl-R has found for it.
    fn chosen(&self) -> Option<String> {
        let text = self.area()?.value();
        Some(match *self.mode.borrow() {
            Mode::Searching(skipped) => search(self.history(), &text, skipped)
                .unwrap_or(&text)
                .into(),
            _ => text,
        })
    }

    fn history(&self) -> &[Rc<str>] {
        &self.pane.state.work.history
    }

    fn run(&self) -> Option<()> {
        let text = self.chosen()?;
        // A search without a match only ends.
        if matches!(*self.mode.borrow(), Mode::Searching(_))
            && !self.history().iter().any(|it| **it == *text)
        {
            return self.set(&text, "", Mode::Typing);
        }
        self.send(Input::Run(text.trim_end_matches('\n').into()))
    }

    /// Handles a key. Returns `None` if it is left to the browser.
    fn press(&self, event: &KeyboardEvent) -> Option<()> {
        let (area, mode) = (self.area()?, self.mode());
        let (text, start) = (area.value(), area.selection_start().ok()??);
        let units = Vec::from_iter(text.encode_utf16());
        let (before, after) = units.split_at_checked(start as usize)?;
        let [before, after] = [before, after].map(String::from_utf16_lossy);
        let has_selection = area.selection_end().ok()? != Some(start);
        if event.shift_key() || event.alt_key() || event.meta_key() {
            return None;
        }
        match (event.ctrl_key(), &*event.key().to_lowercase(), mode) {
            (_, "enter", _) => self.run(),
            (true, "r", Mode::Searching(skipped)) => {
                let has_older = search(self.history(), &text, skipped + 1).is_some();
                self.set(
                    &before,
                    &after,
                    Mode::Searching(skipped + usize::from(has_older)),
                )
            }
            (true, "r", _) => self.set(&before, &after, Mode::Searching(0)),
            (true, "c" | "g", Mode::Searching(_)) => self.set(&text, "", Mode::Typing),
            (
                false,
                "escape" | "tab" | "arrowleft" | "arrowright" | "arrowup" | "arrowdown",
                Mode::Searching(_),
            ) => self.set(&self.chosen()?, "", Mode::Typing),
            (true, "c", _) if !has_selection => self.send(Input::Interrupt),
            (true, "d", _) if text.is_empty() => self.send(Input::EndOfFile),
            (true, "d", mode) => self.set(&before, &String::from_iter(after.chars().skip(1)), mode),
            (true, "l", _) => {
                self.onclear.emit(());
                Some(())
            }
            (true, "u", mode) => self.set(before.trim_end_matches(|it| it != '\n'), &after, mode),
            // Within a command of several lines, the arrow keys move the caret.
            (false, "arrowup", mode)
                if !before.contains('\n')
                    || after.is_empty() && matches!(mode, Mode::Recalling(..)) =>
            {
                self.recall(mode, text, 1)
            }
            (false, "arrowdown", mode @ Mode::Recalling(..)) if !after.contains('\n') => {
                self.recall(mode, text, -1)
            }
            (false, "tab", _) if text.is_empty() => self.take_next_command(),
            (false, "tab", _) => {
                self.mode.replace(Mode::Completing(before.clone(), after));
                self.pane
                    .dispatch
                    .emit(Action::Ask(Request::Complete(before)));
                Some(())
            }
            _ => None,
        }
    }

    /// Puts the command of the next step at the prompt. Without one, Tab leaves the terminal.
    fn take_next_command(&self) -> Option<()> {
        self.pane.dispatch.emit(Action::ShowPresent);
        let state = self.pane.latest.emit(());
        if state.is_step_taken() {
            // The engine has yet to say which step is next.
            return Some(());
        }
        self.set(next_command(&state)?, "", Mode::Typing)
    }

    fn recall(&self, mode: Mode, text: String, step: isize) -> Option<()> {
        let history = self.history();
        let (depth, draft) = match mode {
            // A recalled command that has been changed is what the reader is typing.
            Mode::Recalling(depth, draft) if history.iter().any(|it| **it == *text) => {
                (depth, draft)
            }
            _ => (0, text),
        };
        match depth.saturating_add_signed(step).min(history.len()) {
            0 => self.set(&draft, "", Mode::Typing),
            depth => self.set(
                &history[history.len() - depth],
                "",
                Mode::Recalling(depth, draft),
            ),
        }
    }
}

/// Returns the newest line that contains a text, after skipping some that do.
fn search<'a>(history: &'a [Rc<str>], text: &str, skipped: usize) -> Option<&'a str> {
    let matches = history
        .iter()
        .rev()
        .filter(|it| !text.is_empty() && it.contains(text));
    matches.map(|it| &**it).nth(skipped)
}

/// Ends a completed word with a space, unless it is a directory.
fn finished(word: &str) -> String {
    format!("{word}{}", if word.ends_with('/') { "" } else { " " })
}

/// Returns a line without the word that is being typed.
pub(super) fn head(line: &str) -> &str {
    line.trim_end_matches(|it: char| !it.is_whitespace() && !"|;&(".contains(it))
}

/// Extends the last word as far as it is unambiguous.
fn complete(words: &[String], line: &str) -> (String, Mode) {
    match words {
        [] => (line.into(), Mode::Typing),
        [only] => (format!("{}{}", head(line), finished(only)), Mode::Typing),
        [first, .., last] => {
            let common = first
                .chars()
                .zip(last.chars())
                .map_while(|(a, b)| (a == b).then_some(a));
            (head(line).chars().chain(common).collect(), Mode::Listing)
        }
    }
}
