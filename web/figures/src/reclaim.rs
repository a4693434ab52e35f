//! The `reclaim` lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod picture;

pub(crate) use picture::orders;

use crate::figure::motion::{Cue, with_feedback_last};
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_props, figure};
use picture::Picture;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::reclaim::text::{self as messages, HintText, Label};
use tsunagu_lessons::reclaim::{self, DataLocation, Scene, UserAction};
use tsunagu_model::cluster::World;

/// The reader deletes a PVC, and loses or saves its data.
pub const FIGURE: Figure = figure!(
    Scene::Deletion.slug(),
    Label::Title,
    Reclaim::opening(Scene::Deletion)
);
/// The reader binds the saved data to a new PVC.
pub const REBIND: Figure = figure!(
    Scene::Rebinding.slug(),
    Label::RebindTitle,
    Reclaim::opening(Scene::Rebinding)
);

/// What can become of the data.
#[derive(Clone, Copy, PartialEq)]
enum Discovery {
    /// The data is deleted with its PV.
    Lost,
    /// The data stays on a Released PV.
    Rescued,
    /// A recreated PVC gets another PV.
    NotRebound,
    /// A recreated PVC gets the data back.
    Recovered,
}

/// The reader's clicks, and the resulting cluster.
#[derive(Clone)]
struct Reclaim {
    scene: Scene,
    /// All clicks, including the scene's opening actions.
    clicks: Vec<UserAction>,
    world: World,
    /// Where the data was before the last click.
    previous: DataLocation,
}

impl Reclaim {
    fn opening(scene: Scene) -> Reclaim {
        Reclaim::new(scene, scene.opening().to_vec())
    }

    fn new(scene: Scene, clicks: Vec<UserAction>) -> Reclaim {
        let world = reclaim::replay(&clicks);
        Reclaim {
            scene,
            clicks,
            previous: DataLocation::from_world(&world),
            world,
        }
    }

    fn location(&self) -> DataLocation {
        DataLocation::from_world(&self.world)
    }

    /// Returns the next click toward losing the data.
    fn toward_loss(&self) -> Option<(UserAction, HintText)> {
        match self.location() {
            _ if reclaim::is_retained(&self.world) => None,
            DataLocation::Claimed => Some((UserAction::ToggleClaim, HintText::DeleteClaim)),
            DataLocation::Terminating => Some((UserAction::TogglePod, HintText::DeletePod)),
            _ => None,
        }
    }

    /// Returns the next click toward saving the data. While a pod holds up the deletion, the mistake
    /// comes first, as it does in practice.
    fn toward_rescue(&self) -> Option<(UserAction, HintText)> {
        let has_pod = reclaim::current_pod(&self.world).is_some();
        Some(match (self.location(), reclaim::is_retained(&self.world)) {
            (DataLocation::Claimed, is_retained) if has_pod || is_retained => {
                (UserAction::ToggleClaim, HintText::RepeatMistake)
            }
            (DataLocation::Claimed | DataLocation::Terminating, false) => {
                (UserAction::TogglePolicy, HintText::Retain)
            }
            (DataLocation::Terminating, true) => (UserAction::TogglePod, HintText::DeletePodSafely),
            _ => return None,
        })
    }

    /// Returns the next click toward binding the original PV to a new PVC.
    fn toward_recovery(&self) -> Option<(UserAction, HintText)> {
        let claim = reclaim::current_claim(&self.world).and_then(|id| self.world.claim(id));
        Some(match claim {
            _ if !reclaim::can_reserve(&self.world) => return None,
            Some(claim) if claim.deletion_requested_at.is_some() => {
                (UserAction::TogglePod, HintText::ReleaseEmptyClaim)
            }
            Some(_) => (UserAction::ToggleClaim, HintText::DeleteEmptyClaim),
            None if self.location() == DataLocation::Released => {
                (UserAction::Reserve, HintText::Reserve)
            }
            None => (UserAction::ToggleClaim, HintText::RecreateAgain),
        })
    }
}

impl State for Reclaim {
    type Click = UserAction;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        self.scene.permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<Reclaim, LinkError> {
        let clicks = reclaim::parse_permalink(body)?;
        if !clicks.starts_with(self.scene.opening()) {
            return Err(LinkError::InvalidState);
        }
        Ok(Reclaim::new(self.scene, clicks))
    }

    fn apply(&mut self, click: UserAction) {
        self.previous = self.location();
        self.clicks.push(click);
        click.apply(&mut self.world);
    }

    /// The outcome identifies where the original data is. It is `ok` while the original PV is bound
    /// to the PVC.
    fn outcome(&self) -> &'static str {
        self.location().slug()
    }

    fn discoveries(&self) -> Vec<Discovery> {
        match self.scene {
            Scene::Deletion => vec![Discovery::Lost, Discovery::Rescued],
            Scene::Rebinding => vec![Discovery::NotRebound, Discovery::Recovered],
        }
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        matches!(discovery, Discovery::Lost | Discovery::NotRebound)
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let location = self.location();
        match discovery {
            Discovery::Lost => location == DataLocation::Deleted,
            Discovery::Rescued => reclaim::can_reserve(&self.world),
            Discovery::NotRebound => {
                location == DataLocation::Released && reclaim::current_claim(&self.world).is_some()
            }
            Discovery::Recovered => {
                matches!(location, DataLocation::Claimed | DataLocation::Terminating)
            }
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<UserAction>> {
        let (click, text) = match discovery {
            Discovery::Lost => self.toward_loss(),
            Discovery::Rescued => self.toward_rescue(),
            Discovery::NotRebound => (self.location() == DataLocation::Released)
                .then_some((UserAction::ToggleClaim, HintText::Recreate)),
            Discovery::Recovered => self.toward_recovery(),
        }?;
        Some(Hint::click(click, text, lang))
    }

    fn restart_hint(&self, discovery: Discovery, lang: Lang) -> Hint<UserAction> {
        match discovery {
            Discovery::Rescued => Hint::reset_to_try(HintText::ResetToRescue, lang),
            _ => Hint::reset(lang),
        }
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        with_feedback_last(picture::cues(self.previous, self.location()))
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (world, lang) = (&self.world, context.lang);
        let takeaway = match self.scene {
            Scene::Deletion => Label::Takeaway,
            Scene::Rebinding => Label::RebindTakeaway,
        };
        View {
            class: "reclaim".into(),
            body: Picture { world, context }.render(),
            verdicts: vec![failure_props(messages::verdict(
                world,
                self.clicks.last().copied(),
                lang,
            ))],
            takeaway: takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use crate::figure::{Action, Demo, Tool};
    use UserAction::{ToggleClaim, TogglePod, TogglePolicy};
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Reclaim {
        fn clicks(&self, _: Option<&Clock>) -> Vec<UserAction> {
            let is_drawn =
                |&it: &UserAction| it != UserAction::Reserve || reclaim::can_reserve(&self.world);
            UserAction::ALL.into_iter().filter(is_drawn).collect()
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
                world.volumes().count() > 1,
            )
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(&self.world, self.clicks.last().copied())
        }

        fn check_hint(&self, hint: &Hint<UserAction>, after: &Self) -> Option<Check> {
            hint.check::<HintText, _>(&self.world, &after.world)
        }

        fn is_solved(&self) -> bool {
            match self.scene {
                Scene::Deletion => {
                    self.location() == DataLocation::Released && truth::has_orders(&self.world)
                }
                Scene::Rebinding => truth::has_claimed_orders(&self.world),
            }
        }
    }

    fn suggestion_after(clicks: &[UserAction]) -> Option<Action<UserAction>> {
        Demo::after(Reclaim::opening(Scene::Deletion), clicks.iter().copied()).suggestion()
    }

    #[test]
    fn the_hints_carry_on_from_a_rescue() {
        assert_eq!(
            suggestion_after(&[ToggleClaim, TogglePolicy]),
            Some(Action::Click(TogglePod))
        );
    }

    #[test]
    fn a_new_start_is_offered_for_as_long_as_the_data_is_gone() {
        let clicks = [ToggleClaim, TogglePod, ToggleClaim];
        for count in [2, 3] {
            assert_eq!(
                suggestion_after(&clicks[..count]),
                Some(Action::Tool(Tool::Reset))
            );
        }
    }
}
