//! The kinds of objects, and their descriptions in `kinds.yaml`.

use crate::error::{Error, Result};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::sync::LazyLock;
use tsunagu_model::names::Name;
use tsunagu_parser::observed::ApiKind;

/// A kind that `kubectl get` can list.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Deserialize,
    strum::Display,
    strum::EnumString,
    strum::IntoStaticStr,
)]
pub(crate) enum Kind {
    Deployment,
    StatefulSet,
    ReplicaSet,
    ControllerRevision,
    Pod,
    PersistentVolumeClaim,
    PersistentVolume,
    StorageClass,
    VolumeAttachment,
    Node,
    CSINode,
    CSIDriver,
    PodDisruptionBudget,
    Namespace,
    Service,
    ConfigMap,
    Secret,
    Event,
}

/// An entry of `kinds.yaml`, which documents the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct KindInfo {
    pub(crate) verbs: Vec<Verb>,
    pub(crate) required: Vec<String>,
    pub(crate) defaults: BTreeMap<String, Value>,
    pub(crate) simulated: Vec<String>,
    pub(crate) updates: BTreeMap<String, Update>,
    pub(crate) columns: Vec<String>,
    pub(crate) wide: Vec<String>,
    pub(crate) describe: String,
}

/// A request that changes an object.
#[derive(Clone, Copy, PartialEq, Deserialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Verb {
    Create,
    Update,
    Delete,
}

/// What happens when a field of an existing object changes.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Update {
    Allowed,
    NotSimulated,
    /// The API server rejects it with this message.
    Forbidden(String),
    /// Likewise if the field is set. Setting it for the first time is not simulated.
    ForbiddenOnceSet(String),
}

static KINDS: LazyLock<BTreeMap<Kind, KindInfo>> = LazyLock::new(|| {
    let table = serde_saphyr::from_str(include_str!("kinds.yaml")).expect("kinds.yaml is YAML");
    serde_json::from_value(table).expect("kinds.yaml is valid")
});

impl Kind {
    /// Returns all kinds, owners first.
    pub(crate) fn all() -> impl Iterator<Item = Kind> {
        KINDS.keys().copied()
    }

    /// Parses a name such as `deploy`, `Deployment` or `deployments.apps`.
    pub(crate) fn from_name(text: &str) -> Result<Kind> {
        let lowercase = text.to_lowercase();
        let (name, group) = lowercase.split_once('.').unwrap_or((&lowercase, ""));
        ApiKind::from_name(name)
            .filter(|api| api.group.starts_with(group.trim_start_matches("v1.")))
            .and_then(|api| api.name.parse().ok())
            .ok_or_else(|| Error::not_simulated(format!("resource type \"{text}\"")))
    }

    pub(crate) fn api(self) -> &'static ApiKind {
        ApiKind::from_name(self.into()).expect("the parser lists every kind")
    }

    pub(crate) fn info(self) -> &'static KindInfo {
        &KINDS[&self]
    }

    pub(crate) fn api_version(self) -> String {
        format!("{}/v1", self.api().group)
            .trim_start_matches('/')
            .into()
    }

    /// Returns a name such as `deployment.apps`.
    pub(crate) fn singular(self) -> String {
        self.with_group(&self.api().name.to_lowercase())
    }

    /// Returns a name such as `deployments.apps`.
    pub(crate) fn plural(self) -> String {
        self.with_group(self.api().plural())
    }

    fn with_group(self, name: &str) -> String {
        format!("{name}.{}", self.api().group)
            .trim_end_matches('.')
            .into()
    }

    pub(crate) fn is_workload(self) -> bool {
        matches!(self, Kind::Deployment | Kind::StatefulSet)
    }

    /// Fails unless the request is simulated for this kind.
    pub(crate) fn require(self, verb: Verb) -> Result {
        if self.info().verbs.contains(&verb) {
            return Ok(());
        }
        Err(Error::not_simulated(format!("{verb} {self}")))
    }

    /// Returns the key of an object. A cluster-scoped kind ignores `namespace`.
    pub(crate) fn key(self, namespace: impl Display, name: impl Display) -> Key {
        let namespace = self.api().namespaced.then(|| namespace.to_string());
        Key {
            kind: self,
            namespace: namespace.unwrap_or_default(),
            name: name.to_string(),
        }
    }
}

/// The identity of an object. It is displayed as `deployment.apps/web`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) kind: Kind,
    /// Empty for a cluster-scoped object.
    pub(crate) namespace: String,
    pub(crate) name: String,
}

impl Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind.singular(), self.name)
    }
}

impl Key {
    /// Returns the namespace and the name for a lookup in the model.
    pub(crate) fn names(&self) -> [Name; 2] {
        [&self.namespace, &self.name].map(|name| Name::new_unchecked(name))
    }

    /// Creates an error of the API server about this object.
    pub(crate) fn error(&self, reason: &str, message: impl Display) -> Error {
        let Key { kind, name, .. } = self;
        Error::server(reason, format!("{} \"{name}\" {message}", kind.plural()))
    }

    pub(crate) fn not_found(&self) -> Error {
        self.error("NotFound", "not found")
    }

    pub(crate) fn invalid(&self, reason: impl Display) -> Error {
        let Key { kind, name, .. } = self;
        Error::Failed(format!("The {kind} \"{name}\" is invalid: {reason}"))
    }

    /// Rejects a field, given as a JSON pointer or a dotted path.
    pub(crate) fn not_simulated(&self, field: &str) -> Error {
        Error::not_simulated(format!("{} ({self})", dotted(field)))
    }
}

/// Converts a JSON pointer to the form of kubectl's messages.
pub(crate) fn dotted(pointer: &str) -> String {
    pointer
        .trim_start_matches('/')
        .replace('/', ".")
        .replace("~1", "/")
}
