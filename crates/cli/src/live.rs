//! Where a situation comes from: a cluster, a recording, or what kubectl printed.

use crate::args::ClusterArgs;
use crate::files::{self, Unread};
use std::path::{Path, PathBuf};
use tsunagu_kubectl::Situation;
use tsunagu_live::{Cluster, Recording};
use tsunagu_words::{Lang, watch as words};

/// Runs what talks to a cluster.
pub(crate) fn block_on<T>(work: impl Future<Output = Result<T, Unread>>) -> Result<T, Unread> {
    // Each thread that has once answered for a large cluster keeps the memory for it.
    let runtime = tokio::runtime::Builder::new_current_thread().max_blocking_threads(3).enable_all().build();
    let runtime = runtime.map_err(|error| Unread::new("tsunagu", error))?;
    let done = runtime.block_on(work);
    runtime.shutdown_background();
    done
}

/// The cluster and how it is now: in all namespaces, in the one asked for, or in that of the context.
pub(crate) async fn read(args: &ClusterArgs, all_namespaces: bool) -> Result<(Cluster, Recording), Unread> {
    let unread = |error| Unread::new("cluster", format!("{error:#}"));
    let cluster =
        Cluster::connect(args.kubeconfig.as_deref(), args.context.as_deref()).await.map_err(unread)?;
    let namespace = args.namespace.as_deref().unwrap_or(cluster.namespace());
    let recording = cluster.read((!all_namespaces).then_some(namespace)).await.map_err(unread)?;
    Ok((cluster, recording))
}

/// A line on what the user was not allowed to see, if there is any such thing.
pub(crate) fn forbidden(recording: &Recording, lang: Lang) -> String {
    match &recording.source().forbidden[..] {
        [] => String::new(),
        some => words::forbidden(some, lang) + "\n",
    }
}

pub(crate) fn recording(file: &Path, text: &str) -> Result<Recording, Unread> {
    Recording::open(text).map_err(|error| Unread::new(file.display().to_string(), format!("{error:#}")))
}

/// Several files are one situation; of a recording it is the last moment. Also says how many of its lines
/// each file takes.
pub(crate) fn from_files(paths: &[PathBuf]) -> Result<(Situation, Vec<u32>), Unread> {
    let texts = paths.iter().map(|path| files::text(path)).collect::<Result<Vec<_>, _>>()?;
    let seen = match &texts[..] {
        [text] if Recording::begins(text) => recording(&paths[0], text)?.latest(),
        [text] => tsunagu_kubectl::read(text),
        _ => tsunagu_kubectl::read(&texts.join("\n\n")),
    };
    Ok((seen, texts.iter().map(|text| text.matches('\n').count() as u32 + 2).collect()))
}
