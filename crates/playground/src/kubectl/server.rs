//! What kubectl prints when no API server can answer it.
//!
//! Source: kubectl and kube-apiserver 1.34 on a member of etcd that had lost its quorum. Reads and
//! writes both need one, and every verb but `create` and `run` starts with a read.

use super::Kubectl;
use super::args::{DryRun, Verb};
use crate::controllers::API_ADDRESS;
use crate::error::{Error, Result};
use crate::runtime::ApiState;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_printer::etcd::{WRITE_TIMEOUT, unreachable_api};

impl Kubectl<'_, '_> {
    /// Fails after the real timeout, unless the verb gets what it needs from an API server.
    pub(super) fn reach_server(&mut self, verb: &Verb) -> Result {
        let api = self
            .cluster
            .domains()
            .api(self.place.node(self.cluster.world()));
        let sending = match verb {
            Verb::Create { manifests, .. } => Some(&manifests.sending),
            Verb::Run(args) => Some(&args.sending),
            _ => None,
        };
        let is_local = matches!(verb, Verb::Config(_) | Verb::Version { client: true })
            || sending.is_some_and(|it| matches!(it.dry_run, Some(DryRun::Client)));
        let (seconds, message) = match (api, verb) {
            _ if is_local => return Ok(()),
            (ApiState::Serving, _)
            | (
                ApiState::WithoutQuorum,
                Verb::ApiResources | Verb::Explain { .. } | Verb::Version { .. },
            ) => {
                return Ok(());
            }
            (ApiState::Unreachable, _) => (30, unreachable_api(API_ADDRESS)),
            _ if sending.is_some() => (7, WRITE_TIMEOUT.into()),
            _ => (
                60,
                format!(
                    "Error from server (Timeout): the server was unable to return a response in \
                     the time allotted, but may still be processing the request{}",
                    self.first_request(verb).unwrap_or_default()
                ),
            ),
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
        Err(Error::Failed(format!(
            "{message}\n{}",
            note.get(self.cluster.runtime.lang)
        )))
    }

    /// Returns how an error names the first request of a verb that only reads.
    fn first_request(&self, verb: &Verb) -> Option<String> {
        let targets = match verb {
            Verb::Get(args) => &args.targets,
            Verb::Describe(targets) => targets,
            _ => return None,
        };
        let (kind, name) = *targets.parse().ok()?.first()?;
        Some(format!(
            " (get {})",
            [&kind.plural(), name.unwrap_or_default()]
                .join(" ")
                .trim_end()
        ))
    }
}
