//! Prints a check report in the style of compiler diagnostics.

use super::input::Sources;
use crate::style::{BAD, BOLD, DIM};
use crate::wrap;
use annotate_snippets::{Annotation, AnnotationKind, Group, Level, Renderer, Snippet};
use console::Term;
use std::fmt::Write;
use std::ops::Range;
use tsunagu_check::text::{self as messages, Label};
use tsunagu_check::{Certainty, CheckReport, Finding, Location, NotChecked};
use tsunagu_i18n::Lang;

/// The maximum number of unchecked objects listed under each reason.
const MAX_LISTED_OBJECTS: usize = 5;
/// The width of the gutter and the label before a note, for line numbers of up to four digits.
const NOTE_INDENT: usize = 15;

/// Renders the findings, what was not checked, the assumptions and a summary. `is_assumed_cluster`
/// is set if the manifests were checked without a real cluster or a dump.
pub(super) fn render(
    report: &CheckReport,
    sources: &Sources,
    is_assumed_cluster: bool,
    lang: Lang,
) -> String {
    let mut findings = String::new();
    for (index, finding) in report.findings.iter().enumerate() {
        // Workloads that compete for a volume each have a finding, with identical fixes. Print
        // those fixes only once.
        let is_repeated = index > 0
            && !finding.fixes.is_empty()
            && report.findings[index - 1].fixes == finding.fixes;
        let rendered = render_finding(finding, is_repeated, sources, lang);
        let (headline, details) = rendered.split_once('\n').unwrap_or((&rendered, ""));
        let _ = writeln!(findings, "{}\n{details}\n", wrap_headline(headline));
    }
    let mut text = String::new();
    if !report.not_checked.is_empty() {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::NotChecked.text(lang));
        render_not_checked(&mut text, &report.not_checked);
        text.push('\n');
    }
    let hint = is_assumed_cluster.then(|| Label::UseCluster.text(lang));
    for sentence in report.assumptions.iter().map(String::as_str).chain(hint) {
        let _ = writeln!(text, "{DIM}{sentence}{DIM:#}");
    }
    let summary = messages::summary(
        report.findings.len(),
        report.checked,
        report.suppressed.len(),
        report.not_checked.len(),
        lang,
    );
    let style = if report.findings.is_empty() {
        BOLD
    } else {
        BAD.bold()
    };
    let _ = writeln!(text, "{style}{summary}{style:#}");
    findings + &wrap::for_stdout(&text)
}

/// Wraps the first line of a finding. `annotate_snippets` would align the continuation lines after
/// the rule's ID, which leaves little room.
fn wrap_headline(headline: &str) -> String {
    const INDENT: &str = "    ";
    let width = wrap::width_of(&Term::stdout());
    wrap::wrap(headline, width.map(|width| width - INDENT.len()))
        .replace('\n', &format!("\n{INDENT}"))
}

/// Wraps a message that is printed after a label such as `= note:`.
fn wrap_note(note: &str) -> String {
    let width = wrap::width_of(&Term::stdout());
    wrap::wrap(note, width.map(|width| width - NOTE_INDENT))
}

/// Renders a finding with its fixes. If `has_same_fixes` is set, refers the reader to the previous
/// finding instead of repeating them.
fn render_finding(
    finding: &Finding,
    has_same_fixes: bool,
    sources: &Sources,
    lang: Lang,
) -> String {
    let level = match finding.certainty {
        Certainty::WillFail => Level::ERROR,
        Certainty::CanFail => Level::WARNING,
    };
    let primary = snippet(&finding.location, AnnotationKind::Primary, sources);
    let related = finding
        .related
        .iter()
        .filter_map(|location| snippet(location, AnnotationKind::Context, sources));
    let title = level
        .primary_title(&finding.message)
        .id(finding.rule.as_str());
    let template = sources.helm_template(&finding.location.file, finding.location.line);
    let steps = (1..)
        .zip(&finding.steps)
        .map(|(number, step)| format!("\n{number}. {step}"));
    let mut notes = Vec::from_iter(template.map(|path| messages::rendered_from(path, lang)));
    let namespace = match finding.namespace.as_str() {
        "" | "default" => String::new(),
        name => format!(" (namespace {name})"),
    };
    notes.push(format!(
        "{}{namespace}:{}",
        finding.when.phrase(lang),
        String::from_iter(steps)
    ));
    notes.extend(finding.note.clone());
    let diagnostic = Group::with_title(title)
        .elements(primary.into_iter().chain(related))
        .elements(
            notes
                .into_iter()
                .map(|note| Level::NOTE.message(wrap_note(&note))),
        );
    if has_same_fixes {
        return Renderer::styled()
            .render(&[diagnostic.element(Level::HELP.message(Label::SameFix.text(lang)))]);
    }

    let fixes = finding.fixes.iter().map(|fix| {
        let cost = Level::NOTE
            .with_name(Label::Cost.text(lang))
            .message(wrap_note(&fix.caveats(lang)));
        let yaml = Level::NOTE.no_name().message(fix.yaml(lang));
        Level::HELP
            .secondary_title(wrap_note(&fix.description))
            .elements([cost, yaml])
    });
    Renderer::styled().render(&Vec::from_iter(std::iter::once(diagnostic).chain(fixes)))
}

/// Quotes the line of a field, with credentials redacted.
fn snippet<'a>(
    location: &'a Location,
    kind: AnnotationKind,
    sources: &'a Sources,
) -> Option<Snippet<'a, Annotation<'a>>> {
    let line = tsunagu_kubectl::redact(sources.line(&location.file, location.line)?);
    let annotation = kind
        .span(field_span(&line, &location.field))
        .label(&location.label);
    Some(
        Snippet::source(line)
            .path(&location.file)
            .line_start(location.line as usize)
            .annotation(annotation),
    )
}

/// Returns the bytes to underline: the whole entry if the line has only one, or else the innermost
/// key of `field` that occurs in it, as in flow style and JSON.
fn field_span(line: &str, field: &str) -> Range<usize> {
    let content = line.trim_end();
    let whole = content.len() - content.trim_start().len()..content.len();
    if !content.contains('{') {
        return whole;
    }
    let find = |key: &str| {
        let start = [format!("{key}:"), format!("{key}\":")]
            .iter()
            .find_map(|text| line.find(text))?;
        Some(start..start + key.len())
    };
    field
        .rsplit(['.', '[', ']', '"'])
        .filter(|key| !key.is_empty())
        .find_map(find)
        .unwrap_or(whole)
}

/// Lists the objects under each reason, so that a chart with many custom resources stays readable.
fn render_not_checked(text: &mut String, entries: &[NotChecked]) {
    let mut by_reason: Vec<&NotChecked> = entries.iter().collect();
    by_reason.sort_by_key(|entry| &entry.reason);
    for entries in by_reason.chunk_by(|a, b| a.reason == b.reason) {
        let _ = writeln!(text, "  {}", entries[0].reason);
        for NotChecked {
            object, location, ..
        } in entries.iter().take(MAX_LISTED_OBJECTS)
        {
            let _ = writeln!(
                text,
                "    {object} {DIM}({}:{}){DIM:#}",
                location.file, location.line
            );
        }
        if entries.len() > MAX_LISTED_OBJECTS {
            let _ = writeln!(
                text,
                "    {DIM}(+{}){DIM:#}",
                entries.len() - MAX_LISTED_OBJECTS
            );
        }
    }
}
