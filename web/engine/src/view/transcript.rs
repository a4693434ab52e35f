//! The last entries of a session, as the terminal shows them.
//!
//! The transcript is limited by what it costs a browser to lay out. An ASCII character costs 1, and
//! the other costs are rough estimates.

use super::clip;
use crate::text::Text;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_playground::{self as playground, Session};
use tsunagu_protocol::{Entry, Input, Status};

/// The cost of the transcript after which older entries are left out, and the most for one output.
const SCROLLBACK: usize = 60_000;
const LINE_COST: usize = 20;
const NON_ASCII_COST: usize = 20;
/// What an entry costs besides its text.
const ENTRY_COST: usize = 600;
/// What an entry of `kubectl why` costs besides its text.
const DIAGNOSIS_COST: usize = 10_000;
/// The length of an input in the transcript, in characters.
const ECHO_LENGTH: usize = 4_000;

/// Returns as many of the entries since the last `clear` as fit, oldest first.
pub(super) fn transcript(session: &Session) -> Vec<Entry> {
    let lang = session.terminal().lang();
    let mut entries = Vec::new();
    let mut total_cost = 0;
    for (index, entry) in session.entries().iter().enumerate().rev() {
        let is_clear = entry.is_command && entry.input.line().trim() == "clear";
        if is_clear || total_cost >= SCROLLBACK {
            break;
        }
        let shown = show(index, entry, lang);
        total_cost += entry_cost(&shown);
        entries.push(shown);
    }
    entries.reverse();
    entries
}

fn show(index: usize, entry: &playground::Entry, lang: Lang) -> Entry {
    let (prompt, output) = (&entry.prompt, &entry.output);
    let echo = match &entry.input {
        Input::Run(line) => format!("{prompt} {line}"),
        Input::Click(line) => format!("$ {line}"),
        Input::Interrupt => format!("{prompt} ^C"),
        Input::EndOfFile => format!("{prompt} ^D"),
        Input::Save { name, .. } => format!("# {name} {}", Text::Edited.text(lang)),
    };
    let is_successful_command = entry.is_command && output.status == Status::Success;
    let question = output.question.as_ref();
    Entry {
        index,
        echo: clip(&echo, ECHO_LENGTH),
        command: is_successful_command.then(|| entry.input.line().trim().into()),
        output: tail(&output.text, lang).into(),
        status: output.status,
        question: question.map(|question| serde_json::json!(question).to_string().into()),
    }
}

/// Returns an output or, if it is too long, its end after a line that says what is missing.
fn tail(text: &str, lang: Lang) -> String {
    let mut total_cost = 0;
    for (start, character) in text.char_indices().rev() {
        total_cost += character_cost(character);
        if total_cost > SCROLLBACK {
            let notice = fill(Text::Cut.text(lang), &[("count", &start.to_string())]);
            return format!("{notice}\n{}", &text[start..]);
        }
    }
    text.into()
}

fn entry_cost(entry: &Entry) -> usize {
    let characters = entry.echo.chars().chain(entry.output.chars());
    let text_cost: usize = characters.map(character_cost).sum();
    match entry.question {
        Some(_) => text_cost + DIAGNOSIS_COST,
        None => text_cost + ENTRY_COST,
    }
}

fn character_cost(character: char) -> usize {
    match character {
        '\n' => LINE_COST,
        ' '..='~' => 1,
        _ => NON_ASCII_COST,
    }
}
