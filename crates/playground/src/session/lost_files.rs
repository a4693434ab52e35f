//! Finds the files that pods had outside PVs and have lost, for the picture to show.

use super::Session;
use crate::challenge::copies::Copies;
use crate::challenge::data::file_name;
use crate::{PodFile, Terminal, limits};
use std::cell::LazyCell;
use std::collections::BTreeSet;

impl Session {
    /// Returns the files that pods had outside PVs and that have disappeared without a copy. It
    /// compares the current state with those around the last input, and with the state before the
    /// last change. While the challenge's data is lost, it also compares with the starting state.
    #[must_use]
    pub fn lost_files(&self) -> Vec<PodFile<'_>> {
        let now = &self.terminal.cluster;
        let key = |file: &PodFile<'_>| (file.pod, file.source, file.path.clone());
        // A file that still exists is not lost, and one that several states had is lost only once.
        let mut known: BTreeSet<_> = now.all_pod_files().map(|file| key(&file)).collect();
        let copies = LazyCell::new(|| Copies::in_cluster(now));
        self.states_to_search()
            .into_iter()
            .flat_map(|state| state.cluster.all_pod_files())
            .filter(|file| known.insert(key(file)))
            .take(limits::LOST_FILES)
            .filter(|file| !copies.has(file_name(&file.path), file.data))
            .collect()
    }

    /// Returns the states in which [`Session::lost_files`] looks, latest first.
    fn states_to_search(&self) -> Vec<&Terminal> {
        let mut states: Vec<&Terminal> = Vec::new();
        if let Some(last) = self.entries().last() {
            states.extend([&*last.after, &last.before]);
        }
        states.push(self.before_change());
        if self.progress().loss.is_some() && !self.challenge.is_free_play() {
            states.push(&self.start);
        }
        // Usually the last input is also the last change, and listing all files is slow.
        states.dedup_by(|state, previous| std::ptr::eq(*state, *previous));
        states
    }
}
