//! What there is to discover in each scene.

use super::Click;
use std::hash::Hash;
use tsunagu_lessons::volumes::text::Question;
use tsunagu_lessons::volumes::to_cluster::implied_pod;
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Session, UserAction};
use tsunagu_model::volume::{AccessMode, Event, Rule, VolumeBindingMode};

pub(super) const fn of(scene: Scene) -> &'static [Question] {
    match scene {
        Scene::Provision => &[Question::Provisioned, Question::Deleted],
        Scene::AttachMount => &[Question::Attached, Question::Mounted],
        Scene::Sharing => &[Question::SecondPod, Question::SecondNode],
        Scene::Moving => &[Question::Moved, Question::TwoWriters],
        Scene::Zones => &[Question::FullZone],
        Scene::Full => &[
            Question::SecondPod,
            Question::SecondNode,
            Question::StillMounted,
            Question::TwoWriters,
            Question::BothNodes,
            Question::OnlyPod,
            Question::WrongZone,
            Question::RightZone,
        ],
    }
}

/// Returns whether a cluster answers a question.
pub(super) fn answers(cluster: &Cluster, question: Question) -> bool {
    let Some(volume) = cluster.volume() else {
        let mut events = cluster.history.events();
        return question == Question::Deleted
            && events.any(|event| matches!(event, Event::VolumeDeleted { .. }));
    };
    let rule = last_rule(cluster);
    let is_once = volume.mode == AccessMode::ReadWriteOnce;
    let on_b = volume.attachment_on(NODE_B);
    match question {
        Question::Provisioned => true,
        Question::Deleted => false,
        Question::Attached => !volume.attachments.is_empty(),
        Question::Mounted => volume.mount_count() > 0,
        Question::SecondPod => is_once && volume.mount_count() > 1,
        Question::SecondNode => is_once && rule == Some(Rule::AttachedElsewhere),
        Question::Moved => on_b.is_some_and(|it| !it.pods.is_empty()) && !cluster.is_damaged(),
        Question::TwoWriters => volume.may_have_concurrent_writers(),
        Question::FullZone => !cluster.waiting.is_empty() && rule == Some(Rule::ZoneMismatch),
        Question::BothNodes => volume.attachments.len() > 1,
        Question::OnlyPod => rule == Some(Rule::ReadWriteOncePodConflict),
        Question::StillMounted => rule == Some(Rule::StillMounted),
        Question::WrongZone => {
            let obstacle = implied_pod(cluster).and_then(|pod| cluster.obstacle(pod.node));
            cluster.settings.binding == VolumeBindingMode::Immediate
                && obstacle.is_some_and(|it| it.rule() == Rule::ZoneMismatch)
        }
        Question::RightZone => cluster.settings.zones && on_b.is_some(),
    }
}

fn last_rule(cluster: &Cluster) -> Option<Rule> {
    Some(cluster.history.last()?.rejection()?.rule())
}

/// Returns the buttons of the scene, and the settings that the questions that are `left` need.
pub(super) fn moves(session: &Session, left: &[Question]) -> Vec<Click> {
    let settings = session.cluster().settings;
    let mut clicks = Vec::from_iter(session.scene().controls().iter().copied().map(Click::Do));
    // The safe way comes first, because the damage cannot be undone.
    clicks
        .retain(|it| *it != Click::Do(UserAction::ForceDetach) || !left.contains(&Question::Moved));
    if session.scene() != Scene::Full {
        // Of two equally short routes, the article describes the one that detaches first.
        clicks.sort_by_key(|it| *it != Click::Do(UserAction::ForceDetach));
        return clicks;
    }
    // The first attach fixes the zone in every replay. This spares a search that must fail.
    let mut actions = session.actions().iter();
    let first_attach = actions.find(|action| matches!(action, UserAction::Attach(_)));
    if left == [Question::RightZone] && first_attach == Some(&UserAction::Attach(NODE_A)) {
        return Vec::new();
    }
    for question in left {
        let (mut needed, mut zonal) = (settings, settings);
        match question {
            Question::BothNodes => needed.mode = AccessMode::ReadWriteMany,
            Question::OnlyPod => needed.mode = AccessMode::ReadWriteOncePod,
            Question::WrongZone => needed.binding = VolumeBindingMode::Immediate,
            Question::RightZone => needed.binding = VolumeBindingMode::WaitForFirstConsumer,
            _ => needed.mode = AccessMode::ReadWriteOnce,
        }
        zonal.zones = matches!(question, Question::WrongZone | Question::RightZone);
        for changed in [needed, zonal].into_iter().filter(|it| *it != settings) {
            if !clicks.contains(&Click::Choose(changed)) {
                clicks.push(Click::Choose(changed));
            }
        }
    }
    clicks
}

/// Returns the state of a cluster without its names, counting at most two pods of each kind.
///
/// A change of settings in [`Scene::Full`] replays the clicks, which this omits. The search may
/// therefore miss a shorter way there, and fall back on a reset.
pub(super) fn situation(cluster: &Cluster) -> impl Hash + use<> {
    let volume = cluster.volume();
    let nodes = [NODE_A, NODE_B].map(|node| {
        let attachment = volume.and_then(|volume| volume.attachment_on(node));
        let waiting = cluster.waiting.iter().filter(|pod| pod.node == node);
        (
            attachment.map(|it| it.pods.len().min(2)),
            waiting.count().min(2),
            volume.is_some_and(|it| it.unconfirmed.iter().any(|pod| pod.node == node)),
        )
    });
    let claims = cluster.history.now().claim_ids().count().min(1);
    let zone = volume.map(|volume| volume.zone.clone());
    (cluster.settings, claims, zone, nodes, last_rule(cluster))
}

#[cfg(test)]
mod tests {
    use super::super::Volumes;
    use super::*;
    use crate::figure::{Action, Demo, Tool};
    use UserAction::{Attach, Detach, ForceDetach, Mount, StartPod, UnmountAll};
    use tsunagu_lessons::volumes::Settings;
    use yew::Reducible;

    fn opening(scene: Scene) -> Volumes {
        Volumes::new(Session::opening(scene))
    }

    fn buttons(scene: Scene) -> Vec<Click> {
        scene.controls().iter().copied().map(Click::Do).collect()
    }

    #[test]
    fn the_hints_of_a_small_figure_work_in_every_state() {
        let small = Scene::ALL.into_iter().filter(|&scene| scene != Scene::Full);
        for scene in small {
            assert!(scene.controls().len() <= 4, "{scene:?}");
            assert!(
                Demo::explore(opening(scene), &buttons(scene)) > 3,
                "{scene:?}"
            );
        }
    }

    #[test]
    fn the_obvious_order_earns_the_takeaway() {
        let demo = Demo::after(
            opening(Scene::AttachMount),
            [Attach(NODE_A), Mount(NODE_A)].map(Click::Do),
        );
        assert!(demo.hint().is_none());

        let [safely, by_force] = [&[UnmountAll, Detach][..], &[ForceDetach]].map(|actions| {
            actions
                .iter()
                .copied()
                .chain([StartPod(NODE_B)])
                .map(Click::Do)
        });
        let demo = Demo::after(opening(Scene::Moving), safely).reduce(Action::Tool(Tool::Reset));
        let demo = by_force.map(Action::Click).fold(demo, Reducible::reduce);
        assert!(demo.hint().is_none());
    }

    #[test]
    fn the_hint_points_to_the_nearest_discovery() {
        let question = |actions: &[UserAction]| {
            let demo = Demo::after(opening(Scene::Full), actions.iter().copied().map(Click::Do));
            demo.hint().map(|(question, _)| question)
        };
        let (attach, mount) = (Attach(NODE_B), Mount(NODE_B));
        assert_eq!(question(&[attach]), Some(Question::SecondNode));
        assert_eq!(question(&[attach, mount]), Some(Question::SecondPod));
        assert_eq!(
            question(&[attach, mount, ForceDetach, Attach(NODE_A)]),
            Some(Question::SecondNode)
        );
    }

    #[test]
    fn the_hints_of_the_full_demo_end_after_any_two_clicks_under_any_settings() {
        for mode in AccessMode::ALL {
            for (zones, binding) in [false, true]
                .into_iter()
                .flat_map(|zones| VolumeBindingMode::ALL.map(|it| (zones, it)))
            {
                let settings = Click::Choose(Settings {
                    mode,
                    binding,
                    zones,
                    ..Settings::default()
                });
                for first in buttons(Scene::Full) {
                    for second in buttons(Scene::Full) {
                        Demo::after(opening(Scene::Full), [first, second, settings]).follow();
                    }
                }
            }
        }
    }
}
