//! Finds the parts of the input that are not simulated, which the report lists as not checked.

use crate::helm;
use crate::report::{CheckRule, IGNORE_ANNOTATION};
use std::collections::HashSet;
use tsunagu_convert::manifests::drivers::{DriverFamily, is_in_tree_disk, regional_parameter};
use tsunagu_convert::manifests::environment::volume_driver;
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_convert::manifests::group::{self, Group, by_key, is_simulated, object_key};
use tsunagu_i18n::{Text, localized};
use tsunagu_model::volume::{AccessMode, ReclaimPolicy};
use tsunagu_parser::observed::{Observation, StorageClass, Volume, Workload};
use tsunagu_parser::unapplied::{Controller, FieldPath, Manifest, Spec};

/// Keys that show that a custom resource has storage.
const STORAGE_KEYS: [&str; 6] = [
    "claimName",
    "existingClaim",
    "storageClass",
    "storageClassName",
    "volumeClaimTemplate",
    "volumeClaimTemplates",
];

/// Returns a gap if an object may use storage, but is not simulated at all.
pub(crate) fn object_gap<'m>(manifest: &'m Manifest, all: &Group<'_>) -> Option<Gap<'m>> {
    let kind = manifest.kind();
    let is_effective = || {
        all.current
            .iter()
            .any(|other| std::ptr::eq(*other, manifest))
    };
    let (field, reason) = match &manifest.spec {
        Spec::Custom if !is_deployer(manifest) && has_storage_fields(manifest) => (
            "kind".into(),
            localized!(
                "kind {kind} のストレージはシミュレートしません。",
                "The storage of the kind {kind} is not simulated."
            ),
        ),
        Spec::Namespace => return None,
        Spec::Workload(_, workload) if !group::has_storage(workload) => return None,
        _ if is_simulated(manifest) && !is_effective() => (
            "metadata.name".into(),
            localized!(
                "同じ名前の後の定義で上書きされます。",
                "It is overridden by a later definition with the same name."
            ),
        ),
        Spec::Workload(_, workload) if workload.replicas == 0 => (
            "spec".into(),
            localized!(
                "レプリカが 0 個か、一時停止中のため、Pod を作成しません。",
                "It has no replicas or is suspended, so it creates no pods."
            ),
        ),
        Spec::Workload(..) if helm::first_step(manifest).is_none() => (
            helm::annotation_path(helm::HOOK),
            localized!(
                "インストールとアップグレード以外のフックはシミュレートしません。",
                "Only install and upgrade hooks are simulated."
            ),
        ),
        _ => return None,
    };
    Some(Gap::new(manifest, field, reason))
}

/// Returns whether an object deploys other manifests, as those of Flux and Argo CD do.
#[must_use]
pub fn is_deployer(manifest: &Manifest) -> bool {
    render_command(manifest).is_some()
}

/// Returns the command that prints the manifests that an object deploys.
fn render_command(manifest: &Manifest) -> Option<&'static str> {
    let group = manifest.text(&"apiVersion".into())?.split('/').next()?;
    Some(match (group, manifest.kind()) {
        (_, "HelmRelease" | "HelmChart") => "helm get manifest NAME",
        ("argoproj.io", "Application" | "ApplicationSet") => "argocd app manifests NAME",
        ("kustomize.toolkit.fluxcd.io", "Kustomization") => {
            "flux build kustomization NAME --path DIR"
        }
        ("kustomize.config.k8s.io", "Kustomization") => "kubectl kustomize DIR",
        _ => return None,
    })
}

/// Returns a gap for an object that deploys other manifests.
pub(crate) fn release_gap(manifest: &Manifest) -> Option<Gap<'_>> {
    let (kind, command) = (manifest.kind(), render_command(manifest)?);
    let reason = localized!(
        "{kind} はレンダリングしません。信頼できる場合は、`{command} | tsunagu check -` で検査できます。",
        "{kind}s are not rendered. If you trust the source, run `{command} | tsunagu check -`."
    );
    Some(Gap::new(manifest, "kind".into(), reason))
}

fn has_storage_fields(custom: &Manifest) -> bool {
    custom.leaves(&"spec".into()).keys().any(|field| {
        let keys = Vec::from_iter(field.keys());
        keys.ends_with(&["storage", "size"]) || keys.iter().any(|key| STORAGE_KEYS.contains(key))
    })
}

/// Returns the fields of `manifests` that are not simulated. `all` contains their simulated objects.
pub(crate) fn detail_gaps<'m>(manifests: &'m [Manifest], all: &Group<'m>) -> Vec<Gap<'m>> {
    let current = by_key(&all.current);
    let defined: HashSet<_> = manifests.iter().map(object_key).collect();
    let mut gaps = Vec::new();
    for manifest in manifests {
        gaps.extend(missing_secrets_and_config_maps(manifest, &defined));
        gaps.extend(unmodeled_parts(manifest));
        if let Spec::Autoscaler(autoscaler) = &manifest.spec
            && let (kind, name) = (&*autoscaler.target_kind, &*autoscaler.target_name)
            && !current.contains_key(&(kind, manifest.namespace(), name))
        {
            let reason = localized!(
                "スケール対象の {kind} {name} は確認していません。",
                "Its target, {kind} {name}, is not a workload in the input."
            );
            gaps.push(Gap::new(manifest, "spec.scaleTargetRef".into(), reason));
        }
    }
    gaps
}

/// Returns the effects of an upgrade that are not simulated. `is_assumed_cluster` is true if no real
/// cluster was given, in which case only the StorageClasses in the input are known.
pub(crate) fn upgrade_gaps<'m>(all: &Group<'m>, is_assumed_cluster: bool) -> Vec<Gap<'m>> {
    let current = by_key(&all.current);
    let mut gaps = Vec::new();
    for &installed in all.previous.iter().flatten() {
        gaps.extend(match current.get(&object_key(installed)) {
            None => removal_gap(installed),
            Some(manifest) => update_gap(installed, manifest, |class| {
                // A StorageClass is cluster-scoped, so its key has an empty namespace.
                is_assumed_cluster && !current.contains_key(&("StorageClass", "", class))
            }),
        });
    }
    gaps
}

/// Returns a gap for each required Secret or ConfigMap volume whose object is not in `defined`.
fn missing_secrets_and_config_maps<'m>(
    manifest: &'m Manifest,
    defined: &HashSet<group::ObjectKey<'_>>,
) -> Vec<Gap<'m>> {
    /// The kind of object, the key of its volume source, and the key of its name in that source.
    const SOURCES: [(&str, &str, &str); 2] = [
        ("Secret", "secret", "secretName"),
        ("ConfigMap", "configMap", "name"),
    ];

    let mut gaps = Vec::new();
    for volume in group::pod_volumes(manifest) {
        for (kind, key, name_key) in SOURCES {
            let source = volume.join(key);
            if let Some(name) = manifest.text(&source.join(name_key))
                && manifest.text(&source.join("optional")) != Some("true")
                && !defined.contains(&(kind, manifest.namespace(), name))
            {
                let reason = localized!(
                    "{kind} {name} は入力にありません。",
                    "{kind} {name} is not in the input."
                );
                gaps.push(Gap::new(manifest, source.join(name_key), reason));
            }
        }
    }
    gaps
}

/// Returns the parts of one object that are not simulated.
fn unmodeled_parts(manifest: &Manifest) -> Vec<Gap<'_>> {
    let root = FieldPath::default();
    let gap = |field, reason| vec![Gap::new(manifest, field, reason)];
    let mut gaps = match &manifest.spec {
        Spec::OtherBuiltIn if matches!(manifest.kind(), "ResourceQuota" | "LimitRange") => gap(
            "kind".into(),
            localized!(
                "この制限はシミュレートしません。",
                "Its limits are not simulated."
            ),
        ),
        Spec::Claim(claim) => field_gaps(manifest, &root, &claim.meta.unmodeled),
        Spec::Class(class) => class_gaps(manifest, class),
        Spec::Volume(volume) => volume_gaps(manifest, volume),
        Spec::Workload(controller, workload) => workload_gaps(manifest, *controller, workload),
        _ => Vec::new(),
    };
    for rule in manifest.annotation_values(IGNORE_ANNOTATION) {
        if rule.parse::<CheckRule>().is_err() {
            let reason = localized!(
                "{IGNORE_ANNOTATION} の {rule} というルールはありません。",
                "{IGNORE_ANNOTATION} lists {rule}, which is not a rule."
            );
            gaps.push(Gap::new(
                manifest,
                helm::annotation_path(IGNORE_ANNOTATION),
                reason,
            ));
        }
    }
    gaps
}

/// Returns a gap for each of the `unmodeled` fields, whose paths are relative to `parent`.
fn field_gaps<'m>(
    manifest: &'m Manifest,
    parent: &FieldPath,
    unmodeled: &[String],
) -> Vec<Gap<'m>> {
    let gap = |field: &String| {
        let field = parent.join(field);
        let reason = localized!(
            "{field} はシミュレートしません。",
            "{field} is not simulated."
        );
        Gap::new(manifest, field, reason)
    };
    unmodeled.iter().map(gap).collect()
}

fn class_gaps<'m>(manifest: &'m Manifest, class: &StorageClass) -> Vec<Gap<'m>> {
    let mut gaps = field_gaps(manifest, &FieldPath::default(), &class.meta.unmodeled);
    if let Some((field, _)) = regional_parameter(manifest) {
        let reason = localized!(
            "リージョンディスクは、許可されたすべてのゾーンからアクセスできるものとしてシミュレートします。",
            "Its regional disks are simulated as if every allowed zone could access them."
        );
        gaps.push(Gap::new(manifest, field, reason));
    }
    gaps
}

fn volume_gaps<'m>(manifest: &'m Manifest, volume: &Volume) -> Vec<Gap<'m>> {
    let mut unmodeled = volume.meta.unmodeled.clone();
    unmodeled.retain(|field| !is_in_tree_disk(field) && field != "spec.hostPath");
    let mut gaps = field_gaps(manifest, &FieldPath::default(), &unmodeled);

    let is_disk = matches!(
        DriverFamily::of(volume_driver(volume)),
        Some(DriverFamily::ZonalDisk | DriverFamily::NetworkDisk)
    );
    let modes = volume.modes.value();
    if is_disk && modes.is_some_and(|modes| modes.contains(AccessMode::ReadWriteMany)) {
        let reason = localized!(
            "ReadWriteMany と宣言されていますが、このドライバーのディスクは通常 1 台のノードにしかアタッチできません。",
            "It declares ReadWriteMany, but most disks of its driver attach to only one node."
        );
        gaps.push(Gap::new(manifest, "spec.accessModes".into(), reason));
    }
    gaps
}

fn workload_gaps<'m>(
    manifest: &'m Manifest,
    controller: Controller,
    workload: &Workload,
) -> Vec<Gap<'m>> {
    let template = controller.template_path();
    let has_storage = group::has_storage(workload);

    // For a workload without PVCs, only its other volumes are worth reporting.
    let mut unmodeled = workload.template.constraints.unmodeled.clone();
    unmodeled.retain(|field| has_storage || field.starts_with("spec.volumes"));
    let mut gaps = field_gaps(manifest, &template, &unmodeled);
    if has_storage && controller.is_scalable() {
        gaps.extend(field_gaps(
            manifest,
            &FieldPath::default(),
            &workload.meta.unmodeled,
        ));
    }
    let template_paths = manifest.items("spec.volumeClaimTemplates".into());
    for (claim, path) in workload.claim_templates.iter().zip(template_paths) {
        gaps.extend(field_gaps(manifest, &path, &claim.meta.unmodeled));
    }

    let mut host_paths = group::pod_volumes(manifest).map(|volume| volume.join("hostPath"));
    if let Some(field) = host_paths.find(|field| manifest.has(field)) {
        let reason = localized!(
            "hostPath ボリュームはシミュレートしません。",
            "hostPath volumes are not simulated."
        );
        gaps.push(Gap::new(manifest, field, reason));
    }
    gaps
}

/// Returns a gap if removing an object from the release has effects that are not simulated.
fn removal_gap(installed: &Manifest) -> Option<Gap<'_>> {
    let reason = match &installed.spec {
        Spec::Claim(_) if helm::is_kept(installed) => localized!(
            "リリースから削除されます。デプロイに使うツールがそのアノテーションに従う場合にだけ残ります。",
            "It is removed from the release, and is kept only if its annotation is the one for your deployment tool."
        ),
        Spec::Workload(_, workload)
            if !workload.claim_templates.is_empty()
                && !workload.when_deleted.is(ReclaimPolicy::Delete) =>
        {
            localized!(
                "リリースからは削除されますが、PVC は残ります。そのデータは新しい PVC にはコピーされません。",
                "It is removed from the release, but its storage is kept. The data is not copied to any new PVC."
            )
        }
        Spec::Volume(_) | Spec::Class(_) if !helm::is_kept(installed) => localized!(
            "アップグレードで削除されますが、PV と StorageClass の削除はシミュレートしません。",
            "The upgrade deletes it, and deleting a PV or StorageClass is not simulated."
        ),
        _ => return None,
    };
    Some(Gap::new(installed, "metadata.name".into(), reason))
}

/// Returns a gap if an update may be rejected, depending on state that the input does not show.
fn update_gap<'m>(
    installed: &Manifest,
    manifest: &'m Manifest,
    is_unknown_class: impl Fn(&str) -> bool,
) -> Option<Gap<'m>> {
    let (class, strategy) = (
        FieldPath::from("spec.storageClassName"),
        FieldPath::from("spec.strategy.type"),
    );
    let is_recreate = |manifest: &Manifest| manifest.text(&strategy) == Some("Recreate");
    let (field, reason) = match manifest.spec {
        Spec::Claim(_) if helm::is_hook(installed) && !helm::is_hook(manifest) => (
            "metadata.name".into(),
            localized!(
                "以前はフックでした。所有者を示すラベルとアノテーションがなければ、Helm は引き継ぎを拒否します。",
                "It used to be a hook. Helm refuses to adopt it unless it has the release's ownership label and annotations."
            ),
        ),
        Spec::Claim(_)
            if !installed.has(&class)
                && let Some(name) = manifest.text(&class)
                && is_unknown_class(name) =>
        {
            (
                class.clone(),
                localized!(
                    "{name} が PVC の作成時にデフォルトだった StorageClass でなければ、更新は immutable-field で失敗します。",
                    "Unless {name} was the default StorageClass when the PVC was created, the update fails with immutable-field."
                ),
            )
        }
        // The defaulted `rollingUpdate` has no field manager, so applying does not remove it.
        Spec::Workload(Controller::Deployment, _)
            if is_recreate(manifest) && !is_recreate(installed) =>
        {
            (strategy.clone(), server_side_apply_caveat())
        }
        _ => return None,
    };
    Some(Gap::new(manifest, field, reason))
}

/// Explains why changing an existing Deployment to the Recreate strategy may be rejected.
pub(crate) fn server_side_apply_caveat() -> Text {
    localized!(
        "Server-Side Apply（Helm 4 など）で既存の Deployment を Recreate に変更するには、先に kubectl patch で同じ変更を行う必要があります。",
        "Server-side apply, which Helm 4 uses, rejects switching an existing Deployment to Recreate; make that change once with kubectl patch first."
    )
}
