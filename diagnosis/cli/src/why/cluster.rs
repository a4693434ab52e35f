//! Reads as much of a cluster as the targets of `why` need.

use crate::args::ClusterArgs;
use crate::files::InputError;
use crate::progress;
use crate::source::{self, to_input_error};
use tsunagu_i18n::Lang;
use tsunagu_live::text as messages;
use tsunagu_live::{Cluster, LogReport, Reading};
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::Kind;
use tsunagu_why::{ResourceType, Target};

/// Connects to the cluster and reads its objects. If the only target is a pod, reads just that pod
/// and its dependencies. Otherwise, reads the selected namespace, or all namespaces.
pub(super) async fn read(
    args: &ClusterArgs,
    all_namespaces: bool,
    targets: &[Target],
) -> Result<(Cluster, Reading), InputError> {
    let _stage = progress::stage(source::READING);
    let (cluster, namespace) = source::connect(args, all_namespaces).await?;
    if let Some(namespace) = &namespace
        && let [target @ (Target::Object(ResourceType::Kind(Kind::Pod), name) | Target::Name(name))] =
            targets
    {
        let mut reading = cluster
            .read_pod(namespace, name)
            .await
            .map_err(to_input_error)?;
        if reading.state.pods.get(namespace, name).is_some() {
            return Ok((cluster, reading));
        }
        // A bare name may refer to another kind, so it falls through to the full read.
        if matches!(target, Target::Object(..)) {
            add_names(&cluster, namespace, &mut reading.state).await?;
            return Ok((cluster, reading));
        }
    }
    let reading = cluster.read(namespace.as_deref()).await;
    Ok((cluster, reading.map_err(to_input_error)?))
}

/// Adds a name-only placeholder for each pod and workload in `namespace`, so that the "not found"
/// error can suggest similar names.
async fn add_names(
    cluster: &Cluster,
    namespace: &str,
    state: &mut ObservedState,
) -> Result<(), InputError> {
    // These objects do not come from an input file, so they have no line number.
    const NO_LINE: u32 = 0;

    for kind in [
        Kind::Pod,
        Kind::Deployment,
        Kind::StatefulSet,
        Kind::DaemonSet,
    ] {
        let names = cluster.names(kind, Some(namespace)).await;
        for name in names.map_err(to_input_error)?.unwrap_or_default() {
            if kind == Kind::Pod {
                state.pods.entry(namespace, &name, NO_LINE);
            } else {
                state.workloads_mut(kind).entry(namespace, &name, NO_LINE);
            }
        }
    }
    Ok(())
}

/// Returns a line for each reason that logs were not read, or an empty string if all were.
pub(super) fn log_notice(logs: LogReport, lang: Lang) -> String {
    let forbidden = Vec::from_iter(logs.forbidden);
    let notices = [
        (!forbidden.is_empty()).then(|| messages::logs_forbidden(&forbidden, lang)),
        logs.error
            .map(|reason| messages::logs_unavailable(&reason, lang)),
        logs.is_limited.then(|| messages::logs_limited(lang)),
    ];
    notices
        .into_iter()
        .flatten()
        .map(|notice| notice + "\n")
        .collect()
}
