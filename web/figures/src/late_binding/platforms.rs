//! The drawing of the `cold-start` figure: the two platforms, each with a lane for every user, in
//! which the wait grows as a bar. All bars have the same time scale.

use crate::description::Description;
use crate::figure::Clock;
use crate::figure::motion::{Cue, Direction, Token};
use std::ops::Range;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::cold_start::{Comparison, POOL_SIZE};
use tsunagu_lessons::late_binding::platform::{Session, Startup, Wait};
use tsunagu_lessons::late_binding::text::cold_start::{self as messages, Label};
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// The number of users that are drawn. Earlier ones leave at the top.
const VISIBLE_USERS: usize = 8;
/// The end of the time scale, in seconds.
const SCALE: u64 = 20;
/// The distance between the marks on the time scale, in seconds.
const TICK: usize = 5;

/// Returns the indices of the users who are drawn at this time.
fn visible_users(comparison: &Comparison, now: Millis) -> Range<usize> {
    let count = comparison.users_by(now);
    count.saturating_sub(VISIBLE_USERS)..count
}

/// Returns the animation cues that move a warm pod from the pool to its user. That takes only
/// milliseconds, so the animation is slower than the clock.
pub(super) fn cues(comparison: &Comparison, clock: &Clock) -> Vec<Cue> {
    const TRIP: u32 = 450;
    let handover = |user: usize| {
        let session = &comparison.warm.sessions[user];
        let pod = format!("[data-user='{user}'] .assigned");
        let route = [
            format!(".pool > :nth-child({})", session.slot? + 1),
            pod.clone(),
        ];
        let start = clock.position_of(session.assigned);
        let travel = Cue::travel(start, TRIP, Token::Pod, &route, Direction::Forward);
        Some([Cue::appear(travel.arrival(), pod), travel])
    };
    let users = visible_users(comparison, clock.now());
    users.filter_map(handover).flatten().collect()
}

/// Returns the position of a time on the scale, as an SVG length.
fn on_scale(time: Millis) -> String {
    let hundredths = time.0 * 10 / SCALE;
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

/// The inputs for rendering the drawing.
pub(super) struct Platforms<'a> {
    pub(super) comparison: &'a Comparison,
    pub(super) now: Millis,
    pub(super) lang: Lang,
}

impl Platforms<'_> {
    pub(super) fn render(&self) -> Html {
        use Wait::{Mount, Provision, Pull, Refill, Schedule, Start};
        let (lang, users) = (self.lang, visible_users(self.comparison, self.now));
        let pool =
            (0..POOL_SIZE).filter_map(|slot| self.comparison.warm.pod_in_slot(slot, self.now));
        html! {
            <div class="platforms">
                <div class="platform cold">
                    <strong>{ Label::Cold.text(lang) }</strong>
                    <span class="pod absent">{ Label::ColdNote.text(lang) }</span>
                    if users.is_empty() { { self.steps(&[Schedule, Pull, Start, Mount]) } }
                </div>
                { self.scale() }
                <div class="platform warm">
                    <strong>{ Label::Warm.text(lang) }</strong>
                    <div class="pool">{ for pool.map(|pod| self.pool_member(pod)) }</div>
                    if users.is_empty() { { self.steps(&[Mount]) } }
                </div>
                <ol>{ for users.map(|user| self.lanes(user)) }</ol>
                <ul class="legend" aria-hidden="true">{ self.names(&[Schedule, Pull, Start, Mount, Provision, Refill]) }</ul>
                <small>{ Label::Estimates.text(lang) }</small>
            </div>
        }
    }

    fn pool_member(&self, pod: &Startup) -> Html {
        let Some(percent) = pod.progress(self.now) else {
            return html! { <span class="pod running" data-term="pod"><b>{ pod.name.as_str() }</b></span> };
        };
        html! {
            <span class="pod starting" data-term="pod">
                <svg class="progress" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                    <rect width={percent.to_string()} height="1" />
                </svg>
                { Label::Starting.text(self.lang) }
            </span>
        }
    }

    /// Renders what a user will have to wait for, without telling how long each step takes.
    fn steps(&self, waits: &[Wait]) -> Html {
        html! { <div class="steps"><Icon shape={Shape::Person} /><ol>{ self.names(waits) }</ol></div> }
    }

    fn names(&self, waits: &[Wait]) -> Html {
        let item = |&wait: &Wait| {
            html! { <li data-wait={<&str>::from(wait)}>{ messages::wait_name(wait, self.lang) }</li> }
        };
        waits.iter().map(item).collect()
    }

    fn scale(&self) -> Html {
        let mark = |seconds| {
            html! { <text x={on_scale(Millis::secs(seconds))} y="75%">{ messages::tick(seconds, self.lang) }</text> }
        };
        html! { <svg class="scale" aria-hidden="true">{ for (0..SCALE).step_by(TICK).map(mark) }</svg> }
    }

    /// Renders a user's lane on each platform.
    fn lanes(&self, user: usize) -> Html {
        let [cold, warm] = self.comparison.sessions_of(user);
        let number = (user + 1).to_string();
        html! {
            <li key={user} data-user={user.to_string()}>
                { Description::WithoutPool.render(&number, self.lang) }
                { self.lane("cold", cold, &number) }
                { Description::WithPool.render(&number, self.lang) }
                { self.lane("warm", warm, &number) }
            </li>
        }
    }

    /// Renders how long a user has waited on one platform, and for what.
    fn lane(&self, side: &'static str, session: &Session, number: &str) -> Html {
        let (now, lang) = (self.now, self.lang);
        let (shape, state) = if now >= session.served {
            (Shape::Check, "served")
        } else {
            (Shape::Clock, "waiting")
        };
        html! {
            <div class="lane" data-side={side} data-state={state}>
                <span class="user" aria-hidden="true"><Icon shape={Shape::Person} />{ number }</span>
                <span class="track">
                    { self.bar(session, session.wait(now)) }
                    if session.slot.is_some() && now >= session.assigned {
                        <small class="assigned">{ messages::handover(session, lang) }</small>
                    }
                </span>
                <span class="wait"><Icon {shape} />{ messages::estimate(session.wait(now), lang) }</span>
                if now < session.served {
                    { visually_hidden(tsunagu_ui::Label::Waits.text(lang)) }
                }
            </div>
        }
    }

    /// Renders the parts of a wait, as far as it has come after `waited`.
    fn bar(&self, session: &Session, waited: Millis) -> Html {
        let part = |(wait, times): (Wait, Range<Millis>)| {
            let width = on_scale(times.end.min(waited) - times.start);
            html! {
                <svg x={on_scale(times.start)} {width} class={classes!((waited < times.end).then_some("growing"))} data-wait={<&str>::from(wait)}>
                    <rect width="100%" height="100%" />
                    if matches!(wait, Wait::Pull | Wait::Start) && waited >= times.end {
                        <text x="50%" y="50%">{ messages::wait_name(wait, self.lang) }</text>
                    }
                </svg>
            }
        };
        let begun = session
            .waits()
            .take_while(|(_, times)| times.start < waited);
        html! { <svg class="bar" aria-hidden="true">{ for begun.map(part) }</svg> }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::late_binding::platform::Arrival;

    #[test]
    fn the_waits_of_a_rush_fit_on_the_scale() {
        for gap in [0, 700, 1_900] {
            let arrival = |user: u64| Arrival {
                at: Millis(user * gap),
                is_new_user: true,
            };
            let rush = (0..14).fold(Comparison::default(), |it, user| it.with(arrival(user)));
            let longest = rush.warm.sessions.iter().map(|it| it.wait(it.served)).max();
            assert!(longest <= Some(Millis::secs(SCALE)), "{gap}: {longest:?}");
        }
    }
}
