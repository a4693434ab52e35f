//! Loads the observed state from a cluster, a recording or kubectl output.

use crate::args::ClusterArgs;
use crate::files::{self, InputError};
use std::path::{Path, PathBuf};
use tsunagu_i18n::{Lang, watch as messages};
use tsunagu_kubectl::ObservedState;
use tsunagu_live::{Cluster, Recording};

/// Runs a future that talks to a cluster to completion.
pub(crate) fn block_on<T>(
    future: impl Future<Output = Result<T, InputError>>,
) -> Result<T, InputError> {
    // Limit the threads: each one that has diagnosed a large cluster retains the memory it used.
    let runtime = tokio::runtime::Builder::new_current_thread()
        .max_blocking_threads(3)
        .enable_all()
        .build();
    let runtime = runtime.map_err(|error| InputError::new("tsunagu", error))?;
    let result = runtime.block_on(future);
    runtime.shutdown_background();
    result
}

/// Connects to the cluster and reads its current state in all namespaces, the requested namespace,
/// or the namespace of the context.
pub(crate) async fn read(
    args: &ClusterArgs,
    all_namespaces: bool,
) -> Result<(Cluster, Recording), InputError> {
    let to_input_error = |error| InputError::new("cluster", format!("{error:#}"));
    let cluster = Cluster::connect(args.kubeconfig.as_deref(), args.context.as_deref())
        .await
        .map_err(to_input_error)?;
    let namespace = args.namespace.as_deref().unwrap_or(cluster.namespace());
    let recording = cluster
        .read((!all_namespaces).then_some(namespace))
        .await
        .map_err(to_input_error)?;
    Ok((cluster, recording))
}

/// Returns a line that lists the resources the user may not read, or an empty string if there are
/// none.
pub(crate) fn forbidden_notice(recording: &Recording, lang: Lang) -> String {
    match &recording.source().forbidden[..] {
        [] => String::new(),
        resources => messages::forbidden(resources, lang) + "\n",
    }
}

/// Parses a recording. `file` is used only in the error message.
pub(crate) fn parse_recording(file: &Path, text: &str) -> Result<Recording, InputError> {
    Recording::parse(text)
        .map_err(|error| InputError::new(file.display().to_string(), format!("{error:#}")))
}

/// Combines several files into one observed state. A recording yields its latest state. Also
/// returns the number of lines that each file occupies in the combined input.
pub(crate) fn from_files(paths: &[PathBuf]) -> Result<(ObservedState, Vec<u32>), InputError> {
    let texts = paths
        .iter()
        .map(|path| files::read_text(path))
        .collect::<Result<Vec<_>, _>>()?;
    let state = match &texts[..] {
        [text] if Recording::is_recording(text) => parse_recording(&paths[0], text)?.latest(),
        [text] => tsunagu_kubectl::read(text),
        _ => tsunagu_kubectl::read(&texts.join("\n\n")),
    };
    // The separator adds two lines to each file.
    let line_counts = texts
        .iter()
        .map(|text| text.matches('\n').count() as u32 + 2)
        .collect();
    Ok((state, line_counts))
}
