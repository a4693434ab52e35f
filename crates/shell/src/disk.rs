//! A file system: a tree of files with a capacity. [`Files`](crate::Files) adds mounts, symbolic
//! links and permissions.

use crate::data::Data;
use crate::error::Errno;
use crate::limits;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The type of a block device in [`Inode::mode`].
const BLOCK_DEVICE: u32 = 0o60000;

/// File systems, by the names with which [`Mount`](crate::Mount)s refer to them.
pub type Disks = BTreeMap<Rc<str>, Disk>;

/// A file system. Clones share everything that has not changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk {
    /// What `df` shows as its source, such as `/dev/sdb`.
    pub device: Rc<str>,
    /// The type of the file system, such as `ext4`.
    pub format: &'static str,
    /// The total size that its files can have, in bytes.
    pub capacity: u64,
    root: Inode,
    usage: Usage,
    /// The last [`Inode::number`].
    last_number: u64,
}

/// A file, directory, symbolic link or device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inode {
    /// The permission bits, such as `0o2775`.
    pub mode: u32,
    /// The owner.
    pub uid: u32,
    /// The group.
    pub gid: u32,
    /// When it last changed, in Unix milliseconds.
    pub modified: u64,
    /// Identifies a file on its disk once it has been opened for writing. Until then it is 0.
    pub number: u64,
    /// Its type and contents.
    pub content: Content,
}

/// What an [`Inode`] holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// A regular file.
    File(Rc<Data>),
    /// A directory.
    Directory(Rc<BTreeMap<Rc<str>, Inode>>),
    /// A symbolic link to this path.
    Symlink(Rc<str>),
    /// A character device, which discards what is written to it.
    Device,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Usage {
    bytes: u64,
    pub(crate) inodes: u64,
}

impl Inode {
    /// Creates an inode of the root user.
    #[must_use]
    pub fn new(content: Content, mode: u32, modified: u64) -> Inode {
        Inode {
            mode,
            uid: 0,
            gid: 0,
            modified,
            number: 0,
            content,
        }
    }

    /// Creates an empty directory of the root user.
    #[must_use]
    pub fn directory(mode: u32, modified: u64) -> Inode {
        Inode::new(Content::Directory(Rc::default()), mode, modified)
    }

    /// Creates a file of the root user.
    #[must_use]
    pub fn file(data: impl Into<Data>, mode: u32, modified: u64) -> Inode {
        Inode::new(Content::File(Rc::new(data.into())), mode, modified)
    }

    /// Creates a block device of the root user. The inode stores the bytes that have been written
    /// from the start of the device, and the rest of the device reads as zeros.
    #[must_use]
    pub fn block_device(modified: u64) -> Inode {
        Inode::file("", BLOCK_DEVICE | 0o660, modified)
    }

    /// Returns whether it is an [`Inode::block_device`].
    #[must_use]
    pub fn is_block_device(&self) -> bool {
        self.mode & BLOCK_DEVICE == BLOCK_DEVICE
    }

    /// Returns whether it is a directory.
    #[must_use]
    pub fn is_directory(&self) -> bool {
        matches!(self.content, Content::Directory(_))
    }

    /// Returns the contents of a regular file.
    #[must_use]
    pub fn data(&self) -> Option<&Data> {
        match &self.content {
            Content::File(data) => Some(data),
            _ => None,
        }
    }

    /// Returns the entries of a directory, sorted by name.
    pub fn entries(&self) -> impl Iterator<Item = (&Rc<str>, &Inode)> {
        match &self.content {
            Content::Directory(entries) => Some(entries.iter()),
            _ => None,
        }
        .into_iter()
        .flatten()
    }

    /// Returns the relative path and the contents of each regular file below a directory.
    #[must_use]
    pub fn files(&self) -> Vec<(String, &Data)> {
        self.changed_files(None)
    }

    /// Like [`Inode::files`], but leaves out the files that have the same contents in `earlier`, an
    /// earlier version of the directory. Unchanged subdirectories are not visited.
    #[must_use]
    pub fn changed_files(&self, earlier: Option<&Inode>) -> Vec<(String, &Data)> {
        let mut files = Vec::new();
        for (name, inode) in self.entries() {
            let old = earlier.and_then(|it| it.entry(name));
            if old.is_none_or(|it| it.content != inode.content) {
                files.extend(inode.data().map(|data| (name.to_string(), data)));
                let nested = inode.changed_files(old).into_iter();
                files.extend(nested.map(|(path, data)| (format!("{name}/{path}"), data)));
            }
        }
        files
    }

    /// Returns whether two trees have the same paths, with the same types, modes and link targets.
    pub(crate) fn has_same_paths(&self, other: &Inode) -> bool {
        let is_same = |((name, inode), (other_name, other)): ((_, &Inode), _)| {
            name == other_name && inode.has_same_paths(other)
        };
        self.mode == other.mode
            && match (&self.content, &other.content) {
                (Content::File(_), Content::File(_)) => true,
                (Content::Directory(own), Content::Directory(other)) => {
                    Rc::ptr_eq(own, other)
                        || (own.len() == other.len() && own.iter().zip(&**other).all(is_same))
                }
                (own, other) => own == other,
            }
    }

    pub(crate) fn entry(&self, name: &str) -> Option<&Inode> {
        match &self.content {
            Content::Directory(entries) => entries.get(name),
            _ => None,
        }
    }

    /// Returns the size that `ls -l` shows, in bytes.
    pub(crate) fn size(&self) -> u64 {
        match &self.content {
            Content::File(data) => data.len(),
            Content::Directory(_) => 4096,
            Content::Symlink(target) => target.len() as u64,
            Content::Device => 0,
        }
    }

    pub(crate) fn usage(&self) -> Usage {
        let own = Usage {
            bytes: self.data().map_or(0, Data::len),
            inodes: 1,
        };
        self.entries().fold(own, |total, (_, entry)| {
            let entry = entry.usage();
            Usage {
                bytes: total.bytes.saturating_add(entry.bytes),
                inodes: total.inodes + entry.inodes,
            }
        })
    }

    /// Returns the number of components in the longest path below it.
    pub(crate) fn height(&self) -> usize {
        self.entries()
            .map(|(_, entry)| entry.height() + 1)
            .max()
            .unwrap_or(0)
    }

    /// Returns the path below it of the file with this number.
    fn find(&self, number: u64) -> Option<String> {
        if self.number == number {
            return Some(String::new());
        }
        self.entries()
            .find_map(|(name, entry)| Some(format!("/{name}{}", entry.find(number)?)))
    }

    fn visit(&mut self, action: &impl Fn(&mut Inode)) {
        action(self);
        if let Content::Directory(entries) = &mut self.content {
            Rc::make_mut(entries)
                .values_mut()
                .for_each(|entry| entry.visit(action));
        }
    }
}

/// Returns the components of a path.
pub(crate) fn components(path: &str) -> impl DoubleEndedIterator<Item = &str> {
    path.split('/')
        .filter(|name| !name.is_empty() && *name != ".")
}

/// Returns an absolute path without empty components, `.` or `..`. It does not look at any file.
#[must_use]
pub fn normalize(path: &str) -> String {
    let mut names = Vec::new();
    for name in components(path) {
        if name == ".." {
            names.pop();
        } else {
            names.push(name);
        }
    }
    format!("/{}", names.join("/"))
}

/// Strips `directory` from the start of `path`. The result is empty or starts with a slash. Returns
/// `None` if `path` is neither that directory nor below it.
#[must_use]
pub fn strip_directory<'p>(path: &'p str, directory: &str) -> Option<&'p str> {
    let rest = path.strip_prefix(directory.trim_end_matches('/'))?;
    (rest.is_empty() || rest.starts_with('/')).then_some(rest)
}

/// Returns the directory and the last component of a path.
pub(crate) fn split(path: &str) -> (&str, &str) {
    match path.trim_end_matches('/').rsplit_once('/') {
        Some((directory, name)) if directory.trim_matches('/').is_empty() => ("/", name),
        Some((directory, name)) => (directory.trim_end_matches('/'), name),
        None if path.starts_with('/') => ("/", "/"),
        None => (".", path.trim_end_matches('/')),
    }
}

/// Appends a name to a path.
pub(crate) fn join(directory: &str, name: &str) -> String {
    match directory {
        "" => name.into(),
        _ => format!("{}/{name}", directory.trim_end_matches('/')),
    }
}

/// The paths of these methods start at the disk's root. They neither follow symbolic links nor
/// check permissions.
impl Disk {
    /// Creates a file system with the given root directory.
    #[must_use]
    pub fn new(device: &str, format: &'static str, capacity: u64, mut root: Inode) -> Disk {
        root.visit(&|inode| inode.number = 0);
        Disk {
            device: device.into(),
            format,
            capacity,
            usage: root.usage(),
            last_number: 0,
            root,
        }
    }

    /// Returns the total size of the files below a path, in bytes.
    #[must_use]
    pub fn used(&self, path: &str) -> u64 {
        match path {
            "/" => self.usage.bytes,
            _ => self.get(path).map_or(0, |inode| inode.usage().bytes),
        }
    }

    /// Returns the inode at a path.
    #[must_use]
    pub fn get(&self, path: &str) -> Option<&Inode> {
        components(path).try_fold(&self.root, Inode::entry)
    }

    fn get_mut(&mut self, path: &str) -> Result<&mut Inode, Errno> {
        components(path).try_fold(&mut self.root, |inode, name| match &mut inode.content {
            Content::Directory(entries) => {
                Rc::make_mut(entries).get_mut(name).ok_or(Errno::NotFound)
            }
            _ => Err(Errno::NotADirectory),
        })
    }

    /// Creates or replaces an inode, and creates any missing directory above it.
    ///
    /// # Errors
    /// Fails if a file is in the way, if the path is too deep, or if the disk is full.
    pub fn install(&mut self, path: &str, inode: Inode) -> Result<(), Errno> {
        let (parent, _) = split(path);
        if components(path).count() > limits::PATH_DEPTH {
            return Err(Errno::NameTooLong);
        }
        if self.get(parent).is_none() {
            self.install(parent, Inode::directory(0o755, inode.modified))?;
        }
        self.replace(path, Some(inode))
    }

    /// Removes a path with everything below it, if it exists.
    pub fn remove(&mut self, path: &str) {
        // This fails only if there is nothing to remove.
        let _ = self.replace(path, None);
    }

    pub(crate) fn replace(&mut self, path: &str, inode: Option<Inode>) -> Result<(), Errno> {
        let [old, new] =
            [self.get(path), inode.as_ref()].map(|it| it.map(Inode::usage).unwrap_or_default());
        let usage = Usage {
            bytes: (self.usage.bytes - old.bytes).saturating_add(new.bytes),
            inodes: self.usage.inodes - old.inodes + new.inodes,
        };
        if usage.inodes > limits::INODES || usage.bytes > self.capacity.max(self.usage.bytes) {
            return Err(Errno::NoSpace);
        }
        let mut names = components(path);
        let name = names.next_back().ok_or(Errno::Busy)?;
        let Content::Directory(entries) =
            &mut self.get_mut(&Vec::from_iter(names).join("/"))?.content
        else {
            return Err(Errno::NotADirectory);
        };
        match inode {
            Some(inode) => Rc::make_mut(entries).insert(name.into(), inode),
            None => Rc::make_mut(entries).remove(name),
        };
        self.usage = usage;
        Ok(())
    }

    /// Returns the [`Inode::number`] of a file, and assigns it if there is none.
    pub(crate) fn number(&mut self, path: &str) -> Result<u64, Errno> {
        if self.get(path).is_some_and(|it| it.number == 0) {
            self.last_number += 1;
            self.get_mut(path)?.number = self.last_number;
        }
        Ok(self.get(path).ok_or(Errno::NotFound)?.number)
    }

    /// Returns the bytes that can still be written.
    #[must_use]
    pub fn free(&self) -> u64 {
        self.capacity.saturating_sub(self.usage.bytes)
    }

    /// Returns the number of inodes.
    pub(crate) fn inodes(&self) -> u64 {
        self.usage.inodes
    }

    /// Searches for the path of the file with this [`Inode::number`].
    pub(crate) fn find(&self, number: u64) -> Option<String> {
        self.root.find(number)
    }

    /// Appends as much as fits to a file, after emptying it if `truncate`.
    pub(crate) fn write(
        &mut self,
        path: &str,
        data: &Data,
        truncate: bool,
        now: u64,
    ) -> Result<(), Errno> {
        let (capacity, mut used) = (self.capacity, self.usage.bytes);
        let inode = self.get_mut(path)?;
        let Content::File(file) = &mut inode.content else {
            return Ok(());
        };
        if truncate {
            used -= std::mem::take(file).len();
        } else if file.allocated() + data.allocated() > limits::TEXT_BYTES {
            return Err(Errno::FileTooLarge);
        }
        let written = data.slice(0, capacity.saturating_sub(used));
        Rc::make_mut(file).append(&written);
        inode.modified = now;
        self.usage.bytes = used + written.len();
        if written.len() < data.len() {
            Err(Errno::NoSpace)
        } else {
            Ok(())
        }
    }

    /// Changes the mode, owner or time of an inode, and if `is_recursive` of those below it.
    /// `change` must leave the contents alone.
    pub fn set_attributes(&mut self, path: &str, is_recursive: bool, change: impl Fn(&mut Inode)) {
        match self.get_mut(path) {
            Ok(inode) if is_recursive => inode.visit(&change),
            Ok(inode) => change(inode),
            Err(_) => {}
        }
    }
}
