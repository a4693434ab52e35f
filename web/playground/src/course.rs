//! The list of challenges: the built-in ones by unit, those that the reader has received, and those
//! that the reader has written.

use crate::backup::{Backup, Upload};
use crate::state::{Action, Panel};
use crate::text::Text;
use crate::work::{PREVIEW, Target, Work, own_key};
use crate::{PaneProps, storage};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_protocol::{Difficulty, Listing, Permalink, Request};
use yew::prelude::*;

#[component]
pub(crate) fn Course(pane: &PaneProps) -> Html {
    let (state, all) = (&pane.state, &pane.state.task.course);
    let (course, others) = all.split_at(all.partition_point(|listing| listing.number.is_some()));
    let items = |listings: &[Listing]| -> Html {
        listings.iter().map(|listing| item(pane, listing)).collect()
    };
    let load = |key: String| Some((Work::parse(&key, &storage::load(&key)?)?, key));
    let saved: Vec<_> = storage::keys().into_iter().filter_map(load).collect();
    html! {
        <div class="course">
            for unit in course.chunk_by(|_, next| next.unit.is_none()) {
                <div><h3>{ unit[0].unit.as_deref() }</h3><ol>{ items(unit) }</ol></div>
            }
            <div><h3>{ state.text(Text::NoGoal) }</h3><ul>{ items(others) }</ul></div>
            { received(pane, &saved) }
            { own(pane, &saved) }
            <Backup ..pane.clone() />
        </div>
    }
}

fn item(pane: &PaneProps, listing: &Listing) -> Html {
    let difficulty = listing.difficulty.map(|difficulty| match difficulty {
        Difficulty::Easy => Text::Easy,
        Difficulty::Medium => Text::Medium,
        Difficulty::Hard => Text::Hard,
    });
    let solved = storage::load(&storage::solved_key(&listing.name));
    html! {
        <li data-number={listing.number.map(|number| number.to_string())} data-solved={solved.map(|_| pane.state.text(Text::SolvedMark))}>
            { link(pane, &listing.name, &listing.title) }
            <small>{ difficulty.map(|text| pane.state.text(text)) }</small>
        </li>
    }
}

/// `saved` has all work, each with its key.
fn received(pane: &PaneProps, saved: &[(Work, String)]) -> Html {
    // Of several links to one challenge, that without anybody's steps is the reader's own work.
    let mut challenges = BTreeMap::new();
    for challenge in saved.iter().filter_map(|(work, _)| work.received.as_ref()) {
        let Permalink { start, steps } = Permalink::parse(&challenge.link).unwrap_or_default();
        if steps.is_empty() || !challenges.contains_key(start) {
            challenges.insert(start, challenge);
        }
    }
    let onload = pane
        .dispatch
        .reform(|source| Action::Ask(Request::Pack(source)));
    html! {
        <div>
            <h3>{ pane.state.text(Text::ReceivedChallenges) }</h3>
            <ul>for challenge in challenges.values() { <li>{ link(pane, &challenge.link, &challenge.title) }</li> }</ul>
            <ul class="actions"><li><Upload label={pane.state.text(Text::OpenChallenge)} {onload} /></li></ul>
        </div>
    }
}

fn own(pane: &PaneProps, saved: &[(Work, String)]) -> Html {
    let challenges = saved.iter().filter_map(|(work, key)| {
        let name = key
            .strip_prefix(&own_key(""))
            .filter(|name| *name != PREVIEW)?;
        Some(html! { <li>{ link(pane, name, &work.source.as_ref()?.title) }</li> })
    });
    let onclick = pane
        .dispatch
        .reform(|_| Action::Ask(Request::MakeChallenge));
    html! {
        <div>
            <h3>{ pane.state.text(Text::OwnChallenges) }</h3>
            <ul>{ for challenges }</ul>
            <ul class="actions">
                <li><button type="button" class="link" {onclick}>{ pane.state.text(Text::Make) }</button></li>
                <li>{ link(pane, PREVIEW, pane.state.text(Text::WriteOwn)) }</li>
            </ul>
        </div>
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
    let target = Permalink::parse(code).map(|link| Target::new("", link, None));
    let is_current = target.is_some_and(|target| target.key == state.target.key);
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
