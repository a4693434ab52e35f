//! The `pv-binding` lesson: which PersistentVolume a PVC binds to. The reader bets on it in a
//! [`puzzle`], and can then edit the PVC.

pub mod puzzle;
pub mod static_provisioning;
pub mod text;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use puzzle::{Pick, Puzzle, Round};
use serde::{Deserialize, Serialize};
#[cfg(doc)]
use static_provisioning::VOLUMES;
use static_provisioning::{Field, Request};
use strum::VariantArray;
use tsunagu_model::variants;
use tsunagu_model::volume::AccessMode;

/// A figure of the lesson. Each has its own PVs and its own fields to edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Scene {
    /// The reader edits `storageClassName`. There are two PVs and a provisioner.
    Class,
    /// The reader edits the requested size. There are two PVs.
    Size,
    /// The reader edits the binding mode and the pod's node. One PV is accessible from only one
    /// node.
    Node,
    /// The [`puzzle`], after which every field can be edited.
    Full,
}

/// The index in [`VOLUMES`] of the PV that holds data restored from a backup. It has no
/// StorageClass.
pub const RESTORED_VOLUME: usize = 1;

impl Scene {
    /// All scenes, in reading order.
    pub const ALL: [Scene; 4] = variants();

    /// Returns the figure's name in permalinks.
    #[must_use]
    pub const fn slug(self) -> &'static str {
        match self {
            Scene::Size => "pv-size",
            Scene::Class => "pv-class",
            Scene::Node => "pv-node",
            Scene::Full => "pv-binding",
        }
    }

    /// Returns the scene with this slug.
    #[must_use]
    pub fn from_slug(slug: &str) -> Option<Scene> {
        Scene::ALL.into_iter().find(|scene| scene.slug() == slug)
    }

    /// Returns the indexes in [`VOLUMES`] of the PVs that exist. Those of [`Scene::Full`] are for a
    /// link that does not start the puzzle, which has a [shelf](puzzle::SHELF) of its own.
    #[must_use]
    pub const fn volumes(self) -> &'static [usize] {
        match self {
            Scene::Size | Scene::Node => &[0, 3],
            Scene::Class => &[RESTORED_VOLUME, 3],
            Scene::Full => &[0, 1, 2, 3, 4],
        }
    }

    /// Returns what the reader can do after these actions.
    #[must_use]
    pub fn controls(self, actions: &[UserAction]) -> Vec<UserAction> {
        if let Some(puzzle) = self.puzzle(actions) {
            return puzzle.controls();
        }
        let checks = (self.request(actions).shelf.iter().copied()).map(UserAction::CheckVolume);
        (checks.filter(|_| self == Scene::Full))
            .chain(self.edits())
            .collect()
    }

    /// Returns the edits for which the figure has a control. A permalink to [`Scene::Full`] may also
    /// contain others.
    fn edits(self) -> Vec<UserAction> {
        let size = |size: &str| UserAction::SetSize(size.into());
        let options = |field: Field| {
            // `standard` is the default StorageClass, so it is offered by omitting the field.
            let options = field
                .options()
                .iter()
                .enumerate()
                .filter(|(_, it)| **it != "standard");
            options.map(move |(index, _)| UserAction::SelectOption(field, index))
        };
        match self {
            Scene::Size => ["10G", "10Gi", "50Gi"].map(size).into(),
            Scene::Class => options(Field::Class).collect(),
            Scene::Node => options(Field::Node)
                .chain(options(Field::Binding))
                .collect(),
            Scene::Full => {
                let modes = [AccessMode::ReadWriteOnce, AccessMode::ReadWriteMany];
                // `10GB` is not a valid quantity, and `50Gi` is larger than every PV.
                let mut controls = Vec::from(["5Gi", "10G", "10Gi", "10GB", "50Gi"].map(size));
                controls.extend(modes.map(|mode| UserAction::SetAccessMode(mode as usize)));
                controls.extend(
                    [Field::Class, Field::Binding, Field::Node]
                        .into_iter()
                        .flat_map(options),
                );
                controls
            }
        }
    }

    /// Returns the puzzle after these actions, unless the reader edits the PVC.
    #[must_use]
    pub fn puzzle(self, actions: &[UserAction]) -> Option<Puzzle> {
        Puzzle::after(actions).filter(|_| self == Scene::Full)
    }

    /// Returns whether the figure shows what the PVC gets. The reader can guess that first.
    #[must_use]
    pub fn reveals(self, actions: &[UserAction]) -> bool {
        (self.puzzle(actions)).map_or(!actions.is_empty(), |puzzle| puzzle.bet().is_some())
    }

    /// Returns the settings of the PVC, its StorageClass and its pod after these actions.
    #[must_use]
    pub fn request(self, actions: &[UserAction]) -> Request {
        if let Some(puzzle) = self.puzzle(actions) {
            return puzzle.round.request();
        }
        let mut request = self.start(actions);
        for action in actions {
            request.apply(action);
        }
        request
    }

    /// Returns the request that the edits among these actions change.
    fn start(self, actions: &[UserAction]) -> Request {
        let request = Request {
            scene: self,
            shelf: self.volumes(),
            ..Request::default()
        };
        match (self, actions.first()) {
            // The edits go on from the last round.
            (Scene::Full, Some(first)) if *first == puzzle::START => Round::WrongNode.request(),
            (Scene::Node, _) => Request {
                size: "10G".into(),
                ..request
            },
            _ => request,
        }
    }

    /// Returns a link to the state after `actions`.
    #[must_use]
    pub fn permalink(self, actions: &[UserAction]) -> String {
        permalink::create(self.slug(), &actions)
    }

    /// Decodes the [body of a permalink](crate::permalink).
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed, or the scene lacks one of its actions.
    pub fn parse_permalink(self, body: &str) -> Result<Vec<UserAction>, LinkError> {
        let actions: Vec<UserAction> = permalink::read(body)?;
        let (edits, shelf) = (self.edits(), self.start(&actions).shelf);
        let is_valid = |(index, action): (usize, &UserAction)| match (self, action) {
            (Scene::Full, _) if index == 0 && *action == puzzle::START => true,
            (Scene::Full, UserAction::Bet(_) | UserAction::NextRound) => {
                Puzzle::after(&actions[..index]).is_some_and(|it| it.controls().contains(action))
            }
            (Scene::Full, _) => action.is_within_limits(shelf),
            _ => edits.contains(action),
        };
        (actions.iter().enumerate())
            .all(is_valid)
            .then_some(actions)
            .ok_or(LinkError::InvalidState)
    }
}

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
    /// Sets a field to the value with this index in [`Field::options`].
    SelectOption(Field, usize),
    /// Bets on what the PVC of the current round gets.
    Bet(Pick),
    /// Goes on to the next round or, after the last, to editing the PVC.
    NextRound,
}

/// Returns the index in [`VOLUMES`] of the PV that the last of these actions has checked, if any.
#[must_use]
pub const fn inspected(actions: &[UserAction]) -> Option<usize> {
    match actions.last() {
        Some(&UserAction::CheckVolume(index)) => Some(index),
        _ => None,
    }
}

impl Request {
    /// Applies an action to the request.
    pub fn apply(&mut self, action: &UserAction) {
        match action {
            UserAction::CheckVolume(_) | UserAction::Bet(_) | UserAction::NextRound => {}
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
}

impl UserAction {
    /// Returns the action that sets a field to a value.
    ///
    /// # Panics
    /// If the value is not among the [`Field::options`].
    #[must_use]
    pub fn select(field: Field, value: &str) -> UserAction {
        let index = field.options().iter().position(|&it| it == value);
        UserAction::SelectOption(field, index.expect("the field has this option"))
    }

    /// Returns whether this is an edit whose index or text is within its limits.
    fn is_within_limits(&self, shelf: &[usize]) -> bool {
        match self {
            UserAction::CheckVolume(index) => shelf.contains(index),
            UserAction::SetSize(size) => size.chars().count() <= MAX_SIZE_LEN,
            UserAction::SetAccessMode(index) => *index < AccessMode::ALL.len(),
            UserAction::SelectOption(field, index) => *index < field.options().len(),
            UserAction::Bet(_) | UserAction::NextRound => false,
        }
    }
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
        actions.extend((0..5).map(UserAction::CheckVolume));
        actions.extend((0..AccessMode::ALL.len()).map(UserAction::SetAccessMode));
        for field in Field::ALL {
            actions.extend(
                (0..field.options().len()).map(|index| UserAction::SelectOption(field, index)),
            );
        }
        for count in 0..=actions.len() {
            let link = Scene::Full.permalink(&actions[..count]);
            let link = permalink::decode(&link).expect("the permalink is valid");
            assert_eq!(
                (link.figure, Scene::Full.parse_permalink(&link.body)),
                ("pv-binding", Ok(actions[..count].to_vec())),
                "{link}"
            );
        }
    }

    #[test]
    fn a_link_has_one_bet_on_the_shelf_in_each_round() {
        use UserAction::{Bet, NextRound};
        let is_valid = |actions: &[UserAction]| {
            let body = permalink::body(&Scene::Full.permalink(actions));
            Scene::Full.parse_permalink(&body).is_ok()
        };
        assert!(is_valid(&[NextRound, Bet(Some(5)), NextRound, Bet(None)]));
        for actions in [
            &[Bet(None)][..],
            &[NextRound, NextRound],
            &[NextRound, Bet(Some(2))],
            &[NextRound, Bet(None), Bet(None)],
        ] {
            assert!(!is_valid(actions), "{actions:?}");
        }
    }

    #[test]
    fn actions_out_of_range_are_rejected() {
        let too_long = UserAction::SetSize("1".repeat(MAX_SIZE_LEN + 1));
        for action in [
            UserAction::SetAccessMode(AccessMode::ALL.len()),
            UserAction::CheckVolume(5),
            UserAction::Bet(None),
            UserAction::NextRound,
            UserAction::SelectOption(Field::Class, Field::Class.options().len()),
            too_long,
        ] {
            let link = Scene::Full.permalink(&[UserAction::CheckVolume(0), action.clone()]);
            assert_eq!(
                Scene::Full.parse_permalink(&permalink::body(&link)),
                Err(LinkError::InvalidState),
                "{action:?}"
            );
        }
    }
}
