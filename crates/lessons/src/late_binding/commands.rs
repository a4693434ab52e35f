//! The commands behind the steps of a session. They follow the guide's, with the figures' names.

use super::steps::{GuideStep, Stage};
use super::warm_pool::Step;
use alloc::format;
use alloc::string::String;

/// The part of the guide's architecture that runs a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Actor {
    /// The service that manages sessions, through the Kubernetes API.
    Orchestrator,
    /// The privileged pod on the sandbox's node, in that node's mount namespace.
    NodeDaemon,
}

impl Step {
    /// Returns the stages whose commands this step runs, depending on whether the volume was
    /// mounted before it.
    #[must_use]
    pub const fn stages(self, was_mounted: bool) -> &'static [Stage] {
        match self {
            Step::Claim => &[
                Stage::Step(GuideStep::ClaimFinalizer),
                Stage::Step(GuideStep::PodFinalizer),
            ],
            Step::Mount => &[Stage::Step(GuideStep::Mount)],
            Step::Signal => &[Stage::Step(GuideStep::Ready)],
            Step::Pause if was_mounted => &[
                Stage::Pause,
                Stage::Step(GuideStep::StopAgent),
                Stage::Step(GuideStep::Unmount),
            ],
            Step::Pause => &[Stage::Pause, Stage::Step(GuideStep::Release)],
        }
    }
}

/// Returns who performs a stage for a SandboxClaim and its pod, and how. The lesson's article
/// defines the shell variables. Returns `None` for what is not a step of one session.
///
/// The unmount includes the release, which must not run if the unmount fails.
#[must_use]
pub fn command(stage: Stage, claim: &str, pod: &str) -> Option<(Actor, String)> {
    let finalizers = |object: &str, name: &str, list: &str| {
        format!(
            "kubectl patch {object} {name} --type=merge \\\n  -p '{{\"metadata\":{{\"finalizers\":[{list}]}}}}'"
        )
    };
    let on_node = |command: &str| {
        let note = format!("# $DAEMON and $DIR must be those of {pod}.");
        Some((
            Actor::NodeDaemon,
            format!("{note}\nkubectl exec \"${{DAEMON:?}}\" -- nsenter -t 1 -m -- \\\n  {command}"),
        ))
    };
    let release = [
        finalizers("sandboxclaim", claim, ""),
        finalizers("pod", pod, ""),
    ]
    .join(" &&\n");
    let command = match stage {
        Stage::Step(GuideStep::ClaimFinalizer) => format!("kubectl apply -f {claim}.yaml"),
        Stage::Step(GuideStep::PodFinalizer) => {
            finalizers("pod", pod, "\"agent.sandbox/storage-cleanup\"")
        }
        Stage::Step(GuideStep::Mount) => {
            return on_node("mount --mkdir -t nfs \"${EXPORT:?}\" \"${DIR:?}/user_data\"");
        }
        Stage::Step(GuideStep::Ready) => return on_node("touch \"${DIR:?}/.ready\""),
        Stage::Pause => format!("kubectl delete sandboxclaim {claim} --wait=false"),
        Stage::Step(GuideStep::StopAgent) => {
            "# Stop the agent, so that it closes its files.".into()
        }
        Stage::Step(GuideStep::Unmount) => {
            return on_node(&format!(
                "umount \"${{DIR:?}}/user_data\" &&\n# The orchestrator goes on only if that has succeeded.\n{release}"
            ));
        }
        Stage::Step(GuideStep::Release) => release,
        Stage::Drain | Stage::Resume => return None,
    };
    Some((Actor::Orchestrator, command))
}
