//! The click history of a lesson that re-runs its model after each click.

/// The clicks in order, followed by those that were undone.
#[derive(Clone, Debug, PartialEq)]
pub struct Presses<P> {
    all: Vec<P>,
    /// The number of clicks that are applied.
    done: usize,
}

impl<P> From<Vec<P>> for Presses<P> {
    fn from(all: Vec<P>) -> Presses<P> {
        Presses { done: all.len(), all }
    }
}

impl<P> Presses<P> {
    /// Returns the applied clicks.
    #[must_use]
    pub fn done(&self) -> &[P] {
        &self.all[..self.done]
    }

    /// Appends a click and discards any undone ones.
    pub fn press(&mut self, press: P) {
        self.all.truncate(self.done);
        self.all.push(press);
        self.done += 1;
    }

    /// Undoes the last click.
    pub fn undo(&mut self) {
        self.done = self.done.saturating_sub(1);
    }

    /// Redoes the last undone click.
    pub fn redo(&mut self) {
        self.done = self.all.len().min(self.done + 1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_undone_comes_back_until_something_else_is_pressed() {
        let mut presses = Presses::from(vec!['a', 'b']);
        presses.undo();
        presses.undo();
        presses.undo();
        assert!(presses.done().is_empty());
        presses.redo();
        assert_eq!(presses.done(), ['a']);
        presses.press('c');
        presses.redo();
        assert_eq!(presses.done(), ['a', 'c']);
    }
}
