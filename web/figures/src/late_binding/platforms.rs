//! The drawing of the `cold-start` figure: the warm pool, and a row for each user with their pod on
//! either platform.

use crate::description::Description;
use crate::figure::Clock;
use crate::figure::motion::{Cue, Direction, Token};
use std::ops::Range;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::cold_start::{Comparison, POOL_SIZE};
use tsunagu_lessons::late_binding::platform::{Session, Startup};
use tsunagu_lessons::late_binding::text::cold_start::{self as messages, Label};
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Icon, Shape, Writer};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// The number of users that are drawn. Earlier ones leave at the top.
const VISIBLE_USERS: usize = 6;
/// The `data-side` of the platform without a pool, and of the one with it.
const SIDES: [&str; 2] = ["cold", "warm"];

/// Returns the indices of the users who are drawn at this time.
fn visible_users(comparison: &Comparison, now: Millis) -> Range<usize> {
    let count = comparison.users_by(now);
    count.saturating_sub(VISIBLE_USERS)..count
}

/// Returns the animation cues that move a warm pod from the pool to its user, and a user's volume
/// into their pod. Both steps take only milliseconds, so their animation is slower than the clock.
pub(super) fn cues(comparison: &Comparison, clock: &Clock) -> Vec<Cue> {
    const TRIP: u32 = 450;
    let mut cues = Vec::new();
    for user in visible_users(comparison, clock.now()) {
        for (side, session) in SIDES.into_iter().zip(comparison.sessions_of(user)) {
            let cell = format!("[data-user='{user}'] [data-side={side}]");
            let pod = format!("{cell} .pod");
            let mut mount = clock.position_of(session.mounted);
            if let Some(slot) = session.slot {
                let start = clock.position_of(session.assigned);
                let route = [format!(".pool > :nth-child({})", slot + 1), pod.clone()];
                let claim = Cue::travel(start, TRIP, Token::Pod, &route, Direction::Forward);
                mount = mount.max(claim.arrival());
                cues.extend([Cue::appear(claim.arrival(), cell), claim]);
            }
            let volume = format!("{pod} .mounted");
            let route = [format!("[data-user='{user}'] .user"), volume.clone()];
            let travel = Cue::travel(mount, TRIP, Token::Data, &route, Direction::Forward);
            cues.extend([Cue::appear(travel.arrival(), volume), travel]);
        }
    }
    cues
}

/// The inputs for rendering the drawing.
pub(super) struct Platforms<'a> {
    pub(super) comparison: &'a Comparison,
    pub(super) now: Millis,
    pub(super) lang: Lang,
}

impl Platforms<'_> {
    pub(super) fn render(&self) -> Html {
        let lang = self.lang;
        let members =
            (0..POOL_SIZE).filter_map(|slot| self.comparison.warm.pod_in_slot(slot, self.now));
        let warm_pods = members
            .clone()
            .filter(|pod| pod.running <= self.now)
            .count();
        html! {
            <div class="platforms">
                <div class="platform cold">
                    <strong>{ Label::Cold.text(lang) }</strong>
                    <p>{ Label::ColdNote.text(lang) }</p>
                </div>
                <div class="platform warm">
                    <strong>{ messages::pool(warm_pods, lang) }</strong>
                    <div class="pool">{ for members.map(|pod| self.pod(pod, html! { <b>{ pod.name.as_str() }</b> })) }</div>
                </div>
                <ol>{ for visible_users(self.comparison, self.now).map(|user| self.row(user)) }</ol>
                <small>{ Label::Estimates.text(lang) }</small>
            </div>
        }
    }

    fn row(&self, user: usize) -> Html {
        let [cold, warm] = self.comparison.sessions_of(user);
        let (writer, number) = (Writer(user).attribute(), (user + 1).to_string());
        html! {
            <li key={user} data-user={user.to_string()}>
                { Description::WithoutPool.render(&number, self.lang) }
                { self.session(SIDES[0], cold, &writer) }
                <span class="user" data-writer={writer.clone()}>
                    <Icon shape={Shape::Person} /><span aria-hidden="true">{ &number }</span>
                    if warm.arrival.is_new_user {
                        <small>{ Label::FirstVisit.text(self.lang) }</small>
                    }
                </span>
                { Description::WithPool.render(&number, self.lang) }
                { self.session(SIDES[1], warm, &writer) }
            </li>
        }
    }

    /// Renders a user's pod on one platform, and how long they have waited there.
    fn session(&self, side: &'static str, session: &Session, writer: &str) -> Html {
        let (now, lang) = (self.now, self.lang);
        let is_from_pool = session.slot.is_some();
        let content = html! {
            <>
                if is_from_pool {
                    <b>{ session.pod.name.as_str() }</b>
                } else {
                    { Label::NewPod.text(lang) }
                }
                if now >= session.mounted {
                    <span class="mounted" data-term="pv" data-writer={writer.to_owned()}>
                        <Icon shape={Shape::Disk} />
                        { visually_hidden(Label::Mounted.text(lang)) }
                    </span>
                }
            </>
        };
        let (shape, state) = if now >= session.served {
            (Shape::Check, "served")
        } else {
            (Shape::Clock, "waiting")
        };
        html! {
            <div class={classes!((!is_from_pool).then_some("slow"))} data-side={side} data-state={state}>
                if now >= session.assigned {
                    { self.pod(&session.pod, content) }
                } else {
                    <span class="pod absent">{ Label::Unassigned.text(lang) }</span>
                }
                <span class="wait"><Icon {shape} />{ messages::estimate(session.wait(now), lang) }</span>
                if now < session.served {
                    { visually_hidden(tsunagu_ui::Label::Waits.text(lang)) }
                }
            </div>
        }
    }

    /// Renders a pod with the progress of its startup or, once it runs, with `content`.
    fn pod(&self, pod: &Startup, content: Html) -> Html {
        let Some((phase, percent)) = pod.progress(self.now) else {
            return html! { <span class="pod running" data-term="pod">{ content }</span> };
        };
        html! {
            <span class="pod starting" data-term="pod">
                <svg class="progress" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
                    <rect width={percent.to_string()} height="1" />
                </svg>
                { messages::startup_phase(phase, self.lang) }
            </span>
        }
    }
}
