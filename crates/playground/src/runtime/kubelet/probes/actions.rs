//! Runs a probe once: its `exec`, `httpGet` or `tcpSocket`.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/prober/prober.go` and `pkg/probe`.
//!
//! Not modeled: `grpc`, HTTPS, and another `host` than the pod. These functions return an [`Abort`]
//! for them.

use super::{Finding, PodSync, Probe, RunningCommand, duration};
use crate::json::{JsonExt, plain};
use crate::objects::ContainerExt;
use crate::runtime::Host;
use crate::runtime::container::environment::expand;
use crate::runtime::http::status_code;
use crate::runtime::kubelet::hooks::exec_command;
use crate::runtime::network::Listener;
use serde_json::Value;
use tsunagu_shell::{Abort, Environment, ProcessGroup};

/// What a run counts as in the work of a session, apart from its command.
const STEPS_PER_RUN: u64 = 100;
/// How much of a command's output an event has, in characters.
const OUTPUT_LENGTH: usize = 1_000;

impl PodSync<'_> {
    /// Starts a probe if it is due, and returns its result if it has one yet.
    pub(super) fn attempt(
        &mut self,
        index: usize,
        spec: &Value,
        probe: &mut Probe,
    ) -> Result<Option<Finding>, Abort> {
        let settings = probe.kind.settings(spec);
        let now = self.world.now();
        if probe.command.is_none() && probe.next_run.has_ended(now) {
            probe.next_run.clear();
            self.runtime.steps += STEPS_PER_RUN;
            if let Some(abort) = self.runtime.idle_reason(self.container(index)) {
                return Err(abort.clone());
            }
            if settings["exec"].is_null() {
                return self.dial(index, spec, settings).map(Some);
            }
            probe.command = Some(self.start_command(index, spec, settings));
        }
        match probe.command {
            Some(command) => self.command_result(command, settings),
            None => Ok(None),
        }
    }

    /// Runs the command of a probe until it blocks.
    fn start_command(&mut self, index: usize, spec: &Value, settings: &Value) -> RunningCommand {
        // Only the literal values of `env` are known to the prober.
        let mut literals = Environment::default();
        for variable in spec.items("/env") {
            literals.export(variable.text("/name"), variable.text("/value"));
        }
        let words: Vec<String> = exec_command(settings)
            .map(|word| expand(word, &literals))
            .collect();

        let (place, now) = (self.place(index), self.world.now());
        let group = ProcessGroup::new(&words, self.runtime.environment(place));
        let process = self.runtime.start_probe(place, group, now);
        self.runtime.run(self.store, self.world, process);
        RunningCommand {
            process,
            timeout_at: now + duration(settings, "/timeoutSeconds"),
        }
    }

    /// Returns `None` while the command may still finish in time.
    fn command_result(
        &mut self,
        command: RunningCommand,
        settings: &Value,
    ) -> Result<Option<Finding>, Abort> {
        let Some(process) = self.runtime.process_mut(command.process) else {
            return Ok(None);
        };
        if let Some(abort) = process.group.abort() {
            return Err(abort.clone());
        }
        let failure = match process.group.exit_code() {
            _ if self.world.now() >= command.timeout_at => {
                let timeout = &settings["timeoutSeconds"];
                Some(format!("command timed out after {timeout}s"))
            }
            None => return Ok(None),
            Some(0) => None,
            Some(_) => Some(format!("{:.OUTPUT_LENGTH$}", process.group.take_text())),
        };
        Ok(Some(Finding {
            failure,
            is_volatile: process.is_volatile,
        }))
    }

    /// Runs an `httpGet` or a `tcpSocket`.
    fn dial(&mut self, index: usize, spec: &Value, settings: &Value) -> Result<Finding, Abort> {
        let action = settings
            .get("httpGet")
            .or(settings.get("tcpSocket"))
            .ok_or(Abort::Unsupported("grpc".into()))?;
        let port = port_number(spec, &action["port"])?;
        let other_scheme = action.get("scheme").filter(|scheme| *scheme != "HTTP");
        if let Some(unsupported) = action.get("host").or(other_scheme) {
            return Err(Abort::Unsupported(plain(unsupported)));
        }

        let place = self.place(index);
        let mut host = Host::new(self.runtime, self.store, self.world, place);
        let failure = if settings["httpGet"].is_object() {
            http_failure(&mut host, port, action.text("/path"))?
        } else {
            tcp_failure(&mut host, port)?
        };
        Ok(Finding {
            failure,
            is_volatile: host.is_volatile,
        })
    }
}

/// Resolves a number, or the name of one of the container's `ports`.
fn port_number(spec: &Value, port: &Value) -> Result<u64, Abort> {
    spec.named_port(port)
        .or(port.as_u64())
        .ok_or_else(|| Abort::Unsupported(format!("port: {}", plain(port))))
}

/// Returns why a request to the pod fails, if it does.
fn http_failure(host: &mut Host<'_>, port: u64, path: &str) -> Result<Option<String>, Abort> {
    let address = host.address();
    let path = format!("/{}", path.trim_start_matches('/'));
    let without_query = path.split('?').next().unwrap_or_default();
    Ok(match host.request(&address, port, "GET", without_query)? {
        Err(_) => Some(format!(
            "Get \"http://{address}:{port}{path}\": {}",
            connection_refused(&address, port)
        )),
        Ok((status, _)) if status.starts_with(['4', '5']) => {
            let code = status_code(status);
            Some(format!("HTTP probe failed with statuscode: {code}"))
        }
        Ok(_) => None,
    })
}

/// Returns why a connection to the pod fails, if it does.
fn tcp_failure(host: &mut Host<'_>, port: u64) -> Result<Option<String>, Abort> {
    let address = host.address();
    Ok(match host.listener(&address, port)? {
        Listener::None(_) => Some(connection_refused(&address, port)),
        Listener::Nginx(_) | Listener::Database(_) => None,
    })
}

fn connection_refused(address: &str, port: u64) -> String {
    format!("dial tcp {address}:{port}: connect: connection refused")
}
