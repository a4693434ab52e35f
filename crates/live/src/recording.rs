//! The history of a cluster: its initial state and every change since.

use crate::Time;
use crate::object::{Key, Object, WATCHED, WatchedKind};
use crate::transitions::Transition;
use crate::watch::Update;
use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::borrow::{Borrow, Cow};
use std::collections::{BTreeMap, HashSet, VecDeque};
use std::fmt::Write;
use std::sync::Arc;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::{ObservedState, Resource};

/// The maximum number of changes, each about 2 kB. Older changes are folded into the initial state.
const MAX_CHANGES: usize = 30_000;
/// How long a deleted pod is remembered, in milliseconds. The time of its deletion determines when
/// its volume is force detached.
const DELETION_RETENTION: Time = 7 * 60 * 1000;
/// The latest time that a recording file may contain, so that time arithmetic cannot overflow.
const MAX_TIME: Time = (1 << 47) - 1;
/// The name and version of the file format.
const FORMAT: &str = "tsunagu-recording/1";

/// The cluster and scope that a recording was taken from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The name of the kubeconfig context.
    pub context: String,
    /// Whether the context was specified explicitly, and so may differ from the current context.
    #[serde(skip)]
    pub(crate) explicit_context: bool,
    /// The path of the kubeconfig, if one was specified.
    #[serde(skip)]
    pub(crate) kubeconfig: Option<String>,
    /// The namespace, or `None` for all namespaces.
    pub namespace: Option<String>,
    /// The resources that the user may not list, such as `nodes`.
    pub forbidden: Vec<String>,
}

impl Source {
    /// Returns the watched kinds that the user may list.
    pub(crate) fn allowed_kinds(&self) -> impl Iterator<Item = &'static WatchedKind> {
        WATCHED
            .iter()
            .filter(|kind| !self.forbidden.iter().any(|name| name == kind.plural))
    }

    /// Builds the observed state from the resources that are in scope. See
    /// [`ObservedState::from_resources`].
    pub(crate) fn observe<'a>(
        &self,
        resources: impl Iterator<Item = impl Borrow<Resource>>,
        removed: impl Iterator<Item = (i64, &'a Resource)>,
        listed: &[Kind],
        at: Time,
    ) -> ObservedState {
        let scope = self.namespace.as_deref();
        let mut state =
            ObservedState::from_resources(resources, removed, listed, scope, unix_seconds(at));
        state.context = self.explicit_context.then(|| self.context.clone());
        state.kubeconfig.clone_from(&self.kubeconfig);
        state
    }
}

/// The state of a cluster over a period of time. Clones share the objects.
#[derive(Clone, Debug)]
pub struct Recording {
    pub(crate) header: Header,
    initial: Objects,
    changes: VecDeque<Change<Arc<Object>>>,
    current: Objects,
    /// The `resourceVersion` of the initial list of each kind. Empty for a file.
    pub(crate) versions: BTreeMap<Kind, String>,
}

type Objects = BTreeMap<Key, Arc<Object>>;

/// The first line of a recording file. Every other line is a [`Change`].
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Header {
    format: String,
    source: Source,
    pub(crate) from: Time,
    pub(crate) to: Time,
    pub(crate) transitions: Vec<Transition>,
}

/// A change to one object. `O` is the parsed object, or its JSON while a file is being read.
#[derive(Clone, Debug, Deserialize)]
struct Change<O> {
    at: Time,
    #[serde(rename = "change")]
    kind: ChangeKind,
    object: O,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
enum ChangeKind {
    Applied,
    Deleted,
    /// The object was deleted at an unknown time while the connection was lost.
    Missing,
}

impl Change<Arc<Object>> {
    fn apply(&self, objects: &mut Objects) {
        match self.kind {
            ChangeKind::Applied => {
                objects.insert(self.object.key.clone(), Arc::clone(&self.object))
            }
            ChangeKind::Deleted | ChangeKind::Missing => objects.remove(&self.object.key),
        };
    }
}

impl Recording {
    pub(crate) fn new(source: Source, at: Time, objects: Vec<Object>) -> Recording {
        let initial: Objects = objects
            .into_iter()
            .map(|object| (object.key.clone(), object.into()))
            .collect();
        let header = Header {
            format: FORMAT.into(),
            source,
            from: at,
            to: at,
            transitions: Vec::new(),
        };
        Recording {
            header,
            current: initial.clone(),
            initial,
            changes: VecDeque::new(),
            versions: BTreeMap::new(),
        }
    }

    /// Returns the cluster and scope that were recorded.
    #[must_use]
    pub fn source(&self) -> &Source {
        &self.header.source
    }

    /// Returns the start and end time.
    #[must_use]
    pub fn span(&self) -> (Time, Time) {
        (self.header.from, self.header.to)
    }

    /// Returns the transitions into and out of being stuck, in chronological order.
    #[must_use]
    pub fn transitions(&self) -> &[Transition] {
        &self.header.transitions
    }

    /// Applies an update. Returns `false` if it is an [`Update::Applied`] that changes none of the
    /// fields that a recording stores, and `true` for any other update.
    pub(crate) fn update(&mut self, at: Time, update: Update) -> bool {
        match update {
            Update::Applied(object) => self.push(at, ChangeKind::Applied, object.into()),
            Update::Deleted(object) => self.push(at, ChangeKind::Deleted, object.into()),
            Update::Missing(object) => self.push(at, ChangeKind::Missing, object.into()),
            Update::Listed(kind, objects) => {
                let keys: HashSet<&Key> = objects.iter().map(|object| &object.key).collect();
                let missing: Vec<_> = self
                    .current
                    .values()
                    .filter(|object| object.key.kind == kind && !keys.contains(&object.key))
                    .cloned()
                    .collect();
                for object in missing {
                    self.push(at, ChangeKind::Missing, object);
                }
                for object in objects {
                    self.push(at, ChangeKind::Applied, object.into());
                }
                true
            }
        }
    }

    /// Appends a change. Returns `false`, and does nothing, if the object is unchanged.
    fn push(&mut self, at: Time, kind: ChangeKind, object: Arc<Object>) -> bool {
        let current = self.current.get(&object.key);
        if kind == ChangeKind::Applied && current.is_some_and(|current| current.json == object.json)
        {
            return false;
        }
        // The clock may go backwards.
        self.header.to = self.header.to.max(at);
        let change = Change {
            at: self.header.to,
            kind,
            object,
        };
        change.apply(&mut self.current);
        self.changes.push_back(change);
        if self.changes.len() > MAX_CHANGES
            && let Some(oldest) = self.changes.pop_front()
        {
            oldest.apply(&mut self.initial);
            self.header.from = oldest.at;
        }
        true
    }

    /// Returns the state of the cluster at the given time.
    #[must_use]
    pub fn state_at(&self, at: Time) -> ObservedState {
        let source = self.source();
        let past = || self.changes.iter().take_while(|change| change.at <= at);
        let mut objects = Cow::Borrowed(&self.current);
        if at < self.header.to {
            let mut replayed = self.initial.clone();
            for change in past() {
                change.apply(&mut replayed);
            }
            objects = Cow::Owned(replayed);
        }

        let recently_deleted = past()
            .filter(|change| {
                change.kind == ChangeKind::Deleted && at - change.at < DELETION_RETENTION
            })
            .map(|change| (unix_seconds(change.at), &change.object.resource));
        let listed: Vec<Kind> = source.allowed_kinds().map(WatchedKind::kind).collect();
        let resources = objects.values().map(|object| &object.resource);
        source.observe(resources, recently_deleted, &listed, at)
    }

    /// Returns the state of the cluster at the end of the recording.
    #[must_use]
    pub fn latest(&self) -> ObservedState {
        self.state_at(self.header.to)
    }

    /// Serializes the recording as JSON Lines, with one line per change.
    #[must_use]
    pub fn to_jsonl(&self) -> String {
        let mut text = serde_json::json!(self.header).to_string() + "\n";
        let initial = self
            .initial
            .values()
            .map(|object| (self.header.from, ChangeKind::Applied, object));
        let changes = self
            .changes
            .iter()
            .map(|change| (change.at, change.kind, &change.object));
        for (at, kind, object) in initial.chain(changes) {
            let _ = writeln!(
                text,
                r#"{{"at":{at},"change":"{kind:?}","object":{}}}"#,
                object.json
            );
        }
        text
    }

    /// Returns whether `text` starts like the output of [`Recording::to_jsonl`].
    #[must_use]
    pub fn is_recording(text: &str) -> bool {
        text.lines()
            .next()
            .is_some_and(|line| line.contains("\"tsunagu-recording/"))
    }

    /// Parses the output of [`Recording::to_jsonl`].
    ///
    /// # Errors
    /// If a line is invalid. The error includes the line number.
    pub fn parse(text: &str) -> Result<Recording> {
        ensure!(
            Recording::is_recording(text),
            "line 1: not a recording saved by `tsunagu watch` ({FORMAT})"
        );
        let mut lines = text.lines();
        let mut header: Header =
            serde_json::from_str(lines.next().unwrap_or_default()).context("line 1")?;
        ensure!(
            header.format == FORMAT,
            "line 1: expected format {FORMAT}, found {}",
            header.format
        );
        let times = header.from..=header.to;
        let valid_range = header.from >= 0 && !times.is_empty() && header.to <= MAX_TIME;
        let valid_transitions = header
            .transitions
            .iter()
            .all(|transition| (0..=header.to).contains(&transition.at));
        ensure!(
            valid_range && valid_transitions,
            "line 1: invalid timestamps"
        );

        // The file may be opened on a machine with a different current context.
        header.source.explicit_context = true;
        let mut recording = Recording::new(header.source.clone(), header.from, Vec::new());
        for (number, line) in (2..).zip(lines).filter(|(_, line)| !line.is_empty()) {
            let Change { at, kind, object } = serde_json::from_str::<Change<Value>>(line)
                .with_context(|| format!("line {number}"))?;
            ensure!(
                times.contains(&at),
                "line {number}: timestamp is outside the recorded period"
            );
            if let Some(object) = Object::new(object) {
                recording.push(at, kind, object.into());
            }
        }
        // The start moves forward if old changes were folded into the initial state.
        header.from = recording.header.from;
        recording.header = header;
        Ok(recording)
    }
}

fn unix_seconds(time: Time) -> i64 {
    time / 1000
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use tsunagu_i18n::Lang;

    fn pod(name: &str, version: usize) -> Object {
        let container =
            json!({"env": [{"name": "PASSWORD", "value": "hunter2"}], "args": ["hunter2"]});
        let metadata =
            json!({"name": name, "labels": {"v": version}, "annotations": {"note": "hunter2"}});
        let spec =
            json!({"containers": [container], "template": {"spec": {"containers": [container]}}});
        Object::new(json!({
            "kind": "Pod",
            "metadata": metadata,
            "spec": spec,
            "status": {"phase": "Pending"},
        }))
        .expect("valid pod")
    }

    fn stuck_objects(recording: &Recording, at: Time) -> Vec<String> {
        tsunagu_why::diagnose_all(&recording.state_at(at), Lang::En)
            .items
            .into_iter()
            .flat_map(|diagnosis| [vec![diagnosis.object], diagnosis.also_affected].concat())
            .collect()
    }

    #[test]
    fn saved_recording_round_trips_without_secrets() {
        let mut recording = Recording::new(Source::default(), 10, vec![pod("a", 0)]);
        assert!(!recording.update(15, Update::Applied(pod("a", 0))));
        recording.update(20, Update::Applied(pod("b", 0)));
        recording.update(30, Update::Deleted(pod("a", 0)));
        recording.update(40, Update::Listed(Kind::Pod, vec![pod("c", 0)]));
        let text = recording.to_jsonl();
        assert!(!text.contains("hunter2"), "{text}");
        for candidate in [
            recording,
            Recording::parse(&text).expect("a saved recording parses"),
        ] {
            assert_eq!(
                [19, 20, 39, 40].map(|at| stuck_objects(&candidate, at).join(" ")),
                ["pod/a", "pod/a pod/b", "pod/b", "pod/c"]
            );
        }
        let error = Recording::parse(&text[..text.len() - 9]).expect_err("the file is truncated");
        assert_eq!(error.to_string(), "line 6");
    }

    #[test]
    fn credentials_in_messages_and_volume_handles_are_not_saved() {
        let error =
            "MountVolume.SetUp failed for volume \"v\" : mount -o user=bob,password=hunter2";
        let objects = [
            json!({"kind": "Event", "metadata": {"name": "e"}, "message": error}),
            json!({
                "kind": "VolumeAttachment",
                "metadata": {"name": "a"},
                "status": {"attachError": {"message": error}},
            }),
            json!({
                "kind": "PersistentVolume",
                "metadata": {"name": "v"},
                "spec": {"csi": {"volumeHandle": "smb://bob:hunter2@files"}},
            }),
        ];
        let objects = objects.into_iter().filter_map(Object::new).collect();
        let text = Recording::new(Source::default(), 0, objects).to_jsonl();
        assert!(!text.contains("hunter2"), "{text}");
        assert_eq!(text.matches("[REDACTED]").count(), 3, "{text}");
    }

    #[test]
    fn oldest_changes_are_folded_into_the_initial_state() {
        let mut recording = Recording::new(Source::default(), 0, Vec::new());
        recording.update(1, Update::Applied(pod("old", 0)));
        let versions = [0, 1].map(|version| Arc::new(pod("busy", version)));
        for index in 0..MAX_CHANGES {
            recording.push(
                index as Time + 2,
                ChangeKind::Applied,
                versions[index % 2].clone(),
            );
        }
        assert_eq!(recording.changes.len(), MAX_CHANGES);
        assert_eq!(recording.span().0, 1);
        assert_eq!(stuck_objects(&recording, 1), ["pod/old"]);
    }
}
