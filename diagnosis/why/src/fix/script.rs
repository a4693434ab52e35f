//! Turns the actions of a fix into its steps. A step is one sentence, and at most one kubectl
//! command.
//!
//! Names come from untrusted input. An action has no command if one of its names could have a
//! special meaning to the shell, to JSON or to kubectl.

use crate::diagnostic::action::{Action, ClaimEdit, Manifest, PodEdit};
use crate::diagnostic::plan::{Instruction, PlannedStep};
use crate::diagnostic::{ManualStep, Risk, RiskKind, Step};
use crate::text::localized;
use tsunagu_convert::shell::{RETAIN_PATCH, cluster_options, is_plain, patch, safe_name, save};
use tsunagu_convert::text::{format_kind, format_object, list_names};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_effects::Unobserved;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::{Command, HOSTNAME, Operation};
use tsunagu_parser::observed::{
    FormatObject, Kind, OUT_OF_SERVICE, Observation, ObservedState, Volume,
};
use tsunagu_parser::unnamed::is_unnamed;

/// The change to a Deployment's manifest, for a fix that is too uncertain to have a command.
const RECREATE_STRATEGY: &str = "spec:\n  strategy:\n    type: Recreate\n    rollingUpdate: null";

/// How long a command waits before it fails, in seconds.
pub(super) const TIMEOUT_SECS: u64 = 180;
/// How long a command waits for an application to start, in seconds.
const READY_TIMEOUT_SECS: u64 = 600;

/// A patch that leaves only the namespace and name in the `claimRef` of a PV.
const RESERVE_PATCH: &str = r#"{"claimRef":{"uid":null,"resourceVersion":null}}"#;

/// Writes the steps for the cluster that the input came from.
pub(super) struct Script<'a> {
    input: &'a ObservedState,
    /// The namespace of the diagnosed object. Sentences name any other namespace.
    namespace: &'a str,
    /// The cluster options, such as ` --context prod`.
    options: String,
}

impl<'a> Script<'a> {
    pub(super) fn new(input: &'a ObservedState, namespace: &'a str) -> Script<'a> {
        Script {
            input,
            namespace,
            options: cluster_options(input),
        }
    }

    /// Returns the steps that carry out `planned`. Consecutive actions that differ only in their
    /// object share a command.
    pub(super) fn steps(&self, planned: &[PlannedStep]) -> Vec<Step<Text>> {
        let groups = || planned.chunk_by(|a, b| self.can_share_command(a, b));
        // If one command cannot be written, the others could leave the fix half done.
        let is_complete = groups().all(|group| {
            let action = &group[0].action;
            action.inner() != action
                || action.is_manual()
                || action.advice().is_some()
                || self.commands(group).is_some()
        });
        let mut steps: Vec<Step<Text>> = Vec::new();
        let mut lacks_namespace = false;
        for group in groups() {
            let action = &group[0].action;
            let advice = action.advice();
            let commands = self.commands(group).filter(|_| {
                is_complete
                    || advice.is_some()
                    || action.is_independent()
                    || matches!(action, Action::ReserveVolume(_))
            });
            let has_command = commands.is_some();
            let (mut before, command) = commands.unzip();
            let mut risks: Vec<_> = group.iter().flat_map(|step| step.risks.clone()).collect();
            let main = group.iter().find_map(|step| match &step.instruction {
                Instruction::Main(text) | Instruction::Supporting(text) => Some(text.clone()),
                _ => None,
            });
            let is_covered =
                !has_command && matches!(group[0].instruction, Instruction::Preparation);
            let is_main = group.iter().any(|step| step.instruction.is_main());
            let Some(instruction) = main.or(self.sentence(group).filter(|_| !is_covered)) else {
                continue;
            };
            if let Some((node, risk)) = fencing(action) {
                let follows_restart = steps
                    .last()
                    .is_some_and(|step| step.manual == Some(ManualStep::TryRestart));
                let step = power_off(node, follows_restart);
                before.get_or_insert_default().push(step);
                risks.push(risk);
            }
            let has_no_namespace =
                namespaced_target(action).is_some_and(|o| o.namespace.is_empty());
            if has_command && has_no_namespace && !std::mem::replace(&mut lacks_namespace, true) {
                let message = localized!(
                    "対象が現在の Namespace にない場合は、各コマンドに -n を付けてください。",
                    "Add -n to the commands unless the objects are in your current namespace."
                );
                risks.push(RiskKind::WrongTarget.risk(message));
            }
            steps.extend(before.into_iter().flatten().map(|step| Step {
                is_precaution: step.manual.is_some()
                    || action.is_precaution()
                    || step.is_precaution,
                ..step
            }));
            steps.push(Step {
                instruction,
                is_main,
                is_precaution: action.is_precaution(),
                risks,
                manual: match advice {
                    Some(advice) if has_command => advice.manual,
                    Some(advice) => advice.manual.or(Some(ManualStep::Other)),
                    None if has_command && matches!(action, Action::ScaleBack(_)) => {
                        Some(ManualStep::ScaleBack)
                    }
                    None if matches!(action, Action::AssignVolume(choices) if choices.len() > 1) => {
                        Some(ManualStep::Other)
                    }
                    None => (!has_command || action.is_review()).then(|| manual_step(action)),
                },
                yaml: match action.inner() {
                    Action::UseRecreateStrategy(_) if !has_command => {
                        Some(RECREATE_STRATEGY.into())
                    }
                    _ => advice.and_then(|advice| advice.yaml.clone()),
                },
                command,
            });
        }
        steps
    }

    /// Returns whether two consecutive steps can be done with one command.
    fn can_share_command(&self, a: &PlannedStep, b: &PlannedStep) -> bool {
        let is_named =
            |volume: &VolumeRef| !is_unnamed(&volume.name) && !is_unnamed(&volume.claim.name);
        !a.instruction.is_main()
            && match (&a.action, &b.action) {
                (Action::RetainVolume(a), Action::RetainVolume(b))
                | (Action::ReserveVolume(a), Action::ReserveVolume(b)) => {
                    is_named(a) && is_named(b)
                }
                (Action::ReclaimVolume(a), Action::ReclaimVolume(b)) => {
                    is_named(a) && is_named(b) && self.phase(a) == self.phase(b)
                }
                (Action::CheckPending(a), Action::CheckPending(b))
                | (Action::FindUsers(a), Action::FindUsers(b))
                | (Action::DeleteClaim(a), Action::DeleteClaim(b))
                | (Action::DeletePod(a), Action::DeletePod(b)) => a.namespace == b.namespace,
                _ => false,
            }
    }

    /// Returns the phase of a PV that is not bound.
    fn phase(&self, volume: &VolumeRef) -> &'static str {
        let observed = self.input.volumes.get("", &volume.name);
        observed.map_or("Released", Volume::unbound_phase)
    }

    /// Returns the standard sentence for actions of one kind, if they have one.
    fn sentence(&self, group: &[PlannedStep]) -> Option<Text> {
        let action = group[0].action.inner();
        let Text { ja, en } = self.list_targets(group);
        let volumes = if group.len() == 1 { "PV" } else { "PVs" };
        Some(match action {
            Action::Review(unobserved) => self.review(unobserved)?.0,
            Action::RetainVolume(VolumeRef { name, claim })
                if group.len() == 1 && is_unnamed(&claim.name) =>
            {
                localized!(
                    "データを残すため、PV {name} を Retain にします。",
                    "To keep the data, set PV {name} to Retain."
                )
            }
            Action::RetainVolume(_) => localized!(
                "データを残すため、{ja} の PV を Retain にします。",
                "To keep the data, set the {volumes} of {en} to Retain."
            ),
            Action::ReserveVolume(_) => localized!(
                "{ja} が再作成されたときに同じデータを使えるよう、PV を予約します。",
                "Reserve the {volumes}, so that {en} can be recreated with the same data."
            ),
            Action::ReclaimVolume(volume) => {
                let phase = self.phase(volume);
                localized!(
                    "以前のデータを {ja} に戻すため、{phase} の PV の claimRef から古い UID を削除します。",
                    "To return the earlier data to {en}, remove the stale claimRef UID from the {phase} {volumes}."
                )
            }
            Action::RetainClaims(_) => localized!(
                "スケールダウンで PVC が削除されないよう、{ja} の whenScaled を Retain にします。",
                "Set whenScaled of {en} to Retain. With Delete, scaling down deletes its PVCs."
            ),
            Action::CheckDriver { driver, object } => localized!(
                "この対処に必要な {driver} の操作が、{object} で失敗しています。ほかのボリュームにも影響するエラーであれば、先に解消します。",
                "This fix needs an operation of {driver} that is failing for {object}. If that error can affect other volumes, fix it first."
            ),
            Action::FindUsers(_) => localized!(
                "{ja} の Used By にほかの Pod があれば、PVC が Lost のまま残らないよう、それも削除します。",
                "Any other pod under Used By of {en} has to be deleted too, or the PVC stays Lost."
            ),
            Action::CheckPending(_) => localized!(
                "データを削除してしまわないよう、{ja} が Pending のままであることを確認します。失敗したら中止します。",
                "To avoid deleting data, check that nothing has been bound to {en}. Stop if this fails."
            ),
            Action::CheckBound(_) => localized!(
                "別のデータを削除してしまわないよう、{ja} の PV が変わっていないことを確認します。失敗したら中止します。",
                "To avoid deleting the wrong data, check that {en} still has the same PV. Stop if this fails."
            ),
            Action::Save(_) => localized!(
                "{ja} のマニフェストを保存します。",
                "Save the manifest of {en}."
            ),
            Action::Validate(_) => localized!(
                "削除した後に再作成できるよう、API サーバーがこのマニフェストを受け付けるか確認します。AlreadyExists とクォータ以外のエラーが出たら中止します。",
                "Test the manifest, so that the object can be recreated once it is deleted. Stop if the error is not AlreadyExists or an exceeded quota."
            ),
            Action::Create(Manifest::Pod(pod, _)) if !self.is_bare(pod) => localized!(
                "コントローラーが再作成しない場合は、{ja} を再作成します。",
                "Recreate {en}, unless a controller does so."
            ),
            Action::Create(_) => localized!("{ja} を再作成します。", "Recreate {en}."),
            Action::DeleteClaim(_) | Action::DeletePod(_) => {
                localized!("{ja} を削除します。", "Delete {en}.")
            }
            Action::AwaitReady(..) => localized!(
                "{ja} が Ready になるまで待ちます。",
                "Wait until {en} is Ready."
            ),
            Action::ScaleBack(_) => localized!(
                "ボリュームが空いたら、{ja} を元のレプリカ数に戻します。",
                "Once the volume is free again, scale {en} back up."
            ),
            Action::PinAutoscaler(..) => localized!(
                "レプリカが再び増えないよう、{ja} を制限します。",
                "Limit {en}, which would add replicas again."
            ),
            Action::Cordon(node) => localized!("{node} を cordon します。", "Cordon {node}."),
            Action::TryRestart(node) => localized!(
                "{node} を再起動できる場合は再起動し、次の 2 つの手順を飛ばします。",
                "If {node} can be restarted, restart it and skip the next two steps."
            ),
            _ => return None,
        })
    }

    /// Returns whether the input shows that a pod has no controller.
    fn is_bare(&self, pod: &ObjectRef) -> bool {
        let pod = self.input.pods.get(&pod.namespace, &pod.name);
        pod.is_some_and(|pod| pod.owner.value() == Some(&None))
    }

    /// Lists the objects of a group, as in `PVC a` or `PVCs a and other/b`.
    fn list_targets(&self, group: &[PlannedStep]) -> Text {
        let objects = || group.iter().filter_map(|step| step.action.target());
        let mut names = Vec::from_iter(objects().map(|it| it.name_from(self.namespace)));
        names.sort();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let kind = objects().next().map_or("", |first| format_kind(first.kind));
        let plural = if names.len() == 1 { "" } else { "s" };
        let Text { ja, en } = list_names(names);
        localized!("{kind} {ja}", "{kind}{plural} {en}")
    }

    /// Returns the command for actions of one kind, and the steps that it needs first. Returns
    /// `None` if the actions have to be done manually.
    fn commands(&self, group: &[PlannedStep]) -> Option<(Vec<Step<Text>>, String)> {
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
                test_phase(self.phase(volume))
            ),
            Action::AssignVolume(choices) => match &choices[..] {
                [_] => self.set_claim_ref(&volumes()?, choices, "")?,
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
                before.push(self.save_claim_of(volume)?);
                create(&volume.claim)?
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
                create(manifest.object())?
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
            Action::SetTemplateClass {
                workload,
                index,
                class,
            } => {
                before = self.orphan_delete(&workload.object, *index, class)?;
                create(&workload.object)?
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
        let phase = self.phase(volume);
        let is_common = choices.iter().all(|it| self.phase(it) == phase);
        Some(format!(
            r#"patch pv {name} --type=json -p '[{},{{"op":"add","path":"/spec/claimRef","value":{{"namespace":"{}","name":"{}"{members}}}}}]'"#,
            test_phase(if is_common { phase } else { "PV_PHASE" }),
            safe_name(&volume.claim.namespace)?,
            safe_name(&volume.claim.name)?
        ))
    }

    fn command(&self, arguments: &str) -> String {
        format!("kubectl {arguments}{}", self.options)
    }

    fn step(&self, instruction: Text, arguments: &str) -> Step<Text> {
        Step {
            instruction,
            command: Some(self.command(arguments)),
            ..Step::default()
        }
    }

    /// Returns the arguments that select objects of one kind and namespace, such as
    /// `pod web-0 web-1 -n shop`.
    fn objects<'o>(&self, objects: impl IntoIterator<Item = &'o ObjectRef>) -> Option<String> {
        let objects = Vec::from_iter(objects);
        let first = objects.first()?;
        Some(format!(
            "{} {}{}",
            first.kind.short_name(),
            names(objects.iter().map(|object| &*object.name))?,
            namespace_flag(&first.namespace)?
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

    /// Returns the instruction and the arguments of the one command that shows what the input does
    /// not. Returns `None` if nothing is missing.
    fn review(&self, unobserved: &Unobserved) -> Option<(Text, Option<String>)> {
        let deletions = localized!(
            "この対処でデータが削除されないよう、入力にない Terminating の PVC や PV がないか確認します。あれば、入力に加えて診断し直します。",
            "This fix could destroy Terminating PVCs or PVs. Add any that your input lacks, and rerun."
        );
        let released = unobserved.released.then(|| {
            localized!(
                "以前のデータがある Released の PV がないか確認します。あれば、代わりにそれを使います。",
                "Look for a Released PV with the earlier data. If there is one, use it instead."
            )
        });
        let status = unobserved.namespace_status.as_ref();
        let terminating = status.map(|_| localized!(
            "Namespace が Terminating であれば、データを残すために、先にその PV を Retain にします。",
            "If the namespace is Terminating, set its PVs to Retain first to keep their data."
        ));
        let namespace = unobserved.namespace.as_ref();
        let deletions = (unobserved.all_namespaces || namespace.is_some()).then_some(deletions);
        let sentences = [deletions, released, terminating].into_iter().flatten();
        let instruction = sentences.reduce(|all, next| all.and(&next))?;
        let arguments = match (namespace, status) {
            _ if unobserved.all_namespaces => Some("get pvc,pv -A".into()),
            (Some(name), None) => namespace_flag(name).map(|flag| format!("get pvc,pv{flag}")),
            (Some(name), Some(_)) => {
                namespace_flag(name).map(|flag| format!("get pvc,pv,namespaces{flag}"))
            }
            (None, Some(_)) if unobserved.released => Some("get pv,namespaces".into()),
            (None, Some(name)) => safe_name(name).map(|name| format!("get namespace {name}")),
            (None, None) => Some("get pv".into()),
        };
        Some((instruction, arguments))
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

    /// Returns the step that writes the manifest of a PVC that matches a Released PV.
    fn save_claim_of(&self, volume: &VolumeRef) -> Option<Step<Text>> {
        const SPEC: &str = r#"volumeName: "{{.metadata.name}}", storageClassName: "{{or .spec.storageClassName ""}}", volumeMode: {{.spec.volumeMode}}, accessModes: [{{range .spec.accessModes}}{{.}},{{end}}], resources: {requests: {storage: "{{.spec.capacity.storage}}"}}"#;
        let claim = safe_name(&volume.claim.name)?;
        // The `!!map` tag prevents kubectl from parsing flow-style YAML as JSON.
        let template = format!(
            r#"!!map {{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: "{claim}"}}, spec: {{{SPEC}}}}}"#
        );
        let render = format!(
            "get pv {} -o go-template='{template}'",
            safe_name(&volume.name)?
        );
        Some(Step {
            instruction: localized!(
                "PV に一致する PVC のマニフェストを書き出します。",
                "Write the manifest of a PVC that matches the PV."
            ),
            command: Some(save(&self.command(&render), &file(&volume.claim))),
            ..Step::default()
        })
    }

    /// Returns the command that writes a patched copy of an object to its [`file`].
    fn save(&self, object: &ObjectRef, patch_type: &str, patch: &str) -> Option<String> {
        let copy = format!(
            "patch {} --dry-run=client -o yaml --type={patch_type} -p '{patch}'",
            self.objects([object])?
        );
        Some(save(&self.command(&copy), &file(object)))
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

    /// Returns the steps that save a StatefulSet with another StorageClass in one of its
    /// `volumeClaimTemplates`, and delete it without its pods.
    fn orphan_delete(&self, set: &ObjectRef, index: usize, class: &str) -> Option<Vec<Step<Text>>> {
        let path = format!("/spec/volumeClaimTemplates/{index}/spec/storageClassName");
        let patch = format!(
            r#"[{{"op":"add","path":"{path}","value":"{}"}}]"#,
            safe_name(class)?
        );
        let name = format_object(set.kind, &set.name);
        let save = Step {
            instruction: localized!(
                "StorageClass を変更した {name} のマニフェストを保存します。",
                "Save the manifest of {name} with the new StorageClass."
            ),
            command: Some(self.save(set, "json", &patch)?),
            is_precaution: true,
            ..Step::default()
        };
        let delete = self.step(
            localized!(
                "Pod を残したまま、StatefulSet を削除します。",
                "Delete the StatefulSet, but keep its pods running."
            ),
            &format!(
                "delete {} --cascade=orphan --timeout={TIMEOUT_SECS}s",
                self.objects([set])?
            ),
        );
        let validate = self.steps(&[Action::Validate(set.clone()).into()]);
        Some([vec![save], validate, vec![delete]].concat())
    }
}

/// Classifies an action that the user has to perform or judge.
pub(super) fn manual_step(action: &Action) -> ManualStep {
    use Operation::{Attach, Detach, Expand, Mount, Provision, Unmount};
    match action {
        _ if action.inner().is_review() => ManualStep::Review,
        Action::CheckDriver { .. } => ManualStep::RepairDriver,
        Action::RestartNode(_) => ManualStep::StartNode,
        Action::TryRestart(_) => ManualStep::TryRestart,
        Action::Manual(effect) => match **effect {
            Command::Repair(
                Provision(_) | Attach(..) | Mount(_) | Expand(_) | Unmount(_) | Detach(_),
            ) => ManualStep::RepairDriver,
            Command::RegisterNode(_) => ManualStep::AddNode,
            Command::DeleteQuota(..) => ManualStep::RaiseQuota,
            _ => ManualStep::Other,
        },
        Action::CreateMissingClaim(_) => ManualStep::CreateClaim,
        _ => ManualStep::Other,
    }
}

/// Returns the node that must be powered off before an action, and what happens otherwise.
fn fencing(action: &Action) -> Option<(&str, Risk<Text>)> {
    let node = action.inner().fenced_node()?;
    let message = localized!(
        "{node} がまだ動いていると、2 つの Pod が同じディスクやファイルに書き込み、データが壊れるおそれがあります。",
        "If {node} is still running, two pods can write to one disk or file and corrupt it."
    );
    Some((node, RiskKind::Corruption.risk(message)))
}

fn power_off(node: &str, follows_restart: bool) -> Step<Text> {
    let instruction = if follows_restart {
        localized!(
            "再起動できない場合は、電源を切ります。",
            "Otherwise, power it off."
        )
    } else {
        localized!("{node} の電源を切ります。", "Power off {node}.")
    };
    Step {
        instruction,
        manual: Some(ManualStep::PowerOff),
        ..Step::default()
    }
}

/// Returns the number of replicas that the input shows for a workload, unless that is zero.
pub(super) fn original_replicas(input: &ObservedState, workload: &ObjectRef) -> Option<u32> {
    let mut workloads = input.all_workloads().filter(|(kind, it)| {
        (*kind, &it.meta.name) == (workload.kind, &workload.name)
            && it.meta.may_be_in(&workload.namespace)
    });
    workloads.find_map(|(_, it)| (it.replicas > 0).then_some(it.replicas))
}

/// Returns the namespaced object that the commands of an action read or change, if any.
fn namespaced_target(action: &Action) -> Option<&ObjectRef> {
    match action {
        Action::RetainVolume(volume) if !is_unnamed(&volume.name) => None,
        Action::ReclaimVolume(_) | Action::Save(Manifest::Volume(_)) => None,
        _ => action.target(),
    }
}

/// Sorts and joins the names of objects. Returns `None` if one is not safe in a command.
fn names<'n>(names: impl Iterator<Item = &'n str>) -> Option<String> {
    let mut names: Vec<&str> = names.map(safe_name).collect::<Option<_>>()?;
    names.sort_unstable();
    names.dedup();
    Some(names.join(" "))
}

/// Returns the namespace flag, such as ` -n shop`. It is empty if the namespace is unknown.
fn namespace_flag(namespace: &str) -> Option<String> {
    if namespace.is_empty() {
        return Some(String::new());
    }
    Some(format!(" -n {}", safe_name(namespace)?))
}

/// Returns the arguments of a command that fails unless a field has a value.
fn wait_for(objects: &str, path: &str, value: &str) -> String {
    format!("wait {objects} --for=jsonpath='{{{path}}}'={value} --timeout=10s")
}

/// Returns an operation of a JSON patch that makes the patch fail unless a PV is still in `phase`.
fn test_phase(phase: &str) -> String {
    format!(r#"{{"op":"test","path":"/status/phase","value":"{phase}"}}"#)
}

/// Returns the arguments that create an object from its [`file`].
fn create(object: &ObjectRef) -> Option<String> {
    safe_name(&object.name)?;
    let namespace = namespace_flag(&object.namespace)?;
    Some(format!("create -f {}{namespace}", file(object)))
}

/// Returns the file to which an object's manifest is saved.
pub(super) fn file(object: &ObjectRef) -> String {
    let parts = [
        "tsunagu",
        &object.namespace,
        object.kind.short_name(),
        &object.name,
        "yaml",
    ];
    parts
        .into_iter()
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join(".")
}

/// Returns the members of a merge patch for a pod's `spec`.
fn pod_fields(edit: &PodEdit) -> Option<String> {
    const NO_NODE_AFFINITY: &str =
        r#","affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":null}}"#;

    let selector = match edit {
        PodEdit::Reschedule => String::new(),
        PodEdit::Selector { remove, host } => {
            let removed = remove
                .iter()
                .filter(|key| host.is_none() || *key != HOSTNAME);
            let removed = removed.map(|key| is_plain(key).then(|| format!(r#""{key}":null"#)));
            let added = host
                .iter()
                .map(|host| Some(format!(r#""{HOSTNAME}":"{}""#, safe_name(host)?)));
            let entries: Vec<_> = removed.chain(added).collect::<Option<_>>()?;
            format!(r#","nodeSelector":{{{}}}"#, entries.join(","))
        }
        PodEdit::RemoveNodeAffinity => NO_NODE_AFFINITY.into(),
        PodEdit::Unconstrain => return None,
    };
    Some(format!(r#""nodeName":null{selector}"#))
}

/// Returns the patch that prepares a saved manifest for creation. The API server itself resets the
/// UID, the timestamps and the status.
fn manifest_patch(manifest: &Manifest) -> Option<String> {
    // `kubectl create` would store the whole live object in this annotation, and the next
    // `kubectl apply` would then try to remove immutable fields.
    const LAST_APPLIED: &str = r#""kubectl.kubernetes.io/last-applied-configuration":null"#;
    const UNBOUND: &str =
        r#""pv.kubernetes.io/bind-completed":null,"volume.kubernetes.io/selected-node":null"#;
    Some(match manifest {
        // A pod cannot be created with the containers that `kubectl debug` has added.
        Manifest::Pod(_, edit) => {
            format!(
                r#"{{"metadata":{{"annotations":{{{LAST_APPLIED}}}}},"spec":{{{},"ephemeralContainers":null}}}}"#,
                pod_fields(edit)?
            )
        }
        Manifest::Volume(_) => format!(
            r#"{{"metadata":{{"annotations":{{{LAST_APPLIED}}},"finalizers":null}},"spec":{{"persistentVolumeReclaimPolicy":"Retain","claimRef":{{"uid":null,"resourceVersion":null}}}}}}"#
        ),
        Manifest::Claim(_, ClaimEdit::Rebind) => {
            format!(
                r#"{{"metadata":{{"ownerReferences":null,"annotations":{{{LAST_APPLIED},{UNBOUND}}}}}}}"#
            )
        }
        Manifest::Claim(_, ClaimEdit::Bind(volume)) => format!(
            r#"{{"metadata":{{"annotations":{{{LAST_APPLIED},{UNBOUND}}}}},"spec":{{"volumeName":"{}"}}}}"#,
            safe_name(volume)?
        ),
        Manifest::Claim(_, ClaimEdit::Provision(class)) => format!(
            r#"{{"metadata":{{"annotations":{{{LAST_APPLIED},{UNBOUND},"volume.beta.kubernetes.io/storage-class":null}}}},"spec":{{"storageClassName":"{}","volumeName":null,"selector":null}}}}"#,
            safe_name(class)?
        ),
    })
}
