//! The output of `kubectl get -o yaml`. The round-trip tests use it to check the manifest parser.

use super::Kubectl;
use super::events::{self, EventRow};
use super::fields::{GRACE, attachment_name, claim_phase, condition, phase, running, volume_phase};
use super::format::date;
use std::fmt::Write;
use tsunagu_model::cluster::observed::{
    Attachment, Claim, ClaimPhase, ClusterSnapshot, Node, Pod, Volume,
};
use tsunagu_model::cluster::{
    AccessModes, HOSTNAME, Label, NoExecuteToleration, PodPhase, StorageClass, TaintEffect,
    VolumePhase, ZONE,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

impl Kubectl {
    /// Returns the output of `kubectl get
    /// pods,pvc,pv,storageclasses,nodes,csinodes,csidrivers,volumeattachments,events -A -o yaml`.
    #[must_use]
    pub fn yaml(&self) -> String {
        let pods = self.pods().map(|pod| self.pod_yaml(pod));
        let claims = self
            .snapshot
            .claims
            .iter()
            .map(|claim| self.claim_yaml(claim));
        let volumes = self.snapshot.volumes.iter().map(volume_yaml);
        let classes = self.snapshot.classes.iter().map(class_yaml);
        let nodes = self.nodes().map(|node| self.node_yaml(node));
        let limits = self.nodes().map(|node| csi_node_yaml(node, &self.snapshot));
        let drivers = self.snapshot.drivers.iter().map(|item| {
            format!(
                "apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:\n  name: {}\nspec:\n  attachRequired: {}\n",
                item.name, item.attach_required
            )
        });
        let attachments = self
            .snapshot
            .attachments
            .iter()
            .map(|item| self.attachment_yaml(item));
        let events = self.events.iter().map(EventRow::yaml);
        let all = pods
            .chain(claims)
            .chain(volumes)
            .chain(classes)
            .chain(nodes)
            .chain(limits);
        let mut text = String::from("apiVersion: v1\nitems:\n");
        for item in all.chain(drivers).chain(attachments).chain(events) {
            for (index, line) in item.lines().enumerate() {
                let _ = writeln!(text, "{}{line}", if index == 0 { "- " } else { "  " });
            }
        }
        text + "kind: List\nmetadata:\n  resourceVersion: \"\"\n"
    }

    fn pod_yaml(&self, pod: &Pod) -> String {
        let spec = &pod.spec;
        let mut text = String::from("apiVersion: v1\nkind: Pod\nmetadata:\n");
        let created_at = self
            .created_at("Pod", &spec.namespace, &spec.name)
            .unwrap_or_default();
        meta(
            &mut text,
            created_at,
            pod.deletion_requested_at.map(|since| (since, GRACE)),
            &spec.name,
            Some(&spec.namespace),
        );
        if let Some((kind, name)) = self.owner(pod) {
            let _ = writeln!(
                text,
                "  ownerReferences:\n  - apiVersion: apps/v1\n    controller: true\n    kind: {kind}\n    name: {name}"
            );
        }
        text += "spec:\n  containers:\n  - image: registry.example/main:1\n    name: main\n";
        if let Some((node, _)) = &pod.node {
            let _ = writeln!(text, "  nodeName: {node}");
        }
        if !spec.node_selector.is_empty() {
            text += "  nodeSelector:\n";
            labels(&mut text, "    ", &spec.node_selector);
        }
        let _ = writeln!(
            text,
            "  priority: {}\n  schedulerName: default-scheduler\n  tolerations:",
            spec.priority
        );
        let always = (spec.unreachable_toleration == NoExecuteToleration::Forever)
            .then_some("out-of-service");
        for key in ["not-ready", "unreachable"].into_iter().chain(always) {
            let _ = writeln!(
                text,
                "  - effect: NoExecute\n    key: node.kubernetes.io/{key}\n    operator: Exists"
            );
            if let NoExecuteToleration::For(length) = spec.unreachable_toleration {
                let _ = writeln!(text, "    tolerationSeconds: {}", length.0 / 1000);
            }
        }
        if !spec.claims.is_empty() {
            text += "  volumes:\n";
        }
        for claim in &spec.claims {
            let _ = writeln!(
                text,
                "  - name: {claim}\n    persistentVolumeClaim:\n      claimName: {claim}"
            );
            if spec.read_only.contains(claim) {
                text += "      readOnly: true\n";
            }
        }
        text += "status:\n  conditions:\n";
        let condition_status = |is_true: bool| if is_true { "True" } else { "False" };
        let _ = writeln!(
            text,
            "  - status: \"{}\"\n    type: Ready",
            condition_status(pod.ready)
        );
        match &pod.node {
            Some((_, since)) => {
                let _ = writeln!(
                    text,
                    "  - lastTransitionTime: \"{}\"\n    status: \"True\"\n    type: PodScheduled",
                    date(*since)
                );
                let state = match (
                    running(pod).then(|| pod.started_at.unwrap_or(*since)),
                    pod.phase,
                ) {
                    (Some(at), _) => format!("running:\n          startedAt: \"{}\"", date(at)),
                    (_, PodPhase::Pending) => {
                        "waiting:\n          reason: ContainerCreating".to_owned()
                    }
                    _ => "terminated:\n          exitCode: 0".to_owned(),
                };
                let _ = writeln!(
                    text,
                    "  containerStatuses:\n  - name: main\n    ready: {}\n    restartCount: 0\n    state:\n        {state}",
                    running(pod)
                );
            }
            None => {
                let message = self
                    .unschedulable
                    .iter()
                    .find(|item| item.0 == spec.namespace && item.1 == spec.name);
                if let Some((_, _, message)) = message {
                    let message = message.replace('\'', "''");
                    let _ = writeln!(
                        text,
                        "  - message: '{message}'\n    reason: Unschedulable\n    status: \"False\"\n    type: PodScheduled"
                    );
                }
            }
        }
        text + "  phase: " + phase(pod) + "\n"
    }

    fn claim_yaml(&self, claim: &Claim) -> String {
        let spec = &claim.spec;
        let mut text = String::from("apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n");
        let driver = self
            .snapshot
            .classes
            .iter()
            .find(|class| Some(&class.name) == spec.class.as_ref());
        if claim.selected_node.is_some() || claim.phase == ClaimPhase::Bound {
            text += "  annotations:\n";
            if claim.phase == ClaimPhase::Bound {
                text += "    pv.kubernetes.io/bind-completed: \"yes\"\n";
            }
            if let Some(node) = &claim.selected_node {
                let _ = writeln!(text, "    volume.kubernetes.io/selected-node: {node}");
            }
            if let Some(class) = driver {
                let _ = writeln!(
                    text,
                    "    volume.kubernetes.io/storage-provisioner: {}",
                    class.driver
                );
            }
        }
        let created_at = self
            .created_at("PersistentVolumeClaim", &spec.namespace, &spec.name)
            .unwrap_or_default();
        text += "  finalizers:\n  - kubernetes.io/pvc-protection\n";
        meta(
            &mut text,
            created_at,
            claim.deletion_timestamp.map(|since| (since, Millis::ZERO)),
            &spec.name,
            Some(&spec.namespace),
        );
        text += "spec:\n  accessModes:\n";
        modes(&mut text, spec.access_modes);
        let _ = writeln!(
            text,
            "  resources:\n    requests:\n      storage: {}",
            spec.size
        );
        if !spec.selector.is_empty() {
            text += "  selector:\n    matchExpressions:\n";
            for item in &spec.selector {
                expression(&mut text, "    ", item);
            }
        }
        if let Some(class) = &spec.class {
            let _ = writeln!(text, "  storageClassName: {class}");
        } else if spec.explicitly_no_class {
            text += "  storageClassName: \"\"\n";
        }
        let _ = writeln!(
            text,
            "  volumeMode: {}",
            if spec.block { "Block" } else { "Filesystem" }
        );
        if let Some(volume) = &spec.volume_name {
            let _ = writeln!(text, "  volumeName: {volume}");
        }
        text += "status:\n";
        if let Some(size) = claim
            .capacity
            .as_ref()
            .filter(|_| claim.phase == ClaimPhase::Bound)
        {
            let _ = writeln!(text, "  capacity:\n    storage: {size}");
        }
        if let Some((kind, message)) = condition(claim) {
            let _ = writeln!(
                text,
                "  conditions:\n  - message: {message}\n    status: \"True\"\n    type: {kind}"
            );
        }
        text + "  phase: " + claim_phase(claim) + "\n"
    }

    fn node_yaml(&self, node: &Node) -> String {
        let mut text = String::from("apiVersion: v1\nkind: Node\nmetadata:\n  labels:\n");
        let has_label = |key: &str| Label::find(&node.spec.labels, key).is_some();
        labels(&mut text, "    ", &node.spec.labels);
        if !has_label(HOSTNAME) {
            let _ = writeln!(text, "    {HOSTNAME}: {}", node.spec.name);
        }
        if let Some(zone) = node.spec.zone.as_ref().filter(|_| !has_label(ZONE)) {
            let _ = writeln!(text, "    {ZONE}: {}", zone.as_str());
        }
        meta(&mut text, Millis::ZERO, None, &node.spec.name, None);
        text += "spec:\n";
        let mut taints = String::new();
        let mut taint = |key: &str, effect: &str, since: Option<Millis>| {
            let _ = write!(
                taints,
                "  - effect: {effect}\n    key: node.kubernetes.io/{key}\n"
            );
            if let Some(since) = since {
                let _ = writeln!(taints, "    timeAdded: \"{}\"", date(since));
            }
        };
        if !node.ready {
            taint("unreachable", "NoSchedule", Some(node.last_transition_time));
        }
        if let Some(since) = node.no_execute_since {
            taint("unreachable", "NoExecute", Some(since));
        }
        if let Some((effect, since)) = node.out_of_service {
            let effect = if effect == TaintEffect::NoExecute {
                "NoExecute"
            } else {
                "NoSchedule"
            };
            taint("out-of-service", effect, Some(since));
        }
        if node.cordoned {
            taint("unschedulable", "NoSchedule", None);
        }
        if !taints.is_empty() {
            text += "  taints:\n";
            text += &taints;
        }
        if node.cordoned {
            text += "  unschedulable: true\n";
        }
        // The kubelet updates the node status at least every five minutes. Liveness is based on its
        // Lease.
        let heartbeat = node.unreachable_since.unwrap_or(self.snapshot.now);
        let (status, reason) = if node.ready {
            ("True", "KubeletReady")
        } else {
            ("Unknown", "NodeStatusUnknown")
        };
        let _ = writeln!(
            text,
            "status:\n  allocatable:\n    pods: \"110\"\n  conditions:\n  - lastHeartbeatTime: \"{}\"\n    lastTransitionTime: \"{}\"\n    reason: {reason}\n    status: \"{status}\"\n    type: Ready",
            date(heartbeat),
            date(node.last_transition_time),
        );
        let used = node.volumes_in_use.as_deref().unwrap_or_default();
        if !used.is_empty() {
            text += "  volumesInUse:\n";
        }
        for volume in used {
            let handle = self
                .snapshot
                .volumes
                .iter()
                .find(|item| item.spec.name == *volume)
                .map(|item| &item.spec.handle);
            let handle = handle.map_or(volume.as_str(), |handle| handle);
            let _ = writeln!(
                text,
                "  - kubernetes.io/csi/{}^{handle}",
                self.driver_of(volume)
            );
        }
        text
    }

    fn attachment_yaml(&self, attachment: &Attachment) -> String {
        let mut text =
            String::from("apiVersion: storage.k8s.io/v1\nkind: VolumeAttachment\nmetadata:\n");
        let requested_at = attachment.call_started_at.unwrap_or_default();
        let deleted = attachment.deleting.then_some((requested_at, Millis::ZERO));
        let _ = writeln!(
            text,
            "  creationTimestamp: \"{}\"",
            date(if attachment.deleting {
                Millis::ZERO
            } else {
                requested_at
            })
        );
        if let Some((since, _)) = deleted {
            let _ = writeln!(
                text,
                "  deletionGracePeriodSeconds: 0\n  deletionTimestamp: \"{}\"",
                date(since)
            );
        }
        let _ = writeln!(
            text,
            "  name: {}\nspec:\n  attacher: {}\n  nodeName: {}\n  source:\n    persistentVolumeName: {}",
            attachment_name(attachment),
            self.driver_of(&attachment.volume),
            attachment.node,
            attachment.volume
        );
        text += "status:\n";
        if let Some(error) = attachment.error {
            let field = if attachment.deleting {
                "detachError"
            } else {
                "attachError"
            };
            let _ = writeln!(
                text,
                "  {field}:\n    message: 'rpc error: code = {} desc = {}'\n    time: \"{}\"",
                events::code(error.rule),
                error.rule.as_str(),
                date(error.at)
            );
        }
        text + "  attached: "
            + if attachment.attached {
                "true\n"
            } else {
                "false\n"
            }
    }
}

fn volume_yaml(volume: &Volume) -> String {
    let spec = &volume.spec;
    let mut text = String::from("apiVersion: v1\nkind: PersistentVolume\nmetadata:\n");
    if !spec.labels.is_empty() {
        text += "  labels:\n";
        labels(&mut text, "    ", &spec.labels);
    }
    meta(
        &mut text,
        Millis::ZERO,
        volume.deletion_timestamp.map(|since| (since, Millis::ZERO)),
        &spec.name,
        None,
    );
    text += "spec:\n  accessModes:\n";
    modes(&mut text, spec.access_modes);
    let _ = writeln!(text, "  capacity:\n    storage: {}", spec.size);
    if let Some(claim) = &spec.claim_ref {
        let _ = writeln!(
            text,
            "  claimRef:\n    kind: PersistentVolumeClaim\n    name: {}\n    namespace: {}",
            claim.name, claim.namespace
        );
        if volume.phase != VolumePhase::Available {
            text += "    uid: 5c9041d8-b3c8-4c3e-a6f9-c945d307c05b\n";
        }
    }
    let _ = writeln!(
        text,
        "  csi:\n    driver: {}\n    volumeHandle: {}",
        spec.driver, spec.handle
    );
    if let Some(terms) = &spec.node_affinity {
        text += "  nodeAffinity:\n    required:\n      nodeSelectorTerms:\n";
        for term in terms {
            text += "      - matchExpressions:\n";
            for item in &term.expressions {
                expression(&mut text, "        ", item);
            }
        }
    }
    let _ = writeln!(
        text,
        "  persistentVolumeReclaimPolicy: {}",
        spec.reclaim_policy
    );
    if let Some(class) = &spec.class {
        let _ = writeln!(text, "  storageClassName: {class}");
    }
    let mode = if spec.block { "Block" } else { "Filesystem" };
    text + "  volumeMode: " + mode + "\nstatus:\n  phase: " + volume_phase(volume) + "\n"
}

fn class_yaml(class: &StorageClass) -> String {
    let mut text = format!(
        "allowVolumeExpansion: {}\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n",
        class.allow_volume_expansion
    );
    if class.is_default {
        text += "  annotations:\n    storageclass.kubernetes.io/is-default-class: \"true\"\n";
    }
    meta(&mut text, Millis::ZERO, None, &class.name, None);
    let binding = class.binding_mode.as_str();
    let _ = writeln!(
        text,
        "provisioner: {}\nreclaimPolicy: {}\nvolumeBindingMode: {binding}",
        class.driver, class.reclaim_policy
    );
    text
}

fn csi_node_yaml(node: &Node, snapshot: &ClusterSnapshot) -> String {
    let mut text = String::from("apiVersion: storage.k8s.io/v1\nkind: CSINode\nmetadata:\n");
    meta(&mut text, Millis::ZERO, None, &node.spec.name, None);
    text += "spec:\n  drivers:\n";
    for driver in &snapshot.drivers {
        let _ = writeln!(
            text,
            "  - name: {}\n    nodeID: {}",
            driver.name, node.spec.name
        );
        let limit = node
            .spec
            .limits
            .iter()
            .find(|limit| limit.driver == driver.name);
        if let Some(count) = limit.and_then(|limit| limit.advertised) {
            let _ = writeln!(text, "    allocatable:\n      count: {count}");
        }
    }
    text
}

fn meta(
    text: &mut String,
    created_at: Millis,
    deleted: Option<(Millis, Millis)>,
    name: &Name,
    namespace: Option<&Name>,
) {
    let _ = writeln!(text, "  creationTimestamp: \"{}\"", date(created_at));
    if let Some((since, grace)) = deleted {
        let _ = writeln!(
            text,
            "  deletionGracePeriodSeconds: {}\n  deletionTimestamp: \"{}\"",
            grace.0 / 1000,
            date(since + grace)
        );
    }
    let _ = writeln!(text, "  name: {name}");
    if let Some(namespace) = namespace {
        let _ = writeln!(text, "  namespace: {namespace}");
    }
}

fn labels(text: &mut String, indent: &str, labels: &[Label]) {
    for label in labels {
        let _ = writeln!(text, "{indent}{}: \"{}\"", label.key, label.value);
    }
}

fn expression(text: &mut String, indent: &str, requirement: &tsunagu_model::cluster::Requirement) {
    let _ = writeln!(
        text,
        "{indent}- key: {}\n{indent}  operator: {:?}",
        requirement.key, requirement.operator
    );
    if !requirement.values.is_empty() {
        let _ = writeln!(text, "{indent}  values:");
    }
    for value in &requirement.values {
        let _ = writeln!(text, "{indent}  - \"{value}\"");
    }
}

fn modes(text: &mut String, modes: AccessModes) {
    for mode in modes.iter() {
        let _ = writeln!(text, "  - {}", mode.as_str());
    }
}
