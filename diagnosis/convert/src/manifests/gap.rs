//! A part of the manifests that is not simulated, and so is neither a finding nor a pass.

use super::group::object_key;
use tsunagu_i18n::Text;
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// A field that is not simulated, and the reason.
#[derive(Clone)]
pub struct Gap<'m> {
    /// The manifest that has the field.
    pub manifest: &'m Manifest,
    /// The path of the field.
    pub field: FieldPath,
    /// Why the field is not simulated.
    pub reason: Text,
}

impl<'m> Gap<'m> {
    /// Creates a gap.
    pub fn new(manifest: &'m Manifest, field: FieldPath, reason: Text) -> Gap<'m> {
        Gap {
            manifest,
            field,
            reason,
        }
    }

    /// Returns whether both gaps concern the same field of the same object, in any version.
    pub fn is_about_same_field(&self, other: &Gap<'_>) -> bool {
        object_key(self.manifest) == object_key(other.manifest) && self.field == other.field
    }
}
