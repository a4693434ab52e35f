//! The figures of the lesson. Each is the same demo, with its own initial state and controls.

use super::demo::{NODE_A, NODE_B, UserAction};
use strum::VariantArray;
use tsunagu_model::names::NodeId;
use tsunagu_model::variants;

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
    /// The demo from the book chapter "CSI and volumes", with every control and setting.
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

    /// Returns the node on which an action's button is drawn, or `None` if the button is below the
    /// picture.
    #[must_use]
    pub fn button_node(self, action: UserAction) -> Option<NodeId> {
        use UserAction::{Attach, Mount, StartPod, StopPods};
        match action {
            // One button acts on both clusters.
            _ if self == Scene::Zones => None,
            Attach(node) | Mount(node) | StartPod(node) | StopPods(node) => Some(node),
            _ => None,
        }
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
