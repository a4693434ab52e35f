//! Tests of `story explain`.

use crate::support::{PASSING, failing, run, run_with_env, run_with_stdin};

#[test]
fn output_matches_snapshots() {
    for (directory, name) in [
        ("reports", "R01-rollout-deadlock"),
        ("chapter", "zones-immediate-comes-first"),
        ("chapter", "force-detach-leaves-a-writer"),
    ] {
        for lang in ["en", "ja"] {
            let file = format!("tests/stories/{directory}/{name}.yaml");
            let output = run(&["explain", &file, "--lang", lang]);
            output.assert_success();
            insta::assert_snapshot!(format!("{name}.{lang}"), output.stdout);
        }
    }
}

#[test]
fn failed_expectation_is_shown_but_exits_with_0() {
    let output = run_with_stdin(&["explain", "-"], &failing());
    output.assert_success();
    let failure = "expected  ✗ outcome: ok, but got attached-elsewhere\n";
    assert!(output.stdout.contains(failure), "{output:?}");
    let summary = "\nExpectations: 1 passed, 1 failed.\n";
    assert!(output.stdout.ends_with(summary), "{output:?}");
}

#[test]
fn because_field_is_omitted_if_it_names_the_rejecting_rule() {
    let because_lines = |reason: &str| {
        let story = PASSING.replace(
            ": attached-elsewhere}",
            &format!(": attached-elsewhere}}\n    because: {reason}"),
        );
        let output = run_with_stdin(&["explain", "-"], &story);
        output.assert_success();
        output
            .stdout
            .lines()
            .filter(|line| line.starts_with("   because"))
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    assert_eq!(because_lines("attached-elsewhere"), [""; 0]);
    assert_eq!(because_lines("Report R01"), ["   because   Report R01"]);
}

#[test]
fn language_comes_from_the_flag_or_the_locale() {
    const JAPANESE: &str = "2 台目のノードは拒否される";
    const ENGLISH: &str = "A second node is rejected";
    let title = |args: &[&str], env: &[(&str, &str)]| {
        let output = run_with_env(args, PASSING, env);
        output.stdout.lines().next().unwrap().to_owned()
    };
    let args = &["explain", "-"];
    assert_eq!(title(args, &[]), ENGLISH);
    assert_eq!(title(args, &[("LANG", "ja_JP.UTF-8")]), JAPANESE);
    assert_eq!(title(args, &[("LANG", "de_DE.UTF-8")]), ENGLISH);
    let env = &[("LANG", "ja_JP.UTF-8"), ("LC_ALL", "C")];
    assert_eq!(title(args, env), ENGLISH);
    let env = &[("LANG", "C"), ("LC_MESSAGES", "ja_JP"), ("LC_ALL", "")];
    assert_eq!(title(args, env), JAPANESE);
    let args = &["explain", "-", "--lang", "en"];
    assert_eq!(title(args, &[("LANG", "ja_JP.UTF-8")]), ENGLISH);
}

#[test]
fn time_flag_has_no_effect_on_a_model_without_a_clock() {
    let plain = run_with_stdin(&["explain", "-"], PASSING).stdout;
    let timed = run_with_stdin(&["explain", "--time", "-"], PASSING).stdout;
    assert_eq!(plain, timed);
    assert!(!plain.contains("   time "), "{plain}");
}

#[test]
fn given_section_is_shown_with_one_line_per_list_item() {
    let story = "{title: Example, model: sandbox, given: {nodes: [{name: node-a}, {name: node-b}], \
                 pool: {name: warm, replicas: 2}, storage: {mount: bind}}, steps: []}";
    let output = run_with_stdin(&["explain", "-"], story);
    output.assert_success();
    let given = "\nGiven\n   nodes {name: node-a}\n   nodes {name: node-b}\n   \
                 pool {name: warm, replicas: 2}\n   storage {mount: bind}\n";
    assert!(output.stdout.contains(given), "{output:?}");
}
