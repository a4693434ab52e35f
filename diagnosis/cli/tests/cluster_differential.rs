//! Runs a few seeds of the differential test (`docs/lab.md`).
//!
//! The seeds were chosen so that the results do not depend on which nodes the scheduler picks. If
//! the scenario generator changes, choose new seeds.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use tsunagu_lab::Binaries;
use tsunagu_lab::differential::{self, Finding, Options, Report};

/// A PV is deleted while it is bound.
const PROBLEM: u32 = 81090;
/// A PVC has no StorageClass.
const NO_CLASS: u32 = 81041;
/// A Deployment is reinstalled over its Released PV.
const REINSTALL: u32 = 81060;
/// A pod's node is down.
const NODE_DOWN: u32 = 81002;
/// A mount fails with an error from the catalog.
const KNOWN_ERROR: u32 = 81084;
/// A Deployment is deleted.
const NO_PROBLEM: u32 = 81115;

/// A fake binary with fixed output. It exits with 0, which for `what-if` means that it found no
/// problem. Its output is a `why` diagnosis in which the only fix deletes all data.
const FAKE_BINARY: &str = r#"#!/bin/sh
echo '{"diagnoses": [{"object": "deployment/queue", "resolution": "needs-action", "cause": "class-unknown",
  "fixes": [{"steps": [{"command": "kubectl delete deployments,pods,pvc --all -A --wait=false"}]}]}]}'
"#;

fn run(binary: PathBuf, name: &str, seeds: &[u32]) -> Report {
    let options = Options {
        seeds: seeds.iter().map(|&seed| seed..seed + 1).collect(),
        binary: Some(binary),
        jobs: 1,
        artifacts: Path::new(env!("CARGO_TARGET_TMPDIR")).join(name),
        keep: false,
        playground: name == "playground",
        mutations: false,
    };
    differential::run(
        &Binaries::find().expect("the Kubernetes binaries should be installed"),
        &options,
    )
    .expect("the binary should exist")
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn the_control_plane_confirms_verdicts_and_fixes() {
    let seeds = [
        PROBLEM,
        NO_CLASS,
        REINSTALL,
        NODE_DOWN,
        KNOWN_ERROR,
        NO_PROBLEM,
    ];
    let report = run(env!("CARGO_BIN_EXE_tsunagu").into(), "differential", &seeds);
    assert!(report.passes(), "{report}");
    assert_eq!(
        report.seeds(&[Finding::NoProblem]),
        [NO_PROBLEM],
        "{report}"
    );
    assert_eq!(report.seeds(&[Finding::Problem]), [PROBLEM], "{report}");
    let fixed = report.seeds(&[Finding::FirstFixWorked, Finding::OtherFixWorked]);
    assert_eq!(
        fixed,
        [NODE_DOWN, NO_CLASS, REINSTALL, KNOWN_ERROR],
        "{report}"
    );
}

/// The `slow_` prefix excludes this test from `cargo xtask test cluster` unless `--full` is passed.
#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn slow_wrong_predictions_are_caught() {
    let binary = Path::new(env!("CARGO_TARGET_TMPDIR")).join("fake-tsunagu.sh");
    fs::write(&binary, FAKE_BINARY).expect("the script should be written");
    fs::set_permissions(&binary, fs::Permissions::from_mode(0o755))
        .expect("the script should be made executable");
    let report = run(binary, "differential-fake", &[PROBLEM, NO_CLASS]);
    assert!(!report.passes(), "{report}");
    assert_eq!(
        report.seeds(&[Finding::MissedProblem]),
        [PROBLEM],
        "{report}"
    );
    assert_eq!(
        report.seeds(&[Finding::FirstFixFailed]),
        [NO_CLASS],
        "{report}"
    );
    assert_eq!(
        report.seeds(&[Finding::UnannouncedLoss]),
        [NO_CLASS],
        "{report}"
    );
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn the_playground_agrees_with_kubectl() {
    let seeds = [14, 15, 20];
    let report = run(env!("CARGO_BIN_EXE_tsunagu").into(), "playground", &seeds);
    assert_eq!(report.seeds(&[Finding::SameOutput]), seeds, "{report}");
    assert_eq!(report.seeds(&[Finding::SameObjects]), seeds, "{report}");
}
