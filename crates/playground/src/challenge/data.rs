//! Finds out whether the data of a challenge still exists anywhere.

use crate::cluster::Cluster;
use crate::limits;
use crate::placement::WORKSTATION;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use tsunagu_databases::{has_rows, last_rows};
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{Damage, Volume, VolumeId, VolumePhase};
use tsunagu_shell::{Data, Inode, decompressed};

/// Returns the contents of the files with this name below a directory, unless they are empty.
fn named<'a>(root: Option<&'a Inode>, name: &str) -> Vec<&'a Data> {
    let files = root.map(Inode::files).unwrap_or_default().into_iter();
    files
        .filter(|(path, data)| path.rsplit('/').next() == Some(name) && !data.is_empty())
        .map(|(_, data)| data)
        .collect()
}

/// Returns the contents of the files with this name on all volumes, snapshots, nodes and containers.
pub(crate) fn originals<'a>(cluster: &'a Cluster, name: &str) -> Vec<&'a Data> {
    let disks = cluster.runtime.disks.iter();
    disks
        .filter(|(disk, _)| ***disk != *WORKSTATION)
        .flat_map(|(_, disk)| named(disk.get("/"), name))
        .collect()
}

/// Describes how the files with these names in `start` were destroyed, unless each has a copy `now`.
/// A copy does not help while a corrupt original is still bound.
pub(super) fn loss(start: &Cluster, now: &Cluster, names: &[String]) -> Option<Text> {
    let mut losses = Vec::new();
    for name in names {
        for original in originals(start, name) {
            let mut volumes = now.world().volumes();
            let volume =
                volumes.find(|(id, _)| named(start.contents(*id), name).contains(&original));
            let uses_corrupt_copy = volume
                .is_some_and(|(_, it)| it.damage().is_some() && it.phase == VolumePhase::Bound);
            let survives = || has_copy(now, original) || is_updated_table(now, name, original);
            if uses_corrupt_copy || !survives() {
                losses.push(describe(now, name, original, volume));
            }
        }
    }
    losses.dedup();
    losses.into_iter().reduce(|all, next| all.and(&next))
}

/// Describes the first file that the cluster has lost since `before`, together with its PV or its
/// snapshot. What a command in a container deletes is meant to go, and does not count.
pub(crate) fn storage_loss(before: &Cluster, now: &Cluster) -> Option<Text> {
    let mut volumes = now.world().volumes();
    volumes
        .find_map(|(id, volume)| volume_loss(before, now, id, volume))
        .or_else(|| snapshot_loss(before, now))
}

/// Describes a file of a PV that has become corrupt, or has been destroyed or emptied.
fn volume_loss(before: &Cluster, now: &Cluster, id: VolumeId, volume: &Volume) -> Option<Text> {
    let earlier_damage = before.world().volume(id).and_then(Volume::damage);
    if earlier_damage.is_some() || before.is_destroyed(id) {
        return None;
    }
    let (name, file) = if volume.damage().is_some() {
        main_file(now.contents(id)?)?
    } else if now.is_destroyed(id) {
        file_without_copy(now.contents(id)?, now)?
    } else if was_emptied_by_cluster(before, now, id) {
        file_without_copy(before.contents(id)?, now)?
    } else {
        return None;
    };
    Some(describe(now, &name, file, Some((id, volume))))
}

/// Returns whether a kubelet or the recycler has deleted all files of a PV. They do so only after a
/// request to the API server, which sets them apart from the reader's own `rm`.
fn was_emptied_by_cluster(before: &Cluster, now: &Cluster, id: VolumeId) -> bool {
    now.has_requests_since(before)
        && now.contents(id) != before.contents(id)
        && now.contents(id).and_then(main_file).is_none()
}

/// Describes a file whose last copy was in a snapshot that has been deleted.
fn snapshot_loss(before: &Cluster, now: &Cluster) -> Option<Text> {
    let (name, file) = before
        .snapshots()
        .filter(|old| now.snapshots().all(|new| new.contents != old.contents))
        .find_map(|deleted| file_without_copy(deleted.contents?, now))?;
    Some(describe(now, &name, file, None))
}

/// Returns the first of the [`valuable_files`] below a directory of which a cluster has no copy.
fn file_without_copy<'a>(root: &'a Inode, cluster: &Cluster) -> Option<(String, &'a Data)> {
    let mut files = valuable_files(root).into_iter();
    files.find(|(_, file)| !has_copy(cluster, file))
}

/// Returns the largest files below a directory, with their names. If there are tables, the other
/// files belong to their server, and are left out.
fn valuable_files(root: &Inode) -> Vec<(String, &Data)> {
    let mut files = root.files();
    let has_tables = files.iter().any(|(_, file)| has_rows(file));
    files.retain(|(_, file)| has_rows(file) || !has_tables);
    files.sort_by_key(|(_, file)| Reverse(file.len()));
    let named = files
        .into_iter()
        .filter_map(|(path, file)| Some((path.rsplit('/').next()?.into(), file)));
    named.take(limits::LOST_FILES).collect()
}

/// Returns the file that stands for all below a directory, with its name: the largest table of a
/// database, or else the largest file.
#[must_use]
pub fn main_file(root: &Inode) -> Option<(String, &Data)> {
    valuable_files(root).into_iter().next()
}

/// Returns whether `original` is a table that has only been updated: one with its name has as many
/// rows, and some of them are the same.
fn is_updated_table(cluster: &Cluster, name: &str, original: &Data) -> bool {
    let rows = |table| BTreeSet::from_iter(last_rows(table, usize::MAX).unwrap_or_default());
    let old = rows(original);
    let disks = cluster.runtime.intact_disks(cluster.world());
    let tables = disks.flat_map(|disk| named(disk.get("/"), name));
    (tables.map(rows)).any(|new| new.len() >= old.len() && !new.is_disjoint(&old))
}

/// Returns whether a file on a disk that is not corrupt starts with these bytes, or has them inside
/// as a tar archive does.
pub(crate) fn has_copy(cluster: &Cluster, original: &Data) -> bool {
    /// Fewer bytes than this can be inside another file by chance.
    const DISTINCTIVE: u64 = 16;
    let disks = cluster.runtime.intact_disks(cluster.world());
    let files = Vec::from_iter(disks.flat_map(|it| it.get("/")).flat_map(Inode::files));
    let mut texts = files.iter().filter_map(|(_, it)| unpacked(it));
    files.iter().any(|(_, it)| starts_with(it, original))
        || original.len() >= DISTINCTIVE && texts.any(|it| is_in(original, &it))
}

fn starts_with(file: &Data, original: &Data) -> bool {
    let start = file.slice(0, original.len());
    // A file that is too large to read is equal only to an exact copy.
    start == *original
        || start.len() == original.len()
            && matches!((start.bytes(), original.bytes()), (Ok(a), Ok(b)) if a == b)
}

/// Returns whether a text has the whole of a file.
pub(super) fn is_in(file: &Data, text: &str) -> bool {
    file.len() <= text.len() as u64 && file.text().is_ok_and(|it| text.contains(&it))
}

/// Returns the start of a file, without the compression of `tar -z`.
fn unpacked(file: &Data) -> Option<String> {
    let start = file.slice(0, limits::TEXT_BYTES as u64);
    decompressed(start).ok()?.text().ok()
}

fn describe(now: &Cluster, name: &str, file: &Data, volume: Option<(VolumeId, &Volume)>) -> Text {
    let Text { ja, en } = if has_rows(file) {
        localized!("テーブル {name}", "the table {name}")
    } else {
        localized!("{name}", "{name}")
    };
    let Some((id, volume)) = volume else {
        return localized!(
            "{ja} の唯一のコピーが失われた。",
            "The only copy of {en} is gone."
        );
    };
    let volume_name = &volume.spec.name;
    match volume.damage() {
        _ if now.is_destroyed(id) => localized!(
            "PV {volume_name} のディスクが、{ja} ごと削除された。",
            "The disk of PV {volume_name} was deleted, and {en} with it."
        ),
        Some(Damage::DetachedWhileMounted) => localized!(
            "Pod の書き込み中に PV {volume_name} がデタッチされたため、{ja} は壊れているおそれがある。",
            "PV {volume_name} was detached while a pod was writing to it, so {en} may be corrupt."
        ),
        Some(Damage::ConcurrentWriters) => localized!(
            "2 つの Pod が PV {volume_name} に同時に書き込んだため、{ja} は壊れているおそれがある。",
            "Two pods wrote to PV {volume_name} at once, so {en} may be corrupt."
        ),
        None => localized!(
            "PV {volume_name} で、{ja} が削除されたか、上書きされた。",
            "On PV {volume_name}, {en} was deleted or overwritten."
        ),
    }
}
