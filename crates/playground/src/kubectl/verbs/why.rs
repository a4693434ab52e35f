//! `kubectl why`, which is Tsunagu's own plugin.
//!
//! The diagnosis is not part of this crate, so the verb prints no answer. It leaves a [`Question`]
//! in the client, with the dump that the plugin would take of a real cluster.

use crate::cluster::Cluster;
use crate::error::Result;
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::Targets;
use crate::objects::{meta, node};
use crate::store::{Kind, Object};
use crate::why::Question;
use serde_json::Value;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml;

impl Kubectl<'_, '_> {
    /// Stores a [`Question`] about the selected objects in the client. Without operands or a
    /// selector, the question is not limited to particular objects.
    pub(super) fn why(&mut self, mut targets: Targets) -> Result {
        if refers_to_pods(&targets) {
            targets.operands.insert(0, "pods".into());
        }
        let mut objects = Vec::new();
        if !targets.operands.is_empty() {
            objects = self.select(&targets.or_all())?;
            if objects.is_empty() && !self.has_failed() {
                self.warn_empty("resources", !targets.all_namespaces);
                return Ok(());
            }
        }

        self.note_undiagnosed_deletions();
        self.client.question = Some(Question {
            dump: dump(self.cluster),
            repairs: self.cluster.domains().repairs(),
            budgets: self.cluster.budget_limits(),
            pods_with_ephemeral_files: self.cluster.pods_with_ephemeral_files(),
            is_driver_failing: self.cluster.is_driver_failing(),
            namespace: (!targets.all_namespaces).then(|| self.namespace().into()),
            objects: objects
                .iter()
                .map(|object| (object.key.kind.singular(), object.key.name.to_string()))
                .collect(),
        });
        Ok(())
    }

    /// Points out the custom resources that wait for finalizers, which the diagnosis cannot see.
    fn note_undiagnosed_deletions(&mut self) {
        for kind in Kind::all().filter(|kind| kind.info().is_custom && !is_diagnosed(*kind)) {
            for object in self.cluster.store.select(kind, Object::is_terminating) {
                let key = &object.key;
                let finalizers = object.at(meta::FINALIZERS);
                self.note(&localized!(
                    "{key} は削除中で、ファイナライザー {finalizers} が外れるのを待っている。以下の診断はこの種類を対象にしない。",
                    "{key} is being deleted, and waits for its finalizers {finalizers}. The diagnosis below does not cover this kind."
                ));
            }
        }
    }
}

/// Returns whether the type is left out. As for the plugin, a lone name or selector refers to pods.
fn refers_to_pods(targets: &Targets) -> bool {
    match &targets.operands[..] {
        [] => targets.has_selector(),
        [name] => !name.contains('/') && targets.parse().is_err(),
        _ => false,
    }
}

fn is_diagnosed(kind: Kind) -> bool {
    let known = tsunagu_manifests::kind::Kind::from_name(kind.name());
    known.api().is_some()
}

/// Returns a transcript of `kubectl get` for the kinds that the diagnosis reads. Its command line
/// tells the diagnosis which kinds are complete.
fn dump(cluster: &Cluster) -> String {
    let kinds: Vec<Kind> = Kind::all().filter(|kind| is_diagnosed(*kind)).collect();
    let mut manifests = Vec::new();
    for &kind in kinds.iter().chain(&[Kind::SNAPSHOT]) {
        for object in cluster.store.list(kind) {
            let mut manifest = Value::clone(object);
            // The diagnosis takes the time of the dump from the heartbeats.
            if kind == Kind::NODE
                && let Some(time) = last_heartbeat(cluster, &object.key.name)
            {
                manifest.set(node::HEARTBEAT, yaml::timestamp(time));
            }
            manifests.push(manifest);
        }
    }

    let types: Vec<&str> = kinds.iter().map(|kind| &*kind.info().names[0]).collect();
    format!(
        "$ kubectl get {} -A -o json\n{:#}\n$ ",
        types.join(","),
        yaml::list(manifests)
    )
}

/// Returns the last time at which the kubelet of a node could reach the API server.
fn last_heartbeat(cluster: &Cluster, node_name: &str) -> Option<Millis> {
    let node = cluster.world().node(cluster.machine(node_name).ok()?)?;
    Some(node.unreachable_since.unwrap_or(cluster.now()))
}
