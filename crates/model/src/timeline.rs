//! A command history with undo, seek and replay, shared by lesson pages, stories and permalinks.

use crate::model::Model;
use alloc::vec::Vec;

/// A command and its outcome. Rejected commands are also recorded, because lessons explain them.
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

    /// Returns the rejection, if the command was rejected.
    #[must_use]
    pub fn rejection(&self) -> Option<&M::Rejection> {
        self.outcome.as_ref().err()
    }
}

/// A source of a timeline's initial state: the state itself, or anything that can rebuild it.
/// Rebuilding keeps the state's `Clone` code out of the WebAssembly bundle.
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
/// The timeline stores commands rather than copies of the state, and goes back by replaying from
/// the start. This is fast because commands are cheap, and exact because models are deterministic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline<M: Model, S = M> {
    start: S,
    now: M,
    steps: Vec<Step<M>>,
    cursor: usize,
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
            cursor: 0,
        }
    }

    /// Returns the source of the initial state.
    #[must_use]
    pub fn start(&self) -> &S {
        &self.start
    }

    /// Applies a command to the current state, and records the outcome as a step.
    ///
    /// After an undo or a seek, this discards the later steps.
    pub fn apply(&mut self, command: M::Command) -> &Step<M> {
        let outcome = self.now.apply(&command);
        debug_assert!(
            outcome.as_ref().map_or(true, |events| !events.is_empty()),
            "an accepted command must emit at least one event"
        );
        self.discard_future();
        self.steps.push(Step { command, outcome });
        self.cursor += 1;
        &self.steps[self.cursor - 1]
    }

    /// Discards the steps after the current position.
    pub fn discard_future(&mut self) {
        self.steps.truncate(self.cursor);
    }

    /// Goes back one step. Returns `false` at the start.
    pub fn undo(&mut self) -> bool {
        let moved = self.cursor > 0;
        self.seek(self.cursor.saturating_sub(1));
        moved
    }

    /// Goes forward one step. Returns `false` at the end.
    pub fn redo(&mut self) -> bool {
        let moved = self.cursor < self.steps.len();
        self.seek(self.cursor + 1);
        moved
    }

    /// Moves to the state after this many steps, or to the end if there are fewer.
    pub fn seek(&mut self, step: usize) {
        let step = step.min(self.steps.len());
        if step < self.cursor {
            self.now = self.start.initial_state();
            self.cursor = 0;
        }
        for recorded in &self.steps[self.cursor..step] {
            let replayed = self.now.apply(&recorded.command);
            debug_assert!(
                replayed == recorded.outcome,
                "a replayed command must have the same outcome"
            );
        }
        self.cursor = step;
    }

    /// Returns the current state.
    #[must_use]
    pub fn now(&self) -> &M {
        &self.now
    }

    /// Returns the steps up to the current position.
    #[must_use]
    pub fn past(&self) -> &[Step<M>] {
        &self.steps[..self.cursor]
    }

    /// Returns the steps that [`redo`](Timeline::redo) would apply.
    #[must_use]
    pub fn future(&self) -> &[Step<M>] {
        &self.steps[self.cursor..]
    }

    /// Returns the most recent step, or `None` at the start.
    #[must_use]
    pub fn last(&self) -> Option<&Step<M>> {
        self.past().last()
    }
}
