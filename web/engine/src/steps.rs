//! The steps by which a volume moves: those that a cluster has taken, which become [`frames()`],
//! and the one that it waits for, which is [`awaited()`].

mod awaited;
mod frames;

pub(crate) use awaited::awaited;
pub(crate) use frames::frames;

use crate::text::Text;
use crate::view::clip;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{ClaimId, PodId, VolumeId};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_playground::{Cluster, status};

/// The length of a name in a caption, in characters.
const NAME_LENGTH: usize = 30;

/// What a step does.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Verb {
    Provision,
    /// Finds or provisions a PV for a PVC. It is named only while it is awaited.
    Bind,
    /// Finds a node for a pod. It is named only while it is awaited.
    Schedule,
    Attach,
    Mount,
    Start,
    Stop,
    /// Removes the object of a pod whose node has not confirmed that it has stopped.
    ForceDelete,
    Unmount,
    Detach,
    ForceDetach,
    Expand,
    DeleteClaim,
    DeleteVolume,
}

/// A verb, and the objects that it acts on.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Step {
    pub(crate) verb: Verb,
    pub(crate) pod: Option<PodId>,
    pub(crate) node: Option<NodeId>,
    pub(crate) volume: Option<VolumeId>,
    pub(crate) claim: Option<ClaimId>,
}

impl Step {
    /// Returns an instruction such as "Detach pv-1 from node-a". The step may have created or
    /// removed its objects, so their names need the states on both sides of it.
    fn caption(&self, before: &Cluster, after: &Cluster, lang: Lang) -> String {
        let world = after.world();
        let pod = self.pod.and_then(|id| pod_name(id, before, after, lang));
        let node = self.node.and_then(|id| world.node(id));
        let volume = self.volume.and_then(|id| world.volume(id));
        let claim = self.claim.and_then(|id| world.claim(id));

        let shorten = |name: Option<&Name>| clip(name.map_or("", Name::as_str), NAME_LENGTH);
        let names: [(&str, &str); 4] = [
            ("pod", &clip(&pod.unwrap_or_default(), NAME_LENGTH)),
            ("node", &shorten(node.map(|node| &node.spec.name))),
            ("volume", &shorten(volume.map(|volume| &volume.spec.name))),
            ("claim", &shorten(claim.map(|claim| &claim.spec.name))),
        ];
        fill(self.verb.template().text(lang), &names)
    }
}

impl Verb {
    fn template(self) -> Text {
        match self {
            Verb::Provision => Text::Provision,
            Verb::Bind => Text::Bind,
            Verb::Schedule => Text::Schedule,
            Verb::Attach => Text::Attach,
            Verb::Mount => Text::Mount,
            Verb::Start => Text::Start,
            Verb::Stop => Text::Stop,
            Verb::ForceDelete => Text::ForceDelete,
            Verb::Unmount => Text::Unmount,
            Verb::Detach => Text::Detach,
            Verb::ForceDetach => Text::ForceDetach,
            Verb::Expand => Text::Expand,
            Verb::DeleteClaim => Text::DeleteClaim,
            Verb::DeleteVolume => Text::DeleteVolume,
        }
    }
}

/// Returns the name of a pod as the picture has it.
fn pod_name(id: PodId, before: &Cluster, after: &Cluster, lang: Lang) -> Option<String> {
    let pod = after.world().pod(id)?;
    let details = before.pod_details(id).or_else(|| after.pod_details(id));
    let (name, is_outdated) = match &details {
        Some(details) => (details.short_name.as_str(), details.is_outdated),
        None => (pod.name.as_str(), false),
    };

    // After a forced deletion, its successor may be there already, and have the same name.
    let is_replaced = before.world().pod(id).is_some_and(|pod| pod.removed);
    if is_replaced || is_outdated {
        Some(fill(Text::OldPod.text(lang), &[("pod", name)]))
    } else {
        Some(name.into())
    }
}

/// Returns whether the kubelet has got as far as a pod's own containers. They may have failed
/// since.
fn has_started(cluster: &Cluster, id: PodId) -> bool {
    let Some(pod) = cluster.world().pod(id) else {
        return false;
    };
    if pod.running_since.is_none() {
        return false;
    }
    // This covers `Init:0/1`, `ContainerCreating` and `CreateContainerConfigError`, among others.
    let (namespace, name) = (pod.spec.namespace.as_str(), pod.name.as_str());
    let status = status(cluster, "Pod", namespace, name).unwrap_or_default();
    !status.contains("Init") && !status.contains("Creat")
}
