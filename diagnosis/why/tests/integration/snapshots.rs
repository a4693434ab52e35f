//! One snapshot of the English diagnostics for each fixture, in `tests/snapshots`.
//!
//! Each test is named after the folder that it covers (see `tests/fixtures/README.md`).
//!
//! Snapshots show what a change does to the output. Whether a diagnostic is correct is checked in
//! `fixtures.rs`. To accept changes, run
//! `INSTA_UPDATE=always cargo test -p tsunagu-why snapshots`.

use crate::support::Case;
use std::fmt::{self, Display};
use std::path::Path;
use tsunagu_i18n::Lang;
use tsunagu_parser::{Lines, read};
use tsunagu_why::{Diagnostics, LocalizedDiagnostic, LocalizedFix, diagnose_all};

#[test]
fn recorded() {
    assert_snapshots("recorded", render_case);
}

#[test]
fn reported() {
    assert_snapshots("reported", render_case);
}

#[test]
fn synthetic() {
    assert_snapshots("synthetic", render_case);
}

#[test]
fn regressions() {
    assert_snapshots("regressions", render_case);
}

#[test]
fn dumps() {
    assert_snapshots("dumps", |file| {
        render(&std::fs::read_to_string(file).unwrap())
    });
}

/// Checks every fixture in a folder, and reports all mismatches before it fails.
fn assert_snapshots(folder: &str, render_file: fn(&Path) -> String) {
    let mut settings = insta::Settings::clone_current();
    settings.set_snapshot_path(format!("../snapshots/{folder}"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| {
        insta::glob!("../fixtures", &format!("{folder}/*.{{txt,yaml}}"), |file| {
            insta::assert_snapshot!("diagnostics", render_file(file));
        });
    });
}

/// Renders the diagnostics for each format of a case, under a heading.
fn render_case(file: &Path) -> String {
    let inputs = Case::load(file).inputs();
    let sections: Vec<_> = inputs
        .iter()
        .map(|input| format!("# {}\n\n{}", input.format, render(&input.text)))
        .collect();
    sections.join("\n")
}

fn render(input: &str) -> String {
    Report(diagnose_all(&read(input), Lang::En)).to_string()
}

/// Plain text for [`Diagnostics`]. Unlike the CLI, it also shows the resolution and cause codes.
struct Report(Diagnostics);

impl Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Diagnostics {
            items,
            next_steps,
            unparsed_lines,
        } = &self.0;
        for diagnostic in items {
            write_diagnostic(f, diagnostic)?;
        }
        for step in next_steps {
            writeln!(
                f,
                "next step: {}\n  $ {}",
                step.instruction(Lang::En),
                step.command
            )?;
        }
        if !unparsed_lines.is_empty() {
            writeln!(f, "not parsed:{}", line_numbers(unparsed_lines))?;
        }
        Ok(())
    }
}

fn write_diagnostic(f: &mut fmt::Formatter<'_>, diagnostic: &LocalizedDiagnostic) -> fmt::Result {
    let LocalizedDiagnostic {
        object,
        resolution,
        cause,
        ..
    } = diagnostic;
    writeln!(
        f,
        "{object}: {resolution:?}, {cause:?}{}",
        duration(diagnostic.recovery_secs)
    )?;
    for line in [&diagnostic.headline, &diagnostic.outlook] {
        if !line.is_empty() {
            writeln!(f, "  {line}")?;
        }
    }
    for reason in &diagnostic.reasons {
        writeln!(
            f,
            "  because: {}{}",
            reason.message,
            line_numbers(&reason.lines)
        )?;
    }
    if let Some((rule, confirm)) = diagnostic.rule.as_ref().zip(diagnostic.confirm.as_ref()) {
        writeln!(f, "  rule: {rule}\n    $ {}", confirm.command)?;
    }
    for volume in &diagnostic.deletes {
        writeln!(f, "  deletes: {volume}")?;
    }
    for fix in &diagnostic.fixes {
        write_fix(f, fix)?;
    }
    Ok(())
}

fn write_fix(f: &mut fmt::Formatter<'_>, fix: &LocalizedFix) -> fmt::Result {
    writeln!(f, "  fix:{}", duration(fix.recovery_secs))?;
    for (number, step) in (1..).zip(&fix.steps) {
        writeln!(f, "    {number}. {}", fix.instruction(step))?;
        for risk in &step.risks {
            writeln!(f, "       {:?}: {}", risk.kind, risk.message)?;
        }
        if let Some(command) = &step.command {
            writeln!(f, "       $ {command}")?;
        }
    }
    for note in &fix.notes {
        writeln!(f, "    note: {note}")?;
    }
    for volume in &fix.deletes {
        writeln!(f, "    deletes: {volume}")?;
    }
    for volume in &fix.strands {
        writeln!(f, "    strands: {volume}")?;
    }
    Ok(())
}

fn duration(seconds: Option<[u64; 2]>) -> String {
    seconds
        .map(|[earliest, latest]| format!(" ({earliest}-{latest} s)"))
        .unwrap_or_default()
}

fn line_numbers(ranges: &[Lines]) -> String {
    let range = |&(first, last): &Lines| {
        if first == last {
            format!(" [line {first}]")
        } else {
            format!(" [lines {first}-{last}]")
        }
    };
    ranges.iter().map(range).collect()
}
