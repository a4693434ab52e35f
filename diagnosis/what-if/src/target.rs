//! Finds the objects that an action applies to.

use crate::Action;
use std::collections::HashSet;
use tsunagu_convert::Index;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::Taint;
use tsunagu_parser::observed::{
    Autoscaler, Claim, Kind, Node, Object, ObservedState, Pod, Volume, Workload,
};

/// The objects that an action applies to.
#[derive(Default)]
pub(crate) struct Target<'s> {
    pub(crate) nodes: Vec<&'s Node>,
    /// The pods that are deleted or evicted, or that lose their node.
    pub(crate) pods: Vec<&'s Pod>,
    /// The PVCs that are deleted, directly or with their owner or namespace.
    pub(crate) claims: Vec<&'s Claim>,
    /// The PV that is deleted directly.
    pub(crate) volume: Option<&'s Volume>,
    pub(crate) deleted_workload: Option<&'s Workload>,
    /// The objects of other kinds that the garbage collector deletes, which is not simulated.
    pub(crate) other_dependents: Vec<(Kind, &'s str)>,
    pub(crate) scaled: Option<&'s Workload>,
    /// The autoscaler that overrides the requested replica count, and the count that it sets.
    pub(crate) overridden: Option<(&'s Autoscaler, u32)>,
}

/// Returns the autoscaler that overrides a replica count of a workload, and the count that it sets.
pub(crate) fn find_override<'s>(
    observed: &'s ObservedState,
    workload: &'s Workload,
    replicas: u32,
) -> Option<(&'s Autoscaler, u32)> {
    (observed.autoscalers_of(workload.key()).into_iter())
        .filter_map(|autoscaler| Some((autoscaler, autoscaler.enforced_replicas(replicas)?)))
        .find(|(_, enforced)| *enforced != replicas)
}

/// Returns whether a pod is tied to its node: a DaemonSet pod or a static pod.
pub(crate) fn belongs_to_node(pod: &Pod) -> bool {
    matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _)))
}

impl<'s> Target<'s> {
    /// Finds the objects that an action applies to. Returns an error message if one does not exist
    /// or is ambiguous.
    pub(crate) fn resolve(index: &Index<'s>, action: &Action) -> Result<Target<'s>, Text> {
        let observed = index.observed;
        // A node without a status is known only because another object refers to it.
        let nodes = observed.nodes.iter().filter(|node| node.status.is_some());
        let mut target = Target::default();
        match action {
            Action::Drain(name, _)
            | Action::Cordon(name)
            | Action::LoseNode(name)
            | Action::Taint { node: name, .. } => {
                target.nodes.push(find(nodes, Kind::Node, "", name)?)
            }
            Action::LoseZone(zone) => {
                target
                    .nodes
                    .extend(nodes.filter(|node| node.zone() == Some(zone)));
                if target.nodes.is_empty() {
                    return Err(localized!(
                        "ゾーン {zone} にノードはありません。",
                        "no nodes found in zone {zone}"
                    ));
                }
            }
            Action::Delete {
                namespace,
                kind,
                name,
                orphan,
            } => target.add_deleted(index, *kind, namespace, name, *orphan)?,
            Action::Scale {
                namespace,
                kind,
                name,
                replicas,
            } => {
                let workload = find_workload(observed, *kind, namespace, name)?;
                target.scaled = Some(workload);
                target.overridden = find_override(observed, workload, *replicas);
            }
        }
        let names: HashSet<&str> = target.nodes.iter().map(|node| &*node.meta.name).collect();
        let on_nodes = observed
            .pods
            .iter()
            .filter(|pod| pod.node_name().is_some_and(|node| names.contains(node)));
        target.pods.extend(on_nodes.filter(|pod| {
            match action.disruptive_taint() {
                // A pod with a time limit stops too, only later.
                Some(Taint { key, value, effect }) => pod
                    .constraints
                    .scheduling
                    .toleration(key, value, *effect)
                    .is_none_or(|it| it.seconds.is_some()),
                None => !belongs_to_node(pod),
            }
        }));
        Ok(target)
    }

    pub(crate) fn stops(&self, pod: &Pod) -> bool {
        self.pods.iter().any(|other| std::ptr::eq(*other, pod))
    }
}

/// Finds the manifest of a workload. A table row does not include the strategy.
pub(crate) fn find_workload<'s>(
    observed: &'s ObservedState,
    kind: Kind,
    namespace: &str,
    name: &str,
) -> Result<&'s Workload, Text> {
    let workloads = observed.workloads(kind).iter();
    find(
        workloads.filter(|it| it.strategy.is_some()),
        kind,
        namespace,
        name,
    )
}

/// Returns the only object with this name. An empty namespace matches any namespace.
pub(crate) fn find<'s, T: Object>(
    objects: impl Iterator<Item = &'s T>,
    kind: Kind,
    namespace: &str,
    name: &str,
) -> Result<&'s T, Text> {
    let mut found = objects.filter(|object| {
        object.meta().name == name && (namespace.is_empty() || object.meta().namespace == namespace)
    });
    let kind = kind.short_name();
    match (found.next(), found.next()) {
        (Some(object), None) => Ok(object),
        (Some(_), Some(_)) => Err(localized!(
            "{kind}/{name} は複数の Namespace にあります。-n で選んでください。",
            "{kind}/{name} exists in several namespaces: select one with -n"
        )),
        _ if namespace.is_empty() => Err(localized!(
            "{kind}/{name} が見つかりません。",
            "{kind}/{name} not found"
        )),
        _ => Err(localized!(
            "Namespace {namespace} に {kind}/{name} が見つかりません。",
            "{kind}/{name} not found in namespace {namespace}"
        )),
    }
}
