//! Builds the pod that a controller would create now.
//!
//! The new pod is built from the controller's template, which may have changed since the running
//! pod was created. Fields that are set during admission, such as the priority, sidecars and the
//! node selector of a RuntimeClass, are not in the template and are copied from the running pod.

use super::Index;
use std::sync::Arc;
use tsunagu_model::cluster::{Label, NODE_NAME_FIELD, NodeSelectorTerm, Requirement, Toleration};
use tsunagu_parser::observed::{Kind, Pod, Workload, text};

impl Index<'_> {
    /// Returns the pod that would replace `pod`, with the same name. If the input has no template
    /// for it, or it is below the partition of its StatefulSet, returns a copy of `pod`.
    pub fn replacement(&self, pod: &Pod) -> Pod {
        let owner = self.observed.controller_of(pod);
        let Some(owner) = owner.filter(|owner| owner.updates(pod)) else {
            return self.copy_of(pod);
        };
        let mut new_pod = self.new_pod(owner, Some(pod));
        new_pod.meta.name.clone_from(&pod.meta.name);
        let own_claims = pod
            .claims
            .iter()
            .flatten()
            .filter(|claim| owner.creates_claim(&claim.value));
        new_pod
            .claims
            .get_or_insert_default()
            .extend(own_claims.cloned());
        if let (Some((Kind::DaemonSet, _)), Some(node)) = (pod.controller(), pod.node_name()) {
            let terms = Arc::make_mut(&mut new_pod.constraints.scheduling)
                .node_affinity
                .get_or_insert(vec![NodeSelectorTerm::default()]);
            for term in terms {
                term.expressions
                    .push(Requirement::from_label(Label::new(NODE_NAME_FIELD, node)));
            }
        } else if matches!(pod.controller(), Some((Kind::DaemonSet, _))) {
            // Only its node affinity says which node an unscheduled pod is for.
            let affinity = &mut Arc::make_mut(&mut new_pod.constraints.scheduling).node_affinity;
            affinity.clone_from(&pod.constraints.scheduling.node_affinity);
        }
        new_pod
    }

    /// Returns an unscheduled copy of a pod. DaemonSet and static pods stay on their node.
    pub fn copy_of(&self, pod: &Pod) -> Pod {
        let pinned = matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _)));
        let mut copy = pod.clone();
        if !pinned {
            copy.node = None;
        }
        self.admit(copy, None)
    }

    /// Builds a new pod from the template of `owner`. `sibling` is an existing pod of the same
    /// workload.
    pub fn new_pod(&self, owner: &Workload, sibling: Option<&Pod>) -> Pod {
        let mut pod = owner.template.clone();
        let sibling = sibling.filter(|pod| pod.constraints.from_manifest);
        let same_revision = sibling.filter(|sibling| owner.is_source_of(sibling));
        if let Some(sibling) = sibling {
            inherit_tolerations(&mut pod, sibling, same_revision.is_some());
        }
        match same_revision {
            Some(sibling) => inherit_immutable_fields(&mut pod, sibling),
            None => self.resolve_classes(&mut pod),
        }
        self.admit(pod, same_revision)
    }

    /// Sets the priority and preemption policy of a new pod from any existing pod with the same
    /// PriorityClass. If there is no such pod, `priorityClassName` is marked as unmodeled.
    /// `runtimeClassName` is always marked as unmodeled.
    fn resolve_classes(&self, pod: &mut Pod) {
        let constraints = &mut pod.constraints;
        let class = constraints.priority_class.as_deref();
        if let Some(other) = self
            .priority_classes
            .get(&class)
            .map(|pod| &pod.constraints)
        {
            constraints.priority = other.priority;
            Arc::make_mut(&mut constraints.scheduling).never_preempts =
                other.scheduling.never_preempts;
        } else if constraints.priority_class.is_some() {
            constraints.unmodeled.push("spec.priorityClassName".into());
        }
        if constraints.has_runtime_class {
            constraints.unmodeled.push("spec.runtimeClassName".into());
        }
    }

    /// Simulates admission of a new pod by applying the current LimitRange defaults. `sibling` is
    /// an existing pod from the same template. Any other containers and resources that it has
    /// beyond the template are assumed to come from an admission webhook, and are added to the new
    /// pod too.
    fn admit(&self, mut pod: Pod, sibling: Option<&Pod>) -> Pod {
        let resources = &mut pod.constraints.resources;
        let template = resources.containers.clone();
        for range in self.observed.limit_ranges.in_namespace(&pod.meta.namespace) {
            range.apply_defaults(resources);
        }

        if let Some(sibling) = sibling.map(|sibling| &sibling.constraints) {
            pod.constraints.has_limit_range_defaults = sibling.has_limit_range_defaults;
            let defaults_known =
                sibling.has_limit_range_defaults && self.observed.lists(Kind::LimitRange);
            for old in &sibling.resources.containers {
                // Resources that the template omits were set by a LimitRange, which may have
                // changed since. Do not copy them if the current LimitRanges are known.
                let inherited = match template.iter().find(|container| container.name == old.name) {
                    Some(specified) if defaults_known => {
                        old.resources.restricted_to(&specified.resources)
                    }
                    _ => old.resources.clone(),
                };
                let container = resources
                    .containers
                    .iter_mut()
                    .find(|container| container.name == old.name);
                match container {
                    None => resources.containers.push(old.clone()),
                    // After an in-place resize, the existing pod no longer shows the resources that
                    // admission gave it, so those of the new pod cannot be predicted.
                    Some(container) if sibling.edited => {
                        if container.resources.requests != old.resources.requests {
                            pod.constraints
                                .unmodeled
                                .push("spec.containers.resources".into());
                        }
                    }
                    Some(container) => {
                        container.resources.default_to(&inherited);
                        container.resources.requests.raise_to(&inherited.requests);
                        container.resources.limits.raise_to(&inherited.limits);
                    }
                }
            }
        }

        Arc::make_mut(&mut pod.constraints.scheduling).requests = resources.node_requests();
        // Remove the PVCs of generic ephemeral volumes. A new pod gets new ones, so the old ones do
        // not restrict where it runs.
        pod.claims
            .get_or_insert_default()
            .retain(|claim| !pod.ephemeral.contains(&claim.value));
        pod
    }

    /// Returns the CSI drivers that a pod's existing volumes need on its node.
    pub(crate) fn drivers_of<'a>(&'a self, pod: &'a Pod) -> impl Iterator<Item = &'a str> {
        let claims = pod
            .claim_names()
            .filter_map(|name| self.observed.claims.get(&pod.meta.namespace, name));
        let persistent = claims.filter_map(|claim| text(&self.volume_of(claim)?.driver));
        persistent.chain(pod.constraints.inline_drivers.iter().map(String::as_str))
    }
}

/// Copies the immutable fields of `old` to `new`, a pod from the same template. They cannot have
/// been edited, so any difference from the template comes from admission and will apply again.
fn inherit_immutable_fields(new: &mut Pod, old: &Pod) {
    new.selector.clone_from(&old.selector);
    let (new, old) = (&mut new.constraints, &old.constraints);
    let template = std::mem::replace(&mut new.scheduling, old.scheduling.clone());
    let scheduling = Arc::make_mut(&mut new.scheduling);
    scheduling.labels.clone_from(&template.labels);
    scheduling.tolerations.clone_from(&template.tolerations);
    new.baseline_violation = old.baseline_violation;
    new.restricted_violation = old.restricted_violation;
    new.priority = old.priority;
    new.priority_class.clone_from(&old.priority_class);
    new.resources.overhead.clone_from(&old.resources.overhead);
    new.unmodeled.extend(old.unmodeled.iter().cloned());
}

/// Copies the tolerations that admission is known to add: the built-in ones, those for extended
/// resources, and those that accompany an injected node selector or a RuntimeClass. In the last two
/// cases, they cannot be identified by their key, so all tolerations are copied if both pods have
/// the same template. Others are not copied, because they may have been added to the running pod
/// manually.
fn inherit_tolerations(new: &mut Pod, old: &Pod, same_template: bool) {
    let scheduling = &old.constraints.scheduling;
    let selector_injected = old.selector.len() > new.selector.len();
    let is_daemon = matches!(old.controller(), Some((Kind::DaemonSet, _)));
    let inherit_all = same_template && (selector_injected || new.constraints.has_runtime_class);
    let is_from_admission = |toleration: &&Toleration| {
        let key = toleration.key.as_deref().unwrap_or_default();
        inherit_all
            || scheduling.requests.get(key).is_some()
            || ((same_template || is_daemon) && key.starts_with("node.kubernetes.io/"))
    };
    let inherited = scheduling
        .tolerations
        .iter()
        .filter(is_from_admission)
        .cloned();
    Arc::make_mut(&mut new.constraints.scheduling)
        .tolerations
        .extend(inherited);
}
