//! The requests that the engine has yet to answer.

use crate::worker::TICK;
use std::collections::VecDeque;
use std::mem::discriminant;
use tsunagu_protocol::{Change, Input, Request};
use web_sys::Worker;

/// How long one input may run, in milliseconds. The slowest that the simulator's own limits allow
/// takes about five seconds on a laptop.
const TIMEOUT: u32 = 30_000;

#[derive(Clone, Default)]
pub(crate) struct Queue {
    /// The first one is running, once there is a worker.
    pub(crate) requests: VecDeque<Request>,
    /// Counts the workers. A change replaces the current one.
    pub(crate) generation: usize,
    pub(crate) worker: Option<Worker>,
    /// Counts the replies.
    pub(crate) turn: usize,
    /// How long the first request has run, in milliseconds. A suspended page does not count.
    pub(crate) elapsed: u32,
    /// The stage that it has reached.
    pub(super) stage: usize,
    /// How long it has been in that stage.
    pub(super) stage_elapsed: u32,
    /// Whether it replays the work after a worker was stopped.
    pub(super) is_recovering: bool,
}

impl Queue {
    /// Adds a request. It replaces the last waiting one, if that would have no effect.
    pub(super) fn push(&mut self, request: Request) {
        let is_outdated = self.requests.len() > 1
            && self
                .requests
                .back()
                .is_some_and(|last| match (last, &request) {
                    (Request::Edit(old, _), Request::Edit(new, _)) => old == new,
                    (Request::Change(Change::Seek(_)), Request::Change(Change::Seek(_))) => true,
                    (Request::Change(_), _) => false,
                    _ => discriminant(last) == discriminant(&request),
                });
        if is_outdated {
            self.requests.pop_back();
        }
        self.requests.push_back(request);
    }

    pub(super) fn pop(&mut self) -> Option<Request> {
        self.turn += 1;
        (
            self.elapsed,
            self.stage,
            self.stage_elapsed,
            self.is_recovering,
        ) = Default::default();
        self.requests.pop_front()
    }

    /// Drops all requests, and the worker if one was running or still waiting for it to load.
    pub(super) fn clear(&mut self) {
        if !self.requests.is_empty() {
            *self = Queue {
                generation: self.generation + 1,
                ..Queue::default()
            };
        }
    }

    /// Returns whether the reader has had time to notice the wait.
    pub(crate) fn is_slow(&self) -> bool {
        self.elapsed >= TICK || self.worker.is_none()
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

    /// Returns the moment that the reader has asked for last, until the engine has reached it.
    pub(crate) fn sought(&self) -> Option<usize> {
        self.requests.iter().rev().find_map(|it| match it {
            Request::Change(Change::Seek(position)) => Some(*position),
            _ => None,
        })
    }
}
