//! Tests that a diagnosis uses the evidence beside an error.

use crate::support::{
    assert_contains, case, cases_in, diagnose, diagnose_one, instructions, report,
};
use tsunagu_parser::read;
use tsunagu_why::{Cause, LocalizedDiagnostic, Resolution};

/// How much an answer tells its reader about a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Detail {
    Nothing,
    Symptom,
    Cause,
    Fix,
}

fn detail(diagnoses: &[LocalizedDiagnostic]) -> Detail {
    let of_one = |item: &LocalizedDiagnostic| match item.cause {
        _ if item.resolution == Resolution::Healthy => Detail::Nothing,
        Cause::Unknown | Cause::SlowButNormal if item.rule.is_none() => Detail::Symptom,
        _ if item.fixes.is_empty() => Detail::Cause,
        _ => Detail::Fix,
    };
    diagnoses
        .iter()
        .map(of_one)
        .max()
        .unwrap_or(Detail::Nothing)
}

/// Removes each event and each log line of each paste in turn. The whole paste must get at least as
/// much [`Detail`], unless it shows that the problem is ending. This does not check that the cause
/// is right. Rows of tables stay, because their absence would claim that an object does not exist.
#[test]
fn adding_a_message_to_a_paste_does_not_make_the_answer_vaguer() {
    let is_ending = |item: &LocalizedDiagnostic| {
        matches!(
            item.resolution,
            Resolution::Healthy | Resolution::SelfResolving
        )
    };
    let mut vaguer = Vec::new();
    let folders = ["field", "reported", "synthetic", "regressions"];
    for case in folders.into_iter().flat_map(cases_in) {
        let Some(paste) = case.section("paste") else {
            continue;
        };
        let whole = report(paste).items;
        if detail(&whole) == Detail::Fix || (!whole.is_empty() && whole.iter().all(is_ending)) {
            continue;
        }
        let observed = read(paste);
        let events = observed.events.iter().map(|event| event.lines);
        let logs = observed.free_text.iter().map(|entry| entry.lines);
        let logs = logs.flat_map(|(first, last)| (first..=last).map(|line| (line, line)));
        for (first, last) in events.chain(logs) {
            let lines = paste.split_inclusive('\n').zip(1..);
            let lines = lines.filter(|(_, number)| !(first..=last).contains(number));
            let rest = String::from_iter(lines.map(|(line, _)| line));
            if detail(&report(&rest).items) > detail(&whole) {
                vaguer.push(format!("{}:{first}", case.name));
            }
        }
    }
    assert_eq!(
        vaguer,
        [
            // These events show progress, so the earlier cause no longer applies.
            "image-pull-after-multi-attach:6",
            "image-pull-just-started:6",
            // This heading introduces the pods of a node that is already being recovered.
            "out-of-service-taint-just-added-describe:47",
            // These show progress too.
            "provisioning-just-started:6",
            "mount-error-before-pulling:12",
        ]
    );
}

/// The reason, object and message of events from before a PVC is bound and its pod is scheduled.
const EARLY: [[&str; 3]; 6] = [
    [
        "FailedScheduling",
        "pod/db-0",
        "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.",
    ],
    [
        "FailedScheduling",
        "pod/db-0",
        r#"persistentvolumeclaim "data-db-0" not found"#,
    ],
    [
        "NotTriggerScaleUp",
        "pod/db-0",
        "pod didn't trigger scale-up: 2 node(s) had volume node affinity conflict",
    ],
    [
        "ProvisioningFailed",
        "pvc/data-db-0",
        r#"storageclass.storage.k8s.io "fast" not found"#,
    ],
    [
        "ProvisioningFailed",
        "pvc/data-db-0",
        r#"failed to provision volume with StorageClass "gp3": UnauthorizedOperation"#,
    ],
    [
        "FailedBinding",
        "pvc/data-db-0",
        "no persistent volumes available for this claim and no storage class is set",
    ],
];
/// Events that need both.
const LATE: [[&str; 3]; 2] = [
    [
        "FailedMount",
        "pod/db-0",
        r#"MountVolume.SetUp failed for volume "nfs" : mount.nfs: access denied by server"#,
    ],
    [
        "FailedAttachVolume",
        "pod/db-0",
        r#"AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = Internal desc = no"#,
    ],
];

fn event_row(age: &str, [reason, object, message]: [&str; 3]) -> String {
    format!("{age}  Warning  {reason}  {object}  {message}\n")
}

fn causes(input: &str) -> Vec<(Cause, Option<String>)> {
    let diagnoses = report(input).items.into_iter();
    diagnoses.map(|item| (item.cause, item.rule)).collect()
}

#[test]
fn an_attach_or_mount_error_rules_out_earlier_scheduling_and_binding_errors() {
    let formats: [fn(&str, [&str; 3]) -> String; 3] = [
        event_row,
        |age, [reason, _, message]| format!("  Warning  {reason}  {age}  kubelet  {message}\n"),
        |_, [.., message]| format!("{message}\n"),
    ];
    for format in formats {
        for (early, late) in EARLY
            .into_iter()
            .flat_map(|early| LATE.map(|late| (early, late)))
        {
            let paste = format("9m", early) + &format("2m", late);
            assert_eq!(causes(&paste), causes(&format("2m", late)), "{paste}");
        }
    }
}

#[test]
fn a_mount_error_does_not_rule_out_a_later_error_or_that_of_another_pvc() {
    let mount = event_row("5m", LATE[0]);
    let config = r#"MountVolume.SetUp failed for volume "config" : configmap "db" not found"#;
    let config = event_row("5m", ["FailedMount", "pod/db-0", config]);
    for paste in [
        event_row("1m", EARLY[3]) + &mount,
        event_row("9m", EARLY[3]).replace("data-db-0", "uploads") + &mount,
        event_row("9m", EARLY[3]) + &config,
    ] {
        assert!(
            causes(&paste).contains(&(Cause::StorageClassNotFound, None)),
            "{paste}"
        );
    }
}

#[test]
fn field_reports_are_answered_from_all_of_their_lines() {
    for (name, expected) in [
        ("P03", "Immediate instead of WaitForFirstConsumer"),
        ("P06", "SMB share"),
        (
            "P07",
            "Both pods belong to ReplicaSet blog-wordpress-5dd7f8bfd9",
        ),
        (
            "P13",
            "local-path has provisioned other PVCs, but standard has not",
        ),
        ("P18", "storageClassName: nas-iscsi-default"),
        ("P23", "2 of 3 members, but only 1 can vote"),
    ] {
        let diagnosis = diagnose_one(&case(&format!("field/{name}")).text());
        assert_contains(&format!("{diagnosis:?}"), expected);
    }
}

#[test]
fn etcd_lacks_a_majority_only_if_repeated_requests_get_too_few_answers() {
    let log = case("field/P23").text();
    assert_contains(&instructions(&diagnose(&log).fixes[0]), "Start the members");
    let answer = "raft INFO: 4c7d20e91ab35f6 received MsgPreVoteResp rejection from 92e6c4178fd0a3b at term 11";
    for log in [
        format!("{log}{answer}\n"),
        log.split_once('\n').unwrap().1.into(),
    ] {
        assert_eq!(diagnose(&log).headline, "etcd may have no leader.");
    }
}
