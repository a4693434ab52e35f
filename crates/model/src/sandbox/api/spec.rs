//! The specs of templates, pools, claims and volumes, and the options for mounting a volume.
//!
//! The *agent* is the process in a sandbox, and the *daemon* mounts volumes on the node at the
//! request of the *orchestrator*. See [`crate::sandbox`] for an overview, and for the GKE Agent
//! Sandbox guide that the defaults follow. A *story* is a YAML file that describes a simulation.

use crate::id::ids;
use crate::names::Name;
use crate::variants::variants;
use strum::{VariantArray, VariantNames};

ids! {
    /// The ID of a Sandbox.
    SandboxId;
    /// The UID of a pod. A pod recreated with the same name has a new ID.
    PodId;
    /// The ID of a SandboxClaim.
    ClaimId;
    /// The ID of a PersistentVolumeClaim and the share behind it.
    VolumeId;
}

/// The emptyDir's `mountPropagation`: which mounts propagate between the node and the container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum MountPropagation {
    /// No mounts propagate (`rprivate`).
    None,
    /// The node's mounts propagate to the container (`rslave`).
    HostToContainer,
    /// The container's mounts also propagate to the node (`rshared`). Kubernetes allows this only
    /// for privileged containers, and gVisor not at all.
    Bidirectional,
}

impl MountPropagation {
    /// All propagation modes.
    pub const ALL: [MountPropagation; 3] = variants();

    /// Returns the name used in the Kubernetes API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// The container runtime.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Runtime {
    /// gVisor. Its file proxy (the Gofer) opens the emptyDir when the sandbox starts.
    #[strum(serialize = "gvisor")]
    Gvisor,
    /// Plain Linux containers.
    #[strum(serialize = "runc")]
    Runc,
}

impl Runtime {
    /// All runtimes.
    pub const ALL: [Runtime; 2] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// The settings of a SandboxTemplate that affect the workspace, which is an emptyDir.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Template {
    /// The container runtime.
    pub runtime: Runtime,
    /// `mountPropagation`.
    pub propagation: MountPropagation,
    /// The `dev.gvisor.empty-dir.<volume>.force-shared` annotation. Without it, gVisor on GKE backs
    /// the emptyDir with a filesystem inside the sandbox.
    pub force_shared: bool,
    /// Whether the agent may mount and unmount.
    pub privileged: bool,
    /// Whether the emptyDir has the sticky bit, so that only the owner of an entry may remove it.
    pub sticky: bool,
}

impl Template {
    /// The template from the guide.
    pub const LATE_BINDING: Template = Template {
        runtime: Runtime::Gvisor,
        propagation: MountPropagation::HostToContainer,
        force_shared: true,
        privileged: false,
        sticky: false,
    };

    /// Returns `true` if the container's workspace is backed by the emptyDir on the node.
    #[must_use]
    pub const fn shares_empty_dir(&self) -> bool {
        matches!(self.runtime, Runtime::Runc) || self.force_shared
    }

    /// Returns `true` if a path lookup in the running container finds a mount that the node has
    /// made at `target` since the container started, provided that the node's mounts are shared.
    ///
    /// On plain Linux, a lookup sees a mount over the emptyDir itself. Under gVisor it does not,
    /// because gVisor's file proxy (the Gofer) keeps the old directory open.
    #[must_use]
    pub fn receives_mount(&self, target: MountTarget) -> bool {
        let is_in_view = match target {
            MountTarget::Subdirectory => true,
            MountTarget::Root => self.runtime == Runtime::Runc,
            MountTarget::HostPath => false,
        };
        is_in_view && self.shares_empty_dir() && self.propagation != MountPropagation::None
    }
}

/// What happens to a claim when it expires (`shutdownPolicy`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum ShutdownPolicy {
    /// The claim is retained, and the controller deletes its sandbox.
    Retain,
    /// The claim is deleted in the background.
    Delete,
    /// The claim is deleted in the foreground.
    DeleteForeground,
}

impl ShutdownPolicy {
    /// All policies.
    pub const ALL: [ShutdownPolicy; 3] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// The spec of a SandboxClaim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimSpec {
    /// The claim's name.
    pub name: Name,
    /// Whether the claim is created with the orchestrator's `agent.sandbox/storage-cleanup`
    /// finalizer.
    pub finalizer: bool,
    /// What happens to the claim when it expires.
    pub shutdown: ShutdownPolicy,
}

impl ClaimSpec {
    /// Creates a claim with the guide's settings.
    #[must_use]
    pub const fn new(name: Name) -> ClaimSpec {
        ClaimSpec {
            name,
            finalizer: true,
            shutdown: ShutdownPolicy::Retain,
        }
    }
}

/// The owner of the files on a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum FileOwner {
    /// Root, so the agent (UID 1000) cannot write.
    #[strum(serialize = "root")]
    Root,
    /// The agent.
    #[strum(serialize = "agent")]
    Agent,
}

impl FileOwner {
    /// All owners.
    pub const ALL: [FileOwner; 2] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// The spec of a session's volume: a PersistentVolumeClaim that no pod refers to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeSpec {
    /// The PVC's name.
    pub name: Name,
    /// The owner of the files before the first session.
    pub owner: FileOwner,
    /// The number of files before the first session.
    pub files: u32,
    /// Whether the files are in one subdirectory rather than directly in the volume's root.
    pub nested: bool,
}

impl VolumeSpec {
    /// Creates an empty volume with the guide's settings.
    #[must_use]
    pub const fn new(name: Name) -> VolumeSpec {
        VolumeSpec {
            name,
            owner: FileOwner::Root,
            files: 0,
            nested: true,
        }
    }
}

/// How the daemon mounts a volume for a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum MountMode {
    /// Read-write and exclusive to this session.
    #[strum(serialize = "rw")]
    ReadWrite,
    /// Read-only, by mounting and then remounting with the flag, as mount(8) does.
    #[strum(serialize = "ro")]
    ReadOnly,
    /// A bind mount with the read-only flag in a single mount(2) call. The kernel ignores the flag,
    /// so the mount is read-write.
    #[strum(serialize = "ro-in-one-call")]
    ReadOnlyInOneCall,
}

impl MountMode {
    /// All modes.
    pub const ALL: [MountMode; 3] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }

    /// Returns `true` if the mount can be written to.
    #[must_use]
    pub const fn is_writable(self) -> bool {
        !matches!(self, MountMode::ReadOnly)
    }

    /// Returns `true` if two sessions with these modes may mount a volume at the same time.
    #[must_use]
    pub const fn is_compatible_with(self, other: MountMode) -> bool {
        matches!(
            (self, other),
            (MountMode::ReadOnly, _) | (_, MountMode::ReadOnly)
        )
    }
}

/// The path at which the daemon is asked to mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum MountTarget {
    /// `user_data` in the emptyDir.
    Subdirectory,
    /// The emptyDir itself.
    Root,
    /// A path that escapes the emptyDir through `..`.
    HostPath,
}

impl MountTarget {
    /// All targets.
    pub const ALL: [MountTarget; 3] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// Where the orchestrator writes `.ready`, the file that signals to the agent that it may start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum ReadyLocation {
    /// In the emptyDir, as a local file.
    Directory,
    /// On the volume, through the node's own mount. It is visible immediately, but also remains for
    /// the next session.
    Volume,
    /// On the volume, from another client. The node's negative lookup cache hides it for about 30 s
    /// after the agent's first check.
    Server,
}

impl ReadyLocation {
    /// All locations.
    pub const ALL: [ReadyLocation; 3] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// The cascading deletion policy for claims and sandboxes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum Cascade {
    /// The owner is deleted first, and its dependents are garbage-collected afterwards.
    #[strum(serialize = "background")]
    Background,
    /// The dependents are deleted first. The owner's finalizers do not protect them.
    #[strum(serialize = "foreground")]
    Foreground,
}

impl Cascade {
    /// All policies.
    pub const ALL: [Cascade; 2] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// What the agent can do to the mount point while it has permission to change it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum TamperAction {
    /// Replaces it with a symbolic link.
    Symlink,
    /// Replaces it with a directory that the agent owns.
    OwnDirectory,
    /// Removes it.
    Remove,
}

impl TamperAction {
    /// All actions.
    pub const ALL: [TamperAction; 3] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}

/// How the daemon mounts a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, VariantNames, VariantArray)]
pub enum MountMethod {
    /// `mount -t nfs` for each volume, as in the guide. Mounting the same share on the same
    /// directory again has no effect.
    #[strum(serialize = "nfs")]
    Nfs,
    /// `mount --bind` of a directory in a single share, as in the reference implementation.
    /// Repeated mounts stack.
    #[strum(serialize = "bind")]
    Bind,
}

impl MountMethod {
    /// All methods.
    pub const ALL: [MountMethod; 2] = variants();

    /// Returns the name used in stories.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        <Self as VariantNames>::VARIANTS[self as usize]
    }
}
