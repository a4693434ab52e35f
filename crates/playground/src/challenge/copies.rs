//! Decides whether a file survives somewhere in a cluster.
//!
//! Nothing records where a file came from, so a copy is recognized by its name and its contents.

use super::data::{file_name, is_in};
use crate::cluster::Cluster;
use crate::limits;
use crate::placement::WORKSTATION;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use tsunagu_databases::last_rows;
use tsunagu_shell::{Data, decompressed};

/// A file with fewer bytes than this can be inside another one by chance.
const DISTINCTIVE_BYTES: u64 = 16;
/// The text that is in every header of a tar archive.
const TAR_MAGIC: &str = "ustar\0";

/// The files on all disks that are not corrupt.
pub(crate) struct Copies<'a>(Vec<Candidate<'a>>);

/// A file that may be a copy of another.
struct Candidate<'a> {
    path: String,
    data: &'a Data,
    /// Whether it is on the reader's own machine, where backups go.
    is_on_workstation: bool,
    text: OnceCell<Option<String>>,
}

impl<'a> Copies<'a> {
    pub(crate) fn in_cluster(cluster: &'a Cluster) -> Copies<'a> {
        let workstation = cluster.runtime.disks.get(WORKSTATION);
        let mut candidates = Vec::new();
        for disk in cluster.runtime.intact_disks(cluster.world()) {
            let is_on_workstation = workstation.is_some_and(|it| std::ptr::eq(it, disk));
            let files = disk.get("/").into_iter().flat_map(|root| root.files());
            candidates.extend(files.map(|(path, data)| Candidate {
                path,
                data,
                is_on_workstation,
                text: OnceCell::new(),
            }));
        }
        Copies(candidates)
    }

    /// Returns whether there is a copy of the file with this name and these contents. An unrelated
    /// file in the cluster that happens to have the same text in it is not a copy.
    pub(crate) fn has(&self, name: &str, original: &Data) -> bool {
        self.0.iter().any(|file| file.is_copy(name, original))
            || self.0.iter().any(|file| file.is_backup(name, original))
    }

    /// Returns the first of these names and contents that has no copy. Short files are often equal,
    /// such as two counters, so each needs a copy of its own, unless `cp` made one from the other.
    pub(super) fn first_missing<'n, 'd>(
        mut self,
        mut files: impl Iterator<Item = (&'n str, &'d Data)>,
    ) -> Option<(&'n str, &'d Data)> {
        let mut matched: Vec<&Data> = Vec::new();
        files.find(|&(name, original)| {
            if (1..DISTINCTIVE_BYTES).contains(&original.len()) {
                if matched.iter().any(|it| it.shares_memory_with(original)) {
                    return false;
                }
                if let Some(index) = self.0.iter().position(|it| it.is_copy(name, original)) {
                    self.0.swap_remove(index);
                    matched.push(original);
                    return false;
                }
            }
            !self.has(name, original)
        })
    }

    /// Returns whether any file has the contents of `original` somewhere in it. That is enough for
    /// the data of a challenge, where a false loss would deny a solution that the checks accept.
    pub(super) fn has_contents(&self, original: &Data) -> bool {
        let has_them = |file: &Candidate<'_>| {
            starts_with(file.data, original) || file.text().is_some_and(|it| is_in(original, it))
        };
        self.0.iter().any(|file| file.data == original)
            || (original.len() >= DISTINCTIVE_BYTES && self.0.iter().any(has_them))
    }

    /// Returns whether `original` is a database table that still exists in an updated form: a table
    /// with this name has at least as many rows, and shares a row with `original`.
    pub(super) fn has_updated_table(&self, name: &str, original: &Data) -> bool {
        let old = rows(original);
        self.tables(name)
            .any(|new| new.len() >= old.len() && !new.is_disjoint(&old))
    }

    /// Returns whether a table with this name has every row of the table `original`.
    pub(crate) fn has_all_rows(&self, name: &str, original: &Data) -> bool {
        let old = rows(original);
        self.tables(name).any(|new| new.is_superset(&old))
    }

    /// Returns the rows of each file with this name.
    fn tables(&self, name: &str) -> impl Iterator<Item = BTreeSet<String>> {
        let named = self.0.iter().filter(move |file| file.is_named(name));
        named.map(|file| rows(file.data))
    }
}

impl Candidate<'_> {
    fn is_named(&self, name: &str) -> bool {
        file_name(&self.path) == name
    }

    /// Returns whether it is the same file, which may have been either renamed or appended to. An
    /// empty file has only its name to be recognized by. A short one can equal another by chance, so
    /// a renamed copy must be the reader's or have been made by `cp`, and a longer copy must continue
    /// on a new line.
    fn is_copy(&self, name: &str, original: &Data) -> bool {
        let has_same_size = self.data.len() == original.len();
        if original.is_empty() {
            return has_same_size && self.is_named(name);
        }
        let is_distinctive = original.len() >= DISTINCTIVE_BYTES;
        let is_related = if has_same_size {
            is_distinctive
                || self.is_named(name)
                || self.is_on_workstation
                || self.data.shares_memory_with(original)
        } else {
            self.is_named(name)
                && (is_distinctive || original.text().is_ok_and(|it| it.ends_with('\n')))
        };
        is_related && starts_with(self.data, original)
    }

    /// Returns whether it is a tar archive or a file of the reader's that has `original` in it.
    fn is_backup(&self, name: &str, original: &Data) -> bool {
        let Some(text) = self.text() else {
            return false;
        };
        let is_archive = text.contains(TAR_MAGIC);
        let is_related = if original.len() >= DISTINCTIVE_BYTES {
            is_archive || self.is_on_workstation
        } else {
            is_archive && text.contains(&format!("{name}\0"))
        };
        is_related && is_in(original, text)
    }

    /// Returns its start, without the compression of `tar -z`.
    fn text(&self) -> Option<&str> {
        let unpack = || {
            let start = self.data.slice(0, limits::TEXT_BYTES as u64);
            decompressed(start).ok()?.text().ok()
        };
        self.text.get_or_init(unpack).as_deref()
    }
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
