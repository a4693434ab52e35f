//! Plans for a PVC that is not bound or is stuck Terminating. If a plan requires the user to
//! create an object, the simulation assumes that the object is configured correctly.

use super::simulation::{matching_claim, satisfying_label, working_class};
use super::volume::overwrite_warning;
use super::{Context, Intent, Plan, assign_volume, equal_candidates, reclaim};
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::{Action, ClaimEdit, Manifest};
use crate::diagnostic::plan::PlannedStep;
use crate::evidence::similar_claim;
use crate::simulation::Resolution;
use crate::text::localized;
use std::fmt::Display;
use tsunagu_convert::text::{format_list, format_object, format_pods, list_names};
use tsunagu_convert::{ObjectRef, VolumeRef, mismatches, name, name_ordinal};
use tsunagu_effects::rebind_instructions;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::observed::{Node, Volume};
use tsunagu_model::cluster::{
    self, Blocker, ClaimId, ClaimSpec, Command, Goal, Operation, PodSpec, Rule, VolumeId,
    VolumeSpec,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{ReclaimPolicy, VolumeBindingMode};
use tsunagu_parser::observed::{
    self, Claim, ClaimStatus, Fact, Observation, Pod, PodStatus, StorageClass, VolumeMode,
    VolumeStatus, is_multi_node, non_empty, text,
};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

/// The largest edit distance at which a StorageClass name counts as a typo of another.
const MAX_TYPO_DISTANCE: usize = 2;

impl<'a> Context<'a> {
    /// Appends fixes to `plans` if `blocker` involves a PVC that is missing, unbound, Lost,
    /// Terminating or waiting for a file system resize, or a bound PV that is being deleted.
    pub(super) fn propose_for_claim(&self, blocker: &Blocker, plans: &mut Vec<Plan>) {
        let world = &self.outcome.world;
        if blocker.rule == Rule::ClaimMissing {
            plans.extend(self.create_missing_claim(blocker));
            return;
        }
        let Some(id) = self.claim_to_fix(blocker) else {
            return;
        };
        if blocker.rule == Rule::VolumeBound {
            plans.extend(self.migrate_data(blocker, id));
            return;
        }
        let (Some(claim), Some(simulated)) = (self.claim(id), world.claim(id)) else {
            return;
        };
        let spec = &simulated.spec;
        if let Some(mismatch) = self.outcome.volume_mismatch(blocker) {
            self.propose_for_volume_mismatch(claim, spec, mismatch, plans);
            return;
        }
        let class = text(&claim.class).unwrap_or_default();
        let is_static = self
            .cluster()
            .classes
            .get("", class)
            .is_some_and(StorageClass::is_static);
        let has_no_classes = self.input.lists(observed::Kind::StorageClass)
            && self.input.classes.iter().next().is_none();

        match blocker.rule {
            Rule::StorageClassNotFound => {
                let best = self.best_class(claim, |_| true);
                plans.extend(self.reprovision(
                    claim,
                    best,
                    localized!("既存の StorageClass", "an existing StorageClass"),
                ));
                let description = match best {
                    Some(best) if strsim::osa_distance(class, best) <= MAX_TYPO_DISTANCE => {
                        localized!(
                            "{class} という名前が正しい場合は、その名前の StorageClass を作成します。",
                            "If the name {class} is correct, create a StorageClass with that name."
                        )
                    }
                    _ => localized!(
                        "{class} という名前の StorageClass を作成します。",
                        "Create a StorageClass named {class}."
                    ),
                };
                if let Some(new_class) = spec.class.clone().and_then(working_class) {
                    let create = Action::manual(Command::CreateStorageClass(new_class));
                    plans.push(Plan::new(description, [create]));
                }
            }
            Rule::NoStorageClass if has_no_classes && !claim.classless => {
                plans.extend(install_provisioner())
            }
            Rule::NoStorageClass => {
                let best = self.best_class(claim, |_| true);
                plans.extend(self.reprovision(
                    claim,
                    best,
                    localized!(
                        "storageClassName に既存の StorageClass",
                        "storageClassName set to an existing StorageClass"
                    ),
                ));
                if self.input.default_class().is_none() && !claim.classless {
                    let class = best.and_then(|name| self.input.classes.get("", name));
                    plans.extend(
                        class.map_or_else(install_provisioner, |class| {
                            Some(set_default_class(class))
                        }),
                    );
                }
            }
            Rule::NoVolumeToBind if !is_static => {
                let wanted = localized!(
                    "allowedTopologies に一致するノードがある StorageClass",
                    "a StorageClass whose allowedTopologies match at least one node"
                );
                plans.extend(self.reprovision(claim, None, wanted));
            }
            Rule::VolumeLost if world.is_claim_lost(id) => {
                self.propose_for_lost_claim(claim, spec, plans)
            }
            Rule::NoVolumeToBind | Rule::NoProvisioner | Rule::VolumeLost => {
                plans.extend(self.correct_volume_name(claim, spec));
                plans.extend(create_volume(spec));
            }
            Rule::SelectorUnsupported => plans.extend(self.reprovision(
                claim,
                None,
                localized!("空の selector", "its selector removed"),
            )),
            Rule::WaitForFirstConsumer | Rule::FileSystemResizePending => {
                let plan = match self.consumers(claim).next() {
                    Some(pod) if pod.node_name().is_none() => None,
                    Some(pod) => ObjectRef::from_object(pod)
                        .find_pod(world)
                        .and_then(|id| self.remove_node_name(id)),
                    None => start_consumer(claim, spec),
                };
                plans.extend(plan);
            }
            Rule::ClaimInUse | Rule::ClaimTerminating => {
                self.propose_for_terminating_claim(id, claim, plans)
            }
            _ => {}
        }
    }

    /// Returns the plan that gives the blocked Pending PVC the PV of an earlier PVC of its name.
    pub(super) fn reclaim_own_volume(&self) -> Option<Plan> {
        let id = self.claim_to_fix(self.outcome.root_blocker()?)?;
        let claim = self.claim(id)?;
        let action = reclaim(self.index, &claim.meta.namespace, claim.name())?;
        Some(Plan::from_actions([action]))
    }

    /// Returns a note if `actions` give the diagnosed PVC a `WaitForFirstConsumer` StorageClass and
    /// no simulated pod uses the PVC. The time until it binds is then unknown.
    pub(super) fn first_consumer_note(&self, actions: &[Action]) -> Option<Text> {
        let Goal::Claim(id) = self.outcome.goal else {
            return None;
        };
        let class = actions.iter().find_map(|action| match action.inner() {
            Action::Create(Manifest::Claim(_, ClaimEdit::Provision(class)))
            | Action::SetDefaultClass(class) => self.input.classes.get("", class),
            _ => None,
        })?;
        let is_unused = self.consumers(self.claim(id)?).next().is_none();
        let name = &class.meta.name;
        (is_unused && has_delayed_binding(class)).then(|| {
            localized!(
                "StorageClass {name} は WaitForFirstConsumer のため、PVC は、それを使う Pod がスケジュールされるまで Pending のままです。",
                "StorageClass {name} uses WaitForFirstConsumer, so the PVC stays Pending until a pod that uses it is scheduled."
            )
        })
    }

    /// Returns the PVC that `blocker` refers to, or else the first PVC of its pod that is Lost,
    /// unbound or Terminating.
    pub(super) fn claim_to_fix(&self, blocker: &Blocker) -> Option<ClaimId> {
        let world = &self.outcome.world;
        let is_blocked =
            |claim: &cluster::Claim| !claim.bound || claim.deletion_requested_at.is_some();
        blocker.refs.claim.or_else(|| {
            self.outcome
                .claims(blocker)
                .find(|id| world.is_claim_lost(*id) || world.claim(*id).is_some_and(is_blocked))
        })
    }

    /// Returns the number of typos, if a PVC appears to misspell the name of this StorageClass.
    fn typo_distance(&self, claim: &Claim, class: &StorageClass) -> Option<usize> {
        let missing = non_empty(&claim.class).filter(|it| self.input.classes.get("", it).is_none());
        let distance = strsim::osa_distance(missing?, &class.meta.name);
        (distance <= MAX_TYPO_DISTANCE).then_some(distance)
    }

    /// Returns the best StorageClass for a PVC, among those that can provision it and for which
    /// `is_allowed` returns `true`. A class whose name the PVC appears to misspell comes first,
    /// followed by the default class.
    fn best_class(
        &self,
        claim: &Claim,
        is_allowed: impl Fn(&StorageClass) -> bool,
    ) -> Option<&'a str> {
        let distance = |class: &StorageClass| self.typo_distance(claim, class);
        let driver = |class: &StorageClass| self.input.drivers.get("", text(&class.provisioner)?);
        // Assume that a class provides file shares if it needs no attachment (which rules out block
        // storage) and binds immediately (which rules out node-local storage).
        let is_shareable = |class: &StorageClass| {
            let mut volumes = self
                .input
                .volumes
                .iter()
                .filter(|volume| text(&volume.class) == Some(&class.meta.name));
            let is_file_share = driver(class)
                .is_some_and(|driver| driver.attach_required == Some(false))
                && !has_delayed_binding(class);
            is_file_share
                || volumes.any(|volume| {
                    is_multi_node(&volume.modes) && !volume.volume_mode.is(VolumeMode::Block)
                })
        };
        let classes = self
            .input
            .classes
            .iter()
            .filter(|class| !class.is_static() && is_allowed(class));
        let classes = classes.filter(|class| {
            !is_multi_node(&claim.modes) || is_shareable(class) || distance(class).is_some()
        });
        let default = self.input.default_class().map(|class| &class.meta.name);
        let best = classes.min_by_key(|class| {
            (
                distance(class).unwrap_or(usize::MAX),
                default != Some(&class.meta.name),
                driver(class).is_none(),
                !has_delayed_binding(class),
            )
        });
        best.map(|class| class.meta.name.as_str())
    }

    /// Recreates a PVC so that it gets a new volume of `class`. If `class` is `None`, the
    /// user has to edit the PVC manually, and `wanted` completes "Recreate the PVC with …".
    pub(super) fn reprovision(
        &self,
        claim: &'a Claim,
        class: Option<&str>,
        wanted: Text,
    ) -> Option<Plan> {
        let Text { ja, en } = class.map_or(wanted, |class| {
            localized!("StorageClass {class}", "StorageClass {class}")
        });
        let name = claim.name();
        let object = ObjectRef::from_object(claim);
        let in_tree = class
            .and_then(|name| self.input.classes.get("", name))
            .and_then(in_tree_warning);
        let class = class.map_or_else(new_object_name, String::from);
        let description = localized!(
            "{ja} を指定して PVC {name} を再作成します。",
            "Recreate PVC {name} with {en}."
        );
        if let Some(mut plan) = self.reprovision_from_template(claim, &class, Text { ja, en }) {
            plan.warn_about(RiskKind::SideEffect, in_tree);
            return Some(plan);
        }
        let manifest = Manifest::Claim(object.clone(), ClaimEdit::Provision(class));
        let steps = [
            Action::Save(manifest.clone()),
            Action::DeleteClaim(object),
            Action::Create(manifest),
        ];
        let mut plan = Plan::new(
            description,
            [check_unchanged(claim)].into_iter().chain(steps),
        );
        plan.warn_about(RiskKind::SideEffect, in_tree);
        if self.is_ephemeral(claim) {
            plan.omit_commands(|_| true);
            let advice = localized!(
                "この PVC はエフェメラルボリュームのものなので、Pod の volumeClaimTemplate を変更して Pod を再作成します。",
                "The PVC belongs to an ephemeral volume, so make the change in the pod's volumeClaimTemplate and recreate the pod."
            );
            plan = plan.reword(|instruction| instruction.and(&advice));
        } else if self.may_have_template(claim) {
            plan.omit_commands(|_| true);
            // A Lost PVC needs only a new volume, which the unchanged template provides.
            if !claim.status.is(ClaimStatus::Lost) {
                let advice = localized!(
                    "StatefulSet やオペレーターが PVC を管理している場合は、先に PVC のテンプレートに同じ変更を加えます。",
                    "If a StatefulSet or an operator manages the PVC, make the same change in its PVC template first."
                );
                plan = plan.reword(|instruction| instruction.and(&advice));
                plan.notes.push(localized!(
                    "StatefulSet の volumeClaimTemplates を変更するには、--cascade=orphan で Pod を残したまま StatefulSet を削除し、再作成します。",
                    "To change a StatefulSet's volumeClaimTemplates, delete the StatefulSet with --cascade=orphan, which keeps its pods running, and create it again."
                ));
            }
        }
        Some(plan)
    }

    /// Handles a driver that rejects a multi-node access mode. Retrying does not help, because
    /// access modes are immutable.
    pub(super) fn replace_unsupported_class(&self, id: ClaimId, error: &str) -> Option<Plan> {
        // Look for the terms of the CSI specification, `VolumeCapability.AccessMode.MULTI_NODE_*`.
        // The first term matches both "capability" and "capabilities".
        let error = error.to_lowercase().replace([' ', '_', '-'], "");
        let rejected = ["volumecapabilit", "accessmode", "multinode"]
            .iter()
            .any(|term| error.contains(term));
        let claim = self
            .claim(id)
            .filter(|claim| rejected && is_multi_node(&claim.modes))?;
        let current = self
            .input
            .classes
            .get("", text(&claim.class).unwrap_or_default());
        let other_driver = |class: &StorageClass| {
            current.is_some_and(|current| text(&current.provisioner) != text(&class.provisioner))
        };
        let wanted = localized!(
            "複数ノードに対応する StorageClass",
            "a StorageClass that supports multi-node access"
        );
        let mut plan = self.reprovision(claim, self.best_class(claim, other_driver), wanted)?;
        plan.warn(localized!(
            "複数ノードに対応する StorageClass は通常ファイル共有で、ブロックストレージとは性能やロックの動作が異なります。1 ノードで足りるなら、代わりに ReadWriteOnce にしてください。",
            "A StorageClass with multi-node access usually provides a file share, whose performance and locking differ from those of block storage. If only one node needs the volume, request ReadWriteOnce instead."
        ));
        Some(plan)
    }

    /// Returns whether the PVC may come from a template, in which case a controller would recreate
    /// it unchanged. A name such as `data-web-0` suggests a StatefulSet, and is enough if the input
    /// does not show the owner of any pod that uses the PVC.
    fn may_have_template(&self, claim: &'a Claim) -> bool {
        let has_ordinal = name_ordinal(claim.name()).is_some();
        claim.owner.is_some()
            || self.template_consumer(claim).is_some()
            || (has_ordinal
                && self
                    .consumers(claim)
                    .all(|pod| self.input_owner(pod).is_none()))
    }

    /// Returns whether the PVC belongs to a generic ephemeral volume.
    fn is_ephemeral(&self, claim: &'a Claim) -> bool {
        self.consumers(claim)
            .any(|pod| pod.ephemeral.contains(&claim.meta.name))
    }

    /// Makes a StatefulSet recreate a PVC, along with the PVCs of other replicas that are Pending
    /// with the same StorageClass. Returns `None` if the PVC does not come from a simulated
    /// `volumeClaimTemplates` entry.
    fn reprovision_from_template(
        &self,
        claim: &'a Claim,
        class: &str,
        Text { ja, en }: Text,
    ) -> Option<Plan> {
        let world = self.outcome.forecast.world();
        let consumer = self.template_consumer(claim)?;
        let workload = self.workload(consumer)?;
        let id = workload.pod.find_pod(world)?;
        let set = workload.object.name.clone();
        let templates = &world
            .workload(world.pod(id)?.owner?.workload)?
            .spec
            .claim_templates;
        let claim_name =
            |template: &ClaimSpec, pod: &Pod| format!("{}-{}", template.name, pod.name());
        let (index, template) = templates
            .iter()
            .enumerate()
            .find(|(_, candidate)| claim_name(candidate, consumer) == claim.meta.name)?;
        let manifest = self.input.stateful_sets.get(&claim.meta.namespace, &set);
        let declared = manifest.and_then(|set| set.claim_templates.get(index));

        let affected = self.replicas(id).filter_map(|(_, pod)| {
            let other = self
                .cluster()
                .claims
                .get(&claim.meta.namespace, &claim_name(template, pod))?;
            let same_problem =
                other.status.is(ClaimStatus::Pending) && text(&other.class) == text(&claim.class);
            (same_problem || other.meta.name == claim.meta.name).then_some((pod, other))
        });
        let affected: Vec<_> = affected.collect();
        let checks = affected.iter().map(|(_, claim)| check_unchanged(claim));
        let changes_template = template.class != name(class);
        let change = changes_template.then(|| Action::SetTemplateClass {
            workload,
            index,
            class: class.into(),
        });
        let description = if changes_template {
            localized!(
                "volumeClaimTemplates に {ja} を指定して、StatefulSet {set} を再作成します(--cascade=orphan で Pod は残します)。",
                "Recreate StatefulSet {set} (--cascade=orphan keeps its pods), with {en} in its volumeClaimTemplates."
            )
        } else {
            let claim = claim.name();
            localized!(
                "StatefulSet が {ja} で PVC {claim} を再作成するよう、Pod を削除します。",
                "Delete the pod, so that the StatefulSet recreates PVC {claim} with {en}."
            )
        };
        let claims = affected
            .iter()
            .map(|(_, claim)| ObjectRef::from_object(*claim));
        let pods = affected.iter().map(|(pod, _)| ObjectRef::from_object(*pod));
        let deletions = claims
            .map(Action::DeleteClaim)
            .chain(pods.map(Action::DeletePod));
        let mut plan = Plan::new(description, checks.chain(change).chain(deletions));
        // Exact commands need the name of a real StorageClass and the position of the template in
        // the StatefulSet's manifest.
        if is_unnamed(class)
            || declared.is_none_or(|declared| declared.meta.name != template.name.as_str())
        {
            plan.omit_commands(|_| true);
        }
        Some(plan)
    }

    /// Returns plans that replace a volume in the wrong topology with a new one. If the pod has
    /// several volumes, only those whose topology is in the input are considered.
    pub(super) fn replace_volumes(&self, blocker: &Blocker) -> impl Iterator<Item = Plan> {
        let claims: Vec<_> = self
            .outcome
            .claims(blocker)
            .filter_map(|id| self.claim(id))
            .collect();
        let is_only_claim = claims.len() == 1;
        claims.into_iter().filter_map(move |claim| {
            let volume = text(&claim.volume).and_then(|name| self.input.volumes.get("", name));
            if !is_only_claim && volume.is_none_or(|volume| volume.topology.is_none()) {
                return None;
            }
            // The deletion would hang if another pod uses the PVC. Suggest commands only if the
            // input proves that no scheduled pod does.
            let mut others = self.input.pods.iter().filter(|pod| {
                pod.node_name().is_some() && pod.meta.namespace == claim.meta.namespace
            });
            let unused = self.input.lists(observed::Kind::Pod)
                && others.all(|pod| pod.claims.is_some() && !pod.mounts(claim.name()));
            let wanted = localized!(
                "WaitForFirstConsumer の StorageClass",
                "a WaitForFirstConsumer StorageClass"
            );
            let class = if unused {
                self.best_class(claim, has_delayed_binding)
            } else {
                None
            };
            self.reprovision(claim, class, wanted)
        })
    }

    /// Proposes to restore the PV of a Lost PVC, or to start over with an empty volume.
    fn propose_for_lost_claim(&self, claim: &'a Claim, spec: &ClaimSpec, plans: &mut Vec<Plan>) {
        let volume = self.index.lasting_volume_of(claim);
        let description = localized!(
            "ストレージ側にボリュームが残っていれば、同じ名前で PV を再作成します。",
            "If the backing volume still exists, recreate its PV with the same name."
        );
        plans.extend(match volume {
            Some(volume) => self.restore_claim_ref(claim, volume),
            None => create_volume(spec).map(|plan| plan.reword(|_| description)),
        });

        let wanted = localized!(
            "アノテーション pv.kubernetes.io/bind-completed を削除し、空の spec.volumeName",
            "neither spec.volumeName nor the annotation pv.kubernetes.io/bind-completed, so that it can bind to a new volume"
        );
        let Some(mut plan) = self.reprovision(claim, None, wanted) else {
            return;
        };
        let holders = self
            .consumers(claim)
            .filter(|pod| pod.node_name().is_some());
        let holders = holders.map(ObjectRef::from_object);
        plan.prepend(holders.map(|pod| Action::DeletePod(pod).without_command()));
        let whereabouts = match volume.map(|it| &it.meta.name) {
            Some(name) => localized!(
                "データは PV {name} に残ります。",
                "The data stays on PV {name}."
            ),
            None => localized!(
                "データはバックアップから復元する必要があります。",
                "You have to restore the data from a backup."
            ),
        };
        // The safety check announces the loss of a PV that names the PVC.
        let mut own = (self.index).unbound_volumes(&claim.meta.namespace, claim.name());
        if own.next().is_none() {
            plan = plan.reword(|instruction| instruction.and(&whereabouts));
        }
        let running = self.input.pods.iter().filter(|pod| {
            pod.status.is(PodStatus::Running)
                && pod.meta.may_be_in(&claim.meta.namespace)
                && pod.mounts(claim.name())
        });
        let names: Vec<&str> = running.map(Pod::name).collect();
        if !names.is_empty() {
            let (names, pods) = (format_list(&names), format_pods(&names));
            let rescue = localized!(
                "ボリュームがまだマウントされている間に、{names} から必要なデータをコピーします。",
                "Copy any data that you need out of {pods} while the volume is still mounted."
            );
            plan = Plan::new(rescue, [Action::manual(Command::Advance(Millis(0)))]).then(plan);
        }
        plans.push(Plan {
            intent: Intent::AbandonVolume,
            ..plan
        });
    }

    /// Returns the PV of a Lost PVC to it, unless another PVC has that PV or waits for it.
    fn restore_claim_ref(&self, claim: &Claim, volume: &observed::Volume) -> Option<Plan> {
        let (name, claim_name) = (&volume.meta.name, claim.name());
        let is_own = volume.refers_to(claim);
        if !is_own && (!volume.is_released() || self.index.has_other_owner(volume, claim)) {
            return None;
        }
        let description = localized!(
            "PV {name} の claimRef に PVC {claim_name} の UID を設定して、データを PVC に戻します。",
            "Put the UID of PVC {claim_name} into the claimRef of PV {name}, which gives the PVC its data back."
        );
        let mut plan = Plan::new(
            description,
            [Action::RestoreClaimRef(VolumeRef::of(name, claim))],
        );
        plan.warn_about(
            RiskKind::DataLoss,
            (!is_own).then(|| overwrite_warning(&[volume])),
        );
        Some(plan)
    }

    /// Handles a Terminating PVC. A deletion cannot be canceled, so the plans complete it. The
    /// `safety` module later adds the steps that retain the PV and rebind it to a new PVC.
    fn propose_for_terminating_claim(&self, id: ClaimId, claim: &'a Claim, plans: &mut Vec<Plan>) {
        let name = claim.name();
        let finalize = Operation::FinalizeClaim(id);
        let holders: Vec<&Pod> = self
            .consumers(claim)
            .filter(|pod| pod.node_name().is_some())
            .collect();
        let mut actions: Vec<_> = holders
            .iter()
            .map(|pod| Action::DeletePod(ObjectRef::from_object(*pod)))
            .collect();
        if holders.is_empty() || self.outcome.hypothesis.failure(finalize).is_some() {
            let description = localized!(
                "PVC {name} を使う Pod をすべて停止して、削除を完了させます。",
                "Stop all pods that use PVC {name} so that its deletion can complete."
            );
            actions.insert(0, Action::manual(Command::Repair(finalize)));
            plans.push(Plan::new(description, actions));
            return;
        }

        let names: Vec<_> = holders.iter().map(|pod| pod.name()).collect();
        let (names, pods) = (format_list(&names), format_pods(&names));
        let description = localized!(
            "{names} を削除して、PVC {name} の削除を完了させます。",
            "Delete {pods} so that the deletion of PVC {name} can complete."
        );
        let delete = Plan::new(description, actions.clone());
        let world = &self.outcome.world;
        let holder_ids = || {
            holders
                .iter()
                .filter_map(|pod| ObjectRef::from_object(*pod).find_pod(world))
        };
        let is_unreachable = |id: &NodeId| {
            world
                .node(*id)
                .is_some_and(|node| !node.is_ready() && node.removed_at.is_none())
        };
        let unreachable_node = holder_ids()
            .filter_map(|id| world.pod(id)?.node_id())
            .find(is_unreachable);
        if let Some(node) = unreachable_node {
            let recoveries = self.recover_node(&self.outcome.node(node).meta.name);
            plans.extend(recoveries.map(|recovery| delete.clone().then(recovery)));
            return;
        }
        for pod in holder_ids() {
            let is_stuck_unmounting = self.propose_for_stuck_unmount(pod, plans);
            if is_stuck_unmounting {
                return;
            }
        }

        plans.push(self.replace_replicas(claim).unwrap_or(delete));
        if self.outcome.goal == Goal::Claim(id) {
            let description = localized!(
                "PVC もデータも不要であれば、{names} を削除します。",
                "If you no longer need the PVC or its data, delete {pods}."
            );
            // Omit the commands if they would delete a pod that has no controller to recreate it.
            if holders
                .iter()
                .any(|pod| !pod.is_finished() && pod.controller().is_none())
            {
                actions = actions.into_iter().map(Action::without_command).collect();
            }
            plans.push(Plan {
                intent: Intent::FinishDeletion,
                ..Plan::new(description, actions)
            });
        }
    }

    /// Replaces, one at a time, the replicas of a StatefulSet that have a Terminating PVC. Returns
    /// `None` unless there are several, all Ready and up to date, and `claim` belongs to one of them.
    fn replace_replicas(&self, claim: &'a Claim) -> Option<Plan> {
        let set = self.workload(self.template_consumer(claim)?)?.object;
        let mut replicas = Vec::new();
        for pod in self.index.pods_of(&set) {
            let claims = self.index.claims_of(&ObjectRef::from_object(pod));
            let claims = claims.iter().filter_map(|it| it.find(&self.input.claims));
            let claims = Vec::from_iter(claims.filter(|claim| claim.is_terminating()));
            if !claims.is_empty() {
                let is_own =
                    |it: &&Claim| self.index.users_of(&ObjectRef::from_object(*it)).len() == 1;
                let volumes = claims
                    .iter()
                    .map(|it| non_empty(&it.volume).map(String::from));
                let is_current = self
                    .input
                    .controller_of(pod)
                    .is_none_or(|it| it.is_source_of(pod));
                (pod.is_ready() && is_current && claims.iter().all(is_own)).then_some(())?;
                replicas.push((ObjectRef::from_object(pod), volumes.collect::<Option<_>>()?));
            }
        }
        replicas.sort_by_key(|(pod, _)| name_ordinal(&pod.name));
        let first = &replicas.first().filter(|_| replicas.len() > 1)?.0.name;
        let description = localized!(
            "PVC の削除を完了させるため、Pod を 1 つずつ置き換えます。まず {first} を削除します。",
            "Replace one pod at a time, so that the deletions can complete. Start with Pod {first}."
        );
        let mut plan = Plan::from_actions(replicas.into_iter().flat_map(|(pod, volumes)| {
            [
                Action::DeletePod(pod.clone()),
                Action::AwaitReady(pod, volumes),
            ]
        }));
        plan.steps.pop();
        plan.steps[0] = PlannedStep::main(description, plan.steps[0].action.clone());
        Some(plan)
    }

    /// Handles a PV that was deleted while it is still bound.
    fn migrate_data(&self, blocker: &Blocker, id: ClaimId) -> Option<Plan> {
        let volume = self.outcome.objects(&blocker.refs).volume;
        let claim = text(&volume.claim)?.trim_start_matches('/');
        let mut plan = Plan::new(
            localized!(
                "PVC {claim} のデータを新しい PVC にコピーし、コピーが完了したら元の PVC を削除します。",
                "Copy the data from PVC {claim} to a new PVC, and delete the original PVC when the copy is complete."
            ),
            [Action::manual(Command::DeleteClaim(id))],
        );
        plan.warn(localized!(
            "Terminating の PV の削除は取り消せません。現在の Pod が停止すると、このボリュームは再アタッチできません。",
            "The deletion of a Terminating PV cannot be canceled. Once the pods that use it stop, the volume cannot be attached again."
        ));
        Some(plan)
    }

    /// Creates a pod's missing PVC, and rebinds it if its PV still exists.
    fn create_missing_claim(&self, blocker: &Blocker) -> Option<Plan> {
        let world = &self.outcome.world;
        let pod = &world.pod(blocker.refs.pod?)?.spec;
        let missing = pod
            .claims
            .iter()
            .find(|name| world.claim_named(&pod.namespace, name).is_none())?;
        // If the input still has the PVC, it was deleted during the simulation. Only wait for that
        // deletion, because the `safety` module adds the steps that recreate the PVC.
        let old_claim = self
            .cluster()
            .claims
            .get(pod.namespace.as_str(), missing.as_str());
        if old_claim.is_some_and(|claim| !self.is_unbound(claim)) {
            return Some(Plan::from_actions([]));
        }
        let claim = ObjectRef::new(
            observed::Kind::Pvc,
            pod.namespace.as_str(),
            missing.as_str(),
        );
        let create = [Action::CreateMissingClaim(claim.clone())];
        let observed_pod = self.pod(blocker.refs.pod?);
        if observed_pod.is_some_and(|pod| pod.ephemeral.contains(&claim.name)) {
            let description = localized!(
                "エフェメラルボリュームの PVC を Kubernetes が作成できるよう、Pod の FailedBinding イベントにあるエラーを解消します。",
                "Fix the error in the pod's FailedBinding event, so that Kubernetes can create the PVC for the ephemeral volume."
            );
            return Some(Plan::new(description, create));
        }
        let Some(volume) = self
            .input
            .former_volume(pod.namespace.as_str(), missing.as_str())
        else {
            let similar = observed_pod
                .and_then(|pod| similar_claim(self.input, &pod.meta.namespace, &claim.name));
            let Text { ja, en } = self.correct_claim_name(observed_pod);
            let description = match similar.map(Claim::name) {
                Some(similar) => localized!(
                    "Pod が使うべき PVC が {similar} であれば、{ja}。そうでなければ、Pod と同じ Namespace に PVC {missing} を作成します。",
                    "If the pod is meant to use PVC {similar}, {en}. Otherwise, create PVC {missing} in the pod's namespace."
                ),
                None => localized!(
                    "Pod と同じ Namespace に PVC {missing} を作成します。名前が誤っている場合は、{ja}。",
                    "Create PVC {missing} in the pod's namespace. If that name is wrong, {en}."
                ),
            };
            return Some(Plan::new(description, create));
        };
        let deleting =
            volume.status.is(VolumeStatus::Released) && !volume.reclaim.is(ReclaimPolicy::Retain);
        let is_released = volume.is_released();
        let volume = &volume.meta.name;
        let reference = VolumeRef::new(volume, &claim.namespace, &claim.name);
        if deleting {
            let description = localized!(
                "PV {volume} を再バインドします。この PV は削除中ですが、まだ PVC {missing} のデータが残っている可能性があります。",
                "Rebind PV {volume}. The PV is being deleted, but may still hold the data from PVC {missing}."
            );
            let retain = Action::RetainVolume(reference);
            let actions = [retain]
                .into_iter()
                .chain(create.map(Action::without_command));
            return Some(Plan {
                notes: vec![rebind_instructions()],
                ..Plan::new(description, actions)
            });
        }
        let description = localized!(
            "PVC {missing} を再作成し、データが残っている PV {volume} に再バインドします。",
            "Recreate PVC {missing} and rebind it to PV {volume}, which still has its data."
        );
        if self.cluster().volumes.get("", volume).is_none() {
            let manual_steps = create.map(Action::without_command);
            return Some(Plan {
                notes: vec![rebind_instructions()],
                ..Plan::new(description, manual_steps)
            });
        }

        // The PV is Available if an earlier attempt has already removed the UID from its
        // `claimRef`.
        let reclaim = is_released.then(|| Action::ReclaimVolume(reference.clone()));
        let rebind = Action::RebindReleased(reference);
        // The PVC is created first, so that the PV is unchanged if that fails.
        Some(Plan::new(description, [rebind].into_iter().chain(reclaim)))
    }

    /// Returns a clause that says how to change a pod's `claimName`, which is immutable.
    fn correct_claim_name(&self, pod: Option<&Pod>) -> Text {
        let owner = pod.and_then(|pod| self.input_owner(pod));
        if matches!(owner, Some(None)) {
            return localized!(
                "正しい claimName で Pod を再作成する",
                "recreate the pod with the correct claimName"
            );
        }
        let Some(workload) = owner.and(pod).and_then(|pod| self.workload(pod)) else {
            return localized!(
                "Pod のマニフェストまたはテンプレートの claimName を修正して、Pod を再作成する",
                "correct claimName in the pod's manifest or template, and recreate the pod"
            );
        };
        let object = format_object(workload.object.kind, &workload.object.name);
        // By default, a StatefulSet does not update a pod that has never become Ready.
        if workload.object.kind == observed::Kind::StatefulSet {
            localized!(
                "{object} の Pod テンプレートの claimName を修正してから、Pod を削除する",
                "correct claimName in the pod template of {object}, and then delete the pod"
            )
        } else {
            localized!(
                "{object} の Pod テンプレートの claimName を修正する",
                "correct claimName in the pod template of {object}"
            )
        }
    }

    /// Binds a Pending PVC to a static PV that nearly matches.
    pub(super) fn bind_near_match(&self, blocker: &Blocker) -> Option<Plan> {
        let world = &self.outcome.world;
        let id = self.claim_to_fix(blocker)?;
        let spec = &world.claim(id).filter(|it| !it.bound)?.spec;
        let is_stuck = self.outcome.resolution == Resolution::NeedsAction
            && blocker.rule != Rule::WaitForFirstConsumer
            && spec.volume_name.is_none();
        let claim = self.claim(id).filter(|_| is_stuck)?;
        let claim = self.input.claims.counterpart(claim)?;
        // A PVC that misspells a StorageClass asks for a volume of that class.
        let meant = Vec::from_iter(self.input.classes.iter().filter_map(|class| {
            let (name, distance) = (&*class.meta.name, self.typo_distance(claim, class)?);
            (distance * 3 <= name.len()).then_some(Some(name))
        }));
        let mut near = self.index.near_matches(claim);
        near.retain(|volume| meant.is_empty() || meant.contains(&non_empty(&volume.class)));
        near.retain(|volume| !self.index.is_meant_for_other(volume, claim));
        let is_fitting =
            |it: &&observed::Volume| mismatches(claim, it) == [Rule::StorageClassMismatch];
        let fitting = Vec::from_iter(near.iter().copied().filter(is_fitting));
        if !fitting.is_empty() {
            let note = localized!(
                "claimRef を設定すれば、StorageClass が違ってもバインドされます。",
                "With a claimRef, the StorageClass may differ."
            );
            return Some(assign_volume(claim, &fitting).reword(|text| text.and(&note)));
        }
        let volume = near.first()?;
        let simulated = world.volume(world.volume_named(&name(&volume.meta.name)?)?)?;
        let description = self.describe_recreation(claim, volume, mismatches(claim, volume)[0]);
        // `propose_for_volume_mismatch` has the same plan for the PV that the headline names.
        (self.outcome.volume_mismatch(blocker).is_none())
            .then(|| recreate_to_match(description, claim, spec, &simulated.spec))
    }

    /// Recreates a PVC whose `volumeName` is that of no PV, for one of the static PVs that fit it.
    fn correct_volume_name(&self, claim: &Claim, spec: &ClaimSpec) -> Option<Plan> {
        let claim = self.input.claims.counterpart(claim)?;
        non_empty(&claim.volume).filter(|_| self.index.volume_of(claim).is_none())?;
        let mut fitting = self.index.exact_matches(claim);
        fitting.retain(|volume| !self.index.is_meant_for_other(volume, claim));
        let corrected = ClaimSpec {
            volume_name: Some(name(&fitting.first()?.meta.name)?),
            ..spec.clone()
        };
        let name = claim.name();
        let Text { ja, en } = list_names(fitting.iter().map(|it| &*it.meta.name));
        let description = localized!(
            "spec.volumeName に、データがある PV を指定して PVC {name} を再作成します。条件を満たす PV: {ja}。",
            "Recreate PVC {name} with spec.volumeName set to the PV that has its data. PVs that fit: {en}."
        );
        let mut plan = recreate(description, claim, corrected);
        plan.warn_about(RiskKind::DataLoss, [overwrite_warning(&[])]);
        Some(plan)
    }

    /// Says how to recreate a PVC so that `rule` no longer keeps it from binding to `volume`.
    fn describe_recreation(&self, claim: &Claim, volume: &observed::Volume, rule: Rule) -> Text {
        let name = claim.name();
        let Text { ja, en } = matching_setting(claim, volume, rule);
        let description = localized!(
            "{ja} を指定して PVC {name} を再作成します。",
            "Recreate PVC {name} with {en}."
        );
        let near = self
            .index
            .near_matches(self.input.claims.counterpart(claim).unwrap_or(claim));
        if near.len() < 2 || non_empty(&claim.volume).is_some() {
            return description;
        }
        let names = Vec::from_iter(near.iter().map(|it| &*it.meta.name)).join(", ");
        description.and(&localized!(
            "PV {names} は同じくらい条件に近いため、必要なデータがあるものに合わせ、それを spec.volumeName に指定します。",
            "PVs {names} come equally close, so match the one that has your data, and name it in spec.volumeName."
        ))
    }

    /// Handles a PV that nearly matches the PVC.
    fn propose_for_volume_mismatch(
        &self,
        claim: &'a Claim,
        spec: &ClaimSpec,
        (volume_id, observed_volume, rule): (VolumeId, &observed::Volume, Rule),
        plans: &mut Vec<Plan>,
    ) {
        let Some(volume) = self.outcome.world.volume(volume_id) else {
            return;
        };
        let name = &observed_volume.meta.name;
        let is_released = observed_volume.is_released();
        if spec.volume_name.is_none() {
            plans.extend(create_volume(spec));
        }
        if self.index.has_other_owner(observed_volume, claim)
            || (!is_released && self.index.is_meant_for_other(observed_volume, claim))
        {
            return;
        }
        // `reclaim_own_volume` handles the PV of an earlier PVC with the same name, unless there
        // are several.
        if is_released && self.reclaim_own_volume().is_none() {
            let candidates = equal_candidates(self.index, claim, observed_volume);
            plans.push(assign_volume(claim, &candidates));
        }
        let claim_ref = volume.spec.claim_ref.as_ref();
        let is_reserved = volume.claim.is_none()
            && claim_ref
                .is_some_and(|other| other.namespace == spec.namespace && other.name == spec.name);
        if volume.is_unclaimed() || is_reserved {
            // For a Released PV, this plan follows the one above, which may be sufficient.
            let description = if is_released {
                localized!(
                    "PVC が Pending のままであれば、PV {name} と同じ StorageClass、サイズ、アクセスモード、volumeMode で再作成します。",
                    "If the PVC stays Pending, recreate it with the same StorageClass, size, access modes and volume mode as the PV."
                )
            } else {
                self.describe_recreation(claim, observed_volume, rule)
            };
            plans.push(recreate_to_match(description, claim, spec, &volume.spec));
        } else if spec.volume_name.is_some() {
            let cannot_provision = non_empty(&claim.class).is_none_or(|class| {
                let class = self.input.classes.get("", class);
                class.is_some_and(StorageClass::is_static)
            });
            let wanted = if cannot_provision {
                localized!(
                    "空の spec.volumeName と、動的プロビジョニングを行う StorageClass",
                    "spec.volumeName removed and storageClassName set to a StorageClass that provisions volumes"
                )
            } else {
                localized!(
                    "空または別の PV の spec.volumeName",
                    "spec.volumeName removed or set to an available PV"
                )
            };
            if let Some(mut plan) = self.reprovision(claim, None, wanted) {
                if is_released {
                    plan.intent = Intent::AbandonVolume;
                    let risk = localized!(
                        "Pod は PV {name} のデータなしで起動します。",
                        "The pod starts without the data on PV {name}."
                    );
                    plan.warn_about(RiskKind::DataLoss, [risk]);
                }
                plans.push(plan);
            }
        }
    }
}

/// Returns the manual steps that replace a PVC with one that has another spec.
fn recreate(description: Text, claim: &Claim, spec: ClaimSpec) -> Plan {
    let delete = Action::DeleteClaim(ObjectRef::from_object(claim)).without_command();
    Plan::new(
        description,
        [delete, Action::manual(Command::CreateClaim(spec))],
    )
}

/// Returns the manual steps that replace a PVC with one that matches a PV.
fn recreate_to_match(
    description: Text,
    claim: &Claim,
    spec: &ClaimSpec,
    volume: &VolumeSpec,
) -> Plan {
    let mut plan = recreate(description, claim, matching_claim(spec.clone(), volume));
    if spec.volume_name.is_none() && volume.claim_ref.is_none() {
        plan.warn_about(RiskKind::DataLoss, [overwrite_warning(&[])]);
    }
    plan
}

fn has_delayed_binding(class: &StorageClass) -> bool {
    class.binding.is(VolumeBindingMode::WaitForFirstConsumer)
}

/// Returns a step that checks that a PVC has not been bound or rebound since the input was
/// captured. It runs before the PVC is deleted.
fn check_unchanged(claim: &Claim) -> Action {
    match non_empty(&claim.volume).filter(|_| !claim.status.is(ClaimStatus::Pending)) {
        Some(volume) => Action::CheckBound(VolumeRef::of(volume, claim)),
        None => Action::CheckPending(ObjectRef::from_object(claim)),
    }
}

fn set_default_class(storage_class: &StorageClass) -> Plan {
    let class = storage_class.meta.name.as_str();
    let description = localized!(
        "{class} をデフォルトの StorageClass にします。",
        "Make {class} the default StorageClass."
    );
    let mut plan = Plan::new(description, [Action::SetDefaultClass(class.into())]);
    plan.warn(localized!(
        "{class} をデフォルトにすると、クラスター内の storageClassName のない PVC は、今後のものも含めてすべて {class} になります。",
        "Making {class} the default affects every pending or future PVC in the cluster that has no storageClassName."
    ));
    plan.warn_about(RiskKind::SideEffect, in_tree_warning(storage_class));
    plan
}

/// Returns a warning if a StorageClass uses an in-tree provisioner.
fn in_tree_warning(class: &StorageClass) -> Option<Text> {
    let name = &class.meta.name;
    let provisioner = text(&class.provisioner).filter(|name| name.starts_with("kubernetes.io/"))?;
    Some(localized!(
        "StorageClass {name} は in-tree のプロビジョナー {provisioner} を使います。現在の Kubernetes では、対応する CSI ドライバーがインストールされていなければ動作しません。",
        "StorageClass {name} uses the in-tree provisioner {provisioner}. In current versions of Kubernetes, this provisioner works only if the corresponding CSI driver is installed."
    ))
}

/// Adds a default StorageClass, for a cluster that may have no provisioner at all.
fn install_provisioner() -> Option<Plan> {
    let description = localized!(
        "CSI ドライバーなどのプロビジョナーがなければインストールし、その StorageClass をデフォルトにします。",
        "Install a CSI driver or another provisioner if the cluster has none, and make its StorageClass the default."
    );
    let create = Action::manual(Command::CreateStorageClass(working_class(
        new_model_name()?
    )?));
    let set_default = Action::SetDefaultClass(new_object_name()).without_command();
    Some(Plan::new(description, [create, set_default]))
}

/// Starts a pod that uses the PVC. The simulation also adds a node, so that the pod can be
/// scheduled.
fn start_consumer(claim: &Claim, spec: &ClaimSpec) -> Option<Plan> {
    let pod = PodSpec {
        namespace: spec.namespace.clone(),
        ..PodSpec::new(new_model_name()?, vec![spec.name.clone()])
    };
    let name = claim.name();
    Some(Plan::new(
        localized!(
            "PVC {name} を使う Pod を起動します。",
            "Start a pod that uses PVC {name}."
        ),
        [
            Command::RegisterNode(Node::ready(new_model_name()?).spec),
            Command::CreatePod(pod),
        ]
        .map(Action::manual),
    ))
}

/// Returns whether the selector of a simulated PVC only stands in for a requirement that the input
/// does not show.
fn has_assumed_selector(claim: &ClaimSpec) -> bool {
    let mut values = claim.selector.iter().flat_map(|required| &required.values);
    values.any(|value| &**value == Unnamed::Nowhere.name())
}

fn create_volume(claim: &ClaimSpec) -> Option<Plan> {
    let mut description = localized!(
        "PVC の StorageClass、サイズ、アクセスモード、volumeMode に一致する PV を作成します。",
        "Create a PV that matches the PVC's StorageClass, size, access modes and volume mode."
    );
    if claim.volume_name.is_some() {
        description = description.and(&localized!(
            "PV の名前は、PVC の spec.volumeName と同じにします。",
            "Give it the name in the PVC's spec.volumeName."
        ));
    } else if has_assumed_selector(claim) {
        description = description.and(&localized!(
            "PVC に selector がある場合は、それに一致するラベルを PV に付けます。",
            "If the PVC has a selector, give the PV matching labels."
        ));
    } else if !claim.selector.is_empty() {
        description = description.and(&localized!(
            "PV には、PVC の selector に一致するラベルを付けます。",
            "Give it the labels that the PVC's selector requires."
        ));
    }
    Some(Plan::new(
        description,
        [Action::manual(matching_volume(claim)?)],
    ))
}

/// Describes the setting that a PVC needs so that `rule` no longer keeps it from binding to
/// `volume`. The text completes "Recreate the PVC with …".
fn matching_setting(claim: &Claim, volume: &observed::Volume, rule: Rule) -> Text {
    let name = &volume.meta.name;
    match rule {
        Rule::VolumeTooSmall => {
            let value = value_suffix(&volume.capacity);
            localized!(
                "PV {name} の容量{value}以下の requests.storage",
                "a storage request no larger than the capacity of PV {name}{value}"
            )
        }
        Rule::StorageClassMismatch => {
            let value = value_suffix(&volume.class);
            localized!(
                "PV {name} と同じ storageClassName{value}",
                "the same storageClassName as PV {name}{value}"
            )
        }
        Rule::VolumeModeMismatch => {
            let value = value_suffix(&volume.volume_mode);
            localized!(
                "PV {name} と同じ volumeMode{value}",
                "the same volumeMode as PV {name}{value}"
            )
        }
        Rule::AccessModesMismatch => {
            let value = value_suffix(&volume.modes);
            localized!(
                "PV {name} が対応している accessModes{value}",
                "access modes that PV {name} supports{value}"
            )
        }
        Rule::LabelsMismatch if claim.selector.as_ref().is_some_and(|fact| fact.line > 0) => {
            localized!(
                "PV {name} のラベルに一致する selector",
                "a selector that matches the labels of PV {name}"
            )
        }
        _ => localized!(
            "PV {name} に一致するサイズ、アクセスモード、selector",
            "a size, access modes and selector that match PV {name}"
        ),
    }
}

/// Formats the value of a field as ` (VALUE)`. Returns an empty string if the value does not come
/// from the input.
fn value_suffix(field: &Option<Fact<impl Display>>) -> String {
    let fact = field.as_ref().filter(|fact| fact.line > 0);
    match fact.map(|fact| fact.value.to_string()).as_deref() {
        None => String::new(),
        Some("") => r#" ("")"#.into(),
        Some(value) => format!(" ({value})"),
    }
}

/// Returns a placeholder name for an object that the user has to create.
fn new_object_name() -> String {
    Unnamed::Class.numbered(1)
}

/// Returns [`new_object_name`] as a name for the simulator.
fn new_model_name() -> Option<Name> {
    name(&new_object_name())
}

/// Returns the command that creates a PV to which `claim` can bind.
fn matching_volume(claim: &ClaimSpec) -> Option<Command> {
    let labels = claim
        .selector
        .iter()
        .filter(|requirement| !requirement.matches(&[]))
        .map(satisfying_label)
        .collect();
    let defaults = Volume::bound(
        claim.volume_name.clone().or(new_model_name())?,
        name(Unnamed::Driver.name())?,
        claim.namespace.clone(),
        claim.name.clone(),
    )
    .spec;
    Some(Command::CreateVolume(VolumeSpec {
        class: claim.class.clone(),
        size: claim.size.clone(),
        access_modes: claim.access_modes,
        block: claim.block,
        labels,
        claim_ref: None,
        ..defaults
    }))
}
