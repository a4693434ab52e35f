//! Builds the view of a session, which the page renders.
//!
//! The size of a view is bounded. Commands run in the worker, so laying out a large view is the
//! only thing that could still block the page.

mod task;
mod transcript;

pub use task::course;
pub(crate) use task::task;

use crate::picture::{self, Scene};
use crate::steps;
use std::collections::BTreeMap;
use std::rc::Rc;
use transcript::transcript;
use tsunagu_playground::{Cluster, Session, Terminal, Workspace};
use tsunagu_protocol::{Progress, Update, View};

/// The maximum length of a prompt or a label, in characters.
pub(crate) const LABEL_LENGTH: usize = 200;
/// The number of files in the editor, besides those that the reader is editing.
const MAX_FILES: usize = 40;
const MAX_COMPLETIONS: usize = 120;

/// Returns the current state, without frames. `shown` is the session that the page has shown so
/// far.
pub(crate) fn update(workspace: &Workspace, shown: &Session) -> Update {
    update_along(workspace, shown, &[])
}

/// Returns the current state, with the frames of the [trail](Session::take_trail) that led there.
pub(crate) fn update_along(
    workspace: &Workspace,
    shown: &Session,
    trail: &[Rc<Cluster>],
) -> Update {
    let session = workspace.session();
    let scene = Scene::new(session);
    Update {
        view: view(&scene, shown).into(),
        files: files(workspace),
        drafts: workspace.drafts().clone(),
        steps: session.encode().into(),
        digest: session.digest().into(),
        difference: None,
        is_change: false,
        frames: steps::frames(&scene, trail),
        is_rejected: false,
    }
}

/// Returns the completions of a line. If there are too many, it keeps the first ones and the last
/// one, so that their common prefix stays the same.
pub(crate) fn completions(terminal: &Terminal, line: &str) -> Rc<[String]> {
    let mut words = terminal.complete(line);
    if words.len() > MAX_COMPLETIONS {
        words.drain(MAX_COMPLETIONS - 1..words.len() - 1);
    }
    words.into()
}

/// Truncates a text to `length` characters, and appends `…` if it was longer.
pub(crate) fn clip(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

fn view(scene: &Scene<'_>, shown: &Session) -> View {
    let session = scene.session;
    let terminal = session.terminal();
    let is_over = session.progress().is_over();
    let improves_with_time = !is_over && session.improves_with_time();
    View {
        picture: scene.draw(shown),
        reasons: picture::reasons(terminal),
        improves_with_time,
        awaited_step: steps::awaited(terminal.cluster(), terminal.lang()),
        can_skip_ahead: improves_with_time || (!is_over && session.is_waiting()),
        progress: clipped_progress(session),
        input_count: session.entries().len(),
        entries: transcript(session),
        prompt: clip(&terminal.prompt(), LABEL_LENGTH),
        is_occupied: !terminal.is_idle(),
        edited_file: terminal.edited_file().map(Into::into),
        is_full: session.is_full(),
    }
}

fn clipped_progress(session: &Session) -> Progress {
    let mut progress = session.progress().clone();
    progress.is_data_intact = progress.is_solved() && session.is_data_intact();
    progress.loss = progress.loss.map(|loss| clip(&loss, 2 * LABEL_LENGTH));
    for reason in progress.reasons.iter_mut().flatten() {
        *reason = clip(reason, LABEL_LENGTH);
    }
    progress
}

/// Returns the files for the editor: the first few, and any that the reader is working on.
fn files(workspace: &Workspace) -> BTreeMap<String, Rc<str>> {
    let edited = workspace.session().terminal().edited_file();
    let mut files = BTreeMap::new();
    for (index, (name, text)) in workspace.files().into_iter().enumerate() {
        let fits = index < MAX_FILES && name.len() <= LABEL_LENGTH;
        let is_in_use = Some(name.as_str()) == edited || workspace.drafts().contains_key(&name);
        if fits || is_in_use {
            files.insert(name, text.into());
        }
    }
    files
}
