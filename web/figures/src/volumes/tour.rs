//! The guided tours: their goals, and the suggested click toward the next goal.

use super::{Click, volume_of};
use crate::figure::{Action, Tool};
use tsunagu_lessons::volumes::text::Hint;
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Session, Settings, UserAction};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, Event, Rule, VolumeBindingMode};

/// A result that a tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// The PVC has a volume.
    Provisioned,
    /// The volume is deleted with its PVC.
    Deleted,
    /// A volume cannot be mounted before it is attached.
    NotAttached,
    /// A pod mounts the volume.
    Mounted,
    /// Two pods on one node share a ReadWriteOnce volume.
    SecondPod,
    /// A ReadWriteOnce volume cannot be attached to a second node.
    SecondNode,
    /// A second pod cannot mount a ReadWriteOncePod volume.
    OnlyPod,
    /// A ReadWriteMany or ReadOnlyMany volume is attached to both nodes.
    BothNodes,
    /// A mounted volume cannot be detached.
    StillMounted,
    /// After an unmount and a detach, a pod on node-b mounts the volume.
    Moved,
    /// A force detach leaves two possible writers.
    TwoWriters,
    /// With `Immediate`, the volume is not in node-b's zone.
    WrongZone,
    /// With `WaitForFirstConsumer`, the volume is in node-b's zone.
    RightZone,
}

impl Goal {
    /// Returns the goals of a scene, in the order of its tour.
    pub(super) const fn of(scene: Scene) -> &'static [Goal] {
        match scene {
            Scene::Provision => &[Goal::Provisioned, Goal::Deleted],
            Scene::AttachMount => &[Goal::NotAttached, Goal::Mounted],
            Scene::Sharing => &[Goal::SecondPod, Goal::SecondNode],
            Scene::Moving => &[Goal::StillMounted, Goal::Moved, Goal::TwoWriters],
            Scene::Zones => &[Goal::WrongZone],
            Scene::Full => &[
                Goal::SecondPod,
                Goal::SecondNode,
                Goal::BothNodes,
                Goal::OnlyPod,
                Goal::StillMounted,
                Goal::Moved,
                Goal::TwoWriters,
                Goal::WrongZone,
                Goal::RightZone,
            ],
        }
    }

    /// Returns whether a cluster currently shows this result.
    pub(super) fn is_reached(self, cluster: &Cluster) -> bool {
        let steps = cluster.history.past();
        let mut events = cluster.history.events();
        let Some(volume) = volume_of(cluster) else {
            return self == Goal::Deleted
                && events.any(|it| matches!(it, Event::VolumeDeleted { .. }));
        };
        let rule = steps.last().and_then(|step| Some(step.rejection()?.rule()));
        let Settings { zones, binding, .. } = cluster.settings;
        let is_once = volume.mode == AccessMode::ReadWriteOnce;
        match self {
            Goal::Provisioned => true,
            Goal::Deleted => false,
            Goal::NotAttached => rule == Some(Rule::NotAttachedToNode),
            Goal::Mounted => volume.mount_count() > 0,
            Goal::SecondPod => is_once && volume.mount_count() > 1,
            Goal::SecondNode => is_once && rule == Some(Rule::AttachedElsewhere),
            Goal::OnlyPod => rule == Some(Rule::ReadWriteOncePodConflict),
            Goal::BothNodes => volume.attachments.len() > 1,
            Goal::StillMounted => rule == Some(Rule::StillMounted),
            Goal::Moved => {
                volume
                    .attachment_on(NODE_B)
                    .is_some_and(|it| !it.pods.is_empty())
                    && events.any(|event| matches!(event, Event::Detached { .. }))
            }
            Goal::TwoWriters => volume.may_have_concurrent_writers(),
            Goal::WrongZone => {
                binding == VolumeBindingMode::Immediate && rule == Some(Rule::ZoneMismatch)
            }
            Goal::RightZone => zones && volume.attachment_on(NODE_B).is_some(),
        }
    }

    fn needs_zones(self) -> bool {
        matches!(self, Goal::WrongZone | Goal::RightZone)
    }

    /// Returns the settings after the next change that this goal needs, with the hint for that
    /// change. Returns `None` if the settings already suit the goal.
    fn required_change(self, settings: Settings) -> Option<(Settings, Hint)> {
        let zones = self.needs_zones();
        if zones != settings.zones {
            let hint = if zones { Hint::TwoZones } else { Hint::OneZone };
            return Some((Settings { zones, ..settings }, hint));
        }
        let with_mode = |mode, hint| (Settings { mode, ..settings }, hint);
        let with_binding = |binding, hint| {
            (
                Settings {
                    binding,
                    ..settings
                },
                hint,
            )
        };
        let change = match self {
            Goal::OnlyPod => with_mode(AccessMode::ReadWriteOncePod, Hint::ReadWriteOncePod),
            // ReadOnlyMany also allows both nodes, so the access mode can stay.
            Goal::BothNodes if settings.mode == AccessMode::ReadOnlyMany => return None,
            Goal::BothNodes => with_mode(AccessMode::ReadWriteMany, Hint::ReadWriteMany),
            Goal::WrongZone => with_binding(VolumeBindingMode::Immediate, Hint::Immediate),
            Goal::RightZone => with_binding(
                VolumeBindingMode::WaitForFirstConsumer,
                Hint::WaitForFirstConsumer,
            ),
            _ => with_mode(AccessMode::ReadWriteOnce, Hint::ReadWriteOnce),
        };
        Some(change).filter(|(new, _)| *new != settings)
    }

    /// Returns the next action toward this goal once the settings are right, or `None` if the
    /// reader has to start over.
    fn next_action(self, cluster: &Cluster) -> Option<(UserAction, Hint)> {
        use UserAction::{
            Attach, CreateClaim, DeleteClaim, Detach, ForceDetach, Mount, UnmountAll,
        };
        let volume = volume_of(cluster);
        let attachment = volume.and_then(|volume| volume.attachments.first());
        // The node that has the volume, and whether a pod uses it there.
        let holder = attachment.map(|it| (it.node, !it.pods.is_empty()));
        // The node that the volume was force detached from, on which a pod may still be writing.
        let stale_node = volume.and_then(|volume| Some(volume.unconfirmed.first()?.node));
        let mut events = cluster.history.events();
        let was_detached = events.any(|event| matches!(event, Event::Detached { .. }));
        Some(match (self, holder, stale_node) {
            (Goal::Provisioned | Goal::Deleted, ..) if volume.is_none() => {
                (CreateClaim, Hint::CreateClaim)
            }
            (Goal::Provisioned | Goal::Deleted, ..) => (DeleteClaim, Hint::DeleteClaim),
            (Goal::WrongZone, ..) if volume.is_none() => (CreateClaim, Hint::CreateZonalClaim),
            (Goal::WrongZone | Goal::RightZone, ..) => (Attach(NODE_B), Hint::AttachInZone),
            (Goal::NotAttached, None, _) => (Mount(NODE_A), Hint::MountFirst),
            (Goal::NotAttached, ..) => return None,
            (Goal::Moved, None, _) if was_detached => (Attach(NODE_B), Hint::TakeOver),
            (Goal::Moved, Some((_, true)), _) => (UnmountAll, Hint::Unmount),
            (Goal::Moved, Some((NODE_B, _)), _) if was_detached => (Mount(NODE_B), Hint::Mount),
            (Goal::Moved, Some(_), _) => (Detach, Hint::Detach),
            (Goal::TwoWriters, None, Some(node)) => (Attach(other(node)), Hint::TakeOver),
            (Goal::TwoWriters, Some((node, _)), Some(stale)) if node != stale => {
                (Mount(node), Hint::SecondWriter)
            }
            (_, None, _) => (Attach(NODE_A), Hint::Attach),
            (Goal::SecondNode | Goal::BothNodes, Some((node, _)), _) => {
                (Attach(other(node)), Hint::SecondNode)
            }
            (_, Some((node, false)), _) => (Mount(node), Hint::Mount),
            (Goal::StillMounted, ..) => (Detach, Hint::DetachInUse),
            (Goal::TwoWriters, ..) => (ForceDetach, Hint::ForceDetach),
            (_, Some((node, true)), _) => (Mount(node), Hint::SecondPod),
        })
    }
}

/// Returns the suggested action toward one of the remaining goals, and its hint.
pub(super) fn suggest(session: &Session, goals: &[Goal]) -> Option<(Action<Click>, Hint)> {
    let (scene, cluster) = (session.scene(), session.cluster());
    let settings = cluster.settings;
    let mut goal = *goals.first()?;
    if scene == Scene::Full {
        // Prefer a goal that fits the current state, so that the tour continues the reader's own
        // experiment. The sort key lists the drawbacks of a goal, most important first.
        let was_forced = volume_of(cluster).is_some_and(|volume| !volume.unconfirmed.is_empty());
        goal = *goals.iter().min_by_key(|goal| {
            let switches_zones = goal.needs_zones() != settings.zones;
            let abandons_force_detach = was_forced && **goal != Goal::TwoWriters;
            let changes_custom_settings =
                settings != Settings::default() && goal.required_change(settings).is_some();
            (
                switches_zones,
                abandons_force_detach,
                changes_custom_settings,
            )
        })?;
        // The first attach determines the zone of a WaitForFirstConsumer volume.
        let first_node = session.actions().iter().find_map(|action| match action {
            UserAction::Attach(node) | UserAction::StartPod(node) => Some(*node),
            _ => None,
        });
        if goal.needs_zones() && first_node == Some(NODE_A) {
            return Some((Action::Tool(Tool::Reset), Hint::Reset));
        }
        if let Some((settings, hint)) = goal.required_change(settings) {
            return Some((Action::Click(Click::Choose(settings)), hint));
        }
    }

    let suggestion = goal.next_action(cluster).and_then(|(action, hint)| {
        let combined = match action {
            UserAction::Attach(node) | UserAction::Mount(node) => UserAction::StartPod(node),
            _ => action,
        };
        let control = scene
            .controls()
            .iter()
            .find(|it| [action, combined].contains(it))?;
        Some((Action::Click(Click::Do(*control)), hint))
    });
    // In this scene only node-b can start a pod, so two writers need the old pod on node-a.
    let is_dead_end = (scene, goal) == (Scene::Moving, Goal::TwoWriters)
        && volume_of(cluster).is_some_and(|volume| super::picture::pods(volume, NODE_A).is_empty());
    let suggestion = suggestion.filter(|_| !is_dead_end);
    Some(suggestion.unwrap_or((Action::Tool(Tool::Reset), Hint::Reset)))
}

fn other(node: NodeId) -> NodeId {
    if node == NODE_A { NODE_B } else { NODE_A }
}

#[cfg(test)]
mod tests {
    use super::super::Volumes;
    use super::*;
    use crate::figure::Demo;

    fn opening(scene: Scene) -> std::rc::Rc<Demo<Volumes>> {
        Demo::after(Volumes::new(Session::opening(scene)), [])
    }

    #[test]
    fn each_tour_shows_its_rejections() {
        let expected: [&[&str]; 6] = [
            &[],
            &["not-attached-here"],
            &["attached-elsewhere"],
            &["still-mounted"],
            &["zone-mismatch"],
            &[
                "attached-elsewhere",
                "single-pod-only",
                "still-mounted",
                "zone-mismatch",
            ],
        ];
        for (scene, expected) in Scene::ALL.into_iter().zip(expected) {
            let mut rejections = opening(scene).tour_outcomes();
            rejections.retain(|&outcome| outcome != "ok");
            rejections.dedup();
            assert_eq!(rejections, expected, "{scene:?}");
        }
    }

    #[test]
    fn small_figures_have_at_most_four_controls_and_their_tours_always_end() {
        for scene in Scene::ALL.into_iter().filter(|&scene| scene != Scene::Full) {
            let clicks: Vec<Click> = scene.controls().iter().copied().map(Click::Do).collect();
            assert!(clicks.len() <= 4, "{scene:?}");
            opening(scene).assert_tour_ends(&clicks, 4);
        }
    }

    #[test]
    fn full_tour_ends_after_any_three_actions() {
        let settings = Settings::default();
        let modes = AccessMode::ALL.map(|mode| Settings { mode, ..settings });
        let zonal = VolumeBindingMode::ALL.map(|binding| Settings {
            zones: true,
            binding,
            ..settings
        });
        let changes = modes.into_iter().chain(zonal).map(Click::Choose);
        let actions = Scene::Full.controls().iter().copied().map(Click::Do);
        opening(Scene::Full).assert_tour_ends(&Vec::from_iter(actions.chain(changes)), 3);
    }
}
