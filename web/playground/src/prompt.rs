//! The prompt, with its keys, its history and its completion.
//!
//! The text area holds the text, so that a slow render cannot undo a keystroke.

use crate::state::Action;
use crate::text::Text;
use crate::{ByAddress, PaneProps, replaceable_button};
use std::rc::Rc;
use tsunagu_protocol::{Change, Input, Request};
use tsunagu_ui::Label;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The commands that an empty prompt offers.
const STARTERS: [&str; 4] = [
    "kubectl get po,pvc,pv",
    "kubectl why",
    "kubectl events",
    "help",
];
/// The height at which a long command starts to scroll, in lines.
const MAX_ROWS: usize = 8;
/// The `keyCode` of a key that an input method has handled. Safari ends the composition before the
/// Enter that confirms it.
const INPUT_METHOD: u32 = 229;

#[derive(PartialEq, Properties)]
pub(crate) struct PromptProps {
    pub(crate) pane: PaneProps,
    /// Refers to the text area.
    pub(crate) input: NodeRef,
    /// Called for Ctrl-L.
    pub(crate) onclear: Callback<()>,
}

/// What the last keys have started.
#[derive(Clone, Default, PartialEq)]
enum Mode {
    #[default]
    Typing,
    /// Tab has asked the engine, with this text before and after the caret.
    Completing(String, String),
    /// Tab has found several candidates.
    Listing,
    /// The arrow keys are this many lines back in the history, and the text had been typed before.
    Recalling(usize, String),
    /// Ctrl-R has skipped this many matches of the text.
    Searching(usize),
}

/// The text area and what its keys act on.
#[derive(Clone)]
struct Keys {
    pane: PaneProps,
    input: NodeRef,
    /// Changes at once, because the next key may come before the next render.
    mode: Rc<std::cell::RefCell<Mode>>,
    onclear: Callback<()>,
}

#[component]
pub(crate) fn Prompt(props: &PromptProps) -> Html {
    let PaneProps { state, dispatch } = &props.pane;
    let (lang, words) = (state.props.lang, &state.completions.1);
    let line = &state.work.line;
    let keys = Keys {
        pane: props.pane.clone(),
        input: props.input.clone(),
        mode: use_mut_ref(Mode::default),
        onclear: props.onclear.clone(),
    };
    let requests = use_mut_ref(|| 0);
    use_effect_with((state.prompt_requests, state.openings), {
        let (keys, line) = (keys.clone(), line.clone());
        move |&(count, _)| {
            keys.mode.take();
            if let Some(area) = keys.area() {
                area.set_value(&line);
                if requests.replace(count) != count {
                    let _ = area.focus();
                }
            }
        }
    });

    use_effect_with(ByAddress(state.completions.clone()), {
        let keys = keys.clone();
        move |completions| {
            let ((line, words), mode) = (&**completions, keys.mode.borrow().clone());
            if let Mode::Completing(before, after) = mode
                && before == *line
            {
                let (completed, mode) = complete(words, line);
                keys.set(&completed, &after, mode);
            }
        }
    });

    let (mode, prompt) = (keys.mode.borrow().clone(), &state.view.prompt);
    let send = |label: &str, input| replaceable_button(label, Action::input(input), dispatch);
    // A screen reader is told what a key has found, but not what every letter could start.
    let found = match mode {
        Mode::Searching(skipped) => search(keys.history(), line, skipped)
            .unwrap_or(Text::NoMatch.text(lang))
            .into(),
        Mode::Listing => words.join(" "),
        _ => String::new(),
    };
    let running = state
        .queue
        .requests
        .front()
        .filter(|_| state.queue.is_slow() && state.load_error.is_none());
    let offers: Html = if let Mode::Searching(_) = mode {
        html! { <code>{ &found }</code> }
    } else if let Some(request) = running {
        let label = match request {
            Request::Change(Change::Input(input)) => {
                format!("{} {:.100}", Text::Running.text(lang), input.line())
            }
            Request::Open(_) => Label::Loading.text(lang).into(),
            _ => Text::Running.text(lang).into(),
        };
        html! {
            <>
                <p class="running" role="status">{ label }</p>
                if state.queue.worker.is_some() { { send(Text::Stop.text(lang), Input::Interrupt) } }
            </>
        }
    } else if !state.offers.is_empty() {
        state
            .offers
            .iter()
            .map(|it| send(it, Input::Click(it.clone())))
            .collect()
    } else if !line.is_empty() {
        let words = words
            .iter()
            .filter(|_| head(&state.completions.0) == head(line));
        let choose = |word: &String| {
            let line = format!("{}{}", head(line), finished(word));
            replaceable_button(word, Action::Fill(line), dispatch)
        };
        words.map(choose).collect()
    } else if state.view.is_occupied {
        // A phone has no Ctrl key.
        html! { <>{ send("Ctrl-C", Input::Interrupt) }{ send("Ctrl-D", Input::EndOfFile) }</> }
    } else {
        let starters = STARTERS
            .into_iter()
            .filter(|it| state.props.diagnose.is_some() || *it != "kubectl why");
        html! { <div class="starters">{ for starters.map(|it| send(it, Input::Run(it.into()))) }</div> }
    };

    let onkeydown = {
        let keys = keys.clone();
        move |event: KeyboardEvent| {
            if !event.is_composing()
                && event.key_code() != INPUT_METHOD
                && keys.press(&event).is_some()
            {
                event.prevent_default();
            }
        }
    };
    let oninput = {
        let (mode, dispatch) = (keys.mode.clone(), dispatch.clone());
        move |event: InputEvent| {
            mode.replace_with(|mode| match mode {
                Mode::Searching(_) => Mode::Searching(0),
                Mode::Recalling(..) => mode.clone(),
                _ => Mode::Typing,
            });
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            // `early-input.js` replaces a saved line, which must stay in the history.
            dispatch.emit(match &*event.input_type() {
                "insertReplacementText" => Action::TakeOver(text),
                _ => Action::Type(text),
            });
        }
    };
    let onrun = move |_| {
        keys.run();
        keys.area().map(|it| it.focus());
    };
    html! {
        <>
            <div class={classes!("offers", (mode == Mode::Listing).then_some("listed"))}>{ offers }</div>
            <p class="visually-hidden" role="status">{ found }</p>
            <div class="prompt">
                <span id="prompt">{ if matches!(mode, Mode::Searching(_)) { "(reverse-i-search)" } else { prompt } }</span>
                <textarea
                    ref={&props.input} rows={line.split('\n').count().min(MAX_ROWS).to_string()}
                    aria-label={Text::Command.text(lang)} aria-describedby="prompt" enterkeyhint="send"
                    spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off"
                    {onkeydown} {oninput}
                />
                // Enter does the same. In the tab order, it would turn a stray space into a run.
                <button type="button" class="button" data-action="run" tabindex="-1" onclick={onrun}>{ Text::Run.text(lang) }</button>
            </div>
        </>
    }
}

impl Keys {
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
        let (area, mode) = (self.area()?, self.mode.borrow().clone());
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
            // On an empty line, Tab leaves the terminal.
            (false, "tab", _) if !text.is_empty() => {
                self.mode.replace(Mode::Completing(before.clone(), after));
                self.pane
                    .dispatch
                    .emit(Action::Ask(Request::Complete(before)));
                Some(())
            }
            _ => None,
        }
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
fn head(line: &str) -> &str {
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
