//! Tests the diagnosis of output that was wrapped, cut off or combined when it was pasted.

use crate::support::{case, diagnose_case, report};
use tsunagu_parser::read;
use tsunagu_why::Resolution;

#[test]
fn a_younger_pod_in_a_later_table_does_not_hide_the_rest_of_that_table() {
    let input = "\
NAME                   READY   STATUS    RESTARTS   AGE
web-7f5b9c6d88-m4wkr   1/1     Running   0          48m
web-7f5b9c6d88-x7k2p   1/1     Running   0          48m

NAME                   READY   STATUS              RESTARTS   AGE
web-7f5b9c6d88-m4wkr   1/1     Running             0          47m
db-0                   0/1     ContainerCreating   0          3h
";
    let items = report(input).items;
    assert_eq!(items[0].object, "pod/db-0");
    assert_eq!(items[0].resolution, Resolution::Unknown);
}

#[test]
fn a_mount_timeout_names_a_pod_only_if_the_name_is_valid() {
    let input = case("synthetic/mount-timeout-old-event-format").text();
    let input = input.replace("tally-2811054429-bq7hz", "--all");
    assert!(read(&input).pods.get("shop", "--all").is_none());
}

#[test]
fn a_word_that_was_split_by_wrapping_is_quoted_whole() {
    for (name, broken) in [
        ("field/D07", "persistentv olume"),
        ("field/D19", "data-7 gx9s"),
    ] {
        let text = format!("{:?}", diagnose_case(name).items);
        assert!(
            text.contains("not found") && !text.contains(broken),
            "{text}"
        );
    }
}

#[test]
fn the_next_step_names_the_object_that_the_input_identifies() {
    for (name, command) in [
        (
            "field/C12",
            "kubectl describe pod builder-6d47b9c5f8-t7kqp -n builder",
        ),
        (
            "synthetic/mount-timeout-old-event-format",
            "kubectl describe pod tally-2811054429-bq7hz -n shop",
        ),
        (
            "field/D14",
            "kubectl events --for pvc/data-vault-0 -n vault",
        ),
    ] {
        assert_eq!(diagnose_case(name).next_steps[0].command, command);
    }
}

#[test]
fn a_deleted_pod_is_not_described() {
    assert!(diagnose_case("field/F35").next_steps.is_empty());
}

#[test]
fn the_headline_interprets_the_status_of_a_pod() {
    for (name, phrase) in [
        ("field/S26", "appears to be part of a storage driver"),
        (
            "synthetic/init-container-crash-loop-after-attach",
            "An init container",
        ),
        (
            "regressions/completed-pod-of-a-deployment",
            "If it was deleted",
        ),
    ] {
        let diagnostics = diagnose_case(name);
        let headline = &diagnostics.items[0].headline;
        assert!(headline.contains(phrase), "{headline}");
    }
}
