//! Types for manifests that have not been applied to a cluster. See [`crate::unapplied`].

mod manifest;
mod spec;

pub use manifest::{Discarded, Manifest, Shape, string_literal};
pub use spec::{Autoscaler, Budget, Controller, Spec};
pub(crate) use tsunagu_manifests::Segment;
pub use tsunagu_manifests::{FieldPath, IntOrPercent};
