//! The large line above the picture: the outcome of a challenge, or a step of the introduction.

use crate::state::{Action, PREVIEW};
use crate::text::Text;
use crate::{PaneProps, course};
use tsunagu_playground::CHALLENGES;
use tsunagu_ui::{Label, inline_code};
use yew::prelude::*;

#[component]
pub(crate) fn Headline(PaneProps { state, dispatch }: &PaneProps) -> Html {
    let (lang, session) = (state.props.lang, state.workspace.session());
    let (progress, text) = (session.progress(), |it: Text| it.text(lang));
    let choose = |label, name: &str| {
        state
            .props
            .challenge
            .is_empty()
            .then(|| (text(label), Action::Choose(name.into())))
    };
    let (title, detail, button) = if let Some(loss) = &progress.loss {
        let detail = if state.is_intro() {
            text(Text::IntroLost)
        } else {
            loss
        };
        (
            text(Text::Lost),
            detail,
            Some((Label::Undo.text(lang), Action::UndoLoss)),
        )
    } else if state.is_intro() && session.position().1 == 0 {
        (
            session.challenge().description.get(lang),
            "",
            Some((text(Text::DeletePod), Action::MakeMistake)),
        )
    } else if state.is_intro() {
        (
            text(Text::IntroDare),
            text(Text::IntroUndone),
            choose(Text::FirstChallenge, CHALLENGES[0].0),
        )
    } else if let Some(trap) = &progress.trap {
        (text(Text::Trapped), &**trap, None)
    } else if progress.is_solved() {
        let next = course::number(&state.name).and_then(|it| match CHALLENGES.get(it) {
            Some((name, _)) => choose(Text::NextChallenge, name),
            None => choose(Text::WriteOwn, PREVIEW),
        });
        (text(Text::Solved), "", next)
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
            if let Some((label, action)) = button {
                { crate::replaceable_button(label, action, dispatch) }
            }
        </div>
    }
}
