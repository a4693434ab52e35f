//! Selects objects the way kubectl's arguments do: by type and name, by namespace or by label.

use std::fmt;
use tsunagu_parser::observed::{ApiKind, Kind, Owner};
use tsunagu_parser::selector::LabelSelector;

/// The objects to diagnose.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// The namespace in which to look, or `None` for all namespaces.
    pub namespace: Option<String>,
    /// What to look for.
    pub targets: Vec<Target>,
}

/// One argument of a [`Selection`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// An object of this type and name, as in `deploy/web`.
    Object(ResourceType, String),
    /// The objects of any type that have this name.
    Name(String),
    /// All objects of a type, as in `pods`.
    Type(ResourceType),
    /// The pods that match a label selector.
    Labels(LabelSelector),
    /// All pods, PVCs, PVs and workloads.
    All,
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Object(resource, name) => write!(f, "{resource}/{name}"),
            Target::Name(name) => f.write_str(name),
            Target::Type(resource) => write!(f, "{resource}s"),
            Target::Labels(selector) => f.write_str(&selector.text),
            Target::All => f.write_str("all"),
        }
    }
}

/// A type of object that can be diagnosed. Displayed as in `deployment/web`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResourceType {
    /// A pod, PVC, PV, node, CronJob or one of [`Kind::WORKLOADS`].
    Kind(Kind),
    /// A ReplicationController. It is known only from the owner references of its pods.
    ReplicationController,
}

impl ResourceType {
    /// All types, in the order in which they are reported for a [`Target::Name`].
    pub const ALL: [ResourceType; 11] = [
        ResourceType::Kind(Kind::Pod),
        ResourceType::Kind(Kind::Deployment),
        ResourceType::Kind(Kind::StatefulSet),
        ResourceType::Kind(Kind::DaemonSet),
        ResourceType::Kind(Kind::Job),
        ResourceType::Kind(Kind::ReplicaSet),
        ResourceType::Kind(Kind::Pvc),
        ResourceType::Kind(Kind::Pv),
        ResourceType::Kind(Kind::Node),
        ResourceType::Kind(Kind::CronJob),
        ResourceType::ReplicationController,
    ];

    /// Parses any name that kubectl accepts, such as `deploy`, `Deployments` or
    /// `deployment.v1.apps`. Returns `None` for other types, including a custom resource such as
    /// `nodes.longhorn.io`.
    #[must_use]
    pub fn from_name(name: &str) -> Option<ResourceType> {
        let name = name.to_ascii_lowercase();
        let (name, group) = name.split_once('.').unwrap_or((&name, ""));
        let api = ApiKind::from_name(name)?;
        let resource = match api.name {
            "ReplicationController" => ResourceType::ReplicationController,
            _ => ResourceType::Kind(api.kind),
        };
        let is_built_in = matches!(group.trim_start_matches("v1."), "" | "apps" | "batch");
        (is_built_in && ResourceType::ALL.contains(&resource)).then_some(resource)
    }

    pub(crate) fn is_type_of(self, owner: &Owner) -> bool {
        match self {
            ResourceType::Kind(kind) => owner.kind == kind,
            _ => ResourceType::from_name(&owner.other_kind) == Some(self),
        }
    }

    /// Returns the kind, which is [`Kind::Other`] for a type that the parser does not read.
    #[must_use]
    pub fn kind(self) -> Kind {
        match self {
            ResourceType::Kind(kind) => kind,
            ResourceType::ReplicationController => Kind::Other,
        }
    }
}

impl fmt::Display for ResourceType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ResourceType::Kind(kind) => kind.short_name(),
            ResourceType::ReplicationController => "replicationcontroller",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn custom_resources_are_not_built_in_types() {
        let deployment = Some(ResourceType::Kind(Kind::Deployment));
        assert_eq!(ResourceType::from_name("Deployments.v1.apps"), deployment);
        for name in ["nodes.longhorn.io", "pods.txt", "svc", "events"] {
            assert_eq!(ResourceType::from_name(name), None, "{name}");
        }
    }
}
