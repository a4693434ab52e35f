//! The state of the lesson: the reclaim policy, the reader's clicks, and the resulting cluster.

use crate::lessons::history::Presses;
use std::rc::Rc;
use tsunagu_lessons::reclaim::{self as link, Data, Press};
use tsunagu_model::cluster::World;
use tsunagu_model::volume::Reclaim;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Deletes or recreates an object.
    Press(Press),
    /// Replays the same clicks under another policy.
    Choose(Reclaim),
    /// Undoes the last click.
    Undo,
    /// Redoes the last undone click.
    Redo,
    /// Returns to the initial state, in which the pod has its data.
    Reset,
}

/// A suggested click or selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// Click a button in the diagram.
    Press(Press),
    /// Select a policy.
    Choose(Reclaim),
}

/// The reclaim policy, the click history, and the resulting state.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// What happens to a PV after its PVC is deleted.
    pub(super) reclaim: Reclaim,
    presses: Presses<Press>,
    /// The current state of the cluster.
    pub(super) world: World,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let Demo { mut reclaim, mut presses, .. } = Rc::unwrap_or_clone(self);
        match action {
            Action::Press(press) => presses.press(press),
            Action::Choose(other) => reclaim = other,
            Action::Undo => presses.undo(),
            Action::Redo => presses.redo(),
            Action::Reset => return Rc::new(Demo::open("")),
        }
        Rc::new(Demo::after(reclaim, presses))
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let (reclaim, presses) = link::read(body).unwrap_or((Reclaim::Delete, Vec::new()));
        Demo::after(reclaim, presses.into())
    }

    fn after(reclaim: Reclaim, presses: Presses<Press>) -> Demo {
        let mut world = link::world(reclaim);
        for press in presses.done() {
            press.play(&mut world);
        }
        Demo { reclaim, presses, world }
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn presses(&self) -> &[Press] {
        self.presses.done()
    }

    /// Returns `ok` while the PVC has the data, and otherwise a slug for where the data is.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        match Data::of(&self.world) {
            Data::Claimed => "ok",
            Data::Terminating => "claim-in-use",
            Data::Deleted => "deleted",
            Data::Released => "released",
            Data::Available => "available",
        }
    }

    /// Returns the next step of the tour: delete the PVC, lose the data, retain it instead, get an
    /// empty disk, and finally recover the data.
    #[must_use]
    pub(super) fn next(&self) -> Option<Next> {
        let claim = link::claim_now(&self.world).is_some();
        let pod = link::pod_now(&self.world).is_some();
        Some(match Data::of(&self.world) {
            Data::Claimed if self.world.claims().count() > 1 => {
                return (!pod).then_some(Next::Press(Press::Pod));
            }
            Data::Claimed => Next::Press(Press::Claim),
            Data::Terminating => Next::Press(Press::Pod),
            Data::Deleted => Next::Choose(Reclaim::Retain),
            Data::Released if claim => Next::Press(Press::ClearClaimRef),
            Data::Released => Next::Press(Press::Claim),
            // A PVC that is bound to another PV must be deleted first, and so must its pod.
            Data::Available if claim && pod => Next::Press(Press::Pod),
            Data::Available => Next::Press(Press::Claim),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lessons::terminal;
    use tsunagu_diagnose::Cause;

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise() {
        let mut demo = Rc::new(Demo::open(""));
        let mut outcomes = Vec::new();
        while let Some(next) = demo.next() {
            demo = demo.reduce(match next {
                Next::Press(press) => Action::Press(press),
                Next::Choose(reclaim) => Action::Choose(reclaim),
            });
            outcomes.push(demo.outcome());
            let there = link::claim_now(&demo.world).is_some() || link::pod_now(&demo.world).is_some();
            let cause =
                if demo.outcome() == "claim-in-use" { Cause::InUseProtection } else { Cause::Healthy };
            let code = link::link(demo.reclaim, demo.presses());
            assert_eq!(terminal::cause(&code), there.then_some(cause));
            assert!(outcomes.len() < 20, "the suggestions should terminate");
        }
        let expected =
            ["claim-in-use", "deleted", "released", "released", "available", "available", "ok", "ok"];
        assert_eq!(outcomes, expected);
    }
}
