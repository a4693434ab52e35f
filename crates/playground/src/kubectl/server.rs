//! What kubectl prints when no API server can answer it.
//!
//! Source: kubectl and kube-apiserver 1.34 on a member of etcd that had lost its quorum. Reads and
//! writes both need a quorum, and every verb but `create` and `run` starts with a read.

use super::Kubectl;
use super::args::{DryRun, KubectlCommand, Sending};
use crate::controllers::API_ADDRESS;
use crate::error::{Error, Result};
use crate::runtime::ApiState;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_printer::etcd::{WRITE_TIMEOUT, unreachable_api};

/// How long kubectl takes to give up, and what it then prints.
struct ServerFailure {
    seconds: u64,
    message: String,
}

impl Kubectl<'_, '_> {
    /// Checks that an API server can answer this verb. If not, advances the clock by kubectl's real
    /// timeout, and then fails.
    pub(super) fn reach_server(&mut self, verb: &KubectlCommand) -> Result {
        let node = self.place.node(self.cluster.world());
        let api = self.cluster.domains().api(node);
        let Some(ServerFailure { seconds, message }) = failure(api, verb) else {
            return Ok(());
        };

        self.cluster
            .advance_to(self.cluster.now() + Millis::secs(seconds));
        if self.cluster.domains().etcd().is_none() {
            return Err(Error::Failed(message));
        }
        let note = localized!(
            "[{seconds} 秒待った。etcd の状態は etcdctl endpoint status -w table で確認できる。]",
            "[That took {seconds} seconds. etcdctl endpoint status -w table shows the state of etcd.]"
        );
        let note = note.get(self.cluster.runtime.lang);
        Err(Error::Failed(format!("{message}\n{note}")))
    }
}

/// Returns how a verb fails while the API is in this state, or `None` if it works.
fn failure(api: ApiState, verb: &KubectlCommand) -> Option<ServerFailure> {
    let (seconds, message) = match api {
        ApiState::Serving => return None,
        _ if is_local(verb) => return None,
        ApiState::Unreachable => (30, unreachable_api(API_ADDRESS)),
        ApiState::WithoutQuorum if is_discovery(verb) => return None,
        ApiState::WithoutQuorum if first_write(verb).is_some() => (7, WRITE_TIMEOUT.into()),
        ApiState::WithoutQuorum => (60, read_timeout(verb)),
    };
    Some(ServerFailure { seconds, message })
}

/// Returns whether a verb sends no request at all.
fn is_local(verb: &KubectlCommand) -> bool {
    matches!(
        verb,
        KubectlCommand::Config(_) | KubectlCommand::Version { client: true }
    ) || first_write(verb).is_some_and(|sending| sending.dry_run == Some(DryRun::Client))
}

/// Returns whether a verb only asks for what an API server knows without etcd.
fn is_discovery(verb: &KubectlCommand) -> bool {
    matches!(
        verb,
        KubectlCommand::ApiResources { .. }
            | KubectlCommand::Top(_)
            | KubectlCommand::Explain { .. }
            | KubectlCommand::Version { .. }
    )
}

/// Returns how a verb sends its first request, if that is a write.
fn first_write(verb: &KubectlCommand) -> Option<&Sending> {
    match verb {
        KubectlCommand::Create { manifests, .. } => Some(&manifests.sending),
        KubectlCommand::Run(args) => Some(&args.sending),
        _ => None,
    }
}

fn read_timeout(verb: &KubectlCommand) -> String {
    format!(
        "Error from server (Timeout): the server was unable to return a response in the time \
         allotted, but may still be processing the request{}",
        first_read(verb).unwrap_or_default()
    )
}

/// Returns how an error names the first request of a verb that only reads, as in ` (get pods web)`.
fn first_read(verb: &KubectlCommand) -> Option<String> {
    let targets = match verb {
        KubectlCommand::Get(args) => &args.targets,
        KubectlCommand::Describe(targets) => targets,
        _ => return None,
    };
    let (kind, name) = *targets.parse().ok()?.first()?;
    let request = format!("get {} {}", kind.plural(), name.unwrap_or_default());
    Some(format!(" ({})", request.trim_end()))
}
