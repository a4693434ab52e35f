//! Properties that must hold for any input. cargo-fuzz calls these functions with inputs from
//! libFuzzer; `tests/workspace/fuzz.rs` calls them with the seeds and a fixed number of mutations,
//! on any toolchain.

use tsunagu_engine::Engine;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use tsunagu_lessons::quorum::FigureState;
use tsunagu_lessons::volumes::{Scene, Session};
use tsunagu_model::Model;
use tsunagu_playground::{Status, Terminal};
use tsunagu_protocol::packing::pack;
use tsunagu_protocol::{Change, Opening, Permalink, Reply, Request, Start};
use tsunagu_shell::{Environment, Machine, ProcessGroup};
use tsunagu_story::Story;

/// Checks the input both as a complete permalink and as the body of a permalink with a valid
/// checksum.
pub fn permalink(bytes: &[u8]) {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    check_link(text);
    // Random bytes seldom have a valid checksum, so they would not reach the migrations.
    for figure in [Scene::Full.slug(), "request-path", "cold-start", "quorum"] {
        for version in 1..=permalink::VERSION {
            let content = format!("v{version}.{figure}.{text}");
            check_link(&format!("{content}.{}", permalink::checksum(&content)));
        }
    }
    let link = permalink::encode(Scene::Full.slug(), text);
    match permalink::decode(&link) {
        Ok(decoded) => assert_eq!(decoded.body, text, "a link round-trips"),
        // A dot would end the body, and base64 has none.
        Err(error) => assert!(
            link.len() > permalink::MAX_LEN || text.contains('.'),
            "{error:?} for {link}"
        ),
    }
    check_demo(text);
    check_quorum(text);
}

/// Treats `body` as the settings and actions of the `volumes` figure. If it parses, it must replay
/// without violating an invariant and round-trip through its link.
fn check_demo(body: &str) {
    let Ok(session) = Session::parse_permalink(Scene::Full, body) else {
        return;
    };
    let link = session.permalink();
    if let Ok(decoded) = permalink::decode(&link) {
        assert_eq!(decoded.body, body, "each state has one link");
    }
    let world = session.cluster().history.now();
    assert_eq!(world.violated_invariant(), None, "{link}");
}

/// If `text` is a link, it must be written back as it is, or else in a later version.
fn check_link(text: &str) {
    let Ok(link) = permalink::decode(text) else {
        return;
    };
    let written = link.to_string();
    let [version, new_version] = [text, &written].map(|link| link.split('.').next());
    if new_version <= version {
        assert_eq!(written, text, "a link has only one encoding");
    } else if permalink::fits(&written) {
        assert_eq!(permalink::decode(&written).as_ref(), Ok(&link), "{text}");
    }
    check_demo(&link.body);
    check_quorum(&link.body);
}

/// Treats `body` as the state of the `quorum` figure. If it parses, it must replay without
/// violating an invariant.
fn check_quorum(body: &str) {
    let Ok(state) = FigureState::parse_permalink(body) else {
        return;
    };
    let timeline = state.replay();
    assert_eq!(timeline.now().violated_invariant(), None, "{body}");
}

/// Treats the input as a story file. It must either be rejected with a position inside the file, or
/// run with the same results each time.
pub fn story(bytes: &[u8]) {
    let line_count = 1 + bytes
        .iter()
        .filter(|byte| matches!(byte, b'\n' | b'\r'))
        .count();
    let run = || Story::read("-", bytes)?.run();
    let result = run();
    assert_eq!(result, run(), "the result is deterministic");
    if let Err(error) = result {
        let location = error.location.expect("an invalid story has a location");
        assert!(
            (1..=line_count).contains(&location.line) && location.column > 0,
            "{error}: the input has {line_count} lines"
        );
    }
}

/// Runs the lines that start with `$` or `>` in the playground, and applies the whole input as a manifest.
/// No invariant of the model or of the store may be violated, and a command that is not simulated
/// may change nothing.
pub fn playground(bytes: &[u8]) {
    let text = without_jq(bytes);
    let mut terminal = Terminal::new(Lang::En);
    terminal.write_file(
        "app.yaml",
        include_str!("../../crates/playground/tests/transcripts/app.yaml"),
    );
    terminal.write_file("input.yaml", &text);
    let commands = text
        .lines()
        .filter_map(|line| line.strip_prefix("$ ").or(line.strip_prefix("> ")));
    for line in commands.chain(["k apply -f input.yaml", "k describe all,pvc,pv,pdb"]) {
        let before = terminal.cluster().clone();
        let _ = terminal.complete(line);
        let status = terminal.run(line).status;
        let after = terminal.cluster();
        assert!(
            status != Status::NotSimulated || after.world() == before.world(),
            "{line}"
        );
        assert_eq!(after.violated_invariant(&before), None, "{line}");
    }
}

/// A jq filter can run forever, on a command line or in a container. yq is not simulated.
fn without_jq(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).replace("jq", "yq")
}

/// Opens the input as a link to the playground, as the challenge in a link, and as the steps in one.
/// A link must survive printing, and whatever opens must survive the other requests.
pub fn playground_link(bytes: &[u8]) {
    let text = without_jq(bytes);
    let (steps, empty) = (pack(&text), pack("{title: a, description: b}"));
    let [challenge, empty] = [&steps, &empty].map(|it| format!("{}{it}", Permalink::PACKED));
    let link = Permalink::parse(text.trim());
    if !link.start.contains('~') {
        assert_eq!(Permalink::parse(&link.to_string()), link);
    }
    for (start, steps) in [(link.start, link.steps), (&challenge, ""), (&empty, &steps)] {
        let mut engine = Engine::default();
        let opening = Opening {
            lang: "en".into(),
            start: Start::Named(start.into()),
            steps: steps.into(),
            drafts: [].into(),
            digest: "".into(),
            stop_at: None,
        };
        let Reply::Opened { task, update } = engine.respond(Request::Open(opening), drop) else {
            panic!("every link opens, if only to an error")
        };
        if task.error.is_none() && !update.is_rejected {
            assert_eq!(task.checks.len(), update.view.progress.passed.len());
            let changes =
                [Change::MakeMistake, Change::Undo, Change::SkipAhead].map(Request::Change);
            for request in changes
                .into_iter()
                .chain([Request::Share { with_steps: true }, Request::MakeChallenge])
            {
                engine.respond(request, drop);
            }
        }
    }
}

/// Runs the input as a script. A clone of the process must give the same result.
pub fn shell(bytes: &[u8]) {
    let script = String::from_utf8_lossy(bytes);
    let (mut machine, mut group) = (
        Machine::new("box"),
        ProcessGroup::new(&["bash", "-c", &script], Environment::default()),
    );
    group.run(&mut machine);
    let [first, second] = [(machine.clone(), group.clone()), (machine, group)]
        .map(|(mut machine, mut group)| (machine.run(&mut group), group.take_text()));
    assert_eq!(first, second);
}
