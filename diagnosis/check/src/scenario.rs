//! Simulates the install, rollout, scale-up, node drain and upgrade of a [`Group`] of related
//! manifests, and records the failures.
//!
//! The result can depend on which nodes the scheduler picks, so the group is installed once for
//! each of several [`Placement`] strategies. The rollout, scale-up and drain each start from a copy
//! of every successful install, so they do not affect each other. If none succeeds, they run on
//! the workloads that did start.

use crate::drain::Budgets;
use crate::outcome::Outcome;
use crate::problem::{Failure, Problem, Pvc, Symptom};
use crate::report::Step;
use crate::run::Run;
use crate::{helm, immutable};
use std::collections::BTreeMap;
use tsunagu_convert::manifests::environment::{Assumption, Environment};
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_convert::manifests::mounts;
use tsunagu_convert::manifests::release::{Release, Resource};
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{Command, Placement, WorkloadId, World};
use tsunagu_model::names::NodeId;
use tsunagu_parser::observed::{Observation, VolumeMode, non_empty};
use tsunagu_parser::unapplied::{Controller, Manifest, Spec};

/// The maximum number of pods in a group. The time to simulate one grows faster than its size.
const MAX_PODS: usize = 100;
/// The maximum number of pods that an autoscaler adds.
const MAX_ADDED_PODS: u32 = 12;
/// The maximum number of placements of each kind: spread, packed and arbitrary.
const MAX_PLACEMENTS: usize = 12;
/// The approximate total number of pods to simulate for each kind of placement. A larger group is
/// therefore tried with fewer placements.
const PLACEMENT_BUDGET: usize = 120;

/// Simulates every step of a group's life cycle. `release` is its current version.
pub(crate) fn search<'m>(
    environment: &Environment<'_>,
    group: &Group<'m>,
    release: &Release<'m>,
) -> Outcome<'m> {
    let mut outcome = Outcome::default();
    let changes = immutable::changes(group)
        .map(|(manifest, changes)| Symptom::Problem(manifest, Problem::Immutable(changes)));
    outcome.record(Step::Upgrade, &[changes.collect()]);

    let subjects = || {
        group
            .current
            .iter()
            .filter(|manifest| matches!(manifest.spec, Spec::Workload(..) | Spec::Claim(_)))
    };
    outcome.simulated = subjects().count();
    if !group
        .both_versions()
        .into_iter()
        .any(involves_storage_or_eviction)
    {
        return outcome;
    }
    let mut search = Search {
        environment,
        group,
        release,
        outcome: &mut outcome,
    };
    if let Err(reason) = search.run() {
        outcome
            .gaps
            .extend(subjects().map(|manifest| Gap::new(manifest, "spec".into(), reason.clone())));
        outcome.is_incomplete = true;
        outcome.simulated = 0;
    }
    outcome.remove_consequences();
    outcome
}

fn involves_storage_or_eviction(manifest: &Manifest) -> bool {
    match &manifest.spec {
        Spec::Workload(_, workload) => group::has_storage(workload),
        Spec::Claim(_) | Spec::Budget(_) => true,
        _ => false,
    }
}

/// Returns the placements to try, each with the index of the workload that starts first.
fn placements(release: &Release<'_>, world: &World) -> Vec<(Placement, usize)> {
    let pods = release.pod_count();
    let limit = (PLACEMENT_BUDGET / pods.max(1)).clamp(2, MAX_PLACEMENTS);
    // CronJobs are not candidates for starting first, because their Jobs also run after the other
    // workloads have started.
    let workloads = group::workloads(&release.manifests)
        .filter(|(_, controller, _)| *controller != Controller::CronJob)
        .count()
        .max(1);
    let claims = release
        .manifests
        .iter()
        .flat_map(|manifest| group::claims(manifest));
    // For one pod with one volume, the spread and packed placements cover every node.
    let seeds = if pods > 1 || claims.count() > 1 {
        limit
    } else {
        0
    };

    let spread = (0..workloads.min(limit)).map(|first| (Placement::Scored, first));
    let packed = world
        .nodes()
        .take(limit)
        .map(|(node, _)| (Placement::Packed(node), 0));
    let arbitrary = (0..seeds).map(|seed| (Placement::Arbitrary(seed as u32), seed % workloads));
    spread.chain(packed).chain(arbitrary).collect()
}

/// The state of a [`search`].
struct Search<'a, 'm> {
    environment: &'a Environment<'a>,
    group: &'a Group<'m>,
    release: &'a Release<'m>,
    outcome: &'a mut Outcome<'m>,
}

impl<'m> Search<'_, 'm> {
    /// Runs all steps. The error says why the group cannot be simulated.
    fn run(&mut self) -> Result<(), Text> {
        self.check_volume_modes();
        let (runs, assumptions) = self.install(self.release, &self.group.current)?;
        self.outcome.assumptions = assumptions;
        let attempts: Vec<_> = runs.iter().map(|run| run.symptoms(self.release)).collect();
        self.outcome.record(Step::Install, &attempts);

        // Many placements result in the same layout. Keep only one run for each layout.
        let mut layouts = BTreeMap::new();
        let has_success = attempts.iter().any(Vec::is_empty);
        for (mut run, symptoms) in runs.into_iter().zip(attempts) {
            if symptoms.is_empty() || !has_success {
                run.ignore_failures();
                layouts.entry(run.layout()).or_insert(run);
            }
        }
        let installed: Vec<Run<'m>> = layouts.into_values().collect();
        self.note_skipped_steps(&installed);
        self.note_bindings(&installed);
        self.roll_out(&installed);
        self.scale_up(&installed);
        self.drain(&installed);

        if let Some(previous) = &self.group.previous {
            self.upgrade(previous)?;
        }
        // Upgrade hooks also run when the current version is applied again.
        let current = &self.group.current;
        if current
            .iter()
            .any(|manifest| helm::runs_at(manifest, &helm::UPGRADE_HOOKS))
        {
            self.upgrade(current)?;
        }
        Ok(())
    }

    /// Records the containers that use a PVC in a way that its `volumeMode` does not allow.
    fn check_volume_modes(&mut self) {
        for (manifest, _, workload) in group::workloads(&self.group.current) {
            let Some(step) = helm::first_step(manifest).filter(|_| workload.replicas > 0) else {
                continue;
            };
            for mount in mounts::mounts(manifest) {
                let is_block = self.is_block(manifest.namespace(), &mount.claim);
                if is_block.is_some_and(|is_block| is_block != mount.is_device) {
                    let symptom = Symptom::Problem(manifest, Problem::VolumeMode(mount));
                    self.outcome.record(step, &[vec![symptom]]);
                }
            }
        }
    }

    /// Returns whether a PVC has `volumeMode: Block`, or `None` if the input does not contain the
    /// PVC or does not show its volume mode.
    fn is_block(&self, namespace: &str, claim: &str) -> Option<bool> {
        if let Some(source) = self.release.claim_source(namespace, claim) {
            return Some(source.manifest.text(&source.spec.join("volumeMode")) == Some("Block"));
        }
        let existing = self
            .environment
            .index
            .observed
            .claims
            .get(namespace, claim)?;
        existing.volume_mode.value()?;
        Some(existing.volume_mode.is(VolumeMode::Block))
    }

    /// Records which workloads use which PVs of the input.
    fn note_bindings(&mut self, installed: &[Run<'m>]) {
        for run in installed {
            for (id, pod) in run.world.pods() {
                let volumes = run.claims_of(pod).filter_map(|(_, claim)| {
                    let name = &run.world.volume(claim.volume?)?.spec.name;
                    self.release
                        .cluster_object("PersistentVolume", name.as_str())
                });
                let bindings = volumes.filter_map(|volume| Some((run.owner(id)?, volume)));
                self.outcome.bindings.extend(bindings);
            }
        }
    }

    /// Records a [`Gap`] for checks that would otherwise be skipped silently: the later steps of a
    /// workload that never starts, unless a finding says so, and PodDisruptionBudgets that select
    /// no workload.
    fn note_skipped_steps(&mut self, installed: &[Run<'m>]) {
        for (manifest, controller, workload) in group::workloads(&self.group.current) {
            let has_started = |run: &Run<'m>| {
                !run.has_failed(manifest)
                    && (!controller.is_scalable() || run.workload_id(manifest).is_some())
            };
            let explains = |failure: &Failure<'m>| {
                let claim = failure
                    .problem
                    .claim()
                    .map(|claim| claim.spec.name.as_str());
                std::ptr::eq(failure.object, manifest)
                    || claim.is_some_and(|claim| workload.template.mounts(claim))
            };
            let gaps = &mut self.outcome.gaps;
            if !installed.iter().any(has_started)
                && !self.outcome.failures.iter().any(explains)
                && !gaps.iter().any(|gap| std::ptr::eq(gap.manifest, manifest))
            {
                let reason = localized!(
                    "インストールが失敗するため、ロールアウト、スケール、ドレインはシミュレートしていません。",
                    "Its rollout, scaling and drain were not simulated, because the install fails."
                );
                gaps.push(Gap::new(manifest, "spec".into(), reason));
            }
        }
        if group::workloads(&self.group.current).next().is_none() {
            let reason = localized!(
                "入力のどの Pod も選択しません。",
                "Its selector matches no pod in the input."
            );
            let budgets = self
                .group
                .current
                .iter()
                .filter(|manifest| matches!(manifest.spec, Spec::Budget(_)));
            self.outcome.gaps.extend(
                budgets.map(|budget| Gap::new(budget, "spec.selector".into(), reason.clone())),
            );
        }
    }

    /// Installs a release once for each placement, in a cluster that is built for the objects in
    /// `scope`. Also returns the assumptions about storage that the input does not describe.
    fn install(
        &self,
        release: &Release<'m>,
        scope: &[&'m Manifest],
    ) -> Result<(Vec<Run<'m>>, Vec<Assumption>), Text> {
        let pods = release.pod_count().max(self.release.pod_count());
        if pods > MAX_PODS {
            return Err(localized!(
                "関連する Pod が {MAX_PODS} 個を超えるため、シミュレートしていません。",
                "Together with its related objects, it has more than {MAX_PODS} pods, which is too many to simulate."
            ));
        }
        let cluster = self.environment.cluster(scope, pods).ok_or_else(|| {
            localized!(
                "クラスターの PV と PVC が矛盾しているため、シミュレートしていません。",
                "It cannot be simulated, because its PVs and PVCs in the cluster contradict each other."
            )
        })?;
        let install = |(placement, first_workload)| {
            let mut run = Run::new(cluster.world.clone(), placement);
            run.install(release, first_workload);
            run
        };
        let runs = placements(release, &cluster.world).into_iter().map(install);
        Ok((runs.collect(), cluster.assumptions))
    }

    /// Applies a command to the workload `manifest` in each installed cluster, and records what is
    /// stuck afterwards. The new pods are first spread across the nodes. If that fails, they are
    /// packed onto the node of the workload's first pod.
    fn try_command(
        &mut self,
        step: Step,
        installed: &[Run<'m>],
        manifest: &Manifest,
        command: impl Fn(WorkloadId) -> Command,
    ) {
        let mut attempts = Vec::new();
        for run in installed {
            let Some(id) = run
                .workload_id(manifest)
                .filter(|_| !run.has_failed(manifest))
            else {
                continue;
            };
            let packed = run.node_of(id).map(Placement::Packed);
            for placement in std::iter::once(Placement::Scored).chain(packed) {
                let mut run = run.clone();
                run.world.set_placement(placement);
                run.execute(&command(id));
                run.settle();
                let symptoms = attempts.push_mut(run.symptoms(self.release));
                // The packed attempt only tests whether a failure can be avoided.
                if symptoms.is_empty() {
                    break;
                }
            }
        }
        self.outcome.record(step, &attempts);
    }

    fn roll_out(&mut self, installed: &[Run<'m>]) {
        for (manifest, controller, _) in group::workloads(&self.group.current) {
            if matches!(controller, Controller::Deployment | Controller::StatefulSet) {
                self.try_command(Step::Rollout, installed, manifest, Command::Rollout);
            }
        }
    }

    fn scale_up(&mut self, installed: &[Run<'m>]) {
        for object in &self.release.objects {
            if let Resource::Workload(spec) = &object.resource
                && let Some((_, autoscaler)) = self.release.autoscaler(object.manifest)
                && (1..autoscaler.max_replicas).contains(&spec.replicas)
            {
                let replicas = autoscaler.max_replicas.min(spec.replicas + MAX_ADDED_PODS);
                self.try_command(Step::Scale, installed, object.manifest, |id| {
                    Command::Scale(id, replicas)
                });
            }
        }
    }

    /// Drains each node that has pods. Autoscaled workloads are first scaled down to `minReplicas`,
    /// where their PodDisruptionBudgets allow the fewest disruptions.
    fn drain(&mut self, installed: &[Run<'m>]) {
        let attempt = |run: &Run<'m>| {
            let mut run = run.clone();
            run.world.set_placement(Placement::Scored);
            for (id, manifest) in run.workloads.clone() {
                if let Some((_, autoscaler)) = self.release.autoscaler(manifest)
                    && run
                        .world
                        .workload(id)
                        .is_some_and(|workload| workload.spec.replicas > autoscaler.min_replicas)
                {
                    run.execute(&Command::Scale(id, autoscaler.min_replicas));
                    run.settle();
                }
            }
            let budgets = self.release.budgets(&run.world);
            let nodes = run.world.nodes().map(|(id, _)| id);
            nodes
                .flat_map(|node| self.drain_node(&run, node, &budgets))
                .collect()
        };
        let attempts: Vec<_> = installed.iter().map(attempt).collect();
        self.outcome.record(Step::Drain, &attempts);
    }

    /// Drains a node in a copy of `run`, and returns the symptoms. If the drain leaves pods stuck,
    /// also uncordons the node and adds the symptoms that remain afterwards.
    fn drain_node(&self, run: &Run<'m>, node: NodeId, budgets: &Budgets<'m>) -> Vec<Symptom<'m>> {
        if run.evictable_pods(node).is_empty() {
            return Vec::new();
        }
        let mut run = run.clone();
        let mut symptoms = run.drain(node, budgets);
        if run.stuck_pods().next().is_some() {
            run.execute(&Command::Uncordon(node));
            run.settle();
            symptoms.extend(run.symptoms(self.release));
        }
        symptoms
    }

    /// Installs the manifests `previous`, and upgrades them to the current ones.
    fn upgrade(&mut self, previous: &[&'m Manifest]) -> Result<(), Text> {
        // If the old PVCs use a StorageClass that only the current manifests define, assume that it
        // already existed in the cluster, and install it with the previous version.
        let was_used = |class: &&Manifest| {
            let mut claims = previous.iter().flat_map(|manifest| group::claims(manifest));
            claims.any(|claim| non_empty(&claim.class) == Some(class.name()))
        };
        let classes = group::classes(&self.group.current)
            .map(|(manifest, _)| manifest)
            .filter(was_used);
        let adopted = classes.filter(|class| {
            previous
                .iter()
                .all(|old| object_key(old) != object_key(class))
        });
        let previous: Vec<&Manifest> = previous.iter().copied().chain(adopted).collect();

        let scope = [&previous[..], &self.group.current].concat();
        let previous = Release::new(&previous, self.environment);
        let (runs, _) = self.install(&previous, &scope)?;
        let attempt = |before: &Run<'m>| {
            let mut run = before.clone();
            run.rejections.clear();
            run.upgrade(&previous, self.release);
            let mut symptoms = self.deleted_claims(&previous, &before.world, &run.world);
            // Ignore stuck pods if the new version may not be the cause, that is, if a pod was
            // already stuck or the upgrade deleted a PVC. Rejected changes are always reported.
            if !run.rejections.is_empty()
                || (symptoms.is_empty() && before.stuck_pods().next().is_none())
            {
                symptoms.extend(run.symptoms(self.release));
            }
            symptoms
        };
        let attempts: Vec<_> = runs.iter().map(attempt).collect();
        self.outcome.record(Step::Upgrade, &attempts);
        Ok(())
    }

    /// Returns the PVCs that an upgrade deletes, grouped by the object that causes it.
    fn deleted_claims(
        &self,
        previous: &Release<'m>,
        before: &World,
        after: &World,
    ) -> Vec<Symptom<'m>> {
        let mut by_cause = BTreeMap::new();
        for ((_, old), (_, new)) in before.claims().zip(after.claims()) {
            let is_deleted = !old.removed && (new.removed || new.deletion_requested_at.is_some());
            if is_deleted
                && let Some(cause) = self.deletion_cause(
                    previous,
                    old.spec.namespace.as_str(),
                    old.spec.name.as_str(),
                )
            {
                let (_, claims) = by_cause
                    .entry(object_key(cause))
                    .or_insert((cause, Vec::new()));
                claims.push(Pvc::new(before, old));
            }
        }
        let causes = by_cause.into_values();
        causes
            .map(|(cause, claims)| Symptom::Problem(cause, Problem::Deleted(claims)))
            .collect()
    }

    /// Returns the object whose removal or policy deletes a PVC, or `None` if the PVC is a scratch
    /// volume that only hooks use.
    fn deletion_cause(
        &self,
        previous: &Release<'m>,
        namespace: &str,
        claim: &str,
    ) -> Option<&'m Manifest> {
        let owner = previous.cluster_object("Namespace", namespace);
        if let Some(owner) =
            owner.filter(|owner| !helm::is_kept(owner) && self.release.find(owner).is_none())
        {
            return Some(owner);
        }
        let installed = previous.claim_source(namespace, claim)?.manifest;
        let is_scratch = helm::is_hook(installed)
            && previous
                .consumers(namespace, claim)
                .into_iter()
                .all(helm::is_hook);
        (!is_scratch).then(|| {
            self.release
                .find(installed)
                .map_or(installed, |object| object.manifest)
        })
    }
}
