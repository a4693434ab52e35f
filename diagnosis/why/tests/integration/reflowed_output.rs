//! Tests output that was double-spaced or wrapped on its way to the user.

use crate::support::{Case, all_cases, assert_contains, case, cases_in, diagnose, report, sample};
use serde_json::Value;
use tsunagu_why::{Cause, Resolution};

/// Returns the names and texts of the inputs that have tables, descriptions or events.
fn inputs(cases: &[Case]) -> Vec<(String, String)> {
    let inputs = cases.iter().flat_map(|case| {
        let inputs = case.inputs().into_iter();
        inputs.map(|input| (format!("{}, {}", case.name, input.format), input.text))
    });
    Vec::from_iter(inputs.filter(|(_, text)| {
        let has_output = ["Events:", "NAME ", "LAST SEEN"]
            .iter()
            .any(|it| text.contains(it));
        has_output && !text.contains("apiVersion")
    }))
}

/// Returns the inputs that consist of descriptions with events.
fn descriptions() -> Vec<(String, String)> {
    let text = |case: &Case| {
        let sections = ["describe-pod", "describe-pvc", "paste"].map(|name| case.section(name));
        Vec::from_iter(sections.into_iter().flatten()).join("\n\n")
    };
    let mut inputs = Vec::from_iter(
        all_cases()
            .iter()
            .map(|case| (case.name.clone(), text(case))),
    );
    inputs.retain(|(_, text)| {
        text.contains("\nEvents:") && !text.contains("NAME ") && !text.contains("apiVersion")
    });
    inputs
}

/// Returns the whole answer, without the line numbers that it cites.
fn answer(input: &str) -> Value {
    fn remove_lines(value: &mut Value) {
        match value {
            Value::Object(fields) => {
                fields.retain(|key, _| !key.ends_with("lines"));
                fields.values_mut().for_each(remove_lines);
            }
            Value::Array(items) => items.iter_mut().for_each(remove_lines),
            _ => {}
        }
    }
    let mut answer = serde_json::to_value(report(input)).unwrap();
    remove_lines(&mut answer);
    answer
}

fn verdicts(input: &str) -> Vec<(String, Cause, Resolution)> {
    let items = report(input).items.into_iter();
    Vec::from_iter(items.map(|item| (item.object, item.cause, item.resolution)))
}

/// Breaks each line at `width`, as a terminal does, or at the last space before it.
fn wrap(text: &str, width: usize, at_space: bool) -> String {
    let mut wrapped = String::new();
    for mut line in text.lines().map(str::trim_end) {
        while let Some((mut end, _)) = line.char_indices().nth(width) {
            if at_space && let Some(space) = line[..end].trim_end().rfind(' ') {
                end = if line[..space].trim().is_empty() {
                    end
                } else {
                    space + 1
                };
            }
            wrapped.extend([line[..end].trim_end(), "\n"]);
            line = if at_space {
                line[end..].trim_start()
            } else {
                &line[end..]
            };
        }
        wrapped.extend([line, "\n"]);
    }
    wrapped
}

fn double(text: &str) -> String {
    text.replace('\n', "\n\n")
}

#[test]
fn a_reflowed_description_gets_the_diagnosis_of_the_original() {
    let inputs = descriptions();
    assert!(inputs.len() > 100);
    let mut differences = Vec::new();
    for (name, text) in inputs {
        let expected = verdicts(&text);
        let mut variants = vec![
            ("double-spaced".to_owned(), double(&text)),
            ("triple-spaced".into(), text.replace('\n', "\n\n\n")),
        ];
        // Some reports were already wrapped when they were posted.
        let is_wrapped = text
            .lines()
            .any(|line| line.starts_with(char::is_lowercase));
        for width in [72, 80, 97, 120].into_iter().filter(|_| !is_wrapped) {
            variants.push((format!("broken at {width}"), wrap(&text, width, false)));
            variants.push((format!("filled to {width}"), wrap(&text, width, true)));
        }
        variants.extend((!is_wrapped).then(|| ("both".into(), double(&wrap(&text, 80, false)))));
        for (variant, reflowed) in variants {
            let actual = verdicts(&reflowed);
            if actual != expected {
                differences.push(format!("{name}, {variant}: {actual:?}, not {expected:?}"));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn recorded_output_that_a_terminal_broke_gets_the_whole_answer_of_the_original() {
    let inputs = inputs(&cases_in("recorded"));
    assert!(inputs.len() > 100);
    let (mut total, mut unreadable) = (0, 0);
    for (name, text) in sample(inputs) {
        let expected = answer(&text);
        for width in [70, 80, 93, 100, 117, 120] {
            let wrapped = wrap(&text, width, false);
            total += 1;
            // The tables of nodes have an edited cell, so they may not line up.
            if tsunagu_parser::read(&wrapped).has_unreadable_row {
                unreadable += 1;
            } else {
                assert_eq!(answer(&wrapped), expected, "{name}, at {width}");
            }
        }
    }
    assert!(unreadable * 20 < total, "{unreadable} of {total}");
}

#[test]
fn breaks_in_padding_and_single_breaks_keep_the_whole_answer() {
    for (name, widths) in [
        ("synthetic/configmap-key-missing", &[80, 163][..]),
        ("field/E01", &[117][..]),
        ("synthetic/zone-conflict-during-scale-up", &[117][..]),
        ("field/G33", &[141][..]),
        (
            "synthetic/dead-node-description-lists-old-pod",
            &[80, 171][..],
        ),
        ("synthetic/multi-attach-old-node-not-shown", &[163, 193][..]),
    ] {
        let text = case(name).text();
        for width in widths {
            assert_eq!(
                answer(&wrap(&text, *width, false)),
                answer(&text),
                "{name}, at {width}"
            );
        }
    }
}

#[test]
fn wrapping_brings_no_good_news() {
    let has_good_news = |text: &str| {
        let mut resolutions = verdicts(text)
            .into_iter()
            .map(|(.., resolution)| resolution);
        resolutions.any(|it| matches!(it, Resolution::Healthy | Resolution::SelfResolving))
    };
    let cases = Vec::from_iter(all_cases().into_iter().chain(cases_in("field")));
    for (name, text) in sample(inputs(&cases)).filter(|(_, text)| !has_good_news(text)) {
        for (width, at_space) in [
            (72, true),
            (80, true),
            (80, false),
            (117, false),
            (150, false),
        ] {
            assert!(
                !has_good_news(&wrap(&text, width, at_space)),
                "{name}, at {width}"
            );
        }
    }
}

#[test]
fn a_line_of_a_message_is_not_joined_to_the_longest_one() {
    for (first, second) in [
        ("exit status 1", "mke2fs 1.46.6"),
        ("send request failed", "caused by: EOF"),
        ("operation not permitted", "tried rebooting"),
        ("no key nginx.conf", "-- snip --"),
        ("exit status 32", "Mounting command: mount"),
    ] {
        let input = format!(
            "Events:\n  Warning  FailedMount  4s  kubelet  MountVolume.SetUp failed for volume \"data\" : {first}\n{second}\n"
        );
        let observed = tsunagu_parser::read(&input);
        assert_contains(
            &observed.events[0].message.text,
            &format!("{first} {second}"),
        );
    }
}

#[test]
fn evidence_cites_the_lines_of_a_double_spaced_input() {
    let input = double(
        "Name:  data\nStorageClass:  dsik\nStatus:  Pending\nVolume:\nUsed By:  db\nEvents:\n  Warning  ProvisioningFailed  15s  persistentvolume-controller  storageclass.storage.k8s.io \"dsik\" not found\n",
    );
    assert_eq!(diagnose(&input).reasons[0].lines, [(5, 5), (13, 13)]);
}

#[test]
fn a_warning_that_cannot_be_read_withholds_good_news() {
    const POD: &str = "Name:  web\nNamespace:  shop\nNode:  node-a/10.0.0.1\nStatus:  Pending\nContainers:\n  web:\n    State:  Waiting\n      Reason:  ContainerCreating\nEvents:\n  Normal  Scheduled  5s  default-scheduler  Successfully assigned shop/web to node-a\n";
    const CLAIM: &str =
        "Name:  data\nStorageClass:  disk\nStatus:  Bound\nVolume:  pv-1\nUsed By:  web\nEvents:\n";
    assert_contains(&diagnose(POD).outlook, "on its own");
    assert_eq!(diagnose(CLAIM).resolution, Resolution::Healthy);
    for damaged in [
        "\n  Warning\nFailedMount\n",
        "\nning  FailedMount  2s  kubelet  Mou\n",
        "  Warning  FailedMount  2s\n",
        "  Warning  FailedMount  2s  kubelet  MountVol\n",
    ] {
        for input in [POD, CLAIM].map(|start| format!("{start}{damaged}")) {
            let diagnostic = diagnose(&input);
            assert_eq!(diagnostic.resolution, Resolution::Unknown, "{input}");
            assert!(
                !diagnostic.outlook.contains("resolves on its own"),
                "{input}"
            );
        }
    }
}

const WIDE_PODS: &str = "\
NAME    READY   STATUS    RESTARTS   AGE   IP           NODE     NOMINATED NODE   READINESS GATES
web-0   1/1     Running   0          9d    10.42.0.17   elm-1    <none>           <none>
web-1   1/1     Running   0          9d    10.42.1.17   elm-22   <none>           <none>
";

fn nodes(input: &str) -> Vec<String> {
    let observed = tsunagu_parser::read(input);
    assert!(!observed.has_unreadable_row, "{input}");
    let nodes = observed.pods.iter().filter_map(|pod| pod.node.as_ref());
    Vec::from_iter(nodes.map(|node| node.value.clone()))
}

#[test]
fn a_table_is_joined_at_any_width() {
    for width in 40..100 {
        assert_eq!(
            nodes(&wrap(WIDE_PODS, width, false)),
            ["elm-1", "elm-22"],
            "at {width}"
        );
    }
}

#[test]
fn a_cell_is_joined_where_no_header_is_broken() {
    let (_, rows) = WIDE_PODS.split_once('\n').unwrap();
    assert_eq!(nodes(&wrap(rows, 59, false)), ["elm-1", "elm-22"]);
    let table = "\
NAME    READY   STATUS    RESTARTS   AGE   IP           NODE
web-0   1/1     Running   0          9d    10.42.0.17   worker-1
web-1   1/1     Running   0          9d    10.42.1.17   worker-2
";
    assert_eq!(nodes(&wrap(table, 62, false)), ["worker-1", "worker-2"]);
    let ages = "\
NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
logs   Bound     pv-1     1Gi        RWO            standard       4h45m
data   Pending                                      standard       4h45m
";
    assert_eq!(answer(&wrap(ages, 70, false)), answer(ages));
    let interrupted = table.replace("worker-1\n", "worker-1\nsnip\n");
    assert_eq!(nodes(&interrupted), ["worker-1", "worker-2"]);
}

#[test]
fn a_row_is_not_taken_for_the_rest_of_the_one_above() {
    let wrapped = wrap(WIDE_PODS, 80, false);
    let (cut, _) = wrapped.trim_end().rsplit_once('\n').unwrap();
    let input = format!("{cut}\nmy-app-2   0/1   Pending   0   9m   <none>   <none>\n");
    assert!(
        tsunagu_parser::read(&input)
            .pods
            .get("", "my-app-2")
            .is_some()
    );
}

#[test]
fn a_table_that_is_wrapped_at_spaces_gets_no_other_cells() {
    let text = "\
NAME          STATUS    VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   AGE
orders-data   Pending   pvc-3f9a1c2e-7b44-4d1a-9e0c-5a6b7c8d9e0f   0                         gp3            10m
";
    for width in 45..110 {
        let observed = tsunagu_parser::read(&wrap(text, width, true));
        let class = observed
            .claims
            .iter()
            .find_map(|claim| claim.class.as_ref());
        match class.filter(|class| !class.value.is_empty()) {
            Some(class) => assert_eq!(class.value, "gp3", "at {width}"),
            None => assert!(observed.has_unreadable_row, "at {width}"),
        }
    }
}

#[test]
fn a_broken_command_keeps_its_namespace() {
    let command =
        "alice@bastion:~/src/infrastructure$ kubectl get pods -n payments-production -o wide";
    for width in 52..command.len() {
        let input = wrap(&format!("{command}\n{WIDE_PODS}"), width, false);
        let observed = tsunagu_parser::read(&input);
        let namespace = &observed.pods.iter().next().unwrap().meta.namespace;
        assert_eq!(namespace, "payments-production", "at {width}");
    }
}

#[test]
fn a_remark_is_no_part_of_a_command_a_field_or_an_event() {
    let command = "alice@bastion:~/src/infrastructure$ kubectl get pods -n payments";
    for remark in ["output:", "gives", "<snip>", "^C"] {
        let observed = tsunagu_parser::read(&format!("{command}\n{remark}\n{WIDE_PODS}"));
        assert_eq!(observed.commands, ["kubectl get pods -n payments"]);
    }
    let claim = "Name:  data\nStorageClass:  disk\nStatus:  Pending\nVolume:\n";
    for remark in ["------------------------", "https://example.com/issues/1"] {
        assert_eq!(verdicts(&format!("{claim}{remark}\n")), verdicts(claim));
    }
    let event = "Events:\n  Warning  FailedAttachVolume  3m  attachdetach-controller  Multi-Attach error for volume \"pv-1\" Volume is already used by pod(s) web-6c8d7f9b54-q2xzt\n";
    for remark in ["k apply -f web.yaml", "web-7f5b9c6d88-m4wkr", "thanks"] {
        let observed = tsunagu_parser::read(&format!("{event}{remark}\n"));
        let mut words = observed.events[0].message.text.split(' ');
        assert!(words.any(|word| word == "web-6c8d7f9b54-q2xzt"), "{remark}");
    }
}

#[test]
fn a_value_may_be_wrapped_below_its_key() {
    let text = "Name:          data\nStatus:        Terminating (lasts 2h)\nVolume:        pvc-3f9a1c2e-7b44-4d1a-9e0c-5a6b7c8d9e0f\nUsed By:       web\nEvents:        <none>\n";
    assert_eq!(answer(&wrap(text, 50, true)), answer(text));
}

#[test]
fn a_table_of_events_may_be_broken_inside_the_name_of_an_object() {
    let text = case("recorded/pvc-without-consumer")
        .section("events")
        .unwrap()
        .to_owned();
    for width in 60..75 {
        assert_eq!(
            answer(&wrap(&text, width, false)),
            answer(&text),
            "at {width}"
        );
    }
}

#[test]
fn a_table_of_events_may_be_both_broken_and_double_spaced() {
    let text = "\
LAST SEEN   TYPE      REASON        OBJECT                                       MESSAGE
1m          Warning   FailedMount   pod/orders-api-canary-eu-7d9f8c6b5d-x2k4q1   MountVolume.SetUp failed for volume \"tls\" : secret \"orders-api-tls-certificate\" not found
";
    assert_eq!(answer(&double(&wrap(text, 80, false))), answer(text));
}

#[test]
fn a_table_that_cannot_be_joined_withholds_good_news() {
    let input = "\
NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
logs   Bound     pv-1     1Gi        RWO            standard       9d
data   Pending                                      standard       9d
";
    let observed = tsunagu_parser::read(&wrap(input, 42, true));
    assert!(observed.has_unreadable_row && observed.listed.is_empty());
}

#[test]
fn the_word_warning_outside_the_events_is_no_event() {
    let input = "Name:  web\nNode:  node-a\nStatus:  Running\nContainers:\n  web:\n    Args:\n      Warning\nEvents:  <none>\n";
    assert!(!tsunagu_parser::read(input).has_unreadable_warning);
}

#[test]
fn an_interruption_between_two_rows_is_no_wrapping() {
    let input = "NAME    READY   STATUS    RESTARTS   AGE\nweb-0   1/1     Running   0          9d\n^C\nweb-1   1/1     Running   0          9d\n";
    assert_eq!(diagnose(input).resolution, Resolution::Healthy);
}
