//! Converts nodes, pod specs and quotas for the simulator. Pods that are not simulated count as a
//! fixed load on their nodes.

use super::objects::{self, driver_name, name, namespace};
use super::{Index, Slice};
use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use tsunagu_model::cluster::observed::{self, ClusterSnapshot};
use tsunagu_model::cluster::{
    Background, BackgroundPod, HostPort, Label, PodPhase, PodSelector, PodSpec, ResourceQuota,
    Scheduling, SelectorKey, VolumeLimit,
};
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{Node, Pod, text};

/// Decides which pods outside a simulation can affect where the simulated ones are scheduled.
#[derive(Default)]
pub struct AffinityScope<'a> {
    /// The namespace and constraints of each simulated pod and template.
    pods: HashMap<SelectorKey, Vec<(&'a str, &'a Scheduling)>>,
    /// The distinct selectors in their constraints.
    selectors: HashMap<SelectorKey, HashSet<&'a PodSelector>>,
    /// The constraints of one simulated pod for each distinct list of host ports.
    port_users: HashMap<&'a [HostPort], &'a Scheduling>,
}

impl<'a> AffinityScope<'a> {
    /// Indexes the simulated pods, each given as its namespace and its constraints.
    pub fn new(pods: Vec<(&'a str, &'a Scheduling)>) -> AffinityScope<'a> {
        let mut scope = AffinityScope::default();
        for (namespace, pod) in pods {
            for key in SelectorKey::of_pod(namespace, &pod.labels) {
                scope.pods.entry(key).or_default().push((namespace, pod));
            }
            for selector in pod.selectors() {
                for key in selector.keys() {
                    scope.selectors.entry(key).or_default().insert(selector);
                }
            }
            if !pod.host_ports.is_empty() {
                scope.port_users.insert(&pod.host_ports, pod);
            }
        }
        scope
    }

    /// Returns whether a pod can affect where the simulated pods are scheduled.
    pub fn includes(&self, pod: &Pod) -> bool {
        let namespace = pod.meta.namespace_or_default();
        let other = &pod.constraints.scheduling;
        let is_selected = SelectorKey::of_pod(namespace, &other.labels)
            .filter_map(|key| self.selectors.get(&key))
            .flatten()
            .any(|selector| selector.matches(namespace, &other.labels));
        let selects_simulated = |selector: &PodSelector| {
            let keys = selector.keys();
            let mut pods = keys.iter().filter_map(|key| self.pods.get(key)).flatten();
            pods.any(|(namespace, simulated)| selector.matches(namespace, &simulated.labels))
        };
        is_selected
            || self
                .port_users
                .values()
                .any(|simulated| other.has_port_conflict(simulated))
            || other
                .pod_anti_affinity
                .iter()
                .any(|term| selects_simulated(&term.pods))
    }
}

impl<'s> Index<'s> {
    /// Returns the load on a node that stays constant during a simulation, including the pods on it
    /// for which `is_simulated` returns `false`.
    pub fn background(
        &self,
        node: &Node,
        is_simulated: impl Fn(&Pod) -> bool,
        scope: &AffinityScope<'_>,
    ) -> Background {
        let mut background = node.background.clone();
        for pod in self
            .pods_on(&node.meta.name)
            .iter()
            .filter(|pod| !is_simulated(pod))
        {
            let scheduling = pod.constraints.scheduling.clone();
            background.requests.add(&scheduling.requests);
            if scope.includes(pod)
                && let Some(namespace) = namespace(*pod)
            {
                background.pods.push(BackgroundPod {
                    namespace,
                    terminating: pod.meta.deletion_requested_at.is_some(),
                    scheduling,
                });
            }
        }
        background
    }

    /// Converts the nodes of `slice`, the part of the cluster that is simulated. `snapshot` must
    /// already contain its pods and workloads.
    pub(super) fn convert_nodes(
        &self,
        slice: &Slice<'s>,
        snapshot: &ClusterSnapshot,
    ) -> Vec<observed::Node> {
        let templates = snapshot
            .workloads
            .iter()
            .map(|workload| &workload.spec.template);
        let specs = snapshot.pods.iter().map(|pod| &pod.spec).chain(templates);
        let scope = AffinityScope::new(
            specs
                .map(|spec| (spec.namespace.as_str(), &*spec.scheduling))
                .collect(),
        );
        let is_simulated = slice.membership();
        let mut simulated_attachments: HashMap<_, u32> = HashMap::new();
        for volume in &slice.volumes {
            for attachment in self.attachments(&volume.meta.name) {
                if let Some(key) = text(&attachment.node).zip(text(&attachment.driver)) {
                    *simulated_attachments.entry(key).or_default() += 1;
                }
            }
        }
        let convert = |node: &&Node| {
            let node_name = node.meta.name.as_str();
            let not_ready_since = self.not_ready_since.get(node_name).copied();
            let mut converted = objects::node(node, not_ready_since.unwrap_or_default())?;
            let spec = &mut converted.spec;
            spec.allocatable.clone_from(&node.allocatable);
            spec.taints = node.custom_taints().collect();
            spec.background = self.background(node, &is_simulated, &scope).into();
            for (driver, count) in node.drivers.iter().flat_map(|drivers| &drivers.value) {
                // Attached volumes that are not simulated still count toward the node's volume
                // limit, so the limit is lowered by their number.
                let simulated = simulated_attachments.get(&(node_name, driver.as_str()));
                let others = self
                    .attachment_count(node_name, driver)
                    .saturating_sub(simulated.copied().unwrap_or(0));
                if let Some(count) = count
                    && let Some(driver) = driver_name(driver)
                {
                    spec.limits.push(VolumeLimit {
                        driver,
                        advertised: Some(count.saturating_sub(others)),
                        actual: None,
                    });
                }
            }
            Some(converted)
        };
        slice.nodes.iter().filter_map(convert).collect()
    }

    /// Converts the ResourceQuotas. `snapshot` must already contain the simulated pods and PVCs.
    /// Their usage is subtracted from `status.used`, because the simulator counts it itself.
    pub(super) fn convert_quotas(&self, snapshot: &ClusterSnapshot) -> Vec<ResourceQuota> {
        let convert = |quota: &tsunagu_parser::observed::ResourceQuota| {
            let mut converted = ResourceQuota {
                namespace: namespace(quota)?,
                name: name(&quota.meta.name)?,
                scopes: quota.scopes.clone(),
                hard: quota.hard.clone(),
                background: quota.used.clone(),
            };
            let pods = snapshot
                .pods
                .iter()
                .filter(|pod| !matches!(pod.phase, PodPhase::Succeeded | PodPhase::Failed));
            let simulated = converted.usage(
                pods.map(|pod| &pod.spec),
                snapshot.claims.iter().map(|claim| &claim.spec),
            );
            converted.background.subtract(&simulated);
            Some(converted)
        };
        self.observed.quotas.iter().filter_map(convert).collect()
    }

    /// Converts the spec of an existing pod.
    pub(super) fn pod_spec(&self, pod: &Pod) -> Option<PodSpec> {
        let constraints = &pod.constraints;
        let mut spec = PodSpec {
            namespace: namespace(pod)?,
            node_selector: pod
                .selector
                .iter()
                .map(|fact| Label::new(&fact.value.0, &fact.value.1))
                .collect(),
            read_only: pod
                .read_only_claims
                .iter()
                .filter_map(|it| name(it))
                .collect(),
            priority: constraints.priority,
            unreachable_toleration: constraints.unreachable_toleration(),
            termination_grace: Millis::secs(constraints.grace_period_seconds.into()),
            scheduling: constraints.scheduling.clone(),
            quota_usage: constraints.quota_usage().into(),
            ..PodSpec::new(
                name(&pod.meta.name)?,
                pod.claim_names().map(name).collect::<Option<_>>()?,
            )
        };
        exclude_nodes(&mut spec, self.filtered_out_nodes.iter().copied());
        Some(spec)
    }

    /// Converts the spec of a pod that has yet to be created. It cannot start on a node that lacks
    /// one of `drivers`.
    pub(crate) fn template_spec(&self, pod: &Pod, drivers: &[&str]) -> Option<PodSpec> {
        let mut spec = PodSpec {
            node_name: pod.node_name().and_then(name),
            ..self.pod_spec(pod)?
        };
        let lacks_driver = |node: &&Node| drivers.iter().any(|driver| node.lacks_driver(driver));
        exclude_nodes(&mut spec, self.observed.nodes.iter().filter(lacks_driver));
        Some(spec)
    }
}

fn exclude_nodes<'a>(spec: &mut PodSpec, nodes: impl Iterator<Item = &'a Node>) {
    for node in nodes {
        Arc::make_mut(&mut spec.scheduling)
            .excluded_nodes
            .extend(name(&node.meta.name));
    }
}
