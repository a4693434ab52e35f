//! The `majority` figure: one failure domain fails at a time, and the figure shows whether
//! writes still commit.

use super::drawing::{EverySwitch, domain_name};
use super::flow::{Flow, half_speed};
use super::{CLIENT, ClickTarget, failed_write};
use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_props, figure};
use crate::terminal::prompted;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::majority::{SLUG, SingleFailure};
use tsunagu_lessons::quorum::text::election;
use tsunagu_lessons::quorum::text::majority::{self as messages, Discovery, Label};
use tsunagu_model::quorum::{DomainId, World};

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Majority::new(SingleFailure::default()));

/// The domain that is down, and the writes that flow meanwhile.
#[derive(Clone)]
struct Majority {
    failure: SingleFailure,
    flow: Flow,
}

impl Majority {
    fn new(failure: SingleFailure) -> Majority {
        let flow = Flow::new(failure.phases());
        Majority { failure, flow }
    }

    fn followed_by(&self, failure: SingleFailure) -> Majority {
        let flow = self.flow.followed_by(failure.phases());
        Majority { failure, flow }
    }

    fn world(&self) -> &World {
        &self.flow.phase(None).world
    }
}

impl State for Majority {
    /// The domain to fail instead of the currently failed one, or `None` to repair the failure.
    type Click = Option<DomainId>;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        self.failure.permalink()
    }

    fn restore(&self, body: &str) -> Result<Majority, LinkError> {
        SingleFailure::parse_permalink(body).map(|failure| self.followed_by(failure))
    }

    fn interrupt(&mut self, clock: &Clock) {
        self.flow.interrupt(clock);
    }

    fn apply(&mut self, click: Option<DomainId>) {
        *self = self.followed_by(self.failure.replaced_by(click));
    }

    fn outcome(&self) -> &'static str {
        self.world().leader().map_or("no-leader", |_| "ok")
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery != Discovery::Recovers
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let has_leader = self.world().leader().is_some();
        match discovery {
            Discovery::Survives => self.failure.failed.is_some() && has_leader,
            Discovery::Stops => !has_leader,
            Discovery::Recovers => self.failure.has_recovered(),
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Option<DomainId>>> {
        let world = self.world();
        let fail = |name, text| Hint::click(world.placement().domain_named(name), text, lang);
        Some(match (discovery, world.leader()) {
            (Discovery::Survives, _) => fail("host-3", discovery),
            (_, Some(_)) => fail("switch-a", Discovery::Stops),
            (_, None) => {
                let name = domain_name(world, self.failure.failed?);
                Hint::click(None, Discovery::Recovers, lang).with(&[("domain", &name)])
            }
        })
    }

    fn clock(&self) -> Option<Clock> {
        let is_opening = self.failure == SingleFailure::default();
        Some(self.flow.clock(half_speed, is_opening))
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        self.flow.cues(playback)
    }

    fn view(&self, context: &Context<Option<DomainId>>) -> View {
        let (world, lang, clock) = (self.world(), context.lang, context.clock.as_ref());
        let failed = world.failed();
        let switches = EverySwitch {
            suggested: context.next.and_then(|next| next.or(self.failure.failed)),
            onclick: context.on_click.reform(move |target: ClickTarget| {
                (target.dependencies.is_satisfied(failed)).then_some(target.domain)
            }),
            marks_leader: true,
        };
        let verdict = election::verdict(self.flow.phase(clock), lang)
            .unwrap_or_else(|| messages::verdict(world, lang));
        View {
            class: "quorum".into(),
            body: self.flow.render(CLIENT, &switches, clock, lang),
            verdicts: vec![failure_props(verdict)],
            evidence: failed_write(world, true).as_ref().map(prompted),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Majority {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Option<DomainId>> {
            let domains = self.world().placement().domain_ids().iter();
            domains.map(Some).chain([None]).collect()
        }

        fn situation(&self) -> impl Hash {
            self.failure
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            election::check(self.flow.phase(clock)).unwrap_or_else(|| truth::check(self.world()))
        }

        fn check_hint(&self, hint: &Hint<Option<DomainId>>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(self.world(), after.world())
        }

        fn is_solved(&self) -> bool {
            self.failure.has_recovered()
        }
    }
}
