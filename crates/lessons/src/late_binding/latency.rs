//! How long a session waits for its volume on the cold and the warm path, as a sum of named phases.
//! The values are estimated ranges, and each phase names its basis.

use alloc::vec::Vec;
use tsunagu_model::sandbox::{Access, Mark, Source};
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
pub enum Stretch {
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
    Protect,
    /// The daemon is called.
    Call,
    /// The volume is mounted.
    Mount,
    /// The files' owner is changed to the agent, with one call per file.
    Chown,
    /// The agent polls for `.ready`.
    Poll,
    /// The filesystem's negative lookup cache has to expire first.
    Cache,
}

/// The latency of one phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Part {
    /// The phase.
    pub stretch: Stretch,
    /// The range of its duration.
    pub takes: Timing,
    /// The basis of the figure.
    pub basis: Basis,
    /// Where the figure was published or measured.
    pub source: Source,
}

const fn millis(earliest: u64, usual: u64, latest: u64) -> Timing {
    Timing { earliest: Millis(earliest), usual: Millis(usual), latest: Millis(latest) }
}

const fn part(
    stretch: Stretch,
    takes: Timing,
    basis: Basis,
    document: &'static str,
    place: &'static str,
) -> Part {
    Part { stretch, takes, basis, source: Source { document, place } }
}

/// Returns the phases without a warm pool, where everything happens after the claim is created.
#[must_use]
pub fn cold() -> Vec<Part> {
    use Basis::{Illustrative, Reported};
    [
        part(
            Stretch::Schedule,
            millis(100, 800, 2_000),
            Illustrative,
            "agent-sandbox",
            "70 pods per second, plus queuing",
        ),
        part(
            Stretch::Provision,
            millis(500, 1_500, 5_000),
            Reported,
            "Filestore",
            "agent volumes: overview, REST, example",
        ),
        part(
            Stretch::Pull,
            millis(6_000, 12_000, 26_000),
            Illustrative,
            "agent-sandbox",
            "quickstart: 10 to 30 s including startup",
        ),
        part(
            Stretch::Start,
            millis(2_500, 3_000, 8_000),
            Reported,
            "agent-sandbox",
            "controller comment and issues: 2.5 to 8 s",
        ),
    ]
    .into()
}

/// Returns the phases with a warm pool, from creating the claim until the agent works on its
/// volume.
///
/// `files` is the number of files that the agent does not own yet. Their owner is changed only once
/// per volume.
#[must_use]
pub fn warm(access: Access, files: u32, mark: Mark) -> Vec<Part> {
    use Basis::{Illustrative, Measured, Reported};
    let mut parts = Vec::from([
        part(
            Stretch::Adopt,
            millis(77, 92, 376),
            Reported,
            "agent-sandbox",
            "performance-tuning.md: p50 92, p99 376 ms",
        ),
        part(Stretch::Protect, millis(4, 8, 20), Illustrative, "kubernetes", "one PATCH"),
        part(
            Stretch::Call,
            millis(2, 5, 20),
            Illustrative,
            "agent-sandbox",
            "one call to the node's local address",
        ),
    ]);
    parts.push(match access {
        Access::Bind => {
            part(Stretch::Mount, millis(2, 3, 7), Measured, "mount --bind", "TIME-*: 1.5 to 6.9 ms")
        }
        Access::Nfs => part(
            Stretch::Mount,
            millis(8, 25, 100),
            Illustrative,
            "mount -t nfs",
            "NFS-TIME: about five times a bind mount",
        ),
    });
    let per_file = |micros: u64| Millis(u64::from(files) * micros / 1_000);
    let chown = Timing { earliest: per_file(100), usual: per_file(300), latest: per_file(3_500) };
    parts.push(part(
        Stretch::Chown,
        chown,
        Illustrative,
        "chown -R",
        "NFS*-RPC: one SETATTR per file; NFS-CHOWN",
    ));
    parts.push(match access {
        Access::Nfs => part(
            Stretch::Poll,
            millis(0, 25, 50),
            Reported,
            "GKE, agent-sandbox-latebind",
            "the agent polls every 0.05 s",
        ),
        Access::Bind => {
            part(Stretch::Poll, millis(0, 50, 100), Reported, "agent-sandbox", "the example polls every 0.1 s")
        }
    });
    if mark == Mark::Server {
        let late = millis(0, 27_000, 30_000);
        parts.push(part(Stretch::Cache, late, Measured, "nfs(5)", "NFS-CACHE: 27.0 s; acdirmin is 30 s"));
    }
    parts
}

/// Returns the total duration of the phases.
#[must_use]
pub fn sum(parts: &[Part]) -> Timing {
    let mut sum = Timing::exact(Millis::ZERO);
    for Part { takes, .. } in parts {
        sum.earliest += takes.earliest;
        sum.usual += takes.usual;
        sum.latest += takes.latest;
    }
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_warm_start_is_a_hundred_times_shorter_than_a_cold_one() {
        let (warm_up, cold) = (sum(&warm(Access::Nfs, 0, Mark::Directory)), sum(&cold()));
        assert_eq!((warm_up.usual.0, cold.usual.0), (155, 17_300));
        assert!(cold.usual.0 > 100 * warm_up.usual.0);
        // A large directory tree slows the warm path once. Writing `.ready` from another client
        // adds about 30 s every time.
        assert_eq!(sum(&warm(Access::Nfs, 100_000, Mark::Directory)).usual.0, 155 + 30_000);
        assert_eq!(sum(&warm(Access::Nfs, 0, Mark::Server)).usual.0, 155 + 27_000);
        for part in warm(Access::Bind, 10, Mark::Server).iter().chain(&super::cold()) {
            let takes = part.takes;
            assert!(takes.earliest <= takes.usual && takes.usual <= takes.latest, "{part:?}");
            assert!(!part.source.document.is_empty() && !part.source.place.is_empty());
        }
    }
}
