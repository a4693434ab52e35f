//! How long each phase of a cold and of a warm start takes.
//!
//! Nothing here was measured on GKE. Each phase records whether its duration is published or
//! estimated. Every total is therefore an estimate.

use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::time::{Millis, Timing};

/// Expands to the URL of a file in the agent-sandbox repository, at a pinned commit.
macro_rules! agent_sandbox {
    ($path:literal) => {
        agent_sandbox!("2fd412d55ecae90861a101a5424a75473de97c36", $path)
    };
    ($commit:literal, $path:literal) => {
        concat!(
            "https://github.com/kubernetes-sigs/agent-sandbox/blob/",
            $commit,
            "/",
            $path
        )
    };
}

/// Where a duration comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Basis {
    /// Published upstream. The typical value is the median, or the middle of the published range.
    Published,
    /// Our order-of-magnitude estimate.
    Estimate,
}

/// A phase of session startup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The scheduler selects a node.
    Schedule,
    /// The volume is provisioned.
    Provision,
    /// The image is pulled.
    Pull,
    /// The sandbox and its container start.
    Start,
    /// The claim controller adopts a warm sandbox.
    Adopt,
    /// The finalizer is added to the pod.
    AddFinalizer,
    /// The orchestrator calls the node daemon.
    CallDaemon,
    /// The volume is mounted.
    Mount,
    /// The files' owner is changed to the agent, with one call per file.
    Chown,
    /// The agent polls for the `.ready` file, which signals that its volume is mounted.
    Poll,
}

/// The latency of one phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PhaseLatency {
    /// The phase.
    pub phase: Phase,
    /// The range of its duration.
    pub duration: Timing,
    /// Where the duration comes from.
    pub basis: Basis,
    /// The page that publishes the duration, or that the estimate is derived from.
    pub url: Option<&'static str>,
}

impl PhaseLatency {
    /// Creates a phase from its earliest, typical and latest duration in milliseconds.
    const fn new(phase: Phase, basis: Basis, [earliest, typical, latest]: [u64; 3]) -> Self {
        let duration = Timing {
            earliest: Millis(earliest),
            typical: Millis(typical),
            latest: Millis(latest),
        };
        PhaseLatency {
            phase,
            duration,
            basis,
            url: None,
        }
    }

    const fn with_url(self, url: &'static str) -> Self {
        PhaseLatency {
            url: Some(url),
            ..self
        }
    }
}

/// Returns the phases of starting a pod with a new PVC, on a node that does not have the image.
#[must_use]
pub fn cold_start() -> Vec<PhaseLatency> {
    use Basis::{Estimate, Published};
    vec![
        PhaseLatency::new(Phase::Schedule, Estimate, [100, 800, 2_000]),
        PhaseLatency::new(Phase::Provision, Published, [1_000, 1_500, 2_000])
            .with_url("https://docs.cloud.google.com/filestore/docs/manage-agent-volumes"),
        // The quickstart gives 10 to 30 s for the pull and the start together.
        PhaseLatency::new(Phase::Pull, Estimate, [6_000, 12_000, 26_000])
            .with_url(agent_sandbox!("examples/quickstart/README.md?plain=1#L145")),
        PhaseLatency::new(Phase::Start, Published, [2_500, 3_000, 3_500]).with_url(agent_sandbox!(
            "extensions/controllers/sandboxwarmpool_controller.go#L173"
        )),
    ]
}

/// Returns the phases with a warm pool and an existing volume, from creating the SandboxClaim until
/// the agent starts working.
///
/// `files` is the number of files that the agent does not own yet.
#[must_use]
pub fn warm_start(files: u32) -> Vec<PhaseLatency> {
    use Basis::{Estimate, Published};
    let adopt = PhaseLatency::new(Phase::Adopt, Published, [77, 92, 376]).with_url(agent_sandbox!(
        "a74ba56f1c911235e8c749dff568c08b19aebeb9",
        "docs/performance-tuning.md#benchmark-data"
    ));
    // In the GKE guide to late binding, the agent checks for its `.ready` file every 50 ms.
    let poll = PhaseLatency::new(Phase::Poll, Published, [0, 25, 50])
        .with_url("https://docs.cloud.google.com/filestore/docs/agent-sandbox-latebind");
    let mut phases = vec![
        adopt,
        PhaseLatency::new(Phase::AddFinalizer, Estimate, [4, 8, 20]),
        PhaseLatency::new(Phase::CallDaemon, Estimate, [2, 5, 20]),
        PhaseLatency::new(Phase::Mount, Estimate, [8, 25, 100]),
    ];
    if files > 0 {
        // `chown -R` makes one NFS call per file.
        let micros_per_file = [100, 300, 3_500];
        let millis = micros_per_file.map(|micros| u64::from(files) * micros / 1_000);
        phases.push(PhaseLatency::new(Phase::Chown, Estimate, millis));
    }
    phases.push(poll);
    phases
}

/// Returns the typical duration of a phase, for a volume whose files the agent owns already.
#[must_use]
pub fn typical(phase: Phase) -> Millis {
    let mut phases = cold_start().into_iter().chain(warm_start(0));
    let latency = phases.find(|latency| latency.phase == phase);
    latency.map_or(Millis::ZERO, |latency| latency.duration.typical)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chown_takes_the_time_that_the_article_cites() {
        let phases = warm_start(100_000);
        let chown = phases.iter().find(|it| it.phase == Phase::Chown);
        assert_eq!(chown.map(|it| it.duration.typical), Some(Millis::secs(30)));
    }

    #[test]
    fn ranges_are_ordered_and_published_durations_have_a_link() {
        let warm = warm_start(10);
        for phase in warm.iter().chain(&cold_start()) {
            let duration = phase.duration;
            assert!(
                duration.earliest <= duration.typical && duration.typical <= duration.latest,
                "{phase:?}"
            );
            assert!(
                phase.basis != Basis::Published || phase.url.is_some(),
                "{phase:?}"
            );
        }
    }
}
