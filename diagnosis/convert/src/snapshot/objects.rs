//! Converts individual objects to the model's types.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use tsunagu_model::cluster::observed::{Claim, ClaimOwner, ClaimPhase, Node, Pod, Volume};
use tsunagu_model::cluster::{
    AccessModes, ClaimRef, Label, NodeSelectorTerm, Operator, PodPhase, PodSpec, Requirement,
    ResizeCondition, StorageClass, TaintEffect, VolumePhase, ZONE,
};
use tsunagu_model::names::{Name, Zone};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};
use tsunagu_parser::observed::{
    self, AccessModeList, ClaimStatus, Fact, Kind, NOT_READY, OUT_OF_SERVICE, Object, Observation,
    ObservedEffect, Owner, Parsed, PodStatus, Size, UNREACHABLE, VolumeMode, VolumeStatus, text,
};

/// The simulated time at which the input was captured. It is large enough that any age can be
/// subtracted from it.
pub(super) const NOW: Millis = Millis::hours(24 * 3650);
/// The age in seconds that is used for unknown times, and the upper limit for known ones.
const MAX_AGE_SECS: u64 = 30 * 24 * 3600;

/// Converts an age to a time in the model.
pub(super) fn model_time(when: observed::ObservedTime) -> Millis {
    NOW - Millis::secs(
        when.min_age_secs
            .map_or(MAX_AGE_SECS, |age| age.min(MAX_AGE_SECS)),
    )
}

/// Returns the model time at which the deletion of an object was requested.
fn deletion_time(object: &impl Object) -> Option<Millis> {
    let deleted = object.meta().deletion_requested_at.as_ref()?;
    Some(model_time(deleted.value))
}

/// Converts a name, or returns `None` if it is empty. The model accepts only valid names, so a
/// redacted or truncated one is replaced by its hash.
pub fn name(text: &str) -> Option<Name> {
    if text.is_empty() {
        return None;
    }
    Name::new(text).ok().or_else(|| {
        let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(text);
        Name::new(&format!("x{hash:x}")).ok()
    })
}

/// Converts the namespace of an object, which is `default` if the input shows none.
pub fn namespace(object: &impl Object) -> Option<Name> {
    name(object.meta().namespace_or_default())
}

/// Converts a driver name. Provisioners may have names such as `rancher.io/local-path`.
pub(crate) fn driver_name(text: &str) -> Option<Name> {
    name(&text.to_ascii_lowercase().replace(['/', '_'], "."))
}

pub(super) fn modes(modes: Option<&AccessModeList>) -> AccessModes {
    modes.map_or(AccessMode::ReadWriteOnce.into(), AccessModeList::to_model)
}

/// Converts a reclaim or retention policy. If the input does not show the policy, it is assumed to
/// be `Delete`, so that possible data loss is reported.
pub fn policy(policy: Option<&Parsed<ReclaimPolicy>>) -> ReclaimPolicy {
    if policy == Some(&Parsed::Known(ReclaimPolicy::Retain)) {
        ReclaimPolicy::Retain
    } else {
        ReclaimPolicy::Delete
    }
}

/// Converts a PV that `driver` serves. Returns `None` if a name is empty.
pub fn volume(volume: &observed::Volume, driver: Name) -> Option<Volume> {
    let name = name(&volume.meta.name)?;
    let claim_ref = volume.claim_ref().and_then(|(namespace, claim)| {
        let namespace = if namespace.is_empty() {
            "default"
        } else {
            namespace
        };
        Some(ClaimRef {
            namespace: self::name(namespace)?,
            name: self::name(claim)?,
        })
    });
    let phase = match volume.status.value() {
        Some(VolumeStatus::Available) => VolumePhase::Available,
        Some(VolumeStatus::Released) => VolumePhase::Released,
        Some(VolumeStatus::Failed) => VolumePhase::Failed,
        _ if claim_ref.is_none() => VolumePhase::Available,
        _ => VolumePhase::Bound,
    };
    // The last two arguments are placeholders for the `claimRef`, which is replaced below.
    let mut converted = Volume {
        phase,
        ..Volume::bound(name.clone(), driver, name.clone(), name)
    };
    converted.deletion_requested_at = deletion_time(volume);

    let spec = &mut converted.spec;
    spec.claim_ref = claim_ref;
    spec.access_modes = modes(volume.modes.value());
    spec.block = volume.volume_mode.is(VolumeMode::Block);
    spec.reclaim_policy = policy(volume.reclaim.value());
    if let Some((_, handle)) = volume.disk() {
        spec.handle = handle.into();
    }
    if let Some(size) = volume.capacity.value().and_then(Size::quantity) {
        spec.size = size.clone();
    }
    spec.class = text(&volume.class).and_then(self::name);
    spec.labels.clone_from(&volume.labels);
    spec.node_affinity = affinity(volume);
    Some(converted)
}

/// Returns the node affinity of a PV. Parsed `describe` output does not record which requirements
/// belong to which term, so requirements on the same label are treated as alternatives.
pub fn affinity(volume: &observed::Volume) -> Option<Vec<NodeSelectorTerm>> {
    volume.affinity.clone().or_else(|| {
        let mut expressions: Vec<Requirement> = Vec::new();
        for (key, values) in &volume.topology.as_ref()?.value {
            let values = values.iter().map(|value| value.as_str().into());
            match expressions
                .iter_mut()
                .find(|requirement| *requirement.key == *key)
            {
                Some(requirement) => requirement.values.extend(values),
                None => expressions.push(Requirement {
                    key: key.as_str().into(),
                    operator: Operator::In,
                    values: values.collect(),
                }),
            }
        }
        Some(vec![NodeSelectorTerm {
            expressions,
            has_match_fields: false,
        }])
    })
}

/// Returns whether a node label holds the zone. Many drivers have their own key for it.
pub fn is_zone_key(key: &str) -> bool {
    key.ends_with("/zone")
}

/// Returns whether two label keys have the same value on any node, as all zone keys do.
pub fn is_same_topology(key: &str, other: &str) -> bool {
    key == other || (is_zone_key(key) && is_zone_key(other))
}

/// Returns whether a PV is accessible from a node.
pub fn is_accessible(volume: &observed::Volume, node: &observed::Node) -> bool {
    affinity(volume).is_none_or(|terms| terms.iter().any(|term| term.matches(&node.model_labels())))
}

/// Converts a PVC. `volume` is the PV that it is bound to.
pub fn claim(claim: &observed::Claim, volume: Option<Name>) -> Option<Claim> {
    let mut converted = match volume {
        Some(volume) => Claim::bound(namespace(claim)?, name(&claim.meta.name)?, volume),
        None => Claim::pending(namespace(claim)?, name(&claim.meta.name)?),
    };
    if let Some(status @ (ClaimStatus::Pending | ClaimStatus::Lost)) = claim.status.value() {
        converted.spec.volume_name = text(&claim.volume).and_then(name);
        converted.phase = if *status == ClaimStatus::Lost && converted.spec.volume_name.is_some() {
            ClaimPhase::Lost
        } else {
            ClaimPhase::Pending
        };
    }
    converted.deletion_requested_at = deletion_time(claim);
    converted.spec.access_modes = modes(claim.modes.value());
    converted.spec.class = text(&claim.class).and_then(name);
    converted.owner = match claim.owner.value() {
        Some(Owner {
            kind: Kind::StatefulSet | Kind::Deployment,
            name: workload,
            ..
        }) => name(workload).map(ClaimOwner::Workload),
        _ => None,
    };
    converted.spec.explicitly_no_class = claim.classless;
    converted.spec.block = claim.volume_mode.is(VolumeMode::Block);
    if converted.spec.volume_name.is_none() {
        converted.selected_node = text(&claim.selected_node).and_then(name);
    }

    let size = |size: &Option<Fact<Size>>| {
        size.value()?
            .quantity()
            .filter(|size| size.sign() > 0)
            .cloned()
    };
    converted.capacity = size(&claim.capacity).filter(|_| converted.phase != ClaimPhase::Pending);
    converted.spec.size = size(&claim.request)
        .or(size(&claim.capacity))
        .unwrap_or(converted.spec.size);
    converted.spec.selector = claim
        .selector
        .iter()
        .flat_map(|selector| selector.value.clone())
        .collect();
    let fs_resize_pending = claim.conditions.iter().any(|condition| {
        condition
            .value
            .contains(ResizeCondition::FileSystemResizePending.as_str())
    });
    converted.fs_resize_pending_since = fs_resize_pending.then_some(NOW);
    Some(converted)
}

/// Converts a StorageClass. Returns `None` if it has no name or no provisioner.
pub fn class(class: &observed::StorageClass) -> Option<StorageClass> {
    let delayed = class.binding.is(VolumeBindingMode::WaitForFirstConsumer);
    let topology = class.topology.iter().flat_map(|topology| &topology.value);
    Some(StorageClass {
        name: name(&class.meta.name)?,
        driver: driver_name(text(&class.provisioner)?)?,
        binding_mode: if delayed {
            VolumeBindingMode::WaitForFirstConsumer
        } else {
            VolumeBindingMode::Immediate
        },
        reclaim_policy: policy(class.reclaim.value()),
        allow_volume_expansion: class.allow_expansion == Some(true),
        is_default: class.default == Some(true),
        allowed_topologies: topology
            .flat_map(|(key, values)| values.iter().map(|value| Label::new(key, value)))
            .collect(),
        read_only: false,
    })
}

/// Converts a node. Any NotReady node is modeled as unreachable. `not_ready_since` is when an event
/// reported it as NotReady, and is used if the input does not show its last transition time.
pub fn node(node: &observed::Node, not_ready_since: observed::ObservedTime) -> Option<Node> {
    let name = name(&node.meta.name)?;
    let status = node.status.value()?;
    let mut converted = if !node.is_not_ready() {
        Node::ready(name)
    } else if node.last_transition.min_age_secs.is_some() {
        Node::unreachable(name, model_time(node.last_transition))
    } else {
        Node::unreachable(name, model_time(not_ready_since))
    };
    converted.cordoned = status.cordoned;

    let strongest_effect = |key: &str| {
        let taints: Vec<_> = node
            .taints
            .iter()
            .flatten()
            .filter(|taint| taint.value.key == key)
            .collect();
        if taints.is_empty() {
            None
        } else if taints
            .iter()
            .any(|taint| taint.value.effect == ObservedEffect::NoExecute)
        {
            Some(TaintEffect::NoExecute)
        } else {
            Some(TaintEffect::NoSchedule)
        }
    };
    converted.out_of_service = strongest_effect(OUT_OF_SERVICE).map(|effect| (effect, NOW));
    // `Node::unreachable` assumes that the node has a NoExecute taint. Drop that assumption if the
    // input lists the node's taints and there is no such taint among them.
    let has_no_execute_taint = [UNREACHABLE, NOT_READY]
        .map(strongest_effect)
        .contains(&Some(TaintEffect::NoExecute));
    if node.taints.is_some() && !has_no_execute_taint {
        converted.no_execute_since = None;
    }

    converted.spec.labels = node.model_labels();
    converted.spec.zone =
        Label::find(&converted.spec.labels, ZONE).and_then(|zone| Zone::new(zone).ok());
    Some(converted)
}

/// Converts a pod. `node_ready` is whether its node is Ready.
pub(super) fn pod(pod: &observed::Pod, spec: PodSpec, node_ready: bool) -> Option<Pod> {
    let mut converted = Pod::pending(spec);
    converted.deletion_requested_at = deletion_time(pod);
    let Some(node) = pod.node_name() else {
        return Some(converted);
    };
    let created = model_time(pod.meta.creation_timestamp);
    converted.node = Some((name(node)?, created));
    let ready = pod.ready.as_ref().is_some_and(|ready| ready.value);
    converted.phase = match pod.status.value() {
        Some(PodStatus::Completed) => PodPhase::Succeeded,
        _ if pod.is_finished() => PodPhase::Failed,
        status if ready || status == Some(&PodStatus::Running) || pod.running == Some(true) => {
            PodPhase::Running
        }
        _ if node_ready
            && converted.deletion_requested_at.is_some()
            && pod.finished_at.is_some() =>
        {
            PodPhase::Stopped
        }
        _ => PodPhase::Pending,
    };
    if converted.phase == PodPhase::Running {
        converted.started_at = Some(created);
        converted.ready = ready && node_ready && pod.meta.deletion_requested_at.is_none();
    }
    Some(converted)
}
