//! The state of the page: the reader's work, the engine's last view, and the requests in between.

mod queue;
mod signals;

pub(crate) use signals::Signal;

use crate::PlaygroundProps;
use crate::text::Text;
use crate::work::{PREVIEW, Source, Target, Work};
use queue::Queue;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_figures::figure::motion::matches_media;
use tsunagu_protocol::{
    Change, Draft, FILE_BYTES, FORMAT_VERSION, INTRO, Input, Listing, Opening, Permalink, Request,
    Score, Shared, Start, Task, View,
};
use yew::Reducible;

/// The name of an author's challenge file in the editor.
pub(crate) const SOURCE: &str = "challenge.yaml";

/// What a narrow screen shows above the prompt.
#[derive(Clone, Copy, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Pane {
    Task,
    Picture,
    Editor,
    Terminal,
}

/// What a button opens.
#[derive(Clone, Copy, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Panel {
    Course,
    Reset,
    CopyLink,
    /// A link to the unsolved challenge.
    Share,
}

#[derive(Clone)]
pub(crate) struct State {
    pub(crate) props: PlaygroundProps,
    pub(crate) target: Target,
    pub(crate) work: Work,
    pub(crate) queue: Queue,
    /// Whether the next four fields are those of the target. Until then they are empty.
    pub(crate) is_open: bool,
    pub(crate) task: Rc<Task>,
    pub(crate) view: Rc<View>,
    /// The encoded inputs that lead to the view.
    pub(crate) steps: Rc<str>,
    pub(crate) files: BTreeMap<String, Rc<str>>,
    /// The last line that the engine has completed, and the words for it.
    pub(crate) completions: Rc<(String, Rc<[String]>)>,
    /// The last request to check a file, if it has found a problem, and the problem.
    pub(crate) problem: Option<(Request, String)>,
    /// The link for the open panel.
    pub(crate) shared: Option<Rc<Shared>>,
    /// Why the last request has failed.
    pub(crate) error: Option<String>,
    /// Why there is no engine.
    pub(crate) load_error: Option<String>,
    /// Whether the engine has every saved step. Otherwise they stay until a command changes something.
    pub(crate) is_restored: bool,
    /// Whether the browser has stored the last change.
    pub(crate) is_saved: bool,
    pub(crate) panel: Option<Panel>,
    pub(crate) pane: Pane,
    /// The file that was chosen for the editor.
    pub(crate) file: String,
    /// The commands for the object that was clicked in the picture.
    pub(crate) offers: Rc<[String]>,
    /// Counts the actions after which the prompt takes its text from the work, and the focus.
    pub(crate) prompt_requests: usize,
    /// Counts how often work has been opened, after which the prompt takes only its text.
    pub(crate) openings: usize,
    /// Counts the actions after which the editor takes the focus.
    pub(crate) editor_requests: usize,
    /// Counts the changes other than typing, after which the editor takes its text from here.
    pub(crate) revision: usize,
}

#[derive(Clone)]
pub(crate) enum Action {
    Open(PlaygroundProps),
    /// Opens the challenge with this permalink.
    Choose(Rc<str>),
    /// Starts the author's file afresh.
    Preview,
    /// Opens the saved work again, if somebody else has changed it.
    Refresh,
    /// The page is being unloaded, perhaps because its challenge does not open.
    Leave,
    /// Opens all of the work again, after a part or the engine has failed.
    Retry,
    Change(Change),
    /// Sends a request that leaves the session as it is.
    Ask(Request),
    /// With the generation of the worker.
    Engine(usize, Signal),
    UseHint,
    /// The text at the prompt has changed.
    Type(String),
    /// Puts a command at the prompt.
    Fill(String),
    /// The prompt has taken over the text of the prerendered one.
    TakeOver(String),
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

impl Action {
    pub(crate) fn input(input: Input) -> Action {
        Action::Change(Change::Input(input))
    }
}

impl State {
    /// Loads the work that the properties select, and asks the engine to open it.
    pub(crate) fn new(props: &PlaygroundProps) -> State {
        let mut state = State {
            props: props.clone(),
            target: Target::default(),
            work: Work::default(),
            queue: Queue::default(),
            is_open: false,
            task: Rc::default(),
            view: Rc::default(),
            steps: Rc::default(),
            files: BTreeMap::new(),
            completions: Rc::default(),
            problem: None,
            shared: None,
            error: None,
            load_error: None,
            is_restored: true,
            is_saved: true,
            panel: None,
            pane: Pane::Task,
            file: String::new(),
            offers: Rc::default(),
            prompt_requests: 0,
            openings: 0,
            editor_requests: 0,
            revision: 0,
        };
        state.open(props, false);
        state
    }

    fn open(&mut self, props: &PlaygroundProps, is_chosen: bool) {
        let link = Permalink::parse(&props.state);
        let target = Target::new(&props.challenge, link.unwrap_or_default());
        (self.props, self.error) = (props.clone(), None);
        if props.state.is_empty() && self.can_choose() {
            // Another tab can change what was open last.
            self.props.state = target.name.clone().into();
        }
        self.work = Work::load(&target.key).unwrap_or_default();
        self.openings += 1;
        if std::mem::replace(&mut self.target, target).key != self.target.key {
            self.task = Rc::new(Task {
                course: self.task.course.clone(),
                ..Task::default()
            });
            (self.is_open, self.view, self.steps, self.files) = Default::default();
            (self.offers, self.panel, self.pane) = (Rc::default(), None, Pane::Task);
            self.file = if self.is_preview() {
                SOURCE
            } else {
                "app.yaml"
            }
            .into();
            self.editor_requests = 0;
            // The reader has chosen it, and the control for that is gone.
            self.prompt_requests = usize::from(is_chosen && has_mouse());
        }
        if link.is_none() {
            self.report(Text::OtherVersion);
        }
        self.replay();
    }

    fn reopen(&mut self) {
        self.open(&self.props.clone(), false);
    }

    /// Drops the requests so far, and has the engine open the work.
    fn replay(&mut self) {
        let start = if self.target.is_embedded {
            Start::Embedded(self.props.challenge.as_str().into())
        } else if self.is_preview() {
            Start::Preview(self.work.source.as_ref().map(|it| it.previewed.clone()))
        } else {
            Start::Named(self.target.name.clone())
        };
        self.is_restored = self.work.stop_at.is_none();
        let steps = if self.work.steps.is_empty() {
            self.target.steps.clone()
        } else if self.work.version == FORMAT_VERSION {
            self.work.steps.clone()
        } else {
            self.is_restored = false;
            Rc::default()
        };
        if self
            .queue
            .has(|it| matches!(it, Request::Change(Change::Input(_))))
        {
            self.report(Text::Dropped);
        }
        self.load_error = None;
        self.revision += 1;
        self.queue.clear();
        self.queue.push(Request::Open(Opening {
            lang: self.props.lang.tag().into(),
            start,
            steps,
            drafts: self.work.drafts.clone(),
            stop_at: self.work.stop_at,
        }));
    }

    pub(crate) fn text(&self, text: Text) -> &'static str {
        text.text(self.props.lang)
    }

    fn report(&mut self, error: Text) {
        self.error = Some(self.text(error).into());
    }

    /// Returns whether the reader can open other challenges.
    pub(crate) fn can_choose(&self) -> bool {
        self.props.challenge.is_empty()
    }

    /// Returns whether this is the introduction, which has one button and is never saved.
    pub(crate) fn is_intro(&self) -> bool {
        *self.target.name == *INTRO && self.target.is_own()
    }

    pub(crate) fn is_preview(&self) -> bool {
        self.work.source.is_some() || *self.target.name == *PREVIEW
    }

    /// Returns the entry of the course, if the challenge is built in.
    pub(crate) fn listing(&self) -> Option<&Listing> {
        self.task
            .course
            .iter()
            .find(|it| *it.name == *self.target.name)
    }

    /// Returns whether there is an editor. A guided challenge has none until it has a file.
    pub(crate) fn has_editor(&self) -> bool {
        self.is_open && (!self.task.is_guided || self.is_preview() || !self.files.is_empty())
    }

    /// Returns a file that is too large to save. Until it is shortened, no command runs.
    pub(crate) fn oversized_file(&self) -> Option<&str> {
        self.files
            .iter()
            .find(|it| it.1.len() > FILE_BYTES)
            .map(|it| &**it.0)
    }

    /// Returns the score of a solved challenge. A link with somebody's steps counts as a hint.
    pub(crate) fn score(&self) -> Option<Score> {
        (self.view.progress.is_solved() && !self.is_preview()).then(|| Score {
            commands: self.view.commands,
            used_hints: self.work.used_hints || !self.target.steps.is_empty(),
        })
    }

    /// Returns the request to record the solution, if an author has just solved their challenge.
    pub(crate) fn record_request(&self) -> Option<Request> {
        let source = self.work.source.as_ref()?;
        (self.view.progress.is_solved() && self.view.input_count > 0)
            .then(|| Request::RecordSolution(source.edited.clone()))
    }

    /// Returns whether another tab or an import has changed the saved work.
    fn is_outdated(&self) -> bool {
        !self.is_intro() && Work::load(&self.target.key).is_some_and(|it| it != self.work)
    }

    fn save(&mut self) {
        self.is_saved = self.is_intro() || self.work.save(&self.target.key);
    }

    fn choose(&mut self, link: &str) {
        self.panel = None;
        if self.props.is_page {
            // The fragment opens it, so that Back returns.
            let _ = gloo::utils::window().location().set_hash(link);
        } else {
            self.open(
                &PlaygroundProps {
                    state: link.to_owned().into(),
                    ..self.props.clone()
                },
                true,
            );
        }
    }

    fn preview(&mut self) {
        if let Some(source) = &mut self.work.source {
            *source = Source::new(&source.edited);
        }
        (self.work.steps, self.pane) = (Rc::default(), Pane::Task);
        self.retry();
    }

    fn retry(&mut self) {
        (self.work.stop_at, self.error, self.panel) = (None, None, None);
        self.save();
        self.replay();
    }

    fn change(&mut self, change: Change) {
        match &change {
            // The reader has pressed it twice, and must not also stop the replay of their work.
            Change::Input(Input::Interrupt)
                if self.queue.is_recovering && self.queue.elapsed < crate::PATIENCE =>
            {
                return;
            }
            Change::Input(Input::Run(line)) => {
                self.work.remember(line);
                self.save();
            }
            _ => {}
        }
        (self.panel, self.error) = (None, None);
        self.queue.push(Request::Change(change));
    }

    fn type_line(&mut self, line: String) {
        if !line.is_empty() {
            self.queue.push(Request::Complete(line.clone()));
        }
        (self.work.line, self.panel, self.offers) = (line, None, Rc::default());
        self.save();
    }

    fn fill(&mut self, line: String) {
        self.work.fill_line(line.clone());
        self.type_line(line);
        self.prompt_requests += 1;
    }

    fn edit(&mut self, name: &str, text: &str) {
        match &mut self.work.source {
            Some(source) if name == SOURCE => source.edited = text.into(),
            _ => {
                self.work.drafts.insert(name.into(), Draft::new(text));
                self.files.insert(name.into(), text.into());
                self.queue.push(Request::Edit(name.into(), text.into()));
            }
        }
        self.panel = None;
        self.save();
    }

    fn toggle(&mut self, panel: Panel) {
        (self.panel, self.shared) = (Some(panel).filter(|it| self.panel != Some(*it)), None);
        if matches!(self.panel, Some(Panel::CopyLink | Panel::Share)) {
            let with_steps = panel == Panel::CopyLink && !self.is_preview();
            self.queue.push(Request::Share { with_steps });
        }
    }
}

/// Without one, focusing the prompt would open the keyboard over the task.
fn has_mouse() -> bool {
    matches_media("(pointer: fine)")
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<State>, action: Action) -> Rc<State> {
        let mut state = State::clone(&self);
        match action {
            Action::Open(props) => state.open(&props, props.is_page),
            Action::Choose(link) => state.choose(&link),
            Action::Preview => state.preview(),
            Action::Refresh if !self.is_outdated() => {}
            Action::Refresh => state.reopen(),
            Action::Leave
                if self.queue.is_opening() && self.queue.stage_elapsed >= crate::PATIENCE =>
            {
                state.recover(Text::Interrupted)
            }
            Action::Leave => {}
            Action::Retry => state.retry(),
            Action::Change(change) => state.change(change),
            Action::Ask(request) => state.queue.push(request),
            Action::Engine(generation, _) if generation != self.queue.generation => {}
            Action::Engine(_, signal) => state.receive(signal),
            Action::UseHint => {
                state.work.used_hints |= !self.view.progress.is_solved();
                state.save();
            }
            Action::Type(line) => state.type_line(line),
            Action::Fill(line) => state.fill(line),
            Action::TakeOver(line) => {
                state.work.fill_line(line);
                state.save();
            }
            Action::FocusPrompt => state.prompt_requests += 1,
            Action::Edit(name, text) => state.edit(&name, &text),
            Action::Replace(name, text) => {
                state.edit(&name, &text);
                (state.file, state.pane) = (name, Pane::Editor);
                state.editor_requests += 1;
            }
            Action::OpenFile(name) => state.file = name,
            Action::Offer(commands) => state.offers = commands.into(),
            Action::Show(pane) => state.pane = pane,
            Action::Toggle(panel) => state.toggle(panel),
        }
        Rc::new(state)
    }
}
