//! Runs the commands that `kubectl why` offers in the playground.

use tsunagu_i18n::Lang;
use tsunagu_playground::{Block, CHALLENGES, Challenge, Status};

#[test]
fn the_commands_of_why_solve_each_stuck_incident() {
    for (name, before) in [
        ("pending-pvc", ""),
        ("stuck-rollout", ""),
        ("wrong-zone", ""),
        ("blocked-drain", "kubectl drain node-a"),
        ("dead-node", ""),
        ("partitioned-node", ""),
        ("terminating-pvc", ""),
    ] {
        let (_, source) = CHALLENGES.iter().find(|it| it.0 == name).unwrap();
        let challenge = Challenge::parse(source).unwrap();
        let start = challenge.start(Lang::En).unwrap();
        let mut terminal = start.clone();
        terminal.run(before);
        let question = serde_json::json!(terminal.run("kubectl why").question).to_string();
        let answer = tsunagu_why_page::answer(&question, Lang::En).unwrap();
        for block in serde_json::from_str::<Vec<Block>>(&answer).unwrap() {
            let Block::Steps(steps) = block else { continue };
            for command in steps.iter().flat_map(|it| &it.command) {
                let output = terminal.run(command);
                assert_eq!(output.status, Status::Success, "{command}: {}", output.text);
                // A step that saves a manifest must not overwrite an earlier copy.
                if command.contains(" > ") {
                    assert_eq!(terminal.run(command).status, Status::Failure, "{command}");
                }
            }
        }
        let progress = challenge.progress(&start, &terminal, 0);
        assert!(progress.is_solved(), "{name}: {progress:?}\n{answer}");
    }
}
