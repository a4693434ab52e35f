//! Finds the mistakes in how containers, volumes, PVCs and PVs refer to each other.

use super::schema::rejected;
use super::{Mistake, misspelling_of};
use crate::explain::describe;
use crate::fix::{Candidate, set};
use crate::report::{CheckRule, Step};
use crate::shared::custom_references;
use std::collections::{BTreeMap, HashSet};
use tsunagu_convert::manifests::{group, mounts};
use tsunagu_convert::text::format_list;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::HOSTNAME;
use tsunagu_parser::ObservedState;
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest, Spec, string_literal};

/// Returns the first mount or device for each volume name that the pod does not define.
pub(super) fn mounts_without_volume(workload: &Manifest) -> Vec<Mistake<'_>> {
    let templates = workload.items("spec.volumeClaimTemplates".into());
    let definitions =
        group::pod_volumes(workload).chain(templates.map(|path| path.join("metadata")));
    let names: Vec<&str> = definitions
        .filter_map(|path| workload.text(&path.join("name")))
        .collect();
    let uses = mounts::containers(workload)
        .into_iter()
        .flat_map(|container| {
            ["volumeMounts", "volumeDevices"].map(|key| workload.items(container.join(key)))
        });
    let mut reported = HashSet::new();
    let mistake = |entry: FieldPath| {
        let field = entry.join("name");
        let name = workload
            .text(&field)
            .filter(|name| !names.contains(name) && reported.insert(*name))?;
        let label = localized!(
            "Pod にボリューム {name} がありません",
            "the pod has no volume named {name}"
        );
        let defined = format_list(&names);
        let note = if names.is_empty() {
            localized!(
                "Pod の volumes に {name} を追加してください。",
                "Add {name} to the volumes of the pod."
            )
        } else {
            localized!(
                "Pod の volumes に {name} を追加するか、定義済みの名前（{defined}）を使ってください。",
                "Add {name} to the volumes of the pod, or use a name that it defines: {defined}."
            )
        };
        Some(Mistake {
            note: Some(note),
            ..rejected(workload, field, label)
        })
    };
    uses.flatten().filter_map(mistake).collect()
}

/// Returns the volumes and mounts that fit the schema, but that the API server rejects.
///
/// Source: Kubernetes v1.34, `ValidateVolumes` and `ValidateVolumeMounts`.
pub(super) fn invalid_entries(workload: &Manifest) -> Vec<Mistake<'_>> {
    let mut mistakes = Vec::new();
    let mut reject = |field, label| mistakes.push(rejected(workload, field, label));
    let mut lists = vec![(Vec::from_iter(group::pod_volumes(workload)), "name")];
    for volume in group::pod_volumes(workload) {
        let sources = workload
            .keys(&volume)
            .filter(|key| *key != "name")
            .map(|key| volume.join(key));
        if let Some(second) = sources.filter(|source| workload.has(source)).nth(1) {
            reject(
                second,
                localized!(
                    "ボリュームの種類は 1 つだけ指定できます",
                    "a volume can have only one type"
                ),
            );
        }
    }
    for container in mounts::containers(workload) {
        let entries = Vec::from_iter(workload.items(container.join("volumeMounts")));
        for field in entries.iter().map(|entry| entry.join("subPath")) {
            if workload
                .text(&field)
                .is_some_and(|path| path.starts_with('/'))
            {
                reject(
                    field,
                    localized!("相対パスである必要があります", "must be a relative path"),
                );
            }
        }
        lists.push((entries, "mountPath"));
    }
    for (entries, key) in lists {
        let mut seen = HashSet::new();
        for field in entries.iter().map(|entry| entry.join(key)) {
            if !workload
                .text(&field)
                .is_some_and(|value| seen.insert(value))
            {
                reject(
                    field,
                    localized!("一意の {key} が必要です", "each entry needs its own {key}"),
                );
            }
        }
    }
    mistakes
}

/// Returns the first PVC that a pod lists under two volume names.
///
/// Source: <https://github.com/kubernetes/kubernetes/issues/82526>, fixed in v1.35 by #122140.
pub(super) fn duplicate_claim(workload: &Manifest) -> Option<Mistake<'_>> {
    let mut seen = HashSet::new();
    let (field, claim) =
        group::claim_name_fields(workload).find(|(_, claim)| !seen.insert(*claim))?;
    let object = describe(workload);
    let message = localized!(
        "{object} は PVC {claim} を複数のボリュームとして指定しているため、起動に失敗することがあります",
        "{object} lists PVC {claim} as several volumes, so its pods can stay in ContainerCreating"
    );
    let label = localized!(
        "別のボリュームもこの PVC を参照しています",
        "another volume refers to this PVC too"
    );
    Some(Mistake {
        claim: Some(claim.into()),
        note: Some(localized!(
            "ボリュームを 1 つにして、各 volumeMounts でその名前を使ってください。",
            "Keep one of the volumes, and use its name in each of the volumeMounts."
        )),
        assumption: Some(localized!(
            "kubelet は、この問題が修正された 1.35 より古いと想定しています。異なる場合は、このルールを抑制してください。",
            "The kubelet is older than 1.35, which fixed this. If not, suppress the rule."
        )),
        ..Mistake::new(CheckRule::DuplicatePvc, workload, field, message, label)
    })
}

/// Returns the references to an unknown PVC for which there is an unused one with a similar name.
/// The PVCs in `imported` are used by other applications.
pub(super) fn misspelled_claims<'m>(
    manifests: &'m [Manifest],
    imported: &HashSet<&str>,
    cluster: &ObservedState,
) -> Vec<Mistake<'m>> {
    let is_claim = |manifest: &&Manifest| manifest.kind() == "PersistentVolumeClaim";
    let defined: HashSet<_> = manifests
        .iter()
        .filter(is_claim)
        .map(|claim| (claim.namespace(), claim.name()))
        .collect();
    let references = Vec::from_iter(manifests.iter().flat_map(|workload| {
        group::claim_name_fields(workload).map(move |(field, claim)| (workload, field, claim))
    }));
    let used: HashSet<_> = references
        .iter()
        .map(|(workload, _, claim)| (workload.namespace(), *claim))
        .collect();
    // A StatefulSet or a custom resource may create or use a PVC too.
    let is_claimed_elsewhere = |name: &str| {
        is_created_by_template(name, manifests)
            || manifests
                .iter()
                .flat_map(custom_references)
                .any(|other| other == name)
    };
    let mut unused = Vec::from_iter(defined.difference(&used).copied());
    unused.retain(|(_, name)| !imported.contains(name));
    unused.sort_unstable();

    let mistake = |(workload, field, claim): (&'m Manifest, FieldPath, &str)| {
        let namespace = workload.namespace();
        if defined.contains(&(namespace, claim)) || cluster.claims.get(namespace, claim).is_some() {
            return None;
        }
        let mut candidates = unused
            .iter()
            .filter(|(other, _)| *other == namespace)
            .map(|(_, name)| *name);
        let similar = misspelling_of(claim, candidates.clone())
            .or_else(|| candidates.find(|name| has_words(name, claim) || has_words(claim, name)))
            .filter(|name| !is_claimed_elsewhere(name) && !is_claimed_elsewhere(claim))?;
        let object = describe(workload);
        let message = localized!(
            "{object} は入力にない PVC {claim} をマウントし、PVC {similar} は使われていません",
            "{object} mounts PVC {claim}, which is not in the input, while PVC {similar} is unused"
        );
        let label = localized!(
            "{similar} の誤りではありませんか",
            "did you mean {similar}?"
        );
        Some(Mistake {
            fix: Some(Candidate {
                description: localized!("PVC {similar} をマウントします", "Mount PVC {similar}"),
                cost: localized!(
                    "クラスターに PVC {claim} がある場合、Pod からそのデータが見えなくなります。",
                    "If the cluster does have a PVC {claim}, the pod no longer sees its data."
                ),
                edits: vec![set(workload, field.clone(), string_literal(similar))],
            }),
            claim: Some(claim.into()),
            ..Mistake::new(CheckRule::MissingPvc, workload, field, message, label)
        })
    };
    references.into_iter().filter_map(mistake).collect()
}

/// Returns whether a StatefulSet would create or adopt the PVC `name`.
fn is_created_by_template(name: &str, manifests: &[Manifest]) -> bool {
    let creates =
        |other: &Manifest| matches!(&other.spec, Spec::Workload(_, set) if set.creates_claim(name));
    manifests.iter().any(creates)
}

/// Returns the PVCs and volume claim templates that no container mounts. The PVCs in `imported` are
/// used by other applications or by custom resources.
pub(super) fn unused_claims<'m>(
    manifests: &'m [Manifest],
    imported: &HashSet<&str>,
) -> Vec<Mistake<'m>> {
    let workloads = Vec::from_iter(
        manifests
            .iter()
            .filter(|each| matches!(each.spec, Spec::Workload(..))),
    );
    let mounts = manifests.iter().flat_map(mounts::mounts);
    let mut seen = HashSet::<String>::from_iter(mounts.map(|mount| mount.claim));
    seen.extend(manifests.iter().flat_map(custom_references).map(Into::into));
    // A program that starts pods of its own, such as a CI runner, gets the name as a setting.
    let is_a_setting = |name: &str| {
        manifests.iter().any(|other| {
            let fields = match other.spec {
                Spec::Workload(..) => {
                    Vec::from_iter(mounts::containers(other).iter().flat_map(|container| {
                        ["args", "command", "env"].map(|key| container.join(key))
                    }))
                }
                _ if other.kind() == "ConfigMap" => vec!["data".into()],
                _ => return false,
            };
            let mut values = fields
                .iter()
                .flat_map(|field| other.leaves(field).into_values());
            values.any(|text| {
                text.split(|c: char| !c.is_alphanumeric() && !"-./".contains(c))
                    .any(|word| word == name)
            })
        })
    };
    let mut unused = Vec::new();
    for &workload in &workloads {
        for template in workload.items("spec.volumeClaimTemplates".into()) {
            let metadata = template.join("metadata");
            unused.extend(
                mounts::claim_of(workload, &metadata)
                    .map(|claim| (workload, metadata.join("name"), claim)),
            );
        }
        unused.extend(
            group::claim_name_fields(workload)
                .map(|(field, claim)| (workload, field, claim.into())),
        );
    }
    // Without any workload, the PVCs are evidently meant for something outside the application.
    for claim in manifests.iter().filter(|_| !workloads.is_empty()) {
        let name = claim.name();
        if matches!(claim.spec, Spec::Claim(_))
            && !imported.contains(name)
            && !is_created_by_template(name, manifests)
        {
            unused.push((claim, "metadata.name".into(), name.into()));
        }
    }
    unused.retain(|(.., claim)| seen.insert(claim.clone()) && !is_a_setting(claim));
    let mistake = |(object, field, claim): (&'m Manifest, FieldPath, String)| {
        let message = localized!(
            "PVC {claim} をマウントするコンテナがないため、データは保存されません",
            "No container mounts PVC {claim}, so no data is stored on it"
        );
        let label = localized!(
            "どの volumeMounts からも参照されていません",
            "no entry in volumeMounts refers to this"
        );
        Mistake {
            claim: Some(claim),
            assumption: Some(localized!(
                "入力にないものがこの PVC を使っていないと想定しています。異なる場合は、このルールを抑制してください。",
                "Nothing outside the input uses this PVC. If something does, suppress the rule."
            )),
            note: Some(localized!(
                "アプリケーションがデータを書き込む場所にマウントしてください。Pod を変更するとコンテナ内のデータは失われるため、先にバックアップしてください。",
                "Mount it where the application writes its data. Back that data up first, because any change to the pod loses what is in its containers."
            )),
            ..Mistake::new(CheckRule::UnusedPvc, object, field, message, label)
        }
    };
    unused.into_iter().map(mistake).collect()
}

/// Returns whether `name` has all the hyphen-separated words of `other`, apart from those that
/// merely say that it is a PVC.
fn has_words(name: &str, other: &str) -> bool {
    let is_filler = |word: &&str| ["pv", "pvc", "claim", "volume"].contains(word);
    let mut words = other.split('-').filter(|word| !is_filler(word)).peekable();
    words.peek().is_some() && words.all(|word| name.split('-').any(|own| own == word))
}

/// Returns the hostPath PVs without node affinity whose pods are free to run on any node.
pub(super) fn unpinned_host_paths<'m>(
    bindings: &[(&'m Manifest, &'m Manifest)],
) -> Vec<Mistake<'m>> {
    let [host_path, affinity] = ["spec.hostPath", "spec.nodeAffinity"].map(FieldPath::from);
    let pinned: HashSet<_> = (bindings.iter())
        .filter_map(|(workload, volume)| {
            volume.has(&affinity).then_some(group::object_key(workload))
        })
        .collect();
    let mut by_volume = BTreeMap::new();
    for &(workload, volume) in bindings {
        if volume.has(&host_path)
            && !pinned.contains(&group::object_key(workload))
            && !selects_nodes(workload)
        {
            by_volume.entry(volume.name()).or_insert((workload, volume));
        }
    }
    let mistake = |(workload, volume): (&Manifest, &'m Manifest)| {
        let (name, workload) = (volume.name(), describe(workload));
        let message = localized!(
            "{workload} が別のノードに移動すると、hostPath の PV {name} のデータが見えなくなります",
            "{workload} no longer sees the data of hostPath PV {name} if it moves to another node"
        );
        let label = localized!(
            "nodeAffinity がないため、ノードごとに別のディレクトリになります",
            "without nodeAffinity, this is a different directory on each node"
        );
        let term = format!("{{key: {HOSTNAME}, operator: In, values: [<node>]}}");
        let required =
            format!("required:\n  nodeSelectorTerms:\n  - matchExpressions:\n    - {term}");
        Mistake {
            step: Step::Drain,
            assumption: Some(localized!(
                "クラスターに複数のノードがあり、このパスはノード間で共有されていないと想定しています。異なる場合は、このルールを抑制してください。",
                "The cluster has several nodes, which do not share this path. If not, suppress the rule."
            )),
            fix: Some(Candidate {
                description: localized!(
                    "データがあるノードに PV を固定します",
                    "Pin the PV to the node that has the data"
                ),
                cost: localized!(
                    "Pod はそのノードでしか実行できません。nodeAffinity は一度設定すると変更できません。",
                    "The pod can run only on that node, and nodeAffinity cannot be changed once it is set."
                ),
                edits: vec![set(volume, affinity.clone(), required)],
            }),
            ..Mistake::new(
                CheckRule::UnpinnedHostPath,
                volume,
                host_path.clone(),
                message,
                label,
            )
        }
    };
    by_volume.into_values().map(mistake).collect()
}

/// Returns whether the author of a workload has chosen its nodes by more than their platform.
fn selects_nodes(workload: &Manifest) -> bool {
    match workload.spec {
        Spec::Workload(controller, _) if controller != Controller::DaemonSet => {
            !node_rules(workload).is_empty()
        }
        // A PVC that nothing mounts has no pod that could move.
        _ => true,
    }
}

/// Returns the fields that restrict the pods of a workload to some nodes of their platform.
pub(super) fn node_rules(workload: &Manifest) -> Vec<FieldPath> {
    let Spec::Workload(controller, _) = workload.spec else {
        return Vec::new();
    };
    let pod = controller.template_path().join("spec");
    let required = |kind| format!("affinity.{kind}.requiredDuringSchedulingIgnoredDuringExecution");
    let fields = [
        "nodeName".into(),
        required("nodeAffinity"),
        required("podAffinity"),
    ];
    let fields = fields.iter().map(|it| pod.join(it));
    let is_platform =
        |label: &str| label.ends_with("kubernetes.io/os") || label.ends_with("kubernetes.io/arch");
    let selector = pod.join("nodeSelector");
    let labels = workload.keys(&selector).filter(|it| !is_platform(it));
    let labels = labels.map(|it| selector.clone().key(it));
    labels.chain(fields.filter(|it| workload.has(it))).collect()
}

/// Returns the `hostPath` of a PV without node affinity.
pub(super) fn unpinned_path(volume: &Manifest) -> Option<&str> {
    let path = volume.text(&"spec.hostPath.path".into());
    path.filter(|_| !volume.has(&"spec.nodeAffinity".into()))
}
