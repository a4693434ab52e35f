//! Formats a diagnosis as Markdown, for a ticket or a chat.

use std::fmt::Write;
use tsunagu_i18n::Lang;
use tsunagu_why::text::{Label, recovery};
use tsunagu_why::{LocalizedDiagnostic, LocalizedFix, LocalizedNextStep, Part};

/// Renders the answer with its details, and the next steps.
pub(super) fn render(
    diagnostic: &LocalizedDiagnostic,
    next_steps: &[LocalizedNextStep],
    lang: Lang,
) -> String {
    let layout = diagnostic.layout(lang);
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
    text.push('\n');
    for part in layout.brief.iter().chain(&layout.details) {
        let block = match part {
            Part::Heading(label) => format!("{}:", label.text(lang)),
            Part::Paragraph(paragraph) => paragraph.clone(),
            Part::Evidence(reasons) => {
                let lines = reasons
                    .iter()
                    .map(|(_, reason)| format!("- {}", reason.message));
                Vec::from_iter(lines).join("\n")
            }
            Part::Confirmation(confirm) => {
                format!("{}\n\n```sh\n{}\n```", confirm.instruction, confirm.command)
            }
            Part::Fix(_, fix) => render_fix(fix, lang),
        };
        let _ = writeln!(text, "\n{block}");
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

fn render_fix(fix: &LocalizedFix, lang: Lang) -> String {
    let label = Label::Caution.text(lang);
    let mut blocks = Vec::new();
    for (number, step) in (1..).zip(&fix.steps) {
        let mut parts = fix.paragraphs(step, str::to_owned, |risk| format!("{label}: {risk}"));
        parts.extend(
            step.command
                .iter()
                .map(|line| format!("```sh\n{line}\n```")),
        );
        parts.extend(step.yaml.iter().map(|yaml| format!("```yaml\n{yaml}\n```")));
        let marker = format!("{number}. ");
        let indent = format!("\n{}", " ".repeat(marker.len()));
        blocks.push(marker + &parts.join("\n\n").replace('\n', &indent));
    }
    blocks.extend(fix.recovery_secs.map(|[_, latest]| recovery(latest, lang)));
    blocks.join("\n\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panel::query::{Analysis, respond};
    use futures::executor::block_on;
    use tsunagu_why::diagnose_all;
    use yew::prelude::*;

    #[derive(PartialEq, Properties)]
    struct FixProps {
        fix: LocalizedFix,
    }

    #[component]
    fn FixView(FixProps { fix }: &FixProps) -> Html {
        crate::view::steps(fix, Lang::En)
    }

    #[test]
    fn the_risk_of_a_rule_precedes_its_fix_in_markdown_and_on_the_page() {
        let rule = tsunagu_catalog::catalog().rule("mountpoint-s3-write-not-allowed");
        let example = &rule.expect("the rule should exist").examples[0];
        let diagnostic = &diagnose_all(&tsunagu_parser::read(example), Lang::En).items[0];
        let fix = diagnostic.fixes[0].clone();
        let page = yew::ServerRenderer::<FixView>::with_props(|| FixProps { fix });
        for text in [render(diagnostic, &[], Lang::En), block_on(page.render())] {
            let position = |part| text.find(part).expect(part);
            assert!(
                position("Caution") < position("- allow-overwrite"),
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
