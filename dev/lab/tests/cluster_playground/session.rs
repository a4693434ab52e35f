//! The commands that both sides run, and their answers.

use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::Value;
use std::{fmt, fs};

/// A Deployment without pods, in which `NAME` stands for its name.
const DEPLOYMENT: &str = "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, \
    spec: {replicas: 0, selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: \
    {app: NAME}}, spec: {containers: [{name: main, image: nginx}]}}}}\n";

/// The manifests that the sessions apply.
const MANIFESTS: [&str; 4] = [
    "objects.yaml",
    "unschedulable.yaml",
    "failing.yaml",
    "second-template.yaml",
];

/// A file such as `session.yaml`, which documents the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(crate) struct Session {
    setup: Vec<String>,
    objects: Vec<String>,
    commands: Vec<String>,
    pub(crate) other_kinds: Vec<String>,
    faults: Vec<(String, String)>,
    pub(crate) verbs: Vec<String>,
}

/// A command line and its standard output.
pub(crate) struct Answer {
    pub(crate) command: String,
    pub(crate) output: String,
}

impl Session {
    pub(crate) fn read(name: &str) -> Result<Session> {
        super::parse_yaml(&fs::read_to_string(super::path(&format!("{name}.yaml")))?)
    }

    /// Returns the name and the text of each file that the commands read.
    pub(crate) fn files(&self) -> Result<Vec<(String, String)>> {
        let [first, second, third] =
            ["first", "second", "third"].map(|name| DEPLOYMENT.replace("NAME", name));
        let mut files = vec![("good.yaml".into(), format!("{first}{third}"))];
        for name in MANIFESTS {
            files.push((name.into(), fs::read_to_string(super::path(name))?));
        }
        for (index, (old, new)) in self.faults.iter().enumerate() {
            let faulty = second.replacen(old, new, 1);
            files.push((faulty_file(index), format!("{first}{faulty}{third}")));
        }
        Ok(files)
    }

    /// Gives each line to a `shell`, which returns its output.
    pub(crate) fn run(&self, mut shell: impl FnMut(&str) -> Result<String>) -> Result<Vec<Answer>> {
        for line in &self.setup {
            let output = shell(&format!("{line} 2>&1 && echo finished"))?;
            ensure!(output.contains("finished"), "{line}: {output}");
        }

        let mut answers = Vec::new();
        for object in &self.objects {
            for command in [
                format!("kubectl describe {object}"),
                format!("kubectl get {object} -o json"),
            ] {
                let output = compact(shell(&format!("{command} 2>/dev/null"))?);
                answers.push(Answer { command, output });
            }
        }
        for command in self.commands.iter().cloned() {
            let output = shell(&format!("{command} 2>&1; echo $?"))?;
            answers.push(Answer { command, output });
        }
        for verb in &self.verbs {
            for file in (0..self.faults.len())
                .map(faulty_file)
                .chain(["good.yaml".into()])
            {
                let command = format!("kubectl {verb} -n default -f {file}");
                let output = shell(&with_fresh_deployments(&command))?;
                answers.push(Answer { command, output });
            }
        }
        Ok(answers)
    }
}

fn faulty_file(index: usize) -> String {
    format!("fault-{index}.yaml")
}

/// Returns a script that prints the exit code of a command, and the Deployments that its output
/// names. The errors are not compared, since those of the playground start with a line number.
fn with_fresh_deployments(command: &str) -> String {
    format!(
        "{{ kubectl delete deployment first second third; kubectl create -f good.yaml; }} \
         >/dev/null 2>&1; {command} >out 2>/dev/null; \
         echo $? $(grep -oE 'first|second|third' out | uniq)"
    )
}

/// Puts JSON on one line.
fn compact(output: String) -> String {
    match serde_json::from_str::<Value>(&output) {
        Ok(json) => format!("{json}\n"),
        Err(_) => output,
    }
}

impl Answer {
    /// Reads answers as they are displayed.
    pub(crate) fn parse_all(text: &str) -> Vec<Answer> {
        let mut answers: Vec<Answer> = Vec::new();
        for line in text.split_inclusive('\n') {
            if let Some(command) = line.strip_prefix("$ ") {
                answers.push(Answer {
                    command: command.trim_end().into(),
                    output: String::new(),
                });
            } else if let Some(answer) = answers.last_mut() {
                answer.output += line;
            }
        }
        answers
    }

    /// Returns the object that the output is, or the first in the `List` that it is.
    pub(crate) fn object(&self) -> Option<Value> {
        let json: Value = serde_json::from_str(&self.output).ok()?;
        let object = json.pointer("/items/0").unwrap_or(&json);
        object.is_object().then(|| object.clone())
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "$ {}\n{}", self.command, self.output)
    }
}
