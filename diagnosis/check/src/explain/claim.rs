//! Explains the PVCs that are rejected, missing, unbound, inaccessible or used in the wrong mode.

use super::{Explainer, class_of, describe, file_share_note};
use crate::helm;
use crate::problem::{Mismatch, PodRef, Pvc, format_modes, format_volume_mode};
use crate::report::CheckRule;
use tsunagu_convert::manifests::environment::ASSUMED_CLASS;
use tsunagu_convert::manifests::mounts::Mount;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::Rule;
use tsunagu_model::names::Name;
use tsunagu_parser::unapplied::FieldPath;

impl Explainer<'_, '_> {
    pub(super) fn invalid(&mut self, claim: &Pvc, reason: Rule) -> Text {
        let (field, label) = if reason == Rule::InvalidSize {
            (
                "resources.requests.storage",
                localized!(
                    "0 より大きいサイズが必要です",
                    "a size greater than zero is required"
                ),
            )
        } else {
            (
                "accessModes",
                localized!(
                    "アクセスモードが 1 つ以上必要で、ReadWriteOncePod はほかと併用できません",
                    "at least one access mode is required, and ReadWriteOncePod must be the only one"
                ),
            )
        };
        self.point_at_claim(claim, field, &label);
        let name = &claim.spec.name;
        localized!(
            "API サーバーは PVC {name} を拒否します",
            "The API server will reject PVC {name}"
        )
    }

    pub(super) fn missing_claim(&mut self, pod: &PodRef<'_>, claim: &Name) -> Text {
        let workload = describe(pod.owner);
        self.point_at_mount(
            pod.owner,
            claim,
            &localized!(
                "この時点では存在しません",
                "does not exist when the pod is created"
            ),
        );
        let source = self
            .release
            .claim_source(pod.owner.namespace(), claim.as_str());
        let hook = helm::annotation_path(helm::HOOK);
        match source.map(|source| source.manifest) {
            Some(_) if helm::is_hook(pod.owner) => {
                self.point_at(
                    pod.owner,
                    &hook,
                    &localized!("PVC より先に実行されます", "runs before the PVC is created"),
                );
                self.steps.push(localized!(
                    "Helm は {workload} が完了するまで PVC {claim} を作成しません。",
                    "Helm does not create PVC {claim} until {workload} has finished."
                ));
            }
            Some(source) if helm::is_hook(source) => {
                self.point_at(
                    source,
                    &hook,
                    &localized!("この PVC はフックです", "the PVC is a hook"),
                );
                self.steps.push(localized!(
                    "Helm はこの段階では PVC {claim} を作成しないか、フックの完了後に削除します。",
                    "Helm does not create PVC {claim} at this step, or deletes it once the hooks have run."
                ));
            }
            _ => {}
        }
        let pod = &pod.name;
        self.steps.push(localized!(
            "PVC がないため、Pod {pod} は Pending のままです。",
            "Without the PVC, Pod {pod} stays Pending."
        ));
        localized!(
            "{workload} は存在しない PVC {claim} を待ち続けます",
            "{workload} will wait for PVC {claim}, which does not exist"
        )
    }

    pub(super) fn unbound(
        &mut self,
        claim: &Pvc,
        reason: Rule,
        cause: &Text,
        closest: Option<&Mismatch>,
    ) -> Text {
        let headline = if self.failure.rule() == CheckRule::UnsupportedAccessMode {
            self.unsupported_access_mode(claim, cause)
        } else {
            match closest {
                Some(mismatch) => self.point_at_differences(claim, mismatch),
                None => {
                    let (field, label) = unbound_field(claim, reason);
                    self.point_at_claim(claim, field, &label);
                    // The model says that the StorageClass does not exist, which only a cluster shows.
                    if reason != Rule::StorageClassNotFound || !self.environment.is_assumed {
                        self.steps.push(cause.clone());
                    }
                    self.note = self.unbound_note(reason);
                }
            }
            let name = &claim.spec.name;
            let (ja, en) = self.modality();
            localized!(
                "PVC {name} はバインドに失敗{ja}",
                "PVC {name} {en} stay Pending"
            )
        };
        self.steps.push(localized!(
            "この PVC をマウントする Pod は起動しません。",
            "Pods that mount the PVC do not start."
        ));
        headline
    }

    pub(super) fn volume_taken(&mut self, claim: &Pvc, volume: &Name, other: &str) -> Text {
        let label = localized!(
            "これだけでは PV は予約されません",
            "this does not reserve the PV"
        );
        self.point_at_claim(claim, "volumeName", &label);
        self.steps.push(localized!(
            "PVC {other} は PV {volume} の条件に一致し、先に作成されるとバインドされます。",
            "PVC {other} matches PV {volume}, and binds to it if it is created first."
        ));
        let name = &claim.spec.name;
        let (ending, will_or_can) = self.modality();
        localized!(
            "PVC {other} が PV {volume} を取得し、PVC {name} はバインドに失敗{ending}",
            "PVC {name} {will_or_can} stay Pending, because PVC {other} takes its PV {volume}"
        )
    }

    fn unsupported_access_mode(&mut self, claim: &Pvc, cause: &Text) -> Text {
        let class = claim.spec.class.as_ref().map(Name::as_str);
        let Text { ja, en } = match class {
            Some(ASSUMED_CLASS) | None => {
                localized!("デフォルトの StorageClass", "the default StorageClass")
            }
            Some(class) => localized!("StorageClass {class}", "StorageClass {class}"),
        };
        let name = &claim.spec.name;
        let modes = format_modes(claim.spec.access_modes).replace(['[', ']'], "");
        let (headline, label, step) = if self.assumption.is_some() {
            (
                localized!(
                    "{ja} は PVC {name} を {modes} で提供できない可能性があります",
                    "PVC {name} requests {modes}, which {en} might not support"
                ),
                localized!(
                    "{ja} では使えない可能性があります",
                    "might not be supported by {en}"
                ),
                localized!(
                    "このチェックの想定どおり、{ja} が 1 台のノード用のディスクを作成する場合、プロビジョニングは失敗します。",
                    "If {en} provisions single-node disks, as this check assumes, provisioning fails."
                ),
            )
        } else {
            (
                localized!(
                    "{ja} は PVC {name} を {modes} で提供できません",
                    "PVC {name} requests {modes}, which {en} does not support"
                ),
                localized!("{ja} では使えません", "not supported by {en}"),
                cause.clone(),
            )
        };
        self.steps.push(step);
        self.point_at_claim(claim, "accessModes", &label);
        self.note = Some(file_share_note());
        self.add_parameters_caveat(claim);
        headline
    }

    /// Adds the locations and a step for each field in which a PV does not satisfy a PVC.
    fn point_at_differences(&mut self, claim: &Pvc, mismatch: &Mismatch) {
        let Mismatch {
            volume,
            differences,
        } = mismatch;
        for difference in differences {
            let (field, offered) = (difference.volume_field, &difference.offered);
            let requested = difference.requested.replace(ASSUMED_CLASS, "(default)");
            self.point_at_claim(
                claim,
                difference.claim_field,
                &localized!("PV {volume} と一致しません", "does not match PV {volume}"),
            );
            if let Some(manifest) = self
                .release
                .cluster_object("PersistentVolume", volume.as_str())
            {
                self.point_at(
                    manifest,
                    &FieldPath::from("spec").join(field),
                    &localized!("PV の値", "the value in the PV"),
                );
            }
            self.steps.push(localized!(
                "PVC は {requested} を要求していますが、PV {volume} の {field} は {offered} です。",
                "The PVC requests {requested}, but the {field} of PV {volume} is {offered}."
            ));
        }
    }

    /// Returns a hint for a PVC that no PV comes close to matching.
    fn unbound_note(&self, reason: Rule) -> Option<Text> {
        let classes = self.environment.index.observed.classes.iter();
        let classes: Vec<&str> = classes.map(|class| class.meta.name.as_str()).collect();
        let classes = classes.join(", ");
        match reason {
            Rule::NoStorageClass | Rule::StorageClassNotFound if !classes.is_empty() => {
                Some(localized!(
                    "クラスターの StorageClass: {classes}",
                    "The StorageClasses of the cluster are: {classes}"
                ))
            }
            _ => None,
        }
    }

    pub(super) fn volume_mode(&mut self, mount: &Mount) -> Text {
        let workload = self.failure.object;
        let name = &mount.claim;
        let (key, other_key) = if mount.is_device {
            ("volumeDevices", "volumeMounts")
        } else {
            ("volumeMounts", "volumeDevices")
        };
        let required = format_volume_mode(mount.is_device);
        let actual = format_volume_mode(!mount.is_device);
        let label = localized!(
            "volumeMode: {required} が必要です",
            "requires volumeMode: {required}"
        );
        self.point_at(workload, &mount.field, &label);
        if let Some(source) = self.release.claim_source(workload.namespace(), name) {
            let label = localized!("volumeMode は {actual} です", "the volumeMode is {actual}");
            self.point_at(source.manifest, &source.spec.join("volumeMode"), &label);
        }
        self.steps.push(localized!(
            "kubelet がボリュームを拒否するため、Pod のコンテナは起動しません。",
            "The kubelet rejects the volume, so the pod's containers do not start."
        ));
        self.note = Some(localized!(
            "{other_key} を使うか、volumeMode: {required} の PVC を使ってください。作成済みの PVC の volumeMode は変更できません。",
            "Use {other_key} instead, or a PVC with volumeMode: {required}. The volumeMode of an existing PVC cannot be changed."
        ));
        let workload = describe(workload);
        localized!(
            "{workload} は volumeMode が {actual} の PVC {name} を {key} で使うため、起動に失敗します",
            "{workload} will fail to start, because it lists PVC {name} in {key} but the PVC's volumeMode is {actual}"
        )
    }

    pub(super) fn inaccessible(&mut self, pod: &PodRef<'_>, claims: &[Pvc]) -> Text {
        for claim in claims {
            let class = class_of(self.release, claim).filter(|class| {
                class.text(&"volumeBindingMode".into()) != Some("WaitForFirstConsumer")
            });
            match (self.volume_of(claim), class) {
                (Some(volume), _) => self.point_at(
                    volume,
                    &"spec.nodeAffinity".into(),
                    &localized!(
                        "使えるノードを制限します",
                        "restricts which nodes can access the volume"
                    ),
                ),
                (None, Some(class)) => self.point_at(
                    class,
                    &"volumeBindingMode".into(),
                    &localized!(
                        "バインドが Immediate のため、Pod を考慮せずにゾーンが決まります",
                        "binding is Immediate, so the zone is chosen without regard to the pod"
                    ),
                ),
                (None, None) => self.point_at_mount(
                    pod.owner,
                    &claim.spec.name,
                    &localized!(
                        "一部のノードからしかアクセスできません",
                        "accessible from only some nodes"
                    ),
                ),
            }
            let (name, topology) = (&claim.spec.name, claim.topology.join(", "));
            self.steps.push(localized!(
                "PVC {name} のボリュームには {topology} からしかアクセスできません。",
                "The volume of PVC {name} is accessible only from {topology}."
            ));
        }
        self.locations.dedup();
        if let Some(claim) = claims.first() {
            self.add_parameters_caveat(claim);
        }
        let (name, workload, (ja, en)) = (&pod.name, describe(pod.owner), self.modality());
        self.steps.push(localized!(
            "Pod {name} を実行できるノードに、これを満たすものがありません（volume node affinity conflict）。",
            "None of the nodes on which Pod {name} may run meets this requirement (volume node affinity conflict)."
        ));
        localized!(
            "{workload} はボリュームにアクセスできるノードがなく、起動に失敗{ja}",
            "{workload} {en} fail to start, because no eligible node can access its volumes"
        )
    }
}

/// Returns the field in the `spec` of a Pending PVC that causes `reason`, and its label.
fn unbound_field(claim: &Pvc, reason: Rule) -> (&'static str, Text) {
    match reason {
        Rule::NoStorageClass if claim.spec.explicitly_no_class => (
            "storageClassName",
            localized!(
                "空文字列は動的プロビジョニングを無効にします",
                "an empty name disables dynamic provisioning"
            ),
        ),
        Rule::NoStorageClass => (
            "storageClassName",
            localized!(
                "storageClassName がなく、クラスターにデフォルトの StorageClass もありません",
                "no storageClassName is set, and the cluster has no default StorageClass"
            ),
        ),
        Rule::WaitForFirstConsumer => (
            "storageClassName",
            localized!(
                "スケジューラーがノードを選ぶのを待ちますが、nodeName はスケジューラーを経由しません",
                "waits for the scheduler to pick a node, but nodeName bypasses the scheduler"
            ),
        ),
        Rule::SelectorUnsupported => (
            "selector",
            localized!(
                "既存の PV にしかバインドできません",
                "can only bind to an existing PV"
            ),
        ),
        _ if claim.spec.volume_name.is_some() => (
            "volumeName",
            localized!("この PV にはバインドできません", "cannot bind to this PV"),
        ),
        _ => (
            "storageClassName",
            localized!(
                "このクラスに、この PVC が使える PV がありません",
                "no PV of this class is available for the PVC"
            ),
        ),
    }
}
