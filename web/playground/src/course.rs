//! The built-in challenges in their units, and the reader's own.

use crate::backup::{Backup, Upload};
use crate::state::{Action, Panel};
use crate::text::Text;
use crate::work::{PREVIEW, Work, own_key};
use crate::{PaneProps, storage};
use std::rc::Rc;
use tsunagu_protocol::{Difficulty, Listing, Request};
use yew::prelude::*;

#[component]
pub(crate) fn Course(props: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = props;
    let (lang, all) = (state.props.lang, &state.task.course);
    let (course, others) = all.split_at(all.partition_point(|it| it.number.is_some()));
    let prefix = own_key("");
    let own = storage::keys().into_iter().filter_map(|key| {
        let name = key
            .strip_prefix(&prefix)
            .filter(|it| it.starts_with(PREVIEW) && *it != PREVIEW)?;
        Some(html! { <li>{ link(props, name, &Work::load(&key)?.source?.title) }</li> })
    });
    let item = |Listing {
                    name,
                    title,
                    number,
                    difficulty,
                    ..
                }: &Listing| {
        let difficulty = difficulty.map(|it| match it {
            Difficulty::Easy => Text::Easy,
            Difficulty::Medium => Text::Medium,
            Difficulty::Hard => Text::Hard,
        });
        let solved = storage::load(&storage::solved_key(name)).map(|_| Text::SolvedMark.text(lang));
        html! {
            <li data-number={number.map(|it| it.to_string())} data-solved={solved}>
                { link(props, name, title) }
                <small>{ difficulty.map(|it| it.text(lang)) }</small>
            </li>
        }
    };
    let onmake = dispatch.reform(|_| Action::Ask(Request::MakeChallenge));
    let onload = dispatch.reform(|it| Action::Ask(Request::Pack(it)));
    html! {
        <div class="course">
            for unit in course.chunk_by(|_, next| next.unit.is_none()) {
                <div>
                    <h3>{ unit[0].unit.as_deref() }</h3>
                    <ol>{ for unit.iter().map(item) }</ol>
                </div>
            }
            <div>
                <h3>{ Text::NoGoal.text(lang) }</h3>
                <ul>{ for others.iter().map(item) }</ul>
            </div>
            <div>
                <h3>{ Text::OwnChallenges.text(lang) }</h3>
                <ul class="actions">
                    <li><button type="button" class="link" onclick={onmake}>{ Text::Make.text(lang) }</button></li>
                    <li>{ link(props, PREVIEW, Text::WriteOwn.text(lang)) }</li>
                    <li><Upload label={Text::OpenChallenge.text(lang)} {onload} /></li>
                </ul>
                <ul>{ for own }</ul>
            </div>
            <Backup ..props.clone() />
        </div>
    }
}

/// Renders a control that opens a challenge. On the site it is a link, so that Back returns.
pub(crate) fn link(PaneProps { state, dispatch }: &PaneProps, name: &str, label: &str) -> Html {
    let is_current = *state.target.key == own_key(name);
    if state.props.is_page && !is_current {
        return html! { <a class="link" href={format!("#{name}")}>{ label }</a> };
    }
    let name = Rc::<str>::from(name);
    let onclick = dispatch.reform(move |_| match is_current {
        true => Action::Toggle(Panel::Course),
        false => Action::Choose(name.clone()),
    });
    html! { <button type="button" class="link" aria-current={is_current.then_some("page")} {onclick}>{ label }</button> }
}
