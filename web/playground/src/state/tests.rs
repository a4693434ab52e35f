//! The reducer, with the real engine and a stand-in for the browser.

mod intro;
mod saving;
mod stored;

use super::*;
use crate::storage::Backend;
use std::cell::{Cell, RefCell};
use tsunagu_engine::Engine as Simulator;
use tsunagu_i18n::Lang;

/// Stands in for `localStorage`. Its clones share their values, as tabs do.
#[derive(Clone, Default)]
struct Disk {
    values: Rc<RefCell<BTreeMap<String, String>>>,
    is_full: Rc<Cell<bool>>,
}

impl Backend for Disk {
    fn get(&self, key: &str) -> Option<String> {
        self.values.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        if !self.is_full.get() {
            self.values.borrow_mut().insert(key.into(), value.into());
        }
        !self.is_full.get()
    }

    fn keys(&self) -> Vec<String> {
        self.values.borrow().keys().cloned().collect()
    }
}

struct FakeBrowser {
    storage: Storage,
    is_touch: bool,
    reduces_motion: bool,
}

impl FakeBrowser {
    fn with(disk: &Disk) -> FakeBrowser {
        FakeBrowser {
            storage: Storage::new(disk.clone()),
            is_touch: false,
            reduces_motion: false,
        }
    }
}

impl Default for FakeBrowser {
    fn default() -> FakeBrowser {
        FakeBrowser::with(&Disk::default())
    }
}

impl Browser for FakeBrowser {
    fn storage(&self) -> &Storage {
        &self.storage
    }

    fn has_mouse(&self) -> bool {
        !self.is_touch
    }

    fn prefers_reduced_motion(&self) -> bool {
        self.reduces_motion
    }
}

/// Carries out every effect at once, as the store does in its own time.
struct Page {
    state: State,
    browser: FakeBrowser,
    engine: Simulator,
}

impl Page {
    fn open(link: &str, browser: FakeBrowser) -> Page {
        let mut page = Page {
            state: State::new(&props("")),
            browser,
            engine: Simulator::default(),
        };
        page.dispatch(Action::Open(props(link)));
        page
    }

    /// Opens a new tab on this disk.
    fn on(disk: &Disk, link: &str) -> Page {
        Page::open(link, FakeBrowser::with(disk))
    }

    fn dispatch(&mut self, action: Action) {
        let effects = self.state.update(action, &self.browser);
        self.perform(effects);
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Navigate(link) => self.dispatch(Action::Open(props(&link))),
                Effect::StartEngine => self.dispatch(Action::Engine(Signal::Started)),
                Effect::StopEngine => {}
                Effect::Send(request) => {
                    let reply = self.engine.respond(request, drop);
                    self.dispatch(Action::Engine(Signal::Reply(reply)));
                }
            }
        }
    }

    fn run(&mut self, line: &str) {
        self.dispatch(Action::input(Input::Run(line.into())));
    }

    /// Returns the action of the timer that is running for the current frame.
    fn frame_expiry(&self) -> Action {
        Action::FrameExpired(self.state.frame_timer().expect("a frame is playing"))
    }

    fn notice(&self) -> &str {
        self.state.notice.as_deref().unwrap_or_default()
    }

    /// Returns the fragment that the link button copies.
    fn link(&mut self) -> String {
        self.dispatch(Action::Toggle(Panel::CopyLink));
        let shared = self.state.shared.clone().expect("a link");
        let link = tsunagu_protocol::Permalink {
            start: shared
                .challenge
                .as_ref()
                .map_or(&self.state.target.name, |it| &it.start),
            steps: &shared.steps,
            digest: &shared.digest,
        };
        link.to_string()
    }
}

fn props(link: &str) -> PlaygroundProps {
    yew::props!(PlaygroundProps {
        lang: Lang::En,
        state: link.to_owned(),
    })
}

const TAINT: &str = "kubectl taint node node-a node.kubernetes.io/out-of-service=a:NoExecute";

#[test]
fn the_outcome_waits_for_the_last_frame_but_is_saved_at_once() {
    let mut page = Page::open("dead-node", FakeBrowser::default());
    page.run(TAINT);
    assert!(page.browser.storage.is_solved("work.dead-node"));
    for position in 0..5 {
        assert_eq!(page.state.playback.position, Position::Playing(position));
        assert!(!page.state.progress().is_solved());
        page.dispatch(page.frame_expiry());
    }
    assert!(!page.state.playback.is_playing() && page.state.progress().is_solved());
    page.dispatch(Action::Replay);
    assert!(page.state.playback.is_playing() && page.state.progress().is_solved());
}

#[test]
fn a_frame_timer_that_expires_late_changes_nothing() {
    let drain = Action::input(Input::Run("k drain node-b".into()));
    for (action, expected) in [
        (Action::SkipPlayback, Position::Present),
        (Action::HoldFrame(2), Position::Held(2)),
        (Action::HoldPreviousFrame, Position::Held(0)),
        (Action::Replay, Position::Playing(0)),
        (drain, Position::Playing(0)),
        (Action::Change(Change::Undo), Position::Present),
        (Action::Choose("dead-node".into()), Position::Present),
    ] {
        let mut page = Page::open("example", FakeBrowser::default());
        page.run("k drain node-a");
        let expiry = page.frame_expiry();
        page.dispatch(action);
        page.dispatch(expiry);
        assert_eq!(page.state.playback.position, expected);
    }
}

#[test]
fn a_click_on_a_step_that_is_no_longer_listed_shows_the_present() {
    let mut page = Page::open("example", FakeBrowser::default());
    page.run("k drain node-a");
    page.run("k uncordon node-a");
    for action in [Action::HoldFrame(2), Action::Replay] {
        page.dispatch(action);
        assert_eq!(page.state.playback.position, Position::Present);
    }
}

#[test]
fn a_tick_after_the_reply_does_not_count_against_the_next_request() {
    let mut page = Page::open("example", FakeBrowser::default());
    page.dispatch(Action::Engine(Signal::Tick));
    assert!(!page.state.queue.is_slow());
}

#[test]
fn the_headline_denies_a_loss_only_if_there_was_none() {
    for (name, uses_hint, expected) in [
        ("dead-node", false, "No data lost, no hints."),
        ("dead-node", true, "No data lost."),
        ("lost-site", false, "No hints used."),
        ("lost-site", true, ""),
    ] {
        let mut page = Page::open(name, FakeBrowser::default());
        if uses_hint {
            page.dispatch(Action::UseHint);
        }
        for input in page.state.task.solution.clone() {
            page.dispatch(Action::input(input));
        }
        page.dispatch(Action::SkipPlayback);
        let message = crate::headline::message(&page.state).expect("a headline");
        assert_eq!((message.title, message.detail), ("Solved", expected));
    }
}

#[test]
fn the_steps_stay_listed_until_the_next_change() {
    let browser = FakeBrowser {
        reduces_motion: true,
        ..FakeBrowser::default()
    };
    let mut page = Page::open("example", browser);
    for (line, count) in [
        ("k drain node-a", 6),
        ("k get pods", 6),
        ("k uncordon node-a", 0),
        ("k drain node-b", 6),
    ] {
        page.run(line);
        let playback = &page.state.playback;
        assert_eq!(
            (playback.frames.len(), playback.position),
            (count, Position::Present),
            "{line}"
        );
    }
    page.dispatch(Action::Change(Change::Undo));
    assert!(page.state.playback.frames.is_empty());
}

#[test]
fn a_frame_is_held_until_the_next_input() {
    let mut page = Page::open("dead-node", FakeBrowser::default());
    page.run(TAINT);
    for (action, expected) in [
        (Action::HoldPreviousFrame, Position::Held(0)),
        (Action::HoldFrame(3), Position::Held(3)),
        (Action::HoldNextFrame, Position::Held(4)),
        (Action::Show(Pane::Terminal), Position::Held(4)),
    ] {
        page.dispatch(action);
        assert_eq!(page.state.playback.position, expected);
        assert!(!page.state.progress().is_solved());
    }

    for action in [
        Action::HoldNextFrame,
        Action::Type("k".into()),
        Action::Edit {
            name: "app.yaml".into(),
            text: "#".into(),
        },
        Action::Offer(Vec::new()),
        Action::RunQuoted("ls".into()),
        Action::input(Input::Run(String::new())),
    ] {
        page.dispatch(action);
        assert_eq!(page.state.playback.position, Position::Present);
        assert!(page.state.progress().is_solved());
        page.dispatch(Action::HoldPreviousFrame);
        assert_eq!(page.state.playback.position, Position::Held(4));
    }
}

#[test]
fn leaving_a_slow_start_stops_only_what_somebody_else_has_written() {
    for (link, expected) in [("dead-node", None), ("v5.playground.example~x", Some(0))] {
        let (mut state, browser) = (State::new(&props("")), FakeBrowser::default());
        let ticks = vec![Action::Engine(Signal::Tick); 20];
        let start = [Action::Open(props(link)), Action::Engine(Signal::Started)];
        for action in start.into_iter().chain(ticks).chain([Action::Leave]) {
            state.update(action, &browser);
        }
        assert_eq!(state.work.stop_at, expected, "{link}");
    }
}

#[test]
fn a_step_that_is_still_playing_is_not_run_twice() {
    let browser = FakeBrowser {
        is_touch: true,
        ..FakeBrowser::default()
    };
    let mut page = Page::open("first-volume", browser);
    let lines = page.state.task.solution.clone();
    for index in [0, 1, 2, 2] {
        page.dispatch(Action::RunQuoted(lines[index].line().into()));
    }
    assert_eq!(
        (
            page.state.view.input_count,
            page.state.progress().completed_steps()
        ),
        (3, 3)
    );
    assert_eq!(
        (page.state.screen.pane, page.state.screen.focus),
        (Pane::Task, None)
    );
}

#[test]
fn a_received_challenge_becomes_the_last_one_only_when_it_is_worked_on() {
    let mut page = Page::open("example", FakeBrowser::default());
    page.dispatch(Action::Ask(Request::Pack(
        "{title: Sent, description: d}".into(),
    )));
    assert_eq!(
        page.state.work.received.as_ref().map(|it| &*it.title),
        Some("Sent")
    );
    assert_eq!(page.browser.storage.last().as_deref(), Some("example"));
    page.run("touch mine");
    let again = Page::open("", page.browser).state;
    assert!(again.task.title == "Sent" && again.files.contains_key("mine"));
}

#[test]
fn the_texts_of_an_author_do_not_take_back_their_commands() {
    let mut page = Page::open(PREVIEW, FakeBrowser::default());
    page.run("k cordon node-c");
    page.dispatch(Action::Describe {
        path: &["title"],
        text: "Last night: #1".into(),
    });
    page.dispatch(Action::Describe {
        path: &["debrief", "cause"],
        text: "a\n\\\u{7f}\u{fffe}".into(),
    });
    page.dispatch(Action::Restart);
    let State { task, view, .. } = &page.state;
    assert_eq!(
        (&*task.title, &*task.debrief.cause),
        ("Last night: #1", "a\n\\\u{7f}\u{fffe}")
    );
    assert_eq!((task.error.as_deref(), view.input_count), (None, 1));
}
