//! The `emptyDir` plugin: a directory that lasts as long as its pod.
//!
//! Source: Kubernetes v1.34 `pkg/volume/emptydir`.

use super::{Backing, MEMORY_BYTES, MountError, MountedVolume, Mounter, tmpfs};
use crate::objects::values::{bytes, quantity};
use crate::runtime::mounts::template;
use serde_json::Value;
use tsunagu_shell::Mount;

pub(super) const PLUGIN: &str = "empty-dir";

impl Mounter<'_> {
    pub(super) fn mount_empty_dir(&mut self, source: &Value) -> Result<MountedVolume, MountError> {
        let path = self.directory(PLUGIN);
        let on_disk = self.open_host_path(&path, "DirectoryOrCreate", 0o777)?;
        let size_limit = quantity(&source["sizeLimit"]);
        let is_shared_with_node = template(self.pod, &self.name, &Value::Null).shares_empty_dir();
        if is_shared_with_node && source["medium"] != "Memory" {
            self.apply_fs_group(&on_disk);
            return self.publish(on_disk, path, Backing::NodeDisk { size_limit });
        }

        // In memory, the limit is the size of the file system, so a write fails and nothing evicts.
        let capacity = size_limit.as_ref().map_or(MEMORY_BYTES, bytes);
        let mount = Mount::root(path.as_str().into());
        let disk = tmpfs("tmpfs", capacity, self.now());
        self.runtime.disks.insert(mount.disk.clone(), disk);
        self.apply_fs_group(&mount);
        if is_shared_with_node {
            return self.publish(mount, path, Backing::Other);
        }
        // gVisor keeps its own files, and the directory on the node stays empty.
        Ok(MountedVolume {
            mount,
            path,
            backing: Backing::Other,
        })
    }
}
