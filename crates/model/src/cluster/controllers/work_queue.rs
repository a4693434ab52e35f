//! Collects the steps that controllers have scheduled.

use crate::cluster::api::command::Move;
use crate::cluster::state::world::World;
use crate::time::Millis;
use alloc::vec::Vec;

/// What controllers are about to do, each with its moment.
pub(crate) struct Plans<'w> {
    pub(crate) world: &'w World,
    /// Those that are due, in the fixed order of controllers and things.
    pub(crate) due: Vec<Move>,
    /// The first moment at which another will be.
    pub(crate) wake: Option<Millis>,

    /// No controller leads: only kubelets move.
    pub(crate) idle: bool,
}

impl Plans<'_> {
    pub(crate) fn add(&mut self, when: Option<Millis>, made: Move) {
        if self.idle && made.controls() {
            return;
        }
        let when = when.and_then(|at| self.world.delayed(made, at));
        match when {
            Some(at) if at <= self.world.now => self.due.push(made),
            _ => self.wake = self.wake.into_iter().chain(when).min(),
        }
    }
}
