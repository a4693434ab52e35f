//! Tests `tsunagu explain`, and the hint in `why` that points to it.

use crate::support::{cli, code, err, out, run_with_stdin};
use crate::{as_json, run};
use tsunagu_catalog::{Rule, catalog};

const ID: &str = "nfs-client-missing";

fn rule() -> &'static Rule {
    catalog().rule(ID).unwrap()
}

#[test]
fn prints_an_entry_in_either_language() {
    let rule = rule();
    for (lang, summary, fix) in [
        ("en", &rule.summary.en, &rule.fix.en),
        ("ja", &rule.summary.ja, &rule.fix.ja),
    ] {
        let output = run(&["explain", ID, "--lang", lang]);
        assert_eq!((code(&output), err(&output)), (0, ""));
        let text = out(&output);
        assert!(
            text.starts_with(&format!("{}  [{ID}]\n  {summary}\n", rule.title)),
            "{text}"
        );
        for part in [
            fix,
            &rule.confirm.command,
            &rule.examples[0],
            &rule.sources[0],
        ] {
            assert!(text.contains(part.trim()), "{text} lacks {part}");
        }
    }
}

#[test]
fn the_risk_of_a_rule_precedes_its_fix() {
    let rule = catalog().rule("mountpoint-s3-write-not-allowed").unwrap();
    let risk = &rule.risk.as_ref().unwrap().en;
    for output in [
        run(&["explain", &rule.id]),
        run_with_stdin(&mut cli(&["why", "-"]), &rule.examples[0]),
    ] {
        let text = out(&output);
        let position = |part: &str| text.find(part).expect(part);
        assert!(position(risk) < position("- allow-overwrite"), "{text}");
    }
}

#[test]
fn json_is_localized_and_keeps_the_values_of_the_rule_file() {
    let entry = as_json(&run(&["explain", ID, "--json", "--lang", "ja"]));
    assert_eq!(entry["rule"], ID);
    assert_eq!(entry["driver"], "nfs");
    assert_eq!(entry["operation"], "mount");
    assert_eq!(entry["persistence"], "permanent");
    assert_eq!(entry["summary"], rule().summary.ja);
    assert_eq!(entry["confirm"]["command"], rule().confirm.command);
}

#[test]
fn lists_every_rule_without_an_argument() {
    let expected: Vec<&str> = catalog().pages().map(|rule| &*rule.id).collect();
    let output = run(&["explain"]);
    let listed: Vec<&str> = out(&output)
        .lines()
        .filter_map(|line| line.strip_prefix("  ")?.split(' ').next())
        .collect();
    assert_eq!(listed, expected);
    assert!(out(&output).contains("\nNFS  [nfs]\n"));

    let entries = as_json(&run(&["explain", "--json"]));
    assert_eq!(entries.as_array().unwrap().len(), expected.len());
}

#[test]
fn lists_the_rules_of_a_driver() {
    let output = run(&["explain", "nfs"]);
    assert!(out(&output).contains(ID) && !out(&output).contains("ebs-"));
}

#[test]
fn a_message_or_an_event_reason_finds_its_entry() {
    let multi_attach =
        "Multi-Attach error for volume \"pvc-1\" Volume is already used by pod(s) web-0";
    for (query, id) in [
        ("FailedMount", "mount-failed"),
        ("NFS-client-m", ID),
        ("released pv", "released-pv"),
        ("ContainerCreating", "mount-failed"),
        (multi_attach, "held-by-running-pod"),
        (&rule().examples[0], ID),
    ] {
        let output = run(&["explain", query]);
        assert!(out(&output).contains(id), "{query}: {}", out(&output));
    }
}

#[test]
fn a_provisioner_name_stands_for_its_driver() {
    let output = run(&["explain", "ebs.csi.aws.com"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert_eq!(out(&output), out(&run(&["explain", "aws-ebs"])));
}

#[test]
fn unknown_rule_is_an_error_with_a_suggestion() {
    for (id, hint) in [
        ("nfs-cleint-missing", "did you mean nfs-client-missing"),
        ("zzzz", "run `tsunagu explain`"),
    ] {
        let output = run(&["explain", id]);
        assert_eq!((code(&output), out(&output)), (2, ""), "{id}");
        assert!(err(&output).contains(hint), "{}", err(&output));
    }
}
