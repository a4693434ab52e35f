//! Answers the [`Request`]s of the playground's page: in a web worker, and natively to prerender
//! it.
//!
//! A line that the reader types arrives as a [`Request::Change`]. The module `change` submits it to
//! the [`Workspace`], whose session runs it in the [`Terminal`]. The reply has the `view` of the
//! final state, and a `picture` for each of the `steps` that led there.

mod change;
mod open;
mod picture;
mod share;
mod steps;
#[cfg(test)]
mod tests;
mod text;
mod view;

pub use open::prerender;
pub use view::course;

use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Challenge, Terminal, Workspace};
use tsunagu_protocol::{Completions, Reply, Request, intro_requests};
use view::clip;

/// The length of an error or a list that the page shows, in characters.
const MESSAGE_LENGTH: usize = 2_000;

/// Answers the requests of one page, and holds that page's open session.
pub struct Engine {
    /// The open workspace, or why the challenge could not be started.
    workspace: Result<Workspace, Refusal>,
    /// The challenge file, if a link has to carry it.
    source: Option<Rc<str>>,
}

/// Tells the reader why a request was not carried out.
#[derive(Clone)]
struct Refusal(String);

impl Default for Engine {
    fn default() -> Engine {
        Engine {
            workspace: Err(Refusal("no challenge is open".into())),
            source: None,
        }
    }
}

impl Engine {
    /// Carries out a request, and calls `on_stage` for each [`Reply::Stage`]. It may never return,
    /// because a `jq` filter can run forever.
    pub fn respond(&mut self, request: Request, on_stage: impl Fn(usize)) -> Reply {
        self.try_respond(request, on_stage)
            .unwrap_or_else(|Refusal(message)| Reply::Refused(clip(&message, MESSAGE_LENGTH)))
    }

    fn try_respond(
        &mut self,
        request: Request,
        on_stage: impl Fn(usize),
    ) -> Result<Reply, Refusal> {
        let workspace = self.workspace.as_mut().map_err(|refusal| refusal.clone());
        Ok(match request {
            Request::Open(opening) => {
                let (task, update) = self.open(opening, on_stage);
                Reply::Opened {
                    task: task.into(),
                    update,
                }
            }
            Request::Change(change) => Reply::Changed(change::apply(workspace?, change)),
            Request::Edit { name, text } => {
                workspace?.edit(&name, &text);
                Reply::Edited
            }
            Request::Complete(line) => {
                let words = match workspace {
                    Ok(workspace) => view::completions(workspace.session().terminal(), &line),
                    Err(_) => Rc::default(),
                };
                Reply::Completed(Completions { line, words }.into())
            }
            Request::CheckManifest { name, text } => {
                checked(Terminal::manifest_error(&name, &text))
            }
            Request::CheckChallenge(text) => checked(Challenge::parse(&text).err()),
            Request::Share { with_steps } => {
                let link = share::link(workspace?, self.source.as_ref(), with_steps);
                Reply::Shared(link.into())
            }
            Request::MakeChallenge => {
                Reply::NewChallenge(share::make_challenge(workspace?)?.into())
            }
            Request::RecordSolution(source) => {
                Reply::Recorded(share::record_solution(workspace?, &source)?.into())
            }
            Request::Pack(source) => {
                Challenge::parse(&source).map_err(Refusal)?;
                Reply::Packed(share::packed(&source).into())
            }
        })
    }
}

/// Returns the replies to [`intro_requests`], which the page shows while the engine downloads.
#[must_use]
pub fn intro_replies(lang: Lang) -> Vec<Reply> {
    let mut engine = Engine::default();
    Vec::from(intro_requests(lang.tag()).map(|request| engine.respond(request, drop)))
}

/// Returns the reply with the first line of a file's error, if it has one.
fn checked(error: Option<String>) -> Reply {
    let first_line = error.as_deref().and_then(|error| error.lines().next());
    Reply::Checked(first_line.map(|line| clip(line, MESSAGE_LENGTH)))
}
