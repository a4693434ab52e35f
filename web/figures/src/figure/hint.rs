//! The control that a figure outlines, and the words that name it.

use super::state::{Action, Playback, Tool};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, texts};
use tsunagu_ui::Label;

texts! {
    /// What a hint asks the reader to do.
    pub(crate) enum Instruction {
        Click: "「{control}」を押そう。", "Click “{control}”.";
        ClickOn: "{object} の「{control}」を押そう。", "Click “{control}” on {object}.";
        Choose: "「{control}」を選ぼう。", "Choose “{control}”.";
        ChooseEmpty: "空文字列の {control} を選ぼう。", "Choose the empty string, {control}.";
        Guess: "時間を選ぼう。", "Pick a time.";
        Bet: "どちらかを強制しよう。", "Force one to find out.";
        Slide: "「{control}」を右端まで動かそう。", "Drag “{control}” to the end.";
        SwitchOn: "「{control}」をオンにしよう。", "Switch “{control}” on.";
        SwitchOff: "「{control}」をオフにしよう。", "Switch “{control}” off.";
        Reset: "「{control}」すると、試せる。", "“{control}” lets you try that.";
    }
}

impl Instruction {
    /// Returns the hint for a click on the control with this label.
    pub(crate) fn hint<C>(self, click: C, control: &str) -> Hint<C> {
        Hint {
            action: Action::Click(click),
            instruction: self,
            control: control.into(),
            object: "",
        }
    }
}

/// The next action toward a discovery, in a figure whose controls send clicks of type `C`.
pub(crate) struct Hint<C> {
    pub(crate) action: Action<C>,
    instruction: Instruction,
    /// The label of the control.
    control: String,
    object: &'static str,
}

impl<C> Hint<C> {
    /// Returns the hint for a button that several objects have.
    pub(crate) fn on(object: &'static str, click: C, control: &str) -> Hint<C> {
        Hint {
            object,
            ..Instruction::ClickOn.hint(click, control)
        }
    }

    /// Returns the offer to start again with Reset.
    pub(crate) fn reset(lang: Lang) -> Hint<C> {
        Hint {
            action: Action::Tool(Tool::Reset),
            instruction: Instruction::Reset,
            control: Label::Reset.text(lang).into(),
            object: "",
        }
    }

    /// Returns the hint to go on to the clock's next event.
    pub(crate) fn next(lang: Lang) -> Hint<C> {
        Hint {
            action: Action::Playback(Playback::Next),
            instruction: Instruction::Click,
            control: Label::Next.text(lang).into(),
            object: "",
        }
    }

    pub(super) fn text(&self, lang: Lang) -> String {
        let names = [("control", &*self.control), ("object", self.object)];
        fill(self.instruction.text(lang), &names)
    }
}
