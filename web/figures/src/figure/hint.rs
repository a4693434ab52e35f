//! The control that a figure outlines, and the words that name it.

use super::state::{Action, Tool};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, texts};
use tsunagu_ui::Label;

texts! {
    /// What a hint asks the reader to do.
    pub(crate) enum Instruction {
        Own: "{control}", "{control}";
        Click: "「{control}」を押そう。", "Click “{control}”.";
        ClickOn: "{object} の「{control}」を押そう。", "Click “{control}” on {object}.";
        Choose: "「{control}」を選ぼう。", "Choose “{control}”.";
        Slide: "「{control}」を右端まで動かそう。", "Drag “{control}” to the end.";
        SwitchOn: "「{control}」をオンにしよう。", "Switch “{control}” on.";
        SwitchOff: "「{control}」をオフにしよう。", "Switch “{control}” off.";
        Reset: "「{control}」すれば、別の展開も試せる。", "“{control}” lets you try another way.";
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
    pub(crate) fn new(action: Action<C>, text: &str) -> Hint<C> {
        Hint {
            action,
            instruction: Instruction::Own,
            control: text.into(),
            object: "",
        }
    }

    /// Returns the hint for a click. `text` names the control in quotation marks.
    pub(crate) fn click(click: C, text: impl Into<String>) -> Hint<C> {
        Instruction::Own.hint(click, &text.into())
    }

    /// Returns the offer to start again with Reset, in words that say what to try then.
    pub(crate) fn reset_to_try(text: &str) -> Hint<C> {
        Hint {
            action: Action::Tool(Tool::Reset),
            instruction: Instruction::Own,
            control: text.into(),
            object: "",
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

    pub(super) fn text(&self, lang: Lang) -> String {
        let names = [("control", &*self.control), ("object", self.object)];
        fill(self.instruction.text(lang), &names)
    }
}
