//! Keeps the model from provisioning a volume that the external-provisioner would reject.
//!
//! Source: `prepareProvision` of the external-provisioner v5.

use super::Cluster;
use super::convert::{SELECTED_NODE, data_source};
use crate::error::{nearest, suggestion};
use crate::json::JsonExt;
use crate::store::{Kind, Notice, Object, class_name};
use crate::typos::real_names;
use tsunagu_model::cluster::{ClaimId, Operation};

/// The prefix of the parameters that are for the external-provisioner, and not for the driver.
const RESERVED: &str = "csi.storage.k8s.io/";

impl Cluster {
    pub(super) fn sync_provisioning(&mut self) {
        let unbound = self
            .store
            .list(Kind::CLAIM)
            .filter(|it| it.at("/spec/volumeName").is_null());
        for claim in Vec::from_iter(unbound.cloned()) {
            let class = class_name(&claim).and_then(|it| self.store.get(&Kind::CLASS.key("", it)));
            let class = class.filter(|it| self.has_driver(it.text("/provisioner")));
            let (Some(class), Some(id)) = (class.cloned(), self.id(&claim)) else {
                continue;
            };
            let result = self
                .check_source(&claim, &class)
                .and_then(|()| self.check_parameters(&class));
            self.set_stalled(
                Operation::Provision(ClaimId::from_index(id)),
                result.is_err(),
            );
            if let Err(error) = result
                && (class["volumeBindingMode"] == "Immediate"
                    || claim.at(SELECTED_NODE).is_string())
            {
                let name = &class.key.name;
                let message =
                    format!("failed to provision volume with StorageClass \"{name}\": {error}");
                self.store.record_once(
                    &claim.key,
                    Notice::warning(class.text("/provisioner"), "ProvisioningFailed", message),
                );
            }
        }
    }

    fn check_source(&self, claim: &Object, class: &Object) -> Result<(), String> {
        let source = data_source(claim);
        if source.is_null() {
            return Ok(());
        }
        self.check_restore(claim, class).map_err(|error| {
            let (kind, name) = (source.text("/kind"), source.text("/name"));
            format!("error getting handle for DataSource Type {kind} by Name {name}: {error}")
        })
    }

    /// Other provisioners than CSI drivers reserve no parameters.
    fn check_parameters(&mut self, class: &Object) -> Result<(), String> {
        let known = real_names("parameters");
        let mut names = class
            .fields("/parameters")
            .filter_map(|it| it.0.strip_prefix(RESERVED));
        let unknown = names.find(|name| known.clone().all(|it| it != *name));
        let Some(name) = unknown.filter(|_| class.text("/provisioner").contains("csi")) else {
            return Ok(());
        };
        if let Some(meant) = nearest(name, known) {
            self.runtime
                .notes
                .say(suggestion(&format!("{RESERVED}{meant}")));
        }
        Err(format!(
            "failed to strip CSI Parameters of prefixed keys: found unknown parameter key \
             \"{RESERVED}{name}\" with reserved namespace {RESERVED}"
        ))
    }
}
