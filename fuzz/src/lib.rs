//! Properties that must hold for any input. cargo-fuzz calls these functions with inputs from
//! libFuzzer; `tests/fuzz.rs` calls them with the seeds and a fixed number of mutations, on any
//! toolchain.

use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::quorum::Plan;
use tsunagu_lessons::volumes::script::Script;
use tsunagu_lessons::volumes::{LESSON, Press, Settings};
use tsunagu_model::{Model, Timeline};
use tsunagu_story::{Story, volume};
use tsunagu_words::Lang;

/// Checks the input both as a complete permalink and as the body of a permalink with a valid
/// checksum.
pub fn permalink(bytes: &[u8]) {
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    if let Ok((lesson, body)) = permalink::decode(text) {
        assert_eq!(permalink::encode(lesson, body), text, "a link has only one encoding");
        chapter(body);
        script(body);
        quorum(body);
    }
    let link = permalink::encode(LESSON, text);
    match permalink::decode(&link) {
        Ok(parts) => assert_eq!(parts, (LESSON, text), "a link round-trips"),
        Err(bad) => assert!(link.len() > permalink::MAX_LEN, "{bad:?} for {link}"),
    }
    chapter(text);
    script(text);
    quorum(text);
}

/// Treats `body` as the chapter's settings and clicks. If it parses, it must replay without
/// violating an invariant and round-trip through its link.
fn chapter(body: &str) {
    let Ok((settings, presses)) = Settings::read(body) else { return };
    let link = settings.link(presses.iter().copied());
    if let Ok((_, again)) = permalink::decode(&link) {
        assert_eq!(Settings::read(again), Ok((settings, presses.clone())), "{link}");
        assert_eq!(again, body, "each state has one link");
    }
    assert_eq!(Press::replay(settings, presses).now().broken(), None, "{link}");
}

/// Treats `body` as a story.
fn script(body: &str) {
    let Ok(script) = Script::read(body) else { return };
    comes_back(&script);
    let mut timeline = Timeline::of(script.given);
    for command in script.steps {
        timeline.apply(command);
    }
    assert_eq!(timeline.now().broken(), None, "{body}");
}

/// Replays a body that decodes as a `quorum` link.
fn quorum(body: &str) {
    let Ok((plan, commands)) = Plan::read(body) else { return };
    assert_eq!(plan.replay(commands).now().broken(), None, "{body}");
}

fn comes_back(script: &Script) {
    let link = script.link();
    match permalink::decode(&link).and_then(|(_, body)| Script::read(body)) {
        Ok(again) => assert_eq!(&again, script, "{link}"),
        Err(LinkError::TooLong) => assert!(link.len() > permalink::MAX_LEN),
        // The story has more nodes or StorageClasses than the page can show.
        Err(bad) => assert_eq!(bad, LinkError::InvalidState, "{link}"),
    }
}

/// Treats the input as a story file. It must either be rejected with a position inside the file, or
/// run with the same results in both languages.
pub fn story(bytes: &[u8]) {
    let most = 1 + bytes.iter().filter(|byte| matches!(byte, b'\n' | b'\r')).count();
    let story = match Story::read("-", bytes) {
        Ok(story) => story,
        Err(bad) => {
            assert!(
                (1..=most).contains(&bad.location.line) && bad.location.column > 0,
                "{bad}: the input has {most} lines"
            );
            return;
        }
    };
    match (story.run(Lang::En), story.run(Lang::Ja)) {
        (Ok(en), Ok(ja)) => {
            assert!(en.checks().eq(ja.checks()), "the results depend on the language");
            assert_eq!(en.failures().count() == 0, en.passed());
            if let Some(script) = volume::script(&story) {
                comes_back(&script.expect("a story that runs can be encoded"));
            }
        }
        (Err(en), Err(ja)) => assert_eq!(en, ja),
        (en, ja) => panic!("{en:?}, but {ja:?}"),
    }
}
