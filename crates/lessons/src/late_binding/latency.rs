//! How long a session waits for its volume on the cold and the warm path, as a sum of named phases.
//! The values are estimated ranges, and each phase names its basis.

use alloc::vec;
use alloc::vec::Vec;
use tsunagu_model::sandbox::{MountMethod, ReadyLocation, Source};
use tsunagu_model::time::{Millis, Timing};

/// The basis of a latency figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Basis {
    /// Measured by this project, on one machine.
    Measured,
    /// Published by the developers or operators.
    Reported,
    /// An order-of-magnitude estimate.
    Illustrative,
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
    /// The daemon is called.
    CallDaemon,
    /// The volume is mounted.
    Mount,
    /// The files' owner is changed to the agent, with one call per file.
    Chown,
    /// The agent polls for `.ready`.
    Poll,
    /// The filesystem's negative lookup cache has to expire first.
    NegativeCache,
}

/// The latency of one phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PhaseLatency {
    /// The phase.
    pub phase: Phase,
    /// The range of its duration.
    pub duration: Timing,
    /// The basis of the figure.
    pub basis: Basis,
    /// Where the figure was published or measured.
    pub source: Source,
}

const fn millis(earliest: u64, typical: u64, latest: u64) -> Timing {
    Timing {
        earliest: Millis(earliest),
        typical: Millis(typical),
        latest: Millis(latest),
    }
}

const fn phase_latency(
    phase: Phase,
    duration: Timing,
    basis: Basis,
    document: &'static str,
    location: &'static str,
) -> PhaseLatency {
    PhaseLatency {
        phase,
        duration,
        basis,
        source: Source { document, location },
    }
}

/// Returns the phases without a warm pool, where everything happens after the claim is created.
#[must_use]
pub fn cold_start() -> Vec<PhaseLatency> {
    use Basis::{Illustrative, Reported};
    vec![
        phase_latency(
            Phase::Schedule,
            millis(100, 800, 2_000),
            Illustrative,
            "agent-sandbox",
            "70 pods per second, plus queuing",
        ),
        phase_latency(
            Phase::Provision,
            millis(500, 1_500, 5_000),
            Reported,
            "Filestore",
            "agent volumes: overview, REST, example",
        ),
        phase_latency(
            Phase::Pull,
            millis(6_000, 12_000, 26_000),
            Illustrative,
            "agent-sandbox",
            "quickstart: 10 to 30 s including startup",
        ),
        phase_latency(
            Phase::Start,
            millis(2_500, 3_000, 8_000),
            Reported,
            "agent-sandbox",
            "controller comment and issues: 2.5 to 8 s",
        ),
    ]
}

/// Returns the phases with a warm pool, from creating the claim until the agent works on its
/// volume.
///
/// `files` is the number of files that the agent does not own yet. Their owner is changed only once
/// per volume.
#[must_use]
pub fn warm_start(
    method: MountMethod,
    files: u32,
    ready_location: ReadyLocation,
) -> Vec<PhaseLatency> {
    use Basis::{Illustrative, Measured, Reported};
    let mut phases = vec![
        phase_latency(
            Phase::Adopt,
            millis(77, 92, 376),
            Reported,
            "agent-sandbox",
            "performance-tuning.md: p50 92, p99 376 ms",
        ),
        phase_latency(
            Phase::AddFinalizer,
            millis(4, 8, 20),
            Illustrative,
            "kubernetes",
            "one PATCH",
        ),
        phase_latency(
            Phase::CallDaemon,
            millis(2, 5, 20),
            Illustrative,
            "agent-sandbox",
            "one call to the node's local address",
        ),
    ];
    phases.push(match method {
        MountMethod::Bind => phase_latency(
            Phase::Mount,
            millis(2, 3, 7),
            Measured,
            "mount --bind",
            "TIME-*: 1.5 to 6.9 ms",
        ),
        MountMethod::Nfs => phase_latency(
            Phase::Mount,
            millis(8, 25, 100),
            Illustrative,
            "mount -t nfs",
            "NFS-TIME: about five times a bind mount",
        ),
    });
    let per_file = |micros: u64| Millis(u64::from(files) * micros / 1_000);
    let chown = Timing {
        earliest: per_file(100),
        typical: per_file(300),
        latest: per_file(3_500),
    };
    phases.push(phase_latency(
        Phase::Chown,
        chown,
        Illustrative,
        "chown -R",
        "NFS*-RPC: one SETATTR per file; NFS-CHOWN",
    ));
    phases.push(match method {
        MountMethod::Nfs => phase_latency(
            Phase::Poll,
            millis(0, 25, 50),
            Reported,
            "GKE, agent-sandbox-latebind",
            "the agent polls every 0.05 s",
        ),
        MountMethod::Bind => phase_latency(
            Phase::Poll,
            millis(0, 50, 100),
            Reported,
            "agent-sandbox",
            "the example polls every 0.1 s",
        ),
    });
    if ready_location == ReadyLocation::Server {
        let cache_expiry = millis(0, 27_000, 30_000);
        phases.push(phase_latency(
            Phase::NegativeCache,
            cache_expiry,
            Measured,
            "nfs(5)",
            "NFS-CACHE: 27.0 s; acdirmin is 30 s",
        ));
    }
    phases
}

/// Returns the total duration of the phases.
#[must_use]
pub fn total(phases: &[PhaseLatency]) -> Timing {
    let mut total = Timing::exact(Millis::ZERO);
    for PhaseLatency { duration, .. } in phases {
        total.earliest += duration.earliest;
        total.typical += duration.typical;
        total.latest += duration.latest;
    }
    total
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warm_start_is_a_hundred_times_faster_than_cold_start() {
        let typical_warm_start = |files, location| {
            total(&warm_start(MountMethod::Nfs, files, location))
                .typical
                .0
        };
        let warm = typical_warm_start(0, ReadyLocation::Directory);
        let cold = total(&cold_start()).typical.0;
        assert_eq!((warm, cold), (155, 17_300));
        assert!(cold > 100 * warm);

        // A large directory tree slows the warm path once. Writing `.ready` from another client
        // adds about 30 s every time.
        assert_eq!(
            typical_warm_start(100_000, ReadyLocation::Directory),
            warm + 30_000
        );
        assert_eq!(typical_warm_start(0, ReadyLocation::Server), warm + 27_000);
    }

    #[test]
    fn every_phase_has_an_ordered_range_and_a_source() {
        let warm = warm_start(MountMethod::Bind, 10, ReadyLocation::Server);
        for phase in warm.iter().chain(&cold_start()) {
            let duration = phase.duration;
            assert!(
                duration.earliest <= duration.typical && duration.typical <= duration.latest,
                "{phase:?}"
            );
            assert!(!phase.source.document.is_empty() && !phase.source.location.is_empty());
        }
    }
}
