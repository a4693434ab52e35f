//! The messages between the playground's page and its engine, which runs in a web worker.
//!
//! The page sends one [`Request`] at a time, and the engine answers each with one [`Reply`]. The page
//! keeps everything that a new engine needs to continue, so it can terminate one at any time.

pub mod challenge_file;
mod permalink;
pub mod picture;
mod view;

pub use permalink::{EXAMPLE, FORMAT_VERSION, INTRO, Permalink, page_file};
pub use view::{
    Block, ChecklistItem, Debrief, Difficulty, Entry, Listing, Progress, Status, Step, Task, View,
    is_command, quoted_commands,
};

use picture::Frame;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The size of a paste, of a file in the editor, and of the manifests of one command, in bytes.
pub const FILE_BYTES: usize = 64_000;
/// The names of the file that `kubectl apply -k` reads in a directory.
pub const KUSTOMIZATION_FILES: [&str; 3] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// Something that the reader did.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Input {
    /// Typed or pasted this text, and pressed Enter.
    Run(String),
    /// Pressed a button for this command, which does not go through the terminal's shell.
    Click(String),
    /// Pressed Ctrl-C.
    Interrupt,
    /// Pressed Ctrl-D.
    EndOfFile,
    /// Saved a file in the editor.
    Save {
        /// The name of the file.
        name: String,
        /// The whole text of the file.
        text: String,
    },
}

impl Input {
    /// Returns its command, which is empty for a key or a file.
    #[must_use]
    pub fn line(&self) -> &str {
        match self {
            Input::Run(line) | Input::Click(line) => line,
            _ => "",
        }
    }

    /// Returns its size in bytes.
    #[must_use]
    pub fn size(&self) -> usize {
        match self {
            Input::Run(text) | Input::Click(text) => text.len(),
            Input::Save { name, text } => name.len() + text.len(),
            Input::Interrupt | Input::EndOfFile => 0,
        }
    }
}

/// What was last typed in a file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Draft {
    /// The whole text.
    pub text: Rc<str>,
    /// The number of entries after which a command had changed the file. The draft applies only
    /// before that.
    pub until: Option<usize>,
}

impl Draft {
    /// Returns the draft of a text that has just been typed.
    #[must_use]
    pub fn new(text: &str) -> Draft {
        Draft {
            text: text.into(),
            until: None,
        }
    }
}

/// The drafts of a session, by the name of the file.
pub type Drafts = BTreeMap<String, Draft>;

/// Where a challenge comes from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Start {
    /// A [`Permalink::start`].
    Named(Rc<str>),
    /// The text of a challenge file that the host page has.
    Embedded(Rc<str>),
    /// The text of a challenge file to verify for its author, or `None` for `docs/challenge.yaml`.
    Preview(Option<Rc<str>>),
}

/// Everything that an engine needs to continue a session.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Opening {
    /// The tag of the reader's language.
    pub lang: String,
    /// The challenge.
    pub start: Start,
    /// The [`Update::steps`] to replay, or nothing.
    pub steps: Rc<str>,
    /// The reader's drafts.
    pub drafts: Drafts,
    /// The first [`Reply::Stage`] to leave out.
    pub stop_at: Option<usize>,
}

/// A change of the session.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Change {
    /// Saves the drafts, and adds an input.
    Input(Input),
    /// Adds the input that sleeps until the next change in the cluster.
    SkipAhead,
    /// Goes back to the start.
    Reset,
    /// Goes back by one command.
    Undo,
    /// Goes back to before the data was lost.
    UndoLoss,
    /// Goes forward by one command.
    Redo,
    /// Runs the challenge's mistake.
    MakeMistake,
}

/// What the page asks for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Request {
    /// Replaces the session.
    Open(Opening),
    /// Changes it.
    Change(Change),
    /// Replaces the draft of a file.
    Edit {
        /// The name of the file.
        name: String,
        /// The whole text of the file.
        text: String,
    },
    /// The words that can replace the last word of this line.
    Complete(String),
    /// Asks for the error in a manifest, if it has one.
    CheckManifest {
        /// The name of the file.
        name: String,
        /// The whole text of the file.
        text: String,
    },
    /// The problem of this challenge file.
    CheckChallenge(String),
    /// The parts of a link.
    Share {
        /// Whether it leads to the current moment, and not to the unsolved challenge.
        with_steps: bool,
    },
    /// A challenge file that starts where the session is.
    MakeChallenge,
    /// This challenge file, with the session as its solution.
    RecordSolution(Rc<str>),
    /// The [`Permalink::start`] for this challenge file.
    Pack(String),
}

/// What the engine sends.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Reply {
    /// Not yet the reply: [`Request::Open`] has reached the input with this number, from 1. Stage 0
    /// is the challenge's setup.
    Stage(usize),
    /// For [`Request::Open`].
    Opened {
        /// The challenge of the new session.
        task: Rc<Task>,
        /// The state of the new session.
        update: Update,
    },
    /// For [`Request::Change`].
    Changed(Update),
    /// For [`Request::Edit`].
    Edited,
    /// For [`Request::Complete`].
    Completed {
        /// The command line in the request.
        line: String,
        /// The words that can replace the line's last word, sorted.
        words: Rc<[String]>,
    },
    /// The first line of a file's error, if it has one.
    Checked(Option<String>),
    /// For [`Request::Share`].
    Shared(Rc<Shared>),
    /// For [`Request::MakeChallenge`].
    Made(Rc<str>),
    /// For [`Request::RecordSolution`].
    Recorded(Rc<str>),
    /// For [`Request::Pack`].
    Packed(Rc<str>),
    /// Why the request was not carried out.
    Refused(String),
}

/// The state after a request.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Update {
    /// What to show.
    pub view: Rc<View>,
    /// The text of each file in the editor.
    pub files: BTreeMap<String, Rc<str>>,
    /// The drafts to save.
    pub drafts: Drafts,
    /// The encoded inputs to save.
    pub steps: Rc<str>,
    /// Whether the request has added an input that did more than read or wait.
    pub is_change: bool,
    /// The first steps that the cluster has taken during the request, in their order.
    pub frames: Rc<[Frame]>,
    /// Whether the inputs in the request were left out.
    pub is_rejected: bool,
}

/// The parts of a link for somebody else.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Shared {
    /// The challenge, if the link has to carry it because the recipient does not have it.
    pub challenge: Option<PackedChallenge>,
    /// The names of all files in the challenge, hidden ones too, separated by commas.
    pub files: String,
    /// The [`Permalink::steps`].
    pub steps: String,
    /// Whether the challenge or one of the inputs writes a Secret.
    pub has_secret: bool,
    /// Whether it has every draft. One can be too large, or the session full.
    pub is_complete: bool,
}

/// A challenge file that a link carries.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PackedChallenge {
    /// The compressed file, as a [`Permalink::start`].
    pub start: String,
    /// The text of the file.
    pub source: Rc<str>,
}
