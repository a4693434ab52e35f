//! Which finalizer helps on each path that terminates a pod. The table is computed by simulating
//! the article's example.

use strum::VariantArray;
use tsunagu_model::Model;
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::sandbox::{
    Belongs, Cascade, ClaimId, ClaimSpec, Command, Containers, Mark, Mode, PodId, Rule, Shutdown, Target,
    VolumeId, VolumeSpec, Wiped, World, board,
};
use tsunagu_model::variants;

/// A way in which a pod can be terminated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum Route {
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
    NodeDeath,
    /// The container crashes and restarts.
    Restart,
}

/// The effect of a finalizer on a termination path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Help {
    /// The pod keeps running.
    Yes,
    /// The pod still stops, but its object remains and records where the mount was.
    ObjectOnly,
    /// The finalizer has no effect.
    No,
    /// The finalizer is not needed, because the pod does not stop on this path.
    NotNeeded,
}

/// A row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Row {
    /// The termination path.
    pub route: Route,
    /// The effect of the claim's finalizer.
    pub claim: Help,
    /// The effect of the pod's finalizer, given that the claim has one.
    pub pod: Help,
    /// Whether the files are wiped with both finalizers in place and the volume mounted.
    pub wiped: bool,
    /// Whether the files are wiped if the volume was unmounted first.
    pub wiped_unmounted: bool,
}

/// The state of a session after a termination path.
#[derive(Clone, Copy)]
struct After {
    runs: bool,
    object: bool,
    wiped: bool,
}

impl Route {
    /// All paths, in table order.
    pub const ALL: [Route; 13] = variants();

    /// Computes the table row for this path.
    #[must_use]
    pub fn row(self) -> Row {
        let none = self.play(false, false, false);
        let claim = self.play(true, false, false);
        let both = self.play(true, true, false);
        // A remaining mount blocks the kubelet, which also keeps the Pod object, so compare
        // unmounted runs.
        let [bare, held] = [false, true].map(|finalizer| self.play(true, finalizer, true));
        Row {
            route: self,
            claim: match () {
                () if none.runs => Help::NotNeeded,
                () if claim.runs => Help::Yes,
                () => Help::No,
            },
            pod: match () {
                () if claim.runs => Help::NotNeeded,
                () if both.runs => Help::Yes,
                () if held.object && !bare.object => Help::ObjectOnly,
                () => Help::No,
            },
            wiped: both.wiped,
            wiped_unmounted: held.wiped,
        }
    }

    /// Starts a session on a volume with three files, and then follows this path.
    fn play(self, claim_finalizer: bool, pod_finalizer: bool, unmounted: bool) -> After {
        let mut world = board::board();
        for guard in Rule::GUARDS {
            let _ = world.apply(&Command::Pass { guard: *guard, past: true });
        }
        let shutdown = match self {
            Route::ExpireDelete => Shutdown::Delete,
            Route::ExpireForeground => Shutdown::DeleteForeground,
            _ => Shutdown::Retain,
        };
        let (claim, volume) = (ClaimId::nth(0), VolumeId::nth(0));
        let name = Name::made("session-1");
        let spec = ClaimSpec { finalizer: claim_finalizer, shutdown, ..ClaimSpec::new(name) };
        let mut ask = |command| {
            // Nothing is rejected here, because all guards are bypassed.
            let _ = world.apply(&command);
        };
        ask(Command::Claim { spec });
        ask(Command::Provision { spec: VolumeSpec { files: 3, ..VolumeSpec::new(Name::made("data-1")) } });
        ask(Command::Select { claim, volume });
        ask(Command::Settle);
        let pod = PodId::nth(0);
        if pod_finalizer {
            ask(Command::Protect { pod });
        }
        ask(Command::Bind { pod, volume, mode: Mode::ReadWrite, target: Target::Subdirectory });
        ask(Command::Signal { pod, mark: Mark::Directory });
        ask(Command::Settle);
        if unmounted {
            ask(Command::StopAgent { pod });
            ask(Command::Unbind { pod, lazy: false });
        }
        for command in self.commands(&world, claim, pod).into_iter().flatten() {
            let _ = world.apply(&command);
        }
        world.settled();
        let known = world.pod(pod);
        After {
            runs: known.containers == Containers::Running,
            object: !known.gone,
            wiped: world.vol(volume).wiped != Wiped::No,
        }
    }

    fn commands(self, world: &World, claim: ClaimId, pod: PodId) -> [Option<Command>; 2] {
        let sandbox = world.pod(pod).sandbox;
        debug_assert!(
            world.sandbox(sandbox).owner == Belongs::Claim(claim),
            "the example's session owns the pod"
        );
        let node = world.pod(pod).node.unwrap_or(NodeId::nth(0));
        let one = match self {
            Route::DeleteClaim => Command::DeleteClaim { claim, cascade: Cascade::Background },
            Route::DeleteForeground => Command::DeleteClaim { claim, cascade: Cascade::Foreground },
            Route::ExpireDelete | Route::ExpireForeground | Route::ExpireRetain => {
                Command::ExpireClaim { claim }
            }
            Route::ExpireSandbox => Command::ExpireSandbox { sandbox },
            Route::Suspend => Command::Suspend { sandbox },
            Route::DeleteSandbox => Command::DeleteSandbox { sandbox },
            Route::DeletePod => Command::DeletePod { pod, force: false },
            Route::Drain => Command::Drain { node },
            Route::Evict => Command::Evict { pod },
            Route::NodeDeath => return [Some(Command::Kill { node }), Some(Command::Fence { node })],
            Route::Restart => Command::Restart { pod },
        };
        [Some(one), None]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_of_routes_and_finalizers_is_that_of_the_facts() {
        use Help::{No, NotNeeded, ObjectOnly, Yes};
        let facts = |route| match route {
            Route::DeleteClaim | Route::ExpireDelete => (Yes, NotNeeded, false),
            Route::DeleteForeground | Route::ExpireForeground => (No, ObjectOnly, true),
            Route::ExpireRetain | Route::ExpireSandbox | Route::Suspend | Route::DeleteSandbox => {
                (No, ObjectOnly, true)
            }
            Route::DeletePod | Route::Drain => (No, ObjectOnly, true),
            Route::Evict => (No, No, true),
            // The mount disappears with the node, so nothing is wiped.
            Route::NodeDeath => (No, ObjectOnly, false),
            Route::Restart => (NotNeeded, NotNeeded, false),
        };
        for route in Route::ALL {
            let row = route.row();
            assert_eq!((row.claim, row.pod, row.wiped), facts(route), "{route:?}");
            assert!(!row.wiped_unmounted, "{route:?}: an unmounted volume is never wiped");
        }
    }
}
