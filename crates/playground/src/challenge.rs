//! Exercises, which are data files, and the check of their goals. See `docs/challenges.md`.

pub(crate) mod data;

use crate::placement::Placement;
use crate::scenario::Scenario;
use crate::terminal::{Output, Terminal};
use crate::{Difficulty, Input, Progress, Status, limits, yaml};
use serde::de::{self, MapAccess, Visitor, value::MapAccessDeserializer};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use tsunagu_i18n::{Lang, Text, localized};

macro_rules! challenges {
    ($($name:literal),* $(,)?) => {
        [$(($name, include_str!(concat!("../challenges/", $name, ".yaml")))),*]
    };
}

/// The name and the source of each start without a goal. That in a [`Scenario`] has its name.
pub const FREE_PLAY: [(&str, &str); 6] = challenges![
    "example",
    "empty",
    "single-node",
    "late-binding",
    "quorum",
    "intro"
];

/// The name and the source of each built-in challenge, in the order of the course.
pub const CHALLENGES: [(&str, &str); 20] = challenges![
    "first-volume",
    "pending-pvc",
    "outside-mount",
    "stuck-rollout",
    "permission-denied",
    "wrong-zone",
    "full-disk",
    "new-disk",
    "changed-password",
    "blocked-drain",
    "dead-node",
    "partitioned-node",
    "released-pv",
    "restore-snapshot",
    "terminating-pvc",
    "move-namespace",
    "expand-statefulset",
    "resume-agent",
    "maintenance",
    "lost-site",
];

/// The source of the complete example in `docs/`, from which an author starts.
pub const TEMPLATE: &str = include_str!("../../../docs/challenge.yaml");

/// A starting state, and what to achieve from it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Challenge {
    /// A few words that name the incident.
    pub title: Prose,
    /// The situation and the task.
    pub description: Prose,
    /// For a built-in challenge, the slug of the site's lesson that explains it.
    pub lesson: Option<String>,
    /// For a built-in challenge, the title of the unit of the course that starts with it.
    pub unit: Option<Prose>,
    /// For a built-in challenge, how hard it is.
    pub difficulty: Option<Difficulty>,
    /// The cluster and the files to start with, instead of the default cluster.
    pub scenario: Option<Scenario>,
    /// The machines, instead of those of the scenario.
    pub placement: Option<Placement>,
    /// Whether a StorageClass of a well-known platform appears when a PVC names it, as by default.
    pub platform_classes: Option<bool>,
    /// The contents of the files, by name.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// The commands that lead to the starting state.
    #[serde(default)]
    pub setup: Vec<ScriptStep>,
    /// The names of the files that the setup has written in the cluster, and that must not be lost.
    #[serde(default)]
    pub data: Vec<String>,
    /// The goal. Without any, the challenge is for free exploration.
    #[serde(default)]
    pub checks: Vec<Check>,
    /// Ways to pass every check that do not count as a solution.
    #[serde(default)]
    pub traps: Vec<Trap>,
    /// Whether the checks are steps: an input can pass only the next one, which then stays passed.
    #[serde(default)]
    pub guided: bool,
    /// Whether the picture shows only what the API server knows about the machines.
    #[serde(default)]
    pub hide_machines: bool,
    /// The failure domains whose switches the picture shows while nothing is selected.
    #[serde(default)]
    pub switches: Vec<String>,
    /// Hints, from the vaguest to the most specific.
    #[serde(default)]
    pub hints: Vec<Prose>,
    /// Commands that reach the goal.
    #[serde(default)]
    pub solution: Vec<ScriptStep>,
    /// Plausible commands that lose data.
    #[serde(default)]
    pub mistake: Vec<ScriptStep>,
    /// What the reader is told at the end.
    pub debrief: Option<Debrief>,
}

/// An item of a setup, a solution or a mistake.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(
    untagged,
    deny_unknown_fields,
    expecting = "expected a command, or one of {try: …}, {aside: …}, {file: …, text: …} and {press: ctrl-c or ctrl-d}"
)]
pub enum ScriptStep {
    /// Types lines that must succeed.
    Run(String),
    /// Types lines that may fail.
    Try {
        /// The lines.
        r#try: String,
    },
    /// Runs a command that may fail in a second shell, whatever the terminal is doing.
    Aside {
        /// The command.
        aside: String,
    },
    /// Saves a file in the editor.
    Save {
        /// Its name.
        file: String,
        /// Its contents.
        text: String,
    },
    /// Presses a key.
    Press {
        /// The key.
        press: ControlKey,
    },
}

/// A key that a [`ScriptStep`] can press.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ControlKey {
    /// Interrupts.
    CtrlC,
    /// Ends the input.
    CtrlD,
}

impl ScriptStep {
    /// Returns what a reader would do.
    #[must_use]
    pub fn input(&self) -> Input {
        match self.clone() {
            ScriptStep::Run(line) | ScriptStep::Try { r#try: line } => Input::Run(line),
            ScriptStep::Aside { aside } => Input::Click(aside),
            ScriptStep::Save { file, text } => Input::Save(file, text),
            ScriptStep::Press {
                press: ControlKey::CtrlC,
            } => Input::Interrupt,
            ScriptStep::Press {
                press: ControlKey::CtrlD,
            } => Input::EndOfFile,
        }
    }

    pub(crate) fn allows(&self, status: Status) -> bool {
        status == Status::Success || !matches!(self, ScriptStep::Run(_) | ScriptStep::Save { .. })
    }
}

/// One condition of a goal.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Check {
    /// The sentence in the reader's checklist.
    pub text: Prose,
    /// What to do, which is shown while this is the first check that fails.
    pub instruction: Option<Prose>,
    /// A script for `sh -e`, which can call the functions of `challenge/checks.sh`. It runs on a
    /// copy of the cluster, and passes with exit code 0.
    pub command: String,
    /// Files of [`Challenge::data`] whose whole original text the script must print.
    #[serde(default)]
    pub prints: Vec<String>,
    /// In a guided challenge, texts that must each be in the reader's last command, its prompt or
    /// its output.
    #[serde(default)]
    pub seen: Vec<String>,
    /// In a guided challenge, the files that appear with this step, by name.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
}

impl Check {
    pub(crate) fn is_seen_in(&self, transcript: &str) -> bool {
        self.seen.iter().all(|it| transcript.contains(it))
    }

    /// Runs it on the state `now`, which must have been reached from the challenge's `start`.
    ///
    /// # Errors
    /// Says which part fails, if the script or [`Check::prints`] tells.
    fn run(&self, start: &Terminal, now: &Terminal) -> Result<(), Option<String>> {
        let output = run_script(&self.command, now);
        if output.status != Status::Success {
            let mut lines = output.text.lines().rev();
            return Err(lines.find_map(|line| Some(line.strip_prefix("fail: ")?.into())));
        }
        for name in &self.prints {
            let originals = data::originals(&start.cluster, name);
            if !originals.iter().all(|file| data::is_in(file, &output.text)) {
                let reason = localized!(
                    "`{name}` の元の内容が、欠けているか変わっている。",
                    "Some of the original contents of `{name}` are missing or changed."
                );
                return Err(Some(reason.get(now.lang()).into()));
            }
        }
        Ok(())
    }
}

/// Runs the script of a check or a trap on a copy of the cluster.
pub(crate) fn run_script(script: &str, terminal: &Terminal) -> Output {
    let (language, functions) = (terminal.lang().tag(), include_str!("challenge/checks.sh"));
    terminal.try_script(&format!("language={language}\n{functions}\n{script}"))
}

/// A workaround that leaves the problem in place, or a risk that the reader got away with.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trap {
    /// What is wrong with it.
    pub text: Prose,
    /// A script like that of a [`Check`], which exits with 0 if the reader has taken this way.
    pub command: String,
}

/// The explanation of a solved challenge.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Debrief {
    /// Why the incident happened.
    pub cause: Prose,
    /// The plausible fix that makes it worse.
    pub trap: Option<Prose>,
    /// What to do on a real cluster.
    pub production: Option<Prose>,
}

/// A text for the reader, in which backticks mark code. In a file, it is a string, or
/// `{en: …, ja: …}` with at least one of the two.
#[derive(Debug)]
pub struct Prose(Text);

impl Challenge {
    /// Returns the source of one of the [`FREE_PLAY`] and the [`CHALLENGES`].
    #[must_use]
    pub fn built_in(name: &str) -> Option<&'static str> {
        let mut all = FREE_PLAY.iter().chain(&CHALLENGES);
        all.find(|it| it.0 == name).map(|it| it.1)
    }

    /// Parses a challenge in YAML or JSON.
    ///
    /// # Errors
    /// Returns the place and the reason if the text is not in the format, or exceeds the [`limits`].
    pub fn parse(text: &str) -> Result<Challenge, String> {
        if text.len() > limits::CHALLENGE_BYTES {
            return Err(format!(
                "the file has more than {} bytes",
                limits::CHALLENGE_BYTES
            ));
        }
        let challenge: Challenge = yaml::parse(text)?;
        let sizes = challenge.solution.iter().map(|it| match it {
            ScriptStep::Save { file, .. } => file.len(),
            step => step.input().size(),
        });
        for (key, count, limit) in [
            (
                "checks and traps",
                challenge.checks.len() + challenge.traps.len(),
                limits::CHECKS,
            ),
            ("hints", challenge.hints.len(), limits::HINTS),
            ("switches", challenge.switches.len(), limits::DOMAINS),
            ("solution", challenge.solution.len(), limits::SOLUTION_STEPS),
            (
                "bytes in the commands of solution",
                sizes.sum(),
                limits::SOLUTION_BYTES,
            ),
        ] {
            if count > limit {
                return Err(format!("{key}: there are more than {limit}"));
            }
        }
        for check in &challenge.checks {
            if let Some(name) = check.prints.iter().find(|it| !challenge.data.contains(it)) {
                return Err(format!("prints: {name} is not listed in data"));
            }
            if !(challenge.guided || check.seen.is_empty() && check.files.is_empty()) {
                return Err("checks: seen and files need guided: true".into());
            }
        }
        Ok(challenge)
    }

    /// Returns whether it has neither a goal nor data to keep.
    #[must_use]
    pub fn is_free_play(&self) -> bool {
        self.checks.is_empty() && self.data.is_empty()
    }

    /// Returns every step in it, and each of its files as the input that would save it.
    pub fn inputs(&self) -> impl Iterator<Item = Input> {
        let files = self
            .checks
            .iter()
            .flat_map(|it| &it.files)
            .chain(&self.files);
        let steps = self.setup.iter().chain(&self.solution).chain(&self.mistake);
        files
            .map(|(name, text)| Input::Save(name.clone(), text.clone()))
            .chain(steps.map(ScriptStep::input))
    }

    /// Runs the setup on a new cluster.
    ///
    /// # Errors
    /// Returns the first command that does not succeed, with its output. Also fails if the placement
    /// is not valid or lacks a switch, or the setup has not written a file of [`Challenge::data`].
    pub fn start(&self, lang: Lang) -> Result<Terminal, String> {
        let scenario = self.scenario.map(Scenario::definition).unwrap_or_default();
        let placement = self.placement.clone().unwrap_or(scenario.placement);
        placement
            .validate()
            .map_err(|reason| format!("placement: {reason}"))?;
        if let Some(name) = self
            .switches
            .iter()
            .find(|it| !placement.names().contains(&it.as_str()))
        {
            return Err(format!("switches: the placement has no {name}"));
        }
        let mut terminal = Terminal::with_placement(placement, lang);
        terminal
            .cluster
            .set_up_platform(&scenario.classes, self.platform_classes.unwrap_or(true));
        for (name, text) in scenario.files.iter().chain(&self.files) {
            let output = terminal.write_file(name, text);
            if output.status != Status::Success {
                return Err(format!("files: {}", output.text));
            }
        }
        for step in &self.setup {
            let output = terminal.perform(&step.input());
            if !step.allows(output.status) {
                return Err(format!("setup: {}\n{}", step.input().line(), output.text));
            }
        }
        if terminal.is_idle() {
            // The setup would give the answer away.
            terminal.run("history -c");
        }
        let is_missing = |name: &&String| data::originals(&terminal.cluster, name).is_empty();
        match self.data.iter().find(is_missing) {
            Some(name) => Err(format!(
                "data: the setup has not written a file {name}. List names without directories."
            )),
            None => Ok(terminal),
        }
    }

    /// Checks the state `now`, which must have been reached from the challenge's `start`. In a
    /// guided challenge, the first `done` checks have passed before the input whose transcript is `seen`.
    pub(crate) fn progress(
        &self,
        start: &Terminal,
        now: &Terminal,
        done: usize,
        seen: &str,
    ) -> Progress {
        let loss = data::loss(&start.cluster, &now.cluster, &self.data);
        let results: Vec<_> = (self.checks.iter().enumerate())
            .map(|(index, check)| match self.guided {
                _ if loss.is_some() => Err(None),
                true if index < done => Ok(()),
                true if index > done || !check.is_seen_in(seen) => Err(None),
                _ => check.run(start, now),
            })
            .collect();
        let passed: Vec<_> = results.iter().map(Result::is_ok).collect();
        let is_taken = |trap: &&Trap| run_script(&trap.command, now).status == Status::Success;
        let trap = (self.traps.iter()).find(|trap| !passed.contains(&false) && is_taken(trap));
        Progress {
            passed,
            reasons: results.into_iter().map(|result| result.err()?).collect(),
            loss: loss.map(|it| it.get(now.lang()).into()),
            trap: trap.map(|it| it.text.get(now.lang()).into()),
        }
    }
}

impl Prose {
    /// Returns the text in `lang`, or else in the other language.
    #[must_use]
    pub fn get(&self, lang: Lang) -> &str {
        Some(self.0.get(lang))
            .filter(|it| !it.is_empty())
            .unwrap_or(self.0.get(lang.other()))
    }
}

// `#[serde(untagged)]` would report a misspelled key without its name or its line.
impl<'de> Deserialize<'de> for Prose {
    fn deserialize<D: de::Deserializer<'de>>(deserializer: D) -> Result<Prose, D::Error> {
        let prose = deserializer.deserialize_any(ProseVisitor)?;
        let (characters, spans) = (limits::PROSE_CHARACTERS, limits::CODE_SPANS);
        let fits =
            |it: &str| it.chars().count() <= characters && it.matches('`').count() <= 2 * spans;
        if fits(&prose.0.en) && fits(&prose.0.ja) {
            return Ok(prose);
        }
        Err(de::Error::custom(format!(
            "a text can have at most {characters} characters and {spans} spans of code"
        )))
    }
}

struct ProseVisitor;

impl<'de> Visitor<'de> for ProseVisitor {
    type Value = Prose;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a string, or a mapping with `en` or `ja`")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Prose, E> {
        Ok(Prose(localized!("{text}", "{text}")))
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Prose, A::Error> {
        #[derive(Default, Deserialize)]
        #[serde(default, deny_unknown_fields)]
        struct Translations {
            en: String,
            ja: String,
        }
        let Translations { en, ja } = Deserialize::deserialize(MapAccessDeserializer::new(map))?;
        if en.is_empty() && ja.is_empty() {
            return Err(de::Error::invalid_length(0, &self));
        }
        Ok(Prose(Text { en, ja }))
    }
}
