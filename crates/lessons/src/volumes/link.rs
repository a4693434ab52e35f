//! Permalinks of the `volumes` lesson.

use super::demo::{Settings, UserAction};
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;

/// The figure's name in permalinks.
pub const SLUG: &str = "volumes";

impl Settings {
    /// Returns a link to the demo with these settings, after `actions`.
    #[must_use]
    pub fn permalink(self, actions: impl IntoIterator<Item = UserAction>) -> String {
        permalink::create(SLUG, &(self, Vec::from_iter(actions)))
    }

    /// Decodes the body of a link to the demo.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or if an action refers to a node that
    /// the demo lacks.
    pub fn parse_permalink(body: &str) -> Result<(Settings, Vec<UserAction>), LinkError> {
        let (settings, actions): (Settings, Vec<UserAction>) = permalink::read(body)?;
        if !actions
            .iter()
            .all(|action| UserAction::ALL.contains(action))
        {
            return Err(LinkError::InvalidState);
        }
        Ok((settings, actions))
    }
}
