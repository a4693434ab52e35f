//! Measures how long it takes to parse and check manifests, and how that grows with their number.
//!
//! The input repeats the basic test cases under different names in one namespace. About half of the
//! workloads have a finding, whose fixes are simulated too.

use std::fs;
use std::path::Path;
use std::process::ExitCode;
use tsunagu_bench::{Budget, Report, best_time};
use tsunagu_check::{Application, check};
use tsunagu_i18n::Lang;
use tsunagu_parser::unapplied;

/// The number of workloads in each run, and its budget if it has one. The first run is the size of
/// a typical Helm chart.
const SIZES: [(usize, Option<Budget>); 5] = [
    (5, Some(Budget::seconds(0.1, 0.04))),
    (250, None),
    (500, None),
    (1000, Some(Budget::seconds(2.0, 3.0))),
    (2000, None),
];

/// The names in the test cases that have to differ between copies.
const NAMES: [&str; 10] = [
    "web", "worker", "backup", "db", "data", "logs", "dumps", "library", "web-data", "small",
];

fn main() -> ExitCode {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/basic");
    let entries = fs::read_dir(directory).expect("the cases should exist");
    let mut paths: Vec<_> = entries
        .flatten()
        .map(|entry| entry.path().join("manifest.yaml"))
        .collect();
    paths.sort();
    // Its copies would compete for every PV without a class, in a group too large to simulate.
    paths.retain(|path| !path.ends_with("empty-class/manifest.yaml"));
    let cases: Vec<String> = paths.iter().flat_map(fs::read_to_string).collect();

    let mut report = Report::default();
    for (size, budget) in SIZES {
        let mut input = String::new();
        let mut workloads = 0;
        for (index, case) in cases.iter().cycle().enumerate() {
            if workloads >= size {
                break;
            }
            let rename = |text: String, name| {
                text.replace(&format!(": {name}\n"), &format!(": {name}{index}\n"))
            };
            input += &NAMES.into_iter().fold(case.clone(), rename);
            input += "---\n";
            workloads += case.matches(" containers:").count();
        }
        let (seconds, findings) = best_time(|| count_findings(&input));
        let name = format!("{workloads} workloads with {findings} findings");
        match budget {
            Some(budget) => report.record(&name, seconds, budget),
            None => println!("{name}: {seconds:.4} s"),
        }
    }
    report.exit_code()
}

/// Parses and checks manifests, and returns the number of findings.
fn count_findings(text: &str) -> usize {
    let manifests = unapplied::parse("bench.yaml", text).manifests;
    let input = Application {
        manifests: &manifests,
        ..Application::default()
    };
    check(&input, None, Lang::En).findings.len()
}
