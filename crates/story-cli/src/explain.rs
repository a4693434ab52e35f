//! `story explain`: prints what happens at each step of a story.

use crate::input::{self, InputError};
use crate::output::{BOLD, CYAN, DIM, GREEN, Output, RED};
use anstyle::Style;
use std::path::Path;
use tsunagu_story::{Line, Look};
use tsunagu_words::Lang;
use tsunagu_words::explain::Head;

/// Failed expectations are shown, but unlike in `run` they do not affect the exit code.
pub(crate) fn explain(file: &Path, lang: Lang, show_time: bool) -> Result<Output, InputError> {
    let report = input::read_story(file)?.run(lang)?;
    let lines = report.explain(lang);
    let visible = lines.iter().filter(|line| show_time || line.head != Head::Time.text(lang));
    Ok(Output::success(visible.map(|line| render(line, lang)).collect()))
}

fn render(line: &Line, lang: Lang) -> String {
    let text = &line.text;
    let styled = |style: Style| format!("{style}{text}{style:#}");
    let first_word_styled = |style: Style| match text.split_once(' ') {
        Some((first, rest)) => format!("{style}{first}{style:#} {rest}"),
        None => styled(style),
    };
    let body = match line.look {
        Look::Title => styled(BOLD),
        Look::About | Look::Quiet => styled(DIM),
        Look::Part => format!("\n{}", styled(BOLD)),
        Look::Held => format!("\n{}", styled(GREEN)),
        Look::Failed => format!("\n{}", styled(RED)),
        Look::Plain => text.clone(),
        Look::Named => first_word_styled(CYAN),
        Look::Good => first_word_styled(GREEN),
        Look::Bad => styled(RED),
    };
    match (line.head, line.look) {
        ("", Look::Plain) => format!("   {body}\n"),
        ("", _) => format!("{body}\n"),
        (label, _) => {
            // Padding counts characters, and Japanese characters are two columns wide.
            let width = if lang == Lang::Ja { 4 } else { 10 };
            format!("   {DIM}{label:width$}{DIM:#}{body}\n")
        }
    }
}
