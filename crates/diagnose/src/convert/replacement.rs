//! Builds the pod that a controller would create now.
//!
//! It comes from the controller's template, which may have changed since the running pod was
//! created. The running pod is the only evidence of what admission adds: priority, sidecars, a
//! RuntimeClass's selector.

use super::Index;
use std::sync::Arc;
use tsunagu_kubectl::observed::{Kind, Pod, Workload, text};
use tsunagu_model::cluster::{Label, NODE_NAME_FIELD, NodeSelectorTerm, Requirement, Toleration};

impl Index<'_> {
    /// Returns the replacement of a pod, under the same name. Without a template it is a copy of
    /// the pod.
    pub(crate) fn replacement(&self, pod: &Pod) -> Pod {
        let partitioned = |owner: &&Workload| {
            super::ordinal(pod).is_some_and(|ordinal| ordinal < owner.stateful.partition)
        };
        let Some(owner) = self
            .observed
            .controller_of(pod)
            .filter(|owner| !partitioned(owner))
        else {
            return self.copy_of(pod);
        };
        let mut new = self.new_pod(owner, Some(pod));
        new.meta.name.clone_from(&pod.meta.name);
        let own = pod
            .claims
            .iter()
            .flatten()
            .filter(|claim| owner.creates_claim(&claim.value));
        new.claims.get_or_insert_default().extend(own.cloned());
        if let (Some((Kind::DaemonSet, _)), Some(node)) = (pod.controller(), pod.node_name()) {
            let terms = Arc::make_mut(&mut new.constraints.scheduling)
                .node_affinity
                .get_or_insert(vec![NodeSelectorTerm::default()]);
            terms.iter_mut().for_each(|term| {
                term.expressions
                    .push(Requirement::from_label(Label::new(NODE_NAME_FIELD, node)))
            });
        }
        new
    }

    /// Returns an unscheduled copy of a pod. DaemonSet and static pods stay on their node.
    pub(crate) fn copy_of(&self, pod: &Pod) -> Pod {
        let pinned = matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _)));
        self.admit(
            Pod {
                node: pod.node.clone().filter(|_| pinned),
                ..pod.clone()
            },
            None,
        )
    }

    /// Builds a new pod from the template of `owner`. `sibling` is an existing pod of the same
    /// workload.
    pub(crate) fn new_pod(&self, owner: &Workload, sibling: Option<&Pod>) -> Pod {
        let mut new = owner.template.clone();
        let sibling = sibling.filter(|pod| pod.constraints.from_manifest);
        let twin = sibling.filter(|pod| owner.is_source_of(pod));
        if let Some(sibling) = sibling {
            inherit_tolerations(&mut new, sibling, twin.is_some());
        }
        match twin {
            Some(twin) => inherit_immutable_fields(&mut new, twin),
            None => self.resolve_classes(&mut new),
        }
        self.admit(new, twin)
    }

    /// Copies the effect of a PriorityClass from any pod that uses it. The effect of a RuntimeClass
    /// is unknown.
    fn resolve_classes(&self, new: &mut Pod) {
        let new = &mut new.constraints;
        let mut existing = self.observed.pods.iter().map(|pod| &pod.constraints);
        match existing.find(|other| other.priority_class == new.priority_class) {
            Some(other) => {
                new.priority = other.priority;
                Arc::make_mut(&mut new.scheduling).never_preempts = other.scheduling.never_preempts;
            }
            None => new.unmodeled.extend(
                new.priority_class
                    .as_ref()
                    .map(|_| "spec.priorityClassName".into()),
            ),
        }
        new.unmodeled.extend(
            new.has_runtime_class
                .then(|| "spec.runtimeClassName".into()),
        );
    }

    /// Applies the current LimitRange defaults. Whatever else `twin` has beyond its template is
    /// taken to come from an admission webhook, which will add it again.
    fn admit(&self, mut new: Pod, twin: Option<&Pod>) -> Pod {
        let resources = &mut new.constraints.resources;
        let template = resources.containers.clone();
        self.observed
            .limit_ranges
            .in_namespace(&new.meta.namespace)
            .for_each(|range| range.apply_defaults(resources));
        if let Some(twin) = twin.map(|twin| &twin.constraints) {
            let ranges_known = self.observed.lists(Kind::LimitRange);
            new.constraints.has_limit_range_defaults = twin.has_limit_range_defaults;
            for old in &twin.resources.containers {
                // What the template omits came from a LimitRange, which may have changed since.
                let specified = template.iter().find(|container| container.name == old.name);
                let inherited =
                    match specified.filter(|_| twin.has_limit_range_defaults && ranges_known) {
                        Some(specified) => old.resources.restricted_to(&specified.resources),
                        None => old.resources.clone(),
                    };
                match resources
                    .containers
                    .iter_mut()
                    .find(|container| container.name == old.name)
                {
                    None => resources.containers.push(old.clone()),
                    // After an in-place resize, what admission had set is no longer visible.
                    Some(container) if twin.edited => {
                        let resized = container.resources.requests != old.resources.requests;
                        new.constraints
                            .unmodeled
                            .extend(resized.then(|| "spec.containers.resources".into()));
                    }
                    Some(container) => {
                        container.resources.default_to(&inherited);
                        container.resources.requests.raise_to(&inherited.requests);
                        container.resources.limits.raise_to(&inherited.limits);
                    }
                }
            }
        }
        Arc::make_mut(&mut new.constraints.scheduling).requests = resources.node_requests();
        // Each pod gets its own ephemeral volumes, wherever it runs.
        new.claims
            .get_or_insert_default()
            .retain(|claim| !new.ephemeral.contains(&claim.value));
        new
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

/// Copies the fields that cannot be edited on a pod, because any difference from the template was
/// made by admission.
fn inherit_immutable_fields(new: &mut Pod, twin: &Pod) {
    new.selector.clone_from(&twin.selector);
    let (new, old) = (&mut new.constraints, &twin.constraints);
    let template = std::mem::replace(&mut new.scheduling, old.scheduling.clone());
    let scheduling = Arc::make_mut(&mut new.scheduling);
    scheduling.labels.clone_from(&template.labels);
    scheduling.tolerations.clone_from(&template.tolerations);
    new.priority = old.priority;
    new.priority_class.clone_from(&old.priority_class);
    new.resources.overhead.clone_from(&old.resources.overhead);
    new.unmodeled.extend(old.unmodeled.iter().cloned());
}

/// Copies the tolerations that admission is known to add: the built-in ones, those for extended
/// resources, and those that came with an injected selector. Others may have been added to the
/// running pod manually.
fn inherit_tolerations(new: &mut Pod, old: &Pod, same_template: bool) {
    let (requests, injected) = (
        &old.constraints.scheduling.requests,
        old.selector.len() > new.selector.len(),
    );
    let daemon = matches!(old.controller(), Some((Kind::DaemonSet, _)));
    let all = same_template && (injected || new.constraints.has_runtime_class);
    let automatic = |toleration: &&Toleration| {
        let key = toleration.key.as_deref().unwrap_or_default();
        all || requests.get(key).is_some()
            || (same_template || daemon) && key.starts_with("node.kubernetes.io/")
    };
    let inherited = old
        .constraints
        .scheduling
        .tolerations
        .iter()
        .filter(automatic)
        .cloned();
    Arc::make_mut(&mut new.constraints.scheduling)
        .tolerations
        .extend(inherited);
}
