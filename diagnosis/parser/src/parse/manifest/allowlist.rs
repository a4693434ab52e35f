//! The manifest fields that the simulator either models or can safely ignore.
//!
//! Any other field may affect scheduling, admission or eviction, so a prediction that involves its
//! object is "inconclusive". That includes fields added by future Kubernetes versions.

use crate::observed::Kind;
use crate::syntax::tree::{Value, YamlNode};

/// A dotted path, and the keys allowed there. Lists along the path are checked item by item.
/// `key=a|b` allows only those values.
type Rule = (&'static str, &'static str);

const AFFINITY_TERM: &str =
    "labelSelector namespaces namespaceSelector topologyKey matchLabelKeys mismatchLabelKeys";
const AFFINITY: &str = "requiredDuringSchedulingIgnoredDuringExecution \
     preferredDuringSchedulingIgnoredDuringExecution";

const POD: &[Rule] = &[
    (
        "spec",
        "activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig \
         dnsPolicy enableServiceLinks ephemeralContainers hostAliases hostIPC hostNetwork hostPID \
         hostUsers hostname hostnameOverride imagePullSecrets initContainers nodeName \
         nodeSelector os overhead preemptionPolicy priority priorityClassName readinessGates \
         resources restartPolicy runtimeClassName schedulerName=default-scheduler securityContext \
         serviceAccount serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain \
         terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes",
    ),
    ("spec.affinity", "nodeAffinity podAffinity podAntiAffinity"),
    ("spec.affinity.nodeAffinity", AFFINITY),
    ("spec.affinity.podAffinity", AFFINITY),
    ("spec.affinity.podAntiAffinity", AFFINITY),
    (
        "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution",
        AFFINITY_TERM,
    ),
    (
        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
        AFFINITY_TERM,
    ),
    ("spec.containers.resources", "limits requests"),
    ("spec.initContainers.resources", "limits requests"),
    (
        "spec.tolerations",
        "effect key operator=Equal|Exists tolerationSeconds value",
    ),
    (
        "spec.topologySpreadConstraints",
        "labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy \
         topologyKey whenUnsatisfiable=DoNotSchedule|ScheduleAnyway",
    ),
    (
        "spec.volumes",
        "name configMap csi downwardAPI emptyDir ephemeral hostPath image nfs \
         persistentVolumeClaim projected secret",
    ),
    (
        "spec.volumes.ephemeral.volumeClaimTemplate.spec",
        "accessModes resources storageClassName volumeMode",
    ),
];

const WORKLOAD: &[Rule] = &[
    (
        "spec",
        "minReadySeconds ordinals paused persistentVolumeClaimRetentionPolicy podManagementPolicy \
         progressDeadlineSeconds replicas revisionHistoryLimit selector serviceName strategy \
         template updateStrategy volumeClaimTemplates",
    ),
    ("spec.ordinals", "start"),
    ("spec.strategy", "rollingUpdate type=RollingUpdate|Recreate"),
    (
        "spec.updateStrategy",
        "rollingUpdate type=RollingUpdate|OnDelete",
    ),
];

const JOB: &[Rule] = &[(
    "spec",
    "activeDeadlineSeconds backoffLimit completionMode completions \
     managedBy=kubernetes.io/job-controller manualSelector parallelism podReplacementPolicy \
     selector successPolicy suspend=false template ttlSecondsAfterFinished",
)];

/// Other fields, such as `dataSource`, affect only provisioning, so callers can ignore them for a
/// PVC that is already bound.
const CLAIM: &[Rule] = &[(
    "spec",
    "accessModes resources selector storageClassName volumeMode volumeName",
)];

/// In-tree volume sources, such as `awsElasticBlockStore`, are reported as unmodeled. Callers can
/// ignore them if a VolumeAttachment shows that the PV was migrated to CSI.
const VOLUME: &[Rule] = &[(
    "spec",
    "accessModes capacity claimRef csi local mountOptions nfs nodeAffinity \
     persistentVolumeReclaimPolicy storageClassName volumeAttributesClassName volumeMode",
)];

const DRIVER: &[Rule] = &[(
    "spec",
    "attachRequired fsGroupPolicy nodeAllocatableUpdatePeriodSeconds podInfoOnMount \
     requiresRepublish seLinuxMount serviceAccountTokenInSecrets storageCapacity=false \
     tokenRequests volumeLifecycleModes",
)];

const BUDGET: &[Rule] = &[(
    "spec",
    "maxUnavailable minAvailable selector unhealthyPodEvictionPolicy=IfHealthyBudget|AlwaysAllow",
)];

const QUOTA: &[Rule] = &[
    (
        "spec",
        "hard scopeSelector \
         scopes=BestEffort|NotBestEffort|Terminating|NotTerminating|PriorityClass",
    ),
    (
        "spec.scopeSelector.matchExpressions",
        "operator values \
         scopeName=BestEffort|NotBestEffort|Terminating|NotTerminating|PriorityClass",
    ),
];

const LIMIT_RANGE: &[Rule] = &[(
    "spec.limits",
    "default defaultRequest max min type=Container|Pod|PersistentVolumeClaim",
)];

/// Returns the paths of the fields of `object` that are not on the allowlist, such as
/// `spec.resourceClaims`.
pub(crate) fn unmodeled_fields(kind: Kind, object: &YamlNode<'_>) -> Vec<String> {
    let rules = match kind {
        Kind::Pod => POD,
        Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::DaemonSet => WORKLOAD,
        Kind::Job => JOB,
        Kind::Pvc => CLAIM,
        Kind::Pv => VOLUME,
        Kind::CsiDriver => DRIVER,
        Kind::DisruptionBudget => BUDGET,
        Kind::ResourceQuota => QUOTA,
        Kind::LimitRange => LIMIT_RANGE,
        _ => &[],
    };
    let mut fields = Vec::new();
    for (path, allowed) in rules {
        let pairs = descend(object, path).into_iter().flat_map(YamlNode::pairs);
        let rejected = pairs.filter(|(key, value)| !is_allowed(allowed, key, value));
        fields.extend(rejected.map(|(key, _)| format!("{path}.{key}")));
    }
    fields.dedup();
    fields
}

/// Returns the nodes at a dotted path, following every item of the lists along it.
fn descend<'n, 't>(object: &'n YamlNode<'t>, path: &str) -> Vec<&'n YamlNode<'t>> {
    path.split('.').fold(vec![object], |nodes, key| {
        nodes
            .into_iter()
            .filter_map(|node| node.at(&[key]))
            .flat_map(items)
            .collect()
    })
}

/// Returns whether any value at a dotted path satisfies `matches`.
pub(super) fn any_at(
    node: &YamlNode<'_>,
    path: &str,
    matches: &impl Fn(&YamlNode<'_>) -> bool,
) -> bool {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    let mut children = node.at(&[key]).into_iter().flat_map(items);
    children.any(|child| match rest {
        "" => matches(child),
        _ => any_at(child, rest, matches),
    })
}

/// Returns the items of a list, nothing for `null`, or else the value itself.
fn items<'n, 't>(node: &'n YamlNode<'t>) -> &'n [YamlNode<'t>] {
    match &node.value {
        Value::List(items) => items,
        Value::Null => &[],
        _ => std::slice::from_ref(node),
    }
}

/// Whether the keys of a [`Rule`] allow `key` to have `value`.
fn is_allowed(allowed: &str, key: &str, value: &YamlNode<'_>) -> bool {
    let mut entries = allowed.split_ascii_whitespace();
    let restriction = entries.find_map(|entry| {
        let rest = entry.strip_prefix(key)?;
        (rest.is_empty() || rest.starts_with('=')).then_some(rest)
    });
    items(value).iter().all(|item| match restriction {
        Some("") => true,
        Some(values) => values[1..]
            .split('|')
            .any(|value| item.text() == Some(value)),
        None => false,
    })
}
