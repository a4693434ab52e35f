//! `tsunagu explain`: a story told step by step.

use crate::files::{self, Unread};
use crate::output::Output;
use crate::style::{BAD, BOLD, DIM, GOOD, NAME};
use anstyle::Style;
use std::fmt::Write;
use std::path::Path;
use tsunagu_story::{Line, Look};
use tsunagu_words::Lang;
use tsunagu_words::explain::Head;

/// Expectations that do not hold are told like the others; to judge is the affair of `run`.
pub(crate) fn explain(file: &Path, lang: Lang, time: bool) -> Result<Output, Unread> {
    let report = files::story(file)?.run(lang)?;
    let mut text = String::new();
    for line in report.explain(lang).iter().filter(|line| time || line.head != Head::Time.text(lang)) {
        told(&mut text, line, lang);
    }
    Ok(Output::out(text))
}

fn told(out: &mut String, line: &Line, lang: Lang) {
    let text = &line.text;
    let whole = |style: Style| format!("{style}{text}{style:#}");
    let begins = |style: Style| match text.split_once(' ') {
        Some((first, rest)) => format!("{style}{first}{style:#} {rest}"),
        None => whole(style),
    };
    let told = match line.look {
        Look::Title => whole(BOLD),
        Look::About => whole(DIM),
        Look::Part => format!("\n{}", whole(BOLD)),
        Look::Held => format!("\n{}", whole(GOOD)),
        Look::Failed => format!("\n{}", whole(BAD)),
        Look::Plain => text.clone(),
        Look::Quiet => whole(DIM),
        Look::Named => begins(NAME),
        Look::Good => begins(GOOD),
        Look::Bad => whole(BAD),
    };
    let _ = match (line.head, line.look) {
        ("", Look::Plain) => writeln!(out, "   {told}"),
        ("", _) => writeln!(out, "{told}"),
        // Heads stand in one width, and a Japanese letter takes two places.
        (head, _) => {
            let width = if lang == Lang::Ja { 4 } else { 10 };
            writeln!(out, "   {DIM}{head:width$}{DIM:#}{told}")
        }
    };
}
