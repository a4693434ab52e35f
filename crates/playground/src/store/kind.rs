//! The kinds of objects, which `kinds.yaml` describes.

use super::schema::Type;
use crate::error::{Error, Result};
use crate::typos::real_names;
use crate::yaml::built_in;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::rc::Rc;
use std::sync::LazyLock;
use tsunagu_manifests::kind::ApiKind;

/// The name of an entry of `kinds.yaml`, such as `StatefulSet`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Kind(&'static str);

/// An entry of `kinds.yaml`, which documents the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct KindInfo {
    pub(crate) api_version: String,
    pub(crate) names: Vec<String>,
    pub(crate) is_cluster_scoped: bool,
    pub(crate) is_custom: bool,
    pub(crate) needs_gvisor: bool,
    pub(crate) has_generation: bool,
    verbs: Option<Vec<Verb>>,
    pub(crate) pod_spec: Option<String>,
    pub(crate) updates: BTreeMap<String, Update>,
    pub(crate) columns: Vec<String>,
    pub(crate) wide: Vec<String>,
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
    Immutable,
    /// The API server rejects it with this message, in which `{}` is the new value.
    Forbidden(String),
    /// Likewise if the field is set.
    ForbiddenOnceSet(String),
}

static KINDS: LazyLock<BTreeMap<String, KindInfo>> =
    LazyLock::new(|| built_in(include_str!("kinds.yaml")));

/// The kinds that a controller acts on.
impl Kind {
    pub(crate) const ATTACHMENT: Kind = Kind("VolumeAttachment");
    pub(crate) const BUDGET: Kind = Kind("PodDisruptionBudget");
    pub(crate) const CLAIM: Kind = Kind("PersistentVolumeClaim");
    pub(crate) const CLASS: Kind = Kind("StorageClass");
    pub(crate) const CONFIG_MAP: Kind = Kind("ConfigMap");
    pub(crate) const CONTROLLER_REVISION: Kind = Kind("ControllerRevision");
    pub(crate) const CRD: Kind = Kind("CustomResourceDefinition");
    pub(crate) const CRON_JOB: Kind = Kind("CronJob");
    pub(crate) const CSI_DRIVER: Kind = Kind("CSIDriver");
    pub(crate) const CSI_NODE: Kind = Kind("CSINode");
    pub(crate) const DAEMON_SET: Kind = Kind("DaemonSet");
    pub(crate) const DEPLOYMENT: Kind = Kind("Deployment");
    pub(crate) const ENDPOINTS: Kind = Kind("Endpoints");
    pub(crate) const ENDPOINT_SLICE: Kind = Kind("EndpointSlice");
    pub(crate) const EVENT: Kind = Kind("Event");
    pub(crate) const JOB: Kind = Kind("Job");
    pub(crate) const LIMIT_RANGE: Kind = Kind("LimitRange");
    pub(crate) const NAMESPACE: Kind = Kind("Namespace");
    pub(crate) const NODE: Kind = Kind("Node");
    pub(crate) const POD: Kind = Kind("Pod");
    pub(crate) const QUOTA: Kind = Kind("ResourceQuota");
    pub(crate) const REPLICA_SET: Kind = Kind("ReplicaSet");
    pub(crate) const RUNTIME_CLASS: Kind = Kind("RuntimeClass");
    pub(crate) const SANDBOX: Kind = Kind("Sandbox");
    pub(crate) const SANDBOX_CLAIM: Kind = Kind("SandboxClaim");
    pub(crate) const SANDBOX_TEMPLATE: Kind = Kind("SandboxTemplate");
    pub(crate) const SECRET: Kind = Kind("Secret");
    pub(crate) const SERVICE: Kind = Kind("Service");
    pub(crate) const SERVICE_ACCOUNT: Kind = Kind("ServiceAccount");
    pub(crate) const SNAPSHOT: Kind = Kind("VolumeSnapshot");
    pub(crate) const SNAPSHOT_CLASS: Kind = Kind("VolumeSnapshotClass");
    pub(crate) const SNAPSHOT_CONTENT: Kind = Kind("VolumeSnapshotContent");
    pub(crate) const STATEFUL_SET: Kind = Kind("StatefulSet");
    pub(crate) const VOLUME: Kind = Kind("PersistentVolume");
    pub(crate) const WARM_POOL: Kind = Kind("SandboxWarmPool");
}

impl Kind {
    pub(crate) fn all() -> impl Iterator<Item = Kind> {
        KINDS.keys().map(|name| Kind(name))
    }

    /// Looks up the `kind` of a manifest.
    pub(crate) fn new(name: &str) -> Option<Kind> {
        KINDS.get_key_value(name).map(|(name, _)| Kind(name))
    }

    /// Parses a name such as `deploy`, `Deployment` or `deployments.apps`.
    pub(crate) fn parse(text: &str) -> Result<Kind> {
        let lowercase = text.to_lowercase();
        let (name, group) = lowercase.split_once('.').unwrap_or((&lowercase, ""));
        let is_match = |kind: &Kind| {
            (kind.0.eq_ignore_ascii_case(name) || kind.info().names.iter().any(|it| it == name))
                && kind
                    .group()
                    .starts_with(group.trim_start_matches("v1").trim_start_matches('.'))
        };
        Kind::all().find(is_match).ok_or_else(|| {
            if real_names("types").any(|it| it.eq_ignore_ascii_case(name))
                || group == "events.k8s.io"
            {
                let known = ApiKind::from_name(name).map_or(text, |it| it.name);
                return Error::not_simulated(format!("resource type {known}"));
            }
            let names = Kind::all().flat_map(|it| &it.info().names).map(|it| &**it);
            let names = names
                .chain(Kind::all().map(Kind::name))
                .chain(real_names("types"));
            Error::client(format!(
                "the server doesn't have a resource type \"{name}\""
            ))
            .suggest(name, names)
        })
    }

    /// Rejects the `kind` of a manifest that [`Kind::new`] does not know. `error` adds the place. A
    /// group that the cluster lacks can have any kind.
    pub(crate) fn unknown(name: &str, version: &str, error: impl Fn(&str) -> Error) -> Error {
        let real = real_names("types").filter(|it| it.starts_with(char::is_uppercase));
        let is_served = Kind::all().any(|it| it.info().api_version == version);
        if !is_served || name.ends_with("List") || real.clone().any(|it| it == name) {
            return Error::not_simulated(format!("kind: {name}"));
        }
        let meant = Kind::parse(name).map_or(name, |it| it.0).to_lowercase();
        error(&format!(
            "no matches for kind \"{name}\" in version \"{version}\""
        ))
        .suggest(&meant, Kind::all().map(Kind::name).chain(real))
    }

    pub(crate) fn name(self) -> &'static str {
        self.0
    }

    pub(crate) fn info(self) -> &'static KindInfo {
        &KINDS[self.0]
    }

    pub(crate) fn schema(self) -> Type {
        Type(self.0)
    }

    fn group(self) -> &'static str {
        self.info()
            .api_version
            .split_once('/')
            .map_or("", |(group, _)| group)
    }

    /// Returns a name such as `deployment.apps`.
    pub(crate) fn singular(self) -> String {
        self.with_group(&self.0.to_lowercase())
    }

    /// Returns a name such as `deployments.apps`.
    pub(crate) fn plural(self) -> String {
        self.with_group(&self.info().names[0])
    }

    fn with_group(self, name: &str) -> String {
        format!("{name}.{}", self.group())
            .trim_end_matches('.')
            .into()
    }

    pub(crate) fn is_namespaced(self) -> bool {
        !self.info().is_cluster_scoped
    }

    /// Returns the kind in which a Deployment or a StatefulSet keeps its pod templates.
    pub(crate) fn history(self) -> Kind {
        if self == Kind::DEPLOYMENT {
            Kind::REPLICA_SET
        } else {
            Kind::CONTROLLER_REVISION
        }
    }

    /// Fails unless the request is simulated for this kind.
    pub(crate) fn require(self, verb: Verb) -> Result {
        if self
            .info()
            .verbs
            .as_ref()
            .is_none_or(|it| it.contains(&verb))
        {
            return Ok(());
        }
        Err(Error::not_simulated(format!("{verb} {}", self.0)))
    }

    /// Returns the key of an object. A cluster-scoped kind ignores `namespace`.
    pub(crate) fn key(self, namespace: &str, name: &str) -> Key {
        Key {
            kind: self,
            namespace: if self.is_namespaced() { namespace } else { "" }.into(),
            name: name.into(),
        }
    }
}

/// The identity of an object. It is displayed as `deployment.apps/web`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) kind: Kind,
    /// Empty for a cluster-scoped object.
    pub(crate) namespace: Rc<str>,
    pub(crate) name: Rc<str>,
}

impl Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind.singular(), self.name)
    }
}

impl Key {
    /// Returns a text that no other key has.
    pub(crate) fn path(&self) -> String {
        format!("{}/{}/{}", self.kind.0, self.namespace, self.name)
    }

    /// Returns the key of another object in the same namespace.
    pub(crate) fn sibling(&self, kind: Kind, name: &str) -> Key {
        kind.key(&self.namespace, name)
    }

    /// Creates an error of the API server about this object.
    pub(crate) fn error(&self, reason: &str, message: impl Display) -> Error {
        let Key { kind, name, .. } = self;
        Error::server(reason, format!("{} \"{name}\" {message}", kind.plural()))
    }

    pub(crate) fn forbidden(&self, reason: impl Display) -> Error {
        self.error("Forbidden", format!("is forbidden: {reason}"))
    }

    pub(crate) fn not_found(&self) -> Error {
        self.error("NotFound", "not found")
    }

    pub(crate) fn invalid(&self, reason: impl Display) -> Error {
        Error::Failed(format!(
            "The {} \"{}\" is invalid: {reason}",
            self.kind.0, self.name
        ))
    }

    /// Rejects a field, given as a JSON pointer or a dotted path.
    pub(crate) fn not_simulated(&self, field: &str) -> Error {
        Error::not_simulated_in(&dotted(field), self)
    }
}

/// Converts a JSON pointer to the form of kubectl's messages.
pub(super) fn dotted(pointer: &str) -> String {
    pointer
        .trim_start_matches('/')
        .replace('/', ".")
        .replace("~1", "/")
}
