//! A session together with what the reader has typed, which no rewind takes back.

use crate::runtime::editor;
use crate::session::Session;
use crate::{Draft, FORMAT_VERSION, Input, limits};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// What is saved of a [`Workspace`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    /// The [`FORMAT_VERSION`] of `steps`.
    pub version: u32,
    /// The result of [`Session::encode`], or nothing.
    pub steps: Rc<str>,
    /// What was last typed in the editor, by the name of the file.
    pub drafts: BTreeMap<String, Draft>,
    /// The lines that were run or replaced at the prompt, oldest first.
    pub history: Vec<Rc<str>>,
    /// The text at the prompt.
    pub line: String,
}

/// Everything that the reader has done in one challenge.
#[derive(Clone)]
pub struct Workspace {
    session: Rc<Session>,
    work: Work,
}

/// The inputs up to the current moment, and the drafts, for somebody else.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// For [`Session::replay`].
    pub steps: String,
    /// Whether one of the inputs writes a Secret.
    pub has_secret: bool,
    /// Whether it has every draft. One can be too large, or the session full.
    pub is_complete: bool,
}

impl Workspace {
    /// Continues a session with these drafts and this history.
    #[must_use]
    pub fn new(session: Session, work: Work) -> Workspace {
        let mut workspace = Workspace {
            session: Rc::new(session),
            work,
        };
        workspace.change_session(|_| ());
        workspace
    }

    /// Returns the session. Its address changes whenever it does.
    #[must_use]
    pub fn session(&self) -> &Rc<Session> {
        &self.session
    }

    /// Returns what to save.
    #[must_use]
    pub fn work(&self) -> &Work {
        &self.work
    }

    /// Changes the session, such as by [`Session::undo`].
    pub fn change_session<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let mut session = Session::clone(&self.session);
        let result = change(&mut session);
        (self.work.version, self.work.steps) = (FORMAT_VERSION, session.encode().into());
        self.session = Rc::new(session);
        result
    }

    /// Returns the text of each file in the editor, which is its draft if it has one.
    #[must_use]
    pub fn files(&self) -> BTreeMap<String, String> {
        let mut files = self.session.files();
        files.extend(self.unsaved(&files));
        files
    }

    /// Returns the drafts that differ from these files. That of a file outside the home directory
    /// counts only while the file is open.
    fn unsaved(&self, files: &BTreeMap<String, String>) -> Vec<(String, String)> {
        let count = self.session.depth();
        let is_unsaved = |(name, draft): &(&String, &Draft)| match files.get(*name) {
            _ if draft.until.is_some_and(|it| it <= count) => false,
            Some(text) => **text != *draft.text,
            None => !name.contains(":/") && !self.session.is_withheld(name),
        };
        let drafts = self.work.drafts.iter().filter(is_unsaved);
        drafts
            .map(|(name, it)| (name.clone(), it.text.to_string()))
            .collect()
    }

    /// Returns a file that is too large to save. Until it is shortened, no command runs.
    #[must_use]
    pub fn oversized_file(&self) -> Option<String> {
        let mut drafts = self.unsaved(&self.session.terminal().files()).into_iter();
        drafts
            .find(|it| it.1.len() > limits::FILE_BYTES)
            .map(|it| it.0)
    }

    /// Replaces the draft of a file, which need not exist. The next command saves it.
    pub fn edit(&mut self, name: &str, text: &str) {
        let (text, until) = (text.into(), None);
        self.work.drafts.insert(name.into(), Draft { text, until });
    }

    /// Replaces the text at the prompt.
    pub fn type_line(&mut self, line: String) {
        self.work.line = line;
    }

    /// Puts a command at the prompt. What it replaces can be recalled.
    pub fn fill_line(&mut self, line: String) {
        let old = std::mem::replace(&mut self.work.line, line);
        if !self.work.line.starts_with(&old) {
            self.remember(&old);
        }
    }

    fn remember(&mut self, line: &str) {
        if !line.trim().is_empty() && line.len() <= limits::FILE_BYTES {
            let history = &mut self.work.history;
            history.retain(|it| **it != *line);
            history.push(line.into());
            history.drain(..history.len().saturating_sub(limits::HISTORY));
        }
    }

    /// Saves the drafts, and adds an input to the session. The draft of the
    /// [edited file](crate::Terminal::edited_file) is saved only when the editor is closed.
    /// Returns `false` if the input was left out, because the session is full or a draft was refused.
    pub fn submit(&mut self, input: Input) -> bool {
        let edited = self.session.terminal().edited_file().map(str::to_owned);
        let mut is_closing = input == Input::EndOfFile;
        if let Input::Run(line) = &input {
            self.remember(line);
            is_closing = editor::saves(line);
            if let Some(name) = edited.as_ref().filter(|_| line.trim() == editor::DISCARD) {
                // What was typed before it was opened is in the file.
                let saved = self.session.terminal().files().remove(name);
                if let Some(text) = saved.filter(|_| self.work.drafts.contains_key(name)) {
                    self.edit(name, &text);
                }
            }
        }
        if input != Input::Interrupt && self.oversized_file().is_some() {
            return false;
        }
        let (mut before, count) = (self.session.terminal().files(), self.session.depth());
        let mut saves = self.unsaved(&before);
        saves.retain(|it| {
            input != Input::Interrupt && (is_closing || Some(&it.0) != edited.as_ref())
        });
        before.extend(saves.clone());
        if !self.change_session(|session| session.save_and_push(saves, input)) {
            return false;
        }
        if self.session.is_rewound() {
            return true;
        }

        let (after, end) = (
            self.session.terminal().files(),
            self.session.entries().len(),
        );
        self.work.drafts.retain(|name, draft| {
            if draft.until.is_none_or(|it| it > count) {
                let is_saved = before.get(name).is_some_and(|it| **it == *draft.text);
                draft.until = (is_saved && before.get(name) != after.get(name)).then_some(end);
            }
            // The program that was waiting for this file has taken it.
            draft.until.is_none() || Some(name) != edited.as_ref()
        });
        true
    }

    /// Returns the session up to the current moment with the drafts saved, and whether it has them all.
    #[must_use]
    pub fn with_drafts(&self) -> (Session, bool) {
        let mut session = Session::clone(&self.session);
        let drafts = self.unsaved(&session.terminal().files()).into_iter();
        let is_complete = drafts
            .filter(|(name, text)| text.len() > limits::FILE_BYTES || !session.save(name, text))
            .count()
            == 0;
        session.truncate();
        (session, is_complete)
    }

    /// Makes a link.
    #[must_use]
    pub fn link(&self) -> Link {
        let (session, is_complete) = self.with_drafts();
        let mut texts = String::new();
        for entry in session.entries() {
            if let Input::Run(text) | Input::Click(text) | Input::Save(_, text) = &entry.input {
                texts = texts + text + "\n";
            }
        }
        Link {
            steps: session.encode(),
            has_secret: mentions_secret(&texts),
            is_complete,
        }
    }
}

/// Returns whether a text has the manifest of a Secret, or a command that can write one.
#[must_use]
pub fn mentions_secret(text: &str) -> bool {
    // In a challenge file, a quoted command can have its line breaks escaped.
    text.replace("\\n", " ")
        .replace("\\\n", "")
        .lines()
        .any(|line| {
            let words = Vec::from_iter(line.split(|it: char| !it.is_ascii_alphanumeric()));
            let has = |any: &[&str]| words.iter().any(|it| any.contains(it));
            has(&["Secret"]) || has(&["secret", "secrets"]) && has(&["create", "patch", "edit"])
        })
}
