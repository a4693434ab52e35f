//! Manifests that have not been applied yet, such as the output of `helm template`.
//!
//! Unlike [`read`](crate::read), which salvages what it can from damaged input, [`parse`] rejects
//! it as `kubectl apply` would. A [`Manifest`] keeps its fields and their lines, so that a
//! caller can point at a field, compare two versions, or try out an edit.
//!
//! ```
//! use tsunagu_parser::unapplied::{self, FieldPath};
//!
//! let text = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: data\n";
//! let manifests = unapplied::parse("pvc.yaml", text).manifests;
//! assert_eq!(manifests[0].object(), "persistentvolumeclaim/data");
//! assert_eq!(manifests[0].line_of(&FieldPath::from("metadata.name")), 4);
//! ```

pub use crate::observed::unapplied::{
    Autoscaler, Budget, Controller, Discarded, FieldPath, IntOrPercent, Manifest, Shape, Spec,
    string_literal,
};
pub use crate::parse::unapplied::{ManifestError, ManifestFile, parse};
