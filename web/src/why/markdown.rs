//! Formats a diagnosis as Markdown, for a ticket or a chat.

use std::fmt::Write;
use tsunagu_diagnose::{LocalizedAnswer, LocalizedAsk};
use tsunagu_words::Lang;
use tsunagu_words::why::{Label, within};

pub(super) fn markdown(answer: &LocalizedAnswer, ask: &[LocalizedAsk], lang: Lang) -> String {
    let mut text = format!("**{}** {}\n\n", answer.sentence, answer.outlook);
    // Writing to a `String` cannot fail.
    for (at, because) in answer.because.iter().enumerate() {
        let _ = writeln!(text, "{}. {}", at + 1, because.sentence);
    }
    if !answer.ways.is_empty() {
        let _ = writeln!(text, "\n{}:\n", Label::WaysOut.text(lang));
    }
    for way in &answer.ways {
        let after = way.after.map(|[_, latest]| format!(" ({})", within(latest, lang))).unwrap_or_default();
        let risk =
            way.risk.as_ref().map(|risk| format!(" {}: {risk}", Label::Risk.text(lang))).unwrap_or_default();
        let _ = writeln!(text, "- {}{after}{risk}", way.sentence);
        for command in &way.commands {
            let _ = writeln!(text, "  ```sh\n  {}\n  ```", command.replace('\n', "\n  "));
        }
    }
    if !ask.is_empty() {
        let _ = writeln!(text, "\n{}:\n", Label::NotSeen.text(lang));
    }
    for ask in ask {
        let _ = writeln!(text, "- {} `{}`", ask.settles, ask.command);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::why::query::{Judged, respond};

    #[test]
    fn tickets_and_quoted_lines_contain_no_credentials() {
        let paste = "MountVolume.SetUp failed for volume \"v\" : mount -o user=bob,password=hunter2 failed\n";
        let reply = respond(r#"{"Answer":{"lang":"en","shown":0}}"#, paste).expect("the worker should respond");
        let Judged { answers, quotes, .. } = serde_json::from_str(&reply).expect("JSON");
        for text in [markdown(&answers.answers[0], &answers.ask, Lang::En), quotes.concat().concat()] {
            assert!(text.contains("password=[REDACTED]") && !text.contains("hunter2"), "{text}");
        }
    }
}
