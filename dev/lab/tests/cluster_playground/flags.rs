//! Tests that every flag of every verb either acts or is refused, and is one that kubectl has.

use super::session::Session;
use anyhow::Result;
use regex_lite::Regex;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;
use tsunagu_i18n::Lang;
use tsunagu_lab::Binaries;
use tsunagu_playground::{Output, Status, Terminal};

/// `flags.yaml`, which documents the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Trials {
    setup: String,
    observation: String,
    selections: Vec<String>,
    values: BTreeMap<String, String>,
    preparations: BTreeMap<String, String>,
    verbs: BTreeMap<String, Vec<String>>,
    idle: BTreeSet<String>,
}

#[test]
fn every_accepted_flag_acts() -> Result<()> {
    let trials: Trials = super::parse_yaml(include_str!("flags.yaml"))?;
    let mut terminal = Terminal::new(Lang::En);
    let setup = terminal.run(&trials.setup);
    assert_eq!(setup.status, Status::Success, "{}", setup.text);

    let mut idle = BTreeSet::new();
    for (verb, flags) in accepted_flags("") {
        for flag in flags.into_keys() {
            if !trials.acts(&terminal, &verb, &flag) {
                idle.insert(format!("{verb} {flag}"));
            }
        }
    }
    assert_eq!(idle, trials.idle);
    Ok(())
}

#[test]
fn no_flag_vanishes_with_a_value_of_false() {
    for verb in accepted_flags("").keys() {
        let output = Terminal::new(Lang::En).run(&format!("kubectl {verb} --wiat=false"));
        let is_rejected = output.text.contains("unknown flag: --wiat");
        assert!(
            is_rejected || verb.starts_with("top"),
            "{verb}: {}",
            output.text
        );
    }
}

#[test]
fn every_verb_that_takes_files_gets_the_faulty_ones() -> Result<()> {
    let tried = Session::read(super::EVERY_KIND)?.verbs;
    let is_tried = |verb: &String| tried.iter().any(|line| line.starts_with(verb));
    let untried: Vec<String> = accepted_flags("")
        .into_iter()
        .filter(|(verb, flags)| flags.contains_key("--filename") && !is_tried(verb))
        .map(|(verb, _)| verb)
        .collect();
    // The first needs an editor, and the others fail for a new Deployment.
    assert_eq!(untried, ["edit", "rollout resume", "rollout undo"]);
    Ok(())
}

#[test]
#[ignore = "needs kubectl: cargo xtask test cluster"]
fn flags_are_those_of_kubectl() -> Result<()> {
    let kubectl = Binaries::find()?.path("kubectl");
    let real_help = |words: &str| -> Result<String> {
        let mut command = Command::new(&kubectl);
        let output = command.args(words.split(' ')).arg("--help").output()?;
        Ok(String::from_utf8(output.stdout)?)
    };

    let mut differences = Vec::new();
    for (verb, accepted) in accepted_flags("") {
        if verb == "why" {
            continue;
        }
        let real = flags_in(&real_help(&verb)?);
        for (flag, letter) in &accepted {
            // The help omits a deprecated flag, but is only printed if all flags exist.
            let is_deprecated =
                || real_help(&format!("{verb} {flag}")).is_ok_and(|help| !help.is_empty());
            if !real
                .get(flag)
                .map_or_else(is_deprecated, |real| real == letter)
            {
                differences.push(format!("kubectl has no {verb} {flag} {letter:?}"));
            }
        }
        for word in real
            .iter()
            .flat_map(|(flag, letter)| letter.iter().chain([flag]))
        {
            let output = Terminal::new(Lang::En).run(&format!("kubectl {verb} x {word}=true"));
            if output.text.contains("error: unknown") && output.text.contains(" flag: ") {
                differences.push(format!("the playground denies {verb} {word}"));
            }
        }
    }
    assert_eq!(differences, [""; 0]);
    Ok(())
}

impl Trials {
    /// Returns whether one of the lines of a verb has another outcome with a flag than without it.
    fn acts(&self, terminal: &Terminal, verb: &str, flag: &str) -> bool {
        let value = self.values.get(&format!("{verb} {flag}"));
        let value = value
            .or(self.values.get(flag))
            .map_or("true", String::as_str);
        self.lines(verb).any(|line| {
            let (own, command) = line.split_once(" -- ").unwrap_or((&line, ""));
            let run = |extra: &str| {
                let mut terminal = terminal.clone();
                terminal.run(self.preparations.get(verb).map_or("", String::as_str));
                let output =
                    terminal.run(&format!("kubectl {verb} {own} {extra} -- {command}; date"));
                (output, terminal)
            };
            let (output, mut after) = run(&format!("{flag}={value}"));
            if is_mistake(&output) {
                return false;
            }
            let (plain_output, mut after_plain) = run("");
            shown(output, &after) != shown(plain_output, &after_plain)
                || after.run(&self.observation).text != after_plain.run(&self.observation).text
        })
    }

    fn lines(&self, verb: &str) -> impl Iterator<Item = String> {
        let lines = self.verbs.get(verb).into_iter().flatten();
        lines.flat_map(|line| {
            let selections = self.selections.iter();
            let variants = selections.map(|selection| line.replace("OBJECTS", selection));
            BTreeSet::from_iter(variants)
        })
    }
}

/// Returns whether a line has failed for another reason than a timeout.
fn is_mistake(output: &Output) -> bool {
    let has_error = output.text.to_lowercase().contains("error");
    output.status == Status::NotSimulated || (has_error && !output.text.contains("timed out"))
}

/// Returns what the reader gets from a line: its text, the next prompt, and the subject of `why`.
fn shown(output: Output, terminal: &Terminal) -> String {
    let subject = output
        .question
        .map(|question| (question.namespace, question.objects));
    format!("{}{}{subject:?}", output.text, terminal.prompt())
}

/// Returns the flags of a verb and of all verbs below it, by their help in the playground. Those
/// that every verb has are left out.
fn accepted_flags(verb: &str) -> BTreeMap<String, BTreeMap<String, Option<String>>> {
    let help = Terminal::new(Lang::En)
        .run(&format!("kubectl {verb} --help"))
        .text;
    let mut verbs = BTreeMap::new();
    let (_, commands) = help.split_once("Commands:\n").unwrap_or_default();
    for line in commands.lines().take_while(|line| !line.is_empty()) {
        let name = line.split_whitespace().next().unwrap_or_default();
        if name != "help" {
            verbs.extend(accepted_flags(format!("{verb} {name}").trim()));
        }
    }
    if verbs.is_empty() || verb == "create" {
        let mut flags = flags_in(&help);
        flags.retain(|flag, _| !["--help", "--kubeconfig", "--namespace"].contains(&flag.as_str()));
        verbs.insert(verb.into(), flags);
    }
    verbs
}

/// Returns the flags that a help text lists, each with its short form.
fn flags_in(help: &str) -> BTreeMap<String, Option<String>> {
    let entry = Regex::new(r"(?m)^ {2,6}(?:(-\w), )?(--[\w-]+)").expect("the pattern is valid");
    let (_, options) = help.split_once("Options:").unwrap_or_default();
    entry
        .captures_iter(options)
        .map(|found| {
            (
                found[2].into(),
                found.get(1).map(|letter| letter.as_str().into()),
            )
        })
        .collect()
}
