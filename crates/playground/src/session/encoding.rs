//! Turns a session into the text of a link or of saved work, and back.
//!
//! The text is the [packed](packing) JSON `[[[START, INPUT], …], END, POSITION]`, with times in
//! milliseconds. It contains no results, so a replay must reproduce them exactly.

use super::Session;
use crate::{Input, packing};
use serde_json::json;
use tsunagu_model::time::Millis;

impl Session {
    /// Encodes all inputs and how many are not undone, in characters that are safe in a URL.
    #[must_use]
    pub fn encode(&self) -> String {
        let session = self.without_reads();
        let inputs: Vec<_> = session
            .entries
            .iter()
            .map(|entry| (entry.started_at, &entry.input))
            .collect();
        packing::pack(&json!([inputs, session.end, session.position]).to_string())
    }

    /// Replays the result of [`Session::encode`] on a new session. `proceeds` is called before each
    /// input with its number, from 1, and the replay stops if it returns `false`. Returns `None` if
    /// the code is damaged or exceeds the [`limits`](crate::limits).
    pub fn replay(mut self, code: &str, proceeds: impl Fn(usize) -> bool) -> Option<Session> {
        let (inputs, end, position): (Vec<(Millis, Input)>, Millis, usize) =
            serde_json::from_str(&packing::unpack(code)?).ok()?;

        for (number, (started_at, input)) in (1..).zip(inputs) {
            self.pass_time(|terminal| terminal.cluster.advance_to(started_at));
            if !proceeds(number) {
                return Some(self);
            }
            if self.is_full() {
                return None;
            }
            self.record(input);
        }

        self.pass_time(|terminal| terminal.cluster.advance_to(end));
        self.seek(position);
        Some(self)
    }
}
