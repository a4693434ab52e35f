//! The introduction, with the replies that the generator computes.

use super::*;
use crate::ByAddress;

/// Opens the introduction. The engine has been asked for, but has not arrived.
fn open() -> Page {
    let props = PlaygroundProps {
        intro_replies: ByAddress(tsunagu_engine::intro_replies(Lang::En).into()),
        ..props("")
    };
    let mut page = Page {
        state: State::new(&props),
        browser: FakeBrowser::default(),
        engine: Simulator::default(),
    };
    let effects = page.state.update(Action::Open(props), &page.browser);
    assert_eq!(effects, [Effect::StartEngine]);
    page
}

fn shown(page: &Page) -> serde_json::Value {
    serde_json::json!(*page.state.view)
}

#[test]
fn it_is_answered_without_the_engine_and_as_the_engine_would() {
    let (mut early, mut late) = (open(), Page::open("", FakeBrowser::default()));
    assert!(early.state.is_open && !early.state.awaits_download());
    for change in [Change::MakeMistake, Change::UndoLoss] {
        early.dispatch(Action::Change(change.clone()));
        late.dispatch(Action::Change(change));
        assert_eq!(shown(&early), shown(&late));
        assert!(early.state.playback == late.state.playback);
    }
    assert!(early.state.queue.engine == Engine::Loading);

    early.dispatch(Action::Choose("first-volume".into()));
    assert!(early.state.awaits_download());
    early.dispatch(Action::Engine(Signal::Started));
    assert!(early.state.is_open && !early.state.awaits_download());
}

#[test]
fn the_engine_catches_up_before_it_answers_another_request() {
    let (mut early, mut late) = (open(), Page::open("", FakeBrowser::default()));
    for page in [&mut early, &mut late] {
        page.dispatch(Action::Change(Change::MakeMistake));
        page.dispatch(Action::Change(Change::MakeMistake));
    }
    early.dispatch(Action::Engine(Signal::Started));
    assert_eq!(early.state.error, None);
    assert_eq!(shown(&early), shown(&late));
}
