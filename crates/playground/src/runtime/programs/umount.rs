//! `umount`, for the mounts that [`mount`](super::mount) has made.
//!
//! Source: the experiments in `tests/vectors/mounts.jsonl`, whose messages are those of util-linux
//! and nfs-utils.
//!
//! Not modeled:
//! - Unmounting what the kubelet has mounted, or what a container only receives from its node.
//! - Any effect of `--force`.

use super::mount::{FAILURE, destination, fail};
use super::unsupported;
use crate::runtime::mounts::is_within;
use crate::runtime::{Host, Runtime};
use tsunagu_shell::{Call, Mount, NFS, Result, System};

/// The exit code of `umount.nfs4` for a mount that is in use.
const NFS_BUSY: u8 = 16;

pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    let options = call.options("fl force=f lazy=l")?;
    let [path] = &options.operands[..] else {
        return Err(unsupported(call));
    };
    if !host.has_sys_admin(call)? {
        return refuse(call, path, "must be superuser to unmount");
    }

    // A mount whose volume is gone cannot be looked at, but it can be unmounted.
    let files = host.files(call.environment);
    let exists = files.stat(path).is_ok();
    let target = files
        .resolve(path, true)
        .unwrap_or_else(|_| call.environment.absolute(path));
    let (_, visible) = host.storage(call.environment);
    let tree = match MountTree::at(&target, visible) {
        Some(tree) => tree,
        None if exists => return refuse(call, path, "not mounted"),
        None => return refuse(call, path, "no mount point specified"),
    };

    let (place, _) = destination(host, call.environment, &target);
    let is_busy = tree.is_busy(host.runtime, call);
    let table = match host.runtime.table(place) {
        Some(table) if tree.can_be_removed_from(table) => table,
        _ => return Err(unsupported(call)),
    };
    if is_busy && !options.has('l') {
        return match host.runtime.disks.get(&tree.root.disk) {
            Some(disk) if tree.root.format(disk) != NFS => refuse(call, path, "target is busy"),
            _ => fail(
                call,
                NFS_BUSY,
                &format!("umount.nfs4: {target}: device is busy"),
            ),
        };
    }

    table.retain(|mount| !tree.ids.contains(&mount.id));
    host.reload_mounts();
    Ok(())
}

fn refuse(call: &mut Call<'_>, path: &str, reason: &str) -> Result {
    fail(call, FAILURE, &format!("umount: {path}: {reason}."))
}

/// A mount, and those that have since been made inside it.
struct MountTree {
    root: Mount,
    /// The IDs of all of them, including the root.
    ids: Vec<u32>,
}

impl MountTree {
    /// Returns `None` unless `target` is a mount point that no later mount covers. The mounts are
    /// in the order in which they were made.
    fn at(target: &str, mounts: &[Mount]) -> Option<MountTree> {
        let index = mounts
            .iter()
            .rposition(|mount| is_within(target, &mount.target))?;
        if mounts[index].target != target {
            return None;
        }

        let inside = mounts[index..]
            .iter()
            .filter(|mount| is_within(&mount.target, target));
        Some(MountTree {
            root: mounts[index].clone(),
            ids: inside.map(|mount| mount.id).collect(),
        })
    }

    /// Returns whether the root has a mount inside it, or a process with a file open or its working
    /// directory there.
    fn is_busy(&self, runtime: &Runtime, call: &Call<'_>) -> bool {
        let processes = runtime.processes.values();
        let mut in_use = processes
            .flat_map(|process| process.group.busy_mounts())
            .chain(call.busy_mounts.iter().copied());
        self.ids.len() > 1 || in_use.any(|id| id == self.root.id)
    }

    /// Returns `false` if it has a mount of the kubelet, whose ID is 0, since the kubelet would not
    /// notice the loss. A propagated mount cannot be removed either, as it has no entry of its own.
    fn can_be_removed_from(&self, table: &[Mount]) -> bool {
        !self.ids.contains(&0) && table.iter().any(|mount| mount.id == self.root.id)
    }
}
