//! A hint: the control that a figure outlines as the next click, and the text that suggests it.

use super::state::{Action, Tool};
use tsunagu_i18n::{Lang, texts};

texts! {
    /// The hints that any figure can give.
    enum HintText {
        Reset: "「リセット」すれば、別の展開も試せる。", "“Reset” lets you try another way.";
    }
}

/// The next action toward a [discovery](super::State::Discovery), in a figure whose controls send
/// clicks of type `C`.
pub(crate) struct Hint<C> {
    pub(crate) action: Action<C>,
    /// A sentence or two that suggest `action`. The last quoted phrase must be the label of the
    /// control to click. The text asks a question only if the reader could guess the answer.
    pub(crate) text: String,
}

impl<C> Hint<C> {
    pub(crate) fn new(action: Action<C>, text: impl Into<String>) -> Hint<C> {
        Hint {
            action,
            text: text.into(),
        }
    }

    /// Returns the hint for a click on one of the figure's own controls.
    pub(crate) fn click(click: C, text: impl Into<String>) -> Hint<C> {
        Hint::new(Action::Click(click), text)
    }

    /// Returns the generic hint that suggests Reset.
    pub(crate) fn reset(lang: Lang) -> Hint<C> {
        Hint::reset_to_try(HintText::Reset.text(lang))
    }

    /// Like [`Hint::reset`], but with a text that says what to try after the reset.
    pub(crate) fn reset_to_try(text: &str) -> Hint<C> {
        Hint::new(Action::Tool(Tool::Reset), text)
    }
}
