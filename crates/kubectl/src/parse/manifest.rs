//! Parses Kubernetes objects from YAML and JSON.

mod allowlist;
mod constraints;
mod policy;
mod resources;
mod scheduling;
mod selector;

use super::event::new_event;
use crate::message::Message;
use crate::observed::{
    AccessModeList, Claim, ClaimStatus, Constraints, Fact, JobPolicy, Kind, Meta, NodeStatus,
    NodeTaint, Object, Observation, ObservedState, Owner, Parsed, Pod, PodStatus, REVISION_LABEL,
    Table, TextFact, VolumeStatus, When, Workload, fact, non_empty, parsed,
};
use crate::syntax::time::parse_timestamp;
use crate::syntax::tree::Node;
use allowlist::unmodeled_fields;
use resources::resource_list;
use selector::{labels, selector, terms};
use tsunagu_model::cluster::{Label, ResourceList, StatefulSetPolicy, WorkloadKind};
use tsunagu_model::volume::VolumeBindingMode;

/// Adds an object to the observed state. Returns its `kind` field, which is empty if missing.
pub(crate) fn parse<'n>(node: &'n Node<'_>, observed: &mut ObservedState) -> &'n str {
    let Some(kind) = node.text_at(&["kind"]) else {
        return "";
    };
    object(node, built_in_kind(node), observed);
    kind
}

fn object(node: &Node<'_>, kind: Kind, observed: &mut ObservedState) {
    observed.record_heartbeat(
        node.text_at(&["spec", "renewTime"])
            .and_then(parse_timestamp),
    );
    observed.record_timestamp(
        node.text_at(&["metadata", "creationTimestamp"])
            .and_then(parse_timestamp),
    );
    let name = node.text_at(&["metadata", "name"]).unwrap_or_default();
    let namespace = node.text_at(&["metadata", "namespace"]).unwrap_or_default();
    if kind != Kind::Event && (name.is_empty() || kind == Kind::Other) {
        return;
    }
    let line = node.line;
    match kind {
        Kind::Pod => {
            let found = observed.pods.entry(namespace, name, line);
            pod_spec(node, found, None);
            pod_status(node, found);
            for item in containers(node) {
                observed.record_timestamp(
                    item.text_at(&["state", "running", "startedAt"])
                        .and_then(parse_timestamp),
                );
            }
        }
        Kind::Pvc => claim(node, observed.claims.entry(namespace, name, line)),
        _ if Kind::WORKLOADS.contains(&kind) => workload(
            node,
            kind,
            observed.workloads_mut(kind).entry(namespace, name, line),
        ),
        Kind::DisruptionBudget => {
            checked_entry(&mut observed.budgets, node, namespace, name).read(node)
        }
        Kind::ResourceQuota => {
            checked_entry(&mut observed.quotas, node, namespace, name).read(node)
        }
        Kind::LimitRange => {
            checked_entry(&mut observed.limit_ranges, node, namespace, name).read(node)
        }
        Kind::Pv => volume(node, observed, name),
        Kind::Node => parse_node(node, observed, name),
        Kind::StorageClass => {
            let class = observed.classes.entry("", name, line);
            meta(node, &mut class.meta);
            class.provisioner = text_fact(node, &["provisioner"]);
            class.binding = parsed(text_fact(node, &["volumeBindingMode"])).or(Some(Fact::new(
                Parsed::Known(VolumeBindingMode::Immediate),
                line,
            )));
            let default = |key| node.text_at(&["metadata", "annotations", key]) == Some("true");
            class.default = Some(
                default("storageclass.kubernetes.io/is-default-class")
                    || default("storageclass.beta.kubernetes.io/is-default-class"),
            );
            class.reclaim = parsed(text_fact(node, &["reclaimPolicy"]));
            class.allow_expansion = Some(node.bool_at(&["allowVolumeExpansion"]) == Some(true));
            let terms = node.list_at(&["allowedTopologies"]).iter();
            let topology: Vec<_> = terms
                .clone()
                .flat_map(|term| topology(term.list_at(&["matchLabelExpressions"])))
                .collect();
            // The topology entries are alternatives, so they cannot express a term that needs
            // several labels at once.
            if terms
                .clone()
                .any(|term| term.list_at(&["matchLabelExpressions"]).len() > 1)
            {
                class.meta.unmodeled.push("allowedTopologies".into());
            }
            class.topology = (!topology.is_empty()).then_some(Fact {
                value: topology,
                line,
            });
        }
        Kind::VolumeAttachment => {
            let item = observed.attachments.entry("", name, line);
            meta(node, &mut item.meta);
            item.driver = text_fact(node, &["spec", "attacher"]);
            item.node = text_fact(node, &["spec", "nodeName"]);
            item.volume = text_fact(node, &["spec", "source", "persistentVolumeName"]);
            item.attached = node.at(&["status", "attached"]).map(|field| Fact {
                value: field.bool() == Some(true),
                line: field.line,
            });
            item.attach_error = text_fact(node, &["status", "attachError", "message"]);
            item.detach_error = text_fact(node, &["status", "detachError", "message"]);
            for error in ["attachError", "detachError"] {
                let when = node
                    .text_at(&["status", error, "time"])
                    .and_then(parse_timestamp);
                observed.record_heartbeat(when);
            }
        }
        Kind::CsiNode => {
            let drivers = node
                .list_at(&["spec", "drivers"])
                .iter()
                .filter_map(|driver| {
                    let count = driver
                        .text_at(&["allocatable", "count"])
                        .and_then(|count| count.parse().ok());
                    Some((driver.text_at(&["name"])?.to_owned(), count))
                });
            let drivers = drivers.collect();
            observed.nodes.entry("", name, line).drivers = Some(Fact {
                value: drivers,
                line,
            });
        }
        Kind::CsiDriver => {
            checked_entry(&mut observed.drivers, node, "", name).attach_required =
                Some(node.bool_at(&["spec", "attachRequired"]) != Some(false));
        }
        Kind::Event => event(node, observed),
        _ => {}
    }
}

/// Returns the table entry for a manifest, and records the fields that are not on the allowlist.
fn checked_entry<'s, T: Object>(
    table: &'s mut Table<T>,
    node: &Node<'_>,
    namespace: &str,
    name: &str,
) -> &'s mut T {
    let object = table.entry(namespace, name, node.line);
    object.meta_mut().unmodeled = unmodeled_fields(T::KIND, node);
    object
}

fn text_fact(node: &Node<'_>, keys: &[&str]) -> TextFact {
    let found = node.at(keys)?;
    fact(found.text()?, found.line)
}

fn meta(node: &Node<'_>, meta: &mut Meta) {
    let when = |key| {
        node.at(&["metadata", key])
            .and_then(|value| Some((parse_timestamp(value.text()?)?, value.line)))
    };
    if let Some((created, _)) = when("creationTimestamp") {
        meta.creation_timestamp.update(When::at(Some(created)));
        meta.has_manifest = true;
    }
    meta.deleted = when("deletionTimestamp").map(|(value, line)| {
        // `deletionTimestamp` is the end of the grace period, not the time of the delete request.
        let grace = node
            .parsed_at::<u32>(&["metadata", "deletionGracePeriodSeconds"])
            .map(i64::from);
        Fact {
            value: When::at(Some(value - grace.unwrap_or(0))),
            line,
        }
    });
    meta.finalizers = texts(node, &["metadata", "finalizers"]);
}

/// The first of the `ownerReferences`.
fn owner(node: &Node<'_>) -> Option<Fact<Owner>> {
    owner_reference(node.list_at(&["metadata", "ownerReferences"]).first()?)
}

/// Returns the owner with `controller: true`. A reference without a `uid` was trimmed, and may have
/// lost that field too.
fn controller(node: &Node<'_>) -> Option<Fact<Owner>> {
    let controls = |owner: &&Node<'_>| {
        owner
            .bool_at(&["controller"])
            .unwrap_or(owner.at(&["uid"]).is_none())
    };
    owner_reference(
        node.list_at(&["metadata", "ownerReferences"])
            .iter()
            .find(controls)?,
    )
}

fn owner_reference(owner: &Node<'_>) -> Option<Fact<Owner>> {
    Some(Fact::new(
        Owner::new(built_in_kind(owner), owner.text_at(&["name"])?),
        owner.line,
    ))
}

/// Returns the kind of an object or reference, or `Other` for a custom resource, which may reuse a
/// name such as `Node` or `StatefulSet`.
fn built_in_kind(node: &Node<'_>) -> Kind {
    let group = node
        .text_at(&["apiVersion"])
        .and_then(|version| version.split_once('/'))
        .unzip()
        .0;
    let custom = group.is_some_and(|group| group.contains('.') && !group.ends_with(".k8s.io"));
    node.text_at(&["kind"])
        .filter(|_| !custom)
        .map_or(Kind::Other, Kind::from_name)
}

fn texts(node: &Node<'_>, keys: &[&str]) -> Option<Fact<Vec<String>>> {
    let field = node.at(keys)?;
    Some(Fact {
        value: field
            .list()
            .iter()
            .filter_map(Node::text)
            .map(Into::into)
            .collect(),
        line: field.line,
    })
}

/// Parses topology requirements of the form `{key, values}` or `{key, operator: In, values}`.
fn topology(terms: &[Node<'_>]) -> Vec<(String, Vec<String>)> {
    let item = |term: &Node<'_>| {
        let values = term
            .list_at(&["values"])
            .iter()
            .filter_map(Node::text)
            .map(Into::into)
            .collect();
        (term.text_at(&["operator"]).unwrap_or("In") == "In")
            .then(|| Some((term.text_at(&["key"])?.to_owned(), values)))?
    };
    terms.iter().filter_map(item).collect()
}

fn modes(node: &Node<'_>) -> Option<Fact<AccessModeList>> {
    let field = node.at(&["spec", "accessModes"])?;
    Some(Fact::new(
        AccessModeList::parse(field.list().iter().filter_map(Node::text)),
        field.line,
    ))
}

fn workload(node: &Node<'_>, kind: Kind, workload: &mut Workload) {
    meta(node, &mut workload.meta);
    workload.owner = owner(node);
    workload.revision = node.parsed_at(&[
        "metadata",
        "annotations",
        "deployment.kubernetes.io/revision",
    ]);
    workload.when_scaled = parsed(text_fact(
        node,
        &["spec", "persistentVolumeClaimRetentionPolicy", "whenScaled"],
    ));
    workload.when_deleted = parsed(text_fact(
        node,
        &[
            "spec",
            "persistentVolumeClaimRetentionPolicy",
            "whenDeleted",
        ],
    ));
    // Without a template, the manifest is truncated and unreliable.
    let Some(template) = node.at(&["spec", "template"]) else {
        return;
    };
    let replicas = node.parsed_at(&["spec", "replicas"]).unwrap_or(1_u32);
    // In hundredths of a pod. `maxSurge` is rounded up and `maxUnavailable` is rounded down.
    let hundredths = |key| {
        let text = node
            .text_at(&["spec", "strategy", "rollingUpdate", key])
            .unwrap_or("25%");
        let (number, scale) = text
            .strip_suffix('%')
            .map_or((text, 100), |percent| (percent, replicas));
        number.parse().unwrap_or(0_u32).saturating_mul(scale)
    };
    workload.strategy = Some(match (kind, node.text_at(&["spec", "strategy", "type"])) {
        (Kind::StatefulSet, _) => WorkloadKind::StatefulSet,
        (_, Some("Recreate")) => WorkloadKind::Recreate,
        _ => {
            let surge = hundredths("maxSurge").div_ceil(100);
            WorkloadKind::RollingUpdate {
                max_surge: surge,
                max_unavailable: (hundredths("maxUnavailable") / 100).max((surge == 0).into()),
            }
        }
    });
    workload.replicas = replicas;
    workload.lacks_pods = lacks_pods(node, kind, replicas);
    // The API server omits `readyReplicas` when it is zero.
    workload.ready_replicas = node.at(&["status", "replicas"]).map(|current| Fact {
        value: node.parsed_at(&["status", "readyReplicas"]).unwrap_or(0),
        line: current.line,
    });
    workload.template.meta = workload.meta.clone();
    replacement_policy(node, kind, workload);
    let revision = workload
        .update_revision
        .as_ref()
        .map(|hash| Label::new(REVISION_LABEL, hash));
    pod_spec(template, &mut workload.template, revision);
    let claim_template = |item: &Node<'_>| {
        let mut found = Claim::default();
        found.meta.namespace.clone_from(&workload.meta.namespace);
        found.meta.name = item.text_at(&["metadata", "name"])?.into();
        claim(item, &mut found);
        Some(found)
    };
    workload.claim_templates = node
        .list_at(&["spec", "volumeClaimTemplates"])
        .iter()
        .filter_map(claim_template)
        .collect();
}

fn lacks_pods(node: &Node<'_>, kind: Kind, replicas: u32) -> bool {
    let count = |key| node.parsed_at(&["status", key]).unwrap_or(0_u32);
    node.at(&["status"]).is_some()
        && match kind {
            Kind::DaemonSet => count("currentNumberScheduled") < count("desiredNumberScheduled"),
            // A Job has a true condition once it is suspended, complete or failed.
            Kind::Job => {
                let mut conditions = node.list_at(&["status", "conditions"]).iter();
                count("active") < node.parsed_at(&["spec", "parallelism"]).unwrap_or(1)
                    && conditions.all(|item| item.text_at(&["status"]) != Some("True"))
            }
            _ => count("replicas") < replicas,
        }
}

/// Reads the fields that decide whether, when and from which template a pod is replaced.
fn replacement_policy(node: &Node<'_>, kind: Kind, workload: &mut Workload) {
    let partition = node.parsed_at(&["spec", "updateStrategy", "rollingUpdate", "partition"]);
    workload.stateful = StatefulSetPolicy {
        parallel: node.text_at(&["spec", "podManagementPolicy"]) == Some("Parallel"),
        on_delete: node.text_at(&["spec", "updateStrategy", "type"]) == Some("OnDelete"),
        partition: partition.unwrap_or(0),
    };
    [workload.current_revision, workload.update_revision] = ["currentRevision", "updateRevision"]
        .map(|key| node.text_at(&["status", key]).map(Into::into));
    workload.paused = node.bool_at(&["spec", "paused"]) == Some(true);
    workload.min_ready_seconds = node.parsed_at(&["spec", "minReadySeconds"]).unwrap_or(0);
    workload.job = (kind == Kind::Job).then(|| JobPolicy::read(node));
    workload.meta.unmodeled = unmodeled_fields(kind, node);
    // Without a partition, the revision of a recreated pod depends on `status.currentReplicas` at
    // that instant.
    if workload.current_revision != workload.update_revision
        && partition.is_none()
        && !workload.stateful.on_delete
    {
        workload.meta.unmodeled.push("spec.updateStrategy".into());
    }
    if workload.meta.deleted.is_some() {
        workload
            .meta
            .unmodeled
            .push("metadata.deletionTimestamp".into());
    }
}

fn claim(node: &Node<'_>, claim: &mut Claim) {
    meta(node, &mut claim.meta);
    claim.meta.unmodeled = unmodeled_fields(Kind::Pvc, node);
    // A PVC is garbage-collected only once all its owners are gone. Only pods and Jobs are deleted
    // as a side effect.
    let owners = node.list_at(&["metadata", "ownerReferences"]);
    let long_lived = owners
        .iter()
        .find(|owner| !matches!(built_in_kind(owner), Kind::Pod | Kind::Job));
    claim.owner = long_lived.or(owners.first()).and_then(owner_reference);
    let spec = node.at(&["spec"]).map_or(node.line, |spec| spec.line);
    claim.status = match &claim.meta.deleted {
        Some(deleted) => Some(Fact::new(ClaimStatus::Terminating, deleted.line)),
        None => parsed(text_fact(node, &["status", "phase"])),
    };
    claim.volume = text_fact(node, &["spec", "volumeName"]).or_else(|| fact("", spec));
    claim.capacity = parsed(text_fact(node, &["status", "capacity", "storage"]));
    claim.request = parsed(text_fact(
        node,
        &["spec", "resources", "requests", "storage"],
    ));
    claim.modes = modes(node);
    claim.class = text_fact(node, &["spec", "storageClassName"])
        .or_else(|| {
            text_fact(
                node,
                &[
                    "metadata",
                    "annotations",
                    "volume.beta.kubernetes.io/storage-class",
                ],
            )
        })
        .or_else(|| fact("", spec));
    claim.classless =
        node.at(&["spec", "storageClassName"]).is_some() && non_empty(&claim.class).is_none();
    claim.volume_mode = parsed(text_fact(node, &["spec", "volumeMode"]));
    claim.selected_node = text_fact(
        node,
        &[
            "metadata",
            "annotations",
            "volume.kubernetes.io/selected-node",
        ],
    );
    claim.provisioner = text_fact(
        node,
        &[
            "metadata",
            "annotations",
            "volume.kubernetes.io/storage-provisioner",
        ],
    )
    .or_else(|| {
        text_fact(
            node,
            &[
                "metadata",
                "annotations",
                "volume.beta.kubernetes.io/storage-provisioner",
            ],
        )
    });
    claim.selector = Some(Fact {
        value: node
            .at(&["spec", "selector"])
            .map(selector)
            .unwrap_or_default(),
        line: spec,
    });
    let conditions = node.list_at(&["status", "conditions"]).iter();
    claim.conditions = conditions
        .filter(|item| item.text_at(&["status"]) != Some("False"))
        .filter_map(|item| {
            fact(
                format!(
                    "{}: {}",
                    item.text_at(&["type"])?,
                    item.text_at(&["message"]).unwrap_or_default()
                ),
                item.line,
            )
        })
        .collect();
}

fn volume(node: &Node<'_>, observed: &mut ObservedState, name: &str) {
    let volume = checked_entry(&mut observed.volumes, node, "", name);
    meta(node, &mut volume.meta);
    volume.status = match &volume.meta.deleted {
        Some(deleted) => Some(Fact::new(VolumeStatus::Terminating, deleted.line)),
        None => parsed(text_fact(node, &["status", "phase"])),
    };
    volume.claim = node.at(&["spec", "claimRef"]).and_then(|field| {
        fact(
            format!(
                "{}/{}",
                field.text_at(&["namespace"]).unwrap_or_default(),
                field.text_at(&["name"])?
            ),
            field.line,
        )
    });
    volume.class = text_fact(node, &["spec", "storageClassName"]).or_else(|| fact("", node.line));
    volume.capacity = parsed(text_fact(node, &["spec", "capacity", "storage"]));
    volume.modes = modes(node);
    volume.reclaim = parsed(text_fact(node, &["spec", "persistentVolumeReclaimPolicy"]));
    volume.volume_mode = parsed(text_fact(node, &["spec", "volumeMode"]));
    volume.driver = text_fact(node, &["spec", "csi", "driver"]);
    volume.handle = text_fact(node, &["spec", "csi", "volumeHandle"]);
    volume.provisioned = Some(
        node.text_at(&["metadata", "annotations", "pv.kubernetes.io/provisioned-by"])
            .is_some(),
    );
    let affinity = node.at(&["spec", "nodeAffinity", "required", "nodeSelectorTerms"]);
    volume.labels = labels(node.at(&["metadata", "labels"]));
    volume.affinity = affinity.map(terms);
    volume.topology = affinity.map(|field| {
        let terms = field.list().iter();
        Fact {
            value: terms
                .flat_map(|term| topology(term.list_at(&["matchExpressions"])))
                .collect(),
            line: field.line,
        }
    });
}

fn parse_node(node: &Node<'_>, observed: &mut ObservedState, name: &str) {
    let conditions = node.list_at(&["status", "conditions"]);
    for condition in conditions {
        let heartbeat = condition
            .text_at(&["lastHeartbeatTime"])
            .and_then(parse_timestamp);
        observed.record_heartbeat(heartbeat);
    }
    let entry = observed.nodes.entry("", name, node.line);
    meta(node, &mut entry.meta);
    let ready = conditions
        .iter()
        .find(|item| item.text_at(&["type"]) == Some("Ready"));
    entry.last_transition = When::at(
        ready
            .and_then(|item| item.text_at(&["lastTransitionTime"]))
            .and_then(parse_timestamp),
    );
    entry.allocatable = node.at(&["status", "allocatable"]).map(|list| {
        let mut allocatable = resource_list(Some(list));
        // The kubelet's default `maxPods`, for input that was trimmed.
        allocatable.default_to(&ResourceList::from_iter([(
            "pods",
            110 * ResourceList::UNIT,
        )]));
        allocatable
    });
    let cordoned = node.bool_at(&["spec", "unschedulable"]) == Some(true);
    entry.status = ready.map(|item| {
        Fact::new(
            NodeStatus::new(item.text_at(&["status"]) == Some("True"), cordoned),
            item.line,
        )
    });
    let taints = node
        .list_at(&["spec", "taints"])
        .iter()
        .filter_map(|taint| {
            let part = |key| taint.text_at(&[key]).unwrap_or_default();
            let key = taint.text_at(&["key"])?.into();
            Some(Fact::new(
                NodeTaint {
                    key,
                    value: part("value").into(),
                    effect: part("effect").into(),
                },
                taint.line,
            ))
        });
    entry.taints = Some(taints.collect());
    let labels = node
        .at(&["metadata", "labels"])
        .map(Node::pairs)
        .unwrap_or_default();
    entry.labels = labels
        .iter()
        .map(|(key, value)| (key.to_string(), value.text().unwrap_or_default().into()))
        .collect();
    let in_use = node.list_at(&["status", "volumesInUse"]).iter();
    entry.volumes_in_use = node.at(&["status"]).map(|_| {
        in_use
            .filter_map(|item| fact(item.text()?, item.line))
            .collect()
    });
}

fn pod_spec(node: &Node<'_>, pod: &mut Pod, extra_label: Option<Label>) {
    meta(node, &mut pod.meta);
    let name = &pod.meta.name;
    pod.constraints = Constraints::read(node, pod.meta.namespace_or_default(), extra_label);
    let spec = node.at(&["spec"]).map_or(node.line, |spec| spec.line);
    pod.node = text_fact(node, &["spec", "nodeName"]).or_else(|| fact("", spec));
    let volumes = node.list_at(&["spec", "volumes"]).iter();
    let claims = volumes.filter_map(|volume| {
        let claim_name = volume.at(&["persistentVolumeClaim", "claimName"]);
        match claim_name {
            Some(claim) => fact(claim.text()?, claim.line),
            // The PVC of a generic ephemeral volume is named after the pod and the volume.
            None => volume.at(&["ephemeral"]).and_then(|field| {
                fact(format!("{name}-{}", volume.text_at(&["name"])?), field.line)
            }),
        }
    });
    pod.claims = Some(claims.collect());
    let ephemeral = node
        .list_at(&["spec", "volumes"])
        .iter()
        .filter(|volume| volume.at(&["ephemeral"]).is_some());
    pod.ephemeral = ephemeral
        .filter_map(|volume| Some(format!("{name}-{}", volume.text_at(&["name"])?)))
        .collect();
    pod.ephemeral_templates.clear();
    for volume in node.list_at(&["spec", "volumes"]) {
        if let Some(template) = volume.at(&["ephemeral", "volumeClaimTemplate"]) {
            claim(template, pod.ephemeral_templates.push_mut(Claim::default()));
        }
    }
    // If the input has both the metadata and the spec, it would also show an owner.
    pod.owner = match controller(node) {
        Some(owner) => Some(Fact::new(Some(owner.value), owner.line)),
        None => node.at(&["spec"]).map(|_| Fact::new(None, node.line)),
    };
    let selector = node
        .at(&["spec", "nodeSelector"])
        .map(Node::pairs)
        .unwrap_or_default()
        .iter();
    pod.selector = selector
        .map(|(key, value)| Fact {
            value: (key.to_string(), value.text().unwrap_or_default().into()),
            line: value.line,
        })
        .collect();
    pod.scheduler = text_fact(node, &["spec", "schedulerName"]);
    let gates = node.at(&["spec", "schedulingGates"]);
    pod.gates = gates.map(|field| {
        let names = field
            .list()
            .iter()
            .filter_map(|gate| Some(gate.text_at(&["name"])?.to_owned()));
        Fact {
            value: names.collect(),
            line: field.line,
        }
    });
}

fn containers<'n, 't>(pod: &'n Node<'t>) -> impl Iterator<Item = &'n Node<'t>> {
    ["initContainerStatuses", "containerStatuses"]
        .into_iter()
        .flat_map(|key| pod.list_at(&["status", key]))
}

fn pod_status(node: &Node<'_>, pod: &mut Pod) {
    let conditions = node.list_at(&["status", "conditions"]);
    if node.at(&["status"]).is_some() {
        let scheduled = conditions
            .iter()
            .find(|item| item.text_at(&["type"]) == Some("PodScheduled"));
        pod.seen_by_scheduler = Some(scheduled.is_some());
        let condition = |name: &str| {
            conditions
                .iter()
                .find(|item| item.text_at(&["type"]) == Some(name))
        };
        let condition_with = |name: &str, value: &str| {
            condition(name).filter(|item| item.text_at(&["status"]) == Some(value))
        };
        pod.node_unreachable = condition_with("Ready", "False")
            .zip(condition_with("ContainersReady", "True"))
            .map(|(ready, _)| Fact {
                value: true,
                line: ready.line,
            });
        pod.message = scheduled
            .filter(|item| item.text_at(&["status"]) == Some("False"))
            .and_then(|item| text_fact(item, &["message"]));
    }
    let mut waiting = containers(node).filter_map(|item| {
        let state = item.at(&["state"])?;
        let (waiting_state, ended) = (state.at(&["waiting"]), state.at(&["terminated"]));
        // A container that has completed, as init containers do, says nothing about the pod's
        // status.
        let field = waiting_state
            .or(ended.filter(|ended| ended.text_at(&["reason"]) != Some("Completed")))?;
        Some((
            Fact::new(PodStatus::from(field.text_at(&["reason"])?), field.line),
            field
                .text_at(&["message"])
                .and_then(|text| fact(text, field.line)),
        ))
    });
    let ready = node.list_at(&["status", "containerStatuses"]);
    pod.ready = ready.first().map(|first| Fact {
        value: ready
            .iter()
            .all(|item| item.bool_at(&["ready"]) == Some(true)),
        line: first.line,
    });
    // Computes the STATUS column as kubectl does, except that kubectl hides the deletion of a pod
    // that has terminated.
    let phase = parsed(text_fact(node, &["status", "phase"]));
    let terminal = matches!(
        phase.value(),
        Some(PodStatus::Succeeded | PodStatus::Failed)
    );
    pod.phase_running = phase.is(PodStatus::Running);
    pod.terminal = phase.as_ref().map(|_| terminal);
    pod.status = match (&pod.meta.deleted, waiting.next()) {
        (Some(deleted), _) => Some(Fact::new(PodStatus::Terminating, deleted.line)),
        (_, Some((reason, message))) => {
            pod.message = message.or_else(|| pod.message.take());
            Some(reason)
        }
        _ if phase.is(PodStatus::Succeeded) => Some(Fact::new(PodStatus::Completed, node.line)),
        _ => parsed(text_fact(node, &["status", "reason"])).or(phase),
    };
    pod.running = node
        .at(&["status"])
        .map(|_| containers(node).any(|item| item.at(&["state", "running"]).is_some()));
    pod.nominated = text_fact(node, &["status", "nominatedNodeName"]);
    let finished = containers(node).filter_map(|item| {
        item.text_at(&["state", "terminated", "finishedAt"])
            .and_then(parse_timestamp)
    });
    pod.finished_at = finished
        .max()
        .filter(|_| pod.running == Some(false))
        .map(|field| When::at(Some(field)));
}

fn event(node: &Node<'_>, observed: &mut ObservedState) {
    let object = node
        .at(&["involvedObject"])
        .or_else(|| node.at(&["regarding"]));
    let part = |key| {
        object
            .and_then(|object| object.text_at(&[key]))
            .unwrap_or_default()
    };
    let message = node.at(&["message"]).or_else(|| node.at(&["note"]));
    let when = |keys: &[&[&str]]| {
        keys.iter()
            .find_map(|keys| node.text_at(keys).and_then(parse_timestamp))
    };
    let last = when(&[
        &["series", "lastObservedTime"],
        &["lastTimestamp"],
        &["deprecatedLastTimestamp"],
        &["eventTime"],
        &["metadata", "creationTimestamp"],
    ]);
    let first = when(&[
        &["firstTimestamp"],
        &["deprecatedFirstTimestamp"],
        &["eventTime"],
        &["metadata", "creationTimestamp"],
    ]);
    observed.record_heartbeat(last);
    let line = message.map_or(node.line, |message| message.line);
    let mut event = new_event(
        Kind::from_name(part("kind")),
        part("namespace"),
        part("name"),
        (line, line),
    );
    event.reason = node.text_at(&["reason"]).unwrap_or_default().into();
    event.message = Message::from_event(
        &event.reason,
        message.and_then(Node::text).unwrap_or_default(),
    );
    (event.last_seen, event.first_seen) = (When::at(last), When::at(first));
    event.count = [&["series", "count"][..], &["count"], &["deprecatedCount"]]
        .into_iter()
        .find_map(|keys| node.parsed_at(keys));
    observed.events.push(event);
}
