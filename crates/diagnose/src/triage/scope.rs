//! Resolves a [`Target`] to the objects that its diagnosis has to cover.

use crate::evidence::{Evidence, Subject, workload_of};
use crate::selection::{ResourceType, Target};
use tsunagu_kubectl::observed::{Kind, Meta, Node, ObservedState, Pod, Volume, Workload};

/// What a target refers to.
pub(super) enum Scope<'s> {
    /// Pods, PVCs or PVs that were asked for by name. Each gets an answer, even if it is healthy.
    Named(Vec<Subject<'s>>),
    /// Objects that get one answer together if none of them has a problem.
    Group(Group<'s>),
}

/// The objects behind a workload, a node, a type or a label selector.
#[derive(Default)]
pub(super) struct Group<'s> {
    /// The target as diagnostics name it, such as `deployment/web`.
    pub(super) name: String,
    pub(super) subjects: Vec<Subject<'s>>,
    /// The controllers, which may fail to create their pods.
    pub(super) workloads: Vec<(Kind, &'s Workload)>,
    pub(super) nodes: Vec<&'s Node>,
    /// Whether the input has pods that may belong to the group, but does not show their labels.
    pub(super) may_lack_pods: bool,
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
    /// Returns nothing if the input has no such object. An empty `namespace` stands for all.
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
                // The other types match the name of any custom controller.
                let types = ResourceType::ALL.into_iter();
                let types = types.filter(|resource| resource.kind() != Kind::Other);
                return types.flat_map(of_type).collect();
            }
            Target::Object(resource, name) => {
                let group = finder.of_type(*resource, |other| other == name);
                if matches!(resource.kind(), Kind::Pod | Kind::Pvc | Kind::Pv) {
                    let exists = !group.subjects.is_empty();
                    return Vec::from_iter(exists.then_some(Scope::Named(group.subjects)));
                }
                group
            }
            Target::Type(resource) => finder.of_type(*resource, |_| true),
            Target::Labels(selector) => {
                let matches = |pod: &Pod| {
                    let labels = &pod.constraints.scheduling.labels;
                    let mut requirements = selector.requirements.iter();
                    pod.constraints.from_manifest
                        && requirements.all(|requirement| requirement.matches(labels))
                };
                Group {
                    subjects: finder.pods(matches),
                    workloads: finder.workloads(|_, workload| matches(&workload.template)),
                    may_lack_pods: !finder
                        .pods(|pod| pod.status.is_some() && !pod.constraints.from_manifest)
                        .is_empty(),
                    ..Group::default()
                }
            }
            Target::All => Group {
                subjects: [
                    finder.pods(|_| true),
                    finder.claims(|_| true),
                    finder.claimed_volumes(),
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
            }
            kind => {
                let is_target = |other: Kind, name: &str| other == kind && is_named(name);
                // A Deployment controls ReplicaSets, and a CronJob controls Jobs.
                let child_kind = match resource {
                    ResourceType::Kind(Kind::Deployment) => Some(Kind::ReplicaSet),
                    ResourceType::CronJob => Some(Kind::Job),
                    _ => None,
                };
                let is_child = |other: Kind, workload: &Workload| {
                    let owner = workload.owner.as_ref().map(|owner| &owner.value);
                    child_kind == Some(other)
                        && owner.is_some_and(|owner| is_target(owner.kind, &owner.name))
                };
                group.workloads = self.workloads(|other, workload| {
                    is_target(other, &workload.meta.name) || is_child(other, workload)
                });
                group.subjects =
                    self.pods(
                        |pod| match (pod.controller(), self.observed.controller_of(pod)) {
                            (Some((other, _)), Some(parent)) if child_kind.is_some() => {
                                is_child(other, parent)
                            }
                            (Some((other, name)), _) if child_kind.is_none() => {
                                is_target(other, name)
                            }
                            _ => self
                                .inferred_workload(pod)
                                .is_some_and(|(other, name)| is_target(other, &name)),
                        },
                    );
            }
        }
        group
    }

    /// Infers the Deployment or StatefulSet of a pod from names, for input without manifests.
    fn inferred_workload(&self, pod: &Pod) -> Option<(Kind, String)> {
        let object = Kind::Pod.format_object(&pod.meta.name);
        workload_of(self.observed, &pod.meta.namespace, &object)
    }

    fn pods(&self, is_selected: impl Fn(&Pod) -> bool) -> Vec<Subject<'s>> {
        let pods = self.observed.pods.iter();
        pods.filter(|pod| pod.meta.may_be_in(self.namespace) && is_selected(pod))
            .map(Subject::Pod)
            .collect()
    }

    fn claimed_volumes(&self) -> Vec<Subject<'s>> {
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
