//! Where data is, and the comparison of that with what a pod gets.

use std::path::{Component, Path, PathBuf};
use tsunagu_parser::observed::{Mount, MountSource, Pod};

/// A directory on a PV or on a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    storage: Storage,
    path: PathBuf,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Storage {
    /// The PV with this name.
    Volume(String),
    /// The node with this name.
    Node(String),
    /// Whichever PV the PVC with this name has.
    Claim(String),
    /// Whichever node the pod runs on.
    OwnNode,
    /// A volume that the pod defines itself.
    Inline(String),
}

/// Where the data of a mount is, or what the mount gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// There is no data, or the mount starts empty.
    Nowhere,
    At(Location),
    /// There are several candidates, or the input does not show any.
    Unknown,
}

/// How what a pod gets relates to its data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// The pod gets its data.
    Same,
    /// The pod has no data yet.
    New,
    /// The data is somewhere else.
    Different,
    /// The input does not show where the data is, or what the pod gets.
    Unknown,
}

impl Comparison {
    pub(crate) fn of(data: &Place, gets: &Place) -> Comparison {
        match (data, gets) {
            (Place::Nowhere, _) => Comparison::New,
            (Place::Unknown, _) | (_, Place::Unknown) => Comparison::Unknown,
            _ if data == gets => Comparison::Same,
            _ => Comparison::Different,
        }
    }

    /// Returns whether the pod may start.
    #[must_use]
    pub fn keeps_data(self) -> bool {
        matches!(self, Comparison::Same | Comparison::New)
    }
}

impl Place {
    /// The root of the PV with this name.
    pub(crate) fn volume(name: &str) -> Place {
        Place::At(Location {
            storage: Storage::Volume(name.into()),
            path: PathBuf::new(),
        })
    }

    /// A directory of a node, which may be unknown.
    pub(crate) fn on_node(node: Option<&str>, path: &str) -> Place {
        node.map_or(Place::Unknown, |node| {
            Place::At(Location {
                storage: Storage::Node(node.into()),
                path: path.into(),
            })
        })
    }
}

/// A pod or a pod template, and the name after which a StatefulSet names its PVCs.
#[derive(Clone, Copy)]
pub struct NamedSpec<'a> {
    /// The pod or template.
    pub spec: &'a Pod,
    /// The name of the pod.
    pub name: &'a str,
    /// The data directory of each container for which that is known, by the container's name.
    pub directories: &'a [(&'a str, PathBuf)],
}

/// Data that the next version of a pod does not find.
#[derive(Clone, Debug)]
pub struct Relocation<'a> {
    /// The mount of the old pod.
    pub old: &'a Mount,
    /// Where the old container has the data, at or below that mount.
    pub old_path: PathBuf,
    /// Where the new container looks for it. That differs only if its data directory does.
    pub new_path: PathBuf,
    /// The mount of the new pod that has `new_path`, if any.
    pub new: Option<&'a Mount>,
    /// `Unknown` if the new pod can reach the data under another path, and otherwise `Different`.
    pub comparison: Comparison,
}

impl<'a> NamedSpec<'a> {
    /// Returns the name of the PVC behind one of its mounts.
    #[must_use]
    pub fn claim_of(self, mount: &Mount) -> Option<String> {
        match &mount.source {
            MountSource::Claim(name) => Some(name.clone()),
            MountSource::ClaimTemplate => Some(format!("{}-{}", mount.volume, self.name)),
            _ => None,
        }
    }

    /// Returns the directory that a mount shows, unless that goes with the pod.
    fn location(self, mount: &Mount) -> Option<Location> {
        let (storage, root) = match &mount.source {
            MountSource::Scratch => return None,
            MountSource::HostPath(path) => (Storage::OwnNode, path.as_str()),
            MountSource::Remote { storage, path } => (Storage::Inline(storage.clone()), &**path),
            MountSource::Other(kind) => (Storage::Inline(kind.clone()), ""),
            _ => (Storage::Claim(self.claim_of(mount)?), ""),
        };
        let path = Path::new(root).join(&mount.sub_path);
        let path = path
            .components()
            .filter(|it| *it != Component::CurDir)
            .collect();
        Some(Location { storage, path })
    }

    /// Returns the directory that a mount shows at `path`, which is a path of its container.
    fn location_at(self, mount: &Mount, path: &Path) -> Option<Location> {
        let mut location = self.location(mount)?;
        location.path.push(path.strip_prefix(&mount.path).ok()?);
        Some(location)
    }

    fn mounts_of(self, container: &str) -> impl Iterator<Item = &'a Mount> {
        (self.spec.mounts.iter()).filter(move |it| it.container == container)
    }

    /// Returns the container of each mount of `new`, if it has none in this pod.
    fn added_containers(self, new: NamedSpec<'a>) -> impl Iterator<Item = &'a str> {
        let containers = new.spec.mounts.iter().map(|it| it.container.as_str());
        containers.filter(move |it| self.mounts_of(it).next().is_none())
    }

    /// Returns the data directory of a container, if that is known.
    #[must_use]
    pub fn directory(self, container: &str) -> Option<&'a Path> {
        let (_, path) = self.directories.iter().find(|(it, _)| *it == container)?;
        Some(path)
    }
}

/// Returns the innermost of `mounts` that has a path.
fn covering<'a>(mounts: impl Iterator<Item = &'a Mount>, path: &Path) -> Option<&'a Mount> {
    let outer = mounts.filter(|it| path.starts_with(&it.path));
    outer.max_by_key(|it| Path::new(&it.path).iter().count())
}

/// Returns what `path` becomes if the directory `from` moves to `to`.
#[must_use]
pub fn rebase(path: &Path, from: &Path, to: &Path) -> Option<PathBuf> {
    Some(to.iter().chain(path.strip_prefix(from).ok()?).collect())
}

/// Returns the container of `new` that does the work of a container of `old`: the one of its name,
/// or else the only one that is added.
fn successor<'a>(container: &'a str, old: NamedSpec<'a>, new: NamedSpec<'a>) -> Option<&'a str> {
    if new.mounts_of(container).next().is_some() {
        return Some(container);
    }
    let mut added = old.added_containers(new);
    added.next().filter(|first| added.all(|it| it == *first))
}

/// Returns the paths at which a mount may have data, each with the path at which the new pod looks
/// for that. They are its root or its data directory, and then those that new volumes hide. Whoever
/// mounts an `emptyDir` there means to have a scratch directory.
fn data_paths(mount: &Mount, old: NamedSpec<'_>, new: NamedSpec<'_>) -> Vec<(PathBuf, PathBuf)> {
    let (container, root) = (mount.container.as_str(), Path::new(&mount.path));
    let Some(successor) = successor(container, old, new) else {
        return vec![(root.into(), root.into())];
    };
    let is_on_mount = |path: &Path| covering(old.mounts_of(container), path) == Some(mount);
    let (from, to) = match old.directory(container).zip(new.directory(successor)) {
        Some((from, to)) if is_on_mount(from) => (from, to.to_owned()),
        Some((from, to)) => (root, rebase(root, from, to).unwrap_or(root.into())),
        None => (root, root.into()),
    };
    let inner = (new.mounts_of(successor)).filter(|it| it.source != MountSource::Scratch);
    let inner = inner.filter_map(|it| {
        let path = rebase(it.path.as_ref(), &to, from)?;
        (path != from && is_on_mount(&path)).then(|| (path, it.path.clone().into()))
    });
    [(from.into(), to.clone())]
        .into_iter()
        .chain(inner)
        .collect()
}

/// Compares the mounts of two versions of a pod, given the same PVs and the same node. Returns at
/// most one relocation for each old mount.
#[must_use]
pub fn relocations<'a>(old: NamedSpec<'a>, new: NamedSpec<'a>) -> Vec<Relocation<'a>> {
    let has_new_container = old.added_containers(new).next().is_some();
    let relocate = |mount: &'a Mount, (old_path, new_path): (PathBuf, PathBuf)| {
        let data = old.location_at(mount, &old_path)?;
        let successor = successor(&mount.container, old, new);
        let others = new.spec.mounts.iter();
        let others = others.filter(|it| successor.is_none_or(|name| it.container == name));
        let covering = covering(others, &new_path);
        let gets = covering.and_then(|it| new.location_at(it, &new_path));
        let is_reachable = (new.spec.mounts.iter().filter_map(|it| new.location(it)))
            .any(|it| it.storage == data.storage && data.path.starts_with(&it.path));
        let comparison =
            match Comparison::of(&Place::At(data), &gets.map_or(Place::Nowhere, Place::At)) {
                Comparison::Same => return None,
                // A container that was removed needs no data, as long as the others have it.
                _ if is_reachable
                    && successor.is_none()
                    && !has_new_container
                    && covering.is_none() =>
                {
                    return None;
                }
                _ if is_reachable => Comparison::Unknown,
                different => different,
            };
        Some(Relocation {
            old: mount,
            old_path,
            new_path,
            new: covering,
            comparison,
        })
    };
    // The files of a read-only `hostPath` or share are not the pod's own.
    let own = (old.spec.mounts.iter()).filter(|it| it.is_writable || old.claim_of(it).is_some());
    let first = own.filter_map(|mount| {
        let mut paths = data_paths(mount, old, new).into_iter();
        paths.find_map(|it| relocate(mount, it))
    });
    first.collect()
}
