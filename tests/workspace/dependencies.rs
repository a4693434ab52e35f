//! Checks the dependencies between the crates, which ARCHITECTURE.md describes.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

/// The simulators and their texts.
const MODEL: &[&str] = &[
    "crates/model",
    "crates/i18n",
    "crates/cluster-text",
    "crates/printer",
    "crates/protocol",
];
const LESSONS: &[&str] = &[
    "crates/lessons",
    "web/ui",
    "web/figures",
    "web/site",
    "web/embed",
    "web/example",
];
/// The playground's cluster and its programs.
const PLAYGROUND: &[&str] = &[
    "crates/manifests",
    "crates/shell",
    "crates/databases",
    "crates/playground",
];
/// The crates that turn the input of the diagnosis into a simulated cluster, without the catalog.
const INPUT: &[&str] = &["crates/manifests", "diagnosis/parser", "diagnosis/convert"];
const CLI: &[&str] = &[
    "diagnosis/catalog",
    "diagnosis/check",
    "diagnosis/effects",
    "diagnosis/what-if",
    "diagnosis/why",
    "diagnosis/live",
    "diagnosis/cli",
];

/// A dependency on another member of the workspace.
struct Dependency {
    directory: String,
    is_dev: bool,
}

/// The direct dependencies of each member, by its directory. Includes optional dependencies and
/// those of all targets.
static WORKSPACE: LazyLock<BTreeMap<String, Vec<Dependency>>> = LazyLock::new(|| {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--format-version=1", "--no-deps", "--offline"])
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let root = metadata["workspace_root"].as_str().unwrap();
    let relative = |path: &Path| path.strip_prefix(root).unwrap().display().to_string();
    let dependency = |value: &Value| {
        Some(Dependency {
            directory: relative(Path::new(value["path"].as_str()?)),
            is_dev: value["kind"] == "dev",
        })
    };
    let member = |package: &Value| {
        let manifest = Path::new(package["manifest_path"].as_str().unwrap());
        let dependencies = package["dependencies"].as_array().unwrap();
        (
            relative(manifest.parent().unwrap()),
            dependencies.iter().filter_map(dependency).collect(),
        )
    };
    let packages = metadata["packages"].as_array().unwrap();
    packages.iter().map(member).collect()
});

/// Returns the members that Cargo compiles to build a member, or also to test it.
fn compiled_for(member: &str, with_tests: bool) -> BTreeSet<&'static str> {
    let mut compiled = BTreeSet::new();
    for dependency in &WORKSPACE[member] {
        if with_tests || !dependency.is_dev {
            compiled.insert(dependency.directory.as_str());
            compiled.extend(compiled_for(&dependency.directory, false));
        }
    }
    compiled
}

#[track_caller]
fn assert_only_compiles(members: &[&str], with_tests: bool, allowed: &[&[&str]]) {
    for member in members {
        let mut compiled = compiled_for(member, with_tests);
        compiled.retain(|other| !allowed.concat().contains(other));
        assert!(compiled.is_empty(), "{member} depends on {compiled:?}");
    }
}

#[test]
fn the_model_depends_on_neither_product() {
    assert_only_compiles(MODEL, false, &[MODEL]);
}

#[test]
fn the_lessons_are_built_and_tested_without_the_playground_or_the_diagnosis() {
    assert_only_compiles(LESSONS, false, &[MODEL, LESSONS]);
    assert_only_compiles(LESSONS, true, &[MODEL, LESSONS, &["tests"]]);
}

#[test]
fn the_cli_depends_on_no_lesson_and_nothing_under_web() {
    assert_only_compiles(CLI, false, &[MODEL, INPUT, CLI]);
}

#[test]
fn only_why_needs_the_catalog_to_simulate_input() {
    assert_only_compiles(INPUT, true, &[MODEL, INPUT, &["dev/bench"]]);
    let commands = ["diagnosis/check", "diagnosis/what-if"];
    assert_only_compiles(&commands, false, &[MODEL, INPUT, &["diagnosis/effects"]]);
}

#[test]
fn each_page_uses_only_its_crates_and_each_member_has_a_place() {
    let page = ["diagnosis/page"];
    assert_only_compiles(&page, false, &[MODEL, LESSONS, PLAYGROUND, INPUT, CLI]);
    assert_only_compiles(PLAYGROUND, false, &[MODEL, PLAYGROUND]);
    assert_only_compiles(PLAYGROUND, true, &[MODEL, PLAYGROUND, &["tests"]]);
    let playground = ["web/engine", "web/playground"];
    assert_only_compiles(
        &playground,
        true,
        &[MODEL, LESSONS, PLAYGROUND, &playground, &["tests"]],
    );
    assert_only_compiles(&["web/playground"], false, &[MODEL, LESSONS]);
    let products = [
        MODEL,
        LESSONS,
        PLAYGROUND,
        INPUT,
        CLI,
        &page,
        &playground,
        &["web/generator"],
    ]
    .concat();
    assert_only_compiles(&products, false, &[&products]);
    for member in WORKSPACE.keys().map(String::as_str) {
        let is_for_development =
            member.starts_with("dev/") || member.ends_with("tests") || member == "xtask";
        assert_ne!(products.contains(&member), is_for_development, "{member}");
    }
}

#[test]
fn plain_cargo_commands_compile_nothing_from_the_diagnosis_or_the_lab() {
    let output = Command::new(env!("CARGO"))
        .args(["tree", "--offline", "--prefix=none"])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .unwrap();
    let tree = String::from_utf8(output.stdout).unwrap();
    for member in WORKSPACE.keys() {
        let is_demo = !member.starts_with("diagnosis/") && member != "dev/lab";
        assert_eq!(tree.contains(&format!("/{member})")), is_demo, "{member}");
    }
}
