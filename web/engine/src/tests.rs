//! What the engine sends for hostile sessions. The browser tests cover the ordinary ones.

use super::*;
use std::cell::Cell;

fn opening(start: &str) -> Opening {
    Opening {
        lang: "en".into(),
        start: Start::Named(start.into()),
        steps: "".into(),
        drafts: [].into(),
        stop_at: None,
    }
}

#[test]
fn a_view_stays_small_and_says_what_it_cuts() {
    let lines = [
        "seq 9000 > .a; for n in $(seq 300); do head -c 900 .a > $n; done",
        "cat .a",
        "cat .a",
    ];
    let (_, update) = prerender("example", &lines, Lang::En);
    let output = &update.view.entries[0].output;
    assert!(output.starts_with("[The first ") && output.ends_with("\n9000\n"));
    assert!(serde_json::json!(update).to_string().len() < 100_000);
}

#[test]
fn a_replay_reports_its_stages_and_stops_before_one() {
    let steps = prerender("example", &["ls", "ls", "ls"], Lang::En).1.steps;
    for (stop_at, last_stage, inputs) in [(None, 3, 3), (Some(2), 2, 1), (Some(0), 0, 0)] {
        let (mut engine, stage) = (Engine::default(), Cell::new(0));
        let (_, update) = engine.open(
            Opening {
                steps: steps.clone(),
                stop_at,
                ..opening("example")
            },
            |it| stage.set(it),
        );
        assert_eq!((stage.get(), update.view.input_count), (last_stage, inputs));
        // Its steps would replace the saved ones.
        let reply = engine.respond(Request::Change(Change::Undo), drop);
        assert_eq!(matches!(reply, Reply::Refused(_)), stop_at == Some(0));
    }
}

#[test]
fn a_challenge_that_is_too_large_to_show_is_refused() {
    for (rest, expected) in [
        (
            format!("hints: [{}]", "a,".repeat(11)),
            "hints: there are more than 10",
        ),
        (
            format!("hints: [a{}]", "`".repeat(41)),
            "line 3: a text can have",
        ),
        ("#".repeat(300_000), "the file has more than"),
        ("#".repeat(3_000_000), "The link is damaged"),
        ("setup: [{tyr: ls}]".into(), "line 3: expected a command"),
    ] {
        let start = packed(&format!("title: a\ndescription: b\n{rest}"));
        let error = Engine::default()
            .open(opening(&start), drop)
            .0
            .error
            .expect(expected);
        assert!(error.starts_with(expected), "{error}");
    }
}
