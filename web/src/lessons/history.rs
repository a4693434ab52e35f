//! The click history of a lesson that re-runs its model after each click.

/// The clicks in order, followed by those that were undone.
#[derive(Clone, Debug, PartialEq)]
pub struct ClickHistory<T> {
    clicks: Vec<T>,
    /// The number of clicks that are applied.
    applied: usize,
}

impl<T> From<Vec<T>> for ClickHistory<T> {
    fn from(clicks: Vec<T>) -> ClickHistory<T> {
        ClickHistory {
            applied: clicks.len(),
            clicks,
        }
    }
}

impl<T> ClickHistory<T> {
    /// Returns the applied clicks.
    #[must_use]
    pub fn applied(&self) -> &[T] {
        &self.clicks[..self.applied]
    }

    /// Appends a click and discards any undone ones.
    pub fn push(&mut self, click: T) {
        self.clicks.truncate(self.applied);
        self.clicks.push(click);
        self.applied += 1;
    }

    /// Undoes the last click.
    pub fn undo(&mut self) {
        self.applied = self.applied.saturating_sub(1);
    }

    /// Redoes the last undone click.
    pub fn redo(&mut self) {
        self.applied = self.clicks.len().min(self.applied + 1);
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
        history.push('c');
        history.redo();
        assert_eq!(history.applied(), ['a', 'c']);
    }
}
