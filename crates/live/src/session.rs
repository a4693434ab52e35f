//! Diagnoses a recording, and keeps it up to date while a cluster is being watched.

use crate::Time;
use crate::cluster::Cluster;
use crate::recording::Recording;
use crate::scope::withhold_node_wide_fixes;
use crate::text as messages;
use crate::transitions::{Tracker, Transition, object_key};
use crate::watch::{Update, Watch};
use futures::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};
use tsunagu_i18n::Lang;
use tsunagu_parser::ObservedState;
use tsunagu_why::{LocalizedDiagnostic, NodeOverview};

/// How often to diagnose again without a change, because a diagnosis also depends on the time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(2);
/// Changes that arrive within this interval are diagnosed together.
const DEBOUNCE: Duration = Duration::from_millis(100);
/// The interval between requests for `/version`, which detect an outage sooner than the watches do.
const PING_INTERVAL: Duration = Duration::from_secs(2);
const PING_TIMEOUT: Duration = Duration::from_secs(4);
/// The maximum age of a snapshot that still counts as live, in milliseconds.
const MAX_SNAPSHOT_AGE: Time = 10_000;
/// How often the age of the snapshot is checked.
const AGE_CHECK_INTERVAL: Duration = Duration::from_millis(500);

/// The state of a cluster at one point in time, with its diagnoses.
#[derive(Debug)]
pub struct Snapshot {
    /// The time of the snapshot.
    pub at: Time,
    /// The observed state.
    pub state: ObservedState,
    /// The diagnoses of the objects that are stuck.
    pub diagnoses: Vec<LocalizedDiagnostic>,
    /// The nodes and the volumes attached to them.
    pub nodes: Vec<NodeOverview>,
    /// The namespace and `kind/name` of each object for which a fix was withheld.
    withheld: BTreeSet<(String, String)>,
}

impl Snapshot {
    /// Returns a summary of how many objects are stuck. An empty namespace is not reported as
    /// healthy, because its name may be a typo.
    #[must_use]
    pub fn headline(&self, lang: Lang) -> String {
        if self.state.pods.is_empty() && self.diagnoses.is_empty() {
            messages::empty(self.state.scope.as_deref(), lang)
        } else {
            messages::waiting(self.diagnoses.len(), lang)
        }
    }

    /// Returns whether a fix was removed from `diagnosis` because it affects a whole node, and so
    /// could delete data in a namespace that was not recorded.
    #[must_use]
    pub fn has_withheld_fixes(&self, diagnosis: &LocalizedDiagnostic) -> bool {
        self.withheld.contains(&object_key(diagnosis))
    }

    fn new(at: Time, state: ObservedState, lang: Lang) -> Arc<Snapshot> {
        let mut diagnoses = tsunagu_why::storage_diagnostics(&state, lang);
        let mut withheld = BTreeSet::new();
        for diagnosis in &mut diagnoses {
            if withhold_node_wide_fixes(diagnosis, &state) {
                withheld.insert(object_key(diagnosis));
            }
        }
        Arc::new(Snapshot {
            at,
            diagnoses,
            withheld,
            nodes: tsunagu_why::overview(&state),
            state,
        })
    }
}

/// The state of the connection to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Connection {
    /// Every watch works, and the snapshot is recent.
    Live,
    /// The cluster responds, but a watch or the diagnosis has yet to catch up with it.
    Behind,
    /// The connection was lost for the given reason and is being retried.
    Lost(String),
    /// There is no cluster, because the recording was loaded from a file.
    None,
}

impl Connection {
    /// Returns the state to show with a snapshot that is `age` milliseconds old.
    fn at_age(self, age: Time) -> Connection {
        match self {
            Connection::Live if age > MAX_SNAPSHOT_AGE => Connection::Behind,
            connection => connection,
        }
    }
}

/// The current status of a [`Session`].
#[derive(Clone, Debug)]
pub struct Status {
    /// A counter that is incremented on every change.
    pub version: u64,
    /// The state of the connection.
    pub connection: Connection,
    /// The most recent snapshot.
    pub snapshot: Arc<Snapshot>,
}

/// The connection state of each watch, keyed by plural resource name. The state of the pings has
/// the key `/version`.
#[derive(Default)]
struct Health(BTreeMap<&'static str, Connection>);

impl Health {
    /// Returns the worst state.
    fn overall(&self) -> Connection {
        let problems = || self.0.values().filter(|state| **state != Connection::Live);
        let lost = problems().find(|state| matches!(state, Connection::Lost(_)));
        let worst = lost.or(problems().next());
        worst.cloned().unwrap_or(Connection::Live)
    }
}

/// A recording together with its diagnoses in one language.
pub struct Session {
    /// The language of the diagnoses.
    pub lang: Lang,
    recording: Mutex<Recording>,
    status: watch::Sender<Status>,
}

impl Session {
    /// Creates a session for a recording.
    #[must_use]
    pub fn new(recording: Recording, lang: Lang) -> Arc<Session> {
        let snapshot = Snapshot::new(recording.span().1, recording.latest(), lang);
        let status = watch::Sender::new(Status {
            version: 0,
            connection: Connection::None,
            snapshot,
        });
        Arc::new(Session {
            lang,
            recording: recording.into(),
            status,
        })
    }

    /// Locks the recording. No changes are appended while the guard is held.
    pub fn recording(&self) -> MutexGuard<'_, Recording> {
        self.recording
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the recording as [`Recording::to_jsonl`] does. It serializes a copy, so that the
    /// watches do not wait for it.
    pub fn to_jsonl(&self) -> String {
        let copy = self.recording().clone();
        copy.to_jsonl()
    }

    /// Subscribes to the current status and its changes.
    pub fn status(&self) -> watch::Receiver<Status> {
        self.status.subscribe()
    }

    /// Returns the snapshot at the given time, clamped to the span of the recording.
    pub fn snapshot_at(&self, at: Time) -> Arc<Snapshot> {
        let recording = self.recording();
        let at = at.clamp(recording.header.from, recording.header.to);
        let state = recording.state_at(at);
        drop(recording);
        Snapshot::new(at, state, self.lang)
    }

    /// Records changes in the cluster indefinitely and calls `on_transition` whenever an object
    /// gets stuck, changes diagnosis or recovers.
    pub async fn follow(
        self: &Arc<Self>,
        cluster: &Cluster,
        on_transition: impl FnMut(&Transition),
    ) {
        let changed = Notify::new();
        let health = watch::Sender::new(Health::default());
        tokio::join!(
            self.record(cluster, &health, &changed),
            self.diagnose(cluster, &health, &changed, on_transition),
            self.publish_connection(cluster, &health),
        );
    }

    fn publish(&self, change: impl FnOnce(&mut Status)) {
        self.status.send_modify(|status| {
            status.version += 1;
            change(status);
        });
    }

    /// Appends updates to the recording, keeps `health` up to date, and notifies `changed`.
    async fn record(&self, cluster: &Cluster, health: &watch::Sender<Health>, changed: &Notify) {
        let source = self.recording().source().clone();
        let report = |name, state: Connection| {
            if health.borrow().0.get(name) != Some(&state) {
                health.send_modify(|health| {
                    health.0.insert(name, state);
                });
                changed.notify_one();
            }
        };
        let on_update = |update: Update| {
            if self.recording().update(cluster.now(), update) {
                changed.notify_one();
            }
        };
        let watches = join_all(source.allowed_kinds().map(|kind| {
            report(kind.plural, Connection::Behind);
            let watch = Watch {
                cluster,
                kind,
                namespace: source.namespace.as_deref(),
                version: self.recording().versions.remove(&kind.kind()),
                on_update: &on_update,
            };
            watch.run(|state| report(kind.plural, state))
        }));
        let pings = async {
            loop {
                sleep(PING_INTERVAL).await;
                let state = match cluster.ping(PING_TIMEOUT).await {
                    Ok(_) => Connection::Live,
                    Err(error) => Connection::Lost(format!("{error:#}")),
                };
                report("/version", state);
            }
        };
        tokio::join!(watches, pings);
    }

    /// Publishes each change in the state of the connection.
    async fn publish_connection(&self, cluster: &Cluster, health: &watch::Sender<Health>) {
        let mut health = health.subscribe();
        loop {
            let age = cluster.now() - self.status.borrow().snapshot.at;
            let connection = health.borrow_and_update().overall().at_age(age);
            if self.status.borrow().connection != connection {
                self.publish(|status| status.connection = connection);
            }
            let _ = timeout(AGE_CHECK_INTERVAL, health.changed()).await;
        }
    }

    /// Publishes a new snapshot after each change, or after `REFRESH_INTERVAL` without one.
    /// Publishes nothing while a watch is behind or the connection is lost.
    async fn diagnose(
        self: &Arc<Self>,
        cluster: &Cluster,
        health: &watch::Sender<Health>,
        changed: &Notify,
        mut on_transition: impl FnMut(&Transition),
    ) {
        let mut tracker = Tracker::default();
        let first = self.status.borrow().snapshot.clone();
        tracker.observe(first.at, &first.diagnoses);
        drop(first);

        loop {
            let _ = timeout(REFRESH_INTERVAL, changed.notified()).await;
            sleep(DEBOUNCE).await;
            // Do not advance time while a watch is interrupted: a lack of updates does not mean
            // that nothing happened, and a partial state would give wrong diagnoses.
            if health.borrow().overall() != Connection::Live {
                continue;
            }
            let now = self.recording().header.to.max(cluster.now());
            self.recording().header.to = now;
            let session = Arc::clone(self);
            // Propagate a panic. Otherwise the page would stop updating but still appear live.
            let snapshot = spawn_blocking(move || session.snapshot_at(Time::MAX))
                .await
                .expect("diagnosis does not panic");

            let transitions = tracker.observe(snapshot.at, &snapshot.diagnoses);
            transitions.iter().for_each(&mut on_transition);
            let header = &mut self.recording().header;
            header.transitions.extend(transitions);
            header
                .transitions
                .retain(|transition| transition.at >= header.from);
            header.transitions.sort_by_key(|transition| transition.at);
            self.publish(|status| status.snapshot = snapshot);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Connection::{Behind, Live, Lost};
    use super::*;

    #[test]
    fn only_working_watches_and_a_recent_snapshot_are_live() {
        let shown = |nodes, pods, age| {
            let health = Health([("nodes", nodes), ("pods", pods)].into());
            health.overall().at_age(age)
        };
        let lost = || Lost("refused".into());
        assert_eq!(shown(Live, Live, 0), Live);
        assert_eq!(shown(Live, Live, MAX_SNAPSHOT_AGE + 1), Behind);
        assert_eq!(shown(Live, Behind, 0), Behind);
        assert_eq!(shown(Behind, lost(), MAX_SNAPSHOT_AGE + 1), lost());
    }
}
