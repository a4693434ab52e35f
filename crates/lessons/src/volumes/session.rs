//! The reader's actions in one figure, and the clusters that result from them.

use super::cluster::{Change, Cluster};
use super::demo::{Setting, Settings, UserAction};
use super::scene::Scene;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use tsunagu_model::Step;
use tsunagu_model::volume::VolumeBindingMode;

/// The state of one figure: the reader's actions, and the clusters that result from them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    actions: Vec<UserAction>,
    clusters: Vec<Cluster>,
}

impl Session {
    /// Returns the state of a scene before the reader's first action.
    #[must_use]
    pub fn opening(scene: Scene) -> Session {
        Session::replay(scene, Settings::default(), [])
    }

    /// Returns the state of a scene after these actions. [`Scene::Zones`] ignores the zones and the
    /// binding mode in `settings`, because it always compares both binding modes in two zones.
    #[must_use]
    pub fn replay(
        scene: Scene,
        settings: Settings,
        actions: impl IntoIterator<Item = UserAction>,
    ) -> Session {
        let cluster = |settings| Cluster::new(scene, settings);
        let zonal = |binding| {
            cluster(Settings {
                zones: true,
                binding,
                ..settings
            })
        };
        let mut session = Session {
            actions: Vec::new(),
            clusters: match scene {
                Scene::Zones => VolumeBindingMode::ALL.map(zonal).into(),
                _ => [cluster(settings)].into(),
            },
        };
        for action in actions {
            session.apply(action);
        }
        session
    }

    /// Performs an action in every cluster.
    pub fn apply(&mut self, action: UserAction) {
        self.actions.push(action);
        for cluster in &mut self.clusters {
            cluster.apply(action);
        }
    }

    /// Changes a setting, and restarts with a new PVC, as the demo in the book chapter does.
    pub fn choose(&mut self, setting: Setting) {
        *self = Session::replay(self.scene(), self.cluster().settings.with(setting), []);
        for cluster in &mut self.clusters {
            cluster.last_change = Some(Change::Setting(setting));
        }
    }

    /// Returns the scene.
    #[must_use]
    pub fn scene(&self) -> Scene {
        self.cluster().scene
    }

    /// Returns the reader's actions, in order.
    #[must_use]
    pub fn actions(&self) -> &[UserAction] {
        &self.actions
    }

    /// Returns the clusters: two for [`Scene::Zones`], and otherwise one.
    #[must_use]
    pub fn clusters(&self) -> &[Cluster] {
        &self.clusters
    }

    /// Returns the first cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.clusters[0]
    }

    /// Returns `ok`, the slug of the rule that rejected the last step in the first cluster, or
    /// `unmount-unconfirmed` if the last action did not reach its node.
    #[must_use]
    pub fn outcome(&self) -> &'static str {
        let cluster = self.cluster();
        if cluster.has_just_gone_unanswered() {
            return "unmount-unconfirmed";
        }
        cluster.last_steps().last().map_or("ok", Step::slug)
    }

    /// Returns the same state, with its Japanese text in the words of the book chapter.
    /// [`Scene::Full`] always has those words.
    #[must_use]
    pub fn in_chapter_words(mut self) -> Session {
        for cluster in &mut self.clusters {
            cluster.has_chapter_words = true;
        }
        self
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(
            self.scene().slug(),
            &(self.cluster().settings, &self.actions),
        )
    }

    /// Decodes the body of a link to a scene.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or needs a control or a setting that
    /// the scene lacks.
    pub fn parse_permalink(scene: Scene, body: &str) -> Result<Session, LinkError> {
        let (settings, actions): (Settings, Vec<UserAction>) = permalink::read(body)?;
        let has_settings = match scene {
            Scene::Full => settings.reclaim == Settings::default().reclaim,
            _ => settings == Session::opening(scene).cluster().settings,
        };
        if !has_settings || !actions.iter().all(|it| scene.controls().contains(it)) {
            return Err(LinkError::InvalidState);
        }
        Ok(Session::replay(scene, settings, actions))
    }
}
