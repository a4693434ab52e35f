//! Requests to the API server. Objects are plain JSON, so that the code reads like a manifest.

use k8s_openapi::api::{
    apps::v1 as apps, autoscaling::v2::HorizontalPodAutoscaler, batch::v1 as batch,
    coordination::v1::Lease, core::v1 as core, policy::v1::PodDisruptionBudget,
    scheduling::v1::PriorityClass, storage::v1 as storage,
};
use k8s_openapi::jiff::Timestamp;
use kube::api::{
    ApiResource, DeleteParams, DynamicObject, ListParams, Patch, PatchParams, PostParams,
};
use kube::{Client, ResourceExt};
use serde_json::{Value, json};

/// The kinds of object that the lab reads or writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Namespace,
    Node,
    CsiNode,
    CsiDriver,
    Lease,
    Pod,
    Claim,
    Volume,
    Attachment,
    StorageClass,
    Deployment,
    StatefulSet,
    ReplicaSet,
    DaemonSet,
    ControllerRevision,
    Job,
    CronJob,
    Autoscaler,
    DisruptionBudget,
    Quota,
    LimitRange,
    PriorityClass,
    Event,
}

impl Kind {
    pub(crate) fn resource(self) -> ApiResource {
        let erase = match self {
            Kind::Namespace => ApiResource::erase::<core::Namespace>,
            Kind::Node => ApiResource::erase::<core::Node>,
            Kind::CsiNode => ApiResource::erase::<storage::CSINode>,
            Kind::CsiDriver => ApiResource::erase::<storage::CSIDriver>,
            Kind::Lease => ApiResource::erase::<Lease>,
            Kind::Pod => ApiResource::erase::<core::Pod>,
            Kind::Claim => ApiResource::erase::<core::PersistentVolumeClaim>,
            Kind::Volume => ApiResource::erase::<core::PersistentVolume>,
            Kind::Attachment => ApiResource::erase::<storage::VolumeAttachment>,
            Kind::StorageClass => ApiResource::erase::<storage::StorageClass>,
            Kind::Deployment => ApiResource::erase::<apps::Deployment>,
            Kind::StatefulSet => ApiResource::erase::<apps::StatefulSet>,
            Kind::ReplicaSet => ApiResource::erase::<apps::ReplicaSet>,
            Kind::DaemonSet => ApiResource::erase::<apps::DaemonSet>,
            Kind::ControllerRevision => ApiResource::erase::<apps::ControllerRevision>,
            Kind::Job => ApiResource::erase::<batch::Job>,
            Kind::CronJob => ApiResource::erase::<batch::CronJob>,
            Kind::Autoscaler => ApiResource::erase::<HorizontalPodAutoscaler>,
            Kind::DisruptionBudget => ApiResource::erase::<PodDisruptionBudget>,
            Kind::Quota => ApiResource::erase::<core::ResourceQuota>,
            Kind::LimitRange => ApiResource::erase::<core::LimitRange>,
            Kind::PriorityClass => ApiResource::erase::<PriorityClass>,
            Kind::Event => ApiResource::erase::<core::Event>,
        };
        erase(&())
    }

    /// Returns the key of a cluster-scoped object.
    pub(crate) fn named(self, name: &str) -> Key {
        self.namespaced("", name)
    }

    pub(crate) fn namespaced(self, namespace: &str, name: &str) -> Key {
        Key {
            kind: self,
            namespace: namespace.to_owned(),
            name: name.to_owned(),
        }
    }

    pub(crate) fn key_of(self, object: &DynamicObject) -> Key {
        Key {
            kind: self,
            namespace: object.namespace().unwrap_or_default(),
            name: object.name_any(),
        }
    }
}

/// Identifies an object by kind, namespace and name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) kind: Kind,
    pub(crate) namespace: String,
    pub(crate) name: String,
}

/// A client for objects of any [`Kind`].
#[derive(Clone)]
pub(crate) struct Api(pub(crate) Client);

impl Api {
    fn api_for(&self, key: &Key) -> kube::Api<DynamicObject> {
        match key.namespace.as_str() {
            "" => kube::Api::all_with(self.0.clone(), &key.kind.resource()),
            namespace => {
                kube::Api::namespaced_with(self.0.clone(), namespace, &key.kind.resource())
            }
        }
    }

    /// Creates an object. The API version, kind and name are added to `body`.
    pub(crate) async fn create(&self, key: &Key, mut body: Value) -> kube::Result<()> {
        let ApiResource {
            api_version, kind, ..
        } = key.kind.resource();
        body["apiVersion"] = api_version.into();
        body["kind"] = kind.into();
        body["metadata"]["name"] = key.name.as_str().into();
        let object = serde_json::from_value(body).map_err(kube::Error::SerdeError)?;
        self.api_for(key)
            .create(&PostParams::default(), &object)
            .await
            .map(drop)
    }

    /// Creates the object unless it already exists.
    pub(crate) async fn ensure(&self, key: &Key, body: Value) -> kube::Result<()> {
        ignore_status(409, self.create(key, body).await)
    }

    /// Patches the object, or creates it if it does not exist.
    pub(crate) async fn upsert(&self, key: &Key, body: Value) -> kube::Result<()> {
        match self.patch(key, body.clone()).await {
            Err(kube::Error::Api(status)) if status.code == 404 => self.create(key, body).await,
            other => other,
        }
    }

    /// Applies a strategic merge patch, as `kubectl patch` does.
    pub(crate) async fn patch(&self, key: &Key, patch: Value) -> kube::Result<()> {
        self.api_for(key)
            .patch(&key.name, &PatchParams::default(), &Patch::Strategic(patch))
            .await
            .map(drop)
    }

    pub(crate) async fn patch_status(&self, key: &Key, patch: Value) -> kube::Result<()> {
        self.api_for(key)
            .patch_status(&key.name, &PatchParams::default(), &Patch::Strategic(patch))
            .await
            .map(drop)
    }

    pub(crate) async fn delete(&self, key: &Key, params: &DeleteParams) -> kube::Result<()> {
        self.api_for(key).delete(&key.name, params).await.map(drop)
    }

    /// Deletes every object of a kind in `namespace` (empty if cluster-scoped), without a grace
    /// period.
    pub(crate) async fn delete_all(&self, kind: Kind, namespace: &str) -> kube::Result<()> {
        let params = DeleteParams::background().grace_period(0);
        self.api_for(&kind.namespaced(namespace, ""))
            .delete_collection(&params, &ListParams::default())
            .await
            .map(drop)
    }

    /// Lists a kind in `namespace` (empty for all), as the items of `kubectl get -o json`.
    pub(crate) async fn list(&self, kind: Kind, namespace: &str) -> kube::Result<Vec<Value>> {
        let objects = self
            .api_for(&kind.namespaced(namespace, ""))
            .list(&ListParams::default())
            .await?;
        let to_item = |mut object: DynamicObject| {
            let ApiResource {
                api_version, kind, ..
            } = kind.resource();
            object.types = Some(kube::api::TypeMeta { api_version, kind });
            object.metadata.managed_fields = None;
            json!(object)
        };
        Ok(objects.into_iter().map(to_item).collect())
    }

    pub(crate) async fn add_finalizer(&self, key: &Key, finalizer: &str) -> kube::Result<()> {
        self.patch(key, json!({"metadata": {"finalizers": [finalizer]}}))
            .await
    }

    pub(crate) async fn remove_finalizer(&self, key: &Key, finalizer: &str) -> kube::Result<()> {
        let patch = json!({"metadata": {"$deleteFromPrimitiveList/finalizers": [finalizer]}});
        ignore_status(404, self.patch(key, patch).await)
    }
}

/// Treats an API error with the HTTP status `code` as success.
pub(crate) fn ignore_status(code: u16, result: kube::Result<()>) -> kube::Result<()> {
    match result {
        Err(kube::Error::Api(status)) if status.code == code => Ok(()),
        other => other,
    }
}

/// Returns the current time in a format that parses as both `Time` and `MicroTime`.
pub(crate) fn now() -> String {
    format!("{:.6}", Timestamp::now())
}

/// JSON accessors that, as in Go, return the zero value for a missing field.
pub(crate) trait JsonExt {
    fn text(&self) -> &str;
    fn items(&self) -> std::slice::Iter<'_, Value>;
}

impl JsonExt for Value {
    fn text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }

    fn items(&self) -> std::slice::Iter<'_, Value> {
        self.as_array()
            .map(|items| items.iter())
            .unwrap_or_default()
    }
}
