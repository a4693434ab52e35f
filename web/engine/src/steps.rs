//! The steps in the life of a pod and its volumes, such as attach, mount and stop. [`frames()`]
//! draws the steps that a cluster has taken, and [`awaited()`] names the step that it is waiting
//! for.

mod awaited;
mod frames;
mod names;

pub(crate) use awaited::awaited;
pub(crate) use frames::frames;
pub(crate) use names::Qualifiers;

use crate::text::Text;
use crate::view::clip;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_model::cluster::{ClaimId, PodId, VolumeId, World};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_playground::{Cluster, status};

/// The length of a name in a caption, in characters.
const NAME_LENGTH: usize = 30;

/// What a step does.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Verb {
    Provision,
    /// Finds or provisions a PV for a PVC. It appears only as an awaited step, never in a frame.
    Bind,
    /// Finds a node for a pod. It appears only as an awaited step, never in a frame.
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

/// One operation of the cluster, such as attaching a volume to a node: a [`Verb`], and the objects
/// that it acts on.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Step {
    pub(crate) verb: Verb,
    pub(crate) pod: Option<PodId>,
    pub(crate) node: Option<NodeId>,
    pub(crate) volume: Option<VolumeId>,
    pub(crate) claim: Option<ClaimId>,
}

impl Step {
    /// Returns an instruction such as "Detach pv-1 from node-a". `pod` is what to call its pod, and
    /// `world` is a state in which its other objects have been created.
    fn caption(&self, pod: &str, world: &World, lang: Lang) -> String {
        let node = self.node.and_then(|id| world.node(id));
        let volume = self.volume.and_then(|id| world.volume(id));
        let claim = self.claim.and_then(|id| world.claim(id));

        let shorten = |name: Option<&Name>| clip(name.map_or("", Name::as_str), NAME_LENGTH);
        let names: [(&str, &str); 4] = [
            ("pod", pod),
            ("node", &shorten(node.map(|node| &node.spec.name))),
            ("volume", &shorten(volume.map(|volume| &volume.spec.name))),
            ("claim", &shorten(claim.map(|claim| &claim.spec.name))),
        ];
        tidy_spaces(&fill(self.verb.template().text(lang), &names))
    }

    /// Returns its pod, if its caption names that.
    fn named_pod(&self) -> Option<PodId> {
        let template = self.verb.template().text(Lang::En);
        self.pod.filter(|_| template.contains("{pod}"))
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

/// Removes each space between two Japanese words. A template has a space before every name, which is
/// right only if the name starts with a Latin letter.
fn tidy_spaces(caption: &str) -> String {
    let is_japanese = |character: Option<char>| character.is_some_and(|it| !it.is_ascii());
    let mut tidy = String::new();
    for word in caption.split(' ') {
        let is_joined = is_japanese(tidy.chars().last()) && is_japanese(word.chars().next());
        if !tidy.is_empty() && !is_joined {
            tidy.push(' ');
        }
        tidy.push_str(word);
    }
    tidy
}

/// Returns the name of a pod without its random parts, cut to fit a caption. A step may create or
/// remove the pod, so this takes the states on both sides of the step.
fn caption_name(id: PodId, before: &Cluster, after: &Cluster) -> Option<String> {
    let name = match before.pod_details(id).or_else(|| after.pod_details(id)) {
        Some(details) => details.short_name,
        None => after.world().pod(id)?.name.as_str().into(),
    };
    Some(clip(&name, NAME_LENGTH))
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
