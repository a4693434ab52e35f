//! The `hostPath` plugin: a file or a directory of the node.
//!
//! Source: Kubernetes v1.34 `pkg/volume/hostpath`.

use super::{Backing, MountError, MountedVolume, Mounter};
use crate::runtime::Place;
use serde_json::Value;
use tsunagu_shell::{Content, Environment, Files, Inode, Mount, normalize};

/// The mode of a directory that the kubelet creates for a host path.
pub(super) const DIRECTORY_MODE: u32 = 0o755;

/// What a path can be, with the words of the kubelet's error.
#[derive(Clone, Copy, PartialEq, strum::Display)]
enum FileType {
    #[strum(to_string = "directory")]
    Directory,
    #[strum(to_string = "file")]
    File,
    #[strum(to_string = "socket file")]
    Socket,
    #[strum(to_string = "character device")]
    CharDevice,
    #[strum(to_string = "block device")]
    BlockDevice,
}

impl FileType {
    /// Reads the `type` of a host path. Without one, a missing path becomes a directory.
    fn required_by(path_type: &str) -> FileType {
        match path_type {
            "BlockDevice" => FileType::BlockDevice,
            "CharDevice" => FileType::CharDevice,
            "File" | "FileOrCreate" => FileType::File,
            "Socket" => FileType::Socket,
            _ => FileType::Directory,
        }
    }

    fn of(inode: &Inode) -> FileType {
        match inode.content {
            Content::Directory(_) => FileType::Directory,
            Content::Device => FileType::CharDevice,
            _ if inode.is_block_device() => FileType::BlockDevice,
            _ => FileType::File,
        }
    }
}

impl Mounter<'_> {
    pub(super) fn mount_host_path(&mut self, volume: &Value) -> Result<MountedVolume, MountError> {
        let mount = self.open_source(volume, DIRECTORY_MODE)?;
        // A container binds the path itself, and so can see what is mounted below it.
        let path = mount.target.clone();
        let published = self.publish(mount, self.directory("hostpath"), Backing::Other)?;
        Ok(MountedVolume { path, ..published })
    }

    /// Checks a path on the node against a `hostPath` type such as `DirectoryOrCreate`, and creates
    /// the path if the type allows that. A new directory gets `mode`. The `target` of the returned
    /// mount is the path with its symbolic links resolved.
    pub(super) fn open_host_path(
        &mut self,
        path: &str,
        path_type: &str,
        mode: u32,
    ) -> Result<Mount, MountError> {
        let no_disk = || MountError::SetUp("the node has no disk".into());
        let (node, as_root) = (Place::Node(self.node), Environment::default());
        let mount = self
            .runtime
            .with_files(self.world, node, &as_root, |files| locate(files, path))
            .ok_or_else(no_disk)?;
        let now = self.now();
        let disk = self
            .runtime
            .disks
            .get_mut(&mount.disk)
            .ok_or_else(no_disk)?;

        let (path, on_disk) = (&mount.target, &mount.source);
        let (parent, _) = on_disk.rsplit_once('/').unwrap_or_default();
        let required = FileType::required_by(path_type);
        match disk.get(on_disk).map(FileType::of) {
            Some(found) if path_type.is_empty() || found == required => {}
            None if path_type == "FileOrCreate" && disk.get(parent).is_none() => {
                let reason = format!("open {path}: no such file or directory");
                return Err(MountError::SetUp(reason));
            }
            None if path_type.is_empty() || path_type.ends_with("OrCreate") => {
                let inode = match required {
                    FileType::Directory => Inode::directory(mode, now),
                    _ => Inode::file("", 0o644, now),
                };
                disk.install(on_disk, inode)
                    .map_err(|errno| MountError::SetUp(format!("mkdir {path}: {errno}")))?;
            }
            _ => {
                let reason = format!("hostPath type check failed: {path} is not a {required}");
                return Err(MountError::SetUp(reason));
            }
        }
        Ok(mount)
    }
}

/// Returns a bind mount of a path. One that does not exist yet is on the disk of its nearest
/// ancestor.
fn locate(files: &Files<'_>, path: &str) -> Option<Mount> {
    let slashes = path.match_indices('/').map(|(position, _)| position);
    slashes.chain([path.len()]).rev().find_map(|end| {
        let (ancestor, rest) = path.split_at(end);
        let mount = files.bind(&format!("/{ancestor}")).ok()?;
        Some(Mount {
            id: 0,
            source: normalize(&format!("{}{rest}", mount.source)),
            target: normalize(&format!("{}{rest}", mount.target)),
            ..mount
        })
    })
}
