//! How the PV controller asks the provisioner of a StorageClass for a volume.
//!
//! It cannot tell whether an external provisioner runs, so it annotates the PVC and waits. Unless a
//! name below `kubernetes.io/` has been migrated to CSI, it looks that up among its own plugins,
//! none of which provisions by default.
//!
//! Source: Kubernetes v1.34 `provisionClaim` in `pkg/controller/volume/persistentvolume`, and
//! `cmd/kube-controller-manager/app/plugins.go`.

use super::{Cluster, PV_CONTROLLER, drivers};
use crate::objects::claim;
use crate::store::{Key, Notice, Store};
use tsunagu_printer::external_provisioning_message;

const HOST_PATH: &str = "kubernetes.io/host-path";

/// Writes the annotations and the event with which the PV controller answers a PVC that needs a
/// volume from `provisioner`.
pub(super) fn request(cluster: &mut Cluster, key: &Key, provisioner: &str) {
    let store = &mut cluster.store;
    // CSI migration replaces this plugin with a driver that does not run here.
    let provisioner = match provisioner {
        "kubernetes.io/portworx-volume" => "pxd.portworx.com",
        other => other,
    };
    if !drivers::is_in_tree(provisioner) || drivers::runs(&cluster.model, provisioner) {
        annotate(store, key, provisioner);
        let message = external_provisioning_message(provisioner);
        let notice = Notice::normal(PV_CONTROLLER, "ExternalProvisioning", message);
        return store.record_once(key, notice);
    }

    let error = match provisioner {
        "kubernetes.io/nfs" => "no provisionable volume plugin matched".into(),
        HOST_PATH => {
            annotate(store, key, provisioner);
            format!(
                "Failed to create provisioner: provisioning in volume plugin \"{HOST_PATH}\" is \
                 disabled"
            )
        }
        _ => format!("no volume plugin matched name: {provisioner}"),
    };
    let notice = Notice::warning(PV_CONTROLLER, "ProvisioningFailed", error);
    store.record_once(key, notice);
}

/// Annotates a PVC with the provisioner that is to create its volume.
pub(super) fn annotate(store: &mut Store, key: &Key, provisioner: &str) {
    let annotations = [claim::PROVISIONER, claim::BETA_PROVISIONER];
    store.set(key, annotations.map(|field| (field, provisioner.into())));
}
