//! `tsunagu run --on-cluster`: where a real control plane departs from the model.

use crate::files::{self, Unread};
use crate::output::{FAILED, Output};
use crate::run::some;
use crate::style::{BAD, GOOD};
use serde_json::json;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::PathBuf;
use std::sync::mpsc;
use std::time::Duration;
use tsunagu_lab::Programs;
use tsunagu_lab::stories::{self, Comparison, Script};
use tsunagu_words::Lang;

/// Of each file, what came of it.
type ByFile<T> = BTreeMap<String, T>;

pub(crate) fn run(paths: &[PathBuf], minutes: u32, as_json: bool) -> Result<Output, Unread> {
    let (mut scripts, mut unplayed) = (Vec::new(), ByFile::new());
    // A slip in the last file is told now, not after half an hour.
    for path in paths {
        for file in files::meant(path)? {
            let story = files::story(&file)?;
            story.run(Lang::En)?;
            match Script::of(&story, Duration::from_secs(60) * minutes) {
                Ok(script) => scripts.push(script),
                Err(reason) => drop(unplayed.insert(story.file, reason.to_string())),
            }
        }
    }
    let Some(longest) = scripts.iter().map(Script::length).max() else {
        let reasons =
            unplayed.iter().map(|(file, reason)| Unread::new(file, format!("not played: {reason}")));
        return Ok(Output::unread(&reasons.collect::<Vec<_>>()));
    };
    let programs = Programs::find().map_err(|missing| Unread::new("--on-cluster", missing))?;
    let (version, minutes) = (programs.version(), longest.as_secs() / 60 + 1);
    anstream::eprintln!(
        "Playing {} on Kubernetes {version}, for about {minutes} min",
        some(scripts.len(), "story", "stories")
    );
    let (done, results) = mpsc::channel();
    stories::play(&programs, &scripts, |script, recording| {
        anstream::eprintln!("  over: {}", script.file);
        let _ = done.send((&script.file, recording.and_then(|recording| script.compare(&recording))));
    });
    let (mut played, mut broken) = (ByFile::new(), Vec::new());
    for (file, result) in results.try_iter() {
        match result {
            Ok(comparison) => drop(played.insert(file.clone(), comparison)),
            Err(error) => broken.push(Unread::new(file, format!("{error:#}"))),
        }
    }
    let mut said = Output::unread(&broken);
    if said.code == 0 && played.values().any(|one| one.all_departures().next().is_some()) {
        said.code = FAILED;
    }
    said.out = match as_json {
        true => format!("{:#}\n", json!({"kubernetes": version, "played": played, "unplayed": unplayed})),
        false => text(version, &played, &unplayed),
    };
    Ok(said)
}

fn text(version: &str, played: &ByFile<Comparison>, unplayed: &ByFile<String>) -> String {
    let mut text: String =
        unplayed.iter().map(|(file, reason)| format!("{file}: not played: {reason}\n")).collect();
    let (mut facts, mut times, mut departures) = (0, 0, 0);
    for (file, comparison) in played {
        let mut rows = vec![["STEP", "WHAT", "MODEL", "CLUSTER"].map(String::from)];
        rows.extend(
            comparison.all_departures().map(|one| [one.step.to_string(), one.path, one.model, one.cluster]),
        );
        facts += comparison.facts;
        times += comparison.times.len();
        departures += rows.len() - 1;
        if rows.len() > 1 {
            let [a, b, c] =
                [0, 1, 2].map(|column| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0));
            let _ = writeln!(text, "{file}");
            for [step, what, model, cluster] in rows {
                let _ = writeln!(text, "  {step:a$}  {what:b$}  {model:c$}  {cluster}");
            }
        }
    }
    let style = if departures == 0 { GOOD } else { BAD };
    let _ = writeln!(
        text,
        "{style}{} on Kubernetes {version}: {} and {} compared, {}{style:#}",
        some(played.len(), "story", "stories"),
        some(facts, "fact", "facts"),
        some(times, "time", "times"),
        some(departures, "departure", "departures"),
    );
    text
}
