//! Searches the disks of a cluster for the files that matter.
//!
//! A challenge names its data without directories, because a solution may move it anywhere.

use crate::cluster::Cluster;
use crate::placement::WORKSTATION;
use std::cmp::Reverse;
use tsunagu_databases::has_rows;
use tsunagu_shell::{Data, Inode};

/// Returns the name and the contents of the file that best represents a directory tree: the largest
/// table of a database, or else the largest file.
#[must_use]
pub fn main_file(root: &Inode) -> Option<(String, &Data)> {
    main_files(root).next()
}

/// Returns the contents of the files with this name on all volumes, snapshots, nodes and
/// containers.
pub(crate) fn originals<'a>(cluster: &'a Cluster, name: &str) -> Vec<&'a Data> {
    let disks = cluster.runtime.disks.iter();
    disks
        .filter(|(disk_name, _)| ***disk_name != *WORKSTATION)
        .flat_map(|(_, disk)| files_named(disk.get("/"), name))
        .collect()
}

/// Returns a path without its directories.
pub(crate) fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Returns the contents of the files with this name below a directory, unless they are empty.
pub(super) fn files_named<'a>(root: Option<&'a Inode>, name: &str) -> Vec<&'a Data> {
    let files = root.map(Inode::files).unwrap_or_default().into_iter();
    files
        .filter(|(path, file)| file_name(path) == name && !file.is_empty())
        .map(|(_, file)| file)
        .collect()
}

/// Returns the files below a directory with their names, largest first. If some of them are database
/// tables, only tables are returned, because they best represent the directory.
pub(crate) fn main_files(root: &Inode) -> impl Iterator<Item = (String, &Data)> {
    let mut files = root.files();
    if files.iter().any(|(_, file)| has_rows(file)) {
        files.retain(|(_, file)| has_rows(file));
    }
    files.sort_by_key(|(_, file)| Reverse(file.len()));
    files
        .into_iter()
        .map(|(path, file)| (file_name(&path).into(), file))
}

/// Returns whether `text` contains the entire contents of `file`.
pub(super) fn is_in(file: &Data, text: &str) -> bool {
    file.len() <= text.len() as u64 && file.text().is_ok_and(|contents| text.contains(&contents))
}
