//! The `reclaim` lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod picture;
mod tour;

use crate::figure::{Context, Figure, State, Suggestion, View, failure_view, figure};
use picture::Picture;
use tour::Goal;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::reclaim::text::{self as messages, Hint, Label};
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
    type Goal = Goal;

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

    fn goals(&self) -> Vec<Goal> {
        Goal::ALL.into()
    }

    fn is_reached(&self, goal: &Goal) -> bool {
        goal.is_reached(&self.world)
    }

    fn suggest(&self, goals: &[Goal], lang: Lang) -> Option<Suggestion<UserAction>> {
        let (action, hint) = goals.first()?.next_action(&self.world);
        Some((action, hint.text(lang).into()))
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (world, lang) = (&self.world, context.lang);
        View {
            class: "reclaim".into(),
            body: Picture { world, context }.render(),
            verdict: failure_view(messages::verdict(world, self.clicks.last().copied(), lang)),
            takeaway: Hint::Takeaway.text(lang),
            ..View::default()
        }
    }
}
