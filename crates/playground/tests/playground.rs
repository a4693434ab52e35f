//! Tests the interpreter through transcripts, and the challenges and sessions built on it.

use std::fs;
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Input, Progress, Session, Shell, Status, limits};

const APP: &str = include_str!("transcripts/app.yaml");

fn start(name: &str) -> Session {
    let (_, source) = CHALLENGES.iter().find(|it| it.0 == name).expect(name);
    Session::start(source, Lang::En).expect(name)
}

fn play(challenge: &str, lines: &[impl AsRef<str>]) -> Session {
    let mut session = start(challenge);
    for line in lines {
        session.push(Input::Run(line.as_ref().into()));
    }
    session
}

fn dump(shell: &Shell) -> String {
    shell
        .clone()
        .run("kubectl why")
        .question
        .expect("a question")
        .dump
}

/// Runs the lines that start with `$`. `UPDATE_EXPECT=1` rewrites the rest.
#[test]
fn transcripts_match() {
    for name in ["read", "change", "nodes", "not-simulated"] {
        let path = format!(
            "{}/tests/transcripts/{name}.txt",
            env!("CARGO_MANIFEST_DIR")
        );
        let (mut shell, mut actual) = (Shell::new(Lang::En), String::new());
        shell.write_file("app.yaml", APP);
        for line in fs::read_to_string(&path)
            .expect(name)
            .lines()
            .filter_map(|it| it.strip_prefix("$ "))
        {
            let (before, output) = (dump(&shell), shell.run(line));
            actual += &format!("$ {line}\n{}", output.text);
            match output.status {
                Status::Success => {}
                Status::NotSimulated => assert_eq!(dump(&shell), before, "{line}"),
                status => actual += &format!("[{status}]\n"),
            }
        }
        expect_test::expect_file![path].assert_eq(&actual);
    }
}

#[test]
fn a_bad_file_gets_its_place_and_reason_and_changes_nothing() {
    for (from, to, expected) in [
        ("{name: solo}", "{name: solo", "app.yaml:38:"),
        (
            "nodeName",
            "node",
            "app.yaml:38: unknown field \"spec.node\"",
        ),
        ("storage: 1Gi", "storage: 1GB", "app.yaml:4: spec.resources"),
        ("policy/v1", "policy/v2", "app.yaml:25: no matches for kind"),
        (
            "kind: Service",
            "kind: Ingress",
            "Not simulated: kind: Ingress.",
        ),
        ("nodeName", "schedulerName", "spec.schedulerName (pod/solo)"),
    ] {
        let mut shell = Shell::new(Lang::En);
        shell.write_file("app.yaml", &APP.replace(from, to));
        let text = shell.run("kubectl apply -f app.yaml").text;
        assert!(text.contains(expected), "{text}");
        assert_eq!(dump(&shell), dump(&Shell::new(Lang::En)));
    }
}

#[test]
fn each_solution_reaches_its_goal_and_each_mistake_loses_data() {
    for (name, _) in &CHALLENGES[1..] {
        let start = play(name, &["sleep 1h"]);
        let challenge = start.challenge();
        assert!(
            matches!(start.progress(), Some(Progress::Unsolved(_))),
            "{name}"
        );
        assert_eq!(
            play(name, &challenge.solution).progress(),
            Some(Progress::Solved),
            "{name}"
        );
        let progress = play(name, &challenge.mistake).progress();
        assert!(
            matches!(&progress, Some(Progress::Lost(it)) if it.contains("record-1")),
            "{name}: {progress:?}"
        );
    }
}

#[test]
fn a_replica_needs_its_own_data() {
    let reserve = |pv, claim| {
        format!("k patch pv {pv} -p 'spec: {{claimRef: {{name: {claim}, uid: null}}}}'")
    };
    for (claims, is_solved) in [
        (["data-db-0", "data-db-1"], true),
        (["data-db-1", "data-db-0"], false),
    ] {
        let mut lines = start("expand-statefulset").challenge().solution.clone();
        lines.extend([
            "k patch pv pv-1 pv-2 -p 'spec: {persistentVolumeReclaimPolicy: Retain}'".into(),
            "k delete -f db.yaml".into(),
            reserve("pv-1", claims[0]),
            reserve("pv-2", claims[1]),
            "k create -f db.yaml".into(),
        ]);
        let progress = play("expand-statefulset", &lines).progress();
        assert_eq!(
            progress == Some(Progress::Solved),
            is_solved,
            "{progress:?}"
        );
    }
}

#[test]
fn the_data_must_be_mounted_where_it_was() {
    let mut session = play("released-pv", &start("released-pv").challenge().solution);
    let patch =
        "[{op: add, path: /spec/template/spec/containers/0/volumeMounts/0/subPath, value: a}]";
    session.push(Input::Run(format!(
        "k patch deploy web --type=json -p '{patch}'"
    )));
    assert!(matches!(session.progress(), Some(Progress::Unsolved(it)) if it.contains("path")));
}

#[test]
fn a_link_restores_every_moment() {
    let mut session = play(
        "example",
        &[
            "sim fail-driver",
            "k drain node-a",
            "sim power-off node-b",
            "sleep 2m",
        ],
    );
    session.push(Input::Save("new.yaml".into(), APP.into()));
    session.push(Input::Run("k apply -f new.yaml".into()));
    for position in 0..session.position().1 + 5 {
        session.seek(position);
        let replay = start("example")
            .replay(&session.encode(), || false)
            .expect("a valid link");
        assert_eq!(dump(replay.shell()), dump(session.shell()), "{position}");
    }
    let link = session.encode();
    assert!(
        start("example")
            .replay(&link[..link.len() - 4], || false)
            .is_none()
    );
    assert!(start("example").replay(&link, || true).is_none());
}

#[test]
fn a_session_stops_at_its_limits() {
    let endless = play(
        "example",
        &[
            "sim fail-driver",
            "k scale sts db --replicas 9",
            "sleep 9999h",
        ],
    );
    assert!(endless.is_full() && endless.elapsed() <= limits::TIME);
    let mut long = play("example", &["ls"; limits::INPUTS + 1]);
    assert_eq!(long.entries().len(), limits::INPUTS);
    long.undo();
    assert!(!long.is_full());
    long.push(Input::Save("a".into(), "\n".repeat(limits::FILE_BYTES + 1)));
    assert_eq!(long.shell().files().count(), 1);
}

#[test]
fn completes_verbs_flags_and_names() {
    let session = play("example", &["k create ns shop"]);
    for (line, expected) in [
        ("ku", "kubectl"),
        ("k -n shop de", "delete describe"),
        ("k get stat", "statefulsets"),
        ("k get pvc ", "data-db-0"),
        ("k get -n shop pvc ", ""),
        ("k rollout undo sts/", "sts/db"),
        ("k apply -f ", "app.yaml"),
        ("k drain node-a --dis", "--disable-eviction"),
        ("sim power-off ", "node-a node-b node-c"),
    ] {
        assert_eq!(session.shell().complete(line).join(" "), expected, "{line}");
    }
}
