//! `tsunagu why`: reports what is stuck, whether it will recover, and how to fix it.

use crate::args::Why;
use crate::files::Unread;
use crate::live;
use crate::output::{FAILED, Output};
use crate::style::{BAD, BOLD, DIM, GOOD};
use std::fmt::Write;
use std::io::{self, IsTerminal};
use std::path::Path;
use tsunagu_diagnose::{Answers, Ends, LocalizedAnswer, answer, answer_about};
use tsunagu_kubectl::observed::Kind;
use tsunagu_kubectl::{Lines, Situation};
use tsunagu_words::Lang;
use tsunagu_words::why::{Label, within};

pub(crate) fn why(args: &Why) -> Result<Output, Unread> {
    let lang = args.spoken.lang();
    let (objects, mut files): (Vec<_>, Vec<_>) = match &args.about[..] {
        // Like kubectl, also accept `pod web-0`.
        [kind, name] if !kind.exists() && kind.components().count() == 1 && is_object(&kind.join(name)) => {
            (vec![kind.join(name)], Vec::new())
        }
        all => all.iter().cloned().partition(|one| is_object(one)),
    };
    let objects: Vec<&str> = objects.iter().filter_map(|one| one.to_str()).collect();
    let cluster = &args.cluster;
    let named = args.all_namespaces
        || cluster.namespace.is_some()
        || cluster.context.is_some()
        || cluster.kubeconfig.is_some();
    if args.about.is_empty() && !named && !io::stdin().is_terminal() {
        files.push("-".into());
    }
    let mut inputs = Vec::new();
    let (answers, err) = if files.is_empty() {
        let (_, recording) = live::block_on(live::read(cluster, args.all_namespaces))?;
        let namespace = recording.source().namespace.as_deref();
        let mut err = live::forbidden(&recording, lang);
        let place = format!("namespace {}\n{err}", namespace.unwrap_or_default());
        let mut answers = answered(&recording.latest(), &objects, place.trim_end(), lang)?;
        // If every diagnosis is conclusive, only logs can add to what was read from the API server.
        if err.is_empty() && answers.answers.iter().all(|one| one.ends != Ends::Unknown) {
            answers.ask.retain(|ask| ask.command.starts_with("kubectl logs"));
        }
        if answers.answers.is_empty() && !args.json {
            err += &tsunagu_words::watch::empty(namespace, lang);
            return Ok(Output { out: String::new(), err: err + "\n", code: 0 });
        }
        (answers, err)
    } else {
        let (seen, lengths) = live::from_files(&files)?;
        inputs.extend(files.iter().map(|file| file.as_path()).zip(lengths));
        (answered(&seen, &objects, "the input", lang)?, String::new())
    };
    let code = if answers.answers.is_empty() && !files.is_empty() { FAILED } else { 0 };
    let out = if args.json {
        serde_json::to_string_pretty(&answers).map_err(|error| Unread::new("<answer>", error))? + "\n"
    } else {
        spoken(&answers, &inputs, lang)
    };
    Ok(Output { out, err, code })
}

/// Diagnoses `objects`, or everything that is stuck if `objects` is empty.
fn answered(seen: &Situation, objects: &[&str], place: &str, lang: Lang) -> Result<Answers, Unread> {
    if objects.is_empty() {
        return Ok(answer(seen, lang));
    }
    answer_about(seen, objects, lang)
        .map_err(|object| Unread::new(object, format!("no such pod, PVC or PV found in {place}")))
}

/// Returns whether an argument names an object, such as `pod/web-0`, rather than a file.
fn is_object(typed: &Path) -> bool {
    let kind = typed.to_str().and_then(|typed| typed.split_once('/')).map(|(kind, _)| kind);
    kind.is_some_and(|kind| !kind.contains('.') && Kind::named(kind) != Kind::Other) && !typed.exists()
}

/// Formats a line range as `3-4`, or as `get.txt:3-4` if there are several inputs. `inputs` holds
/// the path and line count of each.
fn place((mut first, mut last): Lines, inputs: &[(&Path, u32)]) -> String {
    let mut file = String::new();
    for (path, length) in inputs.iter().filter(|_| inputs.len() > 1) {
        if first <= *length {
            file = format!("{}:", path.file_name().unwrap_or_default().display());
            break;
        }
        (first, last) = (first - length, last - length);
    }
    if first == last { format!("{file}{first}") } else { format!("{file}{first}-{last}") }
}

fn spoken(answers: &Answers, inputs: &[(&Path, u32)], lang: Lang) -> String {
    let pick = |ja: &'static str, en: &'static str| if lang == Lang::Ja { ja } else { en };
    let mut text = String::new();
    if answers.answers.is_empty() {
        let none = pick("この入力には診断できる情報がありません。", "The input contains nothing that can be diagnosed.");
        let _ = writeln!(text, "{none}");
        let _ = writeln!(text, "  kubectl describe pod | tsunagu why");
    }
    for answer in &answers.answers {
        if answers.answers.iter().any(|other| other.namespace != answer.namespace)
            && !answer.namespace.is_empty()
        {
            let _ = writeln!(text, "{DIM}namespace {}{DIM:#}", answer.namespace);
        }
        one(&mut text, answer, inputs, lang);
    }
    if !answers.ask.is_empty() {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::NotSeen.text(lang));
        for ask in &answers.ask {
            let _ = writeln!(text, "  {}\n    {}", ask.settles, ask.command);
        }
        if !inputs.is_empty() && answers.answers.iter().any(|answer| answer.ends == Ends::Unknown) {
            let again = pick(
                "その出力を入力に追加して再実行してください。クラスターに直接問い合わせる場合: tsunagu why -n NAMESPACE",
                "Add its output to the input and run again, or query the cluster directly: tsunagu why -n NAMESPACE",
            );
            let _ = writeln!(text, "{DIM}{again}{DIM:#}");
        }
    }
    text
}

fn one(text: &mut String, answer: &LocalizedAnswer, inputs: &[(&Path, u32)], lang: Lang) {
    let pick = |ja, en| if lang == Lang::Ja { ja } else { en };
    let (mark, style) = match answer.ends {
        _ if !answer.deletes.is_empty() => ("✗", BAD),
        Ends::Never => ("✗", BAD),
        Ends::Itself | Ends::Healthy => ("✓", GOOD),
        Ends::Unknown => ("?", BOLD),
    };
    let blank = if answer.outlook.is_empty() { "" } else { pick("", " ") };
    let _ = writeln!(
        text,
        "{style}{mark}{style:#} {BOLD}{}{BOLD:#}{blank}{style}{}{style:#}",
        answer.sentence, answer.outlook
    );
    for (number, link) in (1..).zip(&answer.because) {
        let lines: Vec<String> = link.lines.iter().map(|lines| place(*lines, inputs)).collect();
        let _ = write!(text, "  {number}. {}", link.sentence);
        if !lines.is_empty() {
            let word = if inputs.len() > 1 { "" } else { pick("行 ", "line ") };
            let _ = write!(text, " {DIM}({word}{}){DIM:#}", lines.join(", "));
        }
        text.push('\n');
    }
    if !answer.ways.is_empty() {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::WaysOut.text(lang));
    }
    for way in &answer.ways {
        let _ = write!(text, "  - {}", way.sentence);
        if let Some([_, latest]) = way.after {
            let _ = write!(text, " {DIM}({}){DIM:#}", within(latest, lang));
        }
        text.push('\n');
        if let Some(risk) = &way.risk {
            let _ = writeln!(text, "    {BAD}!{BAD:#} {risk}");
        }
        for line in way.commands.iter().flat_map(|command| command.lines()) {
            let _ = writeln!(text, "      {line}");
        }
    }
    text.push('\n');
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_counted_in_its_own_file() {
        let inputs = [(Path::new("a/pod.txt"), 60), (Path::new("get.txt"), 18)];
        assert_eq!([(58, 58), (63, 64)].map(|lines| place(lines, &inputs)), ["pod.txt:58", "get.txt:3-4"]);
        assert_eq!(place((58, 58), &inputs[..1]), "58");
    }
}
