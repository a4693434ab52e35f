//! What a screen reader says when a challenge opens, and after each change.

use super::State;
use crate::text::Text;
use crate::{headline, prompt};

impl State {
    /// Returns the text of the playground's announcer: what the cluster has done, and what that means
    /// for the task. The output of a command is read before it, from a live region of its own.
    pub(crate) fn announcement(&self) -> String {
        let is_unasked = !self.screen.is_requested && self.screen.last_frames.is_none();
        if !self.is_open || is_unasked || self.playback.delays_progress() {
            return String::new();
        }
        if let Some(frame) = self.playback.frame() {
            return frame.caption.clone();
        }
        let mut lines = match &self.screen.last_frames {
            Some(frames) => frames.iter().map(|frame| frame.caption.clone()).collect(),
            None => vec![self.task.title.clone(), self.task.description.clone()],
        };
        lines.extend(self.view.awaited_step.clone());
        lines.extend(self.outcome_or_goal());
        // The introduction has no prompt, and its button has the focus.
        if self.progress().is_over() && !self.is_intro() {
            lines.extend(prompt::placeholder(self));
        }
        // The first headline of the introduction is its description.
        lines.dedup();
        as_sentences(&lines)
    }

    /// Returns the headline if there is one, or else the check that the reader is working on.
    fn outcome_or_goal(&self) -> Vec<String> {
        if let Some(message) = headline::message(self) {
            return vec![message.title.into(), message.detail.into()];
        }
        let (progress, total) = (self.progress(), self.task.checks.len());
        let index = progress.leading();
        let Some((check, _)) = self.task.checks.get(index) else {
            return Vec::new();
        };
        let goal = if self.task.is_guided {
            format!("{}/{total} {check}", index + 1)
        } else {
            let (task, not_passed) = (self.text(Text::Task), self.text(Text::NotPassed));
            format!("{task} {}/{total}. {not_passed}{check}", progress.count())
        };
        let reason = progress.reasons.get(index).cloned().flatten();
        let instruction = self.instruction().map(String::from);
        [Some(goal), reason, instruction]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// Joins texts so that a speech synthesizer pauses after each, and leaves out the backticks of code.
fn as_sentences(lines: &[String]) -> String {
    let lines = lines.iter().filter(|line| !line.is_empty());
    let sentences = lines.map(
        |line| match line.ends_with(['.', '?', '!', '。', '？', '！']) {
            true => line.replace('`', ""),
            false => line.replace('`', "") + ".",
        },
    );
    Vec::from_iter(sentences).join(" ")
}
