//! The kinds of objects, which `kinds.yaml` describes. They stand for the API server's discovery.
//!
//! Not modeled: kinds that a user defines, and more than one version of a kind.

mod key;

pub(crate) use key::Key;
pub(super) use key::dotted;

use super::schema::Type;
use crate::error::{Error, Result};
use crate::typos::real_names;
use crate::yaml::built_in;
use serde::Deserialize;
use std::collections::BTreeMap;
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
    /// The API server rejects the change with `field is immutable`.
    Immutable,
    /// The API server rejects the change with this `PATH: REASON`, in which `{}` is the new value.
    Forbidden(String),
    /// The change is [`Update::Forbidden`] if the field had a value, and allowed otherwise.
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
    /// Returns every kind, sorted by name, whether or not a cluster serves it.
    pub(crate) fn all() -> impl Iterator<Item = Kind> {
        KINDS.keys().map(|name| Kind(name))
    }

    /// Returns the kind with exactly this name, as the `kind` field of a manifest spells it.
    pub(crate) fn new(name: &str) -> Option<Kind> {
        KINDS.get_key_value(name).map(|(name, _)| Kind(name))
    }

    /// Parses a name such as `deploy`, `Deployment` or `deployments.apps`. A kind that only a real
    /// cluster has is refused as not simulated. Any other name fails with kubectl's error and a
    /// suggestion.
    pub(crate) fn parse(text: &str) -> Result<Kind> {
        let lowercase = text.to_lowercase();
        let (name, group) = lowercase.split_once('.').unwrap_or((&lowercase, ""));
        if let Some(kind) = Kind::all().find(|kind| kind.is_called(name, group)) {
            return Ok(kind);
        }

        let is_real = real_names("types").any(|real| real.eq_ignore_ascii_case(name));
        if is_real || group == "events.k8s.io" {
            let subject = ApiKind::from_name(name).map_or(text, |kind| kind.name);
            return Err(Error::not_simulated(format!("resource type {subject}")));
        }

        let candidates = Kind::all()
            .flat_map(|kind| &kind.info().names)
            .map(String::as_str)
            .chain(Kind::all().map(Kind::name))
            .chain(real_names("types"));
        let message = format!("the server doesn't have a resource type \"{name}\"");
        Err(Error::client(message).suggest(name, candidates))
    }

    /// Returns whether a lowercase name stands for this kind. `group` may be empty or cut short,
    /// and may start with the version, as in `v1.apps`.
    fn is_called(self, name: &str, group: &str) -> bool {
        let has_name =
            self.0.eq_ignore_ascii_case(name) || self.info().names.iter().any(|own| own == name);
        let group = group.trim_start_matches("v1").trim_start_matches('.');
        has_name && self.group().starts_with(group)
    }

    /// Returns the error for a manifest whose `kind` is unknown to [`Kind::new`]. `locate` turns a
    /// reason into an error that includes the position in the file.
    pub(crate) fn unknown(name: &str, version: &str, locate: impl Fn(&str) -> Error) -> Error {
        let real_kinds = real_names("types").filter(|real| real.starts_with(char::is_uppercase));
        // A group that the cluster lacks can have any kind.
        let is_served = Kind::all().any(|kind| kind.info().api_version == version);
        if !is_served || name.ends_with("List") || real_kinds.clone().any(|real| real == name) {
            return Error::not_simulated(format!("kind: {name}"));
        }

        let meant = Kind::parse(name).map_or(name, |kind| kind.0).to_lowercase();
        let candidates = Kind::all().map(Kind::name).chain(real_kinds);
        let reason = format!("no matches for kind \"{name}\" in version \"{version}\"");
        locate(&reason).suggest(&meant, candidates)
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

    /// Returns an API group such as `apps`, or `""` for the core group.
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
        match &self.info().verbs {
            Some(verbs) if !verbs.contains(&verb) => {
                Err(Error::not_simulated(format!("{verb} {}", self.0)))
            }
            _ => Ok(()),
        }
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
