//! Keeps the model from provisioning a volume that the external-provisioner would reject.
//!
//! Source: `prepareProvision` of the external-provisioner v5.

use super::Cluster;
use crate::error::{nearest, suggestion};
use crate::json::JsonExt;
use crate::objects::{ClaimExt, ClassExt, claim};
use crate::store::{Kind, Notice, Object};
use crate::typos::real_names;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::{ClaimId, ControllerAction, Operation};

/// The prefix of the parameters that are for the external-provisioner, and not for the driver.
const RESERVED: &str = "csi.storage.k8s.io/";

/// Returns the rest of a parameter's key, if it is [`RESERVED`] but has no meaning.
pub(super) fn unknown_reserved_name(key: &str) -> Option<&str> {
    key.strip_prefix(RESERVED)
        .filter(|name| real_names("parameters").all(|it| it != *name))
}

impl Cluster {
    pub(super) fn sync_provisioning(&mut self) {
        let unbound = self
            .store
            .list(Kind::CLAIM)
            .filter(|it| it.volume_name().is_none());
        for claim in Vec::from_iter(unbound.cloned()) {
            let class = self.store.class_of(&claim);
            let class = class.filter(|it| self.has_driver(it.provisioner()));
            let (Some(class), Some(id)) = (class.cloned(), self.id(&claim)) else {
                continue;
            };
            let id = ClaimId::from_index(id);
            let result = self
                .check_source(&claim, &class)
                .and_then(|()| self.check_parameters(&class));
            self.set_stalled(Operation::CreateVolume(id), result.is_err());
            if let Err(error) = result
                && self.is_requested(id, &claim, &class)
            {
                let name = &class.key.name;
                let message =
                    format!("failed to provision volume with StorageClass \"{name}\": {error}");
                self.store.record_once(
                    &claim.key,
                    Notice::warning(class.provisioner(), "ProvisioningFailed", message),
                );
            }
        }
    }

    /// Returns whether the PV controller has found no existing PV, and has asked for a new one.
    fn is_requested(&self, id: ClaimId, claim: &Object, class: &Object) -> bool {
        (class["volumeBindingMode"] == "Immediate" || claim.at(claim::SELECTED_NODE).is_string())
            && !self
                .world
                .due_actions()
                .contains(&ControllerAction::SyncClaim(id))
    }

    fn check_source(&self, claim: &Object, class: &Object) -> Result<(), String> {
        let source = claim.data_source();
        if source.is_null() {
            return Ok(());
        }
        self.check_restore(claim, class).map_err(|error| {
            let (kind, name) = (source.text("/kind"), source.text("/name"));
            format!("error getting handle for DataSource Type {kind} by Name {name}: {error}")
        })
    }

    /// Says that a StorageClass cannot provision anything.
    pub(super) fn parameter_notes(&self, class: &Object) -> Vec<Text> {
        let Some(name) = self.rejected_parameter(class) else {
            return Vec::new();
        };
        let note = localized!(
            "パラメーター {RESERVED}{name} は存在しないため、プロビジョニングは失敗する。",
            "There is no parameter {RESERVED}{name}, so provisioning will fail."
        );
        let meant = nearest(name, real_names("parameters"));
        [note].into_iter().chain(meant.map(suggestion)).collect()
    }

    fn rejected_parameter<'c>(&self, class: &'c Object) -> Option<&'c str> {
        let unknown = class
            .parameters()
            .find_map(|it| unknown_reserved_name(it.0));
        unknown.filter(|_| self.has_csi_driver(class.provisioner()))
    }

    fn check_parameters(&self, class: &Object) -> Result<(), String> {
        let Some(name) = self.rejected_parameter(class) else {
            return Ok(());
        };
        Err(format!(
            "failed to strip CSI Parameters of prefixed keys: found unknown parameter key \
             \"{RESERVED}{name}\" with reserved namespace {RESERVED}"
        ))
    }
}
