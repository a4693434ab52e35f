//! The state of the page: the reader's work, the engine's last view, and the pending requests.
//!
//! [`State::update`] is the reducer. It uses only a [`Browser`] and its storage, and returns what
//! else is to be done as [`Effect`]s, so its tests need no page.
//!
//! The reader's [`Work`] is what the browser saves for one challenge. An *author* is a reader who
//! is writing a challenge file, and runs it in the playground to try it out.

mod announcement;
mod editing;
mod intro;
mod opening;
mod playback;
mod queue;
mod saving;
mod signals;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use playback::{Playback, Position};
pub(crate) use queue::Engine;
pub(crate) use signals::Signal;

use crate::PlaygroundProps;
use crate::storage::{Record, Storage};
use crate::target::{PREVIEW, Target};
use crate::text::Text;
use crate::work::Work;
use announcement::News;
use editing::Replacement;
use queue::{Queue, TIMEOUT};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_protocol::{
    Change, Completions, FILE_BYTES, INTRO, Input, Listing, Progress, Request, Shared, Task, View,
};

/// The name of an author's challenge file in the editor.
pub(crate) const SOURCE: &str = "challenge.yaml";

/// How long the engine may take before the reader suspects that it is stuck, in milliseconds.
const PATIENCE: u32 = 2_000;

/// The pane that a narrow screen shows above the prompt.
#[derive(Clone, Copy, Debug, Default, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Pane {
    #[default]
    Task,
    Editor,
    Terminal,
}

/// A panel that a button opens.
#[derive(Clone, Copy, PartialEq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Panel {
    Course,
    Reset,
    CopyLink,
    /// The panel that shares a link to the unsolved challenge.
    Share,
}

/// Where the reader can type.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Field {
    Prompt,
    Editor,
}

/// The state of the user interface, such as the open panel and file. Each challenge starts with the
/// default.
#[derive(Clone, Default)]
pub(crate) struct Screen {
    pub(crate) panel: Option<Panel>,
    pub(crate) pane: Pane,
    /// Whether the reader has expanded the editor, which otherwise shows only its tabs on a wide
    /// screen.
    pub(crate) is_unfolded: bool,
    /// The file that was chosen for the editor, if any.
    pub(crate) file: Option<String>,
    /// What the last [`Action::Replace`] of each file has done, by the file's name.
    replacements: BTreeMap<String, Replacement>,
    /// The commands that are suggested above the prompt, for the object that the reader has clicked
    /// in the picture.
    pub(crate) offers: Rc<[String]>,
    /// The field that should get the keyboard focus. It is cleared once the field has the focus.
    pub(crate) focus: Option<Field>,
    /// What a screen reader is to be told.
    news: News,
}

#[derive(Clone)]
pub(crate) struct State {
    pub(crate) props: PlaygroundProps,
    pub(crate) target: Target,
    /// Where `work` is saved.
    pub(crate) record: Record,
    pub(crate) work: Work,
    pub(crate) queue: Queue,
    pub(crate) screen: Screen,
    pub(crate) playback: Playback,
    /// The number of times that a frame has started to play.
    started_frames: usize,
    /// Whether the engine has opened `target`. Until then, `task`, `view`, `steps` and `files` are
    /// empty.
    pub(crate) is_open: bool,
    pub(crate) task: Rc<Task>,
    pub(crate) view: Rc<View>,
    /// The encoded inputs that lead to the view.
    pub(crate) steps: Rc<str>,
    /// The digest of their result.
    pub(crate) digest: Rc<str>,
    pub(crate) files: BTreeMap<String, Rc<str>>,
    /// The last line that was sent for Tab completion, and its candidates.
    pub(crate) completions: Rc<Completions>,
    /// If the last check of a file has found an error, the request for that check and the error
    /// message.
    pub(crate) problem: Option<(Request, String)>,
    /// The parts of the link that the Share or CopyLink panel shows, once the engine has returned
    /// them.
    pub(crate) shared: Option<Rc<Shared>>,
    /// Why the last request has failed.
    pub(crate) error: Option<String>,
    /// Why the engine is unavailable.
    pub(crate) load_error: Option<String>,
    /// What the reader should know about their saved work. It stays until the next change.
    pub(crate) notice: Option<String>,
    /// Whether the browser has stored all work, of every challenge.
    pub(crate) is_saved: bool,
    /// Whether the challenge has other records than the open one.
    pub(crate) has_other_records: bool,
    /// Whether the last replay only follows another tab or embed.
    is_following: bool,
    /// How many requests of this session [`State::answer_intro`] has answered for the engine.
    intro_position: usize,
}

#[derive(Clone)]
pub(crate) enum Action {
    Open(PlaygroundProps),
    /// Opens the challenge with this permalink.
    Choose(Rc<str>),
    /// Starts the author's edited challenge file from the beginning.
    Preview,
    /// Opens the saved work again, if another tab or embed has changed it.
    Refresh,
    /// Adds the work in this exported file.
    Import(String),
    /// Shows an error.
    Report(Text),
    /// The page is being unloaded. If the challenge has been opening for too long, this records
    /// where the replay is stuck, so that the next visit stops before that point.
    Leave,
    /// The page is shown, perhaps again after Back. WebKit cancels the start of an engine while a
    /// page is being left, so one that has failed is started again.
    Return,
    /// Replays all of the saved work: after a failure, or to apply the texts that the author has
    /// edited.
    Restart,
    Change(Change),
    /// Runs a command that the task quotes.
    RunQuoted(String),
    /// Sends a request that leaves the session as it is.
    Ask(Request),
    Engine(Signal),
    UseHint,

    /// Plays the last change again.
    Replay,
    /// The [timer](State::frame_timer) with this ID has expired. A timer is canceled only after a
    /// render, so it can expire when its frame is no longer playing.
    FrameExpired(usize),
    /// Skips to the current state, unless playback is paused at a frame.
    SkipPlayback,
    /// Pauses playback at the frame with this index, until the next input.
    HoldFrame(usize),
    HoldPreviousFrame,
    HoldNextFrame,
    ShowPresent,

    /// The text at the prompt has changed.
    Type(String),
    /// Puts a command at the prompt.
    Fill(String),
    /// The live prompt has received the text that was typed into the prerendered prompt.
    TakeOver(String),
    /// The text of this file has changed in the editor.
    Edit {
        name: String,
        text: String,
    },
    /// Replaces the text of this file, and shows it.
    Replace {
        name: String,
        text: String,
    },
    /// The author has edited a text such as the title in the form. `path` is the sequence of YAML
    /// keys that leads to that text in the challenge file.
    Describe {
        path: &'static [&'static str],
        text: String,
    },

    /// Focuses the prompt, unless that would open an on-screen keyboard over the task.
    FocusPrompt,
    /// The field in [`Screen::focus`] has received the focus.
    Focused,
    OpenFile(String),
    FoldEditor,
    Offer(Vec<String>),
    Show(Pane),
    /// Opens a panel, or closes it if it is open.
    Toggle(Panel),
}

impl Action {
    pub(crate) fn input(input: Input) -> Action {
        Action::Change(Change::Input(input))
    }

    /// Returns whether the reader types, or operates something that applies to the present.
    fn leaves_held_frame(&self) -> bool {
        matches!(
            self,
            Action::Change(_)
                | Action::Type(_)
                | Action::Fill(_)
                | Action::Edit { .. }
                | Action::Replace { .. }
                | Action::Describe { .. }
                | Action::Offer(_)
                | Action::Toggle(_)
        )
    }
}

/// A side effect, which the reducer returns and the store carries out.
#[derive(Debug, PartialEq)]
pub(crate) enum Effect {
    /// Goes to this permalink, and then dispatches [`Action::Open`] for it.
    Navigate(Rc<str>),
    /// Replaces the engine's worker, and answers with [`Action::Engine`].
    StartEngine,
    StopEngine,
    /// Sends a request to the worker, and answers with [`Action::Engine`].
    Send(Request),
}

/// What the reducer needs to know of its surroundings.
pub(crate) trait Browser {
    fn storage(&self) -> &Storage;
    /// Without one, focusing a field opens a keyboard on the screen.
    fn has_mouse(&self) -> bool;
    fn prefers_reduced_motion(&self) -> bool;
}

/// The surroundings of one action, and its effects so far.
struct Context<'a> {
    browser: &'a dyn Browser,
    storage: &'a Storage,
    effects: Vec<Effect>,
}

impl State {
    /// Returns the state before [`Action::Open`].
    pub(crate) fn new(props: &PlaygroundProps) -> State {
        State {
            props: props.clone(),
            target: Target::default(),
            record: Record::default(),
            work: Work::default(),
            queue: Queue::default(),
            screen: Screen::default(),
            playback: Playback::default(),
            started_frames: 0,
            is_open: false,
            task: Rc::default(),
            view: Rc::default(),
            steps: Rc::default(),
            digest: Rc::default(),
            files: BTreeMap::new(),
            completions: Rc::default(),
            problem: None,
            shared: None,
            error: None,
            load_error: None,
            notice: None,
            is_saved: true,
            has_other_records: false,
            is_following: false,
            intro_position: 0,
        }
    }

    /// Applies an action, and returns its effects in the order in which to carry them out.
    pub(crate) fn update(&mut self, action: Action, browser: &dyn Browser) -> Vec<Effect> {
        let (storage, effects) = (browser.storage(), Vec::new());
        let mut context = Context {
            browser,
            storage,
            effects,
        };
        self.apply(action, &mut context);
        self.answer_intro(&mut context);
        self.is_saved = storage.flush();
        context.effects.extend(self.queue.advance());
        context.effects
    }

    fn apply(&mut self, action: Action, cx: &mut Context<'_>) {
        if self.playback.is_held() && action.leaves_held_frame() {
            self.end_playback();
        }
        match action {
            Action::Open(props) => self.open(props, cx),
            Action::Choose(link) => self.choose(link, cx),
            Action::Preview => self.preview(cx),
            Action::Refresh => self.refresh(cx),
            Action::Import(file) => self.import(&file, cx),
            Action::Report(error) => {
                self.notice = None;
                self.report(error);
            }
            Action::Leave
                if self.queue.is_opening() && self.queue.stage_elapsed >= self.open_timeout() =>
            {
                self.recover(Text::Interrupted, cx);
            }
            Action::Return if self.load_error.is_some() => self.restart(cx),
            Action::Leave | Action::Return => {}
            Action::Restart => self.restart(cx),
            Action::Change(change) => self.change(change, cx),
            Action::RunQuoted(line) => self.run_quoted(line, cx),
            Action::Ask(request) => self.queue.push(request),
            Action::Engine(signal) => self.receive(signal, cx),
            Action::UseHint => self.use_hint(cx),

            Action::Replay => self.go_to(Some(0), Position::Playing),
            Action::FrameExpired(timer) if self.frame_timer() != Some(timer) => {}
            Action::FrameExpired(_) => self.go_to(self.playback.next_index(), Position::Playing),
            Action::HoldFrame(index) => self.go_to(Some(index), Position::Held),
            Action::HoldPreviousFrame => self.go_to(self.playback.previous_index(), Position::Held),
            Action::HoldNextFrame => self.go_to(self.playback.next_index(), Position::Held),
            Action::SkipPlayback if self.playback.is_held() => {}
            Action::SkipPlayback | Action::ShowPresent => self.end_playback(),

            Action::Type(line) => self.type_line(line, cx),
            Action::Fill(line) => self.fill(line, cx),
            Action::TakeOver(line) => {
                self.work.fill_line(line);
                self.save(cx);
            }
            Action::Edit { name, text } => self.edit(&name, &text, cx),
            Action::Replace { name, text } => self.replace(name, &text, cx),
            Action::Describe { path, text } => self.describe(path, &text, cx),

            Action::FocusPrompt => self.focus_with_mouse(Field::Prompt, cx),
            Action::Focused => self.screen.focus = None,
            Action::OpenFile(name) => {
                self.show_file(name);
                self.focus_with_mouse(Field::Editor, cx);
            }
            Action::FoldEditor => {
                (self.screen.is_unfolded, self.screen.pane) = (false, Pane::Task);
                self.focus_with_mouse(Field::Prompt, cx);
            }
            Action::Offer(commands) => self.screen.offers = commands.into(),
            Action::Show(pane) => self.show_pane(pane),
            Action::Toggle(panel) => self.toggle(panel),
        }
    }

    fn report(&mut self, error: Text) {
        self.error = Some(self.text(error).into());
    }

    fn change(&mut self, change: Change, cx: &mut Context<'_>) {
        self.notice = None;
        match &change {
            // The reader has pressed it twice, and must not also stop the replay of their work.
            Change::Input(Input::Interrupt)
                if self.queue.is_recovering && self.queue.elapsed < PATIENCE =>
            {
                return;
            }
            Change::Input(Input::Run(line)) => {
                self.work.remember(line);
                self.save(cx);
            }
            _ => {}
        }
        (self.screen.panel, self.error) = (None, None);
        self.queue.push(Request::Change(change));
    }

    fn run_quoted(&mut self, line: String, cx: &mut Context<'_>) {
        if self.is_step_taken() {
            self.end_playback();
        } else if self.view.is_occupied {
            // Only the reader knows whether it is meant for the program that has the terminal.
            self.apply(Action::Fill(line), cx);
        } else {
            self.apply(Action::input(Input::Run(line)), cx);
        }
        self.focus_with_mouse(Field::Prompt, cx);
    }

    fn use_hint(&mut self, cx: &mut Context<'_>) {
        self.work.used_hints |= !self.view.progress.is_solved();
        self.save(cx);
    }

    /// Plays or holds the frame with this index. If there is no such frame, shows the present.
    fn go_to(&mut self, index: Option<usize>, position: fn(usize) -> Position) {
        match index.filter(|index| *index < self.playback.frames.len()) {
            Some(index) => self.playback.position = position(index),
            None => self.end_playback(),
        }
        self.started_frames += usize::from(self.playback.is_playing());
    }

    /// Shows the current state, and what it means for the task.
    fn end_playback(&mut self) {
        self.playback.position = Position::Present;
        let Some(before) = self.playback.earlier_progress.take() else {
            return;
        };
        let after = &self.view.progress;
        if after.is_solved() && !before.is_solved() || after.loss.is_some() && before.loss.is_none()
        {
            self.screen.pane = Pane::Task;
        }
    }

    fn type_line(&mut self, line: String, cx: &mut Context<'_>) {
        if !line.is_empty() {
            self.queue.push(Request::Complete(line.clone()));
        }
        self.work.line = line;
        (self.screen.panel, self.screen.offers) = (None, Rc::default());
        self.save(cx);
    }

    fn fill(&mut self, line: String, cx: &mut Context<'_>) {
        self.work.fill_line(line.clone());
        self.type_line(line, cx);
        self.focus_with_mouse(Field::Prompt, cx);
    }

    fn focus_with_mouse(&mut self, field: Field, cx: &Context<'_>) {
        self.screen.focus = cx.browser.has_mouse().then_some(field);
    }

    fn show_file(&mut self, name: String) {
        self.screen.file = Some(name);
        self.show_pane(Pane::Editor);
    }

    fn show_pane(&mut self, pane: Pane) {
        self.screen.pane = pane;
        self.screen.is_unfolded |= pane == Pane::Editor;
    }

    fn toggle(&mut self, panel: Panel) {
        self.screen.panel = (self.screen.panel != Some(panel)).then_some(panel);
        self.shared = None;
        if matches!(self.screen.panel, Some(Panel::CopyLink | Panel::Share)) {
            let with_steps = panel == Panel::CopyLink && !self.is_preview();
            self.queue.push(Request::Share { with_steps });
        }
    }
}

/// Queries for the components.
impl State {
    pub(crate) fn text(&self, text: Text) -> &'static str {
        text.text(self.props.lang)
    }

    /// Returns the progress to show. While a change is played for the first time, this is still the
    /// progress from before the change.
    pub(crate) fn progress(&self) -> &Progress {
        (self.playback.earlier_progress.as_ref()).unwrap_or(&self.view.progress)
    }

    /// Returns the ID of the timer that ends the frame that is playing, if one is.
    pub(crate) fn frame_timer(&self) -> Option<usize> {
        self.playback.is_playing().then_some(self.started_frames)
    }

    /// Returns the instruction of the first check that fails, if it has one.
    pub(crate) fn instruction(&self) -> Option<&str> {
        let progress = Some(self.progress()).filter(|progress| !progress.is_over())?;
        self.task
            .checks
            .get(progress.completed_steps())?
            .instruction
            .as_deref()
    }

    /// Returns whether the current step of a guided challenge may be out of date, because an input
    /// is still queued or running, or its frames are still playing. That input may have completed
    /// the step, so the step's command must not be run or suggested again.
    pub(crate) fn is_step_taken(&self) -> bool {
        self.task.is_guided && (self.playback.delays_progress() || self.queue.has_input())
    }

    /// Returns whether a wide screen shows more of the editor than the names of its files.
    pub(crate) fn is_editor_open(&self) -> bool {
        self.screen.is_unfolded || self.view.edited_file.is_some()
    }

    /// Returns how long the challenge may take to open before it counts as stuck, in milliseconds.
    /// Until then, the prerendered screen stays. After that, the reader needs the Stop button.
    ///
    /// A challenge or commands from a link, a host page or an author may never finish, so they get
    /// a short timeout. A built-in challenge and the reader's saved commands have finished before,
    /// so they get a long one.
    pub(crate) fn open_timeout(&self) -> u32 {
        let is_built_in = !self.target.is_embedded && !self.is_preview();
        if is_built_in && self.target.is_own() {
            TIMEOUT
        } else {
            PATIENCE
        }
    }

    /// Returns whether the reader cannot begin until the engine has been downloaded.
    pub(crate) fn awaits_download(&self) -> bool {
        let is_prerendered = self.queue.engine == Engine::Absent;
        !self.is_intro()
            && (is_prerendered || self.queue.engine == Engine::Loading && !self.is_open)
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

    /// Returns this challenge's entry in the list of built-in challenges, or `None` if it is not
    /// built in.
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

    /// If an author has just solved their own challenge, returns the request that writes their
    /// inputs into the challenge file as its solution.
    pub(crate) fn record_request(&self) -> Option<Request> {
        let source = self.work.source.as_ref()?;
        (self.view.progress.is_solved() && self.view.input_count > 0)
            .then(|| Request::RecordSolution(source.edited.clone()))
    }
}
