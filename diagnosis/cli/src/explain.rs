//! `tsunagu explain`: prints an entry of the catalog of known errors, or lists all of them.

use crate::args::Explain;
use crate::files::InputError;
use crate::output::{Output, to_json};
use crate::style::{BOLD, DIM, VERBATIM};
use crate::suggest::similar_name;
use crate::why::render_fix;
use crate::wrap;
use console::Term;
use serde::Serialize;
use std::fmt::Write;
use tsunagu_catalog::text::{self as reference, Label};
use tsunagu_catalog::{Confidence, Operation, Persistence, Rule, catalog, common_errors};
use tsunagu_check::CheckRule;
use tsunagu_i18n::Lang;
use tsunagu_why::text as why;
use tsunagu_why::{LocalizedConfirmation, LocalizedFix};

/// A rule in one language. This is also the format of `--json`.
#[derive(Serialize)]
struct Entry {
    rule: &'static str,
    title: &'static str,
    summary: &'static str,
    driver: &'static str,
    driver_name: &'static str,
    operation: Operation,
    persistence: Persistence,
    confidence: Confidence,
    explanation: &'static str,
    confirm: LocalizedConfirmation,
    fix: LocalizedFix,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    alternatives: Vec<LocalizedFix>,
    causes: Vec<Entry>,
    examples: &'static [String],
    lesson: Option<&'static str>,
    sources: &'static [String],
}

impl Entry {
    fn new(rule: &'static Rule, lang: Lang) -> Entry {
        let driver = catalog().driver(&rule.driver);
        let mut fixes = LocalizedFix::of_rule(rule, lang);
        Entry {
            rule: &rule.id,
            title: &rule.title,
            summary: rule.summary.get(lang),
            driver: &rule.driver,
            driver_name: driver.map_or(&rule.driver, |driver| driver.display_name(lang)),
            operation: rule.operation,
            persistence: rule.persistence,
            confidence: rule.confidence,
            explanation: rule.explanation.get(lang),
            confirm: LocalizedConfirmation {
                command: rule.confirm.command.clone(),
                instruction: rule.confirm.instruction(lang).to_owned(),
            },
            fix: fixes.remove(0),
            alternatives: fixes,
            causes: Vec::from_iter(catalog().causes(rule).map(|cause| Entry::new(cause, lang))),
            examples: &rule.examples,
            lesson: rule.lesson.as_deref(),
            sources: &rule.sources,
        }
    }
}

/// Prints the rule with the given ID or for the given message. Lists the rules if there are several,
/// or those of the given driver, or all of them.
pub(crate) fn explain(args: &Explain) -> Result<Output, InputError> {
    let (lang, catalog) = (args.language.lang(), catalog());
    let query = Some(args.rule.join(" ")).filter(|query| !query.is_empty());
    let driver = query.as_ref().and_then(|name| {
        let by_name = || {
            catalog
                .driver_named_in(name)
                .filter(|_| !name.contains(' '))
        };
        catalog.driver(name).or_else(by_name)
    });
    let mut rules: Vec<&Rule> = match (&query, driver) {
        (None, _) => catalog.pages().collect(),
        (_, Some(driver)) => {
            Vec::from_iter((catalog.rules().iter()).filter(|rule| rule.driver == driver.id))
        }
        (Some(id), _) if let Some(rule) = catalog.rule(id) => vec![rule],
        (Some(text), _) => Some(catalog.search(text))
            .filter(|found| !found.is_empty())
            .ok_or_else(|| unknown_rule(text))?,
    };
    if query.is_some() && driver.is_none() {
        rules.sort_by_cached_key(|rule| {
            common_errors()
                .take_while(|common| common.id != rule.id)
                .count()
        });
    }
    let entries = Vec::from_iter(rules.into_iter().map(|rule| Entry::new(rule, lang)));
    let text = match (&entries[..], args.output.is_json()) {
        ([entry], true) if driver.is_none() => to_json(entry)?,
        ([entry], false) if driver.is_none() => wrap::for_stdout(&render_entry(entry, lang)),
        (_, true) => to_json(&entries)?,
        (_, false) => render_list(&entries, wrap::width_of(&Term::stdout())),
    };
    Ok(Output::from_stdout(text))
}

/// Returns the error for an unknown ID. It suggests the IDs that resemble or contain it.
fn unknown_rule(id: &str) -> InputError {
    if let Ok(rule) = id.parse::<CheckRule>() {
        let description = rule.description();
        return InputError::new(
            id,
            format!(
                "this rule belongs to `tsunagu check`, which explains each finding in its output. {description}"
            ),
        );
    }
    let ids = catalog().rules().iter().map(|rule| rule.id.as_str());
    let drivers = catalog().drivers().iter().map(|driver| driver.id.as_str());
    let hint = similar_name(id, drivers.chain(ids)).unwrap_or_else(|| {
        "run `tsunagu explain` to list all rules, or pipe the message to `tsunagu why`".into()
    });
    InputError::new(id, format!("no such rule; {hint}"))
}

fn unindented_fix(fix: &LocalizedFix, lang: Lang) -> String {
    let mut text = String::new();
    render_fix(&mut text, fix, lang);
    let lines = text.lines().map(|it| it.strip_prefix("  ").unwrap_or(it));
    Vec::from_iter(lines).join("\n")
}

fn render_entry(entry: &Entry, lang: Lang) -> String {
    let Entry {
        rule,
        title,
        summary,
        ..
    } = entry;
    let mut text = format!("{BOLD}{title}{BOLD:#}  {DIM}[{rule}]{DIM:#}\n  {summary}\n");
    let operation = reference::operation(entry.operation, lang);
    let persistence = reference::persistence(entry.persistence, lang);
    for (label, value) in [
        (Label::Driver, entry.driver_name),
        (Label::Operation, operation),
        (Label::Persistence, persistence),
    ] {
        let _ = writeln!(text, "  {DIM}{}:{DIM:#} {value}", label.text(lang));
    }

    let mut section = |heading: &str, body: &str| {
        let _ = writeln!(text, "\n{BOLD}{heading}{BOLD:#}");
        for line in body.lines() {
            let _ = writeln!(text, "  {line}");
        }
    };
    section(Label::Explanation.text(lang), entry.explanation);
    let LocalizedConfirmation {
        instruction,
        command,
    } = &entry.confirm;
    let confirm = format!("{instruction}\n  {VERBATIM}{command}{VERBATIM:#}");
    section(why::Label::Confirm.text(lang), &confirm);
    section(Label::Fix.text(lang), &unindented_fix(&entry.fix, lang));
    for fix in &entry.alternatives {
        section(
            why::Label::Alternative.text(lang),
            &unindented_fix(fix, lang),
        );
    }
    if !entry.causes.is_empty() {
        let line =
            |Entry { rule, summary, .. }: &Entry| format!("- {summary}  {DIM}[{rule}]{DIM:#}\n");
        let causes = String::from_iter(entry.causes.iter().map(line));
        section(Label::OtherCauses.text(lang), &causes);
    }
    if let Some(example) = entry.examples.first() {
        section(Label::Example.text(lang), example);
    }
    if let Some(lesson) = entry.lesson {
        section(Label::Lesson.text(lang), lesson);
    }
    section(Label::Sources.text(lang), &entry.sources.join("\n"));
    text
}

/// Renders a list of rules with a heading wherever the driver changes.
///
/// `width` is `None` if the output is not a terminal. Each rule then takes one line, so that `grep`
/// can filter the list.
fn render_list(entries: &[Entry], width: Option<usize>) -> String {
    let render_driver = |entries: &[Entry]| {
        let Entry {
            driver,
            driver_name,
            ..
        } = entries[0];
        let mut text = format!("{BOLD}{driver_name}{BOLD:#}  {DIM}[{driver}]{DIM:#}\n");
        let id_lengths = entries.iter().map(|entry| entry.rule.len());
        let id_width = id_lengths.max().unwrap_or_default();
        let summary_column = format!("  {:id_width$}  ", "").len();
        let is_table = width.is_none_or(|width| wrap::can_hang_at(summary_column, width));
        for Entry { rule, summary, .. } in entries {
            let _ = if is_table {
                writeln!(text, "  {rule:id_width$}  {summary}")
            } else {
                writeln!(text, "  {rule}\n      {summary}")
            };
        }
        wrap::wrap(&text, width)
    };
    let drivers = entries.chunk_by(|a, b| a.driver == b.driver);
    drivers.map(render_driver).collect::<Vec<_>>().join("\n")
}
