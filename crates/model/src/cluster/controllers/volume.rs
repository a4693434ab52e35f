//! The controllers and CSI sidecars that manage PVs and PVCs.

pub(crate) mod data_source;
pub(crate) mod default_class;
pub(crate) mod expand;
pub(crate) mod matching;
pub(crate) mod persistent_volume;
pub(crate) mod protection;
