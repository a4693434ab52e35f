//! A table of the effect of each finalizer, for each way in which a pod can terminate. It is
//! computed by simulating the example in the GKE late-binding guide (see the [lesson](super)).
//!
//! In this module, a claim is a SandboxClaim. A volume is wiped if the kubelet deletes its files
//! while it cleans up a pod in which the volume is still bind-mounted.

use super::{mount_command, ready_command};
use alloc::vec;
use alloc::vec::Vec;
use strum::VariantArray;
use tsunagu_model::Model;
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::sandbox::{
    Cascade, ClaimId, ClaimSpec, Command, ContainerState, PodId, Rule, SandboxOwner,
    ShutdownPolicy, VolumeSpec, WipeExtent, World, presets,
};
use tsunagu_model::variants;

/// A way in which a pod can be terminated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum TerminationPath {
    /// The claim is deleted in the background, which is the default.
    DeleteClaim,
    /// The claim expires and is deleted.
    ExpireDelete,
    /// The claim is deleted in the foreground.
    DeleteForeground,
    /// The claim expires and is deleted in the foreground.
    ExpireForeground,
    /// The claim expires and is retained, but its sandbox is deleted.
    ExpireRetain,
    /// The sandbox expires.
    ExpireSandbox,
    /// The sandbox is suspended.
    Suspend,
    /// The sandbox is deleted.
    DeleteSandbox,
    /// The pod is deleted.
    DeletePod,
    /// The node is drained, which evicts the pod through the API.
    Drain,
    /// The kubelet evicts the pod under node pressure, or its process exits and is not restarted.
    Evict,
    /// The node fails and is fenced.
    NodeFailure,
    /// The container crashes and restarts.
    Restart,
}

/// What a finalizer achieves when a pod is terminated in one of the ways in [`TerminationPath`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FinalizerEffect {
    /// The pod keeps running.
    KeepsRunning,
    /// The containers stop, but the Pod object remains and identifies where the mount was.
    KeepsObject,
    /// The finalizer has no effect.
    NoEffect,
    /// The finalizer is not needed, because the pod keeps running without it.
    NotNeeded,
}

/// A row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MatrixRow {
    /// The way in which the pod is terminated.
    pub path: TerminationPath,
    /// The effect of the claim's finalizer.
    pub claim: FinalizerEffect,
    /// The effect of the pod's finalizer, assuming that the claim also has one.
    pub pod: FinalizerEffect,
    /// Whether the files are wiped with both finalizers in place and the volume mounted.
    pub wiped: bool,
    /// Whether the files are wiped if the volume was unmounted first.
    pub wiped_unmounted: bool,
}

/// How a session is set up before a termination path.
#[derive(Clone, Copy)]
struct SessionSetup {
    claim_finalizer: bool,
    pod_finalizer: bool,
    unmounted: bool,
}

/// The state of a session after a termination path.
#[derive(Clone, Copy)]
struct SessionState {
    running: bool,
    object_exists: bool,
    wiped: bool,
}

impl TerminationPath {
    /// All paths, in table order.
    pub const ALL: [TerminationPath; 13] = variants();

    /// Computes the table row for this path.
    #[must_use]
    pub fn row(self) -> MatrixRow {
        let with_both = SessionSetup {
            claim_finalizer: true,
            pod_finalizer: true,
            unmounted: false,
        };
        let with_claim_only = SessionSetup {
            pod_finalizer: false,
            ..with_both
        };
        let both = self.simulate(with_both);
        let claim_only = self.simulate(with_claim_only);
        let no_finalizer = self.simulate(SessionSetup {
            claim_finalizer: false,
            ..with_claim_only
        });

        // A leftover mount blocks the kubelet's cleanup, which keeps the Pod object even without a
        // finalizer. Unmount first to isolate the effect of the pod's finalizer.
        let unmounted = |setup: SessionSetup| {
            self.simulate(SessionSetup {
                unmounted: true,
                ..setup
            })
        };
        let unprotected = unmounted(with_claim_only);
        let protected = unmounted(with_both);

        let claim = if no_finalizer.running {
            FinalizerEffect::NotNeeded
        } else if claim_only.running {
            FinalizerEffect::KeepsRunning
        } else {
            FinalizerEffect::NoEffect
        };
        let pod = if claim_only.running {
            FinalizerEffect::NotNeeded
        } else if both.running {
            FinalizerEffect::KeepsRunning
        } else if protected.object_exists && !unprotected.object_exists {
            FinalizerEffect::KeepsObject
        } else {
            FinalizerEffect::NoEffect
        };
        MatrixRow {
            path: self,
            claim,
            pod,
            wiped: both.wiped,
            wiped_unmounted: protected.wiped,
        }
    }

    /// Starts a session on a volume with three files, terminates its pod in this way, and returns
    /// the resulting state.
    fn simulate(self, setup: SessionSetup) -> SessionState {
        let mut world = presets::warm_world();
        for &guard in Rule::GUARDS {
            // Disable the model's safety checks. This command is never rejected.
            let _ = world.apply(&Command::BypassGuard {
                guard,
                bypass: true,
            });
        }

        let shutdown = match self {
            TerminationPath::ExpireDelete => ShutdownPolicy::Delete,
            TerminationPath::ExpireForeground => ShutdownPolicy::DeleteForeground,
            _ => ShutdownPolicy::Retain,
        };
        let claim = presets::SESSION;
        let volume = presets::VOLUME;
        let pod = presets::POD;
        let name = Name::new_unchecked("session-1");
        let spec = ClaimSpec {
            finalizer: setup.claim_finalizer,
            shutdown,
            ..ClaimSpec::new(name)
        };
        let mut apply = |command| {
            // Nothing is rejected here, because the safety checks are disabled.
            let _ = world.apply(&command);
        };
        apply(Command::CreateClaim { spec });
        apply(Command::CreateVolume {
            spec: VolumeSpec {
                files: 3,
                ..VolumeSpec::new(Name::new_unchecked("data-1"))
            },
        });
        apply(Command::SelectVolume { claim, volume });
        apply(Command::Settle);
        if setup.pod_finalizer {
            apply(Command::AddFinalizer { pod });
        }
        apply(mount_command(pod));
        apply(ready_command(pod));
        apply(Command::Settle);
        if setup.unmounted {
            apply(Command::StopAgent { pod });
            apply(Command::Unmount { pod, lazy: false });
        }

        for command in self.commands(&world, claim, pod) {
            // Only the resulting state matters, and a rejected command leaves it unchanged.
            let _ = world.apply(&command);
        }
        world.run_until_stable();
        let pod_object = world.pod(pod);
        SessionState {
            running: pod_object.containers == ContainerState::Running,
            object_exists: !pod_object.removed,
            wiped: world.volume(volume).wiped != WipeExtent::None,
        }
    }

    /// Returns the commands that start this path.
    fn commands(self, world: &World, claim: ClaimId, pod: PodId) -> Vec<Command> {
        let sandbox = world.pod(pod).sandbox;
        debug_assert!(
            world.sandbox(sandbox).owner == SandboxOwner::Claim(claim),
            "the example's session owns the pod"
        );
        let node = world.pod(pod).node.unwrap_or(NodeId::from_index(0));
        let command = match self {
            TerminationPath::DeleteClaim => Command::DeleteClaim {
                claim,
                cascade: Cascade::Background,
            },
            TerminationPath::DeleteForeground => Command::DeleteClaim {
                claim,
                cascade: Cascade::Foreground,
            },
            TerminationPath::ExpireDelete
            | TerminationPath::ExpireForeground
            | TerminationPath::ExpireRetain => Command::ExpireClaim { claim },
            TerminationPath::ExpireSandbox => Command::ExpireSandbox { sandbox },
            TerminationPath::Suspend => Command::Suspend { sandbox },
            TerminationPath::DeleteSandbox => Command::DeleteSandbox { sandbox },
            TerminationPath::DeletePod => Command::DeletePod { pod, force: false },
            TerminationPath::Drain => Command::Drain { node },
            TerminationPath::Evict => Command::Evict { pod },
            TerminationPath::NodeFailure => {
                return vec![Command::PowerOff { node }, Command::Fence { node }];
            }
            TerminationPath::Restart => Command::RestartContainer { pod },
        };
        vec![command]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_background_deletion_lets_a_finalizer_keep_the_pod_running() {
        use FinalizerEffect::{KeepsObject, KeepsRunning, NoEffect, NotNeeded};
        // The effect of the claim's finalizer, that of the pod's, and whether the volume is wiped.
        let expected = |path| match path {
            TerminationPath::DeleteClaim | TerminationPath::ExpireDelete => {
                (KeepsRunning, NotNeeded, false)
            }
            TerminationPath::DeleteForeground | TerminationPath::ExpireForeground => {
                (NoEffect, KeepsObject, true)
            }
            TerminationPath::ExpireRetain
            | TerminationPath::ExpireSandbox
            | TerminationPath::Suspend
            | TerminationPath::DeleteSandbox => (NoEffect, KeepsObject, true),
            TerminationPath::DeletePod | TerminationPath::Drain => (NoEffect, KeepsObject, true),
            TerminationPath::Evict => (NoEffect, NoEffect, true),
            // The mount disappears with the node, so nothing is wiped.
            TerminationPath::NodeFailure => (NoEffect, KeepsObject, false),
            TerminationPath::Restart => (NotNeeded, NotNeeded, false),
        };
        for path in TerminationPath::ALL {
            let row = path.row();
            assert_eq!((row.claim, row.pod, row.wiped), expected(path), "{path:?}");
            assert!(
                !row.wiped_unmounted,
                "{path:?}: an unmounted volume is never wiped"
            );
        }
    }
}
