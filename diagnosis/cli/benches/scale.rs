//! Measures the `tsunagu` binary on generated dumps of clusters up to the size that Kubernetes
//! supports, and checks its answers. Fails if an answer is wrong or a limit is exceeded.
//!
//! Arguments select the numbers of pods and the formats, as in `-- 5000 30000 json`. With `keep`,
//! the dumps stay in `target/tmp`. `TSUNAGU_BINARY` names another binary to measure.

#[path = "scale/cluster.rs"]
mod cluster;
#[path = "scale/dump.rs"]
mod dump;

use anyhow::{Context, Result, bail, ensure};
use cluster::{Cluster, node_name, zone_name};
use serde_json::Value;
use std::collections::{HashMap, HashSet};
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};
use std::time::{Duration, Instant};
use std::{env, slice};
use tsunagu_bench::{Budget, Report};
use wait4::Wait4;

const SIZES: [usize; 3] = [5_000, 30_000, 150_000];
const FORMATS: [&str; 2] = ["json", "yaml"];
/// The memory budget of each case, as peak resident set size.
const MEMORY_BUDGET: Budget = Budget {
    target: 2.0,
    limit: 2.0,
    unit: "GB",
};
/// The factor by which the CPU time per pod may grow from one size to the next. Quadratic growth
/// would give 5 or 6.
const GROWTH_BUDGET: Budget = Budget {
    target: 2.0,
    limit: 4.0,
    unit: "times",
};
/// The time budget of the cases that run on clusters of every size.
const LARGE_CLUSTER_BUDGET: Budget = Budget::seconds(30.0, 75.0);
/// The number of pods that `why` diagnoses. It only counts the rest.
const MAX_DIAGNOSED: usize = 200;

/// A command to measure.
struct Case {
    name: &'static str,
    /// The arguments, to which the path of the dump is added.
    args: &'static str,
    /// The largest cluster on which the case runs.
    max_pods: usize,
    budget: Budget,
    verify: fn(&Cluster, &Value) -> Result<()>,
}

const CASES: [Case; 3] = [
    Case {
        name: "why",
        args: "why --json",
        max_pods: usize::MAX,
        budget: LARGE_CLUSTER_BUDGET,
        verify: verify_why,
    },
    Case {
        name: "what-if drain",
        args: "what-if drain node-0000 --json --from",
        max_pods: usize::MAX,
        budget: LARGE_CLUSTER_BUDGET,
        verify: verify_drain,
    },
    Case {
        name: "what-if lose zone",
        args: "what-if lose zone zone-1 --json --from",
        max_pods: 5_000,
        budget: Budget::seconds(2.0, 6.0),
        verify: verify_zone_loss,
    },
];

struct Measurement {
    wall: Duration,
    cpu: Duration,
    peak_bytes: u64,
    stdout: String,
}

fn main() -> Result<ExitCode> {
    let (mut sizes, mut formats, mut keep) = (Vec::new(), Vec::new(), false);
    // Cargo adds `--bench`.
    for arg in env::args().skip(1).filter(|arg| arg != "--bench") {
        match arg.parse::<usize>() {
            Ok(pods) => sizes.push(pods),
            Err(_) if FORMATS.contains(&arg.as_str()) => formats.push(arg),
            Err(_) if arg == "keep" => keep = true,
            Err(_) => bail!("expected a number of pods, `json`, `yaml` or `keep`, not `{arg}`"),
        }
    }
    if sizes.is_empty() {
        sizes = SIZES.into();
    }
    if formats.is_empty() {
        formats = FORMATS.map(String::from).into();
    }
    sizes.sort_unstable();

    let mut report = Report::default();
    for format in &formats {
        // The CPU time per pod of each case on the previous cluster, in seconds.
        let mut previous: HashMap<&str, f64> = HashMap::new();
        for &pods in &sizes {
            let cluster = Cluster::new(pods);
            let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{pods}.{format}"));
            write_dump(&cluster, format, &path)
                .with_context(|| format!("cannot write {}", path.display()))?;
            println!(
                "{pods} pods ({} stuck) on {} nodes: {} MB of {format}",
                cluster.stuck_pods().len(),
                cluster.nodes,
                fs::metadata(&path)?.len() / 1_000_000
            );
            for case in CASES.iter().filter(|case| pods <= case.max_pods) {
                let measurement = measure(case, &path)?;
                let cpu_per_pod = measurement.cpu.as_secs_f64() / pods as f64;
                let growth = previous
                    .insert(case.name, cpu_per_pod)
                    .map(|previous| cpu_per_pod / previous);
                record(&mut report, case, &measurement, growth);
                if let Err(error) = verify(case, &cluster, &measurement.stdout) {
                    report.fail(&format!("wrong answer of `{}`: {error:#}", case.name));
                }
            }
            if !keep {
                fs::remove_file(&path)?;
            }
        }
    }
    Ok(report.exit_code())
}

fn write_dump(cluster: &Cluster, format: &str, path: &Path) -> io::Result<()> {
    let mut file = BufWriter::new(File::create(path)?);
    match format {
        "json" => dump::write_json(&mut file, cluster.objects())?,
        _ => dump::write_yaml(&mut file, cluster.objects())?,
    }
    file.flush()
}

fn measure(case: &Case, dump: &Path) -> Result<Measurement> {
    let binary = env::var_os("TSUNAGU_BINARY").unwrap_or(env!("CARGO_BIN_EXE_tsunagu").into());
    let start = Instant::now();
    let mut child = Command::new(binary)
        .args(case.args.split(' '))
        .arg(dump)
        .args(["--lang", "en"])
        .stdout(Stdio::piped())
        .spawn()
        .context("cannot start tsunagu")?;
    let stdout = io::read_to_string(child.stdout.take().context("no standard output")?)?;
    let usage = child.wait4()?.rusage;
    Ok(Measurement {
        wall: start.elapsed(),
        cpu: usage.utime + usage.stime,
        peak_bytes: usage.maxrss,
        stdout,
    })
}

/// Compares a run with its budgets. `growth` is the factor by which the CPU time per pod has grown
/// since the previous size, if there was one.
fn record(report: &mut Report, case: &Case, run: &Measurement, growth: Option<f64>) {
    let name = |quantity| format!("  {}, {quantity}", case.name);
    report.record(&name("time"), run.wall.as_secs_f64(), case.budget);
    report.record(&name("memory"), run.peak_bytes as f64 / 1e9, MEMORY_BUDGET);
    if let Some(growth) = growth {
        report.record(&name("growth of CPU time per pod"), growth, GROWTH_BUDGET);
    }
}

fn verify(case: &Case, cluster: &Cluster, stdout: &str) -> Result<()> {
    let answer = serde_json::from_str(stdout).context("the output is not JSON")?;
    (case.verify)(cluster, &answer)
}

/// Checks that only stuck pods are diagnosed, each with a cause. If there are more than
/// [`MAX_DIAGNOSED`], the output must also state their total.
fn verify_why(cluster: &Cluster, answer: &Value) -> Result<()> {
    let stuck = HashSet::<_>::from_iter(cluster.stuck_pods());
    let items = list(&answer["diagnoses"]);
    let mut found = HashSet::new();
    for item in items {
        let objects = [slice::from_ref(&item["object"]), list(&item["objects"])].concat();
        for pod in objects
            .iter()
            .filter_map(|object| text(object).strip_prefix("pod/"))
        {
            let key = (text(&item["namespace"]).to_owned(), pod.to_owned());
            ensure!(stuck.contains(&key), "{key:?} is not stuck");
            ensure!(item["cause"] != "unknown", "{key:?} has no cause");
            found.insert(key);
        }
    }
    let expected = stuck.len().min(MAX_DIAGNOSED);
    ensure!(
        found.len() == expected,
        "{} of {expected} stuck pods were diagnosed",
        found.len()
    );
    let count = format!("{} pods are blocked", stuck.len());
    ensure!(
        stuck.len() == expected
            || items
                .iter()
                .any(|item| text(&item["summary"]).contains(&count)),
        "it does not say that {count}"
    );
    Ok(())
}

/// Checks that every pod on the node would run elsewhere. While the driver fails to attach some
/// volume, that must be left open for the pods that have one.
fn verify_drain(cluster: &Cluster, answer: &Value) -> Result<()> {
    let outcomes = outcomes(answer);
    let mut verdict = "no-problem-found";
    for (pod, has_volume) in cluster.replicas_on(|node| node_name(node) == "node-0000") {
        let mut expected = "yes";
        if has_volume && cluster.has_attach_error() {
            (expected, verdict) = ("unknown", "unknown");
        }
        let runs = outcomes.get(&pod);
        ensure!(runs == Some(&expected), "{pod:?}: {runs:?}");
    }
    ensure!(
        answer["verdict"] == verdict,
        "{} {}",
        answer["sentence"],
        answer["unknown"]
    );
    Ok(())
}

/// Checks that every pod in the zone has an outcome, and that no pod with a volume would run again.
fn verify_zone_loss(cluster: &Cluster, answer: &Value) -> Result<()> {
    ensure!(
        answer["verdict"] == "problem-found",
        "{}",
        answer["sentence"]
    );
    let outcomes = outcomes(answer);
    for (pod, has_volume) in cluster.replicas_on(|node| zone_name(node) == "zone-1") {
        let runs = outcomes
            .get(&pod)
            .with_context(|| format!("{pod:?} is missing"))?;
        ensure!(!has_volume || *runs == "never", "{pod:?}: {runs}");
    }
    ensure!(
        outcomes.values().any(|runs| *runs == "yes"),
        "no pod would run again"
    );
    Ok(())
}

/// Returns the `runs` field of each pod in a prediction, such as `yes` or `never`, keyed by the
/// pod's namespace and name.
fn outcomes(answer: &Value) -> HashMap<(String, String), &str> {
    let key = |pod: &Value| (text(&pod["namespace"]).into(), text(&pod["pod"]).into());
    let pods = list(&answer["pods"]).iter();
    pods.map(|pod| (key(pod), text(&pod["runs"]))).collect()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
