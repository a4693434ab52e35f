//! The built-in challenges, and what an author is told about a file.

use super::{play, start};
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Input, Session, Status, TEMPLATE, Workspace, status};
use tsunagu_tests::is_full_run;

/// Plays the solution, and then these lines, each of which must succeed.
fn after_solution(name: &str, lines: &[&str]) -> Session {
    let mut session = play(name, &solution(name));
    for line in lines {
        session.push(Input::Run((*line).into()));
        let output = &session.entries().last().expect("an entry").output;
        assert_eq!(
            output.status,
            Status::Success,
            "{name}: {line}: {}",
            output.text
        );
    }
    session
}

fn problem(source: &str) -> Option<String> {
    let verify = |it: Session| it.verify().map_err(|it| it.en);
    Session::start(source, Lang::En).and_then(verify).err()
}

#[test]
fn each_solution_reaches_its_goal_and_each_mistake_loses_data() {
    for (name, source) in CHALLENGES.iter().chain(&[("template", TEMPLATE)]) {
        assert_eq!(problem(source), None, "{name}");
    }
}

#[test]
fn no_challenge_solves_itself_or_lacks_a_text() {
    for (name, _) in &CHALLENGES {
        let session = play(name, &["sleep 1h"]);
        let (challenge, progress) = (session.challenge(), session.progress());
        assert!(!progress.is_solved() && progress.loss.is_none(), "{name}");
        assert!(challenge.guided || !challenge.mistake.is_empty(), "{name}");
        assert!(challenge.difficulty.is_some(), "{name}");
        let debrief = challenge.debrief.as_ref().expect(name);
        let checks = challenge
            .checks
            .iter()
            .flat_map(|it| it.instruction.iter().chain([&it.text]));
        let texts = [
            &challenge.title,
            &challenge.description,
            &debrief.cause,
            debrief.trap.as_ref().expect(name),
            debrief.production.as_ref().expect(name),
        ];
        for text in checks
            .chain(texts)
            .chain(&challenge.hints)
            .chain(challenge.traps.iter().map(|it| &it.text))
        {
            assert_ne!(text.get(Lang::En), text.get(Lang::Ja), "{name}");
        }
    }
}

#[test]
fn no_challenge_stays_solved_with_a_broken_application() {
    let changes = [
        "{op: replace, path: /spec/replicas, value: 0}",
        "{op: replace, path: /spec/template/spec/containers/0/image, value: other}",
        "{op: add, path: /spec/template/spec/containers/0/volumeMounts/0/readOnly, value: true}",
        "{op: add, path: /spec/template/spec/containers/0/volumeMounts/0/subPath, value: a}",
        "{op: remove, path: /spec/template/spec/containers/0/volumeMounts/0}",
    ];
    for (turn, (name, source)) in CHALLENGES[1..].iter().enumerate() {
        let workload = match *name {
            "resume-agent" => continue,
            "new-disk" => "deploy db",
            "move-namespace" => "-n shop deploy web",
            _ if source.contains("kind: StatefulSet") => "sts db",
            _ => "deploy web",
        };
        // By default, the changes take turns.
        let turn = turn % changes.len();
        let sample = if is_full_run() {
            &changes[..]
        } else {
            &changes[turn..=turn]
        };
        // Another directory of its disk is another solution.
        for change in sample
            .iter()
            .filter(|it| *name != "new-disk" || !it.contains("subPath"))
        {
            let line = format!("k patch {workload} --type=json -p '[{change}]'");
            let session = after_solution(name, &[&line, "sleep 2m"]);
            assert!(!session.progress().is_solved(), "{name}: {change}");
        }
    }
}

#[test]
fn a_shortcut_that_misses_the_task_fails_its_own_check() {
    let copy = "k apply -f app.yaml -n shop; sleep 1m; k exec deploy/web -- cat /data/orders.txt | k exec -i -n shop deploy/web -- tee /data/orders.txt";
    let chmod = "k exec deploy/web -- sh -c 'cp /data/orders.txt /data/o; mv /data/o /data/orders.txt; chmod 666 /data/orders.txt'";
    let resume = solution("resume-agent");
    let retype = "sh on-node.sh session-2 'mkdir -m 777 data && echo a day of work > data/notes.txt && chmod 666 data/notes.txt && touch .ready'";
    let empty_claim = &solution("lost-site");
    for (session, passed) in [
        (play("resume-agent", &resume[3..]), &[false, true, true][..]),
        (
            play("resume-agent", &[&resume[..4], &[retype.into()]].concat()),
            &[true, false, false],
        ),
        (
            play("maintenance", &["sim power-off hv-2"]),
            &[false, true, true, true],
        ),
        (
            play("maintenance", &["sim power-off hv-1", "sim power-off hv-2"]),
            &[true, false, false, false],
        ),
        (
            play("maintenance", &["sim power-off hv-2", "sim power-off hv-4"]),
            &[true, false, false, false],
        ),
        (
            play(
                "maintenance",
                &[
                    "sim power-off hv-1",
                    "sim power-on hv-1",
                    "sleep 2m",
                    "sim power-off hv-2 hv-3",
                ],
            ),
            &[true, false, true, true],
        ),
        (
            play(
                "maintenance",
                &[
                    "sim power-off cp-1 cp-3",
                    "sim power-on cp-1; sleep 2m",
                    "sim power-off hv-2",
                ],
            ),
            &[true, false, true, true],
        ),
        (
            play(
                "lost-site",
                &[&empty_claim[..3], &empty_claim[4..]].concat(),
            ),
            &[true, true, false],
        ),
        (
            play(
                "pending-pvc",
                &["sed -i 's/claimName: uploads/claimName: data/' app.yaml; k apply -f app.yaml"],
            ),
            &[true, true, false],
        ),
        (
            play(
                "pending-pvc",
                &[
                    "sed -i '/mountPath: .uploads/d; s/fast/disk/' app.yaml; k delete pvc uploads; k apply -f app.yaml",
                ],
            ),
            &[true, true, false],
        ),
        (play("move-namespace", &[copy]), &[true, true, false]),
        (
            play("blocked-drain", &["k delete pdb db", "k drain node-a"]),
            &[true, true, true, false],
        ),
        (
            play("permission-denied", &["k rollout undo deploy/web"]),
            &[true, true, false],
        ),
        (
            after_solution("permission-denied", &[chmod]),
            &[true, true, false],
        ),
        (
            play("full-disk", &["k exec deploy/web -- rm /data/debug.log"]),
            &[true, true, false],
        ),
        (
            play(
                "expand-statefulset",
                &[&solution("expand-statefulset")[0], "sleep 2m"],
            ),
            &[true, true, false],
        ),
    ] {
        let last = session.entries().last().expect("an entry");
        assert_eq!(
            session.progress().passed,
            passed,
            "{:?}: {}",
            last.input,
            last.output.text
        );
    }
}

#[test]
fn retyped_data_solves_nothing_and_cancels_no_loss() {
    let lost_site = solution("lost-site").join("\n");
    let empty_claim = lost_site.replace("sed", "# sed");
    for (name, lines, pod, is_lost) in [
        ("released-pv", "", "deploy/web", false),
        ("restore-snapshot", "", "deploy/web", false),
        ("lost-site", &empty_claim, "db-0", false),
        (
            "pending-pvc",
            "k delete -f app.yaml\nsed s/fast/disk/ app.yaml | k apply -f -",
            "deploy/web",
            true,
        ),
        (
            "wrong-zone",
            "k delete pvc data\nk apply -f app.yaml",
            "deploy/web",
            true,
        ),
    ] {
        // Not even the command of the setup writes the same lines again.
        for text in [
            "echo order-1",
            "for n in $(seq 200); do echo order-$n $RANDOM; done",
        ] {
            let session = play(
                name,
                &[
                    lines,
                    &format!("k exec {pod} -- sh -c '{text} > /data/orders.txt'"),
                ],
            );
            let progress = session.progress();
            assert_eq!(
                session.entries()[1].output.status,
                Status::Success,
                "{name}"
            );
            assert!(!progress.is_solved(), "{name}");
            assert_eq!(
                [progress.loss.is_some(), progress.count() == 0],
                [is_lost; 2],
                "{name}"
            );
        }
    }
}

#[test]
fn a_trap_passes_the_checks_but_is_no_solution() {
    let resume = solution("resume-agent").join("\n");
    let unmount = |with| resume.replace("rm .ready && sleep 1 && umount data", with);
    for (name, lines) in [
        (
            "stuck-rollout",
            "k scale deploy web --replicas 0\nk scale deploy web --replicas 1",
        ),
        ("stuck-rollout", "k drain node-b"),
        (
            "stuck-rollout",
            "k patch deploy web -p 'spec: {template: {spec: {nodeName: node-a}}}'",
        ),
        (
            "stuck-rollout",
            "k patch deploy web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-a}}}}'",
        ),
        ("stuck-rollout", "k taint node node-b a=b:NoExecute"),
        ("dead-node", "k delete pod db-0 --force\nsleep 7m"),
        ("resume-agent", &unmount("umount -l data")),
        ("resume-agent", &unmount("umount -l data; rm .ready")),
    ] {
        let progress = play(name, &[lines]).progress().clone();
        assert!(
            progress.trap.is_some() && !progress.is_solved(),
            "{lines}: {progress:?}"
        );
    }
}

#[test]
fn a_correct_alternative_passes() {
    let resume = solution("resume-agent").join("\n");
    for (name, lines) in [
        (
            "blocked-drain",
            "k scale sts db --replicas 2\nk drain node-a",
        ),
        (
            "stuck-rollout",
            "k patch deploy web -p 'spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'",
        ),
        (
            "dead-node",
            "k taint node node-a node.kubernetes.io/out-of-service:NoExecute\nk taint node node-a node.kubernetes.io/out-of-service-",
        ),
        (
            "dead-node",
            "k cordon node-b\nk taint node node-a node.kubernetes.io/out-of-service:NoExecute\nsleep 7m\nk uncordon node-b",
        ),
        ("dead-node", "k delete node node-a\nsleep 10m"),
        (
            "partitioned-node",
            "sim power-off node-a\nk delete pod db-0 --force\nsleep 7m",
        ),
        ("resume-agent", &resume.replace("umount", "umount -l")),
        (
            "move-namespace",
            "k exec deploy/web -- tar cz -C /data orders.txt > o.tgz\nk delete -f app.yaml\nk apply -n shop -f app.yaml\nk exec -i -n shop deploy/web -- tar xz -C /data < o.tgz",
        ),
    ] {
        let mut session = start(name);
        for line in lines.lines() {
            session.push(Input::Run(line.into()));
            assert_eq!(session.progress().loss, None, "{line}");
        }
        assert!(
            session.progress().is_solved(),
            "{lines}: {:?}",
            session.progress()
        );
    }
}

#[test]
fn undoing_a_loss_returns_to_before_its_cause() {
    let lines = [
        "k get po",
        "k delete pod db-0 --force",
        "sleep 7m",
        "k get po",
    ];
    let mut session = play("partitioned-node", &lines);
    assert!(session.progress().loss.is_some());
    session.undo_loss();
    assert_eq!(session.entries().len(), 1);
}

#[test]
fn a_file_that_ends_with_its_pod_is_remembered_until_the_next_change() {
    let write = "k exec db-0 -- sh -c 'echo 1 > /a; echo kept note | tee /b /data/b'";
    let lines = [
        write,
        "k delete pod db-0",
        "k exec db-0 -- cat /a",
        "k get po",
        "k cordon node-c",
    ];
    for (count, expected) in (1..).zip(["", "/a", "/a", "/a", ""]) {
        let session = play("one-file", &lines[..count]);
        assert_eq!(
            String::from_iter(session.lost_files().into_iter().map(|it| it.path)),
            expected,
            "{count}"
        );
    }
}

#[test]
fn an_empty_dir_outlasts_a_power_cut_but_not_its_pod_or_zone() {
    let lines = [
        "k uncordon node-a",
        "k patch sts db -p 'spec: {template: {spec: {volumes: [{name: t, emptyDir: {}}], containers: [{name: db, volumeMounts: [{name: t, mountPath: /v}]}]}}}'",
        "k exec db-0 -- mv /data/orders.txt /v",
        "sim power-off node-a; sleep 10m",
    ];
    let mut session = play("blocked-drain", &lines);
    assert_eq!(session.terminal().cluster().all_pod_files().count(), 1);
    for end in [
        "sim power-on node-a; sleep 3m",
        "sim break zone-1; sleep 10m",
    ] {
        session.push(Input::Run(end.into()));
        assert_eq!(session.lost_files().len(), 1, "{end}");
        assert!(session.progress().loss.is_some(), "{end}");
        session.undo();
    }
}

#[test]
fn a_directory_of_the_node_is_no_substitute_for_a_pvc() {
    let patch = "k patch deploy web --type=json -p '[{op: replace, path: /spec/template/spec/volumes/0, value: {name: data, hostPath: {path: /mnt}}}]'";
    let lines = [
        "k cordon node-b node-c",
        "k exec deploy/web -- cat /data/orders.txt > o",
        patch,
        "k exec -i deploy/web -- tee /data/orders.txt < o",
        "k exec deploy/web -- cat /data/orders.txt",
    ];
    let session = play("terminating-pvc", &lines);
    assert!(session.entries()[4].output.text.contains("order-200"));
    assert_eq!(session.progress().passed, [true, false]);
}

#[test]
fn any_provisioner_can_serve_the_pending_pvc() {
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}";
    let session = play(
        "pending-pvc",
        &[&format!("echo '{class}' | k apply -f -"), "sleep 1m"],
    );
    assert!(session.progress().is_solved(), "{:?}", session.progress());
}

#[test]
fn waiting_is_suggested_only_if_it_helps() {
    let expand = &solution("full-disk")[0].clone();
    assert!(play("full-disk", &[expand]).improves_with_time());
    assert!(play("dead-node", &["k delete node node-a"]).improves_with_time());
    for wait in ["sleep 1s", "sleep 5m"] {
        assert!(
            !play("partitioned-node", &["k delete pod db-0 --force", wait]).improves_with_time()
        );
    }
}

#[test]
fn the_dead_node_cannot_be_revived() {
    let session = play("dead-node", &["sim power-on node-a", "k drain node-a"]);
    assert!(session.entries()[0].output.text.contains("does not boot"));
    assert!(!session.progress().is_solved());
}

#[test]
fn a_replica_needs_its_own_data() {
    let reserve = |pv, claim| {
        format!("k patch pv {pv} -p 'spec: {{claimRef: {{name: {claim}, uid: null}}}}'")
    };
    for (first, second, is_solved) in [
        ("data-db-0", "data-db-1", true),
        ("data-db-1", "data-db-0", false),
    ] {
        let lines = [
            "k patch pv pv-1 pv-2 -p 'spec: {persistentVolumeReclaimPolicy: Retain}'",
            "k delete -f db.yaml",
            &reserve("pv-1", first),
            &reserve("pv-2", second),
            "k create -f db.yaml",
        ];
        assert_eq!(
            after_solution("expand-statefulset", &lines)
                .progress()
                .is_solved(),
            is_solved
        );
    }
}

#[test]
fn data_is_lost_with_its_last_copy() {
    let mut session = play(
        "wrong-zone",
        &[
            "k rollout undo deploy/web",
            "k exec deploy/web -- cat /data/orders.txt > backup",
            "k delete -f app.yaml",
        ],
    );
    assert_eq!(session.progress().loss, None);
    session.push(Input::Run("rm backup".into()));
    assert_eq!(
        session.progress().loss.as_deref(),
        Some("The disk of PV pv-1 was deleted, and orders.txt with it.")
    );
    let session = play("restore-snapshot", &["k delete volumesnapshot nightly"]);
    assert_eq!(
        session.progress().loss.as_deref(),
        Some("The only copy of orders.txt is gone.")
    );
}

#[test]
fn a_backup_does_not_excuse_running_on_a_corrupt_volume() {
    let backup = "ssh node-a 'cat $(find /var/lib/kubelet -name orders.txt)' > backup";
    let session = play(
        "partitioned-node",
        &[
            backup,
            start("partitioned-node").challenge().mistake[0]
                .input()
                .line(),
        ],
    );
    assert!(session.terminal().files()["backup"].starts_with("order-1"));
    assert!(session.progress().loss.is_some());
}

#[test]
fn the_steps_of_a_guided_challenge_count_in_order() {
    let steps = solution("first-volume");
    let mut session = start("first-volume");
    for (done, line) in steps.iter().enumerate() {
        assert_eq!(session.progress().completed_steps(), done);
        session.push(Input::Run(line.clone()));
    }
    assert!(session.progress().is_solved());
    session.undo();
    assert_eq!(session.progress().completed_steps(), 6);
    // A step that only reads is saved, even after an undo.
    let mut repeated = play("first-volume", &steps[..1]);
    repeated.undo();
    repeated.push(Input::Run(steps[0].clone()));
    let replayed = super::replayed(start("first-volume"), &repeated.encode());
    assert_eq!(replayed.progress().completed_steps(), 1);
    // The manifest with the volume does not exist before its step.
    for (order, done) in [(&[2, 0][..], 1), (&[1, 0], 1), (&[0, 1, 2, 4, 5], 3)] {
        let lines = Vec::from_iter(order.iter().map(|it| &steps[*it]));
        assert_eq!(
            play("first-volume", &lines).progress().completed_steps(),
            done,
            "{order:?}"
        );
    }
}

#[test]
fn the_orders_have_to_be_read_back_in_the_pod() {
    let steps = solution("first-volume")[..6].join("\n");
    for (lines, is_solved) in [
        (&["tail orders.txt"][..], false),
        (&["k exec -it shop-0 -- sh", "tail /data/orders.txt"], true),
    ] {
        let lines: Vec<_> = steps.lines().chain(lines.iter().copied()).collect();
        let session = play("first-volume", &lines);
        assert_eq!(session.progress().is_solved(), is_solved, "{lines:?}");
    }
}

#[test]
fn a_draft_waits_for_the_step_of_its_file() {
    let session = play("first-volume", &solution("first-volume")[..2]);
    let mut workspace = Workspace::new(session, [].into());
    workspace.edit("app.yaml", "# draft");
    workspace.session_mut().seek(0);
    assert!(workspace.files().is_empty());
    workspace.session_mut().seek(2);
    assert_eq!(workspace.files()["app.yaml"], "# draft");
}

#[test]
fn an_open_check_says_which_part_fails() {
    let idle = "sed -i 's|date >> /data/orders.txt && ||' app.yaml; k apply -f app.yaml";
    let retype = "k exec deploy/web -- sh -c 'echo order-1 > /data/orders.txt'";
    for (name, line, expected) in [
        (
            "permission-denied",
            "",
            "The pod's container is not running.",
        ),
        ("wrong-zone", "", "The pod is not scheduled."),
        ("dead-node", "", "The pod's node is unreachable."),
        (
            "released-pv",
            "k scale deploy web --replicas 0",
            "No pod of `web` is running.",
        ),
        (
            "released-pv",
            "k delete deploy web --cascade=orphan",
            "The Deployment `web` does not exist.",
        ),
        (
            "blocked-drain",
            "k delete sts db --cascade=orphan",
            "The StatefulSet `db` does not exist.",
        ),
        (
            "permission-denied",
            idle,
            "The pod cannot write to the file.",
        ),
        (
            "outside-mount",
            "",
            "New writes are lost when the pod is replaced.",
        ),
        (
            "terminating-pvc",
            "",
            "If the pod is deleted, no new one starts.",
        ),
        ("released-pv", "", "The pod has no such file."),
        (
            "released-pv",
            retype,
            "Some of the original contents of `orders.txt` are missing or changed.",
        ),
    ] {
        let reason = play(name, &[line]).progress().reasons[1].clone();
        assert_eq!(reason.as_deref(), Some(expected), "{name}: {line}");
    }
    let outage = play("maintenance", &["sim power-off hv-1"]);
    let api_is_down = Some("The API is down.".to_owned());
    assert_eq!(outage.progress().reasons[1..], vec![api_is_down; 3]);

    let session = Session::start(super::source("released-pv"), Lang::Ja).expect("it starts");
    let reason = session.progress().reasons[1].as_deref();
    assert_eq!(reason, Some("Pod にこのファイルがない。"));
}

#[test]
fn a_switch_on_the_same_line_does_not_outrun_the_controllers() {
    let mut steps = solution("partitioned-node");
    assert!(
        play("partitioned-node", &[steps.join("; ")])
            .progress()
            .is_solved()
    );
    steps.reverse();
    assert!(
        play("partitioned-node", &[steps.join("; ")])
            .progress()
            .loss
            .is_some()
    );
}

#[test]
fn free_play_announces_a_loss_until_the_next_change() {
    let lines = [
        "k delete -f app.yaml",
        "k delete pvc --all",
        "k get pv",
        "k apply -f app.yaml",
    ];
    let loss = "The disk of PV pv-1 was deleted, and the table orders with it.";
    for (count, expected) in (1..).zip([None, Some(loss), Some(loss), None]) {
        let session = play("example", &lines[..count]);
        assert_eq!(session.progress().loss.as_deref(), expected, "{count}");
    }
    let backup = "k exec db-0 -- tar c -C /var/lib/postgresql/data . > db.tar";
    assert_eq!(
        play("example", &[backup, lines[0], lines[1]])
            .progress()
            .loss,
        None
    );
}

#[test]
fn free_play_announces_what_the_cluster_deletes_and_not_what_the_reader_does() {
    let remove = "k delete -f app.yaml; k delete pvc --all";
    let write = "k exec db-0 -- sh -c 'seq 500 > /data/big'; k cp db-0:/data/big big";
    let snapshot = "echo '{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, \
        metadata: {name: a}, spec: {source: {persistentVolumeClaimName: data-db-0}}}' | k create -f -";
    for (lines, is_lost) in [
        (&["k exec db-0 -- rm /data/orders.txt"][..], false),
        (&[write, remove], true),
        (&[snapshot, remove], false),
        (&[snapshot, remove, "k delete volumesnapshot a"], true),
    ] {
        let loss = play("one-file", lines).progress().loss.clone();
        assert_eq!(
            loss.is_some_and(|loss| loss.contains("orders.txt")),
            is_lost,
            "{lines:?}"
        );
    }
    let bind = "k apply -f app.yaml\nk apply -f claim.yaml\nsh bind.sh session-1\nsleep 5";
    let end = "k delete pod -l extensions.agents.x-k8s.io/claimed-by --wait=false";
    assert!(play("late-binding", &[bind, end]).progress().loss.is_some());
}

#[test]
fn skipping_ahead_goes_from_one_change_to_the_next() {
    let mut session = play("example", &["sim power-off node-a"]);
    for (kind, namespace, name, expected) in [
        ("Node", "", "node-a", "NotReady"),
        ("Pod", "default", "db-0", "Terminating"),
    ] {
        assert!(session.is_waiting());
        let seconds = session.time_to_next_change().0.div_ceil(1_000);
        session.push(Input::Click(format!("sleep {seconds}")));
        let status = status(session.terminal().cluster(), kind, namespace, name);
        assert_eq!(status.as_deref(), Some(expected));
    }
    assert!(!session.is_waiting());
}

#[test]
fn a_check_ignores_the_state_of_the_shell() {
    let session = after_solution(
        "wrong-zone",
        &[
            "k config set-context --current --namespace kube-system",
            "alias kubectl=false",
            "cat",
        ],
    );
    assert!(session.progress().is_solved());
}

#[test]
fn an_author_is_told_what_is_wrong() {
    for (from, to, expected) in [
        ("hints:", "hnits:", "line 55: unknown field `hnits`"),
        (
            "    command: test",
            "    comand: test",
            "line 46: unknown field `comand`",
        ),
        ("hints:", "data:", "line 55: duplicate key data"),
        (
            "title: The second replica never starts",
            "title: {jp: x}",
            "jp",
        ),
        (
            "title: The second replica never starts",
            "title: {}",
            "`en` or `ja`",
        ),
        ("--replicas=2", "--replicas=two", "setup: kubectl scale"),
        (
            "[first.txt]",
            "[frist.txt]",
            "has not written a file frist.txt",
        ),
        (
            "patch deployment blog",
            "patch deployment blgo",
            "\"blgo\" not found",
        ),
        ("node-a", "node-b", "still fails: Two replicas are ready."),
        ("-- touch", "-- tuoch", "tuoch"),
        (
            "-- touch /posts/new.txt",
            "-- touch /posts/new.txt; while :; do :; done",
            "still fails: Every replica",
        ),
        (
            "prints: [first.txt]",
            "prints: [a]",
            "a is not listed in data",
        ),
        ("prints: [first.txt]", "seen: [a]", "need guided"),
        ("hints:", "switches: [a]\nhints:", "has no a"),
        (
            "hints:",
            "traps: [{text: t, command: 'true'}]\nhints:",
            "one of the traps",
        ),
        ("delete -f app.yaml", "get pods", "The mistake loses no"),
    ] {
        let problem = problem(&TEMPLATE.replace(from, to)).expect(to);
        assert!(problem.contains(expected), "{problem}");
    }
    let solved = "{title: {ja: 題}, description: d, checks: [{text: t, command: 'true'}]}";
    assert_eq!(
        problem(solved).as_deref(),
        Some(
            "Every check already passes at the start. Break something in setup, or change the checks."
        )
    );
    let session = Session::start(solved, Lang::En).expect("it starts");
    assert_eq!(session.challenge().title.get(Lang::En), "題");
}

fn solution(name: &str) -> Vec<String> {
    start(name)
        .challenge()
        .solution
        .iter()
        .map(|it| it.input().line().into())
        .collect()
}

#[test]
fn a_file_without_a_version_is_version_1_and_a_newer_one_says_so() {
    let parse = |keys| {
        tsunagu_playground::Challenge::parse(&format!("{{title: t, description: d, {keys}}}")).err()
    };
    assert_eq!([parse(""), parse("version: 1")], [None, None]);
    for keys in ["version: 2", "timer: 60, version: 2"] {
        let expected = "version: a file of version 2 needs a newer Tsunagu";
        assert_eq!(parse(keys).as_deref(), Some(expected));
    }
}
