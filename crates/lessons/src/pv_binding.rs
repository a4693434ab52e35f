//! The `pv-binding` lesson: the reader edits a PVC and sees which PersistentVolume it binds to.

pub mod static_provisioning;
pub mod text;

use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use static_provisioning::{Field, Request, VOLUMES};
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
    /// The figure with every PV and every editable field.
    Full,
}

/// The index in [`VOLUMES`] of the PV that holds data restored from a backup in [`Scene::Class`].
/// It has no StorageClass.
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

    /// Returns the indexes in [`VOLUMES`] of the PVs that exist.
    #[must_use]
    pub const fn volumes(self) -> &'static [usize] {
        match self {
            Scene::Size | Scene::Node => &[0, 3],
            Scene::Class => &[RESTORED_VOLUME, 3],
            Scene::Full => &[0, 1, 2, 3, 4],
        }
    }

    /// Returns the actions for which the figure has a control. A permalink to [`Scene::Full`] may
    /// also contain other actions.
    #[must_use]
    pub fn controls(self) -> Vec<UserAction> {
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
                let mut controls = Vec::from_iter((0..VOLUMES.len()).map(UserAction::CheckVolume));
                // `10GB` is not a valid quantity, and `50Gi` is larger than every PV.
                controls.extend(["10G", "10Gi", "10GB", "50Gi"].map(size));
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

    /// Returns the settings of the PVC, its StorageClass and its pod after these actions.
    #[must_use]
    pub fn request(self, actions: &[UserAction]) -> Request {
        let mut request = Request {
            scene: self,
            ..Request::default()
        };
        if self == Scene::Node {
            request.size = "10G".into();
        }
        for action in actions {
            request.apply(action);
        }
        request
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
        let controls = self.controls();
        let is_valid = |action: &UserAction| match self {
            Scene::Full => action.is_valid(),
            _ => controls.contains(action),
        };
        actions
            .iter()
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
    fn actions_out_of_range_are_rejected() {
        let too_long = UserAction::SetSize("1".repeat(MAX_SIZE_LEN + 1));
        for action in [
            UserAction::SetAccessMode(AccessMode::ALL.len()),
            UserAction::CheckVolume(VOLUMES.len()),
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
