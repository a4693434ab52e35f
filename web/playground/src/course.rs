//! The list of challenges: the built-in ones by unit, those that the reader has received or written,
//! and every other record in the storage.

use crate::backup::{backup, upload_button};
use crate::state::{Action, Panel};
use crate::storage::{self, Key, Records, Storage, default_key};
use crate::target::{PREVIEW, Target, own_key, with_number};
use crate::text::Text;
use crate::work::{Received, Work};
use crate::{PaneProps, saved};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_protocol::{Difficulty, Listing, Permalink, Request};
use yew::prelude::*;

/// How much of a record's last command is shown at most, in characters.
const COMMAND_LENGTH: usize = 80;

/// A playground with a fixed challenge lists only the records of that challenge.
#[component]
pub(crate) fn Course(pane: &PaneProps) -> Html {
    let (state, storage) = (&pane.state, storage::shared());
    let mut records = storage.records();
    if !state.can_choose() {
        records.retain(|key, _| key.name == state.target.key);
        return html! { <div class="course">{ others(pane, &records) }{ backup(pane) }</div> };
    }

    let all = &state.task.course;
    let (course, free_play) = all.split_at(all.partition_point(|listing| listing.number.is_some()));
    // Each list removes the records that it leads to.
    let mut items = |listings: &[Listing]| -> Html {
        let item = |listing: &Listing| {
            records.remove(&default_key(&records, &own_key(&listing.name)));
            item(pane, &storage, listing)
        };
        listings.iter().map(item).collect()
    };
    let units = course.chunk_by(|_, next| next.unit.is_none());
    let units: Html = units
        .map(|unit| html! { <div><h3>{ unit[0].unit.as_deref() }</h3><ol>{ items(unit) }</ol></div> })
        .collect();
    let free_play = items(free_play);
    let (received, own) = (
        received(pane, &storage, &mut records),
        own(pane, &mut records),
    );
    html! {
        <div class="course">
            { units }
            <div><h3>{ state.text(Text::NoGoal) }</h3><ul>{ free_play }</ul></div>
            { received }{ own }{ others(pane, &records) }{ backup(pane) }
        </div>
    }
}

fn item(pane: &PaneProps, storage: &Storage, listing: &Listing) -> Html {
    let difficulty = listing.difficulty.map(|difficulty| match difficulty {
        Difficulty::Easy => Text::Easy,
        Difficulty::Medium => Text::Medium,
        Difficulty::Hard => Text::Hard,
    });
    html! {
        <li data-number={listing.number.map(|number| number.to_string())} data-solved={solved_mark(pane, storage, &own_key(&listing.name))}>
            { link(pane, &listing.name, &listing.title) }
            <small>{ difficulty.map(|text| pane.state.text(text)) }</small>
        </li>
    }
}

fn solved_mark(pane: &PaneProps, storage: &Storage, key: &str) -> Option<&'static str> {
    storage
        .is_solved(key)
        .then(|| pane.state.text(Text::SolvedMark))
}

fn received(pane: &PaneProps, storage: &Storage, records: &mut Records) -> Html {
    // Of several links to one challenge, that without anybody's steps is the reader's own work.
    let mut challenges = BTreeMap::new();
    for (key, work) in &*records {
        let Some(received) = work.as_ref().and_then(|work| work.received.as_ref()) else {
            continue;
        };
        let Permalink { start, steps, .. } = Permalink::parse(&received.link);
        if start.starts_with(Permalink::PACKED)
            && (steps.is_empty() || !challenges.contains_key(start))
        {
            challenges.insert(start.to_owned(), (key.name.clone(), received.clone()));
        }
    }
    let item = |(key, received): &(Rc<str>, Received)| {
        records.remove(&default_key(records, key));
        html! { <li data-solved={solved_mark(pane, storage, key)}>{ link(pane, &received.link, &received.title) }</li> }
    };
    let items: Html = challenges.values().map(item).collect();
    let open = upload_button(pane, Text::OpenChallenge, |source| {
        Action::Ask(Request::Pack(source))
    });
    html! {
        <div>
            <h3>{ pane.state.text(Text::ReceivedChallenges) }</h3>
            <ul>{ items }</ul>
            <ul class="actions"><li>{ open }</li></ul>
        </div>
    }
}

fn own(pane: &PaneProps, records: &mut Records) -> Html {
    let item = |(key, work): (&Key, &Option<Work>)| {
        let is_own =
            |work: &&Work| work.source.is_some() && *key == default_key(records, &key.name);
        let work = work.as_ref().filter(is_own)?;
        let title = saved::title(&pane.state, key, Some(work));
        let code = saved::code(&pane.state, key, work)?;
        Some((key.clone(), link(pane, code, &title)))
    };
    let items = BTreeMap::from_iter(records.iter().filter_map(item));
    records.retain(|key, _| !items.contains_key(key));
    let onclick = pane
        .dispatch
        .reform(|_| Action::Ask(Request::MakeChallenge));
    html! {
        <div>
            <h3>{ pane.state.text(Text::OwnChallenges) }</h3>
            <ul>for item in items.into_values() { <li>{ item }</li> }</ul>
            <ul class="actions">
                <li><button type="button" class="link" {onclick}>{ pane.state.text(Text::Make) }</button></li>
                <li>{ link(pane, PREVIEW, pane.state.text(Text::WriteOwn)) }</li>
            </ul>
        </div>
    }
}

/// Lists the records that have work, or may have.
fn others(pane: &PaneProps, records: &Records) -> Html {
    let has_work = |(_, work): &(_, &Option<Work>)| !work.as_ref().is_some_and(Work::is_empty);
    let records = Vec::from_iter(records.iter().filter(has_work));
    html! {
        if !records.is_empty() {
            <div class="saved">
                <h3>{ pane.state.text(Text::SavedWork) }</h3>
                <ul>for (key, work) in records { { other(pane, key, work.as_ref()) } }</ul>
            </div>
        }
    }
}

/// Renders a record with its last command, which tells several of one challenge apart.
fn other(pane: &PaneProps, key: &Key, work: Option<&Work>) -> Html {
    let state = &pane.state;
    let title = saved::title(state, key, work);
    let code = work.and_then(|work| saved::code(state, key, work));
    let note = match (work, code) {
        (None, _) => Some(Text::UnreadableMark),
        (_, None) => Some(Text::ElsewhereMark),
        _ => None,
    };
    html! {
        <li>
            if let Some(code) = code {
                { link(pane, &with_number(code, Some(key.number)), &title) }
            } else {
                <span>{ title }</span>
            }
            <small>{ note.map(|note| state.text(note)) }</small>
            if let Some(line) = work.and_then(|work| work.history.last()) {
                <code>{ String::from_iter(line.chars().take(COMMAND_LENGTH)) }</code>
            }
        </li>
    }
}

/// Renders a control that opens a permalink. On the site it is a link, so that the browser's Back
/// button works.
pub(crate) fn link(
    PaneProps {
        state, dispatch, ..
    }: &PaneProps,
    code: &str,
    label: &str,
) -> Html {
    let target = Target::new("", code, None);
    let is_current = target.key == state.target.key
        && match target.number {
            Some(number) => number == state.record.key.number,
            None => state.record.key == storage::shared().default_key(&target.key),
        };
    if state.props.is_page && !is_current {
        return html! { <a class="link" href={format!("#{code}")}>{ label }</a> };
    }
    let code = Rc::<str>::from(code);
    let onclick = dispatch.reform(move |_| match is_current {
        true => Action::Toggle(Panel::Course),
        false => Action::Choose(code.clone()),
    });
    html! { <button type="button" class="link" aria-current={is_current.then_some("page")} {onclick}>{ label }</button> }
}
