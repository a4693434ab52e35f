//! Runs the commands that `kubectl why` prints in the playground.

use tsunagu_i18n::Lang;
use tsunagu_playground::{
    Block, CHALLENGES, Challenge, Input, Output, Question, Session, Status, Step,
};
use tsunagu_why::{Cause, ManualStep, Selection, Target};

fn start(name: &str) -> Session {
    Session::start(Challenge::built_in(name).unwrap(), Lang::En).unwrap()
}

fn run(session: &mut Session, line: &str) -> Output {
    session.push(Input::Run(line.into()));
    session.entries().last().unwrap().output.clone()
}

fn answer(question: &Question) -> String {
    tsunagu_why_page::answer(&serde_json::json!(question).to_string(), Lang::En).unwrap()
}

/// Asks why, and returns the commands of its fixes. Of two alternatives, it takes the second.
fn buttons(session: &mut Session) -> Vec<String> {
    let answer = answer(&run(session, "kubectl why").question.unwrap());
    let mut blocks: Vec<Block> = serde_json::from_str(&answer).unwrap();
    // The last commands only read.
    blocks.pop();
    split_off_alternative(&mut blocks);
    commands(blocks, |it| it.skips == 0)
}

/// Removes and returns the steps that are an alternative to the first fix.
fn split_off_alternative(blocks: &mut Vec<Block>) -> Option<Block> {
    let is_heading = |it: &Block| matches!(it, Block::Text(text) if text == "Alternative:");
    let heading = blocks.iter().position(is_heading)?;
    blocks.drain(heading..=heading + 1).next_back()
}

fn commands(blocks: Vec<Block>, is_taken: fn(&Step) -> bool) -> Vec<String> {
    let commands = blocks.into_iter().flat_map(|block| match block {
        Block::Text(_) => Vec::new(),
        Block::Steps(steps) => steps
            .into_iter()
            .filter(is_taken)
            .flat_map(|it| it.command)
            .collect(),
        Block::Commands(commands) => commands,
    });
    commands.collect()
}

/// Returns each challenge in which something is stuck, with its question.
fn incidents() -> impl Iterator<Item = (&'static str, Session, Question)> {
    let names = [
        "pending-pvc",
        "stuck-rollout",
        "wrong-zone",
        "blocked-drain",
        "dead-node",
        "partitioned-node",
        "terminating-pvc",
    ];
    names.into_iter().map(|name| {
        let mut session = start(name);
        if name == "blocked-drain" {
            run(&mut session, "kubectl drain node-a");
        }
        let question = run(&mut session, "kubectl why").question.unwrap();
        (name, session, question)
    })
}

#[test]
fn the_buttons_of_why_solve_each_incident() {
    for (name, mut session, question) in incidents() {
        let answer = answer(&question);
        assert!(!answer.contains("such files"), "{answer}");
        for command in buttons(&mut session) {
            assert_eq!(
                run(&mut session, &command).status,
                Status::Success,
                "{command}"
            );
        }
        assert!(
            session.progress().is_solved(),
            "{name}: {:?}\n{answer}",
            session.progress()
        );
    }
}

#[test]
fn why_names_only_commands_that_the_playground_has() {
    let pod = |volume| {
        format!(
            "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: a}}, spec: {{containers: [{{name: a, image: nginx, volumeMounts: [{{name: v, mountPath: /v}}]}}], volumes: [{{name: v, {volume}}}]}}}}' | k apply -f - && sleep 5m"
        )
    };
    let faults: [(&str, &str); 12] = [
        ("blocked-drain", "k drain node-a"),
        ("dead-node", "k delete pod db-0 --force"),
        ("quorum", "sim disconnect vpn; sleep 10m"),
        ("example", "sim power-off zone-1; sleep 10m"),
        ("example", "sim fail-driver; k drain node-a; sleep 10m"),
        (
            "example",
            "sim fail-driver; k scale sts db --replicas 2; sleep 5m",
        ),
        ("example", "k cordon node-a node-b; k delete pod db-0"),
        ("example", "k delete pv pv-1 --wait=false"),
        ("example", &pod("nfs: {server: NFS_SERVER, path: /}")),
        ("example", &pod("hostPath: {path: /none, type: Directory}")),
        ("example", &pod("configMap: {name: none}")),
        ("example", &pod("persistentVolumeClaim: {claimName: none}")),
    ];
    for (name, fault) in CHALLENGES
        .map(|it| (it.0, "true"))
        .into_iter()
        .chain(faults)
    {
        let mut session = start(name);
        assert_ne!(run(&mut session, fault).status, Status::Failure, "{fault}");
        let question = run(&mut session, "kubectl why").question.unwrap();
        let answer = answer(&question);
        assert!(answer.contains("cannot see files"), "{answer}");
        for missing in ["tsunagu ", "_NAME"] {
            assert!(!answer.contains(missing), "{answer}");
        }
        let mut blocks: Vec<Block> = serde_json::from_str(&answer).unwrap();
        // The commands that only read are last, but are about the state before the fix.
        blocks.rotate_right(1);
        while split_off_alternative(&mut blocks).is_some() {}
        for command in commands(blocks, |_| true) {
            let output = run(&mut session, &command);
            if command.contains(" > ") {
                assert!(!command.contains(" -A"), "{command}");
                assert_eq!(
                    run(&mut session, &command).status,
                    Status::Failure,
                    "it overwrites its copy: {command}"
                );
            }
            // A pod may have no log yet, and a broken machine does not boot.
            let may_fail =
                command.contains("kubectl logs") || output.text.contains("does not boot");
            assert!(
                output.status == Status::Success || may_fail && output.status == Status::Failure,
                "{fault}: {command}: {}",
                output.text
            );
        }
        if fault.starts_with("sim") {
            let pods = run(
                &mut session,
                "sleep 10m; k wait pods --all --for condition=Ready",
            );
            assert_eq!(pods.status, Status::Success, "{fault}: {}", pods.text);
        }
    }
}

#[test]
fn a_fix_is_preceded_by_the_pods_whose_files_are_on_no_volume() {
    for (name, pod, fault) in [
        ("example", "db-0", "sim disconnect node-a; sleep 10m"),
        ("blocked-drain", "db-0", "k drain node-a"),
        ("stuck-rollout", "deploy/web", "true"),
    ] {
        let mut session = start(name);
        let write = format!("k exec {pod} -- sh -c 'date > /tmp/a; date > /tmp/b; hostname'");
        let pod = run(&mut session, &write).text;
        run(&mut session, fault);
        let answer = answer(&run(&mut session, "kubectl why").question.unwrap());
        let expected = format!(r#"such files: default/{}"}},{{"Steps""#, pod.trim());
        assert!(answer.contains(&expected), "{answer}");
    }
}

#[test]
fn each_drain_leaves_its_budget_as_it_was() {
    let mut session = start("blocked-drain");
    let read = "k get pdb db -o jsonpath={.spec}";
    for (node, limits) in [
        ("node-a", "minAvailable: 100%"),
        ("node-b", "minAvailable: null, maxUnavailable: 0"),
    ] {
        run(
            &mut session,
            &format!("k patch pdb db -p 'spec: {{{limits}}}'; k uncordon node-a; k drain {node}"),
        );
        let (before, commands) = (run(&mut session, read).text, buttons(&mut session));
        assert_eq!(commands.len(), 4, "{commands:?}");
        for command in commands {
            assert_eq!(
                run(&mut session, &command).status,
                Status::Success,
                "{command}"
            );
        }
        assert_eq!(run(&mut session, read).text, before);
    }
}

#[test]
fn a_restart_does_not_wait_for_broken_hardware_elsewhere() {
    for (name, fault, start_of_command) in [
        (
            "example",
            "sim break zone-2; sim power-off zone-1",
            "sim power-on zone-1 && sim power-off node-a",
        ),
        (
            "quorum",
            "k delete -f app.yaml; sed s/site-b/site-a/ app.yaml | k apply -f -; sleep 1m; sim break vpn; sim power-off worker-a",
            "sim power-off worker-a && ",
        ),
    ] {
        let mut session = start(name);
        let output = run(&mut session, &format!("{fault}; sleep 10m; k why"));
        let answer = answer(&output.question.unwrap());
        assert!(
            answer.contains(&format!("\"{start_of_command}")),
            "{answer}"
        );
    }
}

#[test]
fn every_other_fix_runs_too() {
    let selection = Selection {
        namespace: Some("default".into()),
        targets: vec![Target::All],
    };
    for (name, start, question) in incidents() {
        let state = tsunagu_parser::read(&question.dump);
        let diagnostics = tsunagu_why::diagnose_selection(&state, &selection, Lang::En).unwrap();
        for fix in &diagnostics.items[0].fixes {
            let mut session = start.clone();
            for step in &fix.steps {
                if step.manual == Some(ManualStep::PowerOff) {
                    run(&mut session, "sim power-off node-a");
                }
                let Some(command) = &step.command else {
                    continue;
                };
                let output = run(&mut session, command);
                assert_eq!(output.status, Status::Success, "{name}: {}", output.text);
                // A step that saves a manifest must not overwrite an earlier copy.
                if command.contains(" > ") {
                    assert_eq!(
                        run(&mut session, command).status,
                        Status::Failure,
                        "{command}"
                    );
                }
            }
        }
    }
}

#[test]
fn why_names_the_lost_zone_and_its_snapshot() {
    let mut session = start("lost-site");
    let taint =
        "kubectl taint node worker-b node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";
    for line in ["true", taint] {
        run(&mut session, line);
        let question = run(&mut session, "kubectl why").question.unwrap();
        let state = tsunagu_parser::read(&question.dump);
        let diagnostics = tsunagu_why::diagnose_objects(&state, &["pod/db-0"], Lang::En).unwrap();
        let diagnostic = &diagnostics.items[0];
        assert!(
            diagnostic.headline.contains("zone site-b"),
            "{diagnostic:#?}"
        );
        let mut reasons = diagnostic.reasons.iter();
        assert!(
            reasons.any(|it| it.message.contains("nightly")),
            "{diagnostic:#?}"
        );
    }
}

#[test]
fn why_leads_out_of_a_site_that_does_not_come_back() {
    let mut session = start("lost-site");
    let answer = answer(&run(&mut session, "kubectl why").question.unwrap());
    let mut blocks: Vec<Block> = serde_json::from_str(&answer).unwrap();
    let alternative = Vec::from_iter(split_off_alternative(&mut blocks));
    // The last step has no command.
    assert!(answer.contains("Delete PVC data-db-0, restore"), "{answer}");
    let restore = [
        "kubectl scale statefulset db --replicas=0",
        "kubectl delete pvc data-db-0",
        "sed s/restore-test/data-db-0/ restore.yaml | kubectl apply -f -",
        "kubectl scale statefulset db --replicas=1",
    ];
    for command in commands(alternative, |_| true)
        .iter()
        .map(String::as_str)
        .chain(restore)
    {
        let output = run(&mut session, command);
        assert_eq!(output.status, Status::Success, "{command}: {}", output.text);
    }
    assert!(session.progress().is_solved(), "{answer}");
}

#[test]
fn why_ignores_the_events_of_a_deleted_pvc_of_the_same_name() {
    let claim = "echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | k apply -f -";
    let pod = "echo '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}}' | k apply -f -";
    let mut session = start("empty");
    for line in [claim, pod, "k delete pod a", "k delete pvc a", claim] {
        assert_eq!(run(&mut session, line).status, Status::Success, "{line}");
    }
    let question = run(&mut session, "k why pvc a").question.unwrap();
    let state = tsunagu_parser::read(&question.dump);
    let diagnostics = tsunagu_why::diagnose_objects(&state, &["pvc/a"], Lang::En).unwrap();
    assert_eq!(diagnostics.items[0].cause, Cause::WaitsForFirstConsumer);
}
