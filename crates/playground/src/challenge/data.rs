//! Finds out whether the data of a challenge still exists anywhere.

use crate::cluster::Cluster;
use crate::limits;
use crate::placement::WORKSTATION;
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
            if uses_corrupt_copy || !has_copy(now, original) {
                losses.push(describe(now, name, volume));
            }
        }
    }
    losses.dedup();
    losses.into_iter().reduce(|all, next| all.and(&next))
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

fn describe(now: &Cluster, file: &str, volume: Option<(VolumeId, &Volume)>) -> Text {
    let Some((id, volume)) = volume else {
        return localized!(
            "{file} の唯一のコピーが失われた。",
            "The only copy of {file} is gone."
        );
    };
    let name = &volume.spec.name;
    match volume.damage() {
        _ if now.is_destroyed(id) => localized!(
            "PV {name} のディスクが {file} ごと削除された。",
            "The disk of PV {name} was deleted, and {file} with it."
        ),
        Some(Damage::DetachedWhileMounted) => localized!(
            "Pod の書き込み中に PV {name} がデタッチされたため、{file} は壊れているおそれがある。",
            "PV {name} was detached while a pod was writing to it, so {file} may be corrupt."
        ),
        Some(Damage::ConcurrentWriters) => localized!(
            "2 つの Pod が PV {name} に同時に書き込んだため、{file} は壊れているおそれがある。",
            "Two pods wrote to PV {name} at once, so {file} may be corrupt."
        ),
        None => localized!(
            "PV {name} の {file} が削除されたか、上書きされた。",
            "{file} on PV {name} was deleted or overwritten."
        ),
    }
}
