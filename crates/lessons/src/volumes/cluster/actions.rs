//! Translates the reader's actions into commands for the simulator.

use super::{Change, Cluster, Contact};
use crate::volumes::{NODE_A, Scene, UserAction, latest_claim};
use alloc::vec::Vec;
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::volume::{Command, Event, PodRef};

impl Cluster {
    pub(in crate::volumes) fn apply(&mut self, action: UserAction) {
        let state = |it: &Cluster| {
            let (world, waiting) = (it.history.now().clone(), it.waiting.clone());
            (world, waiting, it.writes.len(), it.next_class, it.contact)
        };
        let before = state(self);
        self.first_new_step = self.history.past().len();
        self.perform(action);
        self.last_change = Some(if before == state(self) {
            Change::Nothing
        } else {
            Change::Action(action)
        });
    }

    fn perform(&mut self, action: UserAction) {
        let claim = latest_claim(self.history.now());
        let command = match action {
            UserAction::UseClass(class) => {
                self.next_class = class;
                return;
            }
            UserAction::ToggleCutOff if self.is_cut_off() => return self.reconnect(),
            UserAction::ToggleCutOff => return self.lose_contact(Contact::CutOff),
            UserAction::UnmountAll if self.is_mounted_out_of_reach() => {
                return self.lose_contact(Contact::StopUnanswered);
            }
            UserAction::StartPod(node) => {
                self.create_pod(node);
                self.attach_and_mount(self.waiting.len() - 1);
                return;
            }
            // The reader takes the place of the controllers, for the one pod of this scene.
            UserAction::Attach(node) if self.scene == Scene::AttachMount => {
                self.execute(Command::Attach { claim, node });
                return;
            }
            UserAction::Mount(node) if self.scene == Scene::AttachMount => {
                let pod = Name::numbered("web-", self.created);
                if self.execute(Command::Mount { claim, node, pod }) {
                    self.waiting.clear();
                }
                return;
            }
            UserAction::StopPods(node) => {
                self.waiting.retain(|pod| pod.node != node);
                self.unmount(node, self.pods_on(node).to_vec());
                let node = Some(node);
                Command::Detach { claim, node }
            }
            UserAction::Attach(node) => Command::Attach { claim, node },
            UserAction::Mount(node) => self.history.now().next_mount(claim, node),
            UserAction::UnmountAll => Command::UnmountAll { claim },
            UserAction::Detach => Command::Detach { claim, node: None },
            UserAction::ForceDetach => Command::ForceDetach { claim, node: None },
            UserAction::DeleteClaim => Command::DeleteClaim { claim },
            UserAction::CreateClaim => Command::CreateClaim(self.settings.claim(self.next_class)),
        };
        if self.execute(command) {
            self.retry(action == UserAction::CreateClaim);
        }
    }

    /// Leaves node-a out of reach. Its pods write another line, which shows that they still run.
    fn lose_contact(&mut self, contact: Contact) {
        self.contact = contact;
        let pods = self.pods_on(NODE_A).to_vec();
        self.writes.extend(pods.into_iter().map(|pod| (pod, None)));
    }

    /// Reconnects node-a. Its kubelet stops the pods that Kubernetes has given up in the meantime.
    fn reconnect(&mut self) {
        let unconfirmed = self.unconfirmed().iter().filter(|it| it.node == NODE_A);
        let mut pods = Vec::from_iter(unconfirmed.map(|it| it.pod.clone()));
        if self.contact == Contact::StopUnanswered {
            pods.extend_from_slice(self.pods_on(NODE_A));
        }
        self.contact = Contact::Responding;
        self.unmount(NODE_A, pods);
    }

    fn unmount(&mut self, node: NodeId, pods: Vec<Name>) {
        let claim = latest_claim(self.history.now());
        for pod in pods {
            self.execute(Command::Unmount { claim, node, pod });
        }
    }

    /// Applies a command, and returns whether it was accepted.
    fn execute(&mut self, command: Command) -> bool {
        let step = self.history.apply(command);
        let is_accepted = step.outcome.is_ok();
        for event in step.events().to_vec() {
            match event {
                Event::Provisioned { .. } => self.created_before_volume = self.created,
                Event::Mounted { pod, .. } => {
                    let rival = self.volume().and_then(|it| it.rival_writers().next());
                    self.writes.push((pod, rival.map(|it| it.pod.clone())));
                }
                _ => {}
            }
        }
        is_accepted
    }

    pub(super) fn create_pod(&mut self, node: NodeId) {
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
        let has_started = self.execute(Command::Attach { claim, node })
            && self.execute(Command::Mount { claim, node, pod });
        if has_started {
            self.waiting.remove(index);
        }
        has_started
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::volumes::{NODE_B, Settings};
    use UserAction::{
        CreateClaim, Detach, ForceDetach, StartPod, StopPods, ToggleCutOff, UnmountAll,
    };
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
    fn a_cut_off_node_keeps_its_pod_until_it_hears_that_the_pod_should_stop() {
        let moving = |actions| pods(Scene::Moving, Settings::default(), actions);
        let actions = [
            StartPod(NODE_B),
            ToggleCutOff,
            UnmountAll,
            Detach,
            ToggleCutOff,
            Detach,
        ];
        assert_eq!(moving(&actions[..4]), ["web-1@0 ", "web-2@1 "]);
        assert_eq!(moving(&actions[..5]), ["", "web-2@1 "]);
        assert_eq!(moving(&actions), ["web-2@1 ", ""]);
        assert_eq!(moving(&[ToggleCutOff, ToggleCutOff]), ["web-1@0 ", ""]);
    }

    #[test]
    fn a_force_detach_corrupts_the_file_unless_the_old_node_returns_first() {
        let is_damaged = |then: [UserAction; 2]| {
            let mut cluster = Cluster::new(Scene::Moving, Settings::default());
            let actions = [ToggleCutOff, ForceDetach].into_iter().chain(then);
            actions.for_each(|action| cluster.apply(action));
            assert_eq!(cluster.unconfirmed(), []);
            cluster.is_damaged()
        };
        assert!(is_damaged([StartPod(NODE_B), ToggleCutOff]));
        assert!(!is_damaged([ToggleCutOff, StartPod(NODE_B)]));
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
