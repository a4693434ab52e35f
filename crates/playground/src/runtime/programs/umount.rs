//! `umount`.

use super::mount::{FAILURE, fail};
use crate::runtime::Host;
use crate::runtime::mounts::is_within;
use tsunagu_shell::{Call, Mount, Result, Stop, System};

impl Host<'_> {
    pub(super) fn umount(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("fl force=f lazy=l")?;
        let unsupported = || Stop::unsupported(format!("umount {}", call.arguments.join(" ")));
        let [path] = &options.operands[..] else {
            return Err(unsupported());
        };
        if !self.is_privileged(call)? {
            return fail(
                call,
                FAILURE,
                &format!("umount: {path}: must be superuser to unmount."),
            );
        }
        // A mount whose volume is gone cannot be looked at.
        let files = self.files(call.environment);
        let exists = files.stat(path).is_ok();
        let target = files
            .resolve(path, true)
            .unwrap_or_else(|_| call.environment.absolute(path));
        let (place, _) = self.destination(call, &target);
        let (_, visible) = self.storage(call.environment);
        let top = visible
            .iter()
            .rposition(|it| is_within(&target, &it.target));
        let Some(index) = top.filter(|it| visible[*it].target == target) else {
            let reason = if exists {
                "not mounted"
            } else {
                "no mount point specified"
            };
            return fail(call, FAILURE, &format!("umount: {path}: {reason}."));
        };
        let mount = visible[index].clone();
        let below = visible[index..]
            .iter()
            .filter(|it| is_within(&it.target, &target));
        let ids = Vec::from_iter(below.map(|it| it.id));
        let is_own = |table: &mut Vec<Mount>| table.iter().any(|it| it.id == mount.id);
        // The kubelet would not know, and a propagated mount has no entry of its own.
        if ids.contains(&0) || !self.runtime.table(place).is_some_and(is_own) {
            return Err(unsupported());
        }
        let others = self
            .runtime
            .processes
            .values()
            .flat_map(|it| it.group.busy_mounts());
        let busy = Vec::from_iter(others.chain(call.busy_mounts.iter().copied()));
        let is_busy = ids.len() > 1 || busy.contains(&mount.id);
        if is_busy && !options.has('l') {
            return match self.runtime.disks.get(&mount.disk) {
                Some(disk) if disk.format != "nfs4" => {
                    fail(call, FAILURE, &format!("umount: {path}: target is busy."))
                }
                _ => fail(call, 16, &format!("umount.nfs4: {target}: device is busy")),
            };
        }
        if let Some(table) = self.runtime.table(place) {
            table.retain(|it| !ids.contains(&it.id));
        }
        self.refresh();
        Ok(())
    }
}
