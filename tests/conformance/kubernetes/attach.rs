//! Replays traces against the attach/detach controller call by call, with the storage backend that
//! the traces assume.

use super::{array, modes, text};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_model::cluster::attach::{
    AttachDetachController, AttachOperation, MultiAttachCause, OperationKind, ScheduledPod,
};
use tsunagu_model::cluster::{AccessModes, PodId, VolumeId};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::Millis;

/// The duration of a call, and of each read of a Node.
const CALL_LATENCY: Millis = Millis(10);
const LOOP_PERIOD: Millis = Millis(100);

/// Checks that, over all node iteration orders, the results are exactly those in `allowed`.
pub(crate) fn trace(row: &Value, allowed: &[Value]) -> Result<(), String> {
    let nodes: Vec<&str> = array(&row["nodes"]).iter().map(text).collect();
    let orders = if allowed.len() == 1 {
        vec![(0..nodes.len()).collect()]
    } else {
        permutations(nodes.len())
    };
    let actual: Vec<Value> = orders.iter().map(|order| run(row, order)).collect();
    for outcome in &actual {
        if !allowed.contains(outcome) {
            let expected = array(&allowed[0]);
            let index = (0..expected.len())
                .find(|&index| expected[index] != outcome[index])
                .unwrap_or(0);
            return Err(format!(
                "pass {index}\n expected {}\n   actual {}",
                expected[index], outcome[index]
            ));
        }
    }
    match allowed.iter().find(|outcome| !actual.contains(outcome)) {
        Some(missed) => Err(format!("no node order produces {missed}")),
        None => Ok(()),
    }
}

fn permutations(count: usize) -> Vec<Vec<usize>> {
    if count == 0 {
        return vec![Vec::new()];
    }
    let shorter = permutations(count - 1);
    let inserted = |order: &Vec<usize>, index: usize| {
        let mut order = order.clone();
        order.insert(index, count - 1);
        order
    };
    shorter
        .iter()
        .flat_map(|order| (0..count).map(move |index| inserted(order, index)))
        .collect()
}

struct Harness<'t> {
    controller: AttachDetachController,
    now: Millis,
    nodes: Vec<&'t str>,
    volumes: Vec<(&'t str, AccessModes)>,
    /// The name, namespace, node and volume of each pod. A pod's index is its ID.
    pods: Vec<(&'t str, Name, NodeId, VolumeId)>,
    deleted_nodes: BTreeSet<NodeId>,
    /// `status.volumesInUse` and `status.volumesAttached` as stored in the API server.
    in_use: BTreeMap<NodeId, Vec<VolumeId>>,
    attached: BTreeMap<NodeId, Vec<VolumeId>>,
    /// The actual attachments in the backend.
    disks: BTreeSet<(VolumeId, NodeId)>,
    faults: Vec<(&'t str, VolumeId, NodeId, u64)>,
}

fn run(row: &Value, order: &[usize]) -> Value {
    let nodes: Vec<&str> = array(&row["nodes"]).iter().map(text).collect();
    let volumes = array(&row["volumes"]).iter();
    let mut harness = Harness {
        controller: AttachDetachController::new(row["force_detach_disabled"] == true),
        now: Millis::ZERO,
        nodes,
        volumes: volumes
            .map(|volume| (text(&volume["name"]), modes(&volume["modes"])))
            .collect(),
        pods: Vec::new(),
        deleted_nodes: BTreeSet::new(),
        in_use: BTreeMap::new(),
        attached: BTreeMap::new(),
        disks: BTreeSet::new(),
        faults: Vec::new(),
    };
    array(&row["steps"])
        .iter()
        .filter_map(|step| harness.step(step, order))
        .collect()
}

impl<'t> Harness<'t> {
    fn node(&self, step: &Value) -> NodeId {
        let found = self.nodes.iter().position(|name| step["node"] == *name);
        NodeId::from_index(found.unwrap_or_else(|| panic!("no node in {step}")) as u32)
    }

    fn volume(&self, name: &Value) -> VolumeId {
        let found = self.volumes.iter().position(|volume| *name == volume.0);
        VolumeId::from_index(found.unwrap_or_else(|| panic!("no volume {name}")) as u32)
    }

    fn name(&self, volume: VolumeId, node: NodeId) -> [&'t str; 2] {
        [self.volumes[volume.index()].0, self.nodes[node.index()]]
    }

    fn step(&mut self, step: &'t Value, order: &[usize]) -> Option<Value> {
        match text(&step["op"]) {
            "pod_add" => {
                let (node, volume) = (self.node(step), self.volume(&step["volume"]));
                let pod = PodId::from_index(self.pods.len() as u32);
                let namespace = Name::new(text(&step["ns"])).unwrap();
                self.pods
                    .push((text(&step["pod"]), namespace.clone(), node, volume));
                let multi_attach = self.volumes[volume.index()].1.is_multi_attach_allowed();
                self.controller.add_pod(
                    node,
                    volume,
                    multi_attach,
                    ScheduledPod { pod, namespace },
                );
            }
            "pod_remove" => {
                let index = self
                    .pods
                    .iter()
                    .rposition(|pod| step["pod"] == pod.0)
                    .unwrap();
                let (_, _, node, volume) = self.pods[index];
                self.controller
                    .delete_pod(node, volume, PodId::from_index(index as u32));
            }
            op @ ("in_use" | "in_use_unseen") => {
                let node = self.node(step);
                let volumes: Vec<_> = array(&step["volumes"])
                    .iter()
                    .map(|name| self.volume(name))
                    .collect();
                if op == "in_use" {
                    self.controller.set_volumes_in_use(node, &volumes);
                }
                self.in_use.insert(node, volumes);
            }
            "node_ready" => self
                .controller
                .set_node_ready(self.node(step), step["ready"] == true),
            "taint" => self
                .controller
                .set_node_out_of_service(self.node(step), step["on"] == true),
            "node_delete" => {
                let node = self.node(step);
                self.controller.delete_node(node);
                self.deleted_nodes.insert(node);
                self.attached.remove(&node);
            }
            "advance" => self.now += Millis(step["ms"].as_u64().unwrap()),
            "fault" => {
                let (node, volume) = (self.node(step), self.volume(&step["volume"]));
                let kind = text(&step["kind"]);
                let call = |kind: &str| kind.starts_with("attach");
                self.faults.retain(|fault| {
                    (fault.1, fault.2) != (volume, node) || call(fault.0) != call(kind)
                });
                self.faults
                    .push((kind, volume, node, step["times"].as_u64().unwrap()));
            }
            "pass" => return Some(self.pass(order)),
            other => panic!("unknown op: {other}"),
        }
        None
    }

    fn pass(&mut self, order: &[usize]) -> Value {
        let start = self.now;
        let pass = self.controller.reconcile(
            start,
            order.iter().map(|&index| NodeId::from_index(index as u32)),
        );
        for (node, volumes) in pass.status_updates {
            if !self.deleted_nodes.contains(&node) {
                self.attached.insert(node, volumes);
            }
        }
        let (mut detach, mut attach) = (Vec::new(), Vec::new());
        for call in &pass.calls {
            let [volume, node] = self.name(call.volume, call.node);
            if let Some(ok) = self.execute(call) {
                let list = if call.kind == OperationKind::Attach {
                    &mut attach
                } else {
                    &mut detach
                };
                list.push(json!([volume, node, ok]));
            }
        }
        let mut events: Vec<Value> = Vec::new();
        for event in &pass.multi_attach_errors {
            let [volume, node] = self.name(event.volume, event.node);
            let pod = |id: PodId| self.pods[id.index()].0;
            let (kind, named, others) = match &event.cause {
                MultiAttachCause::AttachedElsewhere => ("attached_elsewhere", &[][..], 0),
                MultiAttachCause::UsedByPods {
                    same_namespace: named,
                    other_namespaces: others,
                } => ("used_by_pods", &named[..], *others),
            };
            let named: BTreeSet<&str> = named.iter().map(|&id| pod(id)).collect();
            events.push(
                json!({"volume": volume, "node": node, "pod": pod(event.pod), "kind": kind,
                "pods": named, "others": others}),
            );
        }
        events
            .sort_by_key(|event| ["volume", "node", "pod"].map(|key| text(&event[key]).to_owned()));
        detach.sort_by_key(Value::to_string);
        attach.sort_by_key(Value::to_string);
        let entries = self.controller.actual().iter();
        let pairs = |confirmed| {
            let matching = self
                .controller
                .actual()
                .iter()
                .filter(move |entry| entry.confirmed == confirmed);
            matching
                .map(|entry| self.name(entry.volume, entry.node))
                .collect::<BTreeSet<_>>()
        };
        let waiting: BTreeSet<_> = entries
            .filter_map(|entry| {
                let [volume, node] = self.name(entry.volume, entry.node);
                entry
                    .detach_requested_at
                    .map(|since| (volume, node, since.0))
            })
            .collect();
        let status: BTreeMap<&str, BTreeSet<&str>> = self
            .attached
            .iter()
            .filter(|(_, volumes)| !volumes.is_empty())
            .map(|(node, volumes)| {
                (
                    self.nodes[node.index()],
                    volumes
                        .iter()
                        .map(|id| self.volumes[id.index()].0)
                        .collect(),
                )
            })
            .collect();
        let result = json!({"t_ms": start.0, "detach": detach, "attach": attach, "multi_attach": events,
            "attached": pairs(true), "uncertain": pairs(false), "waiting": waiting, "status": status});
        self.now = start + LOOP_PERIOD;
        result
    }

    /// Returns whether the backend call succeeded, or `None` if re-reading the Node aborted a
    /// detach.
    fn execute(&mut self, call: &AttachOperation) -> Option<bool> {
        let (volume, node) = (call.volume, call.node);
        let mut end = self.now + CALL_LATENCY;
        if call.verify_safe_to_detach {
            let used = self
                .in_use
                .get(&node)
                .is_some_and(|used| used.contains(&volume));
            if used && !self.deleted_nodes.contains(&node) {
                self.controller.complete_operation(end, call, false);
                return None;
            }
            end += CALL_LATENCY;
        }
        let fault = self.fault(call);
        let multi_attach = self.volumes[volume.index()].1.is_multi_attach_allowed();
        let elsewhere = self
            .disks
            .iter()
            .any(|disk| disk.0 == volume && disk.1 != node);
        let ok = match (call.kind, fault) {
            (OperationKind::Detach, None) => {
                self.disks.remove(&(volume, node));
                true
            }
            (OperationKind::Attach, None) if multi_attach || !elsewhere => {
                self.disks.insert((volume, node)) | true
            }
            (OperationKind::Attach, Some("attach_fail_landed")) if multi_attach || !elsewhere => {
                self.disks.insert((volume, node));
                false
            }
            _ => false,
        };
        self.controller.complete_operation(end, call, ok);
        Some(ok)
    }

    fn fault(&mut self, call: &AttachOperation) -> Option<&'t str> {
        let attach = call.kind == OperationKind::Attach;
        let found = self
            .faults
            .iter_mut()
            .find(|(kind, volume, node, remaining)| {
                (*volume, *node) == (call.volume, call.node)
                    && kind.starts_with("attach") == attach
                    && *remaining > 0
            })?;
        found.3 -= 1;
        Some(found.0)
    }
}
