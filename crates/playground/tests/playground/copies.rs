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
    let one_counter = "mkdir x; echo 100 > x/a";
    let two_counters = &format!("{one_counter}; mkdir y; echo 100 > y/a");
    let counter_and_clone = &format!("{one_counter}; cp -r x y");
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
        ("echo 1 > a", "seq 100 > a", "true", false),
        ("printf 1 > a", "printf 100 > a", "true", true),
        (two_counters, one_counter, "true", true),
        (two_counters, two_counters, "true", false),
        (two_counters, "true", archive, false),
        (counter_and_clone, one_counter, "true", false),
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

/// Starts pod p of PostgreSQL with PVC a at /a and PVC b at /b, runs lines, and deletes PVC a.
fn loss_with_the_first_of_two_disks(lines: &[&str]) -> Option<String> {
    let claim = |name: &str| {
        format!(
            "---\n{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: {name}}}, spec: {{\
            accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}}}\n"
        )
    };
    let pod = "---\n{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {\
        containers: [{name: c, image: postgres:16, \
        env: [{name: POSTGRES_PASSWORD, value: x}, {name: PGDATA, value: /a/pg}], \
        volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]}], \
        volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, \
        {name: b, persistentVolumeClaim: {claimName: b}}]}}";
    let (a, b) = (claim("a"), claim("b"));
    let mut session = start("empty");
    let apply = format!("echo '{a}{b}{pod}' | k apply -f -; sleep 1m");
    run(&mut session, &[&apply]);
    run(&mut session, lines);
    run(&mut session, &["k delete pod p; k delete pvc a"]);
    session.progress().loss.clone()
}

#[test]
fn a_short_file_survives_in_a_renamed_copy() {
    let write = "k exec p -- sh -c 'echo hello > /a/note'";
    assert!(loss_with_the_first_of_two_disks(&[write]).is_some());
    for copy in ["cp /a/note /b/saved", "sh -c 'cat /a/note > /b/saved'"] {
        let copy = format!("k exec p -- {copy}");
        assert_eq!(loss_with_the_first_of_two_disks(&[write, &copy]), None);
    }
}

#[test]
fn a_copy_of_a_database_does_not_save_the_files_beside_it() {
    let table = "k exec p -- psql -U postgres -c 'create table t(a int); insert into t values (1)'";
    let backup = "k cp p:/a/pg backup";
    assert_eq!(loss_with_the_first_of_two_disks(&[table, backup]), None);
    let upload = "k exec p -- sh -c 'seq 100 > /a/upload'";
    let loss = loss_with_the_first_of_two_disks(&[table, upload, backup]);
    assert!(loss.is_some_and(|it| it.ends_with("and upload with it.")));
}

#[test]
fn a_file_inside_the_directory_of_a_database_is_lost_unless_it_is_the_servers_own() {
    assert_eq!(loss_with_the_first_of_two_disks(&[]), None);
    let table = "k exec p -- psql -U postgres -c 'create table t(a int); insert into t values (1)'";
    let backup = "k cp p:/a/pg backup";
    for path in ["upload", "base/upload", "base/PG_VERSION"] {
        let write = &format!("k exec p -- sh -c 'seq 100 > /a/pg/{path}'");
        let name = path.trim_start_matches("base/");
        for lines in [&[&**write][..], &[table, backup, write]] {
            let loss = loss_with_the_first_of_two_disks(lines).unwrap_or_default();
            assert!(loss.ends_with(&format!("and {name} with it.")), "{lines:?}");
        }
        assert_eq!(loss_with_the_first_of_two_disks(&[write, backup]), None);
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
