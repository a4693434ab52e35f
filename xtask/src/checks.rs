//! Every check there is, the quick ones first. `.ci/run` runs them all, and nothing else.

use crate::tools::{self, BARE, BINDGEN, MDBOOK, TRUNK, WASM_PACK};
use anyhow::{Context, Result, bail};
use std::{
    io::{BufRead, BufReader},
    process::{Stdio, exit},
    time::Instant,
};

/// Name and command line.
const CHECKS: [(&str, &str); 12] = [
    ("fmt", "cargo fmt --all --check"),
    ("clippy", "cargo clippy --workspace --all-targets -- -D warnings"),
    (
        "clippy-wasm",
        "cargo clippy --package tsunagu-web --package tsunagu-embed --lib --bins --target wasm32-unknown-unknown -- -D warnings",
    ),
    ("no-std", "cargo build --package tsunagu-lessons --target thumbv7em-none-eabi"),
    ("doc", "cargo doc --workspace --no-deps"),
    (TESTS[0], "cargo test --workspace --no-fail-fast"),
    (TESTS[1], "wasm-pack test --headless --chrome --mode no-install crates/lessons"),
    (TESTS[2], "wasm-pack test --headless --chrome --mode no-install web/embed"),
    ("page", "cargo xtask build"),
    ("embed", "cargo xtask embed"),
    (TESTS[3], "node tests/run.mjs"),
    // They wait more than they work, so more of them run at once than there are cores.
    (CLUSTER, "cargo test --workspace --no-fail-fast --test cluster* -- --ignored --test-threads 16"),
];

/// Those that say how many tests ran. One that ran none has failed.
const TESTS: [&str; 5] = ["test", "wasm-model", "wasm-element", "browser", CLUSTER];

/// The tests on a real control plane, whose programs cannot be had everywhere.
const CLUSTER: &str = "cluster";

/// Runs all checks, or those that are named; one that fails does not keep the others from running.
pub(crate) fn run(names: &[&str]) -> Result<()> {
    if let Some(other) = names.iter().find(|name| CHECKS.iter().all(|(known, _)| known != *name)) {
        bail!("there is no check {other}; there are {}", CHECKS.map(|(name, _)| name).join(", "));
    }
    if names != [CLUSTER] {
        tools::set_up(&[TRUNK, BINDGEN, WASM_PACK, MDBOOK])?;
        tools::set_up_target(BARE)?;
        tools::set_up_browser()?;
    }
    let mut report = String::new();
    let (mut passed, mut failed) = (0, 0);
    for (name, line) in CHECKS.iter().filter(|(name, _)| names.is_empty() || names.contains(name)) {
        println!("\n--- {name}: {line}");
        let start = Instant::now();
        if *name == CLUSTER
            && let Some(reason) = no_cluster()
        {
            report += &format!("{name:12} skipped: {reason}\n");
            continue;
        }
        let (good, bad) = check(name, line)?;
        passed += good;
        failed += bad;
        report += &format!("{name:12} {good:>6} passed {bad:>4} failed {:>5} s\n", start.elapsed().as_secs());
    }
    println!("\n{report}\n{passed} passed, {failed} failed");
    if failed > 0 {
        // Without another word: the line above is the last.
        exit(1);
    }
    Ok(())
}

/// Why no control plane can be had. A lab that does not compile gives no reason, and fails as a test.
fn no_cluster() -> Option<String> {
    // Without `--package` the dependencies are those that the tests have compiled.
    tools::says("cargo run --bin tsunagu-lab -- missing").filter(|reason| !reason.is_empty())
}

/// How many tests passed and failed; what has no tests counts as one.
fn check(name: &str, line: &str) -> Result<(u32, u32)> {
    let mut child = tools::command(line).stdout(Stdio::piped()).spawn().with_context(|| line.to_owned())?;
    let output = child.stdout.take().context("no output")?;
    let (mut passed, mut failed) = (0, 0);
    for line in BufReader::new(output).lines() {
        let line = line?;
        println!("{line}");
        if let Some((good, bad)) = counts(&line) {
            passed += good;
            failed += bad;
        }
    }
    let good = child.wait()?.success();
    if !TESTS.contains(&name) {
        return Ok((good.into(), (!good).into()));
    }
    let silent = failed == 0 && (!good || passed == 0);
    Ok((passed, failed + u32::from(silent)))
}

/// Reads `test result: ok. 3 passed; 0 failed; …`, as Cargo prints it, and `3 passed, 0 failed`, as `tests/run.mjs` does.
fn counts(line: &str) -> Option<(u32, u32)> {
    let line = line.trim();
    let line = line
        .strip_prefix("test result: ")
        .and_then(|rest| rest.split_once(". "))
        .map_or(line, |(_, rest)| rest);
    match line.split([' ', ',', ';']).filter(|word| !word.is_empty()).collect::<Vec<_>>()[..] {
        [passed, "passed", failed, "failed", ..] => Some((passed.parse().ok()?, failed.parse().ok()?)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::{check, counts};

    #[test]
    fn sums_are_read_and_the_lines_before_them_are_not() {
        assert_eq!(counts("test result: FAILED. 3 passed; 1 failed; 0 ignored"), Some((3, 1)));
        assert_eq!(counts("12 passed, 0 failed"), Some((12, 0)));
        assert_eq!(counts("hosts: 12 passed, 0 failed (9 s)"), None);
    }

    #[test]
    fn a_suite_that_ran_no_test_has_failed() {
        assert_eq!(check("browser", "echo 0 passed, 0 failed").ok(), Some((0, 1)));
        assert_eq!(check("browser", "echo 2 passed, 0 failed").ok(), Some((2, 0)));
        assert_eq!(check("fmt", "false").ok(), Some((0, 1)));
    }
}
