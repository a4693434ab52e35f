//! Tests of finding, parsing and salvaging the documents in mixed or damaged input.

use super::{Document, read_stream, starts_document};
use crate::observed::Kind;
use crate::syntax::lines::clean;
use crate::syntax::yaml::Loader;

/// A summary of the documents in an input.
#[derive(Debug, Default, PartialEq)]
struct Summary {
    names: Vec<String>,
    incomplete: bool,
    skipped_lines: Vec<u32>,
}

fn visit_all(text: &str, mut visit: impl FnMut(&Document<'_>)) {
    let lines = clean(text);
    let mut loader = Loader::default();
    let mut position = 0;
    while position < lines.len() {
        let rest = &lines[position..];
        position += if starts_document(rest) {
            read_stream(rest, !text.ends_with('\n'), &mut loader, &mut visit).max(1)
        } else {
            1
        };
    }
}

fn summarize(text: &str) -> Summary {
    let mut summary = Summary::default();
    visit_all(text, |document| {
        let names = document
            .objects()
            .iter()
            .filter_map(|object| object.text_at(&["metadata", "name"]));
        summary.names.extend(names.map(String::from));
        summary.incomplete |= !document.is_complete();
        summary.skipped_lines.extend(&document.skipped_lines);
    });
    summary
}

fn complete(names: &[&str]) -> Summary {
    Summary {
        names: names.iter().map(|name| name.to_string()).collect(),
        ..Summary::default()
    }
}

const YAML_LIST: &str = r#"apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    name: a
    annotations:
      big: |
        {"x": 1}

        y: 2
  spec:
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: "d"}
    modes: [ReadWriteOnce, 'it''s']
  status:
    message: 'one: two
      three'
    note: four
      five
- kind: Node
  metadata:
    name: b
kind: List
"#;

const JSON_LIST: &str = r#"{
    "kind": "List",
    "items": [
        {
            "kind": "Pod",
            "note": "}]",
            "metadata": {
                "name": "a"
            }
        },
        {"kind": "Node", "metadata": {"name": "b"}}
    ]
}
"#;

#[test]
fn list_items_keep_their_values_and_lines() {
    assert_eq!(summarize(YAML_LIST), complete(&["a", "b"]));
    visit_all(YAML_LIST, |document| {
        let pod = &document.objects()[0];
        let volume = &pod.list_at(&["spec", "volumes"])[0];
        assert_eq!(
            volume.text_at(&["persistentVolumeClaim", "claimName"]),
            Some("d")
        );
        assert_eq!(
            (volume.line, pod.list_at(&["spec", "modes"])[1].text()),
            (14, Some("it's"))
        );
        assert_eq!(pod.text_at(&["status", "message"]), Some("one: two three"));
        assert_eq!(pod.text_at(&["status", "note"]), Some("four five"));
    });
}

#[test]
fn documents_are_found_between_other_output() {
    for document in [
        "kind: Pod\nmetadata:\n  name: a",
        "    kind: Pod\n    metadata:\n      name: a",
        "%YAML 1.2\n%TAG !k! tag:k8s.io,2026:\n---\nkind: !k!kind Pod\nmetadata:\n  name: a\n...",
        "--- !!map\n'kind' : &k Pod # comment\n? metadata\n: name: a",
        "kind:\n  Pod\nmetadata: {\n  name: a\n}",
        "x-name: &name a\nkind: Pod\nmetadata:\n  name: *name",
        "data:\n  x: |\n    kind: Pod\n    `code`\n    metadata:\n      name: ghost\nkind: ConfigMap\nmetadata: {name: a}",
        "kind: Pod\nnote: 'it’s'\nmetadata:\n  name: a",
        "- kind: Pod\n  metadata:\n    name: a",
        "- data: 1\n  kind: Pod\n  metadata:\n    name: a",
        "- {kind: Pod, metadata: {name: a}}",
        "kind: Pod\n? metadata\n:\n  name: a",
        "!!map {\n  ? !!str \"kind\"\n  : !!str \"Pod\",\n  metadata: {name: a},\n}",
        "- {\n    \"kind\": \"Pod\",\n    \"metadata\": {\"name\": \"a\"}\n  }",
        "--- {kind: Pod, note: it's, metadata: {name: a}}",
        "{ # it's a pod\n  kind: Pod,\n  metadata: {name: a},\n}",
        "{\n\"kind\": \"Pod\",\n\"metadata\": {\"name\": \"a\"}\n}",
        "{\n\t\"kind\": \"Pod\",\n\t\"note\": \"“x”\",\n\t\"metadata\": {\"name\": \"a\"}\n}",
        r#"[{"data":{},"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}]"#,
    ] {
        for other in [
            "Here's mine:",
            "$ kubectl get pods",
            "NAME   READY",
            "Name:  c",
            "error: a: b",
            "---",
        ] {
            let text = format!("{other}\n{document}\n{other}\n{document}\n{other}\n");
            assert_eq!(summarize(&text), complete(&["a", "a"]), "{text}");
        }
    }
}

#[test]
fn concatenated_documents_need_no_separator() {
    for list in [YAML_LIST, JSON_LIST, &(JSON_LIST.replace('\n', "") + "\n")] {
        assert_eq!(
            summarize(&list.repeat(2)),
            complete(&["a", "b", "a", "b"]),
            "{list}"
        );
    }
}

#[test]
fn concatenated_json_needs_no_line_break() {
    for list in [JSON_LIST.trim_end(), &JSON_LIST.replace('\n', "")] {
        for gap in ["", " ", "\n"] {
            let text = format!("{list}{gap}{list}\n");
            assert_eq!(summarize(&text), complete(&["a", "b", "a", "b"]), "{text}");
        }
        let summary = summarize(&format!("{list}{{\"apiVer"));
        assert!(summary.incomplete && summary.names == ["a", "b"]);
    }

    let mut lines = Vec::new();
    visit_all(&JSON_LIST.trim_end().repeat(2), |document| {
        lines.push(document.objects()[0].line);
    });
    assert_eq!(lines, [4, 16]);
}

#[test]
fn leading_keys_of_a_storage_class_stay_with_it() {
    // kubectl sorts keys, so `allowVolumeExpansion` and `allowedTopologies` precede `apiVersion`.
    // Without a separator, they could also be read as the end of the previous document.
    let class = "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n  name: a\n";
    let stored_class = format!("{class}  uid: 5c9041d8\n");
    let keys = "allowVolumeExpansion: true\nallowedTopologies:\n- matchLabelExpressions: []\n";
    let in_first_document = [true, false];
    let in_second_document = [false, true];
    for (previous, expected) in [
        (YAML_LIST, in_second_document),
        (&stored_class, in_second_document),
        // A handwritten StorageClass may end with these keys.
        (class, in_first_document),
    ] {
        let mut has_keys = Vec::new();
        visit_all(&format!("{previous}{keys}{class}"), |document| {
            let has = |key| document.root.at(&[key]).is_some();
            assert_eq!(has("allowVolumeExpansion"), has("allowedTopologies"));
            has_keys.push(has("allowVolumeExpansion"));
        });
        assert_eq!(has_keys, expected, "{previous}");
    }
}

#[test]
fn items_of_a_typed_list_inherit_its_type() {
    let text = r#"{"kind":"NodeList","apiVersion":"v1","items":[{"metadata":{"name":"a"}}]}"#;
    assert_eq!(summarize(text), complete(&["a"]));
    visit_all(text, |document| {
        let item = &document.objects()[0];
        assert_eq!(item.text_at(&["kind"]), Some("Node"));
        assert_eq!(item.text_at(&["apiVersion"]), Some("v1"));
    });
}

#[test]
fn json_that_is_not_valid_yaml_is_read() {
    let long_key = format!(r#""{}":"x""#, "k".repeat(5000));
    for entry in [
        r#""note":"\ud83d""#,
        r#""note":"\ude00\ud83d\ud83d\ude00\\ud83d""#,
        "\"note\":\"\u{7f}\u{85}\u{ffff}\"",
        "\"note\":\"“x” \u{7f}\"",
        &long_key,
    ] {
        let text = format!(r#"{{"kind":"Pod",{entry},"metadata":{{"name":"a"}}}}"#);
        assert_eq!(summarize(&text), complete(&["a"]), "{text}");
    }
}

#[test]
fn log_lines_are_not_documents() {
    for line in [
        r#"{"level":"error","kind":"Pod"}"#,
        "mount: permission denied",
        "[INFO] kind: Pod",
    ] {
        assert!(
            !starts_document(&clean(&format!("{line}\nkind: Pod\n"))),
            "{line}"
        );
    }
}

#[test]
fn a_truncated_list_is_never_complete() {
    for list in [YAML_LIST, JSON_LIST, &JSON_LIST.replace('\n', "")] {
        for cut in 0..list.trim_end().len() {
            visit_all(&list[..cut], |document| {
                assert!(!(document.is_list() && document.is_complete()), "{cut}")
            });
            let summary = summarize(&list[..cut]);
            assert!(
                summary.incomplete || summary.names.is_empty(),
                "{}",
                &list[..cut]
            );
            // Input whose beginning is missing must not cause a panic.
            summarize(&list[cut..]);
        }
    }
}

#[test]
fn truncated_json_keeps_what_precedes_the_cut() {
    for list in [JSON_LIST, &JSON_LIST.replace('\n', "")] {
        let head = &list[..list.find("Node").expect("a Node item")];
        let summary = summarize(&format!("{head}\n$ kubectl get pods -o yaml\n{YAML_LIST}"));
        assert_eq!(
            summary,
            Summary {
                incomplete: true,
                ..complete(&["a", "a", "b"])
            }
        );
    }
}

#[test]
fn a_malformed_line_is_skipped_and_reported() {
    for (list, old, new, line) in [
        (YAML_LIST, "  spec:\n", "  ...\n  spec:\n", 12),
        (YAML_LIST, "{claimName: \"d\"}", "{claimName: \"d", 15),
        (JSON_LIST, "\"note\": \"}]\",", "\"note\": \"x,", 6),
    ] {
        let expected = Summary {
            incomplete: true,
            skipped_lines: vec![line],
            ..complete(&["a", "b"])
        };
        assert_eq!(summarize(&list.replace(old, new)), expected, "{new}");
    }
}

#[test]
fn an_unterminated_last_line_is_used_only_if_it_is_visibly_complete() {
    assert_eq!(
        summarize("kind: Pod\nmetadata:\n  name: \"a\""),
        complete(&["a"])
    );
    assert_eq!(
        summarize("kind: Pod\nmetadata:\n  name: a"),
        Summary {
            incomplete: true,
            ..complete(&[])
        }
    );
}

#[test]
fn excessive_nesting_is_incomplete() {
    let block = String::from_iter((0..300).map(|depth| format!("{}spec:\n", " ".repeat(depth))));
    for nested in [block, format!("spec: {}\n", "[".repeat(100_000))] {
        let summary = summarize(&format!("kind: Pod\n{nested}metadata:\n  name: a\n"));
        assert!(summary.incomplete && summary.names == ["a"] && !summary.skipped_lines.is_empty());
    }
}

#[test]
fn a_page_of_a_list_is_incomplete() {
    let items = "apiVersion: v1\nitems:\n- kind: Pod\n  metadata:\n    name: a\n";
    let list = |token: &str| format!("{items}kind: PodList\nmetadata:\n  continue: \"{token}\"\n");
    assert!(summarize(&list("eyJ2IjoibWV0YSJ9")).incomplete);
    assert_eq!(summarize(&list("")), complete(&["a"]));
}

#[test]
fn whitespace_does_not_end_a_json_document() {
    for text in [
        "{\n\n  \"kind\": \"Pod\",\n  \"metadata\": {\"name\": \"a\"}\n}\n",
        "{\n\"kind\": \"Pod\",\n\n\"metadata\":\n\n{\"name\": \"a\"}\n\n}\n",
        "{\n  \"kind\": \"Pod\",\n\"metadata\": {\"name\": \"a\"}\n}\n",
    ] {
        assert_eq!(summarize(text), complete(&["a"]), "{text}");
    }
}

#[test]
fn a_placeholder_for_omitted_lines_is_skipped_without_losing_other_keys() {
    let json = |omission| {
        format!("{{\n  \"kind\": \"Pod\",\n  {omission}\n  \"metadata\": {{\"name\": \"a\"}}\n}}\n")
    };
    let yaml = "kind: Pod\nmetadata:\n  name: a\n    ...\n".to_owned();
    for (text, line) in [(json("..."), 3), (json("// more"), 3), (yaml, 4)] {
        let expected = Summary {
            incomplete: true,
            skipped_lines: vec![line],
            ..complete(&["a"])
        };
        assert_eq!(summarize(&text), expected, "{text}");
    }
}

#[test]
fn a_hard_wrapped_line_does_not_end_the_document() {
    let long = "x".repeat(80);
    let text =
        format!("kind: Pod\nmetadata:\n  annotations:\n    note: '{long}\nrest'\n  name: a\n");
    let expected = Summary {
        incomplete: true,
        skipped_lines: vec![5],
        ..complete(&["a"])
    };
    assert_eq!(summarize(&text), expected);
}

#[test]
fn an_object_that_ends_before_its_name_is_incomplete() {
    assert!(summarize("apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n").incomplete);
}

#[test]
fn a_list_with_an_unusable_item_is_incomplete() {
    for item in [
        "null",
        "{kind: Pod}",
        "{metadata: {name: a}}",
        "[]",
        "{kind: Pod, metadata: {name: a}, spec: x}",
    ] {
        let text = format!("apiVersion: v1\nitems:\n- {item}\nkind: List\n");
        assert!(summarize(&text).incomplete, "{item}");
    }
}

#[test]
fn a_list_whose_items_are_not_a_sequence_is_incomplete() {
    for items in ["", "omitted", "{kind: Pod, metadata: {name: a}}"] {
        let text = format!("apiVersion: v1\nkind: List\nitems: {items}\n");
        assert!(summarize(&text).incomplete, "{items}");
    }
}

#[test]
fn a_document_that_is_followed_by_an_ellipsis_is_incomplete() {
    let list = "kind: List\nitems:\n- kind: Pod\n  metadata:\n    name: a\n";
    assert_eq!(summarize(list), complete(&["a"]));
    for ellipsis in ["...", "\n…", "[...]", "# ...", "... 20 more"] {
        let summary = summarize(&format!("{list}{ellipsis}\n"));
        assert!(summary.incomplete && summary.names == ["a"], "{ellipsis}");
    }
}

#[test]
fn a_yaml_list_that_ends_with_its_items_does_not_prove_that_objects_are_absent() {
    let items = "items:\n- kind: Pod\n  metadata:\n    name: a\n";
    for (text, is_listed) in [
        (format!("kind: List\n{items}"), false),
        (format!("{items}kind: List\n"), true),
        ("kind: PodList\nitems: []\n".into(), true),
        (JSON_LIST.into(), true),
    ] {
        let observed = crate::read(&text);
        assert_eq!(observed.lists(Kind::Pod), is_listed, "{text}");
        assert!(!observed.has_incomplete_document, "{text}");
    }
}

const CLAIM: &str = "kind: PersistentVolumeClaim\nmetadata:\n  name: a\nstatus:\n  phase: Bound\n";

#[test]
fn an_ellipsis_inside_a_scalar_is_content() {
    for value in [
        "|\n    def f():\n      ...",
        "|-\n    ...\n    <snip>\n    end",
        "\n  - >\n    ...",
        "'it’s\n    ...\n    b'",
        "\"...\"",
    ] {
        for rest in ["", "  other: 1\n"] {
            let text = format!("{CLAIM}  note: {value}\n{rest}");
            assert_eq!(summarize(&text), complete(&["a"]), "{text}");
        }
    }
    assert!(summarize(&format!("{CLAIM}  note: |\n    a\n  ...\n")).incomplete);
}

#[test]
fn three_dots_are_a_yaml_end_marker_if_the_document_starts_with_three_dashes() {
    let text = format!("---\n{CLAIM}...\n");
    assert_eq!(summarize(&text.repeat(2)), complete(&["a", "a"]));
    assert!(summarize(&format!("{CLAIM}{text}")).incomplete);
}

#[test]
fn an_elided_value_is_incomplete() {
    for rest in [
        "spec: {...}",
        "  conditions: [...]",
        "  reason: …",
        "    <snip>",
        "[snip]",
    ] {
        assert!(summarize(&format!("{CLAIM}{rest}\n")).incomplete, "{rest}");
    }
}

#[test]
fn indented_output_is_not_part_of_the_previous_document() {
    let event = "  Warning  FailedMount  9s  kubelet  MountVolume.SetUp failed for volume \"x\" : timed out\n";
    for gap in ["", "\n"] {
        let observed = crate::read(&format!("{CLAIM}{gap}{event}"));
        assert!(observed.events.len() == 1 && !observed.has_incomplete_document);
        let object = "  apiVersion: v1\n  kind: Pod\n  metadata:\n    name: b\n";
        assert_eq!(
            summarize(&format!("{CLAIM}{gap}{object}")),
            complete(&["a", "b"])
        );
    }
    let observed = crate::read(&format!("{CLAIM}  note: |\n    a\n\n  {event}"));
    assert!(observed.events.is_empty() && !observed.has_incomplete_document);

    for text in [
        format!("{CLAIM}{event}  reason: x\n"),
        format!("{CLAIM}spec:\n  volumeName: x\n  kind: Pod\n  metadata:\n    name: b\n"),
        format!("{YAML_LIST}spec:\n  minAvailable: 1\n"),
    ] {
        assert!(summarize(&text).incomplete, "{text}");
    }
}

#[test]
fn unrecognized_json_after_a_list_makes_the_input_incomplete() {
    for rest in [
        "    \"minAvailable\": 1\n  }\n}",
        r#"{"type": "ADDED", "object": {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "c"}}}"#,
    ] {
        let observed = crate::read(&format!("{JSON_LIST}{rest}\n"));
        assert!(observed.has_incomplete_document, "{rest}");
    }
}

#[test]
fn an_object_without_its_required_fields_is_incomplete() {
    let is_incomplete = |kind: &str, fields: &str| {
        let text = format!("kind: {kind}\nmetadata:\n  name: a\n{fields}");
        crate::read(&text).has_incomplete_document
    };
    for (kind, fields) in [
        ("PodDisruptionBudget", ""),
        ("PodDisruptionBudget", "spec:\n  selector:\n"),
        ("Pod", "  uid: 5c9041d8\nspec: {priority: 0}\n"),
        ("Pod", "spec: {priority: 0}\nstatus: {phase: Running}\n"),
    ] {
        assert!(is_incomplete(kind, fields), "{kind}: {fields}");
    }
    for (kind, fields) in [
        ("PodDisruptionBudget", "spec:\n  selector: {}\n"),
        ("Pod", "spec: {nodeName: n}\nstatus: {phase: Running}\n"),
    ] {
        assert!(!is_incomplete(kind, fields), "{kind}: {fields}");
    }
}

#[test]
fn salvaging_does_not_parse_an_error_again_at_each_level() {
    // Each parse counts the large anchor against the alias budget. If it were parsed at each level,
    // the budget would run out and the aliases on the last line would be skipped.
    let levels = String::from_iter((0..12).map(|depth| format!("{}a:\n", " ".repeat(depth))));
    let (indent, large) = (" ".repeat(12), "x".repeat(500_000));
    let text = format!(
        "kind: Pod\n{levels}{indent}b: &b {large}\n{indent}c: [}}\nmetadata: {{x: &n a, name: *n, y: &y {large}, z: *y}}\n"
    );
    assert_eq!(summarize(&text).skipped_lines, [15]);
}
