//! The facts of the `cluster` model: the values that a story (a YAML test scenario) can assert in
//! `expect`.
//!
//! Pods, PVCs and workloads share four facts that explain why they are blocked:
//! - `why`: the chain of rules from the symptom to the root cause.
//! - `blockedBy`: the root cause.
//! - `code`: the gRPC status code of the driver's error.
//! - `recoversIn`: the time until the object recovers without action, or `never`.
//!
//! The data on a volume is modeled as a list of *records*: names that pods have written to it.

use super::objects::LabelText;
use crate::expect::{Count, Fact, List, Literal, Map, Time, Variant, facts};
use crate::format::{Keyword, Name, Quantity, Set, vocabulary};
use crate::runner::Aliases;
use crate::unit::Unit;
use serde::Deserialize;
use tsunagu_model::cluster::csi::{Code, CsiAccessMode, VolumeState};
use tsunagu_model::cluster::{
    Blocker, Claim, ClaimId, EVENT_TTL, Node, Pod, PodId, PodPhase, ResizeCondition, Resolution,
    Rule, Volume, VolumeId, VolumePhase, Workload, WorkloadId, World,
};
use tsunagu_model::names::NodeId;

vocabulary! {
    Rule,
}

type RuleSlug = Literal<Keyword<Rule>>;

facts! {
    pub(crate) struct Facts {
        /// The simulated time since the start of the story.
        time: Time,
        /// Whether the API server accepts writes.
        writes: bool,
        nodes: Map<Name, NodeFacts>,
        /// Pods by name or alias.
        pods: Map<Name, PodFacts>,
        claims: Map<Name, ClaimFacts>,
        /// PVs by name. Dynamically provisioned PVs are named `pv-1`, `pv-2` and so on.
        volumes: Map<Name, VolumeFacts>,
        /// Deployments and StatefulSets.
        workloads: Map<Name, WorkloadFacts>,
    }

    struct NodeFacts {
        /// Whether the Ready condition is True.
        ready: bool,
        /// Whether the node has the `unreachable:NoExecute` taint.
        unreachable: bool,
        /// Whether the node has the `out-of-service` taint.
        out_of_service: bool,
        /// `status.volumesInUse`.
        volumes_in_use: Set<Name>,
        /// `status.volumesAttached`.
        volumes_attached: Set<Name>,
        /// The pods whose containers actually run on the node, whatever the API server reports.
        processes: Set<Name>,
    }

    struct PodFacts {
        status: Literal<PodStatus>,
        node: Name,
        /// Whether the Ready condition is True.
        ready: bool,
        /// Whether the containers actually run, whatever the API server reports.
        process_running: bool,
        /// When the pod started running, or `never` if it is not Ready.
        running_since: Time,
        /// The number of nodes that each scheduling rule excludes.
        unschedulable: Map<Name, Count>,
        /// The records that the pod reads from each of its PVCs.
        contents: Map<Name, List<Name>>,
        /// The number of Multi-Attach events.
        multi_attach_events: Count,
        /// Like `multiAttachEvents`, but 0 once the events have expired after an hour.
        visible_multi_attach_events: Count,
        blocked_by: RuleSlug,
        why: List<RuleSlug>,
        code: Variant<Code>,
        recovers_in: Time,
    }

    struct ClaimFacts {
        phase: Literal<PvcPhase>,
        /// The PV that the PVC is bound to.
        volume: Name,
        /// For a Pending PVC without `volumeName`, the rule that excludes each PV.
        excluded_volumes: Map<Name, RuleSlug>,
        /// The requested size.
        storage: Quantity,
        /// `status.capacity`, or `absent` until the PVC is bound.
        capacity: Quantity,
        /// The StorageClass, including one that was assigned by default.
        storage_class_name: Name,
        /// The progress of volume expansion.
        condition: Variant<ResizeCondition>,
        /// The `volume.kubernetes.io/selected-node` annotation.
        selected_node: Name,
        blocked_by: RuleSlug,
        why: List<RuleSlug>,
        code: Variant<Code>,
        recovers_in: Time,
    }

    struct VolumeFacts {
        phase: Literal<PvPhase>,
        /// `spec.capacity`.
        capacity: Quantity,
        /// The PVC in `claimRef`.
        claim: Name,
        terminating: bool,
        /// The nodes that the attach/detach controller knows the volume to be attached to.
        attached: Set<Name>,
        /// The nodes that the volume may be attached to after a failed CSI call.
        uncertain: Set<Name>,
        /// The nodes that have a VolumeAttachment for the volume.
        attachments: Set<Name>,
        /// The label values in the node affinity.
        topology: Set<Literal<LabelText>>,
        /// The CSI lifecycle state on each node where it is not `CREATED`.
        csi: Map<Name, Literal<CsiState>>,
        /// The CSI access mode, or `absent` if the PV's access modes have no equivalent.
        csi_mode: Variant<CsiAccessMode>,
        /// The rule that prevents the volume from being deleted.
        deletion_blocked_by: RuleSlug,
        /// The records on the disk.
        contents: List<Name>,
        /// The number of processes that can currently write to the volume.
        writers: Count,
        /// The highest number of simultaneous writers so far.
        max_concurrent_writers: Count,
        /// The worst damage that the data may have suffered.
        damage: Literal<Damage>,
    }


    struct WorkloadFacts {
        /// The number of active pods.
        pods: Count,
        /// The number of active pods that are Ready.
        ready: Count,
        blocked_by: RuleSlug,
        why: List<RuleSlug>,
        code: Variant<Code>,
        recovers_in: Time,
    }
}

#[derive(Deserialize)]
enum PodStatus {
    Pending,
    ContainerCreating,
    Running,
    Succeeded,
    Failed,
    Terminating,
}

#[derive(Deserialize)]
enum PvcPhase {
    Pending,
    Bound,
    Lost,
    Terminating,
}

#[derive(Deserialize)]
enum PvPhase {
    Available,
    Bound,
    Released,
    Failed,
}

#[derive(Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
enum CsiState {
    NodeReady,
    VolReady,
    Published,
    #[serde(rename = "none")]
    None,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Damage {
    None,
    DetachedWhileMounted,
    ConcurrentWriters,
}

pub(super) fn observe(world: &World, aliases: &Aliases<PodId>) -> Fact {
    let by_name = world.pods().map(|(id, pod)| (pod.name.as_str(), id, pod));
    let by_alias = aliases
        .iter()
        .filter_map(|(alias, id)| Some((alias.as_str(), *id, world.pod(*id)?)));
    let pods = by_name
        .chain(by_alias)
        .map(|(name, id, pod)| (name, observe_pod(world, id, pod)));
    let nodes = world
        .nodes()
        .map(|(id, node)| (node.spec.name.as_str(), observe_node(world, id, node)));
    let claims = world
        .claims()
        .map(|(id, claim)| (claim.spec.name.as_str(), observe_claim(world, id, claim)));
    let volumes = world
        .volumes()
        .map(|(id, volume)| (volume.spec.name.as_str(), observe_volume(world, id, volume)));
    let workloads = world.workloads().map(|(id, workload)| {
        let facts = observe_workload(world, id, workload);
        (workload.name().as_str(), facts)
    });
    Fact::record([
        ("time", Fact::time(world.now())),
        ("writes", Fact::Bool(world.api_outage_since().is_none())),
        ("nodes", Fact::by_name(nodes)),
        ("pods", Fact::by_name(pods)),
        ("claims", Fact::by_name(claims)),
        ("volumes", Fact::by_name(volumes)),
        ("workloads", Fact::by_name(workloads)),
    ])
}

/// Returns the facts about why an object is blocked. The last of `blockers` is the root cause.
fn observe_blockers(world: &World, blockers: &[Blocker]) -> [(&'static str, Fact); 4] {
    let root_cause = blockers.last();
    let remaining = root_cause.map_or(Fact::Absent, |cause| match cause.resolution {
        Resolution::Never | Resolution::WithNext => Fact::Never,
        Resolution::Between(from, to) => Fact::Interval(
            Unit::Milliseconds,
            (from - world.now()).0,
            (to - world.now()).0,
        ),
    });
    let root_rule = root_cause.map(|cause| cause.rule);
    let code = root_rule.and_then(|rule| rule.code());
    let rules = blockers.iter().map(|blocker| blocker.rule.as_str());
    [
        (
            "blockedBy",
            Fact::optional(root_rule.map(|rule| rule.as_str())),
        ),
        ("why", Fact::texts(rules)),
        ("code", Fact::optional(code.map(|code| code.as_str()))),
        ("recoversIn", remaining),
    ]
}

fn observe_node(world: &World, id: NodeId, node: &Node) -> Fact {
    if node.removed_at.is_some() {
        return Fact::Absent;
    }
    let running = world
        .pods()
        .filter(|(_, pod)| pod.process_running && pod.node_id() == Some(id));
    let in_use = node.volumes_in_use.iter().copied();
    let attached = node.volumes_attached.iter().copied();
    Fact::record([
        ("ready", Fact::Bool(node.is_ready())),
        ("unreachable", Fact::Bool(node.no_execute_since.is_some())),
        ("outOfService", Fact::Bool(node.out_of_service.is_some())),
        ("volumesInUse", volume_names(world, in_use)),
        ("volumesAttached", volume_names(world, attached)),
        ("processes", Fact::texts(running.map(|(_, pod)| &pod.name))),
    ])
}

fn observe_pod(world: &World, id: PodId, pod: &Pod) -> Fact {
    if pod.removed {
        return Fact::Absent;
    }
    let status = match pod.phase {
        _ if pod.deletion_requested_at.is_some() => "Terminating",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
        PodPhase::Running => "Running",
        _ if pod.node.is_some() => "ContainerCreating",
        _ => "Pending",
    };
    let excluded_nodes = pod
        .unschedulable
        .iter()
        .map(|(rule, nodes)| (rule.as_str(), Fact::count(*nodes as usize)));
    let contents = pod.spec.claims.iter().filter_map(|claim| {
        let records = world.visible_records(id, claim)?;
        Some((claim.to_string(), Fact::texts(records)))
    });
    let running_since = pod.running_since.filter(|_| pod.ready);
    let event_count = pod.multi_attach_events as usize;
    let events_visible = pod
        .last_multi_attach_at
        .is_some_and(|time| time + EVENT_TTL > world.now());
    let visible_event_count = if events_visible { event_count } else { 0 };

    let fields = [
        ("status", Fact::text(status)),
        ("node", node_name(world, pod.node_id())),
        ("ready", Fact::Bool(pod.ready)),
        ("processRunning", Fact::Bool(pod.process_running)),
        ("runningSince", Fact::time(running_since)),
        ("unschedulable", Fact::record(excluded_nodes)),
        ("contents", Fact::record(contents)),
        ("multiAttachEvents", Fact::count(event_count)),
        ("visibleMultiAttachEvents", Fact::count(visible_event_count)),
    ];
    let blockers = observe_blockers(world, &world.pod_blockers(id));
    Fact::record(fields.into_iter().chain(blockers))
}

fn observe_claim(world: &World, id: ClaimId, claim: &Claim) -> Fact {
    if claim.removed {
        return Fact::Absent;
    }
    let phase = if claim.deletion_requested_at.is_some() {
        "Terminating"
    } else if world.is_claim_lost(id) {
        "Lost"
    } else if claim.bound {
        "Bound"
    } else {
        "Pending"
    };
    let volume = claim
        .volume
        .filter(|_| claim.bound)
        .and_then(|id| world.volume(id))
        .map(|volume| &volume.spec.name);
    let excluded = world
        .mismatched_volumes(id)
        .map(|(volume, rule)| (volume.spec.name.as_str(), Fact::text(rule.as_str())));
    let condition = claim.resize_condition().map(|condition| condition.as_str());
    let class = claim.spec.class.as_ref();

    let fields = [
        ("phase", Fact::text(phase)),
        ("excludedVolumes", Fact::record(excluded)),
        ("volume", Fact::optional(volume)),
        ("storage", Fact::text(&claim.spec.size)),
        ("condition", Fact::optional(condition)),
        ("capacity", Fact::optional(claim.capacity.as_ref())),
        ("storageClassName", Fact::optional(class)),
        ("selectedNode", node_name(world, claim.selected_node)),
    ];
    let blockers = observe_blockers(world, &world.claim_blockers(id));
    Fact::record(fields.into_iter().chain(blockers))
}

fn observe_volume(world: &World, id: VolumeId, volume: &Volume) -> Fact {
    let phase = match volume.phase {
        VolumePhase::Available => "Available",
        VolumePhase::Bound => "Bound",
        VolumePhase::Released => "Released",
        VolumePhase::Failed => "Failed",
        VolumePhase::Deleted => return Fact::Absent,
    };
    let entries = || world.attach_detach().entries(id);
    let attached = entries()
        .filter(|entry| entry.confirmed)
        .map(|entry| entry.node);
    let uncertain = entries()
        .filter(|entry| !entry.confirmed)
        .map(|entry| entry.node);
    let attachments = world.attachments_of(id).map(|attachment| attachment.node);
    let csi_states = world.nodes().filter_map(|(node_id, node)| {
        let state = match world.csi_state(id, node_id) {
            Some(VolumeState::Created) => return None,
            Some(state) => state.as_str(),
            // Detached while still mounted, a state that the CSI specification does not define.
            None => "none",
        };
        Some((node.spec.name.as_str(), Fact::text(state)))
    });
    let csi_mode = world
        .driver_of(id)
        .and_then(|driver| volume.spec.access_modes.to_csi(driver.multi_writer).ok())
        .map(|mode| mode.as_str());
    let bound_claim = volume
        .claim
        .and_then(|id| world.claim(id))
        .map(|claim| &claim.spec.name);
    let claim = bound_claim.or(volume.spec.claim_ref.as_ref().map(|claim| &claim.name));
    let terminating = volume.deletion_requested_at.is_some();
    let topology_values = volume
        .spec
        .requirements()
        .flat_map(|requirement| &requirement.values);
    let delete_blocker = volume.delete_blocker.map(|rule| rule.as_str());
    let writers = volume.writes.iter().filter(|session| session.end.is_none());
    let damage = volume.damage().map_or("none", |damage| damage.as_str());

    Fact::record([
        ("phase", Fact::text(phase)),
        ("capacity", Fact::text(&volume.spec.size)),
        ("claim", Fact::optional(claim)),
        ("terminating", Fact::Bool(terminating)),
        ("attached", node_names(world, attached)),
        ("uncertain", node_names(world, uncertain)),
        ("attachments", node_names(world, attachments)),
        ("topology", Fact::texts(topology_values)),
        ("csi", Fact::record(csi_states)),
        ("csiMode", Fact::optional(csi_mode)),
        ("deletionBlockedBy", Fact::optional(delete_blocker)),
        ("contents", Fact::texts(world.contents(id))),
        ("writers", Fact::count(writers.count())),
        (
            "maxConcurrentWriters",
            Fact::count(volume.max_concurrent_writers()),
        ),
        ("damage", Fact::text(damage)),
    ])
}

fn observe_workload(world: &World, id: WorkloadId, workload: &Workload) -> Fact {
    if workload.removed {
        return Fact::Absent;
    }
    let active = || {
        workload
            .pods
            .iter()
            .filter_map(|&id| world.pod(id))
            .filter(|pod| pod.is_active())
    };
    let ready = active().filter(|pod| pod.ready).count();
    let fields = [
        ("pods", Fact::count(active().count())),
        ("ready", Fact::count(ready)),
    ];
    let blockers = observe_blockers(world, &world.workload_blockers(id));
    Fact::record(fields.into_iter().chain(blockers))
}

fn node_name(world: &World, id: Option<NodeId>) -> Fact {
    Fact::optional(id.and_then(|id| world.node(id)).map(|node| &node.spec.name))
}

fn node_names(world: &World, ids: impl Iterator<Item = NodeId>) -> Fact {
    Fact::List(ids.map(|id| node_name(world, Some(id))).collect())
}

fn volume_names(world: &World, ids: impl Iterator<Item = VolumeId>) -> Fact {
    let volumes = ids.filter_map(|id| world.volume(id));
    Fact::texts(volumes.map(|volume| &volume.spec.name))
}
