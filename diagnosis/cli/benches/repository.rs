//! Measures `tsunagu check` on a tree of 5,000 YAML files. Each of its 1,000 folders has a workload
//! with a PVC, and every second one has a finding.

use anyhow::{Result, ensure};
use std::fs;
use std::process::Command;
use std::time::{Duration, Instant};

const FOLDERS: usize = 1000;
const BUDGET: Duration = Duration::from_secs(2);

fn main() -> Result<()> {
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
    let mut best = Duration::MAX;
    for _ in 0..3 {
        let start = Instant::now();
        let output = Command::new(env!("CARGO_BIN_EXE_tsunagu"))
            .args(["check", "--lang=en"])
            .arg(root.path())
            .output()?;
        best = best.min(start.elapsed());
        ensure!(String::from_utf8(output.stdout)?.contains("500 findings. Checked 1000 of 1000"));
    }
    println!("{} files: {best:.2?} (budget {BUDGET:?})", 5 * FOLDERS);
    ensure!(best < BUDGET, "the budget was missed");
    Ok(())
}
