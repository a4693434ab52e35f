//! Access modes, volume modes and sizes.

use super::parsed::Parsed;
use std::fmt;
use strum::{Display, EnumString};
use tsunagu_model::cluster::{AccessModes, Quantity};
use tsunagu_model::volume::AccessMode;

/// `spec.volumeMode`
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display, EnumString)]
pub enum VolumeMode {
    /// Mounted as a directory.
    Filesystem,
    /// Exposed as a raw block device.
    Block,
}

/// `spec.accessModes`, in input order. Displayed as kubectl abbreviates them: `RWO,RWX`.
///
/// The list is empty for a Pending PVC in `kubectl get` and `kubectl describe`, which show
/// `status.accessModes`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessModeList(Vec<Parsed<AccessMode>>);

impl From<AccessMode> for AccessModeList {
    fn from(mode: AccessMode) -> AccessModeList {
        AccessModeList::of([mode])
    }
}

impl AccessModeList {
    /// Creates a list of exactly these modes.
    pub fn of(modes: impl IntoIterator<Item = AccessMode>) -> Self {
        Self(modes.into_iter().map(Parsed::Known).collect())
    }

    /// Parses full or abbreviated names.
    pub(crate) fn parse<'t>(names: impl Iterator<Item = &'t str>) -> Self {
        let parse = |name: &str| {
            let abbreviated = AccessMode::ALL
                .into_iter()
                .find(|mode| mode.short_name() == name);
            abbreviated.map_or_else(|| name.into(), Parsed::Known)
        };
        Self(names.map(parse).collect())
    }

    /// Whether no mode is listed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether `mode` is among the modes.
    pub fn contains(&self, mode: AccessMode) -> bool {
        self.0.contains(&Parsed::Known(mode))
    }

    /// The model's set of modes. An unrecognized mode or an empty list counts as ReadWriteOnce.
    pub fn to_model(&self) -> AccessModes {
        let known = |mode: &Parsed<AccessMode>| match mode {
            Parsed::Known(mode) => *mode,
            Parsed::Unrecognized(_) => AccessMode::ReadWriteOnce,
        };
        if self.is_empty() {
            AccessMode::ReadWriteOnce.into()
        } else {
            AccessModes::from_slice(&self.0.iter().map(known).collect::<Vec<_>>())
        }
    }
}

impl From<&str> for AccessModeList {
    fn from(list: &str) -> Self {
        Self::parse(list.split_terminator(','))
    }
}

/// The list equals a mode if that is its only entry.
impl PartialEq<AccessMode> for AccessModeList {
    fn eq(&self, mode: &AccessMode) -> bool {
        self.0 == [*mode]
    }
}

impl fmt::Display for AccessModeList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.0.iter().map(|mode| match mode {
            Parsed::Known(mode) => mode.short_name(),
            Parsed::Unrecognized(text) => text,
        });
        f.write_str(&names.collect::<Vec<_>>().join(","))
    }
}

/// A storage size. It is displayed as the input spells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Size {
    text: String,
    quantity: Option<Quantity>,
}

impl Size {
    /// The amount, or `None` if the text is empty or not a valid quantity.
    pub fn quantity(&self) -> Option<&Quantity> {
        self.quantity.as_ref()
    }

    /// Whether the input leaves it blank, as it does for the capacity of a Pending PVC.
    pub fn is_blank(&self) -> bool {
        self.text.is_empty()
    }
}

impl From<&str> for Size {
    fn from(text: &str) -> Self {
        Self {
            text: text.into(),
            quantity: Quantity::parse(text).ok(),
        }
    }
}

impl fmt::Display for Size {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::AccessModeList;
    use tsunagu_model::volume::AccessMode;

    #[test]
    fn access_modes_are_abbreviated_and_unrecognized_ones_are_kept() {
        assert_eq!(
            AccessModeList::from("ReadWriteOnce,RWX,RW").to_string(),
            "RWO,RWX,RW"
        );
        assert_eq!(AccessModeList::from("RWOP"), AccessMode::ReadWriteOncePod);
        assert_ne!(AccessModeList::from("RWO,RWX"), AccessMode::ReadWriteOnce);
        assert!(AccessModeList::from("").is_empty());
    }
}
