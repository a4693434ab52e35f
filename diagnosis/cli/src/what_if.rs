//! `tsunagu what-if`: predicts the effect of an action without performing it.

use crate::args::{Verb, WhatIf};
use crate::files::InputError;
use crate::output::{FAILED, INCONCLUSIVE, Output};
use crate::style::{BAD, BOLD, DIM, GOOD, VERBATIM};
use crate::suggest::{did_you_mean, reference, similar_name, with_hint};
use crate::{progress, source, wrap};
use std::fmt::Write;
use tsunagu_convert::request::{self, TaintChange};
use tsunagu_i18n::Lang;
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::Kind;
use tsunagu_what_if::text::{Label, more_pods, namespaces_in_input};
use tsunagu_what_if::{Action, DrainOptions, PodOutcome, RunOutcome, Verdict};

/// The maximum number of pods listed per outcome in the text output. The loss of a zone can affect
/// thousands.
const MAX_LISTED_PODS: usize = 20;

const DELETABLE: [Kind; 6] = [
    Kind::Pod,
    Kind::Pvc,
    Kind::Pv,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::Namespace,
];

/// Runs the command. The exit code reflects the verdict.
pub(crate) fn what_if(args: &WhatIf) -> Result<Output, InputError> {
    let lang = args.language.lang();
    // Report usage errors before contacting the cluster. The action is parsed again below, once
    // the default namespace is known.
    parse_action(&args.verb, "")?;
    let stderr;
    let (state, default_namespace) = match &args.from {
        Some(file) => {
            let loaded = source::from_files(std::slice::from_ref(file))?;
            stderr = loaded.notice;
            (loaded.state, String::new())
        }
        None => {
            // Pods in any namespace consume node resources.
            let (cluster, reading) = source::block_on(source::read_all(&args.cluster))?;
            stderr = source::forbidden_notice(&reading.source, lang);
            (reading.state, cluster.namespace().into())
        }
    };

    let namespace = args
        .cluster
        .namespace
        .as_ref()
        .unwrap_or(&default_namespace);
    let action = parse_action(&args.verb, namespace)?;
    let prediction = progress::during("Simulating", || {
        tsunagu_what_if::what_if(&state, &action, lang)
    });
    let prediction = prediction.map_err(|error| {
        let message = with_hint(error, suggest_target(&state, &action));
        InputError::new("what-if", format!("{message}\n{stderr}").trim_end())
    })?;

    let stdout = if args.output.is_json() {
        format!("{:#}\n", serde_json::json!(prediction))
    } else {
        wrap::for_stdout(&render(&prediction, args.from.is_some(), lang))
    };
    let code = match prediction.verdict {
        Verdict::NoProblemFound => 0,
        Verdict::ProblemFound => FAILED,
        Verdict::Unknown => INCONCLUSIVE,
    };
    Ok(Output {
        stdout,
        stderr,
        code,
    })
}

/// Returns a "did you mean" hint if the target of an action does not exist.
fn suggest_target(state: &ObservedState, action: &Action) -> Option<String> {
    let (target_kind, namespace, name) = match action {
        Action::LoseZone(zone) => {
            return similar_name(zone, state.nodes.iter().filter_map(|node| node.zone()));
        }
        Action::Drain(name, _)
        | Action::Cordon(name)
        | Action::LoseNode(name)
        | Action::Taint { node: name, .. } => (Kind::Node, "", name),
        Action::Delete {
            namespace,
            kind,
            name,
            ..
        }
        | Action::Scale {
            namespace,
            kind,
            name,
            ..
        } => (*kind, namespace.as_str(), name),
    };
    let objects = || {
        state
            .objects()
            .filter(|(kind, _)| *kind == target_kind)
            .map(|(_, meta)| meta)
    };
    if objects().any(|meta| meta.name == *name && meta.may_be_in(namespace)) {
        return None;
    }
    did_you_mean(
        name,
        objects().map(|meta| (&*meta.name, reference(target_kind, meta, namespace))),
    )
}

/// Parses the action. As in kubectl, an object is given as `kind/name` or `kind name`.
fn parse_action(verb: &Verb, namespace: &str) -> Result<Action, InputError> {
    let (Verb::Drain { node: operands, .. }
    | Verb::Cordon { node: operands }
    | Verb::Taint { node: operands, .. }
    | Verb::Delete {
        object: operands, ..
    }
    | Verb::Scale {
        workload: operands, ..
    }
    | Verb::Lose { target: operands }) = verb;
    let usage_error = |expected: &str| {
        Err(InputError::new(
            operands.join(" "),
            format!("expected {expected}"),
        ))
    };
    let (kind_name, name) = match request::parse_operands(operands).as_deref() {
        Ok(&[(kind, Some(name))]) => (kind, name),
        Ok(&[(name, None)]) => ("", name),
        _ => return usage_error("one object"),
    };
    let kind = Kind::from_name(kind_name);
    let name = name.to_owned();
    let namespace = namespace.to_owned();

    // The kind may be omitted, as in `kubectl drain worker-1`.
    let is_kind = |default_kind| kind_name.is_empty() || kind == default_kind;
    match *verb {
        Verb::Drain {
            force,
            delete_emptydir_data,
            disable_eviction,
            ..
        } if is_kind(Kind::Node) => {
            let options = DrainOptions {
                force,
                delete_emptydir_data,
                disable_eviction,
            };
            Ok(Action::Drain(name, options))
        }
        Verb::Cordon { .. } if is_kind(Kind::Node) => Ok(Action::Cordon(name)),
        Verb::Lose { .. } if is_kind(Kind::Node) => Ok(Action::LoseNode(name)),
        Verb::Lose { .. } if kind_name == "zone" => Ok(Action::LoseZone(name)),
        Verb::Taint {
            ref taint,
            overwrite,
            ..
        } if is_kind(Kind::Node) => match TaintChange::parse(taint) {
            Ok(change) => Ok(Action::Taint {
                node: name,
                change,
                overwrite,
            }),
            Err(request::Error::Rejected(_)) => Err(InputError::new(
                taint,
                "expected KEY=VALUE:NoSchedule, KEY=VALUE:NoExecute or KEY-",
            )),
            Err(request::Error::NotSimulated(_)) => {
                Err(InputError::new(taint, "this taint is not simulated"))
            }
        },
        Verb::Delete { ref cascade, .. } if DELETABLE.into_iter().any(is_kind) => {
            Ok(Action::Delete {
                namespace,
                kind: if is_kind(Kind::Pod) { Kind::Pod } else { kind },
                name,
                orphan: cascade == "orphan",
            })
        }
        Verb::Scale { replicas, .. } if matches!(kind, Kind::Deployment | Kind::StatefulSet) => {
            Ok(Action::Scale {
                namespace,
                kind,
                name,
                replicas,
            })
        }
        Verb::Drain { .. } | Verb::Cordon { .. } | Verb::Taint { .. } => usage_error("one node"),
        Verb::Lose { .. } => usage_error("one node, or zone NAME"),
        Verb::Delete { .. } => usage_error("a pod, PVC, PV, Deployment, StatefulSet or namespace"),
        Verb::Scale { .. } => usage_error("deployment/NAME or statefulset/NAME"),
    }
}

fn render(prediction: &tsunagu_what_if::WhatIf, from_file: bool, lang: Lang) -> String {
    let (mark, style) = match prediction.verdict {
        Verdict::NoProblemFound => ('✓', GOOD),
        Verdict::ProblemFound => ('✗', BAD),
        Verdict::Unknown => ('?', BOLD),
    };
    let mut out = format!(
        "{style}{mark}{style:#} {BOLD}{}{BOLD:#}\n",
        prediction.headline
    );
    if let Some(not_checked) = &prediction.not_checked {
        let _ = writeln!(out, "  {not_checked}");
    }
    for problem in prediction.data_loss.iter().chain(&prediction.blockers) {
        let _ = writeln!(out, "  {BAD}!{BAD:#} {problem}");
    }
    for caution in &prediction.cautions {
        let _ = writeln!(out, "  {BOLD}!{BOLD:#} {caution}");
    }
    // The headline of a good result says everything about a single pod.
    if prediction.verdict != Verdict::NoProblemFound || prediction.pods.len() > 1 {
        render_pods(&mut out, &prediction.pods, lang);
    }
    for binding in prediction.bindings.iter().take(MAX_LISTED_PODS) {
        let _ = writeln!(out, "  {binding}");
    }
    let verbatim = |command| format!("{VERBATIM}{command}{VERBATIM:#}");
    let commands: Vec<String> = prediction.retain_commands.iter().map(verbatim).collect();
    render_section(&mut out, Label::KeepData.text(lang), &commands);
    out.extend(
        prediction
            .rebind_hint
            .iter()
            .map(|hint| format!("{hint}\n")),
    );
    render_section(&mut out, Label::NotChecked.text(lang), &prediction.unknown);
    if from_file && prediction.verdict == Verdict::Unknown && prediction.is_input_incomplete {
        let _ = writeln!(out, "{}", Label::CompleteDump.text(lang));
    }
    if !prediction.stranded.is_empty() {
        let _ = writeln!(out, "{BOLD}{}{BOLD:#}", Label::Stranded.text(lang));
        render_pods(&mut out, &prediction.stranded, lang);
    }
    if !prediction.assumptions.is_empty() {
        let _ = writeln!(
            out,
            "{DIM}{}\n  {}{DIM:#}",
            Label::Assumes.text(lang),
            prediction.assumptions.join("\n  ")
        );
    }
    if from_file && !prediction.namespaces.is_empty() {
        let _ = writeln!(out, "{}", namespaces_in_input(&prediction.namespaces, lang));
    }
    out
}

fn render_section(out: &mut String, heading: &str, lines: &[String]) {
    if !lines.is_empty() {
        let _ = writeln!(out, "{BOLD}{heading}{BOLD:#}\n  {}", lines.join("\n  "));
    }
}

/// Lists up to [`MAX_LISTED_PODS`] pods per outcome. `pods` must be sorted by outcome.
fn render_pods(out: &mut String, pods: &[PodOutcome], lang: Lang) {
    let name = |pod: &PodOutcome| pod.display_name(lang);
    let groups = || pods.chunk_by(|a, b| a.run_outcome == b.run_outcome);
    let width = groups()
        .flat_map(|group| group.iter().take(MAX_LISTED_PODS))
        .map(|pod| name(pod).chars().count())
        .max()
        .unwrap_or(0);
    for group in groups() {
        for pod in group.iter().take(MAX_LISTED_PODS) {
            let style = match pod.run_outcome {
                RunOutcome::Yes => GOOD,
                RunOutcome::Unknown => BOLD,
                RunOutcome::Maybe | RunOutcome::Never => BAD,
            };
            let prefix = match (lang, pod.run_outcome, pod.within) {
                (Lang::En, RunOutcome::Yes, Some(_)) => "should run ",
                _ => "",
            };
            let timing = pod.timing_label(lang);
            let _ = writeln!(
                out,
                "  {:width$}  {style}{prefix}{timing}{style:#}",
                name(pod)
            );
            for reason in &pod.reasons {
                let _ = writeln!(out, "      {reason}");
            }
        }
        if group.len() > MAX_LISTED_PODS {
            let omitted = group.len() - MAX_LISTED_PODS;
            let _ = writeln!(out, "  {DIM}{}{DIM:#}", more_pods(omitted, lang));
        }
    }
}
