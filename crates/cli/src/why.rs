//! `tsunagu why`: what waits, until when, and what helps.

use crate::args::Why;
use crate::files::Unread;
use crate::live;
use crate::output::{FAILED, Output};
use crate::style::{BAD, BOLD, DIM, GOOD};
use std::fmt::Write;
use std::io::{self, IsTerminal};
use std::path::Path;
use tsunagu_why::situation::Kind;
use tsunagu_why::{Answers, Ends, LocalizedAnswer, Situation, answer, answer_about};
use tsunagu_words::Lang;
use tsunagu_words::why::{Label, within};

pub(crate) fn why(args: &Why) -> Result<Output, Unread> {
    let lang = args.spoken.lang();
    let (objects, mut files): (Vec<_>, Vec<_>) = match &args.about[..] {
        // `pod web-0`, as kubectl takes it too.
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
    let (answers, err) = if files.is_empty() {
        let (_, recording) = live::block_on(live::read(cluster, args.all_namespaces))?;
        let namespace = recording.source().namespace.as_deref();
        let mut err = live::forbidden(&recording, lang);
        let place = format!("the namespace {}\n{err}", namespace.unwrap_or_default());
        let mut answers = answered(&recording.latest(), &objects, place.trim_end(), lang)?;
        // What a command could add to a certain answer has been read already.
        if err.is_empty() && answers.answers.iter().all(|one| one.ends != Ends::Unknown) {
            answers.ask.clear();
        }
        if answers.answers.is_empty() && !args.json {
            err += &tsunagu_words::watch::empty(namespace, lang);
            return Ok(Output { out: String::new(), err: err + "\n", code: 0 });
        }
        (answers, err)
    } else {
        (answered(&live::from_files(&files)?, &objects, "the input", lang)?, String::new())
    };
    let code = if answers.answers.is_empty() && !files.is_empty() { FAILED } else { 0 };
    let out = if args.json {
        serde_json::to_string_pretty(&answers).map_err(|error| Unread::new("<answer>", error))? + "\n"
    } else {
        spoken(&answers, lang)
    };
    Ok(Output { out, err, code })
}

/// About these objects; without any, about all that waits.
fn answered(seen: &Situation, objects: &[&str], place: &str, lang: Lang) -> Result<Answers, Unread> {
    if objects.is_empty() {
        return Ok(answer(seen, lang));
    }
    answer_about(seen, objects, lang)
        .map_err(|object| Unread::new(object, format!("no such pod, pvc or pv was seen in {place}")))
}

/// Whether something typed is an object, and no file: `pod/web-0`.
fn is_object(typed: &Path) -> bool {
    let kind = typed.to_str().and_then(|typed| typed.split_once('/')).map(|(kind, _)| kind);
    kind.is_some_and(|kind| !kind.contains('.') && Kind::named(kind) != Kind::Other) && !typed.exists()
}

fn spoken(answers: &Answers, lang: Lang) -> String {
    let pick = |ja: &'static str, en: &'static str| if lang == Lang::Ja { ja } else { en };
    let mut text = String::new();
    if answers.answers.is_empty() {
        let none = pick("ここからは何も分かりません。", "Nothing in this can be judged.");
        let _ = writeln!(text, "{none}");
        let _ = writeln!(text, "  kubectl describe pod | tsunagu why");
    }
    for answer in &answers.answers {
        if answers.answers.iter().any(|other| other.namespace != answer.namespace)
            && !answer.namespace.is_empty()
        {
            let _ = writeln!(text, "{DIM}namespace {}{DIM:#}", answer.namespace);
        }
        one(&mut text, answer, lang);
    }
    if !answers.ask.is_empty() {
        let _ = writeln!(text, "{BOLD}{}{BOLD:#}", Label::NotSeen.text(lang));
        for ask in &answers.ask {
            let _ = writeln!(text, "  {}\n    {}", ask.settles, ask.command);
        }
    }
    text
}

fn one(text: &mut String, answer: &LocalizedAnswer, lang: Lang) {
    let pick = |ja, en| if lang == Lang::Ja { ja } else { en };
    let (mark, style) = match answer.ends {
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
        let lines: Vec<String> = link
            .lines
            .iter()
            .map(|(first, last)| if first == last { first.to_string() } else { format!("{first}-{last}") })
            .collect();
        let _ = write!(text, "  {number}. {}", link.sentence);
        if !lines.is_empty() {
            let _ = write!(text, " {DIM}({} {}){DIM:#}", pick("行", "line"), lines.join(", "));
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
        for command in &way.commands {
            let _ = writeln!(text, "      {command}");
        }
        if let Some(risk) = &way.risk {
            let _ = writeln!(text, "    {BAD}!{BAD:#} {risk}");
        }
    }
    text.push('\n');
}
