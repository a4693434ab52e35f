//! What can be made to go wrong. Each switch is an annotation, so `kubectl` is all that one needs.

use super::{Player, rpc};
use crate::api::{Json, Kind};
use crate::cache::Object;
use anyhow::Result;

/// On a pod: its containers end with this code.
pub(crate) const EXIT_CODE: &str = "lab/exit-code";
/// On a node: see [`Power`].
pub(super) const POWER: &str = "lab/power";

/// How a machine is. By hand: `kubectl annotate --overwrite node node-a lab/power=off`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Power {
    /// `on`: its kubelet answers; after `off`, when it has booted for 10 s.
    On,
    /// `off`: its processes and mounts are gone, and nobody is told.
    Off,
    /// `disconnected`: all runs on, but does not reach the API server.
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

/// A call to the driver. It fails while its annotation is on the claim, the volume, the node or the
/// namespace: `kubectl annotate pvc data lab/fail-attach='Unavailable: the array is restarting'`.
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
    /// The annotation that makes it fail, such as `lab/fail-attach`.
    #[must_use]
    pub fn annotation(self) -> String {
        format!("lab/fail-{self:?}").to_lowercase()
    }
}

impl Player {
    /// The answer that somebody has ordered for a call about a claim or a volume.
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

/// `Code: description`, or a description alone.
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
