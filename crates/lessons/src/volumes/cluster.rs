//! One cluster of a figure: the volume simulator, and the pods that wait for the volume.
//!
//! A *step* is one simulator command with its outcome. One action of the reader can take several
//! steps. A pod is *unconfirmed* if it may still be running after a force detach.

mod actions;

use super::demo::{Class, History, NODE_A, NODE_B, Setting, Settings, UserAction, latest_claim};
use super::scene::Scene;
use alloc::vec::Vec;
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::{AccessMode, Command, Event, PodRef, Rejection, Rule, Volume, World};
use tsunagu_model::{Model, Step};

/// Something that the reader has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Action(UserAction),
    /// An action that did not change the cluster.
    Nothing,
    Setting(Setting),
}

/// Whether node-a responds to the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Contact {
    /// It responds.
    Responding,
    /// It does not respond, but its pods keep running.
    CutOff,
    /// It is cut off, so it has not received the request to stop its pods.
    StopUnanswered,
}

/// One of the clusters that a figure shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// The figure that it belongs to.
    pub scene: Scene,
    /// The settings that it was created with.
    pub settings: Settings,
    /// Its steps and its current state.
    pub history: History,
    /// The pods that exist but do not mount the volume yet, oldest first. [`Scene::Full`] has none.
    pub waiting: Vec<PodRef>,
    /// The pod that wrote each line of the file, oldest first. If the pod corrupted the data by
    /// writing at the same time as a pod on another node, it is paired with the name of that pod
    /// (see [`Volume::rival_writers`]).
    pub writes: Vec<(Name, Option<Name>)>,
    /// The StorageClass that the next PVC names.
    pub next_class: Class,
    /// Whether node-a responds.
    pub contact: Contact,
    /// Whether the Japanese text uses the words of the book chapter instead of the standard terms.
    pub(super) has_chapter_words: bool,
    /// The number of pods that have been created, so that no name is used twice.
    created: usize,
    /// How many of those pods were created before the PV was provisioned.
    created_before_volume: usize,
    /// What the reader did last. A permalink does not record which setting was changed last.
    pub(super) last_change: Option<Change>,
    /// The index of the first step of the reader's last action.
    first_new_step: usize,
}

impl Cluster {
    /// Returns a cluster before the reader's first action.
    pub(super) fn new(scene: Scene, settings: Settings) -> Cluster {
        let mut cluster = Cluster {
            scene,
            settings,
            history: History::from_start(match scene {
                Scene::Provision | Scene::Zones => settings.cluster(Vec::new()),
                _ => settings.initial_state(),
            }),
            waiting: Vec::new(),
            writes: Vec::new(),
            next_class: Class::Usual,
            contact: Contact::Responding,
            has_chapter_words: scene == Scene::Full,
            created: 0,
            created_before_volume: 0,
            last_change: None,
            first_new_step: 0,
        };
        match scene {
            Scene::AttachMount => cluster.create_pod(NODE_A),
            Scene::Sharing | Scene::Moving => cluster.apply(UserAction::StartPod(NODE_A)),
            _ => {}
        }
        cluster.last_change = None;
        cluster.first_new_step = cluster.history.past().len();
        cluster
    }

    /// Returns the steps of the reader's last action.
    #[must_use]
    pub fn last_steps(&self) -> &[Step<World>] {
        &self.history.past()[self.first_new_step..]
    }

    /// Returns whether the reader's last action emitted an event that satisfies `is_match`.
    pub(super) fn has_just_emitted(&self, is_match: fn(&Event) -> bool) -> bool {
        self.last_steps()
            .iter()
            .flat_map(Step::events)
            .any(is_match)
    }

    /// Returns whether the newest pod of [`Scene::Zones`] has started on a volume that is older than
    /// the pod.
    pub(super) fn has_reused_volume(&self) -> bool {
        self.is_used_on(NODE_B) && self.created > self.created_before_volume
    }

    /// Returns the PV of the figure's PVC, if it has one.
    #[must_use]
    pub fn volume(&self) -> Option<&Volume> {
        let world = self.history.now();
        world.volume_of(latest_claim(world)).ok()
    }

    /// Returns the StorageClass of the PV or, without one, of the next PVC.
    #[must_use]
    pub fn class(&self) -> Class {
        let volume = self.volume();
        volume.map_or(self.next_class, |it| Class::from_id(it.class))
    }

    /// Returns whether a PVC has ever named this StorageClass.
    #[must_use]
    pub fn has_used(&self, used: Class) -> bool {
        self.history.events().any(|event| {
            matches!(event, Event::ClaimCreated { class, .. } if Class::from_id(*class) == used)
        })
    }

    /// Returns whether the PV is of another StorageClass than an earlier PV.
    #[must_use]
    pub fn has_changed_class(&self) -> bool {
        self.volume().is_some() && Class::ALL.into_iter().all(|class| self.has_used(class))
    }

    /// Returns whether node-a is cut off from the control plane.
    #[must_use]
    pub fn is_cut_off(&self) -> bool {
        self.contact != Contact::Responding
    }

    /// Returns whether node-a has the volume mounted, and cannot report an unmount.
    #[must_use]
    pub fn is_mounted_out_of_reach(&self) -> bool {
        self.is_cut_off() && self.is_used_on(NODE_A)
    }

    /// Returns whether an unmount was requested that node-a has yet to confirm.
    #[must_use]
    pub fn awaits_unmount(&self) -> bool {
        self.contact == Contact::StopUnanswered && self.is_used_on(NODE_A)
    }

    /// Returns whether the reader's last action was an unmount that did not reach node-a.
    #[must_use]
    pub fn has_just_gone_unanswered(&self) -> bool {
        self.last_change == Some(Change::Action(UserAction::UnmountAll))
            && self.is_mounted_out_of_reach()
    }

    /// Returns why the last step of the reader's last action was rejected, if it was.
    #[must_use]
    pub fn rejection(&self) -> Option<&Rejection> {
        self.last_steps().last()?.rejection()
    }

    /// Returns whether the volume is attached to this node.
    #[must_use]
    pub fn is_attached_to(&self, node: NodeId) -> bool {
        self.volume()
            .is_some_and(|volume| volume.attachment_on(node).is_some())
    }

    /// Returns the pods on this node that mount the volume.
    fn pods_on(&self, node: NodeId) -> &[Name] {
        let attachment = self.volume().and_then(|volume| volume.attachment_on(node));
        attachment.map_or(&[], |it| &it.pods)
    }

    /// Returns whether a pod on this node mounts the volume.
    #[must_use]
    pub fn is_used_on(&self, node: NodeId) -> bool {
        !self.pods_on(node).is_empty()
    }

    /// Returns the unconfirmed pods, which may still be running after a force detach.
    #[must_use]
    pub fn unconfirmed(&self) -> &[PodRef] {
        self.volume().map_or(&[], |volume| &volume.unconfirmed)
    }

    /// Returns whether a pod on this node mounts the volume, or is unconfirmed.
    #[must_use]
    pub fn may_be_used_on(&self, node: NodeId) -> bool {
        self.is_used_on(node) || self.unconfirmed().iter().any(|pod| pod.node == node)
    }

    /// Returns whether a pod on node-b uses the intact volume, and no older pod may still be
    /// running.
    #[must_use]
    pub fn has_moved_safely(&self) -> bool {
        self.is_used_on(NODE_B) && self.unconfirmed().is_empty() && !self.is_damaged()
    }

    /// Returns whether two nodes may be writing to block storage right now.
    #[must_use]
    pub fn has_two_writers(&self) -> bool {
        self.volume()
            .is_some_and(|volume| volume.rival_writers().next().is_some())
    }

    /// Returns whether two nodes have written to block storage at the same time. Stopping one of
    /// the writers does not repair the data.
    #[must_use]
    pub fn is_damaged(&self) -> bool {
        self.writes.iter().any(|(_, rival)| rival.is_some())
    }

    /// Returns why the volume cannot be attached to a node, or `None` if it can be or already is.
    #[must_use]
    pub fn attach_rejection(&self, node: NodeId) -> Option<Rejection> {
        let world = self.history.now();
        let claim = latest_claim(world);
        world.decide(&Command::Attach { claim, node }).err()
    }

    /// Returns the node that a rejection concerns: the node that could not get the volume, or else
    /// the node whose pods still have the volume mounted.
    pub(super) fn node_concerned(&self, rejection: &Rejection) -> Option<NodeId> {
        match *rejection {
            Rejection::ZoneMismatch { node, .. }
            | Rejection::AttachedElsewhere { node, .. }
            | Rejection::NotAttachedToNode { node, .. } => Some(node),
            _ => self
                .history
                .now()
                .node_ids()
                .find(|&node| self.is_used_on(node)),
        }
    }

    /// Returns the node that the rejection of the last step concerns.
    pub(super) fn rejected_node(&self) -> Option<NodeId> {
        self.node_concerned(self.rejection()?)
    }

    /// Returns the rule that a real cluster would report for a pod with this rejection. Kubernetes
    /// schedules a pod, attaches its volume and then mounts it, and stops at the first failure. A
    /// rejected mount is therefore reported as a failed attach if the attach would fail too.
    pub(super) fn root_cause(&self, rejection: &Rejection) -> Rule {
        let attach_rejection = match *rejection {
            Rejection::NotAttachedToNode { node, .. } => self.attach_rejection(node),
            _ => None,
        };
        let has_its_only_pod = self.settings.mode == AccessMode::ReadWriteOncePod
            && self.volume().is_some_and(|volume| volume.mount_count() > 0);
        match attach_rejection.as_ref().unwrap_or(rejection).rule() {
            // The scheduler rejects a second pod, so no attach is ever tried for it.
            Rule::AttachedElsewhere if has_its_only_pod => Rule::ReadWriteOncePodConflict,
            rule => rule,
        }
    }
}
