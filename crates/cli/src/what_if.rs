//! `tsunagu what-if`: predicts the effect of an action without performing it.

use crate::args::{Verb, WhatIf};
use crate::files::Unread;
use crate::live;
use crate::output::{CANNOT_TELL, FAILED, Output};
use crate::style::{BAD, BOLD, DIM, GOOD};
use std::fmt::Write;
use tsunagu_diagnose::{Action, DrainOptions, PodOutcome, Runs, Verdict};
use tsunagu_kubectl::observed::Kind;
use tsunagu_words::Lang;
use tsunagu_words::watch::{Label, namespaces_in_input};

pub(crate) fn what_if(args: &WhatIf) -> Result<Output, Unread> {
    let lang = args.spoken.lang();
    // Report usage errors before contacting the cluster.
    action(&args.verb, "")?;
    let (seen, namespace, err) = match &args.from {
        Some(file) => (live::from_files(std::slice::from_ref(file))?.0, String::new(), String::new()),
        None => {
            // Read all namespaces, because pods in any of them consume node resources.
            let (cluster, recording) = live::block_on(live::read(&args.cluster, true))?;
            (recording.latest(), cluster.namespace().into(), live::forbidden(&recording, lang))
        }
    };
    let action = action(&args.verb, args.cluster.namespace.as_ref().unwrap_or(&namespace))?;
    let found = match tsunagu_diagnose::what_if(&seen, &action, lang) {
        Ok(found) => found,
        Err(why) => return Err(Unread::new("what-if", format!("{why}\n{err}").trim_end())),
    };
    let out = if args.json {
        format!("{:#}\n", serde_json::json!(found))
    } else {
        text(&found, args.from.is_some(), lang)
    };
    let code = match found.verdict {
        Verdict::Safe => 0,
        Verdict::Unsafe => FAILED,
        Verdict::Unknown => CANNOT_TELL,
    };
    Ok(Output { out, err, code })
}

/// Parses the action. As in kubectl, an object is given as `kind/name` or `kind name`.
fn action(verb: &Verb, namespace: &str) -> Result<Action, Unread> {
    let (Verb::Drain { node: words, .. }
    | Verb::Cordon { node: words }
    | Verb::Delete { pod: words }
    | Verb::Scale { workload: words, .. }
    | Verb::Lose { what: words }) = verb;
    let typed = words.join("/");
    let (word, name) = typed.split_once('/').unwrap_or(("", &typed));
    let (kind, name, namespace) = (Kind::named(word), name.to_owned(), namespace.to_owned());
    let is = |usual| word.is_empty() || kind == usual;
    let expected = match verb {
        &Verb::Drain { force, delete_emptydir_data, disable_eviction, .. } if is(Kind::Node) => {
            return Ok(Action::Drain(name, DrainOptions { force, delete_emptydir_data, disable_eviction }));
        }
        Verb::Cordon { .. } if is(Kind::Node) => return Ok(Action::Cordon(name)),
        Verb::Lose { .. } if is(Kind::Node) => return Ok(Action::LoseNode(name)),
        Verb::Lose { .. } if word == "zone" => return Ok(Action::LoseZone(name)),
        Verb::Delete { .. } if is(Kind::Pod) => return Ok(Action::Delete { namespace, pod: name }),
        Verb::Scale { replicas, .. } if matches!(kind, Kind::Deployment | Kind::StatefulSet) => {
            return Ok(Action::Scale { namespace, kind, name, replicas: *replicas });
        }
        Verb::Drain { .. } | Verb::Cordon { .. } => "one node",
        Verb::Lose { .. } => "one node, or zone NAME",
        Verb::Delete { .. } => "pod/NAME",
        Verb::Scale { .. } => "deployment/NAME or statefulset/NAME",
    };
    Err(Unread::new(words.join(" "), format!("expected {expected}")))
}

fn text(found: &tsunagu_diagnose::WhatIf, from_file: bool, lang: Lang) -> String {
    let (mark, style) = match found.verdict {
        Verdict::Safe => ('✓', GOOD),
        Verdict::Unsafe => ('✗', BAD),
        Verdict::Unknown => ('?', BOLD),
    };
    let mut text = format!("{style}{mark}{style:#} {BOLD}{}{BOLD:#}\n", found.sentence);
    for problem in found.data_loss.iter().chain(&found.blockers) {
        let _ = writeln!(text, "  {BAD}!{BAD:#} {problem}");
    }
    pods(&mut text, &found.pods, lang);
    section(&mut text, Label::Protect.text(lang), &found.protect);
    text.extend(found.rebind.iter().map(|hint| format!("{hint}\n")));
    section(&mut text, Label::NotChecked.text(lang), &found.unknown);
    if from_file && found.verdict == Verdict::Unknown {
        let _ = writeln!(text, "{}", Label::CompleteDump.text(lang));
    }
    if !found.stranded.is_empty() {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::Stranded.text(lang));
        pods(&mut text, &found.stranded, lang);
    }
    if !found.assumes.is_empty() {
        let _ = writeln!(text, "{DIM}{}\n  {}{DIM:#}", Label::Assumes.text(lang), found.assumes.join("\n  "));
    }
    if from_file && !found.namespaces.is_empty() {
        let _ = writeln!(text, "{}", namespaces_in_input(&found.namespaces, lang));
    }
    text
}

fn section(text: &mut String, heading: &str, lines: &[String]) {
    if !lines.is_empty() {
        let _ = writeln!(text, "{BOLD}{heading}{BOLD:#}\n  {}", lines.join("\n  "));
    }
}

fn pods(text: &mut String, pods: &[PodOutcome], lang: Lang) {
    let name = |pod: &PodOutcome| format!("{}/{}", pod.namespace, pod.pod);
    let width = pods.iter().map(|pod| name(pod).chars().count()).max().unwrap_or(0);
    for pod in pods {
        let style = match pod.runs {
            Runs::Yes => GOOD,
            Runs::Unknown => BOLD,
            Runs::Perhaps | Runs::Never => BAD,
        };
        let _ = writeln!(text, "  {:width$}  {style}{}{style:#}", name(pod), pod.when(lang));
        pod.because.iter().for_each(|reason| _ = writeln!(text, "      {reason}"));
    }
}
