//! How the access modes of Kubernetes are said to a driver.
//!
//! Source: CSI specification 1.11, `VolumeCapability.AccessMode`; csi-lib-utils
//! `accessmodes/access_modes.go`.
//!
//! Left out: the calls on a node, which say only the first mode that is written.

use crate::cluster::api::access_modes::Modes;
use crate::cluster::api::rule::Rule;
use crate::volume::AccessMode;
use strum::IntoStaticStr;

/// An access mode as CSI has it. SINGLE_NODE_READER_ONLY and MULTI_NODE_SINGLE_WRITER exist too;
/// Kubernetes never asks for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum Mode {
    /// One node. Of the pods on it the specification allows one, Kubernetes any number.
    #[strum(serialize = "SINGLE_NODE_WRITER")]
    SingleNodeWriter = 1,
    /// Many nodes that read.
    #[strum(serialize = "MULTI_NODE_READER_ONLY")]
    MultiNodeReaderOnly = 3,
    /// Many nodes.
    #[strum(serialize = "MULTI_NODE_MULTI_WRITER")]
    MultiNodeMultiWriter = 5,
    /// One pod.
    #[strum(serialize = "SINGLE_NODE_SINGLE_WRITER")]
    SingleNodeSingleWriter = 6,
    /// One node, and any number of pods on it.
    #[strum(serialize = "SINGLE_NODE_MULTI_WRITER")]
    SingleNodeMultiWriter = 7,
}

impl Mode {
    /// Its name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether a driver that keeps to the letter shows such a volume to one pod of a node only.
    #[must_use]
    pub const fn one_target(self) -> bool {
        matches!(self, Mode::SingleNodeWriter | Mode::SingleNodeSingleWriter)
    }
}

impl Modes {
    /// What is said to the driver when the volume is attached. `multi_writer` is its capability
    /// SINGLE_NODE_MULTI_WRITER.
    ///
    /// # Errors
    /// [`Rule::ModesConflict`]: for ReadOnlyMany with ReadWriteOnce, ReadWriteOncePod beside
    /// others, and no mode at all there is no word.
    pub fn csi(self, multi_writer: bool) -> Result<Mode, Rule> {
        let is = |mode| self == Modes::from(mode);
        if self.has(AccessMode::ReadWriteMany) && !self.has(AccessMode::ReadWriteOncePod) {
            Ok(Mode::MultiNodeMultiWriter)
        } else if is(AccessMode::ReadOnlyMany) {
            Ok(Mode::MultiNodeReaderOnly)
        } else if is(AccessMode::ReadWriteOnce) {
            Ok(if multi_writer { Mode::SingleNodeMultiWriter } else { Mode::SingleNodeWriter })
        } else if is(AccessMode::ReadWriteOncePod) {
            Ok(if multi_writer { Mode::SingleNodeSingleWriter } else { Mode::SingleNodeWriter })
        } else {
            Err(Rule::ModesConflict)
        }
    }
}
