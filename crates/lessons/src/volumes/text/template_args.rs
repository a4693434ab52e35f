//! Fills message templates with the names of objects. A `World` keeps deleted objects, so every ID
//! in its events resolves to a name.

use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{ClaimId, VolumeId, World};

/// The name shown for an ID that is not in this simulation.
const UNKNOWN_NAME: &str = "?";

/// The values that fill the placeholders of an event or rejection message.
#[derive(Default)]
pub(super) struct TemplateArgs<'e> {
    pub(super) claim: Option<ClaimId>,
    pub(super) volume: Option<VolumeId>,
    pub(super) node: Option<NodeId>,
    /// The node that the volume is attached to.
    pub(super) holder: Option<NodeId>,
    pub(super) pod: &'e str,
    pub(super) zone: &'e str,
    /// The access mode. If `volume` is set, the mode of that volume is used instead.
    pub(super) mode: &'e str,
    /// Any other name in the message: the other pod, the node's zone, or an object that does not
    /// exist.
    pub(super) other: &'e str,
    pub(super) count: u32,
}

impl TemplateArgs<'_> {
    pub(super) fn fill(&self, template: &str, world: &World) -> String {
        let claim = self.claim.and_then(|id| world.claim(id));
        let volume = self.volume.and_then(|id| world.volume(id));
        let node = |id: Option<NodeId>| {
            id.and_then(|id| world.node(id))
                .map_or(UNKNOWN_NAME, |node| node.name.as_str())
        };
        let mode = volume.map_or(self.mode, |volume| volume.mode.as_str());
        fill(
            template,
            &[
                (
                    "claim",
                    claim.map_or(UNKNOWN_NAME, |claim| claim.spec.name.as_str()),
                ),
                (
                    "volume",
                    volume.map_or(UNKNOWN_NAME, |volume| volume.name.as_str()),
                ),
                ("node", node(self.node)),
                ("holder", node(self.holder)),
                ("pod", self.pod),
                ("zone", self.zone),
                ("mode", mode),
                ("other", self.other),
                ("count", &self.count.to_string()),
            ],
        )
    }
}
