//! Checks the hints, the picture and the verdict in every reachable state.

use super::*;
use crate::figure::Demo;
use crate::figure::testing::{
    assert_outlined, explore, hinted_from, reachable, verdict_text, view,
};
use crate::prerender::render;
use std::hash::Hash;
use tsunagu_lessons::volumes::{NODE_A, NODE_B};
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Event, VolumeBindingMode};

fn buttons(scene: Scene) -> Vec<Click> {
    scene.controls().iter().copied().map(Click::Do).collect()
}

/// Returns a state without its names and its history, counting at most two pods of each kind.
fn situation(state: &Volumes) -> impl Hash + Eq + use<> {
    let (cluster, actions) = (state.session.cluster(), state.session.actions());
    let volume = cluster.volume();
    let nodes = [NODE_A, NODE_B].map(|node| {
        let attachment = volume.and_then(|volume| volume.attachment_on(node));
        let waiting = cluster.waiting.iter().filter(|pod| pod.node == node);
        (
            attachment.map(|it| it.pods.len().min(2)),
            waiting.count().min(2),
            cluster.unconfirmed().iter().any(|pod| pod.node == node),
        )
    });
    let first_attach = actions
        .iter()
        .find(|it| matches!(it, UserAction::Attach(_)));
    let clicks = format!("{first_attach:?} {:?}", actions.last());
    (
        volume.is_some(),
        nodes,
        cluster.is_damaged(),
        clicks,
        state.outcome(),
    )
}

/// Returns every state of the chapter's demo under all settings, and after each change of one.
fn states() -> Vec<Volumes> {
    let mut all = Vec::new();
    for mode in AccessMode::ALL {
        for binding in VolumeBindingMode::ALL {
            all.extend([false, true].map(|zones| Settings {
                mode,
                binding,
                zones,
                ..Settings::default()
            }));
        }
    }
    let mut states = Vec::new();
    for &from in &all {
        let start = Volumes::new(Session::replay(Scene::Full, from, []));
        for state in reachable(start, &buttons(Scene::Full), situation) {
            for &to in all.iter().filter(|to| to.distance(from) == 1) {
                let mut replayed = state.clone();
                replayed.apply(Click::Choose(to));
                states.push(replayed);
            }
            states.push(state);
        }
    }
    states
}

fn is_zonal_share(state: &Volumes) -> bool {
    let settings = state.session.cluster().settings;
    settings.zones && settings.mode == AccessMode::ReadWriteMany
}

/// Returns whether pods on both nodes could ever write to a disk at once, by replaying the clicks.
fn had_two_writing_nodes(session: &Session) -> bool {
    let settings = session.cluster().settings;
    let mut replay = Session::replay(Scene::Full, settings, []);
    matches!(
        settings.mode,
        AccessMode::ReadWriteOnce | AccessMode::ReadWriteOncePod
    ) && session.actions().iter().any(|&action| {
        replay.apply(action);
        let cluster = replay.cluster();
        cluster.may_be_used_on(NODE_A) && cluster.may_be_used_on(NODE_B)
    })
}

#[test]
fn the_hints_of_a_small_figure_work_in_every_state() {
    for scene in Scene::ALL.into_iter().filter(|&it| it != Scene::Full) {
        assert!(scene.controls().len() <= 4, "{scene:?}");
        explore(
            Volumes::new(Session::opening(scene)),
            &buttons(scene),
            situation,
        );
    }
}

#[test]
fn the_hints_reach_every_discovery_without_binding_a_file_share_to_a_zone() {
    let opening = Volumes::new(Session::opening(Scene::Full));
    for state in states() {
        if state.before_change.is_none() {
            assert_outlined(&state);
        }
        let route = hinted_from(&opening, &state);
        assert!(!route.iter().any(is_zonal_share), "{}", state.permalink());
    }
}

#[test]
fn a_reader_who_tried_a_binding_mode_early_still_sees_the_contrast() {
    for binding in VolumeBindingMode::ALL {
        let zonal = Settings {
            zones: true,
            binding,
            ..Settings::default()
        };
        let clicks = [Click::Choose(zonal), Click::Do(UserAction::Attach(NODE_B))];
        let route = Demo::after(Volumes::new(Session::opening(Scene::Full)), clicks).follow();
        let verdict = |it: &Rc<Demo<_>>| verdict_text(view(&it.state, None, Lang::En).verdict);
        let contrast = "WaitForFirstConsumer: the attach to node-b succeeds";
        assert!(route.iter().any(|it| verdict(it).contains(contrast)));
    }
}

#[test]
fn the_icon_the_words_and_the_picture_describe_the_last_click() {
    for state in states() {
        let view = view(&state, None, Lang::En);
        let (picture, verdict) = (render(view.body), verdict_text(view.verdict));
        let (headline, detail) = verdict.split_once('\n').expect("two lines");
        let check = |holds: bool, what| assert!(holds, "{what}: {}\n{verdict}", state.permalink());

        let is_rejected = state.outcome() != "ok";
        let refusals = ["cannot", "No pod on", "is rejected", "has no PV"];
        let refuses = |text: &str| refusals.iter().any(|it| text.contains(it));
        check(headline.starts_with("[rejected]") == is_rejected, "icon");
        check(refuses(headline) == is_rejected, "headline");
        check(is_rejected || !refuses(detail), "detail");
        check(
            state.outcome() != "still-mounted" || verdict.contains("still use"),
            "cause",
        );
        check(
            !state.shows(Question::RightZone) || headline.contains("attach to node-b succeeds"),
            "contrast",
        );
        let events = state.session.cluster().history.last().map(Step::events);
        check(
            !headline.contains("succeeds")
                || !matches!(events, Some([Event::NothingAttached { .. }])),
            "a detach without effect",
        );
        let has_mark = is_rejected && state.outcome() != "not-provisioned";
        check(picture.contains("refusal") == has_mark, "mark");
        if let Some(UserAction::Attach(node) | UserAction::Mount(node)) =
            state.session.actions().last()
            && (has_mark || headline.contains("succeeds"))
        {
            let named = headline.split("node-").nth(1);
            check(
                named.is_none_or(|it| it.starts_with(['a', 'b'][node.index()])),
                "node in the headline",
            );
            let line = picture.split("class=\"attachment ").nth(1 + node.index());
            check(
                line.is_some_and(|it| it.contains("refusal") == has_mark),
                "node of the mark",
            );
        }

        let is_corrupted = had_two_writing_nodes(&state.session);
        check(picture.contains("garbled") == is_corrupted, "file");
        check(is_corrupted || !verdict.contains("corrupted"), "corruption");
        check(
            !is_corrupted || is_rejected || headline.starts_with("[danger]"),
            "warning",
        );
        check(
            detail.contains("spans zones") == is_zonal_share(&state),
            "simplification",
        );
    }
}
