//! What people write, read from what a story gives.

use crate::item::Item;
use crate::place::Fault;
use tsunagu_model::cluster::{
    BadGiven, ClaimName, ClaimSpec, Class, Driver, Expand, Given, Label, Limit, ManyNodes, Modes, NodeSpec,
    Operator, PodSpec, Quantity, Requirement, SnapshotClass, SnapshotSpec, Source, Term, Tolerates,
    VolumeSpec, WorkloadKind, WorkloadSpec, World, one_of,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::{Millis, Pace};
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

/// The world at one of the paces in [`super::Cluster::VARIANTS`].
pub(super) fn world(given: &Item, variant: usize) -> Result<World, Fault> {
    let drivers = list(given, "drivers", driver)?;
    let pace = [Pace::Usual, Pace::Earliest, Pace::Latest][variant];
    let given_here = Given {
        classes: list(given, "classes", class)?,
        nodes: list(given, "nodes", node)?,
        volumes: list(given, "volumes", volume)?,
        snapshot_classes: list(given, "snapshotClasses", snapshot_class)?,
        drivers,
        pace,
        never_force: flag(given, "disableForceDetachOnTimeout"),
        ..Given::default()
    };
    World::new(given_here).map_err(|bad| {
        given.at.fault(match bad {
            BadGiven::Twice(name) => format!("`{name}` is given twice"),
            BadGiven::Unknown(name) => format!("`{name}` is named and not given"),
        })
    })
}

fn list<T>(given: &Item, key: &str, of: fn(&Item) -> Result<T, Fault>) -> Result<Vec<T>, Fault> {
    given.list(key).iter().map(of).collect()
}

fn flag(item: &Item, key: &str) -> bool {
    item.truth(key).unwrap_or(false)
}

fn maybe(item: &Item, key: &str) -> Option<Name> {
    item.text(key).and_then(|text| Name::new(text).ok())
}

pub(super) fn namespace(item: &Item) -> Name {
    maybe(item, "namespace").unwrap_or_else(|| plain("default"))
}

/// A name that stands in this file and is one.
fn plain(name: &str) -> Name {
    Name::new(name).unwrap_or_else(|_| unreachable!("{name} is a name"))
}

fn names(item: &Item, key: &str) -> Vec<Name> {
    let members = item.list(key).iter();
    members.filter_map(|member| Name::new(&member.to_string()).ok()).collect()
}

/// Labels: `key` and `value` each.
fn labels(item: &Item, key: &str) -> Vec<Label> {
    let members = item.list(key).iter();
    let text = |item: &Item, key: &str| item.text(key).unwrap_or_default().to_owned();
    members.map(|item| Label::new(&text(item, "key"), &text(item, "value"))).collect()
}

fn small(item: &Item, key: &str) -> Option<u32> {
    item.number(key).map(|number| u32::try_from(number).unwrap_or(u32::MAX))
}

fn driver(item: &Item) -> Result<Driver, Fault> {
    let name = item.name("name")?;
    let mut driver = match item.text("kind") {
        Some("file") => Driver::file(name),
        Some("local") => Driver::local(name),
        _ => Driver::disk(name),
    };
    if let Some(key) = item.text("topologyKey") {
        driver.topology = Some(key).filter(|key| !key.is_empty()).map(Into::into);
    }
    if let Some(many) = item.text("manyNodes") {
        driver.many_nodes = match many {
            "Block" => ManyNodes::Block,
            "Always" => ManyNodes::Always,
            _ => ManyNodes::Never,
        };
    }
    match item.text("expansion") {
        Some("None") => driver.expand = Expand::Never,
        Some("Offline") => driver.expand = Expand::Offline,
        Some(_) => driver.expand = Expand::Online,
        None => {}
    }
    driver.controller_expand = item.truth("expandsController").unwrap_or(driver.controller_expand);
    driver.node_expand = item.truth("expandsNode").unwrap_or(driver.node_expand);
    if item.get("largest").is_some() {
        driver.largest = Some(sized(item, "largest")?);
    }
    driver.snapshots = item.truth("snapshots").unwrap_or(driver.snapshots);
    driver.clones = item.truth("clones").unwrap_or(driver.clones);
    driver.snapshots_travel = !flag(item, "snapshotsStayInPlace");
    driver.snapshots_hold = flag(item, "snapshotsHoldDisk");
    if let Some(stage) = item.truth("stages") {
        driver.stage = stage;
    }
    driver.multi_writer = flag(item, "singleNodeMultiWriter");
    driver.one_target = flag(item, "oneTarget");
    driver.publish_read_only = flag(item, "controllerPublishReadOnly");
    driver.provisions = item.truth("provisions").unwrap_or(true);
    driver.forgives_gone_machine = !flag(item, "failsWhenMachineIsGone");
    Ok(driver)
}

pub(super) fn class(item: &Item) -> Result<Class, Fault> {
    let later = item.text("volumeBindingMode") == Some("WaitForFirstConsumer");
    Ok(Class {
        name: item.name("name")?,
        driver: item.name("provisioner")?,
        binding: if later { Binding::WaitForFirstConsumer } else { Binding::Immediate },
        reclaim: reclaim(item),
        expand: flag(item, "allowVolumeExpansion"),
        default: flag(item, "default"),
        allowed: labels(item, "allowedTopologies"),
    })
}

fn snapshot_class(item: &Item) -> Result<SnapshotClass, Fault> {
    let keep = item.text("deletionPolicy") == Some(Reclaim::Retain.as_str());
    Ok(SnapshotClass {
        name: item.name("name")?,
        driver: item.name("driver")?,
        deletion: if keep { Reclaim::Retain } else { Reclaim::Delete },
        default: flag(item, "default"),
    })
}

pub(super) fn snapshot(item: &Item) -> Result<SnapshotSpec, Fault> {
    Ok(SnapshotSpec {
        namespace: namespace(item),
        name: item.name("name")?,
        claim: item.name("claim")?,
        class: maybe(item, "volumeSnapshotClassName"),
    })
}

/// `dataSource`: one of the two kinds.
fn source(item: &Item) -> Option<Source> {
    let from = item.get("dataSource")?;
    let snapshot = maybe(from, "snapshot").map(Source::Snapshot);
    snapshot.or(maybe(from, "claim").map(Source::Claim))
}

pub(super) fn reclaim(item: &Item) -> Reclaim {
    let keep = item.text("reclaimPolicy") == Some(Reclaim::Retain.as_str());
    if keep { Reclaim::Retain } else { Reclaim::Delete }
}

pub(super) fn node(item: &Item) -> Result<NodeSpec, Fault> {
    let limit = |item: &Item| {
        let (told, real) = (small(item, "count"), small(item, "real"));
        Ok(Limit { driver: item.name("driver")?, told, real })
    };
    Ok(NodeSpec {
        zone: item.zone("zone"),
        labels: labels(item, "labels"),
        room: small(item, "room").unwrap_or(10),
        limits: list(item, "volumeLimits", limit)?,
        ..NodeSpec::new(item.name("name")?)
    })
}

fn modes(item: &Item) -> Modes {
    let members = item.list("accessModes").iter();
    let mode = |item: &Item| AccessMode::ALL.into_iter().find(|one| one.as_str() == item.to_string());
    Modes::of(&members.filter_map(mode).collect::<Vec<_>>())
}

pub(super) fn size(item: &Item) -> Result<Quantity, Fault> {
    sized(item, "storage")
}

fn sized(item: &Item, key: &str) -> Result<Quantity, Fault> {
    item.text(key).and_then(|text| Quantity::parse(text).ok()).ok_or_else(|| item.lacks(key))
}

pub(super) fn volume(item: &Item) -> Result<VolumeSpec, Fault> {
    let name = item.name("name")?;
    Ok(VolumeSpec {
        driver: item.name("driver")?,
        handle: name.as_str().into(),
        name,
        class: maybe(item, "storageClassName"),
        size: size(item)?,
        modes: modes(item),
        block: item.text("volumeMode") == Some("Block"),
        attributes: maybe(item, "volumeAttributesClassName"),
        claim_ref: item.get("claimRef").map(claim_name).transpose()?,
        affinity: match item.get("nodeSelectorTerms") {
            Some(_) => Some(list(item, "nodeSelectorTerms", term)?),
            None => one_of(labels(item, "nodeAffinity")),
        },
        labels: labels(item, "labels"),
        reclaim: reclaim(item),
        read_only: flag(item, "readOnly"),
    })
}

fn claim_name(item: &Item) -> Result<ClaimName, Fault> {
    Ok(ClaimName { namespace: namespace(item), name: item.name("name")? })
}

fn requirement(item: &Item) -> Result<Requirement, Fault> {
    let values = item.list("values").iter().map(|value| value.to_string().as_str().into());
    Ok(Requirement {
        key: item.text("key").unwrap_or_default().into(),
        operator: item.pick("operator", &Operator::ALL, Operator::as_str).unwrap_or(Operator::In),
        values: values.collect(),
    })
}

fn term(item: &Item) -> Result<Term, Fault> {
    Ok(Term { expressions: list(item, "matchExpressions", requirement)?, fields: flag(item, "matchFields") })
}

pub(super) fn claim(item: &Item) -> Result<ClaimSpec, Fault> {
    Ok(ClaimSpec {
        namespace: namespace(item),
        name: item.name("name")?,
        class: maybe(item, "storageClassName"),
        classless: item.text("storageClassName") == Some(""),
        size: size(item)?,
        modes: modes(item),
        block: item.text("volumeMode") == Some("Block"),
        source: source(item),
        attributes: maybe(item, "volumeAttributesClassName"),
        selector: list(item, "selector", requirement)?,
        volume: maybe(item, "volumeName"),
    })
}

pub(super) fn pod(item: &Item) -> Result<PodSpec, Fault> {
    let mut pod = PodSpec::new(item.name("name")?, names(item, "claims"));
    pod.namespace = namespace(item);
    pod.read_only = names(item, "readOnly");
    pod.node_name = maybe(item, "nodeName");
    pod.selector = labels(item, "nodeSelector");
    pod.apart = flag(item, "apart");
    pod.room = small(item, "room").unwrap_or(1);
    pod.priority = small(item, "priority").unwrap_or(0).min(1_000_000_000) as i32;
    if let Some(time) = item.number("tolerates") {
        pod.tolerates = Tolerates::For(Millis(time));
    }
    if flag(item, "toleratesForever") {
        pod.tolerates = Tolerates::Forever;
    }
    Ok(pod)
}

pub(super) fn deployment(item: &Item) -> Result<WorkloadSpec, Fault> {
    workload(item, strategy(item), Vec::new())
}

pub(super) fn strategy(item: &Item) -> WorkloadKind {
    match item.text("strategy") {
        Some("Recreate") => WorkloadKind::Recreate,
        _ => WorkloadKind::RollingUpdate {
            surge: small(item, "maxSurge").unwrap_or(1),
            unavailable: small(item, "maxUnavailable").unwrap_or(0),
        },
    }
}

pub(super) fn stateful_set(item: &Item) -> Result<WorkloadSpec, Fault> {
    workload(item, WorkloadKind::StatefulSet, list(item, "volumeClaimTemplates", claim)?)
}

fn workload(item: &Item, kind: WorkloadKind, claims: Vec<ClaimSpec>) -> Result<WorkloadSpec, Fault> {
    let replicas = small(item, "replicas").unwrap_or(1);
    if replicas > 1000 {
        return item.at.no("a workload has at most 1000 pods here".to_owned());
    }
    let policy = item.get("persistentVolumeClaimRetentionPolicy");
    let when = |key: &str| {
        let goes = policy.and_then(|policy| policy.text(key)) == Some(Reclaim::Delete.as_str());
        if goes { Reclaim::Delete } else { Reclaim::Retain }
    };
    let (when_scaled, when_deleted) = (when("whenScaled"), when("whenDeleted"));
    Ok(WorkloadSpec {
        kind,
        replicas,
        template: pod(item)?,
        claims,
        when_scaled,
        when_deleted,
        stateful: Default::default(),
    })
}
