//! Runs the commands that `why` prints in the playground.

use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Challenge, Progress, Status};
use tsunagu_why::ManualStep;

#[test]
fn the_first_fix_of_why_solves_each_incident() {
    // In these challenges, nothing is stuck.
    let tasks = [
        "example",
        "blocked-drain",
        "released-pv",
        "move-namespace",
        "expand-statefulset",
    ];
    for (name, source) in CHALLENGES.iter().filter(|it| !tasks.contains(&it.0)) {
        let challenge = Challenge::parse(source).unwrap();
        let start = challenge.start(Lang::En).unwrap();
        let mut shell = start.clone();
        let dump = shell.run("kubectl why").question.unwrap().dump;
        let diagnostics = tsunagu_why::diagnose_all(&tsunagu_kubectl::read(&dump), Lang::En);
        for step in &diagnostics.items[0].fixes[0].steps {
            if step.manual == Some(ManualStep::PowerOff) {
                shell.run("sim power-off node-a");
            }
            let output = shell.run(step.command.as_deref().unwrap_or_default());
            assert_eq!(output.status, Status::Success, "{name}: {}", output.text);
        }
        assert_eq!(
            challenge.goal.unwrap().check(&start, &shell),
            Progress::Solved,
            "{name}"
        );
    }
}
