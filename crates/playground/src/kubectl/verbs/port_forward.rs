//! `kubectl port-forward`. It returns at once, as if it went on in another terminal.
//!
//! Source: kubectl v1.34 `pkg/cmd/portforward`.
//!
//! Not modeled: several ports, named ports, a random local port, and forwarding from a node.

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::objects::{ResourceExt, ServiceExt};
use crate::runtime::{Place, target_port};
use crate::store::{Kind, Object};
use tsunagu_i18n::localized;

impl Kubectl<'_, '_> {
    pub(super) fn port_forward(&mut self, operand: &str, ports: &str) -> Result {
        let (local, remote) = match parse_ports(ports) {
            Some(pair) if self.place == Place::Workstation => pair,
            _ => {
                return Err(Error::not_simulated(format!(
                    "kubectl port-forward {ports}"
                )));
            }
        };
        let pod = self.find_pod(operand)?;
        let remote = self.pod_port(operand, &pod, remote.into())?;
        let id = match pod.phase() {
            "Running" => self.reach_pod(&pod)?,
            phase => {
                return Err(Error::client(format!(
                    "unable to forward port because pod is not running. Current status={phase}"
                )));
            }
        };

        self.cluster.activity.touch();
        let forwarded = &mut self.cluster.runtime.forwarded_ports;
        forwarded.insert(local.into(), (id, remote));
        self.print(format!("Forwarding from 127.0.0.1:{local} -> {remote}"));
        self.note(&localized!(
            "転送は別のターミナルで続いているものとする。curl やデータベースのクライアントで localhost:{local} に接続できる。",
            "Forwarding continues as if in another terminal. Connect to localhost:{local} with curl or a database client."
        ));
        Ok(())
    }

    /// Returns the port of the pod that `port` stands for. If the operand is a Service, `port` must
    /// be one of its own, and leads to its target.
    fn pod_port(&self, operand: &str, pod: &Object, port: u64) -> Result<u64> {
        let name = match operand.split_once('/') {
            Some((kind, name)) if Kind::parse(kind)? == Kind::SERVICE => name,
            _ => return Ok(port),
        };
        let service = self.cluster.get(&pod.key.sibling(Kind::SERVICE, name))?;
        match service
            .service_ports()
            .iter()
            .find(|entry| entry["port"] == port)
        {
            Some(entry) => Ok(target_port(entry, pod)),
            None => Err(Error::client(format!(
                "Service {name} does not have a service port {port}"
            ))),
        }
    }
}

/// Parses `PORT` or `LOCAL:REMOTE` into the local and the remote port. The first must not be 0.
fn parse_ports(ports: &str) -> Option<(u16, u16)> {
    let (local, remote) = ports.split_once(':').unwrap_or((ports, ports));
    match (local.parse(), remote.parse()) {
        (Ok(local @ 1..), Ok(remote)) => Some((local, remote)),
        _ => None,
    }
}
