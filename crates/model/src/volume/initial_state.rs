//! The initial state of a [`Timeline`](crate::Timeline), which is a model with its command history.

use super::command::Command;
use super::spec::{Node, StorageClass};
use super::world::{DuplicateName, World, check_unique_names};
use crate::{Model, Start};
use alloc::vec::Vec;

/// The StorageClasses, nodes and setup commands from which a [`Timeline`](crate::Timeline) builds
/// its first [`World`]. The setup commands are not steps of the timeline, so they cannot be undone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InitialState {
    pub(crate) classes: Vec<StorageClass>,
    pub(crate) nodes: Vec<Node>,
    pub(crate) commands: Vec<Command>,
}

impl InitialState {
    /// Creates an initial state in which these commands have been applied, usually to create PVCs.
    /// Rejected commands are ignored.
    ///
    /// # Errors
    /// Fails if two StorageClasses or two nodes have the same name.
    pub fn new(
        classes: Vec<StorageClass>,
        nodes: Vec<Node>,
        commands: Vec<Command>,
    ) -> Result<InitialState, DuplicateName> {
        check_unique_names(&classes, &nodes)?;
        Ok(InitialState {
            classes,
            nodes,
            commands,
        })
    }

    /// Returns the StorageClasses.
    #[must_use]
    pub fn classes(&self) -> &[StorageClass] {
        &self.classes
    }

    /// Returns the nodes.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }
}

impl Start<World> for InitialState {
    fn initial_state(&self) -> World {
        let mut world = World::new_unchecked(self.classes.clone(), self.nodes.clone());
        for command in &self.commands {
            // A rejected command changes nothing.
            let _ = world.apply(command);
        }
        world
    }
}
