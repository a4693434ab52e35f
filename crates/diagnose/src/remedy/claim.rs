//! Plans for a PVC that is not bound or is stuck Terminating. If the user has to write a new
//! object, the simulation uses a suitable stand-in.

use super::simulation::working_class;
use super::{Context, Intent, Plan};
use crate::answer::action::{Action, ClaimEdit, Manifest, ObjectRef, VolumeRef};
use crate::convert::name;
use crate::text::{Text, listed, say};
use tsunagu_kubectl::observed::{
    self, Claim, ClaimStatus, Class, Observation, Pod, VolumeMode, VolumeStatus, filled, many_nodes, text,
};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::seen::{Node, Volume};
use tsunagu_model::cluster::{
    self, ClaimId, ClaimSpec, Command, Goal, Label, Link, Operation, PodSpec, Rule, VolumeId, VolumeSpec,
};
use tsunagu_model::place::Name;
use tsunagu_model::volume::{Binding, Reclaim};

/// The largest edit distance at which a StorageClass name counts as a typo of another.
const MAX_TYPO_DISTANCE: usize = 2;

impl<'a> Context<'a> {
    pub(super) fn for_claim(&self, link: &Link, plans: &mut Vec<Plan>) -> Option<()> {
        let world = &self.outcome.world;
        if link.rule == Rule::ClaimMissing {
            plans.extend(self.create_missing(link));
            return Some(());
        }
        let troubled = |claim: &cluster::Claim| !claim.bound || claim.deleted.is_some();
        let mut claims = self.outcome.claims(link);
        let id = link
            .about
            .claim
            .or_else(|| claims.find(|id| world.lost(*id) || world.claim(*id).is_some_and(troubled)))?;
        if link.rule == Rule::VolumeBound {
            plans.push(self.migrate(link, id)?);
            return Some(());
        }
        let (spec, claim) = (&world.claim(id)?.spec, self.claim(id)?);
        if let Some((volume, shown, _)) = self.outcome.misfit(link) {
            return self.misfit(id, volume, shown, plans);
        }
        let class = text(&claim.class).unwrap_or_default();
        match link.rule {
            Rule::UnknownClass => {
                plans.extend(self.reprovision(
                    claim,
                    self.best_class(claim, |_| true),
                    say!("既存の StorageClass", "an existing StorageClass"),
                ));
                plans.push(Plan::new(
                    say!(
                        "{class} という名前の StorageClass を作成する。",
                        "Create a StorageClass named {class}."
                    ),
                    [Action::manual(Command::CreateClass(working_class(spec.class.clone()?)?))],
                ));
            }
            Rule::NoClass => {
                let best = self.best_class(claim, |_| true);
                plans.extend(self.reprovision(claim, best, say!("storageClassName", "a storageClassName")));
                plans.extend(
                    best.filter(|_| self.input.default_class().is_none() && !claim.classless)
                        .map(set_default_class),
                );
            }
            Rule::NoVolumeToBind if !self.cluster().classes.get("", class).is_some_and(Class::by_hand) => {
                let wanted = say!(
                    "allowedTopologies に一致するノードがある StorageClass",
                    "a StorageClass whose allowedTopologies include a node"
                );
                plans.extend(self.reprovision(claim, None, wanted));
            }
            Rule::VolumeLost if world.lost(id) => self.lost(claim, spec, plans)?,
            Rule::NoVolumeToBind | Rule::NoProvisioner | Rule::VolumeLost => {
                plans.extend(create_volume(spec))
            }
            Rule::SelectorUnsupported => {
                plans.extend(self.reprovision(claim, None, say!("空の selector", "no selector")))
            }
            Rule::WaitsForFirstConsumer | Rule::NodeResizePending => {
                plans.extend(match self.users(claim).next() {
                    Some(pod) => {
                        self.remove_node_name(ObjectRef::of(pod).pod(world).filter(|_| pod.on().is_some())?)
                    }
                    None => start_consumer(claim, spec),
                })
            }
            Rule::ClaimInUse | Rule::ClaimTerminating => self.terminating(id, claim, plans),
            _ => {}
        }
        Some(())
    }

    /// Returns the StorageClass that a PVC most likely should have, among those that can provision
    /// it.
    fn best_class(&self, claim: &Claim, allowed: impl Fn(&Class) -> bool) -> Option<&'a str> {
        let distance = |class: &Class| {
            let unknown = filled(&claim.class).filter(|wanted| self.input.classes.get("", wanted).is_none());
            let distance = unknown.map(|wanted| strsim::osa_distance(wanted, &class.meta.name));
            distance.filter(|distance| *distance <= MAX_TYPO_DISTANCE)
        };
        let driver = |class: &Class| self.input.drivers.get("", text(&class.provisioner)?);
        // A file share needs no attachment, unlike block storage, and binds immediately, unlike
        // node-local storage.
        let shareable = |class: &Class| {
            let mut volumes =
                self.input.volumes.iter().filter(|volume| text(&volume.class) == Some(&class.meta.name));
            driver(class).is_some_and(|driver| driver.attaches == Some(false)) && !binds_late(class)
                || volumes
                    .any(|volume| many_nodes(&volume.modes) && !volume.volume_mode.is(VolumeMode::Block))
        };
        let classes = self.input.classes.iter().filter(|class| !class.by_hand() && allowed(class));
        let classes = classes
            .filter(|class| !many_nodes(&claim.modes) || shareable(class) || distance(class).is_some());
        let best = classes.min_by_key(|class| {
            (
                distance(class).unwrap_or(usize::MAX),
                class.default != Some(true),
                driver(class).is_none(),
                !binds_late(class),
            )
        });
        best.map(|class| class.meta.name.as_str())
    }

    /// Recreates a PVC so that it gets a new volume of `class`. Without a class, the user has to
    /// supply what `wanted` describes.
    fn reprovision(&self, claim: &'a Claim, class: Option<&str>, wanted: Text) -> Option<Plan> {
        let Text { ja, en } =
            class.map_or(wanted, |class| say!("StorageClass {class}", "StorageClass {class}"));
        let (name, object) = (claim.name(), ObjectRef::of(claim));
        let class = class.map_or_else(placeholder, String::from);
        let sentence = say!("{ja} を指定して PVC {name} を再作成する。", "Recreate PVC {name} with {en}.");
        if let Some(plan) = self.reprovision_from_template(claim, &class, sentence.clone()) {
            return Some(plan);
        }
        let manifest = Manifest::Claim(object.clone(), ClaimEdit::Provision(class));
        let steps = [Action::Save(manifest.clone()), Action::DeleteClaim(object), Action::Create(manifest)];
        let mut plan = Plan::new(sentence, [check_unchanged(claim)].into_iter().chain(steps));
        if self.may_have_template(claim) {
            plan.actions = plan.actions.into_iter().map(Action::by_hand).collect();
            plan.warn(say!(
                "テンプレートから作成された PVC は同じ内容で再作成されるため、先にテンプレートを修正してください。volumeClaimTemplates を変更するには、StatefulSet を --cascade=orphan で削除して再作成します。",
                "If the PVC comes from a template, change that first, or the same PVC is created again. To change volumeClaimTemplates, delete the StatefulSet with --cascade=orphan and recreate it."
            ));
        }
        Some(plan)
    }

    /// Handles a driver that rejects a multi-node access mode. No retry helps, because access modes
    /// are immutable.
    pub(super) fn unsupported_access_mode(&self, id: ClaimId, error: &str) -> Option<Plan> {
        // The terms of the CSI specification: `VolumeCapability.AccessMode.MULTI_NODE_*`.
        let error = error.to_lowercase().replace([' ', '_', '-'], "");
        let refused = ["volumecapabilit", "accessmode", "multinode"].iter().any(|term| error.contains(term));
        let claim = self.claim(id).filter(|claim| refused && many_nodes(&claim.modes))?;
        let current = self.input.classes.get("", text(&claim.class).unwrap_or_default());
        let other_driver = |class: &Class| {
            current.is_some_and(|current| text(&current.provisioner) != text(&class.provisioner))
        };
        let wanted =
            say!("複数ノードに対応する StorageClass", "a StorageClass that supports multi-node access");
        let mut plan = self.reprovision(claim, self.best_class(claim, other_driver), wanted)?;
        plan.warn(say!(
            "ファイル共有はブロックストレージと性能やロックの動作が異なります。1 ノードで足りるなら、代わりに ReadWriteOnce にしてください。",
            "A file share differs from block storage in performance and locking. If one node is enough, request ReadWriteOnce instead."
        ));
        Some(plan)
    }

    /// Whether a controller might recreate the PVC unchanged.
    fn may_have_template(&self, claim: &'a Claim) -> bool {
        let numbered = claim.name().rsplit_once('-').is_some_and(|(_, last)| last.parse::<u32>().is_ok());
        claim.owner.is_some()
            || self.template_user(claim).is_some()
            || self.users(claim).any(|pod| pod.ephemeral.contains(&claim.meta.name))
            || numbered && self.users(claim).all(|pod| self.input_owner(pod).is_none())
    }

    /// Makes a StatefulSet recreate a PVC, and its siblings that are Pending with the same
    /// StorageClass. Returns `None` if the PVC does not come from a simulated template.
    fn reprovision_from_template(&self, claim: &'a Claim, class: &str, sentence: Text) -> Option<Plan> {
        let (world, user) = (self.outcome.forecast.world(), self.template_user(claim)?);
        let workload = self.workload(user)?;
        let (id, set) = (workload.pod.pod(world)?, workload.object.name.clone());
        let templates = &world.workload(world.pod(id)?.owner?.workload)?.spec.claims;
        let claim_name = |template: &ClaimSpec, pod: &Pod| format!("{}-{}", template.name, pod.name());
        let (index, template) =
            templates.iter().enumerate().find(|(_, one)| claim_name(one, user) == claim.meta.name)?;
        let manifest = self.input.stateful_sets.get(&claim.meta.namespace, &set);
        let declared = manifest.and_then(|set| set.claim_templates.get(index));

        let affected = self.replicas(id).filter_map(|(_, pod)| {
            let other = self.cluster().claims.get(&claim.meta.namespace, &claim_name(template, pod))?;
            let alike = other.status.is(ClaimStatus::Pending) && text(&other.class) == text(&claim.class);
            (alike || other.meta.name == claim.meta.name).then_some((pod, other))
        });
        let affected: Vec<_> = affected.collect();
        let mut plan = Plan::new(sentence, affected.iter().map(|(_, claim)| check_unchanged(claim)));
        if template.class != name(class) {
            plan.actions.push(Action::SetTemplateClass { workload, index, class: class.into() });
            plan.sentence = plan.sentence.and(&say!(
                "volumeClaimTemplates は変更できないため、statefulset/{set} も再作成します(--cascade=orphan により、実行中の Pod は残ります)。",
                "Because volumeClaimTemplates are immutable, also recreate statefulset/{set} (--cascade=orphan keeps its pods running)."
            ));
        }
        for (pod, claim) in affected {
            plan.actions
                .extend([Action::DeleteClaim(ObjectRef::of(claim)), Action::DeletePod(ObjectRef::of(pod))]);
        }
        if placeholder::is(class)
            || declared.is_none_or(|declared| declared.meta.name != template.name.as_str())
        {
            plan.actions = plan.actions.into_iter().map(Action::by_hand).collect();
        }
        Some(plan)
    }

    /// Abandons a volume that is in the wrong topology. If the pod has several, the input has to
    /// show which one.
    pub(super) fn replace_volumes(&self, link: &Link) -> impl Iterator<Item = Plan> {
        let claims: Vec<_> = self.outcome.claims(link).filter_map(|id| self.claim(id)).collect();
        let only = claims.len() == 1;
        claims.into_iter().filter_map(move |claim| {
            let volume = text(&claim.volume).and_then(|name| self.input.volumes.get("", name));
            if !only && volume.is_none_or(|volume| volume.places.is_none()) {
                return None;
            }
            // The deletion would hang on any other consumer, so commands require that the input
            // shows them all.
            let mut others = self
                .input
                .pods
                .iter()
                .filter(|pod| pod.on().is_some() && pod.meta.namespace == claim.meta.namespace);
            let unused = self.input.lists(observed::Kind::Pod)
                && others.all(|pod| pod.claims.is_some() && !pod.mounts(claim.name()));
            let wanted = say!("WaitForFirstConsumer の StorageClass", "a WaitForFirstConsumer StorageClass");
            self.reprovision(claim, self.best_class(claim, binds_late).filter(|_| unused), wanted)
        })
    }

    fn lost(&self, claim: &'a Claim, spec: &ClaimSpec, plans: &mut Vec<Plan>) -> Option<()> {
        let sentence = say!(
            "ストレージ側にボリュームが残っていれば、同じ名前で PV を再作成する。",
            "If the backing volume still exists, recreate its PV with the same name."
        );
        plans.push(Plan { sentence, ..create_volume(spec)? });
        let mut plan = self.reprovision(claim, None, say!("空の volumeName", "no volumeName"))?;
        let holders = self.users(claim).filter(|pod| pod.on().is_some());
        plan.actions.splice(..0, holders.map(|pod| Action::DeletePod(ObjectRef::of(pod)).by_hand()));
        plan.warn(say!(
            "新しいボリュームは空です。バックアップから復元してください。",
            "The new volume is empty: restore the data from a backup."
        ));
        plans.push(Plan { intent: Intent::AbandonVolume, ..plan });
        Some(())
    }

    /// Handles a Terminating PVC. Its deletion cannot be canceled, so it has to finish. The
    /// protective steps then rebind the PV.
    fn terminating(&self, id: ClaimId, claim: &'a Claim, plans: &mut Vec<Plan>) {
        let (name, finalize) = (claim.name(), Operation::FinalizeClaim(id));
        let holders: Vec<&Pod> = self.users(claim).filter(|pod| pod.on().is_some()).collect();
        let mut actions: Vec<_> = holders.iter().map(|pod| Action::DeletePod(ObjectRef::of(*pod))).collect();
        if holders.is_empty() || self.outcome.hypothesis.failure(finalize).is_some() {
            let sentence = say!(
                "PVC {name} を使う Pod をすべて停止して、削除を完了させる。",
                "Stop all pods that use PVC {name}, so that its deletion finishes."
            );
            actions.insert(0, Action::manual(Command::Repair(finalize)));
            return plans.push(Plan::new(sentence, actions));
        }
        let pods = listed(&holders.iter().map(|pod| pod.name()).collect::<Vec<_>>());
        let sentence = say!(
            "{pods} を削除して、PVC {name} の削除を完了させる。",
            "Delete {pods} so that the deletion of PVC {name} finishes."
        );
        let delete = Plan::new(sentence, actions.clone());
        let world = &self.outcome.world;
        let mut nodes = holders.iter().filter_map(|pod| world.pod(ObjectRef::of(*pod).pod(world)?)?.on());
        if let Some(node) =
            nodes.find(|id| world.node(*id).is_some_and(|node| !node.ready() && node.gone.is_none()))
        {
            return plans.extend(
                self.recover_node(&self.outcome.node(node).meta.name).map(|next| delete.clone().then(next)),
            );
        }
        let mut ids = holders.iter().filter_map(|pod| ObjectRef::of(*pod).pod(world));
        if ids.any(|pod| self.for_stuck_unmount(pod, plans)) {
            return;
        }
        plans.push(delete);
        if self.outcome.goal == Goal::Claim(id) {
            let sentence = say!(
                "PVC もデータも不要なら、{pods} を削除するだけにする。",
                "If you no longer need the PVC or its data, just delete {pods}."
            );
            // Print no command that deletes a pod that nothing would recreate.
            if holders.iter().any(|pod| !pod.finished() && pod.controller().is_none()) {
                actions = actions.into_iter().map(Action::by_hand).collect();
            }
            plans.push(Plan { intent: Intent::FinishDeletion, ..Plan::new(sentence, actions) });
        }
    }

    /// Handles a PV that was deleted while it is still bound.
    fn migrate(&self, link: &Link, id: ClaimId) -> Option<Plan> {
        let volume = self.outcome.objects(&link.about).volume;
        let claim = text(&volume.claim)?.trim_start_matches('/');
        let mut plan = Plan::new(
            say!(
                "必要なデータを別の PVC にコピーしてから、{claim} を削除する。",
                "Copy the data to another PVC, then delete {claim}."
            ),
            [Action::manual(Command::DeleteClaim(id))],
        );
        plan.warn(say!(
            "PV の削除は取り消せません。現在の Pod が停止すると、このボリュームは再アタッチできません。",
            "The deletion of the PV cannot be cancelled. Once the pod stops, the volume cannot be attached again."
        ));
        Some(plan)
    }

    fn create_missing(&self, link: &Link) -> Option<Plan> {
        let world = &self.outcome.world;
        let pod = &world.pod(link.about.pod?)?.spec;
        let missing = pod.claims.iter().find(|name| world.claim_named(&pod.namespace, name).is_none())?;
        // The PVC is still Terminating in the input. The protective steps recreate it.
        if self
            .cluster()
            .claims
            .get(pod.namespace.as_str(), missing.as_str())
            .is_some_and(|claim| !self.is_unbound(claim))
        {
            return Some(Plan::new(
                say!(
                    "PVC {missing} の削除が完了するのを待つ。",
                    "Wait for the deletion of PVC {missing} to finish."
                ),
                [],
            ));
        }
        let claim = ObjectRef {
            kind: observed::Kind::Pvc,
            namespace: pod.namespace.to_string(),
            name: missing.to_string(),
        };
        let create = [Action::CreateMissingClaim(claim.clone())];
        let Some(volume) = self.input.former_volume(pod.namespace.as_str(), missing.as_str()) else {
            let sentence = say!(
                "Pod と同じ Namespace に PVC を作成するか、Pod の claimName を修正する。",
                "Create the PVC in the pod's namespace, or correct the pod's claimName."
            );
            let mut plan = Plan::new(sentence, create);
            plan.warn(say!(
                "新しくプロビジョニングされるボリュームは空です。",
                "A newly provisioned volume is empty."
            ));
            return Some(plan);
        };
        let deleting = volume.status.is(VolumeStatus::Released) && !volume.reclaim.is(Reclaim::Retain);
        let volume = volume.meta.name.clone();
        if deleting {
            let sentence = say!(
                "PV {volume} は削除中ですが、まだ PVC {missing} のデータが残っている可能性があります。再クレームポリシーを Retain にして、再バインドする。",
                "PV {volume} is being deleted, but may still have the data of PVC {missing}. Set its reclaim policy to Retain, then rebind it."
            );
            let retain = Action::RetainVolume(VolumeRef { name: volume, claim });
            let actions = [retain].into_iter().chain(create.map(Action::by_hand));
            return Some(Plan { warnings: vec![super::rebinding()], ..Plan::new(sentence, actions) });
        }
        let sentence = say!(
            "PVC {missing} を再作成し、データが残っている PV {volume} に再バインドする。",
            "Recreate PVC {missing} and rebind it to PV {volume}, which still has its data."
        );
        if self.cluster().volumes.get("", &volume).is_none() {
            let by_hand = create.map(Action::by_hand);
            return Some(Plan { warnings: vec![super::rebinding()], ..Plan::new(sentence, by_hand) });
        }
        Some(Plan::new(sentence, [Action::RebindReleased(VolumeRef { name: volume, claim })]))
    }

    /// Handles a PV that nearly matches the PVC.
    fn misfit(
        &self,
        id: ClaimId,
        at: VolumeId,
        shown: &observed::Volume,
        plans: &mut Vec<Plan>,
    ) -> Option<()> {
        let (spec, volume) = (&self.outcome.world.claim(id)?.spec, self.outcome.world.volume(at)?);
        let (claim, name) = (self.claim(id)?, &shown.meta.name);
        plans.extend(create_volume(spec).filter(|_| spec.volume.is_none()));
        if shown.status.is(VolumeStatus::Released) {
            let sentence = say!(
                "{name} の古い claimRef を、この PVC に書き換える。データは残ります。",
                "Point the stale claimRef of {name} at this PVC. Its data is kept."
            );
            let assign =
                Action::AssignReleased(VolumeRef { name: name.clone(), claim: ObjectRef::of(claim) });
            plans.push_mut(Plan::new(sentence, [assign])).warn(say!(
                "この PVC から、前の所有者のデータを読み書きできるようになります。",
                "This PVC can then read and overwrite the previous owner's data."
            ));
        }
        if volume.free() {
            let VolumeSpec { class, size, modes, block, .. } = volume.spec.clone();
            let matching = ClaimSpec { class, size, modes, block, selector: Vec::new(), ..spec.clone() };
            plans.push(Plan::new(
                say!("{name} に一致するように PVC を再作成する。", "Recreate the PVC so that it matches {name}."),
                [
                    Action::DeleteClaim(ObjectRef::of(claim)).by_hand(),
                    Action::manual(Command::CreateClaim(matching)),
                ],
            ));
        } else if spec.volume.is_some() {
            plans.extend(self.reprovision(claim, None, say!("別の volumeName", "another volumeName")));
        }
        Some(())
    }
}

fn binds_late(class: &Class) -> bool {
    class.binding.is(Binding::WaitForFirstConsumer)
}

/// Returns a step that checks that a PVC is still as the input shows it, before it is deleted.
fn check_unchanged(claim: &Claim) -> Action {
    match filled(&claim.volume).filter(|_| !claim.status.is(ClaimStatus::Pending)) {
        Some(volume) => Action::CheckBound(VolumeRef { name: volume.into(), claim: ObjectRef::of(claim) }),
        None => Action::CheckPending(ObjectRef::of(claim)),
    }
}

fn set_default_class(class: &str) -> Plan {
    let sentence =
        say!("{class} をデフォルトの StorageClass にする。", "Make {class} the default StorageClass.");
    let mut plan = Plan::new(sentence, [Action::SetDefaultClass(class.into())]);
    plan.warn(say!(
        "クラスター内の storageClassName のない PVC は、今後のものも含めてすべて {class} になります。",
        "Every pending or future PVC in the cluster that has no storageClassName gets {class}."
    ));
    plan
}

fn start_consumer(claim: &Claim, spec: &ClaimSpec) -> Option<Plan> {
    let pod =
        PodSpec { namespace: spec.namespace.clone(), ..PodSpec::new(new_name()?, vec![spec.name.clone()]) };
    let name = claim.name();
    Some(Plan::new(
        say!("PVC {name} を使う Pod を起動する。", "Start a pod that uses PVC {name}."),
        [Command::Join(Node::ready(new_name()?).spec), Command::CreatePod(pod)].map(Action::manual),
    ))
}

fn create_volume(claim: &ClaimSpec) -> Option<Plan> {
    Some(Plan::new(
        say!("PVC に一致する PV を作成する。", "Create a PV that matches the PVC."),
        [Action::manual(fitting_volume(claim)?)],
    ))
}

/// Returns the name of an object that the user has yet to create.
fn placeholder() -> String {
    placeholder::nth(placeholder::CLASS, 1)
}

fn new_name() -> Option<Name> {
    name(&placeholder())
}

fn fitting_volume(claim: &ClaimSpec) -> Option<Command> {
    let ClaimSpec { class, size, modes, block, volume, selector, namespace, name: claim, .. } = claim.clone();
    let labels = selector
        .iter()
        .filter(|one| !one.holds(&[]))
        .map(|one| Label::new(&one.key, one.values.first().map_or("", |value| value)))
        .collect();
    let plain = Volume::bound(volume.or(new_name())?, name(placeholder::DRIVER)?, namespace, claim).spec;
    Some(Command::CreateVolume(VolumeSpec { class, size, modes, block, labels, claim_ref: None, ..plain }))
}
