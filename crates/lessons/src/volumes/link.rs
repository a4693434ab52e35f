//! Permalinks of the `volumes` lesson.

use super::demo::{Settings, UserAction};
use super::script::Script;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// The figure's name in permalinks.
pub const SLUG: &str = "volumes";

/// The state that a link to this lesson encodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkState {
    /// The two-node demo: its settings and the reader's actions.
    Demo(Settings, Vec<UserAction>),
    /// A story: a scripted scenario with its own nodes, StorageClasses and PVCs.
    Story(Script),
}

impl LinkState {
    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed or describes an invalid demo or story.
    pub fn parse_permalink(body: &str) -> Result<LinkState, LinkError> {
        let state = permalink::read(body)?;
        // A link is untrusted input, and an action in it may refer to a node that the demo lacks.
        if let LinkState::Demo(_, actions) = &state
            && !actions
                .iter()
                .all(|action| UserAction::ALL.contains(action))
        {
            return Err(LinkError::InvalidState);
        }
        Ok(state)
    }
}

impl Settings {
    /// Returns a link to the demo with these settings, after `actions`.
    #[must_use]
    pub fn permalink(self, actions: impl IntoIterator<Item = UserAction>) -> String {
        let state = LinkState::Demo(self, actions.into_iter().collect());
        permalink::create(SLUG, &state)
    }

    /// Decodes the body of a link to the demo.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is invalid or holds a story.
    pub fn parse_permalink(body: &str) -> Result<(Settings, Vec<UserAction>), LinkError> {
        match LinkState::parse_permalink(body)? {
            LinkState::Demo(settings, actions) => Ok((settings, actions)),
            LinkState::Story(_) => Err(LinkError::InvalidState),
        }
    }
}

impl Script {
    /// Returns a link to this story.
    ///
    /// The limits [`Script::MAX_OBJECTS`] and [`permalink::MAX_LEN`] are checked on decoding.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, &LinkState::Story(self.clone()))
    }

    /// Decodes the body of a link to a story.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is invalid or holds the demo.
    pub fn parse_permalink(body: &str) -> Result<Script, LinkError> {
        match LinkState::parse_permalink(body)? {
            LinkState::Story(script) => Ok(script),
            LinkState::Demo(..) => Err(LinkError::InvalidState),
        }
    }
}
