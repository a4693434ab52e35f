//! Converts individual objects to the model's types.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use tsunagu_kubectl::observed::{
    self, AccessModes, ClaimStatus, Fact, Kind, NOT_READY, OUT_OF_SERVICE, Object, Observation, Owner,
    Parsed, PodStatus, Size, TaintEffect, UNREACHABLE, VolumeMode, VolumeStatus, text,
};
use tsunagu_model::cluster::seen::{Claim, ClaimOwner, ClaimPhase, Node, Pod, Volume};
use tsunagu_model::cluster::{
    ClaimName, Class, Condition, Effect, Label, Modes, Operator, PodPhase, PodSpec, Requirement, Term,
    VolumePhase, ZONE,
};
use tsunagu_model::place::{Name, Zone};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

/// The model time at which the input was captured, long after everything in it.
pub(super) const NOW: Millis = Millis::hours(24 * 3650);
/// The age in seconds that is used for unknown times, and the upper limit for known ones.
const LONG_AGO: u64 = 30 * 24 * 3600;

pub(super) fn at(when: observed::When) -> Millis {
    NOW - Millis::secs(when.ago.map_or(LONG_AGO, |ago| ago.min(LONG_AGO)))
}

/// Converts a name, or returns `None` if it is empty. The model accepts only valid names, so a
/// redacted or truncated one is replaced by its hash.
pub(crate) fn name(text: &str) -> Option<Name> {
    let hashed = |_| Name::new(&format!("x{:x}", BuildHasherDefault::<DefaultHasher>::new().hash_one(text)));
    Name::new(text).or_else(hashed).ok().filter(|_| !text.is_empty())
}

pub(crate) fn namespace(object: &impl Object) -> Option<Name> {
    name(object.meta().namespace_or_default())
}

/// Converts a driver name. Provisioners may have names such as `rancher.io/local-path`.
pub(super) fn driver_name(text: &str) -> Option<Name> {
    name(&text.to_ascii_lowercase().replace(['/', '_'], "."))
}

fn modes(modes: Option<&AccessModes>) -> Modes {
    modes.map_or(AccessMode::ReadWriteOnce.into(), AccessModes::to_model)
}

/// Converts a reclaim or retention policy. One that the input does not show is assumed to be
/// destructive.
pub(super) fn policy(policy: Option<&Parsed<Reclaim>>) -> Reclaim {
    if policy == Some(&Parsed::Known(Reclaim::Retain)) { Reclaim::Retain } else { Reclaim::Delete }
}

pub(super) fn volume(volume: &observed::Volume, driver: Name) -> Option<Volume> {
    let name = name(&volume.meta.name)?;
    let (namespace, claim) = volume.claim_ref().unzip();
    let claim_ref = namespace.zip(claim).and_then(|(namespace, name)| {
        let namespace = self::name(if namespace.is_empty() { "default" } else { namespace })?;
        Some(ClaimName { namespace, name: self::name(name)? })
    });
    let phase = match volume.status.value() {
        Some(VolumeStatus::Available) => VolumePhase::Available,
        Some(VolumeStatus::Released) => VolumePhase::Released,
        Some(VolumeStatus::Failed) => VolumePhase::Failed,
        _ if claim_ref.is_none() => VolumePhase::Available,
        _ => VolumePhase::Bound,
    };
    let mut found = Volume { phase, ..Volume::bound(name.clone(), driver, name.clone(), name) };
    found.deleted = volume.meta.deleted.as_ref().map(|deleted| at(deleted.value));
    let spec = &mut found.spec;
    (spec.claim_ref, spec.modes) = (claim_ref, modes(volume.modes.value()));
    spec.block = volume.volume_mode.is(VolumeMode::Block);
    spec.reclaim = policy(volume.reclaim.value());
    if let Some(handle) = text(&volume.handle) {
        spec.handle = handle.into();
    }
    if let Some(size) = volume.capacity.value().and_then(Size::quantity) {
        spec.size = size.clone();
    }
    spec.class = text(&volume.class).and_then(self::name);
    spec.labels.clone_from(&volume.labels);
    spec.affinity = affinity(volume);
    Some(found)
}

/// Returns the node affinity of a PV. Parsed `describe` output does not say which requirements
/// belong to which term, so those on the same label are treated as alternatives.
pub(crate) fn affinity(volume: &observed::Volume) -> Option<Vec<Term>> {
    volume.affinity.clone().or_else(|| {
        let mut expressions: Vec<Requirement> = Vec::new();
        for (key, values) in &volume.places.as_ref()?.value {
            let values = values.iter().map(|value| value.as_str().into());
            match expressions.iter_mut().find(|one| *one.key == *key) {
                Some(one) => one.values.extend(values),
                None => expressions.push(Requirement {
                    key: key.as_str().into(),
                    operator: Operator::In,
                    values: values.collect(),
                }),
            }
        }
        Some(vec![Term { expressions, fields: false }])
    })
}

/// Returns whether a PV is accessible from a node.
pub(crate) fn reaches(volume: &observed::Volume, node: &observed::Node) -> bool {
    affinity(volume).is_none_or(|terms| terms.iter().any(|term| term.holds(&node.model_labels())))
}

pub(super) fn claim(claim: &observed::Claim, volume: Option<Name>) -> Option<Claim> {
    let mut found = match volume {
        Some(volume) => Claim::bound(namespace(claim)?, name(&claim.meta.name)?, volume),
        None => Claim::pending(namespace(claim)?, name(&claim.meta.name)?),
    };
    if let Some(status @ (ClaimStatus::Pending | ClaimStatus::Lost)) = claim.status.value() {
        found.spec.volume = text(&claim.volume).and_then(name);
        found.phase = if *status == ClaimStatus::Lost && found.spec.volume.is_some() {
            ClaimPhase::Lost
        } else {
            ClaimPhase::Pending
        };
    }
    found.deleted = claim.meta.deleted.as_ref().map(|deleted| at(deleted.value));
    found.spec.modes = modes(claim.modes.value());
    found.spec.class = text(&claim.class).and_then(name);
    found.owner = match claim.owner.value() {
        Some(Owner { kind: Kind::StatefulSet | Kind::Deployment, name: workload }) => {
            name(workload).map(ClaimOwner::Workload)
        }
        _ => None,
    };
    found.spec.classless = claim.classless;
    found.spec.block = claim.volume_mode.is(VolumeMode::Block);
    if found.spec.volume.is_none() {
        found.selected = text(&claim.selected_node).and_then(name);
    }
    let size = |size: &Option<Fact<Size>>| size.value()?.quantity().filter(|size| size.sign() > 0).cloned();
    found.capacity = size(&claim.capacity).filter(|_| found.phase != ClaimPhase::Pending);
    found.spec.size = size(&claim.request).or(size(&claim.capacity)).unwrap_or(found.spec.size);
    found.spec.selector = claim.selector.iter().flat_map(|selector| selector.value.clone()).collect();
    let on_node =
        claim.conditions.iter().any(|one| one.value.contains(Condition::FileSystemResizePending.as_str()));
    found.node_resize = on_node.then_some(NOW);
    Some(found)
}

pub(super) fn class(class: &observed::Class) -> Option<Class> {
    let late = class.binding.is(Binding::WaitForFirstConsumer);
    let places = class.places.iter().flat_map(|places| &places.value);
    Some(Class {
        name: name(&class.meta.name)?,
        driver: driver_name(text(&class.provisioner)?)?,
        binding: if late { Binding::WaitForFirstConsumer } else { Binding::Immediate },
        reclaim: policy(class.reclaim.value()),
        expand: class.grows == Some(true),
        default: class.default == Some(true),
        allowed: places.flat_map(|(key, values)| values.iter().map(|value| Label::new(key, value))).collect(),
    })
}

/// Converts a node. `not_ready_since` is when an event reported it as NotReady.
pub(super) fn node(node: &observed::Node, lost: observed::When) -> Option<Node> {
    let name = name(&node.meta.name)?;
    let status = node.status.value()?;
    let mut found = match !node.silent() {
        true => Node::ready(name),
        false => Node::lost(name, at(if node.since.ago.is_some() { node.since } else { lost })),
    };
    found.cordoned = status.cordoned;
    let effect = |key: &str| {
        let taints = node.taints.iter().flatten().filter(|taint| taint.value.key == key);
        let executes = taints.map(|taint| taint.value.effect == TaintEffect::NoExecute).max()?;
        Some(if executes { Effect::NoExecute } else { Effect::NoSchedule })
    };
    found.out_of_service = effect(OUT_OF_SERVICE).map(|effect| (effect, NOW));
    if node.taints.is_some() && ![UNREACHABLE, NOT_READY].map(effect).contains(&Some(Effect::NoExecute)) {
        found.no_execute = None;
    }
    found.spec.labels = node.model_labels();
    found.spec.zone = Label::find(&found.spec.labels, ZONE).and_then(|zone| Zone::new(zone).ok());
    Some(found)
}

/// Converts a pod. `node_ready` is whether its node is Ready.
pub(super) fn pod(pod: &observed::Pod, spec: PodSpec, answers: bool) -> Option<Pod> {
    let mut found = Pod::pending(spec);
    found.deleted = pod.meta.deleted.as_ref().map(|deleted| at(deleted.value));
    let Some(node) = pod.on() else { return Some(found) };
    let made = at(pod.meta.made);
    found.node = Some((name(node)?, made));
    let ready = pod.ready.as_ref().is_some_and(|ready| ready.value);
    found.phase = match pod.status.value() {
        Some(PodStatus::Completed) => PodPhase::Succeeded,
        _ if pod.finished() => PodPhase::Failed,
        status if ready || status == Some(&PodStatus::Running) || pod.runs == Some(true) => PodPhase::Running,
        _ if answers && found.deleted.is_some() && pod.ended.is_some() => PodPhase::Stopped,
        _ => PodPhase::Pending,
    };
    if found.phase == PodPhase::Running {
        found.started = Some(made);
        found.ready = ready && answers && pod.meta.deleted.is_none();
    }
    Some(found)
}
