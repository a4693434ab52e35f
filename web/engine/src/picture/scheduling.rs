//! The pod that fits on no node, and why each node cannot take it.

use super::{Painter, application_pods, warning};
use crate::text::Text;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{Node, Pod, PodId, Rule, World};
use tsunagu_playground::Cluster;
use tsunagu_protocol::picture::Span;

/// Returns the first pod for which the scheduler has rejected every node. That excludes a pod with
/// an unusable PVC, for which the scheduler does not look at any node.
pub(super) fn unschedulable_pod(cluster: &Cluster) -> Option<(PodId, &Pod)> {
    let is_about_node = |(rule, _): &(Rule, u32)| {
        !matches!(
            rule,
            Rule::ClaimMissing
                | Rule::ClaimTerminating
                | Rule::UnboundImmediateClaim
                | Rule::VolumeLost
        )
    };
    application_pods(cluster)
        .find(|(_, pod)| pod.is_active() && pod.unschedulable.iter().any(is_about_node))
}

impl Painter<'_> {
    /// Returns the label that says why `node` cannot take the [`unschedulable_pod`], or `None` if
    /// there is no such pod. The label does not say that the node is cordoned or NotReady, because
    /// the node's own label already does.
    pub(super) fn rejection(&self, node: &Node) -> Option<Vec<Span>> {
        let (id, pod) = self.layout.unschedulable_pod?;
        let volume = inaccessible_volume(self.world, pod, node);
        let reason = if volume.is_some() {
            Text::OutOfReach
        } else if !pod.spec.selects(node) {
            Text::NotSelected
        } else if node.is_ready() && !node.cordoned && !pod.spec.tolerates_taints(node) {
            Text::Tainted
        } else {
            Text::CannotTake
        };
        let names = [
            ("pod", self.short_name(id, pod)),
            ("volume", volume.unwrap_or_default()),
        ];
        Some(vec![warning(&fill(self.text(reason), &names))])
    }
}

/// Returns the name of a pod's first PV whose node affinity excludes a node.
fn inaccessible_volume<'w>(world: &'w World, pod: &Pod, node: &Node) -> Option<&'w str> {
    let claims = pod.spec.claims.iter();
    let mut volumes = claims
        .filter_map(|name| world.claim_named(&pod.spec.namespace, name))
        .filter_map(|claim| world.volume(world.claim(claim)?.volume?));
    let volume = volumes.find(|volume| !volume.spec.is_accessible_from(&node.labels))?;
    Some(volume.spec.name.as_str())
}
