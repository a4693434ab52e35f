//! Diagnoses every fixture in each of its input formats, such as `kubectl describe` output, events
//! or YAML, and compares the result with the expected diagnosis.

use crate::support::{Completeness, Grade, Input, case, cases, cases_in};

#[test]
fn only_the_known_inputs_are_misdiagnosed_or_inconclusive() {
    let mut inconclusive = Vec::new();
    let mut wrong = Vec::new();
    for case in cases() {
        for Input {
            format,
            text,
            completeness,
        } in case.inputs()
        {
            let grade = case.grade(&text, completeness);
            let is_complete = completeness == Completeness::Complete;
            if is_complete && grade != Grade::Correct {
                inconclusive.push(format!("{}/{format}", case.name));
            }
            // A partial input may be inconclusive, but then the diagnostic must suggest a command
            // that would determine the cause.
            if grade == Grade::Wrong || (!is_complete && grade == Grade::Vague) {
                wrong.push(format!("{}/{format}", case.name));
            }
        }
    }
    // The only evidence in these two inputs is "didn't find available persistent volumes to bind".
    // The diagnostic suggests the usual cause, missing local PVs, which is not the cause here. Its
    // next step is to inspect the StorageClass.
    assert_eq!(
        wrong,
        [
            "storage-class-for-zone-without-nodes/describe",
            "storage-class-for-zone-without-nodes/events"
        ]
    );
    // The unmount failures and the missing driver were recorded in their first minute, when they
    // still look like slow operations. The other inputs lack information that the diagnosis needs:
    // a name, a taint or the list of nodes.
    assert_eq!(
        inconclusive,
        [
            "driver-missing-on-node-attach/all",
            "driver-missing-on-node-attach/yaml",
            "node-deleted-statefulset/all",
            "node-out-of-service-just-set/all",
            "scheduling-gate/all",
            "terminating-pod-unmount-fails/all",
            "terminating-pod-unmount-fails/yaml",
            "unknown-scheduler/all",
            "unmount-fails-healthy-node/all",
            "unmount-fails-healthy-node/yaml",
            "zone-conflict/all"
        ]
    );
}

#[test]
fn independently_written_inputs_are_diagnosed() {
    let cases = cases_in("synthetic");
    let grades = cases.iter().map(|case| {
        (
            case.name.as_str(),
            case.grade(&case.text(), Completeness::Complete),
        )
    });
    let not_correct: Vec<_> = grades
        .filter(|(_, grade)| *grade != Grade::Correct)
        .collect();
    // These inputs are consistent with more than one cause or outcome, so they are inconclusive.
    assert_eq!(
        not_correct,
        [
            "autoscaler-adds-node-in-zone",
            "ephemeral-pvc-about-to-be-created",
            "image-pull-after-multi-attach",
            "image-pull-just-started",
            "matching-pv-created-after-failed-binding",
            "missing-pvc-just-created",
            "multi-attach-resolved-newer-table-first",
            "out-of-service-taint-just-added-describe",
            "pod-just-scheduled-and-attached",
            "provisioning-just-started",
            "unsorted-events-start-after-warning"
        ]
        .map(|name| (name, Grade::Unknown))
    );
}

#[test]
fn message_after_describe_output_is_parsed_separately() {
    let claim = case("reported/bound-pvc-description");
    let message = case("reported/multi-attach-message-in-table-cell");
    let input = claim.text() + &message.text();
    assert_eq!(
        message.grade(&input, Completeness::Complete),
        Grade::Correct
    );
}

#[test]
fn regression_cases_are_diagnosed_correctly() {
    let mut cases = cases_in("regressions");
    cases.retain(|case| case.grade(&case.text(), Completeness::Complete) != Grade::Correct);
    let failing: Vec<_> = cases.iter().map(|case| &case.name).collect();
    assert!(failing.is_empty(), "{failing:?}");
}
