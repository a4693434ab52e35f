//! Properties of every diagnostic, whatever its cause.

use crate::support::{
    Case, Completeness, Grade, Input, all_cases, assert_contains, assert_starts_with, case, cases,
    diagnose, diagnose_case, first_diagnostic, report,
};
use std::sync::LazyLock;
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{Cause, Diagnostics, Resolution, diagnose_all};

/// One input of a case, and its diagnostics.
struct DiagnosedInput {
    /// The case and the format, as `case/format`.
    name: String,
    text: String,
    diagnostics: Diagnostics,
}

/// The English diagnostics, which several tests share.
static ENGLISH: LazyLock<Vec<DiagnosedInput>> = LazyLock::new(|| diagnose_cases(Lang::En));

/// Diagnoses every Kubernetes case in every format.
fn diagnose_cases(lang: Lang) -> Vec<DiagnosedInput> {
    let mut diagnosed = Vec::new();
    for case in all_cases() {
        if case.expected["object"] == "etcd" {
            continue;
        }
        for input in case.inputs() {
            diagnosed.push(DiagnosedInput {
                name: format!("{}/{}", case.name, input.format),
                diagnostics: diagnose_all(&read(&input.text), lang),
                text: input.text,
            });
        }
    }
    diagnosed
}

#[test]
fn reserved_names_never_appear_in_output() {
    for DiagnosedInput {
        name,
        text,
        diagnostics,
    } in ENGLISH.iter().chain(&diagnose_cases(Lang::Ja))
    {
        assert!(
            !serde_json::to_string(diagnostics)
                .expect("JSON")
                .contains("<unnamed"),
            "{name}: {diagnostics:?}"
        );
        // Every object that is mentioned must occur in the input, where its name may be wrapped
        // across lines.
        let text = text.replace([' ', '\n', '│'], "");
        let objects = diagnostics
            .items
            .iter()
            .flat_map(|diagnostic| &diagnostic.reasons)
            .flat_map(|reason| &reason.objects);
        for object in objects.filter_map(|object| object.rsplit('/').next()) {
            assert!(text.contains(object), "{name}: {object}");
        }
    }
}

#[test]
fn stuck_object_cites_lines_and_has_a_usable_fix() {
    let mut violations = Vec::new();
    for DiagnosedInput {
        name, diagnostics, ..
    } in ENGLISH.iter()
    {
        // Skip objects that the API server rejected: they do not exist, so no fix can be simulated.
        let stuck = diagnostics.items.iter().filter(|candidate| {
            candidate.resolution == Resolution::NeedsAction
                && !candidate.headline.contains("API server")
        });
        for diagnostic in stuck {
            // A step without a command must be marked as manual.
            let mut steps = diagnostic.fixes.iter().flat_map(|fix| &fix.steps);
            let has_usable_fix = !diagnostic.fixes.is_empty()
                && steps.all(|step| step.command.is_some() || step.manual.is_some());
            // The first reason must cite input lines, and so must every reason that names an
            // object. Others, such as the explanation of a known error, may have no line to cite.
            let reasons = &diagnostic.reasons;
            let cites_lines = reasons.first().is_some_and(|first| !first.lines.is_empty())
                && reasons
                    .iter()
                    .all(|reason| reason.objects.is_empty() || !reason.lines.is_empty());
            if !has_usable_fix || !cites_lines {
                violations.push(format!(
                    "{name}, usable fix {has_usable_fix}, lines {cites_lines}: {}",
                    diagnostic.headline
                ));
            }
        }
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

/// Returns the section of a case's recorded output that best matches a kubectl command. The `get`
/// section lists all kinds, so it serves for any `kubectl get` that prints a table. Falls back to
/// the `yaml` section if the matching one was not recorded.
fn recorded_output<'a>(case: &'a Case, command: &str) -> &'a str {
    let args: Vec<&str> = command.split(' ').collect();
    let section = if args.contains(&"yaml") {
        "yaml".into()
    } else if args[1] == "get" {
        "get".into()
    } else {
        format!("describe-{}", args[2])
    };
    let output = case.section(&section).or(case.section("yaml"));
    output.unwrap_or_default()
}

/// The maximum number of times that the next steps are followed for one input.
const MAX_ROUNDS: usize = 2;

/// Appends the output of the suggested next steps to `text` until the diagnostic is correct.
/// Returns the number of rounds that this takes, or `None` if it takes more than [`MAX_ROUNDS`].
fn rounds_until_correct(case: &Case, mut text: String) -> Option<usize> {
    for round in 0..=MAX_ROUNDS {
        if case.grade(&text, Completeness::Partial) == Grade::Correct {
            return Some(round);
        }
        for step in report(&text).next_steps {
            text += &format!("\n$\n{}\n$\n", recorded_output(case, &step.command));
        }
    }
    None
}

#[test]
fn following_the_next_steps_makes_a_diagnostic_conclusive() {
    let mut inputs_by_rounds = [0; MAX_ROUNDS + 1];
    let mut unresolved = Vec::new();
    let mut cases = cases();
    cases.retain(|case| {
        case.section("yaml").is_some()
            && case.grade(&case.text(), Completeness::Partial) == Grade::Correct
    });
    for case in cases {
        for Input { format, text, .. } in case.inputs() {
            match rounds_until_correct(&case, text) {
                Some(rounds) => inputs_by_rounds[rounds] += 1,
                None => unresolved.push(format!("{}/{format}", case.name)),
            }
        }
    }
    assert!(unresolved.is_empty(), "{unresolved:?}");
    let [_, one_round, two_rounds] = inputs_by_rounds;
    assert!(
        one_round > 10 * two_rounds,
        "a second round should rarely be needed: {inputs_by_rounds:?}"
    );
}

#[test]
fn a_healthy_input_with_several_objects_reports_what_was_checked() {
    let input = "\
NAME   READY   STATUS    RESTARTS   AGE
db-0   1/1     Running   0          9d
db-1   1/1     Running   0          9d

NAME        STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data-db-0   Bound    pv-0     1Gi        RWO            disk           9d
";
    let items = report(input).items;
    let [summary] = &items[..] else {
        panic!("{items:#?}");
    };
    assert_eq!(summary.resolution, Resolution::Healthy);
    let reasons: Vec<_> = summary
        .reasons
        .iter()
        .map(|reason| &reason.message)
        .collect();
    assert_eq!(
        reasons,
        [
            "2 pods are running, and none is waiting for a volume.",
            "1 PVC is Bound."
        ]
    );
}

#[test]
fn a_problem_is_reported_once() {
    // These inputs show one problem on two objects. In the first two, the namespace of one of the
    // objects is unknown.
    for name in [
        "field/A34",
        "field/E06",
        "synthetic/only-node-has-control-plane-taint",
    ] {
        let items = diagnose_case(name).items;
        assert_eq!(items.len(), 1, "{name}: {items:#?}");
    }
}

#[test]
fn merged_diagnostics_name_every_object() {
    let mut input = String::from("NAME    READY   STATUS             RESTARTS   AGE\n");
    for index in 0..6 {
        input += &format!("web-{index}   0/1     CrashLoopBackOff   9          25m\n");
    }
    for lang in [Lang::En, Lang::Ja] {
        let items = diagnose_all(&read(&input), lang).items;
        let [item] = &items[..] else {
            panic!("{items:#?}");
        };
        let mut text = format!("{} {}", item.headline, item.outlook);
        text += &format!("{:?}", item.layout(lang).details);
        for index in 0..6 {
            assert!(text.contains(&format!("web-{index}")), "{text}");
        }
    }
}

#[test]
fn a_pending_pvc_is_merged_only_with_a_pvc_of_the_same_storage_class() {
    let input = case("field/C01").text();
    let items = report(&input).items;
    assert_eq!(items.len(), 1, "{items:#?}");
    assert_eq!(items[0].also_affected, ["pvc/meter-store-history"]);

    let (before, after) = input.rsplit_once("gp2").unwrap();
    let items = report(&format!("{before}nfs{after}")).items;
    assert_eq!(items.len(), 2, "{items:#?}");
}

#[test]
fn a_failed_modification_is_not_reported_as_an_expansion() {
    let input = "Warning  VolumeModifyFailed  5s  external-resizer disk.csi.example  \
                 rpc error: code = Internal desc = the tier is locked\n";
    let items = report(input).items;
    assert_eq!(items[0].cause, Cause::DriverError);
    assert_starts_with(&items[0].headline, "Modification");
}

#[test]
fn a_job_pod_or_a_pod_on_a_not_ready_node_is_not_presumed_to_keep_running() {
    for name in [
        "synthetic/volume-held-by-running-job",
        "synthetic/multi-attach-old-pod-hidden-by-grep",
    ] {
        let items = diagnose_all(&read(&case(name).text()), Lang::En).items;
        assert_starts_with(&items[0].outlook, "If Pod");
    }
}

#[test]
fn a_suggested_dump_uses_the_namespace_of_the_pvc() {
    let diagnostics = diagnose_case("field/D14");
    let command = &diagnostics.next_steps[0].command;
    assert!(command.contains(" -n vault"), "{command}");
}

#[test]
fn a_volume_on_an_out_of_service_node_may_go_to_the_replacement_of_its_pod() {
    let item = first_diagnostic("synthetic/out-of-service-taint-just-added-describe");
    assert_eq!(item.resolution, Resolution::Unknown);
    assert_contains(&item.outlook, "gets the volume first");
}

#[test]
fn an_ephemeral_pvc_that_does_not_exist_yet_is_not_called_pending() {
    let item = first_diagnostic("synthetic/ephemeral-pvc-about-to-be-created");
    assert!(item.headline.ends_with("to be created."), "{item:#?}");
    assert!(!format!("{item:?}").contains("Pending"), "{item:#?}");
}

#[test]
fn fixes_are_optional_only_if_no_action_is_needed() {
    for (name, expected) in [
        ("reported/pvc-waits-for-first-consumer", "Optional action"),
        (
            "synthetic/old-pod-force-deleted-on-dead-node",
            "Optional action",
        ),
        ("synthetic/etcd-two-of-three-healthy", "Fix"),
        ("field/C07", "Fix"),
    ] {
        let diagnostic = first_diagnostic(name);
        let parts = diagnostic.layout(Lang::En).brief;
        let [.., tsunagu_why::Part::Heading(label), _] = parts[..] else {
            panic!("{name}: {parts:#?}");
        };
        assert_eq!(label.text(Lang::En), expected, "{name}");
    }
}

#[test]
fn an_unknown_unmount_error_is_quoted_without_a_question_about_taints() {
    let input = "UnmountVolume.TearDown failed for volume \"data\" : the widget is bent\n";
    let diagnostics = report(input);
    assert_eq!(diagnostics.items[0].resolution, Resolution::Unknown);
    assert!(!diagnostics.next_steps.is_empty());
    let text = format!("{diagnostics:#?}");
    assert!(text.contains("the widget is bent"), "{text}");
    assert!(!text.contains("taint"), "{text}");
}

#[test]
fn a_stateful_set_with_a_start_ordinal_recovers_without_pod_zero() {
    let item = first_diagnostic("regressions/statefulset-ordinals-start-at-one");
    assert_eq!(item.fixes[0].risks().count(), 0, "{item:#?}");
}

#[test]
fn pvs_in_two_zones_do_not_imply_that_a_zone_has_no_nodes() {
    let item = first_diagnostic("synthetic/pvs-in-two-zones-describe");
    assert_eq!(item.fixes.len(), 2, "{item:#?}");
    for fix in &item.fixes {
        assert!(!fix.description.contains("add a node"), "{fix:#?}");
    }
}

#[test]
fn pvs_conflict_even_if_their_zone_keys_differ() {
    let input = case("synthetic/pvs-in-two-zones-describe").text().replace(
        "topology.kubernetes.io/zone in [eu-west-1a]",
        "topology.ebs.csi.aws.com/zone in [eu-west-1a]",
    );
    let item = diagnose(&input);
    assert_eq!(item.fixes.len(), 2, "{item:#?}");
    for fix in &item.fixes {
        assert!(!fix.description.contains("dd a node"), "{fix:#?}");
    }
}

#[test]
fn pvs_with_overlapping_zones_need_a_node_in_the_common_zone() {
    let input = case("synthetic/pvs-in-two-zones-describe")
        .text()
        .replace("[eu-west-1a]", "[eu-west-1a, eu-west-1c]");
    let item = diagnose(&input);
    assert_contains(&item.headline, "only in eu-west-1c, where");
    assert_starts_with(&item.fixes[0].description, "Add a node");
    assert_eq!(item.fixes[0].risks().count(), 0, "{item:#?}");
}

#[test]
fn pods_that_lack_pvcs_with_their_own_names_are_not_merged() {
    let event = |name: &str| {
        format!(
            "2m  Warning  FailedScheduling  pod/{name}  0/3 nodes are available: \
             persistentvolumeclaim \"{name}\" not found.\n"
        )
    };
    let input = ["redis", "mysql"].map(event).concat();
    let items = report(&input).items;
    assert_eq!(items.len(), 2, "{items:#?}");
    for name in ["PVC redis", "PVC mysql"] {
        assert!(
            items.iter().any(|item| item.headline.contains(name)),
            "{items:#?}"
        );
    }
}

#[test]
fn the_next_step_says_why_an_existing_pv_matters() {
    for name in ["field/A28", "field/C07"] {
        let steps = diagnose_case(name).next_steps;
        assert!(steps[0].topic.contains("the fix is different"), "{name}");
    }
}
