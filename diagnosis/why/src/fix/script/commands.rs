//! The commands of the steps.

use super::manifests::{claim_for, create, manifest_patch, pod_fields};
use super::{Script, TIMEOUT_SECS, names, namespace_flag, original_replicas};
use crate::diagnostic::action::Action;
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{ManualStep, Step};
use crate::text::localized;
use tsunagu_convert::shell::{RETAIN_PATCH, is_plain, patch, quoted, safe_name};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{FormatObject, Kind, OUT_OF_SERVICE, Volume};
use tsunagu_parser::unnamed::is_unnamed;

/// How long a command waits for an application to start, in seconds.
const READY_TIMEOUT_SECS: u64 = 600;

/// A patch that leaves only the namespace and name in the `claimRef` of a PV.
const RESERVE_PATCH: &str = r#"{"claimRef":{"uid":null,"resourceVersion":null}}"#;

impl<'a> Script<'a> {
    /// Returns the first operations of a JSON patch that gives a PV to a PVC. They test its phase,
    /// and remove the note that the PV controller chose its PVC, which is no longer true.
    pub(super) fn rebinding(&self, volume: &VolumeRef) -> String {
        const UNPICK: &str = r#",{"op":"remove","path":"/metadata/annotations/pv.kubernetes.io~1bound-by-controller"}"#;
        let observed = self.input.volumes.get("", &volume.name);
        let is_picked = observed.is_some_and(|it| it.is_picked);
        test_phase(self.phase(volume)) + if is_picked { UNPICK } else { "" }
    }

    /// Returns the command for actions of one kind, and the steps that it needs first. Returns
    /// `None` if the actions have to be done manually.
    pub(super) fn commands(&self, group: &[PlannedStep]) -> Option<(Vec<Step<Text>>, String)> {
        let actions = || group.iter().map(|step| &step.action);
        let objects = || self.objects(actions().filter_map(Action::target));
        let volumes = || names(actions().filter_map(|action| Some(&*action.volume()?.name)));
        let mut before = Vec::new();
        let arguments = match &group[0].action {
            Action::Advice(advice) => return Some((before, advice.command.clone()?)),
            Action::Review(unobserved) => self.review(unobserved)?.1?,
            Action::RetainVolume(volume) if is_unnamed(&volume.name) => {
                before.push(self.look_up("PV_NAME", &objects()?, ".spec.volumeName"));
                patch("pv PV_NAME", RETAIN_PATCH)
            }
            Action::RetainVolume(_) => patch(&format!("pv {}", volumes()?), RETAIN_PATCH),
            Action::ReserveVolume(_) => {
                let is_alike = |a: &PlannedStep, b: &PlannedStep| {
                    self.old_claim_mark(a) == self.old_claim_mark(b)
                };
                for claims in group.chunk_by(is_alike) {
                    before.push(self.check_old_claims(claims)?);
                }
                patch(&format!("pv {}", volumes()?), RESERVE_PATCH)
            }
            Action::ReclaimVolume(volume) => format!(
                r#"patch pv {} --type=json -p '[{},{{"op":"remove","path":"/spec/claimRef/uid"}}]'"#,
                volumes()?,
                self.rebinding(volume)
            ),
            Action::AssignVolume(choices) => match &choices[..] {
                [only] => {
                    let volume = self.input.volumes.get("", &only.name);
                    if volume.is_some_and(Volume::is_bound) {
                        before.push(self.step(
                            localized!("PV が Released になるまで待ちます。", "Wait until the PV is Released."),
                            &format!(
                                "wait pv {} --for=jsonpath='{{.status.phase}}'=Released --timeout={TIMEOUT_SECS}s",
                                volumes()?
                            ),
                        ));
                    }
                    self.set_claim_ref(&volumes()?, choices, "")?
                }
                _ => self.set_claim_ref("PV_NAME", choices, "")?,
            },
            Action::RestoreClaimRef(volume) => {
                let claim = volume.claim.find(&self.input.claims);
                let uid = claim.and_then(|it| safe_name(it.meta.uid.as_deref()?));
                if uid.is_none() {
                    before.push(self.look_up("PVC_UID", &objects()?, ".metadata.uid"));
                }
                let uid = uid.unwrap_or("PVC_UID");
                let Text { ja, en } = self.list_targets(group);
                let check = self.step(
                    localized!(
                        "UID が違うと PV が解放されるため、{ja} の UID を確認します。失敗したら中止します。",
                        "Check the UID of {en}, because a wrong one releases the PV. Stop if this fails."
                    ),
                    &wait_for(&objects()?, ".metadata.uid", uid),
                );
                before.push(Step {
                    is_precaution: true,
                    ..check
                });
                self.set_claim_ref(
                    &volumes()?,
                    std::slice::from_ref(volume),
                    &format!(r#","uid":"{uid}""#),
                )?
            }
            Action::RebindReleased(volume) => {
                let create = format!("create -f -{}", namespace_flag(&volume.claim.namespace)?);
                let [render, create] = [claim_for(volume)?, create].map(|it| self.command(&it));
                return Some((before, format!("{render} | {create}")));
            }
            Action::FindUsers(_) => format!("describe {}", objects()?),
            Action::CheckBound(_) => wait_for(&objects()?, ".spec.volumeName", &volumes()?),
            Action::CheckPending(_) => wait_for(&objects()?, ".status.phase", "Pending"),
            Action::SetDefaultClass(class) => format!(
                "annotate storageclass {} storageclass.kubernetes.io/is-default-class=true --overwrite",
                safe_name(class)?
            ),
            Action::Save(manifest) => {
                let save = self.save(manifest.object(), "merge", &manifest_patch(manifest)?)?;
                return Some((before, save));
            }
            Action::Validate(object) => {
                format!("{} --dry-run=server", create(object)?)
            }
            Action::Create(manifest) => {
                let Text { ja, en } = self.list_targets(group);
                before.push(self.step(
                    localized!("{ja} がなくなるまで待ちます。", "Wait until {en} is gone."),
                    &format!("wait {} --for=delete --timeout={TIMEOUT_SECS}s", objects()?),
                ));
                return Some((before, self.restore(manifest.object())?));
            }
            Action::DeleteClaim(_) => format!("delete {} --wait=false", objects()?),
            Action::DeletePod(_) => {
                format!("delete {} --wait=false --ignore-not-found", objects()?)
            }
            Action::AwaitReady(_, volumes) => {
                let volumes = names(volumes.iter().map(String::as_str))?;
                let timeout = format!("--timeout={READY_TIMEOUT_SECS}s");
                before.push(self.step(
                    localized!(
                        "PV が再びバインドされるまで待ちます。",
                        "Wait until its data is bound again."
                    ),
                    &format!(
                        "wait pv {volumes} --for=jsonpath='{{.status.phase}}'=Bound {timeout}"
                    ),
                ));
                format!("wait {} --for=condition=Ready {timeout}", objects()?)
            }
            Action::ForceDeletePod { .. } => {
                format!(
                    "delete {} --force --grace-period=0 --wait=false",
                    objects()?
                )
            }
            Action::Cordon(node) => format!("cordon {}", safe_name(node)?),
            Action::Uncordon(node) => format!("uncordon {}", safe_name(node)?),
            Action::TaintOutOfService(node) => format!(
                "taint nodes {} {OUT_OF_SERVICE}=nodeshutdown:NoExecute --overwrite",
                safe_name(node)?
            ),
            Action::RemoveTaint { node, key } => format!(
                "taint nodes {} {}-",
                safe_name(node)?,
                is_plain(key).then_some(key)?
            ),
            Action::Scale(_, replicas) => format!("scale {} --replicas={replicas}", objects()?),
            Action::ScaleBack(workload) => {
                let replicas = original_replicas(self.input, workload);
                let replicas = replicas.map_or("REPLICAS".into(), |count| count.to_string());
                format!("scale {} --replicas={replicas}", objects()?)
            }
            Action::PinAutoscaler(_, replicas) => patch(
                &objects()?,
                &format!(r#"{{"minReplicas":{replicas},"maxReplicas":{replicas}}}"#),
            ),
            Action::RetainClaims(_) => patch(
                &objects()?,
                r#"{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain"}}"#,
            ),
            Action::UseRecreateStrategy(_) => patch(
                &objects()?,
                r#"{"strategy":{"type":"Recreate","rollingUpdate":null}}"#,
            ),
            Action::EditTemplate(_, edit) => patch(
                &objects()?,
                &format!(r#"{{"template":{{"spec":{{{}}}}}}}"#, pod_fields(edit)?),
            ),
            Action::RollBack {
                workload,
                revision_name,
            } => self.roll_back(&workload.object, revision_name, &mut before)?,
            Action::EditClaimTemplates(workload, edits) => {
                before = self.orphan_delete(&workload.object, edits)?;
                return Some((before, self.restore(&workload.object)?));
            }
            Action::LabelNode {
                node, path, labels, ..
            } => {
                if node.is_none() {
                    before.push(find_files(path));
                }
                let labels = labels.iter().map(|(key, value)| format!("{key}={value}"));
                let labels = labels.map(|it| is_plain(&it).then_some(it));
                format!(
                    "label node {} {} --overwrite",
                    node.as_deref().map_or(Some("NODE_NAME"), safe_name)?,
                    labels.collect::<Option<Vec<_>>>()?.join(" ")
                )
            }
            Action::AwaitClaim(_)
            | Action::CheckDriver { .. }
            | Action::CreateMissingClaim(_)
            | Action::RestartNode(_)
            | Action::TryRestart(_)
            | Action::WithoutCommand(_)
            | Action::Manual(_) => return None,
        };
        Some((before, self.command(&arguments)))
    }

    /// Returns the arguments that point the `claimRef` of the PV `name`, which is one of `choices`,
    /// at their PVC, with further JSON `members`. If it were only cleared, any other Pending PVC
    /// could take the PV.
    fn set_claim_ref(&self, name: &str, choices: &[VolumeRef], members: &str) -> Option<String> {
        let volume = choices.first()?;
        let is_common =
            |of: &dyn Fn(&VolumeRef) -> String| choices.iter().all(|it| of(it) == of(volume));
        let start = match is_common(&|it| self.phase(it).into()) {
            true if is_common(&|it| self.rebinding(it)) => self.rebinding(volume),
            true => test_phase(self.phase(volume)),
            false => test_phase("PV_PHASE"),
        };
        Some(format!(
            r#"patch pv {name} --type=json -p '[{start},{{"op":"add","path":"/spec/claimRef","value":{{"namespace":"{}","name":"{}"{members}}}}}]'"#,
            safe_name(&volume.claim.namespace)?,
            safe_name(&volume.claim.name)?
        ))
    }

    /// Returns the step that prints a value that the input lacks. Until the user has replaced
    /// `word` with it, the next command fails.
    fn look_up(&self, word: &str, object: &str, path: &str) -> Step<Text> {
        let instruction = localized!(
            "次の手順の {word} に入れる値を調べます。",
            "Look up the value of {word} for the next step."
        );
        Step {
            manual: Some(ManualStep::LookUp),
            ..self.step(
                instruction,
                &format!("get {object} -o jsonpath='{{{path}}}'"),
            )
        }
    }

    /// Returns the namespace of a step's PVC, and the condition that shows that the PVC is still
    /// the old one, which is either Terminating or owned by a pod.
    fn old_claim_mark<'p>(&self, step: &'p PlannedStep) -> Option<(&'p str, &'static str)> {
        let object = step.action.target()?;
        let claim = object.find(&self.input.claims);
        let condition = match claim.is_some_and(|it| !it.is_terminating() && it.owner.is_some()) {
            true => "'{.metadata.ownerReferences[*].kind}'=Pod",
            false => "'{.metadata.deletionTimestamp}'",
        };
        Some((&object.namespace, condition))
    }

    /// Returns the step that checks that PVCs are still the old ones. Reserving the PV of a
    /// recreated PVC would put that PVC into the Lost phase.
    fn check_old_claims(&self, group: &[PlannedStep]) -> Option<Step<Text>> {
        let (_, condition) = self.old_claim_mark(&group[0])?;
        let objects = self.objects(group.iter().filter_map(|step| step.action.target()))?;
        let Text { ja, en } = self.list_targets(group);
        let has = if group.len() == 1 { "has" } else { "have" };
        Some(self.step(
            localized!(
                "新しい PVC が Lost にならないよう、{ja} がまだ再作成されていないことを確認します。失敗したら中止します。",
                "Check that {en} {has} not been recreated yet: a new PVC would become Lost in the next step. Stop if this fails."
            ),
            &format!("wait {objects} --for=jsonpath={condition} --timeout=10s"),
        ))
    }

    /// Returns the arguments that roll a workload back to the ReplicaSet or ControllerRevision
    /// named `revision_name`. If the input lacks its number, adds a step to `before`.
    fn roll_back(
        &self,
        workload: &ObjectRef,
        revision_name: &str,
        before: &mut Vec<Step<Text>>,
    ) -> Option<String> {
        let target = workload.kind.format_object(safe_name(&workload.name)?);
        let namespace = namespace_flag(&workload.namespace)?;
        let (kind, path) = match workload.kind {
            Kind::StatefulSet => ("controllerrevision", ".revision"),
            _ => (
                "replicaset",
                r".metadata.annotations.deployment\.kubernetes\.io/revision",
            ),
        };
        let sets = &self.input.replica_sets;
        let set = sets.get(&workload.namespace, revision_name);
        let revision = match set.and_then(|set| set.revision) {
            Some(revision) if workload.kind != Kind::StatefulSet => revision.to_string(),
            _ => {
                let object = format!("{kind} {}{namespace}", safe_name(revision_name)?);
                before.push(self.look_up("REVISION", &object, path));
                "REVISION".into()
            }
        };
        Some(format!(
            "rollout undo {target}{namespace} --to-revision={revision}"
        ))
    }
}

/// Returns the step that finds the node with the files in a `hostPath`.
fn find_files(path: &str) -> Step<Text> {
    Step {
        instruction: localized!(
            "各ノードでこれを実行します。Pod のファイルがあるノードが、次の手順の NODE_NAME です。どこにもなければ、任意のノードを選びます。",
            "Run this on each node. NODE_NAME in the next step is the one that has the pod's files, or any node if none has."
        ),
        command: Some(format!("ls -la {}", quoted(path))),
        manual: Some(ManualStep::LookUp),
        ..Step::default()
    }
}

/// Returns the arguments of a command that fails unless a field has a value.
fn wait_for(objects: &str, path: &str, value: &str) -> String {
    format!("wait {objects} --for=jsonpath='{{{path}}}'={value} --timeout=10s")
}

/// Returns an operation of a JSON patch that makes the patch fail unless a PV is still in `phase`.
fn test_phase(phase: &str) -> String {
    format!(r#"{{"op":"test","path":"/status/phase","value":"{phase}"}}"#)
}
