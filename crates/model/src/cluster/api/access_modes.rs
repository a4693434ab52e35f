//! The set of access modes of a PV or PVC.

use crate::volume::AccessMode;

/// A set of access modes. Their order is not kept: Kubernetes uses it only for node RPCs, which
/// take the first mode, and no rule here depends on that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AccessModes(u8);

impl AccessModes {
    /// Creates a set from the given modes.
    #[must_use]
    pub fn from_slice(modes: &[AccessMode]) -> AccessModes {
        AccessModes(modes.iter().fold(0, |set, &mode| set | (1 << mode as u8)))
    }

    /// Returns `true` if the set contains the mode.
    #[must_use]
    pub const fn contains(self, mode: AccessMode) -> bool {
        (self.0 & (1 << mode as u8)) != 0
    }

    /// Returns `true` if the set has no modes.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns `true` if the API server accepts the set on a PV or PVC: it has at least one mode,
    /// and does not combine ReadWriteOncePod with another.
    pub(crate) fn is_valid(self) -> bool {
        let rwop = AccessMode::ReadWriteOncePod;
        !self.is_empty() && (!self.contains(rwop) || self == AccessModes::from(rwop))
    }

    /// Returns the modes in the order of the Kubernetes documentation.
    pub fn iter(self) -> impl Iterator<Item = AccessMode> {
        AccessMode::ALL
            .into_iter()
            .filter(move |&mode| self.contains(mode))
    }

    /// Returns `true` if the volume may be attached to several nodes at once, because the set is
    /// empty or has any multi-node mode. Neither `volumeMode` nor the PVC's access modes affect
    /// this.
    ///
    /// Source: Kubernetes `pkg/volume/util/util.go`, `IsMultiAttachAllowed`.
    #[must_use]
    pub const fn is_multi_attach_allowed(self) -> bool {
        let single_node =
            (1 << AccessMode::ReadWriteOnce as u8) | (1 << AccessMode::ReadWriteOncePod as u8);
        self.0 == 0 || (self.0 & !single_node) != 0
    }

    /// Returns `true` if a PV with these modes satisfies a PVC that requests `claim`.
    ///
    /// Source: Kubernetes component-helpers `storage/volume/pv_helpers.go`, `CheckAccessModes`.
    #[must_use]
    pub const fn satisfies(self, claim: AccessModes) -> bool {
        (claim.0 & !self.0) == 0
    }
}

impl From<AccessMode> for AccessModes {
    fn from(mode: AccessMode) -> AccessModes {
        AccessModes::from_slice(&[mode])
    }
}
