//! The `reclaim` lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod picture;

use crate::figure::{Context, Figure, State, View, failure_view, figure};
use picture::Picture;
use std::hash::Hash;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::reclaim::text::{self as messages, Label, Question};
use tsunagu_lessons::reclaim::{self, DataLocation, UserAction};
use tsunagu_model::cluster::World;

/// The interactive figure.
pub const FIGURE: Figure = figure!(reclaim::SLUG, Label::Title, Reclaim::new(Vec::new()));

/// The reader's clicks, and the resulting cluster.
#[derive(Clone)]
struct Reclaim {
    clicks: Vec<UserAction>,
    world: World,
}

impl Reclaim {
    fn new(clicks: Vec<UserAction>) -> Reclaim {
        let world = reclaim::replay(&clicks);
        Reclaim { clicks, world }
    }
}

impl State for Reclaim {
    type Click = UserAction;
    type Discovery = Question;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        reclaim::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<Reclaim, LinkError> {
        reclaim::parse_permalink(body).map(Reclaim::new)
    }

    fn apply(&mut self, click: UserAction) {
        self.clicks.push(click);
        click.apply(&mut self.world);
    }

    /// The outcome identifies where the original data is. It is `ok` while the original PV is bound
    /// to the PVC.
    fn outcome(&self) -> &'static str {
        DataLocation::from_world(&self.world).slug()
    }

    fn discoveries(&self) -> Vec<Question> {
        Question::ALL.to_vec()
    }

    fn shows(&self, question: Question) -> bool {
        let world = &self.world;
        let location = DataLocation::from_world(world);
        match question {
            Question::Deleted => location == DataLocation::Deleted,
            Question::NotRebound => {
                location == DataLocation::Released && reclaim::current_claim(world).is_some()
            }
            // `claims` includes deleted PVCs, so more than one means that the PVC was recreated.
            Question::Recovered => location == DataLocation::Claimed && world.claims().count() > 1,
        }
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        question.text(lang)
    }

    fn moves(&self, left: &[Question]) -> Vec<UserAction> {
        use UserAction::{Reserve, ToggleClaim, TogglePod, TogglePolicy};
        match reclaim::is_retained(&self.world) {
            false => UserAction::ALL.into(),
            // Data that the reader has saved is not put at risk before it has been recovered.
            true if left.contains(&Question::Recovered) => vec![ToggleClaim, TogglePod, Reserve],
            // With the policy first, the data goes with its PVC.
            true => vec![TogglePolicy, ToggleClaim, TogglePod, Reserve],
        }
    }

    fn situation(&self) -> impl Hash {
        let world = &self.world;
        let claim = reclaim::current_claim(world).and_then(|id| world.claim(id));
        (
            self.outcome(),
            reclaim::is_retained(world),
            reclaim::current_pod(world).is_some(),
            claim.map(|claim| claim.deletion_requested_at.is_some()),
            world.claims().count() > 1,
        )
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (world, lang) = (&self.world, context.lang);
        View {
            class: "reclaim".into(),
            body: Picture { world, context }.render(),
            verdict: failure_view(messages::verdict(world, self.clicks.last().copied(), lang)),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Demo;

    #[test]
    fn the_hints_lose_the_data_and_then_rescue_it() {
        let outcomes = Demo::after(Reclaim::new(Vec::new()), []).outcomes();
        let expected = "claim-in-use deleted ok claim-in-use claim-in-use released released \
                        released available ok";
        assert_eq!(outcomes.join(" "), expected);
    }

    #[test]
    fn the_hints_recover_retained_data_before_they_destroy_it() {
        use UserAction::{ToggleClaim, TogglePod, TogglePolicy};
        let outcomes = Demo::after(
            Reclaim::new(Vec::new()),
            [TogglePolicy, TogglePod, ToggleClaim],
        )
        .outcomes();
        let first = |outcome| {
            outcomes
                .iter()
                .position(|it| *it == outcome)
                .expect(outcome)
        };
        assert!(first("ok") < first("deleted"), "{outcomes:?}");
    }

    #[test]
    fn the_hints_work_in_every_state() {
        Demo::explore(Reclaim::new(Vec::new()), &UserAction::ALL);
    }
}
