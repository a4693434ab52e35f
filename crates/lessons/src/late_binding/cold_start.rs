//! The `cold-start` figure, which compares the startup time of a new pod with a PVC to that of a
//! sandbox from a warm pool.

use super::Scenario;
use super::latency::{self, Phase, PhaseLatency};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::sandbox::{World, presets};
use tsunagu_model::time::Millis;
use tsunagu_model::{Model, variants};

/// The conditions under which the cold start and the warm start are compared.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Conditions {
    /// The volume exists, the image must be pulled, and the pool has a pod. The other variants each
    /// change one of these.
    #[default]
    ExistingVolume,
    /// The volume must be provisioned.
    NewVolume,
    /// The node already has the image.
    CachedImage,
    /// The pool is empty.
    EmptyPool,
}

impl Conditions {
    /// All conditions, in display order.
    pub const ALL: [Conditions; 4] = variants();

    /// Returns the name used in `data-*` attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    fn requires(self, phase: Phase) -> bool {
        match phase {
            Phase::Provision => self == Conditions::NewVolume,
            Phase::Pull => self != Conditions::CachedImage,
            _ => true,
        }
    }

    /// Simulates a SandboxClaim, and returns whether it adopts a warm sandbox.
    fn adopts_warm_sandbox(self) -> bool {
        let mut setup = presets::setup();
        if self == Conditions::EmptyPool {
            setup.pool.replicas = 0;
        }
        let mut world = World::new(setup);
        world.run_until_stable();
        // The first SandboxClaim is never rejected.
        let _ = world.apply(&presets::claim(1));
        world.run_until_stable();
        world
            .sandboxes()
            .iter()
            .any(|sandbox| sandbox.warm == Some(true))
    }
}

/// A comparison of two sessions that start at the same time, one in a new pod and one from the warm
/// pool. Each goes through a list of startup phases before its agent can work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Race {
    /// The conditions that the reader selected.
    pub conditions: Conditions,
    /// Whether the reader has started a race.
    pub is_started: bool,
    /// Whether the SandboxClaim gets a warm sandbox. Otherwise it falls back to a cold start.
    pub is_adopted: bool,
    /// The phases of the new pod with a PVC.
    pub cold: Vec<PhaseLatency>,
    /// The phases of the SandboxClaim with late binding.
    pub warm: Vec<PhaseLatency>,
}

impl Race {
    /// Returns the typical duration of the cold start and of the warm one.
    #[must_use]
    pub fn totals(&self) -> [Millis; 2] {
        [&self.cold, &self.warm].map(|phases| latency::total(phases).typical)
    }
}

impl Scenario for Race {
    /// Starts a race under these conditions.
    type Action = Conditions;
    type Discovery = Conditions;

    const SLUG: &'static str = "cold-start";

    fn replay(actions: &[Conditions]) -> Race {
        let conditions = actions.last().copied().unwrap_or_default();
        let is_adopted = conditions.adopts_warm_sandbox();
        let mut cold = latency::cold_start();
        cold.retain(|latency| conditions.requires(latency.phase));

        let mut warm = cold.clone();
        let files_to_chown = 0;
        let mut late_binding = latency::warm_start(files_to_chown);
        if is_adopted {
            // The pool starts pods in advance, but it does not provision their volumes.
            warm.retain(|latency| latency.phase == Phase::Provision);
        } else {
            late_binding.retain(|latency| latency.phase != Phase::Adopt);
        }
        warm.extend(late_binding);
        Race {
            conditions,
            is_started: !actions.is_empty(),
            is_adopted,
            cold,
            warm,
        }
    }

    fn outcome_slug(&self) -> &'static str {
        if !self.is_started {
            "not-started"
        } else if self.is_adopted {
            "warm-start"
        } else {
            "cold-start"
        }
    }

    fn shows(&self, conditions: Conditions) -> bool {
        self.is_started && self.conditions == conditions
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warm_sandbox_wins_unless_the_pool_is_empty() {
        let cold_and_warm_millis =
            Conditions::ALL.map(|conditions| Race::replay(&[conditions]).totals().map(|it| it.0));
        assert_eq!(
            cold_and_warm_millis,
            [
                [15_800, 155],    // ExistingVolume
                [17_300, 1_655],  // NewVolume
                [3_800, 155],     // CachedImage
                [15_800, 15_863], // EmptyPool
            ]
        );
    }
}
