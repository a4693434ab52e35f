//! The `rule-book` lesson: the reader edits a PVC and sees which PersistentVolume it binds to.

pub mod static_provisioning;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use static_provisioning::{Field, Request, VOLUMES};
use tsunagu_model::volume::AccessMode;

/// The lesson's name in permalinks.
pub const LESSON: &str = "rule-book";

/// The maximum length of a size in a link, in characters.
const MAX_SIZE_LEN: usize = 40;

/// An action that the reader can take.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Press {
    /// Guesses that the PV with this index in [`VOLUMES`] is the match. This does not change the
    /// PVC.
    Ask(usize),
    /// Sets the requested size.
    Size(String),
    /// Requests only the access mode with this index in [`AccessMode::ALL`].
    Mode(usize),
    /// Selects an option for one of the other fields.
    Choose(Field, usize),
}

impl Request {
    /// Applies an action to the request.
    pub fn press(&mut self, press: &Press) {
        match press {
            Press::Ask(_) => {}
            Press::Size(size) => self.size.clone_from(size),
            Press::Mode(at) => self.modes = AccessMode::ALL[*at].into(),
            Press::Choose(field, at) => self.chosen[*field as usize] = *at,
        }
    }

    /// Returns the request that results from these actions.
    #[must_use]
    pub fn after(presses: &[Press]) -> Request {
        let mut request = Request::default();
        for press in presses {
            request.press(press);
        }
        request
    }
}

impl Press {
    /// Returns whether the action's index or text is within its limits.
    fn is_valid(&self) -> bool {
        match self {
            Press::Ask(index) => *index < VOLUMES.len(),
            Press::Size(size) => size.chars().count() <= MAX_SIZE_LEN,
            Press::Mode(index) => *index < AccessMode::ALL.len(),
            Press::Choose(field, index) => *index < field.options().len(),
        }
    }
}

/// Returns a link to the state after `actions`.
#[must_use]
pub fn link(actions: &[Press]) -> String {
    permalink::create(LESSON, &actions)
}

/// Decodes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed or an action is out of range.
pub fn read(body: &str) -> Result<Vec<Press>, LinkError> {
    let actions: Vec<Press> = permalink::read(body)?;
    actions.iter().all(Press::is_valid).then_some(actions).ok_or(LinkError::InvalidState)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn every_action_round_trips() {
        let mut presses = vec![Press::Size("1.5 Gi+繋".into()), Press::Size(String::new())];
        presses.extend((0..VOLUMES.len()).map(Press::Ask));
        presses.extend((0..4).map(Press::Mode));
        for field in Field::ALL {
            presses.extend((0..field.options().len()).map(|at| Press::Choose(field, at)));
        }
        for count in 0..=presses.len() {
            let link = link(&presses[..count]);
            let (lesson, body) = permalink::decode(&link).expect("the permalink is valid");
            assert_eq!((lesson, read(body)), (LESSON, Ok(presses[..count].to_vec())), "{link}");
        }
    }

    #[test]
    fn actions_out_of_range_are_rejected() {
        let too_long = Press::Size("1".repeat(MAX_SIZE_LEN + 1));
        for action in [Press::Mode(4), Press::Ask(5), Press::Choose(Field::Class, 4), too_long] {
            let link = link(&[Press::Ask(0), action.clone()]);
            assert_eq!(read(permalink::body(&link)), Err(LinkError::InvalidState), "{action:?}");
        }
    }
}
