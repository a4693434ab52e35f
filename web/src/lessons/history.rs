//! The click history of a lesson that re-runs its model after each click.

/// The clicks in order, followed by those that were undone.
#[derive(Clone, Debug, PartialEq)]
pub struct ClickHistory<P> {
    all: Vec<P>,
    /// The number of clicks that are applied.
    applied: usize,
}

impl<P> From<Vec<P>> for ClickHistory<P> {
    fn from(all: Vec<P>) -> ClickHistory<P> {
        ClickHistory {
            applied: all.len(),
            all,
        }
    }
}

impl<P> ClickHistory<P> {
    /// Returns the applied clicks.
    #[must_use]
    pub fn applied(&self) -> &[P] {
        &self.all[..self.applied]
    }

    /// Appends a click and discards any undone ones.
    pub fn click(&mut self, click: P) {
        self.all.truncate(self.applied);
        self.all.push(click);
        self.applied += 1;
    }

    /// Undoes the last click.
    pub fn undo(&mut self) {
        self.applied = self.applied.saturating_sub(1);
    }

    /// Redoes the last undone click.
    pub fn redo(&mut self) {
        self.applied = self.all.len().min(self.applied + 1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redo_is_available_until_the_next_click() {
        let mut history = ClickHistory::from(vec!['a', 'b']);
        history.undo();
        history.undo();
        history.undo();
        assert!(history.applied().is_empty());
        history.redo();
        assert_eq!(history.applied(), ['a']);
        history.click('c');
        history.redo();
        assert_eq!(history.applied(), ['a', 'c']);
    }
}
