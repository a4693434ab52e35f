//! The markers that `kubectl cluster-info dump` prints around the logs of a container.
//!
//! Source: kubectl v1.34 `pkg/cmd/clusterinfo/clusterinfo_dump.go`.

const START: &str = "==== START logs for container ";
pub(super) const END: &str = "==== END logs for container ";

/// Returns the namespace and name of the pod whose logs start at this line.
pub(super) fn parse_start(line: &str) -> Option<(&str, &str)> {
    let (_, pod) = line.strip_prefix(START)?.split_once(" of pod ")?;
    pod.strip_suffix(" ====")?.split_once('/')
}

/// Returns the lines to put before and after a log, so that [`read`](crate::read) attributes it to
/// a pod. The lines have no trailing newline, and use `*` in place of the container name, which the
/// parser ignores.
#[must_use]
pub fn log_markers(namespace: &str, pod: &str) -> [String; 2] {
    [START, END].map(|marker| format!("{marker}* of pod {namespace}/{pod} ===="))
}
