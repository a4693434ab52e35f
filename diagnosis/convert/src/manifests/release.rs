//! Converts manifests into the resources of the cluster model.
//!
//! Manifests that can affect each other are checked together, as a [`group`]. A [`Release`] is one
//! version of a group, such as the version before or after an upgrade.

use super::drivers::regional_parameter;
use super::environment::{Environment, convert_class, volume_driver};
use super::group::{self, budget_selector, object_key, referenced_claims};
use super::mounts;
use crate::snapshot;
use std::sync::Arc;
use tsunagu_model::cluster::{
    AccessModes, ClaimSpec, DisruptionBudget, PodSpec, Quantity, StorageClass, VolumeSpec,
    WorkloadSpec, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{self, Observation, Size, non_empty};
use tsunagu_parser::unapplied::{Autoscaler, Controller, FieldPath, Manifest, Spec};

/// The objects of one version of a group, in the order in which Helm creates their kinds.
pub struct Release<'m> {
    /// The objects that the model can represent.
    pub objects: Vec<Object<'m>>,
    /// All manifests, in their original order.
    pub manifests: Vec<&'m Manifest>,
    /// One PVC for each generic ephemeral volume, with the manifest of its workload.
    pub ephemeral_claims: Vec<(&'m Manifest, ClaimSpec)>,
}

/// A manifest, and the resource that represents it in the model.
pub struct Object<'m> {
    /// The manifest as it was written.
    pub manifest: &'m Manifest,
    /// Its counterpart in the model.
    pub resource: Resource,
}

/// An object as the model creates it.
pub enum Resource {
    /// A Namespace.
    Namespace(Name),
    /// A StorageClass.
    Class(StorageClass),
    /// A PV.
    Volume(VolumeSpec),
    /// A PVC.
    Claim(ClaimSpec),
    /// A Deployment, ReplicaSet or StatefulSet.
    Workload(WorkloadSpec),
    /// A kind that the model has no controller for, with its pod template and number of pods.
    Pods(Controller, PodSpec, u32),
}

impl Resource {
    /// Returns the rank in the order of creation. Jobs come after the other workloads, and
    /// CronJobs last.
    fn order(&self) -> u8 {
        match self {
            Resource::Namespace(_) | Resource::Class(_) => 0,
            Resource::Volume(_) => 1,
            Resource::Claim(_) => 2,
            Resource::Workload(_) | Resource::Pods(Controller::Pod | Controller::DaemonSet, ..) => {
                3
            }
            Resource::Pods(Controller::CronJob, ..) => 5,
            Resource::Pods(..) => 4,
        }
    }

    /// Returns the pod template, if the resource runs pods.
    pub fn template(&self) -> Option<&PodSpec> {
        match self {
            Resource::Workload(workload) => Some(&workload.template),
            Resource::Pods(_, template, _) => Some(template),
            _ => None,
        }
    }
}

/// Where a PVC is defined: in its own manifest, or in a template of a workload.
#[derive(Clone, Debug)]
pub struct ClaimSource<'m> {
    /// The manifest of the PVC or of the workload.
    pub manifest: &'m Manifest,
    /// The path of the PVC's `spec`.
    pub spec: FieldPath,
}

impl<'m> Release<'m> {
    /// Converts `manifests`, and skips those that the model cannot represent.
    pub fn new(manifests: &[&'m Manifest], environment: &Environment<'_>) -> Release<'m> {
        let mut release = Release {
            objects: Vec::new(),
            manifests: manifests.to_vec(),
            ephemeral_claims: Vec::new(),
        };
        let convert = |&manifest: &&'m Manifest| {
            let resource = release.convert(manifest, environment)?;
            Some(Object { manifest, resource })
        };
        release.objects = manifests.iter().filter_map(convert).collect();
        release
            .objects
            .sort_by_key(|object| object.resource.order());
        for (manifest, _, workload) in group::workloads(manifests) {
            let templates = &workload.template.ephemeral_templates;
            for (template, (name, _)) in templates.iter().zip(group::ephemeral_templates(manifest))
            {
                let mut claim = template.clone();
                claim.meta.name = name;
                claim.meta.namespace = manifest.namespace().into();
                release
                    .ephemeral_claims
                    .extend(claim_spec(&claim).map(|spec| (manifest, spec)));
            }
        }
        release
    }

    fn convert(&self, manifest: &Manifest, environment: &Environment<'_>) -> Option<Resource> {
        match &manifest.spec {
            Spec::Namespace => snapshot::name(manifest.name()).map(Resource::Namespace),
            Spec::Class(class) => {
                let mut class = convert_class(class)?;
                if let Some((_, driver)) = regional_parameter(manifest) {
                    class.driver = Name::new_unchecked(driver);
                }
                Some(Resource::Class(class))
            }
            Spec::Volume(volume) => {
                let driver = snapshot::driver_name(volume_driver(volume))?;
                let mut spec = snapshot::volume(volume, driver)?.spec;
                // The API server defaults the reclaim policy of a manually created PV to Retain.
                if volume.reclaim.is_none() {
                    spec.reclaim_policy = ReclaimPolicy::Retain;
                }
                Some(Resource::Volume(spec))
            }
            Spec::Claim(claim) => claim_spec(claim).map(Resource::Claim),
            Spec::Workload(controller, workload) => {
                let mut template = environment.index.template_spec(&workload.template, &[])?;
                template.name = snapshot::name(manifest.name())?;
                template.claims = referenced_claims(workload)
                    .filter_map(snapshot::name)
                    .collect();
                // The model reports the first PVC that blocks a pod, which should be one that a
                // container uses.
                template
                    .claims
                    .sort_by_cached_key(|claim| mounts::is_unused(manifest, claim.as_str()));
                // Ignore preferred node affinity, because it does not rule out any node.
                Arc::make_mut(&mut template.scheduling)
                    .preferred_nodes
                    .clear();
                if controller.is_scalable() {
                    self.workload_spec(manifest, workload, template)
                        .map(Resource::Workload)
                } else {
                    Some(Resource::Pods(*controller, template, workload.replicas))
                }
            }
            _ => None,
        }
    }

    fn workload_spec(
        &self,
        manifest: &Manifest,
        workload: &observed::Workload,
        mut template: PodSpec,
    ) -> Option<WorkloadSpec> {
        // In the model, workloads of different kinds cannot share a name, so prefix the name with
        // the kind if they do. A StatefulSet with `volumeClaimTemplates` keeps its name, because
        // the names of its PVCs are derived from it.
        let shares_name = |other: &&Manifest| {
            matches!(other.spec, Spec::Workload(controller, _) if controller.is_scalable())
                && (other.namespace(), other.name()) == (manifest.namespace(), manifest.name())
                && other.kind() != manifest.kind()
        };
        if workload.claim_templates.is_empty() && self.manifests.iter().any(shares_name) {
            template.name = snapshot::name(&manifest.object().replace('/', "."))?;
        }
        let replicas = match self.autoscaler(manifest) {
            // An autoscaler leaves a workload with no replicas alone.
            Some((_, autoscaler)) if workload.replicas > 0 => workload
                .replicas
                .min(autoscaler.max_replicas)
                .max(autoscaler.min_replicas),
            _ => workload.replicas,
        };
        // Both fields of `persistentVolumeClaimRetentionPolicy` default to Retain.
        let retention = |policy: &Option<_>| match policy {
            Some(_) => snapshot::policy(policy.value()),
            None => ReclaimPolicy::Retain,
        };
        Some(WorkloadSpec {
            kind: workload.strategy?,
            replicas,
            template,
            claim_templates: workload
                .claim_templates
                .iter()
                .filter_map(claim_spec)
                .collect(),
            when_scaled: retention(&workload.when_scaled),
            when_deleted: retention(&workload.when_deleted),
            stateful_set_policy: workload.stateful,
        })
    }

    /// Returns the number of pods that are created at install, counting a DaemonSet as one.
    pub fn pod_count(&self) -> usize {
        let count = |object: &Object<'_>| match &object.resource {
            Resource::Workload(workload) => workload.replicas as usize,
            Resource::Pods(_, _, count) => *count as usize,
            _ => 0,
        };
        self.objects
            .iter()
            .map(count)
            .fold(0, usize::saturating_add)
    }

    /// Returns the HorizontalPodAutoscaler of a workload.
    pub fn autoscaler(&self, workload: &Manifest) -> Option<(&'m Manifest, &'m Autoscaler)> {
        self.manifests.iter().find_map(|&manifest| {
            let Spec::Autoscaler(autoscaler) = &manifest.spec else {
                return None;
            };
            let target = (
                &*autoscaler.target_kind,
                manifest.namespace(),
                &*autoscaler.target_name,
            );
            (target == object_key(workload)).then_some((manifest, autoscaler))
        })
    }

    /// Returns this release's version of an object.
    pub fn find(&self, manifest: &Manifest) -> Option<&Object<'m>> {
        let key = object_key(manifest);
        self.objects
            .iter()
            .find(|object| object_key(object.manifest) == key)
    }

    /// Returns the cluster-scoped object with this kind and name.
    pub fn cluster_object(&self, kind: &str, name: &str) -> Option<&'m Manifest> {
        let mut manifests = self.manifests.iter().copied();
        manifests.find(|manifest| object_key(manifest) == (kind, "", name))
    }

    /// Returns where a PVC is defined, or `None` if it is outside the input.
    pub fn claim_source(&self, namespace: &str, name: &str) -> Option<ClaimSource<'m>> {
        let manifests = || {
            self.manifests
                .iter()
                .copied()
                .filter(|manifest| manifest.namespace() == namespace)
        };
        let is_claim = |manifest: &&Manifest| {
            matches!(manifest.spec, Spec::Claim(_)) && manifest.name() == name
        };
        if let Some(manifest) = manifests().find(is_claim) {
            let spec = "spec".into();
            return Some(ClaimSource { manifest, spec });
        }
        // The PVCs of a StatefulSet are named `<template>-<statefulset>-<ordinal>`.
        let from_stateful_set = |manifest: &Manifest| {
            let (prefix, _ordinal) = name.rsplit_once('-')?;
            let template = prefix.strip_suffix(manifest.name())?.strip_suffix('-')?;
            let mut templates = manifest.items("spec.volumeClaimTemplates".into());
            templates.find(|path| manifest.text(&path.join("metadata.name")) == Some(template))
        };
        manifests().find_map(|manifest| {
            let ephemeral = group::ephemeral_templates(manifest).find(|(other, _)| other == name);
            let template = ephemeral
                .map(|(_, path)| path)
                .or_else(|| from_stateful_set(manifest))?;
            let spec = template.join("spec");
            Some(ClaimSource { manifest, spec })
        })
    }

    /// Returns the workloads that mount a PVC.
    pub fn consumers(&self, namespace: &str, claim: &str) -> Vec<&'m Manifest> {
        group::workloads(&self.manifests)
            .filter(|(manifest, _, workload)| {
                manifest.namespace() == namespace && workload.template.mounts(claim)
            })
            .map(|(manifest, ..)| manifest)
            .collect()
    }

    /// Returns the PodDisruptionBudgets, with the status that they have for the replica counts in
    /// `world`.
    pub fn budgets(&self, world: &World) -> Vec<(&'m Manifest, DisruptionBudget)> {
        let convert = |&manifest: &&'m Manifest| {
            let Spec::Budget(budget) = &manifest.spec else {
                return None;
            };
            let pods = budget_selector(manifest, budget.selector.as_deref());
            let covers =
                |pod: &PodSpec| pods.matches(pod.namespace.as_str(), &pod.scheduling.labels);
            let covers_daemon_set = self.objects.iter().any(|object| match &object.resource {
                Resource::Pods(Controller::DaemonSet, pod, _) => covers(pod),
                _ => false,
            });
            let covered = world
                .workloads()
                .filter(|(_, workload)| !workload.removed && covers(&workload.template));
            let expected: u32 = covered.map(|(_, workload)| workload.spec.replicas).sum();
            // A DaemonSet has no scale subresource, so the expected number of pods is unknown.
            let expected = (!covers_daemon_set).then_some(expected);
            let converted = DisruptionBudget {
                name: snapshot::name(manifest.name())?,
                desired_healthy: budget.desired_healthy(expected),
                pods,
                background_healthy: 0,
                always_evicts_unhealthy: budget.always_evicts_unhealthy,
            };
            Some((manifest, converted))
        };
        self.manifests.iter().filter_map(convert).collect()
    }
}

/// Converts a PVC as it is written. A missing size or access mode gets no default, so that the
/// model rejects the PVC as the API server would.
fn claim_spec(claim: &observed::Claim) -> Option<ClaimSpec> {
    let mut spec = snapshot::claim(claim, None)?.spec;
    spec.volume_name = non_empty(&claim.volume).and_then(snapshot::name);
    let size = claim.request.value().and_then(Size::quantity);
    spec.size = size.cloned().unwrap_or(Quantity::from_bytes(0));
    if claim.modes.value().is_none_or(|modes| modes.is_empty()) {
        spec.access_modes = AccessModes::default();
    }
    Some(spec)
}
