//! What the engine sends for hostile sessions.

mod picture;

use super::*;
use crate::share::packed;
use std::cell::Cell;
use tsunagu_i18n::Lang;
use tsunagu_protocol::{Change, Input, Opening, Start, Update};

fn opening(start: &str) -> Opening {
    Opening {
        lang: "en".into(),
        start: Start::Named(start.into()),
        steps: "".into(),
        drafts: [].into(),
        digest: "".into(),
        stop_at: None,
    }
}

#[test]
fn a_view_stays_small_and_says_what_it_cuts() {
    let lines = [
        "seq 9000 > .a",
        "head -c 900 .a | tee $(seq 300)",
        "cat .a",
        "cat .a",
    ];
    let (_, update) = prerender("example", &lines, Lang::En);
    let output = &update.view.entries[0].output;
    assert!(
        output.starts_with("[The first ") && output.ends_with("\n9000\n"),
        "{output}"
    );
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
            |number| stage.set(number),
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
        ("#".repeat(8_000_000), "The link is damaged"),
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

#[test]
fn a_secret_is_found_however_it_is_written() {
    for (keys, line, expected) in [
        ("", "k get secrets", false),
        ("", "a=secret\nk create $a generic a", true),
        ("setup: [a=secret, k create $a generic a]", "ls", true),
        ("solution:\n- k create\n  secret generic a", "ls", true),
        ("files: {.a: 'kind: Secret'}", "ls", true),
    ] {
        let mut engine = Engine::default();
        engine.open(
            opening(&packed(&format!("title: a\ndescription: b\n{keys}"))),
            drop,
        );
        engine.respond(
            Request::Change(Change::Input(Input::Run(line.into()))),
            drop,
        );
        let reply = engine.respond(Request::Share { with_steps: true }, drop);
        assert!(
            matches!(reply, Reply::Shared(shared) if shared.has_secret == expected),
            "{keys} {line}"
        );
    }
}

#[test]
fn sharing_names_the_files_that_the_editor_does_not_show() {
    let start = packed(
        "{title: a, description: b, files: {.hidden: a, deleted: a}, \
         setup: [{file: deleted, text: b}, rm deleted], solution: [{file: fix, text: a}]}",
    );
    let mut engine = Engine::default();
    assert!(engine.open(opening(&start), drop).1.files.is_empty());
    let reply = engine.respond(Request::Share { with_steps: false }, drop);
    assert!(matches!(reply, Reply::Shared(shared) if shared.files == ".hidden, deleted, fix"));
}

#[test]
fn a_file_reverts_to_its_text_after_the_setup() {
    let start =
        packed("{title: a, description: b, files: {f: old}, setup: [{file: f, text: new}]}");
    assert_eq!(
        Engine::default().open(opening(&start), drop).0.files["f"],
        "new"
    );
}
