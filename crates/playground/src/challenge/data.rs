//! Searches the disks of a cluster for the files that matter, and for copies of them.
//!
//! A challenge names its data without directories, because a solution may move it anywhere.

use crate::cluster::Cluster;
use crate::limits;
use crate::placement::WORKSTATION;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use tsunagu_databases::{has_rows, last_rows};
use tsunagu_shell::{Data, Inode, decompressed};

/// A file with fewer bytes than this can be inside another one by chance.
const DISTINCTIVE_BYTES: u64 = 16;

/// Returns the name and the contents of the file that best represents a directory tree: the largest
/// table of a database, or else the largest file.
#[must_use]
pub fn main_file(root: &Inode) -> Option<(String, &Data)> {
    valuable_files(root).into_iter().next()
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

/// Returns whether any disk that is not corrupt has a copy of `original`: a file that starts with
/// its bytes, or that contains them as a tar archive does.
pub(crate) fn has_copy(cluster: &Cluster, original: &Data) -> bool {
    let disks = cluster.runtime.intact_disks(cluster.world());
    let roots = disks.flat_map(|disk| disk.get("/"));
    let files: Vec<_> = roots.flat_map(Inode::files).collect();
    if files.iter().any(|(_, file)| starts_with(file, original)) {
        return true;
    }

    let mut texts = files.iter().filter_map(|(_, file)| unpacked(file));
    original.len() >= DISTINCTIVE_BYTES && texts.any(|text| is_in(original, &text))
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

/// Returns the largest files below a directory, with their names. If some of the files are database
/// tables, only tables are returned, because the other files are the server's internals.
pub(crate) fn valuable_files(root: &Inode) -> Vec<(String, &Data)> {
    let mut files = root.files();
    if files.iter().any(|(_, file)| has_rows(file)) {
        files.retain(|(_, file)| has_rows(file));
    }
    files.sort_by_key(|(_, file)| Reverse(file.len()));
    files
        .into_iter()
        .take(limits::LOST_FILES)
        .map(|(path, file)| (file_name(&path).into(), file))
        .collect()
}

/// Returns whether `original` is a database table that still exists in an updated form: a table
/// with this name has at least as many rows, and shares a row with `original`.
pub(super) fn is_updated_table(cluster: &Cluster, name: &str, original: &Data) -> bool {
    let old_rows = rows(original);
    let disks = cluster.runtime.intact_disks(cluster.world());
    disks
        .flat_map(|disk| files_named(disk.get("/"), name))
        .map(rows)
        .any(|new_rows| new_rows.len() >= old_rows.len() && !new_rows.is_disjoint(&old_rows))
}

/// Returns whether `text` contains the entire contents of `file`.
pub(super) fn is_in(file: &Data, text: &str) -> bool {
    file.len() <= text.len() as u64 && file.text().is_ok_and(|contents| text.contains(&contents))
}

/// Returns the distinct rows of a table. Any other file has none.
fn rows(table: &Data) -> BTreeSet<String> {
    last_rows(table, usize::MAX).into_iter().flatten().collect()
}

fn starts_with(file: &Data, original: &Data) -> bool {
    let start = file.slice(0, original.len());
    // A file that is too large to read is equal only to an exact copy.
    if start == *original {
        return true;
    }
    start.len() == original.len()
        && matches!((start.bytes(), original.bytes()), (Ok(own), Ok(wanted)) if own == wanted)
}

/// Returns the start of a file, without the compression of `tar -z`.
fn unpacked(file: &Data) -> Option<String> {
    let start = file.slice(0, limits::TEXT_BYTES as u64);
    decompressed(start).ok()?.text().ok()
}
