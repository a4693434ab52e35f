//! Collects the actions that controllers have scheduled.

use crate::cluster::api::command::ControllerAction;
use crate::cluster::state::world::World;
use crate::time::Millis;
use alloc::vec::Vec;

/// The upcoming actions of a controller.
pub(crate) struct WorkQueue<'w> {
    pub(crate) world: &'w World,
    /// The actions that are due now, in a fixed order of controllers and objects.
    pub(crate) due: Vec<ControllerAction>,
    /// The earliest time at which another action becomes due.
    pub(crate) next_wakeup: Option<Millis>,

    /// Whether the controllers have no leader, so that only kubelets act.
    pub(crate) idle: bool,
}

impl WorkQueue<'_> {
    pub(crate) fn add(&mut self, due_at: Option<Millis>, action: ControllerAction) {
        if self.idle && action.is_control_plane() {
            return;
        }
        let due_at = due_at.and_then(|time| self.world.delayed_by_stalls(action, time));
        match due_at {
            Some(time) if time <= self.world.now => self.due.push(action),
            _ => self.next_wakeup = self.next_wakeup.into_iter().chain(due_at).min(),
        }
    }
}
