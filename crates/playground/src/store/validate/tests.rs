//! A misspelled field reads as empty, so these tests look up every path in the schema.

use super::rules::{Action, RULES};
use crate::store::Kind;
use crate::store::schema::{STRUCTS, Shape, Type};
use regex_lite::Regex;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Returns the types to which a path leads. `*` and `{placeholder}` stand for any step.
fn resolve(root: Type, path: &str, separators: &str) -> Vec<Type> {
    let steps = path
        .split(|it| separators.contains(it))
        .filter(|it| !it.is_empty());
    steps.fold(vec![root], |types, step| {
        let is_any = step.contains(['*', '{']);
        let children = |ty: Type| match ty.shape() {
            Shape::List(item) if is_any || step.parse::<u8>().is_ok() => vec![item],
            Shape::Map(item) => vec![item],
            _ if ty.0 == "Object" => vec![ty],
            _ => ty
                .fields()
                .filter(|it| is_any || it.0 == step)
                .map(|it| it.1.ty)
                .collect(),
        };
        types.into_iter().flat_map(children).collect()
    })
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
        found.extend(pattern.captures_iter(code).map(|it| it.extract().1));
    }
    found
}

/// Returns the lookups in Rust code that lead to no field of any type that their variable can hold.
fn unknown_lookups(code: &str) -> BTreeSet<String> {
    let is_known = |[variable, path]: &[&str; 2]| {
        let has_path = |ty| !resolve(ty, path.trim_start_matches("/0"), "/[]\"").is_empty();
        types_of(variable).into_iter().any(has_path)
    };
    let unknown = lookups(code).into_iter().filter(|it| !is_known(it));
    unknown.map(|lookup| lookup.concat()).collect()
}

fn read_code(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().map(|it| read_code(&it.path())).collect(),
        _ if path.extension() != Some("rs".as_ref()) || path.ends_with("tests.rs") => String::new(),
        _ => fs::read_to_string(path).expect("it is text"),
    }
}

#[test]
fn a_misspelled_field_or_one_of_another_kind_is_unknown() {
    for (code, expected) in [
        (r#"it.text("/nmae"); it.text("/name")"#, "it/nmae"),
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
        let pointers = info
            .updates
            .keys()
            .chain(&info.pod_spec)
            .map(|it| (&**it, "/"));
        let columns = info
            .columns
            .iter()
            .chain(&info.wide)
            .flat_map(|it| field.find_iter(it));
        let paths = pointers.chain(columns.map(|it| (it.as_str(), ".")));
        for (path, separator) in paths.chain([("/metadata", "/")]) {
            assert_ne!(
                resolve(kind.schema(), path, separator),
                [],
                "{kind:?} {path}"
            );
        }
    }
}

/// Checks a section of `rules.txt` for a value of this type, and adds it and its groups to `used`.
fn check_section(section: &'static str, ty: Type, used: &mut Vec<&str>) {
    used.push(section);
    for rule in &RULES[section] {
        let find = |path: &str| {
            let types = resolve(
                ty,
                &path.replace("[key]", "[*]").replace("(key)", "[*]"),
                ".?[]()",
            );
            *types
                .first()
                .unwrap_or_else(|| panic!("{section} has no {path}"))
        };
        for path in rule.conditions.iter().flat_map(|it| &it.fields) {
            find(path);
        }
        for ty in rule.fields.iter().map(|it| find(it)) {
            match rule.action {
                Action::Use(group) => check_section(group, ty, used),
                Action::Default(it) | Action::Set(it)
                    if it.parse::<serde_json::Value>().is_err() =>
                {
                    _ = find(it)
                }
                Action::Report(it) => assert!(
                    it.starts_with("invalid ") || it.starts_with(char::is_uppercase),
                    "{it}"
                ),
                _ => {}
            }
        }
    }
}

#[test]
fn the_fields_in_the_rules_exist_and_every_group_is_used() {
    let mut used = Vec::new();
    let groups = [("object", "Pod"), ("claim", "PersistentVolumeClaimSpec")];
    for (section, ty) in STRUCTS.keys().map(|it| (*it, *it)).chain(groups) {
        check_section(section, Type(ty), &mut used);
    }
    assert_eq!(RULES.keys().find(|it| !used.contains(it)), None);
}
