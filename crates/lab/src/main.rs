//! `cargo xtask cluster`. A program of its own, so that xtask need not compile a Kubernetes client.

use anyhow::{Result, bail};
use std::{env, thread, time::Duration};
use tsunagu_lab::{Lab, Programs};

const TRY: &str = "
kubectl get nodes,storageclasses
kubectl annotate --overwrite node node-a lab/power=off
kubectl annotate namespace default lab/fail-attach='Unavailable: the array is restarting'

docs/lab.md has all switches. Ctrl-C ends the cluster and leaves nothing.";

fn main() -> Result<()> {
    let words: Vec<String> = env::args().skip(1).collect();
    match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] => serve(),
        // For `cargo xtask test`: prints the reason to skip, if there is one.
        ["missing"] => {
            Programs::find().err().inspect(|missing| println!("{missing}"));
            Ok(())
        }
        _ => bail!("`cluster {}` is not a command; see `cargo xtask help`", words.join(" ")),
    }
}

fn serve() -> Result<()> {
    let programs = Programs::find()?;
    eprintln!("Starting Kubernetes {}", programs.version());
    let lab = Lab::start(&programs)?;
    eprintln!("It runs. In another terminal:\n");
    println!("export KUBECONFIG='{}'", lab.kubeconfig().display());
    lab.kubectl_path().parent().inspect(|folder| println!("export PATH=\"$PATH:{}\"", folder.display()));
    eprintln!("{TRY}");
    loop {
        lab.check()?;
        thread::sleep(Duration::from_secs(1));
    }
}
