//! `kubectl expose`.
//!
//! Source: kubectl v1.34 `pkg/cmd/expose`.
//!
//! Not modeled: exposing anything but a pod or a Deployment, and more than one port.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::Expose;
use crate::objects::{WorkloadExt, meta};
use crate::store::{Kind, Object};
use serde_json::{Value, json};

impl Kubectl<'_, '_> {
    pub(super) fn expose(&mut self, args: &Expose) -> Result {
        self.for_each(&args.targets, |kubectl, object| {
            let name = args.name.as_deref().unwrap_or(&object.key.name);
            let mut manifest = service_for(object, args)?;
            let key = kubectl.identify(&mut manifest, Kind::SERVICE, name)?;
            kubectl.create_and_report(&key, manifest, &args.sending, "exposed")
        })
    }
}

/// Returns a Service that selects the pods of an object. Without `--port`, it takes the first port
/// of the first container.
fn service_for(object: &Object, args: &Expose) -> Result<Value> {
    let selector = match object.key.kind {
        Kind::POD => object.at(meta::LABELS),
        Kind::DEPLOYMENT => &object.selector()["matchLabels"],
        kind => {
            return Err(Error::client(format!(
                "cannot expose a {}",
                kind.singular()
            )));
        }
    };
    let declared = object.pod_spec().at("/containers/0/ports/0/containerPort");
    let Some(port) = args.port.map(u64::from).or(declared.as_u64()) else {
        return Err(Error::client(
            "couldn't find port via --port flag or introspection",
        ));
    };
    if selector.is_null() {
        return Err(Error::client(
            "couldn't retrieve selectors: the pod has no labels and cannot be exposed",
        ));
    }

    let ports = json!([{
        "port": port,
        "protocol": "TCP",
        "targetPort": args.target_port.map_or(port, u64::from),
    }]);
    Ok(json!({
        "metadata": {"labels": object.at(meta::LABELS)},
        "spec": {"ports": ports, "selector": selector, "type": args.kind},
    }))
}
