//! The guided tour: its goals, and the suggested click toward the next goal.

use super::reducer::{Action, Demo};
use tsunagu_lessons::volumes::text::Hint;
use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings, UserAction};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, Rejection, Rule, Volume, VolumeBindingMode};

/// A result that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// A ReadWriteOnce volume cannot be attached to a second node.
    SecondNode,
    /// Two pods on one node share a ReadWriteOnce volume.
    SecondPod,
    /// A second pod cannot mount a ReadWriteOncePod volume.
    OnlyPod,
    /// A ReadWriteMany or ReadOnlyMany volume is attached to both nodes.
    BothNodes,
    /// A mounted volume cannot be detached.
    StillMounted,
    /// A force detach leaves two possible writers.
    TwoWriters,
    /// With `Immediate`, the volume is not in node-b's zone.
    WrongZone,
    /// With `WaitForFirstConsumer`, the volume is in node-b's zone.
    RightZone,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 8] = [
        Goal::SecondNode,
        Goal::SecondPod,
        Goal::OnlyPod,
        Goal::BothNodes,
        Goal::StillMounted,
        Goal::TwoWriters,
        Goal::WrongZone,
        Goal::RightZone,
    ];

    /// Returns whether the demo currently shows this result.
    pub(super) fn is_reached(self, demo: &Demo) -> bool {
        let Some(volume) = demo.volume() else {
            return false;
        };
        let rule = demo.rejection().map(Rejection::rule);
        let Settings { zones, binding, .. } = demo.settings;
        match self {
            Goal::SecondNode => rule == Some(Rule::AttachedElsewhere),
            Goal::SecondPod => volume.mode == AccessMode::ReadWriteOnce && volume.mount_count() > 1,
            Goal::OnlyPod => rule == Some(Rule::ReadWriteOncePodConflict),
            Goal::BothNodes => volume.attachments.len() > 1,
            Goal::StillMounted => rule == Some(Rule::StillMounted),
            Goal::TwoWriters => volume.may_have_concurrent_writers(),
            Goal::WrongZone => {
                binding == VolumeBindingMode::Immediate && rule == Some(Rule::ZoneMismatch)
            }
            Goal::RightZone => zones && volume.attachment_on(NODE_B).is_some(),
        }
    }

    /// Returns the settings after the next change that this goal needs, with the hint for that
    /// change. Returns `None` if the settings already suit the goal.
    fn required_change(self, settings: Settings) -> Option<(Settings, Hint)> {
        let with_mode = |mode| Settings { mode, ..settings };
        let with_zones = |zones| Settings { zones, ..settings };
        let with_binding = |binding| Settings {
            binding,
            ..settings
        };
        let one_zone = (with_zones(false), Hint::OneZone);
        let two_zones = (with_zones(true), Hint::TwoZones);
        let changes = match self {
            Goal::OnlyPod => [
                one_zone,
                (
                    with_mode(AccessMode::ReadWriteOncePod),
                    Hint::ReadWriteOncePod,
                ),
            ],
            // ReadOnlyMany also allows both nodes, so the access mode can stay.
            Goal::BothNodes if settings.mode == AccessMode::ReadOnlyMany => {
                return settings.zones.then_some(one_zone);
            }
            Goal::BothNodes => [
                one_zone,
                (with_mode(AccessMode::ReadWriteMany), Hint::ReadWriteMany),
            ],
            Goal::WrongZone => [
                two_zones,
                (with_binding(VolumeBindingMode::Immediate), Hint::Immediate),
            ],
            Goal::RightZone => [
                two_zones,
                (
                    with_binding(VolumeBindingMode::WaitForFirstConsumer),
                    Hint::WaitForFirstConsumer,
                ),
            ],
            Goal::SecondNode | Goal::SecondPod | Goal::StillMounted | Goal::TwoWriters => [
                one_zone,
                (with_mode(AccessMode::ReadWriteOnce), Hint::ReadWriteOnce),
            ],
        };
        changes.into_iter().find(|(new, _)| *new != settings)
    }

    /// Returns the next action toward this goal, once the settings are right.
    fn next_action(self, volume: Option<&Volume>) -> (Action, Hint) {
        let click = |click, hint| (Action::Click(click), hint);
        let attachment = volume.and_then(|volume| volume.attachments.first());
        // The node that the volume was force detached from, on which a pod may still be writing.
        let unconfirmed_node = volume.and_then(|volume| Some(volume.unconfirmed.first()?.node));
        let is_in_zone_a = volume
            .and_then(|volume| volume.zone.as_ref())
            .is_some_and(|zone| zone.as_str() == "zone-a");
        match (self, attachment, unconfirmed_node) {
            // A volume cannot move to node-b's zone, so the reader has to start over.
            (Goal::RightZone, ..) if is_in_zone_a => (Action::Reset, Hint::Reset),
            (Goal::WrongZone | Goal::RightZone, ..) => {
                click(UserAction::Attach(NODE_B), Hint::AttachInZone)
            }
            (Goal::TwoWriters, None, Some(node)) => {
                click(UserAction::Attach(other_node(node)), Hint::TakeOver)
            }
            (Goal::TwoWriters, Some(attachment), Some(node)) if attachment.node != node => {
                click(UserAction::Mount(attachment.node), Hint::SecondWriter)
            }
            (_, None, _) => click(UserAction::Attach(NODE_A), Hint::Attach),
            (Goal::SecondNode | Goal::BothNodes, Some(attachment), _) => click(
                UserAction::Attach(other_node(attachment.node)),
                Hint::SecondNode,
            ),
            (_, Some(attachment), _) if attachment.pods.is_empty() => {
                click(UserAction::Mount(attachment.node), Hint::Mount)
            }
            (Goal::SecondPod | Goal::OnlyPod, Some(attachment), _) => {
                click(UserAction::Mount(attachment.node), Hint::SecondPod)
            }
            (Goal::StillMounted, ..) => click(UserAction::Detach, Hint::Detach),
            (Goal::TwoWriters, ..) => click(UserAction::ForceDetach, Hint::ForceDetach),
        }
    }
}

/// Returns the suggested action and its hint, or `None` once the reader has reached every goal.
pub(super) fn suggest(demo: &Demo) -> Option<(Action, Hint)> {
    // Prefer a goal that fits the current state, so that the tour continues the reader's own
    // experiment. The sort key lists the drawbacks of a goal, most important first.
    let settings = demo.settings;
    let was_force_detached = demo
        .volume()
        .is_some_and(|volume| !volume.unconfirmed.is_empty());
    let goal = demo.remaining_goals.iter().min_by_key(|goal| {
        let needs_zones = matches!(goal, Goal::WrongZone | Goal::RightZone);
        let needs_change = goal.required_change(settings).is_some();
        let switches_zones = needs_zones != settings.zones;
        let abandons_force_detach = was_force_detached && **goal != Goal::TwoWriters;
        let changes_custom_settings = needs_change && settings != Settings::default();
        (
            switches_zones,
            abandons_force_detach,
            changes_custom_settings,
        )
    })?;
    Some(match goal.required_change(settings) {
        Some((settings, hint)) => (Action::Choose(settings), hint),
        None => goal.next_action(demo.volume()),
    })
}

fn other_node(node: NodeId) -> NodeId {
    if node == NODE_A { NODE_B } else { NODE_A }
}

#[cfg(any(test, feature = "testing"))]
pub(super) mod testing {
    use super::*;
    use std::rc::Rc;
    use yew::Reducible;

    /// Follows the suggestions until the tour ends. Returns each action with the state after it.
    pub(super) fn follow(mut demo: Rc<Demo>) -> Vec<(Action, Rc<Demo>)> {
        let mut steps = Vec::new();
        while let Some((action, _)) = suggest(&demo) {
            demo = demo.reduce(action);
            steps.push((action, demo.clone()));
            assert!(steps.len() < 30, "the tour loops at {}", demo.permalink());
        }
        steps
    }

    /// Follows the guided tour from the initial state.
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn tour_steps() -> Vec<crate::TourStep> {
        let steps = follow(Rc::new(Demo::from_permalink(""))).into_iter();
        steps
            .map(|(_, demo)| crate::TourStep {
                code: demo.permalink(),
                outcome: demo.outcome(),
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::testing::follow;
    use super::*;
    use std::rc::Rc;
    use yew::Reducible;

    #[test]
    fn tour_shows_every_result_without_a_reset() {
        let steps = follow(Rc::new(Demo::from_permalink("")));
        let rejections: Vec<_> = steps
            .iter()
            .map(|(_, demo)| demo.outcome())
            .filter(|&outcome| outcome != "ok")
            .collect();
        assert_eq!(
            rejections,
            [
                "attached-elsewhere",
                "single-pod-only",
                "still-mounted",
                "zone-mismatch"
            ]
        );
        for (action, _) in steps {
            assert_ne!(action, Action::Reset);
        }
    }

    #[test]
    fn tour_ends_after_any_three_actions() {
        fn explore(demo: &Rc<Demo>, depth: usize) {
            follow(demo.clone());
            if depth == 0 {
                return;
            }
            let settings = demo.settings;
            let modes = AccessMode::ALL.map(|mode| Settings { mode, ..settings });
            let bindings = VolumeBindingMode::ALL.map(|binding| Settings {
                binding,
                ..settings
            });
            let zones = [false, true].map(|zones| Settings { zones, ..settings });
            let changes = (modes.into_iter().chain(bindings).chain(zones))
                .filter(|&new| new != settings)
                .map(Action::Choose);
            // The figure has no buttons for `DeleteClaim` and the actions that follow it.
            let actions = UserAction::ALL
                .into_iter()
                .take_while(|&click| click != UserAction::DeleteClaim)
                .map(Action::Click)
                .chain(changes)
                .chain([Action::Undo, Action::Reset]);
            for action in actions {
                explore(&demo.clone().reduce(action), depth - 1);
            }
        }
        explore(&Rc::new(Demo::from_permalink("")), 3);
    }
}
