//! The state of the lesson: the policy, what was pressed, and the cluster after that.

use crate::lessons::history::Presses;
use std::rc::Rc;
use tsunagu_lessons::reclaim::{self as link, Data, Press};
use tsunagu_model::cluster::World;
use tsunagu_model::volume::Reclaim;
use yew::Reducible;

/// What the reader can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Delete something, or make it again.
    Press(Press),
    /// Play the same presses under another policy.
    Choose(Reclaim),
    /// One press back.
    Undo,
    /// One press forward again.
    Redo,
    /// To the pod that has its data.
    Reset,
}

/// Something to press or to choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// A press in the picture.
    Press(Press),
    /// A policy.
    Choose(Reclaim),
}

/// The policy, everything that was pressed under it, and what came of it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// What becomes of a volume whose claim is gone.
    pub(super) reclaim: Reclaim,
    presses: Presses<Press>,
    /// The cluster now.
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
    /// From the body of a link; what is none opens the lesson anew.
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

    /// What led here.
    #[must_use]
    pub(super) fn presses(&self) -> &[Press] {
        self.presses.done()
    }

    /// `ok` while the claim has the data, else where they are.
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

    /// The press that shows the most now: it deletes the claim, loses the data, keeps them, gets an empty disk for them,
    /// and has them back.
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
            // A claim that has another volume must let go of it first, and so must its pod.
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
            assert!(outcomes.len() < 20, "it ends");
        }
        let expected =
            ["claim-in-use", "deleted", "released", "released", "available", "available", "ok", "ok"];
        assert_eq!(outcomes, expected);
    }
}
