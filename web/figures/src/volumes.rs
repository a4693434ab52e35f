//! The `volumes` lesson: one PVC, its volume, and two nodes that compete for it.
//!
//! All its figures share one component. A [`Scene`] selects the initial state and the controls.

mod controls;
mod discoveries;
mod motion;
mod picture;
mod services;
mod settings;
#[cfg(test)]
mod tests;

pub(crate) use picture::orders;

use crate::figure::motion::{Cue, with_feedback_last};
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use picture::Picture;
use settings::SettingsPanel;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::volumes::text::{self as messages, Discovery, Title};
use tsunagu_lessons::volumes::{Scene, Session, Setting, UserAction};
use tsunagu_model::names::Name;
use tsunagu_ui::components::{Tools, VerdictProps};
use yew::prelude::*;

macro_rules! scene {
    ($name:ident) => {
        figure!(
            Scene::$name.slug(),
            Title::$name,
            Session::opening(Scene::$name)
        )
    };
}

/// The demo from the book chapter "CSI and volumes", with every control.
pub const FIGURE: Figure = scene!(Full);
/// A PVC gets the kind of disk that its StorageClass asks for.
pub const PROVISION: Figure = scene!(Provision);
/// The two services of a CSI driver attach the volume, and then mount it.
pub const ATTACH_MOUNT: Figure = scene!(AttachMount);
/// A second pod shares the volume, and a second node is rejected.
pub const SHARING: Figure = scene!(Sharing);
/// The volume moves to another node, safely or by force.
pub const MOVING: Figure = scene!(Moving);
/// The two binding modes, side by side.
pub const ZONES: Figure = scene!(Zones);

/// A click on one of the figure's controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Click {
    /// Performs an action.
    Do(UserAction),
    /// Changes a setting, which restarts the figure with a new PVC.
    Choose(Setting),
}

impl State for Session {
    type Click = Click;
    type Discovery = Discovery;

    const TOOLS: Tools = Tools::WithoutRedo;

    fn is_small(&self) -> bool {
        self.scene() != Scene::Full
    }

    fn in_chapter_words(&self) -> Option<Session> {
        Some(Session::in_chapter_words(self.clone()))
    }

    fn permalink(&self) -> String {
        Session::permalink(self)
    }

    fn restore(&self, body: &str) -> Result<Session, LinkError> {
        Session::parse_permalink(self.scene(), body)
    }

    /// Restarts the scene but keeps the settings, as the demo in the book chapter does.
    fn reset(&self, _opening: &Session) -> Session {
        Session::replay(self.scene(), self.cluster().settings, [])
    }

    fn apply(&mut self, click: Click) {
        match click {
            Click::Do(action) => Session::apply(self, action),
            Click::Choose(setting) => self.choose(setting),
        }
    }

    fn outcome(&self) -> &'static str {
        Session::outcome(self)
    }

    fn discoveries(&self) -> Vec<Discovery> {
        discoveries::of(self.scene()).to_vec()
    }

    fn shows(&self, discovery: Discovery) -> bool {
        discoveries::is_made_or_skipped(self.cluster(), discovery)
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        discoveries::hint(self, discovery, lang)
    }

    fn restart_hint(&self, discovery: Discovery, lang: Lang) -> Hint<Click> {
        discoveries::restart_hint(self.cluster(), discovery, lang)
    }

    fn dropped(&self, _pod: &str, node: &str) -> Option<Click> {
        let world = self.cluster().history.now();
        let node = world.node_named(&Name::new_unchecked(node)).ok()?;
        Some(Click::Do(UserAction::StartPod(node)))
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        let cues = self.clusters().iter().flat_map(motion::cues).collect();
        // Delay the verdict only if the file is corrupted, so that the animation shows the
        // corruption first.
        if orders(self.cluster()).is_damaged() {
            with_feedback_last(cues)
        } else {
            cues
        }
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (scene, lang) = (self.scene(), context.lang);
        let volume = self.cluster().volume();
        let zone = volume.and_then(|volume| volume.zone.as_ref());
        View {
            class: classes!(
                "volumes",
                (scene != Scene::Full).then_some("small"),
                scene.has_services().then_some("with-services")
            ),
            data: vec![
                (
                    "data-provisioned",
                    Some(volume.is_some().to_string().into()),
                ),
                ("data-volume-zone", zone.map(|zone| zone.to_string().into())),
            ],
            body: html! {
                <>
                    { Picture { session: self, context }.render() }
                    if scene == Scene::Full {
                        <SettingsPanel
                            {lang}
                            settings={self.cluster().settings}
                            next={context.next.filter(|next| matches!(next, Click::Choose(_)))}
                            onclick={&context.on_click}
                        />
                    }
                </>
            },
            verdicts: verdicts(self, lang),
            takeaway: messages::takeaway(self.cluster(), lang),
            ..View::default()
        }
    }
}

/// Returns, for each cluster, the text that explains the result of the last click.
fn verdicts(session: &Session, lang: Lang) -> Vec<VerdictProps> {
    let verdicts = session.clusters().iter().map(|cluster| {
        verdict_props(
            messages::verdict(cluster, lang),
            cluster.rejection().is_some(),
        )
    });
    verdicts.collect()
}
