//! Widens a read to all namespaces when one namespace is not enough for a safe diagnosis.
//!
//! A node can run pods from any namespace, and tainting or restarting the node removes those pods.
//! If one of them is the last user of a Terminating PVC, the PVC is then deleted, and its PV may be
//! deleted too. A suggested fix includes steps that protect such PVs, but it cannot protect a PV
//! that was never read. A fix that affects a whole node therefore needs all namespaces.

use crate::cluster::{Cluster, Reading};
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::Kind;
use tsunagu_why::{Diagnostics, Target};

/// Why all namespaces were read although only one was requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WideningReason {
    /// A target is a node or a PV.
    ClusterScopedTarget,
    /// A fix can stop the pods of other namespaces.
    NodeWideFix,
    /// Another namespace has a PV for the same disk.
    SharedDisk,
}

impl Cluster {
    /// Reads all namespaces if `state` covers only one, and there is a [`WideningReason`].
    /// `diagnoses` is `None` if a target was not found in `state`.
    ///
    /// Returns `None` if `state` is sufficient. Also returns `None` if the read fails, for example
    /// because the user has access to only one namespace.
    pub async fn widen(
        &self,
        state: &ObservedState,
        targets: &[Target],
        diagnoses: Option<&Diagnostics>,
    ) -> Option<(Reading, WideningReason)> {
        // There is nothing to widen unless `state` is limited to one namespace.
        state.scope.as_ref()?;
        let mut fixes = diagnoses
            .into_iter()
            .flat_map(|diagnoses| &diagnoses.items)
            .flat_map(|diagnosis| &diagnosis.fixes);
        let is_node = |name: &str| state.nodes.get("", name).is_some();
        let reason = if targets.iter().any(is_cluster_scoped)
            || bare_names(targets).any(is_node)
            || (diagnoses.is_none() && self.targets_volume(targets).await)
        {
            WideningReason::ClusterScopedTarget
        } else if fixes.any(|fix| fix.affects_whole_node()) {
            WideningReason::NodeWideFix
        } else if state.shares_disk_outside_scope {
            WideningReason::SharedDisk
        } else {
            return None;
        };
        Some((self.read(None).await.ok()?, reason))
    }

    /// Returns whether a target without a type is the name of a PV. This needs a request, because
    /// the state of one namespace omits the PVs that are bound in other namespaces.
    async fn targets_volume(&self, targets: &[Target]) -> bool {
        if bare_names(targets).next().is_none() {
            return false;
        }
        let Ok(Some(volumes)) = self.names(Kind::Pv, None).await else {
            return false;
        };
        bare_names(targets).any(|name| volumes.iter().any(|volume| volume == name))
    }
}

/// Returns whether a target explicitly refers to nodes or PVs. Returns `false` for a name without a
/// type.
#[must_use]
pub fn is_cluster_scoped(target: &Target) -> bool {
    matches!(target, Target::Object(resource, _) | Target::Type(resource)
        if matches!(resource.kind(), Kind::Node | Kind::Pv))
}

fn bare_names(targets: &[Target]) -> impl Iterator<Item = &str> {
    targets.iter().filter_map(|target| match target {
        Target::Name(name) => Some(name.as_str()),
        _ => None,
    })
}
