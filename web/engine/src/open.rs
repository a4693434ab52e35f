//! Starts a challenge, and replays the inputs from a link or from the reader's saved work.

use crate::text::Text;
use crate::view::{self, clip};
use crate::{Engine, MESSAGE_LENGTH, Refusal};
use std::rc::Rc;
use tsunagu_figures::terminal::storage_cluster;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Challenge, Session, TEMPLATE, Terminal, Workspace};
use tsunagu_protocol::packing::unpack;
use tsunagu_protocol::{Difference, Drafts, Input, Opening, Permalink, Start, Steps, Task, Update};

impl Engine {
    /// Replaces the session. A challenge that does not start is shown as an empty cluster, with its
    /// error, and every later change is refused.
    pub(crate) fn open(&mut self, opening: Opening, on_stage: impl Fn(usize)) -> (Task, Update) {
        let lang = Lang::from_tag(&opening.lang);
        let is_preview = matches!(opening.start, Start::Preview(_));
        self.source = source_for_links(&opening.start);

        let (mut task, update) = match start(&opening, self.source.as_deref(), lang) {
            Ok(session) => {
                let mut task = view::task(&session);
                task.has_started = true;
                if is_preview && let Err(problem) = session.verify() {
                    task.error = Some(clip(problem.get(lang), MESSAGE_LENGTH));
                }
                (task, self.resume(session, opening, on_stage))
            }
            Err(refusal) => self.show_stopped(refusal, opening.drafts, lang),
        };
        if is_preview {
            task.source = self.source.clone();
        }
        (task, update)
    }

    /// Continues a new session with the steps and the drafts of an opening.
    fn resume(
        &mut self,
        mut session: Session,
        opening: Opening,
        on_stage: impl Fn(usize),
    ) -> Update {
        let mut is_rejected = false;
        if !opening.steps.is_empty() {
            let proceeds = |stage| {
                on_stage(stage);
                opening.stop_at != Some(stage)
            };
            let steps = Steps::decode(&opening.steps);
            is_rejected = !steps.is_some_and(|steps| session.replay(steps, proceeds));
        }

        let is_whole = !opening.steps.is_empty() && !is_rejected && opening.stop_at.is_none();
        let workspace = Workspace::new(session, opening.drafts);
        let mut update = view::update(&workspace, workspace.session());
        update.is_rejected = is_rejected;
        if is_whole {
            update.difference = difference(workspace.session(), &update.digest, &opening.digest);
        }
        self.workspace = Ok(workspace);
        update
    }

    /// Shows an empty cluster without keeping it, since its steps would replace the saved ones.
    fn show_stopped(&mut self, refusal: Refusal, drafts: Drafts, lang: Lang) -> (Task, Update) {
        let session = Session::start(include_str!("stopped.yaml"), lang).expect("it starts");
        let task = Task {
            error: Some(clip(&refusal.0, MESSAGE_LENGTH)),
            has_started: false,
            ..view::task(&session)
        };
        self.workspace = Err(refusal);

        let workspace = Workspace::new(session, drafts);
        (task, view::update(&workspace, workspace.session()))
    }
}

/// Starts a built-in challenge, runs `lines` in it, and returns the result, for a page that is
/// rendered at build time.
///
/// # Panics
/// If there is no challenge with this name.
#[must_use]
pub fn prerender(name: &str, lines: &[&str], lang: Lang) -> (Task, Update) {
    let mut session = start_named(name, lang).expect(name);
    for &line in lines {
        session.push(Input::Run(line.into()));
    }
    let workspace = Workspace::new(session.clone(), Drafts::new());
    (view::task(&session), view::update(&workspace, &session))
}

/// Compares a replay and its digest with the digest that was stored. The first releases stored none.
fn difference(replay: &Session, digest: &str, stored: &str) -> Option<Difference> {
    match stored {
        "" => (!replay.has_own_timing()).then_some(Difference::Timing),
        _ => (digest != stored).then_some(Difference::Result),
    }
}

/// Returns the file of a challenge that the receiver of a link would not have.
fn source_for_links(start: &Start) -> Option<Rc<str>> {
    match start {
        Start::Named(name) => unpack(name.strip_prefix(Permalink::PACKED)?).map(Into::into),
        Start::Embedded(_) => None,
        Start::Preview(source) => Some(source.clone().unwrap_or(TEMPLATE.into())),
    }
}

/// Runs the setup of an opening's challenge. `source` is its [`source_for_links`].
fn start(opening: &Opening, source: Option<&str>, lang: Lang) -> Result<Session, Refusal> {
    // Stage 0 is the setup, which an earlier worker has failed to get through.
    if opening.stop_at == Some(0) {
        return Err(Refusal(Text::NotStarted.text(lang).into()));
    }
    let started = match (&opening.start, source) {
        (Start::Named(name), None) => start_named(name, lang),
        (Start::Embedded(source), _) => Session::start(source, lang),
        (_, source) => Session::start(source.unwrap_or_default(), lang),
    };
    started.map_err(Refusal)
}

/// Starts a built-in challenge, or continues the cluster of a figure's permalink. Fails as
/// [`Session::start`] does, and for a name that is neither.
fn start_named(name: &str, lang: Lang) -> Result<Session, String> {
    if let Some(source) = Challenge::built_in(name) {
        return Session::start(source, lang);
    }

    let (world, history, file) = storage_cluster(name, lang).ok_or(Text::InvalidLink.text(lang))?;
    let terminal = Terminal::import(world, history, file.contents(), lang);
    let challenge = Challenge {
        files: terminal.files(),
        has_translated_files: true,
        ..Challenge::parse(include_str!("figure.yaml"))?
    };
    Ok(Session::new(challenge, terminal))
}
