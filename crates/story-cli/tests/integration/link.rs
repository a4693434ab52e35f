//! Tests of `story link`.

use crate::support::{PASSING, run, run_with_stdin};
use tsunagu_lessons::permalink;
use tsunagu_lessons::volumes::script::Script;

#[test]
fn link_decodes_to_the_story() {
    let output = run_with_stdin(&["link", "-"], PASSING);
    output.assert_success();
    let link = output.stdout.trim_end();
    let (lesson, body) = permalink::decode(link).unwrap();
    let script = Script::parse_permalink(body).unwrap();
    assert_eq!(
        (lesson, script.title.ja.as_str()),
        ("volumes", "2 台目のノードは拒否される")
    );
    let expectations: Vec<_> = script
        .expectations
        .iter()
        .map(|item| (item.step, item.text.as_str()))
        .collect();
    assert_eq!(
        expectations,
        [
            (2, "outcome: attached-elsewhere"),
            (2, "volumes.pv-1.attached: [node-a]")
        ]
    );

    let with_base = run_with_stdin(
        &["link", "-", "--base", "http://127.0.0.1:8080/?lang=ja#old"],
        PASSING,
    );
    assert_eq!(
        with_base.stdout,
        format!("http://127.0.0.1:8080/?lang=ja#{link}\n")
    );
}

#[test]
fn only_stories_of_the_volume_model_can_be_linked() {
    let output = run(&["link", "tests/stories/rule-book/expansion.yaml"]);
    assert_eq!((output.code, output.stdout.as_str()), (2, ""));
    let message = "the demo can only open stories of the `volume` model\n";
    assert!(output.stderr.ends_with(message), "{output:?}");
}

#[test]
fn too_many_nodes_are_rejected() {
    let nodes: String = (0..13)
        .map(|index| format!("{{name: n{index}}}, "))
        .collect();
    let story = PASSING.replace("{name: node-a},", &format!("{nodes} {{name: node-a}},"));
    let output = run_with_stdin(&["link", "-"], &story);
    assert_eq!((output.code, output.stdout.as_str()), (2, ""));
    assert_eq!(
        output.stderr,
        "error: <stdin>: the demo supports at most 12 nodes and 12 StorageClasses\n"
    );
}

#[test]
fn overlong_link_is_rejected() {
    let attach = "  - attach: {claim: data, node: node-a}\n";
    let mount = "  - mount: {claim: data, node: node-a, pod: web-1}\n";
    let story = PASSING.replace(attach, &[attach, &mount.repeat(900)].concat());
    let output = run_with_stdin(&["link", "-"], &story);
    assert_eq!((output.code, output.stdout.as_str()), (2, ""));
    let message = "bytes long, but the limit is 8192\n";
    assert!(output.stderr.ends_with(message), "{output:?}");
}
