//! Placeholder names for objects that the input refers to without naming them. They start with a
//! control character that no real name has, so they cannot end up in a command, and messages
//! replace them with a description.

/// The pod being diagnosed.
pub const POD: &str = "\u{1}pod";
/// Another pod, such as the one that holds the volume.
pub const OTHER_POD: &str = "\u{1}other-pod";
/// A replacement pod that does not exist yet.
pub const NEXT_POD: &str = "\u{1}next-pod";
/// The PVC being diagnosed, or the PVC of the pod being diagnosed.
pub const CLAIM: &str = "\u{1}claim";
/// Another PVC.
pub const OTHER_CLAIM: &str = "\u{1}other-claim";
/// The PV that is bound to [`CLAIM`].
pub const VOLUME: &str = "\u{1}volume";
/// The StorageClass of [`CLAIM`].
pub const CLASS: &str = "\u{1}class";
/// The CSI driver.
pub const DRIVER: &str = "\u{1}driver";
/// The pod's node.
pub const NODE: &str = "\u{1}node";
/// The node to which the volume is still attached.
pub const OTHER_NODE: &str = "\u{1}other-node";
/// Another schedulable node.
pub const SPARE_NODE: &str = "\u{1}spare-node";
/// An unreachable node.
pub const LOST_NODE: &str = "\u{1}lost-node";
/// A cordoned node.
pub const CORDONED_NODE: &str = "\u{1}cordoned-node";
/// A nonexistent node, used in the node affinity of a volume that no node can access. It never
/// appears in a message.
pub const NOWHERE: &str = "\u{1}nowhere";

/// Whether `name` is a placeholder.
pub fn is_placeholder(name: &str) -> bool {
    name.starts_with('\u{1}')
}

/// Returns `name`, or the given placeholder if `name` is empty.
pub fn name_or<'n>(name: &'n str, placeholder: &'static str) -> &'n str {
    if name.is_empty() { placeholder } else { name }
}

/// Returns the name as it appears in the input, which is empty for a placeholder.
pub fn observed_name(name: &str) -> &str {
    if is_placeholder(name) { "" } else { name }
}

/// Returns a numbered copy of a placeholder, for several unnamed objects in the same role. Messages
/// describe all copies in the same way. The number is encoded by repeating a second control
/// character, so copy 0 is the placeholder itself.
pub fn numbered(placeholder: &str, number: usize) -> String {
    placeholder.to_owned() + &"\u{2}".repeat(number)
}
