//! The figures of the lesson. Each is the same demo, with its own initial state and controls.

use super::cluster::Cluster;
use super::demo::{NODE_A, NODE_B, Settings, UserAction};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use strum::VariantArray;
use tsunagu_model::volume::VolumeBindingMode;
use tsunagu_model::{Step, variants};

/// A figure of the lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Scene {
    /// A PVC gets a volume.
    Provision,
    /// The volume is attached, and then mounted.
    AttachMount,
    /// A second pod shares the volume, and a second node is rejected.
    Sharing,
    /// The volume moves to another node, safely or by force.
    Moving,
    /// The same actions in two clusters, one for each binding mode. node-a is full, so a pod can
    /// only be scheduled on node-b.
    Zones,
    /// The chapter's demo, with every control and setting.
    Full,
}

impl Scene {
    /// All scenes, in reading order.
    pub const ALL: [Scene; 6] = variants();

    /// Returns the figure's name in permalinks.
    #[must_use]
    pub const fn slug(self) -> &'static str {
        match self {
            Scene::Provision => "provision",
            Scene::AttachMount => "attach-mount",
            Scene::Sharing => "sharing",
            Scene::Moving => "moving",
            Scene::Zones => "zones",
            Scene::Full => "volumes",
        }
    }

    /// Returns the scene with this slug.
    #[must_use]
    pub fn from_slug(slug: &str) -> Option<Scene> {
        Scene::ALL.into_iter().find(|scene| scene.slug() == slug)
    }

    /// Returns the actions that have a button.
    #[must_use]
    pub const fn controls(self) -> &'static [UserAction] {
        use UserAction::{
            Attach, CreateClaim, DeleteClaim, Detach, ForceDetach, Mount, StartPod, StopPods,
            UnmountAll,
        };
        match self {
            Scene::Provision => &[CreateClaim, DeleteClaim],
            Scene::AttachMount => &[Attach(NODE_A), Mount(NODE_A)],
            Scene::Sharing => &[
                StartPod(NODE_A),
                StopPods(NODE_A),
                StartPod(NODE_B),
                StopPods(NODE_B),
            ],
            Scene::Moving => &[StartPod(NODE_B), UnmountAll, Detach, ForceDetach],
            Scene::Zones => &[CreateClaim, StartPod(NODE_B)],
            Scene::Full => &[
                Attach(NODE_A),
                Attach(NODE_B),
                Mount(NODE_A),
                Mount(NODE_B),
                UnmountAll,
                Detach,
                ForceDetach,
            ],
        }
    }
}

/// A scene after the reader's actions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    scene: Scene,
    actions: Vec<UserAction>,
    clusters: Vec<Cluster>,
}

impl Session {
    /// Returns a scene before the first action.
    #[must_use]
    pub fn opening(scene: Scene) -> Session {
        Session::replay(scene, Settings::default(), [])
    }

    /// Returns a scene after these actions. [`Scene::Zones`] sets the zones and the binding modes
    /// itself.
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
            scene,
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

    /// Returns the scene.
    #[must_use]
    pub const fn scene(&self) -> Scene {
        self.scene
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

    /// Returns `ok`, or the slug of the rule that rejected the last step in the first cluster.
    #[must_use]
    pub fn outcome(&self) -> &'static str {
        self.cluster().history.last().map_or("ok", Step::slug)
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(self.scene.slug(), &(self.cluster().settings, &self.actions))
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
