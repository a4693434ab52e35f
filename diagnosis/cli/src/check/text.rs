//! Prints a check report in the style of compiler diagnostics.

use super::locate::SourceMap;
use crate::args::Check;
use crate::style::{BAD, BOLD, DIM, VERBATIM};
use crate::wrap;
use annotate_snippets::{AnnotationKind, Element, Group, Level, Origin, Renderer, Snippet};
use console::Term;
use std::collections::HashMap;
use std::fmt::Write;
use std::hash::Hash;
use std::ops::Range;
use std::path::Path;
use tsunagu_check::text::{self as messages, Label};
use tsunagu_check::{CheckReport, Finding, Location, NotChecked, Scope, Severity};
use tsunagu_i18n::Lang;

/// How many entries of a list are shown without `--verbose`.
const MAX_LISTED: usize = 3;
/// How many reasons of each [`Scope`] are shown without `--verbose`.
const MAX_REASONS: usize = 5;
/// The width of the gutter and the label before a note, for line numbers of up to four digits.
const NOTE_INDENT: usize = 16;

/// Renders the findings, what was not checked and a summary.
pub(super) fn render(report: &CheckReport, sources: &SourceMap<'_>, args: &Check) -> String {
    let lang = args.language.lang();
    let (mut findings, mut text) = (String::new(), String::new());
    let mut printed_fixes = HashMap::new();
    for finding in &report.findings {
        if finding.severity == Severity::Note && !args.verbose {
            let Finding {
                rule,
                message,
                location,
                ..
            } = finding;
            let _ = writeln!(
                text,
                "{BOLD}note[{}]{BOLD:#}: {message} {}",
                rule.as_str(),
                inline_location(location, lang)
            );
            continue;
        }
        let first = *printed_fixes.entry(fix_key(finding)).or_insert(finding);
        let same_fix = (!args.verbose && !std::ptr::eq(first, finding)).then_some(&*first.object);
        let rendered = render_finding(finding, same_fix, sources, args);
        let (headline, details) = rendered.split_once('\n').unwrap_or((&rendered, ""));
        let _ = writeln!(findings, "{}\n{details}\n", wrap_headline(headline));
    }
    if !text.is_empty() {
        text.push('\n');
    }
    let not_checked = render_not_checked(&report.not_checked, args);
    if !not_checked.is_empty() {
        let _ = writeln!(
            text,
            "{BOLD}{}{BOLD:#}\n{not_checked}",
            Label::NotChecked.text(lang)
        );
    }
    if args.verbose {
        let hint = report.assumes_cluster.then(|| Label::UseCluster.text(lang));
        for sentence in report.assumptions.iter().map(String::as_str).chain(hint) {
            let _ = writeln!(text, "{DIM}{sentence}{DIM:#}");
        }
    } else if !report.findings.is_empty() || !report.not_checked.is_empty() {
        let _ = writeln!(text, "{DIM}{}{DIM:#}", Label::UseVerbose.text(lang));
    }
    let style = if report.failure_count() == 0 {
        BOLD
    } else {
        BAD.bold()
    };
    let _ = writeln!(text, "{style}{}{style:#}", messages::summary(report, lang));
    findings + &wrap::for_stdout(&text)
}

/// Formats a location in parentheses, with its template if it has one.
fn inline_location(location: &Location, lang: Lang) -> String {
    let template = (location.template.as_ref())
        .map(|path| format!(", {}", messages::rendered_from(path, lang)));
    format!("{DIM}({location}{}){DIM:#}", template.unwrap_or_default())
}

/// Returns a value that is equal for two findings if their best fixes differ only in which of the
/// two objects they change.
fn fix_key(finding: &Finding) -> Option<impl Eq + Hash> {
    let fix = finding.fixes.first()?;
    let edits = fix.edits.iter().map(|edit| {
        let other = (edit.object != finding.object).then_some(&edit.object);
        (other, &edit.parent, &edit.key, &edit.value)
    });
    Some((
        &fix.description,
        &fix.cost,
        &fix.reveals,
        Vec::from_iter(edits),
    ))
}

/// Cuts a list off after `limit` entries, unless `--verbose` is given, and says how many follow.
fn shorten(mut entries: Vec<String>, limit: usize, args: &Check) -> Vec<String> {
    if !args.verbose && entries.len() > limit {
        let rest = entries.split_off(limit);
        entries.push(messages::and_more("…", rest.len(), args.language.lang()));
    }
    entries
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

/// Renders a finding with its best fix or, with `--verbose`, with its steps and all fixes.
/// `same_fix` is the object for which that fix has already been printed.
fn render_finding(
    finding: &Finding,
    same_fix: Option<&str>,
    sources: &SourceMap<'_>,
    args: &Check,
) -> String {
    let (lang, location) = (args.language.lang(), &finding.location);
    let level = match finding.severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
        Severity::Note => Level::NOTE,
    };
    let labeled = |label: Label, text: &str| {
        Level::NOTE
            .with_name(label.text(lang))
            .message(wrap_note(text))
    };
    let mut elements = quote(location, AnnotationKind::Primary, sources);
    let template = location.template.as_ref();
    let mut notes = Vec::from_iter(template.map(|path| messages::rendered_from(path, lang)));
    if args.verbose {
        elements.extend(
            finding
                .related
                .iter()
                .flat_map(|related| quote(related, AnnotationKind::Context, sources)),
        );
        notes.extend(steps(finding, args));
    }
    let is_implied =
        finding.application == "." || Path::new(&location.file).starts_with(&finding.application);
    if !is_implied || !finding.also_in.is_empty() {
        let all = [std::slice::from_ref(&finding.application), &finding.also_in].concat();
        elements.push(
            labeled(
                Label::Application,
                &shorten(all, MAX_LISTED, args).join(", "),
            )
            .into(),
        );
    }
    let advice = finding
        .note
        .iter()
        .filter(|_| args.verbose || finding.fixes.is_empty());
    let diagnostic = Group::with_title(
        level
            .primary_title(&finding.message)
            .id(finding.rule.as_str()),
    )
    .elements(elements)
    .elements(
        finding
            .assumption
            .iter()
            .map(|text| labeled(Label::Assumes, text)),
    )
    .elements(
        notes
            .iter()
            .chain(advice)
            .map(|note| Level::NOTE.message(wrap_note(note))),
    );

    let count = if args.verbose { usize::MAX } else { 1 };
    let fixes = finding.fixes.iter().take(count).map(|fix| {
        if let Some(object) = same_fix {
            let reference = messages::same_fix(&fix.description, object, lang);
            return Group::with_title(Level::HELP.secondary_title(wrap_note(&reference)));
        }
        let yaml = Level::NOTE.no_name().message(fix.yaml(lang));
        Level::HELP
            .secondary_title(wrap_note(&fix.description))
            .elements([labeled(Label::Cost, &fix.caveats(lang)), yaml])
    });
    Renderer::styled().render(&Vec::from_iter(std::iter::once(diagnostic).chain(fixes)))
}

fn steps(finding: &Finding, args: &Check) -> Option<String> {
    let steps = String::from_iter(
        (1..)
            .zip(&finding.steps)
            .map(|(number, step)| format!("\n{number}. {step}")),
    );
    let namespace = match finding.namespace.as_str() {
        "" | "default" => String::new(),
        name => format!(" (namespace {name})"),
    };
    let when = finding.when.phrase(args.language.lang());
    (!steps.is_empty()).then(|| format!("{when}{namespace}:{steps}"))
}

/// Quotes the line of a field, with credentials redacted. If the line is unknown, names the field.
fn quote<'a>(
    location: &'a Location,
    kind: AnnotationKind,
    sources: &SourceMap<'_>,
) -> Vec<Element<'a>> {
    let Location {
        file,
        line,
        field,
        label,
        ..
    } = location;
    let Some(text) = sources.line(file, *line) else {
        let message = Level::NOTE
            .no_name()
            .message(wrap_note(&format!("{field}: {label}")));
        return vec![Origin::path(file).into(), message.into()];
    };
    let text = tsunagu_parser::redact(text).to_string();
    let annotation = kind.span(field_span(&text, field)).label(label);
    vec![
        Snippet::source(text)
            .path(file)
            .line_start(*line as usize)
            .annotation(annotation)
            .into(),
    ]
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
    let quoted = field.rsplit('"').nth(1);
    quoted
        .into_iter()
        .chain(field.rsplit(['.', '[', ']', '"']))
        .filter(|key| !key.is_empty())
        .find_map(find)
        .unwrap_or(whole)
}

/// Lists what was not checked, by reason. Single fields are listed only with `--verbose`.
fn render_not_checked(entries: &[NotChecked], args: &Check) -> String {
    let mut entries = Vec::from_iter(
        entries
            .iter()
            .filter(|entry| args.verbose || entry.scope != Scope::Field),
    );
    entries.sort_by_key(|entry| (entry.scope, &entry.reason));
    let mut text = String::new();
    for scope in entries.chunk_by(|a, b| a.scope == b.scope) {
        let mut reasons = Vec::from_iter(scope.chunk_by(|a, b| a.reason == b.reason));
        reasons.sort_by_key(|entries| std::cmp::Reverse(entries.len()));
        let reasons = reasons
            .into_iter()
            .map(|entries| render_reason(entries, args));
        for reason in shorten(reasons.collect(), MAX_REASONS, args) {
            let _ = writeln!(text, "  {reason}");
        }
    }
    text
}

/// Renders the entries that have the same reason. Objects take one line in all.
fn render_reason(entries: &[&NotChecked], args: &Check) -> String {
    let NotChecked { object, reason, .. } = entries[0];
    let lang = args.language.lang();
    if !object.is_empty() && !args.verbose {
        return format!(
            "{}: {reason}",
            messages::and_more(object, entries.len() - 1, lang)
        );
    }
    let mut lines = Vec::from_iter(entries.iter().map(|entry| match &entry.command {
        Some(command) => format!("{VERBATIM}{command}{VERBATIM:#}"),
        None if entry.object.is_empty() => entry.position(),
        None => format!(
            "{} {}",
            entry.object,
            inline_location(&entry.location, lang)
        ),
    }));
    lines.dedup();
    format!(
        "{reason}\n    {}",
        shorten(lines, MAX_LISTED, args).join("\n    ")
    )
}
