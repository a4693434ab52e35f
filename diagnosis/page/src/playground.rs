//! Answers `kubectl why` in the playground.

use tsunagu_i18n::Lang;
use tsunagu_playground::{Block, Question, Step};
use tsunagu_why::text::{Label, recovery};
use tsunagu_why::{
    LocalizedDiagnostic, LocalizedFix, ManualStep, Part, ResourceType, Selection, Target,
};

/// Answers the JSON of a [`Question`] with the JSON of its [`Block`]s.
#[must_use]
pub fn answer(question: &str, lang: Lang) -> Option<String> {
    let blocks = diagnose(serde_json::from_str(question).ok()?, lang);
    serde_json::to_string(&blocks.unwrap_or_else(|error| vec![Block::Text(error)])).ok()
}

fn diagnose(question: Question, lang: Lang) -> Result<Vec<Block>, String> {
    let mut targets = Vec::new();
    for (kind, name) in question.objects {
        let resource = ResourceType::from_name(&kind)
            .ok_or_else(|| format!("error: why does not support the type {kind}"))?;
        targets.push(Target::Object(resource, name));
    }
    if targets.is_empty() {
        targets.push(Target::All);
    }
    let (mut state, namespace) = (tsunagu_parser::read(&question.dump), question.namespace);
    // Unlike a paste, the dump has every object.
    state.is_from_api = true;
    let diagnostics =
        tsunagu_why::diagnose_selection(&state, &Selection { namespace, targets }, lang)
            .map_err(|_| "No resources found")?;
    Ok(diagnostics
        .items
        .iter()
        .flat_map(|it| blocks(it, lang))
        .collect())
}

fn blocks(diagnostic: &LocalizedDiagnostic, lang: Lang) -> Vec<Block> {
    let mut blocks = vec![Block::Text(format!(
        "{} {}",
        diagnostic.headline, diagnostic.outlook
    ))];
    for part in diagnostic.layout(lang).brief {
        match part {
            Part::Heading(label) => blocks.push(Block::Text(format!("{}:", label.text(lang)))),
            Part::Paragraph(text) => blocks.push(Block::Text(text)),
            Part::Evidence(reasons) => blocks.extend(
                reasons
                    .iter()
                    .map(|(_, it)| Block::Text(format!("- {}", it.message))),
            ),
            Part::Confirmation(confirm) => blocks.push(Block::Steps(vec![Step {
                text: confirm.instruction.clone(),
                command: Some(confirm.command.clone()),
                yaml: None,
            }])),
            Part::Fix(_, fix) => {
                blocks.push(Block::Steps(steps(fix, lang)));
                blocks.extend(
                    fix.recovery_secs
                        .map(|[_, latest]| Block::Text(recovery(latest, lang))),
                );
            }
        }
    }
    blocks
}

/// Powering off a machine is manual work on a real cluster, but a command in the playground.
fn steps(fix: &LocalizedFix, lang: Lang) -> Vec<Step> {
    let power_off = Vec::from_iter(
        fix.fenced_nodes()
            .iter()
            .map(|it| format!("sim power-off {it}")),
    );
    let steps = fix.steps.iter().map(|step| {
        let caution = Label::Caution.text(lang);
        let lines = fix.paragraphs(step, str::to_owned, |risk| format!("{caution}: {risk}"));
        let is_power_off = step.manual == Some(ManualStep::PowerOff) && !power_off.is_empty();
        Step {
            text: lines.join("\n"),
            command: step
                .command
                .clone()
                .or(is_power_off.then(|| power_off.join(" && "))),
            yaml: step.yaml.clone(),
        }
    });
    steps.collect()
}
