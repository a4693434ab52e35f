//! The output of `kubectl get -o yaml`. The round-trip tests use it to check the manifest parser.

use super::Kubectl;
use super::events::{self, EventRow};
use super::fields::{GRACE, attachment_name, claim_phase, condition, phase, running, volume_phase};
use super::format::date;
use std::fmt::Write;
use tsunagu_model::cluster::seen::{Attachment, Claim, ClaimPhase, Node, Pod, Seen, Volume};
use tsunagu_model::cluster::{Class, Effect, HOSTNAME, Label, Modes, PodPhase, Tolerates, VolumePhase, ZONE};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

impl Kubectl {
    /// Returns the output of `kubectl get
    /// pods,pvc,pv,storageclasses,nodes,csinodes,csidrivers,volumeattachments,events -A -o yaml`.
    #[must_use]
    pub fn yaml(&self) -> String {
        let pods = self.pods().map(|pod| self.pod_yaml(pod));
        let claims = self.seen.claims.iter().map(|claim| self.claim_yaml(claim));
        let volumes = self.seen.volumes.iter().map(volume_yaml);
        let classes = self.seen.classes.iter().map(class_yaml);
        let nodes = self.nodes().map(|node| self.node_yaml(node));
        let limits = self.nodes().map(|node| csi_node_yaml(node, &self.seen));
        let drivers = self.seen.drivers.iter().map(|one| {
            format!("apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:\n  name: {}\nspec:\n  attachRequired: {}\n", one.name, one.attach)
        });
        let attachments = self.seen.attachments.iter().map(|one| self.attachment_yaml(one));
        let events = self.events.iter().map(EventRow::yaml);
        let all = pods.chain(claims).chain(volumes).chain(classes).chain(nodes).chain(limits);
        let mut text = String::from("apiVersion: v1\nitems:\n");
        for item in all.chain(drivers).chain(attachments).chain(events) {
            for (at, line) in item.lines().enumerate() {
                let _ = writeln!(text, "{}{line}", if at == 0 { "- " } else { "  " });
            }
        }
        text + "kind: List\nmetadata:\n  resourceVersion: \"\"\n"
    }

    fn pod_yaml(&self, pod: &Pod) -> String {
        let spec = &pod.spec;
        let mut text = String::from("apiVersion: v1\nkind: Pod\nmetadata:\n");
        let made = self.made("Pod", &spec.namespace, &spec.name).unwrap_or_default();
        meta(&mut text, made, pod.deleted.map(|since| (since, GRACE)), &spec.name, Some(&spec.namespace));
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
        if !spec.selector.is_empty() {
            text += "  nodeSelector:\n";
            labels(&mut text, "    ", &spec.selector);
        }
        let _ = writeln!(
            text,
            "  priority: {}\n  schedulerName: default-scheduler\n  tolerations:",
            spec.priority
        );
        let always = (spec.tolerates == Tolerates::Forever).then_some("out-of-service");
        for key in ["not-ready", "unreachable"].into_iter().chain(always) {
            let _ = writeln!(
                text,
                "  - effect: NoExecute\n    key: node.kubernetes.io/{key}\n    operator: Exists"
            );
            if let Tolerates::For(length) = spec.tolerates {
                let _ = writeln!(text, "    tolerationSeconds: {}", length.0 / 1000);
            }
        }
        if !spec.claims.is_empty() {
            text += "  volumes:\n";
        }
        for claim in &spec.claims {
            let _ = writeln!(text, "  - name: {claim}\n    persistentVolumeClaim:\n      claimName: {claim}");
            if spec.read_only.contains(claim) {
                text += "      readOnly: true\n";
            }
        }
        text += "status:\n  conditions:\n";
        let mark = |yes: bool| if yes { "True" } else { "False" };
        let _ = writeln!(text, "  - status: \"{}\"\n    type: Ready", mark(pod.ready));
        match &pod.node {
            Some((_, since)) => {
                let _ = writeln!(
                    text,
                    "  - lastTransitionTime: \"{}\"\n    status: \"True\"\n    type: PodScheduled",
                    date(*since)
                );
                let state = match (running(pod).then(|| pod.started.unwrap_or(*since)), pod.phase) {
                    (Some(at), _) => format!("running:\n          startedAt: \"{}\"", date(at)),
                    (_, PodPhase::Pending) => "waiting:\n          reason: ContainerCreating".to_owned(),
                    _ => "terminated:\n          exitCode: 0".to_owned(),
                };
                let _ = writeln!(
                    text,
                    "  containerStatuses:\n  - name: main\n    ready: {}\n    restartCount: 0\n    state:\n        {state}",
                    running(pod)
                );
            }
            None => {
                let why = self.unplaced.iter().find(|one| one.0 == spec.namespace && one.1 == spec.name);
                if let Some((_, _, why)) = why {
                    let why = why.replace('\'', "''");
                    let _ = writeln!(
                        text,
                        "  - message: '{why}'\n    reason: Unschedulable\n    status: \"False\"\n    type: PodScheduled"
                    );
                }
            }
        }
        text + "  phase: " + phase(pod) + "\n"
    }

    fn claim_yaml(&self, claim: &Claim) -> String {
        let spec = &claim.spec;
        let mut text = String::from("apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n");
        let driver = self.seen.classes.iter().find(|class| Some(&class.name) == spec.class.as_ref());
        if claim.selected.is_some() || claim.phase == ClaimPhase::Bound {
            text += "  annotations:\n";
            if claim.phase == ClaimPhase::Bound {
                text += "    pv.kubernetes.io/bind-completed: \"yes\"\n";
            }
            if let Some(node) = &claim.selected {
                let _ = writeln!(text, "    volume.kubernetes.io/selected-node: {node}");
            }
            if let Some(class) = driver {
                let _ = writeln!(text, "    volume.kubernetes.io/storage-provisioner: {}", class.driver);
            }
        }
        let made = self.made("PersistentVolumeClaim", &spec.namespace, &spec.name).unwrap_or_default();
        text += "  finalizers:\n  - kubernetes.io/pvc-protection\n";
        meta(
            &mut text,
            made,
            claim.deleted.map(|since| (since, Millis::ZERO)),
            &spec.name,
            Some(&spec.namespace),
        );
        text += "spec:\n  accessModes:\n";
        modes(&mut text, spec.modes);
        let _ = writeln!(text, "  resources:\n    requests:\n      storage: {}", spec.size);
        if !spec.selector.is_empty() {
            text += "  selector:\n    matchExpressions:\n";
            for one in &spec.selector {
                expression(&mut text, "    ", one);
            }
        }
        if let Some(class) = &spec.class {
            let _ = writeln!(text, "  storageClassName: {class}");
        } else if spec.classless {
            text += "  storageClassName: \"\"\n";
        }
        let _ = writeln!(text, "  volumeMode: {}", if spec.block { "Block" } else { "Filesystem" });
        if let Some(volume) = &spec.volume {
            let _ = writeln!(text, "  volumeName: {volume}");
        }
        text += "status:\n";
        if let Some(size) = claim.capacity.as_ref().filter(|_| claim.phase == ClaimPhase::Bound) {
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
        let given = |key: &str| Label::find(&node.spec.labels, key).is_some();
        labels(&mut text, "    ", &node.spec.labels);
        if !given(HOSTNAME) {
            let _ = writeln!(text, "    {HOSTNAME}: {}", node.spec.name);
        }
        if let Some(zone) = node.spec.zone.as_ref().filter(|_| !given(ZONE)) {
            let _ = writeln!(text, "    {ZONE}: {}", zone.as_str());
        }
        meta(&mut text, Millis::ZERO, None, &node.spec.name, None);
        text += "spec:\n";
        let mut taints = String::new();
        let mut taint = |key: &str, effect: &str, since: Option<Millis>| {
            let _ = write!(taints, "  - effect: {effect}\n    key: node.kubernetes.io/{key}\n");
            if let Some(since) = since {
                let _ = writeln!(taints, "    timeAdded: \"{}\"", date(since));
            }
        };
        if !node.ready {
            taint("unreachable", "NoSchedule", Some(node.since));
        }
        if let Some(since) = node.no_execute {
            taint("unreachable", "NoExecute", Some(since));
        }
        if let Some((effect, since)) = node.out_of_service {
            let effect = if effect == Effect::NoExecute { "NoExecute" } else { "NoSchedule" };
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
        let heard = node.silent.unwrap_or(self.seen.now);
        let (status, reason) =
            if node.ready { ("True", "KubeletReady") } else { ("Unknown", "NodeStatusUnknown") };
        let _ = writeln!(
            text,
            "status:\n  allocatable:\n    pods: \"110\"\n  conditions:\n  - lastHeartbeatTime: \"{}\"\n    lastTransitionTime: \"{}\"\n    reason: {reason}\n    status: \"{status}\"\n    type: Ready",
            date(heard),
            date(node.since),
        );
        let used = node.in_use.as_deref().unwrap_or_default();
        if !used.is_empty() {
            text += "  volumesInUse:\n";
        }
        for volume in used {
            let handle =
                self.seen.volumes.iter().find(|one| one.spec.name == *volume).map(|one| &one.spec.handle);
            let handle = handle.map_or(volume.as_str(), |handle| handle);
            let _ = writeln!(text, "  - kubernetes.io/csi/{}^{handle}", self.driver_of(volume));
        }
        text
    }

    fn attachment_yaml(&self, one: &Attachment) -> String {
        let mut text = String::from("apiVersion: storage.k8s.io/v1\nkind: VolumeAttachment\nmetadata:\n");
        let asked = one.asked.unwrap_or_default();
        let deleted = one.deleting.then_some((asked, Millis::ZERO));
        let _ = writeln!(
            text,
            "  creationTimestamp: \"{}\"",
            date(if one.deleting { Millis::ZERO } else { asked })
        );
        if let Some((since, _)) = deleted {
            let _ =
                writeln!(text, "  deletionGracePeriodSeconds: 0\n  deletionTimestamp: \"{}\"", date(since));
        }
        let _ = writeln!(
            text,
            "  name: {}\nspec:\n  attacher: {}\n  nodeName: {}\n  source:\n    persistentVolumeName: {}",
            attachment_name(one),
            self.driver_of(&one.volume),
            one.node,
            one.volume
        );
        text += "status:\n";
        if let Some(error) = one.error {
            let field = if one.deleting { "detachError" } else { "attachError" };
            let _ = writeln!(
                text,
                "  {field}:\n    message: 'rpc error: code = {} desc = {}'\n    time: \"{}\"",
                events::code(error.rule),
                error.rule.as_str(),
                date(error.at)
            );
        }
        text + "  attached: " + if one.attached { "true\n" } else { "false\n" }
    }
}

fn volume_yaml(volume: &Volume) -> String {
    let spec = &volume.spec;
    let mut text = String::from("apiVersion: v1\nkind: PersistentVolume\nmetadata:\n");
    if !spec.labels.is_empty() {
        text += "  labels:\n";
        labels(&mut text, "    ", &spec.labels);
    }
    meta(&mut text, Millis::ZERO, volume.deleted.map(|since| (since, Millis::ZERO)), &spec.name, None);
    text += "spec:\n  accessModes:\n";
    modes(&mut text, spec.modes);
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
    let _ = writeln!(text, "  csi:\n    driver: {}\n    volumeHandle: {}", spec.driver, spec.handle);
    if let Some(terms) = &spec.affinity {
        text += "  nodeAffinity:\n    required:\n      nodeSelectorTerms:\n";
        for term in terms {
            text += "      - matchExpressions:\n";
            for one in &term.expressions {
                expression(&mut text, "        ", one);
            }
        }
    }
    let _ = writeln!(text, "  persistentVolumeReclaimPolicy: {}", spec.reclaim);
    if let Some(class) = &spec.class {
        let _ = writeln!(text, "  storageClassName: {class}");
    }
    let mode = if spec.block { "Block" } else { "Filesystem" };
    text + "  volumeMode: " + mode + "\nstatus:\n  phase: " + volume_phase(volume) + "\n"
}

fn class_yaml(class: &Class) -> String {
    let mut text = format!(
        "allowVolumeExpansion: {}\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n",
        class.expand
    );
    if class.default {
        text += "  annotations:\n    storageclass.kubernetes.io/is-default-class: \"true\"\n";
    }
    meta(&mut text, Millis::ZERO, None, &class.name, None);
    let binding = class.binding.as_str();
    let _ = writeln!(
        text,
        "provisioner: {}\nreclaimPolicy: {}\nvolumeBindingMode: {binding}",
        class.driver, class.reclaim
    );
    text
}

fn csi_node_yaml(node: &Node, seen: &Seen) -> String {
    let mut text = String::from("apiVersion: storage.k8s.io/v1\nkind: CSINode\nmetadata:\n");
    meta(&mut text, Millis::ZERO, None, &node.spec.name, None);
    text += "spec:\n  drivers:\n";
    for driver in &seen.drivers {
        let _ = writeln!(text, "  - name: {}\n    nodeID: {}", driver.name, node.spec.name);
        let limit = node.spec.limits.iter().find(|limit| limit.driver == driver.name);
        if let Some(count) = limit.and_then(|limit| limit.told) {
            let _ = writeln!(text, "    allocatable:\n      count: {count}");
        }
    }
    text
}

fn meta(
    text: &mut String,
    made: Millis,
    deleted: Option<(Millis, Millis)>,
    name: &Name,
    namespace: Option<&Name>,
) {
    let _ = writeln!(text, "  creationTimestamp: \"{}\"", date(made));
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

fn expression(text: &mut String, indent: &str, one: &tsunagu_model::cluster::Requirement) {
    let _ = writeln!(text, "{indent}- key: {}\n{indent}  operator: {:?}", one.key, one.operator);
    if !one.values.is_empty() {
        let _ = writeln!(text, "{indent}  values:");
    }
    for value in &one.values {
        let _ = writeln!(text, "{indent}  - \"{value}\"");
    }
}

fn modes(text: &mut String, modes: Modes) {
    for mode in modes.iter() {
        let _ = writeln!(text, "  - {}", mode.as_str());
    }
}
