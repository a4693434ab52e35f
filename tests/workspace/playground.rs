//! Runs the commands that `why` prints in the playground.

use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Challenge, Progress, Status};
use tsunagu_why::{ManualStep, Selection, Target};

#[test]
fn every_fix_of_why_runs_and_the_first_solves_the_incident() {
    // In these challenges, nothing is stuck.
    let tasks = [
        "example",
        "blocked-drain",
        "released-pv",
        "move-namespace",
        "expand-statefulset",
    ];
    let selection = Selection {
        namespace: Some("default".into()),
        targets: vec![Target::All],
    };
    for (name, source) in CHALLENGES.iter().filter(|it| !tasks.contains(&it.0)) {
        let challenge = Challenge::parse(source).unwrap();
        let start = challenge.start(Lang::En).unwrap();
        let state = tsunagu_parser::read(&start.clone().run("kubectl why").question.unwrap().dump);
        let diagnostics = tsunagu_why::diagnose_selection(&state, &selection, Lang::En).unwrap();
        let results = diagnostics.items[0].fixes.iter().map(|fix| {
            let mut terminal = start.clone();
            for step in &fix.steps {
                if step.manual == Some(ManualStep::PowerOff) {
                    terminal.run("sim power-off node-a");
                }
                let output = terminal.run(step.command.as_deref().unwrap_or_default());
                assert_eq!(output.status, Status::Success, "{name}: {}", output.text);
                if let Some(save) = step.command.as_ref().filter(|it| it.contains(" > ")) {
                    assert_eq!(terminal.run(save).status, Status::Failure, "{name}: {save}");
                }
            }
            challenge.goal.as_ref().unwrap().check(&start, &terminal)
        });
        assert_eq!(Vec::from_iter(results)[0], Progress::Solved, "{name}");
    }
}
