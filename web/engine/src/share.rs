//! Passes the reader's work on to somebody else: as a link, or as a challenge file.

use crate::text::Text;
use crate::view::clip;
use crate::{MESSAGE_LENGTH, Refusal};
use std::collections::BTreeSet;
use std::rc::Rc;
use tsunagu_playground::{Challenge, Session, Workspace};
use tsunagu_protocol::packing::pack;
use tsunagu_protocol::{Input, PackedChallenge, Permalink, Shared};

/// Returns the parts of a link to the unsolved challenge or, if `with_steps` is set, to the current
/// state. `source` is the challenge file, if the link has to carry it.
pub(crate) fn link(workspace: &Workspace, source: Option<&Rc<str>>, with_steps: bool) -> Shared {
    let session = workspace.session();
    let mut shared = Shared {
        challenge: source.map(|source| PackedChallenge {
            start: packed(source),
            source: source.clone(),
        }),
        files: clip(&file_names(session.challenge()), MESSAGE_LENGTH),
        steps: String::new(),
        digest: String::new(),
        has_secret: source.is_some_and(|source| session.challenge_has_secret(source)),
        is_complete: true,
    };
    if with_steps {
        let link = workspace.link();
        (shared.steps, shared.digest) = (link.steps, link.digest);
        shared.has_secret |= link.has_secret;
        shared.is_complete = link.is_complete;
    }
    shared
}

/// Returns a challenge file that starts from the current state.
pub(crate) fn make_challenge(workspace: &Workspace) -> Result<String, Refusal> {
    let session = with_all_drafts(workspace)?;
    session.draft_challenge().map_err(Refusal)
}

/// Returns the challenge file `source`, with the inputs so far as its solution.
pub(crate) fn record_solution(workspace: &Workspace, source: &str) -> Result<String, Refusal> {
    let session = with_all_drafts(workspace)?;
    session.record_solution(source).map_err(Refusal)
}

/// Compresses a challenge file into a [`Permalink::start`], so that a link can carry the file.
pub(crate) fn packed(source: &str) -> String {
    format!("{}{}", Permalink::PACKED, pack(source))
}

/// Returns the session with the drafts saved, and fails if one of them cannot be.
fn with_all_drafts(workspace: &Workspace) -> Result<Session, Refusal> {
    let (session, is_complete) = workspace.with_drafts();
    if !is_complete {
        let lang = session.terminal().lang();
        return Err(Refusal(Text::Incomplete.text(lang).into()));
    }
    Ok(session)
}

/// Lists all files in a challenge, including those that the editor does not show.
fn file_names(challenge: &Challenge) -> String {
    let mut names = BTreeSet::new();
    for input in challenge.inputs() {
        if let Input::Save { name, .. } = input {
            names.insert(name);
        }
    }
    let names: Vec<_> = names.into_iter().collect();
    names.join(", ")
}
