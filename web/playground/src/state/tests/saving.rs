//! Nothing that the reader has typed is destroyed, by another tab, another release or an import.

use super::*;
use crate::saved;
use serde_json::{Value, json};
use tsunagu_protocol::{Permalink, Steps};

const KEY: &str = "work.example";

/// Returns a disk with these commands as the work in free play.
fn disk_after(lines: &[&str]) -> Disk {
    let disk = Disk::default();
    let mut page = Page::on(&disk, "example");
    lines.iter().for_each(|line| page.run(line));
    disk
}

/// Changes fields of the work in free play, and returns its JSON.
fn patch(disk: &Disk, fields: Value) -> String {
    let mut work: Value = disk.get(KEY).expect("a record").parse().expect("JSON");
    for (name, value) in fields.as_object().expect("an object") {
        work[name] = value.clone();
    }
    disk.set(KEY, &work.to_string());
    work.to_string()
}

/// Returns the commands in the transcript.
fn commands(page: &Page) -> Vec<&str> {
    let entries = page.state.view.entries.iter();
    entries
        .map(|entry| entry.echo.trim_start_matches("$ "))
        .collect()
}

fn export(disk: &Disk) -> String {
    Storage::new(disk.clone()).export()
}

#[test]
fn a_record_that_cannot_be_read_is_kept_listed_and_exported() {
    let damages: [fn(&Disk) -> String; 4] = [
        |disk| disk.get(KEY).expect("a record")[..100].into(),
        |disk| patch(disk, json!({"version": 6, "history": [{"line": "a"}]})),
        |disk| patch(disk, json!({"notes": "typed"})),
        |disk| patch(disk, json!({"steps": "x"})),
    ];
    for damage in damages {
        let disk = disk_after(&["echo old"]);
        let json = damage(&disk);
        disk.set(KEY, &json);

        let mut page = Page::on(&disk, "example");
        page.dispatch(Action::Type("e".into()));
        assert!(page.notice().contains("cannot read"), "{json}");
        page.run("echo new");
        assert_eq!(disk.get(KEY), Some(json.clone()));

        let again = Page::on(&disk, "example");
        assert_eq!((commands(&again), again.notice()), (vec!["echo new"], ""));
        let records = again.browser.storage.records();
        assert_eq!(
            Vec::from_iter(records.values().map(Option::is_some)),
            [false, true]
        );
        assert!(export(&disk).contains(&json!(json).to_string()));
    }
}

#[test]
fn replaced_text_outlasts_commands_and_replacements_but_not_more_typing() {
    let name = "app.yaml";
    for command in ["ls", "rm app.yaml", "echo output > app.yaml"] {
        let mut page = Page::on(&Disk::default(), "example");
        let edit = |text: &str| {
            let (name, text) = (name.into(), text.into());
            Action::Edit { name, text }
        };
        page.dispatch(edit("mine"));
        page.run(command);
        assert_eq!(page.state.replaced_text(name), None, "{command}");
        for text in ["step 1", "step 2", "step 2"] {
            page.dispatch(Action::Replace {
                name: name.into(),
                text: text.into(),
            });
            page.run(command);
            assert_eq!(
                page.state.replaced_text(name),
                Some(&"mine".into()),
                "{command}"
            );
        }
        page.dispatch(edit("step 2, and more"));
        assert_eq!(page.state.replaced_text(name), None, "{command}");
    }
}

#[test]
fn other_records_are_offered_only_if_there_are_any() {
    let disk = disk_after(&["echo a"]);
    assert!(!Page::on(&disk, "example").state.has_other_records);
    disk.set("work.example@2", &disk.get(KEY).expect("a record"));
    for link in ["example", "example@2"] {
        assert!(Page::on(&disk, link).state.has_other_records, "{link}");
    }
}

#[test]
fn work_of_any_version_is_replayed_and_that_of_a_newer_one_is_left_as_it_was() {
    for (version, is_kept) in [(1, false), (99, true)] {
        let disk = disk_after(&["echo old"]);
        let json = patch(&disk, json!({"version": version}));
        Page::on(&disk, "example").run("echo new");
        assert_eq!(
            commands(&Page::on(&disk, "example")),
            ["echo old", "echo new"]
        );
        assert_eq!(disk.get(KEY) == Some(json), is_kept, "{version}");
    }
}

#[test]
fn a_link_of_any_version_opens_if_it_can_be_decoded() {
    let link = Page::on(&disk_after(&["echo sent"]), "example").link();
    for version in ["v1.", "v99."] {
        let page = Page::on(&Disk::default(), &link.replacen("v6.", version, 1));
        assert_eq!(
            (commands(&page), &page.state.error),
            (vec!["echo sent"], &None)
        );
    }
    let State { error, target, .. } = Page::on(&Disk::default(), "v99.playground.example~x").state;
    assert!(error.is_some_and(|error| error.contains("newer version")));
    assert_eq!(target.fragment(), "v99.playground.example~x");
}

#[test]
fn a_tab_follows_another_and_continues_its_work() {
    let disk = Disk::default();
    let mut tabs = [Page::on(&disk, "example"), Page::on(&disk, "example")];
    for (tab, line) in [(0, "echo 1"), (1, "echo 2"), (0, "echo 3")] {
        tabs[tab].dispatch(Action::Refresh);
        tabs[tab].run(line);
    }
    assert_eq!(
        commands(&Page::on(&disk, "example")),
        ["echo 1", "echo 2", "echo 3"]
    );
    assert_eq!(tabs[0].browser.storage.records().len(), 1);
}

#[test]
fn the_editor_has_the_text_of_another_tab_before_the_replay_ends() {
    let disk = Disk::default();
    let mut page = Page::on(&disk, "example");
    let (name, text) = ("app.yaml".into(), "# other".into());
    Page::on(&disk, "example").dispatch(Action::Edit { name, text });
    page.state.update(Action::Refresh, &page.browser);
    assert_eq!(&*page.state.files["app.yaml"], "# other");
}

#[test]
fn a_tab_that_has_missed_a_change_continues_in_a_second_record() {
    let disk = disk_after(&["echo 1"]);
    let mut stale = Page::on(&disk, "example");
    Page::on(&disk, "example").run("echo 2");
    stale.run("echo 3");
    assert!(stale.notice().contains("separate entry"));
    for fragment in ["", &stale.state.target.fragment()] {
        assert_eq!(commands(&Page::on(&disk, fragment)), ["echo 1", "echo 3"]);
    }
    assert_eq!(commands(&Page::on(&disk, "example")), ["echo 1", "echo 2"]);
}

#[test]
fn work_that_an_older_release_overwrites_is_saved_again() {
    let (name, text) = ("app.yaml".into(), "# typed".into());
    for action in [
        Action::input(Input::Run("echo 2".into())),
        Action::input(Input::Run("echo 1".into())),
        Action::input(Input::Click("sim power-off node-a".into())),
        Action::Edit { name, text },
        Action::Type("kubectl get".into()),
    ] {
        let disk = disk_after(&["echo 1"]);
        let stale = patch(&disk, json!({"is_guarded": false}));
        let mut page = Page::on(&disk, "example");
        page.dispatch(action);
        let work = page.state.work.clone();
        disk.set(KEY, &stale);
        page.dispatch(Action::Refresh);
        assert!(
            Page::on(&disk, "example@2")
                .state
                .work
                .has_same_input(&work)
        );
        assert_eq!(disk.get(KEY), Some(stale));
    }
}

#[test]
fn work_that_an_older_release_continues_is_followed() {
    let disk = disk_after(&["echo 1"]);
    let mut page = Page::on(&disk, "example");
    Page::on(&disk, "example").run("echo 2");
    patch(&disk, json!({"is_guarded": false}));
    page.dispatch(Action::Refresh);
    assert_eq!(
        (commands(&page), page.notice()),
        (vec!["echo 1", "echo 2"], "")
    );
}

#[test]
fn a_tab_that_loads_in_the_background_saves_no_outdated_copy() {
    let disk = Disk::default();
    let describe = |text: &str| Action::Describe {
        path: &["title"],
        text: text.into(),
    };
    let mut first = Page::on(&disk, PREVIEW);
    first.dispatch(describe("Old"));
    let mut hidden = Page::on(&disk, "empty");
    let effects = hidden
        .state
        .update(Action::Open(props(PREVIEW)), &hidden.browser);
    first.dispatch(describe("New"));
    hidden.perform(effects);
    assert_eq!(
        (
            &*hidden.state.task.title,
            hidden.browser.storage.records().len()
        ),
        ("New", 1)
    );
}

#[test]
fn unsaved_work_stays_open_when_another_tab_takes_its_place() {
    let disk = Disk::default();
    let mut page = Page::on(&disk, "example");
    disk.is_full.set(true);
    page.dispatch(Action::Type("mine".into()));
    disk.is_full.set(false);
    Page::on(&disk, "example").dispatch(Action::Type("theirs".into()));
    for _ in 0..2 {
        page.dispatch(Action::Refresh);
    }
    assert!(page.state.work.line == "mine" && page.notice().contains("separate entry"));
    assert_eq!(page.browser.storage.records().len(), 2);
}

#[test]
fn commands_that_were_not_replayed_outlast_the_next_change() {
    let disk = disk_after(&["echo 1", "echo 2"]);
    patch(&disk, json!({"stop_at": 2}));
    let mut page = Page::on(&disk, "example");
    page.run("ls");
    assert_eq!(page.browser.storage.records().len(), 1);
    page.run("touch a");
    assert_eq!(commands(&Page::on(&disk, "")), ["echo 1", "ls", "touch a"]);

    let mut first = Page::on(&disk, "example");
    first.dispatch(Action::Restart);
    assert_eq!(commands(&first), ["echo 1", "echo 2"]);
}

#[test]
fn a_replay_that_reaches_a_limit_shows_the_commands_before_it() {
    let day = 24 * 3_600_000;
    let inputs = [0, day].map(|start| (start, Input::Run("echo a".into())));
    let steps = Steps {
        inputs: inputs.into(),
        end: day,
        position: 2,
    };
    let disk = Disk::default();
    disk.set("work.empty", &json!({"steps": steps.encode()}).to_string());
    let page = Page::on(&disk, "empty");
    assert_eq!(
        (commands(&page), page.state.work.stop_at),
        (vec!["echo a"], Some(2))
    );
}

#[test]
fn the_reader_is_told_once_that_a_replay_differs() {
    let disk = disk_after(&["kubectl drain node-a"]);
    let link = Page::on(&disk, "example").link();
    for fragment in ["example", &link] {
        assert_eq!(Page::on(&disk, fragment).notice(), "");
    }

    patch(&disk, json!({"digest": "0"}));
    let link = Permalink {
        digest: "00000000",
        ..Permalink::parse(&link)
    };
    for fragment in ["example", &link.to_string()] {
        assert!(
            Page::on(&disk, fragment)
                .notice()
                .contains("different result")
        );
        assert_eq!(Page::on(&disk, fragment).notice(), "");
    }
}

#[test]
fn a_typo_or_a_changed_end_of_a_link_is_no_difference() {
    let disk = disk_after(&[
        "kubectl drain node-a",
        "kubectl get pdos",
        "kubectl uncordon node-a",
    ]);
    let link = Page::on(&disk, "example").link();
    patch(&disk, json!({"digest": ""}));
    for fragment in ["example", &format!("{link})."), &link[..link.len() - 3]] {
        let page = Page::on(&disk, fragment);
        assert_eq!(
            (commands(&page).len(), page.notice()),
            (3, ""),
            "{fragment}"
        );
    }
}

#[test]
fn an_import_adds_a_draft_that_was_only_shortened() {
    let [mut longer, shorter] = ["replicas: 10", "replicas: 1"].map(|text| {
        let mut page = Page::on(&Disk::default(), "empty");
        let (name, text) = ("app.yaml".into(), text.into());
        page.dispatch(Action::Edit { name, text });
        page
    });
    longer.dispatch(Action::Import(shorter.browser.storage.export()));
    assert_eq!(longer.notice(), "Added: An empty cluster (2)");
}

#[test]
fn an_earlier_export_of_the_same_work_adds_nothing() {
    let disk = disk_after(&["echo 1"]);
    let (file, mut page) = (export(&disk), Page::on(&disk, "example"));
    page.run("echo 2");
    page.dispatch(Action::Import(file));
    assert!(page.notice().contains("already has"));
}

#[test]
fn a_link_has_the_same_result_in_the_other_language() {
    for start in ["example", "v1.sharing.AAAAAAEHAA.16e0bb"] {
        let mut page = Page::on(&Disk::default(), start);
        page.run("kubectl drain node-a --force");
        let props = PlaygroundProps {
            lang: Lang::Ja,
            ..props(&page.link())
        };
        page.dispatch(Action::Open(props));
        assert_eq!(
            (page.state.view.input_count, page.notice()),
            (1, ""),
            "{start}"
        );
    }
}

#[test]
fn an_import_adds_clashing_work_as_a_second_record_and_names_it() {
    let exported = disk_after(&["echo theirs"]);
    Page::on(&exported, "dead-node").run(TAINT);
    exported.set("work.wrong-zone", "{");
    exported.set("other", "a");
    let file = export(&exported);

    let disk = disk_after(&["echo mine"]);
    let mut page = Page::on(&disk, "example");
    page.dispatch(Action::Import(file.clone()));
    let titles = |name| {
        page.state
            .task
            .course
            .iter()
            .find(|it| it.name == name)
            .map(|it| it.title.clone())
    };
    let [unread, solved] = ["wrong-zone", "dead-node"].map(|name| titles(name).expect(name));
    let unreadable = format!("This version could not read: other; {unread}");
    assert_eq!(
        page.notice(),
        format!("{unreadable}\nAdded: {solved}; Free play (2)")
    );
    assert_eq!(commands(&page), ["echo mine"]);
    assert_eq!(commands(&Page::on(&disk, "example@2")), ["echo theirs"]);
    assert_eq!(
        (disk.get("work.wrong-zone").as_deref(), disk.get("other")),
        (Some("{"), None)
    );

    page.dispatch(Action::Import(file));
    assert_eq!(
        (page.notice(), page.browser.storage.records().len()),
        (&*unreadable, 4)
    );
}

#[test]
fn an_import_takes_the_place_of_a_record_without_work() {
    let mut page = Page::on(&Disk::default(), "example");
    for action in [
        Action::Type("k".into()),
        Action::Type(String::new()),
        Action::UseHint,
    ] {
        page.dispatch(action);
    }
    page.run("");
    page.dispatch(Action::Import(export(&disk_after(&["echo theirs"]))));
    assert_eq!(
        (commands(&page), page.notice()),
        (vec!["echo theirs"], "Added: Free play")
    );

    let mut empty = Page::on(&Disk::default(), "example");
    empty.dispatch(Action::UseHint);
    page.dispatch(Action::Import(empty.browser.storage.export()));
    assert!(page.notice().contains("already has") && page.browser.storage.records().len() == 1);
}

#[test]
fn an_import_in_the_introduction_opens_the_work_with_its_result() {
    let mut page = Page::on(&Disk::default(), "");
    page.dispatch(Action::Import(export(&disk_after(&["echo theirs"]))));
    assert_eq!(
        (commands(&page), page.notice()),
        (vec!["echo theirs"], "Added: Free play")
    );
}

#[test]
fn an_import_names_what_did_not_fit() {
    let disk = Disk::default();
    let mut page = Page::on(&disk, "empty");
    disk.is_full.set(true);
    page.dispatch(Action::Import(export(&disk_after(&["echo theirs"]))));
    assert!(page.notice().starts_with("Not stored") && page.notice().ends_with(": Free play"));
}

#[test]
fn work_that_continues_a_link_can_be_opened_from_its_record() {
    let link = Page::on(&disk_after(&["echo sent"]), "example").link();
    let disk = Disk::default();
    let mut page = Page::on(&disk, &link);
    assert!(page.browser.storage.records().is_empty());
    page.dispatch(Action::Type("typed".into()));
    assert_eq!(Page::on(&disk, "").state.work.line, "typed");
    page.run("echo continued");

    let list = Page::on(&disk, "empty");
    let (key, work) = list
        .browser
        .storage
        .records()
        .pop_first()
        .expect("a record");
    let code = saved::code(&list.state, &key, work.as_ref().expect("work")).expect("a link");
    let title = saved::title(&list.state, &key, work.as_ref());
    assert_eq!(title, "Free play, continued from a link");
    assert_eq!(
        commands(&Page::on(&disk, code)),
        ["echo sent", "echo continued"]
    );
}

#[test]
fn a_received_challenge_is_ticked_and_comes_to_rest_in_two_languages() {
    let file =
        "{title: {en: Sent, ja: 受信}, description: d, checks: [{text: t, command: test -f a}]}";
    let disk = Disk::default();
    let mut english = Page::on(&disk, "empty");
    english.dispatch(Action::Ask(Request::Pack(file.into())));
    let mut japanese = Page::on(&disk, "empty");
    let link = english.state.target.fragment();
    japanese.dispatch(Action::Open(PlaygroundProps {
        lang: Lang::Ja,
        ..props(&link)
    }));
    english.run("touch a");
    assert!(english.browser.storage.is_solved(&english.state.target.key));

    let before = export(&disk);
    for page in [&mut japanese, &mut english] {
        page.dispatch(Action::Refresh);
        assert!(page.state.view.progress.is_solved());
        assert_eq!(export(&disk), before);
    }
    assert_eq!(english.browser.storage.records().len(), 1);
}

#[test]
fn not_saved_stays_until_the_work_of_every_challenge_is_stored() {
    let disk = Disk::default();
    let mut page = Page::on(&disk, "dead-node");
    disk.is_full.set(true);
    page.run(TAINT);
    page.dispatch(Action::Open(props("example")));
    assert!(!page.state.is_saved);

    Page::on(
        &Disk {
            is_full: Rc::default(),
            ..disk.clone()
        },
        "dead-node",
    )
    .run("echo other");
    disk.is_full.set(false);
    page.run("ls");
    assert!(page.state.is_saved);
    assert!(Storage::new(disk.clone()).is_solved("work.dead-node"));
    assert_eq!(commands(&Page::on(&disk, "dead-node")), ["echo other"]);
    assert!(
        Page::on(&disk, "dead-node@2")
            .state
            .view
            .progress
            .is_solved()
    );
}
