//! A world of the model as `kubectl` would show it at that moment: objects as YAML, the tables of
//! `get`, `describe`, and the events of the last hour. Whatever is read here can be tested against
//! what the model itself says.
//!
//! Left out: fields that nobody reads to find out why something waits.

mod events;

use crate::observed::AccessModes;
use events::{EventRow, told};
use jiff::Timestamp;
use std::fmt::Write;
use tsunagu_model::cluster::seen::{Attachment, Claim, ClaimPhase, Node, Pod, Seen, Volume};
use tsunagu_model::cluster::{
    Class, Condition, EVENT_TTL, Effect, Event, HOSTNAME, Label, Modes, PodPhase, Tolerates, VolumePhase,
    World, ZONE,
};
use tsunagu_model::place::Name;
use tsunagu_model::time::Millis;

/// When the world began, in seconds since 1970: 2026-01-01T00:00:00Z.
const BEGAN: u64 = 1_767_225_600;
/// `terminationGracePeriodSeconds`
const GRACE: Millis = Millis::secs(30);

/// A world with what happened in it so far.
#[derive(Debug)]
pub struct Kubectl {
    seen: Seen,
    events: Vec<EventRow>,
    /// The latest version of each workload has a name of its own; this tells pods that wait why.
    unplaced: Vec<(Name, Name, String)>,
}

impl Kubectl {
    /// What `kubectl` shows of a world; `history` is all that happened in it.
    #[must_use]
    pub fn new(world: &World, history: &[Event]) -> Kubectl {
        let recent = |one: &EventRow| one.at + EVENT_TTL > world.now();
        let events = history.iter().flat_map(|event| told(world, event)).filter(recent).collect();
        let waits = world.pods().filter(|(_, pod)| !pod.gone && !pod.unschedulable.is_empty());
        let unplaced = waits.map(|(id, pod)| {
            (pod.spec.namespace.clone(), pod.name.clone(), events::no_node(world, id, &pod.unschedulable))
        });
        Kubectl { unplaced: unplaced.collect(), seen: world.seen(), events }
    }

    fn pods(&self) -> impl Iterator<Item = &Pod> {
        self.seen.pods.iter().filter(|pod| !pod.gone)
    }

    fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.seen.nodes.iter().filter(|node| node.gone.is_none())
    }

    /// `kubectl get pods,pvc,pv,storageclasses,nodes,csinodes,csidrivers,volumeattachments,events -A -o yaml`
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

    /// `kubectl get events -A`
    #[must_use]
    pub fn events(&self) -> String {
        let rows = self.events.iter().map(|one| {
            let object = format!("{}/{}", one.kind.to_lowercase(), one.name);
            let age = age(self.seen.now - one.at);
            [
                one.namespace.to_string(),
                age,
                one.weight.into(),
                one.reason.into(),
                object,
                one.message.clone(),
            ]
        });
        let head = ["NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"];
        table(&head, rows.collect(), "   ")
    }

    /// `kubectl get pods,pvc,pv,storageclasses,nodes,volumeattachments -A -o wide`
    #[must_use]
    pub fn get(&self) -> String {
        let since = |at: Option<Millis>| age(self.seen.now - at.unwrap_or_default());
        let pods = self.pods().map(|pod| {
            let node = pod.node.as_ref().map_or("<none>".into(), |(node, _)| node.to_string());
            let ready = format!("{}/1", u8::from(running(pod)));
            let made = self.made("Pod", &pod.spec.namespace, &pod.spec.name);
            let name = format!("pod/{}", pod.spec.name);
            [pod.spec.namespace.to_string(), name, ready, status(pod).into(), "0".into(), since(made), node]
        });
        let head = ["NAMESPACE", "NAME", "READY", "STATUS", "RESTARTS", "AGE", "NODE"];
        let mut tables = vec![table(&head, pods.collect(), "   ")];
        let claims = self.seen.claims.iter().map(|claim| {
            let spec = &claim.spec;
            let bound = claim.phase == ClaimPhase::Bound;
            let size = claim.capacity.as_ref().filter(|_| bound).map(ToString::to_string);
            let modes = if bound { short(spec.modes) } else { String::new() };
            let made = self.made("PersistentVolumeClaim", &spec.namespace, &spec.name);
            let volume = spec.volume.as_ref().map(ToString::to_string).unwrap_or_default();
            let class = spec.class.as_ref().map(ToString::to_string).unwrap_or_default();
            let name = format!("persistentvolumeclaim/{}", spec.name);
            let status = claim_status(claim).to_owned();
            let row = [spec.namespace.to_string(), name, status, volume, size.unwrap_or_default()];
            let rest = [modes, class, "<unset>".into(), since(made)];
            row.into_iter().chain(rest).collect::<Vec<_>>()
        });
        let head = ["NAMESPACE", "NAME", "STATUS", "VOLUME", "CAPACITY", "ACCESS MODES", "STORAGECLASS"];
        let head: Vec<&str> = head.into_iter().chain(["VOLUMEATTRIBUTESCLASS", "AGE"]).collect();
        tables.push(table(&head, claims.collect(), "   "));
        let volumes = self.seen.volumes.iter().map(|volume| {
            let spec = &volume.spec;
            let claim = spec.claim_ref.as_ref().map(|claim| format!("{}/{}", claim.namespace, claim.name));
            let status = if volume.deleted.is_some() { "Terminating" } else { volume_phase(volume) };
            let class = spec.class.as_ref().map(ToString::to_string).unwrap_or_default();
            let name = format!("persistentvolume/{}", spec.name);
            let row = [name, spec.size.to_string(), short(spec.modes), spec.reclaim.to_string()];
            row.into_iter()
                .chain([status.into(), claim.unwrap_or_default(), class, since(None)])
                .collect::<Vec<_>>()
        });
        let head =
            ["NAME", "CAPACITY", "ACCESS MODES", "RECLAIM POLICY", "STATUS", "CLAIM", "STORAGECLASS", "AGE"];
        tables.push(table(&head, volumes.collect(), "   "));
        let classes = self.seen.classes.iter().map(|class| {
            let default = if class.default { " (default)" } else { "" };
            [
                format!("storageclass.storage.k8s.io/{}{default}", class.name),
                class.driver.to_string(),
                class.reclaim.to_string(),
                class.binding.as_str().into(),
                class.expand.to_string(),
                since(None),
            ]
        });
        let head =
            ["NAME", "PROVISIONER", "RECLAIMPOLICY", "VOLUMEBINDINGMODE", "ALLOWVOLUMEEXPANSION", "AGE"];
        tables.push(table(&head, classes.collect(), "   "));
        let nodes = self.nodes().map(|node| {
            let ready = if node.ready { "Ready" } else { "NotReady" };
            let closed = if node.cordoned { ",SchedulingDisabled" } else { "" };
            [
                format!("node/{}", node.spec.name),
                format!("{ready}{closed}"),
                "<none>".into(),
                since(None),
                "v1.36.0".into(),
            ]
        });
        let head = ["NAME", "STATUS", "ROLES", "AGE", "VERSION"];
        tables.push(table(&head, nodes.collect(), "   "));
        let attachments = self.seen.attachments.iter().map(|one| {
            let name = format!("volumeattachment.storage.k8s.io/{}", attachment_name(one));
            let driver = self.driver_of(&one.volume);
            [
                name,
                driver,
                one.volume.to_string(),
                one.node.to_string(),
                one.attached.to_string(),
                since(None),
            ]
        });
        let head = ["NAME", "ATTACHER", "PV", "NODE", "ATTACHED", "AGE"];
        tables.push(table(&head, attachments.collect(), "   "));
        // Of a kind of which there is nothing, nothing is said.
        tables.retain(|table| !table.is_empty());
        tables.join("\n")
    }

    /// `kubectl describe pod`
    #[must_use]
    pub fn describe_pod(&self, namespace: &Name, name: &Name) -> Option<String> {
        let pod = self.pods().find(|pod| pod.spec.name == *name && pod.spec.namespace == *namespace)?;
        let node = pod.node.as_ref().map_or("<none>".to_owned(), |(node, _)| format!("{node}/10.0.0.1"));
        let status = match pod.deleted {
            Some(since) if self.seen.now > since + GRACE => {
                format!("Terminating (lasts {})", age(self.seen.now - since - GRACE))
            }
            Some(_) => "Terminating".to_owned(),
            None => phase(pod).to_owned(),
        };
        let mut text = format!(
            "Name:             {name}\nNamespace:        {namespace}\nPriority:         {}\n",
            pod.spec.priority
        );
        let _ = writeln!(text, "Node:             {node}\nStatus:           {status}");
        if let Some((kind, owner)) = self.owner(pod) {
            let _ = writeln!(text, "Controlled By:    {kind}/{owner}");
        }
        let state = match (running(pod), pod.phase) {
            (true, _) => "Running",
            (_, PodPhase::Succeeded | PodPhase::Failed | PodPhase::Stopped) => "Terminated",
            _ => "Waiting\n      Reason:       ContainerCreating",
        };
        if pod.node.is_some() {
            let ready = if running(pod) { "True" } else { "False" };
            let _ = writeln!(
                text,
                "Containers:\n  main:\n    State:          {state}\n    Ready:          {ready}\n    Restart Count:  0"
            );
        }
        let mark = |yes: bool| if yes { "True" } else { "False" };
        let _ = writeln!(
            text,
            "Conditions:\n  Type              Status\n  Ready             {} \n  PodScheduled      {} ",
            mark(pod.ready),
            mark(pod.node.is_some())
        );
        text += "Volumes:\n";
        for claim in &pod.spec.claims {
            let only = pod.spec.read_only.contains(claim);
            let _ = writeln!(
                text,
                "  {claim}:\n    Type:       PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)\n    ClaimName:  {claim}\n    ReadOnly:   {only}"
            );
        }
        let selector: Vec<String> =
            pod.spec.selector.iter().map(|one| format!("{}={}", one.key, one.value)).collect();
        let selector = if selector.is_empty() {
            "<none>".to_owned()
        } else {
            selector.join("\n                             ")
        };
        let _ = writeln!(text, "Node-Selectors:              {selector}");
        Some(text + &self.events_of("Pod", namespace, name))
    }

    /// `kubectl describe pvc`
    #[must_use]
    pub fn describe_claim(&self, namespace: &Name, name: &Name) -> Option<String> {
        let claim =
            self.seen.claims.iter().find(|one| one.spec.name == *name && one.spec.namespace == *namespace)?;
        let spec = &claim.spec;
        let bound = claim.phase == ClaimPhase::Bound;
        let volume = spec.volume.as_ref().map(ToString::to_string).unwrap_or_default();
        let class = spec.class.as_ref().map(ToString::to_string).unwrap_or_default();
        let size = claim.capacity.as_ref().filter(|_| bound).map(ToString::to_string).unwrap_or_default();
        let modes = if bound { short(spec.modes) } else { String::new() };
        let status = match claim.deleted {
            Some(since) => format!("Terminating (lasts {})", age(self.seen.now - since)),
            None => claim_phase(claim).to_owned(),
        };
        let users: Vec<String> = self.users(namespace, name).map(|pod| pod.spec.name.to_string()).collect();
        let users = if users.is_empty() { "<none>".to_owned() } else { users.join("\n               ") };
        let mode = if spec.block { "Block" } else { "Filesystem" };
        let text = format!(
            "Name:          {name}\nNamespace:     {namespace}\nStorageClass:  {class}\nStatus:        {status}\nVolume:        {volume}\n\
             Labels:        <none>\nFinalizers:    [kubernetes.io/pvc-protection]\nCapacity:      {size}\nAccess Modes:  {modes}\n\
             VolumeMode:    {mode}\nUsed By:       {users}\n"
        );
        let conditions = condition(claim).map(|(kind, message)| {
            format!("Conditions:\n  Type  Status  Message\n  {kind}  True  {message}\n")
        });
        Some(
            text + &conditions.unwrap_or_default()
                + &self.events_of("PersistentVolumeClaim", namespace, name),
        )
    }

    fn users<'s>(&'s self, namespace: &'s Name, claim: &'s Name) -> impl Iterator<Item = &'s Pod> {
        self.pods().filter(move |pod| pod.spec.namespace == *namespace && pod.spec.claims.contains(claim))
    }

    fn events_of(&self, kind: &str, namespace: &Name, name: &Name) -> String {
        let of = |one: &&EventRow| {
            one.kind == kind && one.name == name.as_str() && one.namespace == namespace.as_str()
        };
        let rows: Vec<[String; 5]> = self
            .events
            .iter()
            .filter(of)
            .map(|one| {
                [
                    one.weight.into(),
                    one.reason.into(),
                    age(self.seen.now - one.at),
                    one.from.clone(),
                    one.message.clone(),
                ]
            })
            .collect();
        if rows.is_empty() {
            return "Events:          <none>\n".to_owned();
        }
        let line = ["----", "------", "----", "----", "-------"].map(String::from);
        let rows = [line].into_iter().chain(rows).collect();
        let lines = table(&["Type", "Reason", "Age", "From", "Message"], rows, "  ");
        lines.lines().fold("Events:\n".to_owned(), |text, line| text + "  " + line + "\n")
    }

    /// When something was written, as far as it happened and is not there from the beginning.
    fn made(&self, kind: &str, namespace: &Name, name: &Name) -> Option<Millis> {
        let of = |one: &&EventRow| {
            one.kind == kind && one.name == name.as_str() && one.namespace == namespace.as_str()
        };
        self.events.iter().find(of).map(|one| one.at)
    }

    fn driver_of(&self, volume: &Name) -> String {
        let found = self.seen.volumes.iter().find(|one| one.spec.name == *volume);
        found.map(|one| one.spec.driver.to_string()).unwrap_or_default()
    }

    fn owner(&self, pod: &Pod) -> Option<(&'static str, String)> {
        let owner = pod.owner.as_ref()?;
        let is = |one: &&tsunagu_model::cluster::seen::Workload| {
            one.spec.template.name == owner.workload && one.spec.template.namespace == pod.spec.namespace
        };
        let stateful = tsunagu_model::cluster::WorkloadKind::StatefulSet;
        Some(match self.seen.workloads.iter().find(is)?.spec.kind == stateful {
            true => ("StatefulSet", owner.workload.to_string()),
            // A ReplicaSet has a hash of its template in its name.
            false => ("ReplicaSet", format!("{}-5d7fd556{:02}", owner.workload, owner.revision)),
        })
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
        // Each kubelet writes its state at least every five minutes; its lease is what counts.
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

/// As `kubectl get` shortens them.
fn short(modes: Modes) -> String {
    AccessModes::of(modes.iter()).to_string()
}

/// Whether its container was last reported as running: of a silent node nothing newer is heard.
fn running(pod: &Pod) -> bool {
    pod.phase == PodPhase::Running
}

/// `status.phase`
const fn phase(pod: &Pod) -> &'static str {
    match pod.phase {
        PodPhase::Pending => "Pending",
        PodPhase::Running | PodPhase::Stopped => "Running",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
    }
}

/// The column STATUS.
const fn status(pod: &Pod) -> &'static str {
    match pod.phase {
        _ if pod.deleted.is_some() => "Terminating",
        PodPhase::Pending if pod.node.is_some() => "ContainerCreating",
        PodPhase::Succeeded => "Completed",
        PodPhase::Failed => "Error",
        _ => phase(pod),
    }
}

const fn claim_phase(claim: &Claim) -> &'static str {
    match claim.phase {
        ClaimPhase::Pending => "Pending",
        ClaimPhase::Bound => "Bound",
        ClaimPhase::Lost => "Lost",
    }
}

const fn claim_status(claim: &Claim) -> &'static str {
    if claim.deleted.is_some() { "Terminating" } else { claim_phase(claim) }
}

const fn volume_phase(volume: &Volume) -> &'static str {
    match volume.phase {
        VolumePhase::Available => "Available",
        VolumePhase::Bound => "Bound",
        VolumePhase::Released => "Released",
        VolumePhase::Failed | VolumePhase::Deleted => "Failed",
    }
}

fn attachment_name(one: &Attachment) -> String {
    format!("csi-{}-{}", one.volume, one.node)
}

/// Columns as wide as their longest word.
pub fn table<R: AsRef<[String]>>(head: &[&str], rows: Vec<R>, gap: &str) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let head: Vec<String> = head.iter().map(|word| (*word).to_owned()).collect();
    let rows: Vec<&[String]> = [head.as_slice()].into_iter().chain(rows.iter().map(AsRef::as_ref)).collect();
    let width = |at: usize| rows.iter().map(|row| row[at].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..head.len()).map(width).collect();
    let line = |row: &&[String]| {
        let cells = row.iter().zip(&widths).map(|(cell, &width)| format!("{cell:width$}"));
        cells.collect::<Vec<_>>().join(gap).trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}

/// A length of time as `kubectl` shortens it.
pub fn age(length: Millis) -> String {
    let seconds = length.0 / 1000;
    let (minutes, hours, days) = (seconds / 60, seconds / 3600, seconds / 86400);
    let two = |first: u64, a: char, rest: u64, b: char| match rest {
        0 => format!("{first}{a}"),
        _ => format!("{first}{a}{rest}{b}"),
    };
    match seconds {
        0..120 => format!("{seconds}s"),
        120..600 => two(minutes, 'm', seconds % 60, 's'),
        600..10_800 => format!("{minutes}m"),
        10_800..28_800 => two(hours, 'h', minutes % 60, 'm'),
        28_800..172_800 => format!("{hours}h"),
        172_800..691_200 => two(days, 'd', hours % 24, 'h'),
        _ => format!("{days}d"),
    }
}

/// A moment as the API server writes it.
fn date(at: Millis) -> String {
    let seconds = i64::try_from(BEGAN + at.0 / 1000).ok();
    seconds.and_then(|seconds| Timestamp::from_second(seconds).ok()).unwrap_or(Timestamp::MAX).to_string()
}

/// Type and message of the condition of a claim that grows.
fn condition(claim: &Claim) -> Option<(&'static str, &'static str)> {
    if claim.node_resize.is_some() {
        return Some((
            Condition::FileSystemResizePending.as_str(),
            "Waiting for user to (re-)start a pod to finish file system resize of volume on node.",
        ));
    }
    Some((
        Condition::ControllerResizeError.as_str(),
        claim.refused.filter(|_| claim.phase == ClaimPhase::Bound)?.as_str(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_ages_are_those_of_kubectl() {
        assert_eq!(date(Millis::ZERO), "2026-01-01T00:00:00Z");
        assert_eq!(date(Millis::hours(24 * 58) + Millis::secs(61)), "2026-02-28T00:01:01Z");
        assert_eq!(date(Millis::hours(24 * 59)), "2026-03-01T00:00:00Z");
        assert_eq!(date(Millis::hours(24 * 365)), "2027-01-01T00:00:00Z");
        assert_eq!(date(Millis::hours(24 * (365 + 365 + 59))), "2028-02-29T00:00:00Z");
        let ages =
            [61, 120, 391, 600, 3600, 10_800, 86_400, 200_000, 900_000].map(|time| age(Millis::secs(time)));
        assert_eq!(ages, ["61s", "2m", "6m31s", "10m", "60m", "3h", "24h", "2d7h", "10d"]);
    }
}
