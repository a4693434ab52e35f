//! Applies a [`Change`] to the session: adds inputs to it, or moves to another point in its
//! history.

use crate::view;
use tsunagu_model::time::Millis;
use tsunagu_playground::{ScriptStep, Session, Workspace};
use tsunagu_protocol::{Change, Input, Update};

pub(crate) fn apply(workspace: &mut Workspace, change: Change) -> Update {
    let session = workspace.session();
    match change {
        // Enter on an empty line matters only to a command that is reading.
        Change::Input(Input::Run(line)) if line.is_empty() && session.terminal().is_at_prompt() => {
            submit(workspace, Vec::new())
        }
        Change::Input(input) => submit(workspace, vec![input]),
        Change::SkipAhead => {
            let Millis(wait) = session.time_to_next_change();
            let sleep = Input::Click(format!("sleep {}", wait.div_ceil(1_000)));
            submit(workspace, vec![sleep])
        }
        Change::MakeMistake => {
            let mistake = &session.challenge().mistake;
            let inputs = mistake.iter().map(ScriptStep::input).collect();
            submit(workspace, inputs)
        }
        Change::Reset => rewind(workspace, |session| session.seek(0)),
        Change::Undo => rewind(workspace, Session::undo),
        Change::UndoLoss => rewind(workspace, Session::undo_loss),
        Change::Redo => rewind(workspace, Session::redo),
    }
}

/// Runs inputs, up to the first that is left out. The update has the frames of what they caused.
fn submit(workspace: &mut Workspace, inputs: Vec<Input>) -> Update {
    let shown = workspace.session().clone();

    workspace.session_mut().start_trail();
    let is_accepted = inputs.into_iter().all(|input| workspace.submit(input));
    let trail = workspace.session_mut().take_trail();

    let session = workspace.session();
    let new_entries = session.entries().iter().skip(shown.entries().len());
    let mut commands = new_entries.filter(|entry| !matches!(entry.input, Input::Save { .. }));
    Update {
        is_change: commands.any(|entry| entry.is_change),
        is_rejected: !is_accepted,
        ..view::update_along(workspace, &shown, &trail)
    }
}

/// Goes to another moment of the session, without playing the way there.
fn rewind(workspace: &mut Workspace, seek: impl FnOnce(&mut Session)) -> Update {
    seek(workspace.session_mut());
    view::update(workspace, workspace.session())
}
