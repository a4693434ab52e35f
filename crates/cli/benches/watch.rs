//! Starts a real API server for `tests/bench-watch.mjs`, which populates it and takes the
//! measurements.

use std::error::Error;
use std::process::{Command, ExitCode};
use tsunagu_lab::{Binaries, Lab};

fn main() -> Result<ExitCode, Box<dyn Error>> {
    let lab = Lab::api_server(&Binaries::find()?)?;
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/bench-watch.mjs");
    let mut node = Command::new("node");
    node.args([script, env!("CARGO_BIN_EXE_tsunagu")])
        .arg(lab.kubectl_path())
        .env("KUBECONFIG", lab.kubeconfig());
    Ok(if node.status()?.success() {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}
