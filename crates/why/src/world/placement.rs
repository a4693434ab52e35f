//! Where the pods of a slice may run. The model's scheduler knows a node selector and one measure of
//! room; taints, node affinity, CPU and memory are said in these terms.

use super::objects::{self, driver_name, name, namespace};
use super::{Index, Slice};
use crate::constraints::Resources;
use crate::situation::{self, text};
use std::collections::HashSet;
use tsunagu_model::cluster::seen::Node;
use tsunagu_model::cluster::{Label, Limit, PodSpec};

/// Room is counted in fractions so fine that a pod without requests can take one, and the
/// scheduler spreads it, without filling a node before its 110 pods do.
const FRACTIONS: u64 = 111;

pub(super) struct Placement<'s> {
    /// Each with what the pods outside the slice leave free.
    nodes: Vec<(&'s situation::Node, Node, Option<Resources>)>,
    /// The resource for which pods compete in the model. Of the other each pod only has to fit by itself.
    scarce: usize,
    /// The sets of nodes that have got a label, for a selector to ask for.
    labelled: Vec<Vec<bool>>,
}

impl<'s> Placement<'s> {
    pub(super) fn new(index: &Index<'s>, slice: &Slice<'s>) -> Placement<'s> {
        let scarce = usize::from(slice.by_memory);
        let ours: Vec<_> =
            slice.volumes.iter().flat_map(|volume| index.attachments(&volume.meta.name)).collect();
        let node = |&node: &&'s situation::Node| {
            let here = node.meta.name.as_str();
            let mut found = objects::node(node, index.lost.get(here).copied().unwrap_or_default())?;
            let requested = index.requested.get(here).copied().unwrap_or_default();
            let pods = slice.pods.iter().filter(|pod| pod.on() == Some(here) && !pod.finished());
            let free = node.allocatable.map(|all| {
                [0, 1].map(|which| {
                    let played: u64 = pods.clone().map(|pod| pod.constraints.requests[which]).sum();
                    (all[which] + played).saturating_sub(requested[which])
                })
            });
            found.spec.room = free.map_or(u32::MAX, |free| room(free[scarce] + 1) - 1);
            for (driver, count) in node.drivers.iter().flat_map(|drivers| &drivers.value) {
                let played = ours
                    .iter()
                    .filter(|one| text(&one.node) == Some(here) && text(&one.driver) == Some(driver));
                let all = index.attached(here, driver);
                let told = count.map(|count| count.saturating_sub(all.saturating_sub(played.count() as u32)));
                let limit = driver_name(driver).map(|driver| Limit { driver, told, real: None });
                found.spec.limits.extend(limit.filter(|_| told.is_some()));
            }
            Some((node, found, free))
        };
        Placement { nodes: slice.nodes.iter().filter_map(node).collect(), scarce, labelled: Vec::new() }
    }

    pub(super) fn spec(&mut self, pod: &situation::Pod) -> Option<PodSpec> {
        let asks = &pod.constraints;
        let mut spec = PodSpec {
            namespace: namespace(pod)?,
            selector: pod.selector.iter().map(|fact| Label::new(&fact.value.0, &fact.value.1)).collect(),
            apart: asks.one_per_node,
            room: room(asks.requests[self.scarce]) + 1,
            priority: asks.priority,
            tolerates: asks.tolerates(),
            ..PodSpec::new(name(&pod.meta.name)?, pod.claim_names().map(name).collect::<Option<_>>()?)
        };
        let other = 1 - self.scarce;
        let allowed = self.nodes.iter().map(|(node, found, free)| {
            asks.allow(node, &found.spec.labels)
                && free.is_none_or(|free| asks.requests[other] <= free[other])
        });
        self.restrict(&mut spec, allowed.collect());
        Some(spec)
    }

    /// For pods like this one, of which the model itself keeps the `replicas` apart.
    pub(super) fn template(
        &mut self,
        index: &Index<'s>,
        pod: &situation::Pod,
        replicas: &[&situation::Pod],
    ) -> Option<PodSpec> {
        let mut spec = self.spec(pod)?;
        // Each gets ephemeral volumes of its own, wherever it runs.
        spec.claims.retain(|claim| !pod.ephemeral.iter().any(|name| name == claim.as_str()));
        let clashes = |other: &&situation::Pod| {
            pod.constraints.clash(&other.constraints, other.meta.namespace == pod.meta.namespace)
                && !other.finished()
                && !replicas.iter().any(|one| std::ptr::eq(*one, *other))
        };
        let taken: HashSet<&str> =
            index.seen.pods.iter().filter(clashes).filter_map(situation::Pod::on).collect();
        let claims = pod.claim_names().filter_map(|name| index.seen.claims.get(&pod.meta.namespace, name));
        let drivers: Vec<&str> = claims.filter_map(|claim| text(&index.volume_of(claim)?.driver)).collect();
        let allowed = self.nodes.iter().map(|(node, ..)| {
            let name = node.meta.name.as_str();
            let has = |driver: &&str| {
                node.drivers.as_ref().is_none_or(|all| all.value.iter().any(|(one, _)| one == driver))
            };
            let full = node
                .most_pods
                .is_some_and(|most| index.pods_on.get(name).is_some_and(|count| *count >= most));
            pod.on() == Some(name) || !taken.contains(name) && !full && drivers.iter().all(has)
        });
        self.restrict(&mut spec, allowed.collect());
        Some(spec)
    }

    fn restrict(&mut self, spec: &mut PodSpec, allowed: Vec<bool>) {
        if !allowed.contains(&false) {
            return;
        }
        let known = self.labelled.iter().position(|set| *set == allowed);
        let label = Label::new(&format!("tsunagu/allowed-{}", known.unwrap_or(self.labelled.len())), "true");
        if known.is_none() {
            for ((_, node, _), _) in self.nodes.iter_mut().zip(&allowed).filter(|(_, allowed)| **allowed) {
                node.spec.labels.push(label.clone());
            }
            self.labelled.push(allowed);
        }
        spec.selector.push(label);
    }

    pub(super) fn into_nodes(self) -> Vec<Node> {
        self.nodes.into_iter().map(|(_, node, _)| node).collect()
    }
}

/// Bounded at 4 TiB, so that the model can add some up.
fn room(amount: u64) -> u32 {
    (amount.min(1 << 22) * FRACTIONS) as u32
}
