//! The containers in the spec of a pod.
//!
//! Source: Kubernetes v1.34 `api/core/v1/types.go`.

use crate::json::JsonExt;
use serde_json::Value;

pub(crate) const IMAGE: &str = "/image";
pub(crate) const PORTS: &str = "/ports";

/// Reads a container or an init container.
pub(crate) trait ContainerExt: JsonExt {
    fn image(&self) -> &str {
        self.text(IMAGE)
    }

    fn container_ports(&self) -> &[Value] {
        self.items(PORTS)
    }

    /// Returns the number of the port with a name, which a probe or a Service may use instead.
    fn named_port(&self, name: &Value) -> Option<u64> {
        let mut ports = self.container_ports().iter();
        let port = ports.find(|port| port["name"] == *name)?;
        Some(port.count("/containerPort"))
    }

    fn volume_mounts(&self) -> &[Value] {
        self.items("/volumeMounts")
    }

    fn volume_devices(&self) -> &[Value] {
        self.items("/volumeDevices")
    }

    /// Returns its mounts, and then its devices.
    fn volume_uses(&self) -> impl Iterator<Item = &Value> {
        self.volume_mounts().iter().chain(self.volume_devices())
    }

    /// Returns whether an init container keeps running beside the others.
    fn is_sidecar(&self) -> bool {
        self.at("/restartPolicy") == "Always"
    }

    fn is_privileged(&self) -> bool {
        self.at("/securityContext/privileged") == true
    }
}

impl ContainerExt for Value {}

/// Returns the path in the container of one of its [`volume_uses`](ContainerExt::volume_uses).
pub(crate) fn mount_path(volume_use: &Value) -> &str {
    let path = volume_use.get("devicePath");
    path.unwrap_or(&volume_use["mountPath"]).text("")
}

/// Splits an image such as `docker.io/library/postgres:16` into its last path component
/// (`postgres`), and its tag or digest, which may be empty.
pub(crate) fn parse_image(image: &str) -> (&str, &str) {
    let name = image.rsplit('/').next().unwrap_or_default();
    name.split_once([':', '@']).unwrap_or((name, ""))
}
