//! `tsunagu check`: finds the storage failures in manifests before they are applied.

mod input;
mod sarif;
mod text;

use crate::args::{Check, CheckFormat};
use crate::files::{InputError, STDIN};
use crate::output::{FAILED, Output, to_json};
use crate::progress;
use crate::source::{self, Loaded};
use input::Sources;
use std::io::{self, IsTerminal};
use std::path::PathBuf;
use tsunagu_check::CheckInput;
use tsunagu_kubectl::ObservedState;

/// Runs the command. The exit code is 1 if there are findings.
pub(crate) fn check(args: &Check) -> Result<Output, InputError> {
    let lang = args.language.lang();
    let paths = match &args.paths[..] {
        [] if io::stdin().is_terminal() => {
            return Err(InputError::new(
                "check",
                "specify a file or directory of manifests, or pipe them to standard input",
            ));
        }
        [] => &[PathBuf::from(STDIN)],
        paths => paths,
    };
    let mut sources = Sources::default();
    let manifests = sources.load(paths)?;
    let previous = match &args.previous[..] {
        [] => None,
        paths => Some(sources.load(paths)?),
    };
    let (cluster, stderr) = read_cluster(args)?;

    let input = CheckInput {
        manifests: &manifests,
        previous: previous.as_deref(),
        cluster: cluster.as_ref(),
        namespace: args.cluster.namespace.as_deref(),
    };
    let report = progress::during("Simulating", || tsunagu_check::check(&input, lang));
    let stdout = match args.format {
        _ if args.json => to_json(&report)?,
        CheckFormat::Json => to_json(&report)?,
        CheckFormat::Sarif => to_json(&sarif::log(&report, lang))?,
        CheckFormat::Text => text::render(&report, &sources, cluster.is_none(), lang),
    };
    let code = if report.findings.is_empty() {
        0
    } else {
        FAILED
    };
    Ok(Output {
        stdout,
        stderr,
        code,
    })
}

/// Reads the cluster that the options select, if any. Also returns a notice about the resources
/// that could not be read. Fails if the cluster has no node on which to simulate the manifests.
fn read_cluster(args: &Check) -> Result<(Option<ObservedState>, String), InputError> {
    let (name, state, notice) = if let Some(dump) = &args.dump {
        let Loaded { state, notice, .. } = source::from_files(std::slice::from_ref(dump))?;
        if state.has_incomplete_document {
            return Err(InputError::new(
                dump.display().to_string(),
                "the dump is truncated or malformed",
            ));
        }
        (dump.display().to_string(), state, notice)
    } else if args.cluster.context.is_some() || args.cluster.kubeconfig.is_some() {
        // Read all namespaces, because the manifests may specify any of them.
        let (_, reading) = source::block_on(source::read_all(&args.cluster))?;
        let notice = source::forbidden_notice(&reading.source, args.language.lang());
        ("cluster".into(), reading.state, notice)
    } else {
        return Ok((None, String::new()));
    };
    // Every real node has labels, so a node without any is only partly described by the input.
    // Node selectors and topology constraints cannot be evaluated against it.
    let has_usable_node = state
        .nodes
        .iter()
        .any(|node| node.is_schedulable() && !node.labels.is_empty());
    if !has_usable_node {
        let message = format!(
            "no schedulable node was found; a dump needs the output of `kubectl get no,sc,csidrivers,pv,pvc -A -o yaml`\n{notice}"
        );
        return Err(InputError::new(name, message.trim_end()));
    }
    Ok((Some(state), notice))
}
