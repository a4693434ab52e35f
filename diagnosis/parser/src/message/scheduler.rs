//! Parses the scheduler's FailedScheduling message:
//! `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) …`.

use super::kind::FilterReason;
use super::patterns::REASONS;

/// One of the reasons in a FailedScheduling message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportedReason {
    /// The classification of the reason.
    pub kind: FilterReason,
    /// The number of nodes that it applies to, or 0 if the message has no count.
    pub count: u32,
    /// The scheduler's text, without the count and the `node(s)` prefix.
    pub wording: String,
}

impl ReportedReason {
    /// Returns whether the reason may be why the nodes that can access a pod's volumes were rejected.
    /// The taint of control plane nodes is not, because it excludes them for most pods.
    #[must_use]
    pub fn may_exclude_accessible_nodes(&self) -> bool {
        let keys = ["kubernetes.io/control-plane", "kubernetes.io/master"];
        match self.kind {
            FilterReason::VolumeAffinity => false,
            FilterReason::Taint => !keys.iter().any(|key| self.wording.contains(key)),
            _ => true,
        }
    }
}

/// Returns whether a scheduler message accounts for every node with reasons that are known to be
/// unrelated to storage. An unrecognized reason counts as possibly related, because a CSI driver
/// can add its own extended resources, scheduler extenders and startup taints.
pub fn rules_out_storage(message: &str) -> bool {
    const UNRELATED: [&str; 10] = [
        "cpu",
        "memory",
        "hugepages",
        "gpu",
        "pods",
        "affinity",
        "selector",
        "topology spread",
        "ports",
        "no nodes",
    ];
    let is_unrelated = |reason: &ReportedReason| {
        let wording = reason.wording.to_ascii_lowercase();
        let mentions = |words: &[&str]| words.iter().any(|word| wording.contains(word));
        !reason.kind.is_storage_related()
            && !mentions(&["csi", "disk", "storage", "volume"])
            && (reason.kind != FilterReason::Other || mentions(&UNRELATED))
    };
    let reasons = parse_list(message);
    !reasons.is_empty() && !omits_nodes(message, &reasons) && reasons.iter().all(is_unrelated)
}

/// Parses a message into its reasons.
///
/// If the message is truncated, an unrecognized last reason is dropped. If the remaining text
/// accounts for only some of the nodes and has no storage-related reason, the result is empty.
pub fn reasons(message: &str) -> Vec<ReportedReason> {
    let mut reasons = parse_list(message);

    // The missing part of a truncated list may contain a storage-related reason.
    if omits_nodes(message, &reasons)
        && !reasons
            .iter()
            .any(|reason| reason.kind.is_storage_related())
    {
        reasons.clear();
    }

    // The list ends with a period. Without one, its last reason may be truncated.
    if trailer_start(message).is_none()
        && !message.trim_end().ends_with('.')
        && reasons
            .last()
            .is_some_and(|reason| reason.kind == FilterReason::Other)
    {
        reasons.pop();
    }
    reasons
}

/// Returns the position of the preemption result or the plugin messages that follow the reasons.
fn trailer_start(message: &str) -> Option<usize> {
    ["preemption:", "no new claims to deallocate"]
        .iter()
        .filter_map(|wording| message.find(wording))
        .min()
}

/// Parses every reason in a message, even if the message is truncated.
fn parse_list(message: &str) -> Vec<ReportedReason> {
    let message = &message[..trailer_start(message).unwrap_or(message.len())];
    let list = message
        .split_once("available:")
        .map_or(message, |(_, list)| list);
    let mut reasons: Vec<ReportedReason> = Vec::new();
    for part in split_reasons(list) {
        let part = part.trim().trim_end_matches('.');
        // Some scheduler versions append a stray `not found`, which is not a reason.
        if part.is_empty() || part == "not found" {
            continue;
        }
        let digits = part.bytes().take_while(u8::is_ascii_digit).count();
        let count = part[..digits].parse().unwrap_or(0);
        let wording = part[digits..].trim().trim_start_matches("node(s) ");
        let lowercase = wording.to_ascii_lowercase();
        let known = REASONS
            .iter()
            .find(|known| lowercase.contains(known.pattern));
        reasons.push(ReportedReason {
            kind: known.map_or(FilterReason::Other, |known| known.kind),
            count,
            wording: wording.into(),
        });
    }
    reasons
}

/// Returns whether `reasons` cover fewer nodes than the message reports. Every node has at least
/// one reason, so such a list is truncated.
fn omits_nodes(message: &str, reasons: &[ReportedReason]) -> bool {
    let total = message
        .split_once("nodes are available")
        .and_then(|(before, _)| before.trim().rsplit('/').next()?.parse::<u32>().ok());
    let counted: u32 = reasons
        .iter()
        .map(|reason| reason.count)
        .fold(0, u32::saturating_add);
    total.is_some_and(|total| counted > 0 && counted < total)
}

/// Splits the list at each comma or period that precedes a number, so that punctuation inside a
/// reason is kept.
fn split_reasons(list: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (index, _) in list.match_indices([',', '.']) {
        let rest = &list[index + 1..];
        if rest.starts_with(char::is_whitespace)
            && rest.trim_start().starts_with(|c: char| c.is_ascii_digit())
        {
            parts.push(&list[start..index]);
            start = index + 1;
        }
    }
    parts.push(&list[start..]);
    parts
}

#[cfg(test)]
mod tests {
    use super::{FilterReason, reasons, rules_out_storage};

    #[test]
    fn parses_predicate_names_of_old_schedulers() {
        let message =
            "0/3 nodes are available: 1 VolumeBindingNoMatch, 2 VolumeNodeAffinityConflict.";
        let found: Vec<_> = reasons(message)
            .into_iter()
            .map(|reason| reason.kind)
            .collect();
        assert_eq!(
            found,
            [FilterReason::NoVolume, FilterReason::VolumeAffinity]
        );
    }

    #[test]
    fn parses_node_count_of_each_reason() {
        let message = "0/12 nodes are available: 1 node(s) didn't match pod anti-affinity rules, 1 node(s) had untolerated taint \
             {node.kubernetes.io/unreachable: }, 2 node(s) had volume node affinity conflict, 8 Insufficient cpu. preemption: 0/12 nodes are available: 1 No";
        let found: Vec<_> = reasons(message)
            .into_iter()
            .map(|reason| (reason.kind, reason.count))
            .collect();
        assert_eq!(
            found,
            [
                (FilterReason::Other, 1),
                (FilterReason::Unreachable, 1),
                (FilterReason::VolumeAffinity, 2),
                (FilterReason::Other, 8)
            ]
        );
    }

    #[test]
    fn truncated_list_does_not_rule_out_storage() {
        for (message, expected) in [
            ("0/12 nodes are available: 12 Insufficient cpu", true),
            ("no nodes available to schedule pods", true),
            ("0/12 nodes are available: 1 Insufficient cpu", false),
            (
                "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had vol",
                false,
            ),
            ("0/12 nodes are available:", false),
        ] {
            assert_eq!(rules_out_storage(message), expected, "{message}");
        }
    }
}
