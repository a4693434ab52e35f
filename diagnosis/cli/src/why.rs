//! `tsunagu why`: reports what is stuck, whether it will recover, and how to fix it.

mod cluster;
mod operands;
mod text;

pub(crate) use text::render_fix;

use crate::args::Why;
use crate::files::{InputError, STDIN};
use crate::output::{FAILED, Output, to_json};
use crate::source::Loaded;
use crate::suggest::{similar_name, with_hint};
use crate::{progress, source, wrap};
use operands::{Operands, not_found};
use std::collections::BTreeSet;
use std::fmt::Write;
use std::io::{self, IsTerminal};
use tsunagu_i18n::Lang;
use tsunagu_live::{Reading, WideningReason, is_cluster_scoped};
use tsunagu_parser::ObservedState;
use tsunagu_why::{Diagnostics, Resolution, Selection, Target, diagnose_all, diagnose_selection};

/// Runs the command on the given files or, if there are none, on the cluster.
pub(crate) fn why(args: &Why) -> Result<Output, InputError> {
    let lang = args.language.lang();
    let mut operands = Operands::parse(args)?;
    let cluster = &args.cluster;
    let cluster_selected = args.all_namespaces
        || args.selector.is_some()
        || cluster.namespace.is_some()
        || cluster.context.is_some()
        || cluster.kubeconfig.is_some();
    // If the arguments select a cluster or an object, standard input is read only when `-` is
    // given. A calling script may keep standard input open, or need it for a later command.
    if args.targets.is_empty() && !cluster_selected && !io::stdin().is_terminal() {
        operands.files.push(STDIN.into());
    }

    if operands.files.is_empty() {
        if stdin_is_redirected() {
            anstream::eprintln!(
                "Querying the cluster. To read standard input instead, add the argument -"
            );
        }
        source::block_on(diagnose_cluster(args, operands.targets, lang))
    } else {
        diagnose_files(args, operands, lang)
    }
}

/// Diagnoses the current state of the cluster.
async fn diagnose_cluster(
    args: &Why,
    targets: Vec<Target>,
    lang: Lang,
) -> Result<Output, InputError> {
    let has_namespace = args.cluster.namespace.is_some();
    let all_namespaces = args.all_namespaces
        || (!has_namespace && !targets.is_empty() && targets.iter().all(is_cluster_scoped));
    let (cluster, mut reading) = cluster::read(&args.cluster, all_namespaces, &targets)
        .await
        .map_err(|error| mention_file(error, &targets))?;
    let namespace = reading.source.namespace.clone();
    let place = match &namespace {
        Some(name) => format!("namespace {name}"),
        None => "the cluster".into(),
    };
    let mut selection = Selection { namespace, targets };
    let mut result = diagnose(&reading.state, &selection, &place, lang);

    // If one namespace is not enough, read all of them and diagnose again.
    let widened = {
        let _stage = progress::stage(source::READING);
        let diagnoses = result.as_ref().ok();
        cluster
            .widen(&reading.state, &selection.targets, diagnoses)
            .await
    };
    if let Some((whole_cluster, reason)) = widened {
        reading = whole_cluster;
        match selection.targets[..] {
            // Still diagnose only the objects in the selected namespace.
            [] => selection.targets.push(Target::All),
            // The only target is a node or a PV, which pods in any namespace may use.
            [_] if reason == WideningReason::ClusterScopedTarget && !has_namespace => {
                selection.namespace = None;
            }
            _ => {}
        }
        result = diagnose(&reading.state, &selection, &place, lang);
    }

    let Reading { mut state, source } = reading;
    let namespace = selection.namespace.as_deref();
    let mut stderr = source::forbidden_notice(&source, lang);
    let mut diagnoses = result.map_err(|mut error| {
        // The object may only appear to be missing, so list the requests that were forbidden.
        error.message = format!("{}\n{stderr}", error.message).trim_end().into();
        error
    })?;

    let logs = {
        let _stage = progress::stage("Reading logs");
        cluster.read_logs(&mut state, &diagnoses).await
    };
    if logs.has_entries {
        diagnoses = diagnose(&state, &selection, &place, lang)?;
    }
    stderr += &cluster::log_notice(logs, lang);

    // If every diagnosis is conclusive, the only useful next steps are those that read logs.
    if source.forbidden.is_empty() && is_conclusive(&diagnoses) {
        diagnoses.next_steps.retain(|step| step.reads_logs);
    }

    if diagnoses.items.is_empty() {
        let _ = writeln!(stderr, "{}", tsunagu_live::text::empty(namespace, lang));
    }
    let stdout = if diagnoses.items.is_empty() && !args.output.is_json() {
        String::new()
    } else {
        format_output(args, &diagnoses, None, lang)?
    };
    Ok(Output {
        stdout,
        stderr,
        code: 0,
    })
}

/// Returns whether standard input is a pipe or a file.
fn stdin_is_redirected() -> bool {
    #[cfg(unix)]
    if let Ok(metadata) = std::fs::metadata("/dev/stdin") {
        use std::os::unix::fs::FileTypeExt;
        return metadata.is_file() || metadata.file_type().is_fifo();
    }
    false
}

/// Explains why the cluster was contacted, in case a bare name was meant to be a file.
fn mention_file(error: InputError, targets: &[Target]) -> InputError {
    match targets
        .iter()
        .find(|target| matches!(target, Target::Name(_)))
    {
        Some(name) => InputError::new(
            name.to_string(),
            format!(
                "no such file, and it cannot be looked up as a pod: {}",
                error.message
            ),
        ),
        None => error,
    }
}

/// Diagnoses the combined contents of files.
fn diagnose_files(args: &Why, operands: Operands, lang: Lang) -> Result<Output, InputError> {
    let loaded = source::from_files(&operands.files)?;
    let directory_hint = operands.directory_hint();
    let state = &loaded.state;
    let mut selection = Selection {
        namespace: args.cluster.namespace.clone(),
        targets: operands.targets,
    };
    let mut place = String::from("the input");
    if let Some(namespace) = &selection.namespace {
        let namespaces: BTreeSet<&str> = state
            .objects()
            .map(|(_, meta)| meta.namespace.as_str())
            .filter(|name| !name.is_empty())
            .collect();
        if !namespaces.is_empty() && !namespaces.contains(namespace.as_str()) {
            let hint = similar_name(namespace, namespaces);
            let message = with_hint("not found in the input", hint);
            return Err(InputError::new(format!("namespace {namespace}"), message));
        }
        // Without a target, `diagnose` would ignore the selected namespace.
        if selection.targets.is_empty() && namespaces.len() > 1 {
            selection.targets.push(Target::All);
        }
        place = format!("namespace {namespace} of the input");
    }

    let diagnoses = diagnose(state, &selection, &place, lang)?;
    let stdout = format_output(args, &diagnoses, Some(&loaded), lang)?;
    // The process is about to exit, and freeing a large cluster takes seconds.
    std::mem::forget(loaded.state);
    Ok(Output {
        stdout,
        stderr: loaded.notice + &directory_hint,
        code: if diagnoses.items.is_empty() {
            FAILED
        } else {
            0
        },
    })
}

/// Diagnoses the targets, or everything that is stuck if there are none. `place` describes where
/// `state` came from, for the error message if a target is not found.
fn diagnose(
    state: &ObservedState,
    selection: &Selection,
    place: &str,
    lang: Lang,
) -> Result<Diagnostics, InputError> {
    let _stage = progress::stage("Diagnosing");
    if selection.targets.is_empty() {
        return Ok(diagnose_all(state, lang));
    }
    diagnose_selection(state, selection, lang)
        .map_err(|target| not_found(target, state, selection.namespace.as_deref(), place))
}

fn is_conclusive(diagnoses: &Diagnostics) -> bool {
    diagnoses
        .items
        .iter()
        .all(|diagnosis| diagnosis.resolution != Resolution::Unknown)
}

fn format_output(
    args: &Why,
    diagnoses: &Diagnostics,
    input: Option<&Loaded>,
    lang: Lang,
) -> Result<String, InputError> {
    if args.output.is_json() {
        to_json(diagnoses)
    } else {
        let text = text::render(diagnoses, input, args, lang);
        Ok(wrap::for_stdout(&text))
    }
}
