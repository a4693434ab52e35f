//! The figures of the lesson. Each is the same demo, with its own initial state and controls.

use super::demo::{Class, NODE_A, NODE_B, UserAction};
use strum::VariantArray;
use tsunagu_model::names::NodeId;
use tsunagu_model::variants;

/// A figure of the lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Scene {
    /// The Controller service provisions the kind of disk that the PVC's StorageClass asks for.
    Provision,
    /// The Controller service attaches the volume, and then a Node service mounts it.
    AttachMount,
    /// A second pod shares the volume, and a second node is rejected.
    Sharing,
    /// The volume moves to another node, safely or by force. node-a can stop responding.
    Moving,
    /// The same actions in two clusters, one for each binding mode. node-a is full, so a pod can
    /// only be scheduled on node-b.
    Zones,
    /// The demo from the book chapter "CSI and volumes", with every control and setting.
    Full,
}

impl Scene {
    /// All scenes.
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

    /// Returns whether the picture has the services of the CSI driver, and their callers.
    #[must_use]
    pub const fn has_services(self) -> bool {
        matches!(self, Scene::Provision | Scene::AttachMount)
    }

    /// Returns the node on which an action's button is drawn, or `None` if the button is below the
    /// picture.
    #[must_use]
    pub fn button_node(self, action: UserAction) -> Option<NodeId> {
        use UserAction::{Attach, Mount, StartPod, StopPods, ToggleCutOff};
        match action {
            // One button acts on both clusters.
            _ if self == Scene::Zones => None,
            Attach(node) | Mount(node) | StartPod(node) | StopPods(node) => Some(node),
            ToggleCutOff => Some(NODE_A),
            _ => None,
        }
    }

    /// Returns the actions that have a control.
    #[must_use]
    pub const fn controls(self) -> &'static [UserAction] {
        use UserAction::{
            Attach, CreateClaim, DeleteClaim, Detach, ForceDetach, Mount, StartPod, StopPods,
            ToggleCutOff, UnmountAll, UseClass,
        };
        match self {
            Scene::Provision => &[
                UseClass(Class::Usual),
                UseClass(Class::Fast),
                CreateClaim,
                DeleteClaim,
            ],
            Scene::AttachMount => &[Attach(NODE_A), Attach(NODE_B), Mount(NODE_A)],
            Scene::Sharing => &[
                StartPod(NODE_A),
                StopPods(NODE_A),
                StartPod(NODE_B),
                StopPods(NODE_B),
            ],
            Scene::Moving => &[
                ToggleCutOff,
                StartPod(NODE_B),
                UnmountAll,
                Detach,
                ForceDetach,
            ],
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
