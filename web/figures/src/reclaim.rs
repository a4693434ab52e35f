//! The `reclaim` lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod picture;

pub(crate) use picture::orders;

use crate::figure::{Context, Figure, Hint, State, View, failure_view, figure};
use picture::Picture;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::reclaim::text::{self as messages, Label, Question};
use tsunagu_lessons::reclaim::{self, DataLocation, UserAction};
use tsunagu_model::cluster::World;
use tsunagu_printer::manifest::uid;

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

    /// Returns the UIDs that keep a recreated PVC from the Released PV.
    fn evidence(&self) -> Option<String> {
        let old = self.world.volume(reclaim::ORIGINAL_VOLUME)?.claim?;
        let [old, new] = [old, reclaim::current_claim(&self.world)?].map(uid);
        self.shows(Question::NotRebound)
            .then(|| format!("pv/pv-1      claimRef.uid: {old}\npvc/uploads  metadata.uid: {new}"))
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

    fn hint(&self, question: Question, lang: Lang) -> Option<Hint<UserAction>> {
        use DataLocation::{Available, Claimed, Deleted, Released, Terminating};
        let world = &self.world;
        let (needs_retain, is_retained) =
            (question != Question::Deleted, reclaim::is_retained(world));
        let claim = reclaim::current_claim(world).and_then(|id| world.claim(id));
        let (object, click) = match (DataLocation::from_world(world), claim) {
            (Deleted, _) => return None,
            _ if is_retained && !needs_retain => return None,
            (Available, _) if question != Question::Recovered => return None,
            (Claimed | Terminating, _) if needs_retain && !is_retained => {
                ("pv-1", UserAction::TogglePolicy)
            }
            (_, Some(claim)) if claim.deletion_requested_at.is_some() => {
                ("Pod web", UserAction::TogglePod)
            }
            (Claimed, _) if needs_retain && reclaim::current_pod(world).is_some() => {
                ("Pod web", UserAction::TogglePod)
            }
            (Released, None) if question == Question::Recovered => ("pv-1", UserAction::Reserve),
            _ => ("PVC uploads", UserAction::ToggleClaim),
        };
        Some(Hint::on(
            object,
            click,
            picture::label(world, click).text(lang),
        ))
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (world, lang) = (&self.world, context.lang);
        View {
            class: "reclaim".into(),
            body: Picture { world, context }.render(),
            verdict: failure_view(messages::verdict(world, self.clicks.last().copied(), lang)),
            evidence: self.evidence(),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;
    use crate::figure::{Action, Demo, Tool};
    use UserAction::{ToggleClaim, TogglePod, TogglePolicy};

    fn suggestion_after(clicks: &[UserAction]) -> Option<Action<UserAction>> {
        Demo::after(Reclaim::new(Vec::new()), clicks.iter().copied()).suggestion()
    }

    #[test]
    fn the_hints_carry_on_from_a_rescue() {
        assert_eq!(
            suggestion_after(&[ToggleClaim, TogglePolicy]),
            Some(Action::Click(TogglePod))
        );
    }

    #[test]
    fn a_new_start_is_offered_once_when_the_data_is_gone() {
        let clicks = [ToggleClaim, TogglePod, ToggleClaim];
        assert_eq!(
            suggestion_after(&clicks[..2]),
            Some(Action::Tool(Tool::Reset))
        );
        assert_eq!(suggestion_after(&clicks), None);
    }

    #[test]
    fn the_hints_work_in_every_state() {
        explore(Reclaim::new(Vec::new()), &UserAction::ALL, |state| {
            let world = &state.world;
            let claim = reclaim::current_claim(world).and_then(|id| world.claim(id));
            (
                state.outcome(),
                reclaim::is_retained(world),
                reclaim::current_pod(world).is_some(),
                claim.map(|claim| claim.deletion_requested_at.is_some()),
                world.claims().count() > 1,
            )
        });
    }
}
