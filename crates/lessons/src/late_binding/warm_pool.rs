//! The `warm-pool` figure, in which the reader performs the steps of the orchestrator: the service
//! that claims a running pod from the warm pool and mounts a volume in it. A session lasts from the
//! creation of a SandboxClaim until its deletion.

use super::{Scenario, mount_command, ready_command};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::names::Name;
use tsunagu_model::sandbox::presets::{self, POD, SESSION, VOLUME};
use tsunagu_model::sandbox::{
    Agent, Cascade, ClaimId, Command, Cwd, MountPropagation, MountView, PodId, Rejection, Rule,
    Setup, Template, VolumeSpec, World,
};
use tsunagu_model::{Model, variants};

/// A step of the orchestrator.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Step {
    /// Creates a SandboxClaim, and adds the finalizer to the pod that it adopts.
    Claim,
    /// Calls the node daemon to mount the volume in the pod's emptyDir.
    Mount,
    /// Calls the node daemon to write `.ready`. If the agent detects that file, it starts and
    /// writes one file of its own.
    Signal,
    /// Deletes the SandboxClaim, stops the agent, unmounts the volume and removes the finalizers.
    Pause,
}

impl Step {
    /// All steps, in order.
    pub const ALL: [Step; 4] = variants();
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

    /// Returns whether the template has this setting.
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
    /// Toggles a setting, and replays all steps with the changed template.
    Toggle(Setting),
}

/// The progress of the current session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Status {
    /// No session has started.
    Idle,
    /// The SandboxClaim has a pod, and nothing is mounted.
    Claimed,
    /// The volume is mounted, and visible in the pod.
    Mounted,
    /// The volume is mounted on the node, but not visible in the pod.
    MountNotVisible,
    /// The agent is working on the volume, which no earlier pod has written to.
    Working,
    /// The agent is working on the volume, which has the files of an earlier pod.
    Resumed,
    /// The agent started because `.ready` is visible, but the volume is not.
    WorkingOutsideVolume,
    /// The agent cannot see `.ready`.
    ReadyNotVisible,
    /// The SandboxClaim and its pod are gone.
    Paused,
}

/// The cluster after the reader's actions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WarmPool {
    /// The state of the simulator.
    pub world: World,
    /// The reason that the last action was rejected, if it was.
    pub rejection: Option<Rejection>,
    /// Whether the last action changed a setting, and so replayed earlier steps.
    pub is_replayed: bool,
    /// Whether the most recent [`Step::Pause`] unmounted a volume.
    pub pause_unmounted: bool,
}

impl WarmPool {
    /// Returns the SandboxClaim of the current session.
    #[must_use]
    pub fn claim(&self) -> Option<ClaimId> {
        let claim = self.world.claim_ids().last()?;
        (!self.world.claims()[claim.index()].removed).then_some(claim)
    }

    /// Returns the pod of the current session.
    #[must_use]
    pub fn pod(&self) -> Option<PodId> {
        self.world.pod_of(self.claim()?)
    }

    /// Returns the pods that are in the pool, oldest first.
    pub fn pool_members(&self) -> impl Iterator<Item = PodId> {
        self.world
            .pod_ids()
            .filter(|&pod| self.world.claim_of(pod).is_none())
    }

    /// Returns the progress of the current session.
    #[must_use]
    pub fn status(&self) -> Status {
        let world = &self.world;
        let Some(pod) = self.pod().map(|id| world.pod(id)) else {
            return if world.claims().is_empty() {
                Status::Idle
            } else {
                Status::Paused
            };
        };
        match pod.agent {
            Agent::Working(Cwd::Directory) => Status::WorkingOutsideVolume,
            Agent::Working(_) if world.volume(VOLUME).written_by.len() > 1 => Status::Resumed,
            Agent::Working(_) => Status::Working,
            _ if pod.signaled => Status::ReadyNotVisible,
            _ if pod.mounts.is_empty() => Status::Claimed,
            _ if matches!(world.mount_view(pod), MountView::Volume(_)) => Status::Mounted,
            _ => Status::MountNotVisible,
        }
    }

    fn new(template: Template) -> WarmPool {
        let mut world = World::new(Setup {
            template,
            ..presets::setup()
        });
        let spec = VolumeSpec {
            files: 1,
            ..VolumeSpec::new(Name::new_unchecked("data-1"))
        };
        // The simulator normally rejects a mount if the template lacks a required setting. Disable
        // that check, so that the reader can see the consequences.
        let bypass = Command::BypassGuard {
            guard: Rule::IncompatibleTemplate,
            bypass: true,
        };
        for command in [Command::CreateVolume { spec }, bypass, Command::Settle] {
            // None of these is rejected in a new cluster.
            let _ = world.apply(&command);
        }
        WarmPool {
            world,
            rejection: None,
            is_replayed: false,
            pause_unmounted: false,
        }
    }

    /// Returns the state after a step. Without a session, the step is tried on a pod in the pool,
    /// so that the simulator rejects it with a specific rule.
    fn world_after(&self, step: Step) -> Result<World, Rejection> {
        let mut world = self.world.clone();
        world.run_until_stable();
        let pod = self
            .pod()
            .or_else(|| self.pool_members().next())
            .unwrap_or(POD);
        match step {
            Step::Claim => {
                // SandboxClaims are named `session-1`, `session-2` and so on. If one exists, reuse
                // its name so that the simulator rejects the new one as a duplicate.
                let index = self.claim().map_or(world.claims().len(), ClaimId::index);
                let claim = ClaimId::from_index(index as u32);
                world.apply(&presets::claim(index + 1))?;
                world.apply(&Command::SelectVolume {
                    claim,
                    volume: VOLUME,
                })?;
                // Delay the replacement pod's start until the next step, so that the reader can see
                // the pool refill.
                let is_start =
                    |command: &Command| matches!(command, Command::StartContainers { .. });
                while let Some(command) = world.due_actions().into_iter().find(|due| !is_start(due))
                {
                    world.apply(&command)?;
                }
                if let Some(pod) = world.pod_of(claim) {
                    world.apply(&Command::AddFinalizer { pod })?;
                }
            }
            Step::Mount => {
                world.apply(&mount_command(pod))?;
            }
            Step::Signal => {
                world.apply(&ready_command(pod))?;
                world.run_until_stable();
                // The step succeeds even if the agent cannot write.
                let _ = world.apply(&Command::Write { pod });
            }
            Step::Pause => {
                let claim = world.claim_ids().last().unwrap_or(SESSION);
                world.apply(&Command::DeleteClaim {
                    claim,
                    cascade: Cascade::Background,
                })?;
                while let Some(command) = world.next_pause_step(claim) {
                    world.apply(&command)?;
                }
                world.run_until_stable();
            }
        }
        Ok(world)
    }
}

impl Scenario for WarmPool {
    type Action = Action;
    type Discovery = Status;

    const SLUG: &'static str = "warm-pool";
    const DISCOVERIES: &'static [Status] = &[
        Status::Working,
        Status::Resumed,
        Status::WorkingOutsideVolume,
        Status::ReadyNotVisible,
    ];

    fn replay(actions: &[Action]) -> WarmPool {
        let mut template = Template::LATE_BINDING;
        let mut steps = Vec::new();
        for &action in actions {
            match action {
                Action::Perform(step) => steps.push(step),
                Action::Toggle(setting) => setting.toggle(&mut template),
            }
        }
        let mut state = WarmPool::new(template);
        for &step in &steps {
            match state.world_after(step) {
                Ok(world) => {
                    if step == Step::Pause {
                        state.pause_unmounted = state
                            .pod()
                            .is_some_and(|pod| !state.world.pod(pod).mounts.is_empty());
                    }
                    state.world = world;
                    state.rejection = None;
                }
                Err(rejection) => state.rejection = Some(rejection),
            }
        }
        if let Some(Action::Toggle(_)) = actions.last() {
            state.rejection = None;
            state.is_replayed = !state.world.claims().is_empty();
        }
        state
    }

    fn outcome_slug(&self) -> &'static str {
        self.rejection
            .as_ref()
            .map_or(self.status().into(), |rejection| rejection.rule.as_str())
    }

    fn shows(&self, status: Status) -> bool {
        // Once a pod has written to the volume, later sessions are `Resumed` instead of `Working`.
        self.status() == status || (status == Status::Working && self.status() == Status::Resumed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Step::{Claim, Mount, Pause, Signal};

    fn after(steps: &[Step]) -> WarmPool {
        let actions: Vec<Action> = steps.iter().copied().map(Action::Perform).collect();
        WarmPool::replay(&actions)
    }

    #[test]
    fn session_resumes_in_another_pod_with_its_files() {
        let first = after(&[Claim, Mount, Signal]);
        let second = after(&[Claim, Mount, Signal, Pause, Claim, Mount, Signal]);
        assert_eq!(first.status(), Status::Working);
        assert_eq!(second.status(), Status::Resumed);
        assert_ne!(first.pod(), second.pod());
        assert_eq!(second.world.volume(VOLUME).files(), 3);
        assert_eq!(second.world.violations(), []);
    }

    #[test]
    fn pool_refills_after_a_claim() {
        let running = |state: WarmPool| -> Vec<bool> {
            let world = &state.world;
            state
                .pool_members()
                .map(|pod| world.is_running(world.pod(pod)))
                .collect()
        };
        assert_eq!(running(after(&[Claim])), [true, false]);
        assert_eq!(running(after(&[Claim, Mount])), [true, true]);
    }

    #[test]
    fn step_out_of_order_is_rejected_and_changes_nothing() {
        let cases: [(&[Step], Rule); 6] = [
            (&[Mount], Rule::MountBeforeOwnership),
            (&[Pause], Rule::UnknownClaim),
            (&[Claim, Claim], Rule::ClaimExists),
            (&[Claim, Signal], Rule::SignalBeforeMount),
            (&[Claim, Mount, Mount], Rule::AlreadyMounted),
            (&[Claim, Pause, Pause], Rule::UnknownClaim),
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
            let [claim, mount, signal] = [Claim, Mount, Signal].map(Action::Perform);
            WarmPool::replay(&[claim, mount, signal, Action::Toggle(setting)]).status()
        };
        assert_eq!(
            without(Setting::HostToContainer),
            Status::WorkingOutsideVolume
        );
        assert_eq!(without(Setting::ForceShared), Status::ReadyNotVisible);
    }
}
