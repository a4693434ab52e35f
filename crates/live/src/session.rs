//! Diagnoses a recording, and keeps it up to date while a cluster is being watched.

use crate::Time;
use crate::cluster::{Cluster, Update};
use crate::recording::Recording;
use crate::transitions::{Tracker, Transition};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep, timeout};
use tsunagu_diagnose::{LocalizedDiagnostic, NodeOverview};
use tsunagu_i18n::{Lang, watch as messages};
use tsunagu_kubectl::ObservedState;

/// How often to diagnose again without a change, because a diagnosis also depends on the time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(2);
/// Changes that arrive within this interval are diagnosed together.
const DEBOUNCE: Duration = Duration::from_millis(100);
/// The initial delay between connection attempts.
const MIN_RECONNECT_DELAY: Duration = Duration::from_millis(500);
/// The maximum delay between connection attempts.
const MAX_RECONNECT_DELAY: Duration = Duration::from_secs(8);
/// The reconnect delay is reset after a connection has lasted this long.
const STABLE_CONNECTION_TIME: Duration = Duration::from_secs(32);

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

    fn new(at: Time, state: ObservedState, lang: Lang) -> Arc<Snapshot> {
        Arc::new(Snapshot {
            at,
            diagnoses: tsunagu_diagnose::storage_diagnostics(&state, lang),
            nodes: tsunagu_diagnose::overview(&state),
            state,
        })
    }
}

/// The state of the connection to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Connection {
    /// Updates are being received.
    Live,
    /// The connection was lost for the given reason and is being retried.
    Lost(String),
    /// There is no cluster, because the recording was loaded from a file.
    None,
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
        self.publish(|status| status.connection = Connection::Live);
        tokio::join!(
            self.record(cluster, &changed),
            self.diagnose(cluster, &changed, on_transition)
        );
    }

    fn publish(&self, change: impl FnOnce(&mut Status)) {
        self.status.send_modify(|status| {
            status.version += 1;
            change(status);
        });
    }

    /// Appends updates to the recording and notifies `changed`. Reconnects with backoff.
    async fn record(&self, cluster: &Cluster, changed: &Notify) {
        let source = self.recording().source().clone();
        let mut delay = MIN_RECONNECT_DELAY;
        loop {
            let started = Instant::now();
            let on_update = |update| {
                let connected = matches!(update, Update::Listed(_));
                if self.recording().update(cluster.now(), update) {
                    changed.notify_one();
                }
                if connected {
                    self.publish(|status| status.connection = Connection::Live);
                }
            };
            let error = cluster.watch(&source, on_update).await;
            self.publish(|status| status.connection = Connection::Lost(format!("{error:#}")));
            delay = if started.elapsed() > STABLE_CONNECTION_TIME {
                MIN_RECONNECT_DELAY
            } else {
                (delay * 2).min(MAX_RECONNECT_DELAY)
            };
            sleep(delay).await;
        }
    }

    /// Publishes a new snapshot after each change, and at least once per `REFRESH_INTERVAL`.
    async fn diagnose(
        self: &Arc<Self>,
        cluster: &Cluster,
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
            // Do not advance time while disconnected: a lack of updates does not mean that nothing
            // happened.
            if self.status.borrow().connection != Connection::Live {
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
