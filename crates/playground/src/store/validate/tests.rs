//! A misspelled field reads as empty, so these tests look up every path in the schema.

use super::rules::{Action, RULES};
use crate::store::Kind;
use crate::store::schema::{STRUCTS, Shape, Type};
use regex_lite::Regex;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Returns the types to which a path leads. `*` and `{placeholder}` stand for any step.
fn resolve(root: Type, path: &str, separators: &str) -> Vec<Type> {
    let steps = path
        .split(|character| separators.contains(character))
        .filter(|step| !step.is_empty());
    let mut types = vec![root];
    for step in steps {
        types = types.iter().flat_map(|ty| children(*ty, step)).collect();
    }
    types
}

/// Returns the types to which one step leads.
fn children(ty: Type, step: &str) -> Vec<Type> {
    let is_any = step.contains(['*', '{']);
    match ty.shape() {
        Shape::List(item) if is_any || step.parse::<u8>().is_ok() => vec![item],
        Shape::Map(entry) => vec![entry],
        _ if ty.0 == "Object" => vec![ty],
        _ => ty
            .fields()
            .filter(|(name, _)| is_any || *name == step)
            .map(|(_, field)| field.ty)
            .collect(),
    }
}

/// The types that a variable of each name can hold. One with another name can hold any.
const VARIABLES: &[(&str, &str)] = &[
    ("budget", "PodDisruptionBudget"),
    ("claim", "PersistentVolumeClaim"),
    ("class", "RuntimeClass StorageClass VolumeSnapshotClass"),
    ("container", "Container"),
    ("cron_job", "CronJob"),
    ("deployment", "Deployment"),
    ("job", "Job"),
    ("mount", "VolumeMount"),
    ("node", "CSINode Node"),
    ("pod", "Pod PodSpec"),
    ("quota", "ResourceQuota ResourceQuotaSpec"),
    ("secret", "Secret"),
    ("service", "Service"),
    ("set", "DaemonSet ReplicaSet StatefulSet"),
    ("snapshot", "VolumeSnapshot"),
    ("volume", "PersistentVolume Volume"),
];

fn types_of(variable: &str) -> Vec<Type> {
    match VARIABLES.iter().find(|(name, _)| *name == variable) {
        Some((_, types)) => types.split(' ').map(Type).collect(),
        None => STRUCTS.keys().map(|name| Type(name)).collect(),
    }
}

/// Returns each path that Rust code looks up, with the variable that it starts at, if there is one.
fn lookups(code: &str) -> Vec<[&str; 2]> {
    let patterns = [
        // A pointer that is given to an accessor, as in `pod.text("/spec/nodeName")`.
        r#"(\w*)\s*\.(?:at|count|fields|items|pointer|pointer_mut|set|set_default|text|time)\(\s*(?:&format!\()?"(/[^"]*)""#,
        r#"items_mut\([^,]*?(\w*),\s*(?:&format!\()?"(/[^"]*)""#,
        // Any other string that starts like a pointer.
        r#"()"(/(?:metadata|spec|status)\b[^"]*)""#,
        // A chain of keys, as in `pod["spec"]["nodeName"]`.
        r#"(\w+|[)\]?])((?:\["\w+"\])+)"#,
    ];
    let mut found = Vec::new();
    for pattern in patterns {
        let pattern = Regex::new(pattern).expect("it is valid");
        found.extend(pattern.captures_iter(code).map(|groups| groups.extract().1));
    }
    found
}

/// Returns the lookups in Rust code that lead to no field of any type that their variable can hold.
fn unknown_lookups(code: &str) -> BTreeSet<String> {
    let is_known = |[variable, path]: &[&str; 2]| {
        let has_path = |ty| !resolve(ty, path.trim_start_matches("/0"), "/[]\"").is_empty();
        types_of(variable).into_iter().any(has_path)
    };
    let unknown = lookups(code).into_iter().filter(|lookup| !is_known(lookup));
    unknown.map(|lookup| lookup.concat()).collect()
}

/// Returns the Rust code in a file or a directory, without the tests.
fn read_code(path: &Path) -> String {
    if let Ok(entries) = fs::read_dir(path) {
        let paths = entries.flatten().map(|entry| entry.path());
        paths.map(|path| read_code(&path)).collect()
    } else if path.extension() == Some("rs".as_ref()) && !path.ends_with("tests.rs") {
        fs::read_to_string(path).expect("it is text")
    } else {
        String::new()
    }
}

#[test]
fn a_misspelled_field_or_one_of_another_kind_is_unknown() {
    for (code, expected) in [
        (r#"any.text("/nmae"); any.text("/name")"#, "any/nmae"),
        (
            r#"["/spec/replicas", "/spec/replica", "/tmp"]"#,
            "/spec/replica",
        ),
        (
            r#"pod.at("/spec/nodeName"); claim.at("/spec/nodeName")"#,
            "claim/spec/nodeName",
        ),
        (
            r#"spec["restartPolicy"]; spec["restartPolcy"]"#,
            r#"spec["restartPolcy"]"#,
        ),
        (
            r#"job["spec"]["suspend"]; job["status"]["suspend"]"#,
            r#"job["status"]["suspend"]"#,
        ),
    ] {
        assert_eq!(unknown_lookups(code), [expected.into()].into());
    }
}

#[test]
fn the_fields_in_the_code_exist() {
    let code = read_code(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"));
    assert_eq!(unknown_lookups(&code), BTreeSet::new());
}

#[test]
fn the_fields_of_the_accessors_exist_in_their_kinds() {
    for (module, types) in [
        ("claim", "PersistentVolumeClaim"),
        ("class", "StorageClass"),
        ("node", "Node"),
        ("pod", "Pod PodSpec"),
        ("service", "Service"),
        ("snapshot", "VolumeSnapshot VolumeSnapshotContent"),
        ("volume", "PersistentVolume"),
        ("workload", "ControllerRevision Deployment StatefulSet"),
    ] {
        let path = format!("{}/src/objects/{module}.rs", env!("CARGO_MANIFEST_DIR"));
        let code = read_code(Path::new(&path));
        for [variable, path] in lookups(&code) {
            let has_path = |name| !resolve(Type(name), path, "/[]\"").is_empty();
            let is_own = ["", "self"].contains(&variable) && path.starts_with('/');
            assert!(
                !is_own || types.split(' ').any(has_path),
                "{module}: {path}"
            );
        }
    }
}

#[test]
fn the_fields_in_kinds_yaml_exist() {
    let field = Regex::new(r"\.(metadata|spec|status)[.\w]*").expect("it is valid");
    for kind in Kind::all() {
        let info = kind.info();
        let assert_exists = |path: &str, separator| {
            let types = resolve(kind.schema(), path, separator);
            assert_ne!(types, [], "{kind:?} {path}");
        };

        assert_exists("/metadata", "/");
        for pointer in info.updates.keys().chain(&info.pod_spec) {
            assert_exists(pointer, "/");
        }
        for column in info.columns.iter().chain(&info.wide) {
            for path in field.find_iter(column) {
                assert_exists(path.as_str(), ".");
            }
        }
    }
}

/// Checks a section of `rules.txt` for a value of this type, and adds it and its groups to `used`.
fn check_section(section: &'static str, ty: Type, used: &mut Vec<&str>) {
    used.push(section);
    let type_at = |path: &str| {
        let pattern = path.replace("[key]", "[*]").replace("(key)", "[*]");
        match resolve(ty, &pattern, ".?[]()").first() {
            Some(found) => *found,
            None => panic!("{section} has no {path}"),
        }
    };

    for rule in &RULES[section] {
        for path in rule
            .conditions
            .iter()
            .flat_map(|condition| &condition.fields)
        {
            type_at(path);
        }
        for path in &rule.fields {
            let field_type = type_at(path);
            match rule.action {
                Action::Use(group) => check_section(group, field_type, used),
                Action::Default(operand) | Action::Set(operand)
                    if operand.parse::<Value>().is_err() =>
                {
                    type_at(operand);
                }
                // Anything else is a misspelled action.
                Action::Report(reason) => {
                    assert!(reason.starts_with(char::is_uppercase), "{reason}");
                }
                _ => {}
            }
        }
    }
}

#[test]
fn the_fields_in_the_rules_exist_and_every_group_is_used() {
    let mut used = Vec::new();
    let groups = [("object", "Pod"), ("claim", "PersistentVolumeClaimSpec")];
    for (section, ty) in STRUCTS.keys().map(|name| (*name, *name)).chain(groups) {
        check_section(section, Type(ty), &mut used);
    }
    assert_eq!(RULES.keys().find(|section| !used.contains(section)), None);
}
