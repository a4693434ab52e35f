//! The picture of a cluster: a row of disks above a row of machines with their pods.

use serde::{Deserialize, Serialize};

/// The cluster while it takes one step, such as the detaching of a volume.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    /// The step, as an instruction such as "Detach pv-1 from node-a".
    pub caption: String,
    /// The state during the step, with what it acts on marked.
    pub picture: Picture,
}

/// The objects to draw.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Picture {
    /// The upper row.
    pub disks: Vec<Disk>,
    /// The lower row, sorted by zone.
    pub machines: Vec<Machine>,
    /// The line below them: the state of etcd's quorum, a note that the state of the machines is
    /// hidden, or nothing.
    pub legend: Vec<Span>,
    /// Whether etcd has lost its quorum.
    pub has_lost_quorum: bool,
    /// The number of pods, nodes and disks for which there is no room. Idle nodes do not count.
    pub omitted: usize,
    /// The switches that the page shows, for each possible selection.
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

/// A label that can be clicked.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Object {
    /// Its text.
    pub label: Vec<Span>,
    /// The commands that a click offers.
    pub offers: Vec<String>,
    /// What a click selects.
    pub selects: Option<Selection>,
}

/// What the reader has clicked last.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Selection {
    /// The node or the zone with this name.
    Domain(String),
    /// A PV or a PVC, which depend on the driver.
    Storage,
}

/// A PV, one node's directory for a `hostPath` PV, a PVC without a PV, or a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Disk {
    /// Unique within a picture.
    pub id: usize,
    /// Its label.
    pub name: String,
    /// Whether there is storage behind it.
    pub exists: bool,
    /// Whether two nodes have written to it at once, or it was detached from a writer.
    pub is_corrupt: bool,
    /// Whether it is a snapshot.
    pub is_snapshot: bool,
    /// The name of its only file, or else of its directory.
    pub title: String,
    /// The end of that file, or the names of its first files.
    pub lines: Vec<String>,
    /// Whether the lines are names.
    pub is_listing: bool,
    /// How full it is, in percent, unless that is less than 1.
    pub usage: Option<u8>,
    /// The label above it.
    pub facts: Option<Object>,
    /// The PVC below it.
    pub claim: Option<Object>,
    /// Whether the reader's last change has affected it.
    pub is_changed: bool,
    /// Whether the step of the frame creates, expands or deletes it.
    pub is_active: bool,
}

/// A node, or the place of the pods that have none.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Machine {
    /// Its zone, whose label can be empty.
    pub zone: Object,
    /// The node.
    pub node: Option<Node>,
    /// Its columns.
    pub slots: Vec<Slot>,
}

/// The state of a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// Its name, and its status and taints if they are not normal.
    pub object: Object,
    /// Its state as a member of etcd and as a machine, what it depends on, and why it cannot take a
    /// pending pod.
    pub roles: Vec<Vec<Span>>,
    /// Whether it is off, cut off or NotReady.
    pub is_down: bool,
    /// Whether a volume is attached to it.
    pub is_attached: bool,
    /// Whether the reader's last change has affected it.
    pub is_changed: bool,
}

/// A column of the lower row.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Slot {
    /// The pod, or `None` for the attached volumes that no pod uses.
    pub pod: Option<Pod>,
    /// The line from its node to each of [`Picture::disks`].
    pub wires: Vec<Option<Wire>>,
}

/// The state of an attachment, which is a line from a disk to a node, or of a mount, which leads on
/// from there to a pod.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Wire {
    /// In place.
    Connected,
    /// The step of the frame makes it.
    Connecting,
    /// The step of the frame removes it.
    Disconnecting,
    /// Wanted, but not there yet.
    Waiting,
    /// Stuck until somebody acts.
    Blocked,
}

/// The state of a pod.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Pod {
    /// Unique within a session.
    pub id: usize,
    /// Its name.
    pub object: Object,
    /// How it is drawn.
    pub look: Look,
    /// Its status, and how the truth differs.
    pub status: Vec<Span>,
    /// The pod's mounts of PVs.
    pub mounts: Vec<Mount>,
    /// Its files outside PVs.
    pub files: Vec<PodFile>,
    /// Its sandbox's owner, and the budget that blocks its eviction.
    pub notes: Vec<Object>,
    /// Whether it is waiting for something.
    pub is_stuck: bool,
    /// Whether the reader's last change has affected it.
    pub is_changed: bool,
    /// Whether the step of the frame stops, removes or starts it.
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
    /// Terminating, or not as the API server lists it.
    Unconfirmed,
    /// A container keeps failing.
    Crashing,
    /// Deleted.
    Ended,
    /// Anything else.
    Waiting,
}

/// The largest file that a pod has in one type of place.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PodFile {
    /// The place.
    pub caption: String,
    /// Its path, and the number of other files.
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

/// A control that runs `sim ACTION OPERAND`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Switch {
    /// Its label.
    pub label: String,
    /// Its state, or `None` for a button that does not give the state away.
    pub is_on: Option<bool>,
    /// The subcommand.
    pub action: SimCommand,
    /// The failure domain, or nothing.
    pub operand: String,
}

/// A subcommand of `sim`.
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

/// An event between a disk and a pod, which the page shows as a moving token.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Transfer {
    /// The [`Disk::id`].
    pub disk: usize,
    /// The [`Pod::id`].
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
