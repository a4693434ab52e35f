//! Tests with inputs that are truncated, concatenated, shuffled or not text at all.

use crate::support::{
    Grade, Input, all_cases, assert_contains, case, cases, diagnose, grade, is_full_run, report,
};
use std::collections::BTreeMap;
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{Resolution, diagnose_all, pictures};

/// A deterministic pseudorandom number generator (SplitMix64).
struct Rng(u64);

impl Rng {
    /// Returns a number in `0..end`, or 0 if that range is empty.
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % end.max(1) as u64) as usize
    }
}

/// Cases in which the object looks healthy and only another object shows the problem. An excerpt
/// without that other object is identical to an excerpt from a healthy cluster, so it may be
/// diagnosed as healthy, provided that a next step is suggested.
const VISIBLE_ONLY_ON_OTHER_OBJECT: [&str; 4] = [
    "node-dead-notready",
    "pv-deleted-while-bound",
    "detach-fails",
    "expansion-waits-for-pod",
];

/// Returns the base number of rounds for a randomized test. `TSUNAGU_CUTS` overrides it.
fn base_rounds() -> usize {
    let default = if is_full_run() { 100 } else { 2 };
    std::env::var("TSUNAGU_CUTS").map_or(default, |count| {
        count.parse().expect("TSUNAGU_CUTS should be a number")
    })
}

#[test]
fn truncation_never_makes_a_diagnostic_wrong() {
    let mut rng = Rng(7);
    let mut wrong = BTreeMap::new();
    for case in cases() {
        let may_look_healthy = VISIBLE_ONLY_ON_OTHER_OBJECT.contains(&case.name.as_str());
        for Input {
            format,
            text,
            completeness,
        } in case.inputs()
        {
            for round in 0..base_rounds() {
                // Alternate between cutting anywhere, as a full buffer does, and cutting at the end
                // of a line, as a user does.
                let mut cut = || {
                    let index = text.floor_char_boundary(rng.below(text.len()));
                    if round % 2 == 0 {
                        index
                    } else {
                        text[..index].rfind('\n').map_or(0, |end| end + 1)
                    }
                };
                let a = cut();
                let b = cut();
                for range in [0..a, b..text.len(), a.min(b)..a.max(b)] {
                    let diagnostics = diagnose_all(&read(&text[range.clone()]), Lang::En);
                    // Nothing is expected of an excerpt that does not show the blocked object.
                    let Some(subject) = case.subject_diagnostic(&diagnostics) else {
                        continue;
                    };
                    let is_acceptable = may_look_healthy
                        && subject.resolution == Resolution::Healthy
                        && !diagnostics.next_steps.is_empty();
                    if grade(&case.expected, &diagnostics, completeness) == Grade::Wrong
                        && !is_acceptable
                    {
                        let lines =
                            [range.start, range.end].map(|index| text[..index].lines().count());
                        wrong.insert(
                            format!("{}/{format}: {}", case.name, subject.headline),
                            format!("bytes {range:?} of {}, lines {lines:?}", text.len()),
                        );
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn an_ellipsis_in_a_list_does_not_make_an_outdated_message_conclusive() {
    let case = case("regressions/node-uncordoned-after-event");
    let list = case.section("paste").unwrap();
    let text = list.replace("\"items\": [\n", "\"items\": [\n  ...\n");
    assert_ne!(text, list);
    let diagnostics = diagnose_all(&read(&text), Lang::En).items;
    assert_eq!(diagnostics[0].resolution, Resolution::Unknown);
}

#[test]
fn an_object_with_omitted_fields_is_not_healthy() {
    let resolution = |last_line: &str| {
        let text = format!(
            "kind: PersistentVolumeClaim\nmetadata:\n  name: data\n{last_line}\
             spec:\n  volumeName: pv-1\nstatus:\n  phase: Bound\n"
        );
        diagnose_all(&read(&text), Lang::En).items[0].resolution
    };
    assert_eq!(resolution(""), Resolution::Healthy);
    assert_eq!(resolution("  ...\n"), Resolution::Unknown);
}

#[test]
fn a_pod_known_only_from_events_is_inconclusive_if_the_list_is_damaged() {
    let text = "\
kind: List
items:
- kind: Node
  metadata: {name: node-d}
  status:
    conditions: [{type: Ready, status: Unknown}]
- kind: Event
  metadata: {name: a, namespace: blog}
  involvedObject: {kind: Pod, name: web-0, namespace: blog}
  reason: Scheduled
  message: Successfully assigned blog/web-0 to node-d
- kind: Event
  metadata: {name: b, namespace: blog}
  involvedObject: {kind: Pod, name: web-0, namespace: blog}
  reason: TaintManagerEviction
  message: Marking for deletion Pod blog/web-0
...
";
    let diagnostics = diagnose_all(&read(text), Lang::En).items;
    assert_eq!(diagnostics[0].resolution, Resolution::Unknown);
    assert!(diagnostics[0].fixes.is_empty());
}

#[test]
fn corrupted_input_does_not_panic() {
    let mut rng = Rng(11);
    let inputs: Vec<String> = cases()
        .iter()
        .flat_map(|case| case.inputs().into_iter().map(|input| input.text))
        .collect();
    let rounds = if is_full_run() { 400 } else { 120 };
    for round in 0..rounds {
        let first = &inputs[rng.below(inputs.len())];
        let other = &inputs[rng.below(inputs.len())];
        let mut text = match round % 4 {
            // Splice two inputs.
            0 => format!(
                "{}{}",
                &first[..first.floor_char_boundary(rng.below(first.len()))],
                &other[other.floor_char_boundary(rng.below(other.len()))..]
            ),
            // Shuffle the lines.
            1 => {
                let mut lines: Vec<&str> = first.lines().collect();
                for index in 0..lines.len() {
                    let other_index = rng.below(lines.len());
                    lines.swap(index, other_index);
                }
                lines.join("\n")
            }
            // Collapse all whitespace.
            2 => first.split_whitespace().collect::<Vec<_>>().join(" "),
            // Remove the indentation and use CRLF line endings.
            _ => first
                .lines()
                .map(str::trim)
                .collect::<Vec<_>>()
                .join("\r\n"),
        }
        .into_bytes();
        // Overwrite a few bytes.
        for _ in 0..rng.below(20) {
            let index = rng.below(text.len());
            if let Some(byte) = text.get_mut(index) {
                *byte = rng.below(256) as u8;
            }
        }
        let observed = read(&String::from_utf8_lossy(&text));
        for lang in Lang::ALL {
            let _ = diagnose_all(&observed, lang);
        }
    }
}

/// Replaces random words with others of the same kind, such as `Bound` with `Lost`. Unlike
/// corrupted text, the result still parses, so the simulation, the fixes and the pictures are
/// exercised with inconsistent cluster states.
#[test]
fn inconsistent_states_can_be_diagnosed() {
    const INTERCHANGEABLE: [&[&str]; 8] = [
        &[
            "Running",
            "Terminating",
            "Pending",
            "ContainerCreating",
            "Completed",
            "Succeeded",
        ],
        &[
            "Bound",
            "Pending",
            "Lost",
            "Released",
            "Available",
            "Terminating",
        ],
        &[" Ready ", " NotReady ", " Ready,SchedulingDisabled "],
        &["True", "False", "Unknown"],
        &["true", "false"],
        &["ReadWriteOnce", "ReadWriteMany", "ReadWriteOncePod"],
        &["node-a", "node-b", "node-d", "n1", "n2"],
        &["ReplicaSet", "StatefulSet", "DaemonSet", "Job"],
    ];
    let mut rng = Rng(13);
    let cases = all_cases().into_iter();
    let inputs: Vec<String> = cases
        .flat_map(|case| case.inputs())
        .map(|input| input.text)
        .collect();
    for round in 0..100 * base_rounds() {
        let mut text = inputs[rng.below(inputs.len())].clone();
        if round % 2 == 0 {
            text += &inputs[rng.below(inputs.len())];
        }
        for _ in 0..12 {
            let words = INTERCHANGEABLE[rng.below(INTERCHANGEABLE.len())];
            let old = words[rng.below(words.len())];
            let new = words[rng.below(words.len())];
            let (head, tail) = text.split_at(text.floor_char_boundary(rng.below(text.len())));
            text = head.to_owned() + &tail.replacen(old, new, 1 + rng.below(2));
        }
        let observed = read(&text);
        for diagnostic in diagnose_all(&observed, Lang::En).items {
            let shown = (&diagnostic, pictures(&observed, &diagnostic));
            let output = serde_json::to_string(&shown).unwrap();
            assert!(
                !output.contains("<unnamed"),
                "the reserved name of an unnamed object leaked: {output}"
            );
        }
    }
}

#[test]
fn a_table_row_is_either_read_or_keeps_the_answer_from_being_healthy() {
    let paste = case("field/Y14").text();
    assert_eq!(diagnose(&paste).object, "pv/log-pv01");
    let healthy = paste.replace("Terminating", "Bound");
    for remark in [
        "",
        "~/infra on main took 2s",
        "+ sleep 5s",
        "These PVCs have been fine for 5d",
    ] {
        let paste = format!("{}\n{remark}", healthy.trim_end());
        assert_eq!(diagnose(&paste).resolution, Resolution::Healthy, "{remark}");
    }

    for (intact, damaged) in [
        ("Terminating", "Terminat..."),
        ("log-pv01   10Gi", "<REDACTED>   10Gi"),
        ("log-pv01   10Gi          RWX", "log-pv01 10Gi RWX"),
    ] {
        let answer = report(&paste.replace(intact, damaged));
        assert_eq!(answer.unparsed_lines, [(3, 3)], "{damaged}");
        assert_contains(&answer.items[0].outlook, "could not be read");
        assert_eq!(answer.items[0].resolution, Resolution::Unknown);
    }
}
