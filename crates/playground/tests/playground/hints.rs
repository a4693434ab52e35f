//! Solves each challenge as a reader would: by its hints, with the editor and its buttons.

use super::start;
use serde::Deserialize;
use std::collections::BTreeMap;
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Input, Status, Workspace};
use tsunagu_protocol::quoted_commands;

/// `hints.yaml` explains these.
#[derive(Deserialize)]
#[serde(untagged, deny_unknown_fields)]
enum Step {
    Type(String),
    Hint {
        hint: usize,
    },
    Apply {
        apply: String,
        from: Option<String>,
        to: Option<String>,
    },
    Edit {
        edit: String,
        from: String,
        to: String,
    },
}

/// Returns the commands between backticks. An `edit` step stands for `kubectl edit`.
fn commands(hint: &str) -> Vec<&str> {
    quoted_commands(hint)
        .filter(|command| !command.starts_with("kubectl edit"))
        .collect()
}

fn submit(workspace: &mut Workspace, input: Input) {
    assert!(workspace.submit(input));
    let entry = workspace.session().entries().last().expect("an entry");
    assert_eq!(
        entry.output.status,
        Status::Success,
        "{:?}: {}",
        entry.input,
        entry.output.text
    );
}

fn run(workspace: &mut Workspace, line: &str) {
    submit(workspace, Input::Run(line.into()));
}

fn replace(workspace: &mut Workspace, file: &str, from: &str, to: &str) {
    let text = &workspace.files()[file];
    let (before, after) = text.rsplit_once(from).expect(from);
    workspace.edit(file, &[before, to, after].concat());
}

fn follow(name: &str, steps: &[Step]) {
    let session = start(name);
    let challenge = session.challenge();
    let instructions = challenge.checks.iter().flat_map(|it| &it.instruction);
    let mut unread = BTreeMap::from_iter((1..).zip(instructions.chain(&challenge.hints)));
    let workspace = &mut Workspace::new(session.clone(), [].into());
    for step in steps {
        match step {
            Step::Type(line) => run(workspace, line),
            Step::Hint { hint } => {
                let text = unread.remove(hint).expect("an unread hint");
                let [en, ja] = [Lang::En, Lang::Ja].map(|it| commands(text.get(it)));
                assert_eq!(en, ja);
                en.iter().for_each(|line| run(workspace, line));
            }
            Step::Apply { apply, from, to } => {
                if let (Some(from), Some(to)) = (from, to) {
                    replace(workspace, apply, from, to);
                }
                let click = Input::Click(format!("kubectl apply -f {apply}"));
                submit(workspace, click);
            }
            Step::Edit { edit, from, to } => {
                run(workspace, &format!("kubectl edit {edit}"));
                let file = workspace
                    .session()
                    .terminal()
                    .edited_file()
                    .expect(edit)
                    .to_owned();
                replace(workspace, &file, from, to);
                run(workspace, "");
            }
        }
    }
    let progress = workspace.session().progress();
    assert!(progress.is_solved(), "{progress:?}");
    assert!(unread.is_empty(), "unread hints: {:?}", unread.keys());
}

#[test]
fn the_hints_of_each_challenge_solve_it() {
    let documents = tsunagu_manifests::json::parse(include_str!("hints.yaml")).expect("valid");
    let all = BTreeMap::<String, Vec<Step>>::deserialize(&documents[0].value).expect("valid");
    assert_eq!(all.len(), CHALLENGES.len());
    let mut failed = Vec::from(CHALLENGES.map(|it| it.0));
    failed.retain(|name| std::panic::catch_unwind(|| follow(name, &all[*name])).is_err());
    assert!(failed.is_empty(), "{failed:?}");
}
