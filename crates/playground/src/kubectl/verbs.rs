//! kubectl's verbs, and the table that leads from a parsed command line to each of them.
//!
//! Each module is named after its verb, like the packages in kubectl's `pkg/cmd`. A few verbs share
//! one: `annotate` is in [`label`], `replace` in [`apply`], `scale` in [`rollout`], `cordon` and
//! `uncordon` in [`drain`], and `api-resources`, `cluster-info`, `top` and `version` in [`info`].

mod apply;
mod config;
mod cp;
mod create;
mod delete;
mod describe;
mod diff;
mod drain;
mod edit;
mod events;
mod exec;
mod explain;
mod expose;
mod get;
mod info;
mod label;
mod logs;
mod patch;
mod port_forward;
mod rollout;
mod run;
mod set;
mod taint;
mod wait;
mod why;

use super::Kubectl;
use super::args::{KubectlCommand, Set};
use crate::error::Result;

impl Kubectl<'_, '_> {
    pub(super) fn dispatch(&mut self, verb: KubectlCommand) -> Result {
        match verb {
            KubectlCommand::Annotate(args) => self.annotate(args),
            KubectlCommand::ApiResources { namespaced } => self.api_resources(namespaced),
            KubectlCommand::Apply(manifests) => self.apply(&manifests),
            KubectlCommand::ClusterInfo => self.cluster_info(),
            KubectlCommand::Config(command) => self.config(command),
            KubectlCommand::Cordon(nodes) => self.cordon(&nodes),
            KubectlCommand::Cp {
                source,
                target,
                container,
            } => self.copy(&source, &target, container.as_deref()),
            KubectlCommand::Create {
                manifests,
                generator,
            } => self.create(&manifests, generator.as_ref()),
            KubectlCommand::Delete(args) => self.delete(&args),
            KubectlCommand::Describe(targets) => self.describe(&targets),
            KubectlCommand::Diff(sources) => self.diff(&sources),
            KubectlCommand::Drain(args) => self.drain(&args),
            KubectlCommand::Edit(targets) => self.edit(&targets),
            KubectlCommand::Events {
                object,
                types,
                all_namespaces,
            } => self.events(object.as_deref(), &types, all_namespaces),
            KubectlCommand::Exec(args) => self.exec(&args),
            KubectlCommand::Explain { field, recursive } => self.explain(&field, recursive),
            KubectlCommand::Expose(args) => self.expose(&args),
            KubectlCommand::Get(args) => self.get(args),
            KubectlCommand::Label(args) => self.label(args),
            KubectlCommand::Logs(args) => self.logs(&args),
            KubectlCommand::Patch(args) => self.patch(&args),
            KubectlCommand::PortForward { pod, ports } => self.port_forward(&pod, &ports),
            KubectlCommand::Replace { manifests, force } => self.replace(&manifests, force),
            KubectlCommand::Rollout(command) => self.rollout(command),
            KubectlCommand::Run(args) => self.run_pod(&args),
            KubectlCommand::Scale { targets, replicas } => self.scale(&targets, replicas),
            KubectlCommand::Set(Set::Image(args)) => self.set_image(args),
            KubectlCommand::Set(Set::Env {
                changes,
                containers,
            }) => self.set_env(changes, &containers),
            KubectlCommand::Top(_) => self.top(),
            KubectlCommand::Taint(args) => self.taint(args),
            KubectlCommand::Uncordon(nodes) => self.uncordon(&nodes),
            KubectlCommand::Version { client } => self.version(client),
            KubectlCommand::Wait {
                targets,
                condition,
                timeout,
            } => self.wait(targets, &condition, timeout),
            KubectlCommand::Why(targets) => self.why(targets),
        }
    }
}

impl KubectlCommand {
    /// Returns the exit code with which this verb reports an error.
    pub(super) fn failure_status(&self) -> u8 {
        match self {
            KubectlCommand::Diff(_) => diff::ERROR,
            _ => 1,
        }
    }
}
