//! Decides whether a solved challenge may say that no data was lost.
//!
//! That is a stronger claim than the absence of a [`Progress::loss`](crate::Progress::loss), which
//! covers only the files that the goal needs, as they were at the end of the setup.

use super::Session;
use crate::PodFile;
use crate::challenge::copies::Copies;
use crate::challenge::data::file_name;
use crate::challenge::loss::{directory_nodes, file_without_copy};
use crate::cluster::Cluster;
use std::collections::BTreeMap;
use tsunagu_databases::{has_rows, without_server_files};
use tsunagu_shell::{Data, Inode};

impl Session {
    /// Returns whether everything that the setup, the reader or a pod has written still exists. This
    /// reads the whole history, so it is not part of the session's [`progress`](Session::progress).
    #[must_use]
    pub fn is_data_intact(&self) -> bool {
        let now = &self.terminal.cluster;
        let copies = Copies::in_cluster(now);
        // Most files are the same in many states, and are looked up only once.
        let mut found: BTreeMap<String, Vec<&Data>> = BTreeMap::new();
        for (name, file) in self.past_clusters().flat_map(written_files) {
            if found
                .get(&name)
                .is_some_and(|it| it.iter().rev().any(|it| *it == file))
            {
                continue;
            }
            if !(copies.has(&name, file) || (has_rows(file) && copies.has_all_rows(&name, file))) {
                return false;
            }
            found.entry(name).or_default().push(file);
        }

        // An empty file counts only if its volume was destroyed, since programs use such files as
        // signals to each other.
        let destroyed = now
            .world()
            .volumes()
            .filter(|(id, _)| now.is_destroyed(*id));
        destroyed
            .filter_map(|(id, _)| now.contents(id))
            .all(|root| file_without_copy(root, now).is_none())
    }

    /// Returns the cluster after each step of the setup, around each change, and now.
    fn past_clusters(&self) -> impl Iterator<Item = &Cluster> {
        let changes = self.entries().iter().filter(|entry| entry.is_change);
        let terminals = changes.flat_map(|entry| [&entry.before, &entry.after]);
        let later = terminals.chain([&self.terminal]).map(|it| &it.cluster);
        self.setup_states.iter().chain(later)
    }
}

/// Returns the names and the contents of the files on PVs, in snapshots and in pods, unless they
/// are empty.
fn written_files(cluster: &Cluster) -> impl Iterator<Item = (String, &Data)> {
    let volumes = cluster.world().volumes().flat_map(move |(id, _)| {
        directory_nodes(cluster, id).filter_map(move |node| cluster.contents_on(id, node))
    });
    let snapshots = cluster.snapshots().filter_map(|snapshot| snapshot.contents);
    let pod_files = cluster.all_pod_files().filter(PodFile::is_written);
    volumes
        .chain(snapshots)
        .map(Inode::files)
        .chain([pod_files.map(|file| (file.path, file.data)).collect()])
        .flat_map(without_server_files)
        .filter(|(_, file)| !file.is_empty())
        .map(|(path, file)| (file_name(&path).into(), file))
}
