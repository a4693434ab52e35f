//! Finds how the containers of a workload use the PVCs in its pod spec.
//!
//! The scheduler and the attach/detach controller act on every PVC in `spec.volumes`. The kubelet
//! skips those that no container uses, and rejects a use that does not match the `volumeMode`. The
//! model has no containers, so both cases are read from the manifests.
//!
//! Source: Kubernetes, `processPodVolumes` and `createVolumeSpec` in
//! `pkg/kubelet/volumemanager/populator`.

use super::group;
use tsunagu_parser::unapplied::{FieldPath, Manifest, Spec};

/// An entry in the `volumeMounts` or `volumeDevices` of a container that refers to a PVC.
#[derive(Clone)]
pub struct Mount {
    /// The name of the PVC. For a `volumeClaimTemplates` entry, this is the first pod's PVC.
    pub claim: String,
    /// The path of the entry.
    pub field: FieldPath,
    /// Whether the entry is in `volumeDevices`, and so needs `volumeMode: Block`.
    pub is_device: bool,
}

/// Returns the paths of the init containers and containers of a workload.
pub fn containers(workload: &Manifest) -> Vec<FieldPath> {
    let Spec::Workload(controller, _) = workload.spec else {
        return Vec::new();
    };
    ["spec.initContainers", "spec.containers"]
        .into_iter()
        .flat_map(|key| workload.items(controller.template_path().join(key)))
        .collect()
}

/// Returns every use of a PVC by the containers and init containers of a workload.
pub fn mounts(workload: &Manifest) -> Vec<Mount> {
    let mut mounts = Vec::new();
    for container in containers(workload) {
        for (key, is_device) in [("volumeMounts", false), ("volumeDevices", true)] {
            for field in workload.items(container.join(key)) {
                if let Some(claim) = claim_of(workload, &field) {
                    mounts.push(Mount {
                        claim,
                        field,
                        is_device,
                    });
                }
            }
        }
    }
    mounts
}

/// Returns whether a workload has a PVC in `spec.volumes` that none of its containers uses.
pub fn is_unused(workload: &Manifest, claim: &str) -> bool {
    group::claim_name_field(workload, claim).is_some()
        && mounts(workload).iter().all(|mount| mount.claim != claim)
}

/// Returns the entry in `volumes` that an entry in `volumeMounts` or `volumeDevices` refers to.
pub fn volume_of(workload: &Manifest, entry: &FieldPath) -> Option<FieldPath> {
    let name = workload.text(&entry.join("name"))?;
    group::pod_volumes(workload).find(|volume| workload.text(&volume.join("name")) == Some(name))
}

/// Returns the name of the PVC behind an entry in `volumeMounts` or `volumeDevices`.
pub fn claim_of(workload: &Manifest, entry: &FieldPath) -> Option<String> {
    let volume = workload.text(&entry.join("name"))?;
    let text = |path: &FieldPath, key| workload.text(&path.join(key));
    // A StatefulSet's template takes precedence over a volume with the same name.
    let mut templates = workload.items("spec.volumeClaimTemplates".into());
    if let Spec::Workload(_, set) = &workload.spec
        && templates.any(|template| text(&template, "metadata.name") == Some(volume))
    {
        let start = set.stateful.start_ordinal;
        return Some(format!("{volume}-{}-{start}", workload.name()));
    }
    let source = volume_of(workload, entry)?;
    if workload.has(&source.join("ephemeral")) {
        return Some(group::ephemeral_claim_name(workload, volume));
    }
    text(&source, "persistentVolumeClaim.claimName").map(Into::into)
}
