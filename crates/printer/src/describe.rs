//! The output of `kubectl describe`.

use crate::Printer;
use crate::fields::{
    CLAIM_KIND, GRACE_PERIOD, POD_KIND, claim_capacity, claim_modes, claim_phase, condition_status,
    is_running, name_or_empty, pod_phase, resize_condition, volume_mode,
};
use crate::format::table;
use std::net::Ipv4Addr;
use tsunagu_model::cluster::PodPhase;
use tsunagu_model::cluster::observed::Pod;
use tsunagu_model::names::Name;

/// The nodes have consecutive addresses.
const FIRST_NODE_ADDRESS: Ipv4Addr = Ipv4Addr::new(10, 0, 0, 1);

const CLAIM_VOLUME_TYPE: &str =
    "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)";

impl Printer {
    /// Returns the output of `kubectl describe pod`, or `None` if there is no such pod.
    #[must_use]
    pub fn describe_pod(&self, namespace: &Name, name: &Name) -> Option<String> {
        let pod = self
            .pods()
            .find(|pod| pod.spec.name == *name && pod.spec.namespace == *namespace)?;
        let node = match &pod.node {
            Some((node, _)) => {
                let nodes = self.snapshot.nodes.iter();
                let index = nodes.take_while(|other| other.spec.name != *node).count();
                format!(
                    "{node}/{}",
                    Ipv4Addr::from_bits(FIRST_NODE_ADDRESS.to_bits() + index as u32)
                )
            }
            None => "<none>".into(),
        };
        let status = match pod.deletion_requested_at {
            Some(since) if self.snapshot.now > since + GRACE_PERIOD => {
                format!("Terminating (lasts {})", self.age_of(since + GRACE_PERIOD))
            }
            Some(_) => "Terminating".into(),
            None => pod_phase(pod).into(),
        };

        let mut lines = vec![
            format!("Name:             {name}"),
            format!("Namespace:        {namespace}"),
            format!("Priority:         {}", pod.spec.priority),
            format!("Node:             {node}"),
            format!("Status:           {status}"),
        ];
        if let Some((kind, controller)) = self.controller(pod) {
            lines.push(format!("Controlled By:    {kind}/{controller}"));
        }
        if pod.node.is_some() {
            lines.extend(container_lines(pod));
        }
        lines.extend([
            "Conditions:".into(),
            "  Type              Status".into(),
            format!("  Ready             {} ", condition_status(pod.ready)),
            format!(
                "  PodScheduled      {} ",
                condition_status(pod.node.is_some())
            ),
            "Volumes:".into(),
        ]);
        for claim in &pod.spec.claims {
            lines.extend([
                format!("  {claim}:"),
                format!("    Type:       {CLAIM_VOLUME_TYPE}"),
                format!("    ClaimName:  {claim}"),
                format!("    ReadOnly:   {}", pod.spec.read_only.contains(claim)),
            ]);
        }
        let selector = pod.spec.node_selector.iter();
        let selector = selector.map(|label| format!("{}={}", label.key, label.value));
        lines.push(list_field("Node-Selectors:              ", selector));
        lines.extend(self.event_lines(POD_KIND, namespace, name));
        Some(lines.join("\n") + "\n")
    }

    /// Returns the output of `kubectl describe pvc`, or `None` if there is no such PVC.
    #[must_use]
    pub fn describe_claim(&self, namespace: &Name, name: &Name) -> Option<String> {
        let claim = self
            .snapshot
            .claims
            .iter()
            .find(|claim| claim.spec.name == *name && claim.spec.namespace == *namespace)?;
        let spec = &claim.spec;
        let status = match claim.deletion_requested_at {
            Some(since) => format!("Terminating (lasts {})", self.age_of(since)),
            None => claim_phase(claim).into(),
        };
        let capacity = claim_capacity(claim).unwrap_or_default();
        let consumers = self
            .pods()
            .filter(|pod| pod.spec.namespace == *namespace && pod.spec.claims.contains(name))
            .map(|pod| pod.spec.name.to_string());

        let mut lines = vec![
            format!("Name:          {name}"),
            format!("Namespace:     {namespace}"),
            format!("StorageClass:  {}", name_or_empty(spec.class.as_ref())),
            format!("Status:        {status}"),
            format!(
                "Volume:        {}",
                name_or_empty(spec.volume_name.as_ref())
            ),
            "Labels:        <none>".into(),
            "Finalizers:    [kubernetes.io/pvc-protection]".into(),
            format!("Capacity:      {capacity}"),
            format!(
                "Access Modes:  {}",
                claim_modes(claim, &self.snapshot.volumes)
            ),
            format!("VolumeMode:    {}", volume_mode(spec.block)),
            list_field("Used By:       ", consumers),
        ];
        if let Some((condition_type, message)) = resize_condition(claim) {
            lines.extend([
                "Conditions:".into(),
                "  Type  Status  Message".into(),
                format!("  {condition_type}  True  {message}"),
            ]);
        }
        lines.extend(self.event_lines(CLAIM_KIND, namespace, name));
        Some(lines.join("\n") + "\n")
    }

    /// Returns the `Events:` section of an object.
    fn event_lines(&self, kind: &str, namespace: &Name, name: &Name) -> Vec<String> {
        let mut rows = Vec::new();
        for event in self.events_of(kind, namespace, name) {
            rows.push([
                event.event_type.into(),
                event.reason.into(),
                self.age_of(event.at),
                event.from.clone(),
                event.message.clone(),
            ]);
        }
        if rows.is_empty() {
            return vec!["Events:          <none>".into()];
        }
        rows.insert(
            0,
            ["----", "------", "----", "----", "-------"].map(String::from),
        );

        let table = table(&["Type", "Reason", "Age", "From", "Message"], rows, "  ");
        let mut lines = vec!["Events:".into()];
        lines.extend(table.lines().map(|line| format!("  {line}")));
        lines
    }
}

/// Returns the `Containers:` section of a scheduled pod.
fn container_lines(pod: &Pod) -> Vec<String> {
    let state = match pod.phase {
        PodPhase::Pending => "Waiting",
        PodPhase::Running => "Running",
        PodPhase::Succeeded | PodPhase::Failed | PodPhase::Stopped => "Terminated",
    };
    let mut lines = vec![
        "Containers:".into(),
        "  main:".into(),
        format!("    State:          {state}"),
    ];
    if pod.phase == PodPhase::Pending {
        lines.push("      Reason:       ContainerCreating".into());
    }
    lines.extend([
        format!("    Ready:          {}", condition_status(is_running(pod))),
        "    Restart Count:  0".into(),
    ]);
    lines
}

/// Formats a field with one value per line. `label` includes the padding before the first value.
fn list_field(label: &str, values: impl Iterator<Item = String>) -> String {
    let values: Vec<String> = values.collect();
    if values.is_empty() {
        return format!("{label}<none>");
    }
    let line_break = format!("\n{}", " ".repeat(label.len()));
    format!("{label}{}", values.join(&line_break))
}
