//! A session becomes a challenge, and another one its solution.

use super::start;
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Input, Session, TEMPLATE};
use tsunagu_tests::stride;

fn run(session: &mut Session, lines: &[&str]) {
    lines
        .iter()
        .for_each(|&it| session.push(Input::Run(it.into())));
}

/// Returns the challenge, which must start with the same objects as the session has.
fn draft(session: &Session) -> (String, Session) {
    let source = session.draft_challenge().expect("a draft");
    let made = Session::start(&source, Lang::En).expect(&source);
    let objects = |mut session: Session| {
        session.push(Input::Click(
            "kubectl get all,pvc,pv,nodes,cm -A -o yaml".into(),
        ));
        session.entries().last().map(|it| it.output.text.clone())
    };
    assert!(
        source.starts_with("title:") && made.terminal().is_idle(),
        "{source}"
    );
    assert!(
        objects(made.clone()) == objects(session.clone()),
        "{source}"
    );
    (source, made)
}

fn record(session: &Session, source: &str) -> (String, Session) {
    let source = session.record_solution(source).expect("a solution");
    let recorded = Session::start(&source, Lang::En).expect(&source);
    recorded.verify().expect(&source);
    (source, recorded)
}

#[test]
fn an_outage_becomes_a_challenge_that_protects_its_file() {
    let mut session = start("one-file");
    session.push(Input::Save {
        name: "notes.txt".into(),
        text: "paged at 3\n".into(),
    });
    run(
        &mut session,
        &[
            "k get po",
            "kubctl",
            "k cordon node-c; false",
            "k exec -it db-0 -- sh",
            "cd /data",
            "cat >> orders.txt",
            "order-2",
        ],
    );
    session.push(Input::EndOfFile);
    session.push(Input::Click("sim break node-a".into()));
    session.push(Input::Click("sleep 50".into()));
    run(&mut session, &["ssh node-b", "cat"]);
    let (source, mut made) = draft(&session);
    expect_test::expect_file!["../saved/draft.yaml"].assert_eq(&source);
    assert_eq!(made.progress().passed, [false; 3]);

    run(
        &mut made,
        &[
            "k get po",
            "k taint node node-a node.kubernetes.io/out-of-service=a:NoExecute",
        ],
    );
    let (_, recorded) = record(&made, &source);
    assert_eq!(recorded.challenge().solution.len(), 1);
    run(&mut made, &["k exec db-0 -- rm /data/orders.txt"]);
    assert!(made.progress().loss.is_some());
}

#[test]
fn a_command_that_seems_only_to_read_stays_if_the_cluster_needs_it() {
    let mut session = start("one-file");
    run(
        &mut session,
        &["count=2; echo set", "k scale sts db --replicas ${count:-3}"],
    );
    draft(&session);
}

#[test]
fn every_built_in_solution_can_be_recorded_and_continued() {
    for (name, source) in CHALLENGES.iter().step_by(stride(4)) {
        let mut session = start(name);
        for step in session.challenge().solution.clone() {
            session.push(step.input());
        }
        record(&session, source);
        let (source, made) = draft(&session);
        assert!(!made.progress().passed.contains(&false), "{name}: {source}");
    }
}

#[test]
fn an_edit_can_be_recorded_and_the_comments_stay() {
    let mut session = Session::start(TEMPLATE, Lang::En).expect("it starts");
    run(&mut session, &["k edit deploy blog"]);
    let name = "kubectl-edit-blog.yaml";
    let text = session.files()[name].replace(
        "      containers:",
        "      nodeName: node-a\n      containers:",
    );
    session.push(Input::Save {
        name: name.into(),
        text,
    });
    run(&mut session, &[""]);
    let (source, _) = record(&session, TEMPLATE);
    assert!(source.contains("# The preview runs") && !source.contains("kubectl patch"));
}

#[test]
fn a_volume_that_takes_no_writes_is_an_outage() {
    for name in ["full-disk", "permission-denied"] {
        assert!(!draft(&start(name)).1.progress().passed[1], "{name}");
    }
}

#[test]
fn each_replica_is_asked_for_its_own_file() {
    let mut session = start("one-file");
    run(
        &mut session,
        &[
            "k scale sts db --replicas 2",
            "k exec db-1 -- sh -c 'echo other > /data/orders.txt'",
            "k cordon node-a node-b node-c",
            "k delete pod db-0",
            "k delete pod db-1",
        ],
    );
    let (source, mut made) = draft(&session);
    run(&mut made, &["k uncordon node-a node-b"]);
    assert_eq!(made.progress().passed, [true; 3], "{source}");
}

#[test]
fn an_update_loses_no_data_but_a_deleted_row_does() {
    let (_, mut made) = draft(&start("example"));
    let sql = |statement| format!("k exec db-0 -- psql -c \"{statement}\"");
    run(
        &mut made,
        &[&sql("UPDATE orders SET item = 'miso' WHERE id = 1")],
    );
    assert_eq!(made.progress().loss, None);
    run(&mut made, &[&sql("DELETE FROM orders WHERE id = 1")]);
    assert!(made.progress().loss.is_some());
}

#[test]
fn a_pvc_that_is_being_deleted_is_an_outage() {
    let mut session = start("example");
    run(&mut session, &["k delete pvc data-db-0 --wait=false"]);
    assert_eq!(draft(&session).1.progress().passed, [true, false, true]);
}
