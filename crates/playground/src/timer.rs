//! A timer that wakes a controller, a kubelet or a probe even if nothing has changed.

use tsunagu_model::time::Millis;

/// The earliest of the times that have been asked for. By default, it is not set.
#[derive(Clone, Copy, Default)]
pub(crate) struct Timer(Option<Millis>);

impl Timer {
    pub(crate) fn at(time: Millis) -> Timer {
        Timer(Some(time))
    }

    /// Returns when it ends, if it is set.
    pub(crate) fn end(self) -> Option<Millis> {
        self.0
    }

    pub(crate) fn is_set(self) -> bool {
        self.0.is_some()
    }

    pub(crate) fn has_ended(self, now: Millis) -> bool {
        self.0.is_some_and(|end| end <= now)
    }

    /// Sets it to `time`, unless it ends before that.
    pub(crate) fn end_by(&mut self, time: Millis) {
        self.0 = Some(self.0.map_or(time, |end| end.min(time)));
    }

    pub(crate) fn clear(&mut self) {
        self.0 = None;
    }
}
