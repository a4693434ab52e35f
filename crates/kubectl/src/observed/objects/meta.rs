//! Object metadata, and the trait and macro that all observed objects share.

use crate::observed::values::{Fact, Kind, When};

/// What every object has.
#[derive(Clone, Debug, Default)]
pub struct Meta {
    /// Its namespace; empty where the paste does not say it, and for objects that have none.
    pub namespace: String,
    /// Its name; empty for the one that a paste is about without naming it.
    pub name: String,
    /// The line where it was first seen.
    pub line: u32,
    /// When it was made.
    pub made: When,
    /// Since when it is being deleted.
    pub deleted: Option<Fact<When>>,
    /// Its finalizers.
    pub finalizers: Option<Fact<Vec<String>>>,
    /// Whether the input has its `kubectl describe` output, down to the events.
    pub described: bool,
    /// Whether the input has its YAML or JSON as stored by the API server.
    pub dumped: bool,
    /// The paths of its fields that the simulator does not model. A pod has them in its constraints.
    pub unmodelled: Vec<String>,
}

impl Meta {
    /// Whether it may be in `namespace`. An unknown (empty) namespace matches any.
    pub fn may_be_in(&self, namespace: &str) -> bool {
        self.namespace.is_empty() || namespace.is_empty() || self.namespace == namespace
    }

    /// The namespace, or `default` if the input does not show one.
    pub fn namespace_or_default(&self) -> &str {
        if self.namespace.is_empty() { "default" } else { &self.namespace }
    }

    /// Its finalizers, but for those that Kubernetes itself takes away when nothing uses the object.
    pub fn foreign_finalizers(&self) -> Option<String> {
        let all = self.finalizers.as_ref()?.value.iter().map(String::as_str);
        let foreign: Vec<&str> = all
            .filter(|one| !matches!(*one, "kubernetes.io/pvc-protection" | "kubernetes.io/pv-protection"))
            .collect();
        (!foreign.is_empty()).then(|| foreign.join(", "))
    }
}

/// An object with a name.
pub trait Object: Clone + Default {
    /// Its kind in events.
    const KIND: Kind;
    /// What every object has.
    fn meta(&self) -> &Meta;
    /// The same, to learn more of it.
    fn meta_mut(&mut self) -> &mut Meta;
}

macro_rules! objects {
    ($($(#[$doc:meta])* $name:ident: $kind:ident { $($(#[$field_doc:meta])* $field:ident: $type:ty,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, Default)]
        pub struct $name {
            /// Name, age, deletion.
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
