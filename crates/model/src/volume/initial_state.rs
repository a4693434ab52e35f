//! The initial state of a timeline.

use super::command::Command;
use super::event::Event;
use super::spec::{Class, Node};
use super::world::{NameTwice, World};
use crate::{Model, Start};
use alloc::vec::Vec;

/// The StorageClasses, nodes and commands that precede the first step. The state can be rebuilt
/// from them at any time, and undo stops here.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Given {
    pub(crate) classes: Vec<Class>,
    pub(crate) nodes: Vec<Node>,
    pub(crate) commands: Vec<Command>,
}

impl Given {
    /// Creates an initial state in which these commands have been applied, usually to create PVCs.
    /// Rejected commands are ignored.
    ///
    /// # Errors
    /// Fails if two StorageClasses or two nodes have the same name.
    pub fn new(classes: Vec<Class>, nodes: Vec<Node>, commands: Vec<Command>) -> Result<Given, NameTwice> {
        super::world::differ(&classes, &nodes)?;
        Ok(Given { classes, nodes, commands })
    }

    /// Returns the StorageClasses.
    #[must_use]
    pub fn classes(&self) -> &[Class] {
        &self.classes
    }

    /// Returns the nodes.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// Returns the commands that run before the first step.
    #[must_use]
    pub fn commands(&self) -> &[Command] {
        &self.commands
    }

    /// Returns the events that precede the first step.
    #[must_use]
    pub fn opening(&self) -> Vec<Event> {
        self.begin().1
    }

    fn begin(&self) -> (World, Vec<Event>) {
        let mut world = World::of(self.classes.clone(), self.nodes.clone());
        let mut told = Vec::new();
        for command in &self.commands {
            if let Ok(mut events) = world.apply(command) {
                told.append(&mut events);
            }
        }
        (world, told)
    }
}

impl Start<World> for Given {
    fn afresh(&self) -> World {
        self.begin().0
    }
}
