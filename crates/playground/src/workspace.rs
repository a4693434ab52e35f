//! A session together with what the reader has typed, which no rewind takes back.

use crate::runtime::editor;
use crate::session::Session;
use crate::{Input, limits};
use std::collections::BTreeMap;
use tsunagu_protocol::{Draft, Drafts};

/// Everything that the reader has done in one challenge.
#[derive(Clone)]
pub struct Workspace {
    session: Session,
    drafts: Drafts,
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
    /// Continues a session with these drafts.
    #[must_use]
    pub fn new(session: Session, drafts: Drafts) -> Workspace {
        Workspace { session, drafts }
    }

    /// Returns the session.
    #[must_use]
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the session, such as for [`Session::undo`].
    pub fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    /// Returns the drafts to save.
    #[must_use]
    pub fn drafts(&self) -> &Drafts {
        &self.drafts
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
        let drafts = self.drafts.iter().filter(is_unsaved);
        drafts
            .map(|(name, it)| (name.clone(), it.text.to_string()))
            .collect()
    }

    /// Replaces the draft of a file, which need not exist. The next command saves it.
    pub fn edit(&mut self, name: &str, text: &str) {
        self.drafts.insert(name.into(), Draft::new(text));
    }

    /// Saves the drafts, and adds an input to the session. The draft of the
    /// [edited file](crate::Terminal::edited_file) is saved only when the editor is closed.
    /// Returns `false` if the input was left out, because the session is full or a draft was refused.
    pub fn submit(&mut self, input: Input) -> bool {
        let edited = self.session.terminal().edited_file().map(str::to_owned);
        let mut is_closing = input == Input::EndOfFile;
        if let Input::Run(line) = &input {
            is_closing = editor::saves(line);
            if let Some(name) = edited.as_ref().filter(|_| line.trim() == editor::DISCARD) {
                // What was typed before it was opened is in the file.
                let saved = self.session.terminal().files().remove(name);
                if let Some(text) = saved.filter(|_| self.drafts.contains_key(name)) {
                    self.edit(name, &text);
                }
            }
        }
        let (mut before, count) = (self.session.terminal().files(), self.session.depth());
        let mut saves = self.unsaved(&before);
        if input != Input::Interrupt && saves.iter().any(|it| it.1.len() > limits::FILE_BYTES) {
            return false;
        }
        saves.retain(|it| {
            input != Input::Interrupt && (is_closing || Some(&it.0) != edited.as_ref())
        });
        before.extend(saves.clone());
        if !self.session.save_and_push(saves, input) {
            return false;
        }
        if self.session.is_rewound() {
            return true;
        }

        let (after, end) = (
            self.session.terminal().files(),
            self.session.entries().len(),
        );
        self.drafts.retain(|name, draft| {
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
        let mut session = self.session.clone();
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
        Link {
            steps: session.encode(),
            has_secret: session.writes_secret(),
            is_complete,
        }
    }
}
