//! What people write and choose: templates, pools, claims, volumes, and how a volume is mounted.

use crate::id::ids;
use crate::place::Name;
use crate::variants::variants;
use crate::volume::{Binding, Reclaim};
use strum::{VariantArray, VariantNames};

ids! {
    /// A Sandbox.
    SandboxId;
    /// A pod: its UID. A pod that is made again under the same name is another one.
    PodId;
    /// A SandboxClaim.
    ClaimId;
    /// A PersistentVolumeClaim and the share behind it.
    VolumeId;
}

/// `mountPropagation` of the workspace: which mounts pass between the node and the container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Propagation {
    /// None do (`rprivate`).
    #[strum(serialize = "None")]
    None,
    /// Those of the node reach the container (`rslave`).
    #[strum(serialize = "HostToContainer")]
    HostToContainer,
    /// Those of the container reach the node as well (`rshared`). Kubernetes gives it to
    /// privileged containers only, and gVisor to none.
    #[strum(serialize = "Bidirectional")]
    Bidirectional,
}

impl Propagation {
    /// All three.
    pub const ALL: [Propagation; 3] = variants();

    /// As Kubernetes spells it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// What runs the containers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Runtime {
    /// gVisor: a file server outside the sandbox holds the workspace from the start.
    #[strum(serialize = "gvisor")]
    Gvisor,
    /// Plain Linux.
    #[strum(serialize = "runc")]
    Runc,
}

impl Runtime {
    /// All of them.
    pub const ALL: [Runtime; 2] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// What a SandboxTemplate says of the workspace, an emptyDir. Each sandbox keeps what it was
/// made from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Template {
    /// What runs it.
    pub runtime: Runtime,
    /// `mountPropagation`.
    pub propagation: Propagation,
    /// `dev.gvisor.empty-dir.<volume>.force-shared`. An annotation: changing it makes no member
    /// of a pool stale.
    pub force_shared: bool,
    /// Whether gVisor is told the volume's kind (GKE's webhook does). Without force-shared it
    /// then keeps the emptyDir to itself.
    pub hint: bool,
    /// Whether the agent may mount and unmount.
    pub privileged: bool,
    /// Whether the emptyDir has the sticky bit, so that only its owner may remove what is in it.
    pub sticky: bool,
    /// `volumeClaimTemplates`: each sandbox gets a disk of its own, and owns it.
    pub disk: Option<Reclaim>,
}

impl Template {
    /// The text's template.
    pub const LATE: Template = Template {
        runtime: Runtime::Gvisor,
        propagation: Propagation::HostToContainer,
        force_shared: true,
        hint: true,
        privileged: false,
        sticky: false,
        disk: None,
    };

    /// Whether what is in the emptyDir on the node is in the container's workspace at all.
    #[must_use]
    pub const fn shares(&self) -> bool {
        matches!(self.runtime, Runtime::Runc) || self.force_shared || !self.hint
    }

    /// Whether members made from the other template are stale. Annotations do not count.
    #[must_use]
    pub fn rolls(&self, other: &Template) -> bool {
        Template { force_shared: other.force_shared, ..*self } != *other
    }
}

/// `updateStrategy` of a SandboxWarmPool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Strategy {
    /// Stale members stay and may be adopted; new ones are made from the new template.
    #[strum(serialize = "OnReplenish")]
    OnReplenish,
    /// Stale members are replaced, and no claim takes them.
    #[strum(serialize = "Recreate")]
    Recreate,
}

impl Strategy {
    /// All of them.
    pub const ALL: [Strategy; 2] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// What becomes of a claim that expires (`shutdownPolicy`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Shutdown {
    /// The claim stays, and the controller deletes its sandbox.
    #[strum(serialize = "Retain")]
    Retain,
    /// The claim is deleted in the background.
    #[strum(serialize = "Delete")]
    Delete,
    /// The claim is deleted in the foreground.
    #[strum(serialize = "DeleteForeground")]
    DeleteForeground,
}

impl Shutdown {
    /// All of them.
    pub const ALL: [Shutdown; 3] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// A SandboxClaim as somebody wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimSpec {
    /// Its name.
    pub name: Name,
    /// Whether it is made with the orchestrator's finalizer, `agent.sandbox/storage-cleanup`.
    pub finalizer: bool,
    /// Whether it brings `env` or `volumeClaimTemplates`; then no warm sandbox will do.
    pub own_spec: bool,
    /// What becomes of it when it expires.
    pub shutdown: Shutdown,
}

impl ClaimSpec {
    /// A claim as the text writes it.
    #[must_use]
    pub const fn new(name: Name) -> ClaimSpec {
        ClaimSpec { name, finalizer: true, own_spec: false, shutdown: Shutdown::Retain }
    }
}

/// Who owns the files of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Owner {
    /// Root: the agent, uid 1000, may not write.
    #[strum(serialize = "root")]
    Root,
    /// The agent.
    #[strum(serialize = "agent")]
    Agent,
}

impl Owner {
    /// All of them.
    pub const ALL: [Owner; 2] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// A volume for a session: a PersistentVolumeClaim that no pod names.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeSpec {
    /// The claim's name.
    pub name: Name,
    /// The class's binding mode.
    pub binding: Binding,
    /// The class's reclaim policy.
    pub reclaim: Reclaim,
    /// Whose the files are before the first session.
    pub owner: Owner,
    /// How many files are there before the first session.
    pub files: u32,
    /// Whether they lie in one subdirectory, and not side by side in the volume's root.
    pub nested: bool,
}

impl VolumeSpec {
    /// A new, empty volume as the text writes it.
    #[must_use]
    pub const fn new(name: Name) -> VolumeSpec {
        let (binding, reclaim, owner) = (Binding::Immediate, Reclaim::Delete, Owner::Root);
        VolumeSpec { name, binding, reclaim, owner, files: 0, nested: true }
    }
}

/// How the daemon mounts a volume for a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Mode {
    /// For this session alone.
    #[strum(serialize = "rw")]
    ReadWrite,
    /// Beside others that have it `Shared` as well.
    #[strum(serialize = "shared")]
    Shared,
    /// Read-only: mounted, then mounted again with the flag, as mount(8) does.
    #[strum(serialize = "ro")]
    ReadOnly,
    /// Read-only in one mount(2) call together with the bind. The kernel ignores the flag, so it
    /// is read-write.
    #[strum(serialize = "ro-in-one-call")]
    ReadOnlyInOneCall,
}

impl Mode {
    /// All of them.
    pub const ALL: [Mode; 4] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// Whether one can write through it.
    #[must_use]
    pub const fn writes(self) -> bool {
        !matches!(self, Mode::ReadOnly)
    }

    /// Whether two sessions with these may have a volume at once.
    #[must_use]
    pub const fn agrees(self, other: Mode) -> bool {
        matches!((self, other), (Mode::ReadOnly, _) | (_, Mode::ReadOnly) | (Mode::Shared, Mode::Shared))
    }
}

/// Where the daemon is told to mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Target {
    /// `user_data` in the emptyDir.
    #[strum(serialize = "subdirectory")]
    Subdirectory,
    /// The emptyDir itself.
    #[strum(serialize = "root")]
    Root,
    /// A path that leads out of the emptyDir, with `..` in it.
    #[strum(serialize = "outside")]
    HostPath,
}

impl Target {
    /// All of them.
    pub const ALL: [Target; 3] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// Where the orchestrator writes `.ready`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Mark {
    /// In the emptyDir, a local file.
    #[strum(serialize = "directory")]
    Directory,
    /// In the volume, through the node's own mount: seen at once, and there for the next session
    /// as well.
    #[strum(serialize = "volume")]
    Volume,
    /// In the volume, from another client. The node's cache of missing names hides it, for half a
    /// minute after the agent's first look.
    #[strum(serialize = "server")]
    Server,
}

impl Mark {
    /// All of them.
    pub const ALL: [Mark; 3] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// How claims and sandboxes are deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Cascade {
    /// The owner first: its dependents are collected when it is gone.
    #[strum(serialize = "background")]
    Background,
    /// The dependents first; finalizers of the owner do not hold them.
    #[strum(serialize = "foreground")]
    Foreground,
}

impl Cascade {
    /// All of them.
    pub const ALL: [Cascade; 2] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// What the agent may do to the mount point while it is the agent's to change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Tamper {
    /// Puts a symbolic link in its place.
    #[strum(serialize = "link")]
    Link,
    /// Puts a directory of its own in its place.
    #[strum(serialize = "own")]
    Own,
    /// Removes it.
    #[strum(serialize = "remove")]
    Remove,
}

impl Tamper {
    /// All of them.
    pub const ALL: [Tamper; 3] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// How the daemon gets at a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Access {
    /// `mount -t nfs`, once for each volume (the text). The same share on the same directory
    /// again is no second mount.
    #[strum(serialize = "nfs")]
    Nfs,
    /// `mount --bind` of a directory of one share (the reference implementation). It stacks.
    #[strum(serialize = "bind")]
    Bind,
}

impl Access {
    /// All of them.
    pub const ALL: [Access; 2] = variants();

    /// The word for it, as stories write it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}
