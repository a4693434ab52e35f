//! A recording that is looked at, and perhaps still grows.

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

/// Answers change with time alone, too.
const TICK: Duration = Duration::from_secs(2);
/// Changes that come this close together are answered together.
const BATCH: Duration = Duration::from_millis(100);
/// Between two tries to connect, at first and at most.
const RETRY: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(8)];

/// One moment of a cluster, answered.
#[derive(Debug)]
pub struct Snapshot {
    /// The moment.
    pub at: Time,
    /// All that was seen.
    pub seen: Situation,
    /// What waits.
    pub waits: Vec<LocalizedAnswer>,
    /// Which node has which disk.
    pub nodes: Vec<NodeOverview>,
}

impl Snapshot {
    /// How much waits. A namespace with nothing in it may be a slip of the pen, and is not called well.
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

/// Whether news arrive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Connection {
    /// They do.
    Live,
    /// Not at the moment, for this reason. It is tried again.
    Lost(String),
    /// There is no cluster: the recording is from a file.
    None,
}

/// The present of a [`Session`].
#[derive(Clone, Debug)]
pub struct Status {
    /// Counts up with each change.
    pub version: u64,
    /// Whether news arrive.
    pub connection: Connection,
    /// The last moment that was seen.
    pub snapshot: Arc<Snapshot>,
}

/// A recording with its answers in one language.
pub struct Session {
    /// The language.
    pub lang: Lang,
    recording: Mutex<Recording>,
    status: watch::Sender<Status>,
}

impl Session {
    /// Looks at a recording.
    #[must_use]
    pub fn new(recording: Recording, lang: Lang) -> Arc<Session> {
        let snapshot = Snapshot::new(recording.span().1, recording.latest(), lang);
        let status = watch::Sender::new(Status { version: 0, connection: Connection::None, snapshot });
        Arc::new(Session { lang, recording: recording.into(), status })
    }

    /// The recording, which does not grow while this is held.
    pub fn recording(&self) -> MutexGuard<'_, Recording> {
        self.recording.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The present, and each change of it.
    pub fn status(&self) -> watch::Receiver<Status> {
        self.status.subscribe()
    }

    /// The moment of the recording that is nearest to this one.
    pub fn at(&self, at: Time) -> Arc<Snapshot> {
        let recording = self.recording();
        let at = at.clamp(recording.head.from, recording.head.to);
        let seen = recording.situation(at);
        drop(recording);
        Snapshot::new(at, seen, self.lang)
    }

    /// Adds what happens in the cluster, for ever, and tells what begins and ceases to wait.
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
            // Without news time stands still: that nothing was heard does not mean that nothing happened.
            if self.status.borrow().connection != Connection::Live {
                continue;
            }
            let now = self.recording().head.to.max(cluster.now());
            self.recording().head.to = now;
            let session = Arc::clone(self);
            // A page that stands still and says "Live" would be worse than none.
            let snapshot =
                spawn_blocking(move || session.at(Time::MAX)).await.expect("every situation is answered");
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
