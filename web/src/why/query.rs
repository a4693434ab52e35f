//! Reading a paste and answering, in a worker of its own: a long one must not stop the typing.

use super::quorum::quorum_link;
use serde::{Deserialize, Serialize};
use tsunagu_diagnose::{Answers, LocalizedAnswer, Names, Pictures};
use tsunagu_words::Lang;

/// How many lines of a cause are quoted, and how many letters of each.
const QUOTED: (usize, usize) = (3, 400);

/// What the worker is asked of a text. `shown` counts its answers from 0.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Question {
    /// For a [`Judged`] in the language with this tag.
    Answer { lang: String, shown: usize },
    /// For what a link holds, if there can be one.
    Link { shown: usize, replace: bool },
}

/// What came of a paste.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Judged {
    pub(super) answers: Answers,
    /// Whether anything in it was understood.
    pub(super) understood: bool,
    /// The answer that the rest is about.
    pub(super) shown: usize,
    pub(super) pictures: Option<Pictures>,
    /// Members of etcd, as a permalink code of the lesson `quorum`.
    pub(super) quorum: Option<String>,
    /// For each cause, the lines that it rests on.
    pub(super) quotes: Vec<Vec<String>>,
}

impl Judged {
    pub(super) fn answer(&self) -> Option<&LocalizedAnswer> {
        self.answers.answers.get(self.shown)
    }
}

/// Replies in JSON to a question in JSON about a text.
#[must_use]
pub fn respond(question: &str, text: &str) -> Option<String> {
    let seen = tsunagu_kubectl::read(text);
    match serde_json::from_str(question).ok()? {
        Question::Answer { lang, shown } => {
            let answers = tsunagu_diagnose::answer(&seen, Lang::from_tag(&lang));
            let answer = answers.answers.get(shown);
            serde_json::to_string(&Judged {
                understood: !seen.is_empty(),
                shown,
                pictures: answer.and_then(|answer| tsunagu_diagnose::pictures(&seen, answer)),
                quorum: answer.and_then(|answer| quorum_link(&seen, answer)),
                quotes: answer.map(|answer| quotes(text, answer)).unwrap_or_default(),
                answers,
            })
        }
        Question::Link { shown, replace } => {
            let answers = tsunagu_diagnose::answer(&seen, Lang::En).answers;
            let names = if replace { Names::Replaced } else { Names::Kept };
            serde_json::to_string(&tsunagu_diagnose::reduced(&seen, answers.get(shown)?, names)?)
        }
    }
    .ok()
}

fn quotes(text: &str, answer: &LocalizedAnswer) -> Vec<Vec<String>> {
    let lines: Vec<&str> = text.lines().collect();
    let quote = |number: u32| {
        let line = lines.get((number as usize).checked_sub(1)?)?;
        Some(tsunagu_kubectl::redact(line.trim()).chars().take(QUOTED.1).collect())
    };
    let causes = answer.because.iter().map(|because| {
        let mut numbers: Vec<u32> =
            because.lines.iter().flat_map(|&(first, last)| first..=last).take(QUOTED.0).collect();
        numbers.dedup();
        numbers.into_iter().filter_map(quote).collect()
    });
    causes.collect()
}
