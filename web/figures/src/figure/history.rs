//! Undo, redo and reset, and the click history of a figure that reruns its model after each click.

/// A button of the toolbar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HistoryAction {
    Undo,
    Redo,
    Reset,
}

/// An action in a figure whose state is determined by a history of clicks of type `C`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FigureAction<C> {
    /// A click in the picture, or on a setting.
    Click(C),
    /// A click in the toolbar.
    History(HistoryAction),
}

/// The clicks in order, followed by those that were undone.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ClickHistory<T> {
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
    pub(crate) fn applied(&self) -> &[T] {
        &self.clicks[..self.applied]
    }

    /// Appends a click and discards any undone ones.
    pub(crate) fn push(&mut self, click: T) {
        self.clicks.truncate(self.applied);
        self.clicks.push(click);
        self.applied += 1;
    }

    /// Undoes or redoes one click, or discards all clicks.
    pub(crate) fn navigate(&mut self, action: HistoryAction) {
        match action {
            HistoryAction::Undo => self.applied = self.applied.saturating_sub(1),
            HistoryAction::Redo => self.applied = self.clicks.len().min(self.applied + 1),
            HistoryAction::Reset => *self = Vec::new().into(),
        }
    }

    /// Undoes every click. Unlike after a reset, they can be redone.
    pub(crate) fn rewind(&mut self) {
        self.applied = 0;
    }

    /// Records a click, or moves through the history.
    pub(crate) fn apply(&mut self, action: FigureAction<T>) {
        match action {
            FigureAction::Click(click) => self.push(click),
            FigureAction::History(action) => self.navigate(action),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rewind_can_be_redone_but_reset_cannot() {
        let mut history = ClickHistory::from(vec!['a', 'b']);
        history.rewind();
        history.navigate(HistoryAction::Redo);
        assert_eq!(history.applied(), ['a']);
        history.navigate(HistoryAction::Reset);
        history.navigate(HistoryAction::Redo);
        assert!(history.applied().is_empty());
    }

    #[test]
    fn redo_is_available_until_the_next_click() {
        let mut history = ClickHistory::from(vec!['a', 'b']);
        history.navigate(HistoryAction::Undo);
        history.navigate(HistoryAction::Undo);
        history.navigate(HistoryAction::Undo);
        assert!(history.applied().is_empty());
        history.navigate(HistoryAction::Redo);
        assert_eq!(history.applied(), ['a']);
        history.push('c');
        history.navigate(HistoryAction::Redo);
        assert_eq!(history.applied(), ['a', 'c']);
    }
}
