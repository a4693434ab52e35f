//! Answers the introduction with replies that the generator has computed, so that the reader does
//! not wait for the engine's download.

use super::{Context, Engine, State};
use std::mem::take;
use tsunagu_protocol::{Request, intro_requests};

impl State {
    /// Answers the first requests in the queue, for as long as they follow the introduction.
    pub(super) fn answer_intro(&mut self, cx: &mut Context<'_>) {
        while self.queue.engine != Engine::Busy
            && let Some(request) = self.queue.requests.front()
        {
            if matches!(request, Request::Open(_)) {
                self.intro_position = 0;
            }
            let position = take(&mut self.intro_position);
            let is_next = intro_requests(self.props.lang.tag()).get(position) == Some(request);
            let reply = self.props.intro_replies.get(position).filter(|_| is_next);
            let Some(reply) = reply.cloned() else {
                if position > 0 {
                    // The engine has not seen the session so far.
                    let opening = Request::Open(self.opening());
                    self.queue.requests.push_front(opening);
                }
                return;
            };
            self.intro_position = position + 1;
            self.reply(reply, cx);
        }
    }
}
