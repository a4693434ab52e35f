//! The state of the playground, and its permalink `vVERSION.playground.START~STEPS`. `START` is the
//! name of a built-in challenge, the permalink of a lesson, or a hash of an author's own challenge.

use crate::text::Text;
use crate::{PlaygroundProps, picture, storage};
use js_sys::Date;
use std::rc::Rc;
use tsunagu_figures::figure::motion::{Cue, matches_media};
use tsunagu_figures::terminal;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::checksum;
use tsunagu_playground::{
    Challenge, Entry, FORMAT_VERSION, FREE_PLAY, INTRO, Input, Session, Status, TEMPLATE, Terminal,
    Work, Workspace,
};
use yew::Reducible;

/// The `START` at which an author tries a challenge file.
pub(crate) const PREVIEW: &str = "preview";
/// The name of that file in the editor, and its key in the storage.
pub(crate) const SOURCE: &str = "challenge.yaml";
/// The key of that file as it was last previewed.
const PREVIEWED: &str = "previewed.yaml";
/// The key of the `START` that the reader had open last.
const LAST: &str = "last";
/// How long a link may take to replay, in milliseconds.
const REPLAY_TIMEOUT: f64 = 5_000.0;
/// The lines of output that a narrow screen has room for below another pane.
const SHORT_OUTPUT: usize = 4;
/// The bytes of an error, whose lines wrap, that it has room for.
const SHORT_ERROR: usize = 160;

/// What a narrow screen shows above the prompt.
#[derive(Clone, Copy, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Pane {
    Task,
    Picture,
    Editor,
    Terminal,
}

/// What a button of the header opens.
#[derive(Clone, Copy, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Panel {
    Course,
    Reset,
    CopyLink,
}

#[derive(Clone)]
pub(crate) struct State {
    pub(crate) props: PlaygroundProps,
    /// The `START` of the permalink.
    pub(crate) name: Rc<str>,
    /// The key of the work in the storage. Work that continues a link has its own.
    pub(crate) slot: Rc<str>,
    pub(crate) is_from_link: bool,
    pub(crate) workspace: Rc<Workspace>,
    pub(crate) preview: Option<Preview>,
    /// Why the link, the saved work or the challenge could not be opened.
    pub(crate) error: Option<String>,
    /// Whether the browser has stored the last change.
    pub(crate) is_saved: bool,
    pub(crate) panel: Option<Panel>,
    pub(crate) pane: Pane,
    /// The file that was chosen for the editor.
    pub(crate) file: String,
    /// The commands for the object that was clicked in the picture.
    pub(crate) offers: Rc<[String]>,
    /// The motion for the last action.
    pub(crate) cues: Rc<[Cue]>,
    /// Counts the actions after which the prompt takes its text from the workspace, and the focus.
    pub(crate) prompt_requests: usize,
    /// Counts how often work has been opened, after which the prompt takes only its text.
    pub(crate) openings: usize,
    /// Counts the actions after which the editor takes the focus.
    pub(crate) editor_requests: usize,
    /// Counts the actions other than typing, after which the editor takes its text from here.
    pub(crate) revision: usize,
}

/// An author's challenge file.
#[derive(Clone)]
pub(crate) struct Preview {
    /// The text in the editor.
    pub(crate) source: Rc<str>,
    /// What was wrong with it when it was last run.
    pub(crate) report: Result<(), String>,
}

#[derive(Clone)]
pub(crate) enum Action {
    Open(PlaygroundProps),
    /// Opens the challenge with this `START`.
    Choose(Rc<str>),
    /// Starts the author's file afresh.
    Preview,
    /// Opens the saved work again, if somebody else has changed it.
    Refresh,
    Input(Input),
    Seek(usize),
    Undo,
    /// Goes back to before the data was lost.
    UndoLoss,
    /// Runs the challenge's mistake.
    MakeMistake,
    Redo,
    /// The text at the prompt has changed.
    Type(String),
    /// Puts a command at the prompt.
    Fill(String),
    FocusPrompt,
    /// The text of this file has changed in the editor.
    Edit(String, String),
    /// Replaces the text of this file, and shows it.
    Replace(String, String),
    OpenFile(String),
    Offer(Vec<String>),
    Show(Pane),
    /// Opens a panel, or closes it if it is open.
    Toggle(Panel),
}

pub(crate) fn permalink(start: &str, steps: &str) -> String {
    format!("v{FORMAT_VERSION}.playground.{start}~{steps}")
}

impl State {
    /// Opens the challenge and the link. If that fails, shows the error over what can be opened.
    /// Without either, opens what the reader had open last, or else the introduction.
    pub(crate) fn open(props: &PlaygroundProps) -> State {
        let props = &mut props.clone();
        if props.challenge.is_empty() && props.state.is_empty() {
            props.state = storage::load(LAST).unwrap_or(INTRO.0.into()).into();
        }
        let (challenge, link) = (&*props.challenge, &*props.state);
        State::try_open(props, challenge, link).unwrap_or_else(|error| {
            let start = link.split('~').next().unwrap_or_default();
            let state = State::try_open(props, challenge, start)
                .or_else(|_| State::try_open(props, "", ""));
            State {
                error: Some(error),
                ..state.expect("the example starts")
            }
        })
    }

    fn try_open(props: &PlaygroundProps, challenge: &str, link: &str) -> Result<State, String> {
        let lang = props.lang;
        let (version, link) = link.split_once(".playground.").unwrap_or(("", link));
        let (linked, steps) = link.split_once('~').unwrap_or((link, ""));
        let mut names = [challenge, linked].into_iter();
        let mut name = names
            .find(|it| !it.is_empty())
            .unwrap_or(FREE_PLAY[0].0)
            .to_owned();
        let (mut slot, mut preview) = (name.clone(), None);
        let invalid = Text::InvalidLink.text(lang);
        let mut session = if let Some(source) = Challenge::built_in(&name) {
            Session::start(source, lang)?
        } else if name == PREVIEW {
            let [source, previewed] =
                [SOURCE, PREVIEWED].map(|it| storage::load(it).unwrap_or(TEMPLATE.into()));
            let (session, report) = run_preview(&previewed, lang)?;
            let source = source.into();
            preview = Some(Preview { source, report });
            session
        } else if challenge.is_empty() {
            let (world, history, file) = terminal::storage_cluster(linked, lang).ok_or(invalid)?;
            Session::new(
                Challenge::parse(include_str!("lesson.yaml"))?,
                Terminal::import(world, history, file.contents(), lang),
            )
        } else {
            name = checksum(challenge);
            slot = name.clone();
            Session::start(challenge, lang)?
        };

        // A link with another start belongs to another playground on the same page.
        let is_from_link = name == linked && !steps.is_empty();
        if is_from_link {
            if version != format!("v{FORMAT_VERSION}") {
                return Err(Text::OtherVersion.text(lang).into());
            }
            slot = format!("{slot}~{}", checksum(steps));
        }
        let (work, mut error) = (load(&slot), None);
        if let Some(work) = work.as_ref().filter(|it| !it.steps.is_empty()) {
            let replayed = (work.version == FORMAT_VERSION)
                .then(|| session.clone().replay(&work.steps, |_| true));
            match replayed.flatten() {
                Some(replayed) => session = replayed,
                None => error = Some(Text::NotRestored.text(lang).into()),
            }
        } else if is_from_link {
            let deadline = Date::now() + REPLAY_TIMEOUT;
            session = session
                .replay(steps, |_| Date::now() < deadline)
                .filter(|_| Date::now() < deadline)
                .ok_or(invalid)?;
        }
        if challenge.is_empty() && name == linked && !is_from_link && name != INTRO.0 {
            storage::save(LAST, &name);
        }
        Ok(State {
            props: props.clone(),
            name: name.into(),
            slot: slot.into(),
            is_from_link,
            workspace: Rc::new(Workspace::new(session, work.unwrap_or_default())),
            file: preview.as_ref().map_or("app.yaml", |_| SOURCE).into(),
            preview,
            error,
            is_saved: true,
            panel: None,
            pane: Pane::Task,
            offers: Rc::default(),
            cues: Rc::default(),
            prompt_requests: 0,
            openings: 0,
            editor_requests: 0,
            revision: 0,
        })
    }

    /// Returns whether this is the introduction, which has one button and is never saved.
    pub(crate) fn is_intro(&self) -> bool {
        *self.name == *INTRO.0
    }

    /// Returns whether there is an editor. A guided challenge has none until it has a file.
    pub(crate) fn has_editor(&self) -> bool {
        !self.workspace.session().challenge().guided
            || self.preview.is_some()
            || !self.workspace.files().is_empty()
    }

    /// Returns the permalink code for these steps from this start.
    pub(crate) fn permalink(&self, steps: &str) -> String {
        permalink(&self.name, steps)
    }

    fn reopen(&mut self, props: &PlaygroundProps, is_chosen: bool) {
        let mut state = State::open(props);
        (state.is_saved, state.openings, state.revision) =
            (self.is_saved, self.openings + 1, self.revision);
        if state.slot == self.slot {
            (state.prompt_requests, state.editor_requests) =
                (self.prompt_requests, self.editor_requests);
        } else if is_chosen && matches_media("(pointer: fine)") {
            // The reader has chosen it, and the control for that is gone. On a phone, the focus would
            // open the keyboard over the task.
            state.prompt_requests = 1;
        }
        *self = state;
    }

    fn save(&mut self, work: &Work) {
        self.is_saved =
            self.is_intro() || storage::save(&self.slot, &serde_json::json!(work).to_string());
    }

    /// Changes the workspace, and saves it.
    fn change<T>(&mut self, change: impl FnOnce(&mut Workspace) -> T) -> T {
        let before = self.workspace.session().clone();
        let result = change(Rc::make_mut(&mut self.workspace));
        self.save(self.workspace.clone().work());
        self.panel = None;
        let after = self.workspace.session();
        if !Rc::ptr_eq(&before, after) {
            self.cues = picture::cues(before.terminal().cluster(), after.terminal().cluster());
            self.error = None;
            let (before, after) = (before.progress(), after.progress());
            if after.is_solved() && !self.is_from_link {
                storage::save(&storage::solved_key(&self.name), "true");
            }
            if after.is_solved() && !before.is_solved()
                || after.loss.is_some() && before.loss.is_none()
                || self.pane == Pane::Editor && !self.has_editor()
            {
                self.pane = Pane::Task;
            }
        }
        result
    }

    fn submit(&mut self, input: Input) {
        let before = self.workspace.session().clone();
        // Enter on an empty line matters only to a command that is reading.
        if input == Input::Run(String::new()) && before.terminal().is_at_prompt() {
            return;
        }
        let pane = self.pane;
        if !self.change(|it| it.submit(input.clone()))
            && let Input::Run(line) = input
        {
            self.fill(line);
        }
        if let Some(name) = self.workspace.oversized_file() {
            (self.file, self.pane) = (name, Pane::Editor);
            return;
        }
        let session = self.workspace.session().clone();
        let (old, new) = (before.terminal(), session.terminal());
        let output = session.entries().last().map(|it| &it.output);
        let is_applied = |it: &Rc<Entry>| {
            it.is_change
                && it.output.status == Status::Success
                && matches!(it.input, Input::Click(_))
        };
        match (old.edited_file(), new.edited_file()) {
            (None, Some(_)) => {
                self.pane = Pane::Editor;
                self.editor_requests += 1;
            }
            (Some(name), None) => {
                self.file = name.into();
                self.prompt_requests += 1;
            }
            _ if self.pane == pane
                && output.is_some_and(|it| {
                    it.question.is_some()
                        || it.text.lines().count() > SHORT_OUTPUT
                        || it.status != Status::Success && it.text.len() > SHORT_ERROR
                }) =>
            {
                self.pane = Pane::Terminal;
            }
            // The editor of a narrow screen hides the picture.
            _ if pane == Pane::Editor && session.entries().last().is_some_and(is_applied) => {
                self.pane = Pane::Task
            }
            // A file that a command has just written is the one to look at.
            _ => {
                let files = old.files();
                let is_new = |name: &String| {
                    !files.contains_key(name) && !self.workspace.work().drafts.contains_key(name)
                };
                if let Some(name) = new.files().into_keys().find(is_new) {
                    self.file = name;
                }
            }
        }
    }

    fn fill(&mut self, line: String) {
        self.change(|it| it.fill_line(line));
        self.prompt_requests += 1;
    }

    fn edit(&mut self, name: &str, text: &str) {
        match &mut self.preview {
            Some(preview) if name == SOURCE => {
                preview.source = text.into();
                self.is_saved = storage::save(SOURCE, text);
            }
            _ => self.change(|it| it.edit(name, text)),
        }
    }
}

fn load(slot: &str) -> Option<Work> {
    serde_json::from_str(&storage::load(slot)?).ok()
}

/// Starts an author's challenge, or an empty cluster if it does not start, and tries its solution.
fn run_preview(source: &str, lang: Lang) -> Result<(Session, Result<(), String>), String> {
    Ok(match Session::start(source, lang) {
        Ok(session) => {
            let report = session.verify();
            (session, report.map_err(|it| it.get(lang).into()))
        }
        Err(error) => (
            Session::start(include_str!("preview.yaml"), lang)?,
            Err(error),
        ),
    })
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<State>, action: Action) -> Rc<State> {
        let mut state = State::clone(&self);
        state.revision += usize::from(!matches!(action, Action::Type(_) | Action::Edit(..)));
        match action {
            Action::Open(props) => state.reopen(&props, props.is_page),
            // The fragment opens it, so that Back returns.
            Action::Choose(name) if self.props.is_page => {
                let _ = gloo::utils::window().location().set_hash(&name);
            }
            Action::Choose(name) => {
                state.reopen(
                    &PlaygroundProps {
                        state: name.into(),
                        ..self.props.clone()
                    },
                    true,
                );
            }
            Action::Preview => {
                state.save(&Work {
                    steps: Rc::default(),
                    ..self.workspace.work().clone()
                });
                if let Some(preview) = &self.preview {
                    storage::save(PREVIEWED, &preview.source);
                }
                state.reopen(&self.props, false);
                state.save(state.workspace.clone().work());
            }
            Action::Refresh => {
                let source = self.preview.as_ref().map(|it| &*it.source);
                if load(&self.slot).is_none_or(|it| it == *self.workspace.work())
                    && source
                        .zip(storage::load(SOURCE))
                        .is_none_or(|(own, saved)| own == saved)
                {
                    return self;
                }
                state.reopen(&self.props, false);
            }
            Action::Input(input) => state.submit(input),
            Action::Seek(position) => state.change(|it| it.change_session(|it| it.seek(position))),
            Action::Undo => state.change(|it| it.change_session(Session::undo)),
            Action::UndoLoss => state.change(|it| it.change_session(Session::undo_loss)),
            Action::MakeMistake => {
                for line in &self.workspace.session().challenge().mistake {
                    state.submit(line.input());
                }
            }
            Action::Redo => state.change(|it| it.change_session(Session::redo)),
            Action::Type(line) => {
                state.offers = Rc::default();
                state.change(|it| it.type_line(line));
            }
            Action::Fill(line) => state.fill(line),
            Action::FocusPrompt => state.prompt_requests += 1,
            Action::Edit(name, text) => state.edit(&name, &text),
            Action::Replace(name, text) => {
                state.edit(&name, &text);
                state.file = name;
                state.editor_requests += 1;
            }
            Action::OpenFile(name) => state.file = name,
            Action::Offer(commands) => state.offers = commands.into(),
            Action::Show(pane) => state.pane = pane,
            Action::Toggle(panel) => state.panel = Some(panel).filter(|it| self.panel != Some(*it)),
        }
        Rc::new(state)
    }
}
