//! Collects the steps that controllers have scheduled.

use crate::cluster::api::command::Move;
use crate::cluster::state::world::World;
use crate::time::Millis;
use alloc::vec::Vec;

/// The upcoming actions of a controller.
pub(crate) struct Plans<'w> {
    pub(crate) world: &'w World,
    /// The actions that are due now, in a fixed order of controllers and objects.
    pub(crate) due: Vec<Move>,
    /// The earliest time at which another action becomes due.
    pub(crate) wake: Option<Millis>,

    /// Whether the controllers have no leader, so that only kubelets act.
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
