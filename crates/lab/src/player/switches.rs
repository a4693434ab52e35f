//! Fault injection. Every fault is controlled by an annotation, so it can be set with `kubectl`
//! alone.

use super::{Player, rpc};
use crate::api::{Json, Kind};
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
    pub(super) fn named(word: &str) -> Option<Power> {
        match word {
            "on" => Some(Power::On),
            "off" => Some(Power::Off),
            "disconnected" => Some(Power::Disconnected),
            _ => None,
        }
    }
}

/// A CSI call. It fails while its annotation is set on the PVC, PV, node or namespace: `kubectl
/// annotate pvc data lab/fail-attach='Unavailable: the array is restarting'`.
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

impl Player {
    /// Returns the error that an annotation injects into `call` for this PVC or PV, if any.
    pub(super) fn fault(&self, call: Call, about: &Object, node: &str) -> Result<()> {
        let reference = &about.spec["claimRef"];
        let namespace = reference["namespace"].as_str().unwrap_or(&about.key.namespace);
        let claim = Kind::Claim.within(namespace, reference["name"].text());
        let places = [about.key.clone(), claim, Kind::Node.named(node), Kind::Namespace.named(namespace)];
        let annotation = call.annotation();
        let ordered = places.iter().find_map(|key| self.cache.get(key)?.annotation(&annotation).map(answer));
        ordered.map_or(Ok(()), Err)
    }
}

/// Parses `Code: description`, or a bare description, which gets the code `Internal`.
fn answer(ordered: &str) -> anyhow::Error {
    let is_code = |word: &str| word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphabetic);
    let coded = ordered.split_once(": ").filter(|(code, _)| is_code(code));
    let (code, description) = coded.unwrap_or(("Internal", ordered));
    rpc(code, description)
}

#[cfg(test)]
mod tests {
    use super::answer;

    #[test]
    fn a_colon_does_not_make_a_code() {
        assert_eq!(answer("NotFound: gone").to_string(), "rpc error: code = NotFound desc = gone");
        assert_eq!(answer("mount: busy").to_string(), "rpc error: code = Internal desc = mount: busy");
    }
}
