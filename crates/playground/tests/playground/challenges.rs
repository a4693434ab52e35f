//! The built-in challenges, and what an author is told about a file.

use super::{play, start};
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Input, Session, Status, TEMPLATE, Workspace};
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
            &debrief.trap,
            &debrief.production,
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
            "stuck-rollout",
            "k patch deploy web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-a}}}}'",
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
        "k patch sts db -p 'spec: {template: {spec: {volumes: [{name: t, emptyDir: {}}], containers: [{name: db, volumeMounts: [{name: t, mountPath: /v}]}]}}}'",
        "k exec db-0 -- mv /data/orders.txt /v",
        "sim power-off node-a; sleep 10m",
    ];
    let mut session = play("blocked-drain", &lines);
    assert_eq!(session.terminal().cluster().pod_files().len(), 1);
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
        assert_eq!(session.progress().leading(), done);
        session.push(Input::Run(line.clone()));
    }
    assert!(session.progress().is_solved());
    session.undo();
    assert_eq!(session.progress().leading(), 6);
    // A step that only reads is saved, even after an undo.
    let mut repeated = play("first-volume", &steps[..3]);
    repeated.undo();
    repeated.push(Input::Run(steps[2].clone()));
    let replayed = start("first-volume").replay(&repeated.encode(), |_| true);
    assert_eq!(replayed.expect("it replays").progress().leading(), 3);
    // The manifest with the volume does not exist before its step.
    for (order, done) in [
        (&[3, 0][..], 1),
        (&[3, 0, 1, 3], 2),
        (&[1, 0, 2], 1),
        (&[0, 1, 2, 3, 5, 6], 4),
    ] {
        let lines = Vec::from_iter(order.iter().map(|it| &steps[*it]));
        assert_eq!(
            play("first-volume", &lines).progress().leading(),
            done,
            "{order:?}"
        );
    }
}

#[test]
fn the_lost_file_has_to_be_read_in_the_pod() {
    let steps = solution("first-volume");
    for (first, second, done) in [
        ("true", "cat /data/note.txt", 2),
        ("true", "k exec deploy/notes -- ls /data/note.txt", 3),
        ("k exec -it deploy/notes -- sh", "cat /data/note.txt", 3),
    ] {
        let session = play("first-volume", &[&steps[0], &steps[1], first, second]);
        assert_eq!(session.progress().leading(), done, "{first}; {second}");
    }
}

#[test]
fn a_draft_waits_for_the_step_of_its_file() {
    let session = play("first-volume", &solution("first-volume")[..3]);
    let (end, _) = session.position();
    let mut workspace = Workspace::new(session, [].into());
    workspace.edit("app.yaml", "# draft");
    workspace.session_mut().seek(0);
    assert!(workspace.files().is_empty());
    workspace.session_mut().seek(end);
    assert_eq!(workspace.files()["app.yaml"], "# draft");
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
