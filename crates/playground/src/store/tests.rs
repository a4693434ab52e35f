//! Tests of deletion, conflicts and patches, on a store without a cluster around it.

use super::*;
use crate::objects::meta;
use serde_json::json;

fn yaml(text: &str) -> Value {
    crate::yaml::parse(text).expect(text)
}

fn key(name: &str) -> Key {
    Kind::CONFIG_MAP.key("shop", name)
}

/// Returns a store in which `a` owns `b`, which owns `c`, which has a finalizer.
fn chain() -> Store {
    let mut store = Store::default();
    store.create(&Kind::NAMESPACE.key("", "shop"), json!({}));
    let a = store.create(&key("a"), json!({}));
    let b = store.create(
        &key("b"),
        json!({"metadata": {"ownerReferences": a.as_owner()}}),
    );
    store.create(
        &key("c"),
        json!({"metadata": {"ownerReferences": b.as_owner(), "finalizers": ["x/y"]}}),
    );
    store
}

/// Collects the garbage, and lists the names that are left, with `*` after the terminating ones.
fn remaining(store: &mut Store) -> String {
    store.collect_garbage();
    let objects = store
        .list(Kind::NAMESPACE)
        .chain(store.list(Kind::CONFIG_MAP));
    let names: Vec<String> = objects
        .map(|object| {
            let mark = if object.is_terminating() { "*" } else { "" };
            format!("{}{mark}", object.key.name)
        })
        .collect();
    names.join(" ")
}

/// Deletes an object of the [`chain`], and returns what is [`remaining`] before and after `c` loses
/// its finalizer.
fn delete_from_chain(target: &Key, propagation: Propagation) -> [String; 2] {
    let mut store = chain();
    let options = DeleteOptions {
        propagation,
        grace: None,
    };
    store.delete(target, options);
    let held = remaining(&mut store);
    store.remove_finalizer(&key("c"), "x/y");
    [held, remaining(&mut store)]
}

#[test]
fn a_deletion_propagates_and_waits_for_finalizers() {
    for (propagation, expected) in [
        (Propagation::Background, ["shop c*", "shop"]),
        (Propagation::Foreground, ["shop a* b* c*", "shop"]),
        (Propagation::Orphan, ["shop b c", "shop b c"]),
    ] {
        assert_eq!(delete_from_chain(&key("a"), propagation), expected);
    }
}

#[test]
fn a_namespace_waits_for_its_contents() {
    let namespace = Kind::NAMESPACE.key("", "shop");
    let remaining = delete_from_chain(&namespace, Propagation::Background);
    assert_eq!(remaining, ["shop* c*", ""]);
}

#[test]
fn a_new_object_with_the_same_name_is_not_the_owner() {
    let mut store = chain();
    let exported = Value::clone(store.get(&key("a")).expect("it exists"));
    store.delete(&key("a"), DeleteOptions::default());
    let again = store
        .check_create(&key("a"), exported)
        .expect("an export is valid");
    store.create(&again.key, Value::clone(&again));
    assert_eq!(remaining(&mut store), "shop a c*");
}

#[test]
fn an_update_from_an_old_version_conflicts() {
    let mut store = chain();
    let exported = Value::clone(store.get(&key("a")).expect("it exists"));
    assert!(store.check_update(&key("a"), exported.clone()).is_ok());
    store.set(&key("a"), [("/data/x", "1".into())]);
    assert!(store.check_update(&key("a"), exported).is_err());
}

/// Returns a pod whose metadata and whose container both have these fields, so that one text can
/// set `finalizers` as well as `env` and `args`.
fn pod_with(fields: &str) -> Value {
    let mut fields = yaml(fields);
    fields.set("/name", "a");
    let mut pod = json!({"metadata": fields, "spec": {"containers": [fields]}});
    pod["metadata"]["env"].take();
    pod
}

/// Returns the pod that the patches below change, as if these fields had been applied last.
fn live_pod(last_applied: &str) -> Object {
    let mut pod = pod_with("{finalizers: [a], env: [{name: a, value: '1'}, {name: b}], args: [x]}");
    pod.set(meta::LAST_APPLIED, pod_with(last_applied).to_string());
    Object::new(Kind::POD.key("shop", "a"), pod)
}

fn patched(fields: &str) -> Value {
    patch::strategic(&live_pod("null"), &pod_with(fields)).expect(fields)
}

fn applied(last_applied: &str, fields: &str) -> Value {
    patch::apply(&live_pod(last_applied), &pod_with(fields)).expect(fields)
}

const ARGS: &str = "/spec/containers/0/args";
const ENV: &str = "/spec/containers/0/env";

#[test]
fn a_patch_replaces_a_list_without_a_merge_key() {
    assert_eq!(*patched("{args: [z]}").at(ARGS), yaml("[z]"));
}

#[test]
fn a_patch_merges_a_list_of_scalars() {
    for (patch, expected) in [
        ("{finalizers: []}", "[a]"),
        ("{finalizers: null}", "null"),
        ("{$deleteFromPrimitiveList/finalizers: [a]}", "[]"),
    ] {
        let pod = patched(patch);
        assert_eq!(*pod.at(meta::FINALIZERS), yaml(expected), "{patch}");
    }
}

#[test]
fn a_patch_merges_a_list_by_its_key() {
    for (patch, expected) in [
        (
            "{env: [{name: c}, {name: b, value: '2'}]}",
            "[{name: c}, {name: a, value: '1'}, {name: b, value: '2'}]",
        ),
        ("{env: [{name: a, $patch: delete}]}", "[{name: b}]"),
        ("{env: [{$patch: replace}, {name: c}]}", "[{name: c}]"),
    ] {
        assert_eq!(*patched(patch).at(ENV), yaml(expected), "{patch}");
    }
}

#[test]
fn apply_removes_only_what_it_has_applied_before() {
    let pod = applied("{env: [{name: a, value: '1'}]}", "{env: [{name: a}]}");
    assert_eq!(*pod.at(ENV), yaml("[{name: a}, {name: b}]"));

    let pod = applied("{env: [{name: b}], args: [x]}", "{env: []}");
    assert_eq!(*pod.at(ENV), yaml("[{name: a, value: '1'}]"));

    let pod = applied("{args: [x]}", "{}");
    assert_eq!(*pod.at(ARGS), Value::Null);
}
