//! Saves changed copies of objects to files, creates objects from those, and deletes the files.

use super::{Script, TIMEOUT_SECS, namespace_flag};
use crate::diagnostic::action::{Action, ClaimEdit, Fit, Manifest, PodEdit, TemplateEdit};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{ManualStep, Step};
use crate::text::localized;
use tsunagu_convert::shell::{is_plain, safe_name, save};
use tsunagu_convert::text::format_object;
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_i18n::Text;
use tsunagu_model::cluster::HOSTNAME;
use tsunagu_model::volume::AccessMode;

impl Script<'_> {
    /// Returns the command that creates an object from its [`file`], and then deletes that.
    pub(super) fn restore(&self, object: &ObjectRef) -> Option<String> {
        Some(format!(
            "{} && rm {}",
            self.command(&create(object)?),
            file(object)
        ))
    }

    /// Returns the command that writes a patched copy of an object to its [`file`].
    pub(super) fn save(&self, object: &ObjectRef, patch_type: &str, patch: &str) -> Option<String> {
        let copy = format!(
            "patch {} --dry-run=client -o yaml --type={patch_type} -p '{patch}'",
            self.objects([object])?
        );
        Some(save(&self.command(&copy), &file(object)))
    }

    /// Returns the steps that save a StatefulSet with other `volumeClaimTemplates`, and delete it
    /// without its pods.
    pub(super) fn orphan_delete(
        &self,
        set: &ObjectRef,
        edits: &[(usize, TemplateEdit)],
    ) -> Option<Vec<Step<Text>>> {
        let mut operations = Vec::new();
        for (position, edit) in edits {
            let fields = match edit {
                TemplateEdit::Class(class) => {
                    vec![("storageClassName", format!(r#""{}""#, safe_name(class)?))]
                }
                TemplateEdit::Fit(fit) => fitted_fields(fit).collect(),
            };
            operations.extend(fields.into_iter().map(|(key, value)| {
                let path = format!("/spec/volumeClaimTemplates/{position}/spec/{key}");
                format!(r#"{{"op":"add","path":"{path}","value":{value}}}"#)
            }));
        }
        let patch = format!("[{}]", operations.join(","));
        let name = format_object(set.kind, &set.name);
        let save = Step {
            instruction: localized!(
                "volumeClaimTemplates を変更した {name} のマニフェストを保存します。",
                "Save the manifest of {name} with the new volumeClaimTemplates."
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

/// Returns the arguments that print the manifest of a PVC that matches a PV.
pub(super) fn claim_for(volume: &VolumeRef) -> Option<String> {
    const SPEC: &str = r#"volumeName: "{{.metadata.name}}", storageClassName: "{{or .spec.storageClassName ""}}", volumeMode: {{.spec.volumeMode}}, accessModes: [{{range .spec.accessModes}}{{.}},{{end}}], resources: {requests: {storage: "{{.spec.capacity.storage}}"}}"#;
    let claim = safe_name(&volume.claim.name)?;
    // The `!!map` tag prevents kubectl from parsing flow-style YAML as JSON.
    let template = format!(
        r#"!!map {{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: "{claim}"}}, spec: {{{SPEC}}}}}"#
    );
    Some(format!(
        "get pv {} -o go-template='{template}'",
        safe_name(&volume.name)?
    ))
}

/// Returns the fields of a PVC's `spec` that change, each with its value in JSON.
fn fitted_fields(fit: &Fit) -> impl Iterator<Item = (&'static str, String)> {
    let size = fit.size.as_ref();
    let size = size.map(|it| {
        (
            "resources",
            format!(r#"{{"requests":{{"storage":"{it}"}}}}"#),
        )
    });
    let modes = fit.modes.map(|modes| {
        let modes = AccessMode::ALL.into_iter().filter(|it| modes.contains(*it));
        (
            "accessModes",
            format!("{:?}", Vec::from_iter(modes.map(|it| it.as_str()))),
        )
    });
    size.into_iter().chain(modes)
}

/// Returns the step that deletes the saved manifests which no step both restores and deletes.
pub(super) fn clean_up(planned: &[PlannedStep], steps: &[Step<Text>]) -> Option<Step<Text>> {
    let files = planned.iter().filter_map(|step| match &step.action {
        Action::Save(manifest) => Some(file(manifest.object())),
        action => action.advice()?.saved_file.clone(),
    });
    let has_command = |end: String| {
        steps
            .iter()
            .flat_map(|it| &it.command)
            .any(|it| it.ends_with(&end))
    };
    let files =
        files.filter(|it| has_command(format!("> {it})")) && !has_command(format!("rm {it}")));
    let files = Vec::from_iter(files).join(" ");
    (!files.is_empty()).then(|| Step {
        instruction: localized!(
            "すべて元に戻ったら、保存したマニフェストを削除します。",
            "Once everything is restored, delete the saved manifest."
        ),
        command: Some(format!("rm {files}")),
        manual: Some(ManualStep::CleanUp),
        ..Step::default()
    })
}

/// Returns the arguments that create an object from its [`file`].
pub(super) fn create(object: &ObjectRef) -> Option<String> {
    safe_name(&object.name)?;
    let namespace = namespace_flag(&object.namespace)?;
    Some(format!("create -f {}{namespace}", file(object)))
}

/// Returns the file to which an object's manifest is saved.
pub(in crate::fix) fn file(object: &ObjectRef) -> String {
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
pub(super) fn pod_fields(edit: &PodEdit) -> Option<String> {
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
pub(super) fn manifest_patch(manifest: &Manifest) -> Option<String> {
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
        Manifest::Claim(_, ClaimEdit::Bind(volume, fit)) => format!(
            r#"{{"metadata":{{"annotations":{{{LAST_APPLIED},{UNBOUND}}}}},"spec":{{"volumeName":"{}"{}}}}}"#,
            safe_name(volume)?,
            String::from_iter(
                fitted_fields(fit).map(|(key, value)| format!(r#","{key}":{value}"#))
            )
        ),
        Manifest::Claim(_, ClaimEdit::Provision(class)) => format!(
            r#"{{"metadata":{{"annotations":{{{LAST_APPLIED},{UNBOUND},"volume.beta.kubernetes.io/storage-class":null}}}},"spec":{{"storageClassName":"{}","volumeName":null,"selector":null}}}}"#,
            safe_name(class)?
        ),
    })
}
