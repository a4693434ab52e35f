//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings, UserAction};
use tsunagu_model::volume::{AccessMode, Rejection, Rule, VolumeBindingMode};

/// A suggested click or selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Suggestion {
    /// Click a button in the diagram.
    Click(UserAction),
    /// Change a setting.
    Choose(Settings),
    /// Reset the lesson.
    Reset,
}

impl Suggestion {
    /// Returns the next step of the tour: a second node is rejected but a second pod is not, a
    /// volume in use cannot be detached, and a force detach can leave two writers.
    #[must_use]
    pub(super) fn for_demo(demo: &Demo) -> Option<Suggestion> {
        if let Some(suggestion) = Suggestion::for_rejection(demo) {
            return Some(suggestion);
        }

        let settings = demo.settings;
        let Some(volume) = demo.volume() else {
            let node = if settings.zones { NODE_B } else { NODE_A };
            return Some(Suggestion::Click(UserAction::Attach(node)));
        };
        if volume.may_have_concurrent_writers() {
            return Some(Suggestion::Choose(Settings {
                mode: AccessMode::ReadWriteMany,
                ..settings
            }));
        }

        let saw_multi_attach = demo
            .timeline
            .past()
            .iter()
            .any(|step| step.rejection().map(Rejection::rule) == Some(Rule::AttachedElsewhere));
        let click = match volume.attachments.as_slice() {
            [] if !volume.unconfirmed.is_empty() => UserAction::Attach(NODE_A),
            [] if saw_multi_attach || settings.zones => UserAction::Attach(NODE_B),
            [] => UserAction::Attach(NODE_A),
            [attachment] => match (attachment.node, attachment.pods.len()) {
                (NODE_A, 0) if saw_multi_attach && volume.unconfirmed.is_empty() => {
                    UserAction::Detach
                }
                (node, 0) => UserAction::Mount(node),
                (NODE_A, 1) if !saw_multi_attach => UserAction::Attach(NODE_B),
                (NODE_A, 1) => UserAction::Mount(NODE_A),
                (NODE_A, _) => UserAction::Detach,
                _ => UserAction::ForceDetach,
            },
            attachments => {
                let unused = attachments
                    .iter()
                    .find(|attachment| attachment.pods.is_empty())?;
                UserAction::Mount(unused.node)
            }
        };
        Some(Suggestion::Click(click))
    }

    /// Returns the step that resolves the rejection of the last click, if there is one.
    fn for_rejection(demo: &Demo) -> Option<Suggestion> {
        let suggestion = match demo.rejection()? {
            Rejection::StillMounted { .. } => Suggestion::Click(UserAction::UnmountAll),
            Rejection::NotAttachedToNode {
                node,
                attached_node: None,
                ..
            } => Suggestion::Click(UserAction::Attach(*node)),
            Rejection::NotProvisioned { .. } => Suggestion::Click(UserAction::Attach(NODE_A)),
            Rejection::ReadWriteOncePodConflict { .. } => Suggestion::Choose(Settings {
                mode: AccessMode::ReadWriteOnce,
                ..demo.settings
            }),
            Rejection::ZoneMismatch { .. } => {
                // WaitForFirstConsumer does not help if an earlier pod is the reason that the disk
                // is in that zone.
                let delayed = Settings {
                    binding: VolumeBindingMode::WaitForFirstConsumer,
                    ..demo.settings
                };
                let replayed = UserAction::replay(delayed, demo.clicks());
                if replayed
                    .last()
                    .is_some_and(|step| step.rejection().is_none())
                {
                    Suggestion::Choose(delayed)
                } else {
                    Suggestion::Reset
                }
            }
            _ => return None,
        };
        Some(suggestion)
    }
}

#[cfg(test)]
mod tests {
    use super::super::reducer::{Action, Demo};
    use super::*;
    use crate::lessons::terminal;
    use std::rc::Rc;
    use tsunagu_diagnose::Cause;
    use tsunagu_lessons::permalink;
    use yew::Reducible;

    /// Returns the body of a link to the demo with two zones.
    fn with_zones(binding: VolumeBindingMode, actions: &[UserAction]) -> String {
        let link = Settings {
            binding,
            zones: true,
            ..Settings::default()
        }
        .permalink(actions.iter().copied());
        permalink::decode(&link).expect("a valid link").1.to_owned()
    }

    /// Follows the suggested clicks from a permalink body and returns the outcome of each.
    fn follow(body: &str, steps: usize) -> Vec<&'static str> {
        let mut demo = Rc::new(Demo::from_permalink(body));
        let mut outcomes = Vec::new();
        for _ in 0..steps {
            demo = match demo.suggestion() {
                Some(Suggestion::Click(click)) => demo.reduce(Action::Click(click)),
                Some(Suggestion::Choose(settings)) => demo.reduce(Action::Choose(settings)),
                Some(Suggestion::Reset) => demo.reduce(Action::Reset),
                None => break,
            };
            outcomes.push(demo.outcome());
            let cause = match demo.outcome() {
                "attached-elsewhere" => Cause::HeldByRunningPod,
                "zone-mismatch" => Cause::ZoneConflict,
                _ => Cause::Healthy,
            };
            assert_eq!(terminal::cause(&demo.permalink()), Some(cause));
        }
        outcomes
    }

    #[test]
    fn suggested_clicks_reach_every_outcome() {
        let outcomes = follow("", 10);
        assert_eq!(
            outcomes,
            [
                "attached-elsewhere",
                "ok",
                "still-mounted",
                "ok",
                "ok",
                "ok",
                "ok",
                "ok",
                "ok",
                "ok"
            ]
        );
    }

    #[test]
    fn zone_mismatch_suggests_wait_for_first_consumer() {
        let outcomes = follow(&with_zones(VolumeBindingMode::Immediate, &[]), 2);
        assert_eq!(outcomes, ["zone-mismatch", "ok"]);
    }

    #[test]
    fn zone_mismatch_after_first_consumer_suggests_reset() {
        let actions = [
            UserAction::Attach(NODE_A),
            UserAction::Mount(NODE_A),
            UserAction::Attach(NODE_B),
        ];
        let demo = Demo::from_permalink(&with_zones(
            VolumeBindingMode::WaitForFirstConsumer,
            &actions,
        ));
        assert_eq!(
            (demo.outcome(), demo.suggestion()),
            ("zone-mismatch", Some(Suggestion::Reset))
        );
    }
}
