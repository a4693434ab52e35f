//! The `majority` figure: one failure domain fails at a time, and the figure shows whether
//! `kubectl apply` still works.

use super::{ClickTarget, FailurePicture, failed_write};
use crate::figure::{Context, Figure, Hint, State, View, failure_props, figure, screen};
use crate::terminal::prompted;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::majority::{SLUG, SingleFailure};
use tsunagu_lessons::quorum::text::majority::{self as messages, Discovery, Label};
use tsunagu_model::quorum::DomainId;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, SingleFailure::default());

/// What `kubectl apply` prints while the cluster accepts writes.
const APPLIED: &str = "$ kubectl apply -f app.yaml\ndeployment.apps/shop configured";

impl State for SingleFailure {
    /// The domain to fail instead of the currently failed one, or `None` to repair the failure.
    type Click = Option<DomainId>;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        SingleFailure::permalink(*self)
    }

    fn restore(&self, body: &str) -> Result<SingleFailure, LinkError> {
        SingleFailure::parse_permalink(body)
    }

    fn apply(&mut self, click: Option<DomainId>) {
        self.failed = click;
    }

    fn outcome(&self) -> &'static str {
        self.world().leader().map_or("no-leader", |_| "ok")
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery == Discovery::Survives
    }

    fn shows(&self, discovery: Discovery) -> bool {
        match discovery {
            Discovery::Survives => self.failed.is_some() && self.world().leader().is_some(),
            Discovery::Stops => self.world().leader().is_none(),
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Option<DomainId>>> {
        let name = match discovery {
            Discovery::Survives => "host-1",
            Discovery::Stops => "switch-a",
        };
        let domain = self.world().placement().domain_named(name);
        Some(Hint::click(domain, discovery, lang))
    }

    fn view(&self, context: &Context<Option<DomainId>>) -> View {
        let (world, lang) = (Rc::new(self.world()), context.lang);
        let failed = world.failed();
        let onclick = context.on_click.reform(move |target: ClickTarget| {
            target
                .dependencies
                .is_satisfied(failed)
                .then_some(target.domain)
        });
        let error = failed_write(&world, true).as_ref().map(prompted);
        View {
            class: "quorum".into(),
            body: html! {
                <>
                    <FailurePicture {lang} world={world.clone()} mark_leader=false next={context.next.flatten()} {onclick} />
                    { screen(error.as_deref().unwrap_or(APPLIED)) }
                </>
            },
            verdicts: vec![failure_props(messages::verdict(&world, lang))],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Clock;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for SingleFailure {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Option<DomainId>> {
            let domains = self.world().placement().domain_ids().iter();
            domains.map(Some).chain([None]).collect()
        }

        fn situation(&self) -> impl Hash {
            self.failed
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(&self.world())
        }

        fn check_hint(&self, hint: &Hint<Option<DomainId>>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(&self.world(), &after.world())
        }

        fn is_solved(&self) -> bool {
            self.world().leader().is_none()
        }
    }
}
