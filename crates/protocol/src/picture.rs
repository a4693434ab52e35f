//! The picture of a cluster: a row of disks above a row of machines with their pods.
//!
//! A [`Switch`] is a control with which the reader causes or repairs a failure, such as turning off
//! the power of a node.

use serde::{Deserialize, Serialize};

/// The cluster while it takes one step, such as the detaching of a volume.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// The step, as an instruction such as "Detach pv-1 from node-a".
    pub caption: String,
    /// The state during the step, in which the objects that the step affects are marked.
    pub picture: Picture,
}

/// The objects to draw.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Picture {
    /// The upper row.
    pub disks: Vec<Disk>,
    /// The lower row, sorted by zone.
    pub machines: Vec<Machine>,
    /// The line of text below the machines. It gives the state of etcd's quorum, says that the
    /// state of the machines is hidden, or is empty.
    pub legend: Vec<Span>,
    /// Whether etcd has lost its quorum.
    pub has_lost_quorum: bool,
    /// The number of pods, nodes and disks for which there is no room. Idle nodes do not count.
    pub omitted: usize,
    /// For each part of the picture that can be selected, the switches that the page then shows.
    pub switch_groups: Vec<SwitchGroup>,
    /// The writes and the refused attaches of the last request, which the page animates.
    pub transfers: Vec<Transfer>,
}

/// A part of a label. The page puts a space between the parts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Span {
    /// Ordinary text.
    Plain(String),
    /// The name of an object.
    Name(String),
    /// Something that is wrong.
    Warning(String),
    /// A file that is gone.
    Deleted(String),
    /// Text for a screen reader only.
    Hidden(String),
}

/// A label that can be clicked. It stands for an object such as a pod, a node or a PVC.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Object {
    /// Its text.
    pub label: Vec<Span>,
    /// The commands that the page suggests when the label is clicked.
    pub offers: Vec<String>,
    /// The part of the picture that becomes selected when the label is clicked, if any.
    pub selects: Option<Selection>,
}

/// The part of the picture that the reader has clicked last. It determines which switches are
/// shown.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Selection {
    /// The node or the zone with this name.
    Domain(String),
    /// Any PV or PVC. The page then shows the switch of the CSI driver.
    Storage,
}

/// A PV, one node's directory for a `hostPath` PV, a PVC without a PV, or a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Disk {
    /// Unique within a picture.
    pub id: usize,
    /// Its label.
    pub name: String,
    /// Whether the storage exists. It does not for a PVC without a PV, for example.
    pub exists: bool,
    /// Whether two nodes have written to the disk at once, or it was detached while a pod was
    /// writing.
    pub is_corrupt: bool,
    /// Whether it is a snapshot.
    pub is_snapshot: bool,
    /// The name of the file that is shown, or else of the directory that is listed.
    pub title: String,
    /// The last lines of that file, or the first file names in that directory.
    pub lines: Vec<String>,
    /// Whether [`lines`](Self::lines) are file names.
    pub is_listing: bool,
    /// How full the disk is, in percent, or `None` below 1%.
    pub usage: Option<u8>,
    /// The label above the disk, which describes the PV or the snapshot.
    pub facts: Option<Object>,
    /// The label below the disk, which describes the PVC.
    pub claim: Option<Object>,
    /// Whether the reader's last change has affected it.
    pub is_changed: bool,
    /// Whether the step that this [`Frame`] shows creates, expands or deletes the disk.
    pub is_active: bool,
}

/// A node, or the area for the pods that are not scheduled.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Machine {
    /// Its zone, whose label can be empty.
    pub zone: Object,
    /// The node, or `None` in the area for the pods that are not scheduled.
    pub node: Option<Node>,
    /// The columns in which the machine's pods are drawn.
    pub slots: Vec<Slot>,
}

/// The state of a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// The node's label: its name, and its status and taints if they are not normal.
    pub object: Object,
    /// Further labels, one per line: the state of the node's etcd member and of its machine, the
    /// failure domains that it depends on, and why a Pending pod cannot be scheduled on it.
    pub roles: Vec<Vec<Span>>,
    /// Whether the node is powered off, disconnected or NotReady.
    pub is_down: bool,
    /// Whether a volume is attached to it.
    pub is_attached: bool,
    /// Whether the reader's last change has affected it.
    pub is_changed: bool,
}

/// One column of a [`Machine`], which holds at most one pod.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Slot {
    /// The pod, or `None` if the column stands for the volumes that are attached to the node but
    /// used by no pod.
    pub pod: Option<Pod>,
    /// For each of [`Picture::disks`], the line from that disk to the column's node, if there is
    /// one.
    pub wires: Vec<Option<Wire>>,
}

/// The state of a line in the picture. A line from a disk to a node is an attachment, and a line
/// from a node to a pod is a mount.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Wire {
    /// The volume is attached or mounted.
    Connected,
    /// The frame's step is attaching or mounting the volume.
    Connecting,
    /// The frame's step is detaching or unmounting the volume.
    Disconnecting,
    /// A pod is waiting for the attach or the mount.
    Waiting,
    /// The attach or the mount will not succeed without action.
    Blocked,
}

/// The state of a pod.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Pod {
    /// Unique within a session.
    pub id: usize,
    /// The pod's label, which shows its name.
    pub object: Object,
    /// How it is drawn.
    pub look: Look,
    /// The status that kubectl shows, and how the pod's actual state differs from it.
    pub status: Vec<Span>,
    /// The pod's mounts of PVs.
    pub mounts: Vec<Mount>,
    /// Its files outside PVs.
    pub files: Vec<PodFile>,
    /// Further labels: the owner of the pod's Sandbox, and the PodDisruptionBudget that blocks its
    /// eviction.
    pub notes: Vec<Object>,
    /// Whether it is waiting for something.
    pub is_stuck: bool,
    /// Whether the reader's last change has affected it.
    pub is_changed: bool,
    /// Whether the step that this [`Frame`] shows stops, removes or starts the pod.
    pub is_active: bool,
}

/// A PV's mount in a pod.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Mount {
    /// The mount path in the container.
    pub path: String,
    /// The state of the mount.
    pub wire: Wire,
}

/// How a pod is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Look {
    /// Running or completed.
    Healthy,
    /// The pod is Terminating, or its actual state differs from the status in the API server.
    Unconfirmed,
    /// A container keeps failing.
    Crashing,
    /// Deleted.
    Ended,
    /// The pod is in any other state, such as Pending, or running but not ready.
    Waiting,
}

/// An excerpt of the largest file that a pod has in one kind of storage outside PVs, such as its
/// container or an emptyDir.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PodFile {
    /// The sentence that says where the file is or was.
    pub caption: String,
    /// The file's path, and the number of other files in the same kind of storage.
    pub title: String,
    /// Its last lines.
    pub lines: Vec<String>,
    /// Whether it has just been lost.
    pub is_lost: bool,
}

/// The switches that the page shows while one part of the picture is selected.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SwitchGroup {
    /// The selected part, or `None` if nothing is selected.
    pub selection: Option<Selection>,
    /// The switches, in the order in which they are shown.
    pub switches: Vec<Switch>,
}

/// A control that causes or repairs a failure, by running `sim ACTION OPERAND`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Switch {
    /// Its label.
    pub label: String,
    /// Whether the switch is on, or `None` to draw a button that does not reveal the state.
    pub is_on: Option<bool>,
    /// The subcommand.
    pub action: SimCommand,
    /// The name of the node, zone or other failure domain that the command acts on. Empty for the
    /// switch of the CSI driver.
    pub operand: String,
}

/// A subcommand of `sim`, the playground's command that causes and repairs failures.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[expect(missing_docs, reason = "`sim --help` describes them")]
pub enum SimCommand {
    PowerOn,
    PowerOff,
    Connect,
    Disconnect,
    RepairDriver,
    FailDriver,
}

/// A write or a refused attach, which the page animates as a marker that moves between a disk and a
/// pod.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Transfer {
    /// The [`Disk::id`] of the disk that was written to, or could not be attached.
    pub disk: usize,
    /// The [`Pod::id`] of the pod that has written to the disk, or is waiting for it.
    pub pod: usize,
    /// What happened.
    pub kind: TransferKind,
}

/// The event that a [`Transfer`] shows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum TransferKind {
    /// The volume could not be attached for the pod, because it is attached to another node.
    Refusal,
    /// The pod has written to the volume.
    Write,
}
