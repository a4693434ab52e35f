//! Replays traces against the attach/detach controller call by call. A fake storage backend
//! behaves like the one that the traces were recorded with.

use super::{array, modes, text};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_model::cluster::attach::{
    AttachDetachController, AttachOperation, MultiAttachCause, OperationKind, ScheduledPod,
};
use tsunagu_model::cluster::{AccessModes, PodId, VolumeId};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;

/// The duration of one backend call, or of one read of a Node.
const CALL_LATENCY: Millis = Millis(10);
const LOOP_PERIOD: Millis = Millis(100);

/// Replays a trace for each order in which the reconciler can visit the nodes, and checks that the
/// set of results equals `allowed`. A result is an array with one entry for each reconciler pass.
pub(crate) fn check_trace(row: &Value, allowed: &[Value]) -> Result<(), String> {
    let nodes: Vec<&str> = array(&row["nodes"]).iter().map(text).collect();
    // A trace with a single allowed result does not depend on the order.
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
    let mut orders = Vec::new();
    for shorter in permutations(count - 1) {
        for index in 0..count {
            let mut order = shorter.clone();
            order.insert(index, count - 1);
            orders.push(order);
        }
    }
    orders
}

struct TraceVolume<'t> {
    name: &'t str,
    access_modes: AccessModes,
}

struct TracePod<'t> {
    name: &'t str,
    node: NodeId,
    volume: VolumeId,
}

/// A failure that the backend injects into its next `remaining` matching calls.
struct Fault<'t> {
    kind: &'t str,
    volume: VolumeId,
    node: NodeId,
    remaining: u64,
}

impl Fault<'_> {
    fn operation(&self) -> OperationKind {
        if self.kind.starts_with("attach") {
            OperationKind::Attach
        } else {
            OperationKind::Detach
        }
    }

    fn applies_to(&self, operation: OperationKind, volume: VolumeId, node: NodeId) -> bool {
        self.operation() == operation && self.volume == volume && self.node == node
    }
}

/// The controller under test, with a fake API server and storage backend. The index of a node,
/// volume or pod is its ID.
struct Harness<'t> {
    controller: AttachDetachController,
    now: Millis,
    nodes: Vec<&'t str>,
    volumes: Vec<TraceVolume<'t>>,
    pods: Vec<TracePod<'t>>,
    deleted_nodes: BTreeSet<NodeId>,
    /// `status.volumesInUse` and `status.volumesAttached` as stored in the API server.
    in_use: BTreeMap<NodeId, Vec<VolumeId>>,
    attached: BTreeMap<NodeId, Vec<VolumeId>>,
    /// The actual attachments in the backend.
    backend_attachments: BTreeSet<(VolumeId, NodeId)>,
    faults: Vec<Fault<'t>>,
}

/// Replays a trace with the nodes visited in `order`, and returns the result of each pass.
fn run(row: &Value, order: &[usize]) -> Value {
    let nodes: Vec<&str> = array(&row["nodes"]).iter().map(text).collect();
    let volumes = array(&row["volumes"]).iter().map(|volume| TraceVolume {
        name: text(&volume["name"]),
        access_modes: modes(&volume["modes"]),
    });
    let mut harness = Harness {
        controller: AttachDetachController::new(row["force_detach_disabled"] == true),
        now: Millis::ZERO,
        nodes,
        volumes: volumes.collect(),
        pods: Vec::new(),
        deleted_nodes: BTreeSet::new(),
        in_use: BTreeMap::new(),
        attached: BTreeMap::new(),
        backend_attachments: BTreeSet::new(),
        faults: Vec::new(),
    };
    array(&row["steps"])
        .iter()
        .filter_map(|step| harness.apply(step, order))
        .collect()
}

impl<'t> Harness<'t> {
    fn node(&self, step: &Value) -> NodeId {
        let index = self.nodes.iter().position(|name| step["node"] == *name);
        NodeId::from_index(index.unwrap_or_else(|| panic!("no node in {step}")) as u32)
    }

    fn volume(&self, name: &Value) -> VolumeId {
        let index = self.volumes.iter().position(|volume| *name == volume.name);
        VolumeId::from_index(index.unwrap_or_else(|| panic!("no volume {name}")) as u32)
    }

    fn names(&self, volume: VolumeId, node: NodeId) -> (&'t str, &'t str) {
        (self.volumes[volume.index()].name, self.nodes[node.index()])
    }

    /// Applies a step of a trace. For a `pass` step, which runs the reconciler once, returns its
    /// result.
    fn apply(&mut self, step: &'t Value, order: &[usize]) -> Option<Value> {
        match text(&step["op"]) {
            "pod_add" => {
                let (node, volume) = (self.node(step), self.volume(&step["volume"]));
                let pod = PodId::from_index(self.pods.len() as u32);
                let namespace = Name::new(text(&step["ns"])).unwrap();
                self.pods.push(TracePod {
                    name: text(&step["pod"]),
                    node,
                    volume,
                });
                let multi_attach = self.volumes[volume.index()]
                    .access_modes
                    .is_multi_attach_allowed();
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
                    .rposition(|pod| step["pod"] == pod.name)
                    .unwrap();
                let TracePod { node, volume, .. } = self.pods[index];
                self.controller
                    .delete_pod(node, volume, PodId::from_index(index as u32));
            }
            op @ ("in_use" | "in_use_unseen") => {
                let node = self.node(step);
                let volumes: Vec<_> = array(&step["volumes"])
                    .iter()
                    .map(|name| self.volume(name))
                    .collect();
                // `in_use_unseen` updates the API server, but not yet the controller's cache.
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
                let fault = Fault {
                    kind: text(&step["kind"]),
                    volume: self.volume(&step["volume"]),
                    node: self.node(step),
                    remaining: step["times"].as_u64().unwrap(),
                };
                self.faults
                    .retain(|old| !old.applies_to(fault.operation(), fault.volume, fault.node));
                self.faults.push(fault);
            }
            "pass" => return Some(self.reconcile(order)),
            other => panic!("unknown op: {other}"),
        }
        None
    }

    /// Runs one pass of the reconciler and returns its result in the format of the traces.
    fn reconcile(&mut self, order: &[usize]) -> Value {
        let start = self.now;
        let nodes = order.iter().map(|&index| NodeId::from_index(index as u32));
        let pass = self.controller.reconcile(start, nodes);
        for (node, volumes) in pass.status_updates {
            if !self.deleted_nodes.contains(&node) {
                self.attached.insert(node, volumes);
            }
        }

        let (mut detach, mut attach) = (Vec::new(), Vec::new());
        for call in &pass.calls {
            let (volume, node) = self.names(call.volume, call.node);
            let Some(succeeded) = self.execute(call) else {
                continue;
            };
            let result = json!([volume, node, succeeded]);
            match call.kind {
                OperationKind::Attach => attach.push(result),
                OperationKind::Detach => detach.push(result),
            }
        }
        detach.sort_by_key(Value::to_string);
        attach.sort_by_key(Value::to_string);

        let mut events = Vec::new();
        for error in &pass.multi_attach_errors {
            let (volume, node) = self.names(error.volume, error.node);
            let pod_name = |id: &PodId| self.pods[id.index()].name;
            let (kind, pods, others) = match &error.cause {
                MultiAttachCause::AttachedElsewhere => ("attached_elsewhere", BTreeSet::new(), 0),
                MultiAttachCause::UsedByPods {
                    same_namespace,
                    other_namespaces,
                } => {
                    let pods = same_namespace.iter().map(pod_name).collect();
                    ("used_by_pods", pods, *other_namespaces)
                }
            };
            events.push(json!({
                "volume": volume,
                "node": node,
                "pod": pod_name(&error.pod),
                "kind": kind,
                "pods": pods,
                "others": others,
            }));
        }
        events
            .sort_by_key(|event| ["volume", "node", "pod"].map(|key| text(&event[key]).to_owned()));

        let mut attached = BTreeSet::new();
        let mut uncertain = BTreeSet::new();
        let mut waiting = BTreeSet::new();
        for entry in self.controller.actual() {
            let (volume, node) = self.names(entry.volume, entry.node);
            if entry.confirmed {
                attached.insert((volume, node));
            } else {
                uncertain.insert((volume, node));
            }
            if let Some(since) = entry.detach_requested_at {
                waiting.insert((volume, node, since.0));
            }
        }

        self.now = start + LOOP_PERIOD;
        json!({
            "t_ms": start.0,
            "detach": detach,
            "attach": attach,
            "multi_attach": events,
            "attached": attached,
            "uncertain": uncertain,
            "waiting": waiting,
            "status": self.volumes_attached(),
        })
    }

    /// Returns `status.volumesAttached` of each node on which it is not empty.
    fn volumes_attached(&self) -> BTreeMap<&'t str, BTreeSet<&'t str>> {
        let mut status: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (&node, volumes) in &self.attached {
            for &volume in volumes {
                let (volume, node) = self.names(volume, node);
                status.entry(node).or_default().insert(volume);
            }
        }
        status
    }

    /// Executes a call on the fake backend, reports the result to the controller and returns
    /// whether it succeeded. Returns `None` if a detach was aborted before it reached the backend,
    /// because the Node still lists the volume in `status.volumesInUse`.
    fn execute(&mut self, call: &AttachOperation) -> Option<bool> {
        let (volume, node) = (call.volume, call.node);
        let mut end = self.now + CALL_LATENCY;
        if call.verify_safe_to_detach {
            let is_in_use = self
                .in_use
                .get(&node)
                .is_some_and(|volumes| volumes.contains(&volume));
            if is_in_use && !self.deleted_nodes.contains(&node) {
                self.controller.complete_operation(end, call, false);
                return None;
            }
            end += CALL_LATENCY;
        }
        let fault = self.take_fault(call);
        let multi_attach = self.volumes[volume.index()]
            .access_modes
            .is_multi_attach_allowed();
        let attached_elsewhere = self
            .backend_attachments
            .iter()
            .any(|&(other_volume, other_node)| other_volume == volume && other_node != node);
        let succeeded = match (call.kind, fault) {
            (OperationKind::Detach, None) => {
                self.backend_attachments.remove(&(volume, node));
                true
            }
            (OperationKind::Attach, None) if multi_attach || !attached_elsewhere => {
                self.backend_attachments.insert((volume, node));
                true
            }
            // The backend attaches the volume, but the call returns an error.
            (OperationKind::Attach, Some("attach_fail_landed"))
                if multi_attach || !attached_elsewhere =>
            {
                self.backend_attachments.insert((volume, node));
                false
            }
            _ => false,
        };
        self.controller.complete_operation(end, call, succeeded);
        Some(succeeded)
    }

    /// Consumes one use of the fault that applies to `call`, if any, and returns its kind.
    fn take_fault(&mut self, call: &AttachOperation) -> Option<&'t str> {
        let fault = self.faults.iter_mut().find(|fault| {
            fault.remaining > 0 && fault.applies_to(call.kind, call.volume, call.node)
        })?;
        fault.remaining -= 1;
        Some(fault.kind)
    }
}
