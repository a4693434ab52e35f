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

/// Lists the names, with `*` after those that are terminating.
fn remaining(store: &mut Store) -> String {
    store.collect_garbage();
    let objects = store
        .list(Kind::NAMESPACE)
        .chain(store.list(Kind::CONFIG_MAP));
    Vec::from_iter(objects.map(|it| {
        format!(
            "{}{}",
            it.key.name,
            if it.is_terminating() { "*" } else { "" }
        )
    }))
    .join(" ")
}

#[test]
fn a_deletion_propagates_and_waits_for_finalizers() {
    for (target, propagation, held, released) in [
        (key("a"), Propagation::Background, "shop c*", "shop"),
        (key("a"), Propagation::Foreground, "shop a* b* c*", "shop"),
        (key("a"), Propagation::Orphan, "shop b c", "shop b c"),
        (
            Kind::NAMESPACE.key("", "shop"),
            Propagation::Background,
            "shop* c*",
            "",
        ),
    ] {
        let mut store = chain();
        store.delete(
            &target,
            DeleteOptions {
                propagation,
                grace: None,
            },
        );
        assert_eq!(remaining(&mut store), held);
        store.remove_finalizer(&key("c"), "x/y");
        assert_eq!(remaining(&mut store), released);
    }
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

#[test]
fn lists_merge_by_their_keys() {
    // The list `env` is put in a container, and the other fields also in the metadata.
    let pod = |text| {
        let mut fields = yaml(text);
        fields.set("/name", "a");
        let mut pod = json!({"metadata": fields, "spec": {"containers": [fields]}});
        pod["metadata"]["env"].take();
        pod
    };
    let mut live = pod("{finalizers: [a], env: [{name: a, value: '1'}, {name: b}], args: [x]}");
    for (last_applied, patch, field, expected) in [
        ("null", "{args: [z]}", "args", "[z]"),
        ("null", "{finalizers: []}", "finalizers", "[a]"),
        ("null", "{finalizers: null}", "finalizers", "null"),
        (
            "null",
            "{$deleteFromPrimitiveList/finalizers: [a]}",
            "finalizers",
            "[]",
        ),
        (
            "null",
            "{env: [{name: c}, {name: b, value: '2'}]}",
            "env",
            "[{name: c}, {name: a, value: '1'}, {name: b, value: '2'}]",
        ),
        (
            "null",
            "{env: [{name: a, $patch: delete}]}",
            "env",
            "[{name: b}]",
        ),
        (
            "null",
            "{env: [{$patch: replace}, {name: c}]}",
            "env",
            "[{name: c}]",
        ),
        (
            "{env: [{name: a, value: '1'}]}",
            "{env: [{name: a}]}",
            "env",
            "[{name: a}, {name: b}]",
        ),
        (
            "{env: [{name: b}], args: [x]}",
            "{env: []}",
            "env",
            "[{name: a, value: '1'}]",
        ),
        ("{args: [x]}", "{}", "args", "null"),
    ] {
        live.set(meta::LAST_APPLIED, pod(last_applied).to_string());
        let merge = if last_applied == "null" {
            patch::strategic
        } else {
            patch::apply
        };
        let merged = merge(
            &Object::new(Kind::POD.key("shop", "a"), live.clone()),
            &pod(patch),
        )
        .expect(patch);
        let parent = if field == "finalizers" {
            "/metadata"
        } else {
            "/spec/containers/0"
        };
        assert_eq!(merged.at(parent)[field], yaml(expected), "{patch}");
    }
}
