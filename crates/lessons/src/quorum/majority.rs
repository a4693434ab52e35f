//! The `majority` figure: three members on three hosts, two of which share a network switch.

use super::Phase;
use super::examples::PlacementSpec;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    Command, DomainId, DomainKind, Domains, MemberId, Numbered, Settings, World, WritePause,
};

/// The figure's name in permalinks.
pub const SLUG: &str = "majority";

const PLACEMENT: PlacementSpec = PlacementSpec {
    domains: &[
        ("site-a", DomainKind::Site),
        ("site-b", DomainKind::Site),
        ("host-1", DomainKind::Host),
        ("host-2", DomainKind::Host),
        ("host-3", DomainKind::Host),
        ("switch-a", DomainKind::Switch),
    ],
    voters: &[
        &["host-1", "site-a", "switch-a"],
        &["host-2", "site-a", "switch-a"],
        &["host-3", "site-b"],
    ],
    links: &[("site-a", "site-b", &[])],
};

/// The state of the figure: which failure domain the reader has switched off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SingleFailure {
    /// The one domain that is down, if any.
    pub failed: Option<DomainId>,
    /// The leader before the last click, if there was one. Leadership does not return to a member
    /// that is repaired.
    previous_leader: Option<MemberId>,
}

impl Default for SingleFailure {
    fn default() -> SingleFailure {
        SingleFailure {
            failed: None,
            previous_leader: Some(MemberId::numbered(0)),
        }
    }
}

impl SingleFailure {
    /// Returns the state in which this domain is down instead, or none.
    #[must_use]
    pub fn replaced_by(self, failed: Option<DomainId>) -> SingleFailure {
        SingleFailure {
            failed,
            previous_leader: self.world().leader(),
        }
    }

    /// Returns whether the last click has restored the quorum.
    #[must_use]
    pub fn has_recovered(self) -> bool {
        self.previous_leader.is_none() && self.world().leader().is_some()
    }

    /// Returns the cluster after the failure.
    #[must_use]
    pub fn world(self) -> World {
        let mut world = World::new(PLACEMENT.build(), Settings::default(), self.previous_leader)
            .expect("every member can lead");
        if let Some(domain) = self.failed {
            // An unknown domain is rejected, which leaves the cluster healthy.
            let _ = world.apply(&Command::Fail(Domains::singleton(domain)));
        }
        world
    }

    /// Returns the phases that follow the last click.
    #[must_use]
    pub fn phases(self) -> Vec<Phase> {
        let world = self.world();
        let pause = match self.previous_leader {
            Some(_) => world.write_pause(),
            None => WritePause::QuorumRestored,
        };
        Phase::leading_to(&world, pause)
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or its domain or member does not
    /// exist.
    pub fn parse_permalink(body: &str) -> Result<SingleFailure, LinkError> {
        let state: SingleFailure = permalink::read(body)?;
        let has_domain = (state.failed).is_none_or(|it| it.index() < PLACEMENT.domains.len());
        let has_member =
            (state.previous_leader).is_none_or(|it| it.index() < PLACEMENT.voters.len());
        (has_domain && has_member)
            .then_some(state)
            .ok_or(LinkError::InvalidState)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(index: u8) -> SingleFailure {
        SingleFailure::default().replaced_by(Some(DomainId::numbered(index)))
    }

    #[test]
    fn a_repaired_leader_returns_as_a_follower() {
        let host_1 = 2;
        let phases = failure(host_1).replaced_by(None).phases();
        let committers = Vec::from_iter(phases.iter().map(Phase::committer));
        assert_eq!(committers, [Some(MemberId::numbered(1))]);
    }

    #[test]
    fn only_what_two_members_share_stops_writes() {
        let fatal = (0..)
            .zip(PLACEMENT.domains)
            .filter_map(|(index, &(name, _))| {
                failure(index).world().leader().is_none().then_some(name)
            });
        assert_eq!(Vec::from_iter(fatal), ["site-a", "switch-a"]);
    }

    #[test]
    fn a_link_to_an_unknown_domain_is_rejected() {
        let parse =
            |index| SingleFailure::parse_permalink(&permalink::body(&failure(index).permalink()));
        assert_eq!(parse(5), Ok(failure(5)));
        assert_eq!(parse(6), Err(LinkError::InvalidState));
    }

    #[test]
    fn a_link_to_an_unknown_leader_is_rejected() {
        let link = permalink::create(SLUG, &(None::<u8>, Some(3_u8)));
        let state = SingleFailure::parse_permalink(&permalink::body(&link));
        assert_eq!(state, Err(LinkError::InvalidState));
    }
}
