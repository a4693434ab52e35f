//! Finds the pod and the container that `exec`, `logs`, `cp` and `port-forward` refer to.
//!
//! Source: kubectl v1.34 `pkg/cmd/util/podcmd` and `pkg/polymorphichelpers`.
//!
//! Not modeled: waiting for the first pod of a workload. Without one, the timeout comes at once.

use super::Kubectl;
use super::waiting::TIMED_OUT;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::selector::{has_labels, selects};
use crate::objects::{PodExt, PodSpecExt, ResourceExt, ServiceExt, WorkloadExt};
use crate::runtime::{Place, node_address};
use crate::store::{Kind, Object};
use serde_json::Value;
use tsunagu_model::cluster::PodId;

/// Which container of a pod a command means.
#[derive(Clone, Copy)]
pub(super) enum ContainerChoice<'a> {
    Named(&'a str),
    /// The container in the pod's `default-container` annotation, or else the first container. In
    /// the second case, a message is printed if the pod has other containers.
    Default,
    /// Like [`ContainerChoice::Default`], but no message is printed.
    QuietDefault,
}

impl<'a> ContainerChoice<'a> {
    /// Reads the argument of `--container`.
    pub(super) fn from_flag(name: Option<&'a str>) -> ContainerChoice<'a> {
        name.map_or(ContainerChoice::Default, ContainerChoice::Named)
    }
}

impl Kubectl<'_, '_> {
    /// Finds `POD`, or a pod of `TYPE/NAME`, preferring one that is Ready.
    pub(super) fn find_pod(&self, operand: &str) -> Result<Object> {
        let (kind, name) = operand.split_once('/').unwrap_or(("pod", operand));
        let key = Kind::parse(kind)?.key(self.namespace(), name);
        let object = self.cluster.get(&key)?;
        self.cluster
            .store
            .list_in(Kind::POD, &key.namespace)
            .filter(|pod| belongs_to(pod, &object))
            .min_by_key(|pod| !pod.is("Ready"))
            .cloned()
            .ok_or_else(|| Error::client(TIMED_OUT))
    }

    /// Returns the place of a container in which a process can be started. Rejects one that is not
    /// running.
    pub(super) fn enter(&mut self, operand: &str, choice: ContainerChoice) -> Result<Place> {
        let pod = self.find_pod(operand)?;
        if pod.is_finished() {
            return Err(Error::client(format!(
                "cannot exec into a container in a completed pod; current phase is {}",
                pod.phase()
            )));
        }
        let name = self.choose_container(&pod, choice);
        let place = self.reach_container(&pod, name)?;

        let runtime = &self.cluster.runtime;
        let container = runtime.container(place);
        let command = container.and_then(|container| runtime.process(container.process()?));
        if command.is_none() {
            return Err(Error::client(format!(
                "Internal error occurred: unable to upgrade connection: container not found \
                 (\"{name}\")"
            )));
        }
        self.cluster.activity.touch();
        Ok(place)
    }

    /// Returns the name of the container that `choice` refers to. Does not check that the pod has a
    /// container with that name.
    pub(super) fn choose_container<'p>(
        &mut self,
        pod: &'p Object,
        choice: ContainerChoice<'p>,
    ) -> &'p str {
        if let ContainerChoice::Named(name) = choice {
            return name;
        }
        if let Some(name) = pod.annotation("kubectl.kubernetes.io/default-container") {
            return name;
        }

        let spec = pod.spec();
        let first = spec.containers().first().map_or("", container_name);
        if matches!(choice, ContainerChoice::Default) && spec.all_containers().count() > 1 {
            let main = spec.containers().iter().map(container_name);
            let init = spec.init_containers().iter().map(container_name);
            let names: Vec<String> = main
                .map(Into::into)
                .chain(init.map(|name| format!("{name} (init)")))
                .collect();
            self.warn(format!(
                "Defaulted container \"{first}\" out of: {}",
                names.join(", ")
            ));
        }
        first
    }

    /// Returns the place of a container. Rejects a name that the pod does not have, and a pod that
    /// cannot be [reached](Self::reach_pod).
    pub(super) fn reach_container(&self, pod: &Object, name: &str) -> Result<Place> {
        let pod_name = &pod.key.name;
        let mut names = pod.spec().all_containers().map(container_name);
        let Some(index) = names.position(|own| own == name) else {
            let message = format!("container {name} is not valid for pod {pod_name}");
            return Err(Error::server("BadRequest", message));
        };

        Ok(Place::Container(self.reach_pod(pod)?, index))
    }

    /// Rejects a pod without a node, and one whose kubelet the API server cannot reach.
    pub(super) fn reach_pod(&self, pod: &Object) -> Result<PodId> {
        let unassigned = || {
            let message = format!("pod {} does not have a host assigned", pod.key.name);
            Error::server("BadRequest", message)
        };
        let world = self.cluster.world();
        let id = self.cluster.pod_id(pod).ok_or_else(unassigned)?;
        let node_id = world
            .pod(id)
            .and_then(|pod| pod.node_id())
            .ok_or_else(unassigned)?;

        let node = world.node(node_id);
        if !node.is_some_and(|node| node.is_reachable() && node.removed_at.is_none()) {
            let address = node_address(node_id);
            return Err(Error::Failed(format!(
                "Error from server: error dialing backend: dial tcp {address}:10250: i/o timeout"
            )));
        }
        Ok(id)
    }
}

pub(super) fn container_name(container: &Value) -> &str {
    container.text("/name")
}

/// Returns whether an object in the same namespace is this pod, or has it among its pods.
fn belongs_to(pod: &Object, object: &Object) -> bool {
    match object.key.kind {
        Kind::POD => pod.key == object.key,
        Kind::JOB => pod.is_owned_by(object),
        Kind::SERVICE => has_labels(pod, object.pod_selector()),
        _ => object.selector().is_object() && selects(object.selector(), pod),
    }
}
