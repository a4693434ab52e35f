//! Runs the playground in a terminal.
//!
//! `shell [CHALLENGE.yaml]` reads lines from stdin, and checks the goal after each. `shell --json`
//! reads `{"files": {PATH: TEXT}, "inputs": [TEXT]}`, pastes each input into an empty cluster, and
//! prints `[{"status": …, "output": …}]`.

use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::{env, error::Error, fs, io};
use tsunagu_i18n::Lang;
use tsunagu_playground::{Challenge, Terminal};

#[derive(Deserialize)]
struct Request {
    scenario: Option<String>,
    files: BTreeMap<String, String>,
    inputs: Vec<String>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let challenge = match env::args().nth(1).as_deref() {
        Some("--json") => return answer(serde_json::from_reader(io::stdin())?),
        Some(path) => Some(Challenge::parse(&fs::read_to_string(path)?)?),
        None => None,
    };
    let start = challenge
        .as_ref()
        .map_or(Ok(Terminal::new(Lang::En)), |it| it.start(Lang::En))?;
    let mut terminal = start.clone();
    for line in io::stdin().lines() {
        let (line, prompt) = (line?, terminal.prompt());
        let output = terminal.run(&line);
        print!("{prompt} {line}\n{}", output.text);
        if output.question.is_some() {
            println!("[Only the site has the diagnosis.]");
        }
        if let Some(goal) = challenge.as_ref().and_then(|it| it.goal.as_ref()) {
            println!("{:?}", goal.check(&start, &terminal));
        }
    }
    Ok(())
}

fn answer(request: Request) -> Result<(), Box<dyn Error>> {
    if let Some(name) = request.scenario {
        return Err(format!("there is no scenario {name}").into());
    }
    let mut terminal = Terminal::new(Lang::En);
    for (path, text) in &request.files {
        terminal.write_file(path, text);
    }
    let outputs = request.inputs.iter().map(|input| terminal.run(input));
    println!(
        "{:#}",
        Value::from_iter(
            outputs.map(|it| json!({"status": it.status.to_string(), "output": it.text}))
        )
    );
    Ok(())
}
