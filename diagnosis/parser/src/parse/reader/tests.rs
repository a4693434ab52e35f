//! Tests the top-level parser, mainly that reading a list item by item gives the same result as
//! reading it as a whole.

use super::{read, read_in_batches};
use crate::observed::{Observation, PodStatus};
use crate::syntax::large_list::{self, Visitor};
use crate::syntax::tree::YamlNode;
use crate::syntax::yaml::{Loader, replace_unsupported};
use std::collections::{BTreeMap, BTreeSet};

const YAML: &str = include_str!("list.yaml");
const JSON: &str = include_str!("list.json");
const STORAGE: &str = include_str!("storage.yaml");

#[derive(Default)]
struct Items(Vec<YamlNode<'static>>);

impl Visitor for Items {
    fn visit_text(&mut self, _: &str, _: u32) {}

    fn visit_item(&mut self, item: &YamlNode<'_>) {
        self.0.push(item.to_static());
    }
}

fn streamed_items(text: &str) -> Vec<YamlNode<'static>> {
    let mut items = Items::default();
    large_list::read(&mut text.as_bytes(), 0, &mut items).expect("reading from memory");
    items.0
}

/// Formats the whole state, except for the copy of the input that only a small input has.
fn summary(text: &str, batch_bytes: usize) -> String {
    let mut state =
        read_in_batches(&mut text.as_bytes(), batch_bytes).expect("reading from memory");
    state.unredacted_input.clear();
    let sorted = (
        BTreeMap::from_iter(state.io_errors.drain()),
        BTreeSet::from_iter(state.complete_events.drain()),
    );
    format!("{state:?}\n{sorted:?}")
}

/// Returns the test lists without typographic quotes and ellipses, which the two code paths handle
/// differently. After a syntax error, the whole-list parser assumes that someone introduced them
/// while editing the text by hand. Streaming keeps them as part of the value.
fn plain_lists() -> [String; 3] {
    [YAML, JSON, STORAGE].map(|list| list.replace(['“', '”'], "").replace("...", "c"))
}

/// Asserts that streaming every list gives the same state as streaming none.
#[track_caller]
fn assert_same(text: &str) {
    // If no item is streamed, both sides would run the same code.
    if !streamed_items(text).is_empty() {
        assert_eq!(summary(text, 0), summary(text, usize::MAX), "{text}");
    }
}

#[test]
fn all_items_but_the_last_are_streamed_as_the_complete_parser_reads_them() {
    // Remove typographic quotes, because line normalization would replace them with ASCII quotes.
    for list in [YAML, JSON].map(|list| list.replace(['“', '”'], "")) {
        let text = replace_unsupported(&list);
        let root = Loader::default().parse(&text, 1).root;
        let (_, expected) = root.list_at(&["items"]).split_last().expect("items");
        assert_eq!(streamed_items(&list), expected);
        assert_eq!(streamed_items(&list.replace('\n', "\r\n")), expected);
    }
}

#[test]
fn storage_and_workloads_are_streamed() {
    assert_eq!(streamed_items(STORAGE).len(), 5);
    let state = read_in_batches(&mut STORAGE.as_bytes(), 0).expect("reading from memory");
    let counts = [
        state.volumes.iter().len(),
        state.attachments.iter().len(),
        state.classes.iter().len(),
        state.stateful_sets.iter().len(),
        state.deployments.iter().len(),
    ];
    assert_eq!(counts, [1; 5]);
    assert_same(STORAGE);
}

#[test]
fn lists_are_streamed_among_other_output() {
    let table =
        "NAME    READY   STATUS    RESTARTS   AGE\nweb-9   0/1     Pending   0          5m\n";
    for list in [YAML, JSON] {
        let count = streamed_items(list).len();
        assert!(count >= 2);
        for before in [
            String::new(),
            "$ kubectl get pods,pv -n shop -o yaml\n".into(),
            "$ kubectl get pods -l app=web -o yaml\n".into(),
            format!("{table}\n"),
            "Name: web-9\nNamespace: shop\nStatus: Pending\nEvents: <none>\n\n".into(),
            YAML.into(),
            JSON.into(),
        ] {
            let text = format!("{before}{list}\n{table}\nName: a\nMessage: b\n\n\"stray\": 1\n");
            assert_eq!(
                streamed_items(&text).len(),
                streamed_items(&before).len() + count
            );
            assert_same(&text);
        }
    }
    assert_same(&format!("---\n{YAML}---\n{YAML}"));
}

#[test]
fn each_of_several_lists_may_start_with_a_byte_order_mark() {
    let [yaml, json, storage] = plain_lists();
    for lists in [[&yaml, &storage], [&json, &storage], [&storage, &json]] {
        let marked = lists.map(|list| format!("\u{feff}{list}")).concat();
        let clean = lists.map(String::as_str).concat();
        for batch_bytes in [0, usize::MAX] {
            assert_eq!(summary(&marked, batch_bytes), summary(&clean, 0));
        }
    }
}

#[test]
fn the_fields_before_api_version_belong_to_the_list() {
    let (items, _) = YAML.split_once("kind: List").expect("a kind");
    for fields in [
        "kind: List\n",
        "kind: List\n\n",
        "kind: List\nmetadata:\n  resourceVersion: \"\"\n",
    ] {
        assert_same(&format!("{fields}{items}"));
        assert_same(&format!("{fields}{YAML}"));
    }
}

#[test]
fn items_of_a_typed_list_get_its_kind() {
    let list = JSON
        .replace("    \"kind\": \"List\",\n", "")
        .replace(
            "            \"kind\": \"Pod\",\n            \"meta",
            "            \"meta",
        )
        .replacen('{', "{\n    \"kind\": \"PodList\",", 1);
    assert_eq!(streamed_items(&list)[0].text_at(&["kind"]), Some("Pod"));
    assert_same(&list);
}

#[test]
fn an_alias_can_refer_to_an_earlier_item() {
    let list = YAML
        .replacen("namespace: shop", "namespace: &shop shop", 1)
        .replace("namespace: shop", "namespace: *shop");
    assert_same(&list);
}

#[test]
fn a_truncated_list_is_read_the_same_with_and_without_streaming() {
    for list in plain_lists() {
        for (end, _) in list.char_indices() {
            assert_same(&list[..end]);
        }
    }
}

#[test]
fn a_list_with_a_damaged_line_is_read_the_same_with_and_without_streaming() {
    for list in plain_lists() {
        let lines: Vec<&str> = list.split_inclusive('\n').collect();
        for (index, line) in lines.iter().enumerate() {
            let indent = &line[..line.len() - line.trim_start_matches(' ').len()];
            for replacement in [
                String::new(),
                line.repeat(2),
                line.trim_start().into(),
                format!(" {line}"),
                format!("\n{line}"),
                format!("{indent}...\n{line}"),
                format!("{indent}# note\n{line}"),
                format!("{indent}// note\n{line}"),
                line.replacen('"', "", 1),
                line.replacen(':', "", 1),
            ] {
                let (before, after) = (lines[..index].concat(), lines[index + 1..].concat());
                assert_same(&format!("{before}{replacement}{after}"));
            }
        }
    }
}

#[test]
fn a_line_that_only_resembles_etcdctl_output_is_kept() {
    let state = read("$ cat notes\n+-- disk failed\n");
    assert_eq!(state.unparsed_lines, [(2, 2)]);
    assert_eq!(state.free_text.len(), 1);
}

#[test]
fn a_crashing_init_container_in_a_manifest_has_the_init_prefix() {
    for (key, expected) in [
        ("initContainerStatuses", PodStatus::InitCrashLoopBackOff),
        ("containerStatuses", PodStatus::CrashLoopBackOff),
    ] {
        let state = read(&format!(
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web-0\nstatus:\n  {key}:\n  \
             - state:\n      waiting:\n        reason: CrashLoopBackOff\n"
        ));
        let pod = state.pods.get("", "web-0").expect("the pod should parse");
        assert_eq!(pod.status.value(), Some(&expected));
    }
}

#[test]
fn a_message_ends_at_the_next_log_record_or_table_delimiter() {
    let error = "MountVolume.SetUp failed for volume \"data\" : the disk is bent";
    let header = "E0812 14:37:48.767489 1 main.go:7]";
    let glog = format!("ERROR: logging before flag.Parse: {header}");
    for (text, last_line) in [
        (format!("{header} {error}\n{header} retrying\n"), 1),
        (format!("{glog} {error}\n{glog} retrying\n"), 1),
        (format!("Warning | FailedMount | {error}\n-- | --\n"), 1),
        (format!("{header} {error}\nand cracked\n"), 2),
        (format!("{error}\n{header} helper failed\n"), 2),
    ] {
        assert_eq!(read(&text).events[0].lines, (1, last_line), "{text}");
    }
}

#[test]
fn a_logged_error_belongs_to_the_object_of_the_event_that_repeats_it() {
    let failure = "failed to provision volume with StorageClass \"fast\"";
    for (error, name) in [("the disk is bent", "data"), ("the pool is full", "")] {
        let state = read(&format!(
            "E0326 09:06:06.820968 1 controller.go:957] error syncing claim: {failure}: {error}\n\
             I0326 09:06:06.820994 1 event.go:298] Event(v1.ObjectReference{{\
             Kind:\"PersistentVolumeClaim\", Namespace:\"shop\", Name:\"data\"}}): \
             type: 'Warning' reason: 'ProvisioningFailed' {failure}: the disk is bent\n"
        ));
        let names = Vec::from_iter(state.events.iter().map(|event| event.name.as_str()));
        assert_eq!(names, [name, "data"]);
    }
}

#[test]
fn namespaces_are_read_from_tables_and_manifests() {
    let observed = crate::read(
        "\
NAME   STATUS        AGE
old    Terminating   5d
data   Bound         5d

apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: {team: a}
status: {phase: Active}
",
    );
    let [old, shop] = observed.namespaces.iter().as_slice() else {
        panic!("{:?}", observed.namespaces)
    };
    assert!(old.is_terminating() && old.labels.is_none());
    assert!(!shop.is_terminating() && shop.label("team") == Some("a"));
}

#[test]
fn an_event_of_an_earlier_object_is_dropped_even_within_the_same_second() {
    let is_kept = |uid: &str, second: u32| {
        let state = read(&format!(
            "apiVersion: v1\nkind: PersistentVolumeClaim\n\
             metadata: {{name: data, uid: new, creationTimestamp: '2026-01-01T00:00:10Z'}}\n---\n\
             apiVersion: v1\nkind: Event\nreason: Provisioning\n\
             involvedObject: {{kind: PersistentVolumeClaim, name: data, uid: {uid}}}\n\
             lastTimestamp: '2026-01-01T00:00:{second}Z'\n"
        ));
        !state.events.is_empty()
    };
    assert!(!is_kept("old", 10));
    assert!(is_kept("new", 10));
    assert!(is_kept("newer", 11));
}
