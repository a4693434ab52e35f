//! Runs the model in a browser, where integer sizes differ from those on the host that runs the
//! other tests.

use tsunagu_lessons::permalink;
use tsunagu_lessons::volumes::{NODE_A, NODE_B, Scene, Session, Settings, UserAction};
use tsunagu_model::Model;
use wasm_bindgen_test::wasm_bindgen_test;

/// The same link is pinned for the host in `tests/stored/samples.jsonl`.
const LINK: &str = "v1.volumes.AAAAAAIAAAEA.c1d34d";

#[wasm_bindgen_test]
fn a_thousand_actions_replay_to_the_same_state() {
    let cycle = [
        UserAction::Attach(NODE_A),
        UserAction::Mount(NODE_A),
        UserAction::Attach(NODE_B),
        UserAction::ForceDetach,
        UserAction::UnmountAll,
    ];
    let actions = cycle.into_iter().cycle().take(1000);
    let replay = || Session::replay(Scene::Full, Settings::default(), actions.clone());
    let session = replay();
    assert_eq!(session, replay());
    let timeline = &session.cluster().history;
    assert_eq!(timeline.now().violated_invariant(), None);
    assert_eq!(timeline.past().len(), 1000);
}

#[wasm_bindgen_test]
fn permalinks_are_the_same_as_on_the_host() {
    let actions = [UserAction::Attach(NODE_A), UserAction::Mount(NODE_A)];
    let link = Session::replay(Scene::Full, Settings::default(), actions).permalink();
    assert_eq!(link, LINK);
    assert_eq!(
        permalink::decode(&link).map(|link| link.figure),
        Ok("volumes")
    );
}
