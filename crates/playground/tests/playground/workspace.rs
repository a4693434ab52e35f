//! What the reader has typed survives everything but an explicit overwrite.

use super::{replayed, start};
use tsunagu_playground::{CHALLENGES, Challenge, Input, Session, Status, Workspace, limits};
use tsunagu_tests::stride;

fn open(lines: &[&str]) -> Workspace {
    let mut workspace = Workspace::new(start("one-file"), [].into());
    lines
        .iter()
        .for_each(|line| drop(run(&mut workspace, line)));
    workspace
}

fn run(workspace: &mut Workspace, line: &str) -> String {
    workspace.submit(Input::Run(line.into()));
    let entry = workspace.session().entries().last();
    entry.expect("an entry").output.text.clone()
}

fn replay(steps: &str) -> Session {
    replayed(start("one-file"), steps)
}

#[test]
fn only_a_change_replaces_the_future() {
    for (line, keeps_future) in [
        ("k get po", true),
        ("k exec db-0 -- cat /data/orders.txt", true),
        ("k exec -it db-0 -- sh\ncd /data\nls", true),
        ("k get nothing", true),
        ("sleep 1m", true),
        ("k cordon node-c", false),
        ("sim fail-driver", false),
        ("echo > /tmp/file", false),
        ("k exec db-0 -- touch /data/new", false),
    ] {
        let mut workspace = open(&[]);
        workspace.edit(
            "app.yaml",
            &workspace.files()["app.yaml"].replace("replicas: 1", "replicas: 2"),
        );
        run(&mut workspace, "k apply -f app.yaml");
        workspace.session_mut().undo();
        assert!(workspace.session().entries().is_empty());
        run(&mut workspace, line);
        run(&mut workspace, "true");
        assert!(
            workspace.files()["app.yaml"].contains("replicas: 2"),
            "{line}"
        );
        for mut session in [
            Session::clone(workspace.session()),
            replay(&workspace.session().encode()),
        ] {
            session.redo();
            let has_second_pod =
                tsunagu_playground::status(session.terminal().cluster(), "Pod", "default", "db-1")
                    .is_some();
            assert_eq!(has_second_pod, keeps_future, "{line}");
        }
    }
}

#[test]
fn a_refused_draft_stays_and_stops_the_command() {
    let mut workspace = open(&[]);
    let text = "#".repeat(20 * limits::FILE_BYTES);
    workspace.edit("app.yaml", &text);
    assert!(!workspace.submit(Input::Run("k delete -f app.yaml".into())));
    assert!(
        tsunagu_playground::status(
            workspace.session().terminal().cluster(),
            "Pod",
            "default",
            "db-0"
        )
        .is_some()
    );
    assert!(workspace.files()["app.yaml"] == text && !workspace.session().is_full());
}

#[test]
fn a_command_replaces_a_draft_until_it_is_undone() {
    let mut workspace = open(&[]);
    workspace.edit("new.txt", "typed\n");
    assert_eq!(run(&mut workspace, "cat new.txt"), "typed\n");
    workspace.edit("new.txt", "typed again\n");
    run(&mut workspace, "echo written > new.txt");
    assert_eq!(workspace.files()["new.txt"], "written\n");
    workspace.session_mut().undo();
    assert_eq!(workspace.files()["new.txt"], "typed again\n");
    for _ in 0..3 {
        assert_eq!(run(&mut workspace, "cat new.txt"), "typed again\n");
    }
    workspace.session_mut().redo();
    assert_eq!(run(&mut workspace, "cat new.txt"), "written\n");
    workspace.session_mut().seek(0);
    run(&mut workspace, "k cordon node-a");
    for _ in 0..5 {
        assert_eq!(run(&mut workspace, "cat new.txt"), "typed again\n");
    }
}

#[test]
fn a_renamed_file_survives_a_reset_although_its_old_name_is_used_again() {
    let mut workspace = open(&[]);
    for (text, line) in [
        ("a PVC", "mv new-1.yaml claim.yaml"),
        (
            "a pod",
            "mv claim.yaml pvc.yaml; mkdir pods; mv new-1.yaml pods/web.yaml",
        ),
        ("another PVC", "mv new-1.yaml pvc.yaml"),
    ] {
        workspace.edit("new-1.yaml", text);
        run(&mut workspace, line);
    }
    assert!(!workspace.files().contains_key("pvc.yaml~"));

    workspace.session_mut().seek(0);
    run(&mut workspace, "k cordon node-a");
    assert_eq!(
        run(&mut workspace, "grep '' pvc.yaml pods/web.yaml pvc.yaml~"),
        "pvc.yaml:another PVC\npods/web.yaml:a pod\npvc.yaml~:a PVC\n"
    );
}

#[test]
fn a_paste_of_any_size_leaves_steps_that_replay() {
    let workspace = open(&["k cordon node-a", &"語".repeat(3 * limits::TEXT_BYTES)]);
    let session = replay(&workspace.session().encode());
    assert!(
        session.entries()[1]
            .output
            .text
            .contains("more than 64000 bytes")
    );
}

#[test]
fn the_digest_follows_phases_bindings_and_files_but_not_wording_or_time() {
    let digest = |lines| open(lines).session().digest();
    for (lines, is_same) in [
        (
            &["k get pods", "sleep 1m", "k label node node-a a=b"][..],
            true,
        ),
        (&["k get events > events.txt"], true),
        (&["k exec db-0 -- sed -i s/1/2/ /data/orders.txt"], false),
        (&["k exec db-0 -- cp /data/orders.txt /tmp"], false),
        (&["k drain node-a"], false),
        (&["k run web --image nginx"], false),
    ] {
        assert_eq!(digest(lines) == digest(&[]), is_same, "{lines:?}");
    }
}

#[test]
fn every_solution_replays_with_its_own_digest_and_timing() {
    for (name, _) in CHALLENGES.iter().step_by(stride(4)) {
        let mut session = start(name);
        for step in session.challenge().solution.clone() {
            session.push(step.input());
        }
        let replay = replayed(start(name), &session.encode());
        assert_eq!(replay.result(), session.result(), "{name}");
        assert!(replay.has_own_timing(), "{name}");
    }
}

#[test]
fn vi_edits_a_file_wherever_the_shell_is() {
    for (lines, name, end, expected) in [
        (&["vi a"][..], "a", "", "typed\n"),
        (
            &["cd /tmp", "nano a"],
            "workstation:/tmp/a",
            ":wq",
            "typed\n",
        ),
        (&["ssh node-b", "vim a"], "node-b:/root/a", "", "typed\n"),
        (
            &["k exec -it db-0 -- sh", "cd /data", "vi a"],
            "db-0:/data/a",
            "",
            "typed\n",
        ),
        (
            &["k exec -it db-0 -- sh", "vi a"],
            "db-0:/a",
            ":q!",
            "cat: can't open 'a': No such file or directory\n",
        ),
    ] {
        let mut workspace = open(lines);
        assert_eq!(workspace.session().terminal().edited_file(), Some(name));
        workspace.edit(name, "typed\n");
        assert_eq!(run(&mut workspace, end), "");
        assert_eq!(workspace.session().terminal().edited_file(), None);
        assert_eq!(run(&mut workspace, "cat a"), expected, "{name}");
        assert_eq!(workspace.files().contains_key(name), name == "a");
    }
}

#[test]
fn vi_ends_with_its_machine_and_keeps_the_draft() {
    let mut workspace = open(&["k exec -it db-0 -- vi /data/a"]);
    workspace.edit("db-0:/data/a", "typed");
    workspace.submit(Input::Interrupt);
    run(&mut workspace, "k exec -it db-0 -- vi /data/a");
    assert_eq!(workspace.files()["db-0:/data/a"], "typed");
    workspace.submit(Input::Click("sim power-off node-a".into()));
    assert_eq!(workspace.session().terminal().edited_file(), None);
}

#[test]
fn a_link_has_the_drafts_but_not_the_future_and_reports_a_secret() {
    let mut workspace = open(&["k create secret generic a --from-literal a=b"]);
    assert!(workspace.link().has_secret);
    workspace.session_mut().undo();
    workspace.edit("pod.yaml", "secret: {secretName: a}");
    let link = workspace.link();
    let mut session = replay(&link.steps);
    session.redo();
    assert!(!link.has_secret && session.entries().len() == 1);
    assert_eq!(session.terminal().files(), workspace.files());
    workspace.edit("pod.yaml", "kind: 'Secret'");
    assert!(workspace.link().has_secret);
}

#[test]
fn a_secret_is_found_in_a_continued_command() {
    assert!(open(&["k create \\", "secret generic a"]).link().has_secret);
}

#[test]
fn a_link_reports_a_draft_that_it_lacks() {
    let mut workspace = open(&[]);
    workspace.edit("a", "text");
    assert!(workspace.link().is_complete);
    workspace.edit("b", &"#".repeat(limits::FILE_BYTES + 1));
    assert!(!workspace.link().is_complete);
}

#[test]
fn vi_discards_or_saves_for_good() {
    let mut workspace = open(&["echo old > a", "vi a"]);
    workspace.edit("a", "new\n");
    assert!(run(&mut workspace, "k cordon node-a").contains("Save and close"));
    run(&mut workspace, ":q!");
    assert_eq!(run(&mut workspace, "cat a"), "old\n");

    workspace.session_mut().seek(0);
    run(&mut workspace, "k exec -it db-0 -- vi /data/a");
    workspace.edit("db-0:/data/a", "new\n");
    run(&mut workspace, "");
    let mut terminal = replay(&workspace.session().encode()).terminal().clone();
    assert_eq!(terminal.run("k exec db-0 -- cat /data/a").text, "new\n");
}

#[test]
fn a_second_edit_keeps_the_copy_of_a_failed_one() {
    let mut workspace = open(&["k edit sts db"]);
    workspace.edit("kubectl-edit-db.yaml", "broken: [");
    for line in ["", "k edit sts db", ""] {
        run(&mut workspace, line);
    }
    assert_eq!(workspace.files()["kubectl-edit-db.yaml"], "broken: [");
}

#[test]
fn a_file_that_cannot_be_written_stays_in_the_editor() {
    let name = "db-0:/data/a";
    let mut workspace = open(&[
        "k exec db-0 -- fallocate -l 900M /data/big",
        "k exec db-0 -- dd if=/dev/zero of=/data/rest bs=1M",
        "k exec -it db-0 -- vi /data/a",
    ]);
    workspace.edit(name, &"typed".repeat(2000));
    assert!(run(&mut workspace, "").contains("No space left"));
    assert_eq!(workspace.files()[name].len(), 10_000);
}

#[test]
fn undo_returns_to_the_text_of_an_edit() {
    let mut workspace = open(&["k edit sts db"]);
    let name = "kubectl-edit-db.yaml";
    let text = workspace.files()[name].replace("replicas: 1", "replicas: 2");
    workspace.edit(name, &text);
    run(&mut workspace, "");
    workspace.session_mut().undo();
    assert_eq!(workspace.files()[name], text);
}

#[test]
fn undo_takes_back_a_read_after_a_rewind_and_nothing_else() {
    let mut workspace = open(&["k cordon node-a", "k cordon node-b"]);
    workspace.session_mut().undo();
    run(&mut workspace, "k get nodes");
    workspace.session_mut().undo();
    assert_eq!(workspace.session().entries().len(), 1);
}

/// The files in `tests/saved` are what the page stored after some work. Their commands name
/// generated pods, addresses and UIDs, so each must keep succeeding. Do not regenerate them.
#[test]
fn saved_work_keeps_replaying() {
    for (name, json) in [
        ("one-file", include_str!("../saved/example.json")),
        ("late-binding", include_str!("../saved/late-binding.json")),
        ("stuck-rollout", include_str!("../saved/stuck-rollout.json")),
    ] {
        let work: serde_json::Value = serde_json::from_str(json).expect(name);
        // Other objects come and go first, as they would after a change to a controller.
        let plain = start(name);
        let challenge = Challenge::parse(super::source(name)).expect(name);
        let mut busy = plain.terminal().clone();
        busy.run(r#"k run other --image nginx --overrides '{"spec":{"nodeSelector":{"a":"b"}}}'"#);
        let output = busy.run("k expose pod other --port 80; k delete pod,svc other");
        assert_eq!(output.status, Status::Success);
        for session in [Session::new(challenge, busy), plain] {
            let session = replayed(session, work["steps"].as_str().expect(name));
            assert_eq!(
                session.entries().len(),
                work["history"].as_array().expect(name).len(),
                "{name}"
            );
            for entry in session.entries() {
                assert_eq!(
                    entry.output.status,
                    Status::Success,
                    "{:?}: {}",
                    entry.input,
                    entry.output.text
                );
            }
            assert_eq!(session.progress().is_solved(), name == "stuck-rollout");
        }
    }
}
