//! Checks the `volumeMounts` and `volumeDevices` of containers against the volumes of their pod.
//!
//! Source: Kubernetes v1.34 `ValidateVolumeMounts` and `ValidateVolumeDevices` in
//! `pkg/apis/core/validation`.

use super::errors::Errors;
use crate::json::JsonExt;
use crate::objects::pod::CONTAINER_LISTS;
use crate::objects::{PodSpecExt, ResourceExt};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const MOUNTS: &str = "volumeMounts";
const DEVICES: &str = "volumeDevices";

impl Errors {
    /// Checks that the containers in the spec of a pod use only its volumes and the claim templates
    /// of its owner.
    pub(super) fn check_mounts(&mut self, spec: &Value, claim_templates: &[Value], path: &str) {
        let mut has_claim = BTreeMap::new();
        for volume in spec.volumes() {
            let is_claim =
                volume["persistentVolumeClaim"].is_object() || volume["ephemeral"].is_object();
            has_claim.insert(volume.text("/name"), is_claim);
        }
        for template in claim_templates {
            has_claim.insert(template.name(), true);
        }

        for list in CONTAINER_LISTS {
            for (index, container) in spec[list].items("").iter().enumerate() {
                let path = format!("{path}.{list}[{index}]");
                self.check_container_mounts(container, &has_claim, &path);
            }
        }
    }

    /// Checks that each volume of a container exists, is a PVC if it is a device, and is not both a
    /// device and a mount. `has_claim` says for the name of each volume whether it has a PVC.
    fn check_container_mounts(
        &mut self,
        container: &Value,
        has_claim: &BTreeMap<&str, bool>,
        path: &str,
    ) {
        for (list, other_list) in [(MOUNTS, DEVICES), (DEVICES, MOUNTS)] {
            let others = container[other_list].items("").iter();
            let taken: BTreeSet<&str> = others.map(|other| other.text("/name")).collect();

            for (index, mount) in container[list].items("").iter().enumerate() {
                let name = &mount["name"];
                let path = format!("{path}.{list}[{index}].name");
                match has_claim.get(name.text("")) {
                    None => self.add(&path, format!("Not found: {name}")),
                    Some(false) if list == DEVICES => {
                        let detail = "can only use volume source type of PersistentVolumeClaim or \
                                      Ephemeral for block mode";
                        self.invalid(&path, name, detail);
                    }
                    Some(_) => {}
                }
                if taken.contains(name.text("")) {
                    let detail = format!("must not already exist in {other_list}");
                    self.invalid(&path, name, detail);
                }
            }
        }
    }
}
