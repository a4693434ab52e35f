//! Answers `kubectl why` in the playground.

use std::collections::BTreeSet;
use tsunagu_convert::shell::patch;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_parser::observed::{Observation, ObservedState, Pod};
use tsunagu_playground::{Block, Question, Step};
use tsunagu_why::text::{Label, recovery};
use tsunagu_why::{
    Cause, LocalizedDiagnostic, LocalizedFix, ManualStep, Part, ResourceType, Selection, Target,
};

tsunagu_i18n::texts! {
    enum Text {
        Unseen:
            "why が読むのは API のオブジェクトだけです。ファイル、空き容量、ログ、マシンの電源は見えません。",
            "why reads only the objects of the API. It cannot see files, free space, logs, or whether a machine is on.";
        EphemeralFiles:
            "プレイグラウンドからの注意: コンテナや emptyDir のファイルは、Pod やノードを止めると失われることがあります。該当する Pod: {pods}",
            "Caution from the playground: Files in a container or an emptyDir can be lost when the pod or its node stops. Pods with such files: {pods}";
        RepairDriver:
            "CSI ドライバーを修復し、次の再試行を待ちます。",
            "Repair the CSI driver, and wait for the next retry.";
        Drain:
            "もう一度 drain します。前回付けたフラグがあれば追加します。",
            "Drain the node again. Add any flags that you used before.";
        RestoreBudget: "最後に、バジェットを元に戻します。", "Afterward, restore the budget.";
        CheckAffinity:
            "Pod の PV をほかのノードでも使えることを、Node Affinity で確認します。使えない場合は中止します。",
            "Check in its Node Affinity that another node can use the pod's PV. Stop if none can.";
    }
}

/// Answers the JSON of a [`Question`] with the JSON of its [`Block`]s.
#[must_use]
pub fn answer(question: &str, lang: Lang) -> Option<String> {
    let blocks = diagnose(serde_json::from_str(question).ok()?, lang);
    serde_json::to_string(&blocks.unwrap_or_else(|error| vec![Block::Text(error)])).ok()
}

fn diagnose(question: Question, lang: Lang) -> Result<Vec<Block>, String> {
    let mut targets = Vec::new();
    for (kind, name) in question.objects.clone() {
        let resource = ResourceType::from_name(&kind)
            .ok_or_else(|| format!("error: why does not support the type {kind}"))?;
        targets.push(Target::Object(resource, name));
    }
    if targets.is_empty() {
        targets.push(Target::All);
    }
    let (mut state, namespace) = (
        tsunagu_parser::read(&question.dump),
        question.namespace.clone(),
    );
    // Unlike a paste, the dump has every object.
    state.is_from_api = true;
    let selection = Selection { namespace, targets };
    let diagnostics = tsunagu_why::diagnose_selection(&state, &selection, lang)
        .map_err(|_| "No resources found")?
        .items;
    let answers = diagnostics.iter().flat_map(|it| {
        let node = pod_of(&state, it)
            .and_then(|it| it.node.value())
            .map(String::as_str);
        blocks(it, node, &question, lang)
    });
    let mut blocks = Vec::from_iter(answers);
    // The cautions of a fix cannot cover files, which the diagnosis does not see.
    let pods = question.pods_with_ephemeral_files.join(", ");
    if !pods.is_empty()
        && let Some(index) = blocks.iter().position(|it| matches!(it, Block::Steps(_)))
    {
        let caution = fill(Text::EphemeralFiles.text(lang), &[("pods", &pods)]);
        blocks.insert(index, Block::Text(caution));
    }
    blocks.push(Block::Text(Text::Unseen.text(lang).into()));
    blocks.push(Block::Commands(inspections(
        &state,
        &selection,
        &diagnostics,
    )));
    Ok(blocks)
}

fn pod_of<'a>(state: &'a ObservedState, diagnostic: &LocalizedDiagnostic) -> Option<&'a Pod> {
    state.pods.get(
        &diagnostic.namespace,
        diagnostic.object.strip_prefix("pod/")?,
    )
}

/// Returns a command as it runs at the prompt. One without kubectl is meant for the pod's node.
fn at_prompt(command: &str, node: Option<&str>) -> Option<String> {
    match command.contains("kubectl ") {
        true => Some(command.into()),
        false => shlex::try_join(["ssh", node?, command]).ok(),
    }
}

/// Returns commands that show what the diagnosis cannot see, for a pod that it names or else for
/// the first one.
fn inspections(
    state: &ObservedState,
    selection: &Selection,
    diagnostics: &[LocalizedDiagnostic],
) -> Vec<String> {
    let is_selected = |pod: &&Pod| {
        selection
            .namespace
            .iter()
            .all(|it| *it == pod.meta.namespace)
    };
    let name = |pod: &Pod| format!("{} -n {}", pod.meta.name, pod.meta.namespace);
    let mut commands = match diagnostics
        .iter()
        .find_map(|it| pod_of(state, it))
        .map(name)
    {
        Some(pod) => vec![
            format!("kubectl describe pod {pod}"),
            format!("kubectl logs {pod}"),
        ],
        None => Vec::from_iter(
            state
                .pods
                .iter()
                .find(is_selected)
                .map(|it| format!("kubectl exec {} -- df -h", name(it))),
        ),
    };
    if !state.snapshots.is_empty() {
        commands.push("kubectl get volumesnapshots -A".into());
    }
    commands
}

fn blocks(
    diagnostic: &LocalizedDiagnostic,
    node: Option<&str>,
    question: &Question,
    lang: Lang,
) -> Vec<Block> {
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
                command: at_prompt(&confirm.command, node),
                ..Step::default()
            }])),
            Part::Fix(_, fix) => {
                blocks.extend(steps(diagnostic, fix, node, question, lang));
                blocks.extend(
                    fix.recovery_secs
                        .map(|[_, latest]| Block::Text(recovery(latest, lang))),
                );
            }
        }
    }
    blocks
}

/// A real drain goes on by itself once its budget is relaxed, but here it has been interrupted.
fn finish_drain(
    mut steps: Vec<Step>,
    budget: &LocalizedDiagnostic,
    node: &str,
    question: &Question,
    lang: Lang,
) -> Vec<Block> {
    let (object, namespace) = (&budget.object, &budget.namespace);
    steps.push(Step {
        text: Text::Drain.text(lang).into(),
        command: Some(format!("kubectl drain {node} --ignore-daemonsets")),
        ..Step::default()
    });
    let limits = question.budgets.get(&format!("{namespace}/{object}"));
    let restore =
        limits.map(|it| format!("kubectl {}", patch(&format!("{object} -n {namespace}"), it)));
    // The budget has to be restored however the drain ends, so that is not a step.
    vec![
        Block::Steps(steps),
        Block::Text(Text::RestoreBudget.text(lang).into()),
        Block::Commands(Vec::from_iter(restore)),
    ]
}

/// Work on a machine or a driver is manual on a real cluster, but a command in the playground. The
/// playground lacks `tsunagu what-if`, on the other hand.
fn steps(
    diagnostic: &LocalizedDiagnostic,
    fix: &LocalizedFix,
    node: Option<&str>,
    question: &Question,
    lang: Lang,
) -> Vec<Block> {
    let sim = |verbs: &[&str], nodes: BTreeSet<&str>| {
        let nodes = Vec::from_iter(nodes).join(" ");
        let commands = Vec::from_iter(verbs.iter().map(|verb| format!("sim {verb} {nodes}")));
        (!nodes.is_empty()).then(|| commands.join(" && "))
    };
    let has_failed_call = matches!(diagnostic.cause, Cause::AttachFailed | Cause::DetachFailed);
    let steps = fix.steps.iter().map(|step| {
        let mut instruction = fix.instruction(step);
        let is_main = step.instruction.is_none();
        let is_about_driver = step.manual == Some(ManualStep::RepairDriver)
            || has_failed_call && is_main && step.manual == Some(ManualStep::Other);
        let command = match step.manual {
            // The driver has no pods here, whose logs could be read.
            _ if question.is_driver_failing && is_about_driver => {
                instruction = Text::RepairDriver.text(lang);
                Some("sim repair-driver && sleep 3m".into())
            }
            _ if let Some(command) = &step.command => at_prompt(command, node),
            Some(ManualStep::CheckDrain) => {
                instruction = Text::CheckAffinity.text(lang);
                Some("kubectl describe pv".into())
            }
            Some(ManualStep::PowerOff) => sim(&["power-off"], fix.fenced_nodes()),
            Some(ManualStep::TryRestart | ManualStep::StartNode) => {
                let nodes = fix.restarted_nodes();
                let repairs = BTreeSet::from_iter(
                    nodes
                        .iter()
                        .filter_map(|it| question.repairs.get(*it))
                        .flatten(),
                );
                let repairs = String::from_iter(repairs.iter().map(|it| format!("{it} && ")));
                sim(&["power-off", "connect", "power-on"], nodes).map(|restart| repairs + &restart)
            }
            Some(ManualStep::DiagnoseAgain) => Some("kubectl why".into()),
            _ => None,
        };
        let caution = Label::Caution.text(lang);
        let lines = fix.paragraphs(
            step,
            |_| instruction.to_owned(),
            |risk| format!("{caution}: {risk}"),
        );
        Step {
            text: lines.join("\n"),
            command,
            yaml: step.yaml.clone(),
            skips: step.manual.map_or(0, ManualStep::skips),
        }
    });
    let steps = steps.collect();
    match fix.drained_node() {
        Some(node) => finish_drain(steps, diagnostic, node, question, lang),
        None => vec![Block::Steps(steps)],
    }
}
