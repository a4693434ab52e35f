//! The files as one process sees them: through its mounts, and with its permissions.

use crate::data::Data;
use crate::disk::{
    Content, Disk, Disks, Inode, components, join, normalize, split, strip_directory,
};
use crate::environment::{Environment, User};
use crate::error::Errno;
use crate::limits;
use crate::mount::{Mount, locate};
use std::cell::Cell;
use std::rc::Rc;

pub(crate) const READ: u32 = 4;
pub(crate) const WRITE: u32 = 2;
pub(crate) const EXECUTE: u32 = 1;
const SET_GID: u32 = 0o2000;
const STICKY: u32 = 0o1000;
/// The length of `/dev/zero` and `/dev/urandom`, which exceeds every disk.
const ENDLESS: u64 = 1 << 60;
/// Stands for the working directory, once no path leads to it any more.
const UNREACHABLE: &str = "/(unreachable)";

type Result<T = ()> = std::result::Result<T, Errno>;

/// A file that is open for writing. It stays the same file if it is renamed.
#[derive(Clone)]
pub struct OpenFile {
    /// Its resolved path when it was opened.
    pub(crate) path: Rc<str>,
    number: u64,
    /// The [`Mount::id`] and the disk of that path when the file was opened.
    pub(crate) mount: (u32, Rc<str>),
}

/// What [`Files::walk`] finds.
pub struct Entry {
    /// The entry's path, which starts with the path that was walked.
    pub path: String,
    /// The number of components below the path that was walked.
    pub depth: usize,
    /// The inode, or why it or the directory's entries cannot be read.
    pub inode: Result<Inode>,
}

/// A view of the files. Paths can be relative to the working directory, and every method fails as
/// its system call would.
pub struct Files<'a> {
    disks: &'a mut Disks,
    mounts: &'a [Mount],
    /// The working directory, if it has been unmounted or covered by a mount.
    unreachable: Option<Mount>,
    environment: Environment,
    now: u64,
    /// The work done so far, in [steps](limits::STEPS). It includes the earlier steps of the
    /// current [`ProcessGroup::run`](crate::ProcessGroup::run).
    pub(crate) steps: Cell<u64>,
    /// The seed of `/dev/urandom`.
    pub(crate) seed: u64,
}

#[allow(clippy::missing_errors_doc, reason = "the type documents them")]
impl<'a> Files<'a> {
    /// Creates the view of a process at the time `now`, in Unix milliseconds.
    pub fn new(
        (disks, mounts): (&'a mut Disks, &'a [Mount]),
        environment: &Environment,
        now: u64,
    ) -> Files<'a> {
        let is_unreachable = |directory: &&Mount| {
            (directory.is_dynamic() || mounts.iter().any(Mount::is_dynamic))
                && locate(mounts, &directory.target).is_ok_and(|(it, _)| it.id != directory.id)
        };
        let directory = environment.directory_mount.as_deref();
        Files {
            disks,
            mounts,
            unreachable: directory.filter(is_unreachable).map(|it| Mount {
                target: UNREACHABLE.into(),
                ..it.clone()
            }),
            environment: environment.clone(),
            now,
            steps: Cell::new(0),
            seed: now,
        }
    }

    /// Returns the time in Unix milliseconds.
    #[must_use]
    pub fn now(&self) -> u64 {
        self.now
    }

    /// Returns the amount of work done so far, which counts against [`limits::STEPS`].
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps.get()
    }

    /// Runs an action, and rolls back its changes if it fails.
    pub fn atomically<T, E>(
        &mut self,
        action: impl FnOnce(&mut Self) -> std::result::Result<T, E>,
    ) -> std::result::Result<T, E> {
        let before = self.disks.clone();
        action(self).inspect_err(|_| *self.disks = before)
    }

    /// Counts work against [`limits::STEPS`].
    pub fn spend(&self, steps: u64) -> Result {
        self.steps.set(self.steps.get().saturating_add(steps));
        if self.steps.get() > limits::STEPS {
            Err(Errno::Interrupted)
        } else {
            Ok(())
        }
    }

    /// Returns the mounts whose disks exist.
    pub fn mounts(&self) -> impl Iterator<Item = (&Mount, &Disk)> {
        self.mounts
            .iter()
            .filter_map(|mount| Some((mount, self.disks.get(&mount.disk)?)))
    }

    /// Returns the mount that holds a resolved path, and the path on its disk.
    pub(crate) fn locate(&self, path: &str) -> Result<(&Mount, String)> {
        locate(self.unreachable.as_slice(), path).or_else(|_| locate(self.mounts, path))
    }

    /// Returns the mount that `mount --bind` would create with `path` as both its source and its
    /// target, after resolving symbolic links. The last component need not exist.
    pub fn bind(&self, path: &str) -> Result<Mount> {
        let target = self.resolve(path, true)?;
        let (mount, source) = self.locate(&target)?;
        Ok(Mount {
            target,
            source: normalize(&source),
            ..mount.clone()
        })
    }

    /// Returns the inode at a resolved path, to which `name` leads from the directory `parent`.
    fn descend<'i>(&'i self, parent: &'i Inode, name: &str, path: &str) -> Result<&'i Inode> {
        let mut mounts = self.mounts.iter().chain(&self.unreachable);
        if name == ".." || mounts.any(|mount| mount.target == path) {
            return self.inode(path);
        }
        self.spend_on_lookup()?;
        parent.entry(name).ok_or(Errno::NotFound)
    }

    fn spend_on_lookup(&self) -> Result {
        self.spend(1 + self.mounts.len() as u64 / 16)
    }

    fn inode(&self, path: &str) -> Result<&Inode> {
        self.spend_on_lookup()?;
        let (mount, path) = self.locate(path)?;
        self.disks
            .get(&mount.disk)
            .ok_or(Errno::Io)?
            .get(&path)
            .ok_or(Errno::NotFound)
    }

    /// Returns the disk of a resolved path for writing, and the path on it.
    fn disk_mut(&mut self, path: &str) -> Result<(&mut Disk, String)> {
        let (mount, path) = self.locate(path)?;
        if mount.is_read_only {
            return Err(Errno::ReadOnly);
        }
        let disk = mount.disk.clone();
        Ok((self.disks.get_mut(&disk).ok_or(Errno::Io)?, path))
    }

    /// Returns the absolute path with symbolic links resolved. A link in the last component is
    /// resolved only if `follow` is set. That component need not exist.
    pub fn resolve(&self, path: &str, follow: bool) -> Result<String> {
        const MAX_LINKS: usize = 8;
        const MAX_NAME: usize = 255;
        let needs_directory = path.ends_with('/');
        let directory = match path.chars().next() {
            None => return Err(Errno::NotFound),
            Some('/') => "",
            Some(_) if self.unreachable.is_some() => UNREACHABLE,
            Some(_) => &self.environment.directory,
        };
        let mut pending = Vec::from_iter(components(directory).chain(components(path)).rev());
        let (mut resolved, mut links) = (String::from("/"), 0);
        let mut inode = self.inode("/")?;
        while let Some(name) = pending.pop() {
            if !inode.is_directory() {
                return Err(Errno::NotADirectory);
            }
            self.require(inode, EXECUTE)?;
            let next = if name == ".." && resolved == UNREACHABLE {
                continue;
            } else if name == ".." {
                split(&resolved).0.into()
            } else {
                join(&resolved, name)
            };
            if name.len() > MAX_NAME || components(&next).count() > limits::PATH_DEPTH {
                return Err(Errno::NameTooLong);
            }
            let entry = match self.descend(inode, name, &next) {
                Err(Errno::NotFound) if pending.is_empty() => return Ok(next),
                entry => entry?,
            };
            match &entry.content {
                Content::Symlink(_) if links == MAX_LINKS => return Err(Errno::Loop),
                Content::Symlink(target) if follow || needs_directory || !pending.is_empty() => {
                    links += 1;
                    pending.extend(components(target).rev());
                    if target.starts_with('/') {
                        (resolved, inode) = ("/".into(), self.inode("/")?);
                    }
                }
                _ => (resolved, inode) = (next, entry),
            }
        }
        if needs_directory && !inode.is_directory() {
            return Err(Errno::NotADirectory);
        }
        Ok(resolved)
    }

    /// Fails unless the user has a permission such as [`READ`].
    pub(crate) fn require(&self, inode: &Inode, permission: u32) -> Result {
        let user = &self.environment.user;
        let granted = match user.uid {
            0 if inode.is_directory() || inode.mode & 0o111 != 0 => READ | WRITE | EXECUTE,
            0 => READ | WRITE,
            uid if uid == inode.uid => inode.mode >> 6,
            _ if user.is_member(inode.gid) => inode.mode >> 3,
            _ => inode.mode,
        };
        if granted & permission == permission {
            Ok(())
        } else {
            Err(Errno::PermissionDenied)
        }
    }

    /// Returns an inode, after following symbolic links.
    pub fn stat(&self, path: &str) -> Result<&Inode> {
        self.inode(&self.resolve(path, true)?)
    }

    /// Returns an inode, which may be a symbolic link.
    pub(crate) fn lstat(&self, path: &str) -> Result<&Inode> {
        self.inode(&self.resolve(path, false)?)
    }

    /// Returns whether a path leads to a directory.
    #[must_use]
    pub fn is_directory(&self, path: &str) -> bool {
        self.stat(path).is_ok_and(Inode::is_directory)
    }

    /// Returns the sorted names in a directory.
    pub fn list(&self, path: &str) -> Result<Vec<Rc<str>>> {
        let inode = self.stat(path)?;
        if !inode.is_directory() {
            return Err(Errno::NotADirectory);
        }
        self.require(inode, READ)?;
        let names = Vec::from_iter(inode.entries().map(|(name, _)| name.clone()));
        self.spend(names.len() as u64).map(|()| names)
    }

    /// Returns a path and everything below it, each directory before its contents. A directory that
    /// cannot be read is followed by its error. Symbolic links are not followed.
    #[must_use]
    pub fn walk(&self, path: &str) -> Vec<Entry> {
        let (mut found, mut pending) = (Vec::new(), vec![(path.to_owned(), 0)]);
        while let Some((path, depth)) = pending.pop() {
            let inode = self.lstat(&path).cloned();
            let is_directory = inode.as_ref().is_ok_and(Inode::is_directory);
            found.push(Entry {
                path: path.clone(),
                depth,
                inode,
            });
            match is_directory.then(|| self.list(&path)) {
                Some(Ok(names)) => pending.extend(
                    names
                        .iter()
                        .rev()
                        .map(|name| (join(&path, name), depth + 1)),
                ),
                Some(Err(errno)) => found.push(Entry {
                    path,
                    depth: depth + 1,
                    inode: Err(errno),
                }),
                None => {}
            }
        }
        found
    }

    /// Returns the contents of a file.
    pub fn read(&self, path: &str) -> Result<Data> {
        let is_system = ["/proc/", "/sys/", "/etc/os-release"]
            .iter()
            .any(|it| path.starts_with(it));
        if is_system && path != "/proc/mounts" && self.stat(path).is_err() {
            return Err(Errno::NotSimulated);
        }
        let path = self.resolve(path, true)?;
        if path == "/proc/mounts" {
            let line = |(mount, disk): (&Mount, &Disk)| {
                let (device, options) = (mount.device(disk), mount.all_options());
                format!(
                    "{device} {} {} {options} 0 0\n",
                    mount.target,
                    mount.format(disk)
                )
            };
            return Ok(self.mounts().map(line).collect::<String>().into());
        }
        let inode = self.inode(&path)?;
        self.require(inode, READ)?;
        let mut data = Data::default();
        match &inode.content {
            Content::File(file) if inode.is_block_device() => {
                let disk = self
                    .disks
                    .get(&self.locate(&path)?.0.disk)
                    .ok_or(Errno::Io)?;
                data = Data::clone(file);
                data.push_zeros(disk.capacity.saturating_sub(file.len()));
            }
            Content::File(file) => data = Data::clone(file),
            Content::Device if path.ends_with("null") => {}
            Content::Device => {
                if path.ends_with("random") {
                    let mut bytes = [0; 4096];
                    fastrand::Rng::with_seed(self.seed).fill(&mut bytes);
                    data.push(&bytes);
                }
                data.push_zeros(ENDLESS);
            }
            _ => return Err(Errno::IsADirectory),
        }
        self.spend(data.allocated() / limits::BYTES_PER_STEP)
            .map(|()| data)
    }

    /// Returns the inode of an entry with its contents, for copying. Fails for a file that the user
    /// may not read. A device becomes a regular file with the bytes that reading it gives.
    pub fn load(&self, entry: &Entry) -> Result<Inode> {
        let mut inode = entry.inode.clone()?;
        if matches!(inode.content, Content::File(_) | Content::Device) {
            inode.content = Content::File(Rc::new(self.read(&entry.path)?));
        }
        Ok(inode)
    }

    /// Creates or replaces a file.
    pub fn write(&mut self, path: &str, data: &Data) -> Result {
        let file = self.open(path, true)?;
        self.append(&file, data)
    }

    /// Prepares a file for [`Files::append`].
    pub fn open(&mut self, path: &str, truncate: bool) -> Result<OpenFile> {
        let (path, now) = (self.resolve(path, true)?, self.now);
        match self.inode(&path).cloned() {
            Err(Errno::NotFound) => self.create(&path, Content::File(Rc::default()), 0o666)?,
            Err(errno) => return Err(errno),
            Ok(inode) if inode.is_directory() => return Err(Errno::IsADirectory),
            Ok(Inode {
                content: Content::Device,
                ..
            }) => {}
            Ok(inode) => {
                self.disk_mut(&path)?;
                self.require(&inode, WRITE)?;
                if truncate {
                    let (disk, path) = self.disk_mut(&path)?;
                    disk.write(&path, &Data::default(), true, now)?;
                }
            }
        }
        let (mount, on_disk) = self.locate(&path)?;
        let mount = (mount.id, mount.disk.clone());
        let disk = self.disks.get_mut(&mount.1).ok_or(Errno::Io)?;
        Ok(OpenFile {
            path: path.into(),
            number: disk.number(&on_disk)?,
            mount,
        })
    }

    /// Appends to an open file. If the file has been deleted since, the data is lost.
    pub fn append(&mut self, file: &OpenFile, data: &Data) -> Result {
        self.spend(data.allocated() / limits::BYTES_PER_STEP)?;
        let (mount, path) = self.locate(&file.path)?;
        let (id, opened_on) = &file.mount;
        let name = if mount.id == *id && !file.path.starts_with(UNREACHABLE) {
            mount.disk.clone()
        } else {
            opened_on.clone()
        };
        let disk = self.disks.get(&name).ok_or(Errno::Io)?;
        let path = match disk.get(&path) {
            Some(inode) if inode.number == file.number => Some(path),
            _ => self
                .spend(disk.inodes() / 8)
                .map(|()| disk.find(file.number))?,
        };
        match path.zip(self.disks.get_mut(&name)) {
            Some((path, disk)) => disk.write(&path, data, false, self.now),
            None => Ok(()),
        }
    }

    /// Creates an inode. The umask applies to `mode`.
    pub(crate) fn create(&mut self, path: &str, content: Content, mode: u32) -> Result {
        let path = self.resolve(path, false)?;
        if self.inode(&path).is_ok() {
            return Err(Errno::Exists);
        }
        let parent = self.writable_parent(&path)?;
        let user = &self.environment.user;
        let mut inode = Inode {
            uid: user.uid,
            gid: user.gid,
            ..Inode::new(content, mode, self.now)
        };
        if !matches!(inode.content, Content::Symlink(_)) {
            inode.mode &= !self.environment.umask;
        }
        if parent.mode & SET_GID != 0 {
            inode.gid = parent.gid;
            inode.mode |= if inode.is_directory() { SET_GID } else { 0 };
        }
        self.set_entry(&path, Some(inode))
    }

    /// Creates a directory, and any missing one above it.
    pub fn create_directories(&mut self, path: &str) -> Result {
        let ends = path
            .match_indices('/')
            .map(|(end, _)| end)
            .chain([path.len()]);
        for end in ends.filter(|end| *end > 0) {
            if !self.is_directory(&path[..end]) {
                self.create(&path[..end], Content::Directory(Rc::default()), 0o777)?;
            }
        }
        Ok(())
    }

    fn writable_parent(&self, path: &str) -> Result<&Inode> {
        let (directory, _) = split(path);
        if self.locate(directory)?.0.is_read_only {
            return Err(Errno::ReadOnly);
        }
        let parent = self.inode(directory)?;
        self.require(parent, WRITE | EXECUTE).map(|()| parent)
    }

    fn set_entry(&mut self, path: &str, inode: Option<Inode>) -> Result {
        let now = self.now;
        let (disk, path) = self.disk_mut(path)?;
        disk.replace(&path, inode)?;
        disk.set_attributes(split(&path).0, false, |parent| parent.modified = now);
        Ok(())
    }

    /// Returns an inode if the user may take it out of its directory.
    fn removable(&self, path: &str) -> Result<Inode> {
        let (inode, parent) = (self.inode(path)?, self.writable_parent(path)?);
        if parent.mode & STICKY != 0
            && ![0, inode.uid, parent.uid].contains(&self.environment.user.uid)
        {
            return Err(Errno::NotPermitted);
        }
        if self.mounts.iter().any(|mount| mount.target == path) {
            return Err(Errno::Busy);
        }
        Ok(inode.clone())
    }

    /// Removes a file or an empty directory.
    pub fn remove(&mut self, path: &str) -> Result {
        let path = self.resolve(path, false)?;
        if self.removable(&path)?.entries().next().is_some() {
            return Err(Errno::NotEmpty);
        }
        self.set_entry(&path, None)
    }

    /// Moves an inode. Returns `false`, and does nothing, if the paths are on different mounts.
    pub fn rename(&mut self, from: &str, to: &str) -> Result<bool> {
        let (from, to) = (self.resolve(from, false)?, self.resolve(to, false)?);
        let inode = self.removable(&from)?;
        let ((source, old), (target, new)) = (self.locate(&from)?, self.locate(&to)?);
        if !std::ptr::eq(source, self.locate(split(&to).0)?.0) {
            // A copy onto itself would be removed with the original.
            let is_itself = source.disk == target.disk
                && strip_directory(&normalize(&new), &normalize(&old)).is_some();
            return if is_itself {
                Err(Errno::Invalid)
            } else {
                Ok(false)
            };
        }
        if from == to {
            return Ok(true);
        }
        if to.starts_with(&join(&from, "")) {
            return Err(Errno::Invalid);
        }
        if components(&new).count() + inode.height() > limits::PATH_DEPTH {
            return Err(Errno::NameTooLong);
        }
        self.spend(inode.usage().inodes / 2)?;
        self.writable_parent(&to)?;
        match self.inode(&to).map(Inode::is_directory) {
            Ok(true) if !inode.is_directory() => return Err(Errno::IsADirectory),
            Ok(false) if inode.is_directory() => return Err(Errno::NotADirectory),
            Ok(_) => self.remove(&to)?,
            Err(_) => {}
        }
        self.set_entry(&from, None)?;
        self.set_entry(&to, Some(inode)).map(|()| true)
    }

    /// Changes the mode, owner or time of an inode, as far as the user may.
    pub fn set_attributes(&mut self, path: &str, change: impl Fn(&mut Inode)) -> Result {
        let path = self.resolve(path, true)?;
        self.disk_mut(&path)?;
        let (old, user) = (self.inode(&path)?, &self.environment.user);
        let mut new = old.clone();
        change(&mut new);
        let is_allowed = user.uid == old.uid
            && new.uid == old.uid
            && (new.gid == old.gid || user.is_member(new.gid));
        if user.uid != 0 && !is_allowed {
            return Err(Errno::NotPermitted);
        }
        let (disk, path) = self.disk_mut(&path)?;
        disk.set_attributes(&path, false, change);
        Ok(())
    }

    /// Creates a file, or updates the time of an inode.
    pub(crate) fn touch(&mut self, path: &str) -> Result {
        let (path, now) = (self.resolve(path, true)?, self.now);
        self.disk_mut(&path)?;
        match self.inode(&path) {
            Ok(inode) if inode.uid != self.environment.user.uid => self.require(inode, WRITE)?,
            Ok(_) => {}
            Err(_) => return self.open(&path, false).map(drop),
        }
        let (disk, path) = self.disk_mut(&path)?;
        disk.set_attributes(&path, false, |inode| inode.modified = now);
        Ok(())
    }

    /// Returns a user of `/etc/passwd`, and its home directory.
    #[must_use]
    pub fn account(&self, name: &str) -> Option<(User, String)> {
        let entry = self
            .records("/etc/passwd")
            .into_iter()
            .find(|it| it[0] == name)?;
        let [_, _, uid, gid, _, home, ..] = &entry[..] else {
            return None;
        };
        Some((
            User {
                uid: uid.parse().ok()?,
                gid: gid.parse().ok()?,
                ..User::default()
            },
            home.into(),
        ))
    }

    /// Returns the name of the user or group with this ID. `database` is `/etc/passwd` or
    /// `/etc/group`.
    #[must_use]
    pub fn account_name(&self, database: &str, id: u32) -> Option<String> {
        Some(self.accounts(database).into_iter().find(|it| it.1 == id)?.0)
    }

    /// Returns the name and the ID of each entry of `/etc/passwd` or `/etc/group`.
    pub(crate) fn accounts(&self, database: &str) -> Vec<(String, u32)> {
        let account = |it: &Vec<String>| Some((it[0].clone(), it.get(2)?.parse().ok()?));
        self.records(database).iter().filter_map(account).collect()
    }

    fn records(&self, database: &str) -> Vec<Vec<String>> {
        let text = self.read(database).ok().and_then(|data| data.text().ok());
        let fields = |line: &str| line.split(':').map(Into::into).collect();
        text.unwrap_or_default().lines().map(fields).collect()
    }
}
