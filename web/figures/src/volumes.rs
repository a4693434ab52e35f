//! The `volumes` lesson: one PVC, its volume, and two nodes that compete for it.
//!
//! Its six figures are one component. A [`Scene`] selects the start and the controls.

mod discoveries;
mod log;
mod motion;
mod picture;
mod settings;
#[cfg(test)]
mod tests;
mod verdict;

pub(crate) use picture::orders;

use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure};
use log::EventLog;
use picture::Picture;
use settings::SettingsPanel;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::volumes::text::{self as messages, Question, Title};
use tsunagu_lessons::volumes::{Scene, Session, Settings, UserAction};
use tsunagu_model::names::Name;
use yew::prelude::*;

macro_rules! scene {
    ($name:ident) => {
        figure!(
            Scene::$name.slug(),
            Title::$name,
            Volumes::new(Session::opening(Scene::$name))
        )
    };
}

/// The chapter's demo, with every control.
pub const FIGURE: Figure = scene!(Full);
/// A PVC gets a volume.
pub const PROVISION: Figure = scene!(Provision);
/// The volume is attached, and then mounted.
pub const ATTACH_MOUNT: Figure = scene!(AttachMount);
/// A second pod shares the volume, and a second node is rejected.
pub const SHARING: Figure = scene!(Sharing);
/// The volume moves to another node, safely or by force.
pub const MOVING: Figure = scene!(Moving);
/// The two binding modes, side by side.
pub const ZONES: Figure = scene!(Zones);

/// A click on one of the figure's controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Click {
    /// Performs an action.
    Do(UserAction),
    /// Replays the same actions under other settings.
    Choose(Settings),
}

/// The state of a figure.
#[derive(Clone)]
struct Volumes {
    session: Rc<Session>,
    /// The state before the last click, if that changed a setting.
    before_change: Option<Rc<Session>>,
}

impl Volumes {
    fn new(session: Session) -> Volumes {
        Volumes {
            session: Rc::new(session),
            before_change: None,
        }
    }
}

impl State for Volumes {
    type Click = Click;
    type Discovery = Question;

    fn is_small(&self) -> bool {
        self.session.scene() != Scene::Full
    }

    fn permalink(&self) -> String {
        self.session.permalink()
    }

    fn restore(&self, body: &str) -> Result<Volumes, LinkError> {
        Session::parse_permalink(self.session.scene(), body).map(Volumes::new)
    }

    fn apply(&mut self, click: Click) {
        self.before_change = match click {
            Click::Do(action) => {
                Rc::make_mut(&mut self.session).apply(action);
                None
            }
            Click::Choose(settings) => {
                let actions = self.session.actions().iter().copied();
                let replayed = Session::replay(self.session.scene(), settings, actions);
                Some(std::mem::replace(&mut self.session, Rc::new(replayed)))
            }
        };
    }

    fn outcome(&self) -> &'static str {
        self.session.outcome()
    }

    fn discoveries(&self) -> Vec<Question> {
        discoveries::of(self.session.scene()).to_vec()
    }

    fn shows(&self, question: Question) -> bool {
        let was_refused = |it: &Session| discoveries::answers(it.cluster(), Question::WrongZone);
        // WaitForFirstConsumer makes its point only as a contrast.
        discoveries::answers(self.session.cluster(), question)
            && (question != Question::RightZone
                || self.before_change.as_deref().is_some_and(was_refused))
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        discoveries::to_ask(self.session.cluster(), question).text(lang)
    }

    fn hint(&self, question: Question, lang: Lang) -> Hint<Click> {
        discoveries::hint(&self.session, question, lang)
    }

    fn dropped(&self, _pod: &str, node: &str) -> Option<Click> {
        let world = self.session.cluster().history.now();
        let node = world.node_named(&Name::new_unchecked(node)).ok()?;
        Some(Click::Do(UserAction::StartPod(node)))
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        self.session
            .clusters()
            .iter()
            .flat_map(motion::cues)
            .collect()
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (session, lang) = (&self.session, context.lang);
        let scene = session.scene();
        let volume = session.cluster().volume();
        let zone = volume.and_then(|volume| volume.zone.as_ref());
        View {
            class: classes!("volumes", (scene != Scene::Full).then_some("small")),
            data: vec![
                (
                    "data-provisioned",
                    Some(volume.is_some().to_string().into()),
                ),
                ("data-volume-zone", zone.map(|zone| zone.to_string().into())),
            ],
            body: html! {
                <>
                    if scene == Scene::Full {
                        <SettingsPanel
                            {lang}
                            settings={session.cluster().settings}
                            next={context.next.filter(|next| matches!(next, Click::Choose(_)))}
                            onclick={&context.on_click}
                        />
                    }
                    { Picture { session, context }.render() }
                </>
            },
            verdict: verdict::view(session, self.before_change.as_deref(), lang),
            takeaway: messages::takeaway(scene, lang),
            footer: html! {
                if scene == Scene::Full {
                    <EventLog {lang} session={session.clone()} />
                }
            },
            evidence: None,
        }
    }
}
