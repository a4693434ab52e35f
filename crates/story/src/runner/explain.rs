//! Laying out a report as a step-by-step explanation.

use super::report::{Rejection, Report, StepReport};
use crate::expect::Check;
use crate::format::Because;
use crate::unit::Unit;
use tsunagu_i18n::Lang;
use tsunagu_i18n::explain::{self, LinePrefix, Phrase};

/// A line of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The role of the line, which determines its style.
    pub kind: LineKind,
    /// The label in the left column, such as `who` or `expected`. Empty for headings.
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
        writer.introduction(self);
        for step in &self.steps {
            writer.step(step);
        }
        writer.conclusion(self);
        writer.lines
    }
}

struct Writer {
    lines: Vec<Line>,
    lang: Lang,
}

impl Writer {
    fn introduction(&mut self, report: &Report) {
        self.unlabeled(LineKind::Title, report.title.text(self.lang));
        self.unlabeled(
            LineKind::Note,
            format!("{} ({})", report.file, report.model),
        );
        self.because(report.because.as_ref());
        if !report.given.is_empty() || !report.setup.is_empty() {
            self.unlabeled(LineKind::Heading, Phrase::Given.text(self.lang));
        }
        for object in &report.given {
            self.unlabeled(LineKind::Plain, object);
        }
        for step in &report.setup {
            self.events(step);
        }
    }

    fn step(&mut self, step: &StepReport) {
        self.unlabeled(
            LineKind::Heading,
            format!("{}. {}", step.number, step.action),
        );
        if let Some(time) = step.time {
            self.labeled(
                LineKind::Plain,
                LinePrefix::Time,
                Unit::Milliseconds.format(time.0),
            );
        }
        self.events(step);
        if let Some(Rejection { message, rule }) = &step.rejection {
            self.labeled(LineKind::Failure, LinePrefix::Rejected, message);
            self.labeled(
                LineKind::Rule,
                LinePrefix::Rule,
                format!("{}  {}", rule.slug, rule.description),
            );
            self.labeled(
                LineKind::Note,
                LinePrefix::Source,
                format!("{}, {}", rule.source.document, rule.source.location),
            );
        }
        for state in &step.state {
            self.labeled(LineKind::Plain, LinePrefix::Now, state);
        }
        self.checks(&step.checks);
        match (&step.because, &step.rejection) {
            // The rule was already shown above.
            (Some(Because::Rule(slug)), Some(rejection)) if slug == rejection.rule.slug => {}
            (because, _) => self.because(because.as_ref()),
        }
    }

    fn conclusion(&mut self, report: &Report) {
        if !report.final_checks.is_empty() {
            self.unlabeled(LineKind::Heading, Phrase::End.text(self.lang));
            self.checks(&report.final_checks);
        }
        let (passed, failed) = report.count();
        if passed + failed > 0 {
            let kind = if failed == 0 {
                LineKind::SummaryPassed
            } else {
                LineKind::SummaryFailed
            };
            self.unlabeled(kind, explain::summary(passed, failed, self.lang));
        }
    }

    fn events(&mut self, step: &StepReport) {
        self.labeled(LineKind::Plain, LinePrefix::Actor, step.actor);
        for event in &step.events {
            self.labeled(LineKind::Plain, LinePrefix::Outcome, event);
        }
    }

    fn checks(&mut self, checks: &[Check]) {
        for Check {
            path,
            expected,
            actual,
            passed,
            ..
        } in checks
        {
            if *passed {
                self.labeled(
                    LineKind::Success,
                    LinePrefix::Expected,
                    format!("✓ {path}: {expected}"),
                );
            } else {
                let mismatch = explain::mismatch(expected, actual, self.lang);
                self.labeled(
                    LineKind::Failure,
                    LinePrefix::Expected,
                    format!("✗ {path}: {mismatch}"),
                );
            }
        }
    }

    fn because(&mut self, because: Option<&Because>) {
        match because {
            Some(Because::Rule(slug)) => self.labeled(LineKind::Rule, LinePrefix::Because, slug),
            Some(Because::Text(text)) => self.labeled(LineKind::Plain, LinePrefix::Because, text),
            None => {}
        }
    }

    fn labeled(&mut self, kind: LineKind, label: LinePrefix, text: impl Into<String>) {
        self.lines.push(Line {
            kind,
            label: label.text(self.lang),
            text: text.into(),
        });
    }

    fn unlabeled(&mut self, kind: LineKind, text: impl Into<String>) {
        self.lines.push(Line {
            kind,
            label: "",
            text: text.into(),
        });
    }
}
