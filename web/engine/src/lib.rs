//! Answers the [`Request`]s of the playground's page: in a web worker, and natively to prerender it.

mod picture;
mod steps;
#[cfg(test)]
mod tests;
mod text;
mod view;

pub use view::course;

use std::collections::BTreeSet;
use std::rc::Rc;
use text::Text;
use tsunagu_figures::terminal::storage_cluster;
use tsunagu_i18n::Lang;
use tsunagu_model::time::Millis;
use tsunagu_playground::packing::{pack, unpack};
use tsunagu_playground::{Challenge, ScriptStep, Session, TEMPLATE, Terminal, Workspace};
use tsunagu_protocol::{
    Change, Input, Opening, Permalink, Reply, Request, Shared, Start, Task, Update,
};
use view::clip;

/// The length of an error or a list that the page shows, in characters.
const MESSAGE_LENGTH: usize = 2_000;

/// The session of one page.
pub struct Engine {
    /// The work, or why its challenge has not started.
    workspace: Result<Workspace, String>,
    /// The challenge file, if a link has to carry it.
    source: Option<Rc<str>>,
}

impl Default for Engine {
    fn default() -> Engine {
        Engine {
            workspace: Err("no challenge is open".into()),
            source: None,
        }
    }
}

impl Engine {
    /// Carries out a request, and calls `on_stage` for each [`Reply::Stage`]. A `jq` filter can keep
    /// it from returning.
    pub fn respond(&mut self, request: Request, on_stage: impl Fn(usize)) -> Reply {
        self.try_respond(request, on_stage)
            .unwrap_or_else(|error| Reply::Refused(clip(&error, MESSAGE_LENGTH)))
    }

    fn try_respond(&mut self, request: Request, on_stage: impl Fn(usize)) -> Result<Reply, String> {
        let workspace = self.workspace.as_mut().map_err(|it| it.clone());
        let checked = |error: Option<String>| {
            Reply::Checked(error.and_then(|it| Some(clip(it.lines().next()?, MESSAGE_LENGTH))))
        };
        Ok(match request {
            Request::Open(opening) => {
                let (task, update) = self.open(opening, on_stage);
                Reply::Opened(task.into(), update)
            }
            Request::Change(change) => Reply::Changed(apply(workspace?, change)),
            Request::Edit(name, text) => {
                workspace?.edit(&name, &text);
                Reply::Edited
            }
            Request::Complete(line) => {
                let words = workspace.map(|it| view::completions(it.session().terminal(), &line));
                Reply::Completed(line, words.unwrap_or_default())
            }
            Request::CheckManifest(name, text) => checked(Terminal::manifest_error(&name, &text)),
            Request::CheckChallenge(text) => checked(Challenge::parse(&text).err()),
            Request::Share { with_steps } => share(self.source.as_ref(), workspace?, with_steps),
            Request::MakeChallenge => {
                Reply::Made(with_drafts(workspace?)?.draft_challenge()?.into())
            }
            Request::RecordSolution(source) => {
                Reply::Recorded(with_drafts(workspace?)?.record_solution(&source)?.into())
            }
            Request::Pack(source) => {
                Challenge::parse(&source)?;
                Reply::Packed(packed(&source).into())
            }
        })
    }

    /// A challenge that does not start is shown as an empty cluster, with its error.
    fn open(&mut self, opening: Opening, on_stage: impl Fn(usize)) -> (Task, Update) {
        let lang = Lang::from_tag(&opening.lang);
        let is_preview = matches!(opening.start, Start::Preview(_));
        self.source = match &opening.start {
            Start::Named(name) => name
                .strip_prefix(Permalink::PACKED)
                .and_then(unpack)
                .map(Into::into),
            Start::Embedded(_) => None,
            Start::Preview(source) => Some(source.clone().unwrap_or(TEMPLATE.into())),
        };
        let started = match (&opening.start, &self.source) {
            _ if opening.stop_at == Some(0) => Err(Text::NotStarted.text(lang).into()),
            (Start::Named(name), None) => start_named(name, lang),
            (Start::Embedded(source), _) => Session::start(source, lang),
            (_, source) => Session::start(source.as_deref().unwrap_or_default(), lang),
        };
        let error = match &started {
            Ok(session) if is_preview => session.verify().err().map(|it| it.get(lang).into()),
            started => started.as_ref().err().cloned(),
        };
        let mut session = started.clone().unwrap_or_else(|_| {
            Session::start(include_str!("stopped.yaml"), lang).expect("it starts")
        });
        let task = Task {
            source: self.source.clone().filter(|_| is_preview),
            error: error.map(|it| clip(&it, MESSAGE_LENGTH)),
            has_started: started.is_ok(),
            ..view::task(&session)
        };
        let mut is_rejected = false;
        if started.is_ok() && !opening.steps.is_empty() {
            let proceeds = |stage| {
                on_stage(stage);
                opening.stop_at != Some(stage)
            };
            match session.clone().replay(&opening.steps, proceeds) {
                Some(replayed) => session = replayed,
                None => is_rejected = true,
            }
        }
        let workspace = Workspace::new(session, opening.drafts);
        let update = Update {
            is_rejected,
            ..view::update(&workspace, workspace.session())
        };
        self.workspace = started.map(|_| workspace);
        (task, update)
    }
}

/// Starts a built-in challenge, or continues the cluster of a figure's permalink.
fn start_named(name: &str, lang: Lang) -> Result<Session, String> {
    if let Some(source) = Challenge::built_in(name) {
        return Session::start(source, lang);
    }
    let (world, history, file) = storage_cluster(name, lang).ok_or(Text::InvalidLink.text(lang))?;
    let terminal = Terminal::import(world, history, file.contents(), lang);
    let challenge = Challenge {
        files: terminal.files(),
        ..Challenge::parse(include_str!("figure.yaml"))?
    };
    Ok(Session::new(challenge, terminal))
}

fn apply(workspace: &mut Workspace, change: Change) -> Update {
    let before = workspace.session().clone();
    let inputs = match change {
        // Enter on an empty line matters only to a command that is reading.
        Change::Input(Input::Run(line)) if line.is_empty() && before.terminal().is_at_prompt() => {
            Vec::new()
        }
        Change::Input(input) => vec![input],
        Change::SkipAhead => {
            let Millis(wait) = before.time_to_next_change();
            vec![Input::Click(format!("sleep {}", wait.div_ceil(1_000)))]
        }
        Change::MakeMistake => before
            .challenge()
            .mistake
            .iter()
            .map(ScriptStep::input)
            .collect(),
        Change::Reset => return rewind(workspace, |session| session.seek(0)),
        Change::Undo => return rewind(workspace, Session::undo),
        Change::UndoLoss => return rewind(workspace, Session::undo_loss),
        Change::Redo => return rewind(workspace, Session::redo),
    };
    workspace.session_mut().start_trail();
    let is_accepted = inputs.into_iter().all(|input| workspace.submit(input));
    let trail = workspace.session_mut().take_trail();
    let session = workspace.session();
    let new_entries = session.entries().iter().skip(before.entries().len());
    let mut commands = new_entries.filter(|entry| !matches!(entry.input, Input::Save(..)));
    Update {
        is_change: commands.any(|entry| entry.is_change),
        frames: steps::frames(session, &trail),
        is_rejected: !is_accepted,
        ..view::update(workspace, &before)
    }
}

/// Goes to another moment of the session, without playing the way there.
fn rewind(workspace: &mut Workspace, seek: impl FnOnce(&mut Session)) -> Update {
    seek(workspace.session_mut());
    view::update(workspace, workspace.session())
}

fn with_drafts(workspace: &Workspace) -> Result<Session, String> {
    match workspace.with_drafts() {
        (session, true) => Ok(session),
        (session, false) => Err(Text::Incomplete.text(session.terminal().lang()).into()),
    }
}

fn packed(source: &str) -> String {
    format!("{}{}", Permalink::PACKED, pack(source))
}

fn share(source: Option<&Rc<str>>, workspace: &Workspace, with_steps: bool) -> Reply {
    let link = with_steps.then(|| workspace.link());
    let inputs = workspace.session().challenge().inputs();
    let files = BTreeSet::from_iter(inputs.filter_map(|it| match it {
        Input::Save(name, _) => Some(name),
        _ => None,
    }));
    Reply::Shared(Rc::new(Shared {
        files: clip(&Vec::from_iter(files).join(", "), MESSAGE_LENGTH),
        challenge: source.map(|it| (packed(it), it.clone())),
        has_secret: source.is_some_and(|it| workspace.session().challenge_has_secret(it))
            || link.as_ref().is_some_and(|it| it.has_secret),
        is_complete: link.as_ref().is_none_or(|it| it.is_complete),
        steps: link.map(|it| it.steps).unwrap_or_default(),
    }))
}

/// Returns a built-in challenge after these command lines, for a page that is rendered at build time.
///
/// # Panics
/// If there is no challenge with this name.
#[must_use]
pub fn prerender(name: &str, lines: &[&str], lang: Lang) -> (Task, Update) {
    let mut session = start_named(name, lang).expect(name);
    for &line in lines {
        session.push(Input::Run(line.into()));
    }
    let workspace = Workspace::new(session.clone(), [].into());
    (view::task(&session), view::update(&workspace, &session))
}
