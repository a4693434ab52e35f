//! The interface between the story runner and a simulator.

use crate::error::{Location, Result, unknown};
use crate::expect::{ExpectBlock, Fact, is_expected_unknown};
use crate::format::{NameRef, Names};
use crate::yaml::Spanned;
use serde::de::DeserializeOwned;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_model::Model;

/// The objects that steps have named with `as`.
pub(crate) type Aliases<Id> = BTreeMap<String, Id>;

/// Makes a simulator available to stories.
pub(crate) trait ModelAdapter: Sized + 'static {
    type World: Model;
    /// The `given` block.
    type Given: DeserializeOwned + Send + Sync;
    /// An enum with one variant for each action.
    type Action: DeserializeOwned + Send + Sync;
    /// An `expect` block.
    type Facts: ExpectBlock;
    /// The ID of an object that can be named with `as`.
    type AliasId: Copy;

    /// The value of a story's `model` field that selects this simulator.
    const NAME: &'static str;
    /// The action that accepts `as`, if there is one.
    const ALIASED_ACTION: Option<AliasedAction> = None;
    /// The names of the simulator's configurations, such as typical, earliest and latest timing. A
    /// story runs once per variant and must pass in all of them.
    const VARIANTS: &'static [&'static str] = &["default"];

    /// Returns the slugs of the simulator's rules, such as `attached-elsewhere`.
    fn rules() -> Vec<&'static str>;

    /// Declares the names of the objects that `given` and `actions` create.
    fn declare_names(
        _given: &Self::Given,
        _actions: &[&Self::Action],
        _names: &mut Names,
    ) -> Result<()> {
        Ok(())
    }

    /// Builds the initial state. `variant` is an index into [`ModelAdapter::VARIANTS`].
    fn initial_world(given: &Spanned<Self::Given>, variant: usize) -> Result<Self::World>;

    /// Returns the actions that create the remaining objects of `given` before the first step.
    fn setup(_given: &Self::Given) -> Vec<Spanned<Self::Action>> {
        Vec::new()
    }

    /// Converts an action to a command, resolving names against the current state.
    fn command(
        action: &Self::Action,
        context: &Context<'_, Self>,
    ) -> Result<<Self::World as Model>::Command>;

    /// Returns the object that the action in [`ModelAdapter::ALIASED_ACTION`] created.
    fn created_id(_events: &[<Self::World as Model>::Event]) -> Option<Self::AliasId> {
        None
    }

    /// Returns the facts that expectations are compared with.
    fn observe(world: &Self::World, aliases: &Aliases<Self::AliasId>) -> Fact;

    /// Converts the events of the latest step to the fact named `events`, if the model has one.
    fn observe_events(_world: &Self::World, _events: &[<Self::World as Model>::Event]) -> Fact {
        Fact::Absent
    }
}

/// An action whose result can be named with `as`.
pub(crate) struct AliasedAction {
    pub(crate) action: &'static str,
    /// The kind of object that the action creates.
    pub(crate) kind: &'static str,
}

/// The state in which an action is converted to a command.
pub(crate) struct Context<'a, M: ModelAdapter> {
    pub(crate) world: &'a M::World,
    /// The location of the step.
    pub(crate) location: Location,
    pub(super) aliases: &'a Aliases<M::AliasId>,
    pub(super) names: &'a Names,
    pub(super) expected_outcome: Option<&'a str>,
}

impl<'a, M: ModelAdapter> Context<'a, M> {
    /// Returns the object that an earlier step named `name` with `as`.
    pub(crate) fn alias(&self, name: &NameRef) -> Option<M::AliasId> {
        self.aliases.get(name.as_str()).copied()
    }

    /// Checks that `name` is declared. Use this if a command takes a name instead of an ID.
    pub(crate) fn check_declared(&self, kind: &str, name: &NameRef) -> Result<()> {
        if is_expected_unknown(self.expected_outcome, kind) {
            return Ok(());
        }
        self.names.check(kind, name.as_str(), name.location)
    }

    /// Returns `found`, or else an error that suggests one of the `candidates`.
    ///
    /// If the step expects the outcome `unknown-KIND`, a missing object is not an error. The result
    /// is then `nonexistent`, an ID that the simulator will reject.
    pub(crate) fn resolve<Id>(
        &self,
        kind: &str,
        name: &NameRef,
        found: Option<Id>,
        candidates: impl Iterator<Item = &'a str>,
        nonexistent: Id,
    ) -> Result<Id> {
        if let Some(id) = found {
            return Ok(id);
        }
        if is_expected_unknown(self.expected_outcome, kind) {
            return Ok(nonexistent);
        }

        let is_declared = self.names.check(kind, name.as_str(), name.location).is_ok();
        if is_declared {
            let message = format!("{kind} `{}` does not exist at this step", name.as_str());
            return Err(name.location.error(message));
        }
        let mut candidates: BTreeSet<&str> = candidates.collect();
        if M::ALIASED_ACTION.is_some_and(|aliased| aliased.kind == kind) {
            candidates.extend(self.aliases.keys().map(String::as_str));
        }
        Err(name
            .location
            .error(unknown(kind, name.as_str(), candidates)))
    }

    /// Like [`Context::resolve`], but falls back to the last of `objects` that had the name, so
    /// that a step can refer to a deleted object.
    pub(crate) fn resolve_latest<Id: Copy>(
        &self,
        kind: &str,
        name: &NameRef,
        found: Option<Id>,
        objects: impl Iterator<Item = (Id, &'a str)>,
        nonexistent: Id,
    ) -> Result<Id> {
        let objects: Vec<_> = objects.collect();
        let latest = objects
            .iter()
            .rfind(|(_, other)| *other == name.as_str())
            .map(|(id, _)| *id);
        let candidates = objects.iter().map(|(_, name)| *name);
        self.resolve(kind, name, found.or(latest), candidates, nonexistent)
    }
}
