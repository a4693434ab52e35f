//! `kubectl taint`. The model owns the taints of a node, so each change is one of its commands.
//!
//! Source: kubectl v1.34 `pkg/cmd/taint`.
//!
//! Not modeled: `--dry-run` and `--output`.

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::kubectl::args::Changes;
use crate::store::{Key, Kind};
use tsunagu_manifests::request::TaintChange;
use tsunagu_model::cluster::Command;

impl Kubectl<'_, '_> {
    pub(super) fn taint(&mut self, mut args: Changes) -> Result {
        let changes = args.targets.take_changes()?;
        self.for_each(&args.targets, |kubectl, node| {
            kubectl.taint_node(&node.key, &changes, &args)
        })
    }

    fn taint_node(&mut self, key: &Key, changes: &[String], args: &Changes) -> Result {
        if key.kind != Kind::NODE {
            return Err(Error::client("only node types are supported"));
        }
        let id = self.cluster.machine(&key.name)?;

        // kubectl sends all of the changes in one request, so none may stay if one fails.
        let mut cluster = self.cluster.clone();
        for change in changes {
            let change = TaintChange::parse(change)?;
            for command in change.commands(cluster.world(), id, args.overwrite)? {
                match command {
                    Command::DeletePod(pod) => cluster.evict_for_taint(pod),
                    _ => cluster.execute(key, &command)?,
                }
            }
        }
        *self.cluster = cluster;

        let outcome = match changes {
            _ if args.overwrite => "modified",
            [first, ..] if first.ends_with('-') => "untainted",
            _ => "tainted",
        };
        self.print(format!("{key} {outcome}"));
        Ok(())
    }
}
