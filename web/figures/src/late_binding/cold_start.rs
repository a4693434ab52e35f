//! The `cold-start` figure: the reader sends users to two platforms, of which one has a warm pool.

use super::platforms::{self, Platforms};
use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_props, figure};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::cold_start::{Comparison, MAX_USERS, SLUG};
use tsunagu_lessons::late_binding::platform::{Arrival, Delay};
use tsunagu_lessons::late_binding::text::cold_start::{self as messages, Discovery, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Button, Tools};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Rc::<Comparison>::default());

/// How many times faster than real time the figure plays. At this speed, unhurried clicks leave the
/// pool time to refill, and quick ones do not.
const SPEED: u32 = 3;
/// The playback time after the last event, in milliseconds, in which its motion can finish.
const TAIL: u32 = 1_000;

/// The number of clicks that the hint for a rush asks for.
const RUSH: usize = 5;

/// The state is copied for every frame, so it is behind an [`Rc`].
impl State for Rc<Comparison> {
    type Click = Arrival;
    type Discovery = Discovery;

    const IS_LIVE: bool = true;
    const TOOLS: Tools = Tools::ResetAndLink;

    fn permalink(&self) -> String {
        Comparison::permalink(self)
    }

    fn restore(&self, body: &str) -> Result<Rc<Comparison>, LinkError> {
        Comparison::parse_permalink(body).map(Rc::new)
    }

    fn apply(&mut self, arrival: Arrival) {
        *self = Rc::new(self.with(arrival));
    }

    fn outcome(&self) -> &'static str {
        Comparison::outcome(self)
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery == Discovery::WarmStart
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let delay = match discovery {
            Discovery::WarmStart => Delay::Mount,
            Discovery::Rush => Delay::ColdStart,
            Discovery::NewVolume => Delay::Provisioning,
        };
        self.warm.sessions.iter().any(|it| it.delay() == delay)
    }

    /// Returns the hint for a discovery. Only tests use the arrival time in the hint's click,
    /// because a reader's click gets the current time of the clock.
    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Arrival>> {
        let sessions = &self.warm.sessions;
        let at = match discovery {
            _ if sessions.len() == MAX_USERS => return None,
            Discovery::Rush if sessions.len() + RUSH > MAX_USERS => return None,
            Discovery::Rush => sessions
                .last()
                .map_or(Millis::ZERO, |it| it.arrival.at + Millis::secs(1)),
            Discovery::WarmStart | Discovery::NewVolume => *self.events().last()?,
        };
        let is_new_user = discovery == Discovery::NewVolume;
        let arrival = Arrival { at, is_new_user };
        Some(Hint::click(arrival, discovery, lang))
    }

    fn clock(&self) -> Option<Clock> {
        let (sessions, events) = (&self.warm.sessions, self.events());
        let last = sessions.last()?;
        // Another warm start shows nothing new, so the hint for a rush stays while it is made.
        let is_routine = sessions.len() > 1 && last.delay() == Delay::Mount;
        let result = if is_routine { 0 } else { events.len() - 1 };
        let clock = Clock::new(&events, |time| time.0 as u32 / SPEED);
        let tail = Millis(u64::from(TAIL * SPEED));
        Some(clock.with_tail(tail, TAIL).settling_on(result))
    }

    fn plays_from(&self, arrival: &Arrival) -> Option<usize> {
        let events = self.events();
        let later = events.partition_point(|&time| time <= arrival.at);
        Some(later - 1)
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let cues = playback.map(|clock| platforms::cues(self, clock));
        cues.unwrap_or_default()
    }

    fn view(&self, context: &Context<Arrival>) -> View {
        let (now, lang) = (context.clock.as_ref().map(Clock::now), context.lang);
        let now = now.unwrap_or_default();
        let platforms = Platforms {
            comparison: self,
            now,
            lang,
        };
        let button = |action, label: Label, is_new_user| {
            let suggested = context.next.is_some_and(|it| it.is_new_user == is_new_user);
            let arrival = Arrival {
                at: now,
                is_new_user,
            };
            let onclick = context.on_click.reform(move |()| arrival);
            html! { <Button {action} {suggested} {onclick}>{ label.text(lang) }</Button> }
        };
        View {
            class: "cold-start".into(),
            body: html! {
                <>
                    { platforms.render() }
                    <div class="controls">
                        { button("send-user", Label::SendUser, false) }
                        { button("send-new-user", Label::SendNewUser, true) }
                    </div>
                </>
            },
            verdicts: vec![failure_props(messages::verdict(self, now, lang))],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use crate::figure::{Action, Demo, Playback};
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;
    use yew::Reducible;

    impl Explorable for Rc<Comparison> {
        fn clicks(&self, clock: Option<&Clock>) -> Vec<Arrival> {
            let at = clock.map(Clock::now).unwrap_or_default();
            [false, true]
                .map(|is_new_user| Arrival { at, is_new_user })
                .into()
        }

        fn situation(&self) -> impl Hash {
            // The number of users matters only until the pool is empty, and near the limit.
            let (users, last) = (self.warm.sessions.len(), self.warm.sessions.last());
            let count = (users <= RUSH || users >= MAX_USERS - RUSH).then_some(users);
            (count, last.map(|it| it.delay()))
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            truth::check(self, clock.map(Clock::now).unwrap_or_default())
        }

        fn check_hint(&self, hint: &Hint<Arrival>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, Comparison>(self, after)
        }

        fn other_starts(&self) -> Vec<Self> {
            let unhurried = (0..MAX_USERS - RUSH).map(|user| arrival(20 * user as u64, false));
            vec![Demo::after(self.clone(), unhurried).state.clone()]
        }
    }

    fn arrival(seconds: u64, is_new_user: bool) -> Arrival {
        let at = Millis::secs(seconds);
        Arrival { at, is_new_user }
    }

    #[test]
    fn the_hint_for_a_rush_waits_for_the_first_race_and_then_stays() {
        let has_hint_while_playing = |users| {
            let demo = Demo::after(Rc::<Comparison>::default(), vec![arrival(0, false); users]);
            let playing = demo.reduce(Action::Playback(Playback::Start));
            playing.suggestion().is_some()
        };
        assert_eq!(
            [1, 2, 3, 4].map(has_hint_while_playing),
            [false, true, true, false]
        );
    }
}
