//! The state of the playground, and its permalink `v1.playground.START~STEPS`. `START` is the name
//! of a built-in challenge, the permalink of a lesson, or a hash of an author's own challenge.

use crate::text::Text;
use crate::{PlaygroundProps, picture};
use js_sys::Date;
use std::rc::Rc;
use tsunagu_figures::figure::motion::Cue;
use tsunagu_figures::terminal;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::checksum;
use tsunagu_playground::{CHALLENGES, Challenge, Input, Session, Terminal};
use yew::Reducible;

const PREFIX: &str = "v1.playground.";
/// How long a link may take to replay, in milliseconds.
const REPLAY_TIMEOUT: f64 = 5_000.0;

#[derive(Clone)]
pub(crate) struct State {
    /// The `START` of the permalink.
    pub(crate) name: String,
    pub(crate) session: Rc<Session>,
    /// Why the link or the challenge could not be opened.
    pub(crate) error: Option<String>,
    /// The motion for the last action.
    pub(crate) cues: Rc<[Cue]>,
}

pub(crate) enum Action {
    Open(PlaygroundProps),
    Input(Input),
    Seek(usize),
    Undo,
    Redo,
}

impl State {
    /// Opens the challenge and the link. If that fails, shows the error over what can be opened.
    pub(crate) fn open(props: &PlaygroundProps) -> State {
        let PlaygroundProps {
            challenge, lang, ..
        } = props;
        State::try_open(challenge, &props.state, *lang).unwrap_or_else(|error| {
            let state =
                State::try_open(challenge, "", *lang).or_else(|_| State::try_open("", "", *lang));
            State {
                error: Some(error),
                ..state.expect("the example starts")
            }
        })
    }

    fn try_open(challenge: &str, link: &str, lang: Lang) -> Result<State, String> {
        let link = link.strip_prefix(PREFIX).unwrap_or(link);
        let (linked, steps) = link.split_once('~').unwrap_or((link, ""));
        let mut name = [challenge, linked]
            .into_iter()
            .find(|it| !it.is_empty())
            .unwrap_or(CHALLENGES[0].0)
            .to_owned();
        let invalid = Text::InvalidLink.text(lang);
        let mut session = if let Some((_, source)) = CHALLENGES.iter().find(|it| it.0 == name) {
            Session::start(source, lang)?
        } else if challenge.is_empty() {
            let (world, history) = terminal::storage_cluster(linked).ok_or(invalid)?;
            Session::new(
                Challenge::parse(include_str!("lesson.yaml"))?,
                Terminal::import(world, history, lang),
            )
        } else {
            name = checksum(challenge);
            Session::start(challenge, lang)?
        };
        // A link with another start belongs to another playground on the same page.
        if name == linked && !steps.is_empty() {
            let deadline = Date::now() + REPLAY_TIMEOUT;
            session = session
                .replay(steps, || Date::now() > deadline)
                .ok_or(invalid)?;
        }
        Ok(State {
            name,
            session: Rc::new(session),
            error: None,
            cues: Rc::default(),
        })
    }

    pub(crate) fn permalink(&self) -> String {
        match self.session.position() {
            (0, _) => format!("{PREFIX}{}", self.name),
            _ => format!("{PREFIX}{}~{}", self.name, self.session.encode()),
        }
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<State>, action: Action) -> Rc<State> {
        let mut session = Session::clone(&self.session);
        match action {
            Action::Open(props) => return Rc::new(State::open(&props)),
            Action::Input(input) => session.push(input),
            Action::Seek(position) => session.seek(position),
            Action::Undo => session.undo(),
            Action::Redo => session.redo(),
        }
        let cues = picture::cues(
            self.session.terminal().cluster(),
            session.terminal().cluster(),
        );
        Rc::new(State {
            name: self.name.clone(),
            session: Rc::new(session),
            error: None,
            cues,
        })
    }
}
