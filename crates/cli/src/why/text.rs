//! Prints diagnoses as text.

use crate::args::Program;
use crate::files::Locations;
use crate::source::Loaded;
use crate::style::{BAD, BOLD, DIM, GOOD, VERBATIM, WARNING};
use std::collections::{BTreeSet, HashSet};
use std::fmt::Write;
use textwrap::indent;
use tsunagu_catalog::text::explain_hint;
use tsunagu_convert::shell::cluster_options;
use tsunagu_convert::text::within;
use tsunagu_i18n::Lang;
use tsunagu_why::text::Label;
use tsunagu_why::{Diagnostics, LocalizedDiagnostic, LocalizedFix, LocalizedReason, Resolution};

fn localize(lang: Lang, ja: &'static str, en: &'static str) -> &'static str {
    if lang == Lang::Ja { ja } else { en }
}

/// Renders diagnoses. `input` is `None` if they come from a cluster.
pub(super) fn render(
    diagnoses: &Diagnostics,
    input: Option<&Loaded>,
    program: Program,
    lang: Lang,
) -> String {
    let why = program.why_command();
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
    // The hint ends the output, unless it could then be mistaken for that of another diagnosis.
    let rule_hint = |diagnosis: &LocalizedDiagnostic| {
        let rule = diagnosis.rule.as_ref()?;
        (program == Program::Tsunagu).then(|| explain_hint(rule, lang))
    };
    for diagnosis in &diagnoses.items {
        if namespaces.len() > 1 && !diagnosis.namespace.is_empty() {
            let _ = writeln!(text, "{DIM}namespace {}{DIM:#}", diagnosis.namespace);
        }
        render_diagnosis(&mut text, diagnosis, locations, lang);
        if diagnoses.items.len() > 1
            && let Some(hint) = rule_hint(diagnosis)
        {
            let _ = writeln!(text, "{DIM}{hint}{DIM:#}\n");
        }
    }
    if !diagnoses.next_steps.is_empty() {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::NextStep.text(lang));
        for steps in diagnoses.next_steps.chunk_by(|a, b| a.topic == b.topic) {
            if let [step] = steps
                && repeats_confirmation(diagnoses, &step.command)
            {
                let topic = &step.topic;
                let label = Label::Confirm.text(lang);
                let _ = match lang {
                    Lang::Ja => writeln!(
                        text,
                        "  {topic}を確認するには、「{label}」のコマンドを実行します。"
                    ),
                    Lang::En => {
                        writeln!(text, "  To check {topic}, run the command under {label}.")
                    }
                };
                continue;
            }
            let _ = writeln!(text, "  {}", steps[0].instruction(lang));
            for step in steps {
                let _ = writeln!(text, "    {VERBATIM}{}{VERBATIM:#}", step.command);
            }
        }
        if let Some(input) = input.filter(|_| diagnoses.items.iter().any(needs_more_input)) {
            let hint = localize(
                lang,
                "その出力も含めて再実行すると、より正確に診断できます。クラスターを直接診断する場合:",
                "For a more precise diagnosis, include that output next time, or diagnose the cluster directly:",
            );
            let scope = inconclusive_namespace(diagnoses)
                .map_or("--all-namespaces".into(), |name| format!("-n {name}"));
            let options = cluster_options(&input.state);
            let _ = writeln!(text, "  {hint}");
            let _ = writeln!(text, "    {VERBATIM}{why} {scope}{options}{VERBATIM:#}");
        }
    }
    if let [diagnosis] = &diagnoses.items[..]
        && let Some(hint) = rule_hint(diagnosis)
    {
        if !text.ends_with("\n\n") {
            text.push('\n');
        }
        let _ = writeln!(text, "{DIM}{hint}{DIM:#}");
    }
    text
}

/// Returns whether there is exactly one Confirm section, and it has the same command. Placeholders
/// such as `POD_NAME` and the table format of etcdctl are ignored.
fn repeats_confirmation(diagnoses: &Diagnostics, command: &str) -> bool {
    let items = diagnoses.items.iter();
    let confirmations: Vec<_> = items.filter_map(|item| item.confirm.as_ref()).collect();
    let [confirm] = confirmations[..] else {
        return false;
    };
    let is_placeholder = |word: &str| word.chars().all(|c| c.is_ascii_uppercase() || c == '_');
    let essential_words = |command: &str| -> Vec<String> {
        command
            .replace(" -n NAMESPACE", "")
            .replace(" -w table", "")
            .split(' ')
            .filter(|word| !is_placeholder(word))
            .map(String::from)
            .collect()
    };
    essential_words(&confirm.command) == essential_words(command)
}

/// Returns whether a diagnosis is inconclusive and does not identify a known error either.
fn needs_more_input(diagnosis: &LocalizedDiagnostic) -> bool {
    diagnosis.resolution == Resolution::Unknown && diagnosis.rule.is_none()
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

/// Renders a diagnosis.
fn render_diagnosis(
    text: &mut String,
    diagnosis: &LocalizedDiagnostic,
    locations: Option<&Locations>,
    lang: Lang,
) {
    let (mark, style) = match diagnosis.resolution {
        // A PV that is about to be deleted is a problem, even if the object recovers on its own.
        _ if !diagnosis.deletes.is_empty() => ("✗", BAD),
        _ if diagnosis.is_degraded() => ("!", WARNING),
        Resolution::Never => ("✗", BAD),
        Resolution::Automatic | Resolution::Healthy => ("✓", GOOD),
        Resolution::Unknown => ("?", BOLD),
    };
    let headline = &diagnosis.headline;
    let _ = write!(text, "{style}{mark}{style:#} {BOLD}{headline}{BOLD:#}");
    if let Some(rule) = &diagnosis.rule {
        let _ = write!(text, "  {DIM}[{rule}]{DIM:#}");
    }
    text.push('\n');
    if !diagnosis.outlook.is_empty() {
        let _ = writeln!(text, "  {style}{}{style:#}", diagnosis.outlook);
    }

    if diagnosis.evidence().next().is_some() {
        text.push('\n');
    }
    for reason in diagnosis.evidence() {
        let _ = write!(text, "  - {}", reason.message);
        if let Some(citation) = locations.and_then(|locations| citation(reason, locations, lang)) {
            let _ = write!(text, " {DIM}({citation}){DIM:#}");
        }
        text.push('\n');
    }
    if let Some(background) = diagnosis.background() {
        let _ = writeln!(text, "\n{BOLD}{}{BOLD:#}", Label::Background.text(lang));
        let _ = writeln!(text, "  {background}");
    }

    if let Some(confirm) = &diagnosis.confirm {
        let _ = writeln!(text, "\n{BOLD}{}{BOLD:#}", Label::Confirm.text(lang));
        let _ = writeln!(text, "  {}", confirm.instruction);
        for line in confirm.command.lines() {
            let _ = writeln!(text, "    {VERBATIM}{line}{VERBATIM:#}");
        }
    }
    if !diagnosis.fixes.is_empty() {
        let label = diagnosis.fixes_label();
        let _ = writeln!(text, "\n{BOLD}{}{BOLD:#}", label.text(lang));
    }
    if let [only] = &diagnosis.fixes[..] {
        *text += &indent(&render_fix(only, lang), "  ");
    } else {
        for (number, fix) in (1..).zip(&diagnosis.fixes) {
            let separator = if number > 1 { "\n" } else { "" };
            let label = Label::Option.text(lang);
            let _ = writeln!(text, "{separator}  {BOLD}{label} {number}{BOLD:#}");
            *text += &indent(&render_fix(fix, lang), "    ");
        }
    }
    text.push('\n');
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

/// Renders a fix without indentation: its description and warnings, its commands, then its notes.
fn render_fix(fix: &LocalizedFix, lang: Lang) -> String {
    let mut description = fix.description.clone();
    if let Some([_, latest]) = fix.recovery_secs {
        let time = within(latest, lang);
        let prefix = localize(lang, "", "resolves ");
        let _ = write!(description, " {DIM}({prefix}{time}){DIM:#}");
    }
    let label = Label::Caution.text(lang);
    let warnings = match fix.warnings()[..] {
        [] => String::new(),
        [only] => format!("{BAD}{label}:{BAD:#} {only}\n"),
        ref several => format!("{BAD}{label}:{BAD:#}\n  - {}\n", several.join("\n  - ")),
    };
    let mut text = if fix.leads_with_risk() {
        format!("{warnings}{description}\n")
    } else {
        format!("{description}\n{warnings}")
    };

    let blocks = fix.commands.iter().chain(&fix.yaml);
    let mut lines = blocks.flat_map(|block| block.lines()).peekable();
    if lines.peek().is_some() && fix.warnings().len() > 1 {
        // Keep the commands apart from the list of warnings, which has the same indentation.
        text.push('\n');
    }
    for line in lines {
        let _ = writeln!(text, "  {VERBATIM}{line}{VERBATIM:#}");
    }
    for note in &fix.notes {
        let _ = writeln!(text, "{}: {note}", Label::Note.text(lang));
    }
    text
}
