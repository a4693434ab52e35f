//! Checks the hints, the picture and the verdict in every reachable state.

use super::*;
use crate::figure::exploration::Explorable;
use crate::figure::testing::{reachable, verdict_text, view};
use crate::figure::{Action, Demo, Tool};
use crate::prerender::render;
use UserAction::{Attach, Detach, ForceDetach, Mount, StartPod, StopPods, UnmountAll};
use std::hash::Hash;
use std::rc::Rc;
use tsunagu_lessons::truth::Check;
use tsunagu_lessons::volumes::text::{StepHint, truth};
use tsunagu_lessons::volumes::{Class, NODE_A, NODE_B, Settings};
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};
use tsunagu_tests::text::assert_statement;

const ZONES_ON: Click = Click::Choose(Setting::Zones(true));
const WAIT: Click = Click::Choose(Setting::Binding(VolumeBindingMode::WaitForFirstConsumer));

fn buttons(scene: Scene) -> Vec<Click> {
    scene.controls().iter().copied().map(Click::Do).collect()
}

/// Returns every control of a scene, except for its toolbar.
fn controls(scene: Scene) -> Vec<Click> {
    let mut controls = buttons(scene);
    if scene == Scene::Full {
        let options = [
            &Setting::modes()[..],
            &Setting::zones(),
            &Setting::bindings(),
        ]
        .concat();
        controls.extend(options.into_iter().map(Click::Choose));
    }
    controls
}

/// Returns a state without its names and its history, counting at most two pods of each kind.
fn situation(state: &Session) -> impl Hash + Eq + use<> {
    let cluster = state.cluster();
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
    let zone = volume.map(|volume| volume.zone.clone());
    let classes = Class::ALL.map(|class| cluster.has_used(class));
    let choices = (
        cluster.class(),
        cluster.next_class,
        classes,
        cluster.contact,
    );
    (cluster.settings, zone, nodes, cluster.is_damaged(), choices)
}

impl Explorable for Session {
    fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
        let chosen = Click::Do(UserAction::UseClass(self.cluster().next_class));
        let mut clicks = controls(self.scene());
        clicks.retain(|&click| click != chosen);
        clicks
    }

    fn situation(&self) -> impl Hash {
        (
            situation(self),
            discoveries::is_tearing_down(self.cluster()),
        )
    }

    fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
        self.clusters().iter().flat_map(truth::check).collect()
    }

    fn check_hint(&self, hint: &Hint<Click>, after: &Session) -> Option<Check> {
        (hint.check::<Discovery, _>(self, after)).or_else(|| hint.check::<StepHint, _>(self, after))
    }

    /// A link does not say which setting was changed last.
    fn has_verdict_in_link(&self) -> bool {
        !self.actions().is_empty()
    }
}

/// Returns the result of every click in every situation of a scene, and the opening state.
fn states(scene: Scene) -> Vec<Session> {
    let (opening, controls) = (Session::opening(scene), controls(scene));
    let mut states = vec![opening.clone()];
    for before in reachable(opening, &controls, situation) {
        for &click in &controls {
            let mut after = before.clone();
            State::apply(&mut after, click);
            states.push(after);
        }
    }
    states
}

fn demo_after(clicks: &[Click]) -> Rc<Demo<Session>> {
    Demo::after(Session::opening(Scene::Full), clicks.iter().copied())
}

/// Returns the English result and reason of the last click.
fn said(state: &Session) -> String {
    let verdict = messages::verdict(state.cluster(), Lang::En);
    format!("{} {}", verdict.summary, verdict.reason)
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
fn a_small_figure_has_at_most_five_controls() {
    for scene in Scene::ALL {
        assert!(
            scene == Scene::Full || scene.controls().len() <= 5,
            "{scene:?}"
        );
    }
}

#[test]
fn another_access_mode_leads_back_to_read_write_once() {
    let [many, once] = [AccessMode::ReadWriteMany, AccessMode::ReadWriteOnce]
        .map(|mode| Click::Choose(Setting::Mode(mode)));
    assert_eq!(demo_after(&[many]).suggestion(), Some(Action::Click(once)));
}

#[test]
fn no_hint_toward_a_reachable_discovery_returns_a_setting_to_its_opening_value() {
    for state in states(Scene::Full) {
        for goal in state
            .discoveries()
            .into_iter()
            .filter(|&it| !state.shows(it))
        {
            if let Some(Action::Click(Click::Choose(setting))) =
                state.hint(goal, Lang::En).map(|hint| hint.action)
            {
                assert_ne!(Settings::default().with(setting), Settings::default());
            }
        }
    }
}

#[test]
fn the_route_has_at_most_15_clicks_and_no_reset() {
    let route = demo_after(&[]).follow();
    assert!(route.len() <= 15, "{}", route.len());
    let reset = Some(Action::Tool(Tool::Reset));
    assert!(route.iter().all(|demo| demo.suggestion() != reset));
}

#[test]
fn the_hints_carry_on_from_a_force_detach() {
    let demo = demo_after(&[Attach(NODE_A), Mount(NODE_A), ForceDetach].map(Click::Do));
    assert_eq!(
        demo.suggestion(),
        Some(Action::Click(Click::Do(Attach(NODE_B))))
    );
}

#[test]
fn no_hint_asks_for_what_was_just_taken_away() {
    for actions in [
        &[Attach(NODE_A), Mount(NODE_A), UnmountAll][..],
        &[Attach(NODE_A), Detach, Detach],
        &[Attach(NODE_A), ForceDetach],
    ] {
        let demo = demo_after(&Vec::from_iter(actions.iter().copied().map(Click::Do)));
        assert_eq!(
            demo.suggestion(),
            Some(Action::Click(ZONES_ON)),
            "{actions:?}"
        );
    }
}

#[test]
fn a_reader_who_starts_with_the_zones_is_still_led_to_every_point() {
    let route = demo_after(&[WAIT, ZONES_ON]).follow();
    let mut refusals = Vec::from_iter(route.iter().map(|demo| demo.state.outcome()));
    refusals.retain(|&outcome| outcome != "ok");
    assert_eq!(refusals, ["attached-elsewhere", "zone-mismatch"]);
    assert!(route[route.len() - 1].is_complete());
}

#[test]
fn a_reader_who_follows_the_chapter_gets_the_takeaway() {
    let [attach_a, mount_a, attach_b] =
        [Attach(NODE_A), Mount(NODE_A), Attach(NODE_B)].map(Click::Do);
    let clicks = [
        attach_a, mount_a, mount_a, attach_b, ZONES_ON, attach_b, WAIT, attach_b,
    ];
    assert_eq!(
        demo_after(&clicks[..5]).suggestion(),
        Some(Action::Click(attach_b))
    );
    assert!(demo_after(&clicks).is_complete());
}

#[test]
fn every_verdict_has_a_result_and_a_reason_of_one_sentence_each() {
    for state in Scene::ALL.into_iter().flat_map(states) {
        let reworded = state.clone().in_chapter_words();
        for (state, lang, period) in [
            (&state, Lang::Ja, '。'),
            (&reworded, Lang::Ja, '。'),
            (&state, Lang::En, '.'),
        ] {
            let verdicts = state
                .clusters()
                .iter()
                .map(|it| messages::verdict(it, lang));
            let mut sentences = Vec::from_iter(verdicts.flat_map(|it| [it.summary, it.reason]));
            sentences.retain(|sentence| !sentence.is_empty());
            assert_eq!(sentences.len(), 2, "{sentences:?}");
            for sentence in sentences {
                assert_statement(&sentence, lang);
                assert_eq!(sentence.split_terminator(period).count(), 1, "{sentence}");
                assert!(!sentence.contains("0 pods"), "{sentence}");
            }
        }
    }
}

#[test]
fn the_three_points_are_said_whenever_they_happen() {
    let mut states = states(Scene::Full);
    states.retain(|it| {
        it.cluster().settings.mode == AccessMode::ReadWriteOnce && !it.cluster().is_damaged()
    });
    let assert_said = |words: &str, happens: &dyn Fn(&Session) -> bool| {
        let occasions = Vec::from_iter(states.iter().filter(|state| happens(state)));
        assert!(!occasions.is_empty(), "{words}");
        for state in occasions {
            let said = said(state);
            assert!(said.contains(words), "{said} {}", state.permalink());
        }
    };
    let waits = |state: &Session| state.cluster().settings.binding != VolumeBindingMode::Immediate;

    assert_said(
        "although it is ReadWriteOnce. “Once” counts nodes",
        &|state| {
            let is_shared = state
                .cluster()
                .volume()
                .is_some_and(|it| it.mount_count() > 1);
            is_shared && state.outcome() == "ok" && matches!(state.actions(), [.., Mount(_)])
        },
    );
    assert_said("ReadWriteOnce allows only one node", &|state| {
        state.outcome() == "attached-elsewhere"
    });
    assert_said("Immediate fixed the volume's zone", &|state| {
        state.outcome() == "zone-mismatch" && !waits(state)
    });
    assert_said("lets the volume's zone follow the pod", &|state| {
        state.cluster().settings.zones && waits(state) && matches!(state.actions(), [Attach(_)])
    });
}

#[test]
fn a_click_that_takes_something_away_says_so() {
    let zones = Settings::default().with(Setting::Zones(true));
    assert_eq!(
        said(&Session::replay(
            Scene::Full,
            zones,
            [Attach(NODE_A), Detach]
        )),
        "pv-1 was detached. It stays in zone-a all the same."
    );
    let sharing = |actions: &[UserAction]| {
        said(&Session::replay(
            Scene::Sharing,
            Settings::default(),
            actions.to_vec(),
        ))
    };
    assert_eq!(
        sharing(&[StartPod(NODE_B), StopPods(NODE_B)]),
        "Every pod that waited for pv-1 was stopped. web-1 on node-a uses pv-1."
    );
    assert_eq!(
        sharing(&[StartPod(NODE_B), StartPod(NODE_B), StopPods(NODE_A)]),
        "2 pods on node-b share pv-1. Waiting pods start by themselves as soon as the volume is free."
    );
}

#[test]
fn only_a_pod_that_is_newer_than_its_disk_does_not_wait_for_it() {
    let (claim, pod) = (UserAction::CreateClaim, StartPod(NODE_B));
    let waits = |actions: &[UserAction]| {
        let state = Session::replay(Scene::Zones, Settings::default(), actions.to_vec());
        messages::milestones(&state.clusters()[1]).contains(&messages::Label::WaitsForDisk)
    };
    assert!(waits(&[claim, pod]) && waits(&[pod, pod, claim, claim]));
    assert!(!waits(&[claim, pod, pod, claim]) && !waits(&[pod, claim, pod]));
}

#[test]
fn a_mount_on_the_other_node_is_refused_because_mounting_is_local() {
    let actions = [Attach(NODE_B), Mount(NODE_A)];
    let state = Session::replay(Scene::AttachMount, Settings::default(), actions);
    assert!(said(&state).ends_with("It is attached to node-b, so only pods there can mount it."));
}

#[test]
fn an_unmount_after_a_force_detach_does_not_speak_for_the_old_pod() {
    let actions = [ForceDetach, StartPod(NODE_B), UnmountAll];
    for first in [None, Some(UserAction::ToggleCutOff)] {
        let actions = first.into_iter().chain(actions);
        let text = said(&Session::replay(
            Scene::Moving,
            Settings::default(),
            actions,
        ));
        assert!(
            text.contains("unmounted on node-b, but web-1 may still have it mounted"),
            "{text}"
        );
    }
}

#[test]
fn a_safe_move_is_reported_once_however_many_pods_have_waited() {
    let reports_move = |state: &Session| said(state).starts_with("pv-1 has moved to node-b");
    for pods in 1..=2 {
        let actions = [vec![StartPod(NODE_B); pods], vec![UnmountAll, Detach]].concat();
        let mut state = Session::replay(Scene::Moving, Settings::default(), actions);
        assert!(reports_move(&state), "{pods}");
        state.apply(StartPod(NODE_B));
        assert!(!reports_move(&state), "{pods}");
    }
}

/// Returns all Japanese text of a state: its picture, its verdict, its takeaway and its hints.
fn japanese(state: &Session) -> String {
    let view = view(state, Lang::Ja);
    let hints = state.discoveries().into_iter().map(|goal| {
        let hint = state.hint(goal, Lang::Ja);
        hint.unwrap_or_else(|| state.restart_hint(goal, Lang::Ja))
            .text
    });
    render(view.body) + &verdict_text(&view.verdicts) + view.takeaway + &String::from_iter(hints)
}

#[test]
fn each_figure_speaks_either_in_the_chapters_words_or_in_the_standard_terms() {
    let standard =
        "アタッチ デタッチ マウント プロビジョ バインド ゾーン StorageClass サービス デフォルト PV";
    let chapter = "繋 見せ 区画 実体";
    let assert_lacks = |terms: &str, state: &Session| {
        // The picture gives each standard term once.
        let text = japanese(state)
            .replace("要求 (PVC)", "")
            .replace("実体 (PV)", "");
        for term in terms.split(' ') {
            assert!(!text.contains(term), "{term} in {text}");
        }
    };
    for state in Scene::ALL.into_iter().flat_map(states) {
        if state.scene() == Scene::Full {
            assert_lacks(standard, &state);
        } else {
            assert_lacks(chapter, &state);
            assert_lacks(standard, &state.in_chapter_words());
        }
    }
    for title in Title::ALL.iter().map(|title| title.text(Lang::Ja)) {
        let mut terms = standard.split(' ').chain(chapter.split(' '));
        assert!(!terms.any(|term| title.contains(term)), "{title}");
    }
}

#[test]
fn the_icon_the_words_and_the_picture_describe_the_last_click() {
    for state in states(Scene::Full) {
        let view = view(&state, Lang::En);
        let (picture, verdict) = (render(view.body), verdict_text(&view.verdicts));
        let (result, _) = verdict.split_once('\n').expect("two lines");
        let check = |holds: bool, what| assert!(holds, "{what}: {}\n{verdict}", state.permalink());

        let is_rejected = state.outcome() != "ok";
        check(result.starts_with("[rejected]") == is_rejected, "icon");
        let has_mark = is_rejected && state.outcome() != "not-provisioned";
        let refuses = ["cannot", "No pod on", "No other pod"]
            .iter()
            .any(|it| result.contains(it));
        check(refuses == has_mark, "result");
        check(picture.contains("refusal") == has_mark, "mark");
        if let Some(Attach(node) | Mount(node)) = state.actions().last().filter(|_| has_mark) {
            let named = result.split("node-").nth(1);
            check(
                named.is_none_or(|it| it.starts_with(['a', 'b'][node.index()])),
                "node in the result",
            );
            let line = picture.split("class=\"attachment ").nth(1 + node.index());
            check(
                line.is_some_and(|it| it.contains("refusal")),
                "node of the mark",
            );
        }

        let is_corrupted = had_two_writing_nodes(&state);
        check(picture.contains("garbled") == is_corrupted, "file");
        check(is_corrupted || !verdict.contains("corrupted"), "corruption");
        check(
            !is_corrupted || is_rejected || result.starts_with("[danger]"),
            "warning",
        );
        let is_read_only = state.cluster().settings.mode == AccessMode::ReadOnlyMany;
        check(!is_read_only || !verdict.contains("writing"), "read-only");
    }
}
