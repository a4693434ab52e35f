//! Runs the playground in a terminal, to try out a challenge file. It reads commands from stdin.

use std::{env, error::Error, fs, io};
use tsunagu_i18n::Lang;
use tsunagu_playground::Challenge;

fn main() -> Result<(), Box<dyn Error>> {
    let path = env::args().nth(1).ok_or("usage: shell CHALLENGE.yaml")?;
    let challenge = Challenge::parse(&fs::read_to_string(path)?)?;
    let start = challenge.start(Lang::En)?;
    let mut shell = start.clone();
    for line in io::stdin().lines() {
        let line = line?;
        let output = shell.run(&line);
        println!("$ {line}\n{}[{}]", output.text, output.status);
        if let Some(goal) = &challenge.goal {
            println!("{:?}", goal.check(&start, &shell));
        }
    }
    Ok(())
}
