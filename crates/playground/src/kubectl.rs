//! kubectl, as a program of the shell and a client of [`Cluster`].

mod apply;
pub(crate) mod args;
mod config;
mod connection;
mod containers;
mod cp;
mod create;
mod delete;
mod describe;
mod diff;
mod downloads;
mod drain;
mod edit;
mod events;
mod exec;
mod explain;
mod expose;
mod files;
mod functions;
mod get;
mod info;
mod kustomize;
mod label;
mod logs;
mod parse;
mod patch;
mod port_forward;
mod print;
mod rollout;
mod run;
mod selection;
mod send;
mod server;
mod set;
mod subresources;
mod table;
mod taint;
mod wait;
mod waiting;
mod why;

pub(crate) use connection::Connection;
pub(crate) use functions::Formatter;
pub(crate) use parse::parse_arguments;

use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::runtime::{Place, ProcessId};
use crate::why::Question;
use args::{KubectlCommand, Set};
use std::fmt::Display;
use tsunagu_i18n::Text;
use tsunagu_shell::{Call, STDERR};

/// What kubectl and the terminal share from one call to the next.
#[derive(Clone, Default)]
pub(crate) struct Client {
    /// The namespace of the context.
    pub(crate) namespace: Option<String>,
    /// The remote process to which the terminal is connected, then the one to which that is, and so
    /// on.
    pub(crate) connections: Vec<ProcessId>,
    pub(crate) question: Option<Question>,
}

/// One call of kubectl.
pub(crate) struct Kubectl<'a, 'c> {
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) client: &'a mut Client,
    pub(crate) call: &'a mut Call<'c>,
    /// The workstation, or the node on which the reader has logged in.
    pub(crate) place: Place,
    /// The number of [`Client::connections`] that lead there.
    pub(crate) depth: usize,
    /// The argument of `-n`.
    pub(crate) namespace: Option<String>,
}

impl Kubectl<'_, '_> {
    pub(crate) fn run(&mut self) -> Result {
        if let Some(connection) = self.call.recall() {
            return self.communicate(connection);
        }
        let Some(args::KubectlLine {
            namespace, verb, ..
        }) = parse_arguments(self.call)?
        else {
            return Ok(());
        };
        self.namespace = namespace;
        self.reach_server(&verb).inspect_err(|_| {
            self.call.status = if matches!(verb, KubectlCommand::Diff(_)) {
                diff::ERROR
            } else {
                1
            };
        })?;
        match verb {
            KubectlCommand::Get(args) => self.get(args),
            KubectlCommand::Describe(targets) => self.describe(&targets),
            KubectlCommand::Events {
                object,
                types,
                all_namespaces,
            } => self.events(object.as_deref(), &types, all_namespaces),
            KubectlCommand::Why(targets) => self.why(targets),
            KubectlCommand::Apply(manifests) => self.apply(&manifests),
            KubectlCommand::Diff(sources) => self.diff(&sources),
            KubectlCommand::Create {
                manifests,
                generator,
            } => self.create(&manifests, generator.as_ref()),
            KubectlCommand::Replace { manifests, force } => self.replace(&manifests, force),
            KubectlCommand::Run(args) => self.run_pod(&args),
            KubectlCommand::Expose(args) => self.expose(&args),
            KubectlCommand::Edit(targets) => self.edit(&targets),
            KubectlCommand::Patch(args) => self.patch(&args),
            KubectlCommand::Label(args) => self.label(args),
            KubectlCommand::Annotate(args) => self.annotate(args),
            KubectlCommand::Set(Set::Image(args)) => self.set_image(args),
            KubectlCommand::Taint(args) => self.taint(args),
            KubectlCommand::Delete(args) => self.delete(&args),
            KubectlCommand::Scale { targets, replicas } => self.scale(&targets, replicas),
            KubectlCommand::Rollout(command) => self.rollout(command),
            KubectlCommand::Wait {
                targets,
                condition,
                timeout,
            } => self.wait(targets, &condition, timeout),
            KubectlCommand::Exec(args) => self.exec(&args),
            KubectlCommand::Logs(args) => self.logs(&args),
            KubectlCommand::Cp {
                source,
                target,
                container,
            } => self.copy(&source, &target, container.as_deref()),
            KubectlCommand::PortForward { pod, ports } => self.port_forward(&pod, &ports),
            KubectlCommand::Cordon(nodes) => self.cordon(&nodes),
            KubectlCommand::Uncordon(nodes) => self.uncordon(&nodes),
            KubectlCommand::Drain(args) => self.drain(&args),
            KubectlCommand::Config(config) => self.config(config),
            KubectlCommand::Explain { field, recursive } => self.explain(&field, recursive),
            KubectlCommand::ApiResources => self.api_resources(),
            KubectlCommand::ClusterInfo => self.cluster_info(),
            KubectlCommand::Version { client } => self.version(client),
        }
    }

    fn print(&mut self, line: impl Display) {
        self.call.print(line);
    }

    fn warn(&mut self, line: impl Display) {
        self.call.write(STDERR, format!("{line}\n"));
    }

    /// Tells the reader how the simulation differs from a real cluster.
    fn note(&mut self, text: &Text) {
        self.warn(format!("[{}]", text.get(self.cluster.runtime.lang)));
    }

    /// Reports a failure, so that the command can go on with the next object.
    pub(crate) fn tolerate<T>(&mut self, result: Result<T>) -> Result<Option<T>> {
        match result.map_err(|it| it.localize(self.cluster.runtime.lang)) {
            Err(Error::Failed(message)) => {
                self.warn(message);
                self.call.status = self.call.status.max(1);
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    fn has_failed(&self) -> bool {
        self.call.status != 0
    }

    fn namespace(&self) -> &str {
        self.namespace
            .as_deref()
            .or(self.client.namespace.as_deref())
            .unwrap_or("default")
    }

    fn formatter(&self) -> Formatter<'_> {
        Formatter {
            store: &self.cluster.store,
            now: self.cluster.now(),
        }
    }
}
