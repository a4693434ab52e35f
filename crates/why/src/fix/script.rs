//! Renders actions as commands for a POSIX shell.
//!
//! Names come from untrusted input. An action has no command if one of its names could have a
//! special meaning to the shell, to JSON or to kubectl.

use crate::diagnostic::ManualStep;
use crate::diagnostic::action::{Action, ClaimEdit, Manifest, ObjectRef, PodEdit, VolumeRef};
use tsunagu_convert::shell::{RETAIN_PATCH, cluster_options, is_plain, patch, safe_name};
use tsunagu_kubectl::observed::{Kind, OUT_OF_SERVICE, Observation, ObservedState};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{Command, HOSTNAME, Operation};

/// How long a command waits before it fails, in seconds.
pub(super) const TIMEOUT_SECS: u64 = 180;

/// A patch that leaves only the namespace and name in the `claimRef` of a PV.
const RESERVE_PATCH: &str = r#"{"claimRef":{"uid":null,"resourceVersion":null}}"#;

/// The kubectl arguments that list every PVC with its PV and the kinds of its owners.
pub(super) const LIST_OWNERS: &str = "get pvc -A -o custom-columns='NAMESPACE:.metadata.namespace,\
    NAME:.metadata.name,VOLUME:.spec.volumeName,OWNER:.metadata.ownerReferences[*].kind'";

/// The commands of a fix.
pub(super) struct Script {
    /// One command per line. They are joined with `&&`, so that nothing runs after a failure even
    /// if the user pastes all of them into a shell at once.
    pub(super) text: Option<String>,
    /// The manual steps that the fix needs beyond the commands.
    pub(super) manual_steps: Vec<ManualStep>,
    /// Whether a command lacks `-n` because the input shows no namespace.
    pub(super) namespace_unknown: bool,
    /// The kind of each object whose manifest the commands save and validate with a dry run.
    pub(super) saved_kinds: Vec<Kind>,
    /// If the commands pause until the user has restarted a node, the number of actions that they
    /// perform before that.
    pub(super) steps_before_restart: Option<usize>,
    /// Whether the commands add the out-of-service taint.
    pub(super) taints_node: bool,
    /// The steps whose commands are omitted because they depend on manual steps.
    pub(super) deferred: Vec<Action>,
}

impl Script {
    pub(super) fn new(input: &ObservedState, actions: &[Action]) -> Script {
        let kubectl = Kubectl {
            input,
            options: cluster_options(input),
        };
        // Print the actions up to the first one that has to wait for the user. Of the rest, print
        // only those that are safe to run on their own.
        let (prefix, rest) = actions.split_at(kubectl.printable_prefix(actions));
        let mut printed: Vec<_> = prefix
            .iter()
            .chain(rest.iter().filter(|action| action.is_independent()))
            .collect();
        // These two actions only wait, which is unnecessary if no command follows them.
        while let Some(Action::RestartNode(_) | Action::AwaitClaim(_)) = printed.last() {
            printed.pop();
        }

        let is_restart = |action: &Action| matches!(action, Action::RestartNode(_));
        // An action that is not printed becomes a manual step. If it has commands, it is also
        // listed as deferred. Restarting a node is always manual, because its command only waits.
        let omitted = rest.iter().filter(|action| {
            !matches!(action, Action::AwaitClaim(_))
                && (!action.is_independent() || kubectl.commands(action).is_none())
        });
        let is_deferred =
            |action: &&Action| !is_restart(action) && kubectl.commands(action).is_some();
        let deferred = omitted.clone().filter(is_deferred).cloned().collect();
        let mut manual_steps: Vec<_> = prefix
            .iter()
            .filter(|action| is_restart(action))
            .chain(omitted)
            .map(manual_step)
            .collect();
        manual_steps.dedup();

        let lines = kubectl.lines(&printed);
        Script {
            deferred,
            text: (!lines.is_empty()).then(|| lines.join(" &&\n")),
            manual_steps,
            namespace_unknown: printed
                .iter()
                .filter(|action| kubectl.commands(action).is_some())
                .filter_map(|action| namespaced_target(action))
                .any(|object| object.namespace.is_empty()),
            saved_kinds: printed
                .iter()
                .filter_map(|action| Some(action.saved_object()?.kind))
                .collect(),
            taints_node: printed
                .iter()
                .any(|action| matches!(action, Action::TaintOutOfService(_))),
            steps_before_restart: printed.into_iter().position(is_restart),
        }
    }
}

/// Classifies an action that the user has to perform manually.
fn manual_step(action: &Action) -> ManualStep {
    use Operation::{Attach, Detach, Expand, Mount, Provision, Unmount};
    match action {
        Action::RestartNode(_) => ManualStep::StartNode,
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

/// Returns the namespaced object that the commands of an action read or change, if any.
fn namespaced_target(action: &Action) -> Option<&ObjectRef> {
    match action {
        // The PVC is read only to look up the name of its PV.
        Action::RetainVolume(volume) => {
            placeholder::is_placeholder(&volume.name).then_some(&volume.claim)
        }
        Action::ReserveVolume(volume)
        | Action::AssignReleased(volume)
        | Action::RebindReleased(volume)
        | Action::CheckBound(volume) => Some(&volume.claim),
        Action::CheckPending(object)
        | Action::DeleteClaim(object)
        | Action::DeletePod(object)
        | Action::ForceDeletePod(object) => Some(object),
        Action::Save(manifest) | Action::Create(manifest) => Some(manifest.object()),
        _ => action.workload(),
    }
}

/// Returns the length of the longest prefix of `actions[..end]` that leaves no object partially
/// recreated. If an object is deleted or created only after `end`, the prefix stops before the step
/// that saves or checks that object.
fn complete_prefix(actions: &[Action], end: usize) -> usize {
    let recreated_later = |object: &ObjectRef| {
        actions[end..].iter().any(|later| match later.inner() {
            Action::Create(manifest) => manifest.object() == object,
            Action::DeleteClaim(claim) => claim == object,
            _ => false,
        })
    };
    let unfinished = actions[..end].iter().position(|action| match action {
        Action::Save(manifest) => recreated_later(manifest.object()),
        Action::CheckPending(claim) | Action::CheckBound(VolumeRef { claim, .. }) => {
            recreated_later(claim)
        }
        _ => false,
    });
    unfinished.map_or(end, |start| complete_prefix(actions, start))
}

/// The commands of one action, in the order in which they run.
#[derive(Default)]
struct Commands {
    /// The commands that save a manifest and validate it. They do not change the cluster.
    save: Vec<String>,
    /// The commands that carry out the rest of the action.
    apply: Vec<String>,
}

impl Commands {
    /// Returns the commands of an action that saves no manifest.
    fn apply(apply: Vec<String>) -> Commands {
        Commands {
            save: Vec::new(),
            apply,
        }
    }
}

/// Builds the kubectl commands for the cluster that the input came from.
struct Kubectl<'a> {
    input: &'a ObservedState,
    /// The cluster options, such as ` --context prod`.
    options: String,
}

impl Kubectl<'_> {
    /// Returns how many of the first actions can be run before the user has to act.
    fn printable_prefix(&self, actions: &[Action]) -> usize {
        let printable = actions
            .iter()
            .take_while(|action| self.commands(action).is_some())
            .count();
        // Omit destructive commands if a later manual step still needs a decision from the user.
        let needs_decision = actions[printable..]
            .iter()
            .any(|action| self.commands(action).is_none() && !manual_step(action).is_repair());
        // `ReserveVolume` is the exception if the fix includes a manual repair, such as restarting
        // a node. The repair lets a Terminating pod finish, and its PVC is then deleted. Unless the
        // PV's `claimRef` has been patched by then, the recreated PVC gets a new, empty volume.
        let has_repair = actions.iter().any(|action| manual_step(action).is_repair());
        let is_withheld = |action: &Action| {
            needs_decision
                && action.is_destructive()
                && !(has_repair && matches!(action, Action::ReserveVolume(_)))
        };
        let printable = actions[..printable]
            .iter()
            .take_while(|action| !is_withheld(action))
            .count();
        complete_prefix(actions, printable)
    }

    /// Returns the commands for all actions. Manifests are saved and validated before the first
    /// destructive command, so that a rejected copy stops the fix while everything is still intact.
    fn lines(&self, actions: &[&Action]) -> Vec<String> {
        let harmless = actions
            .iter()
            .take_while(|action| !action.is_destructive() && !action.needs_fencing());
        let (harmless, rest) = actions.split_at(harmless.count());
        let commands = |action: &&Action| self.commands(action).unwrap_or_default();
        let mut first = Vec::new();
        for Commands { save, apply } in harmless.iter().map(commands) {
            first.extend(save);
            first.extend(apply);
        }
        let mut last = Vec::new();
        for (index, action) in rest.iter().enumerate() {
            let Commands { save, apply } = commands(action);
            // A copy has to include the changes that earlier steps make to the object.
            let can_save_first = action.saved_object().is_some_and(|object| {
                !rest[..index]
                    .iter()
                    .any(|earlier| earlier.recreates(object) || earlier.workload() == Some(object))
            });
            if can_save_first {
                first.extend(save);
            } else {
                last.extend(save);
            }
            last.extend(apply);
        }
        first.extend(last);
        first
    }

    /// Returns the commands for an action, or `None` if it has to be done manually.
    fn commands(&self, action: &Action) -> Option<Commands> {
        let arguments = match action {
            Action::RetainVolume(volume) => patch(&self.volume(volume)?, RETAIN_PATCH),
            Action::ReserveVolume(volume) => return self.reserve(volume).map(Commands::apply),
            Action::AssignReleased(volume) => {
                return self.assign_released(volume).map(Commands::apply);
            }
            Action::RebindReleased(volume) => {
                return self.rebind_released(volume).map(Commands::apply);
            }
            Action::CheckBound(volume) => format!(
                "wait {} --for=jsonpath='{{.spec.volumeName}}'={} --timeout=10s",
                self.object(&volume.claim)?,
                safe_name(&volume.name)?
            ),
            Action::SetDefaultClass(class) => format!(
                "annotate storageclass {} storageclass.kubernetes.io/is-default-class=true --overwrite",
                safe_name(class)?
            ),
            Action::CheckPending(claim) => {
                let check = self.check_phase(&self.object(claim)?, "Pending");
                return Some(Commands::apply(vec![check]));
            }
            Action::CheckNoPendingDeletion { protected } => {
                return Some(Commands::apply(self.check_no_pending_deletion(protected)));
            }
            Action::Save(manifest) => {
                return Some(Commands {
                    save: self.save(manifest.object(), "merge", &manifest_patch(manifest)?)?,
                    apply: Vec::new(),
                });
            }
            Action::Create(manifest) => {
                let wait = format!(
                    "wait {} --for=delete --timeout={TIMEOUT_SECS}s",
                    self.object(manifest.object())?
                );
                let create = self.create(manifest.object())?;
                return Some(Commands::apply(vec![self.command(&wait), create]));
            }
            Action::DeleteClaim(claim) => format!("delete {} --wait=false", self.object(claim)?),
            Action::AwaitClaim(_) => return Some(Commands::default()),
            Action::DeletePod(pod) => format!(
                "delete {} --wait=false --ignore-not-found",
                self.object(pod)?
            ),
            Action::ForceDeletePod(pod) => {
                format!(
                    "delete {} --force --grace-period=0 --wait=false",
                    self.object(pod)?
                )
            }
            Action::Cordon(node) => format!("cordon {}", safe_name(node)?),
            Action::Uncordon(node) => format!("uncordon {}", safe_name(node)?),
            Action::TaintOutOfService(node) => {
                format!(
                    "taint nodes {} {OUT_OF_SERVICE}=nodeshutdown:NoExecute --overwrite",
                    safe_name(node)?
                )
            }
            Action::RemoveTaint { node, key } => {
                format!(
                    "taint nodes {} {}-",
                    safe_name(node)?,
                    is_plain(key).then_some(key)?
                )
            }
            Action::RestartNode(node) => {
                format!(
                    "wait node {} --for=condition=Ready --timeout=10m",
                    safe_name(node)?
                )
            }
            Action::Scale(workload, replicas) => {
                format!(
                    "scale {} --replicas={replicas}",
                    self.object(&workload.object)?
                )
            }
            Action::RetainClaims(workload) => patch(
                &self.object(&workload.object)?,
                r#"{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain"}}"#,
            ),
            Action::UseRecreateStrategy(workload) => patch(
                &self.object(&workload.object)?,
                r#"{"strategy":{"type":"Recreate","rollingUpdate":null}}"#,
            ),
            Action::EditTemplate(workload, edit) => patch(
                &self.object(&workload.object)?,
                &format!(r#"{{"template":{{"spec":{{{}}}}}}}"#, pod_fields(edit)?),
            ),
            Action::RollBack {
                workload,
                revision_name,
            } => self.roll_back(&workload.object, revision_name)?,
            Action::SetTemplateClass {
                workload,
                index,
                class,
            } => {
                return self.set_template_class(&workload.object, *index, class);
            }
            Action::CreateMissingClaim(_) | Action::WithoutCommand(_) | Action::Manual(_) => {
                return None;
            }
        };
        Some(Commands::apply(vec![self.command(&arguments)]))
    }

    fn command(&self, arguments: &str) -> String {
        format!("kubectl {arguments}{}", self.options)
    }

    /// Returns the namespace flag, such as ` -n shop`. It is empty if the namespace is unknown.
    fn namespace(&self, object: &ObjectRef) -> Option<String> {
        if object.namespace.is_empty() {
            return Some(String::new());
        }
        Some(format!(" -n {}", safe_name(&object.namespace)?))
    }

    /// Returns the arguments that select an object, such as `pod web-0 -n shop`.
    fn object(&self, object: &ObjectRef) -> Option<String> {
        Some(format!(
            "{} {}{}",
            object.kind.short_name(),
            safe_name(&object.name)?,
            self.namespace(object)?
        ))
    }

    /// Returns a shell word that expands to a field of a live object.
    fn lookup(&self, object: &str, path: &str) -> String {
        format!(
            "\"$({})\"",
            self.command(&format!("get {object} -o jsonpath='{{{path}}}'"))
        )
    }

    /// Returns the arguments that select a PV, which is looked up through its PVC if it is unnamed.
    fn volume(&self, volume: &VolumeRef) -> Option<String> {
        if placeholder::is_placeholder(&volume.name) {
            return Some(format!(
                "pv {}",
                self.lookup(&self.object(&volume.claim)?, ".spec.volumeName")
            ));
        }
        Some(format!("pv {}", safe_name(&volume.name)?))
    }

    /// Reserves a PV, after checking that its PVC is still the old one, which is either Terminating
    /// or owned by a pod. Without the check, running the commands a second time would put the
    /// recreated PVC into the Lost phase.
    fn reserve(&self, volume: &VolumeRef) -> Option<Vec<String>> {
        let claim = self
            .input
            .claims
            .get(&volume.claim.namespace, &volume.claim.name);
        let field = match claim {
            // This PVC will be garbage-collected with its pod. The recreated one has no owner.
            Some(claim) if claim.meta.deletion_requested_at.is_none() && claim.owner.is_some() => {
                r#".metadata.ownerReferences[?(@.kind=="Pod")].name"#
            }
            _ => ".metadata.deletionTimestamp",
        };
        Some(vec![
            format!(
                "test -n {}",
                self.lookup(&self.object(&volume.claim)?, field)
            ),
            self.command(&patch(&self.volume(volume)?, RESERVE_PATCH)),
        ])
    }

    /// Returns a command that fails if the object is no longer in `phase`.
    fn check_phase(&self, object: &str, phase: &str) -> String {
        self.command(&format!(
            "wait {object} --for=jsonpath='{{.status.phase}}'={phase} --timeout=10s"
        ))
    }

    /// Returns commands that print the PVCs and PVs that are Terminating or owned by a pod, and
    /// fail if there is one. The PVs in `protected` and their PVCs are ignored. Each list is stored
    /// in a variable first, so that the commands also fail if kubectl cannot read the list.
    fn check_no_pending_deletion(&self, protected: &[String]) -> Vec<String> {
        // The spaces match the whole VOLUME column of a PVC.
        let exceptions: String = protected
            .iter()
            .filter_map(|volume| Some(format!(" | grep -vF ' {} '", safe_name(volume)?)))
            .collect();
        vec![
            format!("storage=$({})", self.command("get pvc,pv -A")),
            format!("owners=$({})", self.command(LIST_OWNERS)),
            format!(
                r#"(! printf '%s\n' "$storage" "$owners"{exceptions} | grep -Ew 'Terminating|Pod')"#
            ),
        ]
    }

    /// Points the `claimRef` at the PVC. If it were only cleared, any other Pending PVC could take
    /// the PV and its data.
    fn assign_released(&self, volume: &VolumeRef) -> Option<Vec<String>> {
        let claim = &volume.claim;
        let namespace = match safe_name(&claim.namespace) {
            Some(namespace) => namespace.into(),
            // The patch is in single quotes. Close them around the lookup so that it is expanded.
            None => format!(
                "'{}'",
                self.lookup(&self.object(claim)?, ".metadata.namespace")
            ),
        };
        let volume = format!("pv {}", safe_name(&volume.name)?);
        let claim = safe_name(&claim.name)?;
        let reference = format!(
            r#"{{"claimRef":{{"namespace":"{namespace}","name":"{claim}","uid":null,"resourceVersion":null}}}}"#
        );
        Some(vec![
            self.check_phase(&volume, "Released"),
            self.command(&patch(&volume, &reference)),
        ])
    }

    /// Creates a PVC for a Released PV and binds the two. The PVC is created first, so that the PV
    /// is unchanged if the creation fails.
    fn rebind_released(&self, volume: &VolumeRef) -> Option<Vec<String>> {
        const SPEC: &str = r#"volumeName: "{{.metadata.name}}", storageClassName: "{{or .spec.storageClassName ""}}", volumeMode: {{.spec.volumeMode}}, accessModes: [{{range .spec.accessModes}}{{.}},{{end}}], resources: {requests: {storage: "{{.spec.capacity.storage}}"}}"#;
        let object = format!("pv {}", safe_name(&volume.name)?);
        let claim = safe_name(&volume.claim.name)?;
        // The `!!map` tag prevents kubectl from parsing flow-style YAML as JSON.
        let template = format!(
            r#"!!map {{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: "{claim}"}}, spec: {{{SPEC}}}}}"#
        );
        let render = self.command(&format!("get {object} -o go-template='{template}'"));
        let create = self.command(&format!("create -f -{}", self.namespace(&volume.claim)?));
        let phase = self.input.volumes.get("", &volume.name)?.status.display()?;
        Some(vec![
            self.check_phase(&object, safe_name(&phase)?),
            format!("{render} | {create}"),
            self.command(&patch(&object, RESERVE_PATCH)),
        ])
    }

    /// Saves a manifest to a file. The manifest is stored in a shell variable first, so that
    /// running the commands again after the object is deleted cannot truncate the only copy. Only
    /// the owner can read the file, because a pod spec can have credentials in `env`.
    ///
    /// A server-side dry run then makes sure that RBAC and admission accept the copy, before the
    /// original is deleted. It ignores the errors that occur only because the original still
    /// exists.
    fn save(&self, object: &ObjectRef, patch_type: &str, patch: &str) -> Option<Vec<String>> {
        let copy = format!(
            "patch {} --dry-run=client -o yaml --type={patch_type} -p '{patch}'",
            self.object(object)?
        );
        let dry_run = self.command(&format!(
            "create --dry-run=server -f {}{}",
            file(object),
            self.namespace(object)?
        ));
        Some(vec![
            format!("manifest=$({})", self.command(&copy)),
            format!(
                r#"(umask 077; printf '%s\n' "$manifest" > {})"#,
                file(object)
            ),
            // The expected `AlreadyExists` error makes kubectl fail, so `|| true` keeps the
            // pipeline working under `set -o pipefail`.
            format!(
                "(! {{ {dry_run} 2>&1 || true; }} | grep -vE 'AlreadyExists|exceeded quota|^Warning|dry run')"
            ),
        ])
    }

    fn create(&self, object: &ObjectRef) -> Option<String> {
        Some(self.command(&format!(
            "create -f {}{}",
            file(object),
            self.namespace(object)?
        )))
    }

    /// Returns the arguments that roll a workload back to the ReplicaSet or ControllerRevision
    /// named `revision_name`.
    fn roll_back(&self, workload: &ObjectRef, revision_name: &str) -> Option<String> {
        let target = workload.kind.format_object(safe_name(&workload.name)?);
        let namespace = self.namespace(workload)?;
        // kubectl rejects an empty value, so a failed lookup cannot roll back to the wrong
        // revision.
        let lookup = |kind, path| {
            Some(self.lookup(
                &format!("{kind} {}{namespace}", safe_name(revision_name)?),
                path,
            ))
        };
        let replica_set = self
            .input
            .replica_sets
            .get(&workload.namespace, revision_name);
        let revision = match replica_set.and_then(|set| set.revision) {
            _ if workload.kind == Kind::StatefulSet => lookup("controllerrevision", ".revision")?,
            Some(revision) => revision.to_string(),
            None => lookup(
                "replicaset",
                r".metadata.annotations.deployment\.kubernetes\.io/revision",
            )?,
        };
        Some(format!(
            "rollout undo {target}{namespace} --to-revision={revision}"
        ))
    }

    /// Recreates a StatefulSet with another StorageClass in one of its `volumeClaimTemplates`.
    fn set_template_class(&self, set: &ObjectRef, index: usize, class: &str) -> Option<Commands> {
        let path = format!("/spec/volumeClaimTemplates/{index}/spec/storageClassName");
        let patch = format!(
            r#"[{{"op":"add","path":"{path}","value":"{}"}}]"#,
            safe_name(class)?
        );
        let delete = self.command(&format!(
            "delete {} --cascade=orphan --timeout={TIMEOUT_SECS}s",
            self.object(set)?
        ));
        Some(Commands {
            save: self.save(set, "json", &patch)?,
            apply: vec![delete, self.create(set)?],
        })
    }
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
        Manifest::Claim(_, ClaimEdit::Rebind) => {
            format!(
                r#"{{"metadata":{{"ownerReferences":null,"annotations":{{{LAST_APPLIED},{UNBOUND}}}}}}}"#
            )
        }
        Manifest::Claim(_, ClaimEdit::Provision(class)) => format!(
            r#"{{"metadata":{{"annotations":{{{LAST_APPLIED},{UNBOUND},"volume.beta.kubernetes.io/storage-class":null}}}},"spec":{{"storageClassName":"{}","volumeName":null,"selector":null}}}}"#,
            safe_name(class)?
        ),
    })
}
