//! Checks which files count as a copy of a lost one, and when a solved challenge has lost nothing.

use super::{play, start};
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Input, Session, Status};

/// Runs lines that must succeed.
fn run(session: &mut Session, lines: &[&str]) {
    for line in lines {
        session.push(Input::Run((*line).into()));
        let output = &session.entries().last().expect("an entry").output;
        assert_eq!(output.status, Status::Success, "{line}: {}", output.text);
    }
}

fn solve(session: &mut Session) {
    let steps = session.challenge().solution.iter();
    for input in Vec::from_iter(steps.map(|step| step.input())) {
        session.push(input);
    }
    assert!(session.progress().is_solved(), "{:?}", session.progress());
}

#[test]
fn a_file_is_lost_with_its_pv_unless_it_has_a_real_copy() {
    let two_disks = play(
        "one-file",
        &[
            "k exec db-0 -- rm /data/orders.txt",
            "k scale sts db --replicas 2",
        ],
    );
    let archive = "k exec db-1 -- tar cz -C /data . > backup.tgz";
    let concatenation = "k exec db-1 -- cat /etc/hostname /data/a > backup";
    let many = "for i in $(seq 25); do seq 100 > f$i; done";
    let many_and_key = &format!("{many}; echo secret > key");
    // The PV of db-1 is deleted, and that of db-0 stays.
    for (on_deleted, on_other, backup, is_lost) in [
        ("true", "true", "true", false),
        ("touch a", "true", "true", true),
        ("touch a", "touch b", "true", true),
        ("touch a", "echo hello > a", "true", true),
        ("touch a", "touch a", "true", false),
        ("touch a", "true", archive, false),
        (
            "echo hello > a",
            "printf \"hello\\nworld\" > b",
            "true",
            true,
        ),
        ("seq 100 > a", "seq 200 > b", "true", true),
        ("seq 50 60 > a", "seq 200 > b", "true", true),
        ("seq 100 > a", "seq 200 > a", "true", false),
        ("echo hello > a", "echo hello > b", "true", true),
        ("echo hello > a", "echo hello > a", "true", false),
        ("echo node-a > a", "true", "true", true),
        ("echo hello > a", "true", "k cp db-1:/data/a saved", false),
        (
            "echo hello > a",
            "true",
            "k exec db-1 -- cat /data/a > saved",
            false,
        ),
        ("seq 100 > a", "seq 100 > b", "true", false),
        (many_and_key, many, "true", true),
        ("echo hello > a", "true", archive, false),
        ("seq 100 > a", "true", concatenation, false),
    ] {
        let mut session = two_disks.clone();
        let lines = [
            &format!("k exec db-1 -- sh -c 'cd /data; {on_deleted}'"),
            &format!("k exec db-0 -- sh -c 'cd /data; {on_other}'"),
            backup,
            "k scale sts db --replicas 1",
            "k delete pvc data-db-1",
        ];
        run(&mut session, &lines);
        assert_eq!(session.progress().loss.is_some(), is_lost, "{lines:?}");
    }
}

#[test]
fn a_file_is_drawn_as_lost_with_its_pod_even_if_another_starts_alike() {
    let write = "k exec db-0 -- sh -c 'seq 3 > /note; seq 5 > /data/numbers'";
    let session = play("one-file", &[write, "k delete pod db-0"]);
    let paths = Vec::from_iter(session.lost_files().into_iter().map(|file| file.path));
    assert_eq!(paths, ["/note"]);
}

#[test]
fn a_raw_device_that_was_never_written_has_nothing_to_lose() {
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: raw}, spec: {\
        volumeMode: Block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: raw}, spec: {\
        containers: [{name: a, image: nginx, volumeDevices: [{name: v, devicePath: /v}]}], \
        volumes: [{name: v, persistentVolumeClaim: {claimName: raw}}]}}";
    let mut session = start("empty");
    let lines = [
        &format!("echo '---\n{claim}\n---\n{pod}' | k apply -f -"),
        "k exec raw -- ls /v",
        "k delete pod raw; k delete pvc raw",
    ];
    run(&mut session, &lines);
    assert_eq!(session.progress().loss, None);
}

#[test]
fn every_solution_keeps_all_data_except_for_the_order_that_burned_with_its_site() {
    let loses_data = |name: &&str| {
        let mut session = start(name);
        solve(&mut session);
        !session.is_data_intact()
    };
    let names = CHALLENGES.map(|(name, _)| name).into_iter();
    assert_eq!(Vec::from_iter(names.filter(loses_data)), ["lost-site"]);
}

#[test]
fn data_that_the_goal_does_not_need_can_be_lost_on_the_way() {
    let web = |script: &str| format!("k exec deploy/web -- sh -c '{script}'");
    let sql = |query: &str| format!("k exec db-0 -- psql -U postgres -c \"{query}\"");
    let append = web("echo order-201 >> /data/orders.txt");
    let insert = sql("INSERT INTO orders (code) VALUES ('new')");
    for (name, lines, is_intact) in [
        ("stuck-rollout", vec![append.clone()], true),
        (
            "stuck-rollout",
            vec![append, web("sed -i /order-201/d /data/orders.txt")],
            false,
        ),
        ("outside-mount", vec![web("echo note > /tmp/note")], false),
        ("full-disk", vec![web("rm /data/debug.log")], false),
        ("changed-password", vec![insert.clone()], true),
        (
            "changed-password",
            vec![insert, sql("DELETE FROM orders WHERE code = 'new'")],
            false,
        ),
    ] {
        let mut session = start(name);
        run(&mut session, &Vec::from_iter(lines.iter().map(|it| &**it)));
        solve(&mut session);
        assert_eq!(session.is_data_intact(), is_intact, "{lines:?}");
    }
}

#[test]
fn a_challenge_that_lists_no_data_can_lose_some_in_its_setup_or_later() {
    let delete = "kubectl delete -f app.yaml; kubectl delete pvc --all";
    let remove = "kubectl exec db-0 -- rm /data/orders.txt";
    for (setup, line, is_intact) in [
        ("echo", "echo", true),
        (remove, "echo", false),
        ("echo", delete, false),
    ] {
        let goal = "checks: [{text: t, command: kubectl get namespace done}]";
        let source = format!("{}  - {setup}\n{goal}", super::source("one-file"));
        let mut session = Session::start(&source, Lang::En).expect("it starts");
        run(&mut session, &[line, "k create namespace done"]);
        assert!(session.progress().is_solved());
        assert_eq!(session.is_data_intact(), is_intact, "{setup}, {line}");
    }
}
