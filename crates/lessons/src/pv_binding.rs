//! The `pv-binding` lesson: the reader edits a PVC and sees which PersistentVolume it binds to.

pub mod static_provisioning;
pub mod text;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use static_provisioning::{Field, Request, VOLUMES};
use tsunagu_model::volume::AccessMode;

/// The figure's name in permalinks.
pub const SLUG: &str = "pv-binding";

/// The maximum length of a size in a link, in characters.
const MAX_SIZE_LEN: usize = 40;

/// An action that the reader can take.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserAction {
    /// Checks the PV with this index in [`VOLUMES`] against the PVC. This does not change the PVC.
    CheckVolume(usize),
    /// Sets the requested size.
    SetSize(String),
    /// Requests only the access mode with this index in [`AccessMode::ALL`].
    SetAccessMode(usize),
    /// Selects an option for one of the other fields.
    SelectOption(Field, usize),
}

impl Request {
    /// Applies an action to the request.
    pub fn apply(&mut self, action: &UserAction) {
        match action {
            UserAction::CheckVolume(_) => {}
            UserAction::SetSize(size) => self.size.clone_from(size),
            UserAction::SetAccessMode(index) => self.modes = AccessMode::ALL[*index].into(),
            UserAction::SelectOption(field, index) => {
                self.selected_options[*field as usize] = *index
            }
        }
    }

    /// Returns whether the action would leave the request unchanged.
    #[must_use]
    pub fn is_unchanged_by(&self, action: &UserAction) -> bool {
        let mut changed = self.clone();
        changed.apply(action);
        changed == *self
    }

    /// Returns the request that results from these actions.
    #[must_use]
    pub fn from_actions(actions: &[UserAction]) -> Request {
        let mut request = Request::default();
        for action in actions {
            request.apply(action);
        }
        request
    }
}

impl UserAction {
    /// Returns whether the action's index or text is within its limits.
    fn is_valid(&self) -> bool {
        match self {
            UserAction::CheckVolume(index) => *index < VOLUMES.len(),
            UserAction::SetSize(size) => size.chars().count() <= MAX_SIZE_LEN,
            UserAction::SetAccessMode(index) => *index < AccessMode::ALL.len(),
            UserAction::SelectOption(field, index) => *index < field.options().len(),
        }
    }
}

/// Returns a link to the state after `actions`.
#[must_use]
pub fn permalink(actions: &[UserAction]) -> String {
    permalink::create(SLUG, &actions)
}

/// Decodes the body of a link.
///
/// # Errors
/// [`LinkError::InvalidState`] if the body is malformed or an action is out of range.
pub fn parse_permalink(body: &str) -> Result<Vec<UserAction>, LinkError> {
    let actions: Vec<UserAction> = permalink::read(body)?;
    if !actions.iter().all(UserAction::is_valid) {
        return Err(LinkError::InvalidState);
    }
    Ok(actions)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn every_action_round_trips() {
        let mut actions = vec![
            UserAction::SetSize("1.5 Gi+繋".into()),
            UserAction::SetSize(String::new()),
        ];
        actions.extend((0..VOLUMES.len()).map(UserAction::CheckVolume));
        actions.extend((0..AccessMode::ALL.len()).map(UserAction::SetAccessMode));
        for field in Field::ALL {
            actions.extend(
                (0..field.options().len()).map(|index| UserAction::SelectOption(field, index)),
            );
        }
        for count in 0..=actions.len() {
            let link = permalink(&actions[..count]);
            let (lesson, body) = permalink::decode(&link).expect("the permalink is valid");
            assert_eq!(
                (lesson, parse_permalink(body)),
                (SLUG, Ok(actions[..count].to_vec())),
                "{link}"
            );
        }
    }

    #[test]
    fn actions_out_of_range_are_rejected() {
        let too_long = UserAction::SetSize("1".repeat(MAX_SIZE_LEN + 1));
        for action in [
            UserAction::SetAccessMode(AccessMode::ALL.len()),
            UserAction::CheckVolume(VOLUMES.len()),
            UserAction::SelectOption(Field::Class, Field::Class.options().len()),
            too_long,
        ] {
            let link = permalink(&[UserAction::CheckVolume(0), action.clone()]);
            assert_eq!(
                parse_permalink(permalink::body(&link)),
                Err(LinkError::InvalidState),
                "{action:?}"
            );
        }
    }
}
