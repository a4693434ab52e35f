//! Mounts, which make the files of a disk appear at a path.

use crate::disk::{Disk, Disks, Inode, strip_directory};
use crate::error::Errno;
use std::rc::Rc;

/// The file system type of an NFS mount, as `mount` shows it.
pub const NFS: &str = "nfs4";

/// A directory or file of a disk that appears at another path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    /// Identifies a mount that can come or go while processes run, and is 0 for any other. An open
    /// file and a working directory stay on the mount on which they were opened.
    pub id: u32,
    /// The absolute path at which it appears, without a trailing slash unless it is `/`.
    pub target: String,
    /// The key in [`Disks`]. If there is no such disk, every access fails with [`Errno::Io`].
    pub disk: Rc<str>,
    /// The path on that disk.
    pub source: String,
    /// Whether writes fail with [`Errno::ReadOnly`].
    pub is_read_only: bool,
    /// Further options, separated by commas. They are only shown.
    pub options: Rc<str>,
    /// The NFS server, such as `node-a:`, if this mounts a directory that the server exports from
    /// its own local disk. It is `None` if the disk is itself an NFS share.
    pub server: Option<Rc<str>>,
}

impl Mount {
    /// Mounts a whole disk at `/`.
    #[must_use]
    pub fn root(disk: Rc<str>) -> Mount {
        Mount {
            id: 0,
            target: "/".into(),
            disk,
            source: "/".into(),
            is_read_only: false,
            options: "relatime".into(),
            server: None,
        }
    }

    /// Returns whether the mount can come or go while processes run, which means that its
    /// [`id`](Mount::id) is not 0.
    #[must_use]
    pub fn is_dynamic(&self) -> bool {
        self.id != 0
    }

    /// Returns the file system type that is shown for this mount of `disk`.
    #[must_use]
    pub fn format(&self, disk: &Disk) -> &'static str {
        self.server.as_ref().map_or(disk.format, |_| NFS)
    }

    /// Returns the source that `df` and `mount` show. For an NFS mount, it includes the path.
    pub(crate) fn device(&self, disk: &Disk) -> String {
        let device = self.server.as_deref().unwrap_or(&disk.device);
        let is_export = self.format(disk) == NFS && (self.source != "/" || device.ends_with(':'));
        [device, if is_export { &*self.source } else { "" }].concat()
    }

    pub(crate) fn all_options(&self) -> String {
        format!(
            "{},{}",
            if self.is_read_only { "ro" } else { "rw" },
            self.options
        )
    }

    /// Adds this mount to a table, and creates its mount point on the disk that it covers.
    ///
    /// # Errors
    /// Fails if the source is missing, or if only one of the source and the mount point is a
    /// directory.
    pub fn attach(self, disks: &mut Disks, mounts: &mut Vec<Mount>) -> Result<(), Errno> {
        let source = disks
            .get(&self.disk)
            .ok_or(Errno::Io)?
            .get(&self.source)
            .ok_or(Errno::NotFound)?;
        let point = if source.is_directory() {
            Inode::directory(0o755, source.modified)
        } else {
            Inode::file("", 0o644, source.modified)
        };
        let (parent, path) = locate(mounts, &self.target)?;
        let disk = disks.get_mut(&parent.disk).ok_or(Errno::Io)?;
        match disk.get(&path).map(Inode::is_directory) {
            None => disk.install(&path, point)?,
            Some(is_directory) if is_directory != point.is_directory() => {
                return Err(Errno::NotADirectory);
            }
            Some(_) => {}
        }
        mounts.push(self);
        Ok(())
    }
}

/// Returns the mount that holds a resolved path, and the path on its disk. A mount covers all earlier
/// ones at or below its target.
pub(crate) fn locate<'m>(mounts: &'m [Mount], path: &str) -> Result<(&'m Mount, String), Errno> {
    let holder = |it: &'m Mount| Some((it, strip_directory(path, &it.target)?));
    let (mount, rest) = mounts.iter().rev().find_map(holder).ok_or(Errno::Io)?;
    Ok((mount, [&mount.source, rest].concat()))
}
