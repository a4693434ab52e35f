//! The `majority` figure: three members on three hosts, two of which share a network switch.

use super::examples::PlacementSpec;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use serde::{Deserialize, Serialize};
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, DomainId, DomainKind, Domains, Settings, World};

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
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SingleFailure {
    /// The one domain that is down, if any.
    pub failed: Option<DomainId>,
}

impl SingleFailure {
    /// Returns the cluster after the failure.
    #[must_use]
    pub fn world(self) -> World {
        let mut world = World::new(PLACEMENT.build(), Settings::default(), None)
            .expect("only an explicit leader can be invalid");
        if let Some(domain) = self.failed {
            // An unknown domain is rejected, which leaves the cluster healthy.
            let _ = world.apply(&Command::Fail(Domains::singleton(domain)));
        }
        world
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(self) -> String {
        permalink::create(SLUG, &self)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or its domain does not exist.
    pub fn parse_permalink(body: &str) -> Result<SingleFailure, LinkError> {
        let state: SingleFailure = permalink::read(body)?;
        let exists = |domain: DomainId| domain.index() < PLACEMENT.domains.len();
        state
            .failed
            .is_none_or(exists)
            .then_some(state)
            .ok_or(LinkError::InvalidState)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;
    use tsunagu_model::quorum::Numbered;

    fn failure(index: u8) -> SingleFailure {
        SingleFailure {
            failed: Some(DomainId::numbered(index)),
        }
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
}
