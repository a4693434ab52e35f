//! A volume that is mounted on a node, inside the emptyDir of a running pod: how it reaches the pod,
//! and what becomes of its files when the pod is deleted.
//!
//! The [lesson](super) defines *session*, *agent* and *node daemon*.

use super::{Scenario, mount_command, ready_command};
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::presets::{self, POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    Agent, Command, Cwd, MountPropagation, MountView, Rejection, Rule, Setup, Template, Volume,
    VolumeSpec, World,
};
use tsunagu_model::{Model, variants};

/// The names of the files that the user has on the volume before the session.
pub const USER_FILES: [&str; 2] = ["thesis.md", "budget.csv"];

/// Something that the reader does to the session's pod.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Step {
    /// Calls the node daemon to mount the volume in the pod's emptyDir.
    Mount,
    /// Calls the node daemon to write `.ready`. If the agent detects that file, it starts and
    /// writes one file of its own.
    Signal,
    /// Stops the agent, and calls the node daemon to unmount the volume.
    Unmount,
    /// Deletes the pod, as `kubectl delete pod` or a drain does.
    DeletePod,
}

impl Step {
    /// All steps, in order.
    pub const ALL: [Step; 4] = variants();

    fn commands(self) -> Vec<Command> {
        match self {
            Step::Mount => vec![mount_command(POD)],
            Step::Signal => vec![ready_command(POD)],
            Step::Unmount => vec![
                Command::StopAgent { pod: POD },
                Command::Unmount {
                    pod: POD,
                    lazy: false,
                },
            ],
            Step::DeletePod => vec![Command::DeletePod {
                pod: POD,
                force: false,
            }],
        }
    }
}

/// A setting of the SandboxTemplate that late binding requires.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
pub enum Setting {
    /// `mountPropagation: HostToContainer` on the volume mount.
    HostToContainer,
    /// The `dev.gvisor.empty-dir.VOLUME.force-shared` annotation.
    #[strum(serialize = "force-shared")]
    ForceShared,
}

impl Setting {
    /// Both settings.
    pub const ALL: [Setting; 2] = variants();

    /// Returns whether a SandboxTemplate has this setting.
    #[must_use]
    pub fn is_on(self, template: &Template) -> bool {
        match self {
            Setting::HostToContainer => template.propagation == MountPropagation::HostToContainer,
            Setting::ForceShared => template.force_shared,
        }
    }

    fn toggle(self, template: &mut Template) {
        match self {
            Setting::HostToContainer if self.is_on(template) => {
                template.propagation = MountPropagation::None
            }
            Setting::HostToContainer => template.propagation = MountPropagation::HostToContainer,
            Setting::ForceShared => template.force_shared = !template.force_shared,
        }
    }
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// Performs a step.
    Perform(Step),
    /// Toggles a setting of the SandboxTemplate, and replays all steps with the changed template.
    Toggle(Setting),
}

/// The progress of the session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Status {
    /// The SandboxClaim has a pod, and nothing is mounted.
    Claimed,
    /// The volume is mounted, and visible in the pod.
    Mounted,
    /// The volume is mounted on the node, but not visible in the pod.
    MountNotVisible,
    /// The agent is working on the volume.
    Working,
    /// The agent started because `.ready` is visible, but the volume is not.
    WorkingOutsideVolume,
    /// The agent cannot see `.ready`.
    ReadyNotVisible,
    /// The agent has exited, and the volume is no longer mounted.
    Unmounted,
    /// The pod has stopped, and the volume has its files.
    FilesKept,
    /// The pod has stopped, and the kubelet has deleted the files of the volume.
    FilesWiped,
}

/// The state of the `host-mount` or `unmount` figure after the reader's actions. The user's session
/// runs in the pod [`POD`], and its files are on [`VOLUME`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostMount {
    /// The state of the simulator.
    pub world: World,
    /// The last action, if it was a step that changed the [`status`](HostMount::status).
    pub performed: Option<Step>,
    /// The reason that the last action was rejected, if it was.
    pub rejection: Option<Rejection>,
    /// The volume as it was before the kubelet deleted its files, or `None` if they were not
    /// deleted.
    pub before_wipe: Option<Volume>,
}

impl HostMount {
    /// Returns the progress of the session.
    #[must_use]
    pub fn status(&self) -> Status {
        let pod = self.world.pod(POD);
        match pod.agent {
            _ if self.before_wipe.is_some() => Status::FilesWiped,
            _ if pod.terminating => Status::FilesKept,
            Agent::Exited => Status::Unmounted,
            Agent::Working(Cwd::Directory) => Status::WorkingOutsideVolume,
            Agent::Working(_) => Status::Working,
            _ if pod.signaled => Status::ReadyNotVisible,
            _ if pod.mounts.is_empty() => Status::Claimed,
            _ if matches!(self.world.mount_view(pod), MountView::Volume(_)) => Status::Mounted,
            _ => Status::MountNotVisible,
        }
    }

    /// Returns a session that has claimed its pod. Both have their finalizer, as in the guide.
    fn new(template: Template) -> HostMount {
        let mut world = World::new(Setup {
            template,
            ..presets::setup()
        });
        let spec = VolumeSpec {
            files: USER_FILES.len() as u32,
            ..VolumeSpec::new(Name::new_unchecked("data-1"))
        };
        let bypass = |guard| Command::BypassGuard {
            guard,
            bypass: true,
        };
        for command in [
            Command::CreateVolume { spec },
            // The simulator normally rejects a mount if the template lacks a required setting, and
            // the deletion of a pod that has a mount. The reader is to see the consequences.
            bypass(Rule::IncompatibleTemplate),
            bypass(Rule::UnmountFirst),
            Command::Settle,
            presets::claim(1),
            Command::SelectVolume {
                claim: SESSION,
                volume: VOLUME,
            },
            Command::Settle,
            Command::AddFinalizer { pod: POD },
        ] {
            // None of these is rejected in a new cluster.
            let _ = world.apply(&command);
        }
        HostMount {
            world,
            performed: None,
            rejection: None,
            before_wipe: None,
        }
    }

    /// Performs a step, and lets the cluster react. A rejected step changes nothing.
    fn perform(&mut self, step: Step) -> Result<(), Rejection> {
        let mut world = self.world.clone();
        for command in step.commands() {
            world.apply(&command)?;
        }
        world.run_until_stable();
        if step == Step::Signal {
            // The step succeeds even if the agent cannot write.
            let _ = world.apply(&Command::Write { pod: POD });
        }
        let before = self.world.volume(VOLUME);
        if world.volume(VOLUME).files() < before.files() {
            self.before_wipe = Some(before.clone());
        }
        self.world = world;
        Ok(())
    }
}

impl Scenario for HostMount {
    type Action = Action;
    type Discovery = Status;

    const SLUG: &'static str = "host-mount";

    fn replay(actions: &[Action]) -> HostMount {
        let mut template = Template::LATE_BINDING;
        for action in actions {
            if let Action::Toggle(setting) = action {
                setting.toggle(&mut template);
            }
        }
        let mut state = HostMount::new(template);
        for &action in actions {
            (state.performed, state.rejection) = (None, None);
            if let Action::Perform(step) = action {
                let before = state.status();
                state.rejection = state.perform(step).err();
                state.performed = (state.status() != before).then_some(step);
            }
        }
        state
    }

    fn outcome_slug(&self) -> &'static str {
        self.rejection
            .as_ref()
            .map_or(self.status().into(), |rejection| rejection.rule.as_str())
    }

    fn shows(&self, status: Status) -> bool {
        self.status() == status
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Step::{DeletePod, Mount, Signal, Unmount};

    fn after(steps: &[Step]) -> HostMount {
        let actions: Vec<Action> = steps.iter().copied().map(Action::Perform).collect();
        HostMount::replay(&actions)
    }

    #[test]
    fn deleting_the_pod_deletes_the_files_unless_the_volume_is_unmounted_first() {
        let result = |steps: &[Step]| {
            let state = after(steps);
            (state.status(), state.world.volume(VOLUME).files())
        };
        assert_eq!(result(&[Mount, Signal]), (Status::Working, 3));
        assert_eq!(result(&[Mount, Signal, Unmount]), (Status::Unmounted, 3));
        assert_eq!(
            result(&[Mount, Signal, Unmount, DeletePod]),
            (Status::FilesKept, 3)
        );
        assert_eq!(result(&[Mount, Signal, DeletePod]), (Status::FilesWiped, 0));
        assert_eq!(
            result(&[Mount, Signal, DeletePod, Unmount]),
            (Status::FilesWiped, 0)
        );
    }

    #[test]
    fn a_repeated_deletion_performs_nothing() {
        assert_eq!(
            after(&[Mount, Signal, DeletePod]).performed,
            Some(DeletePod)
        );
        assert_eq!(
            after(&[Mount, Signal, DeletePod, DeletePod]).performed,
            None
        );
    }

    #[test]
    fn step_out_of_order_is_rejected_and_changes_nothing() {
        let cases: [(&[Step], Rule); 2] = [
            (&[Signal], Rule::SignalBeforeMount),
            (&[Mount, Mount], Rule::AlreadyMounted),
        ];
        for (steps, rule) in cases {
            let state = after(steps);
            assert_eq!(state.outcome_slug(), rule.as_str());
            assert_eq!(state.world, after(&steps[..steps.len() - 1]).world);
        }
    }

    #[test]
    fn agent_cannot_use_the_volume_if_either_setting_is_off() {
        let without = |setting| {
            let [mount, signal] = [Mount, Signal].map(Action::Perform);
            HostMount::replay(&[mount, signal, Action::Toggle(setting)]).status()
        };
        assert_eq!(
            without(Setting::HostToContainer),
            Status::WorkingOutsideVolume
        );
        assert_eq!(without(Setting::ForceShared), Status::ReadyNotVisible);
    }
}
