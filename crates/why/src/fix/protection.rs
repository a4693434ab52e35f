//! Adds protective steps to a fix, based on what the fix deletes in the simulation.
//!
//! PVs are retained and rebound. PVCs and pods that no controller would recreate are saved first
//! and recreated afterwards.

use super::script::{Instruction, PlannedStep};
use super::simulation::{Simulation, mounts};
use super::{Context, Intent, Plan, reclaim, script};
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::{Action, ClaimEdit, Manifest, ObjectRef, PodEdit, VolumeRef};
use crate::text::localized;
use std::cell::LazyCell;
use tsunagu_convert::data_loss::Loss;
use tsunagu_convert::shell::namespace_option;
use tsunagu_convert::text::format_object;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Command, Goal, PodId, VolumeId, World};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{Claim, ClaimStatus, Kind, Observation, Pod, Volume, non_empty};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

impl Context<'_> {
    /// Returns the plan with its protective steps, or `None` if the simulator rejects it.
    pub(super) fn protect(&self, mut plan: Plan) -> Option<Plan> {
        if plan.intent == Intent::FinishDeletion {
            return Some(plan);
        }
        self.omit_commands_if_paused(&mut plan);
        plan.drop_repeated_deletions();
        self.reclaim_volumes(&mut plan);
        let before = self.outcome.forecast.world();
        let after = Simulation::run(before, &plan.actions())?.settle();
        let deleted = self.deleted_volumes(&plan.actions(), &after);

        let changes_retention = self.retain_claims(&mut plan);
        let after = if changes_retention {
            Simulation::run(before, &plan.actions())?.settle()
        } else {
            after
        };
        self.restore_claims(&mut plan, &after);
        self.restore_pods(&mut plan, &after);
        self.save_first(&mut plan);
        self.omit_commands_if_operator_managed(&mut plan);
        self.omit_commands_if_finalizer_blocks(&mut plan);
        let terminating = self.terminating_claim_warnings(&plan.actions(), &after);
        for warning in terminating {
            plan.risks.push(RiskKind::DataLoss.risk(warning));
        }

        // Raise quotas first, so that they cannot block a later step. The simulation represents
        // raising a quota as deleting it.
        plan.steps.sort_by_key(|step| {
            !matches!(step.action.manual_effect(), Some(Command::DeleteQuota(..)))
        });
        // Recreate pods last, because the scheduler rejects a pod whose PVC is still missing.
        if plan
            .iter()
            .any(|action| matches!(action, Action::ReserveVolume(_)))
        {
            plan.steps.sort_by_key(|step| {
                matches!(step.action.inner(), Action::Create(Manifest::Pod(..)))
            });
        }

        // A PV has to be rebound manually if it loses its PVC and is not reserved for a new one, or
        // if the plan switches to another volume.
        let releases_volume =
            !changes_retention && deleted.iter().any(|(_, loss)| !plan.reserves(&loss.volume));
        let abandons_volume =
            plan.intent != Intent::KeepData && !self.losses(&plan.actions(), &after).is_empty();
        // If the diagnosed object is a Terminating PV, it is removed along with its PVC and cannot
        // be rebound.
        let is_volume_terminating = matches!(self.outcome.goal, Goal::Volume(_));
        if (releases_volume || abandons_volume) && !is_volume_terminating {
            plan.notes.push(super::rebind_instructions());
        }
        self.retain_possibly_owned(&mut plan, &after, &deleted);
        self.retain_unsimulated(&mut plan, &deleted);
        plan.prepend(deleted.iter().map(|(id, loss)| self.retain(*id, loss)));
        plan.notes
            .extend(deleted.iter().flat_map(|(_, loss)| loss.assumptions()));
        self.check_unobserved_storage(&mut plan, &after);
        Some(plan)
    }

    /// Starts a plan by returning its earlier data to each PVC that the blocked workload needs and
    /// that is Pending or missing. The PVC of a replica that does not exist yet would otherwise get
    /// an empty volume as soon as the plan lets the StatefulSet continue.
    fn reclaim_volumes(&self, plan: &mut Plan) {
        let Some(namespace) = self.namespace() else {
            return;
        };
        let pods = || self.cluster().pods.in_namespace(namespace);
        let claims = || self.cluster().claims.in_namespace(namespace);
        let sets = self.input.stateful_sets.in_namespace(namespace);
        let sets: Vec<_> = sets
            .filter(|set| claims().any(|claim| set.creates_claim(claim.name())))
            .collect();
        let is_needed = |name: &str| {
            pods().any(|pod| pod.mounts(name)) || sets.iter().any(|set| set.needs_claim(name))
        };
        // The plan decides about the PVC that it is for.
        let own = self
            .outcome
            .root_blocker()
            .and_then(|blocker| self.claim(self.claim_to_fix(blocker)?));
        let released = self.index.released_in(namespace);
        let names = released.filter_map(|volume| volume.claim_ref());
        let actions: Vec<Action> = names
            .filter(|(_, name)| is_needed(name))
            .filter(|(_, name)| own.is_none_or(|own| own.name() != *name))
            .flat_map(|(_, name)| reclaim(self.index, namespace, name))
            .filter(|action| !plan.iter().any(|own| own.volume() == action.volume()))
            .collect();
        plan.prepend(actions);
    }

    /// Moves the steps that save a manifest ahead of the first step that deletes or stops anything,
    /// and tests each saved pod. A rejected copy then stops the fix while everything is intact.
    fn save_first(&self, plan: &mut Plan) {
        for index in 0..plan.steps.len() {
            let Action::Save(manifest) = &plan.steps[index].action else {
                continue;
            };
            // A second copy has to include the changes of the first.
            let first_change = (0..index)
                .rev()
                .take_while(|&earlier| !plan.steps[earlier].action.recreates(manifest.object()))
                .filter(|&earlier| {
                    let action = &plan.steps[earlier].action;
                    action.is_destructive() || action.affects_whole_node() || action.is_repair()
                })
                .last();
            if let Some(first_change) = first_change {
                plan.steps[first_change..=index].rotate_right(1);
            }
        }
        for index in (0..plan.steps.len()).rev() {
            if let Action::Save(Manifest::Pod(pod, _)) = &plan.steps[index].action
                && plan.iter().any(|action| action.recreates(pod))
            {
                let validate = PlannedStep {
                    instruction: Instruction::Preparation,
                    ..Action::Validate(pod.clone()).into()
                };
                plan.steps.insert(index + 1, validate);
            }
        }
    }

    /// Returns the PVs that are deleted or about to be deleted in `after`. Excludes generic
    /// ephemeral volumes, and pending deletions that are unrelated to the diagnosed object and to
    /// `actions`.
    pub(super) fn deleted_volumes(
        &self,
        actions: &[Action],
        after: &World,
    ) -> Vec<(VolumeId, Loss)> {
        let losses = self.losses(actions, after).into_iter();
        let losses = losses
            .filter(|loss| loss.kind.is_deletion())
            .filter_map(|loss| Some((loss.volume, self.loss(loss)?)));
        losses.filter(|(_, loss)| !loss.ephemeral).collect()
    }

    /// Returns the step that sets a PV to `Retain`.
    pub(super) fn retain(&self, id: VolumeId, loss: &Loss) -> Action {
        let volume = self.outcome.forecast.world().volume(id);
        let claim = volume.and_then(|volume| self.claim(volume.claim?));
        // If the PVC is not simulated, the PV still names it.
        let (namespace, name) = match claim {
            Some(claim) => (claim.meta.namespace.as_str(), claim.name()),
            None => {
                let volume = self.cluster().volumes.get("", &loss.volume);
                volume
                    .and_then(Volume::claim_ref)
                    .unwrap_or(("", Unnamed::Claim.name()))
            }
        };
        Action::RetainVolume(VolumeRef::new(&loss.volume, namespace, name))
    }

    /// Retains the PVs whose PVC may be garbage-collected along with a pod or Job. Only the PVC's
    /// manifest shows its owner. Without the manifest, a PVC is considered at risk if it is mounted
    /// by a bare pod or a Job's pod that no longer exists in `after`.
    fn retain_possibly_owned(&self, plan: &mut Plan, after: &World, deleted: &[(VolumeId, Loss)]) {
        let input = self.input;
        let cluster = self.cluster();
        let may_own = |pod: &&Pod| {
            self.input_owner(pod)
                .is_some_and(|owner| owner.is_none_or(|owner| owner.kind == Kind::Job))
        };
        let retain = |(pod, name): (&Pod, &str)| {
            let claim = cluster
                .claims
                .get(&pod.meta.namespace, name)
                .filter(|claim| !self.is_unbound(claim))?;
            // The command needs the name of either the PV or its PVC.
            let volume = non_empty(&claim.volume)
                .filter(|volume| !is_unnamed(volume) || !is_unnamed(name))?;
            let has_manifest = input
                .claims
                .get(&pod.meta.namespace, name)
                .is_some_and(|claim| claim.request.is_some());
            if has_manifest
                || self.is_retained(volume, deleted)
                || pod.ephemeral.iter().any(|own| own == name)
            {
                return None;
            }
            Some(Action::RetainVolume(VolumeRef::of(volume, claim)))
        };
        let claims = self
            .terminated_pods(after)
            .filter(may_own)
            .flat_map(|pod| pod.claim_names().map(move |name| (pod, name)));
        let steps: Vec<_> = claims.filter_map(retain).collect();
        plan.notes.extend((!steps.is_empty()).then(|| {
            localized!(
                "Pod が所有する PVC は Pod とともに削除されるため、Retain への変更は念のための措置です。",
                "Setting Retain is a precaution, in case the pod owns its PVCs and they are deleted along with it."
            )
        }));
        plan.prepend(steps);
    }

    /// Returns a warning for each PVC that is still Terminating in `after` because a running pod
    /// uses it.
    fn terminating_claim_warnings(&self, actions: &[Action], after: &World) -> Vec<Text> {
        let in_use = after.claims().filter(|(id, claim)| {
            claim.deletion_requested_at.is_some()
                && !claim.removed
                && after.pods().any(|(_, pod)| pod.ready && mounts(pod, claim))
                && self.concerns_claim(actions, *id)
        });
        let warning = |claim: &Claim| {
            let name = self.qualified_name(&claim.meta, claim.name());
            let namespace = self.foreign_namespace(&claim.meta).map(namespace_option);
            let target = format!("pvc/{}{}", claim.name(), namespace.unwrap_or_default());
            localized!(
                "PVC {name} は Terminating のままで、次に Pod が停止すると削除されます。続けて {target} を診断してください。",
                "PVC {name} remains Terminating and will be deleted the next time its pod stops. Diagnose {target} next."
            )
        };
        in_use
            .filter_map(|(id, _)| self.claim(id))
            .map(warning)
            .collect()
    }

    /// Retains the PVs that stopping a pod may delete, but whose loss the simulation would miss:
    ///
    /// - The PVs of Terminating PVCs that are not part of the simulation.
    /// - The PVs of PVCs owned by a Job that would fail. The simulator ties such a PVC to only one
    ///   of the Job's pods.
    fn retain_unsimulated(&self, plan: &mut Plan, deleted: &[(VolumeId, Loss)]) {
        let input = self.input;
        let is_stopped = |pod: &&Pod| {
            plan.iter().any(|action| match action.manual_effect() {
                Some(Command::PowerOff(node)) => pod
                    .node_name()
                    .is_none_or(|name| name == self.outcome.node(*node).meta.name),
                _ => action.may_stop(input, pod),
            })
        };
        let is_node_wide = plan.iter().any(Action::stops_all_pods_on_node);
        // Computed lazily, because few inputs have a PVC that needs it.
        let stopped = LazyCell::new(|| input.pods.iter().filter(is_stopped).collect::<Vec<_>>());
        let may_stop_consumer = |claim: &Claim| {
            let may_mount = |pod: &&Pod| {
                pod.meta.may_be_in(&claim.meta.namespace)
                    && (pod.claims.is_none() || pod.mounts(claim.name()))
            };
            if stopped.iter().any(may_mount) {
                return true;
            }
            if input.lists(Kind::Pod) {
                // If the list omits the PVC's namespace, its pods may still be on the node.
                let mut pods = input.pods.iter();
                is_node_wide && !pods.any(|pod| pod.meta.namespace == claim.meta.namespace)
            } else {
                // Without a list, the plan may stop pods that the input does not show.
                let mut workloads = plan.iter().filter_map(Action::workload);
                is_node_wide || workloads.any(|workload| claim.meta.may_be_in(&workload.namespace))
            }
        };
        let is_deleted_with_job = |claim: &Claim| {
            claim.is_owned_by_job()
                && stopped.iter().any(|pod| {
                    pod.meta.namespace == claim.meta.namespace
                        && pod.owner.value().and_then(Option::as_ref) == claim.owner.value()
                        && input
                            .job_without_retries(pod)
                            .is_some_and(|job| job.deleted_when_finished)
                })
        };
        let retain = |claim: &Claim| {
            let name = non_empty(&claim.volume)?;
            let terminating = claim.status.is(ClaimStatus::Terminating)
                && self.cluster().volumes.get("", name).is_none();
            let may_be_deleted =
                (terminating && may_stop_consumer(claim)) || is_deleted_with_job(claim);
            if !may_be_deleted || self.is_retained(name, deleted) {
                return None;
            }
            Some(Action::RetainVolume(VolumeRef::of(name, claim)))
        };

        let steps: Vec<Action> = input.claims.iter().filter_map(retain).collect();
        if !steps.is_empty() {
            plan.risks.push(RiskKind::DataLoss.risk(localized!(
                "Retain にした PV を再バインドするまで、その Pod は空のボリュームで起動するか、Pending のままになります。",
                "Until you rebind a retained PV, its pod starts with an empty volume or remains Pending."
            )));
            plan.notes.push(super::rebind_instructions());
            plan.prepend(steps);
        }
    }

    /// Omits rollout commands for a paused Deployment. Resuming it would also roll out pending
    /// changes, which the user has to review first.
    fn omit_commands_if_paused(&self, plan: &mut Plan) {
        for PlannedStep { action, risks, .. } in &mut plan.steps {
            let Some(target) = action.rollout_target() else {
                continue;
            };
            let name = &target.name;
            let workload = target.find_workload(self.input);
            if workload.is_some_and(|workload| workload.paused) {
                let message = localized!(
                    "Deployment {name} は一時停止中です。保留中の変更を確認してから、再開(rollout resume)してください。",
                    "Deployment {name} is paused. Review its pending changes, then resume it with \"kubectl rollout resume\"."
                );
                risks.push(RiskKind::SideEffect.risk(message));
                *action = action.clone().without_command();
            }
        }
    }

    /// Omits commands that change a workload owned by an operator, which would revert them. The
    /// change belongs in the custom resource.
    fn omit_commands_if_operator_managed(&self, plan: &mut Plan) {
        let owned = plan
            .iter()
            .filter_map(|action| action.inner().workload())
            .find_map(|object| {
                let workload = object.find_workload(self.input)?;
                Some((
                    format_object(object.kind, &object.name),
                    workload.operator()?,
                ))
            });
        let Some((workload, owner)) = owned else {
            return;
        };
        plan.warn(localized!(
            "{workload} は {owner} (metadata.ownerReferences) に管理されています。直接の変更は元に戻されるので、{owner} 側を変更してください。",
            "{workload} is managed by {owner} (metadata.ownerReferences). Make the change in that resource; otherwise, its operator will revert the change."
        ));
        plan.omit_commands(|action| action.workload().is_some());
    }

    /// Omits commands that depend on the deletion of a PVC with another controller's finalizer,
    /// because that deletion may never finish.
    fn omit_commands_if_finalizer_blocks(&self, plan: &mut Plan) {
        let blocked = plan
            .iter()
            .filter_map(Action::awaited_claim)
            .find_map(|object| {
                let claim = self.input.claims.get(&object.namespace, &object.name)?;
                Some((
                    self.qualified_name(&claim.meta, claim.name()),
                    claim.meta.foreign_finalizers()?,
                ))
            });
        let Some((claim, finalizers)) = blocked else {
            return;
        };
        plan.warn(localized!(
            "PVC {claim} にはファイナライザー {finalizers} があります。そのコントローラーが取り除くまで削除は完了しないため、先にコントローラーの状態を確認してください。",
            "PVC {claim} has the finalizer {finalizers}. The PVC is not deleted until the responsible controller removes the finalizer, so check that controller first."
        ));
        plan.omit_commands(|action| !action.is_independent() && !action.is_manual());
    }

    /// Keeps the PVCs of a StatefulSet that is scaled down, including those of replicas that the
    /// input does not show. Returns whether any step was added.
    fn retain_claims(&self, plan: &mut Plan) -> bool {
        let mut added_step = false;
        for action in plan.actions() {
            let Action::Scale(workload, _) = action.inner() else {
                continue;
            };
            let ObjectRef {
                kind: Kind::StatefulSet,
                namespace,
                name,
            } = &workload.object
            else {
                continue;
            };
            let set = self.input.stateful_sets.get(namespace, name);
            let retain = Action::RetainClaims(workload.clone());
            if set.is_some_and(|set| set.when_scaled.is(ReclaimPolicy::Retain)) || plan.has(&retain)
            {
                continue;
            }
            plan.prepend([retain]);
            added_step = true;
        }
        added_step
    }

    /// Finds the PVCs that are deleted as a side effect of the plan although a pod still needs
    /// them, and adds the steps that bind each PV to a recreated PVC.
    fn restore_claims(&self, plan: &mut Plan, after: &World) {
        let before = self.outcome.forecast.world();
        for ((id, old), claim) in before.claims().zip(self.cluster().claims.iter()) {
            let object = ObjectRef::from_object(claim);
            let disappears = old.bound
                && !before.is_claim_lost(id)
                && after.claim(id).is_some_and(|claim| claim.removed);
            // A Terminating pod is replaced even if it has exited, provided that it has a
            // controller other than a Job.
            let will_be_replaced = |pod: &Pod| {
                pod.meta.deletion_requested_at.is_some()
                    && self
                        .input_owner(pod)
                        .is_some_and(|owner| owner.is_some_and(|owner| owner.kind != Kind::Job))
            };
            let needed = self.consumers(claim).any(|pod| {
                (!pod.is_finished() || will_be_replaced(pod))
                    && !pod.ephemeral.contains(&object.name)
            });
            // A PVC that a Job owns is not deleted until some time after the Job has failed.
            let owned_by_job =
                claim.meta.deletion_requested_at.is_none() && claim.is_owned_by_job();
            if !disappears
                || !needed
                || owned_by_job
                || plan.has(&Action::DeleteClaim(object.clone()))
            {
                continue;
            }
            let Some(volume) = non_empty(&claim.volume).filter(|_| !self.is_unbound(claim)) else {
                continue;
            };
            if plan.cannot_rebind.iter().any(|name| name == volume) {
                continue;
            }

            plan.prepend([Action::ReserveVolume(VolumeRef::of(volume, claim))]);
            self.stop_consumers(plan, claim);
            let Some(consumer) = self.template_consumer(claim) else {
                plan.recreate(Manifest::Claim(object, ClaimEdit::Rebind));
                continue;
            };
            if self.input.controller_of(consumer).is_none() {
                let name = self.qualified_name(&claim.meta, claim.name());
                let file = script::file(&object);
                plan.prepend([Action::Save(Manifest::Claim(
                    object.clone(),
                    ClaimEdit::Rebind,
                ))]);
                plan.risks.push(RiskKind::SideEffect.risk(localized!(
                    "StatefulSet が PVC {name} を再作成しない場合は、{file} から作成してください。",
                    "If no StatefulSet recreates PVC {name}, create it from {file}."
                )));
            }
            plan.push(Action::AwaitClaim(object));
        }
    }

    /// Deletes the pods that use a reserved PVC if only a rollout would replace them. No rollout
    /// happens if the new template equals theirs, which would leave the PVC in the Lost phase.
    fn stop_consumers(&self, plan: &mut Plan, claim: &Claim) {
        for pod in self.consumers(claim).filter(|pod| pod.is_ready()) {
            let stops = || {
                plan.iter()
                    .filter(|action| action.may_stop(self.input, pod))
            };
            let is_rollout = |action: &Action| action.inner().rollout_target().is_some();
            if stops().next().is_some() && stops().all(is_rollout) {
                plan.push(Action::DeletePod(ObjectRef::from_object(pod)));
            }
        }
    }

    /// Recreates the pods without a controller that disappear as a side effect.
    fn restore_pods(&self, plan: &mut Plan, after: &World) {
        let before = self.outcome.forecast.world();
        for ((id, old), pod) in self.initial_pods() {
            let object = ObjectRef::from_object(pod);
            // Assume that a Terminating pod on an unreachable node was evicted, and that any other
            // Terminating pod was deleted on purpose.
            let evicted = old
                .node_id()
                .and_then(|node| before.node(node))
                .is_some_and(|node| !node.is_ready());
            // An evicted pod is not recreated if it would compete with the diagnosed pod for a PVC.
            let blocks_goal = match self.outcome.goal {
                Goal::Pod(goal) => goal != id && self.shares_claim(goal, pod),
                _ => false,
            };
            let should_run = if evicted {
                !blocks_goal
            } else {
                old.is_active()
            };
            let wanted = !old.is_finished() && should_run;
            let saved = plan.iter().any(
                |action| matches!(action.inner(), Action::Save(copy) if *copy.object() == object),
            );
            if old.owner.is_some() || !wanted || saved || object.find_pod(after).is_some() {
                continue;
            }
            // If the owner is unknown, the step says that a controller may recreate the pod.
            if self
                .input_owner(pod)
                .map_or(!evicted, |owner| owner.is_none())
            {
                plan.recreate(Manifest::Pod(object, PodEdit::Reschedule));
            }
        }
    }

    /// Returns whether a PV has the reclaim policy `Retain`, or is in `deleted`, in which case
    /// another step sets that policy.
    fn is_retained(&self, volume: &str, deleted: &[(VolumeId, Loss)]) -> bool {
        self.input
            .volumes
            .get("", volume)
            .is_some_and(|pv| pv.reclaim.is(ReclaimPolicy::Retain))
            || deleted.iter().any(|(_, loss)| loss.volume == volume)
    }

    /// Returns the scheduled pods that no longer exist in `after`.
    pub(super) fn terminated_pods(&self, after: &World) -> impl Iterator<Item = &Pod> {
        let pods = self.initial_pods();
        pods.filter(|((id, old), _)| {
            old.node_id().is_some() && after.pod(*id).is_some_and(|pod| pod.removed)
        })
        .map(|(_, pod)| pod)
    }

    /// Returns whether a simulated pod mounts one of the PVCs of `other`.
    fn shares_claim(&self, id: PodId, other: &Pod) -> bool {
        self.pod(id).is_some_and(|pod| {
            pod.meta.may_be_in(&other.meta.namespace)
                && pod.claim_names().any(|claim| other.mounts(claim))
        })
    }
}

impl Plan {
    /// Removes the second deletion of a pod that has no controller and has not been recreated.
    fn drop_repeated_deletions(&mut self) {
        // Only a pod without a controller is saved.
        let is_saved = |pod: &ObjectRef| {
            let mut actions = self.iter();
            actions.any(|action| matches!(action, Action::Save(copy) if copy.object() == pod))
        };
        let is_repeated = |index: &usize| {
            let action @ Action::DeletePod(pod) = &self.steps[*index].action else {
                return false;
            };
            let earlier = self.steps[..*index].iter().rev().map(|step| &step.action);
            let mut since_creation = earlier.take_while(|earlier| !earlier.recreates(pod));
            is_saved(pod) && since_creation.any(|earlier| earlier == action)
        };
        for index in Vec::from_iter((0..self.steps.len()).rev().filter(is_repeated)) {
            self.steps.remove(index);
        }
    }
}
