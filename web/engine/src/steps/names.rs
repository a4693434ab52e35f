//! Gives the pods of one sequence of steps names that tell them apart.
//!
//! A StatefulSet's new pod has the name of the old one, and the pods of a Deployment differ only in
//! a random suffix, which captions leave out. With one name for both, the steps of two pods would
//! read as the steps of one pod in an impossible order.

use crate::text::Text;
use std::collections::BTreeMap;
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{PodId, World};

/// What is added to a pod's name to tell it apart from other pods with that name: "old" or "new", a
/// number, or both.
#[derive(Clone, Copy, Default)]
pub(crate) struct Qualifier {
    /// Whether the pod is being replaced, or replaces another.
    age: Option<Age>,
    /// Its number, from 1, among the pods that have the same name and age.
    number: Option<usize>,
}

#[derive(Clone, Copy, PartialEq)]
enum Age {
    Old,
    New,
}

/// The qualifiers of the pods in a sequence. A pod without an entry needs none.
pub(crate) type Qualifiers = BTreeMap<PodId, Qualifier>;

impl Qualifier {
    /// Returns a name such as `old web` or `web #2`.
    pub(super) fn apply(self, name: &str, lang: Lang) -> String {
        match self.age(lang) {
            Some(age) => format!("{age} {}", self.numbered(name)),
            None => self.numbered(name),
        }
    }

    /// Returns "old" for a pod that is being replaced, "new" for its replacement, or else `None`.
    pub(crate) fn age(self, lang: Lang) -> Option<&'static str> {
        Some(match self.age? {
            Age::Old => Text::Old.text(lang),
            Age::New => Text::New.text(lang),
        })
    }

    /// Returns the name with its number, if it has one.
    pub(crate) fn numbered(self, name: &str) -> String {
        match self.number {
            Some(number) => format!("{name} #{number}"),
            None => name.into(),
        }
    }
}

/// Returns a qualifier for each of the pods that captions name. `names` has their names without the
/// random parts, and `end` is the state after the last step.
pub(super) fn qualifiers(names: &BTreeMap<PodId, String>, end: &World) -> Qualifiers {
    let is_deleted = |id: PodId| {
        end.pod(id)
            .is_some_and(|pod| pod.removed || pod.deletion_requested_at.is_some())
    };
    let namesakes = |id: PodId| {
        let pods = names.iter().filter(move |(_, name)| **name == names[&id]);
        pods.map(|(other, _)| *other)
    };
    let namespace = |id: PodId| end.pod(id).map(|pod| &pod.spec.namespace);
    // The IDs are in the order of creation.
    let replaces = |new: PodId, old: PodId| {
        new > old && is_deleted(old) && !is_deleted(new) && namespace(new) == namespace(old)
    };
    let age = |id: PodId| {
        if namesakes(id).any(|other| replaces(other, id)) {
            Some(Age::Old)
        } else {
            let has_predecessor = namesakes(id).any(|other| replaces(id, other));
            has_predecessor.then_some(Age::New)
        }
    };
    let qualifier = |id: PodId| {
        let peers = Vec::from_iter(namesakes(id).filter(|other| age(*other) == age(id)));
        let number = peers.iter().filter(|other| **other <= id).count();
        Qualifier {
            age: age(id),
            number: (peers.len() > 1).then_some(number),
        }
    };
    names.keys().map(|&id| (id, qualifier(id))).collect()
}
