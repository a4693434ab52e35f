//! Compares whole outputs of the playground with those of real kubectl on a real control plane.
//!
//! Both sides run each [`session`], and may differ only in the listed [`exceptions`]. The real side
//! of `NAME.yaml` is recorded in `NAME.txt`, so most of this needs no control plane. To record it
//! again, run
//! `UPDATE_EXPECT=1 cargo test -p tsunagu-lab --test cluster_playground -- --ignored`.

mod exceptions;
mod flags;
mod session;

use anyhow::{Context, Result};
use exceptions::Exceptions;
use serde::de::DeserializeOwned;
use session::{Answer, Session};
use similar::TextDiff;
use std::collections::BTreeSet;
use std::{env, fs};
use tsunagu_i18n::Lang;
use tsunagu_lab::{Binaries, Lab};
use tsunagu_manifests::json::parse_like_kubectl;
use tsunagu_playground::Terminal;

/// The session with an object of every kind.
const EVERY_KIND: &str = "session";
/// The session in which a node, volumes and workloads have failed.
const FAILURES: &str = "failures";
/// A shell function that does in the lab what `sim power-off NODE` does in the playground.
const SIM: &str = r#"sim() { kubectl annotate node "$2" "lab/power=${1#power-}"; }"#;

#[test]
fn playground_answers_as_recorded() -> Result<()> {
    let (mut real, mut simulated) = (Vec::new(), Vec::new());
    for name in [EVERY_KIND, FAILURES] {
        real.extend(recorded(name)?);
        simulated.extend(run_in_playground(&Session::read(name)?)?);
    }
    let exceptions = Exceptions::read()?;
    assert_same(&real, &simulated, &exceptions);
    let unused = exceptions.unneeded(&real, &simulated);
    assert!(unused.is_empty(), "these are not needed: {unused:#?}");
    Ok(())
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn slow_playground_answers_as_a_real_cluster() -> Result<()> {
    compare_with_lab(EVERY_KIND)
}

#[test]
#[ignore = "needs a control plane: cargo xtask test cluster"]
fn slow_playground_fails_as_a_real_cluster() -> Result<()> {
    compare_with_lab(FAILURES)
}

#[test]
fn every_kind_is_compared() -> Result<()> {
    let kinds = Terminal::new(Lang::En).run("kubectl api-resources").text;
    let rows = kinds.lines().skip(1);
    let mut uncompared: BTreeSet<&str> = rows.filter_map(|row| row.rsplit(' ').next()).collect();
    for object in recorded(EVERY_KIND)?.iter().filter_map(Answer::object) {
        uncompared.remove(object["kind"].as_str().unwrap_or_default());
    }
    assert_eq!(
        Vec::from_iter(uncompared),
        Session::read(EVERY_KIND)?.other_kinds
    );
    Ok(())
}

fn compare_with_lab(name: &str) -> Result<()> {
    let session = Session::read(name)?;
    let real = run_in_lab(&session)?;
    if env::var_os("UPDATE_EXPECT").is_some() {
        let text = String::from_iter(real.iter().map(Answer::to_string));
        fs::write(recording(name), text)?;
    }
    assert_same(&real, &run_in_playground(&session)?, &Exceptions::read()?);
    Ok(())
}

fn assert_same(real: &[Answer], simulated: &[Answer], exceptions: &Exceptions) {
    assert_eq!(real.len(), simulated.len(), "the recording is out of date");

    let mut differences = String::new();
    for (real, simulated) in real.iter().zip(simulated) {
        assert_eq!(
            real.command, simulated.command,
            "the recording is out of date"
        );
        let [expected, actual] = exceptions.comparable(real, simulated);
        if expected != actual {
            let diff = TextDiff::from_lines(&expected, &actual);
            let hunks = diff.unified_diff().context_radius(1).to_string();
            differences += &format!("$ {}\n{hunks}", real.command);
        }
    }
    assert!(
        differences.is_empty(),
        "- is kubectl, + the playground\n{differences}"
    );
}

/// Returns the path of a file in the directory of this test.
fn path(file: &str) -> String {
    format!(
        "{}/tests/cluster_playground/{file}",
        env!("CARGO_MANIFEST_DIR")
    )
}

fn recording(session: &str) -> String {
    path(&format!("{session}.txt"))
}

fn recorded(session: &str) -> Result<Vec<Answer>> {
    Ok(Answer::parse_all(&fs::read_to_string(recording(session))?))
}

fn run_in_playground(session: &Session) -> Result<Vec<Answer>> {
    let mut terminal = Terminal::new(Lang::En);
    for (name, text) in session.files()? {
        terminal.write_file(&name, &text);
    }
    session.run(|line| Ok(terminal.run(line).text))
}

fn run_in_lab(session: &Session) -> Result<Vec<Answer>> {
    let lab = Lab::like_playground(&Binaries::find()?)?;
    let directory = lab.kubeconfig().with_file_name("files");
    fs::create_dir(&directory)?;
    for (name, text) in session.files()? {
        fs::write(directory.join(name), text)?;
    }
    session.run(|line| {
        let script = format!("{SIM}; {line}");
        let output = lab.shell(&script)?.current_dir(&directory).output()?;
        Ok(String::from_utf8(output.stdout)?)
    })
}

fn parse_yaml<T: DeserializeOwned>(text: &str) -> Result<T> {
    let mut documents = parse_like_kubectl(text).map_err(|error| anyhow::anyhow!("{error}"))?;
    let document = documents.pop().context("the file is empty")?;
    Ok(serde_json::from_value(document.value)?)
}
