//! Proposes edits for a failure, and keeps those that remove it when they are simulated.

use crate::coverage::server_side_apply_caveat;
use crate::explain::{class_of, source_of};
use crate::helm;
use crate::outcome::Outcome;
use crate::problem::{BudgetCause, Change, Contention, Failure, Mismatch, Problem, Pvc};
use crate::report::{CheckRule, Edit, Step, Suggestion};
use crate::{immutable, scenario};
use tsunagu_convert::manifests::drivers::DriverFamily;
use tsunagu_convert::manifests::environment::Environment;
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_convert::manifests::mounts;
use tsunagu_convert::manifests::release::Release;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{HOSTNAME, Quantity, Rule};
use tsunagu_model::names::Name;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::Observation;
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest, Spec, string_literal};

/// The maximum number of fields that a suggestion reverts.
const MAX_REVERTED_FIELDS: usize = 4;
/// The label that marks the pods that have to run on the same node.
const SHARED_VOLUME_LABEL: &str = "shared-volume";
/// The maximum length of a label value.
const MAX_LABEL_LENGTH: usize = 63;

/// A proposed change.
pub(crate) struct Candidate<'m> {
    pub(crate) description: Text,
    pub(crate) cost: Text,
    pub(crate) edits: Vec<FieldEdit<'m>>,
}

impl Candidate<'_> {
    pub(crate) fn to_report(&self, reveals: Vec<CheckRule>, lang: Lang) -> Option<Suggestion> {
        let edits = self.edits.iter().map(FieldEdit::to_report);
        Some(Suggestion {
            description: self.description.get(lang).into(),
            cost: self.cost.get(lang).into(),
            edits: edits.collect::<Option<_>>()?,
            reveals,
        })
    }
}

/// Sets a field to a YAML value, or removes it.
pub(crate) struct FieldEdit<'m> {
    manifest: &'m Manifest,
    field: FieldPath,
    value: Option<String>,
}

pub(crate) fn set<'m>(
    manifest: &'m Manifest,
    field: impl Into<FieldPath>,
    value: impl Into<String>,
) -> FieldEdit<'m> {
    let (field, value) = (field.into(), Some(value.into()));
    FieldEdit {
        manifest,
        field,
        value,
    }
}

pub(crate) fn remove<'m>(manifest: &'m Manifest, field: impl Into<FieldPath>) -> FieldEdit<'m> {
    FieldEdit {
        manifest,
        field: field.into(),
        value: None,
    }
}

/// Returns the suggestions that fix a failure without exposing a new one. If there are none,
/// returns the first suggestion that fixes it but exposes others.
pub(crate) fn suggest<'m>(
    environment: &Environment<'_>,
    group: &Group<'m>,
    release: &Release<'m>,
    outcome: &Outcome<'m>,
    failure: &Failure<'m>,
    lang: Lang,
) -> Vec<Suggestion> {
    let verified = candidates(failure, release, group)
        .into_iter()
        .filter_map(|candidate| {
            let reveals = simulate(environment, group, outcome, failure, &candidate.edits)?;
            candidate.to_report(reveals, lang)
        });
    let (complete, mut partial): (Vec<_>, Vec<_>) =
        verified.partition(|fix| fix.reveals.is_empty());
    partial.truncate(1);
    if complete.is_empty() {
        partial
    } else {
        complete
    }
}

/// Applies `edits` and repeats the search for failures. Returns the rules of any new failures.
///
/// Returns `None` if an edit cannot be applied, if `failure` remains, or if the edits keep a pod
/// from starting or delete a PVC.
fn simulate(
    environment: &Environment<'_>,
    group: &Group<'_>,
    before: &Outcome<'_>,
    failure: &Failure<'_>,
    edits: &[FieldEdit<'_>],
) -> Option<Vec<CheckRule>> {
    let edit = |manifests: &[&Manifest]| -> Option<Vec<Manifest>> {
        let apply = |&original: &&Manifest| {
            let mut own = edits
                .iter()
                .filter(|edit| std::ptr::eq(edit.manifest, original));
            own.try_fold(original.clone(), |manifest, edit| {
                manifest.with_field(&edit.field, edit.value.as_deref())
            })
        };
        manifests.iter().map(apply).collect()
    };
    let current = edit(&group.current)?;
    let previous = match &group.previous {
        Some(previous) => Some(edit(previous)?),
        None => None,
    };
    let edited = Group::new(&current, previous.as_deref());
    let release = Release::new(&edited.current, environment);
    let after = scenario::search(environment, &edited, &release);
    if after.contains(failure) || (after.is_incomplete && !before.is_incomplete) {
        return None;
    }
    let new = after
        .failures
        .iter()
        .filter(|failure| !before.contains(failure) && !failure.problem.is_deliberate());
    let mut rules: Vec<CheckRule> = new.map(Failure::rule).collect();
    rules.sort_unstable();
    rules.dedup();
    (!rules.contains(&CheckRule::PvcDeleted)).then_some(rules)
}

impl FieldEdit<'_> {
    fn to_report(&self) -> Option<Edit> {
        let (parent, key) = self.field.split_last_key()?;
        Some(Edit {
            object: self.manifest.object(),
            file: self.manifest.file.to_string(),
            line: self.manifest.line_of(&self.field),
            parent: parent.to_string(),
            key: string_literal(key),
            value: self.value.clone(),
        })
    }
}

/// Returns the changes that might remove a failure, smallest first.
fn candidates<'m>(
    failure: &Failure<'m>,
    release: &Release<'m>,
    group: &Group<'m>,
) -> Vec<Candidate<'m>> {
    let object = failure.object;
    let candidates = match &failure.problem {
        Problem::InUse(contention) if contention.is_rolling_update => {
            vec![Some(recreate(object)), Some(no_surge(object))]
        }
        Problem::InUse(contention) => vec![
            single_replica(contention, release),
            same_node(contention, release),
        ],
        Problem::MissingClaim { .. } if failure.step == Step::Install => {
            vec![post_install_hook(object)]
        }
        Problem::Unbound {
            claim,
            closest: Some(mismatch),
            ..
        } => vec![match_volume(claim, mismatch, release)],
        Problem::Unbound { claim, .. } if failure.rule() == CheckRule::UnsupportedAccessMode => {
            vec![read_write_once(claim, release)]
        }
        Problem::Unbound {
            claim,
            reason: Rule::NoStorageClass | Rule::StorageClassNotFound,
            ..
        } => vec![default_class(claim, release)],
        Problem::VolumeTaken { claim, volume, .. } => vec![reserve_volume(claim, volume, release)],
        Problem::Inaccessible { claims, .. } => vec![delayed_binding(claims, release)],
        Problem::BudgetBlocked {
            budget,
            cause: BudgetCause::NoHeadroom { healthy, .. },
            ..
        } => vec![Some(allow_one_eviction(budget, *healthy))],
        Problem::Immutable(changes) => vec![revert(object, changes)],
        Problem::Resize {
            claim, installed, ..
        } => vec![
            allow_expansion(claim, release),
            Some(keep_size(object, installed)),
        ],
        Problem::Deleted(_) => match object.spec {
            Spec::Namespace => vec![Some(keep_resource(object))],
            Spec::Claim(_) if helm::is_hook(object) => vec![Some(install_only_hook(object))],
            Spec::Claim(_) => vec![
                keep_name(object, release, group),
                Some(keep_resource(object)),
            ],
            _ => vec![Some(retain_claims(object))],
        },
        _ => Vec::new(),
    };
    candidates.into_iter().flatten().collect()
}

pub(crate) fn recreate(deployment: &Manifest) -> Candidate<'_> {
    Candidate {
        description: localized!(
            "新しい Pod を起動する前に、古い Pod を停止します",
            "Stop the old pod before the new one starts"
        ),
        cost: localized!(
            "更新のたびに、新しい Pod が Ready になるまでダウンタイムが発生します。",
            "Every update causes downtime until the new pod is Ready."
        )
        .and(&server_side_apply_caveat()),
        edits: vec![set(deployment, "spec.strategy", "type: Recreate")],
    }
}

fn no_surge(deployment: &Manifest) -> Candidate<'_> {
    Candidate {
        description: localized!(
            "古い Pod の停止を始めてから、新しい Pod を作成します",
            "Create the new pod only once the old one is terminating"
        ),
        cost: localized!(
            "更新のたびにダウンタイムが発生します。同じノードでは、古い Pod の終了前に新しい Pod が起動し、両方が書き込むことがあります。",
            "Every update causes downtime. On the same node, the new pod can start before the old one has exited, so both may write for a moment."
        ),
        edits: vec![set(
            deployment,
            "spec.strategy.rollingUpdate",
            "maxSurge: 0\nmaxUnavailable: 1",
        )],
    }
}

/// Adds the Recreate strategy if the workload is a Deployment with rolling updates.
fn with_recreate<'m>(mut candidate: Candidate<'m>, workload: &'m Manifest) -> Candidate<'m> {
    if matches!(workload.spec, Spec::Workload(Controller::Deployment, _))
        && workload.text(&"spec.strategy.type".into()) != Some("Recreate")
    {
        let Candidate { cost, edits, .. } = recreate(workload);
        candidate.cost = candidate.cost.and(&cost);
        candidate.edits.extend(edits);
    }
    candidate
}

fn single_replica<'m>(contention: &Contention<'m>, release: &Release<'m>) -> Option<Candidate<'m>> {
    let workload = contention.waiter.owner;
    // Scaling a StatefulSet down can cost it its quorum, or the PVCs of its other replicas.
    let Spec::Workload(Controller::Deployment | Controller::ReplicaSet, spec) = &workload.spec
    else {
        return None;
    };
    let mut edits =
        Vec::from_iter((spec.replicas > 1).then(|| set(workload, "spec.replicas", "1")));
    if let Some((autoscaler, spec)) = release.autoscaler(workload) {
        edits.extend((spec.min_replicas > 1).then(|| set(autoscaler, "spec.minReplicas", "1")));
        edits.push(set(autoscaler, "spec.maxReplicas", "1"));
    }
    let candidate = Candidate {
        description: localized!("レプリカを 1 個にします", "Run a single replica"),
        cost: localized!(
            "冗長性がなくなり、スケールアウトもできません。",
            "The workload has no redundancy and cannot scale out."
        ),
        edits,
    };
    let applies = std::ptr::eq(workload, contention.holder.owner) && !candidate.edits.is_empty();
    applies.then(|| with_recreate(candidate, workload))
}

/// If exactly one of `consumers` is neither a Job nor a CronJob, returns that workload and its
/// `matchLabels` as `key: value` lines. The Jobs can use these labels in a pod affinity term.
fn long_running_consumer<'m>(consumers: &[&'m Manifest]) -> Option<(&'m Manifest, Vec<String>)> {
    let mut permanent = group::workloads(consumers)
        .filter(|(_, controller, _)| !matches!(controller, Controller::Job | Controller::CronJob));
    let (Some((manifest, ..)), None) = (permanent.next(), permanent.next()) else {
        return None;
    };
    let labels = manifest.leaves(&"spec.selector.matchLabels".into());
    let entry = |(path, value): (&FieldPath, &String)| {
        let (_, key) = path.split_last_key()?;
        Some(format!("{}: {value}", string_literal(key)))
    };
    (!labels.is_empty()).then(|| (manifest, labels.iter().filter_map(entry).collect()))
}

/// Suggests pod affinity that schedules all pods that mount a PVC on the same node.
///
/// If Jobs are waiting for a PVC that a single long-running workload uses, the Jobs get an affinity
/// to that workload. Otherwise every workload gets [`SHARED_VOLUME_LABEL`] and an affinity to the
/// pods with that label.
fn same_node<'m>(contention: &Contention<'m>, release: &Release<'m>) -> Option<Candidate<'m>> {
    let claim = &contention.claim.spec;
    let name = claim.name.as_str();
    let consumers = release.consumers(claim.namespace.as_str(), name);
    let value =
        string_literal(name[..name.len().min(MAX_LABEL_LENGTH)].trim_end_matches(['-', '.']));
    let (affinity_target, labels) = match long_running_consumer(&consumers) {
        Some((target, labels)) if !std::ptr::eq(target, contention.waiter.owner) => {
            (Some(target), labels)
        }
        _ => (None, vec![format!("{SHARED_VOLUME_LABEL}: {value}")]),
    };
    let affinity = format!(
        "requiredDuringSchedulingIgnoredDuringExecution:\n- topologyKey: {HOSTNAME}\n  labelSelector:\n    matchLabels:\n      {}",
        labels.join("\n      ")
    );

    let mut edits = Vec::new();
    for (manifest, controller, workload) in group::workloads(&consumers) {
        let template = controller.template_path();
        let field = template.join("spec.affinity.podAffinity");
        // An existing affinity is kept. The simulation shows whether it is enough.
        if affinity_target.is_some_and(|target| std::ptr::eq(target, manifest))
            || !manifest.leaves(&field).is_empty()
        {
            continue;
        }
        if affinity_target.is_none() {
            // Adding the label requires scaling to zero, which would delete the workload's PVCs.
            if workload.when_scaled.is(ReclaimPolicy::Delete) {
                return None;
            }
            let label = template.join("metadata.labels").key(SHARED_VOLUME_LABEL);
            edits.push(set(manifest, label, &value));
        }
        edits.push(set(manifest, field, &affinity));
    }
    let existing_pods = match affinity_target {
        Some(_) => localized!(
            "相手の Pod がない間、Job は Pending のままです。先に実行する必要がある Job（前の sync wave など）には使えません。",
            "A Job stays Pending while the other pod does not exist, so do not use this for one that must run first, as in an earlier sync wave."
        ),
        None => localized!(
            "実行中の Pod にはこのラベルがないため、先にスケールして 0 個にする必要があります。",
            "Pods that are already running lack the label, so scale them to zero first."
        ),
    };
    Some(Candidate {
        description: localized!(
            "PVC {name} をマウントする Pod を同じノードで実行します",
            "Run the pods that mount PVC {name} on the same node"
        ),
        cost: localized!(
            "そのノードが単一障害点になり、ドレイン後の再開に約 5 分かかることがあります。Pod は同じファイルに同時にアクセスするため、アプリケーションが対応していないとデータが壊れます（多くのデータベースは非対応です）。",
            "That node is a single point of failure, and after a drain the pods can take about 5 minutes to return. The pods access the same files at once, which corrupts data unless the application supports it; most databases do not."
        )
        .and(&existing_pods),
        edits,
    })
}

fn post_install_hook(hook: &Manifest) -> Option<Candidate<'_>> {
    let events = Vec::from_iter(hook.annotation_values(helm::HOOK)).join(",");
    events.contains("pre-install").then(|| Candidate {
        description: localized!(
            "リリースのオブジェクトを作成した後にフックを実行します",
            "Run the hook after the release's objects are created"
        ),
        cost: localized!(
            "フックが完了する前に、ワークロードが起動します。",
            "The workloads start before the hook has finished."
        ),
        edits: vec![set(
            hook,
            helm::annotation_path(helm::HOOK),
            string_literal(&events.replace("pre-install", "post-install")),
        )],
    })
}

fn match_volume<'m>(
    claim: &Pvc,
    mismatch: &Mismatch,
    release: &Release<'m>,
) -> Option<Candidate<'m>> {
    let (source, volume) = (source_of(release, claim)?, &mismatch.volume);
    // Suggest only a PV that the PVC specifies in `volumeName` or that the release defines. Any
    // other PV in the cluster may hold someone else's data.
    let is_intended = claim.spec.volume_name.is_some()
        || release
            .cluster_object("PersistentVolume", volume.as_str())
            .is_some();
    let differences = mismatch.differences.iter();
    // Another `volumeMode` would need other changes to the pods.
    let keeps_mode = differences
        .clone()
        .all(|field| field.claim_field != "volumeMode");
    (is_intended && keeps_mode).then(|| Candidate {
        description: localized!(
            "PVC の要求を PV {volume} に合わせます",
            "Change the PVC to match PV {volume}"
        ),
        cost: localized!(
            "元の要求は満たされません。",
            "The PVC does not get what it originally requested."
        )
        .and(&localized!(
            "作成済みの PVC のこれらのフィールドは変更できません。",
            "You cannot change these fields of an existing PVC."
        )),
        edits: differences
            .map(|field| {
                set(
                    source.manifest,
                    source.spec.join(field.claim_field),
                    &field.offered,
                )
            })
            .collect(),
    })
}

fn reserve_volume<'m>(claim: &Pvc, volume: &Name, release: &Release<'m>) -> Option<Candidate<'m>> {
    let manifest = release.cluster_object("PersistentVolume", volume.as_str())?;
    let [namespace, name] =
        [&claim.spec.namespace, &claim.spec.name].map(|name| string_literal(name.as_str()));
    let reference = format!("namespace: {namespace}\nname: {name}");
    Some(Candidate {
        description: localized!(
            "PV {volume} を PVC {name} 用に予約します",
            "Reserve PV {volume} for PVC {name}"
        ),
        cost: localized!(
            "PV がすでに別の PVC にバインドされている場合は、適用しないでください。その PVC が PV を失います。",
            "Do not apply this if the PV is already bound to another PVC, which would lose it."
        ),
        edits: vec![set(manifest, "spec.claimRef", reference)],
    })
}

fn read_write_once<'m>(claim: &Pvc, release: &Release<'m>) -> Option<Candidate<'m>> {
    let source = source_of(release, claim)?;
    Some(Candidate {
        description: localized!("ReadWriteOnce を要求します", "Request ReadWriteOnce"),
        cost: localized!(
            "ボリュームを同時に使えるのはノード 1 台だけです。",
            "Only one node can use the volume at a time."
        )
        .and(&localized!(
            "作成済みの PVC のアクセスモードは変更できません。",
            "You cannot change the access modes of an existing PVC."
        )),
        edits: vec![set(
            source.manifest,
            source.spec.join("accessModes"),
            "[ReadWriteOnce]",
        )],
    })
}

fn default_class<'m>(claim: &Pvc, release: &Release<'m>) -> Option<Candidate<'m>> {
    let source = source_of(release, claim)?;
    Some(Candidate {
        description: localized!(
            "デフォルトの StorageClass を使います",
            "Use the default StorageClass"
        ),
        cost: localized!(
            "既存の PV ではなく、空の新しいボリュームが使われます。",
            "The PVC gets a new, empty volume instead of an existing PV."
        )
        .and(&localized!(
            "作成済みの PVC の StorageClass は変更できません。",
            "You cannot change the StorageClass of an existing PVC."
        )),
        edits: vec![remove(
            source.manifest,
            source.spec.join("storageClassName"),
        )],
    })
}

fn delayed_binding<'m>(claims: &[Pvc], release: &Release<'m>) -> Option<Candidate<'m>> {
    let mut classes: Vec<&Manifest> = claims
        .iter()
        .filter_map(|claim| class_of(release, claim))
        .collect();
    classes.sort_by_key(|class| class.name());
    classes.dedup_by_key(|class| class.name());
    (!classes.is_empty()).then(|| Candidate {
        description: localized!(
            "Pod のノードが決まってからボリュームを作成します",
            "Provision the volumes only after the pod is scheduled"
        ),
        cost: localized!(
            "既存の StorageClass は作り直す必要があります。作成済みのボリュームは移動しません。",
            "An existing StorageClass has to be recreated, and existing volumes do not move."
        ),
        edits: classes
            .into_iter()
            .map(|class| set(class, "volumeBindingMode", "WaitForFirstConsumer"))
            .collect(),
    })
}

fn allow_one_eviction(budget: &Manifest, pods: usize) -> Candidate<'_> {
    let min_available = FieldPath::from("spec.minAvailable");
    let mut edits = Vec::from_iter(
        budget
            .has(&min_available)
            .then(|| remove(budget, min_available)),
    );
    edits.push(set(budget, "spec.maxUnavailable", "1"));
    Candidate {
        description: localized!(
            "Pod を 1 個ずつ退避できるようにします",
            "Allow one pod at a time to be evicted"
        ),
        cost: match pods {
            1 => localized!(
                "Pod は 1 個だけなので、ドレインのたびにダウンタイムが発生します。",
                "There is only one pod, so every drain causes downtime."
            ),
            2 => localized!(
                "ドレイン中は Pod が 1 個になります。過半数が必要なアプリケーションには 3 個のレプリカが必要です。",
                "One pod is left during a drain. A quorum-based application needs at least three replicas."
            ),
            _ => localized!(
                "ドレイン中は Pod が 1 個少なくなります。",
                "One pod is unavailable during a drain."
            ),
        },
        edits,
    }
}

fn revert<'m>(manifest: &'m Manifest, changes: &[Change]) -> Option<Candidate<'m>> {
    // Some changes cannot be reverted on their own: volume mounts refer to the name of a volume
    // claim template, and the labels of the pod template have to match the selector.
    let is_self_contained = |change: &Change| {
        let field = change.field.to_string();
        let is_pod_selector =
            field.starts_with("spec.selector") && manifest.has(&"spec.template".into());
        !immutable::is_opaque(change) && !is_pod_selector && !field.ends_with("].metadata.name")
    };
    if changes.len() > MAX_REVERTED_FIELDS || !changes.iter().all(is_self_contained) {
        return None;
    }
    let revert = |change: &Change| FieldEdit {
        manifest,
        field: change.field.clone(),
        value: change.installed.clone(),
    };
    Some(Candidate {
        description: localized!(
            "インストール済みの値を維持します",
            "Keep the installed value"
        ),
        cost: localized!(
            "意図した変更は行われません。",
            "The intended change is not made."
        ),
        edits: changes.iter().map(revert).collect(),
    })
}

fn allow_expansion<'m>(claim: &Pvc, release: &Release<'m>) -> Option<Candidate<'m>> {
    let class = class_of(release, claim)?;
    let family = class.text(&"provisioner".into()).and_then(DriverFamily::of);
    if matches!(family, Some(DriverFamily::Local | DriverFamily::Static)) {
        return None;
    }
    Some(Candidate {
        description: localized!(
            "StorageClass で拡張を許可します",
            "Allow expansion in the StorageClass"
        ),
        cost: localized!(
            "ドライバーが拡張に対応している必要があります。拡張したボリュームは縮小できません。",
            "The driver has to support expansion, and the expansion cannot be undone."
        ),
        edits: vec![set(class, "allowVolumeExpansion", "true")],
    })
}

fn keep_size<'m>(claim: &'m Manifest, installed: &Quantity) -> Candidate<'m> {
    Candidate {
        description: localized!("現在のサイズを維持します", "Keep the current size"),
        cost: localized!(
            "ボリュームのサイズは変わりません。",
            "The volume is not resized."
        ),
        edits: vec![set(
            claim,
            "spec.resources.requests.storage",
            installed.to_string(),
        )],
    }
}

/// Returns the paths at which the containers of a workload mount a PVC.
fn mount_paths<'m>(workload: &'m Manifest, claim: &str) -> Vec<&'m str> {
    mounts::mounts(workload)
        .into_iter()
        .filter(|mount| mount.claim == claim)
        .filter_map(|mount| workload.text(&mount.field.join("mountPath")))
        .collect()
}

/// Suggests undoing the rename of a PVC. A new PVC counts as renamed if a workload mounts it at the
/// same paths as the deleted one.
fn keep_name<'m>(
    deleted: &'m Manifest,
    release: &Release<'m>,
    group: &Group<'m>,
) -> Option<Candidate<'m>> {
    let previous = group.previous.as_deref()?;
    let is_new = |manifest: &&Manifest| {
        matches!(manifest.spec, Spec::Claim(_))
            && previous
                .iter()
                .all(|old| object_key(old) != object_key(manifest))
    };
    let replaces_it = |claim: &&Manifest| {
        previous.iter().any(|old| {
            let paths = mount_paths(old, deleted.name());
            let new = release
                .find(old)
                .filter(|_| old.namespace() == deleted.namespace());
            !paths.is_empty()
                && new.is_some_and(|new| mount_paths(new.manifest, claim.name()) == paths)
        })
    };
    let renamed = release
        .manifests
        .iter()
        .copied()
        .filter(is_new)
        .find(replaces_it)?;
    let old_name = string_literal(deleted.name());
    let mut edits = vec![set(renamed, "metadata.name", &old_name)];
    for workload in release.consumers(deleted.namespace(), renamed.name()) {
        edits.push(set(
            workload,
            group::claim_name_field(workload, renamed.name())?,
            &old_name,
        ));
    }
    Some(Candidate {
        description: localized!(
            "PVC の名前を {old_name} のままにします",
            "Keep the name {old_name} for the PVC"
        ),
        cost: localized!("PVC の名前は変わりません。", "The PVC is not renamed."),
        edits,
    })
}

/// Returns the caveat for an edit that has to be applied to the installed version of the manifests.
fn installed_version_cost() -> Text {
    localized!(
        "アップグレードの前に、インストール済みのバージョンに適用する必要があります。",
        "It has to be applied to the installed version, before the upgrade."
    )
}

fn keep_resource(object: &Manifest) -> Candidate<'_> {
    let kind = if matches!(object.spec, Spec::Namespace) {
        "Namespace"
    } else {
        "PVC"
    };
    Candidate {
        description: localized!(
            "Helm が {kind} を残すようにします",
            "Tell Helm to keep the {kind}"
        ),
        cost: installed_version_cost().and(&localized!(
            "データは新しい PVC にはコピーされません。Helm 以外には効きません。Flux には kustomize.toolkit.fluxcd.io/prune: disabled、Argo CD には argocd.argoproj.io/sync-options: Prune=false が必要です。",
            "The data is not copied to any new PVC. Other tools still delete it: Flux needs kustomize.toolkit.fluxcd.io/prune: disabled, and Argo CD needs argocd.argoproj.io/sync-options: Prune=false."
        )),
        edits: vec![set(
            object,
            helm::annotation_path(helm::RESOURCE_POLICY),
            "keep",
        )],
    }
}

fn install_only_hook(claim: &Manifest) -> Candidate<'_> {
    Candidate {
        description: localized!(
            "PVC をインストール時にだけ作成します",
            "Create the PVC only during installation"
        ),
        cost: localized!(
            "Helm はこの PVC を更新しなくなります。再インストールすると、Helm は PVC を削除して作り直します。",
            "Helm no longer updates the PVC. Installing the release again still deletes and recreates it."
        ),
        edits: vec![set(claim, helm::annotation_path(helm::HOOK), "pre-install")],
    }
}

fn retain_claims(stateful_set: &Manifest) -> Candidate<'_> {
    Candidate {
        description: localized!(
            "StatefulSet の PVC を保持します",
            "Retain the PVCs of the StatefulSet"
        ),
        cost: localized!(
            "使われなくなった PVC は、手動で削除するまで残ります。StatefulSet を削除する場合は、先にインストール済みのバージョンに適用してください。",
            "Unused PVCs stay until you delete them. If the StatefulSet is being removed, apply this to the installed version first."
        ),
        edits: vec![set(
            stateful_set,
            "spec.persistentVolumeClaimRetentionPolicy",
            "whenDeleted: Retain\nwhenScaled: Retain",
        )],
    }
}
