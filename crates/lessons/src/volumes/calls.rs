//! The calls to a CSI driver that perform the steps of a figure.
//!
//! Source: the CSI specification, "Volume Lifecycle".

use super::Cluster;
use alloc::vec::Vec;
use tsunagu_model::Step;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, Event, Rejection};

/// One of the two halves of a CSI driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    /// The Controller service, which instructs the storage system for the whole cluster.
    Controller,
    /// The Node service on this node.
    Node(NodeId),
}

/// A call to a CSI driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The service that receives the call.
    pub service: Service,
    /// The name of the call in the specification.
    pub name: &'static str,
}

impl Cluster {
    /// Returns the calls that the reader's last action made, in order. A rejected step makes none.
    #[must_use]
    pub fn calls(&self) -> Vec<Call> {
        let mut events = self.last_steps().iter().flat_map(Step::events).peekable();
        let mut calls = Vec::new();
        let mut call = |service, name| calls.push(Call { service, name });
        while let Some(event) = events.next() {
            match *event {
                Event::Provisioned { .. } => call(Service::Controller, "CreateVolume"),
                Event::VolumeDeleted { .. } => call(Service::Controller, "DeleteVolume"),
                // An NFS driver has no attach step.
                Event::Attached { .. } | Event::Detached { .. } | Event::ForceDetached { .. }
                    if self.settings.mode == AccessMode::ReadWriteMany => {}
                Event::Attached { .. } => call(Service::Controller, "ControllerPublishVolume"),
                Event::Detached { .. } | Event::ForceDetached { .. } => {
                    call(Service::Controller, "ControllerUnpublishVolume");
                }
                // A volume is staged once per node, and published once per pod.
                Event::Mounted {
                    node, other_pods, ..
                } => {
                    if other_pods == 0 {
                        call(Service::Node(node), "NodeStageVolume");
                    }
                    call(Service::Node(node), "NodePublishVolume");
                }
                // An action unmounts all pods of a node at once.
                Event::Unmounted { node, .. } => {
                    call(Service::Node(node), "NodeUnpublishVolume");
                    if !matches!(events.peek(), Some(Event::Unmounted { node: next, .. }) if *next == node)
                    {
                        call(Service::Node(node), "NodeUnstageVolume");
                    }
                }
                _ => {}
            }
        }
        calls
    }

    /// Returns the name of the last of the [calls](Self::calls) that went to a service.
    #[must_use]
    pub fn last_call_to(&self, service: Service) -> Option<&'static str> {
        let call = self.calls().into_iter().rfind(|it| it.service == service);
        call.map(|it| it.name)
    }

    /// Returns the service that was not called, because the component that calls it rejected the
    /// reader's last attach or mount.
    #[must_use]
    pub fn uncalled_service(&self) -> Option<Service> {
        match *self.rejection()? {
            Rejection::AttachedElsewhere { .. } => Some(Service::Controller),
            Rejection::NotAttachedToNode { node, .. } => Some(Service::Node(node)),
            _ => None,
        }
    }
}
