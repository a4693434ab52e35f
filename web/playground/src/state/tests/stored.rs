//! The playground's links, saves, exports and challenge files in `tests/stored` keep opening.

use super::*;
use crate::host::outcome;
use crate::saved;
use crate::target::with_number;
use serde_json::{Map, Value, json};
use tsunagu_protocol::{Permalink, Status, Steps, short_hash};
use tsunagu_tests::stored::{assert_all_open, samples, variants};

/// Describes what a page shows, without any wording of the simulator.
fn describe(page: &Page) -> Value {
    let State { view, work, .. } = &page.state;
    let short = |text: &str| short_hash(text, 8);
    let failures = view
        .entries
        .iter()
        .filter(|entry| entry.status != Status::Success);
    let notices = [
        Text::Unreadable,
        Text::Moved,
        Text::ResultDiffers,
        Text::ResultMayDiffer,
    ];
    let notice = notices
        .iter()
        .find(|it| page.notice().contains(it.text(Lang::En)));
    let drafts = work
        .drafts
        .iter()
        .map(|(name, draft)| (name.clone(), short(&draft.text).into()));
    let mut state = json!({
        "outcome": outcome(&view.progress),
        "inputs": view.input_count,
        "failures": Vec::from_iter(failures.map(|entry| entry.index)),
        "digest": page.state.digest,
        "drafts": Map::from_iter(drafts),
        "history": work.history.len(),
        "line": work.line,
        "source": work.source.as_ref().map(|source| short(&source.edited)),
        "ticked": page.browser.storage.is_solved(&page.state.target.key),
        "notice": notice.map(|notice| format!("{notice:?}")),
        "error": page.state.error,
    });
    let nothing = [
        json!(null),
        json!(0),
        json!(""),
        json!([]),
        json!({}),
        json!(false),
    ];
    state
        .as_object_mut()
        .expect("an object")
        .retain(|_, value| !nothing.contains(value));
    state
}

/// Opens each record from the list, and describes it by its key.
fn describe_records(disk: &Disk) -> Value {
    let list = Page::on(&Disk::default(), "empty");
    let records = Storage::new(disk.clone()).records();
    let open = |(key, work): (&crate::storage::Key, &Option<Work>)| {
        let code = work
            .as_ref()
            .and_then(|work| saved::code(&list.state, key, work));
        let page = code.map(|code| Page::on(disk, &with_number(code, Some(key.number))));
        (
            key.to_string(),
            page.as_ref().map_or("kept unread".into(), describe),
        )
    };
    Map::from_iter(records.iter().map(open)).into()
}

fn assert_all_open_as(kind: &str, open: impl Fn(&Value) -> Value) {
    assert_all_open(kind, |sample| {
        Some(open(&sample.stored)).filter(|it| *it != sample.opens)
    });
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

#[test]
fn every_link_opens_its_state() {
    assert_all_open_as("playground link", |link| {
        describe(&Page::on(&Disk::default(), text(link)))
    });
}

#[test]
fn every_save_opens_its_state() {
    assert_all_open_as("localStorage", |items| {
        let disk = Disk::default();
        for (key, value) in items.as_object().expect("an object") {
            disk.set(key.trim_start_matches("tsunagu.playground."), text(value));
        }
        describe_records(&disk)
    });
}

#[test]
fn every_export_opens_its_state() {
    assert_all_open_as("export", |file| {
        let disk = Disk::default();
        Page::on(&disk, "empty").dispatch(Action::Import(text(file).into()));
        describe_records(&disk)
    });
}

#[test]
fn every_challenge_file_starts_and_its_solution_has_its_result() {
    assert_all_open_as("challenge file", |file| {
        let mut page = Page::on(&Disk::default(), "empty");
        page.dispatch(Action::Ask(Request::Pack(text(file).into())));
        let start = describe(&page);
        for input in page.state.task.solution.clone() {
            page.dispatch(Action::input(input));
        }
        json!({"start": start, "end": outcome(&page.state.view.progress)})
    });
}

#[test]
fn the_samples_cover_every_built_in_challenge_and_every_input() {
    let samples = samples("playground link");
    let links = Vec::from_iter(samples.iter().map(|it| Permalink::parse(text(&it.stored))));
    let page = Page::on(&Disk::default(), "empty");
    for name in page
        .state
        .task
        .course
        .iter()
        .map(|it| &*it.name)
        .chain([INTRO])
    {
        let has_sample = links
            .iter()
            .any(|it| it.start == name && !it.steps.is_empty());
        assert!(has_sample, "{name} has no sample");
    }

    let steps = links.iter().filter_map(|link| Steps::decode(link.steps));
    let inputs = Vec::from_iter(steps.flat_map(|steps| steps.inputs));
    for name in variants::<Input>() {
        let has_sample = inputs
            .iter()
            .any(|(_, it)| tsunagu_tests::variant_name(it) == name);
        assert!(has_sample, "Input::{name} has no sample");
    }
}
