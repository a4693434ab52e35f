//! Fault injection. Every fault is controlled by an annotation, so it can be set with `kubectl`
//! alone.

use super::{Fakes, rpc_error};
use crate::api::{JsonExt, Kind};
use crate::cache::Object;
use anyhow::Result;

/// A pod annotation that makes the pod's containers exit with the given code.
pub(crate) const EXIT_CODE: &str = "lab/exit-code";
/// A node annotation that sets the machine's [`Power`] state.
pub(super) const POWER: &str = "lab/power";

/// The power state of a machine. To set it manually:
/// `kubectl annotate --overwrite node node-a lab/power=off`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Power {
    /// `on`: the kubelet is running. After `off`, the machine first takes 10 seconds to boot.
    On,
    /// `off`: all processes and mounts are gone, and the API server is not notified.
    Off,
    /// `disconnected`: everything keeps running but cannot reach the API server.
    Disconnected,
}

impl Power {
    pub(super) fn parse(value: &str) -> Option<Power> {
        match value {
            "on" => Some(Power::On),
            "off" => Some(Power::Off),
            "disconnected" => Some(Power::Disconnected),
            _ => None,
        }
    }
}

/// A CSI call. It fails while its annotation is set on the PVC, PV, node or namespace:
///
/// ```text
/// kubectl annotate pvc data lab/fail-attach='Unavailable: the array is restarting'
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Call {
    /// `CreateVolume`
    Provision,
    /// `DeleteVolume`
    Delete,
    /// `ControllerPublishVolume`
    Attach,
    /// `ControllerUnpublishVolume`
    Detach,
    /// `NodeStageVolume`
    Stage,
    /// `NodePublishVolume`
    Mount,
    /// `NodeUnpublishVolume`
    Unmount,
    /// `ControllerExpandVolume`
    Expand,
}

impl Call {
    /// Returns the annotation that makes this call fail, such as `lab/fail-attach`.
    #[must_use]
    pub fn annotation(self) -> String {
        format!("lab/fail-{self:?}").to_lowercase()
    }
}

impl Fakes {
    /// Fails if an annotation injects an error into `call` for this PVC or PV. `node` is the node
    /// that the call concerns, if any.
    pub(super) fn check_fault(
        &self,
        call: Call,
        object: &Object,
        node: Option<&str>,
    ) -> Result<()> {
        let reference = &object.spec["claimRef"];
        let namespace = reference["namespace"]
            .as_str()
            .unwrap_or(&object.key.namespace);
        let claim = Kind::Claim.namespaced(namespace, reference["name"].text());
        let driver = (object.spec["csi"]["driver"].as_str())
            .or_else(|| object.annotation("volume.kubernetes.io/storage-provisioner"));
        let keys = [
            Some(object.key.clone()),
            Some(claim),
            node.map(|node| Kind::Node.named(node)),
            Some(Kind::Namespace.named(namespace)),
            driver.map(|driver| Kind::CsiDriver.named(driver)),
        ];
        let annotation = call.annotation();
        for object in keys.iter().flatten().filter_map(|key| self.cache.get(key)) {
            if let Some(error) = object.annotation(&annotation) {
                return Err(parse_error(error));
            }
        }
        Ok(())
    }
}

/// Parses `Code: description`, or a bare description, which gets the code `Internal`.
fn parse_error(annotation: &str) -> anyhow::Error {
    let is_code = |value: &str| {
        value.starts_with(char::is_uppercase) && value.chars().all(char::is_alphabetic)
    };
    match annotation.split_once(": ") {
        Some((code, description)) if is_code(code) => rpc_error(code, description),
        _ => rpc_error("Internal", annotation),
    }
}

#[cfg(test)]
mod tests {
    use super::parse_error;

    #[test]
    fn only_a_camel_case_prefix_is_a_grpc_code() {
        assert_eq!(
            parse_error("NotFound: gone").to_string(),
            "rpc error: code = NotFound desc = gone"
        );
        assert_eq!(
            parse_error("mount: busy").to_string(),
            "rpc error: code = Internal desc = mount: busy"
        );
    }
}
