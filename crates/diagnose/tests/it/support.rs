//! What people had in the terminal, recorded on a real control plane or taken from public reports
//! with other names, and what is right. `tests/cases/README.md` says how a file is made up.
#![allow(dead_code, missing_docs, unreachable_pub, clippy::unwrap_used)]

use serde_json::Value;
use std::path::PathBuf;
use tsunagu_diagnose::{Answers, LocalizedAnswer, answer};
use tsunagu_kubectl::read;
use tsunagu_words::Lang;

pub struct Case {
    pub name: String,
    pub want: Value,
    sections: Vec<(String, String)>,
}

/// How good an answer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Verdict {
    Right,
    /// It does not say, and names a command that settles it.
    Unknown,
    /// It does not say, and names none; or only the ending is right.
    Vague,
    /// It claims what is not so.
    Wrong,
}

pub fn cases() -> Vec<Case> {
    cases_in("tests/cases")
}

pub fn cases_in(folder: &str) -> Vec<Case> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut files: Vec<PathBuf> =
        std::fs::read_dir(folder).unwrap().map(|file| file.unwrap().path()).collect();
    files.retain(|file| file.extension().is_some_and(|end| end == "txt"));
    files.sort();
    let read = |file: &PathBuf| {
        let text = std::fs::read_to_string(file).unwrap();
        let (head, rest) = text.split_once('\n').unwrap();
        let sections = rest.split("%% ").skip(1).map(|section| {
            let (name, text) = section.split_once('\n').unwrap();
            (name.to_owned(), text.to_owned())
        });
        Case {
            name: file.file_stem().unwrap().to_string_lossy().into(),
            want: serde_json::from_str(head).unwrap(),
            sections: sections.collect(),
        }
    };
    files.iter().map(read).collect()
}

impl Case {
    pub fn section(&self, name: &str) -> Option<&str> {
        Some(&self.sections.iter().find(|(known, _)| known == name)?.1)
    }

    /// What a person may have at hand: its name, the text, and whether it holds all that is needed.
    pub fn forms(&self) -> Vec<(&'static str, String, bool)> {
        let all = ["get", "describe-pod", "describe-pvc", "events"];
        let forms: [(&str, &[&str], bool); 5] = [
            ("all", &all, true),
            ("describe", &["describe-pod"], false),
            ("events", &["events"], false),
            ("yaml", &["yaml"], true),
            ("paste", &["paste"], true),
        ];
        let join = |names: &[&str]| {
            let parts = names.iter().filter_map(|name| self.section(name));
            parts.collect::<Vec<_>>().join("\n")
        };
        forms
            .iter()
            .map(|(form, names, whole)| (*form, join(names), *whole))
            .filter(|(_, text, _)| !text.is_empty())
            .collect()
    }

    pub fn judge(&self, text: &str, whole: bool) -> Verdict {
        judge(&self.want, &answer(&read(text), Lang::En), whole)
    }

    /// The answer about the object that waits.
    pub fn about<'a>(&self, answers: &'a Answers) -> Option<&'a LocalizedAnswer> {
        answers
            .answers
            .iter()
            .find(|answer| last(&answer.object) == last(self.want["object"].as_str().unwrap()))
    }
}

fn last(object: &str) -> &str {
    object.rsplit('/').next().unwrap()
}

pub fn judge(want: &Value, got: &Answers, whole: bool) -> Verdict {
    let got = serde_json::to_value(got).unwrap();
    let (object, ends, cause) = (want["object"].as_str().unwrap(), &want["ends"], &want["cause"]);
    let all = got["answers"].as_array().unwrap();
    let asks = !got["ask"].as_array().unwrap().is_empty();
    let open = if asks { Verdict::Unknown } else { Verdict::Vague };
    let same =
        |answer: &&Value| object.ends_with('?') || last(object) == last(answer["object"].as_str().unwrap());
    let healthy = ends == "healthy";
    let about = all.iter().find(same).or_else(|| all.first().filter(|_| !healthy));
    let Some(said) = about else {
        return if healthy || (ends == "unknown" && asks) { Verdict::Right } else { open };
    };
    if cause == "waits-for-first-consumer"
        && cause == &said["cause"]
        && (said["ends"] == "healthy" || said["ends"] == "never")
    {
        return Verdict::Right;
    }
    match said["ends"].as_str().unwrap() {
        "unknown" if ends == "unknown" && asks => Verdict::Right,
        "unknown" => open,
        said_ends if ends != said_ends => Verdict::Wrong,
        "healthy" => Verdict::Right,
        _ if cause != &said["cause"] => Verdict::Vague,
        _ => {
            let text = said.to_string();
            let named = want["names"]
                .as_array()
                .into_iter()
                .flatten()
                .all(|name| text.contains(last(name.as_str().unwrap())));
            let span = |value: &Value| Some((value[0].as_u64()?, value[1].as_u64()?));
            let apart = matches!((span(&want["within"]), span(&said["within"])), (Some(a), Some(b)) if b.1 < a.0 || a.1 < b.0);
            if whole && (!named || apart) { Verdict::Vague } else { Verdict::Right }
        }
    }
}
