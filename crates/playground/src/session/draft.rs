//! Turns a session into the setup of a new challenge, or into the solution of its own.

use super::{Entry, Session, proposal};
use crate::placement::WORKSTATION;
use crate::{Challenge, ControlKey, Input, ScriptStep, Status, Terminal, yaml};
use serde::Serialize;
use std::collections::BTreeMap;
use tsunagu_i18n::localized;
use tsunagu_model::time::Millis;
use tsunagu_protocol::challenge_file;

/// Runs steps as it writes them down.
struct Script {
    terminal: Terminal,
    steps: Vec<ScriptStep>,
}

impl Session {
    /// Returns a challenge file that starts at the current moment, with proposed checks. It is
    /// without the commands that only read, unless the cluster would then differ.
    ///
    /// # Errors
    /// As for [`Challenge::parse`] and [`Challenge::start`], such as for a file that is too large.
    pub fn draft_challenge(&self) -> Result<String, String> {
        let lang = self.terminal.lang();
        let mut source = String::new();
        for is_concise in [true, false] {
            source = self.draft(is_concise)?;
            let start = Challenge::parse(&source).and_then(|it| it.start(lang));
            match start {
                Ok(start) if is_same(&start, &self.terminal) => return Ok(source),
                Err(error) if !is_concise => return Err(error),
                _ => {}
            }
        }
        let warning = localized!(
            "# この setup では元のクラスターを正確には再現できない。開始時の状態を確認しよう。\n",
            "# This setup does not reproduce your cluster exactly. Check how it starts.\n"
        );
        Ok(format!("{}{source}", warning.get(lang)))
    }

    fn draft(&self, is_concise: bool) -> Result<String, String> {
        let (base, lang) = (self.challenge(), self.terminal.lang());
        let (mut files, mut setup) = (base.files.clone(), base.setup.clone());
        let mut script = self.script(base.start(lang)?, is_concise);
        script.log_out();
        for step in script.steps {
            match step {
                ScriptStep::Save { file, text }
                    if is_concise && self.is_new_file(&file) && !files.contains_key(&file) =>
                {
                    files.insert(file, text);
                }
                step => setup.push(step),
            }
        }
        let (data, checks) = proposal::propose(self, &script.terminal.cluster);
        let head = localized!(
            "title: >-\n  自作のチャレンジ\n\
             description: >-\n  データを失わずに、アプリを復旧させよう。\nhints: []\n",
            "title: >-\n  My challenge\n\
             description: >-\n  Get the app running again, without losing its data.\nhints: []\n"
        );
        let sections = [
            section("data", &data),
            section("checks", &checks),
            section("scenario", &base.scenario),
            section("placement", &base.placement),
            section("platformClasses", &base.platform_classes),
            section("setup", &setup),
            section("files", &files),
        ];
        [Ok(head.get(lang).to_owned())]
            .into_iter()
            .chain(sections)
            .collect()
    }

    /// Returns whether the reader has created a file in the editor, and not with a command.
    fn is_new_file(&self, name: &str) -> bool {
        let first = self
            .entries()
            .iter()
            .find(|it| it.after.files().contains_key(name));
        first.is_some_and(|it| {
            matches!(it.input, Input::Save(..)) && !it.before.files().contains_key(name)
        })
    }

    /// Returns a challenge file with the inputs so far as its `solution`. The rest of its text stays.
    ///
    /// # Errors
    /// As for [`Challenge::parse`]. The file must have its keys at the start of its lines.
    pub fn record_solution(&self, source: &str) -> Result<String, String> {
        let steps = |is_concise| self.script(self.origin().clone(), is_concise).steps;
        let solution = Some(steps(true)).filter(|it| self.play(it).progress().is_solved());
        let solution = section("solution", &solution.unwrap_or_else(|| steps(false)))?;
        let text = challenge_file::replace_section(source, "solution", &solution);
        Challenge::parse(&text).map(|_| text)
    }

    fn script(&self, terminal: Terminal, is_concise: bool) -> Script {
        let mut script = Script {
            terminal,
            steps: Vec::new(),
        };
        for entry in self.entries() {
            if !(matches!(entry.input, Input::Save(..)) || is_concise && entry.only_reads()) {
                script.catch_up(&entry.before);
                script.push(entry.input.clone());
            }
        }
        script.catch_up(&self.terminal);
        script
    }
}

impl Entry {
    /// A command that prints nothing is taken to change its shell, as `cd` and `export` do.
    fn only_reads(&self) -> bool {
        self.is_command
            && !self.is_change
            && !self.output.text.is_empty()
            && self.prompt == self.after.prompt()
            && self.before.namespace() == self.after.namespace()
    }
}

impl Script {
    fn push(&mut self, input: Input) {
        let input = match input {
            Input::Click(line) if self.terminal.prompt() == "$" => Input::Run(line),
            input => input,
        };
        let status = self.terminal.perform(&input).status;
        self.steps.push(match input {
            Input::Run(line) if status == Status::Success => ScriptStep::Run(line),
            Input::Run(line) => ScriptStep::Try { r#try: line },
            Input::Click(aside) => ScriptStep::Aside { aside },
            Input::Save(file, text) => ScriptStep::Save { file, text },
            Input::Interrupt => ScriptStep::Press {
                press: ControlKey::CtrlC,
            },
            Input::EndOfFile => ScriptStep::Press {
                press: ControlKey::CtrlD,
            },
        });
    }

    /// Waits until the time of another terminal, and saves the files that it has.
    fn catch_up(&mut self, target: &Terminal) {
        let Millis(wait) = target.cluster.now() - self.terminal.cluster.now();
        if wait > 0 {
            self.push(Input::Click(format!("sleep {}", wait as f64 / 1000.0)));
        }
        let files = self.terminal.files();
        for (name, text) in target.files() {
            if files.get(&name) != Some(&text) {
                self.push(Input::Save(name, text));
            }
        }
    }

    /// Returns to the workstation's prompt.
    fn log_out(&mut self) {
        const MAX_KEYS: usize = 10;
        for _ in 0..MAX_KEYS {
            if !self.terminal.is_at_prompt() {
                self.push(Input::Interrupt);
            } else if self.terminal.is_remote() {
                self.push(Input::EndOfFile);
            }
        }
    }
}

/// Returns a key of a challenge file with its value, or nothing if that is null.
fn section(key: &str, value: &impl Serialize) -> Result<String, String> {
    if serde_json::json!(value).is_null() {
        return Ok(String::new());
    }
    yaml::print(&BTreeMap::from([(key, value)]))
}

/// Returns whether two terminals have the same cluster, and the same files on its machines.
fn is_same(a: &Terminal, b: &Terminal) -> bool {
    let state = |it: &Terminal| {
        let mut disks = it.cluster.runtime.disks.clone();
        disks.remove(WORKSTATION);
        (disks, it.cluster.store.version, it.files())
    };
    a.cluster.world() == b.cluster.world() && state(a) == state(b)
}
