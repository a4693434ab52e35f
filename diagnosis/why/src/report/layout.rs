//! Decides what an answer shows, and in which order. The terminal, Markdown and HTML only format
//! these parts.

use crate::diagnostic::{
    Cause, LocalizedConfirmation, LocalizedDiagnostic, LocalizedFix, LocalizedReason,
};
use crate::simulation::Resolution;
use crate::text::Label;
use tsunagu_convert::text::MAX_LISTED_NAMES;
use tsunagu_i18n::Lang;

/// The number of evidence lines in a short answer.
const MAX_EVIDENCE: usize = 3;

/// How a diagnostic is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// It needs action, or data is about to be lost.
    Failure,
    /// It works, but needs attention.
    Warning,
    /// The input is inconclusive.
    Unknown,
    /// It resolves on its own.
    Waiting,
    /// Nothing is wrong.
    Healthy,
}

/// A part of an answer, below its headline and outlook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part<'a> {
    /// Lines of evidence, each with its position in [`LocalizedDiagnostic::evidence`].
    Evidence(Vec<(usize, &'a LocalizedReason)>),
    /// The heading of the parts that follow.
    Heading(Label),
    /// Plain text.
    Paragraph(String),
    /// A read-only command that confirms the cause.
    Confirmation(&'a LocalizedConfirmation),
    /// The steps of a fix, and its position in [`LocalizedDiagnostic::fixes`].
    Fix(usize, &'a LocalizedFix),
}

/// The parts of an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout<'a> {
    /// What the reader needs in order to act: the key evidence, the best fix, and the fixes for
    /// the cases in which that does not apply.
    pub brief: Vec<Part<'a>>,
    /// The reasoning and the other fixes, which are shown on request.
    pub details: Vec<Part<'a>>,
}

impl LocalizedDiagnostic {
    /// Returns how the diagnostic is marked.
    #[must_use]
    pub fn severity(&self) -> Severity {
        match self.resolution {
            _ if !self.deletes.is_empty() => Severity::Failure,
            Resolution::NeedsAction => Severity::Failure,
            Resolution::Healthy if self.cause == Cause::QuorumAtRisk => Severity::Warning,
            Resolution::Healthy => Severity::Healthy,
            Resolution::SelfResolving => Severity::Waiting,
            Resolution::Unknown => Severity::Unknown,
        }
    }

    /// Splits the answer into a short one and its details. `lang` must be the language of the
    /// diagnostic.
    #[must_use]
    pub fn layout(&self, lang: Lang) -> Layout<'_> {
        let mut layout = Layout::default();
        // A chain of causes starts with the symptom and ends with the root cause. The evidence about
        // manifests is a list of equals instead.
        let count = self.evidence().count();
        let (key, other): (Vec<_>, Vec<_>) = self.evidence().enumerate().partition(|(index, _)| {
            self.is_about_manifests() || *index == 0 || index + MAX_EVIDENCE > count
        });
        if !key.is_empty() {
            layout.brief.push(Part::Evidence(key));
        }
        if !other.is_empty() {
            let heading = Part::Heading(Label::MoreEvidence);
            layout.details.extend([heading, Part::Evidence(other)]);
        }
        if self.also_affected.len() > MAX_LISTED_NAMES {
            let objects = Part::Paragraph(self.also_affected.join(", "));
            layout
                .details
                .extend([Part::Heading(Label::AlsoAffected), objects]);
        }
        if let Some(background) = self.background() {
            let heading = Part::Heading(Label::Background);
            layout
                .details
                .extend([heading, Part::Paragraph(background.into())]);
        }
        if let Some(confirm) = &self.confirm {
            let parts = if self.confirm_first {
                &mut layout.brief
            } else {
                &mut layout.details
            };
            parts.extend([Part::Heading(Label::Confirm), Part::Confirmation(confirm)]);
        }

        // A fix is optional if it only shortens a wait that is normal or that ends on its own.
        let is_optional = matches!(self.severity(), Severity::Waiting | Severity::Healthy);
        let note = Label::Note.text(lang);
        for (index, fix) in self.fixes.iter().enumerate() {
            let (parts, heading) = match index {
                0 if is_optional => (&mut layout.brief, Label::OptionalAction),
                0 => (&mut layout.brief, Label::Fix),
                _ if fix.is_conditional => (&mut layout.brief, Label::Alternative),
                _ => (&mut layout.details, Label::Alternative),
            };
            parts.extend([Part::Heading(heading), Part::Fix(index, fix)]);
            let notes = fix.notes.iter().map(|text| format!("{note}: {text}"));
            // The notes on the best fix follow it directly.
            let position = if index == 0 { 0 } else { layout.details.len() };
            layout
                .details
                .splice(position..position, notes.map(Part::Paragraph));
        }
        layout
    }

    /// Names what [`Layout::details`] contains, as in "1 more fix, and the reasoning".
    #[must_use]
    pub fn details_label(&self, lang: Lang) -> String {
        let others = self.fixes.iter().skip(1);
        match (lang, others.filter(|fix| !fix.is_conditional).count()) {
            (Lang::Ja, 0) => "詳細".into(),
            (Lang::Ja, count) => format!("ほかの対処 {count} 件と詳細"),
            (Lang::En, 0) => "Details".into(),
            (Lang::En, 1) => "1 more fix, and details".into(),
            (Lang::En, count) => format!("{count} more fixes, and details"),
        }
    }
}
