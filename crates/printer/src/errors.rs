//! The errors of failed volume operations, as they appear in events and in VolumeAttachments.
//!
//! Source: external-attacher `pkg/controller/csi_handler.go`; external-provisioner
//! `pkg/controller/controller.go` and `topology.go`; kubernetes `pkg/volume/csi/csi_attacher.go`.

use crate::fields::name_or_empty;
use tsunagu_model::cluster::{Claim, ClaimSpec, Rule, World};

/// Returns why the volume of a PV could not be attached to a node, or detached from it.
pub(crate) fn attachment_error(rule: Rule, volume: &str, node: &str) -> String {
    match rule {
        Rule::AttachmentDeleting => "volume attachment is being deleted".into(),
        Rule::VolumeMarkedForDeletion => {
            format!("PersistentVolume \"{volume}\" is marked for deletion")
        }
        Rule::NodeDeleted => format!("csinode.storage.k8s.io \"{node}\" not found"),
        Rule::AccessModesConflict => {
            "CSI does not support ReadOnlyMany and ReadWriteOnce on the same PersistentVolume"
                .into()
        }
        _ => driver_error(rule),
    }
}

/// Returns why no volume could be provisioned for a PVC.
pub(crate) fn provisioning_error(rule: Rule, world: &World, claim: &ClaimSpec) -> String {
    match rule {
        Rule::SelectorUnsupported => "claim Selector is not supported".into(),
        Rule::SourceUnsupported => "CSI driver does not support clone operations: \
             controller CLONE_VOLUME capability is not reported"
            .into(),
        Rule::TopologyNotAllowed => {
            "error generating accessibility requirements: no available topology found".into()
        }
        _ => clone_error(rule, world, claim).unwrap_or_else(|| driver_error(rule)),
    }
}

/// Returns why a PVC cannot be cloned from its data source, if that is what the rule is about.
fn clone_error(rule: Rule, world: &World, claim: &ClaimSpec) -> Option<String> {
    let name = name_or_empty(claim.data_source.as_ref());
    let source = find_source(world, claim);
    let reason = match rule {
        Rule::SourceMissing => format!(
            "error getting PVC {name} (namespace \"{}\") from api server: \
             persistentvolumeclaim \"{name}\" not found",
            claim.namespace
        ),
        Rule::SourceNotReady
            if source.is_some_and(|it| it.bound && it.deletion_requested_at.is_some()) =>
        {
            format!("the PVC DataSource {name} is currently being deleted")
        }
        Rule::SourceNotReady => format!(
            "the PVC DataSource {name} must have a status of Bound.  \
             Got {{Pending [] map[] [] map[] map[] <nil> <nil>}}"
        ),
        Rule::SourceDriverMismatch => "claim in dataSource not bound or invalid".into(),
        Rule::SourceTooLarge => format!(
            "error, new PVC request must be greater than or equal in size to the specified PVC \
             data source, requested {} but source is {}",
            claim.size.value().unwrap_or_default(),
            source
                .and_then(|it| it.spec.size.value())
                .unwrap_or_default()
        ),
        Rule::SourceVolumeModeMismatch => {
            let (old, new) = if claim.block {
                ("Filesystem", "Block")
            } else {
                ("Block", "Filesystem")
            };
            format!(
                "the source PVC and destination PVCs must have the same volume mode for cloning.  \
                 Source is {old}, but new PVC requested {new}"
            )
        }
        _ => return None,
    };
    Some(format!(
        "error getting handle for DataSource Type PersistentVolumeClaim by Name {name}: {reason}"
    ))
}

/// Returns the last PVC that had the name of the data source. It may have been deleted since.
fn find_source<'w>(world: &'w World, claim: &ClaimSpec) -> Option<&'w Claim> {
    let name = claim.data_source.as_ref()?;
    let claims = world.claims().map(|(_, other)| other);
    claims
        .filter(|other| other.spec.namespace == claim.namespace && other.spec.name == *name)
        .last()
}

/// Formats a driver's error as grpc-go does. The wording differs between drivers, so the
/// description is taken from a well-known driver, or else is the name of the condition in the CSI
/// specification.
pub(crate) fn driver_error(rule: Rule) -> String {
    let code = rule
        .code()
        .map_or("Internal".to_owned(), |code| format!("{code:?}"));
    let description = match rule {
        Rule::MultiNodeUnsupported => "Volume capabilities not supported",
        Rule::ReadOnlyWithoutSource => {
            "VolumeContentSource must be provided when AccessMode is set to read only"
        }
        Rule::SourceTopologyMismatch => "Unable to provision in accessible_topology",
        Rule::SizeOutOfRange => "Unsupported capacity_range",
        Rule::OfflineExpansionOnly => "volume is currently published on a node",
        Rule::PublishedToAnotherNode => "Volume published to another node",
        Rule::AttachLimitReached => "attachment limit exceeded",
        Rule::InstanceNotFound => "instance not found",
        Rule::CallFailed => "context deadline exceeded",
        _ => "internal error",
    };
    format!("rpc error: code = {code} desc = {description}")
}

#[cfg(test)]
mod tests {
    use super::{attachment_error, driver_error};
    use crate::events::to_event_rows;
    use tsunagu_model::cluster::csi::Rpc;
    use tsunagu_model::cluster::examples::{Workload, world};
    use tsunagu_model::cluster::{Actor, Event, EventKind, ObjectRefs, Rule};
    use tsunagu_model::time::TimingCase;

    /// The kinds of event whose message depends on a rule.
    const FAILURES: [EventKind; 6] = [
        EventKind::Unschedulable,
        EventKind::ClaimPending,
        EventKind::ProvisioningFailed,
        EventKind::AttachFailed,
        EventKind::VolumeResizeFailed,
        EventKind::VolumeNotDeleted,
    ];

    #[test]
    fn no_message_shows_the_id_of_a_rule() {
        let world = world(Workload::StatefulSet, TimingCase::Typical);
        let (id, pod) = world.pods().next().expect("it has a pod");
        for &rule in Rule::ALL {
            let refs = ObjectRefs {
                pod: Some(id),
                node: pod.node_id(),
                claim: world.claims().next().map(|(id, _)| id),
                volume: world.volumes().next().map(|(id, _)| id),
                rule: Some(rule),
                count: 1,
                ..ObjectRefs::default()
            };
            let events = FAILURES.map(|kind| Event {
                at: world.now(),
                actor: Actor::User,
                kind,
                refs: refs.clone(),
            });
            let rows = events.iter().flat_map(|event| to_event_rows(&world, event));
            let mut messages = Vec::from_iter(rows.map(|row| row.message));
            assert!(messages.len() >= 4, "{messages:?}");
            messages.push(attachment_error(rule, "pv", "node"));
            for message in messages {
                // The real name of this provisioner ends in the ID of a rule.
                let rest = message.replace("kubernetes.io/no-provisioner", "");
                assert!(!rest.contains(rule.as_str()), "{message}");
            }
        }
    }

    #[test]
    fn every_error_of_the_controller_service_has_its_own_words() {
        for rpc in Rpc::ALL
            .into_iter()
            .filter(|rpc| !rpc.as_str().starts_with("Node"))
        {
            for &(rule, _) in rpc.errors() {
                assert!(!driver_error(rule).ends_with("internal error"), "{rule:?}");
            }
        }
    }
}
