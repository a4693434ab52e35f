//! The large line above the picture: the outcome of a challenge, or a step of the introduction.

use crate::PaneProps;
use crate::panels::share_button;
use crate::state::Action;
use crate::text::Text;
use crate::work::PREVIEW;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_protocol::{Change, Score};
use tsunagu_ui::{Label, inline_code};
use yew::prelude::*;

#[component]
pub(crate) fn Headline(props: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = props;
    let (lang, view) = (state.props.lang, &state.view);
    let (progress, text) = (&view.progress, |it: Text| it.text(lang));
    let choose = |label, name: &str| {
        state
            .can_choose()
            .then(|| (text(label), Action::Choose(name.into())))
    };
    let named = |number| {
        state
            .task
            .course
            .iter()
            .find(|it| it.number == Some(number))
            .map(|it| &*it.name)
    };
    let score = state.score().map(|it| score(it, state.task.par, lang));
    let (title, detail, button) = if let Some(loss) = &progress.loss {
        let detail = if state.is_intro() {
            text(Text::IntroLost)
        } else {
            loss
        };
        (
            text(Text::Lost),
            detail,
            Some((Label::Undo.text(lang), Action::Change(Change::UndoLoss))),
        )
    } else if state.is_intro() && view.last == 0 {
        (
            &*state.task.description,
            "",
            Some((text(Text::DeletePod), Action::Change(Change::MakeMistake))),
        )
    } else if state.is_intro() {
        (
            text(Text::IntroDare),
            text(Text::IntroUndone),
            named(1).and_then(|it| choose(Text::FirstChallenge, it)),
        )
    } else if let Some(trap) = &progress.trap {
        (text(Text::Trapped), &**trap, None)
    } else if let Some(request) = state.record_request() {
        (
            text(Text::Solved),
            "",
            Some((text(Text::Record), Action::Ask(request))),
        )
    } else if let Some(score) = &score {
        let next = state.listing().and_then(|it| match named(it.number? + 1) {
            Some(name) => choose(Text::NextChallenge, name),
            None => choose(Text::WriteOwn, PREVIEW),
        });
        (text(Text::Solved), &**score, next)
    } else {
        ("", "", None)
    };
    html! {
        <div class="headline">
            <div role="status">
                if !title.is_empty() {
                    <strong>{ title }</strong><p>{ inline_code(detail) }</p>
                }
            </div>
            if score.is_some() && state.props.full {
                { share_button(props) }
            }
            if let Some((label, action)) = button {
                { crate::replaceable_button(label, action, dispatch) }
            }
        </div>
    }
}

/// Returns a line such as "3 changing commands · par 2 · no hints".
pub(crate) fn score(score: Score, par: Option<usize>, lang: Lang) -> String {
    let count = |text: Text, count: usize| fill(text.text(lang), &[("count", &count.to_string())]);
    let mut parts = vec![count(
        if score.commands == 1 {
            Text::OneChange
        } else {
            Text::Changes
        },
        score.commands,
    )];
    parts.extend(par.map(|it| count(Text::Par, it)));
    parts.push(
        if score.used_hints {
            Text::WithHints
        } else {
            Text::NoHints
        }
        .text(lang)
        .into(),
    );
    parts.join(" · ")
}
