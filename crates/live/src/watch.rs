//! Watches one kind of resource, and reports whether the watch is up to date.
//!
//! This does not use `kube::runtime::watcher`, which cannot start from an earlier list, and which
//! reconnects a stalled watch without telling its consumer.

use crate::cluster::{Cluster, has_code, root_cause};
use crate::object::{Object, WatchedKind};
use crate::session::Connection;
use anyhow::{Context, Result, bail, ensure};
use futures::TryStreamExt;
use http::StatusCode;
use kube::api::{DynamicObject, ListParams, WatchEvent, WatchParams};
use std::convert::identity;
use std::pin::pin;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};
use tsunagu_parser::observed::Kind;

/// How long the API server is asked to keep a watch open. A dead connection looks like an idle
/// cluster, so the only proof that a watch works is that the server ends it on time.
const WATCH_DURATION: Duration = Duration::from_secs(10);
/// How long a watch stays open while it catches up on missed changes, after a list or a failure.
const CATCH_UP_DURATION: Duration = Duration::from_secs(1);
/// How long a watch may be overdue before it counts as stalled.
const STALL_MARGIN: Duration = Duration::from_secs(5);
const MIN_RETRY_DELAY: Duration = Duration::from_millis(250);
const MAX_RETRY_DELAY: Duration = Duration::from_secs(8);

/// An update from a watch.
pub(crate) enum Update {
    /// All objects of a kind, after the watch could not be resumed.
    Listed(Kind, Vec<Object>),
    /// The object was added or modified.
    Applied(Object),
    /// The object has just been deleted.
    Deleted(Object),
    /// The object was deleted at an unknown time, while the watch was interrupted.
    Missing(Object),
}

/// Whether a watch has received all earlier changes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// The watch is receiving the changes that were made since a list or during a failure.
    CatchingUp,
    /// The watch receives each change when it is made.
    Current,
}

impl Phase {
    /// Returns how long the API server is asked to keep a watch open.
    fn watch_duration(self) -> Duration {
        match self {
            Phase::CatchingUp => CATCH_UP_DURATION,
            Phase::Current => WATCH_DURATION,
        }
    }
}

/// The watch of one kind.
pub(crate) struct Watch<'a, F> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) kind: &'static WatchedKind,
    pub(crate) namespace: Option<&'a str>,
    /// The `resourceVersion` to resume from, or `None` if the kind has to be listed first.
    pub(crate) version: Option<String>,
    pub(crate) on_update: F,
}

impl<F: Fn(Update)> Watch<'_, F> {
    /// Watches indefinitely, and calls `report` with the state of the watch after each request.
    pub(crate) async fn run(mut self, report: impl Fn(Connection)) {
        let mut phase = Phase::CatchingUp;
        let mut delay = MIN_RETRY_DELAY;
        loop {
            let result = match phase {
                Phase::CatchingUp => self.catch_up(&report).await,
                Phase::Current => self.watch_once(Phase::Current).await,
            };
            let Err(error) = result else {
                report(Connection::Live);
                phase = Phase::Current;
                delay = MIN_RETRY_DELAY;
                continue;
            };
            if has_code(&error, StatusCode::GONE) {
                // The version has expired, which is routine for a kind that rarely changes.
                self.version = None;
                report(Connection::Behind);
            } else {
                let (plural, error) = (self.kind.plural, root_cause(error));
                report(Connection::Lost(format!("cannot watch {plural}: {error}")));
            }
            sleep(delay).await;
            phase = Phase::CatchingUp;
            delay = (delay * 2).min(MAX_RETRY_DELAY);
        }
    }

    /// Lists the kind if necessary, and receives the changes that were missed.
    ///
    /// The server closes a watch at its timeout even if it has more to send, so this repeats the
    /// request until one delivers nothing. For a kind that changes constantly, it stops at the
    /// version that was the latest after the first request.
    async fn catch_up(&mut self, report: impl Fn(Connection)) -> Result<()> {
        if self.version.is_none() {
            let params = ListParams::default();
            let list = self
                .cluster
                .list(self.kind, self.namespace, params, identity)
                .await?;
            (self.on_update)(Update::Listed(self.kind.kind(), list.items));
            self.version = list.version;
        }
        let mut target = None;
        loop {
            let before = self.version.clone();
            self.watch_once(Phase::CatchingUp).await?;
            if self.version == before {
                return Ok(());
            }
            report(Connection::Behind);
            if target.is_none() {
                target = self
                    .cluster
                    .latest_version(self.kind, self.namespace)
                    .await?;
            }
            // The versions of a built-in kind are increasing integers (KEP-5504). If the target is
            // missing or not an integer, it compares as the lowest version, which ends the loop.
            let number = |version: Option<&str>| version?.parse::<u128>().ok();
            if number(self.version.as_deref()) >= number(target.as_deref()) {
                return Ok(());
            }
        }
    }

    /// Runs one watch request. Fails if it ends much earlier or later than the requested timeout.
    async fn watch_once(&mut self, phase: Phase) -> Result<()> {
        let duration = phase.watch_duration();
        let started = Instant::now();
        timeout(duration + STALL_MARGIN, self.stream(phase))
            .await
            .ok()
            .context("the watch has stalled")??;
        ensure!(started.elapsed() > duration / 2, "the watch ended early");
        Ok(())
    }

    async fn stream(&mut self, phase: Phase) -> Result<()> {
        let version = self.version.clone();
        let version = version.context("the API server sent no resourceVersion")?;
        let api = self.cluster.api::<DynamicObject>(self.kind, self.namespace);
        let mut params = WatchParams::default().timeout(phase.watch_duration().as_secs() as u32);
        params.field_selector = self.kind.scope_selector(self.namespace);
        let mut events = pin!(api.watch(&params, &version).await?);
        while let Some(event) = events.try_next().await? {
            let (object, update): (_, fn(Object) -> Update) = match event {
                WatchEvent::Added(object) | WatchEvent::Modified(object) => {
                    (object, Update::Applied)
                }
                WatchEvent::Deleted(object) if phase == Phase::Current => (object, Update::Deleted),
                WatchEvent::Deleted(object) => (object, Update::Missing),
                WatchEvent::Bookmark(bookmark) => {
                    self.version = Some(bookmark.metadata.resource_version);
                    continue;
                }
                // Like client-go's reflector, do not resume a watch that the server has aborted.
                WatchEvent::Error(status) => {
                    self.version = None;
                    bail!(kube::Error::Api(status));
                }
            };
            self.version.clone_from(&object.metadata.resource_version);
            if let Some(object) = self.kind.convert(object) {
                (self.on_update)(update(object));
            }
        }
        Ok(())
    }
}
