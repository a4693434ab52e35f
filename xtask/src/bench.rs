//! `cargo xtask bench`: runs the benchmarks sequentially, so that they do not compete for CPU.

use crate::process::run;
use crate::tools::{PLAYWRIGHT, Requirement};
use crate::web::{Profile, build_embed, build_site};
use anyhow::{Result, bail};
use std::process::ExitCode;

struct Benchmark {
    name: &'static str,
    description: &'static str,
    run: fn() -> Result<()>,
}

/// All benchmarks. Those that need no browser come first.
const BENCHMARKS: [Benchmark; 11] = [
    Benchmark {
        name: "cluster",
        description: "One simulated day of a cluster with 1,000 pods",
        run: || run("cargo bench --package tsunagu-model --bench cluster"),
    },
    Benchmark {
        name: "quorum",
        description: "The search for minimal cuts in a large placement of etcd members",
        run: || run("cargo bench --package tsunagu-model --bench quorum"),
    },
    Benchmark {
        name: "redact",
        description: "The redaction of credentials in very long lines",
        run: || run("cargo bench --package tsunagu-parser --bench redact"),
    },
    Benchmark {
        name: "check",
        description: "`check` on up to 2,000 workloads",
        run: || cli_bench("check"),
    },
    Benchmark {
        name: "repository",
        description: "`check` on a tree of 5,000 files",
        run: || cli_bench("repository"),
    },
    Benchmark {
        name: "dump",
        description: "`why` on 10 MB of each input format",
        run: || cli_bench("dump"),
    },
    Benchmark {
        name: "scale",
        description: "`why` and `what-if` on dumps of up to 150,000 pods (needs 2.5 GB of disk)",
        run: || cli_bench("scale"),
    },
    Benchmark {
        name: "embed",
        description: "Clicks and startup of the embedded demo in Chrome",
        run: || {
            Requirement::install_all(PLAYWRIGHT)?;
            build_embed(Profile::Web)?;
            build_site(Profile::Web)?;
            run("node tests/benches/embed.mjs")
        },
    },
    Benchmark {
        name: "playback",
        description: "The frame rate of the figures with a clock in Chrome",
        run: || site_bench("tests/benches/playback.mjs"),
    },
    Benchmark {
        name: "paste",
        description: "The diagnosis page in Chrome",
        run: || site_bench("diagnosis/tests/benches/paste.mjs"),
    },
    Benchmark {
        name: "playground",
        description: "The first answer on slow 4G, commands on 50 pods, and hostile links, in Chrome",
        run: || {
            build_embed(Profile::Web)?;
            site_bench("tests/benches/playground.mjs")
        },
    },
];

/// Runs the named benchmarks, or all of them. A benchmark fails if it cannot run or if it exceeds a
/// limit, and that does not stop the others. The last line of output is `N passed, M failed`.
///
/// # Errors
/// If a name is unknown.
pub(crate) fn run_all(names: &[&str]) -> Result<ExitCode> {
    if matches!(names, ["--help" | "-h"]) {
        println!("{}", help());
        return Ok(ExitCode::SUCCESS);
    }
    let is_known = |name: &str| BENCHMARKS.iter().any(|known| known.name == name);
    if let Some(name) = names.iter().find(|name| !is_known(name)) {
        bail!("unknown benchmark `{name}`\n\n{}", help());
    }

    let (mut passed, mut failed) = (0, Vec::new());
    for Benchmark {
        name,
        description,
        run,
    } in BENCHMARKS
    {
        if names.is_empty() || names.contains(&name) {
            println!("\n== {name}: {description}");
            match run() {
                Ok(()) => passed += 1,
                Err(error) => {
                    eprintln!("{name}: {error:#}");
                    failed.push(name);
                }
            }
        }
    }

    println!();
    if !failed.is_empty() {
        println!("Failed: {}", failed.join(", "));
    }
    println!("{passed} passed, {} failed", failed.len());
    Ok(ExitCode::from(u8::from(!failed.is_empty())))
}

/// Runs a benchmark of the CLI or its libraries. All of these packages are always selected, so that
/// their benchmarks share one build of the dependencies.
fn cli_bench(name: &str) -> Result<()> {
    run(&format!(
        "cargo bench -p tsunagu -p tsunagu-why -p tsunagu-check --bench {name}"
    ))
}

fn help() -> String {
    let mut help = String::from("Usage: cargo xtask bench [BENCHMARK…]\n\nBenchmarks:");
    for Benchmark {
        name, description, ..
    } in BENCHMARKS
    {
        help += &format!("\n  {name:12}{description}");
    }
    help
}

/// Runs a script against the optimized site.
fn site_bench(script: &str) -> Result<()> {
    Requirement::install_all(PLAYWRIGHT)?;
    build_site(Profile::Web)?;
    run(&format!("node {script}"))
}
