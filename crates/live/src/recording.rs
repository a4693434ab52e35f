//! The history of a cluster: its initial state and every change since.

use crate::Time;
use crate::cluster::Update;
use crate::object::{Key, Object, WATCHED, Watched};
use crate::transitions::Transition;
use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, HashSet, VecDeque};
use std::fmt::Write;
use std::sync::Arc;
use tsunagu_kubectl::Situation;
use tsunagu_kubectl::observed::Kind;

/// The maximum number of changes, each about 2 kB. Older changes are folded into the initial state.
const MOST_CHANGES: usize = 30_000;
/// How long a deleted pod can still affect when its volume is detached, in milliseconds.
const REMEMBERED: Time = 7 * 60 * 1000;
const FORMAT: &str = "tsunagu-recording/1";

/// The cluster and scope that a recording was taken from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The name of the kubeconfig context.
    pub context: String,
    /// Whether the context was specified explicitly, and so may differ from the current context.
    #[serde(skip)]
    pub(crate) chosen: bool,
    /// The path of the kubeconfig, if one was specified.
    #[serde(skip)]
    pub(crate) kubeconfig: Option<String>,
    /// The namespace, or `None` for all namespaces.
    pub namespace: Option<String>,
    /// The resources that the user may not list, such as `nodes`.
    pub forbidden: Vec<String>,
}

impl Source {
    pub(crate) fn allowed(&self) -> impl Iterator<Item = &'static Watched> {
        WATCHED.iter().filter(|kind| !self.forbidden.iter().any(|name| name == kind.plural))
    }
}

/// The state of a cluster over a period of time.
#[derive(Debug)]
pub struct Recording {
    pub(crate) head: Head,
    first: Objects,
    changes: VecDeque<Change<Arc<Object>>>,
    last: Objects,
}

type Objects = BTreeMap<Key, Arc<Object>>;

/// The first line of a recording file. Every other line is a [`Change`].
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Head {
    format: String,
    source: Source,
    pub(crate) from: Time,
    pub(crate) to: Time,
    pub(crate) transitions: Vec<Transition>,
}

#[derive(Debug, Deserialize)]
struct Change<O> {
    at: Time,
    change: Verb,
    object: O,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
enum Verb {
    Applied,
    Deleted,
    /// The object was deleted at an unknown time while the connection was lost.
    Missing,
}

impl Change<Arc<Object>> {
    fn apply(&self, objects: &mut Objects) {
        match self.change {
            Verb::Applied => objects.insert(self.object.key.clone(), Arc::clone(&self.object)),
            Verb::Deleted | Verb::Missing => objects.remove(&self.object.key),
        };
    }
}

impl Recording {
    pub(crate) fn new(source: Source, at: Time, objects: Vec<Object>) -> Recording {
        let first: Objects = objects.into_iter().map(|object| (object.key.clone(), object.into())).collect();
        let head = Head { format: FORMAT.into(), source, from: at, to: at, transitions: Vec::new() };
        Recording { head, last: first.clone(), first, changes: VecDeque::new() }
    }

    /// Returns the cluster and scope that were recorded.
    #[must_use]
    pub fn source(&self) -> &Source {
        &self.head.source
    }

    /// Returns the start and end time.
    #[must_use]
    pub fn span(&self) -> (Time, Time) {
        (self.head.from, self.head.to)
    }

    /// Returns the transitions into and out of being stuck, in chronological order.
    #[must_use]
    pub fn transitions(&self) -> &[Transition] {
        &self.head.transitions
    }

    /// Applies an update. Returns `false` if none of the retained fields changed.
    pub(crate) fn update(&mut self, at: Time, update: Update) -> bool {
        match update {
            Update::Applied(object) => self.push(at, Verb::Applied, object.into()),
            Update::Deleted(object) => self.push(at, Verb::Deleted, object.into()),
            Update::Listed(objects) => {
                let keys: HashSet<&Key> = objects.iter().map(|object| &object.key).collect();
                let missing: Vec<_> =
                    self.last.values().filter(|object| !keys.contains(&object.key)).cloned().collect();
                missing.into_iter().for_each(|object| _ = self.push(at, Verb::Missing, object));
                objects.into_iter().for_each(|object| _ = self.push(at, Verb::Applied, object.into()));
                true
            }
        }
    }

    fn push(&mut self, at: Time, change: Verb, object: Arc<Object>) -> bool {
        if change == Verb::Applied
            && self.last.get(&object.key).is_some_and(|known| known.json == object.json)
        {
            return false;
        }
        // The clock may go backwards.
        self.head.to = self.head.to.max(at);
        let change = Change { at: self.head.to, change, object };
        change.apply(&mut self.last);
        self.changes.push_back(change);
        if self.changes.len() > MOST_CHANGES
            && let Some(oldest) = self.changes.pop_front()
        {
            oldest.apply(&mut self.first);
            self.head.from = oldest.at;
        }
        true
    }

    /// Returns the state of the cluster at the given time.
    #[must_use]
    pub fn situation(&self, at: Time) -> Situation {
        let source = self.source();
        let past = || self.changes.iter().take_while(|change| change.at <= at);
        let replayed = (at < self.head.to).then(|| {
            let mut objects = self.first.clone();
            past().for_each(|change| change.apply(&mut objects));
            objects
        });
        let removed = past().filter(|change| change.change == Verb::Deleted && at - change.at < REMEMBERED);
        let listed: Vec<Kind> = self.source().allowed().map(|kind| Kind::named(kind.plural)).collect();
        let objects = replayed.as_ref().unwrap_or(&self.last).values().map(|object| &object.facts);
        let ours = objects.filter(|facts| {
            self.source().namespace.as_ref().is_none_or(|namespace| facts.concerns(namespace))
        });
        let mut seen = Situation::of(
            ours,
            removed.map(|change| (change.at / 1000, &change.object.facts)),
            &listed,
            at / 1000,
        );
        (seen.context, seen.kubeconfig) =
            (source.chosen.then(|| source.context.clone()), source.kubeconfig.clone());
        seen.scope.clone_from(&self.source().namespace);
        seen
    }

    /// Returns the state of the cluster at the end of the recording.
    #[must_use]
    pub fn latest(&self) -> Situation {
        self.situation(self.head.to)
    }

    /// Serializes the recording as JSON Lines, with one line per change.
    #[must_use]
    pub fn save(&self) -> String {
        let mut text = serde_json::json!(self.head).to_string() + "\n";
        let first = self.first.values().map(|object| (self.head.from, Verb::Applied, object));
        for (at, verb, object) in
            first.chain(self.changes.iter().map(|one| (one.at, one.change, &one.object)))
        {
            let _ = writeln!(text, r#"{{"at":{at},"change":"{verb:?}","object":{}}}"#, object.json);
        }
        text
    }

    /// Returns whether `text` starts like the output of [`Recording::save`].
    #[must_use]
    pub fn begins(text: &str) -> bool {
        text.lines().next().is_some_and(|line| line.contains("\"tsunagu-recording/"))
    }

    /// Parses the output of [`Recording::save`].
    ///
    /// # Errors
    /// If a line is invalid. The error includes the line number.
    pub fn open(text: &str) -> Result<Recording> {
        ensure!(Recording::begins(text), "line 1: not a recording saved by `tsunagu watch` ({FORMAT})");
        let mut lines = text.lines();
        let mut head: Head = serde_json::from_str(lines.next().unwrap_or_default()).context("line 1")?;
        ensure!(head.format == FORMAT, "line 1: expected format {FORMAT}, found {}", head.format);
        let times = head.from..=head.to;
        let sound = head.from >= 0 && !times.is_empty() && head.to < 1 << 47;
        ensure!(
            sound && head.transitions.iter().all(|one| (0..=head.to).contains(&one.at)),
            "line 1: invalid timestamps"
        );
        // Whoever opens the file may have a different current context.
        head.source.chosen = true;
        let mut recording = Recording::new(head.source.clone(), head.from, Vec::new());
        for (number, line) in (2..).zip(lines).filter(|(_, line)| !line.is_empty()) {
            let Change { at, change, object } =
                serde_json::from_str::<Change<Value>>(line).with_context(|| format!("line {number}"))?;
            ensure!(times.contains(&at), "line {number}: timestamp is outside the recorded period");
            if let Some(object) = Object::new(object) {
                recording.push(at, change, object.into());
            }
        }
        Ok(Recording { head: Head { from: recording.head.from, ..head }, ..recording })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use tsunagu_words::Lang;

    fn pod(name: &str, version: usize) -> Object {
        let container = json!({"env": [{"name": "PASSWORD", "value": "hunter2"}], "args": ["hunter2"]});
        let metadata = json!({"name": name, "labels": {"v": version}, "annotations": {"note": "hunter2"}});
        let spec = json!({"containers": [container], "template": {"spec": {"containers": [container]}}});
        Object::new(
            json!({"kind": "Pod", "metadata": metadata, "spec": spec, "status": {"phase": "Pending"}}),
        )
        .expect("valid pod")
    }

    fn waiting(recording: &Recording, at: Time) -> Vec<String> {
        tsunagu_diagnose::answer(&recording.situation(at), Lang::En)
            .answers
            .into_iter()
            .map(|one| one.object)
            .collect()
    }

    #[test]
    fn each_moment_comes_back_from_a_file_that_holds_no_secret() {
        let mut recording = Recording::new(Source::default(), 10, vec![pod("a", 0)]);
        assert!(!recording.update(15, Update::Applied(pod("a", 0))));
        recording.update(20, Update::Applied(pod("b", 0)));
        recording.update(30, Update::Deleted(pod("a", 0)));
        recording.update(40, Update::Listed(vec![pod("c", 0)]));
        let text = recording.save();
        assert!(!text.contains("hunter2"), "{text}");
        for one in [recording, Recording::open(&text).expect("a saved recording parses")] {
            assert_eq!(
                [19, 20, 39, 40].map(|at| waiting(&one, at).join(" ")),
                ["pod/a", "pod/a pod/b", "pod/b", "pod/c"]
            );
        }
        let cut = Recording::open(&text[..text.len() - 9]).expect_err("the file is truncated");
        assert_eq!(cut.to_string(), "line 6");
    }

    #[test]
    fn credentials_in_messages_and_volume_handles_are_not_saved() {
        let error = "MountVolume.SetUp failed for volume \"v\" : mount -o user=bob,password=hunter2";
        let objects = [
            json!({"kind": "Event", "metadata": {"name": "e"}, "message": error}),
            json!({"kind": "VolumeAttachment", "metadata": {"name": "a"}, "status": {"attachError": {"message": error}}}),
            json!({"kind": "PersistentVolume", "metadata": {"name": "v"}, "spec": {"csi": {"volumeHandle": "smb://bob:hunter2@files"}}}),
        ];
        let text =
            Recording::new(Source::default(), 0, objects.into_iter().filter_map(Object::new).collect())
                .save();
        assert!(!text.contains("hunter2") && text.matches("[REDACTED]").count() == 3, "{text}");
    }

    #[test]
    fn the_oldest_changes_become_the_beginning() {
        let mut recording = Recording::new(Source::default(), 0, Vec::new());
        recording.update(1, Update::Applied(pod("old", 0)));
        let versions = [0, 1].map(|version| Arc::new(pod("busy", version)));
        (0..MOST_CHANGES)
            .for_each(|at| _ = recording.push(at as Time + 2, Verb::Applied, versions[at % 2].clone()));
        assert_eq!((recording.changes.len(), recording.span().0), (MOST_CHANGES, 1));
        assert_eq!(waiting(&recording, 1), ["pod/old"]);
    }
}
