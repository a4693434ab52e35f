//! Applies a release to a simulated cluster, as Helm does.
//!
//! The model has no Job, CronJob or DaemonSet controller, so their pods are created here. A Job's
//! pod finishes as soon as it runs.

use crate::problem::{Problem, Pvc};
use crate::{helm, immutable};
use std::sync::Arc;
use tsunagu_convert::manifests::group::object_key;
use tsunagu_convert::manifests::release::{Object, Release, Resource};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimId, ClaimSpec, ClassId, Command, Label, NODE_NAME_FIELD, NodeSelectorTerm, Placement,
    PodId, PodSpec, Requirement, Rule, StorageClass, Toleration, WorkloadId, WorkloadSpec, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_parser::unapplied::{Controller, Manifest, Spec};

/// How long the controllers run after a change. A pod that is not Ready by then counts as stuck.
pub(crate) const SETTLE_TIME: Millis = Millis::hours(3);

/// One simulation of a release.
#[derive(Clone)]
pub(crate) struct Run<'m> {
    pub(crate) world: World,
    placement: Placement,
    /// The manifest of each workload in the model.
    pub(crate) workloads: Vec<(WorkloadId, &'m Manifest)>,
    /// The manifest of each pod that has no workload in the model.
    pods: Vec<(PodId, &'m Manifest)>,
    /// The Job and hook pods that have not completed yet. Each completes as soon as it is Ready.
    jobs: Vec<PodId>,
    /// The workloads that did not start at install, which the later steps leave out.
    failed: Vec<&'m Manifest>,
    /// The changes that the API server rejected.
    pub(crate) rejections: Vec<(&'m Manifest, Problem<'m>)>,
}

impl<'m> Run<'m> {
    pub(crate) fn new(mut world: World, placement: Placement) -> Run<'m> {
        world.set_placement(placement);
        Run {
            world,
            placement,
            workloads: Vec::new(),
            pods: Vec::new(),
            jobs: Vec::new(),
            failed: Vec::new(),
            rejections: Vec::new(),
        }
    }

    /// Returns the manifest that a pod comes from.
    pub(crate) fn owner(&self, id: PodId) -> Option<&'m Manifest> {
        match self.world.pod(id)?.owner {
            Some(owner) => self
                .workloads
                .iter()
                .find_map(|&(workload, manifest)| (workload == owner.workload).then_some(manifest)),
            None => self
                .pods
                .iter()
                .find_map(|&(pod, manifest)| (pod == id).then_some(manifest)),
        }
    }

    /// Sets aside what failed so far, so that the later steps can check the rest.
    pub(crate) fn ignore_failures(&mut self) {
        let stuck = self.stuck_pods().filter_map(|(id, _)| self.owner(id));
        self.failed = stuck.collect();
        self.rejections.clear();
    }

    pub(crate) fn has_failed(&self, workload: &Manifest) -> bool {
        self.failed
            .iter()
            .any(|other| std::ptr::eq(*other, workload))
    }

    pub(crate) fn has_failed_owner(&self, pod: PodId) -> bool {
        self.owner(pod).is_some_and(|owner| self.has_failed(owner))
    }

    /// Returns the ID that the model gave a Deployment, ReplicaSet or StatefulSet.
    pub(crate) fn workload_id(&self, manifest: &Manifest) -> Option<WorkloadId> {
        let mut workloads = self.workloads.iter();
        let (id, _) = workloads.find(|(_, other)| object_key(other) == object_key(manifest))?;
        Some(*id)
    }

    /// Returns the node of a workload's first pod.
    pub(crate) fn node_of(&self, id: WorkloadId) -> Option<NodeId> {
        let pod = self.world.workload(id)?.pods.first()?;
        self.world.pod(*pod)?.node_id()
    }

    /// Returns the node of each pod and the topology of each PVC, in an order that does not depend
    /// on which was created first.
    pub(crate) fn layout(&self) -> Vec<(Name, Vec<String>)> {
        let pods = self
            .world
            .pods()
            .filter(|(_, pod)| pod.is_active())
            .filter_map(|(_, pod)| {
                let node = self.world.node(pod.node_id()?)?;
                Some((pod.spec.name.clone(), vec![node.spec.name.to_string()]))
            });
        let claims = self.world.claims().map(|(_, claim)| {
            (
                claim.spec.name.clone(),
                Pvc::new(&self.world, claim).topology,
            )
        });
        let mut layout: Vec<_> = pods.chain(claims).collect();
        layout.sort();
        layout
    }

    /// Applies a command and ignores any error. Use this only if a rejection does not affect the
    /// report, such as when a PV already exists.
    pub(crate) fn execute(&mut self, command: &Command) {
        let _ = self.world.apply(command);
    }

    /// Runs the controllers and the Jobs until nothing changes any more.
    pub(crate) fn settle(&mut self) {
        loop {
            self.execute(&Command::Settle(SETTLE_TIME));
            let is_running = |id: &mut PodId| self.world.pod(*id).is_some_and(|pod| pod.ready);
            let running: Vec<PodId> = self.jobs.extract_if(.., is_running).collect();
            if running.is_empty() {
                return;
            }
            for pod in running {
                self.execute(&Command::FinishPod {
                    pod,
                    succeeded: true,
                });
                self.execute(&Command::DeletePod(pod));
            }
        }
    }

    /// Installs a release, and runs each of its CronJobs once. The workload at index
    /// `first_workload` starts first.
    pub(crate) fn install(&mut self, release: &Release<'m>, first_workload: usize) {
        let [before, after] = helm::INSTALL_HOOKS;
        if !self.run_hooks(release, before) {
            return;
        }
        let regular = release
            .objects
            .iter()
            .filter(|object| !helm::is_hook(object.manifest));
        let (mut workloads, mut storage): (Vec<_>, Vec<_>) =
            regular.partition(|object| object.resource.template().is_some());
        // A PVC without a `volumeName` can take the PV that a later one names, so try both orders.
        let is_named_first = matches!(self.placement, Placement::Packed(_));
        storage.sort_by_key(|object| match &object.resource {
            Resource::Claim(claim) => Some(claim.volume_name.is_some() != is_named_first),
            _ => None,
        });
        for object in storage {
            self.apply(object, None);
        }

        // Move the workload at `first_workload` to the front.
        if let Some(until_first) = workloads.get_mut(..=first_workload) {
            until_first.rotate_right(1);
        }
        // Simulated pods that are created at the same moment all go to the node that is selected
        // for their new volume, which hides a Multi-Attach error. In a real cluster, that depends
        // on timing. So start the workloads one at a time, and the first replica before the others.
        for object in workloads {
            match &object.resource {
                Resource::Workload(spec)
                    if spec.replicas > 1 && !spec.template.claims.is_empty() =>
                {
                    let first_pod = WorkloadSpec {
                        replicas: 1,
                        ..spec.clone()
                    };
                    if let Some(id) = self.create_workload(object.manifest, first_pod) {
                        self.settle();
                        self.execute(&Command::Scale(id, spec.replicas));
                    }
                }
                _ => self.apply(object, None),
            }
            self.settle();
        }
        if self.run_hooks(release, after) {
            self.bind_unused_claims(release);
        }
    }

    /// Upgrades the installed release `previous` to `release`.
    pub(crate) fn upgrade(&mut self, previous: &Release<'m>, release: &Release<'m>) {
        let [before, after] = helm::UPGRADE_HOOKS;
        if !self.run_hooks(release, before) {
            return;
        }
        let is_regular = |object: &&Object<'m>| !helm::is_hook(object.manifest);
        for object in release.objects.iter().filter(is_regular) {
            self.apply(object, previous.find(object.manifest).filter(is_regular));
        }
        for object in previous.objects.iter().filter(is_regular) {
            let is_removed = release.find(object.manifest).filter(is_regular).is_none();
            if is_removed && !helm::is_kept(object.manifest) {
                self.delete(object);
            }
        }
        self.settle();
        // Restore the replica counts that `update_workload` lowered, as an autoscaler does on its
        // next sync.
        for object in &release.objects {
            if let (Resource::Workload(spec), Some(id)) =
                (&object.resource, self.workload_id(object.manifest))
            {
                self.execute(&Command::Scale(id, spec.replicas));
            }
        }
        self.settle();
        self.run_hooks(release, after);
    }

    /// Runs the hooks of an event, one after another. Returns `false` if one never finishes.
    fn run_hooks(&mut self, release: &Release<'m>, event: &str) -> bool {
        let mut hooks: Vec<_> = release
            .objects
            .iter()
            .filter(|object| helm::runs_at(object.manifest, &[event]))
            .collect();
        hooks.sort_by_key(|object| helm::hook_order(object.manifest));
        for hook in &hooks {
            let unfinished_before_hook = self.jobs.len();
            if helm::is_deleted_before_run(hook.manifest) {
                self.delete(hook);
                self.settle();
            }
            match &hook.resource {
                // Helm waits for a hook Pod to finish, as it does for a Job.
                Resource::Pods(Controller::Pod, template, _) => {
                    self.create_job_pod(hook.manifest, template.clone())
                }
                _ => self.apply(hook, None),
            }
            self.settle();
            // `settle` removes completed pods from `jobs`, so any extra pod is a stuck hook pod.
            let is_hook_stuck = self.jobs.len() > unfinished_before_hook;
            if is_hook_stuck {
                return false;
            }
        }
        for hook in hooks {
            if helm::is_deleted_after_run(hook.manifest) {
                self.delete(hook);
                self.settle();
            }
        }
        true
    }

    /// Runs a temporary pod for each PVC that no pod has used, to find out whether it can be bound.
    /// The model has no generic ephemeral volumes, so their PVCs are created here and tested in the
    /// same way.
    fn bind_unused_claims(&mut self, release: &Release<'m>) {
        for (manifest, spec) in &release.ephemeral_claims {
            self.apply_claim(manifest, spec);
        }
        let standalone = release
            .objects
            .iter()
            .filter_map(|object| match &object.resource {
                Resource::Claim(spec) => Some((object.manifest, spec)),
                _ => None,
            });
        let ephemeral = release
            .ephemeral_claims
            .iter()
            .map(|(manifest, spec)| (*manifest, spec));
        for (manifest, spec) in standalone.chain(ephemeral) {
            let claim = self.claim_id(spec).and_then(|id| self.world.claim(id));
            let is_mounted = self.world.pods().any(|(_, pod)| {
                pod.is_active()
                    && pod.spec.namespace == spec.namespace
                    && pod.spec.claims.contains(&spec.name)
            });
            if claim.is_some_and(|claim| !claim.bound) && !is_mounted {
                let mut consumer = PodSpec::new(spec.name.clone(), vec![spec.name.clone()]);
                consumer.namespace = spec.namespace.clone();
                Arc::make_mut(&mut consumer.scheduling).tolerations = vec![Toleration::default()];
                self.create_job_pod(manifest, consumer);
                self.settle();
            }
        }
    }

    /// Creates or updates an object. `installed` is its version in the installed release.
    fn apply(&mut self, object: &Object<'m>, installed: Option<&Object<'m>>) {
        let manifest = object.manifest;
        match &object.resource {
            Resource::Namespace(_) => {}
            Resource::Class(class) => self.apply_class(class),
            Resource::Volume(spec) => self.execute(&Command::CreateVolume(spec.clone())),
            Resource::Claim(spec) => self.apply_claim(manifest, spec),
            Resource::Workload(spec) => match installed {
                Some(installed) => self.update_workload(manifest, spec, installed.manifest),
                None => {
                    self.create_workload(manifest, spec.clone());
                }
            },
            // An upgrade leaves the pods of an installed Job, Pod or DaemonSet as they are.
            Resource::Pods(Controller::Job | Controller::Pod | Controller::DaemonSet, ..)
                if installed.is_some() => {}
            Resource::Pods(Controller::Pod, template, _) => {
                self.create_pod(manifest, template.clone());
            }
            Resource::Pods(Controller::DaemonSet, template, _) => {
                self.create_daemon_pods(manifest, template)
            }
            Resource::Pods(_, template, count) => {
                for _ in 0..*count {
                    self.create_job_pod(manifest, template.clone());
                }
            }
        }
    }

    fn delete(&mut self, object: &Object<'m>) {
        let is_object = |other: &Manifest| object_key(other) == object_key(object.manifest);
        let mut commands = Vec::new();
        match &object.resource {
            Resource::Claim(spec) => commands.extend(self.claim_id(spec).map(Command::DeleteClaim)),
            Resource::Namespace(name) => {
                let claims = self
                    .world
                    .claims()
                    .filter(|(_, claim)| claim.spec.namespace == *name);
                commands.extend(claims.map(|(id, _)| Command::DeleteClaim(id)));
            }
            _ => {}
        }
        for &(workload, manifest) in &self.workloads {
            if is_object(manifest) {
                commands.push(Command::DeleteWorkload {
                    workload,
                    orphan: false,
                });
            }
        }
        for &(pod, manifest) in &self.pods {
            if is_object(manifest) {
                commands.push(Command::DeletePod(pod));
            }
        }
        for command in commands {
            self.execute(&command);
        }
    }

    fn apply_class(&mut self, class: &StorageClass) {
        let mut existing = (0..).map(ClassId::from_index).zip(self.world.classes());
        let command = match existing.find(|(_, other)| other.name == class.name) {
            Some((id, _)) => Command::SetAllowVolumeExpansion(id, class.allow_volume_expansion),
            None => Command::CreateStorageClass(class.clone()),
        };
        self.execute(&command);
    }

    fn claim_id(&self, spec: &ClaimSpec) -> Option<ClaimId> {
        self.world.claim_named(&spec.namespace, &spec.name)
    }

    fn apply_claim(&mut self, manifest: &'m Manifest, spec: &ClaimSpec) {
        if let Some(id) = self.claim_id(spec) {
            self.update_claim(manifest, id, spec);
        } else if let Err(rejection) = self.world.apply(&Command::CreateClaim(spec.clone())) {
            self.reject_claim(manifest, spec, rejection.rule);
        }
    }

    fn reject_claim(&mut self, manifest: &'m Manifest, spec: &ClaimSpec, reason: Rule) {
        let claim = Pvc::from_spec(spec);
        self.rejections
            .push((manifest, Problem::Invalid { claim, reason }));
    }

    /// Updates a PVC, whose spec is immutable apart from its size.
    fn update_claim(&mut self, manifest: &'m Manifest, id: ClaimId, spec: &ClaimSpec) {
        let Some(claim) = self.world.claim(id) else {
            return;
        };
        let changes = immutable::claim_changes(&self.world, claim, spec);
        if !changes.is_empty() {
            self.rejections
                .push((manifest, Problem::Immutable(changes)));
        }

        let installed = claim.spec.size.clone();
        let claim = Pvc::new(&self.world, claim);
        if let Err(rejection) = self
            .world
            .apply(&Command::ResizeClaim(id, spec.size.clone()))
        {
            let problem = Problem::Resize {
                claim,
                reason: rejection.rule,
                installed,
                requested: spec.size.clone(),
            };
            self.rejections.push((manifest, problem));
        }
    }

    fn create_workload(
        &mut self,
        manifest: &'m Manifest,
        spec: WorkloadSpec,
    ) -> Option<WorkloadId> {
        for template in &spec.claim_templates {
            if let Err(reason) = template.validate() {
                let start = spec.stateful_set_policy.start_ordinal;
                let name = format!("{}-{}-{start}", template.name, manifest.name());
                let name = tsunagu_convert::name(&name)?;
                self.reject_claim(
                    manifest,
                    &ClaimSpec {
                        name,
                        ..template.clone()
                    },
                    reason,
                );
            }
        }
        let events = self.world.apply(&Command::CreateWorkload(spec)).ok()?;
        let id = events.iter().find_map(|event| event.refs.workload)?;
        self.workloads.push((id, manifest));
        Some(id)
    }

    fn update_workload(
        &mut self,
        manifest: &'m Manifest,
        spec: &WorkloadSpec,
        installed: &Manifest,
    ) {
        let mut workloads = self.workloads.iter_mut();
        let Some((id, owner)) = workloads.find(|(_, other)| std::ptr::eq(*other, installed)) else {
            return;
        };
        *owner = manifest;
        let workload = *id;
        let template = "spec.template".into();
        // A ReplicaSet does not replace its pods when its template changes.
        let rolls_out = manifest.leaves(&template) != installed.leaves(&template)
            && !matches!(manifest.spec, Spec::Workload(Controller::ReplicaSet, _));
        // An upgrade that sets or removes `spec.replicas` resets the replica count that an
        // autoscaler chose. Whether pods are deleted before the autoscaler restores the count is a
        // race. To cover both outcomes, runs with `Placement::Packed` keep the autoscaler's count,
        // and the other runs scale down.
        let mut spec = spec.clone();
        let replicas = "spec.replicas".into();
        if let Spec::Workload(_, declared) = &manifest.spec
            && (manifest.has(&replicas) || installed.has(&replicas))
            && !matches!(self.placement, Placement::Packed(_))
        {
            spec.replicas = spec.replicas.min(declared.replicas);
        }
        self.execute(&Command::ReplaceWorkload {
            workload,
            spec: spec.into(),
            // The installed template is revision 0.
            revision: u32::from(rolls_out),
        });
    }

    fn create_pod(&mut self, manifest: &'m Manifest, spec: PodSpec) -> Option<PodId> {
        let events = self.world.apply(&Command::CreatePod(spec)).ok()?;
        let id = events.iter().find_map(|event| event.refs.pod)?;
        self.pods.push((id, manifest));
        Some(id)
    }

    /// Creates a pod with a generated name, which cannot collide with the name of a StatefulSet
    /// pod.
    fn create_generated_pod(&mut self, manifest: &'m Manifest, mut spec: PodSpec) -> Option<PodId> {
        let is_taken = |name: &Name| self.world.pod_named(&spec.namespace, name).is_some();
        spec.name = Name::first_unused(&format!("{}-x", spec.name), 1, is_taken);
        self.create_pod(manifest, spec)
    }

    fn create_job_pod(&mut self, manifest: &'m Manifest, spec: PodSpec) {
        let id = self.create_generated_pod(manifest, spec);
        self.jobs.extend(id);
    }

    /// Creates a pod for each eligible node, with an affinity to that node.
    fn create_daemon_pods(&mut self, manifest: &'m Manifest, template: &PodSpec) {
        let eligible: Vec<Name> = self
            .world
            .nodes()
            .filter(|(_, node)| template.selects(node) && template.tolerates_taints(node))
            .map(|(_, node)| node.spec.name.clone())
            .filter(|name| template.node_name.as_ref().is_none_or(|only| only == name))
            .collect();
        for node in eligible {
            let mut spec = template.clone();
            Arc::make_mut(&mut spec.scheduling).node_affinity = Some(vec![NodeSelectorTerm {
                expressions: vec![Requirement::from_label(Label::new(
                    NODE_NAME_FIELD,
                    node.as_str(),
                ))],
                has_match_fields: false,
            }]);
            self.create_generated_pod(manifest, spec);
        }
    }
}
