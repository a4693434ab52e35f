//! Describes which data has been lost, and how. In a challenge, this covers the files listed in its
//! `data`. In free play, it covers any file whose PV or snapshot has been destroyed.

use super::copies::Copies;
use super::data::{file_name, files_named, main_file, originals};
use crate::cluster::Cluster;
use crate::limits;
use std::cmp::Reverse;
use tsunagu_databases::{has_rows, without_server_files};
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{Damage, Volume, VolumeId, VolumePhase};
use tsunagu_model::names::NodeId;
use tsunagu_shell::{Data, Inode};

/// Describes how the files that had these names in `start` were destroyed. Returns `None` if each
/// of them still has a copy in `now`.
pub(super) fn data_loss(start: &Cluster, now: &Cluster, names: &[String]) -> Option<Text> {
    let mut losses = Vec::new();
    for name in names {
        for original in originals(start, name) {
            losses.extend(file_loss(start, now, name, original));
        }
    }
    losses.dedup();
    losses.into_iter().reduce(|all, next| all.and(&next))
}

/// Describes the first file that the cluster has lost since `before`, together with its PV or its
/// snapshot. A file that a command in a container deletes does not count, since that is deliberate.
pub(crate) fn storage_loss(before: &Cluster, now: &Cluster) -> Option<Text> {
    let mut volumes = now.world().volumes();
    volumes
        .find_map(|(id, volume)| volume_loss(before, now, id, volume))
        .or_else(|| snapshot_loss(before, now))
}

/// Describes how one file of `start` was destroyed, unless it survives somewhere.
fn file_loss(start: &Cluster, now: &Cluster, name: &str, original: &Data) -> Option<Text> {
    let mut directories = now
        .world()
        .volumes()
        .flat_map(|(id, volume)| directory_nodes(start, id).map(move |node| (id, volume, node)));
    let home = directories
        .find(|(id, _, node)| files_named(start.contents_on(*id, *node), name).contains(&original));

    // A copy does not help while the corrupt original is still bound.
    let uses_corrupt_original = home.is_some_and(|(_, volume, _)| {
        volume.damage().is_some() && volume.phase == VolumePhase::Bound
    });
    let copies = Copies::in_cluster(now);
    let survives = copies.has(name, original)
        || copies.has_contents(original)
        || copies.has_updated_table(name, original);
    if survives && !uses_corrupt_original {
        return None;
    }
    // A directory that has gone with its node's disk was neither deleted nor overwritten.
    let home =
        home.filter(|(id, _, node)| now.is_destroyed(*id) || now.contents_on(*id, *node).is_some());
    Some(describe(
        now,
        name,
        original,
        home.map(|(id, volume, _)| (id, volume)),
    ))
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
    } else {
        return directory_loss(before, now, id, volume);
    };
    Some(describe(now, &name, file, Some((id, volume))))
}

/// Describes a file of a PV's directory that a kubelet or the recycler has emptied, or that has gone
/// with the disk of its node. Those follow a request to the API server or to `sim`, which sets them
/// apart from the reader's own `rm`.
fn directory_loss(before: &Cluster, now: &Cluster, id: VolumeId, volume: &Volume) -> Option<Text> {
    if !now.activity.has_requests_since(&before.activity) {
        return None;
    }
    directory_nodes(before, id).find_map(|node| {
        let (old, new) = (before.contents_on(id, node)?, now.contents_on(id, node));
        if new == Some(old) || new.and_then(main_file).is_some() {
            return None;
        }
        let (name, file) = file_without_copy(old, now)?;
        Some(describe(now, &name, file, new.map(|_| (id, volume))))
    })
}

/// Returns the arguments of [`Cluster::contents_on`] that lead to all files of a PV. A host path is
/// a separate directory on each node.
pub(crate) fn directory_nodes(
    cluster: &Cluster,
    id: VolumeId,
) -> impl Iterator<Item = Option<NodeId>> {
    cluster.host_nodes(id).into_iter().map(Some).chain([None])
}

/// Describes a file whose last copy was in a snapshot that has been deleted.
fn snapshot_loss(before: &Cluster, now: &Cluster) -> Option<Text> {
    let (name, file) = before
        .snapshots()
        .filter(|old| now.snapshots().all(|new| new.contents != old.contents))
        .find_map(|deleted| file_without_copy(deleted.contents?, now))?;
    Some(describe(now, &name, file, None))
}

/// Returns a file below a directory of which a cluster has no copy: a table, or else the largest.
pub(crate) fn file_without_copy<'a>(
    root: &'a Inode,
    cluster: &Cluster,
) -> Option<(String, &'a Data)> {
    // A raw device is a file from the start, even if nobody has written to it.
    let is_raw = root.entries().any(|(_, inode)| inode.is_block_device());
    let mut files = without_server_files(root.files());
    files.retain(|(_, file)| !(is_raw && file.is_empty()));
    files.sort_by_cached_key(|(_, file)| Reverse((has_rows(file), file.len())));
    files.truncate(limits::COMPARED_FILES);
    let named = files.iter().map(|(path, file)| (file_name(path), *file));
    let (name, file) = Copies::in_cluster(cluster).first_missing(named)?;
    Some((name.into(), file))
}

/// Says that a file is lost, and what has happened to its PV if it was on one.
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
