//! Prints diagnoses as text.

use crate::args::Why;
use crate::files::Locations;
use crate::source::Loaded;
use crate::style::{BAD, BOLD, DIM, GOOD, VERBATIM, WARNING};
use std::collections::{BTreeSet, HashSet};
use std::fmt::Write;
use tsunagu_convert::shell::cluster_options;
use tsunagu_i18n::Lang;
use tsunagu_why::text::{Label, recovery};
use tsunagu_why::{
    Diagnostics, LocalizedDiagnostic, LocalizedFix, LocalizedReason, Part, Resolution, Severity,
};

fn localize(lang: Lang, ja: &'static str, en: &'static str) -> &'static str {
    if lang == Lang::Ja { ja } else { en }
}

/// Renders diagnoses. `input` is `None` if they come from a cluster.
pub(super) fn render(
    diagnoses: &Diagnostics,
    input: Option<&Loaded>,
    args: &Why,
    lang: Lang,
) -> String {
    let why = args.program.why_command();
    let locations = input.map(|input| &input.locations);
    let mut text = String::new();
    if diagnoses.items.is_empty() {
        let message = localize(
            lang,
            "入力には、診断できる情報が見つかりませんでした。Pod が止まっている場合は、kubectl describe の出力を渡してください。",
            "Nothing in the input could be diagnosed. If a pod is stuck, pass in the output of kubectl describe:",
        );
        let _ = writeln!(text, "{message}");
        let _ = writeln!(text, "  {VERBATIM}kubectl describe pod | {why}{VERBATIM:#}");
    }
    let namespaces: HashSet<&str> = diagnoses
        .items
        .iter()
        .map(|diagnosis| diagnosis.namespace.as_str())
        .filter(|namespace| !namespace.is_empty())
        .collect();
    for diagnosis in &diagnoses.items {
        if namespaces.len() > 1 && !diagnosis.namespace.is_empty() {
            let _ = writeln!(text, "{DIM}namespace {}{DIM:#}", diagnosis.namespace);
        }
        render_diagnosis(&mut text, diagnosis, locations, args.verbose, lang);
    }
    // A known error has its fix. Its next step only tells whether the error persists.
    let is_known = diagnoses.items.iter().all(|item| item.rule.is_some());
    if !diagnoses.next_steps.is_empty() && (args.verbose || !is_known) {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::NextStep.text(lang));
        for steps in diagnoses.next_steps.chunk_by(|a, b| a.topic == b.topic) {
            let _ = writeln!(text, "  {}", steps[0].instruction(lang));
            for step in steps {
                let _ = writeln!(text, "    {VERBATIM}{}{VERBATIM:#}", step.command);
            }
        }
        let uses_kubectl =
            (diagnoses.next_steps.iter()).any(|step| step.command.starts_with("kubectl "));
        if let Some(input) =
            input.filter(|_| uses_kubectl && diagnoses.items.iter().any(needs_more_input))
        {
            let hint = localize(
                lang,
                "その出力も含めて再実行するか、クラスターを直接診断します:",
                "Include that output next time, or diagnose the cluster directly:",
            );
            let scope = inconclusive_namespace(diagnoses)
                .map_or("--all-namespaces".into(), |name| format!("-n {name}"));
            let options = cluster_options(&input.state);
            let _ = writeln!(text, "  {hint}");
            let _ = writeln!(text, "    {VERBATIM}{why} {scope}{options}{VERBATIM:#}");
        }
    }
    text.trim_end().to_owned() + "\n"
}

/// Returns whether a diagnosis is inconclusive and has no fix that can be pasted either.
fn needs_more_input(diagnosis: &LocalizedDiagnostic) -> bool {
    let mut steps = diagnosis.fixes.iter().flat_map(|fix| &fix.steps);
    diagnosis.resolution == Resolution::Unknown
        && diagnosis.rule.is_none()
        && steps.all(|step| step.yaml.is_none())
}

/// Returns the namespace of the inconclusive diagnoses, if the input shows exactly one. The name
/// comes from untrusted input, so it is returned only if it is safe to paste into a shell.
fn inconclusive_namespace(diagnoses: &Diagnostics) -> Option<&str> {
    let mut namespaces = diagnoses
        .items
        .iter()
        .filter(|diagnosis| diagnosis.resolution == Resolution::Unknown)
        .map(|diagnosis| diagnosis.namespace.as_str())
        .filter(|namespace| !namespace.is_empty());
    // The input may show the namespace only for a related object, such as the pod's PVC. The logs
    // of a driver are in another namespace.
    let first = namespaces
        .next()
        .or_else(|| match &diagnoses.next_steps[..] {
            [step] if !step.reads_logs && diagnoses.items.len() == 1 => {
                step.command.split_once(" -n ")?.1.split(' ').next()
            }
            _ => None,
        })?;
    let is_safe =
        !first.starts_with('-') && first.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    (is_safe && namespaces.all(|other| other == first)).then_some(first)
}

/// Renders a diagnosis, followed by a blank line.
fn render_diagnosis(
    text: &mut String,
    diagnosis: &LocalizedDiagnostic,
    locations: Option<&Locations>,
    verbose: bool,
    lang: Lang,
) {
    let (mark, style) = match diagnosis.severity() {
        Severity::Failure => ("✗", BAD),
        Severity::Warning => ("!", WARNING),
        Severity::Waiting | Severity::Healthy => ("✓", GOOD),
        Severity::Unknown => ("?", BOLD),
    };
    let headline = &diagnosis.headline;
    let _ = write!(text, "{style}{mark}{style:#} {BOLD}{headline}{BOLD:#}");
    if let Some(rule) = diagnosis.rule.as_ref().or(diagnosis.reference.as_ref()) {
        let _ = write!(text, "  {DIM}[{rule}]{DIM:#}");
    }
    text.push('\n');
    if !diagnosis.outlook.is_empty() {
        let _ = writeln!(text, "  {style}{}{style:#}", diagnosis.outlook);
    }

    let layout = diagnosis.layout(lang);
    let mut follows_heading = false;
    for part in layout
        .brief
        .iter()
        .chain(layout.details.iter().filter(|_| verbose))
    {
        if !follows_heading {
            text.push('\n');
        }
        follows_heading = matches!(part, Part::Heading(_));
        match part {
            Part::Heading(label) => {
                let _ = writeln!(text, "{BOLD}{}{BOLD:#}", label.text(lang));
            }
            Part::Paragraph(paragraph) => {
                let _ = writeln!(text, "  {paragraph}");
            }
            Part::Evidence(reasons) => {
                for (_, reason) in reasons {
                    // The headline already says what a known error means.
                    let brief = reason.brief.as_ref().filter(|_| !verbose);
                    let message = brief.unwrap_or(&reason.message);
                    let _ = write!(text, "  - {message}");
                    if let Some(lines) = locations.and_then(|found| citation(reason, found, lang)) {
                        let _ = write!(text, " {DIM}({lines}){DIM:#}");
                    }
                    text.push('\n');
                }
            }
            Part::Confirmation(confirm) => {
                let _ = writeln!(text, "  {}", confirm.instruction);
                render_verbatim(text, "    ", &confirm.command);
            }
            Part::Fix(_, fix) => render_fix(text, fix, lang),
        }
    }
    if !verbose && !layout.details.is_empty() {
        let _ = writeln!(
            text,
            "\n{DIM}{}: --verbose{DIM:#}",
            diagnosis.details_label(lang)
        );
    }
    text.push('\n');
}

fn render_verbatim(text: &mut String, indent: &str, block: &str) {
    for line in block.lines() {
        let _ = writeln!(text, "{indent}{VERBATIM}{line}{VERBATIM:#}");
    }
}

/// Formats the input lines that support a reason, as in `lines 3-4, 9` or `get.txt:3-4`.
fn citation(reason: &LocalizedReason, locations: &Locations, lang: Lang) -> Option<String> {
    let prefix = match reason.lines[..] {
        [] => return None,
        _ if locations.has_several_files() => "",
        [(first, last)] if first == last => localize(lang, "行 ", "line "),
        _ => localize(lang, "行 ", "lines "),
    };
    let ranges: Vec<String> = BTreeSet::from_iter(&reason.lines)
        .into_iter()
        .map(|lines| locations.format(*lines))
        .collect();
    Some(format!("{prefix}{}", ranges.join(", ")))
}

/// Renders the steps of a fix, which are numbered if there are several.
pub(crate) fn render_fix(text: &mut String, fix: &LocalizedFix, lang: Lang) {
    for (number, step) in (1..).zip(&fix.steps) {
        let label = Label::Caution.text(lang);
        let lines = fix.paragraphs(step, str::to_owned, |risk| {
            format!("{BAD}{label}:{BAD:#} {risk}")
        });

        let marker = if fix.steps.len() > 1 {
            format!("  {number}. ")
        } else {
            "  ".into()
        };
        let indent = " ".repeat(marker.len());
        let _ = writeln!(text, "{marker}{}", lines.join(&format!("\n{indent}")));
        for block in step.command.iter().chain(&step.yaml) {
            render_verbatim(text, &format!("{indent}  "), block);
        }
    }
    if let Some([_, latest]) = fix.recovery_secs {
        let _ = writeln!(text, "  {DIM}{}{DIM:#}", recovery(latest, lang));
    }
}
