//! Generates a cluster of a given size, with the defaulted fields and statuses of a real one.
//!
//! There are 30 pods per node in three zones. Two DaemonSets run everywhere, and every other pod
//! belongs to one of many similar namespaces. One namespace in five has a stuck pod.

use serde_json::{Value, json};
use std::hash::{DefaultHasher, Hash, Hasher};

const PODS_PER_NODE: usize = 30;
const ZONES: usize = 3;
// Each workload has been updated once, so it has two revisions.
const OLD_REVISION: usize = 1;
const CURRENT_REVISION: usize = 2;
const DRIVER: &str = "ebs.csi.aws.com";
const ZONE: &str = "topology.kubernetes.io/zone";
const HOSTNAME: &str = "kubernetes.io/hostname";
const CREATED: &str = "2026-03-02T08:15:27Z";
const STUCK_SINCE: &str = "2026-03-09T11:40:00Z";
const NOW: &str = "2026-03-09T12:00:00Z";

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Deployment,
    StatefulSet,
    DaemonSet,
    Job,
}

#[derive(Clone, Copy, PartialEq)]
enum Problem {
    RolloutDeadlock,
    MissingClaim,
    MissingClass,
    AttachFails,
    MissingConfigMap,
    MissingImage,
    InsufficientCpu,
}

const PROBLEMS: [Problem; 7] = [
    Problem::RolloutDeadlock,
    Problem::MissingClaim,
    Problem::MissingClass,
    Problem::AttachFails,
    Problem::MissingConfigMap,
    Problem::MissingImage,
    Problem::InsufficientCpu,
];

struct Workload {
    kind: Kind,
    namespace: String,
    name: String,
    replicas: usize,
    has_volume: bool,
    has_budget: bool,
    has_anti_affinity: bool,
    has_spread: bool,
    problem: Option<Problem>,
}

/// One pod of a workload.
struct Pod<'a> {
    workload: &'a Workload,
    name: String,
    ordinal: usize,
    revision: usize,
    node: Option<usize>,
    problem: Option<Problem>,
}

/// The plan of a cluster, from which its objects are generated one at a time.
pub(crate) struct Cluster {
    pub(crate) nodes: usize,
    namespaces: Vec<String>,
    workloads: Vec<Workload>,
}

impl Cluster {
    /// Plans a cluster with at least `pods` pods, and at most 100 more.
    pub(crate) fn new(pods: usize) -> Cluster {
        let nodes = (pods / PODS_PER_NODE).max(4 * ZONES);
        let daemon = |name| Workload::new(Kind::DaemonSet, "kube-system", name, nodes);
        let mut workloads = vec![daemon("ebs-csi-node"), daemon("kube-proxy")];
        let mut namespaces = Vec::new();
        let mut count = 2 * nodes;
        while count < pods {
            let namespace = format!("team-{:04}", namespaces.len());
            let added = namespace_workloads(&namespace, namespaces.len());
            count += added
                .iter()
                .map(|workload| workload.replicas)
                .sum::<usize>();
            workloads.extend(added);
            namespaces.push(namespace);
        }
        Cluster {
            nodes,
            namespaces,
            workloads,
        }
    }

    /// Returns the namespace and name of each stuck pod. None of them is on the first node.
    pub(crate) fn stuck_pods(&self) -> Vec<(String, String)> {
        let stuck = self.pods().filter(|pod| pod.problem.is_some());
        stuck.map(|pod| pod.key()).collect()
    }

    /// Returns whether the driver fails to attach the volume of a stuck pod.
    pub(crate) fn has_attach_error(&self) -> bool {
        let mut problems = self.workloads.iter().map(|workload| workload.problem);
        problems.any(|problem| problem == Some(Problem::AttachFails))
    }

    /// Returns the namespace and name of each running pod of a Deployment or StatefulSet on the
    /// selected nodes, and whether it has a volume.
    pub(crate) fn replicas_on(
        &self,
        is_selected: impl Fn(usize) -> bool,
    ) -> Vec<((String, String), bool)> {
        self.pods()
            .filter(|pod| matches!(pod.workload.kind, Kind::Deployment | Kind::StatefulSet))
            .filter(|pod| pod.problem.is_none() && pod.node.is_some_and(&is_selected))
            .map(|pod| (pod.key(), pod.workload.has_volume))
            .collect()
    }

    /// Returns the objects in the order in which kubectl lists them.
    pub(crate) fn objects(&self) -> impl Iterator<Item = Value> {
        let of_kind = |kind| {
            self.workloads
                .iter()
                .filter(move |workload| workload.kind == kind)
        };
        let with_claim = || self.pods().filter(Pod::owns_claim);
        let with_volume = || with_claim().filter(|pod| pod.node.is_some());
        let with_budget = self.workloads.iter().filter(|workload| workload.has_budget);
        let namespaces = || self.namespaces.iter().map(String::as_str);
        let attached = self.attached().into_iter().enumerate();
        self.pods()
            .map(|pod| pod.object(self.nodes))
            .chain(with_claim().map(|pod| pod.claim()))
            .chain(with_volume().map(|pod| pod.volume()))
            .chain(attached.map(|(index, volumes)| node(index, &volumes)))
            .chain(with_volume().map(|pod| pod.attachment()))
            .chain([storage_class()])
            .chain((0..self.nodes).map(csi_node))
            .chain([csi_driver()])
            .chain(of_kind(Kind::Deployment).map(Workload::object))
            .chain(of_kind(Kind::Deployment).flat_map(Workload::replica_sets))
            .chain(of_kind(Kind::StatefulSet).map(Workload::object))
            .chain(of_kind(Kind::DaemonSet).map(Workload::object))
            .chain(of_kind(Kind::Job).map(Workload::object))
            .chain(with_budget.map(Workload::budget))
            .chain(namespaces().map(quota))
            .chain(namespaces().map(limit_range))
            .chain(self.pods().flat_map(|pod| pod.events(self.nodes)))
    }

    /// Returns the unique names of the volumes that are attached to each node.
    fn attached(&self) -> Vec<Vec<String>> {
        let mut attached = vec![Vec::new(); self.nodes];
        for pod in self.pods().filter(Pod::owns_claim) {
            if let (Some(node), None) = (pod.node, pod.problem) {
                attached[node].push(format!("kubernetes.io/csi/{DRIVER}^{}", pod.handle()));
            }
        }
        attached
    }

    /// Places the pods on consecutive nodes, which also spreads each workload over the zones.
    fn pods(&self) -> impl Iterator<Item = Pod<'_>> {
        // A multiple of `ZONES`, so that the zones still alternate when the nodes wrap around.
        let usable = self.nodes - self.nodes % ZONES;
        let mut placed = 0;
        self.workloads.iter().flat_map(move |workload| {
            let first = placed;
            placed += workload.replicas;
            let pod = |ordinal, revision, node, problem| {
                Pod::new(workload, ordinal, revision, node, problem)
            };
            // Skip the first node, which the benchmark drains. Also keep `stuck_node + ZONES`, the
            // next node in the same zone, in range.
            let stuck_node = 1 + first % (usable - ZONES - 1);
            match workload.problem {
                Some(Problem::RolloutDeadlock) => vec![
                    pod(0, OLD_REVISION, Some(stuck_node), None),
                    pod(
                        0,
                        CURRENT_REVISION,
                        Some(stuck_node + ZONES),
                        workload.problem,
                    ),
                ],
                Some(Problem::MissingClaim | Problem::MissingClass | Problem::InsufficientCpu) => {
                    vec![pod(0, CURRENT_REVISION, None, workload.problem)]
                }
                Some(_) => vec![pod(0, CURRENT_REVISION, Some(stuck_node), workload.problem)],
                None => (0..workload.replicas)
                    .map(|ordinal| match workload.kind {
                        Kind::DaemonSet => pod(ordinal, CURRENT_REVISION, Some(ordinal), None),
                        _ => pod(
                            ordinal,
                            CURRENT_REVISION,
                            Some((first + ordinal) % usable),
                            None,
                        ),
                    })
                    .collect(),
            }
        })
    }
}

/// Returns the workloads of the namespace with this index. Every fifth namespace also gets a
/// Deployment with a stuck pod, whose problem is the next one in [`PROBLEMS`].
fn namespace_workloads(namespace: &str, index: usize) -> Vec<Workload> {
    let new = |kind, name: &str, replicas| Workload::new(kind, namespace, name, replicas);
    let mut workloads = vec![new(Kind::Job, "migrate", 1)];
    workloads.extend((0..10).map(|n| Workload {
        has_volume: true,
        has_budget: n % 2 == 0,
        has_anti_affinity: n % 3 == 0,
        ..new(Kind::StatefulSet, &format!("db{n}"), 3)
    }));
    workloads.extend((0..4).map(|n| Workload {
        has_volume: true,
        ..new(Kind::Deployment, &format!("files{n}"), 1)
    }));
    workloads.extend((0..10).map(|n| Workload {
        has_budget: n % 3 == 0,
        has_anti_affinity: n == 1,
        has_spread: n % 4 == 0,
        ..new(Kind::Deployment, &format!("web{n}"), 6)
    }));
    if index.is_multiple_of(5) {
        let problem = PROBLEMS[index / 5 % PROBLEMS.len()];
        workloads.push(Workload {
            has_volume: !matches!(
                problem,
                Problem::MissingConfigMap | Problem::MissingImage | Problem::InsufficientCpu
            ),
            // A quarter of the stuck pods also have a spread constraint, and an eighth have
            // anti-affinity.
            has_spread: index % 20 == 5,
            has_anti_affinity: index % 40 == 10,
            problem: Some(problem),
            ..new(Kind::Deployment, "report", 1)
        });
    }
    workloads
}

impl Workload {
    fn new(kind: Kind, namespace: &str, name: &str, replicas: usize) -> Workload {
        Workload {
            kind,
            namespace: namespace.into(),
            name: name.into(),
            replicas,
            has_volume: false,
            has_budget: false,
            has_anti_affinity: false,
            has_spread: false,
            problem: None,
        }
    }

    fn api_version_and_kind(&self) -> (&'static str, &'static str) {
        match self.kind {
            Kind::Deployment => ("apps/v1", "Deployment"),
            Kind::StatefulSet => ("apps/v1", "StatefulSet"),
            Kind::DaemonSet => ("apps/v1", "DaemonSet"),
            Kind::Job => ("batch/v1", "Job"),
        }
    }

    fn hash(&self, revision: usize) -> String {
        hex((&self.namespace, &self.name, revision), 10)
    }

    fn revision_name(&self, revision: usize) -> String {
        format!("{}-{}", self.name, self.hash(revision))
    }

    fn image(&self, revision: usize) -> String {
        format!(
            "registry.example/{}/{}:1.{revision}.0",
            self.namespace, self.name
        )
    }

    fn labels(&self) -> Value {
        json!({"app.kubernetes.io/name": self.name, "app.kubernetes.io/part-of": self.namespace})
    }

    fn selector(&self) -> Value {
        json!({"matchLabels": {"app.kubernetes.io/name": self.name}})
    }

    fn owner(&self, kind: &str, name: &str) -> Value {
        json!([{
            "apiVersion": self.api_version_and_kind().0, "blockOwnerDeletion": true, "controller": true,
            "kind": kind, "name": name, "uid": uid(kind, &self.namespace, name),
        }])
    }

    fn template(&self, revision: usize) -> Value {
        let mut spec = json!({
            "containers": [{
                "env": [{"name": "LOG_LEVEL", "value": "info"}],
                "image": self.image(revision), "imagePullPolicy": "IfNotPresent", "name": "app",
                "ports": [{"containerPort": 8080, "name": "http", "protocol": "TCP"}],
                "readinessProbe": {
                    "failureThreshold": 3, "periodSeconds": 10, "successThreshold": 1,
                    "httpGet": {"path": "/healthz", "port": "http", "scheme": "HTTP"},
                    "timeoutSeconds": 1,
                },
                "resources": {
                    "limits": {"memory": "1Gi"}, "requests": {"cpu": "250m", "memory": "512Mi"},
                },
                "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File",
            }],
            "dnsPolicy": "ClusterFirst",
            "restartPolicy": if self.kind == Kind::Job { "Never" } else { "Always" },
            "schedulerName": "default-scheduler", "securityContext": {},
            "terminationGracePeriodSeconds": 30,
        });
        if self.has_volume || self.problem == Some(Problem::MissingConfigMap) {
            spec["containers"][0]["volumeMounts"] = json!([{"mountPath": "/data", "name": "data"}]);
        }
        if self.problem == Some(Problem::MissingConfigMap) {
            spec["volumes"] =
                json!([{"configMap": {"defaultMode": 420, "name": "settings"}, "name": "data"}]);
        } else if self.has_volume && self.kind == Kind::Deployment {
            spec["volumes"] = json!([claim_volume(&format!("data-{}", self.name))]);
        }
        if self.problem == Some(Problem::InsufficientCpu) {
            spec["containers"][0]["resources"]["requests"]["cpu"] = "15".into();
        }
        if self.has_anti_affinity {
            spec["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] =
                json!([{"labelSelector": self.selector(), "topologyKey": HOSTNAME}]);
        }
        if self.has_spread {
            spec["topologySpreadConstraints"] = json!([{
                "labelSelector": self.selector(), "maxSkew": 1, "topologyKey": ZONE,
                "whenUnsatisfiable": "DoNotSchedule",
            }]);
        }
        if self.kind == Kind::DaemonSet {
            spec["tolerations"] = json!([{"operator": "Exists"}]);
        }
        json!({"metadata": {"labels": self.labels()}, "spec": spec})
    }

    fn ready_replicas(&self) -> usize {
        match self.problem {
            None | Some(Problem::RolloutDeadlock) => self.replicas,
            Some(_) => 0,
        }
    }

    /// Returns the fields of `spec` that are specific to the kind, and the `status`.
    fn spec_and_status(&self) -> (Value, Value) {
        let (replicas, ready) = (self.replicas, self.ready_replicas());
        let is_deadlocked = self.problem == Some(Problem::RolloutDeadlock);
        match self.kind {
            Kind::Deployment => (
                json!({
                    "progressDeadlineSeconds": 600, "replicas": replicas, "revisionHistoryLimit": 10,
                    "strategy": if self.has_volume && !is_deadlocked {
                        json!({"type": "Recreate"})
                    } else {
                        json!({
                            "rollingUpdate": {"maxSurge": "25%", "maxUnavailable": "25%"},
                            "type": "RollingUpdate",
                        })
                    },
                }),
                json!({
                    "availableReplicas": ready, "observedGeneration": 2, "readyReplicas": ready,
                    "conditions": [
                        condition("Available", ready > 0, CREATED),
                        condition("Progressing", self.problem.is_none(), CREATED),
                    ],
                    "replicas": replicas + usize::from(is_deadlocked), "updatedReplicas": replicas,
                }),
            ),
            Kind::StatefulSet => (
                json!({
                    "persistentVolumeClaimRetentionPolicy":
                        {"whenDeleted": "Retain", "whenScaled": "Retain"},
                    "podManagementPolicy": "OrderedReady", "replicas": replicas,
                    "revisionHistoryLimit": 10, "serviceName": self.name,
                    "updateStrategy": {"rollingUpdate": {"partition": 0}, "type": "RollingUpdate"},
                    "volumeClaimTemplates": [{
                        "apiVersion": "v1", "kind": "PersistentVolumeClaim",
                        "metadata": {"name": "data"}, "spec": claim_spec("gp3"),
                        "status": {"phase": "Pending"},
                    }],
                }),
                json!({
                    "availableReplicas": ready, "collisionCount": 0, "currentReplicas": replicas,
                    "currentRevision": self.revision_name(CURRENT_REVISION), "observedGeneration": 2,
                    "readyReplicas": ready, "replicas": replicas,
                    "updateRevision": self.revision_name(CURRENT_REVISION), "updatedReplicas": replicas,
                }),
            ),
            Kind::DaemonSet => (
                json!({
                    "revisionHistoryLimit": 10,
                    "updateStrategy": {
                        "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}, "type": "RollingUpdate",
                    },
                }),
                json!({
                    "currentNumberScheduled": replicas, "desiredNumberScheduled": replicas,
                    "numberAvailable": ready, "numberMisscheduled": 0, "numberReady": ready,
                    "observedGeneration": 2, "updatedNumberScheduled": replicas,
                }),
            ),
            Kind::Job => (
                json!({
                    "backoffLimit": 6, "completionMode": "NonIndexed", "completions": 1,
                    "manualSelector": false, "parallelism": 1,
                    "podReplacementPolicy": "TerminatingOrFailed", "suspend": false,
                }),
                json!({
                    "completionTime": CREATED, "conditions": [condition("Complete", true, CREATED)],
                    "ready": 0, "startTime": CREATED, "succeeded": 1, "terminating": 0,
                }),
            ),
        }
    }

    fn object(&self) -> Value {
        let (mut spec, status) = self.spec_and_status();
        spec["selector"] = self.selector();
        spec["template"] = self.template(CURRENT_REVISION);
        let mut object = object(
            self.api_version_and_kind(),
            &self.namespace,
            &self.name,
            json!({"spec": spec}),
        );
        let applied = format!("{object}\n");
        let metadata = &mut object["metadata"];
        metadata["annotations"]["kubectl.kubernetes.io/last-applied-configuration"] =
            applied.into();
        if self.kind == Kind::Deployment {
            metadata["annotations"]["deployment.kubernetes.io/revision"] = "2".into();
        }
        metadata["generation"] = 2.into();
        metadata["labels"] = self.labels();
        object["status"] = status;
        object
    }

    fn replica_sets(&self) -> [Value; 2] {
        [OLD_REVISION, CURRENT_REVISION].map(|revision| self.replica_set(revision))
    }

    fn replica_set(&self, revision: usize) -> Value {
        let (replicas, ready) = match (self.problem, revision) {
            (Some(Problem::RolloutDeadlock), _) => (1, usize::from(revision == OLD_REVISION)),
            (_, OLD_REVISION) => (0, 0),
            _ => (self.replicas, self.ready_replicas()),
        };
        let (mut template, mut selector) = (self.template(revision), self.selector());
        template["metadata"]["labels"]["pod-template-hash"] = self.hash(revision).into();
        selector["matchLabels"]["pod-template-hash"] = self.hash(revision).into();
        let fields = json!({
            "metadata": {
                "annotations": {
                    "deployment.kubernetes.io/desired-replicas": self.replicas.to_string(),
                    "deployment.kubernetes.io/max-replicas": (self.replicas + 1).to_string(),
                    "deployment.kubernetes.io/revision": revision.to_string(),
                },
                "generation": 1, "labels": template["metadata"]["labels"],
                "ownerReferences": self.owner("Deployment", &self.name),
            },
            "spec": {"replicas": replicas, "selector": selector, "template": template},
            "status": {
                "availableReplicas": ready, "fullyLabeledReplicas": replicas,
                "observedGeneration": 1, "readyReplicas": ready, "replicas": replicas,
            },
        });
        let name = self.revision_name(revision);
        object(("apps/v1", "ReplicaSet"), &self.namespace, &name, fields)
    }

    fn budget(&self) -> Value {
        let fields = json!({
            "metadata": {"generation": 1},
            "spec": {"maxUnavailable": 1, "selector": self.selector()},
            "status": {
                "conditions": [condition("DisruptionAllowed", true, CREATED)],
                "currentHealthy": self.replicas, "desiredHealthy": self.replicas - 1,
                "disruptionsAllowed": 1, "expectedPods": self.replicas, "observedGeneration": 1,
            },
        });
        object(
            ("policy/v1", "PodDisruptionBudget"),
            &self.namespace,
            &self.name,
            fields,
        )
    }
}

impl<'a> Pod<'a> {
    fn new(
        workload: &'a Workload,
        ordinal: usize,
        revision: usize,
        node: Option<usize>,
        problem: Option<Problem>,
    ) -> Pod<'a> {
        // Derive a random-looking suffix of five hex digits from the ordinal. The multiplier is
        // odd, so no two pods of a revision get the same suffix.
        let suffix = (ordinal + 1) * 0x9e377 % 0x10_0000;
        let name = match workload.kind {
            Kind::StatefulSet => format!("{}-{ordinal}", workload.name),
            Kind::Deployment => format!("{}-{suffix:05x}", workload.revision_name(revision)),
            Kind::DaemonSet | Kind::Job => format!("{}-{suffix:05x}", workload.name),
        };
        Pod {
            workload,
            name,
            ordinal,
            revision,
            node,
            problem,
        }
    }

    fn key(&self) -> (String, String) {
        (self.workload.namespace.clone(), self.name.clone())
    }

    /// Returns whether a PVC is generated for this pod. None is generated if the PVC is meant to be
    /// missing, or for the new pod of a deadlocked rollout, which shares the old pod's PVC.
    fn owns_claim(&self) -> bool {
        self.workload.has_volume
            && !matches!(
                self.problem,
                Some(Problem::RolloutDeadlock | Problem::MissingClaim)
            )
    }

    fn claim_name(&self) -> String {
        match self.workload.kind {
            Kind::StatefulSet => format!("data-{}", self.name),
            _ => format!("data-{}", self.workload.name),
        }
    }

    fn claim_uid(&self) -> String {
        uid(
            "PersistentVolumeClaim",
            &self.workload.namespace,
            &self.claim_name(),
        )
    }

    fn volume_name(&self) -> String {
        format!("pvc-{}", self.claim_uid())
    }

    fn handle(&self) -> String {
        format!("vol-0{}", hex(self.claim_uid(), 16))
    }

    fn object(&self, nodes: usize) -> Value {
        let workload = self.workload;
        let mut pod = workload.template(self.revision);
        let (owner_kind, owner) = match workload.kind {
            Kind::Deployment => ("ReplicaSet", workload.revision_name(self.revision)),
            _ => (workload.api_version_and_kind().1, workload.name.clone()),
        };
        let metadata = &mut pod["metadata"];
        metadata["generateName"] = format!("{owner}-").into();
        metadata["generation"] = 1.into();
        metadata["ownerReferences"] = workload.owner(owner_kind, &owner);
        let labels = &mut metadata["labels"];
        match workload.kind {
            Kind::Deployment => labels["pod-template-hash"] = workload.hash(self.revision).into(),
            Kind::StatefulSet => {
                labels["apps.kubernetes.io/pod-index"] = self.ordinal.to_string().into();
                labels["controller-revision-hash"] =
                    workload.revision_name(CURRENT_REVISION).into();
                labels["statefulset.kubernetes.io/pod-name"] = self.name.as_str().into();
            }
            Kind::DaemonSet => {
                labels["controller-revision-hash"] = workload.hash(CURRENT_REVISION).into()
            }
            Kind::Job => labels["batch.kubernetes.io/job-name"] = owner.into(),
        }
        if self.problem.is_some() {
            metadata["creationTimestamp"] = STUCK_SINCE.into();
        }
        self.admit(&mut pod["spec"]);
        pod["status"] = self.status(nodes);
        object(("v1", "Pod"), &workload.namespace, &self.name, pod)
    }

    /// Completes a pod template's `spec` with the fields that the workload controller, the API
    /// server and the scheduler set.
    fn admit(&self, spec: &mut Value) {
        spec["enableServiceLinks"] = true.into();
        spec["preemptionPolicy"] = "PreemptLowerPriority".into();
        spec["priority"] = 0.into();
        spec["serviceAccount"] = "default".into();
        spec["serviceAccountName"] = "default".into();
        if let Some(node) = self.node {
            spec["nodeName"] = node_name(node).into();
        }
        if self.workload.kind == Kind::StatefulSet {
            spec["hostname"] = self.name.as_str().into();
            spec["subdomain"] = self.workload.name.as_str().into();
            push(&mut spec["volumes"], claim_volume(&self.claim_name()));
        }
        if self.workload.kind == Kind::DaemonSet {
            let field =
                json!({"key": "metadata.name", "operator": "In", "values": [spec["nodeName"]]});
            spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] =
                json!({"nodeSelectorTerms": [{"matchFields": [field]}]});
        } else {
            spec["tolerations"] = Vec::from(["not-ready", "unreachable"].map(|state| {
                json!({
                    "effect": "NoExecute", "key": format!("node.kubernetes.io/{state}"),
                    "operator": "Exists", "tolerationSeconds": 300,
                })
            }))
            .into();
        }
        let token = format!("kube-api-access-{}", hex(self.key(), 5));
        let mount = json!({
            "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount", "name": token,
            "readOnly": true,
        });
        push(&mut spec["containers"][0]["volumeMounts"], mount);
        let sources = json!([
            {"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}},
            {"configMap": {"items": [{"key": "ca.crt", "path": "ca.crt"}], "name": "kube-root-ca.crt"}},
            {"downwardAPI": {"items": [{
                "fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.namespace"},
                "path": "namespace",
            }]}},
        ]);
        let volume = json!({"name": token, "projected": {"defaultMode": 420, "sources": sources}});
        push(&mut spec["volumes"], volume);
    }

    fn status(&self, nodes: usize) -> Value {
        let Some(node) = self.node else {
            let mut scheduled = condition("PodScheduled", false, STUCK_SINCE);
            scheduled["reason"] = "Unschedulable".into();
            scheduled["message"] = self.warning(nodes).map(|(.., message)| message).into();
            return json!({"conditions": [scheduled], "phase": "Pending", "qosClass": "Burstable"});
        };
        let is_job = self.workload.kind == Kind::Job;
        let (phase, state) = match self.problem {
            None if is_job => (
                "Succeeded",
                json!({"terminated": {
                    "exitCode": 0, "finishedAt": CREATED, "reason": "Completed", "startedAt": CREATED,
                }}),
            ),
            None => ("Running", json!({"running": {"startedAt": CREATED}})),
            Some(Problem::MissingImage) => (
                "Pending",
                json!({"waiting": {"reason": "ImagePullBackOff"}}),
            ),
            Some(_) => (
                "Pending",
                json!({"waiting": {"reason": "ContainerCreating"}}),
            ),
        };
        let ready = phase == "Running";
        let since = self.problem.map_or(CREATED, |_| STUCK_SINCE);
        let conditions = [
            ("PodReadyToStartContainers", ready),
            ("Initialized", true),
            ("Ready", ready),
            ("ContainersReady", ready),
            ("PodScheduled", true),
        ]
        .map(|(name, status)| {
            let mut condition = condition(name, status, since);
            condition["lastProbeTime"] = Value::Null;
            condition
        });
        let image = self.workload.image(self.revision);
        let ip = format!(
            "10.{}.{}.{}",
            64 + node / 256,
            node % 256,
            2 + self.ordinal % 250
        );
        json!({
            "conditions": conditions,
            "containerStatuses": [{
                "containerID": format!("containerd://{}", hex(self.key(), 64)), "image": image,
                "imageID": format!("{image}@sha256:{}", hex(&image, 64)), "lastState": {},
                "name": "app", "ready": ready, "restartCount": 0, "started": ready, "state": state,
            }],
            "hostIP": node_ip(node), "hostIPs": [{"ip": node_ip(node)}], "phase": phase,
            "podIP": ip, "podIPs": [{"ip": ip}], "qosClass": "Burstable", "startTime": since,
        })
    }

    /// Returns the source, reason and message of the event that reports the pod's problem.
    fn warning(&self, nodes: usize) -> Option<(&'static str, &'static str, String)> {
        let (claim, volume) = (self.claim_name(), self.volume_name());
        let unschedulable = |reason: &str| {
            let message = format!(
                "0/{nodes} nodes are available: {reason}. preemption: 0/{nodes} nodes are \
                 available: {nodes} Preemption is not helpful for scheduling."
            );
            ("default-scheduler", "FailedScheduling", message)
        };
        let attach = |message| ("attachdetach-controller", "FailedAttachVolume", message);
        Some(match self.problem? {
            Problem::RolloutDeadlock => attach(format!(
                "Multi-Attach error for volume \"{volume}\" Volume is already used by pod(s) {}",
                Pod::new(self.workload, 0, OLD_REVISION, None, None).name
            )),
            Problem::MissingClaim => {
                unschedulable(&format!("persistentvolumeclaim \"{claim}\" not found"))
            }
            Problem::MissingClass => {
                unschedulable("pod has unbound immediate PersistentVolumeClaims")
            }
            Problem::InsufficientCpu => unschedulable(&format!("{nodes} Insufficient cpu")),
            Problem::AttachFails => attach(format!(
                "AttachVolume.Attach failed for volume \"{volume}\" : {}",
                self.attach_error()
            )),
            Problem::MissingConfigMap => (
                "kubelet",
                "FailedMount",
                "MountVolume.SetUp failed for volume \"data\" : configmap \"settings\" not found"
                    .into(),
            ),
            Problem::MissingImage => (
                "kubelet",
                "Failed",
                format!(
                    "Failed to pull image \"{}\": not found",
                    self.workload.image(CURRENT_REVISION)
                ),
            ),
        })
    }

    fn attach_error(&self) -> String {
        format!(
            "rpc error: code = Internal desc = Could not attach volume \"{0}\": \
             InvalidVolume.NotFound: The volume '{0}' does not exist.",
            self.handle()
        )
    }

    /// Returns the pod's events: a Warning if it is stuck, and the Normal startup events for about
    /// one pod in 30. The other pods have none.
    fn events(&self, nodes: usize) -> Vec<Value> {
        let namespace = &self.workload.namespace;
        let event = |kind, (source, reason, message): (&str, &str, String)| {
            let fields = json!({
                "count": if kind == "Warning" { 12 } else { 1 }, "eventTime": null,
                "firstTimestamp": STUCK_SINCE,
                "involvedObject": {
                    "apiVersion": "v1", "kind": "Pod", "name": self.name, "namespace": namespace,
                    "uid": uid("Pod", namespace, &self.name),
                },
                "lastTimestamp": if kind == "Warning" { NOW } else { STUCK_SINCE },
                "message": message, "reason": reason, "reportingComponent": source,
                "reportingInstance": "", "source": {"component": source}, "type": kind,
            });
            let name = format!("{}.{}", self.name, hex((self.key(), reason), 16));
            object(("v1", "Event"), namespace, &name, fields)
        };
        if let Some(warning) = self.warning(nodes) {
            return vec![event("Warning", warning)];
        }
        // Three of the roughly 100 pods in each namespace have normal events.
        if self.workload.name != "web0" || self.ordinal >= 3 {
            return Vec::new();
        }
        let node = node_name(self.node.unwrap_or_default());
        let image = self.workload.image(CURRENT_REVISION);
        [
            (
                "default-scheduler",
                "Scheduled",
                format!("Successfully assigned {namespace}/{} to {node}", self.name),
            ),
            (
                "kubelet",
                "Pulled",
                format!("Container image \"{image}\" already present on machine"),
            ),
            ("kubelet", "Created", "Created container: app".into()),
            ("kubelet", "Started", "Started container app".into()),
        ]
        .map(|normal| event("Normal", normal))
        .into()
    }

    /// Returns the pod's PVC. If the pod is not scheduled, the PVC is Pending because it requests
    /// the StorageClass `fast`, which does not exist.
    fn claim(&self) -> Value {
        let mut claim = json!({
            "metadata": {"finalizers": ["kubernetes.io/pvc-protection"], "labels": self.workload.labels()},
            "spec": claim_spec("fast"), "status": {"phase": "Pending"},
        });
        if let Some(node) = self.node {
            claim["metadata"]["annotations"] = json!({
                "pv.kubernetes.io/bind-completed": "yes",
                "pv.kubernetes.io/bound-by-controller": "yes",
                "volume.beta.kubernetes.io/storage-provisioner": DRIVER,
                "volume.kubernetes.io/selected-node": node_name(node),
                "volume.kubernetes.io/storage-provisioner": DRIVER,
            });
            claim["spec"] = claim_spec("gp3");
            claim["spec"]["volumeName"] = self.volume_name().into();
            claim["status"] = json!({
                "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "10Gi"}, "phase": "Bound",
            });
        }
        let kind = ("v1", "PersistentVolumeClaim");
        object(kind, &self.workload.namespace, &self.claim_name(), claim)
    }

    fn volume(&self) -> Value {
        let zone = zone_name(self.node.unwrap_or_default());
        let fields = json!({
            "metadata": {
                "annotations": {"pv.kubernetes.io/provisioned-by": DRIVER},
                "finalizers": [
                    "external-provisioner.volume.kubernetes.io/finalizer",
                    "kubernetes.io/pv-protection", "external-attacher/ebs-csi-aws-com",
                ],
            },
            "spec": {
                "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "10Gi"},
                "claimRef": {
                    "apiVersion": "v1", "kind": "PersistentVolumeClaim", "name": self.claim_name(),
                    "namespace": self.workload.namespace, "uid": self.claim_uid(),
                },
                "csi": {"driver": DRIVER, "fsType": "ext4", "volumeHandle": self.handle()},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [
                    {"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]},
                ]}},
                "persistentVolumeReclaimPolicy": "Delete", "storageClassName": "gp3",
                "volumeMode": "Filesystem",
            },
            "status": {"lastPhaseTransitionTime": CREATED, "phase": "Bound"},
        });
        object(("v1", "PersistentVolume"), "", &self.volume_name(), fields)
    }

    fn attachment(&self) -> Value {
        let fields = json!({
            "metadata": {"finalizers": ["external-attacher/ebs-csi-aws-com"]},
            "spec": {
                "attacher": DRIVER, "nodeName": self.node.map(node_name),
                "source": {"persistentVolumeName": self.volume_name()},
            },
            "status": match self.problem {
                None => json!({"attached": true, "attachmentMetadata": {"devicePath": "/dev/xvdaa"}}),
                Some(_) => json!({
                    "attachError": {"message": self.attach_error(), "time": NOW}, "attached": false,
                }),
            },
        });
        let name = format!("csi-{}", hex(self.handle(), 64));
        object(("storage.k8s.io/v1", "VolumeAttachment"), "", &name, fields)
    }
}

pub(crate) fn node_name(index: usize) -> String {
    format!("node-{index:04}")
}

/// Returns the zone of the node with this index.
pub(crate) fn zone_name(node: usize) -> String {
    format!("zone-{}", 1 + node % ZONES)
}

fn node_ip(index: usize) -> String {
    format!("10.0.{}.{}", index / 250, 2 + index % 250)
}

fn node(index: usize, volumes: &[String]) -> Value {
    let name = node_name(index);
    let resources = json!({
        "cpu": "16", "ephemeral-storage": "104845292Ki", "hugepages-1Gi": "0", "hugepages-2Mi": "0",
        "memory": "64Gi", "pods": "110",
    });
    let conditions = ["MemoryPressure", "DiskPressure", "PIDPressure", "Ready"].map(|name| {
        let mut condition = condition(name, name == "Ready", CREATED);
        condition["lastHeartbeatTime"] = NOW.into();
        condition
    });
    let images = (0..20).map(|image| {
        let name = format!("registry.example/library/image{image}");
        json!({
            "names": [format!("{name}@sha256:{}", hex(image, 64)), format!("{name}:1.2.0")],
            "sizeBytes": 52_428_800,
        })
    });
    let attached = volumes
        .iter()
        .map(|name| json!({"devicePath": "", "name": name}));
    let fields = json!({
        "metadata": {
            "annotations": {
                "node.alpha.kubernetes.io/ttl": "0",
                "volumes.kubernetes.io/controller-managed-attach-detach": "true",
            },
            "labels": {
                "kubernetes.io/arch": "amd64", HOSTNAME: name, "kubernetes.io/os": "linux",
                "node.kubernetes.io/instance-type": "m6i.4xlarge",
                "topology.kubernetes.io/region": "region-1", ZONE: zone_name(index),
            },
        },
        "spec": {"providerID": format!("aws:///{}/i-0{}", zone_name(index), hex(index, 16))},
        "status": {
            "addresses": [
                {"address": node_ip(index), "type": "InternalIP"}, {"address": name, "type": "Hostname"},
            ],
            "allocatable": resources, "capacity": resources, "conditions": conditions,
            "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
            "images": Value::from_iter(images),
            "nodeInfo": {
                "architecture": "amd64", "containerRuntimeVersion": "containerd://2.1.4",
                "kernelVersion": "6.12.40", "kubeletVersion": "v1.34.1",
                "machineID": hex(&name, 32), "operatingSystem": "linux",
            },
            "volumesAttached": Value::from_iter(attached), "volumesInUse": volumes,
        },
    });
    object(("v1", "Node"), "", &name, fields)
}

fn csi_node(index: usize) -> Value {
    let fields = json!({"spec": {"drivers": [{
        "allocatable": {"count": 26}, "name": DRIVER, "nodeID": format!("i-0{}", hex(index, 16)),
        "topologyKeys": [ZONE],
    }]}});
    object(
        ("storage.k8s.io/v1", "CSINode"),
        "",
        &node_name(index),
        fields,
    )
}

fn csi_driver() -> Value {
    let fields = json!({"spec": {
        "attachRequired": true, "fsGroupPolicy": "ReadWriteOnceWithFSType", "podInfoOnMount": false,
        "requiresRepublish": false, "seLinuxMount": false, "storageCapacity": false,
        "volumeLifecycleModes": ["Persistent"],
    }});
    object(("storage.k8s.io/v1", "CSIDriver"), "", DRIVER, fields)
}

fn storage_class() -> Value {
    let fields = json!({
        "allowVolumeExpansion": true, "parameters": {"type": "gp3"}, "provisioner": DRIVER,
        "reclaimPolicy": "Delete", "volumeBindingMode": "WaitForFirstConsumer",
    });
    object(("storage.k8s.io/v1", "StorageClass"), "", "gp3", fields)
}

fn quota(namespace: &str) -> Value {
    let hard = json!({"pods": "200", "requests.cpu": "50"});
    let fields = json!({
        "spec": {"hard": hard},
        "status": {"hard": hard, "used": {"pods": "96", "requests.cpu": "24"}},
    });
    object(("v1", "ResourceQuota"), namespace, "compute", fields)
}

fn limit_range(namespace: &str) -> Value {
    let fields = json!({"spec": {"limits": [{
        "default": {"memory": "1Gi"}, "defaultRequest": {"cpu": "100m", "memory": "256Mi"},
        "type": "Container",
    }]}});
    object(("v1", "LimitRange"), namespace, "defaults", fields)
}

fn claim_spec(class: &str) -> Value {
    json!({
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}},
        "storageClassName": class, "volumeMode": "Filesystem",
    })
}

fn claim_volume(claim: &str) -> Value {
    json!({"name": "data", "persistentVolumeClaim": {"claimName": claim}})
}

fn condition(name: &str, status: bool, since: &str) -> Value {
    json!({"lastTransitionTime": since, "status": if status { "True" } else { "False" }, "type": name})
}

/// Adds the type and the standard metadata to `fields`.
fn object((version, kind): (&str, &str), namespace: &str, name: &str, mut fields: Value) -> Value {
    fields["apiVersion"] = version.into();
    fields["kind"] = kind.into();
    let metadata = &mut fields["metadata"];
    if metadata["creationTimestamp"].is_null() {
        metadata["creationTimestamp"] = CREATED.into();
    }
    metadata["name"] = name.into();
    if !namespace.is_empty() {
        metadata["namespace"] = namespace.into();
    }
    metadata["resourceVersion"] = "48151623".into();
    metadata["uid"] = uid(kind, namespace, name).into();
    fields
}

/// Appends to a list that may not exist yet.
fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(items) => items.push(item),
        _ => *list = Value::Array(vec![item]),
    }
}

fn uid(kind: &str, namespace: &str, name: &str) -> String {
    let mut uid = hex((kind, namespace, name), 32);
    for position in [8, 13, 18, 23] {
        uid.insert(position, '-');
    }
    uid
}

/// Returns `length` hexadecimal digits that look random and depend only on `seed`.
fn hex(seed: impl Hash, length: usize) -> String {
    let mut hasher = DefaultHasher::new();
    let mut digits = String::new();
    while digits.len() < length {
        seed.hash(&mut hasher);
        digits += &format!("{:016x}", hasher.finish());
    }
    digits.truncate(length);
    digits
}
