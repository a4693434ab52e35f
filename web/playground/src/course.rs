//! The built-in challenges, in their chapters.

use crate::state::{Action, PREVIEW, Panel};
use crate::text::Text;
use crate::{PaneProps, storage};
use std::rc::Rc;
use std::sync::LazyLock;
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Challenge, Difficulty, FREE_PLAY, INTRO};
use tsunagu_ui::ChallengeSummary;
use yew::prelude::*;

type Named = (&'static str, Challenge);

static COURSE: LazyLock<[Named; CHALLENGES.len()]> = LazyLock::new(|| CHALLENGES.map(parse));

fn parse((name, source): (&'static str, &str)) -> Named {
    (name, Challenge::parse(source).expect(name))
}

/// Returns the built-in challenges that have a goal, in the order of the course.
///
/// # Panics
/// If one does not parse, which a test rules out.
#[must_use]
pub fn course(lang: Lang) -> Vec<ChallengeSummary> {
    let summary = |(name, challenge): &Named| ChallengeSummary {
        name,
        title: challenge.title.get(lang).into(),
        lesson: challenge.lesson.clone(),
    };
    COURSE.iter().map(summary).collect()
}

/// Returns the number of a challenge in the course, from 1.
pub(crate) fn number(name: &str) -> Option<usize> {
    CHALLENGES
        .iter()
        .position(|it| it.0 == name)
        .map(|it| it + 1)
}

#[component]
pub(crate) fn Course(props: &PaneProps) -> Html {
    let lang = props.state.props.lang;
    let item = |(name, challenge): &Named| {
        let difficulty = challenge.difficulty.map(|it| match it {
            Difficulty::Easy => Text::Easy,
            Difficulty::Medium => Text::Medium,
            Difficulty::Hard => Text::Hard,
        });
        let solved = storage::load(&storage::solved_key(name)).map(|_| Text::SolvedMark.text(lang));
        html! {
            <li data-number={number(name).map(|it| it.to_string())} data-solved={solved}>
                { link(props, name, challenge.title.get(lang)) }
                <small>{ difficulty.map(|it| it.text(lang)) }</small>
            </li>
        }
    };
    html! {
        <div class="course">
            for chapter in COURSE.chunk_by(|_, next| next.1.chapter.is_none()) {
                <div>
                    <h3>{ chapter[0].1.chapter.as_ref().map(|it| it.get(lang)) }</h3>
                    <ol>{ for chapter.iter().map(item) }</ol>
                </div>
            }
            <div>
                <h3>{ Text::NoGoal.text(lang) }</h3>
                <ul>
                    { for FREE_PLAY.into_iter().chain([INTRO]).map(|it| item(&parse(it))) }
                    <li>{ link(props, PREVIEW, Text::WriteOwn.text(lang)) }</li>
                </ul>
            </div>
        </div>
    }
}

/// Renders a control that opens a challenge. On the site it is a link, so that Back returns.
pub(crate) fn link(PaneProps { state, dispatch }: &PaneProps, name: &str, label: &str) -> Html {
    let is_current = *state.name == *name && !state.is_from_link;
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
