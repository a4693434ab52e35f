//! The verbs for nodes: `cordon`, `uncordon`, `drain` and `taint`.

use super::Kubectl;
use super::args::{Changes, Drain, Nodes, Targets};
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, meta, node};
use crate::store::{Key, Kind, Object};
use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_manifests::request::TaintChange;
use tsunagu_model::cluster::{Command, DrainBlocker, PodId};

impl Kubectl<'_, '_> {
    /// Cordons or uncordons nodes, and returns them.
    pub(super) fn cordon(&mut self, nodes: &Nodes, is_cordoned: bool) -> Result<Vec<Object>> {
        let names = nodes.names.iter().map(|it| {
            it.strip_prefix("nodes/")
                .unwrap_or(it.trim_start_matches("node/"))
        });
        let nodes = self.select(&Targets {
            operands: ["nodes"].into_iter().chain(names).map(Into::into).collect(),
            selector: nodes.selector.clone(),
            ..Targets::default()
        })?;
        if self.has_failed() {
            return Ok(Vec::new());
        }
        for node in &nodes {
            let is_changed = self.cluster.set_field(
                &node.key,
                node::UNSCHEDULABLE,
                is_cordoned.then_some(true),
            )?;
            let already = if is_changed { "" } else { "already " };
            let un = if is_cordoned { "" } else { "un" };
            self.print(format!("{} {already}{un}cordoned", node.key));
        }
        Ok(nodes)
    }

    pub(super) fn drain(&mut self, args: &Drain) -> Result {
        for Object { key, .. } in self.cordon(&args.nodes, true)? {
            let mut pods = Vec::from_iter(self.cluster.store.list(Kind::POD).cloned());
            pods.retain(|pod| pod.manifest.node_name().unwrap_or_default() == &*key.name);
            pods.retain(|pod| !pod.is_controlled_by(Kind::NODE));
            let result = check_drain(&key, &pods, args).and_then(|()| self.evict(pods, args));
            if self.tolerate(result)?.is_some() {
                self.print(format!("{key} drained"));
            }
        }
        Ok(())
    }

    /// Evicts pods as their PodDisruptionBudgets allow, and waits until they are gone.
    fn evict(&mut self, mut pods: Vec<Object>, args: &Drain) -> Result {
        let daemons = pods.extract_if(.., |it| it.is_controlled_by(Kind::DAEMON_SET));
        let daemons =
            Vec::from_iter(daemons.map(|it| format!("{}/{}", it.key.namespace, it.key.name)));
        if !daemons.is_empty() {
            self.warn(format!(
                "Warning: ignoring DaemonSet-managed Pods: {}",
                daemons.join(", ")
            ));
        }
        let (budgets, outcome) = if args.disable_eviction {
            (Vec::new(), "deleted")
        } else {
            (self.cluster.budgets(), "evicted")
        };
        let (mut remaining, mut reported) = (Vec::new(), BTreeSet::new());
        for pod in pods {
            let key = &pod.key;
            if !args.disable_eviction {
                self.print(format!("evicting pod {}/{}", key.namespace, key.name));
            }
            remaining.extend(self.cluster.id(&pod).map(|id| (PodId::from_index(id), pod)));
        }
        self.wait_until(args.timeout, |this| {
            for (id, pod) in &remaining {
                let key = &pod.key;
                let Key {
                    name, namespace, ..
                } = key;
                let failure = format!("error when evicting pods/\"{name}\" -n \"{namespace}\"");
                match this.cluster.world().check_eviction(*id, &budgets) {
                    _ if this
                        .cluster
                        .world()
                        .pod(*id)
                        .is_none_or(|it| !it.is_active()) => {}
                    Ok(()) => this.cluster.execute(key, &Command::DeletePod(*id))?,
                    Err(DrainBlocker::MultipleBudgets) if reported.insert(*id) => {
                        this.call.status = 1;
                        this.warn(format!(
                            "{failure}: This pod has more than one PodDisruptionBudget, which the \
                         eviction subresource does not support."
                        ))
                    }
                    Err(_) if reported.insert(*id) => this.print(format!(
                        "{failure} (will retry after 5s): Cannot evict pod as it would violate the \
                         pod's disruption budget."
                    )),
                    Err(_) => {}
                }
            }
            this.cluster.settle();
            for (_, pod) in Vec::from_iter(remaining.extract_if(.., |(_, pod)| this.is_gone(pod))) {
                this.print(format!("{} {outcome}", pod.key));
            }
            Ok(remaining.is_empty())
        })
    }

    pub(super) fn taint(&mut self, node: &Object, changes: &[String], args: &Changes) -> Result {
        let overwrite = args.overwrite;
        if args.sending.dry_run.is_some() || args.sending.output.is_some() {
            return Err(Error::not_simulated("taint --dry-run, --output"));
        }
        if node.key.kind != Kind::NODE {
            return Err(Error::client("only node types are supported"));
        }
        let id = self.cluster.machine(&node.key.name)?;
        // kubectl sends all of the changes in one request.
        let mut cluster = self.cluster.clone();
        for change in changes {
            for command in TaintChange::parse(change)?.commands(cluster.world(), id, overwrite)? {
                cluster.execute(&node.key, &command)?;
            }
        }
        *self.cluster = cluster;
        let outcome = match changes {
            _ if overwrite => "modified",
            [change, ..] if change.ends_with('-') => "untainted",
            _ => "tainted",
        };
        self.print(format!("{} {outcome}", node.key));
        Ok(())
    }
}

/// Fails if a pod may be evicted only with a flag that was not given.
fn check_drain(node: &Key, pods: &[Object], args: &Drain) -> Result {
    let is_empty_dir = |volume: &Value| !volume["emptyDir"].is_null();
    for pod in pods.iter().filter(|it| !it.is_finished()) {
        let reason = if pod.is_controlled_by(Kind::DAEMON_SET) {
            if args.ignore_daemonsets {
                continue;
            }
            "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)"
        } else if !args.force && pod.at(meta::OWNER_REFERENCES).is_null() {
            "Pods that declare no controller (use --force to override)"
        } else if !args.delete_emptydir_data && pod.spec().volumes().iter().any(is_empty_dir) {
            "Pods with local storage (use --delete-emptydir-data to override)"
        } else {
            continue;
        };
        return Err(Error::client(format!(
            "unable to drain node \"{}\" due to error: cannot delete {reason}: {}/{}",
            node.name, pod.key.namespace, pod.key.name
        )));
    }
    Ok(())
}
