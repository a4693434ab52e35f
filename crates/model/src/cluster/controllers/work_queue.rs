//! Collects the actions that controllers have scheduled.

use super::work_set::WorkSet;
use crate::cluster::api::command::ControllerAction;
use crate::cluster::state::world::World;
use crate::time::Millis;
use alloc::vec::Vec;

/// The upcoming actions of a controller.
pub(crate) struct WorkQueue<'w> {
    pub(crate) world: &'w World,
    /// The objects that the controller has to look at.
    pub(crate) work_set: &'w WorkSet,
    /// The actions that are due now, in the order in which they were added.
    pub(crate) due: Vec<ControllerAction>,
    /// The earliest time at which another action becomes due.
    pub(crate) next_wakeup: Option<Millis>,
    /// Whether there is an API outage or the controllers have no leader, so that only kubelets act.
    pub(crate) is_control_plane_idle: bool,
}

impl WorkQueue<'_> {
    /// Adds an action that is due at the given time. It is skipped if `due_at` is `None`, if its
    /// operation is stalled, or if it belongs to the control plane and that is idle.
    pub(crate) fn add(&mut self, due_at: Option<Millis>, action: ControllerAction) {
        if self.is_control_plane_idle && action.is_control_plane() {
            return;
        }
        let Some(due_at) = due_at.and_then(|time| self.world.delayed_by_stalls(action, time))
        else {
            return;
        };
        if due_at <= self.world.now {
            self.due.push(action);
        } else if self.next_wakeup.is_none_or(|wakeup| due_at < wakeup) {
            self.next_wakeup = Some(due_at);
        }
    }
}
