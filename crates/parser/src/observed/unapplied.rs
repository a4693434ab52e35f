//! Types for manifests that have not been applied to a cluster. See [`crate::unapplied`].

mod field_path;
mod manifest;
mod spec;

pub use field_path::FieldPath;
pub(crate) use field_path::Segment;
pub use manifest::{Discarded, Manifest, Shape, string_literal};
pub use spec::{Autoscaler, Budget, Controller, IntOrPercent, Spec};
