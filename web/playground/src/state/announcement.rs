//! What a screen reader says when a challenge opens, and after each change.

use super::State;
use crate::text::Text;
use crate::{headline, prompt};
use std::rc::Rc;
use tsunagu_i18n::template::fill;
use tsunagu_protocol::picture::{Frame, Span};

/// The last thing that has happened in a challenge.
#[derive(Clone, Default)]
pub(super) enum News {
    /// The challenge has loaded without the reader asking for it.
    #[default]
    Nothing,
    /// The reader has opened the challenge.
    Opening,
    /// A command has printed something, and left the cluster and the task as they were.
    Output,
    /// The cluster or the task has changed. The frames show the steps that the cluster took.
    Change(Rc<[Frame]>),
}

impl State {
    /// Returns whether to announce new output: it comes from the reader's input, and not from
    /// replaying saved work.
    pub(crate) fn announces_output(&self) -> bool {
        self.queue.has_input() || matches!(self.screen.news, News::Output | News::Change(_))
    }

    /// Returns the text of the playground's announcer: what the cluster has done, and what that
    /// means for the task. The output of a command is read first, from a separate live region.
    pub(crate) fn announcement(&self) -> String {
        if !self.is_open || self.playback.delays_progress() {
            return String::new();
        }
        if let Some(frame) = self.playback.frame() {
            return frame.caption.clone();
        }
        let mut lines = match &self.screen.news {
            News::Nothing | News::Output => return String::new(),
            News::Change(frames) => frames.iter().map(|frame| frame.caption.clone()).collect(),
            News::Opening => vec![self.task.title.clone(), self.task.description.clone()],
        };
        if self.view.picture.has_lost_quorum {
            lines.push(Vec::from_iter(self.view.picture.legend.iter().map(text_of)).join(" "));
        }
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
        let index = progress.completed_steps();
        let Some(check) = self.task.checks.get(index).map(|check| &check.text) else {
            return Vec::new();
        };
        let goal = if self.task.is_guided {
            format!("{}/{total} {check}", index + 1)
        } else {
            let (count, total) = (progress.count().to_string(), total.to_string());
            let passed = fill(
                self.text(Text::ChecksPassed),
                &[("count", &count), ("total", &total)],
            );
            format!("{passed} {}{check}", self.text(Text::NotPassed))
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
    let mut sentences = Vec::new();
    for line in lines.iter().filter(|line| !line.is_empty()) {
        let mut sentence = line.replace('`', "");
        if !sentence.ends_with(['.', '?', '!', '。', '？', '！']) {
            sentence.push('.');
        }
        sentences.push(sentence);
    }
    sentences.join(" ")
}

fn text_of(span: &Span) -> &str {
    let (Span::Plain(text)
    | Span::Name(text)
    | Span::Warning(text)
    | Span::Deleted(text)
    | Span::Hidden(text)) = span;
    text
}
