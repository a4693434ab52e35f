//! The verbs for nodes: `cordon`, `uncordon`, `drain` and `taint`.

use super::Process;
use crate::args::{Drain, Nodes, Targets};
use crate::cluster::Object;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kind::{Key, Kind};
use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_convert::request::TaintChange;
use tsunagu_model::cluster::{Command, DrainBlocker, PodId};
use tsunagu_model::names::NodeId;

impl Process<'_> {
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
        if !self.streams.errors.is_empty() {
            return Ok(Vec::new());
        }
        for node in &nodes {
            let is_changed =
                self.cluster
                    .set_field(node, "/spec/unschedulable", is_cordoned.then_some(true))?;
            let already = if is_changed { "" } else { "already " };
            let un = if is_cordoned { "" } else { "un" };
            self.print(format!("{} {already}{un}cordoned", node.key));
        }
        Ok(nodes)
    }

    pub(super) fn drain(&mut self, args: &Drain) -> Result {
        for Object { key, .. } in self.cordon(&args.nodes, true)? {
            let mut pods = self.cluster.list(Kind::Pod);
            pods.retain(|pod| pod.manifest.text("/spec/nodeName") == key.name);
            let result = check_drain(&key, &pods, args).and_then(|()| self.evict(pods, args));
            if self.tolerate(result)?.is_some() {
                self.print(format!("{key} drained"));
            }
        }
        Ok(())
    }

    /// Evicts pods as their PodDisruptionBudgets allow, and waits until they are gone.
    fn evict(&mut self, pods: Vec<Object>, args: &Drain) -> Result {
        let (budgets, outcome) = if args.disable_eviction {
            (Vec::new(), "deleted")
        } else {
            (self.cluster.budgets(), "evicted")
        };
        let (mut remaining, mut reported) = (Vec::new(), BTreeSet::new());
        for Object { key, .. } in pods {
            if !args.disable_eviction {
                self.print(format!("evicting pod {}/{}", key.namespace, key.name));
            }
            remaining.push((self.cluster.id(&key, PodId::from_index)?, key));
        }
        self.wait_until(args.timeout, |this| {
            let is_gone =
                |this: &Self, id| this.cluster.world().pod(id).is_none_or(|it| it.removed);
            for (id, key) in &remaining {
                let Key {
                    name, namespace, ..
                } = key;
                let failure = format!("error when evicting pods/\"{name}\" -n \"{namespace}\"");
                match this.cluster.world().check_eviction(*id, &budgets) {
                    _ if is_gone(this, *id) => {}
                    Ok(()) => this.cluster.execute(key, &Command::DeletePod(*id))?,
                    Err(DrainBlocker::MultipleBudgets) if reported.insert(*id) => {
                        this.streams.errors.push(format!(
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
            this.cluster.advance_to(this.cluster.world().now());
            for (_, key) in Vec::from_iter(remaining.extract_if(.., |(id, _)| is_gone(this, *id))) {
                this.print(format!("{key} {outcome}"));
            }
            Ok(remaining.is_empty())
        })
    }

    pub(super) fn taint(&mut self, node: &Object, changes: &[String], overwrite: bool) -> Result {
        if node.key.kind != Kind::Node {
            return Err(Error::client("only node types are supported"));
        }
        let id = self.cluster.id(&node.key, NodeId::from_index)?;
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
    for Object { key, manifest, .. } in pods {
        let reason = if !args.force && manifest.at("/metadata/ownerReferences").is_null() {
            "that declare no controller (use --force to override)"
        } else if !args.delete_emptydir_data
            && manifest.items("/spec/volumes").iter().any(is_empty_dir)
        {
            "with local storage (use --delete-emptydir-data to override)"
        } else {
            continue;
        };
        return Err(Error::client(format!(
            "unable to drain node \"{}\" due to error: cannot delete Pods {reason}: {}/{}",
            node.name, key.namespace, key.name
        )));
    }
    Ok(())
}
