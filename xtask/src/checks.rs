//! `cargo xtask test` and `cargo xtask lint`: every check that CI runs.

use crate::process::{self, workspace_root};
use crate::tools::{PLAYWRIGHT, Requirement};
use anyhow::{Context, Result, ensure};
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::thread;
use std::time::{Duration, Instant};

/// How often a running check reports its latest line of output, if that is new.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(15);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A command that must succeed.
struct Check {
    name: &'static str,
    command: &'static str,
    /// The product that it tests, whose name selects it too.
    product: Option<&'static str>,
    /// Arguments that are appended unless `--full` is given.
    short_args: &'static str,
    requires: &'static [Requirement],
    /// What it also needs if `--full` is given.
    full_requires: &'static [Requirement],
    /// The checks of an earlier stage, or earlier in its lane, that build what this one tests.
    depends_on: &'static [&'static str],
    /// Whether the command reports test counts. Such a check fails if it ran no test.
    runs_tests: bool,
    tier: Tier,
}

/// When a check runs. Any check also runs if it is named.
#[derive(Clone, Copy, PartialEq)]
enum Tier {
    /// Even if nothing is named.
    Default,
    /// If its product is named, as in CI.
    Product,
    /// Only with `--full`.
    Full,
    /// Never by default, not even with `--full`.
    ByName,
}

impl Check {
    const fn new(name: &'static str, command: &'static str) -> Check {
        Check {
            name,
            command,
            product: None,
            short_args: "",
            requires: &[],
            full_requires: &[],
            depends_on: &[],
            runs_tests: false,
            tier: Tier::Default,
        }
    }

    const fn tests(name: &'static str, command: &'static str) -> Check {
        Check {
            runs_tests: true,
            ..Check::new(name, command)
        }
    }

    const fn of(self, product: &'static str, tier: Tier) -> Check {
        Check {
            product: Some(product),
            tier,
            ..self
        }
    }

    const fn short_args(self, short_args: &'static str) -> Check {
        Check { short_args, ..self }
    }

    const fn requires(self, requires: &'static [Requirement]) -> Check {
        Check { requires, ..self }
    }

    const fn full_requires(self, full_requires: &'static [Requirement]) -> Check {
        Check {
            full_requires,
            ..self
        }
    }

    const fn depends_on(self, depends_on: &'static [&'static str]) -> Check {
        Check { depends_on, ..self }
    }

    const fn full_only(self) -> Check {
        Check {
            tier: Tier::Full,
            ..self
        }
    }

    const fn by_name_only(self) -> Check {
        Check {
            tier: Tier::ByName,
            ..self
        }
    }
}

/// Checks that run one after another.
type Lane = &'static [Check];

/// The checks of one xtask command.
pub(crate) struct Suite {
    usage: &'static str,
    /// The stages run one after another, and the lanes of a stage in parallel.
    stages: &'static [&'static [Lane]],
}

const DEMO: &str = "demo";
const DIAGNOSIS: &str = "diagnosis";

pub(crate) const TEST: Suite = Suite {
    usage: "test [--full] [demo | diagnosis | CHECK]…\n\n\
            Without a name, it runs the demo's native and Yew tests, and with --full all tests.",
    stages: &[
        &[COMPILE],
        &[NATIVE, WEB, CLUSTER, TIMEOUTS],
        &[RELEASE, PACKAGES],
        &[DIST, SERVE],
    ],
};

pub(crate) const LINT: Suite = Suite {
    usage: "lint [CHECK…]",
    stages: &[&[LINTS]],
};

/// A `cargo test` command for the members of the workspace that are not default members.
macro_rules! test_diagnosis {
    ($args:literal) => {
        concat!(
            "cargo test -p tsunagu -p tsunagu-catalog -p tsunagu-check -p tsunagu-convert \
             -p tsunagu-diagnosis-tests -p tsunagu-effects -p tsunagu-lab -p tsunagu-live \
             -p tsunagu-parser -p tsunagu-what-if -p tsunagu-why* ",
            $args
        )
    };
}

const COMPILE: Lane = &[
    Check::new("compile", "cargo test --no-run --locked").of(DEMO, Tier::Default),
    Check::new("diagnosis-compile", test_diagnosis!("--no-run --locked"))
        .of(DIAGNOSIS, Tier::Product),
];

const NATIVE: Lane = &[
    Check::tests("native", "cargo test --no-fail-fast")
        .of(DEMO, Tier::Default)
        .depends_on(&["compile"]),
    Check::tests("diagnosis-native", test_diagnosis!("--no-fail-fast"))
        .of(DIAGNOSIS, Tier::Product)
        .depends_on(&["diagnosis-compile"]),
];

/// With `--full`, the site and the embed are optimized as for a release, and Firefox, WebKit,
/// mdBook and the size budgets are tested too. Both products use `dist/page`, so they share a lane.
const WEB: Lane = &[
    Check::new("page", "cargo xtask build demo")
        .of(DEMO, Tier::Product)
        .short_args("--dev")
        .requires(&[Requirement::Trunk]),
    Check::new("embed", "cargo xtask embed")
        .of(DEMO, Tier::Product)
        .short_args("--dev"),
    // In one call, the two packages share one build of their dependencies, also with the pages.
    Check::tests(
        "wasm",
        "wasm-pack test --headless --chrome --mode no-install web/embed \
         --lib -p tsunagu-embed -p tsunagu-playground-page",
    )
    .of(DEMO, Tier::Default)
    .requires(&[
        Requirement::WasmPack,
        Requirement::Chrome,
        Requirement::ChromeDriver,
    ]),
    Check::tests("browser", "node tests/run.mjs")
        .of(DEMO, Tier::Product)
        .depends_on(&["compile", "page", "embed"])
        .requires(PLAYWRIGHT)
        .full_requires(&[
            Requirement::Firefox,
            Requirement::WebKit,
            Requirement::MdBook,
        ]),
    Check::new(
        "example-page",
        "trunk build --skip-version-check --config web/example/Trunk.toml",
    )
    .of(DEMO, Tier::Full)
    .requires(&[Requirement::Trunk, Requirement::WasmBindgen]),
    Check::tests("example", "node tests/run.mjs --example")
        .of(DEMO, Tier::Full)
        .depends_on(&["example-page"])
        .requires(PLAYWRIGHT),
    Check::new("diagnosis-page", "cargo xtask build")
        .of(DIAGNOSIS, Tier::Product)
        .short_args("--dev")
        .requires(&[Requirement::Trunk]),
    Check::tests("diagnosis-browser", "node tests/run.mjs --diagnosis")
        .of(DIAGNOSIS, Tier::Product)
        .depends_on(&["diagnosis-compile", "diagnosis-page"])
        .requires(PLAYWRIGHT)
        .full_requires(&[Requirement::Firefox, Requirement::WebKit]),
];

/// The tests on a real control plane. They mostly wait, so they use more threads than cores.
/// Selected by name, the check skips those named `slow_*` unless `--full` is given too.
const CLUSTER: Lane = &[Check::tests(
    "cluster",
    test_diagnosis!("--no-fail-fast --test *cluster* -- --ignored --test-threads 16"),
)
.of(DIAGNOSIS, Tier::Full)
.short_args("--skip slow_")
.depends_on(&["diagnosis-compile"])];

/// The tests that wait for the CLI's real timeouts.
const TIMEOUTS: Lane = &[Check::tests(
    "timeouts",
    test_diagnosis!("--test api_server -- --ignored"),
)
.of(DIAGNOSIS, Tier::Full)
.depends_on(&["diagnosis-compile"])];

const LINTS: Lane = &[
    Check::new("fmt", "cargo fmt --all --check"),
    Check::new(
        "prettier",
        "node tests/node_modules/.bin/prettier --check \
         {diagnosis,tests,web}/**/*.{js,mjs,ts} {diagnosis,web}/**/*.css",
    )
    .requires(&[Requirement::NodePackages]),
    Check::new(
        "eslint",
        "node tests/node_modules/.bin/eslint --config tests/lint/eslint.config.mjs",
    )
    .requires(&[Requirement::NodePackages]),
    Check::new(
        "tsc",
        "node tests/node_modules/.bin/tsc --project tests/lint",
    )
    .requires(&[Requirement::NodePackages]),
    Check::new("css", "node tests/lint/style-sheets.mjs").requires(&[Requirement::NodePackages]),
    Check::new(
        "clippy",
        "cargo clippy --workspace --all-targets --all-features -- -D warnings",
    ),
    Check::new("doc", "cargo doc --workspace --no-deps"),
    Check::new(
        "no-std",
        "cargo check --package tsunagu-lessons --target x86_64-unknown-none",
    )
    .requires(&[Requirement::BareMetalTarget]),
];

/// Builds the release files. This replaces `dist/embed`, so it cannot run alongside [`WEB`].
const RELEASE: Lane = &[Check::new("release", "cargo xtask dist")
    .requires(&[Requirement::Trunk, Requirement::BundleLicenses])
    .full_only()];

const PACKAGES: Lane = &[
    Check::new("deny", "cargo-deny --all-features --locked check licenses")
        .requires(&[Requirement::CargoDeny])
        .full_only(),
    Check::new("package", "cargo xtask package").full_only(),
    // This downloads the RustSec database, so its result can change without a commit.
    Check::new(
        "advisories",
        "cargo-deny --all-features --locked check advisories",
    )
    .requires(&[Requirement::CargoDeny])
    .by_name_only(),
];

/// Installs and uses each release file.
const DIST: Lane = &[Check::tests("dist", "node tests/run.mjs --dist")
    .depends_on(&["diagnosis-compile", "release"])
    .requires(PLAYWRIGHT)
    .full_only()];

/// Runs `cargo xtask serve`, and edits a file.
const SERVE: Lane = &[Check::tests("serve", "node tests/run.mjs --serve")
    .requires(&[
        Requirement::Trunk,
        Requirement::NodePackages,
        Requirement::Chrome,
    ])
    .full_only()];

/// The numbers of passed and failed tests. A check that is not a test suite, such as `clippy`,
/// counts as one test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Counts {
    passed: u32,
    failed: u32,
}

/// The result of one check.
struct Outcome {
    name: &'static str,
    counts: Counts,
    /// The check's row in the final table.
    summary: String,
}

impl Suite {
    /// Runs the checks that `args` select. A failure does not stop the other checks.
    ///
    /// `--full` adds the slow checks, runs the exploration and fuzz tests in their long form, and
    /// tests optimized WebAssembly. The last line of output is `N passed, M failed`.
    ///
    /// # Errors
    /// If a name is unknown, a required tool cannot be installed, or a command cannot be started.
    pub(crate) fn run(&self, args: &[&str]) -> Result<ExitCode> {
        if args.iter().any(|arg| matches!(*arg, "--help" | "-h")) {
            println!("Usage: cargo xtask {}\n\nChecks:", self.usage);
            for check in self.checks() {
                let note = match check.tier {
                    Tier::Default => "",
                    Tier::Product => " (only if it or its product is named)",
                    Tier::Full => " (only by name or with --full)",
                    Tier::ByName => " (only by name)",
                };
                let product = check.product.unwrap_or_default();
                println!("  {:18}{product:11}{}{note}", check.name, check.command);
            }
            return Ok(ExitCode::SUCCESS);
        }
        let full = args.contains(&"--full");
        let names: Vec<&str> = args
            .iter()
            .copied()
            .filter(|arg| *arg != "--full")
            .collect();
        let selected = self.select(&names, full)?;
        let mut requirements = Vec::new();
        for check in self.checks().filter(|check| selected.contains(&check.name)) {
            requirements.extend(check.requires);
            if full {
                requirements.extend(check.full_requires);
            }
        }
        Requirement::install_all(&requirements)?;

        let run_lane = |lane: Lane, earlier: &[Outcome]| -> Result<Vec<Outcome>> {
            let mut outcomes = Vec::new();
            for check in lane.iter().filter(|check| selected.contains(&check.name)) {
                let earlier = earlier.iter().chain(&outcomes);
                outcomes.push(match skip(check, earlier, names.contains(&check.name)) {
                    Some(outcome) => outcome,
                    None => run_check(check, full)?,
                });
            }
            Ok(outcomes)
        };
        let mut outcomes = Vec::new();
        for lanes in self.stages {
            let results: Vec<_> = thread::scope(|scope| {
                let threads: Vec<_> = lanes
                    .iter()
                    .map(|lane| scope.spawn(|| run_lane(lane, &outcomes)))
                    .collect();
                threads
                    .into_iter()
                    .map(|thread| thread.join().expect("a lane panicked"))
                    .collect()
            });
            for result in results {
                outcomes.extend(result?);
            }
        }

        println!();
        for outcome in &outcomes {
            println!("{}", outcome.summary);
        }
        let passed: u32 = outcomes.iter().map(|outcome| outcome.counts.passed).sum();
        let failed: u32 = outcomes.iter().map(|outcome| outcome.counts.failed).sum();
        println!("\n{passed} passed, {failed} failed");
        Ok(ExitCode::from(u8::from(failed > 0)))
    }

    fn checks(&self) -> impl Iterator<Item = &'static Check> {
        self.stages.iter().copied().flatten().copied().flatten()
    }

    /// Returns the named checks, the checks of the named products, and what they depend on. Without
    /// a name, returns the checks of [`Tier::Default`] or, if `full` is set, all except those of
    /// [`Tier::ByName`].
    fn select(&self, names: &[&str], full: bool) -> Result<Vec<&'static str>> {
        let is_named = |check: &Check, name: &str| {
            check.name == name
                || (check.product == Some(name) && (full || check.tier != Tier::Full))
        };
        for name in names {
            ensure!(
                self.checks().any(|check| is_named(check, name)),
                "unknown check `{name}`; --help lists the checks"
            );
        }
        let mut selected = Vec::new();
        for check in self.checks() {
            let is_selected = match names {
                [] if full => check.tier != Tier::ByName,
                [] => check.tier == Tier::Default,
                names => names.iter().any(|name| is_named(check, name)),
            };
            if is_selected {
                selected.extend(check.depends_on);
                selected.push(check.name);
            }
        }
        Ok(selected)
    }
}

/// Returns the outcome of a check that cannot run, or `None` if it can.
///
/// A missing control plane is a failure only in CI, or if the user asked for that check by name.
fn skip<'a>(
    check: &Check,
    mut earlier: impl Iterator<Item = &'a Outcome>,
    requested: bool,
) -> Option<Outcome> {
    let name = check.name;
    let failed_dependency = earlier
        .find(|outcome| outcome.counts.failed > 0 && check.depends_on.contains(&outcome.name));
    let (reason, is_failure) = match failed_dependency {
        Some(dependency) => (format!("{} failed", dependency.name), true),
        None if name == "cluster" => (
            missing_control_plane()?,
            requested || std::env::var_os("CI").is_some(),
        ),
        None => return None,
    };
    Some(Outcome {
        name,
        counts: Counts {
            passed: 0,
            failed: is_failure.into(),
        },
        summary: format!("{name:18} skipped: {reason}"),
    })
}

/// Runs a check with its output in `target/checks/NAME.log`, which is printed if it fails.
fn run_check(check: &Check, full: bool) -> Result<Outcome> {
    let name = check.name;
    let extra_args = if full { "" } else { check.short_args };
    let line = format!("{} {extra_args}", check.command);
    println!("[{name}] {}", line.trim_end());
    let mut command = process::command(&line);
    command.env("RUSTDOCFLAGS", "-D warnings");
    command.env("TSUNAGU_BINARIES", binary_dir()?);
    if full {
        command.env("TSUNAGU_FULL", "1");
    }
    let start = Instant::now();
    let (succeeded, log) = run_logged(name, command)?;
    let counts = count_tests(&log, succeeded, check.runs_tests);
    let summary = format!(
        "{name:18} {:>6} passed {:>4} failed {:>5} s",
        counts.passed,
        counts.failed,
        start.elapsed().as_secs()
    );
    let details = if counts.failed > 0 { log.as_str() } else { "" };
    println!("{details}{summary}");
    Ok(Outcome {
        name,
        counts,
        summary,
    })
}

/// Runs a command and reports its progress. Returns whether it succeeded, and its output.
fn run_logged(name: &str, mut command: Command) -> Result<(bool, String)> {
    let directory = workspace_root().join("target/checks");
    fs::create_dir_all(&directory)?;
    let path = directory.join(format!("{name}.log"));
    let file = File::create(&path).with_context(|| format!("cannot create {}", path.display()))?;
    let read_log = || fs::read(&path).map(|bytes| String::from_utf8_lossy(&bytes).into_owned());

    command.stdout(file.try_clone()?).stderr(file);
    let mut child = command
        .spawn()
        .with_context(|| format!("cannot start {command:?}"))?;
    let (mut checked, mut reported) = (Instant::now(), String::new());
    loop {
        if let Some(status) = child.try_wait()? {
            return Ok((status.success(), read_log()?));
        }
        if checked.elapsed() >= PROGRESS_INTERVAL {
            checked = Instant::now();
            let log = read_log()?;
            let line = log.trim().lines().last().unwrap_or_default().trim();
            if line != reported {
                println!("[{name}] {line}");
                reported = line.to_owned();
            }
        }
        thread::sleep(POLL_INTERVAL);
    }
}

/// Returns the directory of the binaries that the [`COMPILE`] checks have built.
fn binary_dir() -> Result<PathBuf> {
    Ok(std::env::current_exe()?.with_file_name(""))
}

/// Returns why Kubernetes cannot be installed on this machine, if that is the case.
fn missing_control_plane() -> Option<String> {
    let lab = binary_dir().ok()?.join("tsunagu-lab");
    let output = Command::new(lab).arg("missing").output().ok()?;
    let reason = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    (output.status.success() && !reason.is_empty()).then_some(reason)
}

/// Adds up the test counts in a log. A test suite that crashed or ran no test counts as a failure.
fn count_tests(log: &str, succeeded: bool, runs_tests: bool) -> Counts {
    if !runs_tests {
        return Counts {
            passed: succeeded.into(),
            failed: (!succeeded).into(),
        };
    }
    let mut total = Counts::default();
    for counts in log.lines().filter_map(parse_counts) {
        total.passed += counts.passed;
        total.failed += counts.failed;
    }
    // wasm-pack says this about each package without a test.
    let is_empty = total.passed == 0 || log.contains("no tests to run!");
    if total.failed == 0 && (!succeeded || is_empty) {
        total.failed = 1;
    }
    total
}

/// Parses Cargo's `test result: ok. 3 passed; 0 failed; …` or `tests/run.mjs`'s
/// `3 passed, 0 failed`.
fn parse_counts(line: &str) -> Option<Counts> {
    let line = line.trim();
    let line = line
        .strip_prefix("test result: ")
        .and_then(|rest| rest.split_once(". "))
        .map_or(line, |(_, rest)| rest);
    let words: Vec<&str> = line
        .split([' ', ',', ';'])
        .filter(|word| !word.is_empty())
        .collect();
    match words[..] {
        [passed, "passed", failed, "failed", ..] => Some(Counts {
            passed: passed.parse().ok()?,
            failed: failed.parse().ok()?,
        }),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(passed: u32, failed: u32) -> Counts {
        Counts { passed, failed }
    }

    #[test]
    fn totals_are_counted_and_per_suite_lines_are_not() {
        let log = "test result: FAILED. 3 passed; 1 failed; 0 ignored\n\
                   hosts: 12 passed, 0 failed (9 s)\n\
                   12 passed, 0 failed";
        assert_eq!(count_tests(log, false, true), counts(15, 1));
    }

    #[test]
    fn a_suite_that_ran_no_test_or_crashed_fails() {
        assert_eq!(count_tests("0 passed, 0 failed", true, true), counts(0, 1));
        assert_eq!(count_tests("2 passed, 0 failed", false, true), counts(2, 1));
        assert_eq!(count_tests("2 passed, 0 failed", true, true), counts(2, 0));
        let log = "2 passed, 0 failed\nno tests to run!";
        assert_eq!(count_tests(log, true, true), counts(2, 1));
        assert_eq!(count_tests("", false, false), counts(0, 1));
    }

    #[test]
    fn selecting_a_check_adds_only_its_dependencies() -> Result<()> {
        assert_eq!(LINT.select(&["fmt"], false)?, ["fmt"]);
        assert_eq!(
            TEST.select(&["browser"], false)?,
            ["compile", "page", "embed", "browser"]
        );
        assert!(TEST.select(&["fmt"], false).is_err());
        Ok(())
    }

    #[test]
    fn the_default_checks_need_no_node_and_build_no_site() -> Result<()> {
        let mut selected = TEST.select(&[], false)?;
        selected.dedup();
        assert_eq!(selected, ["compile", "native", "wasm"]);
        Ok(())
    }

    #[test]
    fn the_two_products_have_separate_checks() -> Result<()> {
        let demo = TEST.select(&[DEMO], false)?;
        let diagnosis = TEST.select(&[DIAGNOSIS], false)?;
        for check in TEST
            .checks()
            .filter(|check| matches!(check.tier, Tier::Default | Tier::Product))
        {
            let name = &check.name;
            assert_ne!(demo.contains(name), diagnosis.contains(name), "{name}");
        }
        Ok(())
    }

    /// A member that neither command selects would never be tested.
    #[test]
    fn each_member_of_the_workspace_is_tested_with_one_product() {
        let members = |selection: &str| {
            let line = format!("cargo tree --locked --depth 0 --prefix none {selection}");
            let tree = process::output(&line).expect("cargo tree");
            Vec::from_iter(tree.lines().filter(|it| !it.is_empty()).map(String::from))
        };
        let diagnosis = test_diagnosis!("").trim_start_matches("cargo test");
        let mut tested = [members(""), members(diagnosis)].concat();
        let mut all = members("--workspace");
        tested.sort();
        all.sort();
        assert_eq!(tested, all);
    }

    #[test]
    fn slow_checks_run_only_by_name_or_with_full() -> Result<()> {
        for name in ["cluster", "timeouts", "dist", "example"] {
            assert!(!TEST.select(&[], false)?.contains(&name));
            assert!(!TEST.select(&[DEMO, DIAGNOSIS], false)?.contains(&name));
            assert!(TEST.select(&[], true)?.contains(&name));
            assert!(TEST.select(&[name], false)?.contains(&name));
        }
        Ok(())
    }

    #[test]
    fn advisories_are_checked_only_by_name() -> Result<()> {
        assert!(!TEST.select(&[], true)?.contains(&"advisories"));
        assert_eq!(TEST.select(&["advisories"], false)?, ["advisories"]);
        Ok(())
    }
}
