//! Tests the diagnosis of output that was wrapped, cut off or reordered when it was pasted.

use crate::support::case;
use tsunagu_diagnose::{Diagnostics, Resolution, diagnose_all};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::observed::{Observation, PodStatus};
use tsunagu_kubectl::read;

fn diagnose(name: &str) -> Diagnostics {
    diagnose_all(&read(&case(name).text()), Lang::En)
}

#[test]
fn an_older_table_does_not_override_a_newer_one() {
    let items = diagnose("synthetic/multi-attach-resolved-newer-table-first").items;
    let resolutions: Vec<_> = items.iter().map(|item| item.resolution).collect();
    assert_eq!(resolutions, [Resolution::Healthy]);
}

#[test]
fn age_orders_tables_only_if_a_pod_cannot_be_recreated_under_its_name() {
    const HEADER: &str = "NAME  READY  STATUS  RESTARTS  AGE";
    for (name, first, second, expected) in [
        (
            "web-7f5b9c6d88-m4wkr",
            "Running",
            "Pending",
            PodStatus::Running,
        ),
        (
            "web-7f5b9c6d88-m4wkr",
            "Pending",
            "Running",
            PodStatus::Pending,
        ),
        ("web-0", "Running", "Pending", PodStatus::Pending),
        ("web-https", "Running", "Pending", PodStatus::Pending),
    ] {
        let observed = read(&format!(
            "{HEADER}\n{name}  0/1  {first}  0  48m\n\n{HEADER}\n{name}  0/1  {second}  0  2m\n"
        ));
        let pod = observed.pods.get("", name).expect(name);
        assert_eq!(pod.status.value(), Some(&expected), "{name}");
    }
}

#[test]
fn a_word_that_was_split_by_wrapping_is_quoted_whole() {
    for (name, broken) in [
        ("field/D07", "persistentv olume"),
        ("field/D19", "data-7 gx9s"),
    ] {
        let text = format!("{:?}", diagnose(name).items);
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
        assert_eq!(diagnose(name).next_steps[0].command, command);
    }
}

#[test]
fn a_deleted_pod_is_not_described() {
    assert!(diagnose("field/F35").next_steps.is_empty());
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
        let diagnostics = diagnose(name);
        let headline = &diagnostics.items[0].headline;
        assert!(headline.contains(phrase), "{headline}");
    }
}
