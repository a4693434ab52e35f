//! The transcript, and the prompt with its history and completion.

use crate::ByAddress;
use crate::text::Text;
use js_sys::{Function, Promise};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Entry, Input, Question, Session};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ClipboardEvent, Element, HtmlElement, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The commands that an empty prompt offers.
const STARTERS: [&str; 4] = [
    "kubectl get po,pvc,pv",
    "kubectl why",
    "kubectl events",
    "help",
];

#[derive(PartialEq, Properties)]
pub(crate) struct TerminalProps {
    pub(crate) lang: Lang,
    pub(crate) session: ByAddress<Session>,
    pub(crate) diagnose: Option<Function>,
    pub(crate) oninput: Callback<Input>,
}

#[component]
pub(crate) fn Terminal(props: &TerminalProps) -> Html {
    let (lang, session) = (props.lang, &props.session.0);
    let (onrun, prompt) = (
        props.oninput.reform(Input::Run),
        session.terminal().prompt(),
    );
    // Otherwise a program is reading, or a command is incomplete.
    let is_new_command = prompt != ">";
    let (log, input) = (use_node_ref(), use_node_ref());
    // The input element holds the text, so that a slow render cannot undo a keystroke.
    let line = use_state_eq(String::new);
    let fill = use_callback(
        (input.clone(), line.setter()),
        |text: String, (input, line)| {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                input.set_value(&text);
                // This fails only for an element that cannot have the focus.
                let _ = input.focus();
            }
            line.set(text);
        },
    );
    // Shows the start of a diagnosis, and the end of anything else.
    let scroll = use_callback(log.clone(), |to_start: bool, log| {
        if let Some(log) = log.cast::<Element>() {
            let last = log.last_element_child().filter(|_| to_start);
            let last = last.map(JsCast::unchecked_into::<HtmlElement>);
            log.set_scroll_top(last.map_or(log.scroll_height(), |it| it.offset_top()));
            log.set_scroll_left(0);
        }
    });
    use_effect_with((session.entries().len(), scroll.clone()), |(_, scroll)| {
        scroll.emit(false)
    });

    let is_full = session.is_full();
    let history = use_mut_ref(History::default);
    let onsubmit = {
        let (input, fill, onrun, history) =
            (input.clone(), fill.clone(), onrun.clone(), history.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let text = input.cast::<HtmlInputElement>().map(|it| it.value());
            if let Some(text) =
                text.filter(|text| !(is_full || is_new_command && text.trim().is_empty()))
            {
                history.take();
                fill.emit(String::new());
                onrun.emit(text);
            }
        }
    };
    let onkeydown = {
        let (session, fill, oninput) = (session.clone(), fill.clone(), props.oninput.clone());
        move |event: KeyboardEvent| {
            let input = event.target_unchecked_into::<HtmlInputElement>();
            let (text, has_selection) = (
                input.value(),
                input.selection_start().ok() != input.selection_end().ok(),
            );
            let press = |key| {
                oninput.emit(key);
                Some(String::new())
            };
            let replacement = match event.key().as_str() {
                _ if event.is_composing() || event.shift_key() => None,
                "c" if event.ctrl_key() && !has_selection => press(Input::Interrupt),
                "d" if event.ctrl_key() && text.is_empty() => press(Input::EndOfFile),
                "ArrowUp" => history.borrow_mut().recall(&session, text, 1),
                "ArrowDown" => history.borrow_mut().recall(&session, text, -1),
                "Tab" => complete(&session, &text),
                _ => None,
            };
            if let Some(replacement) = replacement {
                event.prevent_default();
                fill.emit(replacement);
            }
        }
    };
    let offers: Html = if line.is_empty() && prompt != "$" {
        // A phone has no Ctrl key.
        [("Ctrl-C", Input::Interrupt), ("Ctrl-D", Input::EndOfFile)]
            .into_iter()
            .map(|(label, key)| {
                offer(
                    label,
                    String::new(),
                    &props.oninput.reform(move |_| key.clone()),
                )
            })
            .collect()
    } else if line.is_empty() {
        STARTERS
            .iter()
            .filter(|it| props.diagnose.is_some() || **it != "kubectl why")
            .map(|it| offer(it, (*it).into(), &onrun))
            .collect()
    } else {
        let words = session.terminal().complete(&line);
        words
            .iter()
            .map(|word| offer(word, format!("{}{}", head(&line), finished(word)), &fill))
            .collect()
    };
    let oninput = move |event: InputEvent| {
        line.set(event.target_unchecked_into::<HtmlInputElement>().value())
    };
    html! {
        <div class="console">
            <div class="output" role="log" aria-label={Text::Output.text(lang)} tabindex="0" ref={log}>
                <p>{ Text::Welcome.text(lang) }</p>
                for entry in session.entries() {
                    <EntryView
                        key={Rc::as_ptr(entry) as usize}
                        {lang}
                        entry={ByAddress(entry.clone())}
                        diagnose={props.diagnose.clone()}
                        onfill={&fill}
                        onanswer={&scroll}
                    />
                }
            </div>
            <form {onsubmit}>
                <span id="prompt">{ prompt }</span>
                <input
                    ref={input} aria-label={Text::Command.text(lang)} aria-describedby="prompt" enterkeyhint="send"
                    spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off"
                    {onkeydown} {oninput} onpaste={paste_lines(onrun.clone())}
                />
                <button class="button">{ Text::Run.text(lang) }</button>
            </form>
            <div class="offers">{ offers }</div>
        </div>
    }
}

/// Runs several pasted lines. The input element would join them into one.
fn paste_lines(onrun: Callback<String>) -> impl Fn(Event) {
    move |event| {
        let clipboard = event.unchecked_ref::<ClipboardEvent>().clipboard_data();
        let text = clipboard.and_then(|it| it.get_data("text").ok());
        if let Some(text) = text.filter(|it| it.trim().contains('\n')) {
            event.prevent_default();
            onrun.emit(text.trim_end().into());
        }
    }
}

fn offer(label: &str, line: String, onpick: &Callback<String>) -> Html {
    html! { <button type="button" class="button" onclick={onpick.reform(move |_| line.clone())}>{ label }</button> }
}

/// The position in the earlier commands.
#[derive(Default)]
struct History {
    /// How many commands back the prompt is.
    depth: usize,
    /// What was being typed at depth 0.
    draft: String,
}

impl History {
    fn recall(&mut self, session: &Session, current: String, step: isize) -> Option<String> {
        if self.depth == 0 {
            self.draft = current;
        }
        let commands = session
            .entries()
            .iter()
            .rev()
            .filter_map(|entry| match &entry.input {
                Input::Run(line) | Input::Click(line) => {
                    Some(line).filter(|it| !it.is_empty() && !it.contains('\n'))
                }
                _ => None,
            });
        let lines = Vec::from_iter([&self.draft].into_iter().chain(commands));
        self.depth = self.depth.checked_add_signed(step)?.min(lines.len() - 1);
        Some(lines[self.depth].clone())
    }
}

/// Ends a completed word with a space, unless it is a directory.
fn finished(word: &str) -> String {
    format!("{word}{}", if word.ends_with('/') { "" } else { " " })
}

/// Returns a line without the word that is being typed.
fn head(line: &str) -> &str {
    line.trim_end_matches(|character| character != ' ')
}

/// Extends the last word as far as it is unambiguous. Returns `None` on an empty line, or if
/// there is nothing to add, so that Tab moves the focus.
fn complete(session: &Session, line: &str) -> Option<String> {
    let word = match &session.terminal().complete(line)[..] {
        [only] => finished(only),
        [first, .., last] if !line.is_empty() => first
            .chars()
            .zip(last.chars())
            .map_while(|(a, b)| (a == b).then_some(a))
            .collect(),
        _ => return None,
    };
    Some(format!("{}{word}", head(line))).filter(|it| it != line)
}

#[derive(PartialEq, Properties)]
struct EntryProps {
    lang: Lang,
    entry: ByAddress<Entry>,
    diagnose: Option<Function>,
    /// Puts a command into the prompt.
    onfill: Callback<String>,
    /// Called once a diagnosis is shown.
    onanswer: Callback<bool>,
}

#[component]
fn EntryView(props: &EntryProps) -> Html {
    let (
        lang,
        Entry {
            input,
            prompt,
            output,
            ..
        },
    ) = (props.lang, &*props.entry.0);
    let answer = use_state(|| None::<String>);
    use_effect_with((), {
        let (entry, diagnose, answer) = (
            props.entry.0.clone(),
            props.diagnose.clone(),
            answer.setter(),
        );
        move |()| {
            spawn_local(async move {
                if let Some(question) = &entry.output.question {
                    let result = ask(diagnose, question).await;
                    answer.set(Some(result.unwrap_or_else(|error| error.text(lang).into())));
                }
            })
        }
    });
    use_effect_with(
        answer.as_ref().map(|_| props.onanswer.clone()),
        |onanswer| {
            onanswer.iter().for_each(|it| it.emit(true));
        },
    );
    let line = match input {
        Input::Run(line) => format!("{prompt} {line}"),
        Input::Click(line) => format!("$ {line}"),
        Input::Interrupt => format!("{prompt} ^C"),
        Input::EndOfFile => format!("{prompt} ^D"),
        Input::Save(name, _) => format!("# {name} {}", Text::Edited.text(lang)),
    };
    // Code blocks alternate with prose.
    let block = |(index, text): (usize, &str)| match (index % 2, text.split_once('\n')) {
        (1, Some(("sh", line))) => offer(line.trim(), line.trim().into(), &props.onfill),
        (1, Some((_, code))) => html! { <pre>{ code.trim_end() }</pre> },
        _ => html! { <p>{ text.trim().replace("**", "") }</p> },
    };
    html! {
        <div data-status={output.status.to_string()}>
            <b>{ line }</b>
            <pre>{ &output.text }</pre>
            if let Some(answer) = &*answer {
                <div class="answer">{ for answer.split("```").enumerate().map(block) }</div>
            } else if output.question.is_some() {
                <p>{ Text::Diagnosing.text(lang) }</p>
            }
        </div>
    }
}

async fn ask(diagnose: Option<Function>, question: &Question) -> Result<String, Text> {
    let request = serde_json::json!(question).to_string().into();
    let promise = diagnose
        .ok_or(Text::NoDiagnosis)?
        .call1(&JsValue::NULL, &request);
    let reply = JsFuture::from(Promise::resolve(&promise.unwrap_or_default())).await;
    reply
        .ok()
        .and_then(|it| it.as_string())
        .ok_or(Text::DiagnosisFailed)
}
