//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::volumes::{NODE_A, NODE_B, Press, Settings};
use tsunagu_model::volume::{AccessMode, Binding, Refusal, Rule};

/// A suggested click or selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// Click a button in the diagram.
    Press(Press),
    /// Change a setting.
    Choose(Settings),
    /// Reset the lesson.
    Reset,
}

impl Next {
    /// Returns the next step of the chapter's tour: a second node is rejected but a second pod is
    /// not, a volume in use cannot be detached, and a force detach can leave two writers.
    #[must_use]
    pub(super) fn of(demo: &Demo) -> Option<Next> {
        let settings = demo.settings;
        let refused_before =
            |rule| demo.timeline.past().iter().any(|step| step.refusal().map(Refusal::rule) == Some(rule));
        let blocked = refused_before(Rule::AttachedElsewhere);
        match demo.refusal() {
            Some(Refusal::StillMounted { .. }) => return Some(Next::Press(Press::UnmountAll)),
            Some(Refusal::NotAttachedHere { node, holder: None, .. }) => {
                return Some(Next::Press(Press::Attach(*node)));
            }
            Some(Refusal::NotProvisioned { .. }) => return Some(Next::Press(Press::Attach(NODE_A))),
            Some(Refusal::SinglePodOnly { .. }) => {
                return Some(Next::Choose(Settings { mode: AccessMode::ReadWriteOnce, ..settings }));
            }
            Some(Refusal::ZoneMismatch { .. }) => {
                // WaitForFirstConsumer does not help if an earlier pod is the reason that the disk
                // is in that zone.
                let waiting = Settings { binding: Binding::WaitForFirstConsumer, ..settings };
                let replayed = Press::replay(waiting, demo.presses());
                let helps = replayed.last().is_some_and(|step| step.refusal().is_none());
                return Some(if helps { Next::Choose(waiting) } else { Next::Reset });
            }
            _ => {}
        }
        let Some(volume) = demo.volume() else {
            return Some(Next::Press(Press::Attach(if settings.zones { NODE_B } else { NODE_A })));
        };
        if volume.two_may_write() {
            return Some(Next::Choose(Settings { mode: AccessMode::ReadWriteMany, ..settings }));
        }
        let press = match volume.attachments.as_slice() {
            [] if !volume.unconfirmed.is_empty() => Press::Attach(NODE_A),
            [] if blocked || settings.zones => Press::Attach(NODE_B),
            [] => Press::Attach(NODE_A),
            [one] => match (one.node, one.pods.len()) {
                (NODE_A, 0) if blocked && volume.unconfirmed.is_empty() => Press::Detach,
                (node, 0) => Press::Mount(node),
                (NODE_A, 1) if !blocked => Press::Attach(NODE_B),
                (NODE_A, 1) => Press::Mount(NODE_A),
                (NODE_A, _) => Press::Detach,
                _ => Press::ForceDetach,
            },
            many => Press::Mount(many.iter().find(|at| at.pods.is_empty())?.node),
        };
        Some(Next::Press(press))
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
    fn with_zones(binding: Binding, actions: &[Press]) -> String {
        let link = Settings { binding, zones: true, ..Settings::default() }.link(actions.iter().copied());
        permalink::decode(&link).expect("a valid link").1.to_owned()
    }

    /// Follows the suggested clicks from a permalink body and returns the outcome of each.
    fn follow(body: &str, steps: usize) -> Vec<&'static str> {
        let mut demo = Rc::new(Demo::open(body));
        let mut outcomes = Vec::new();
        for _ in 0..steps {
            demo = match demo.next() {
                Some(Next::Press(press)) => demo.reduce(Action::Press(press)),
                Some(Next::Choose(settings)) => demo.reduce(Action::Choose(settings)),
                Some(Next::Reset) => demo.reduce(Action::Reset),
                None => break,
            };
            outcomes.push(demo.outcome());
            let cause = match demo.outcome() {
                "attached-elsewhere" => Cause::HeldByRunningPod,
                "zone-mismatch" => Cause::ZoneConflict,
                _ => Cause::Healthy,
            };
            assert_eq!(terminal::cause(&demo.link()), Some(cause));
        }
        outcomes
    }

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise_of_the_chapter() {
        let outcomes = follow("", 10);
        assert_eq!(
            outcomes,
            ["attached-elsewhere", "ok", "still-mounted", "ok", "ok", "ok", "ok", "ok", "ok", "ok"]
        );
    }

    #[test]
    fn a_disk_in_the_wrong_zone_leads_to_waiting_for_the_first_consumer() {
        let outcomes = follow(&with_zones(Binding::Immediate, &[]), 2);
        assert_eq!(outcomes, ["zone-mismatch", "ok"]);
    }

    #[test]
    fn a_disk_that_followed_its_first_pod_can_only_begin_anew() {
        let actions = [Press::Attach(NODE_A), Press::Mount(NODE_A), Press::Attach(NODE_B)];
        let demo = Demo::open(&with_zones(Binding::WaitForFirstConsumer, &actions));
        assert_eq!((demo.outcome(), demo.next()), ("zone-mismatch", Some(Next::Reset)));
    }
}
