//! The requests and limits of a pod's containers, and what they add up to.
//!
//! Source: Kubernetes v1.36, `component-helpers/resource/helpers.go`.

use crate::tree::YamlNode;
use tsunagu_model::cluster::{Label, Quantity, QuotaUsage, ResourceList};

/// Reads `{cpu: 500m, memory: 1Gi}`. Invalid quantities, which the API server rejects, are skipped.
pub fn resource_list(list: Option<&YamlNode<'_>>) -> ResourceList {
    let pairs = list.map(YamlNode::pairs).unwrap_or_default().iter();
    pairs
        .filter_map(|(name, amount)| {
            Some((name, Quantity::parse(amount.text()?).ok()?.milli_value()))
        })
        .collect()
}

/// A `resources` field.
#[derive(Clone, Debug, Default)]
pub struct Requirements {
    /// `requests`
    pub requests: ResourceList,
    /// `limits`
    pub limits: ResourceList,
}

/// When a container runs. A sidecar is an init container with `restartPolicy: Always`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ContainerType {
    Init,
    Sidecar,
    Regular,
}

/// A regular, init or sidecar container.
#[derive(Clone, Debug)]
pub struct Container {
    /// The container name.
    pub name: String,
    kind: ContainerType,
    /// Its requests and limits.
    pub resources: Requirements,
}

/// Everything that contributes to the requests and limits of a pod.
#[derive(Clone, Debug, Default)]
pub struct PodResources {
    /// The containers, in start order.
    pub containers: Vec<Container>,
    /// `spec.resources`, which overrides the sum of the containers.
    pod_level: Requirements,
    /// `spec.overhead`, which a RuntimeClass sets.
    pub overhead: ResourceList,
}

impl Requirements {
    fn read(parent: &YamlNode<'_>) -> Requirements {
        let [requests, limits] =
            ["requests", "limits"].map(|key| resource_list(parent.at(&["resources", key])));
        Requirements { requests, limits }
    }

    /// Fills in the missing requests and limits from `defaults`.
    pub fn default_to(&mut self, defaults: &Requirements) {
        self.requests.default_to(&defaults.requests);
        self.limits.default_to(&defaults.limits);
    }

    /// Returns only the requests and limits that `other` also sets.
    pub fn restricted_to(&self, other: &Requirements) -> Requirements {
        let shared = |ours: &ResourceList, theirs: &ResourceList| {
            ours.iter()
                .filter(|(name, _)| theirs.get(name).is_some())
                .collect()
        };
        Requirements {
            requests: shared(&self.requests, &other.requests),
            limits: shared(&self.limits, &other.limits),
        }
    }

    /// The CPU and memory amounts, by their names in a ResourceQuota.
    fn cpu_and_memory(&self) -> [(&'static str, Option<u64>); 4] {
        [
            ("requests.cpu", self.requests.get("cpu")),
            ("requests.memory", self.requests.get("memory")),
            ("limits.cpu", self.limits.get("cpu")),
            ("limits.memory", self.limits.get("memory")),
        ]
    }
}

impl PodResources {
    pub(super) fn read(spec: &YamlNode<'_>) -> PodResources {
        let container = |entry: &YamlNode<'_>, kind| {
            let mut resources = Requirements::read(entry);
            // A missing request defaults to its limit when the pod is created.
            resources.requests.default_to(&resources.limits);
            Container {
                name: entry.text_at(&["name"]).unwrap_or_default().into(),
                kind,
                resources,
            }
        };
        let init = spec.list_at(&["initContainers"]).iter().map(|entry| {
            match entry.text_at(&["restartPolicy"]) {
                Some("Always") => container(entry, ContainerType::Sidecar),
                _ => container(entry, ContainerType::Init),
            }
        });
        let regular = spec
            .list_at(&["containers"])
            .iter()
            .map(|entry| container(entry, ContainerType::Regular));
        PodResources {
            containers: init.chain(regular).collect(),
            pod_level: Requirements::read(spec),
            overhead: resource_list(spec.at(&["overhead"])),
        }
    }

    /// The effective requests and limits of the whole pod.
    pub fn total(&self) -> Requirements {
        Requirements {
            requests: self.requests(),
            limits: self.limits(),
        }
    }

    /// The requests that count against a node's `allocatable`.
    pub fn node_requests(&self) -> ResourceList {
        let mut requests = self.requests();
        requests.set("pods", ResourceList::UNIT);
        requests
    }

    /// Returns what the pod counts against a ResourceQuota. Whether it has an
    /// `activeDeadlineSeconds`, and its `priorityClassName`, decide the scopes that it is in.
    ///
    /// Source: Kubernetes v1.36, `pkg/quota/v1/evaluator/core/pods.go`.
    pub fn quota_usage(&self, has_deadline: bool, priority_class: Option<&str>) -> QuotaUsage {
        let Requirements { requests, limits } = self.total();
        let requests = requests
            .iter()
            .map(|(name, amount)| (format!("requests.{name}"), amount));
        let limits = limits
            .iter()
            .map(|(name, amount)| (format!("limits.{name}"), amount));
        let counts = ["pods", "count/pods"].map(|name| (name.into(), ResourceList::UNIT));

        let qos_scope = if self.is_best_effort() {
            "BestEffort"
        } else {
            "NotBestEffort"
        };
        let deadline_scope = if has_deadline {
            "Terminating"
        } else {
            "NotTerminating"
        };
        let mut scopes = vec![Label::new(qos_scope, ""), Label::new(deadline_scope, "")];
        if let Some(class) = priority_class {
            scopes.push(Label::new("PriorityClass", class));
        }

        QuotaUsage {
            amounts: requests.chain(limits).chain(counts).collect(),
            unspecified: self.unspecified(),
            scopes,
        }
    }

    fn requests(&self) -> ResourceList {
        let mut requests = self.sum(|resources| &resources.requests);
        requests.add(&self.overhead);
        requests
    }

    /// The overhead is added only to the limits that are set, so that the others stay unlimited.
    fn limits(&self) -> ResourceList {
        let mut limits = self.sum(|resources| &resources.limits);
        let overhead = self.overhead.iter();
        let overhead = overhead
            .filter(|(name, _)| limits.amount(name) > 0)
            .collect();
        limits.add(&overhead);
        limits
    }

    /// Returns the pod's requests or limits, depending on `select`, without the overhead.
    ///
    /// Each amount is the pod-level value if there is one, or else the highest total of the
    /// containers that run at the same time. An init container runs alongside only the sidecars
    /// that started before it.
    fn sum(&self, select: fn(&Requirements) -> &ResourceList) -> ResourceList {
        let mut running = ResourceList::default();
        let mut peak = ResourceList::default();
        for container in &self.containers {
            let mut combined = running.clone();
            combined.add(select(&container.resources));
            peak.raise_to(&combined);
            if container.kind != ContainerType::Init {
                running = combined;
            }
        }
        let mut total = select(&self.pod_level).clone();
        total.default_to(&peak);
        // The request defaults to the pod-level limit only if no container sets a request.
        total.default_to(&self.pod_level.limits);
        total
    }

    /// The CPU and memory requests and limits that some container omits, such as `limits.cpu`. A
    /// ResourceQuota on one of them rejects the pod. Empty if the pod sets pod-level resources.
    fn unspecified(&self) -> Vec<&'static str> {
        let has_pod_level_resources = self
            .pod_level
            .cpu_and_memory()
            .iter()
            .any(|(_, amount)| amount.is_some());
        if has_pod_level_resources {
            return Vec::new();
        }
        let amounts = self
            .containers
            .iter()
            .flat_map(|container| container.resources.cpu_and_memory());
        amounts
            .filter(|(_, amount)| amount.is_none())
            .map(|(name, _)| name)
            .collect()
    }

    /// Whether the pod is in the BestEffort QoS class.
    fn is_best_effort(&self) -> bool {
        self.containers
            .iter()
            .map(|container| &container.resources)
            .chain([&self.pod_level])
            .flat_map(Requirements::cpu_and_memory)
            .all(|(_, amount)| amount.unwrap_or(0) == 0)
    }
}

#[cfg(test)]
mod tests {
    use super::{PodResources, ResourceList};

    #[test]
    fn overhead_is_added_to_every_request_but_only_to_limits_that_are_set() {
        let mut pod = PodResources {
            overhead: ResourceList::from_iter([("cpu", 1), ("memory", 2)]),
            ..PodResources::default()
        };
        pod.pod_level.limits.set("cpu", 10);
        let total = pod.total();
        assert_eq!(
            total.requests,
            ResourceList::from_iter([("cpu", 11), ("memory", 2)])
        );
        assert_eq!(total.limits, ResourceList::from_iter([("cpu", 11)]));
    }
}
