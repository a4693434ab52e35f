//! Resolves a [`Target`] to the objects that its diagnosis has to cover.

use crate::evidence::{Evidence, Subject, workload_of};
use crate::selection::{ResourceType, Target};
use tsunagu_parser::observed::{
    FormatObject, Kind, Meta, Node, Observation, ObservedState, Owner, Pod, Volume, Workload,
};

/// What a target refers to.
pub(super) enum Scope<'s> {
    /// Pods, PVCs or PVs that were selected by name. Each gets a diagnostic, even if it is healthy.
    Named(Vec<Subject<'s>>),
    /// Objects that are summarized in one diagnostic if none of them has a problem.
    Group(Group<'s>),
}

/// The objects that a workload, a node, a resource type or a label selector selects.
#[derive(Default)]
pub(super) struct Group<'s> {
    /// The display name of the target, such as `deployment/web`.
    pub(super) name: String,
    pub(super) subjects: Vec<Subject<'s>>,
    /// The controllers, which may fail to create their pods.
    pub(super) workloads: Vec<(Kind, &'s Workload)>,
    pub(super) nodes: Vec<&'s Node>,
    pub(super) gap: Option<Gap>,
}

/// Why a group may be missing some of the objects that its target selects.
#[derive(Clone, Copy)]
pub(super) enum Gap {
    /// The input does not show the labels of some pods.
    Labels,
    /// A pod refers to a selected node, but the Node object is not in the input.
    Node,
    /// The target is a node, but only its pods in one namespace are selected.
    OtherNamespaces,
}

impl<'s> Group<'s> {
    pub(super) fn pods(&self) -> impl Iterator<Item = &'s Pod> {
        self.subjects.iter().filter_map(|subject| match subject {
            Subject::Pod(pod) => Some(*pod),
            Subject::Claim(_) | Subject::Volume(_) => None,
        })
    }
}

impl<'s> Scope<'s> {
    /// Resolves a target in `namespace`, or in all namespaces if that is empty. Returns an empty
    /// list if nothing matches.
    pub(super) fn resolve(
        evidence: &Evidence<'s>,
        namespace: &str,
        target: &Target,
    ) -> Vec<Scope<'s>> {
        let finder = Finder {
            observed: evidence.observed,
            namespace,
        };
        let mut group = match target {
            Target::Name(name) => {
                let of_type = |resource| {
                    Scope::resolve(evidence, namespace, &Target::Object(resource, name.clone()))
                };
                return ResourceType::ALL.into_iter().flat_map(of_type).collect();
            }
            Target::Object(resource, name) => {
                let group = finder.of_type(*resource, |other| other == name);
                if matches!(resource.kind(), Kind::Pod | Kind::Pvc | Kind::Pv) {
                    let exists = !group.subjects.is_empty();
                    return Vec::from_iter(exists.then_some(Scope::Named(group.subjects)));
                }
                group
            }
            Target::Type(ResourceType::Kind(Kind::Pod)) => Group {
                subjects: finder.pods(|_| true),
                // Include the workloads, so that pods that could not be created are reported.
                workloads: finder.workloads(|_, _| true),
                ..Group::default()
            },
            Target::Type(resource) => finder.of_type(*resource, |_| true),
            Target::Labels(selector) => {
                let matches = |pod: &Pod| {
                    let labels = &pod.constraints.scheduling.labels;
                    let mut requirements = selector.requirements.iter();
                    pod.constraints.from_manifest
                        && requirements.all(|requirement| requirement.matches(labels))
                };
                // The labels of a pod are known only if its manifest is in the input.
                let pods_with_unknown_labels =
                    finder.pods(|pod| pod.status.is_some() && !pod.constraints.from_manifest);
                Group {
                    subjects: finder.pods(matches),
                    workloads: finder.workloads(|_, workload| matches(&workload.template)),
                    gap: (!pods_with_unknown_labels.is_empty()).then_some(Gap::Labels),
                    ..Group::default()
                }
            }
            Target::All => Group {
                subjects: [
                    finder.pods(|_| true),
                    finder.claims(|_| true),
                    finder.volumes(),
                ]
                .concat(),
                workloads: finder.workloads(|_, _| true),
                ..Group::default()
            },
        };
        group.name = target.to_string();
        let is_empty =
            group.subjects.is_empty() && group.workloads.is_empty() && group.nodes.is_empty();
        Vec::from_iter((!is_empty).then_some(Scope::Group(group)))
    }
}

/// Looks up the objects of one namespace, or of all if `namespace` is empty.
struct Finder<'s, 'n> {
    observed: &'s ObservedState,
    namespace: &'n str,
}

impl<'s> Finder<'s, '_> {
    /// Returns the objects of a type whose name passes `is_named`, with everything they control.
    fn of_type(&self, resource: ResourceType, is_named: impl Fn(&str) -> bool) -> Group<'s> {
        let mut group = Group::default();
        match resource.kind() {
            Kind::Pod => group.subjects = self.pods(|pod| is_named(&pod.meta.name)),
            Kind::Pvc => group.subjects = self.claims(|meta| is_named(&meta.name)),
            Kind::Pv => {
                let volumes = self.observed.volumes.iter();
                let named = volumes.filter(|volume| is_named(&volume.meta.name));
                group.subjects.extend(named.map(Subject::Volume));
            }
            Kind::Node => {
                let nodes = self.observed.nodes.iter();
                group.nodes = nodes.filter(|node| is_named(&node.meta.name)).collect();
                group.subjects = self.pods(|pod| pod.node_name().is_some_and(&is_named));
                let lacks_node = group
                    .pods()
                    .filter_map(Pod::node_name)
                    .any(|name| self.observed.nodes.get("", name).is_none());
                group.gap = if lacks_node {
                    Some(Gap::Node)
                } else {
                    (!self.namespace.is_empty()).then_some(Gap::OtherNamespaces)
                };
            }
            _ => {
                let is_target = |owner: &Owner| resource.is_type_of(owner) && is_named(&owner.name);
                // A Deployment controls ReplicaSets, and a CronJob controls Jobs.
                let is_child = |workload: &Workload| workload.owner.value().is_some_and(is_target);
                group.workloads = self.workloads(|kind, workload| {
                    (kind == resource.kind() && is_named(&workload.meta.name)) || is_child(workload)
                });
                group.subjects = self.pods(|pod| {
                    let owner = pod.owner.value().and_then(Option::as_ref);
                    owner.is_some_and(is_target)
                        || match self.observed.controller_of(pod) {
                            Some(controller) => is_child(controller),
                            None => self.inferred_workload(pod).as_ref().is_some_and(is_target),
                        }
                });
                // A PVC may be stuck, or its data stranded, while no pod uses it.
                let is_used = |namespace: &str, claim: &str| {
                    group.workloads.iter().any(|(_, set)| {
                        set.meta.may_be_in(namespace)
                            && (set.creates_claim(claim) || set.template.mounts(claim))
                    })
                };
                let mut claims = self.claims(|claim| is_used(&claim.namespace, &claim.name));
                claims.retain(
                    |claim| matches!(claim, Subject::Claim(claim) if claim.status.is_some()),
                );
                let released = self.observed.volumes.iter().filter(|volume| {
                    let claim = volume.claim_ref().filter(|_| volume.is_released());
                    claim.is_some_and(|(namespace, name)| {
                        is_used(namespace, name)
                            && self.observed.claims.get(namespace, name).is_none()
                    })
                });
                let storage = [claims, released.map(Subject::Volume).collect()].concat();
                group.subjects.extend(storage);
            }
        }
        group
    }

    /// Infers the Deployment or StatefulSet of a pod from names, for input without manifests.
    fn inferred_workload(&self, pod: &Pod) -> Option<Owner> {
        let object = Kind::Pod.format_object(&pod.meta.name);
        let (kind, name) = workload_of(self.observed, &pod.meta.namespace, &object)?;
        Some(Owner::new(kind, &name))
    }

    fn pods(&self, is_selected: impl Fn(&Pod) -> bool) -> Vec<Subject<'s>> {
        let pods = self.observed.pods.iter();
        pods.filter(|pod| pod.meta.may_be_in(self.namespace) && is_selected(pod))
            .map(Subject::Pod)
            .collect()
    }

    /// Returns the PVs whose `claimRef` is in the namespace, or all PVs if `namespace` is empty.
    fn volumes(&self) -> Vec<Subject<'s>> {
        let is_selected = |volume: &&Volume| {
            self.namespace.is_empty()
                || volume
                    .claim_ref()
                    .is_some_and(|(namespace, _)| namespace == self.namespace)
        };
        self.observed
            .volumes
            .iter()
            .filter(is_selected)
            .map(Subject::Volume)
            .collect()
    }

    fn claims(&self, is_selected: impl Fn(&Meta) -> bool) -> Vec<Subject<'s>> {
        let claims = self.observed.claims.iter();
        claims
            .filter(|claim| claim.meta.may_be_in(self.namespace) && is_selected(&claim.meta))
            .map(Subject::Claim)
            .collect()
    }

    fn workloads(
        &self,
        is_selected: impl Fn(Kind, &Workload) -> bool,
    ) -> Vec<(Kind, &'s Workload)> {
        self.observed
            .all_workloads()
            .filter(|(kind, workload)| {
                workload.meta.may_be_in(self.namespace) && is_selected(*kind, workload)
            })
            .collect()
    }
}
