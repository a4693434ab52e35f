//! `kubectl cordon`, `uncordon` and `drain`.
//!
//! Source: kubectl v1.34 `pkg/cmd/drain` and `pkg/drain`.
//!
//! Not modeled:
//! - The retry every 5 s. A blocked eviction is tried again after each change, and reported once.
//! - `--grace-period`, which is ignored.

use crate::cluster::Eviction;
use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Drain, Nodes, Targets};
use crate::objects::{PodExt, PodSpecExt, ResourceExt, meta, node};
use crate::store::{Key, Kind, Object};
use serde_json::Value;
use std::collections::BTreeMap;
use tsunagu_model::cluster::{Command, DisruptionBudget, DrainBlocker, PodId};

/// A pod that a drain is waiting for.
struct DrainedPod {
    id: PodId,
    pod: Object,
    /// Whether the reader has been told that its eviction is blocked.
    is_reported: bool,
}

impl Kubectl<'_, '_> {
    pub(super) fn cordon(&mut self, nodes: &Nodes) -> Result {
        let nodes = self.select_nodes(nodes)?;
        self.set_cordoned(&nodes, true)
    }

    pub(super) fn uncordon(&mut self, nodes: &Nodes) -> Result {
        let nodes = self.select_nodes(nodes)?;
        self.set_cordoned(&nodes, false)
    }

    /// Cordons all of the nodes, so that no pod moves from one to another, and then empties each.
    pub(super) fn drain(&mut self, args: &Drain) -> Result {
        let nodes = self.select_nodes(&args.nodes)?;
        self.set_cordoned(&nodes, true)?;
        let (mut pending, mut all_obstacles) = (Vec::new(), Vec::new());
        for Object { key, .. } in &nodes {
            let pods = self.cluster.store.select(Kind::POD, |pod| {
                pod.node_name() == Some(&*key.name) && !pod.is_controlled_by(Kind::NODE)
            });
            let obstacles = obstacles(&pods, args);
            let result = if obstacles.is_empty() {
                self.drain_node(key, pods, args)
            } else {
                pending.push(format!(" {}", key.name));
                Err(refusal(key, &obstacles))
            };
            self.tolerate(result)?;
            all_obstacles.extend(obstacles);
        }
        if !pending.is_empty() {
            self.warn("There are pending nodes to be drained:");
            self.warn([pending, all_obstacles].concat().join("\n"));
        }
        Ok(())
    }

    /// Returns the selected nodes, or none at all after reporting one that does not exist.
    fn select_nodes(&mut self, nodes: &Nodes) -> Result<Vec<Object>> {
        let names = nodes.names.iter().map(|name| {
            name.strip_prefix("nodes/")
                .unwrap_or(name.trim_start_matches("node/"))
        });
        let selected = self.select(&Targets {
            operands: ["nodes"].into_iter().chain(names).map(Into::into).collect(),
            selector: nodes.selector.clone(),
            ..Targets::default()
        })?;
        Ok(if self.has_failed() {
            Vec::new()
        } else {
            selected
        })
    }

    fn set_cordoned(&mut self, nodes: &[Object], is_cordoned: bool) -> Result {
        // The API server omits the field when it is false.
        let unschedulable = is_cordoned.then_some(true);
        let outcome = if is_cordoned {
            "cordoned"
        } else {
            "uncordoned"
        };
        for Object { key, .. } in nodes {
            let is_changed = self
                .cluster
                .set_field(key, node::UNSCHEDULABLE, unschedulable)?;
            let already = if is_changed { "" } else { "already " };
            self.print(format!("{key} {already}{outcome}"));
        }
        Ok(())
    }

    /// Evicts these pods of a node, except for those of DaemonSets.
    fn drain_node(&mut self, key: &Key, pods: Vec<Object>, args: &Drain) -> Result {
        let (daemons, others): (Vec<_>, Vec<_>) = pods
            .into_iter()
            .partition(|pod| pod.is_controlled_by(Kind::DAEMON_SET));
        if !daemons.is_empty() {
            let names: Vec<_> = daemons.iter().map(namespaced_name).collect();
            let names = names.join(", ");
            self.warn(format!("Warning: ignoring DaemonSet-managed Pods: {names}"));
        }
        self.evict(others, args)?;
        self.print(format!("{key} drained"));
        Ok(())
    }

    /// Evicts pods as their PodDisruptionBudgets allow, and waits until they are gone.
    fn evict(&mut self, pods: Vec<Object>, args: &Drain) -> Result {
        let (budgets, outcome) = if args.disable_eviction {
            (Vec::new(), "deleted")
        } else {
            (self.cluster.budgets(), "evicted")
        };
        let mut remaining = Vec::new();
        for pod in pods {
            if !args.disable_eviction {
                self.print(format!("evicting pod {}", namespaced_name(&pod)));
            }
            if let Some(id) = self.cluster.pod_id(&pod) {
                remaining.push(DrainedPod {
                    id,
                    pod,
                    is_reported: false,
                });
            }
        }

        self.wait_until(args.timeout, |kubectl| {
            for drained in &mut remaining {
                kubectl.try_eviction(drained, &budgets, args)?;
            }
            kubectl.cluster.settle();
            remaining.retain(|drained| {
                let is_gone = kubectl.is_gone(&drained.pod);
                if is_gone {
                    kubectl.print(format!("{} {outcome}", drained.pod.key));
                }
                !is_gone
            });
            Ok(remaining.is_empty())
        })
    }

    /// Deletes a pod if the budgets allow it, unless it is on its way already.
    fn try_eviction(
        &mut self,
        drained: &mut DrainedPod,
        budgets: &[DisruptionBudget],
        args: &Drain,
    ) -> Result {
        let world = self.cluster.world();
        if !world.pod(drained.id).is_some_and(|pod| pod.is_active()) {
            return Ok(());
        }
        let key = &drained.pod.key;
        match world.check_eviction(drained.id, budgets) {
            Ok(()) => {
                self.cluster.execute(key, &Command::DeletePod(drained.id))?;
                if !args.disable_eviction {
                    self.cluster.mark_disruption_target(key, Eviction::Api);
                }
            }
            Err(_) if drained.is_reported => {}
            Err(blocker) => {
                drained.is_reported = true;
                self.report_blocked(key, &blocker);
            }
        }
        Ok(())
    }

    fn report_blocked(&mut self, key: &Key, blocker: &DrainBlocker) {
        let failure = format!(
            "error when evicting pods/\"{}\" -n \"{}\"",
            key.name, key.namespace
        );
        if matches!(blocker, DrainBlocker::MultipleBudgets) {
            self.call.status = 1;
            self.warn(format!(
                "{failure}: This pod has more than one PodDisruptionBudget, which the eviction \
                 subresource does not support."
            ));
        } else {
            self.print(format!(
                "{failure} (will retry after 5s): Cannot evict pod as it would violate the pod's \
                 disruption budget."
            ));
        }
    }
}

/// Returns a message for each flag that the pods of a node need, with the pods that need it.
fn obstacles(pods: &[Object], args: &Drain) -> Vec<String> {
    let mut by_reason: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for pod in pods {
        if let Some(reason) = missing_flag(pod, args) {
            by_reason
                .entry(reason)
                .or_default()
                .push(namespaced_name(pod));
        }
    }
    by_reason
        .into_iter()
        .map(|(reason, names)| format!("cannot delete {reason}: {}", names.join(", ")))
        .collect()
}

/// Returns the error for a node with at least one of these [`obstacles`].
fn refusal(node: &Key, obstacles: &[String]) -> Error {
    let cause = match obstacles {
        [only] => only.clone(),
        several => format!("[{}]", several.join(", ")),
    };
    Error::client(format!(
        "unable to drain node \"{}\" due to error: {cause}, continuing command...",
        node.name
    ))
}

/// Returns why a pod stops the drain, if it needs a flag that was not given. kubectl checks for the
/// flags in this order, and names only the first that each pod needs.
fn missing_flag(pod: &Object, args: &Drain) -> Option<&'static str> {
    let is_empty_dir = |volume: &Value| !volume["emptyDir"].is_null();
    if pod.is_finished() {
        None
    } else if pod.is_controlled_by(Kind::DAEMON_SET) {
        let reason = "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)";
        (!args.ignore_daemonsets).then_some(reason)
    } else if !args.delete_emptydir_data && pod.spec().volumes().iter().any(is_empty_dir) {
        Some("Pods with local storage (use --delete-emptydir-data to override)")
    } else if !args.force && pod.at(meta::OWNER_REFERENCES).is_null() {
        // kubectl 1.34 says "cannot delete" twice.
        Some("cannot delete Pods that declare no controller (use --force to override)")
    } else {
        None
    }
}

fn namespaced_name(pod: &Object) -> String {
    format!("{}/{}", pod.key.namespace, pod.key.name)
}
