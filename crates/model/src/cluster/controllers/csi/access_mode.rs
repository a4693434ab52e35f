//! Maps Kubernetes access modes to CSI access modes.
//!
//! Source: CSI specification 1.11, `VolumeCapability.AccessMode`; csi-lib-utils
//! `accessmodes/access_modes.go`.
//!
//! Not modeled: node RPCs, which pass only the first listed access mode.

use crate::cluster::api::access_modes::AccessModes;
use crate::cluster::api::rule::Rule;
use crate::volume::AccessMode;
use strum::{IntoStaticStr, VariantNames};

/// A CSI access mode. SINGLE_NODE_READER_ONLY and MULTI_NODE_SINGLE_WRITER are omitted, because
/// Kubernetes never requests them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum CsiAccessMode {
    /// Read-write on one node. The specification allows one pod on that node, but Kubernetes allows
    /// any number.
    SingleNodeWriter = 1,
    /// Read-only on multiple nodes.
    MultiNodeReaderOnly = 3,
    /// Read-write on multiple nodes.
    MultiNodeMultiWriter = 5,
    /// Read-write by one pod.
    SingleNodeSingleWriter = 6,
    /// Read-write by any number of pods on one node.
    SingleNodeMultiWriter = 7,
}

impl CsiAccessMode {
    /// Returns the name used in the CSI specification.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns `true` if a strictly conforming driver publishes the volume to only one pod per
    /// node.
    #[must_use]
    pub const fn is_single_target(self) -> bool {
        matches!(
            self,
            CsiAccessMode::SingleNodeWriter | CsiAccessMode::SingleNodeSingleWriter
        )
    }
}

impl AccessModes {
    /// Returns the CSI access mode that is passed to the driver on attach. `multi_writer` is the
    /// driver's SINGLE_NODE_MULTI_WRITER capability.
    ///
    /// # Errors
    /// Returns [`Rule::AccessModesConflict`] if CSI has no equivalent: ReadOnlyMany with
    /// ReadWriteOnce, ReadWriteOncePod with any other mode, or no mode at all.
    pub fn to_csi(self, multi_writer: bool) -> Result<CsiAccessMode, Rule> {
        let is_only = |mode| self == AccessModes::from(mode);
        // Without the capability, both single-node modes fall back to SINGLE_NODE_WRITER.
        let single_node = |mode| {
            if multi_writer {
                mode
            } else {
                CsiAccessMode::SingleNodeWriter
            }
        };
        if self.contains(AccessMode::ReadWriteMany) && !self.contains(AccessMode::ReadWriteOncePod)
        {
            Ok(CsiAccessMode::MultiNodeMultiWriter)
        } else if is_only(AccessMode::ReadOnlyMany) {
            Ok(CsiAccessMode::MultiNodeReaderOnly)
        } else if is_only(AccessMode::ReadWriteOnce) {
            Ok(single_node(CsiAccessMode::SingleNodeMultiWriter))
        } else if is_only(AccessMode::ReadWriteOncePod) {
            Ok(single_node(CsiAccessMode::SingleNodeSingleWriter))
        } else {
            Err(Rule::AccessModesConflict)
        }
    }
}
