//! Tests of message matching and of rule validation.

use crate::action::Action;
use crate::validate::problems;
use crate::{Catalog, Confidence, Context, Driver, Operation, Pattern, Rule, normalize};

fn patterns(texts: &[&str]) -> Vec<Pattern> {
    texts.iter().map(|text| text.to_string().into()).collect()
}

/// Returns a valid rule of the driver `disk` that matches `pattern`.
fn rule(id: &str, pattern: &str) -> Rule {
    let yaml = format!(
        "
id: {id}
driver: disk
title: '{pattern}'
operation: attach
persistence: permanent
confidence: certain
patterns: ['{pattern}']
summary: {{en: It failed., ja: 失敗しました。}}
explanation: {{en: It is broken., ja: 壊れています。}}
confirm: {{command: kubectl get pv, en: Look., ja: 確認します。}}
fix: {{en: Change it., ja: 変更します。}}
sources: [https://example.com/errors]
examples: ['{pattern}']
near_misses: [all is well]"
    );
    serde_saphyr::from_str(&yaml).expect("a rule")
}

fn catalog(rules: Vec<Rule>) -> Catalog {
    let drivers = ["disk", "file"].map(|id| Driver {
        id: id.into(),
        name: id.into(),
        name_ja: None,
        provisioners: vec![format!("{id}.csi.example.com"), format!("in-tree/{id}")],
        controller_logs: None,
        node_logs: None,
    });
    Catalog::new(drivers.into(), rules)
}

/// Returns the ID of the best match, after checking that it does not depend on rule order.
fn winner(mut rules: Vec<Rule>, message: &str, context: &Context<'_>) -> Option<String> {
    let best = |rules| Some(catalog(rules).best_match(message, context)?.rule.id.clone());
    let forward = best(rules.clone());
    rules.reverse();
    assert_eq!(forward, best(rules));
    forward
}

#[test]
fn normalization_removes_log_escapes_and_keeps_other_backslashes() {
    assert_eq!(
        normalize(" a \\\\\\\"b\\\"\\n\\tc\n  \\\\server\\é "),
        "a \"b\" c \\server\\é"
    );
}

#[test]
fn wildcard_matches_literals_in_order_within_its_limit() {
    let pattern = Pattern::from("Volume*NOT found".to_owned());
    assert_eq!(pattern.find("a volume é not found"), Some(2..21));
    assert_eq!(pattern.find("not found: volume"), None);
    // A `*` matches at most 400 bytes. This gap has 402: 200 two-byte characters and two spaces.
    let far = format!("volume {} not found", "é".repeat(200));
    assert_eq!(pattern.find(&far), None);
    assert!(pattern.find(&format!("{far} volume not found")).is_some());
    assert!(pattern.find(&pattern.to_string()).is_some());
}

#[test]
fn middle_literal_can_match_a_later_occurrence() {
    let pattern = Pattern::from("stat*/pods/*not found".to_owned());
    let gap = "x".repeat(300);
    let text = format!("stat /pods/{gap}/pods/{gap} not found");
    assert_eq!(pattern.find(&text), Some(0..text.len()));
    assert_eq!(
        pattern.find(&format!("stat /pods/{gap}{gap} not found")),
        None
    );
}

#[test]
fn a_message_may_be_cut_off_only_within_the_last_word() {
    let matches = |message| {
        winner(
            vec![rule("irsa", "perform*AssumeRoleWithWebIdentity")],
            message,
            &Context::default(),
        )
        .is_some()
    };
    assert!(matches("cannot perform sts:AssumeRoleWithWebIdent"));
    assert!(matches("cannot perform sts:AssumeRoleWithW..."));
    assert!(!matches("cannot perform sts:AssumeRole"));
    assert!(!matches(
        "cannot perform sts:AssumeRoleWithWebIdent on the role"
    ));
}

/// Returns the rule `denied` with the given `causes`, expanded as the build does.
fn with_causes(causes: &str) -> Vec<Rule> {
    let mut denied = rule("denied", "access was denied");
    denied.risk = Some(denied.summary.clone());
    denied.causes = serde_saphyr::from_str(causes).expect("causes");
    denied.expand().expect("valid causes")
}

#[test]
fn the_first_cause_with_a_clue_is_selected() {
    let causes =
        "[{id: host, clues: [hostPath], examples: []}, {id: nfs, clues: [nfs], examples: []}]";
    let catalog = catalog(with_causes(causes));
    let select = |message: &str, object: &str, input, is_only_object| {
        let context = Context {
            surroundings: Some(&catalog.surroundings(input)),
            object: Some(&|| object.into()),
            is_only_object,
            ..Context::default()
        };
        let found = catalog.best_match(&format!("access was denied {message}"), &context);
        found.expect("a match").rule.id.clone()
    };
    assert_eq!(select("", "", "", true), "denied");
    assert_eq!(select("nfs hostPath", "", "", true), "host");
    assert_eq!(select("nfs", "hostPath", "", true), "host");
    assert_eq!(select("", "nfs", "hostPath", false), "nfs");
    assert_eq!(select("", "", "hostPath", true), "host");
    assert_eq!(select("", "", "hostPath", false), "denied");
}

#[test]
fn a_cause_inherits_the_risk_only_with_the_fix() {
    let rules = with_causes(
        "[{id: wording, driver: file, patterns: [no entry here], examples: []},
          {id: other, clues: [nfs], fix: {en: Wait., ja: 待ちます。}, examples: []}]",
    );
    let has_risk = Vec::from_iter(rules.iter().map(|rule| rule.risk.is_some()));
    assert_eq!(has_risk, [true, true, false]);
    let found = winner(rules, "no entry here", &Context::default());
    assert_eq!(found.as_deref(), Some("wording"));
}

#[test]
fn specific_rule_wins_in_any_order() {
    let message = "disk.csi.example.com: the attach timed out after a minute";
    let none = Context::default();
    let short = rule("short", "attach timed out");
    let mut long = rule("long", "attach timed out after a minute");
    let best = |a: &Rule, b: &Rule| winner(vec![a.clone(), b.clone()], message, &none);
    assert_eq!(best(&short, &long).as_deref(), Some("long"));

    let mut with_context = short.clone();
    with_context.context = patterns(&["disk.csi"]);
    assert_eq!(best(&with_context, &long).as_deref(), Some("short"));
    with_context.confidence = Confidence::Generic;
    assert_eq!(best(&with_context, &long).as_deref(), Some("long"));
    with_context.overrides = vec!["long".into()];
    assert_eq!(best(&with_context, &long).as_deref(), Some("short"));
    long.unless = patterns(&["the attach"]);
    assert_eq!(best(&short, &long).as_deref(), Some("short"));
}

#[test]
fn generic_rule_applies_only_to_its_operation() {
    let mut timeout = rule("timeout", "deadline exceeded");
    let matches = |rule: &Rule, operation| {
        let context = Context {
            operation: Some(operation),
            ..Context::default()
        };
        winner(vec![rule.clone()], "deadline exceeded", &context).is_some()
    };
    assert!(matches(&timeout, Operation::Provision));
    timeout.confidence = Confidence::Generic;
    assert!(!matches(&timeout, Operation::Provision));
    assert!(matches(&timeout, Operation::Attach));
}

#[test]
fn any_driver_call_rule_matches_only_errors_from_a_driver_call() {
    let mut dns = rule("dns", "no such host");
    dns.operation = Operation::AnyDriverCall;
    let failed = rule("failed", "failed for volume");
    let best = |message, operation| {
        let context = Context {
            operation,
            ..Context::default()
        };
        winner(vec![dns.clone(), failed.clone()], message, &context)
    };
    assert_eq!(best("lookup db: no such host", None), None);
    assert_eq!(
        best("lookup db: no such host", Some(Operation::Schedule)),
        None
    );
    assert_eq!(
        best("no such host", Some(Operation::Detach)).as_deref(),
        Some("dns")
    );
    // Here the message itself mentions a driver call. Markdown bold markers are ignored.
    assert_eq!(
        best("failed for volume: **no such** host", None).as_deref(),
        Some("dns")
    );
}

#[test]
fn provisioner_takes_precedence_over_drivers_mentioned_in_the_input() {
    let mut timeout = rule("timeout", "deadline exceeded");
    timeout.context = patterns(&["disk.csi.example.com"]);
    let catalog = catalog(vec![timeout]);
    let matches = |provisioner, input| {
        let surroundings = catalog.surroundings(input);
        let context = Context {
            provisioner,
            surroundings: Some(&surroundings),
            ..Context::default()
        };
        catalog.best_match("deadline exceeded", &context).is_some()
    };
    let both = "disk.csi.example.com file.csi.example.com";
    assert!(!matches(None, ""));
    assert!(matches(None, "disk.csi.example.com"));
    assert!(!matches(None, both));
    assert!(matches(Some("in-tree/disk"), both));
    assert!(!matches(Some("file.csi.example.com"), both));
    assert!(!matches(Some("other.example.com"), "disk.csi.example.com"));
}

#[test]
fn validation_reports_the_file_and_the_problem() {
    type Change = fn(&mut Rule);
    let cases: [(Change, &str); _] = [
        (
            |rule| rule.title = "something else".into(),
            "part of an example",
        ),
        (|rule| rule.fix.ja = "変更する。".into(), "polite form"),
        (
            |rule| rule.then.push_mut(rule.fix.clone()).en = "Move it instead.".into(),
            "alternative: true",
        ),
        (
            |rule| rule.fix.en = "Use a new PVC.".into(),
            "by_hand: [create-volume]",
        ),
        (
            |rule| rule.fix.command = Some("wipefs -a DEVICE".into()),
            "must not suggest",
        ),
        (
            |rule| rule.fix.command = Some("sync; sync".into()),
            "one command",
        ),
        (
            |rule| rule.fix.yaml = Some("spec: {}".into()),
            "whole manifest",
        ),
        (
            |rule| rule.patterns.extend(patterns(&["denied"])),
            "at least 10",
        ),
        (|rule| rule.unless = patterns(&["*allowed"]), "both sides"),
        (
            |rule| rule.overrides = vec!["gone".into()],
            "does not exist",
        ),
        (|rule| rule.confidence = Confidence::Likely, "likely"),
        (|rule| rule.fix.ja = "Change it.".into(), "not in Japanese"),
        (|rule| rule.fix.en = "Run mkfs.".into(), "must not suggest"),
        (|rule| rule.fix.en = "Delete it.".into(), "needs a `risk`"),
        (
            |rule| rule.fix.en = "Stop the database.".into(),
            "by_hand: [stop-workload]",
        ),
        (
            |rule| rule.fix.en = "Then restart the pod.".into(),
            "by_hand: [stop-pods]",
        ),
        (
            |rule| rule.fix.action = Some(Action::StopWorkload),
            "start-workload",
        ),
        (
            |rule| rule.fix.action = Some(Action::StopPods),
            "one that has a command",
        ),
        (
            |rule| rule.fix.command = Some("kubectl scale deploy/web --replicas=1".into()),
            "must be an `action`",
        ),
        (
            |rule| rule.fix.command = Some("kubectl rollout restart sts/db -n NAMESPACE".into()),
            "must be an `action`",
        ),
        (
            |rule| rule.fix.command = Some("kubectl edit pvc/PVC_NAME".into()),
            "must be an `action`",
        ),
        (
            |rule| rule.fix.command = Some("kubectl edit statefulsets db -n NAMESPACE".into()),
            "must be an `action`",
        ),
        (
            |rule| rule.fix.command = Some("kubectl apply -f FILE".into()),
            "must be an `action`",
        ),
        (
            |rule| rule.confirm.command = "dmesg -T --clear".into(),
            "read-only",
        ),
        (|rule| rule.sources.clear(), "URLs"),
        (
            |rule| rule.examples.push("x".into()),
            "no pattern matches example 2",
        ),
        (|rule| rule.examples[0] += " for good", "other is a better"),
        (
            |rule| rule.near_misses = rule.examples.clone(),
            "near miss 1",
        ),
        (|rule| rule.confirm.command += " | xargs rm", "read-only"),
        (|rule| rule.confirm.command += " > pv.txt", "shell syntax"),
        (|rule| rule.confirm.command += " ' ; reboot", "shell syntax"),
        (
            |rule| rule.confirm.command = "kubectl exec web -- reboot".into(),
            "read-only",
        ),
    ];
    let valid = rule("denied", "attach was denied");
    let other = rule("other", "attach was denied for good");
    assert_eq!(
        problems(&catalog(vec![valid.clone(), other.clone()])),
        [""; 0]
    );
    for (change, expected) in cases {
        let mut changed = valid.clone();
        change(&mut changed);
        let problems = problems(&catalog(vec![changed, other.clone()]));
        assert!(
            matches!(&problems[..], [problem]
                if problem.starts_with("rules/disk/denied.yaml: ") && problem.contains(expected)),
            "{expected}: {problems:?}"
        );
    }
}
