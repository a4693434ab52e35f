//! One cluster of a figure: the volume simulator, and the pods that wait for the volume.
//!
//! A *step* is one simulator command with its outcome. One action of the reader can take several
//! steps. A pod is *unconfirmed* if it may still be running after a force detach.

use super::demo::{History, NODE_A, NODE_B, Setting, Settings, UserAction, latest_claim};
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
    /// Each pod that has mounted the volume, oldest first. If the pod corrupted the data by writing
    /// at the same time as a pod on another node, it is paired with the name of that pod (see
    /// [`Volume::rival_writers`]).
    pub mounts: Vec<(Name, Option<Name>)>,
    /// The number of pods that have been created, so that no name is used twice.
    created: usize,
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
            mounts: Vec::new(),
            created: 0,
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

    /// Returns the PV of the figure's PVC, if it has one.
    #[must_use]
    pub fn volume(&self) -> Option<&Volume> {
        let world = self.history.now();
        world.volume_of(latest_claim(world)).ok()
    }

    /// Returns why the last step was rejected, if it was.
    #[must_use]
    pub fn rejection(&self) -> Option<&Rejection> {
        self.history.last()?.rejection()
    }

    /// Returns whether the volume is attached to this node.
    #[must_use]
    pub fn is_attached_to(&self, node: NodeId) -> bool {
        self.volume()
            .is_some_and(|volume| volume.attachment_on(node).is_some())
    }

    /// Returns whether a pod on this node mounts the volume.
    #[must_use]
    pub fn is_used_on(&self, node: NodeId) -> bool {
        let attachment = self.volume().and_then(|volume| volume.attachment_on(node));
        attachment.is_some_and(|it| !it.pods.is_empty())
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

    /// Returns whether a pod on node-b uses the volume, and no older pod may still be running.
    #[must_use]
    pub fn has_moved_safely(&self) -> bool {
        self.is_used_on(NODE_B) && self.unconfirmed().is_empty()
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
        self.mounts.iter().any(|(_, rival)| rival.is_some())
    }

    /// Returns why the volume cannot be attached to a node, or `None` if it can be or already is.
    #[must_use]
    pub fn attach_rejection(&self, node: NodeId) -> Option<Rejection> {
        let world = self.history.now();
        world
            .decide(&UserAction::Attach(node).command(self.settings, world))
            .err()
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

    pub(super) fn apply(&mut self, action: UserAction) {
        let (world, waiting) = (self.history.now().clone(), self.waiting.clone());
        self.first_new_step = self.history.past().len();
        self.perform(action);
        let is_unchanged = world == *self.history.now() && waiting == self.waiting;
        self.last_change = Some(if is_unchanged {
            Change::Nothing
        } else {
            Change::Action(action)
        });
    }

    fn perform(&mut self, action: UserAction) {
        let claim = latest_claim(self.history.now());
        match action {
            UserAction::StartPod(node) => {
                self.create_pod(node);
                self.attach_and_mount(self.waiting.len() - 1);
            }
            UserAction::StopPods(node) => {
                self.waiting.retain(|pod| pod.node != node);
                let attachment = self.volume().and_then(|volume| volume.attachment_on(node));
                for pod in attachment.map(|it| it.pods.clone()).unwrap_or_default() {
                    self.execute(Command::Unmount { claim, node, pod });
                }
                self.run(action);
                self.retry(false);
            }
            // The reader takes the place of the controllers, for the one pod of this scene.
            UserAction::Mount(node) if self.scene == Scene::AttachMount => {
                let pod = Name::numbered("web-", self.created);
                if self.execute(Command::Mount { claim, node, pod }) {
                    self.waiting.clear();
                }
            }
            _ => {
                if self.run(action) && self.scene != Scene::AttachMount {
                    self.retry(action == UserAction::CreateClaim);
                }
            }
        }
    }

    fn run(&mut self, action: UserAction) -> bool {
        self.execute(action.command(self.settings, self.history.now()))
    }

    /// Applies a command, and returns whether it was accepted.
    fn execute(&mut self, command: Command) -> bool {
        let step = self.history.apply(command);
        let is_accepted = step.outcome.is_ok();
        let mounted = step.events().iter().find_map(|event| match event {
            Event::Mounted { pod, .. } => Some(pod.clone()),
            _ => None,
        });
        if let Some(pod) = mounted {
            let rival = self.volume().and_then(|it| it.rival_writers().next());
            self.mounts.push((pod, rival.map(|it| it.pod.clone())));
        }
        is_accepted
    }

    fn create_pod(&mut self, node: NodeId) {
        self.created += 1;
        let pod = Name::numbered("web-", self.created);
        self.waiting.push(PodRef { node, pod });
    }

    /// Starts each waiting pod that can start now. A pod that still cannot start is recorded as a
    /// rejected step only if `is_new_attempt`, because the controllers report a failure once.
    fn retry(&mut self, is_new_attempt: bool) {
        let mut index = 0;
        while let Some(pod) = self.waiting.get(index) {
            let is_tried = is_new_attempt || self.attach_rejection(pod.node).is_none();
            index += usize::from(!(is_tried && self.attach_and_mount(index)));
        }
    }

    /// Tries to start the waiting pod with this index, and returns whether it started.
    fn attach_and_mount(&mut self, index: usize) -> bool {
        let PodRef { node, pod } = self.waiting[index].clone();
        let claim = latest_claim(self.history.now());
        let has_started =
            self.run(UserAction::Attach(node)) && self.execute(Command::Mount { claim, node, pod });
        if has_started {
            self.waiting.remove(index);
        }
        has_started
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use UserAction::{CreateClaim, Detach, StartPod, StopPods, UnmountAll};
    use alloc::format;
    use alloc::string::String;

    /// Returns the running pods and then the waiting ones, each with the index of its node.
    fn pods(scene: Scene, settings: Settings, actions: &[UserAction]) -> [String; 2] {
        let mut cluster = Cluster::new(scene, settings);
        actions.iter().for_each(|&action| cluster.apply(action));
        let name = |node: NodeId, pod: &Name| format!("{pod}@{} ", node.index());
        let attachments = cluster.volume().into_iter().flat_map(|it| &it.attachments);
        let running = attachments.flat_map(|it| it.pods.iter().map(|pod| name(it.node, pod)));
        let waiting = cluster.waiting.iter().map(|it| name(it.node, &it.pod));
        [running.collect(), waiting.collect()]
    }

    #[test]
    fn a_pod_waits_on_its_node_and_starts_once_the_volume_is_free() {
        let sharing = |actions| pods(Scene::Sharing, Settings::default(), actions);
        let actions = [StartPod(NODE_B), StartPod(NODE_A), StopPods(NODE_A)];
        assert_eq!(sharing(&actions[..2]), ["web-1@0 web-3@0 ", "web-2@1 "]);
        assert_eq!(sharing(&actions), ["web-2@1 ", ""]);
        assert_eq!(
            sharing(&[StartPod(NODE_B), StopPods(NODE_B)]),
            ["web-1@0 ", ""]
        );

        let moving = |actions| pods(Scene::Moving, Settings::default(), actions);
        let actions = [StartPod(NODE_B), UnmountAll, Detach];
        assert_eq!(moving(&actions[..2]), ["", "web-2@1 "]);
        assert_eq!(moving(&actions), ["web-2@1 ", ""]);
    }

    #[test]
    fn a_pod_that_is_older_than_its_pvc_starts_when_that_is_created() {
        let actions = [StartPod(NODE_B), CreateClaim];
        assert_eq!(
            pods(Scene::Zones, Settings::default(), &actions),
            ["web-1@1 ", ""]
        );
    }
}
