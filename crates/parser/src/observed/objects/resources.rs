//! The requests and limits of a pod's containers, and what they add up to.
//!
//! Source: Kubernetes v1.36, `component-helpers/resource/helpers.go`.

use tsunagu_model::cluster::ResourceList;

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
pub(crate) enum ContainerType {
    Init,
    Sidecar,
    Regular,
}

/// A regular, init or sidecar container.
#[derive(Clone, Debug)]
pub struct Container {
    /// The container name.
    pub name: String,
    pub(crate) kind: ContainerType,
    /// Its requests and limits.
    pub resources: Requirements,
}

/// Everything that contributes to the requests and limits of a pod.
#[derive(Clone, Debug, Default)]
pub struct PodResources {
    /// The containers, in start order.
    pub containers: Vec<Container>,
    /// `spec.resources`, which overrides the sum of the containers.
    pub(crate) pod_level: Requirements,
    /// `spec.overhead`, which a RuntimeClass sets.
    pub overhead: ResourceList,
}

impl Requirements {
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
    pub(super) fn unspecified(&self) -> Vec<&'static str> {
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
    pub(super) fn is_best_effort(&self) -> bool {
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
