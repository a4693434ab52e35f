//! Object metadata, and the trait and macro that all observed objects share.

use crate::observed::values::Owner;
use crate::observed::values::{Fact, Kind, ObservedTime};

/// The metadata that all objects have.
#[derive(Clone, Debug, Default)]
pub struct Meta {
    /// The namespace. Empty if it is unknown or the object is cluster-scoped.
    pub namespace: String,
    /// The name. Empty if the input describes the object without naming it.
    pub name: String,
    /// The UID, if the input has the manifest.
    pub uid: Option<String>,
    /// The line on which the object first appears.
    pub line: u32,
    /// When the object was created.
    pub creation_timestamp: ObservedTime,
    /// When its deletion was requested.
    pub deletion_requested_at: Option<Fact<ObservedTime>>,
    /// The `ownerReferences` of its manifest.
    pub owners: Vec<Owner>,
    /// The finalizers.
    pub finalizers: Option<Fact<Vec<String>>>,
    /// Whether the input has its `kubectl describe` output, including the `Events` section.
    pub described: bool,
    /// Whether the input has its YAML or JSON as stored by the API server.
    pub has_manifest: bool,
    /// The paths of its fields that the simulator does not model. For a pod, see
    /// `Constraints::unmodeled` instead.
    pub unmodeled: Vec<String>,
}

impl Meta {
    /// Whether it may be in `namespace`. An unknown (empty) namespace matches any.
    pub fn may_be_in(&self, namespace: &str) -> bool {
        self.namespace.is_empty() || namespace.is_empty() || self.namespace == namespace
    }

    /// The namespace, or `default` if the input does not show one.
    pub fn namespace_or_default(&self) -> &str {
        if self.namespace.is_empty() {
            "default"
        } else {
            &self.namespace
        }
    }

    /// The maximum number of seconds since its deletion was requested, if that is known.
    pub fn max_deletion_age_secs(&self) -> Option<u64> {
        self.deletion_requested_at.as_ref()?.value.max_age_secs()
    }

    /// Returns whether it has a finalizer, or the input does not show its finalizers.
    pub fn may_have_finalizer(&self, name: &str) -> bool {
        (self.finalizers.as_ref()).is_none_or(|all| all.value.iter().any(|it| it == name))
    }

    /// Returns its finalizers as a comma-separated list, or `None` if there are none. The PVC and
    /// PV protection finalizers are omitted, because Kubernetes removes them automatically.
    pub fn foreign_finalizers(&self) -> Option<String> {
        let finalizers = self.finalizers.as_ref()?.value.iter().map(String::as_str);
        let foreign: Vec<&str> = finalizers
            .filter(|finalizer| {
                !matches!(
                    *finalizer,
                    "kubernetes.io/pvc-protection" | "kubernetes.io/pv-protection"
                )
            })
            .collect();
        (!foreign.is_empty()).then(|| foreign.join(", "))
    }
}

/// A named Kubernetes object.
pub trait Object: Clone + Default {
    /// The kind of the object.
    const KIND: Kind;
    /// Returns the metadata.
    fn meta(&self) -> &Meta;
    /// Returns the metadata for modification.
    fn meta_mut(&mut self) -> &mut Meta;
}

/// Declares structs as `Name: Kind { fields }`. Each gets a `meta` field and implements [`Object`].
macro_rules! objects {
    ($(
        $(#[$doc:meta])*
        $name:ident: $kind:ident {
            $($(#[$field_doc:meta])* $field:ident: $type:ty,)*
        }
    )*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, Default)]
        pub struct $name {
            /// The object's metadata.
            pub meta: Meta,
            $($(#[$field_doc])* pub $field: $type,)*
        }
        impl Object for $name {
            const KIND: Kind = Kind::$kind;

            fn meta(&self) -> &Meta {
                &self.meta
            }
            fn meta_mut(&mut self) -> &mut Meta {
                &mut self.meta
            }
        }
    )*};
}
pub(super) use objects;
