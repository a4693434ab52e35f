//! Plans that give a PVC a StorageClass that can provision it.

use super::{check_unchanged, new_model_name, new_object_name};
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::{Action, ClaimEdit, Manifest, TemplateEdit};
use crate::fix::simulation::working_class;
use crate::fix::{Context, Plan};
use crate::text::localized;
use tsunagu_convert::{ObjectRef, name, name_ordinal};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::observed::Node;
use tsunagu_model::cluster::{Blocker, ClaimId, ClaimSpec, Command, Goal, PodSpec};
use tsunagu_model::volume::VolumeBindingMode;
use tsunagu_parser::observed::{
    self, Claim, ClaimStatus, Observation, Pod, StorageClass, VolumeMode, is_multi_node, text,
};
use tsunagu_parser::unnamed::is_unnamed;

impl<'a> Context<'a> {
    /// Returns a note if `actions` give the diagnosed PVC a `WaitForFirstConsumer` StorageClass and
    /// no simulated pod uses the PVC. The time until it binds is then unknown.
    pub(in crate::fix) fn first_consumer_note(&self, actions: &[Action]) -> Option<Text> {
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

    /// Returns the best StorageClass for a PVC, among those that can provision it and for which
    /// `is_allowed` returns `true`. A class whose name the PVC appears to misspell comes first,
    /// followed by the default class.
    pub(super) fn best_class(
        &self,
        claim: &Claim,
        is_allowed: impl Fn(&StorageClass) -> bool,
    ) -> Option<&'a str> {
        let distance = |class: &StorageClass| self.index.typo_distance(claim, class);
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
    pub(in crate::fix) fn reprovision(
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
    pub(in crate::fix) fn replace_unsupported_class(
        &self,
        id: ClaimId,
        error: &str,
    ) -> Option<Plan> {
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
        let change = changes_template.then(|| {
            Action::EditClaimTemplates(workload, vec![(index, TemplateEdit::Class(class.into()))])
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
    pub(in crate::fix) fn replace_volumes(&self, blocker: &Blocker) -> impl Iterator<Item = Plan> {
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
}

fn has_delayed_binding(class: &StorageClass) -> bool {
    class.binding.is(VolumeBindingMode::WaitForFirstConsumer)
}

pub(super) fn set_default_class(storage_class: &StorageClass) -> Plan {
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
pub(super) fn install_provisioner() -> Option<Plan> {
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
pub(super) fn start_consumer(claim: &Claim, spec: &ClaimSpec) -> Option<Plan> {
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
