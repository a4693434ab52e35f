//! The shell commands that perform the steps of a session. They follow the guide's commands, but
//! use the object names of the figures.

use super::steps::Stage;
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

/// Returns the component that performs a stage of the first session, and the shell command that it
/// runs. The lesson's article defines the shell variables. Returns `None` for [`Stage::Resume`],
/// which starts another session.
///
/// The command for [`Stage::Unmount`] includes that for [`Stage::Release`], because the finalizers
/// must not be removed if the unmount fails.
#[must_use]
pub fn command(stage: Stage) -> Option<(Actor, String)> {
    let (claim, pod) = ("session-1", "warm-1");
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
        Stage::ClaimFinalizer => format!("kubectl apply -f {claim}.yaml"),
        Stage::PodFinalizer => finalizers("pod", pod, "\"agent.sandbox/storage-cleanup\""),
        Stage::Mount => {
            return on_node("mount --mkdir -t nfs \"${EXPORT:?}\" \"${DIR:?}/user_data\"");
        }
        Stage::Ready => return on_node("touch \"${DIR:?}/.ready\""),
        Stage::Pause => format!("kubectl delete sandboxclaim {claim} --wait=false"),
        Stage::StopAgent => "# Stop the agent, so that it closes its files.".into(),
        Stage::Unmount => {
            return on_node(&format!(
                "umount \"${{DIR:?}}/user_data\" &&\n# The orchestrator continues only if umount succeeded.\n{release}"
            ));
        }
        Stage::Release => release,
        Stage::Resume => return None,
    };
    Some((Actor::Orchestrator, command))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_finalizers_are_removed_only_if_the_unmount_succeeds() {
        let (_, unmount) = command(Stage::Unmount).expect("a command");
        assert_eq!(unmount.matches(" &&\n").count(), 2, "{unmount}");
        assert_eq!(unmount.matches("kubectl patch").count(), 2);
    }
}
