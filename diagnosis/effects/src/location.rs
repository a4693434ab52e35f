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
}

/// A mount whose data the next version of a pod does not find at the same path.
#[derive(Clone, Debug)]
pub struct Relocation<'a> {
    /// The mount of the old pod.
    pub old: &'a Mount,
    /// The mount of the new pod that has the path instead, if any.
    pub new: Option<&'a Mount>,
    /// `Unknown` if the new pod can reach the data under another path, and otherwise `Different`.
    pub comparison: Comparison,
}

impl NamedSpec<'_> {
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
}

/// Compares the mounts of two versions of a pod, given the same PVs and the same node.
#[must_use]
pub fn relocations<'a>(old: NamedSpec<'a>, new: NamedSpec<'a>) -> Vec<Relocation<'a>> {
    let is_old = |name: &str| old.spec.mounts.iter().any(|it| it.container == name);
    let has_new_container = new.spec.mounts.iter().any(|it| !is_old(&it.container));
    let relocate = |mount: &'a Mount| {
        // The files of a read-only `hostPath` or share are not the pod's own.
        let is_own = mount.is_writable || old.claim_of(mount).is_some();
        let data = old.location(mount).filter(|_| is_own)?;
        let is_kept = (new.spec.mounts.iter()).any(|it| it.container == mount.container);
        let others = new.spec.mounts.iter();
        let others = others.filter(|it| !is_kept || it.container == mount.container);
        let path = Path::new(&mount.path);
        let covering = others.filter(|it| path.starts_with(&it.path));
        let covering = covering.max_by_key(|it| it.path.len());
        let gets = covering.and_then(|it| {
            let mut location = new.location(it)?;
            location.path.push(path.strip_prefix(&it.path).ok()?);
            Some(Place::At(location))
        });
        let is_reachable = (new.spec.mounts.iter().filter_map(|it| new.location(it)))
            .any(|it| it.storage == data.storage && data.path.starts_with(&it.path));
        let comparison = match Comparison::of(&Place::At(data), &gets.unwrap_or(Place::Nowhere)) {
            Comparison::Same => return None,
            // A container that was removed needs no data, as long as the others have it.
            _ if is_reachable && !is_kept && !has_new_container && covering.is_none() => {
                return None;
            }
            _ if is_reachable => Comparison::Unknown,
            different => different,
        };
        Some(Relocation {
            old: mount,
            new: covering,
            comparison,
        })
    };
    old.spec.mounts.iter().filter_map(relocate).collect()
}
