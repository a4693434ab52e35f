//! Formats a report as a step-by-step explanation.

use super::report::{Rejection, Report, StepReport};
use crate::expect::Check;
use crate::format::Rationale;
use crate::unit::Unit;
use tsunagu_i18n::Lang;
use tsunagu_i18n::explain::{self, LinePrefix, Phrase};

/// A line of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The role of the line, which determines its style.
    pub kind: LineKind,
    /// The label in the left column, such as `actor` or `expected`. Empty for headings.
    pub label: &'static str,
    /// The content.
    pub text: String,
}

/// The role of a [`Line`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// The title of the story.
    Title,
    /// The heading of `given`, of a step, or of the final expectations.
    Heading,
    /// Ordinary text.
    Plain,
    /// The simulated time after a step.
    Time,
    /// Secondary information, such as the file name or the source of a rule.
    Note,
    /// Starts with the slug of a rule.
    Rule,
    /// An expectation that passed. Starts with a check mark.
    Success,
    /// A rejection, or an expectation that failed.
    Failure,
    /// The summary, if all expectations passed.
    SummaryPassed,
    /// The summary, if any expectation failed.
    SummaryFailed,
}

impl Report {
    /// Explains the run step by step. `lang` should be the language that the story was run in.
    #[must_use]
    pub fn explain(&self, lang: Lang) -> Vec<Line> {
        let mut writer = Writer {
            lines: Vec::new(),
            lang,
        };
        writer.push_introduction(self);
        for step in &self.steps {
            writer.push_step(step);
        }
        writer.push_conclusion(self);
        writer.lines
    }
}

/// Accumulates the lines of an explanation.
struct Writer {
    lines: Vec<Line>,
    lang: Lang,
}

impl Writer {
    fn push_introduction(&mut self, report: &Report) {
        self.push_unlabeled(LineKind::Title, report.title.text(self.lang));
        let subtitle = format!("{} ({})", report.file, report.model);
        self.push_unlabeled(LineKind::Note, subtitle);
        self.push_rationale(report.because.as_ref());
        if !report.given.is_empty() || !report.setup.is_empty() {
            self.push_unlabeled(LineKind::Heading, Phrase::Given.text(self.lang));
        }
        for object in &report.given {
            self.push_unlabeled(LineKind::Plain, object);
        }
        for step in &report.setup {
            self.push_events(step);
        }
    }

    fn push_step(&mut self, step: &StepReport) {
        let heading = format!("{}. {}", step.number, step.action);
        self.push_unlabeled(LineKind::Heading, heading);
        if let Some(time) = step.time {
            let time = Unit::Milliseconds.format(time.0);
            self.push_labeled(LineKind::Time, LinePrefix::Time, time);
        }
        self.push_events(step);
        if let Some(Rejection { message, rule }) = &step.rejection {
            self.push_labeled(LineKind::Failure, LinePrefix::Rejected, message);
            let description = format!("{}  {}", rule.slug, rule.description);
            self.push_labeled(LineKind::Rule, LinePrefix::Rule, description);
            let source = format!("{}, {}", rule.source.document, rule.source.location);
            self.push_labeled(LineKind::Note, LinePrefix::Source, source);
        }
        for state in &step.state {
            self.push_labeled(LineKind::Plain, LinePrefix::State, state);
        }
        self.push_checks(&step.checks);
        match (&step.because, &step.rejection) {
            // The rule was already shown above.
            (Some(Rationale::Rule(slug)), Some(rejection)) if slug == rejection.rule.slug => {}
            (because, _) => self.push_rationale(because.as_ref()),
        }
    }

    fn push_conclusion(&mut self, report: &Report) {
        if !report.final_checks.is_empty() {
            self.push_unlabeled(LineKind::Heading, Phrase::End.text(self.lang));
            self.push_checks(&report.final_checks);
        }
        let (passed, failed) = report.count();
        if passed + failed > 0 {
            let kind = if failed == 0 {
                LineKind::SummaryPassed
            } else {
                LineKind::SummaryFailed
            };
            self.push_unlabeled(kind, explain::summary(passed, failed, self.lang));
        }
    }

    fn push_events(&mut self, step: &StepReport) {
        self.push_labeled(LineKind::Plain, LinePrefix::Actor, step.actor);
        for event in &step.events {
            self.push_labeled(LineKind::Plain, LinePrefix::Outcome, event);
        }
    }

    fn push_checks(&mut self, checks: &[Check]) {
        for check in checks {
            let Check { path, expected, .. } = check;
            let (kind, text) = if check.passed {
                (LineKind::Success, format!("✓ {path}: {expected}"))
            } else {
                let mismatch = explain::mismatch(expected, &check.actual, self.lang);
                (LineKind::Failure, format!("✗ {path}: {mismatch}"))
            };
            self.push_labeled(kind, LinePrefix::Expected, text);
        }
    }

    fn push_rationale(&mut self, because: Option<&Rationale>) {
        match because {
            Some(Rationale::Rule(slug)) => {
                self.push_labeled(LineKind::Rule, LinePrefix::Because, slug)
            }
            Some(Rationale::Text(text)) => {
                self.push_labeled(LineKind::Plain, LinePrefix::Because, text)
            }
            None => {}
        }
    }

    fn push_labeled(&mut self, kind: LineKind, label: LinePrefix, text: impl Into<String>) {
        self.lines.push(Line {
            kind,
            label: label.text(self.lang),
            text: text.into(),
        });
    }

    fn push_unlabeled(&mut self, kind: LineKind, text: impl Into<String>) {
        self.lines.push(Line {
            kind,
            label: "",
            text: text.into(),
        });
    }
}
