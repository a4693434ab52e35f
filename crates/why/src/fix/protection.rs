//! Adds protective steps to a fix, based on what the fix deletes in the simulation.
//!
//! PVs are retained and rebound. PVCs and pods that no controller would recreate are saved first
//! and recreated afterwards.

use super::simulation::{Simulation, mounts};
use super::{Context, Intent, Plan, Topic, is_repair, script};
use crate::diagnostic::action::{Action, ClaimEdit, Manifest, ObjectRef, PodEdit, VolumeRef};
use std::cell::LazyCell;
use tsunagu_convert::data_loss::Loss;
use tsunagu_convert::shell::namespace_option;
use tsunagu_convert::text::{Text, format_list, format_object, format_pods, localized};
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Kind, Observation, Parsed, Pod, non_empty};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{Command, Goal, PodId, VolumeId, World};
use tsunagu_model::volume::ReclaimPolicy;

impl Context<'_> {
    /// Returns the plan with its protective steps, or `None` if the simulator rejects it.
    pub(super) fn protect(&self, mut plan: Plan) -> Option<Plan> {
        if plan.intent == Intent::FinishDeletion {
            return Some(plan);
        }
        self.omit_commands_if_paused(&mut plan);
        self.save_before_stopping(&mut plan);
        plan.drop_repeated_deletions();
        let before = self.outcome.forecast.world();
        let after = Simulation::run(before, &plan.actions)?.settle();
        let deleted = self.deleted_volumes(&plan.actions, &after);

        let changes_retention = self.retain_claims(&mut plan);
        let after = if changes_retention {
            Simulation::run(before, &plan.actions)?.settle()
        } else {
            after
        };
        self.restore_claims(&mut plan, &after);
        self.restore_pods(&mut plan, &after);
        self.omit_commands_if_operator_managed(&mut plan);
        self.omit_commands_if_finalizer_blocks(&mut plan);

        let terminating = self.terminating_claim_warnings(&plan.actions, &after);
        plan.warn_about(Topic::Aftermath, terminating);

        // Raise quotas first, so that they cannot block a later step. The simulation represents
        // raising a quota as deleting it.
        plan.actions.sort_by_key(|action| {
            !matches!(action.manual_effect(), Some(Command::DeleteQuota(..)))
        });
        // Recreate pods last, because the scheduler rejects a pod whose PVC is still missing.
        let reserves_volume = plan
            .actions
            .iter()
            .any(|action| matches!(action, Action::ReserveVolume(_)));
        if reserves_volume {
            plan.actions
                .sort_by_key(|action| matches!(action.inner(), Action::Create(Manifest::Pod(..))));
        }

        // A PV has to be rebound manually if it loses its PVC and is not reserved for a new one, or
        // if the plan switches to another volume.
        let releases_volume =
            !changes_retention && deleted.iter().any(|(_, loss)| !plan.reserves(&loss.volume));
        let abandons_volume =
            plan.intent != Intent::KeepData && !self.losses(&plan.actions, &after).is_empty();
        // If the diagnosed object is a Terminating PV, it is removed along with its PVC and cannot
        // be rebound.
        let is_volume_terminating = matches!(self.outcome.goal, Goal::Volume(_));
        if (releases_volume || abandons_volume) && !is_volume_terminating {
            plan.notes.push(super::rebind_instructions());
        }
        plan = self.retain_possibly_owned(plan, &after, &deleted);
        let retain = [
            self.retain_unsimulated(&plan, &deleted),
            self.retain_volumes(&deleted),
        ];
        for step in retain.into_iter().flatten() {
            plan = step.then(plan);
        }
        self.check_unobserved_storage(&mut plan, &after);
        Some(plan)
    }

    /// Moves the step that saves a pod ahead of every step that can stop that pod. In a combined
    /// plan, the first part may delete a pod that the second part recreates.
    fn save_before_stopping(&self, plan: &mut Plan) {
        for index in 0..plan.actions.len() {
            let Action::Save(Manifest::Pod(object, _)) = &plan.actions[index] else {
                continue;
            };
            let Some(pod) = self.cluster().pods.get(&object.namespace, &object.name) else {
                continue;
            };
            let first_stop = (0..index)
                .rev()
                .take_while(|&earlier| !plan.actions[earlier].recreates(object))
                .filter(|&earlier| plan.actions[earlier].may_stop(self.input, pod))
                .last();
            if let Some(first_stop) = first_stop {
                plan.actions[first_stop..=index].rotate_right(1);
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

    /// Returns the step that sets these PVs to `Retain`, if there are any.
    pub(super) fn retain_volumes(&self, volumes: &[(VolumeId, Loss)]) -> Option<Plan> {
        let Text { ja, en } = match volumes {
            [] => return None,
            [(_, loss)] => loss.subject(),
            _ => {
                let count = volumes.len();
                let claims: Vec<&str> = volumes.iter().map(|(_, loss)| &*loss.claim).collect();
                if claims.iter().any(|name| placeholder::is_placeholder(name)) {
                    localized!("{count} 個の PV", "{count} PVs")
                } else {
                    let claims = format_list(&claims);
                    localized!("PVC {claims} の PV", "the PVs bound to PVCs {claims}")
                }
            }
        };
        let retain = |(id, loss): &(VolumeId, Loss)| {
            let volume = self.outcome.forecast.world().volume(*id);
            let claim = volume.and_then(|volume| self.claim(volume.claim?));
            Action::RetainVolume(VolumeRef {
                name: loss.volume.clone(),
                claim: ObjectRef::from_object(claim.unwrap_or(&Claim::default())),
            })
        };
        let mut plan = Plan::new(
            localized!(
                "データを残すため、{ja} の再クレームポリシーを Retain にする。",
                "To keep the data, set the reclaim policy of {en} to Retain."
            ),
            volumes.iter().map(retain),
        );
        plan.notes
            .extend(volumes.iter().flat_map(|(_, loss)| loss.assumptions()));
        Some(plan)
    }

    /// Retains the PVs whose PVC may be garbage-collected along with a pod or Job. Only the PVC's
    /// manifest shows its owner. Without the manifest, a PVC is considered at risk if it is mounted
    /// by a bare pod or a Job's pod that no longer exists in `after`.
    fn retain_possibly_owned(
        &self,
        mut plan: Plan,
        after: &World,
        deleted: &[(VolumeId, Loss)],
    ) -> Plan {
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
            let volume = non_empty(&claim.volume).filter(|volume| {
                !placeholder::is_placeholder(volume) || !placeholder::is_placeholder(name)
            })?;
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
            Some(Action::RetainVolume(VolumeRef {
                name: volume.into(),
                claim: ObjectRef::from_object(claim),
            }))
        };
        let claims = self
            .terminated_pods(after)
            .filter(may_own)
            .flat_map(|pod| pod.claim_names().map(move |name| (pod, name)));
        let steps: Vec<_> = claims.filter_map(retain).collect();
        if steps.is_empty() {
            return plan;
        }
        // A repair has no command, so as a step of its own this precaution would look like the fix.
        if plan.actions.iter().all(is_repair) {
            plan.actions.splice(..0, steps);
            let warning = localized!(
                "Pod が所有する PVC は Pod とともに削除されます。念のため、先に Pod が使う各 PV の再クレームポリシーを Retain にしてください。",
                "If the pod owns its PVCs, they are deleted along with it. As a precaution, set the reclaim policy of its PVs to Retain first."
            );
            plan.warn_about(Topic::DataLoss, [warning]);
            return plan;
        }
        let description = localized!(
            "Pod が所有する PVC は Pod とともに削除されるため、念のため、Pod が使う各 PV の再クレームポリシーを Retain にする。",
            "Set the reclaim policy of the pod's PVs to Retain, in case the pod owns its PVCs and they are deleted along with it."
        );
        Plan::new(description, steps).then(plan)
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
    fn retain_unsimulated(&self, plan: &Plan, deleted: &[(VolumeId, Loss)]) -> Option<Plan> {
        let input = self.input;
        let is_stopped = |pod: &&Pod| {
            plan.actions
                .iter()
                .any(|action| match action.manual_effect() {
                    Some(Command::PowerOff(node)) => pod
                        .node_name()
                        .is_none_or(|name| name == self.outcome.node(*node).meta.name),
                    _ => action.may_stop(input, pod),
                })
        };
        let is_node_wide = plan.actions.iter().any(Action::stops_all_pods_on_node);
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
                let mut workloads = plan.actions.iter().filter_map(Action::workload);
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
            Some(Action::RetainVolume(VolumeRef {
                name: name.into(),
                claim: ObjectRef::from_object(claim),
            }))
        };

        let description = localized!(
            "Pod が停止すると PVC が削除されるおそれのある PV の再クレームポリシーを Retain にする。",
            "Set the reclaim policy to Retain on the PVs whose PVCs may be deleted when the affected pods stop."
        );
        let mut retain_plan = Plan::new(description, input.claims.iter().filter_map(retain));
        retain_plan.warn(
            localized!(
                "保持した PV を再バインドするまで、それを使っていた Pod は空のボリュームで起動するか、Pending のままになります。",
                "Until you rebind a retained PV, the pod that used it starts with an empty volume or remains Pending."
            )
            .and(&super::rebind_instructions()),
        );
        (!retain_plan.actions.is_empty()).then_some(retain_plan)
    }

    /// Omits rollout commands for a paused Deployment. Resuming it would also roll out pending
    /// changes, which the user has to review first.
    fn omit_commands_if_paused(&self, plan: &mut Plan) {
        for action in &mut plan.actions {
            let Some(ObjectRef {
                kind,
                namespace,
                name,
            }) = action.rollout_target()
            else {
                continue;
            };
            let workload = self.input.workloads(*kind).get(namespace, name);
            if workload.is_some_and(|workload| workload.paused) {
                plan.warnings.push((
                    Topic::Caution,
                    localized!(
                        "Deployment {name} は一時停止中です。保留中の変更を確認してから、再開(rollout resume)してください。",
                        "Deployment {name} is paused. Review its pending changes, then resume it with \"kubectl rollout resume\"."
                    ),
                ));
                *action = action.clone().without_command();
            }
        }
    }

    /// Omits commands that change a workload owned by an operator, which would revert them. The
    /// change belongs in the custom resource.
    fn omit_commands_if_operator_managed(&self, plan: &mut Plan) {
        let owned = plan
            .actions
            .iter()
            .filter_map(|action| action.inner().workload())
            .find_map(|object| {
                let workload = self
                    .input
                    .workloads(object.kind)
                    .get(&object.namespace, &object.name)?;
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
        for action in &mut plan.actions {
            if action.workload().is_some() {
                *action = action.clone().without_command();
            }
        }
    }

    /// Omits commands that depend on the deletion of a PVC with another controller's finalizer,
    /// because that deletion may never finish.
    fn omit_commands_if_finalizer_blocks(&self, plan: &mut Plan) {
        let blocked = plan
            .actions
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
        plan.omit_dependent_commands();
    }

    /// Keeps the PVCs of a StatefulSet that is scaled down, including those of replicas that the
    /// input does not show. Returns whether any step was added.
    fn retain_claims(&self, plan: &mut Plan) -> bool {
        let mut added_step = false;
        for action in plan.actions.clone() {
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
            let instruction = match set.and_then(|set| set.when_scaled.value()) {
                Some(Parsed::Known(ReclaimPolicy::Retain)) => continue,
                Some(_) => localized!(
                    "スケールダウンで PVC が削除されないよう、StatefulSet {name} の whenScaled を Delete から Retain に変更する。",
                    "Change the whenScaled retention policy of StatefulSet {name} from Delete to Retain, so that scaling down does not delete its PVCs."
                ),
                None => localized!(
                    "スケールダウンで PVC が削除されないよう、念のため StatefulSet {name} の whenScaled を Retain にする。",
                    "Make sure that the whenScaled retention policy of StatefulSet {name} is Retain, so that scaling down does not delete its PVCs."
                ),
            };
            plan.prepend_instruction(instruction);
            plan.actions
                .insert(0, Action::RetainClaims(workload.clone()));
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
                || plan.has_action(&Action::DeleteClaim(object.clone()))
            {
                continue;
            }
            let Some(volume) = non_empty(&claim.volume).filter(|_| !self.is_unbound(claim)) else {
                continue;
            };
            if plan.cannot_rebind.iter().any(|name| name == volume) {
                continue;
            }

            plan.actions.insert(
                0,
                Action::ReserveVolume(VolumeRef {
                    name: volume.into(),
                    claim: object.clone(),
                }),
            );
            let name = self.qualified_name(&claim.meta, claim.name());
            if let Some(consumer) = self.template_consumer(claim) {
                if self.input.controller_of(consumer).is_none() {
                    let file = script::file(&object);
                    plan.actions.insert(
                        0,
                        Action::Save(Manifest::Claim(object.clone(), ClaimEdit::Rebind)),
                    );
                    plan.warn(localized!(
                        "PVC {name} は、今も PV と一致する volumeClaimTemplates から作成されたものと仮定しています。再作成されない場合は、{file} から作成してください。",
                        "This fix assumes that PVC {name} was created from volumeClaimTemplates that still match its PV. If the PVC is not recreated automatically, create it from {file}."
                    ));
                }
                plan.actions.push(Action::AwaitClaim(object));
                plan.prepend_instruction(localized!(
                    "StatefulSet が再作成する PVC {name} が同じ PV にバインドされるよう、その PV の spec.claimRef.uid を削除する。",
                    "Remove spec.claimRef.uid from the PV bound to PVC {name}, so that it is rebound when the StatefulSet recreates the PVC."
                ));
            } else {
                plan.recreate(Manifest::Claim(object, ClaimEdit::Rebind));
                plan.prepend_instruction(localized!(
                    "PVC {name} のマニフェストをファイルに保存し、その PV の spec.claimRef.uid を削除する。",
                    "Save the manifest of PVC {name} to a file and remove spec.claimRef.uid from its PV."
                ));
                plan.append_instruction(localized!(
                    "その後、そのマニフェストから PVC {name} を再作成して、同じ PV にバインドする。",
                    "After that, recreate PVC {name} from that manifest so that it binds to the same PV."
                ));
            }
        }
    }

    /// Recreates the pods without a controller that disappear as a side effect.
    fn restore_pods(&self, plan: &mut Plan, after: &World) {
        let before = self.outcome.forecast.world();
        let mut names = Vec::new();
        let mut may_have_controller = false;
        for ((id, old), pod) in before.pods().zip(self.cluster().pods.iter()) {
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
            let saved = plan.actions.iter().any(
                |action| matches!(action.inner(), Action::Save(copy) if *copy.object() == object),
            );
            if old.owner.is_some() || !wanted || saved || object.find_pod(after).is_some() {
                continue;
            }
            let manifest = Manifest::Pod(object, PodEdit::Reschedule);
            match self.input_owner(pod) {
                // The pod is known to have no owner.
                Some(None) => plan.recreate(manifest),
                // The owner is unknown, so a controller may recreate the pod. Save its manifest,
                // but leave it to the user to create the pod.
                None if !evicted => {
                    may_have_controller = true;
                    plan.actions.insert(0, Action::Save(manifest.clone()));
                    plan.actions
                        .push(Action::Create(manifest).without_command());
                }
                _ => continue,
            }
            names.push(self.qualified_name(&pod.meta, pod.name()));
        }
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let (manifests, them) = match names[..] {
            [] => return,
            [_] => ("manifest", "it"),
            _ => ("manifests", "them"),
        };
        let (names, pods) = (format_list(&names), format_pods(&names));
        if may_have_controller {
            plan.prepend_instruction(localized!(
                "{names} がコントローラーで管理されていない場合は、あとで再作成できるようマニフェストを保存する。",
                "If no controller manages {pods}, save the {manifests} so that you can recreate {them} afterwards."
            ));
        } else {
            plan.prepend_instruction(localized!(
                "コントローラーのない Pod ({names}) のマニフェストを保存する。",
                "Save the {manifests} of {pods}, because no controller will recreate {them}."
            ));
            plan.append_instruction(localized!(
                "最後に、{names} を再作成する。",
                "Finally, recreate {pods}."
            ));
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
        let pods = self
            .outcome
            .forecast
            .world()
            .pods()
            .zip(self.cluster().pods.iter());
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
    fn has_action(&self, action: &Action) -> bool {
        self.actions
            .iter()
            .any(|existing| existing.inner() == action)
    }

    /// Removes the second deletion of a pod that has no controller and has not been recreated.
    fn drop_repeated_deletions(&mut self) {
        for action in std::mem::take(&mut self.actions) {
            if let Action::DeletePod(pod) = &action {
                let earlier = || {
                    self.actions
                        .iter()
                        .rev()
                        .take_while(|earlier| !earlier.recreates(pod))
                };
                // Only a pod without a controller is saved.
                let is_saved = earlier().any(|earlier| earlier.saved_object() == Some(pod));
                if is_saved && earlier().any(|earlier| *earlier == action) {
                    continue;
                }
            }
            self.actions.push(action);
        }
    }

    /// Adds an instruction to the start of the description.
    fn prepend_instruction(&mut self, instruction: Text) {
        self.description = instruction.then(&self.description);
    }

    /// Adds an instruction to the end of the description.
    fn append_instruction(&mut self, instruction: Text) {
        self.description = std::mem::take(&mut self.description).and(&instruction);
    }

    /// Saves a manifest before the other steps, and creates it after them.
    fn recreate(&mut self, manifest: Manifest) {
        self.actions.insert(0, Action::Save(manifest.clone()));
        self.actions.push(Action::Create(manifest));
    }
}
