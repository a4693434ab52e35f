//! Runs the playground in a terminal.
//!
//! `shell [CHALLENGE.yaml]` verifies the challenge, reads lines from stdin, and runs the checks after each. `shell --json`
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
    if let Some(Err(problem)) = challenge.as_ref().map(|it| it.verify(&start)) {
        println!("{}", problem.en);
    }
    let (mut terminal, mut done) = (start.clone(), 0);
    for line in io::stdin().lines() {
        let (line, prompt) = (line?, terminal.prompt());
        let output = terminal.run(&line);
        print!("{prompt} {line}\n{}", output.text);
        if output.question.is_some() {
            println!("[Only the site has the diagnosis.]");
        }
        if let Some(challenge) = &challenge {
            let progress = challenge.progress(&start, &terminal, done);
            done = progress.leading();
            println!("{progress:?}");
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
