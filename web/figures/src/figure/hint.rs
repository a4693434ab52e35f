//! A hint: the control that a figure outlines as the next click, and the text that suggests it.

use super::state::{Action, Playback, Tool};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, TextKey, texts};

texts! {
    /// The hints that any figure can give. Each asserts only that its control changes something.
    pub(super) enum SharedHint {
        Reset: "「リセット」すると、まだ見ていない展開に進める。", "There is more to see after “Reset”.";
        Setting: "「{control}」を選ぶと、別の展開も見られる。", "There is more to see with “{control}”.";
        Next: "「次へ」で、時間を進められる。", "“Next” moves the clock on.";
        Play: "「再生」で、この続きを見られる。", "“Play” shows what happens next.";
    }
}

/// The next action toward a [discovery](super::State::Discovery), in a figure whose controls send
/// clicks of type `C`.
pub(crate) struct Hint<C> {
    pub(crate) action: Action<C>,
    /// A sentence or two that suggest `action`. The last quoted phrase must be the label of the
    /// control to click. The text asks a question only if the reader could guess the answer.
    pub(crate) text: String,
    /// The [`TextKey`] of `text`, by which the tests find what it asserts.
    #[cfg(test)]
    pub(super) key: Box<dyn std::any::Any>,
}

impl<C> Hint<C> {
    pub(super) fn new(action: Action<C>, key: impl TextKey, lang: Lang) -> Hint<C> {
        Hint {
            action,
            text: key.text(lang).into(),
            #[cfg(test)]
            key: Box::new(key),
        }
    }

    /// Returns the hint for a click on one of the figure's own controls.
    pub(crate) fn click(click: C, key: impl TextKey, lang: Lang) -> Hint<C> {
        Hint::new(Action::Click(click), key, lang)
    }

    /// Fills the placeholders of the text.
    pub(crate) fn with(mut self, values: &[(&str, &str)]) -> Hint<C> {
        self.text = fill(&self.text, values);
        self
    }

    /// Returns the generic hint for a setting that a discovery needs. `label` names its control.
    pub(crate) fn setting(click: C, label: &str, lang: Lang) -> Hint<C> {
        Hint::click(click, SharedHint::Setting, lang).with(&[("control", label)])
    }

    /// Returns the generic hint that suggests Reset.
    pub(crate) fn reset(lang: Lang) -> Hint<C> {
        Hint::reset_to_try(SharedHint::Reset, lang)
    }

    /// Like [`Hint::reset`], but with a text that says what to try after the reset.
    pub(crate) fn reset_to_try(key: impl TextKey, lang: Lang) -> Hint<C> {
        Hint::new(Action::Tool(Tool::Reset), key, lang)
    }

    /// Returns the hint that moves a paused clock to its next event.
    pub(crate) fn next_event(lang: Lang) -> Hint<C> {
        Hint::new(Action::Playback(Playback::Next), SharedHint::Next, lang)
    }

    /// Returns the hint that resumes a paused clock.
    pub(super) fn play(lang: Lang) -> Hint<C> {
        Hint::new(Action::Playback(Playback::Play), SharedHint::Play, lang)
    }
}
