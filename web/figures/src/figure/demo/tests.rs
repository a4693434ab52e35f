//! The links that a figure writes, with `request-path` as the example of a figure with a clock.

use super::*;
use tsunagu_lessons::outage::request_path::{Click, Run};
use tsunagu_lessons::outage::shop::Part;
use tsunagu_lessons::volumes::{NODE_A, Scene, Session, Settings, UserAction};

fn open<S: State>(opening: S, code: &str) -> Demo<S> {
    let link = permalink::decode(code).expect("a valid link");
    Demo::new(opening, &link.body, 0).paused_at(link.moment)
}

fn click(part: Part) -> Click {
    Click { part, tick: 0 }
}

#[test]
fn a_link_has_the_result_during_playback_and_the_moment_during_a_pause() {
    let play = |demo: Rc<Demo<_>>, playback| demo.reduce(Action::Playback(playback));
    let result = Demo::after(Rc::<Run>::default(), [click(Part::NodeB1)]);
    let playing = play(
        play(result.clone(), Playback::Start),
        Playback::Advance(1_450),
    );
    assert_eq!(playing.link(), result.code);

    let paused = play(playing, Playback::Pause);
    assert_eq!(
        play(paused.clone(), Playback::Advance(16)).link(),
        paused.link()
    );
    let opened = open(Rc::<Run>::default(), &paused.link());
    assert_eq!(
        (&opened.clock, opened.link()),
        (&paused.clock, paused.link())
    );
    assert_eq!(opened.suggestion(), Some(Action::Playback(Playback::Play)));
    assert!(opened.motion().0.is_empty());

    let finished = play(play(paused, Playback::Play), Playback::Advance(1_000_000));
    assert_eq!(finished.link(), result.code);
}

#[test]
fn a_moment_beyond_the_end_opens_the_result() {
    let result = Demo::after(Rc::<Run>::default(), [click(Part::Vpn)]);
    let last = result.state.ticks().len() - 1;
    for (event, offset) in [(usize::MAX, 0), (last, u32::MAX)] {
        let opened = Demo::clone(&result).paused_at(Some(Moment { event, offset }));
        assert_eq!(opened.link(), result.code);
    }
}

#[test]
fn a_running_figure_opens_its_link_after_hundreds_of_clicks() {
    let demo = Demo::after(Rc::<Run>::default(), [click(Part::M1); 504]);
    assert_eq!(open(Rc::<Run>::default(), &demo.link()).code, demo.code);
}

#[test]
fn a_click_that_would_not_fit_into_a_link_is_refused() {
    let attach = UserAction::Attach(NODE_A);
    let session = |count| Session::replay(Scene::Full, Settings::default(), vec![attach; count]);
    let mut demo = Demo::after(session(3_040), []);
    let click = demo.state.hint(demo.state.discoveries()[0], Lang::En);
    let click = click.expect("a hint").action;
    for _ in 0..40 {
        demo = demo.reduce(click);
        assert_eq!(open(session(0), &demo.link()).code, demo.code);
    }
    let Hint { action, text, .. } = demo.hint(Lang::En).expect("a hint");
    assert!(text.contains("limit of steps"), "{text}");
    assert_eq!(demo.reduce(action).code, session(0).permalink());
}
