//! The two services of a CSI driver, each drawn below the component that calls it.

use crate::description::Description;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{Label, label};
use tsunagu_lessons::volumes::{Cluster, Scene, Service};
use tsunagu_model::names::NodeId;
use yew::prelude::*;

/// Renders the components of which a cluster has only one, and the storage beside them.
pub(super) fn central(cluster: &Cluster, lang: Lang) -> Html {
    let caller = match cluster.scene {
        Scene::Provision => Label::Provisioner,
        _ => Label::AttachDetachController,
    };
    let name = label(Label::Central, cluster, lang);
    html! {
        <>
            <div class="central" role="group" aria-label={name}>
                <small aria-hidden="true">{ name }</small>
                { with_caller(cluster, Service::Controller, Some(caller), lang) }
            </div>
            <small class="storage">{ label(Label::Storage, cluster, lang) }</small>
        </>
    }
}

/// Renders the Node service of a node. Its kubelet is drawn only where a pod needs it.
pub(super) fn on_node(cluster: &Cluster, node: NodeId, lang: Lang) -> Html {
    let caller = (cluster.scene != Scene::Provision).then_some(Label::Kubelet);
    html! { <div class="local">{ with_caller(cluster, Service::Node(node), caller, lang) }</div> }
}

/// Renders a service, its caller, and the last call that the reader's last action made to it.
fn with_caller(cluster: &Cluster, service: Service, caller: Option<Label>, lang: Lang) -> Html {
    let call = cluster.last_call_to(service);
    let name = match service {
        Service::Controller => Label::ControllerService,
        Service::Node(_) => Label::NodeService,
    };
    html! {
        <>
            if let Some(caller) = caller {
                <p class="caller">{ label(caller, cluster, lang) }</p>
                <p class="arrow">
                    if let Some(call) = call {
                        <span class="call" lang="en" aria-hidden="true">{ call }</span>
                    } else if cluster.uncalled_service() == Some(service) {
                        <span class="no-call">{ label(Label::NoCall, cluster, lang) }</span>
                    }
                </p>
            }
            <p class={classes!("service", call.map(|_| "called"))}>
                { label(name, cluster, lang) }
                { call.map(|call| Description::Called.render(call, lang)) }
            </p>
        </>
    }
}
