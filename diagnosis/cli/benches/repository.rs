//! Measures `tsunagu check` on a tree of 5,000 YAML files. Each of its 1,000 folders has a workload
//! with a PVC, and every second one has a finding.

use anyhow::{Result, ensure};
use std::fs;
use std::process::{Command, ExitCode};
use tsunagu_bench::{Budget, Report, best_time};

const FOLDERS: usize = 1000;
const BUDGET: Budget = Budget::seconds(2.0, 2.0);

fn main() -> Result<ExitCode> {
    let root = tempfile::tempdir()?;
    let settings = String::from_iter((0..40).map(|key| format!("  key{key}: value\n")));
    let config =
        format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: web}}\ndata:\n{settings}");
    for index in 0..FOLDERS {
        let folder = root.path().join(format!("team-{}/app-{index}", index % 20));
        fs::create_dir_all(&folder)?;
        let strategy = ["", "  strategy: {type: Recreate}\n"][index % 2];
        let web = format!("{}{strategy}", include_str!("../../docs/web.yaml"));
        for (number, text) in web
            .split("---\n")
            .chain([&*config, &config, &settings])
            .enumerate()
        {
            fs::write(folder.join(format!("{number}.yaml")), text)?;
        }
    }

    let mut command = Command::new(env!("CARGO_BIN_EXE_tsunagu"));
    command.args(["check", "--lang=en"]).arg(root.path());
    let (seconds, output) = best_time(|| command.output());
    ensure!(String::from_utf8(output?.stdout)?.contains("500 findings. Checked 1000 of 1000"));

    let mut report = Report::default();
    report.record(&format!("{} files", 5 * FOLDERS), seconds, BUDGET);
    Ok(report.exit_code())
}
