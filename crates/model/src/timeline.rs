//! A model with the history of its commands.

use crate::model::Model;
use alloc::vec::Vec;

/// A command and its outcome. Rejected commands are also recorded, because figures explain them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<M: Model> {
    /// The command.
    pub command: M::Command,
    /// The events, or the reason why the command was rejected.
    pub outcome: Result<Vec<M::Event>, M::Rejection>,
}

impl<M: Model> Step<M> {
    /// Returns `ok`, or the slug of the rule that rejected the command.
    #[must_use]
    pub fn slug(&self) -> &'static str {
        match &self.outcome {
            Ok(_) => "ok",
            Err(rejection) => M::slug(rejection),
        }
    }

    /// Returns the events, of which a rejected command has none.
    #[must_use]
    pub fn events(&self) -> &[M::Event] {
        self.outcome.as_deref().unwrap_or_default()
    }

    /// Returns the rejection, if the command was rejected.
    #[must_use]
    pub fn rejection(&self) -> Option<&M::Rejection> {
        self.outcome.as_ref().err()
    }
}

/// A source of a timeline's initial state: the state itself, or anything that can rebuild it. A
/// figure stores the inputs that rebuild the state, so that it can still read its settings from
/// them.
pub trait Start<M> {
    /// Returns the state before the first step.
    fn initial_state(&self) -> M;
}

impl<M: Model> Start<M> for M {
    fn initial_state(&self) -> M {
        self.clone()
    }
}

/// A model and the history of its commands.
///
/// Models are deterministic, so an earlier state is obtained by replaying fewer commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline<M: Model, S = M> {
    start: S,
    now: M,
    steps: Vec<Step<M>>,
}

impl<M: Model> Timeline<M> {
    /// Creates an empty timeline.
    #[must_use]
    pub fn new(start: M) -> Timeline<M> {
        Timeline::from_start(start)
    }

    /// Creates a timeline by applying the commands in order. Rejected commands become steps too.
    #[must_use]
    pub fn replay(start: M, commands: impl IntoIterator<Item = M::Command>) -> Timeline<M> {
        let mut timeline = Timeline::new(start);
        for command in commands {
            timeline.apply(command);
        }
        timeline
    }
}

impl<M: Model, S: Start<M>> Timeline<M, S> {
    /// Creates an empty timeline from anything that can build its initial state.
    #[must_use]
    pub fn from_start(start: S) -> Timeline<M, S> {
        Timeline {
            now: start.initial_state(),
            start,
            steps: Vec::new(),
        }
    }

    /// Returns the source of the initial state.
    #[must_use]
    pub fn start(&self) -> &S {
        &self.start
    }

    /// Applies a command to the current state, and records the outcome as a step.
    pub fn apply(&mut self, command: M::Command) -> &Step<M> {
        let outcome = self.now.apply(&command);
        debug_assert!(
            outcome.as_ref().map_or(true, |events| !events.is_empty()),
            "an accepted command must emit at least one event"
        );
        self.steps.push(Step { command, outcome });
        &self.steps[self.steps.len() - 1]
    }

    /// Returns the current state.
    #[must_use]
    pub fn now(&self) -> &M {
        &self.now
    }

    /// Returns the steps, oldest first.
    #[must_use]
    pub fn past(&self) -> &[Step<M>] {
        &self.steps
    }

    /// Returns the events of all steps, oldest first.
    pub fn events(&self) -> impl Iterator<Item = &M::Event> {
        self.steps.iter().flat_map(Step::events)
    }

    /// Returns the most recent step, or `None` at the start.
    #[must_use]
    pub fn last(&self) -> Option<&Step<M>> {
        self.past().last()
    }
}
