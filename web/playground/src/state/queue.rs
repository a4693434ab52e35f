//! The requests that the engine has yet to answer.

use super::Effect;
use crate::worker::TICK;
use std::collections::VecDeque;
use std::mem::discriminant;
use tsunagu_protocol::{Change, Input, Request};

/// How long one input may run, in milliseconds. The slowest input that the simulator's own limits
/// allow takes about five seconds on a laptop.
pub(super) const TIMEOUT: u32 = 30_000;

/// What the engine is doing.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Engine {
    /// There is no worker. The next action starts one.
    #[default]
    Absent,
    Loading,
    Idle,
    /// It is running the first request in the queue.
    Busy,
    /// It does not load or keeps hanging. The requests wait until the reader tries again.
    Failed,
}

#[derive(Clone, Default)]
pub(crate) struct Queue {
    pub(crate) requests: VecDeque<Request>,
    pub(crate) engine: Engine,
    /// How long the first request has run, in milliseconds. Time during which the browser has
    /// suspended the page does not count.
    pub(crate) elapsed: u32,
    /// The [stage](tsunagu_protocol::Reply::Stage) that the first request has reached.
    pub(super) stage: usize,
    /// How long the request has been in that stage, in milliseconds.
    pub(super) stage_elapsed: u32,
    /// Whether the first request replays the work after a worker was stopped.
    pub(super) is_recovering: bool,
}

impl Queue {
    /// Adds a request. It replaces the last waiting request if it supersedes that one, as a second
    /// edit of the same file does.
    pub(super) fn push(&mut self, request: Request) {
        let is_outdated = self.requests.len() > 1
            && self
                .requests
                .back()
                .is_some_and(|last| match (last, &request) {
                    (Request::Edit { name: old, .. }, Request::Edit { name: new, .. }) => {
                        old == new
                    }
                    (Request::Change(_), _) => false,
                    _ => discriminant(last) == discriminant(&request),
                });
        if is_outdated {
            self.requests.pop_back();
        }
        self.requests.push_back(request);
    }

    /// Returns the next effect: starting the engine, or sending it the first request. The engine
    /// also starts while the queue is empty, so that it downloads during the introduction.
    pub(super) fn advance(&mut self) -> Option<Effect> {
        let (engine, effect) = match self.engine {
            Engine::Absent => (Engine::Loading, Effect::StartEngine),
            Engine::Idle => (Engine::Busy, Effect::Send(self.requests.front()?.clone())),
            Engine::Loading | Engine::Busy | Engine::Failed => return None,
        };
        self.engine = engine;
        Some(effect)
    }

    /// Removes the first request, which has been answered.
    pub(super) fn pop(&mut self) -> Option<Request> {
        *self = Queue {
            requests: std::mem::take(&mut self.requests),
            engine: match self.engine {
                Engine::Busy => Engine::Idle,
                engine => engine,
            },
            ..Queue::default()
        };
        self.requests.pop_front()
    }

    /// Drops all requests. An engine that is busy or has failed is replaced for the next request.
    pub(super) fn clear(&mut self) {
        let engine = match self.engine {
            Engine::Busy | Engine::Failed => Engine::Absent,
            engine => engine,
        };
        *self = Queue {
            engine,
            ..Queue::default()
        };
    }

    /// Returns whether a request has no reply yet, or the engine has not been started.
    pub(crate) fn is_busy(&self) -> bool {
        !self.requests.is_empty() || self.engine == Engine::Absent
    }

    /// Returns whether the engine is loading, or the first request has run long enough for the page
    /// to show that it is still running.
    pub(crate) fn is_slow(&self) -> bool {
        self.elapsed >= TICK || self.engine == Engine::Loading
    }

    pub(super) fn has_input(&self) -> bool {
        self.has(|request| matches!(request, Request::Change(Change::Input(_))))
    }

    pub(super) fn is_opening(&self) -> bool {
        matches!(self.requests.front(), Some(Request::Open(_)))
    }

    pub(super) fn has(&self, test: fn(&Request) -> bool) -> bool {
        self.requests.iter().any(test)
    }

    pub(super) fn is_overdue(&self) -> bool {
        self.stage_elapsed >= TIMEOUT
    }

    pub(super) fn is_interrupted(&self) -> bool {
        let mut waiting = self.requests.iter().skip(1);
        waiting.any(|it| *it == Request::Change(Change::Input(Input::Interrupt)))
    }
}
