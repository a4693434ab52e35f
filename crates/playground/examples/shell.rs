//! Runs the playground in a terminal.
//!
//! `shell [CHALLENGE.yaml]` verifies the challenge, reads lines from stdin, and runs the checks
//! after each. `shell --json` reads `{"scenario": NAME, "files": {PATH: TEXT}, "inputs": [TEXT]}`,
//! pastes each input into an empty cluster, and prints `[{"status": …, "output": …}]`.

use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::{env, error::Error, fs, io};
use tsunagu_i18n::Lang;
use tsunagu_playground::{Challenge, Input, Session};

/// The input of `shell --json`.
#[derive(Deserialize)]
struct Request {
    scenario: Option<String>,
    files: BTreeMap<String, String>,
    inputs: Vec<String>,
}

fn main() -> Result<(), Box<dyn Error>> {
    match env::args().nth(1).as_deref() {
        Some("--json") => answer(serde_json::from_reader(io::stdin())?),
        Some(path) => interact(&fs::read_to_string(path)?),
        None => interact("{title: Shell, description: An empty cluster}"),
    }
}

/// Starts a challenge file, and runs each line of stdin in it.
fn interact(source: &str) -> Result<(), Box<dyn Error>> {
    let mut session = Session::start(source, Lang::En)?;
    let has_goal = !session.challenge().checks.is_empty();
    if has_goal && let Err(problem) = session.verify() {
        println!("{}", problem.en);
    }

    for line in io::stdin().lines() {
        let line = line?;
        if session.is_full() {
            return Err("the session has reached its limit".into());
        }
        println!("{} {line}", session.terminal().prompt());
        session.push(Input::Run(line));

        let output = &session.entries().last().ok_or("no entry")?.output;
        print!("{}", output.text);
        if output.question.is_some() {
            println!("[Only the site has the diagnosis.]");
        }
        if has_goal {
            println!("{:?}", session.progress());
        }
    }
    Ok(())
}

fn answer(request: Request) -> Result<(), Box<dyn Error>> {
    let challenge = json!({
        "title": "Shell",
        "description": "",
        "scenario": request.scenario,
        "files": request.files,
    });
    let mut terminal = Challenge::parse(&challenge.to_string())?.start(Lang::En)?;

    let mut results = Vec::new();
    for input in &request.inputs {
        let output = terminal.run(input);
        results.push(json!({"status": output.status.to_string(), "output": output.text}));
    }
    println!("{:#}", Value::Array(results));
    Ok(())
}
