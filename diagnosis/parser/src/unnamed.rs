//! Objects that the input refers to without naming them.

/// The start of every name that [`Unnamed::name`] returns.
const PREFIX: &str = "<unnamed:";

/// The role of an object whose name is not in the input.
///
/// A simulated cluster identifies its objects by name, so each role has a reserved one. It is not a
/// valid Kubernetes name, which keeps it out of commands. Messages describe the role instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unnamed {
    /// The pod being diagnosed.
    Pod,
    /// Another pod, such as the one that holds the volume.
    OtherPod,
    /// [`Unnamed::OtherPod`], in a message that follows its first mention.
    MentionedPod,
    /// A replacement pod that does not exist yet.
    NextPod,
    /// The PVC being diagnosed, or the PVC of the pod being diagnosed.
    Claim,
    /// Another PVC.
    OtherClaim,
    /// The PV that is bound to [`Unnamed::Claim`].
    Volume,
    /// The StorageClass of [`Unnamed::Claim`].
    Class,
    /// The CSI driver.
    Driver,
    /// The pod's node.
    Node,
    /// The node to which the volume is still attached.
    OtherNode,
    /// Another schedulable node.
    SpareNode,
    /// An unreachable node.
    LostNode,
    /// A cordoned node.
    CordonedNode,
    /// A nonexistent node, for the node affinity of a volume that no node can access.
    Nowhere,
}

use Unnamed::*;

/// The reserved names, in the order of the variants.
const NAMES: [(Unnamed, &str); 15] = [
    (Pod, "<unnamed:pod>"),
    (OtherPod, "<unnamed:other-pod>"),
    (MentionedPod, "<unnamed:mentioned-pod>"),
    (NextPod, "<unnamed:next-pod>"),
    (Claim, "<unnamed:claim>"),
    (OtherClaim, "<unnamed:other-claim>"),
    (Volume, "<unnamed:volume>"),
    (Class, "<unnamed:class>"),
    (Driver, "<unnamed:driver>"),
    (Node, "<unnamed:node>"),
    (OtherNode, "<unnamed:other-node>"),
    (SpareNode, "<unnamed:spare-node>"),
    (LostNode, "<unnamed:lost-node>"),
    (CordonedNode, "<unnamed:cordoned-node>"),
    (Nowhere, "<unnamed:nowhere>"),
];

impl Unnamed {
    /// Returns the role that a reserved name stands for, or `None` for any other name.
    pub fn of(name: &str) -> Option<Unnamed> {
        Unnamed::strip(name).map(|(role, _)| role)
    }

    /// Returns the reserved name.
    pub fn name(self) -> &'static str {
        NAMES[self as usize].1
    }

    /// Returns a distinct reserved name for each of several objects in this role. Number 0 is
    /// [`Unnamed::name`].
    pub fn numbered(self, number: usize) -> String {
        match number {
            0 => self.name().into(),
            _ => format!("{}#{number}", self.name()),
        }
    }

    /// Returns `name`, or the reserved name if `name` is empty.
    pub fn unless_named(self, name: &str) -> &str {
        if name.is_empty() { self.name() } else { name }
    }

    /// Splits text around its first reserved name.
    pub fn split_once(text: &str) -> Option<(&str, Unnamed, &str)> {
        text.match_indices(PREFIX).find_map(|(start, _)| {
            let (role, after) = Unnamed::strip(&text[start..])?;
            Some((&text[..start], role, after))
        })
    }

    /// Removes a reserved name from the start of a text.
    fn strip(text: &str) -> Option<(Unnamed, &str)> {
        text.strip_prefix(PREFIX)?;
        NAMES.iter().find_map(|(role, name)| {
            let after = text.strip_prefix(name)?;
            let number = after.strip_prefix('#');
            let is_digit = |c: char| c.is_ascii_digit();
            Some((
                *role,
                number.map_or(after, |number| number.trim_start_matches(is_digit)),
            ))
        })
    }
}

/// Returns whether `name` is reserved for an [`Unnamed`] object.
pub fn is_unnamed(name: &str) -> bool {
    Unnamed::of(name).is_some()
}

/// Returns the name as it appears in the input, which is empty for an [`Unnamed`] object.
pub fn observed_name(name: &str) -> &str {
    if is_unnamed(name) { "" } else { name }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_role_is_found_by_its_names() {
        for (role, _) in NAMES {
            assert_eq!(Unnamed::of(role.name()), Some(role));
            let text = format!("<unnamed:x> {}, 3", role.numbered(12));
            let parts = Unnamed::split_once(&text);
            assert_eq!(parts, Some(("<unnamed:x> ", role, ", 3")));
        }
        assert_eq!(Unnamed::of("<pod>"), None);
    }
}
