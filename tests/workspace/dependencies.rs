//! Checks the dependencies between the crates, as ARCHITECTURE.md draws them.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

/// The crates that both products use.
const SHARED: &[&str] = &[
    "crates/model",
    "crates/i18n",
    "crates/cluster-text",
    "crates/printer",
];
const DEMO: &[&str] = &[
    "crates/lessons",
    "web/ui",
    "web/figures",
    "web/site",
    "web/embed",
];
/// The crates that turn input into a simulated cluster, without the catalog.
const INPUT: &[&str] = &[
    "crates/parser",
    "crates/convert",
    "crates/shell",
    "crates/playground",
];
const CLI: &[&str] = &[
    "crates/catalog",
    "crates/check",
    "crates/effects",
    "crates/what-if",
    "crates/why",
    "crates/live",
    "crates/cli",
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
fn shared_crates_depend_on_neither_product() {
    assert_only_compiles(SHARED, false, &[SHARED]);
}

#[test]
fn the_demo_is_built_and_tested_without_the_parser_or_the_diagnosis() {
    assert_only_compiles(DEMO, false, &[SHARED, DEMO]);
    assert_only_compiles(DEMO, true, &[SHARED, DEMO, &["tests"]]);
}

#[test]
fn the_cli_depends_on_no_lesson_and_nothing_under_web() {
    assert_only_compiles(CLI, false, &[SHARED, INPUT, CLI]);
}

#[test]
fn only_why_needs_the_catalog_to_simulate_input() {
    assert_only_compiles(INPUT, true, &[SHARED, INPUT]);
    let commands = ["crates/check", "crates/what-if"];
    assert_only_compiles(&commands, false, &[SHARED, INPUT, &["crates/effects"]]);
}

#[test]
fn only_the_diagnosis_page_and_the_playground_use_both_products() {
    let page = ["web/why"];
    assert_only_compiles(&page, false, &[SHARED, DEMO, INPUT, CLI]);
    let playground = ["web/playground"];
    assert_only_compiles(&playground, true, &[SHARED, DEMO, INPUT]);
    let products = [
        SHARED,
        DEMO,
        INPUT,
        CLI,
        &page,
        &playground,
        &["web/generator"],
    ]
    .concat();
    for member in WORKSPACE.keys().map(String::as_str) {
        let is_for_development =
            matches!(member.split('/').next(), Some("dev" | "tests" | "xtask"));
        assert_ne!(products.contains(&member), is_for_development, "{member}");
    }
}
