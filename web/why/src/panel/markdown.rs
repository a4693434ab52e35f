//! Formats a diagnosis as Markdown, for a ticket or a chat.

use super::diagnosis::fixes_label;
use std::fmt::Write;
use tsunagu_convert::text::within;
use tsunagu_diagnosis_view::risk_label;
use tsunagu_i18n::Lang;
use tsunagu_why::text::Label;
use tsunagu_why::{LocalizedDiagnostic, LocalizedNextStep};

/// Renders the headline, causes, confirmation, fixes, assumptions and next steps.
pub(super) fn render(
    diagnostic: &LocalizedDiagnostic,
    next_steps: &[LocalizedNextStep],
    lang: Lang,
) -> String {
    let mut text = format!("**{}**", diagnostic.headline);
    // Writing to a `String` cannot fail.
    if !diagnostic.is_about_manifests() {
        let _ = write!(text, " {}", diagnostic.outlook);
    }
    let finding_rule = diagnostic
        .finding
        .as_ref()
        .map(|finding| finding.rule.as_str());
    if let Some(rule) = diagnostic.rule.as_deref().or(finding_rule) {
        let _ = write!(text, " (`{rule}`)");
    }
    text += "\n\n";
    for (index, reason) in diagnostic.evidence().enumerate() {
        let _ = writeln!(text, "{}. {}", index + 1, reason.message);
    }
    if let Some(background) = diagnostic.background() {
        let _ = writeln!(text, "\n{}: {background}", Label::Background.text(lang));
    }
    if let Some(confirm) = &diagnostic.confirm {
        let label = Label::Confirm.text(lang);
        let _ = writeln!(text, "\n{label}: {}", confirm.instruction);
        let _ = writeln!(text, "\n```sh\n{}\n```", confirm.command);
    }
    if !diagnostic.fixes.is_empty() {
        let _ = writeln!(text, "\n{}:\n", fixes_label(diagnostic, lang));
    }
    for fix in &diagnostic.fixes {
        let duration = fix
            .recovery_secs
            .map(|[_, latest]| format!(" ({})", within(latest, lang)))
            .unwrap_or_default();
        let label = risk_label(fix).text(lang);
        let mut paragraphs: Vec<String> = fix
            .warnings()
            .iter()
            .map(|warning| format!("{label}: {warning}"))
            .collect();
        let description_index = if fix.leads_with_risk() {
            paragraphs.len()
        } else {
            0
        };
        let description = format!("{}{duration}", fix.description);
        paragraphs.insert(description_index, description);
        let _ = writeln!(text, "- {}", paragraphs.join("\n\n  "));
        for command in &fix.commands {
            let _ = writeln!(text, "  ```sh\n  {}\n  ```", command.replace('\n', "\n  "));
        }
        if let Some(yaml) = &fix.yaml {
            let _ = writeln!(text, "  ```yaml\n  {}\n  ```", yaml.replace('\n', "\n  "));
        }
        for note in &fix.notes {
            let _ = writeln!(text, "\n  {}: {note}", Label::Note.text(lang));
        }
    }
    // For a diagnostic about manifests, `outlook` holds the assumptions of the simulation.
    if diagnostic.is_about_manifests() {
        let _ = writeln!(text, "\n{}", diagnostic.outlook);
    }
    if !next_steps.is_empty() {
        let _ = writeln!(text, "\n{}:\n", Label::NextStep.text(lang));
    }
    for step in next_steps {
        let _ = writeln!(text, "- {} `{}`", step.instruction(lang), step.command);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panel::query::{Analysis, respond};
    use futures::executor::block_on;
    use tsunagu_why::{LocalizedFix, diagnose_all};
    use yew::prelude::*;

    #[derive(PartialEq, Properties)]
    struct FixProps {
        fix: LocalizedFix,
    }

    #[component]
    fn FixView(FixProps { fix }: &FixProps) -> Html {
        tsunagu_diagnosis_view::instructions(fix, Lang::En)
    }

    #[test]
    fn the_risk_of_a_rule_precedes_its_fix_in_markdown_and_on_the_page() {
        let rule = tsunagu_catalog::catalog().rule("mountpoint-s3-write-not-allowed");
        let example = &rule.expect("the rule should exist").examples[0];
        let diagnostic = &diagnose_all(&tsunagu_kubectl::read(example), Lang::En).items[0];
        let fix = diagnostic.fixes[0].clone();
        let page = yew::ServerRenderer::<FixView>::with_props(|| FixProps { fix });
        for text in [render(diagnostic, &[], Lang::En), block_on(page.render())] {
            let position = |part| text.find(part).expect(part);
            assert!(
                position("Caution") < position("Add allow-overwrite"),
                "{text}"
            );
        }
    }

    #[test]
    fn markdown_and_quoted_lines_contain_no_credentials() {
        let input = "MountVolume.SetUp failed for volume \"v\" : mount -o user=bob,password=hunter2 failed\n";
        let reply =
            respond(r#"{"lang":"en","selected":0}"#, input).expect("the worker should respond");
        let Analysis {
            diagnostics,
            quotes,
            ..
        } = serde_json::from_str(&reply).expect("the reply should be JSON");
        for text in [
            render(&diagnostics.items[0], &diagnostics.next_steps, Lang::En),
            quotes.concat().concat(),
        ] {
            assert!(
                text.contains("password=[REDACTED]") && !text.contains("hunter2"),
                "{text}"
            );
        }
    }
}
