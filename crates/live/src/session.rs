//! A recording that is being viewed and may still be growing.

use crate::Time;
use crate::cluster::{Cluster, Update};
use crate::recording::Recording;
use crate::transitions::{Tracker, Transition};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep, timeout};
use tsunagu_diagnose::{LocalizedAnswer, NodeOverview};
use tsunagu_kubectl::Situation;
use tsunagu_words::{Lang, watch as words};

/// The refresh interval. A diagnosis can change through the passage of time alone.
const TICK: Duration = Duration::from_secs(2);
/// Changes that arrive within this interval are diagnosed together.
const BATCH: Duration = Duration::from_millis(100);
/// The initial and the maximum delay between connection attempts.
const RETRY: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(8)];

/// The state of a cluster at one point in time, with its diagnoses.
#[derive(Debug)]
pub struct Snapshot {
    /// The time of the snapshot.
    pub at: Time,
    /// The observed state.
    pub seen: Situation,
    /// The diagnoses of the objects that are stuck.
    pub waits: Vec<LocalizedAnswer>,
    /// The nodes and the volumes attached to them.
    pub nodes: Vec<NodeOverview>,
}

impl Snapshot {
    /// Returns a summary of how many objects are stuck. An empty namespace is not reported as
    /// healthy, because its name may be a typo.
    #[must_use]
    pub fn headline(&self, lang: Lang) -> String {
        match self.seen.pods.is_empty() && self.waits.is_empty() {
            true => words::empty(self.seen.scope.as_deref(), lang),
            false => words::waiting(self.waits.len(), lang),
        }
    }

    fn new(at: Time, seen: Situation, lang: Lang) -> Arc<Snapshot> {
        Arc::new(Snapshot {
            at,
            waits: tsunagu_diagnose::waits(&seen, lang),
            nodes: tsunagu_diagnose::overview(&seen),
            seen,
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
        let status = watch::Sender::new(Status { version: 0, connection: Connection::None, snapshot });
        Arc::new(Session { lang, recording: recording.into(), status })
    }

    /// Locks the recording. It does not grow while the guard is held.
    pub fn recording(&self) -> MutexGuard<'_, Recording> {
        self.recording.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Subscribes to the current status and its changes.
    pub fn status(&self) -> watch::Receiver<Status> {
        self.status.subscribe()
    }

    /// Returns the snapshot at the given time, clamped to the span of the recording.
    pub fn at(&self, at: Time) -> Arc<Snapshot> {
        let recording = self.recording();
        let at = at.clamp(recording.head.from, recording.head.to);
        let seen = recording.situation(at);
        drop(recording);
        Snapshot::new(at, seen, self.lang)
    }

    /// Records changes in the cluster indefinitely and calls `on_transition` whenever an object
    /// gets stuck, changes diagnosis or recovers.
    pub async fn follow(self: &Arc<Self>, cluster: &Cluster, tell: impl FnMut(&Transition)) {
        let changed = Notify::new();
        self.publish(|status| status.connection = Connection::Live);
        tokio::join!(self.record(cluster, &changed), self.answer(cluster, &changed, tell));
    }

    fn publish(&self, change: impl FnOnce(&mut Status)) {
        self.status.send_modify(|status| {
            status.version += 1;
            change(status);
        });
    }

    async fn record(&self, cluster: &Cluster, changed: &Notify) {
        let source = self.recording().source().clone();
        let [mut pause, longest] = RETRY;
        loop {
            let began = Instant::now();
            let take = |update| {
                let connected = matches!(update, Update::Listed(_));
                if self.recording().update(cluster.now(), update) {
                    changed.notify_one();
                }
                if connected {
                    self.publish(|status| status.connection = Connection::Live);
                }
            };
            let error = cluster.watch(&source, take).await;
            self.publish(|status| status.connection = Connection::Lost(format!("{error:#}")));
            pause = if began.elapsed() > 4 * longest { RETRY[0] } else { (pause * 2).min(longest) };
            sleep(pause).await;
        }
    }

    async fn answer(
        self: &Arc<Self>,
        cluster: &Cluster,
        changed: &Notify,
        mut tell: impl FnMut(&Transition),
    ) {
        let mut tracker = Tracker::default();
        let first = self.status.borrow().snapshot.clone();
        tracker.see(first.at, &first.waits);
        drop(first);
        loop {
            let _ = timeout(TICK, changed.notified()).await;
            sleep(BATCH).await;
            // Do not advance time while disconnected: a lack of updates does not mean that nothing
            // happened.
            if self.status.borrow().connection != Connection::Live {
                continue;
            }
            let now = self.recording().head.to.max(cluster.now());
            self.recording().head.to = now;
            let session = Arc::clone(self);
            // Propagate a panic: a frozen page that says "Live" would be worse than no page.
            let snapshot =
                spawn_blocking(move || session.at(Time::MAX)).await.expect("diagnosis does not panic");
            let transitions = tracker.see(snapshot.at, &snapshot.waits);
            transitions.iter().for_each(&mut tell);
            let head = &mut self.recording().head;
            head.transitions.extend(transitions);
            head.transitions.retain(|one| one.at >= head.from);
            head.transitions.sort_by_key(|one| one.at);
            self.publish(|status| status.snapshot = snapshot);
        }
    }
}
