//! A session together with what the reader has typed, which no rewind takes back.

use crate::limits;
use crate::session::{Input, Session};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The version of links and of saved work. Raise it when the same inputs come to mean something
/// else, such as after a change to the setup of a challenge.
pub const FORMAT_VERSION: u32 = 1;

/// What is saved of a [`Workspace`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    /// The [`FORMAT_VERSION`] of `steps`.
    pub version: u32,
    /// The result of [`Session::encode`], or nothing.
    pub steps: Rc<str>,
    /// What was last typed in the editor, by the name of the file.
    pub drafts: BTreeMap<String, Rc<str>>,
    /// The lines that were run, oldest first.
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
        let mut files = self.session.terminal().files();
        files.extend(self.unsaved(&files));
        files
    }

    /// Returns the drafts that differ from these files. That of a file outside the home directory
    /// counts only while the file is open.
    fn unsaved(&self, files: &BTreeMap<String, String>) -> Vec<(String, String)> {
        let is_unsaved = |(name, draft): &(&String, &Rc<str>)| match files.get(*name) {
            Some(text) => *text != ***draft,
            None => !name.contains(":/"),
        };
        let drafts = self.work.drafts.iter().filter(is_unsaved);
        drafts
            .map(|(name, text)| (name.clone(), text.to_string()))
            .collect()
    }

    /// Replaces the draft of a file, which need not exist. The next command saves it.
    pub fn edit(&mut self, name: &str, text: &str) {
        self.work.drafts.insert(name.into(), text.into());
    }

    /// Replaces the text at the prompt.
    pub fn type_line(&mut self, line: String) {
        self.work.line = line;
    }

    /// Saves the drafts, unless the input cancels, and adds the input to the session. Returns
    /// `false` if it was left out, because the session is full or a draft was refused.
    pub fn submit(&mut self, input: Input) -> bool {
        if let Input::Run(line) = &input
            && !line.trim().is_empty()
            && line.len() <= limits::FILE_BYTES
        {
            let history = &mut self.work.history;
            history.retain(|it| **it != **line);
            history.push(line.as_str().into());
            history.drain(..history.len().saturating_sub(limits::HISTORY));
        }
        let mut before = self.session.terminal().files();
        let mut saves = self.unsaved(&before);
        let edited = self.session.terminal().edited_file();
        match &input {
            Input::Interrupt => saves.clear(),
            Input::Run(line) if line.trim() == ":q!" => saves.retain(|it| Some(&*it.0) != edited),
            _ => {}
        }
        before.extend(saves.clone());
        if !self.change_session(|session| session.save_and_push(saves, input)) {
            return false;
        }
        // A draft ends when a command changes its file.
        let after = self.session.terminal().files();
        self.work.drafts.retain(|name, draft| {
            before.get(name) == after.get(name) || before.get(name).is_none_or(|it| **it != **draft)
        });
        true
    }

    /// Makes a link.
    #[must_use]
    pub fn link(&self) -> Link {
        let mut session = Session::clone(&self.session);
        for (name, text) in self.unsaved(&session.terminal().files()) {
            session.save(name, text);
        }
        session.truncate();
        let has_secret = session.entries().iter().any(|entry| match &entry.input {
            Input::Run(text) | Input::Click(text) | Input::Save(_, text) => mentions_secret(text),
            Input::Interrupt | Input::EndOfFile => false,
        });
        Link {
            steps: session.encode(),
            has_secret,
        }
    }
}

/// Returns whether a text has the manifest of a Secret, or a command that can write one.
fn mentions_secret(text: &str) -> bool {
    text.lines().any(|line| {
        let words = Vec::from_iter(line.split(|it: char| !it.is_ascii_alphanumeric()));
        let has = |any: &[&str]| words.iter().any(|it| any.contains(it));
        has(&["Secret"]) || has(&["secret", "secrets"]) && has(&["create", "patch", "edit"])
    })
}
