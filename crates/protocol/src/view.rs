//! What the page shows. Every text is in the reader's language, and none is HTML.
//!
//! The *course* is the ordered list of the built-in challenges. It is divided into *units*, which
//! are groups of consecutive challenges under one title.

use crate::Input;
use crate::picture::Picture;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The challenge of a session, which does not change while the session runs. In its texts,
/// backticks mark code.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Task {
    /// The title of the challenge.
    pub title: String,
    /// The situation and the task.
    pub description: String,
    /// The checks that make up the goal.
    pub checks: Vec<ChecklistItem>,
    /// Whether the checks are ordered steps, of which the page shows one at a time.
    pub is_guided: bool,
    /// The hints.
    pub hints: Vec<String>,
    /// The inputs of the solution.
    pub solution: Vec<Input>,
    /// The explanation that the page shows once the challenge is solved.
    pub debrief: Debrief,
    /// The files that the challenge provides for the editor: the original text of each, by file
    /// name.
    pub files: BTreeMap<String, String>,
    /// The text of the challenge file, if its author is trying it out
    /// ([`Start::Preview`](crate::Start::Preview)). Otherwise `None`.
    pub source: Option<Rc<str>>,
    /// Whether the engine could parse the challenge and run its setup. If not, `error` says why,
    /// and the title and the other texts are those of a placeholder with an empty cluster.
    pub has_started: bool,
    /// Why the challenge could not be started.
    ///
    /// If an author is trying the challenge out ([`Start::Preview`](crate::Start::Preview)), this
    /// also reports the first flaw in a challenge that did start: for example, it is solved from
    /// the beginning, its `solution` does not pass the checks, or its `mistake` loses no data.
    pub error: Option<String>,
    /// The built-in challenges in the order of the course, followed by free play in each scenario.
    pub course: Rc<[Listing]>,
}

/// The texts of one check of a challenge.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChecklistItem {
    /// The sentence that states what the reader has to achieve.
    pub text: String,
    /// How to achieve it. The page shows this only for the first check that fails.
    pub instruction: Option<String>,
}

/// Returns whether a span of code in the texts of a [`Task`] is a command that the reader can run.
/// The name of a command without its arguments, such as `kubectl cp`, does not count.
#[must_use]
pub fn is_command(code: &str) -> bool {
    let words: Vec<_> = code.splitn(3, ' ').collect();
    matches!(
        words[..],
        ["kubectl", "events" | "why"]
            | ["sim", "fail-driver" | "repair-driver"]
            | ["sh" | "sleep" | "ssh", _, ..]
            | ["etcdctl" | "kubectl" | "sim", _, _]
    )
}

/// Returns the [commands](is_command) between backticks in a text of a [`Task`].
pub fn quoted_commands(prose: &str) -> impl Iterator<Item = &str> {
    let code = prose.split('`').skip(1).step_by(2);
    code.filter(|code| is_command(code))
}

/// The explanation of a solved challenge. Any part of it can be empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Debrief {
    /// Why the incident happened.
    pub cause: String,
    /// A plausible fix that makes the incident worse.
    pub trap: String,
    /// What to do on a real cluster.
    pub production: String,
}

/// A built-in challenge, as an entry of the list of challenges.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Listing {
    /// The name that identifies the challenge in a link, as its
    /// [`Permalink::start`](crate::Permalink::start).
    pub name: String,
    /// Its title.
    pub title: String,
    /// Its description, as plain text.
    pub description: String,
    /// The challenge's position in the course, from 1, or `None` for free play.
    pub number: Option<usize>,
    /// The title of a unit of the course, if this is the unit's first challenge.
    pub unit: Option<String>,
    /// How hard it is.
    pub difficulty: Option<Difficulty>,
    /// The slug of the lesson that explains it.
    pub lesson: Option<String>,
}

/// How hard a challenge is.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Difficulty {
    /// The challenge needs only what the earlier challenges of the course teach.
    Easy,
    /// It needs a field or a command that the reader has to find.
    Medium,
    /// It needs several steps in the right order.
    Hard,
}

/// A session at one moment. Its size is bounded, whatever the session has done.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct View {
    /// The cluster.
    pub picture: Picture,
    /// For each of the first few stuck pods, a text that says what the pod is waiting for.
    pub reasons: Vec<String>,
    /// The results of the checks.
    pub progress: Progress,
    /// The operation that a stuck pod or PVC is waiting for, as a caption such as "Waiting to
    /// attach pv-1 to node-b".
    pub awaited_step: Option<String>,
    /// Whether a controller would make progress after
    /// [`Change::SkipAhead`](crate::Change::SkipAhead).
    pub can_skip_ahead: bool,
    /// Whether more checks will pass if the reader only waits.
    pub improves_with_time: bool,
    /// The number of inputs up to this moment.
    pub input_count: usize,
    /// The most recent inputs, with their results.
    pub entries: Vec<Entry>,
    /// The terminal's current prompt string.
    pub prompt: String,
    /// Whether input goes to a remote shell or a running program, instead of the local shell.
    pub is_occupied: bool,
    /// The name of the file that `kubectl edit` or `vi` has opened in the editor, while that
    /// command waits for the reader to close it.
    pub edited_file: Option<String>,
    /// Whether the session has reached its size limit, and ignores further inputs.
    pub is_full: bool,
}

/// An input and its result, in the transcript.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Entry {
    /// The number of inputs before it.
    pub index: usize,
    /// The line that shows the input in the transcript: usually the prompt, followed by what the
    /// reader typed.
    pub echo: String,
    /// The command line, if the input was a shell command that succeeded.
    pub command: Option<String>,
    /// What it printed.
    pub output: Rc<str>,
    /// How it ended.
    pub status: Status,
    /// For `kubectl why`, the JSON to pass to the diagnosis.
    pub question: Option<Rc<str>>,
}

/// How a command ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, strum::Display)]
#[strum(serialize_all = "kebab-case")]
pub enum Status {
    /// The command exited with code 0, or is waiting for more input.
    #[default]
    Success,
    /// The command exited with another code. It may still have changed something.
    Failure,
    /// It was still waiting, and was stopped as if by Ctrl-C.
    Interrupted,
    /// It needs something that is not simulated, and has changed nothing.
    NotSimulated,
}

/// How close a cluster is to the goal of a challenge.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    /// Whether each check passes. No check passes while data is lost.
    pub passed: Vec<bool>,
    /// For each check, the reason why it fails, if it fails and gives a reason.
    pub reasons: Vec<Option<String>>,
    /// A description of lost data. In free play, this is data lost by the last change. In a
    /// challenge, it is data without which the goal cannot be reached.
    pub loss: Option<String>,
    /// If every check passes, but only through a workaround that the challenge lists as a trap, the
    /// text that says what is wrong with the workaround.
    pub trap: Option<String>,
    /// Whether the challenge is solved, and everything that was written in the cluster since the
    /// start of its setup still exists. A challenge can be solved without that. Only a view sets it.
    pub is_data_intact: bool,
}

impl Progress {
    /// Returns whether there are checks, and all of them pass without a trap.
    #[must_use]
    pub fn is_solved(&self) -> bool {
        !self.passed.is_empty()
            && self.completed_steps() == self.passed.len()
            && self.trap.is_none()
    }

    /// Returns whether the challenge is solved, or data is lost.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.is_solved() || self.loss.is_some()
    }

    /// Returns the number of checks that pass.
    #[must_use]
    pub fn count(&self) -> usize {
        self.passed.iter().filter(|it| **it).count()
    }

    /// Returns the number of checks before the first one that fails.
    #[must_use]
    pub fn completed_steps(&self) -> usize {
        self.passed.iter().take_while(|it| **it).count()
    }
}

/// A part of the answer to `kubectl why`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Block {
    /// A paragraph, in which backticks mark code.
    Text(String),
    /// Steps that are safe only in this order.
    Steps(Vec<Step>),
    /// Commands that can be run at any time, and repeated.
    Commands(Vec<String>),
}

/// A step of a fix.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Step {
    /// The instruction and its cautions, in reading order.
    pub text: String,
    /// The command that carries it out. Without one, the reader has to do it by hand.
    pub command: Option<String>,
    /// Lines of YAML that the step tells the reader to put in a manifest.
    pub yaml: Option<String>,
    /// The number of following steps that are an alternative to this step, and are skipped after
    /// it.
    pub skips: usize,
}
